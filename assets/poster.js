// Measures a figure and draws its poster, for the editor. Both come from the real figure in a hidden iframe.
//
// A poster is an SVG with a copy of the figure's HTML and CSS, so its text and controls are laid out as in the live
// figure, at any width and with the reader's fonts. A canvas becomes one drawing for each width, of which a media query
// shows the nearest. The fragment `#light` or `#dark` selects a theme. `#paper` is light, and stops a moving poster.
import { escaped } from "./html-text.js";

const PATIENCE_MS = 60_000;
/** A measurement waits this long, because the preview comes first and the author may still be typing. */
const DELAY_MS = 300;
/** A figure is laid out when its size has not changed for this many frames. */
const STILL_FRAMES = 4;
/** The pictures that the call `pictures` returns. Charts are not among them. */
const PICTURES = ":is(.stage-side, .diagram-side, .lanes) .stage:has(canvas[width])";
/** A chart that is being computed, or whose code has not arrived. A message takes the place of one that fails. */
const UNFINISHED_CHART = '.chart-body[aria-busy="true"], main:not(:has(.note)) .question-chart:not(:has(.chart-body))';
const UNSEEN = "[hidden], .heard, .picture-note, .live, .over, script, noscript, dialog";
const USELESS_ATTRIBUTES = /^(target|rel|title|tabindex|aria-(label|describedby|valuetext))$/;
// Without `>`, the browser searches all of a moving poster again and again, which blocks the page for seconds.
const DARK = ":has(> #dark:target)";
const LIGHT = ":has(> #light:target, > #paper:target)";
/** A browser plays an image only if its outermost `svg` has an animation. */
const ROOT_ANIMATION = '<g><set attributeName="opacity" to="1" dur="31s"/></g>';

const nextFrame = () => new Promise(requestAnimationFrame);

class HiddenFigure {
  #frame = document.createElement("iframe");
  #signal;

  /** @param {AbortSignal} signal */
  constructor(signal) {
    this.#signal = signal;
  }

  /**
   * Opens the figure at each width in turn, and returns what `read` finds there.
   * @template T @param {PosterRequest} request @param {() => T} read
   */
  async atEachWidth({ address, widths, height, isMoving }, read) {
    const frame = this.#frame;
    // `boot.js` takes the query from the name if a redirect has dropped it.
    Object.assign(frame, { src: address, name: new URL(address).search, inert: true, width: widths[0], height: height || 600 });
    const page = window.movingPartsLoading.framedPage?.(address);
    if (page) frame.srcdoc = page;
    // Browsers do not lay out a frame that is hidden or off the screen.
    Object.assign(frame.style, { position: "fixed", top: 0, left: 0, border: 0, opacity: 0, maxWidth: "none" });
    const loaded = new Promise((done) => { frame.onload = done; });
    const painted = this.#event("painted");
    document.body.append(frame);
    try {
      await Promise.race([painted, loaded.then(() => this.page && painted)]);
      // The numbers beside a moving picture are those of its end.
      if (isMoving) this.#send("take-over", { seconds: Infinity });
      await this.#chartComputed();
      const found = [];
      for (const width of widths) {
        frame.width = String(width);
        await this.#layOut(height);
        found.push(await read());
      }
      return found;
    } finally {
      frame.remove();
    }
  }

  get page() {
    if (!this.#frame.contentDocument) throw new Error("this site forbids frames");
    return this.#frame.contentDocument;
  }

  get height() {
    return Math.ceil(this.page.querySelector("main")?.getBoundingClientRect().height ?? 0);
  }

  /** @param {string} call */
  #send(call, more = {}) {
    this.#frame.contentWindow?.postMessage({ movingParts: 1, call, ...more }, "*");
  }

  /** @param {boolean} areMoving @returns {Promise<string[]>} */
  async pictures(areMoving) {
    const answer = this.#event("pictures");
    this.#send(areMoving ? "moving-pictures" : "pictures");
    const pictures = await answer;
    if (!Array.isArray(pictures)) throw new Error("the figure gave no pictures");
    return pictures;
  }

  /** Waits until a question's chart has loaded and has all its points. Its heading then has its final height. */
  async #chartComputed() {
    for (let frames = 0; frames < STILL_FRAMES; frames++) {
      await nextFrame();
      this.#signal.throwIfAborted();
      if (this.page.querySelector(UNFINISHED_CHART)) frames = 0;
    }
  }

  /** @param {number} fixedHeight */
  async #layOut(fixedHeight) {
    for (let frames = 0, last = ""; frames < STILL_FRAMES; frames++) {
      await nextFrame();
      // The figure paints in a timer after its size has changed.
      await new Promise((done) => setTimeout(done));
      this.#signal.throwIfAborted();
      const sizes = [this.height, ...Array.from(this.page.querySelectorAll("canvas"), (it) => it.width)].join();
      if (sizes !== last) frames = 0;
      last = sizes;
      this.#frame.height = String(fixedHeight || this.height);
    }
  }

  /** The detail of the figure's next event of this name. @param {string} name @returns {Promise<unknown>} */
  #event(name) {
    const signal = this.#signal;
    signal.throwIfAborted();
    return new Promise((done, fail) => {
      signal.addEventListener("abort", fail);
      addEventListener("message", ({ source, data }) => {
        if (source === this.#frame.contentWindow && data?.event === name) done(data.detail);
      }, { signal });
    });
  }
}

let measurement = new AbortController();

