// Loads the modules of the app. The build fills in `FILES`, and adds an export for each module, which the app calls.

/** @type {Record<string, string[]>} The files that each module needs, by the module's name. */
const FILES = {};

/** @type {WebAssembly.Exports} What the main module exports. */
let app;
/** @type {Map<string, Promise<WebAssembly.Module>>} */
const compiled = new Map();
/** @type {Map<WebAssembly.Module, Promise<WebAssembly.Instance>>} */
const started = new Map();
let awaitedModules = 0;

/**
 * Marks the page while the app waits for a module: `boot.js` then knows that a figure is not complete.
 * @param {number} change
 */
const countAwaited = (change) => {
  awaitedModules += change;
  globalThis.document?.documentElement.toggleAttribute("data-incomplete", awaitedModules > 0);
};

/**
 * Downloads and compiles a file once. After a failure, the next attempt starts anew.
 * @param {string} file
 */
const compile = (file) => {
  const known = compiled.get(file);
  if (known) return known;
  const module = fetch(new URL(file, import.meta.url)).then(async (answer) => {
    if (!answer.ok) throw new TypeError(`could not load ${file}: ${answer.status}`);
    return WebAssembly.compile(await answer.arrayBuffer());
  });
  module.catch(() => compiled.delete(file));
  compiled.set(file, module);
  return module;
};

/**
 * Starts a module once. It then puts its functions into the app's table, and its constants into the app's memory.
 * @param {WebAssembly.Module} module
 */
const start = (module) => {
  if (!started.has(module)) started.set(module, WebAssembly.instantiate(module, { app }));
  return started.get(module);
};

/**
 * Begins to download a module that the app will ask for. An unknown name is ignored.
 * @param {string} name
 */
export const request = (name) => {
  if (Object.hasOwn(FILES, name)) FILES[name].forEach(compile);
};

/**
 * Makes the function that loads a module. The app passes the slot of a callback, which gets `data` and whether the
 * module is there.
 * @type {(name: string) => (callback: number, data: number) => Promise<void>}
 */
export const loaderOf = (name) => async (callback, data) => {
  let success = true;
  countAwaited(1);
  try {
    await Promise.all((FILES[name] ?? []).map((file) => compile(file).then(start)));
  } catch (error) {
    console.error(error);
    success = false;
  }
  countAwaited(-1);
  const table = /** @type {WebAssembly.Table} */ (app.__indirect_function_table);
  table.get(callback)(data, success);
};

/**
 * Gets the exports of the main module, before the app starts.
 * @param {WebAssembly.Exports} exports
 */
export const begin = (exports) => {
  app = exports;
};
