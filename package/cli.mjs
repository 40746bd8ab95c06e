#!/usr/bin/env node
// @ts-check
// The package's command: copies the built files into a site, or serves them.

import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { basename, extname, join, relative, resolve, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";

import { copyFigures, copySite } from "./files.mjs";

const SITE = fileURLToPath(new URL("../dist/", import.meta.url));
const USAGE = `moving-parts copy FOLDER        puts the files into your site, such as public/figures
  --only kafka,quorum           only what the figures of these topics need
moving-parts serve [--port N]   shows all topics on http://127.0.0.1:8000`;

/** @type {Record<string, string>} */
const MEDIA_TYPES = {
  ".css": "text/css",
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript",
  ".json": "application/json",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".wasm": "application/wasm",
  ".webmanifest": "application/manifest+json",
};

/**
 * The path at which a site serves a folder. Generators serve the contents of `public` or `static` at the root. MkDocs
 * does so with `docs`, and GitHub Pages can.
 * @param {string} folder
 */
function addressOf(folder) {
  const names = relative(".", folder).split(sep).filter(Boolean);
  const assets = names.findLastIndex((name) => name === "public" || name === "static");
  const root = assets < 0 ? names.indexOf("docs") : assets;
  const served = root < 0 && names[0] === ".." ? [basename(folder)] : names.slice(root + 1);
  return ["", ...served.map(encodeURIComponent), ""].join("/");
}

/** @param {string} folder @param {string | undefined} only The names of explainers, with commas. */
function copy(folder, only) {
  const wanted = only?.split(",").map((slug) => slug.trim());
  const what = wanted ? `figures of ${copyFigures(SITE, folder, wanted).join(", ")}` : "files";
  if (!wanted) copySite(SITE, folder);
  console.log(`The ${what} are in ${folder}. Paste these two lines into a page:

<script src="${addressOf(resolve(folder))}embed.js"></script>
<moving-parts explainer="${wanted?.[0] ?? "hash-ring"}"></moving-parts>

If your site is not at the root of its domain, put its path at the start of src.`);
}

/** @param {string} port */
function serve(port) {
  if (!/^\d+$/.test(port) || Number(port) > 65535) throw new Error(`The port must be from 0 to 65535, not ${port}.`);
  const server = createServer(async (request, response) => {
    // No file of the site has a name that needs decoding.
    const [path] = (request.url ?? "/").split("?");
    const file = join(SITE, path.endsWith("/") ? `${path}index.html` : path);
    const body = file.startsWith(SITE) && (await readFile(file).catch(() => false));
    const type = (body && MEDIA_TYPES[extname(file)]) || "text/plain; charset=utf-8";
    response.writeHead(body ? 200 : 404, { "Content-Type": type, "Cache-Control": "no-cache" });
    response.end(body || "There is no such file.");
  });
  server.on("error", (error) => fail(`Port ${port} cannot be used (${error.message}). Choose another with --port.`));
  server.listen(Number(port), "127.0.0.1", () => {
    const address = /** @type {import("node:net").AddressInfo} */ (server.address());
    console.log(`Serving on http://127.0.0.1:${address.port}/`);
  });
}

/** @param {string} message */
function fail(message) {
  console.error(message);
  process.exitCode = 1;
}

try {
  const { values, positionals: [command, ...rest] } = parseArgs({
    allowPositionals: true,
    options: { port: { type: "string" }, only: { type: "string" }, help: { type: "boolean", short: "h" } },
  });
  if (values.help) console.log(USAGE);
  else if (!existsSync(SITE)) fail("The site is not built. Install again with scripts allowed, or from the .tgz file.");
  else if (command === "copy" && rest.length === 1 && rest[0]) copy(rest[0], values.only);
  else if (command === "serve" && rest.length === 0 && values.only === undefined) serve(values.port ?? "8000");
  else fail(USAGE);
} catch (error) {
  fail(error instanceof Error ? error.message : String(error));
}
