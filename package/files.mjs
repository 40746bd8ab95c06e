// @ts-check
// Copies the built site, or only what the figures of some explainers need.

import { cpSync, existsSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { figuresPage, filesOfFigures, listNameIn, topicsOf } from "./figures.mjs";

/** Marks a page that shows only figures, and names their explainers. */
const FIGURES = /<html data-figures="([^"]*)"/;

/**
 * The explainers of an earlier copy in a folder: `null` for the whole site, none for a new folder.
 * @param {string} folder
 */
function earlierCopy(folder) {
  const file = join(folder, "index.html");
  const page = existsSync(file) ? readFileSync(file, "utf8") : "";
  if (page.includes("app_bg-")) return page.match(FIGURES)?.[1].split(" ") ?? null;
  if (existsSync(folder) && readdirSync(folder).some((name) => !name.startsWith("."))) {
    throw new Error(`${folder} already has other files. Choose a new folder, such as ${join(folder, "figures")}.`);
  }
  return [];
}

/**
 * Files of an earlier version stay, because pages that are still open may ask for them.
 * @param {string} site @param {string} folder
 */
export function copySite(site, folder) {
  earlierCopy(folder);
  cpSync(site, folder, { recursive: true });
}

/**
 * The explainers of an earlier copy stay, because posts show them. Returns all that the folder has.
 * @param {string} site @param {string} folder @param {string[]} wanted
 */
export function copyFigures(site, folder, wanted) {
  const page = readFileSync(join(site, "app.html"), "utf8");
  const list = listNameIn(page);
  const all = /** @type {SiteFile[]} */ (JSON.parse(readFileSync(join(site, list), "utf8")));
  const known = topicsOf(all);
  const unknown = wanted.find((slug) => !known.includes(slug));
  if (unknown !== undefined) throw new Error(`There is no topic “${unknown}”. Choose from: ${known.join(", ")}.`);
  const earlier = earlierCopy(folder);
  if (!earlier) throw new Error(`${folder} has the whole site, which posts may need. Leave out --only, or choose a new folder.`);

  const slugs = [...new Set([...earlier, ...wanted])];
  const needed = filesOfFigures(all, slugs);
  for (const { name } of needed) cpSync(join(site, name), join(folder, name));
  writeFileSync(join(folder, list), JSON.stringify(needed));

  /** @param {string} slug */
  const pageOf = (slug) => figuresPage(page, all, slugs, slug);
  for (const name of ["index", "app"]) writeFileSync(join(folder, `${name}.html`), pageOf(slugs[0]));
  for (const slug of slugs) writeFileSync(join(folder, `${slug}.html`), pageOf(slug));
  return slugs;
}
