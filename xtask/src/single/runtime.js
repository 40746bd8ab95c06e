// Runs the app from files that are inside its page. The build puts `loader.js` and `app.js` at the marks below. They use
// `fetch`, `Worker` and `loader`.
/* eslint no-unused-vars: ["error", { varsIgnorePattern: "^(fetch|Worker|loader)$" }] */

/** @type {ReadFile} */
let readFile;

/**
 * These pages do not name their files, so the app may ask for one with its hash or without.
 * @param {string} name
 */
export const withoutHash = (name) => name.replace(/-[0-9a-f]{8}(?=\.\w+$)/, "");

// Replaces the browser's `fetch`, because the app only requests files that are inside this one.
/** @param {string | URL} url */
const fetch = async (url) => {
  const name = withoutHash(new URL(url, "file:///").pathname.slice(1));
  const bytes = await readFile(name);
  if (!bytes) throw new TypeError(`${name} is not in this file`);
  return new Response(bytes, { headers: { "content-type": name.endsWith(".wasm") ? "application/wasm" : "text/plain" } });
};

// Replaces the browser's `Worker`: starts a worker with the text of this script, and gives it a port at which it asks for
// files. If the browser refuses, the page does the work itself.
const Worker = function () {
  const text = new Blob([document.getElementById("program")?.textContent ?? ""], { type: "text/javascript" });
  const worker = new globalThis.Worker(URL.createObjectURL(text));
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = async ({ data: name, ports: [reply] }) => reply.postMessage(await readFile(name));
  worker.postMessage(null, [port2]);
  return worker;
};

/** How a worker reads files. @param {MessagePort} page @returns {ReadFile} */
const askingAt = (page) => (name) => new Promise((done) => {
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = ({ data }) => done(data);
  page.postMessage(name, [port2]);
});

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
 * @param {(text: string) => ReadFile} open Takes the text of the page's element `files`.
 */
export const run = (open) => {
  /** @param {ReadFile} reader */
  const start = (reader) => {
    readFile = reader;
    return app.init();
  };
  if (typeof document === "undefined") {
    onmessage = ({ ports: [page] }) => {
      onmessage = null;
      start(askingAt(page));
    };
    return;
  }
  const [place, { done, failed }] = [document.getElementById("files"), window.movingPartsLoading];
  if (!place) return failed("this file is incomplete");
  place.remove();
  Promise.resolve(place.textContent).then(open).then(start).then(done, failed);
};
