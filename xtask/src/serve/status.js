// Shows how far `cargo xtask serve` is, and loads the page again when a new build is ready.

(async () => {
  /**
   * @typedef {object} Report
   * @property {number} version Changes with each report.
   * @property {number} build Changes with the served files.
   * @property {string} activity What the build is doing. Empty if none is running.
   * @property {string[]} missing The topics that the served files lack.
   * @property {boolean} isWatching Whether each changed source leads to a new build.
   */

  /** @type {Report | null} The server fills this in. */
  const FIRST_REPORT = null;
  const first = /** @type {Report} */ (/** @type {unknown} */ (FIRST_REPORT));
  const RETRY_MS = 1000;

  const isWaiting = document.documentElement.classList.contains("is-waiting");
  const line = document.getElementById("build-status") ?? document.createElement("p");
  line.id = "build-status";
  if (!line.isConnected && window.parent === window) document.body.append(line);
  const topicInAddress = () => location.hash.match(/^#\/?([\w-]+)/)?.[1] ?? document.documentElement.dataset.page?.split("--")[0];

  // The app would call a missing topic unknown. The topic's own page waits for it instead.
  const leaveIfMissing = () => {
    const topic = topicInAddress();
    if (isWaiting || !topic || !first.missing.includes(topic)) return;
    location.replace(`${topic}.html${location.search}${location.hash}`);
  };
  addEventListener("hashchange", leaveIfMissing);
  leaveIfMissing();

  let report = first;
  while (report.build === first.build) {
    if (!report.activity && !report.missing.length && !report.isWatching) return;
    line.textContent = report.activity;
    try {
      report = await (await fetch(`/__dev/after/${report.version}`)).json();
    } catch {
      report = { ...report, activity: "The server has stopped. Look at its terminal." };
      await new Promise((resume) => setTimeout(resume, RETRY_MS));
    }
  }
  // A reader who is playing with one of the first topics is not interrupted.
  if (isWaiting || report.isWatching || (topicInAddress() ?? "index") === "index") return location.reload();
  line.textContent = "All topics are ready: see the front page.";
  addEventListener("hashchange", () => first.missing.includes(topicInAddress() ?? "") || location.reload());
})();
