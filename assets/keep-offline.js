// Defines <keep-offline>, a button that stores the whole site for visits without a network. With `topics="raft paxos"`,
// it stores a course.
import { ask } from "./worker-calls.js";

const PROGRESS_MS = 400;
const NO_ROOM = "This device has no room for it. Free some space, then try again.";
const IMPOSSIBLE = "The site cannot be kept offline here: that needs HTTPS, and a window that is not private.";
const STOPPED = "The download stopped. Check the connection, then try again.";

/** @param {number} bytes */
const megabytes = (bytes) => `${Math.max(bytes / 1e6, 0.1).toFixed(bytes < 1e7 ? 1 : 0)} MB`;

class KeepOffline extends HTMLElement {
  #button = document.createElement("button");
  #bar = document.createElement("progress");
  #status = document.createElement("span");
  #isDownloading = false;

  get #isCourse() { return this.hasAttribute("topics"); }

  get #wishes() {
    const topics = this.getAttribute("topics")?.split(" ");
    return topics ? ["core", "rest", ...topics.map((slug) => `topic/${slug}`)] : ["all"];
  }

  async #measure() { return /** @type {Stored} */ (await ask("measure", this.#wishes)); }

  async connectedCallback() {
    const stored = await this.#measure().catch(() => null);
    if (!stored) return this.replaceChildren(IMPOSSIBLE);
    this.#status.setAttribute("role", "status");
    this.#bar.setAttribute("aria-label", "Downloaded");
    this.replaceChildren(this.#button, this.#bar, this.#status);
    this.#show(stored);
    // The download was begun on another page, or was interrupted.
    if (stored.isKept && stored.missing) this.#keep();
  }

  /** @param {Stored} stored @param {string} [problem] */
  #show({ isKept, bytes, missing }, problem) {
    const isReady = isKept && !missing;
    const what = this.#isCourse ? "This course" : "Everything";
    const sizes = `${missing ? megabytes(missing) : "Nothing"} to download, ${megabytes(bytes)} on this device.`;
    this.toggleAttribute("data-ready", isReady);
    this.#bar.hidden = true;
    this.#status.textContent = isReady ? `✓ ${what} works without a network.` : problem ?? sizes;
    this.#button.textContent = isReady ? `Remove it (${megabytes(bytes)})` : `Keep ${what.toLowerCase()} offline`;
    // Courses share topics, so only the whole can be removed.
    this.#button.hidden = isReady && this.#isCourse;
    this.#button.onclick = () => isReady ? this.#forget() : this.#keep();
    this.#button.removeAttribute("aria-disabled");
  }

  async #keep() {
    if (this.#isDownloading) return;
    this.#isDownloading = true;
    this.#button.setAttribute("aria-disabled", "true");
    this.#status.textContent = "Downloading…";
    this.#bar.hidden = false;
    const timer = setInterval(async () => {
      const { download, missing } = await this.#measure();
      this.#bar.value = 1 - missing / download;
    }, PROGRESS_MS);
    const failure = await ask("keep", this.#wishes).then(() => null, (/** @type {Error} */ error) => error);
    clearInterval(timer);
    // The files may be gone because the site has a new version. The next page goes on with the download.
    if (failure) await window.movingPartsLoading.recover();
    this.#isDownloading = false;
    this.#show(await this.#measure(), failure?.message === "QuotaExceededError" ? NO_ROOM : STOPPED);
  }

  async #forget() {
    await ask("forget");
    this.#show(await this.#measure());
  }
}

customElements.define("keep-offline", KeepOffline);
