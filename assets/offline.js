// Tells the service worker what this page has opened, and tells the reader about new versions.
import "./keep-offline.js";
import { ask, registered } from "./worker-calls.js";

/** @type {<Tag extends keyof HTMLElementTagNameMap>(kind: Tag, text: string, into: Element) => HTMLElementTagNameMap[Tag]} */
const make = (kind, text, into) => {
  const element = document.createElement(kind);
  element.textContent = text;
  into.append(element);
  return element;
};

/**
 * Whether a waiting worker is of this page's version, as it is after a page that was not stored. It then takes over.
 * @param {ServiceWorker} worker
 */
const takesOver = (worker) => new Promise((done) => {
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = ({ data }) => done(data);
  worker.postMessage({ takeIf: document.querySelector("meta[name=files]")?.getAttribute("content") }, [port2]);
});

/** @param {ServiceWorkerRegistration} registration */
async function offer(registration) {
  const worker = registration.waiting;
  if (!worker || !registration.active || await takesOver(worker) || document.querySelector(".new-version")) return;
  // No message interrupts a presentation or stands on a handout.
  const { dataset } = document.documentElement;
  if ("present" in dataset || /[?&](present|speaker|handout)\b/.test(location.search)) return;
  const place = document.createElement("div");
  place.className = "notes new-version";
  const note = make("div", "", place);
  note.className = "note";
  note.setAttribute("role", "status");
  make("span", "A new version is available.", note);
  make("button", "Update now", note).onclick = () => {
    const { waiting } = registration;
    // Another tab may have taken the new version in the meantime.
    if (!waiting) return location.reload();
    // While the worker is still activating, WebKit would download the page although it is stored.
    waiting.addEventListener("statechange", () => { if (waiting.state !== "activating") location.reload(); });
    waiting.postMessage("take");
  };
  make("button", "Later", note).onclick = () => {
    place.remove();
    // The focused button is gone, so the keyboard focus needs another place.
    /** @type {HTMLElement | null} */ (document.querySelector("header .mark"))?.focus();
  };
  document.body.prepend(place);
}

/** @param {ServiceWorkerRegistration} registration */
function watchForVersions(registration) {
  const watch = () => {
    const coming = registration.installing;
    coming?.addEventListener("statechange", () => { if (coming.state === "installed") offer(registration); });
  };
  registration.addEventListener("updatefound", watch);
  watch();
  offer(registration);
}

/** Every page of a topic loads its extras, and the front page loads none. @param {PerformanceEntry} resource */
const opensTopic = ({ name }) => /_extras-\w+\.wasm$/.test(name);

/** Stores the core of the app when the reader goes on to a topic. Until then, it has nothing to show. */
function keepCoreWithFirstTopic() {
  const observer = new PerformanceObserver((resources) => {
    if (!resources.getEntries().some(opensTopic)) return;
    observer.disconnect();
    ask("keep", ["core"]).catch(() => {});
  });
  observer.observe({ type: "resource" });
}

/** The worker stores what it hands on. This names what was loaded before it had the page, and what comes next. */
async function keepOpened() {
  const { serviceWorker } = navigator;
  const { active } = await serviceWorker.ready;
  if (!serviceWorker.controller && active?.state === "activating") {
    await new Promise((done) => serviceWorker.addEventListener("controllerchange", done));
  }
  const folder = new URL(".", location.href).href;
  const loaded = performance.getEntriesByType("resource").filter(({ name }) => name.startsWith(folder));
  const names = loaded.map(({ name }) => name.slice(folder.length)).filter((name) => !name.startsWith("stills/"));
  const wishes = [`${document.documentElement.dataset.page ?? "app"}.html`, ...names].map((name) => `file/${name}`);
  // eslint-disable-next-line no-restricted-properties -- optional: only Chromium has it
  if (!navigator.connection?.saveData) {
    const hasTopic = loaded.some(opensTopic);
    wishes.push(hasTopic ? "core" : "front");
    if (!hasTopic) keepCoreWithFirstTopic();
  }
  if (matchMedia("(display-mode: standalone)").matches) wishes.push("all");
  await ask("keep", wishes);
}

try {
  watchForVersions(await registered);
  addEventListener("appinstalled", () => ask("keep", ["all"]).catch(() => {}));
  await keepOpened();
} catch {
  // Without a service worker, the page works as well, but only with a network. The next visit stores what is missing.
}
