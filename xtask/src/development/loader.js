// The development build's `loader.js`. The app is one module, so this loads no code. It gets the site's generated files
// from the worker `prerender.js` instead.

/** The build fills in a digest of the app and the texts. */
const BUILD = "";

/** @type {Record<string, any>} What the app exports. */
let app;
/** @type {(module: WebAssembly.Module) => void} */
let setModule;
/** @type {Promise<WebAssembly.Module>} The compiled app, which workers share. */
const compiled = new Promise((resolve) => setModule = resolve);

/** `start.js` names the modules that a release would load. */
export const request = () => {};

/**
 * Gets the app, before it starts.
 * @param {WebAssembly.Exports} exports @param {WebAssembly.Module} module
 */
export const begin = (exports, module) => {
  app = exports;
  setModule(module);
};

/**
 * Tells the app that a module has been loaded.
 * @param {number} callback A slot in the table of functions. @param {number} data
 */
const load = (callback, data) => queueMicrotask(() => app.__indirect_function_table.get(callback)(data, true));

// Each function that is marked with `wasm_split` has two imports: one loads its module, and the other is its body, which
// the app also exports.
export const splitPoints = new Proxy({}, {
  get: (_, /** @type {string} */ name) => {
    if (name.startsWith("__wasm_split_load_")) return load;
    const body = name.replace("00_import_", "00_export_");
    return (/** @type {unknown[]} */ ...values) => app[body](...values);
  },
});

/**
 * Starts a worker, and returns a function that calls one of those in `src/web/app/development.rs`.
 * @returns {(name: "make" | "check", path: string) => Promise<any>}
 */
const startWorker = () => {
  const worker = new Worker(new URL("prerender.js", import.meta.url), { type: "module" });
  const calls = new MessageChannel();
  const failure = new Promise((_, reject) => worker.onerror = () => reject(new Error("prerender.js could not start")));
  compiled.then((module) => worker.postMessage(module, [calls.port2]));
  return (name, path) => Promise.race([failure, new Promise((resolve, reject) => {
    const answer = new MessageChannel();
    answer.port1.onmessage = ({ data }) => "error" in data ? reject(new Error(data.error)) : resolve(data.value);
    calls.port1.postMessage({ name, path }, [answer.port2]);
  })]);
};

/** @type {ReturnType<typeof startWorker> | undefined} */
let maker;
/** @type {Promise<Cache> | undefined} */
let opening;
/** @type {Promise<unknown>} */
let lastPicture = Promise.resolve();

/** The files that have been made stay in the browser until the next build, because every page starts a new worker. */
const openCache = async () => {
  const own = `development ${BUILD}`;
  for (const name of await caches.keys()) if (name.startsWith("development ") && name !== own) await caches.delete(name);
  return caches.open(own);
};

/** @param {string} path */
const stored = async (path) => (await (opening ??= openCache())).match(path);
/** @param {string} path @param {string} text */
const store = async (path, text) => (await (opening ??= openCache())).put(path, new Response(text));

/** @param {string} path */
const make = async (path) => {
  try {
    const known = await stored(path);
    if (known) return known;
    // A page comes after its pictures, so it is never stored without them.
    for (const [name, text] of await (maker ??= startWorker())("make", path)) await store(name, text);
  } catch (error) {
    console.error(`${path} could not be made: ${/** @type {Error} */ (error).message}`);
  }
  return await stored(path) ?? new Response(null, { status: 404 });
};

/**
 * The app's `fetch`. It names its module by a URL, and all other files by their paths.
 * @param {string | URL} file
 * @returns {Promise<Response>}
 */
export const fetch = async (file) => {
  if (typeof file !== "string" || file === "figures.txt") return globalThis.fetch(file);
  if (!file.endsWith(".svg")) return make(file);
  // The front page asks for all its pictures at once. The worker gets one at a time, so a text waits for at most one.
  const picture = lastPicture.then(() => make(file));
  lastPicture = picture;
  return await stored(file) ?? picture;
};

/** @type {ReturnType<typeof startWorker> | undefined} A check can take long, so it has a worker of its own. */
let checker;

/**
 * The mistakes in a file of the repository, or `undefined` if it is neither a lesson nor an exercise.
 * @param {string} path
 * @returns {Promise<string[] | undefined>}
 */
export const check = (path) => (checker ??= startWorker())("check", path).catch((error) => [error.message]);
