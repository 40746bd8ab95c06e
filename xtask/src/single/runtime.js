// Runs the app from files that are inside its page. The build puts `loader.js` and `app.js` at the marks below. They use
// `fetch`, `Worker` and `loader`.
/* eslint no-unused-vars: ["error", { varsIgnorePattern: "^(fetch|Worker|loader)$" }] */

/** @type {Map<string, Uint8Array<ArrayBuffer>>} */
const files = new Map();
/** @type {Record<string, string>} */
const KINDS = { wasm: "application/wasm", txt: "text/plain" };
// Replaces the browser's `fetch`, because the app only requests files that are inside this one.
/** @param {string | URL} url */
const fetch = async (url) => {
  const name = new URL(url, "file:///").pathname.slice(1);
  const bytes = files.get(name);
  if (!bytes) throw new TypeError(`${name} is not in this file`);
  return new Response(bytes, { headers: { "content-type": KINDS[name.slice(name.lastIndexOf(".") + 1)] ?? "application/octet-stream" } });
};
// Replaces the browser's `Worker`: starts a worker with the text of this script. If the browser refuses, the page does
// the work itself.
const Worker = function () {
  const text = new Blob([document.getElementById("program")?.textContent ?? ""], { type: "text/javascript" });
  const worker = new globalThis.Worker(URL.createObjectURL(text));
  worker.postMessage(files);
  return worker;
};

const loader = {};
const app = /** @type {{ init(): Promise<unknown> }} */ ({});
{
void "LOADER";
}
{
void "APP";
}

/**
 * Starts the app, in the page or in a worker.
 * @param {(text: string) => Promise<[string, Uint8Array<ArrayBuffer>][]>} unpack
 */
export const run = (unpack) => {
  /** @param {Iterable<[string, Uint8Array<ArrayBuffer>]>} all */
  const start = (all) => {
    for (const [name, bytes] of all) files.set(name, bytes);
    return app.init();
  };
  if (typeof document === "undefined") {
    onmessage = (event) => {
      onmessage = null;
      start(event.data);
    };
    return;
  }
  const [place, { done, failed }] = [document.getElementById("files"), window.movingPartsLoading];
  if (!place) return failed("this file is incomplete");
  place.remove();
  Promise.resolve(place.textContent).then(unpack).then(start).then(done, failed);
};
