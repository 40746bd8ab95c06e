// The script of the single file. The build has joined the files of the site, compressed them, and written them as text:
// each 13 bits are two of 93 characters.
import { forEditor } from "./editor.js";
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

run((text) => {
  const readFile = readerOf(text);
  Object.assign(window.movingPartsLoading, { readFile, ...forEditor(readFile) });
  fitIntoPage();
  return readFile;
});
