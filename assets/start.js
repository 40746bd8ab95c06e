import init from "./app.js";
import { request } from "./loader.js";

// The app asks for its modules only when it has started. The largest ones follow from the address, so they can load
// together with the app.
const { dataset } = document.documentElement;
const isFigure = /[?&]embed\b/.test(location.search) || "figures" in dataset;
const page = (location.hash || dataset.link)?.match(/^#\/?([\w-]+)/)?.[1] ?? dataset.page?.split("--")[0] ?? "index";
if (/[?&]lesson-text=/.test(location.hash)) request("own_lesson");
if (isFigure && /[?&]figure[.=]/.test(location.hash)) request("own_figure");
if (isFigure && /[?&](figure[.=]|names\.|picture\.)/.test(location.hash)) request("link_parsers");
if (["practice", "revise", "exam", "homework"].includes(page)) {
  request(page === "homework" ? "exam" : page);
} else if (!["index", "checked", "courses", "work"].includes(page)) {
  const isArticle = dataset.screen === "article" || /^#\/[\w-]+\/\w/.test(location.hash);
  request(isFigure ? "figure" : isArticle ? "article" : "screens");
  request(page.replaceAll("-", "_") + (isFigure ? "" : "_extras"));
} else if (!isFigure) {
  request("front");
  if (page === "courses" || page === "work") request("courses");
  // The first figure of the front page.
  if (page === "index") request("hash_ring");
}

const siteStyle = document.querySelector("meta[name=site-style]")?.getAttribute("content");
if (siteStyle && !isFigure) document.head.append(Object.assign(document.createElement("link"), { rel: "stylesheet", href: siteStyle }));

/** @param {SavedFigure} figure */
window.movingPartsLoading.figureFile = async (figure) => (await import("./save-figure.js")).figureFile(figure);
/** @param {SavedFigure} figure */
window.movingPartsLoading.figureBytes = async (figure) => (await import("./save-figure.js")).figureBytes(figure);
/** @param {SavedLecture} lecture */
window.movingPartsLoading.lectureFile = async (lecture) => (await import("./save-figure.js")).lectureFile(lecture);
/** @param {PosterRequest} figure */
window.movingPartsLoading.figureHeights = async (figure) => (await import("./poster.js")).figureHeights(figure);
/** @param {PosterRequest} figure */
window.movingPartsLoading.figurePoster = async (figure) => (await import("./poster.js")).figurePoster(figure);

// Without an argument, app.js fetches the .wasm file from its own folder. That works on any host and path.
init().then(() => {
  window.movingPartsLoading.done();
  // A figure in another page stores nothing for later visits.
  if (!isFigure) import("./offline.js").catch(() => {});
}, window.movingPartsLoading.failed);
