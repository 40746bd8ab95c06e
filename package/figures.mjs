// @ts-check
// What a folder needs to show the figures of some topics. `copy --only` and the single file's editor both make such folders.

/** The name of the list of files, which each page has. @param {string} page */
export const listNameIn = (page) => page.match(/files-\w+\.json/)?.[0] ?? "files.json";

/** @param {SiteFile[]} all */
export const topicsOf = (all) => [...new Set(all.flatMap(({ topic }) => topic ?? []))].sort();

/** @param {SiteFile[]} all @param {string[]} slugs */
export const filesOfFigures = (all, slugs) => all.filter(({ name, role, topic }) =>
  ["figure", "frame", "post"].includes(role) && (topic ? slugs.includes(topic) : !name.startsWith("cards/")));

/**
 * The site's `app.html` as a page that shows only figures of these topics, and by default that of `opening`.
 * @param {string} page @param {SiteFile[]} all @param {string[]} slugs @param {string} opening
 */
export function figuresPage(page, all, slugs, opening) {
  const needed = filesOfFigures(all, slugs);
  const absent = all.filter((file) => !needed.includes(file));
  const lines = page.split("\n").filter((line) => !/property="og:|rel="canonical"/.test(line));
  const bare = lines.filter((line) => !absent.some(({ name }) => line.includes(`"${name}"`))).join("\n");
  // A build with `--url` names the whole site, so that figures can link to it.
  const whole = page.match(/rel="canonical" href="(http[^"]*)"/)?.[1] ?? "";
  return bare.replace("<html", () =>
    `<html data-figures="${slugs.join(" ")}" data-query="?embed" data-link="#/${opening}" data-site="${whole}"`);
}
