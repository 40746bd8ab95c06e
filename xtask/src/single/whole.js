// The script of the single file. The build has joined the files of the site, compressed them, and written them as text:
// each 13 bits are two of 93 characters.
import { figureHeights, figurePoster } from "../../../assets/poster.js";
import { figureBytes, figureFile, lectureFile, withData } from "../../../assets/save-figure.js";
import { figuresPage, filesOfFigures, listNameIn, topicsOf } from "../../../package/figures.mjs";
import { fitIntoPage } from "./framed.js";
import { unpacker } from "./lzma.js";
import { run, withoutHash } from "./runtime.js";

/** @type {[name: string, size: number][]} */
const LIST = [];
const BYTES = 0;

/** @param {string} text */
const bytesOf = (text) => {
  const out = new Uint8Array(BYTES);
  let at = 0, bits = 0, held = 0, first = -1;
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    if (code < 33) continue;
    const digit = code - 33 - Number(code > 60);
    if (first < 0) { first = digit; continue; }
    held |= (first * 93 + digit) << bits;
    first = -1;
    for (bits += 13; bits > 7; bits -= 8, held >>>= 8) out[at++] = held;
  }
  return out;
};

/** Unpacks only as far as the files that are asked for. @param {string} text */
const readerOf = (text) => {
  let end = 0;
  const places = new Map(LIST.map(([name, size]) => [withoutHash(name), [end, end += size]]));
  const unpack = unpacker(bytesOf(text), end);
  /** @param {string} name */
  return (name) => {
    const [from, to] = places.get(withoutHash(name)) ?? [];
    return to === undefined ? undefined : unpack(to).slice(from, to);
  };
};

/** What the figure editor needs where there is no server. @param {ReturnType<typeof readerOf>} readFile */
const forEditor = (readFile) => {
  /** @param {string} name */
  const textOf = (name) => new TextDecoder().decode(readFile(name));
  /** @returns {SiteFile[]} */
  const listed = () => JSON.parse(textOf("files.json"));
  // Each build has its own page, so that a later download leaves the figures of earlier posts as they are.
  const pageName = () => listNameIn(textOf("app.html")).replace("files", "figure").replace(".json", ".html");
  return {
    pageName,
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

run((text) => {
  const readFile = readerOf(text);
  const saving = { figureBytes, figureFile, lectureFile, figureHeights, figurePoster };
  Object.assign(window.movingPartsLoading, { readFile, ...saving, ...forEditor(readFile) });
  fitIntoPage();
  return readFile;
});
