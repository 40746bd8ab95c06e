// The part of wasm-bindgen's `app.js` that our scripts use.
export default function init(options?: { module_or_path: WebAssembly.Module }): Promise<unknown>;

// Only the development build has these: see `src/web/app/development.rs`.
export function prepare(bundle: string): Promise<void>;
export function make(path: string): Map<string, string>;
export function check(path: string): string[] | undefined;
