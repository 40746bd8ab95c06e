// Shows how far `cargo xtask serve` is, and loads the page again when a new build is ready. Then it shows the mistakes in
// the lessons and exercises that have changed.

(async () => {
  /**
   * @typedef {object} Report
   * @property {number} version Changes with each report.
   * @property {number} build Changes with the served files.
   * @property {string} activity What the build is doing. Empty if none is running.
   * @property {string[]} changedTexts The Markdown files whose change has led to the served files.
   * @property {boolean} isWatching Whether each changed source leads to a new build.
   */

  /** @type {Report | null} The server fills this in. */
  const FIRST_REPORT = null;
  const first = /** @type {Report} */ (/** @type {unknown} */ (FIRST_REPORT));
  const RETRY_MS = 1000;

  const line = document.getElementById("build-status") ?? document.createElement("p");
  line.id = "build-status";
  if (!line.isConnected && window.parent === window) document.body.append(line);

  let report = first;
  let findings = "";
  const show = () => line.textContent = report.activity || findings;

  const checkTexts = async () => {
    /** @type {typeof import("../development/loader.js")} */
    const { check } = await import(new URL("/loader.js", location.href).href);
    for (const path of first.changedTexts) {
      const mistakes = await check(path);
      if (!mistakes) continue;
      for (const mistake of mistakes) console.error(mistake);
      findings += `${mistakes.join("\n") || `${path} has no mistake`}\n`;
      show();
    }
  };
  if (first.changedTexts.length && window.parent === window) checkTexts();

  while (report.build === first.build) {
    if (!report.activity && !report.isWatching) return;
    show();
    try {
      report = await (await fetch(`/__dev/after/${report.version}`)).json();
    } catch {
      report = { ...report, activity: "The server has stopped. Look at its terminal." };
      await new Promise((resume) => setTimeout(resume, RETRY_MS));
    }
  }
  location.reload();
})();