/** The figure's height at each width. A later call cancels this one. @param {PosterRequest} request */
export async function figureHeights(request) {
  measurement.abort();
  const own = (measurement = new AbortController());
  if (request.height) return [];
  setTimeout(() => own.abort(), PATIENCE_MS);
  await new Promise((done) => setTimeout(done, DELAY_MS));
  const figure = new HiddenFigure(own.signal);
  return figure.atEachWidth(request, () => figure.height);
}

/** @param {PosterRequest} request */
export async function figurePoster(request) {
  const { widths, title, isMoving } = request;
  const figure = new HiddenFigure(AbortSignal.timeout(PATIENCE_MS));
  const layouts = await figure.atEachWidth(request, async () => ({ pictures: await figure.pictures(isMoving), ...await copyOf(figure.page) }));
  const { body, css, rootAttributes } = layouts[layouts.length - 1];
  const darkRules = new Set();
  /** @param {string} _ @param {string} rules */
  const keepRules = (_, rules) => {
    for (const rule of rules.match(/[^}]+}/g) ?? []) darkRules.add(rule);
    return "";
  };
  /** @param {string} _ @param {string} index */
  const drawings = (_, index) => layouts.map(({ pictures }, layout) => (pictures[Number(index)] ?? "")
    .replace(/<style>@media[^{]*{(.*?)}<\/style>/, keepRules)
    .replace("<svg", `<svg class="drawing width-${widths[layout]}"`)).join("");
  const content = body.replace(/<!--picture (\d+)-->/g, drawings);
  const style = [
    css.replaceAll('[data-theme="dark"]', DARK).replaceAll('[data-theme="light"]', LIGHT),
    ...Array.from(darkRules, (rule) => `:root${DARK} ${rule}`),
    "@media (prefers-color-scheme: dark){", ...Array.from(darkRules, (rule) => `:root:not(${LIGHT}) ${rule}`), "}",
    ...widthRules(widths),
    ":root:has(> #paper:target) .in-motion{display:none}:root:has(> #paper:target) .at-rest{display:inline}",
    // In an image, a transition to another theme would never end.
    "*{transition:none!important;animation:none!important}",
  ].join("\n");
  const svg = [
    `<svg xmlns="http://www.w3.org/2000/svg" role="img"${rootAttributes}><title>${escaped(title)}</title>`,
    `<style>${escaped(style)}</style><g id="light"/><g id="dark"/><g id="paper"/>${isMoving ? ROOT_ANIMATION : ""}`,
    `<foreignObject width="100%" height="100%">${content}</foreignObject></svg>\n`,
  ].join("\n");
  // XML allows no control characters, even in escaped form.
  return svg.replace(/(?![\t\n\r])[\p{Control}\p{Surrogate}\ufffe\uffff]/gu, "\ufffd");
}

/** Shows the drawing for the nearest width, and shrinks it if it is too wide. @param {number[]} widths */
function widthRules(widths) {
  const rules = widths.map((width, index) => {
    const from = index === 0 ? 0 : (widths[index - 1] + width) / 2;
    return `@media (min-width: ${from}px){.stage .drawing{display:none}.stage .width-${width}{display:block}}`;
  });
  return [".stage .drawing{width:100%}", ...rules];
}

/** The page as XML, with a comment in place of each picture, and the style rules that it uses. @param {Document} page */
async function copyOf(page) {
  const body = /** @type {HTMLElement} */ (page.body.cloneNode(true));
  const copies = body.querySelectorAll("*");
  const pictures = [...page.querySelectorAll(PICTURES)];
  page.body.querySelectorAll("*").forEach((element, index) => {
    const copy = copies[index];
    keepValue(element, copy);
    for (const name of copy.getAttributeNames()) if (USELESS_ATTRIBUTES.test(name)) copy.removeAttribute(name);
    if (copy.matches("a[href]")) copy.setAttribute("href", "#");
    if (element.matches(UNSEEN)) copy.remove();
    if (pictures.includes(element)) copy.replaceChildren(new Comment(`picture ${pictures.indexOf(element)}`));
  });
  const root = [...page.documentElement.attributes].filter(({ name }) => name !== "data-theme");
  return {
    body: new XMLSerializer().serializeToString(body).replaceAll("<!---->", ""),
    css: await usedRules(page),
    rootAttributes: root.map(({ name, value }) => ` ${name}="${escaped(value)}"`).join(""),
  };
}

/** A field's value is a property, which markup does not have. @param {Element} element @param {Element} copy */
function keepValue(element, copy) {
  const { value, checked, selected } = /** @type {HTMLInputElement & HTMLOptionElement} */ (element);
  if (element.matches("textarea")) copy.textContent = value;
  if (element.matches("option")) copy.toggleAttribute("selected", selected);
  if (element.matches("input")) {
    copy.setAttribute("value", value);
    copy.toggleAttribute("checked", checked);
  }
}

/**
 * Filters the source text, because `cssText` loses a shorthand with `var()` that a later declaration partly overrides.
 * @param {Document} page
 */
async function usedRules(page) {
  const sheets = Array.from(page.styleSheets, async ({ href, ownerNode }) => (href ? (await fetch(href)).text() : ownerNode?.textContent));
  return (await Promise.all(sheets)).join("")
    .replace(/\/\*.*?\*\//gs, "")
    .replace(/([^{}]+){[^{}]*}/g, (rule, selector) => (isUsed(selector, page) ? rule : ""))
    .replace(/@[^{}]+{\s*}/g, "");
}

/** @param {string} selector @param {Document} page */
function isUsed(selector, page) {
  if (selector.includes("[data-theme")) return true;
  try {
    return page.querySelector(selector.replace(/::[\w-]+/g, "")) !== null;
  } catch {
    // Without its pseudo-element, a selector such as `::selection` is empty.
    return false;
  }
}
