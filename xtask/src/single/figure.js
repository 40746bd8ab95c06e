// The script of a saved figure. `assets/save-figure.js` has put its files into the page, after gzip and in base 64.
import { themeAround, watchTheme } from "../../../assets/page-theme.js";
import { run } from "./runtime.js";

/** @param {[name: string, packed: string]} file @returns {Promise<[string, Uint8Array<ArrayBuffer>]>} */
const inflated = async ([name, packed]) => {
  const stream = new Blob([Uint8Array.from(atob(packed), (letter) => letter.charCodeAt(0))]).stream();
  const bytes = await new Response(stream.pipeThrough(new DecompressionStream("gzip"))).arrayBuffer();
  // This page does not name its text files, so the app asks for them without a hash.
  return [name.replace(/-[0-9a-f]{8}(?=\.txt$)/, ""), new Uint8Array(bytes)];
};

/**
 * Does for a plain iframe what `embed.js` does for its own: gives it the figure's height, and the figure the page's
 * theme. Only a frame of the same site can be reached.
 */
const fitIntoPage = () => {
  const frame = /** @type {HTMLElement | null} */ (window.frameElement);
  const { dataset } = document.documentElement;
  if (!frame || /[?&]embed\b/.test(location.search)) return;
  const options = new URLSearchParams(dataset.query);
  if (!options.has("fit")) {
    new ResizeObserver(() => {
      const height = document.querySelector("main")?.offsetHeight;
      if (height) frame.style.height = `${height}px`;
    }).observe(document.body);
  }
  if (options.has("theme")) return;
  const query = dataset.query;
  const adapt = () => {
    const theme = frame.style.colorScheme = themeAround(frame);
    // The first is for an app that is still starting.
    dataset.query = `${query}&theme=${theme}`;
    postMessage({ movingParts: 1, call: "look", theme }, "*");
  };
  adapt();
  watchTheme(frame, adapt);
};

run((text) => {
  fitIntoPage();
  return Promise.all(JSON.parse(text).map(inflated));
});
