// Reads what Explore shows, apart from what `docs/architecture.md` allows to differ after a reload.

const MAY_DIFFER = [
  // The history of Undo, and the message about the last press
  ".history", ".bench-undo", ".notes", "[role=status]", "[role=alert]", ".field-note",
  // Folds and dialogs
  ".more", ".more-actions", "dialog",
  // What the pointer holds in its place, or shows
  "[data-act]", ".tip",
  // The wall clock
  ".bench-clock",
].join();

/** The mean darkness of each square of a picture. */
function squares(canvas) {
  const SIDE = 16;
  const { width, height } = canvas;
  const copy = new OffscreenCanvas(width, height).getContext("2d");
  copy.drawImage(canvas, 0, 0);
  const { data } = copy.getImageData(0, 0, width, height);
  const columns = Math.ceil(width / SIDE);
  const sums = new Array(columns * Math.ceil(height / SIDE)).fill(0);
  for (let pixel = 0; pixel < width * height; pixel++) {
    const at = 4 * pixel;
    const square = Math.floor(pixel / width / SIDE) * columns + Math.floor((pixel % width) / SIDE);
    sums[square] += (255 - (data[at] + data[at + 1] + data[at + 2]) / 3) * (data[at + 3] / 255);
  }
  return sums.map((sum) => Math.round(sum / SIDE ** 2));
}

function read(node, lines) {
  if (node.nodeType === Node.TEXT_NODE && node.data.trim()) lines.push(node.data.trim());
  if (node.nodeType !== Node.ELEMENT_NODE || node.matches(MAY_DIFFER)) return;
  if (node.hidden) return;
  for (const name of ["aria-current", "aria-pressed", "aria-selected", "aria-valuetext", "aria-disabled"]) {
    if (node.hasAttribute(name)) lines.push(`${name}=${node.getAttribute(name)}`);
  }
  if (node.matches("input, select, textarea")) {
    const isTick = node.matches("[type=radio], [type=checkbox]");
    lines.push(`value ${isTick ? node.checked : node.value} of ${node.max ?? ""}`);
  }
  if (node.matches("canvas") && node.checkVisibility()) {
    lines.push(`picture ${node.ariaLabel} ${node.width}×${node.height}`);
  }
  node.childNodes.forEach((child) => read(child, lines));
}

/** Returns null while the page is still computing. */
globalThis.readScreen = () => {
  const busy = [...document.querySelectorAll("[aria-busy=true], .computing")];
  if (busy.some((it) => it.checkVisibility()) || !document.querySelector("main canvas[width]")) {
    return null;
  }
  const lines = [];
  document.querySelectorAll(".latest-work, .questions, main").forEach((part) => read(part, lines));
  const canvases = [...document.querySelectorAll("main canvas")];
  return {
    lines,
    squares: canvases.filter((it) => it.checkVisibility() && it.width * it.height).flatMap(squares),
    fragment: location.hash,
    storages: [{ ...localStorage }, { ...sessionStorage }],
  };
};
