// The script of a saved figure or lecture. `assets/save-figure.js` has put its files into the page, after gzip and in base 64.
// In the single file, the editor's preview is this page without files.
import { fitIntoPage } from "./framed.js";
import { run, withoutHash } from "./runtime.js";

/** @param {string} packed */
const inflated = async (packed) => {
  const stream = new Blob([Uint8Array.from(atob(packed), (letter) => letter.charCodeAt(0))]).stream();
  return new Uint8Array(await new Response(stream.pipeThrough(new DecompressionStream("gzip"))).arrayBuffer());
};

run((text) => {
  if (!text.trim()) return (name) => parent.movingPartsLoading.readFile?.(name);

  fitIntoPage();
  const list = /** @type {[name: string, packed: string][]} */ (JSON.parse(text));
  const files = new Map(list.map(([name, packed]) => [withoutHash(name), packed]));
  return (name) => {
    const packed = files.get(name);
    return packed === undefined ? undefined : inflated(packed);
  };
});
