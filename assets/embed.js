// Defines an element that shows a live figure in any page:
// <moving-parts explainer="quorum" params="n=3&w=2&r=2"></moving-parts>
// The figure is an iframe in a shadow root, so the page's styles and scripts cannot change it, nor the figure the page.
import { themeAround, watchTheme } from "./page-theme.js";

(() => {
  "use strict";
  if (!window.customElements || customElements.get("moving-parts")) return;

  const TEXTS = /** @type {const} */ ([
    "explainer", "params", "lesson", "steps", "show", "controls", "theme", "accent", "loading", "width", "height", "src", "label",
    "poster", "heights",
  ]);
  // A lesson of the author's own: the address of its Markdown file, or a child element that holds the Markdown.
  const LESSON_SRC = "lesson-src";
  const INLINE_LESSON = 'script[type="text/markdown"]';
  // The page refuses a lesson of more than 32,000 bytes. This only keeps much larger files out of its address.
  const MOST_LESSON_LETTERS = 40000;
  // Says that the poster plays the figure once.
  const POSTER_PLAYS = "poster-plays";
  // `state()` waits this long for a figure that neither starts nor fails.
  const PATIENCE_MS = 60_000;
  // With any of these attributes, the figure shows another run than our default poster, perhaps with the opposite result.
  const RUN_ATTRIBUTES = ["params", "lesson", "steps", "step", "src", LESSON_SRC];
  const FLAGS = /** @type {const} */ (["autoplay", "loop"]);
  const EVENTS = ["ready", "stepchange", "statechange", "checkbroken"];
  // When one of these attributes changes, the figure continues. After a change of any other, it is opened again.
  const LIVE = ["theme", "accent", "step", "width", "height", "loading", "label", "poster", "heights"];
  const here = document.currentScript;
  const base = () => {
    const script = [here, document.querySelector('script[src*="embed.js"]')].find((it) => it?.hasAttribute("src"));
    return new URL(".", script instanceof HTMLScriptElement ? script.src : location.href);
  };

  const style = [
    ":host{display:block;position:relative;contain:content}",
    ':host([params*="figure="]:not([height])){margin-block:1em}',
    ":host([hidden]){display:none}",
    "iframe,button,img{border:0;width:100%;height:100%;display:block;background:none;padding:0;object-fit:contain;object-position:top}",
    "@media screen{img+img{display:none}}",
    // A figure has no time to lay itself out for the paper, so it gets no wider than it was on the screen.
    "@media print{img:first-child{display:none}:host{break-inside:avoid}iframe{max-width:var(--screen-width);margin:auto}}",
    "button{cursor:pointer}",
    "button:not(:has(img)){padding:24px;border:1px solid #8884;border-radius:10px;font:inherit;color:inherit}",
    "iframe:not(.ready){position:absolute;top:0;opacity:0}",
    "a,p{font:16px sans-serif;padding:12px}",
    "a{position:absolute;top:0;background:Canvas}",
    "span,i{position:absolute;bottom:0}",
    "i{width:1px;height:1px}",
  ].join("");

  // Typical `heights` by kind of figure or by explainer, for code that is not from the editor.
  /** @type {Record<string, string>} */
  const HEIGHTS = {
    figure: "390:675 560:620",
    lesson: "390:860",
    run: "500:430 720:530 935:660",
    cache: "500:513 720:592 935:720",
    kafka: "500:512 720:643 935:795",
    latency: "390:1907 720:1373 935:1080",
    capacity: "390:1826 720:1540 935:1110",
  };

  /**
   * Interpolates between the two nearest widths.
   * @param {string} heights Such as `360:610 720:540`. @param {number} width
   */
  const heightAt = (heights, width) => {
    const sizes = heights.trim().split(/\s+/).map((size) => size.split(":").map(Number));
    const [narrow, narrowHeight] = sizes.findLast(([known]) => known <= width) ?? sizes[0];
    const [wide, wideHeight] = sizes.find(([known]) => known > width) ?? sizes[0];
    return wide > narrow ? narrowHeight + (wideHeight - narrowHeight) * (width - narrow) / (wide - narrow) : narrowHeight;
  };

  // Slides of reveal.js and Slidev.
  const SLIDE = ".reveal, .slidev-page";

  const near = window.IntersectionObserver && new IntersectionObserver((entries) => {
    for (const entry of entries) if (entry.isIntersecting && entry.target instanceof MovingParts) entry.target.load();
  }, { rootMargin: "400px" });

  /** @type {Set<MovingParts>} */
  const all = new Set();
  addEventListener("message", (event) => {
    const data = event.data;
    if (!data || typeof data !== "object" || data.movingParts !== 1) return;
    for (const figure of all) if (figure.isFrom(event.source)) figure.receive(data);
  });

  /** @typedef {Record<typeof TEXTS[number], string> & Record<typeof FLAGS[number], boolean>} Attributes */
  // Each attribute is a property, too. The loops at the end of this file define them.
  const ElementWithAttributes = /** @type {new () => HTMLElement & Attributes} */ (/** @type {unknown} */ (HTMLElement));

  class MovingParts extends ElementWithAttributes {
    static observedAttributes = [...TEXTS, ...FLAGS, "step", LESSON_SRC];
    /** @type {HTMLIFrameElement | null} */
    #frame = null;
    #shadow = this.attachShadow({ mode: "open" });
    // The figure takes commands.
    #isReady = false;
    // The figure says when it has painted. Those of releases before 1.3, which `src` may name, do not.
    #reportsPainting = false;
    // The height that the figure has reported. It counts once the figure has replaced its poster.
    #contentHeight = 0;
    /** @type {Map<number, (state: unknown) => void>} */
    #stateRequests = new Map();
    #number = 0;
    /** @type {object[]} Messages that wait until the figure is ready. */
    #waiting = [];
    /** @type {object | null} The latest call of a step by its number, until the figure has gone there. */
    #lastStep = null;
    /** Calls and changes of attributes take their turns, each after the one before it. */
    #lastTurn = Promise.resolve();
    // An attribute has changed, and the figure has not been opened again yet.
    #isOutdated = false;
    // The figure shows a message in place of itself, and takes no commands.
    #hasFailed = false;
    // When the poster was loaded, as a time of `performance.now`.
    #posterStart = Infinity;
    // The theme that the figure has now.
    #theme = "";
    // The page in the iframe has sent a message. It may still have failed to start.
    #alive = false;
    // The page around the figure chooses the lesson's steps, as slides do.
    #driven = false;
    /** The Markdown of the author's own lesson. */
    #ownLesson = "";
    /** @type {object | null} Stands for the request of that lesson, while it is under way and after it has failed. */
    #lessonRequest = null;

    // Inherits the colour of the page's text.
    #colourProbe = document.createElement("i");

    constructor() {
      super();
      watchTheme(this.#colourProbe, () => {
        if (!this.isConnected) return;
        this.adapt();
        // A hidden element had no width.
        this.#size();
      });
    }

    connectedCallback() {
      // Properties that were set before this script was loaded hide the accessors, so they are set again.
      for (const name of [...TEXTS, ...FLAGS, "step", "lessonSrc"]) {
        if (Object.hasOwn(this, name)) {
          const value = Reflect.get(this, name);
          Reflect.deleteProperty(this, name);
          Reflect.set(this, name, value);
        }
      }
      all.add(this);
      this.#begin();
    }

    disconnectedCallback() {
      all.delete(this);
      if (near) near.unobserve(this);
      this.#clear();
    }

    /** @param {string} name @param {string | null} before @param {string | null} after */
    attributeChangedCallback(name, before, after) {
      if (before === after || !this.isConnected || !all.has(this)) return;
      if (name === "width") this.style.removeProperty("max-width");
      if (name === "poster" && this.#shadow.querySelector("button")) this.#showPoster();
      this.#size();
      if (!LIVE.includes(name)) {
        // Several attributes often change together, so the figure is opened again only once.
        this.#isOutdated = true;
        this.#inTurn(() => { if (this.#isOutdated && this.isConnected) this.#begin(); });
      } else if (name === "step") {
        this.#driven = true;
        if (after !== null) this.#inTurn(() => this.#ask("step", { to: Number(after) }));
      } else if (name === "theme" || name === "accent") {
        this.adapt(true);
      }
    }

    /** Gives the figure the theme of the page around it, unless the `theme` attribute names one. */
    adapt(again = false) {
      const theme = ["light", "dark"].includes(this.theme) ? this.theme : themeAround(this);
      // The first image is for the screen. The second is for paper, which is light.
      this.#shadow.querySelectorAll("img").forEach((image, index) => {
        const poster = this.#posterIn(index === 0 ? theme : this.#isPosterMoving() ? "paper" : "light");
        if (image.getAttribute("src") !== poster) image.src = poster;
      });
      if (this.#frame) this.#frame.style.colorScheme = theme;
      if (this.#frame && (again || this.#theme !== theme)) this.#ask("look", { theme, accent: this.accent });
      this.#theme = theme;
    }

    #isPosterMoving() {
      return Boolean(this.poster) && this.hasAttribute(POSTER_PLAYS);
    }

    /** The URL of the poster. The fragment selects the theme in one from the editor. @param {string} theme */
    #posterIn(theme) {
      if (this.poster) return `${this.poster.split("#")[0]}#${theme}`;
      return new URL(`posters/${encodeURIComponent(this.explainer)}-${theme}.svg`, base()).href;
    }

    #clear() {
      this.#frame = null;
      this.#ownLesson = "";
      this.#lessonRequest = null;
      this.#isReady = false;
      this.#alive = false;
      this.#contentHeight = 0;
      this.#waiting = [];
      this.#lastStep = null;
      this.#isOutdated = false;
      this.#hasFailed = false;
      this.#posterStart = Infinity;
      this.#dropStateRequests();
      this.#shadow.replaceChildren();
    }

    #dropStateRequests() {
      for (const done of this.#stateRequests.values()) done(null);
    }

    #fail() {
      this.#hasFailed = true;
      this.#dropStateRequests();
    }

    #begin() {
      this.#clear();
      // A host's content security policy may forbid <style> elements, so the style sheet is made by script.
      try {
        const sheet = new CSSStyleSheet();
        sheet.replaceSync(style);
        this.#shadow.adoptedStyleSheets = [sheet];
      } catch {
        const element = document.createElement("style");
        element.textContent = style;
        this.#shadow.append(element);
      }
      this.#shadow.append(this.#colourProbe);
      this.#size();
      this.#showPoster();
      if (this.loading === "eager" || !near) this.load();
      else if (this.loading !== "click") near.observe(this);
    }

    #showPoster() {
      const button = document.createElement("button");
      const label = `Show the figure: ${this.#name()}`;
      const showWords = () => { button.textContent = this.loading === "click" ? label : this.#name(); };
      button.setAttribute("aria-label", label);
      const isDefaultRun = this.explainer && !RUN_ATTRIBUTES.some((name) => this.getAttribute(name)) && !this.querySelector(INLINE_LESSON);
      const onload = () => { this.#posterStart = Math.min(this.#posterStart, performance.now()); };
      const image = () => Object.assign(new Image(), { alt: "", onload, onerror: showWords });
      if (this.poster || isDefaultRun) button.append(image(), image());
      else showWords();
      button.onclick = () => this.load();
      this.#shadow.querySelector("button")?.remove();
      this.#shadow.prepend(button);
      this.adapt();
    }

    #name() {
      // In a link, a plus sign is no space.
      const caption = new URLSearchParams(this.params.replace(/^.*#[^?]*/, "").replaceAll("+", "%2B")).get("figure.caption");
      return this.label || caption || this.querySelector("a")?.textContent || this.explainer.replace(/-/g, " ") || "Moving Parts";
    }

    #size() {
      if (parseFloat(this.width) > 0) this.style.maxWidth = `${parseFloat(this.width)}px`;
      // A message in place of the figure needs no more than its own height.
      if (this.#shadow.querySelector("p")) return;
      // A figure that has failed gives up the room that was meant for it.
      const fixed = this.#hasFailed && !this.#shadow.querySelector("img") ? 0 : parseFloat(this.height);
      const reported = this.#frame?.className && this.#contentHeight;
      const height = fixed > 0 ? fixed : reported || this.#expectedHeight();
      Object.assign(this.style, { height: `${Math.ceil(height)}px`, minHeight: 0 });
      if (!matchMedia("print").matches) this.#frame?.style.setProperty("--screen-width", `${this.clientWidth}px`);
    }

    #expectedHeight() {
      const { params, explainer, clientWidth } = this;
      let kind = explainer;
      if (/\bfigure[.=]/.test(params)) kind = "figure";
      if (this.lesson || this.lessonSrc || params.includes("lesson=")) kind = "lesson";
      const estimate = Object.hasOwn(HEIGHTS, kind) ? HEIGHTS[kind] : HEIGHTS.run;
      return heightAt(this.heights, clientWidth) || heightAt(estimate, clientWidth);
    }

    #address() {
      // `params` may be settings, a whole link, or a link's fragment.
      const text = (this.params || "").trim();
      const hash = text.indexOf("#");
      let [slug, query] = hash < 0 ? [this.explainer, text.replace(/^\?/, "")]
        : text.slice(hash + 1).replace(/^\//, "").split(/\?(.*)/s);
      slug = this.explainer || slug || "";
      const link = (query || "").split("&").filter(Boolean);
      const named = link.findIndex((part) => part.startsWith("lesson="));
      const [lesson, at] = named < 0 ? [this.lesson, ""] : link[named].slice(7).split(".");
      const step = this.getAttribute("step") || at || (this.steps || "").split("-")[0];
      if (named >= 0) link.splice(named, 1);
      // A step without a lesson's name belongs to the first lesson.
      if (lesson || step || this.#ownLesson) link.push(`lesson=${encodeURIComponent(lesson || "")}.${parseInt(step, 10) || 1}`);
      if (this.#ownLesson) link.push(`lesson-text=${encodeURIComponent(this.#ownLesson)}`);
      const shown = ["embed"];
      this.adapt();
      shown.push(`theme=${this.#theme}`);
      // HTML knows `controls` as a boolean attribute, so some minifiers drop its value.
      const rows = this.show || this.controls;
      if (rows) shown.push(`controls=${encodeURIComponent(rows)}`);
      for (const name of /** @type {const} */ (["accent", "steps"])) {
        if (this[name]) shown.push(`${name}=${encodeURIComponent(this[name].replace(/^#/, ""))}`);
      }
      for (const name of FLAGS) if (this[name]) shown.push(name);
      if (parseFloat(this.height) > 0) shown.push("fit");
      const page = this.src ? new URL(this.src, document.baseURI) : new URL("app.html", base());
      page.search = shown.join("&");
      page.hash = `/${slug}${link.length ? "?" + link.join("&") : ""}`;
      return page.href;
    }

    /** Opens the figure now, even if it is far from the screen. */
    load() {
      if (this.#frame || this.#lessonRequest || !this.isConnected) return;
      if (near) near.unobserve(this);
      const isUnfinished = document.readyState === "loading" && !this.params && !this.lesson && !this.nextSibling;
      if (!this.lessonSrc && !isUnfinished && !this.querySelector(INLINE_LESSON)) return this.#open();
      const request = (this.#lessonRequest = {});
      this.#readLesson().then(
        (text) => {
          if (this.#lessonRequest !== request) return;
          this.#ownLesson = text.slice(0, MOST_LESSON_LETTERS).replace(/\p{Surrogate}/gu, "");
          this.#open();
        },
        (error) => this.#lessonRequest === request && this.#say(`The lesson ${this.lessonSrc} could not be loaded: ${error.message}.`),
      );
    }

    /** The author's own lesson, or "" if the element has none. */
    async #readLesson() {
      if (!this.lessonSrc) {
        // While the browser is still reading the page, this element may not have all its children yet.
        if (document.readyState === "loading") await new Promise((done) => addEventListener("DOMContentLoaded", done));
        return this.querySelector(INLINE_LESSON)?.textContent?.trim() ?? "";
      }
      const answer = await fetch(new URL(this.lessonSrc, document.baseURI));
      if (!answer.ok) throw new Error(`the server answered ${answer.status}`);
      const bytes = new Uint8Array(await answer.arrayBuffer());
      const encoding = bytes[0] === 0xff ? "utf-16le" : bytes[0] === 0xfe ? "utf-16be" : "utf-8";
      const text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
      if (!text.trim()) throw new Error("the file is empty");
      return text;
    }

    /** @param {string} text */
    #say(text) {
      const line = document.createElement("p");
      line.setAttribute("role", "alert");
      line.textContent = text;
      for (const poster of this.#shadow.querySelectorAll("button")) poster.remove();
      this.#shadow.append(line);
      this.style.height = "";
      this.#fail();
    }

    #open() {
      const frame = document.createElement("iframe");
      frame.title = this.#name();
      frame.allow = "fullscreen; clipboard-write";
      frame.src = this.#address();
      // `boot.js` takes the query from the name if a redirect has dropped it.
      frame.name = new URL(frame.src).search;
      // A page without any message was blocked by a policy of one of the two sites. Any other shows its progress, or why
      // it cannot start, unless the author's poster is the better thing to look at meanwhile.
      frame.onload = () => setTimeout(() => {
        if (this.#frame !== frame || this.#isReady) return;
        if (!this.#alive) this.#refused();
        else if (!this.poster || !this.#reportsPainting) this.#show();
      }, 5000);
      this.#frame = frame;
      // After Esc, the keyboard focus is here, so Tab continues behind the figure.
      const end = document.createElement("span");
      end.tabIndex = -1;
      this.#shadow.append(frame, end);
      frame.style.colorScheme = this.#theme;
    }

    #show() {
      if (!this.#frame) return;
      for (const other of this.#shadow.querySelectorAll("button, a")) other.remove();
      this.#frame.className = "ready";
      this.#size();
    }

    /** The author's poster says more than a message, so it stays unless the reader asks why the figure has failed. */
    #offerReason() {
      if (this.#shadow.querySelector("a")) return;
      const link = Object.assign(document.createElement("a"), { href: "#", textContent: "The live figure did not load. Why?" });
      link.onclick = (event) => {
        event.preventDefault();
        this.#show();
      };
      this.#shadow.append(link);
    }

    #refused() {
      if (this.#shadow.querySelector("a")) return;
      const link = document.createElement("a");
      const address = new URL(this.#address());
      // The full page would show an author's own figure without caption and controls.
      address.search = /[?&]figure[.=]/.test(address.hash) ? "embed" : "";
      link.href = address.href;
      link.textContent = "This figure cannot be shown here. Open it on its own page.";
      this.#shadow.append(link);
      this.#fail();
    }

    /**
     * Whether a message's source is this figure.
     * @param {MessageEventSource | null} source
     */
    isFrom(source) {
      return this.#frame !== null && source === this.#frame.contentWindow;
    }

    /**
     * Handles a message from the figure.
     * @param {{ event: string, detail?: unknown, number?: number }} data
     */
    receive(data) {
      const { event, detail, number = 0 } = data;
      this.#alive = true;
      if (event === "state") {
        this.#stateRequests.get(number)?.(detail);
        return;
      }
      if (event === "failed") {
        this.#fail();
        if (this.poster && this.#shadow.querySelector("img")) this.#offerReason();
        else this.#show();
      }
      if (["height", "failed"].includes(event) && typeof detail === "number" && detail > 0 && detail < 20000) {
        this.#contentHeight = detail;
        this.#size();
      }
      if (event === "loading") this.#reportsPainting = detail === "painted";
      if (event === (this.#reportsPainting ? "painted" : "ready")) this.#show();
      // After a click into a figure on a slide, the focus returns to the page, so that the keys of slides still work.
      if (event === "release" || (event === "click" && (this.#driven || this.closest(SLIDE)))) {
        this.#frame?.blur();
        window.focus();
        const end = this.#shadow.querySelector("span");
        if (end) {
          // Tab stops at this element only while it has the focus.
          end.tabIndex = 0;
          end.focus({ preventScroll: true });
          end.onblur = () => { end.tabIndex = -1; };
        }
        return;
      }
      // The figure has reloaded itself, with the theme of its address and without the messages that it has not answered.
      if (this.#isReady && event === "loading") {
        this.#isReady = false;
        this.adapt(true);
        if (this.#lastStep) this.#waiting.push(this.#lastStep);
        for (const number of this.#stateRequests.keys()) this.#ask("state", { number });
      }
      if (event === "stepchange") this.#lastStep = null;
      if (!this.#isReady && event === "ready") {
        this.#isReady = true;
        this.#hasFailed = false;
        this.#size();
        this.#takeOverFromPoster();
        for (const message of this.#waiting.splice(0)) this.#send(message);
      }
      if (EVENTS.includes(event)) {
        this.dispatchEvent(new CustomEvent(event, { detail }));
      }
    }

    /** A moving poster cannot be paused or asked, so the figure goes to where the poster must be by now. */
    #takeOverFromPoster() {
      if (!this.#isPosterMoving() || !this.#shadow.querySelector("img")) return;
      const { top, bottom } = this.getBoundingClientRect();
      // A reader who has not come to the figure yet sees it from its start.
      const playedMs = bottom > 0 && top < innerHeight ? performance.now() - this.#posterStart : 0;
      this.#send({ call: "take-over", seconds: Math.max(0, playedMs) / 1000 });
    }

    /** @template T @param {() => T | Promise<T>} action */
    #inTurn(action) {
      const result = this.#lastTurn.then(action);
      this.#lastTurn = result.then(() => {}, reportError);
      return result;
    }

    /** Opens the figure if necessary, and sends it a call. @param {string} call */
    #command(call, more = {}) {
      this.#inTurn(() => { this.load(); this.#ask(call, more); });
    }

    /** @param {object} message */
    #send(message) {
      // The target may have any origin, because a sandboxed frame has none. Messages contain no secrets.
      this.#frame?.contentWindow?.postMessage({ movingParts: 1, ...message }, "*");
    }

    /** @param {string} call */
    #ask(call, more = {}) {
      const message = { call, ...more };
      if (call === "step") this.#lastStep = "to" in more && typeof more.to === "number" ? message : null;
      if (this.#isReady) this.#send(message);
      else if (call !== "step" || this.#frame || this.#lessonRequest) this.#waiting.push(message);
    }

    get lessonSrc() { return this.getAttribute(LESSON_SRC) || ""; }
    /** @param {string | null | undefined} address */
    set lessonSrc(address) {
      if (address) this.setAttribute(LESSON_SRC, address);
      else this.removeAttribute(LESSON_SRC);
    }

    play() { this.#command("play"); }
    pause() { this.#inTurn(() => this.#ask("pause")); }
    /**
     * Goes to a moment of the run.
     * @param {number} seconds
     */
    seek(seconds) { this.#command("seek", { to: Number(seconds) }); }

    /** Returns a promise of the figure's state: { link, time, end, playing, lesson, step, steps, broken }, or of null. */
    state() {
      return this.#inTurn(() => new Promise((done) => {
        if (!this.isConnected || this.#hasFailed) return done(null);
        const number = ++this.#number;
        const timer = setTimeout(() => this.#stateRequests.get(number)?.(null), PATIENCE_MS);
        this.#stateRequests.set(number, (state) => {
          clearTimeout(timer);
          this.#stateRequests.delete(number);
          done(state);
        });
        this.load();
        this.#ask("state", { number });
      }));
    }

    /**
     * Goes to a step: `step(3)`, `step("next")`, `step("back")`. Setting `step = 3` sets the attribute.
     * @returns {(to?: number | string) => void}
     */
    get step() {
      const step = (/** @type {number | string} */ to = "next") => { this.#driven = true; this.#command("step", { to }); };
      step.valueOf = () => Number(this.getAttribute("step"));
      return step;
    }
    /** @param {number | string | null | undefined} to */
    set step(to) {
      if (to === null || to === undefined || to === "") this.removeAttribute("step");
      else this.setAttribute("step", String(Number(to)));
    }
  }

  for (const name of TEXTS) {
    Object.defineProperty(MovingParts.prototype, name, {
      get() { return this.getAttribute(name) || ""; },
      set(value) {
        if (value === null || value === undefined) this.removeAttribute(name);
        else this.setAttribute(name, value);
      },
      configurable: true,
      enumerable: true,
    });
  }
  for (const name of FLAGS) {
    Object.defineProperty(MovingParts.prototype, name, {
      get() { return this.hasAttribute(name); },
      set(on) { this.toggleAttribute(name, Boolean(on)); },
      configurable: true,
      enumerable: true,
    });
  }
  customElements.define("moving-parts", MovingParts);
})();
