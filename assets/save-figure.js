// Makes a figure or a lecture into one file that needs nothing else. `xtask/src/single/` has the page, and the script that opens it.

// The files that a plain figure does without.
const EXTRAS = /^(lessons\/|lesson-|algorithm-|prediction-|panels-|charts-|\w+_extras-)/;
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

/** @param {string} text */
const escaped = (text) => text.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);

/** @returns {Promise<SiteFile[]>} */
async function siteFiles() {
  return (await load(document.querySelector("meta[name=files]")?.getAttribute("content") ?? "")).json();
}

/** Whether a figure on one of these topics may load a file. @param {SiteFile} file @param {string} topics */
const isForFigure = ({ role, topic }, topics) => role === "figure" && (!topic || topics.split(" ").includes(topic));

/**
 * Puts files into one of the build's empty pages.
 * @param {SiteFile | undefined} emptyPage @param {SiteFile[]} needed @param {string} title
 * @param {Record<string, string>} data The root element's `data-` attributes.
 */
async function filledPage(emptyPage, needed, title, data) {
  const files = await Promise.all(needed.map(async ({ name }) => [name, await packed(name)]));
  const page = await (await load(emptyPage?.name ?? "")).text();
  const root = Object.entries(data).map(([name, value]) => ` data-${name}="${escaped(value)}"`);
  return page
    .replace("<html", () => `<html${root.join("")}`)
    .replace("<title>", () => `<title>${escaped(title)} · `)
    .replace('id="files">', () => `id="files">${JSON.stringify(files)}`);
}

/** @param {SavedFigure} figure */
export async function figureFile({ title, topics, hasExtras, hasOwnLesson, isCalculator, query, link, site }) {
  const all = await siteFiles();
  const isOwnFigure = /[?&]figure[.=]/.test(link);
  const hasChart = /[?&]figure\.chart=/.test(link);
  // A teacher's own lesson may have steps in a calculator.
  const hasCalculator = isCalculator || hasOwnLesson;
  const needed = all.filter((file) => isForFigure(file, topics)).filter(({ name }) =>
    (hasExtras || !EXTRAS.test(name)) && (hasOwnLesson || !OWN_LESSON.test(name)) && (isOwnFigure || !OWN_FIGURE.test(name))
    && (hasChart || !CHART.test(name)) && (hasCalculator || !CALCULATOR.test(name)));
  return filledPage(all.find(({ name }) => name.startsWith("saved-figure-")), needed, title, { figures: topics, query, link, site });
}

/** @param {SavedLecture} lecture */
export async function lectureFile({ title, topics, link, site }) {
  const all = await siteFiles();
  const needed = all.filter((file) => isForFigure(file, topics) || SLIDES.test(file.name))
    .filter(({ name }) => !OWN_FIGURE.test(name) && !CHART.test(name));
  const data = { figures: topics, query: "?present", link, site };
  return filledPage(all.find(({ name }) => name.startsWith("saved-lecture-")), needed, title, data);
}
