// What the editors need in the single file, where no server provides scripts, previews or the files of a figure.
import { figureHeights, figurePoster } from "../../../assets/poster.js";
import { figureBytes, figureFile, lectureFile, withData } from "../../../assets/save-figure.js";
import { figuresPage, filesOfFigures, listNameIn, topicsOf } from "../../../package/figures.mjs";

/** @param {(name: string) => Uint8Array | undefined} readFile */
export const forEditor = (readFile) => {
  /** @param {string} name */
  const textOf = (name) => new TextDecoder().decode(readFile(name));
  /** @returns {SiteFile[]} */
  const listed = () => JSON.parse(textOf("files.json"));
  // Each build has its own page, so that a later download leaves the figures of earlier posts as they are.
  const pageName = () => listNameIn(textOf("app.html")).replace("files", "figure").replace(".json", ".html");
  return {
    figureBytes, figureFile, lectureFile, figureHeights, figurePoster, pageName,
    /** @param {string} address */
    framedPage(address) {
      const { search, hash } = new URL(address);
      return withData(textOf("saved-figure.txt"), { figures: topicsOf(listed()).join(" "), query: search, link: hash, site: "" });
    },
    /** @param {string} topics @returns {[string, Uint8Array][]} */
    figureFolder(topics) {
      const [all, slugs] = [listed(), topicsOf(listed())];
      // The page is the same for all topics, so that downloads can be unpacked over each other.
      const page = figuresPage(textOf("app.html"), all, slugs, slugs[0]);
      const files = filesOfFigures(all, topics.split(" ")).filter(({ name }) => name !== "app.html").flatMap(({ name }) => {
        const bytes = readFile(name);
        return bytes ? [/** @type {[string, Uint8Array]} */ ([name, bytes])] : [];
      });
      return [[pageName(), new TextEncoder().encode(page)], ...files];
    },
  };
};
