// Makes a figure or a lecture into one file that needs nothing else. `xtask/src/single/` has the page, and the script that opens it.
import { escaped } from "./html-text.js";

// A figure carries each of these groups of files only if it can load them.
/** Its topic's readouts, questions and lessons. */
const EXTRAS = /^(lessons\/|\w+_extras-)/;
/** What shows a lesson's step or a panel of the simulator. */
const PANELS = /^(lesson|algorithm|prediction|panels|charts|lessons\/(glossary|.*--rust))-/;
const OWN_LESSON = /^own_lesson-/;
const OWN_FIGURE = /^own_figure-/;
const CALCULATOR = /^calculator-/;
const CHART = /^question_chart-/;
// The modules that slides need besides those of a figure.
const SLIDES = /^(screens|classroom)-/;

/** @param {string} name */
async function load(name) {
  const answer = await fetch(name);
  if (!answer.ok) throw new Error(`${name}: ${answer.status}`);
  return answer;
}

/** A file's content after gzip, in base 64. @param {string} name @returns {Promise<string>} */
async function packed(name) {
  const bytes = await new Response((await load(name)).body?.pipeThrough(new CompressionStream("gzip"))).blob();
  const reader = new FileReader();
  reader.readAsDataURL(bytes);
  await new Promise((done, fail) => { [reader.onload, reader.onerror] = [done, fail]; });
  return String(reader.result).split(",")[1];
}

/** @returns {Promise<SiteFile[]>} */
async function siteFiles() {
  return (await load(document.querySelector("meta[name=files]")?.getAttribute("content") ?? "files.json")).json();
}

/** Whether a figure on one of these topics may load a file. @param {SiteFile} file @param {string} topics */
const isForFigure = ({ role, topic }, topics) => role === "figure" && (!topic || topics.split(" ").includes(topic));

/** Gives a page's root element these `data-` attributes. @param {string} page @param {Record<string, string>} data */
export function withData(page, data) {
  const attributes = Object.entries(data).map(([name, value]) => ` data-${name}="${escaped(value)}"`);
  return page.replace("<html", () => `<html${attributes.join("")}`);
}

/**
 * Puts files into one of the build's empty pages.
 * @param {SiteFile | undefined} emptyPage @param {SiteFile[]} needed @param {string} title
 * @param {Record<string, string>} data The root element's `data-` attributes.
 */
async function filledPage(emptyPage, needed, title, data) {
  const files = await Promise.all(needed.map(async ({ name }) => [name, await packed(name)]));
  return withData(await (await load(emptyPage?.name ?? "")).text(), data)
    .replace("<title>", () => `<title>${escaped(title)} · `)
    .replace('id="files">', () => `id="files">${JSON.stringify(files)}`);
}

/** The empty page of a saved figure, and the files that go into it. @param {SavedFigure} figure */
async function partsOf({ topics, hasExtras, hasOwnLesson, isCalculator, link }) {
  const all = await siteFiles();
  // An author's own figure has a picture and controls, and neither panels nor a calculator's text.
  const isOwnFigure = /[?&]figure[.=]/.test(link) && !/[?&]lesson(-text)?=/.test(link);
  const groups = new Map([
    [EXTRAS, hasExtras],
    [PANELS, hasExtras && !isOwnFigure],
    [OWN_LESSON, hasOwnLesson],
    [OWN_FIGURE, isOwnFigure],
    // A teacher's own lesson may have steps in a calculator.
    [CALCULATOR, (isCalculator || hasOwnLesson) && !isOwnFigure],
    [CHART, /[?&]figure\.chart=/.test(link)],
  ]);
  const isLoaded = (/** @type {string} */ name) => [...groups].every(([group, isUsed]) => isUsed || !group.test(name));
  const needed = all.filter((file) => isForFigure(file, topics) && isLoaded(file.name));
  return { emptyPage: all.find(({ name }) => name.startsWith("saved-figure-")), needed };
}

/** @param {SavedFigure} figure */
export async function figureFile(figure) {
  const [{ emptyPage, needed }, { title, topics, query, link, site }] = [await partsOf(figure), figure];
  return filledPage(emptyPage, needed, title, { figures: topics, query, link, site });
}

/** About how large that file is, without making it. Base 64 writes 3 bytes as 4. @param {SavedFigure} figure */
export async function figureBytes(figure) {
  const { emptyPage, needed } = await partsOf(figure);
  return needed.reduce((sum, { gzip }) => sum + gzip * 4 / 3, emptyPage?.bytes ?? 0);
}

/** @param {SavedLecture} lecture */
export async function lectureFile({ title, topics, link, site }) {
  const all = await siteFiles();
  const needed = all.filter((file) => isForFigure(file, topics) || SLIDES.test(file.name))
    .filter(({ name }) => !OWN_FIGURE.test(name) && !CHART.test(name));
  const data = { figures: topics, query: "?present", link, site };
  return filledPage(all.find(({ name }) => name.startsWith("saved-lecture-")), needed, title, data);
}
