// Stores files of one build for visits without a network: those that the reader has opened, and those that they have
// asked to keep. See “Offline use and updates” in docs/architecture.md.
"use strict";
// The build adds a hash to this name, so each build has another worker.
const LIST = "files.json";

const worker = /** @type {ServiceWorkerGlobalScope} */ (/** @type {unknown} */ (self));
const here = new URL("./", location.href);
// Several copies of the app may be on one host, each with caches of its own.
const OURS = `moving-parts ${here.pathname} `;
const CACHE = OURS + LIST;
// This cache outlives the builds. Each of its keys is a wish, and its values are empty.
const WISHES = `${OURS}wishes`;
const NOT_STORED = "not-stored.html";
const HASH = /-[0-9a-f]{8}(?=\.\w+$)/;
// The value of an attribute that names a file with a hash.
const HASHED_ADDRESS = /(?<==")[\w/-]+-[0-9a-f]{8}\.\w+(?=")/g;
// Stands in for the thumbnail of a topic that is not stored.
const EMPTY_PICTURE = '<svg xmlns="http://www.w3.org/2000/svg" width="300" height="200"/>';
const DOWNLOADS_AT_ONCE = 4;

/** @param {string} name */
const addressOf = (name) => new URL(name, here).href;
/** @param {string} name */
const withoutHash = (name) => name.replace(HASH, "");
/** @param {string} html */
const asPage = (html) => new Response(html, { headers: { "content-type": "text/html; charset=utf-8" } });
const oldCaches = async () => (await caches.keys()).filter((it) => it.startsWith(OURS) && it !== CACHE && it !== WISHES);

/** @param {string} cache @returns {Promise<Set<string>>} */
const keysOf = async (cache) => new Set((await (await caches.open(cache)).keys()).map((it) => it.url.slice(here.href.length)));

/** @type {Map<string, SiteFile> | undefined} */
let listed;

/** The files that can be stored, by their names without a hash. */
async function list() {
  if (listed) return listed;
  const cache = await caches.open(CACHE);
  // The browser may have emptied the cache since the installation.
  if (!(await cache.match(LIST))) await cache.add(LIST);
  const files = /** @type {SiteFile[]} */ (await (await cache.match(LIST))?.json());
  listed = new Map(files.filter((file) => file.role !== "post").map((file) => [withoutHash(file.name), file]));
  return listed;
}

/** @param {SiteFile} file @param {Set<string>} wishes */
const isWished = (file, wishes) => file.name === NOT_STORED
  || wishes.has("all")
  || wishes.has(`file/${withoutHash(file.name)}`)
  || file.front && wishes.has("front")
  || file.core && wishes.has("core")
  || wishes.has(file.topic ? `topic/${file.topic}` : file.core ? "core" : "rest");

/** @param {string[]} wishes */
async function wish(wishes) {
  const cache = await caches.open(WISHES);
  await Promise.all(wishes.map((it) => cache.put(addressOf(it), new Response())));
}

/** @param {BufferSource} bytes */
async function digestOf(bytes) {
  const digest = await crypto.subtle.digest("SHA-256", bytes);
  return new DataView(digest).getUint32(0).toString(16).padStart(8, "0");
}

/**
 * The file as an earlier build has stored it, if it has not changed. Every page names files of its build, so it counts
 * as unchanged if only those names differ, and gets the new ones.
 * @param {SiteFile} file
 */
async function reused(file) {
  const old = await caches.match(addressOf(file.name));
  if (!old) return undefined;
  if (!file.name.endsWith(".html")) return await digestOf(await old.clone().arrayBuffer()) === file.digest ? old : undefined;
  const [page, files] = [await old.text(), await list()];
  if (await digestOf(new TextEncoder().encode(page.replace(HASHED_ADDRESS, withoutHash))) !== file.digest) return undefined;
  /** @param {string} name */
  const renamed = (name) => withoutHash(name) === withoutHash(LIST) ? LIST : files.get(withoutHash(name))?.name ?? name;
  return asPage(page.replace(HASHED_ADDRESS, renamed));
}

/**
 * Stores an answer if it is this build's file, and says whether it is.
 * @param {SiteFile} file @param {Response} answer
 */
async function store(file, answer) {
  if (!answer.ok) return false;
  const bytes = await answer.arrayBuffer();
  // Some hosts add their own scripts to pages, so a page only has to name this build.
  const isOurs = file.name.endsWith(".html") ? new TextDecoder().decode(bytes).includes(LIST) : await digestOf(bytes) === file.digest;
  // A copy, because some hosts redirect to an address without “.html”, and browsers refuse such an answer for a page.
  if (isOurs) await (await caches.open(CACHE)).put(addressOf(file.name), new Response(bytes, { headers: answer.headers }));
  return isOurs;
}

/** @param {SiteFile} file */
async function download(file) {
  // The browser's own cache may have the file, or that of another build.
  for (const cache of /** @type {const} */ (["force-cache", "reload"])) {
    if (await store(file, await fetch(addressOf(file.name), { cache }))) return;
  }
  throw new Error(`the site no longer has this version of ${file.name}`);
}

/** The files of these wishes, and those of them that are not stored yet. @param {Set<string>} wishes */
async function filesOf(wishes) {
  const all = [...(await list()).values()].filter((file) => isWished(file, wishes));
  const stored = await keysOf(CACHE);
  return { all, missing: all.filter((file) => !stored.has(file.name)) };
}

async function storeMissing() {
  // All downloads take their files from one iterator.
  const files = (await filesOf(await keysOf(WISHES))).missing.values();
  await Promise.all(Array.from({ length: DOWNLOADS_AT_ONCE }, async () => {
    for (const file of files) {
      const old = await reused(file);
      if (!old || !(await store(file, old))) await download(file);
    }
  }));
}

let storing = Promise.resolve();
// One round at a time, so that no file is downloaded twice.
const fulfilWishes = () => (storing = storing.then(storeMissing, storeMissing));

worker.addEventListener("install", (event) => event.waitUntil((async () => {
  // Workers up to the release a12e9c9c stored the whole site, under a name that ends in a bare hash.
  if ((await oldCaches()).some((name) => / [0-9a-f]{8}$/.test(name))) await wish(["all"]);
  try {
    await fulfilWishes();
  } catch (error) {
    // The earlier version stays, with all that it has stored.
    await caches.delete(CACHE);
    throw error;
  }
})()));

worker.addEventListener("activate", (event) => event.waitUntil((async () => {
  // Another tab may still use the previous version. Its files then stay until the next update.
  const tabs = await worker.clients.matchAll({ type: "window", includeUncontrolled: true });
  const old = await oldCaches();
  await Promise.all((tabs.length > 1 ? old.slice(0, -1) : old).map((name) => caches.delete(name)));
  await worker.clients.claim();
})()));

/** @type {Record<WorkerRequest["call"], (wishes: string[]) => Promise<unknown>>} */
const CALLS = {
  async keep(wishes) {
    await wish(wishes.map(withoutHash));
    await fulfilWishes();
  },
  /** @returns {Promise<Stored>} */
  async measure(wishes) {
    const [{ all, missing }, made] = [await filesOf(new Set(wishes)), await keysOf(WISHES)];
    /** @param {SiteFile[]} files @param {"bytes" | "gzip"} size */
    const sum = (files, size) => files.reduce((bytes, file) => bytes + file[size], 0);
    const isKept = made.has("all") || wishes.every((it) => made.has(it));
    return { isKept, bytes: sum(all, "bytes"), download: sum(all, "gzip"), missing: sum(missing, "gzip") };
  },
  // The app itself stays.
  async forget() {
    await Promise.all([WISHES, ...await oldCaches()].map((name) => caches.delete(name)));
    const cache = await caches.open(CACHE);
    await Promise.all([...(await list()).values()].filter((file) => file.topic && !file.core).map((file) => cache.delete(file.name)));
  },
};

worker.addEventListener("message", (event) => {
  // A new version waits until the reader accepts it, or has a page of that version anyway.
  const [{ data }, port] = [event, event.ports[0]];
  if (data === "take" || data.takeIf === LIST) event.waitUntil(worker.skipWaiting());
  if (!data.call) return port?.postMessage(data.takeIf === LIST);
  const { call, wishes } = /** @type {WorkerRequest} */ (data);
  const reply = CALLS[call](wishes).then((value) => ({ value }), (error) => ({ error: error.name }));
  event.waitUntil(reply.then((it) => port.postMessage(it)));
});

/** Adds links to the stored articles to the page that stands in for a missing one. @param {Response} notice */
async function withStoredArticles(notice) {
  const cache = await caches.open(CACHE);
  const articles = [...(await list()).values()].filter(({ name, topic }) => name === `${topic}.html`);
  const items = await Promise.all(articles.map(async ({ name }) => {
    const title = (await (await cache.match(addressOf(name)))?.text())?.match(/<h1[^>]*>([^<]+)/)?.[1];
    return title ? `<li><a href="${name}">${title}</a></li>` : "";
  }));
  const links = items.some(Boolean) ? `<nav><h2>Stored on this device</h2><ul>${items.join("")}</ul></nav>` : "";
  return asPage((await notice.text()).replace("</main>", (end) => links + end));
}

/** @param {FetchEvent} event @param {string} path */
async function answer(event, path) {
  const isPage = event.request.mode === "navigate";
  const files = await list().catch(() => new Map());
  const names = isPage ? [path || "index.html", `${path}.html`] : [path];
  const file = names.map((name) => files.get(withoutHash(name))).find((it) => it && names.includes(it.name));
  // A name with a hash stands for one content, so a tab of an earlier version may take it from that version's cache.
  const stored = await caches.match(addressOf(file?.name ?? path), HASH.test(path) ? {} : { cacheName: CACHE });
  if (stored) return stored;
  try {
    const fetched = await fetch(event.request);
    if (file) event.waitUntil(Promise.all([store(file, fetched.clone()), wish([`file/${withoutHash(file.name)}`])]));
    return fetched;
  } catch (error) {
    const notice = isPage && file && await caches.match(addressOf(NOT_STORED), { cacheName: CACHE });
    if (notice) return withStoredArticles(notice);
    if (path.startsWith("thumbnails/")) {
      return new Response(EMPTY_PICTURE, { headers: { "content-type": "image/svg+xml", "cache-control": "no-store" } });
    }
    throw error;
  }
}

worker.addEventListener("fetch", (event) => {
  const url = new URL(event.request.url);
  // With `?latest`, boot.js asks which version the site has now.
  if (event.request.method !== "GET" || !url.href.startsWith(here.href) || url.search === "?latest") return;
  event.respondWith(answer(event, url.pathname.slice(here.pathname.length)));
});
