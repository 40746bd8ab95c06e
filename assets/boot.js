// Starts the app, or says why it cannot start. This file also has to run in browsers that are too old for start.js, so
// it uses old JavaScript such as `var`. It keeps its name from build to build, so that it is there even for a page whose
// other files are gone.
(function () {
  "use strict";
  var over = false;

  // Servers with “clean URLs” redirect app.html?embed to app, and some drop the query. Our iframes repeat it in their
  // name. Any other iframe, and a link to an author's figure, gets the default options.
  function lostQuery() {
    var isFramed = window.parent !== window;
    if (isFramed && /^\?embed\b/.test(window.name)) return window.name;
    var visit = /** @type {PerformanceNavigationTiming | undefined} */ (performance.getEntriesByType("navigation")[0]);
    var namesFigure = isFramed && /^#\/\w/.test(location.hash) || /[?&]figure[.=]/.test(location.hash);
    return visit && visit.redirectCount > 0 && namesFigure ? "?embed" : "";
  }
  if (/^http/.test(location.protocol) && !location.search && lostQuery()) history.replaceState(history.state, "", lostQuery() + location.hash);

  // The page around an embedded figure keeps its poster until the figure has painted and has its final height. A page
  // without a picture, such as an error message, gets longer to show one.
  var FRAMES_WITH_PICTURE = 2, FRAMES_WITHOUT = 30;
  /** @param {number} lastHeight @param {number} frames For how long the page has had that height. */
  function reportPainting(lastHeight, frames) {
    var content = document.querySelector("main:not(.opening)") || document.querySelector(".note, .loading-problem, .crash");
    var height = content && !document.documentElement.hasAttribute("data-incomplete") ? content.clientHeight : 0;
    if (frames < (document.querySelector("canvas[width]") ? FRAMES_WITH_PICTURE : FRAMES_WITHOUT)) {
      requestAnimationFrame(function () { reportPainting(height, height && height === lastHeight ? frames + 1 : 0); });
    } else {
      window.parent.postMessage({ movingParts: 1, event: "painted" }, "*");
    }
  }

  // Tells the page around a figure how high the message is that shows in its place. It takes a timer, because a frame far
  // from the screen gets no animation frames.
  var FAILURE_CHECK_MS = 200;
  var isFigure = window.parent !== window && /[?&]embed\b/.test(location.search || document.documentElement.dataset.query || "");
  function reportFailure() {
    var message = document.querySelector(".crash, .loading-problem, .note");
    if (!isFigure || document.querySelector("main:not(.opening)")) return;
    if (message) {
      var height = Math.ceil(message.getBoundingClientRect().bottom + scrollY + parseFloat(getComputedStyle(message).marginBottom));
      window.parent.postMessage({ movingParts: 1, event: "failed", detail: height }, "*");
    }
    setTimeout(reportFailure, FAILURE_CHECK_MS);
  }
  if (isFigure) {
    window.parent.postMessage({ movingParts: 1, event: "loading", detail: "painted" }, "*");
    reportPainting(0, 0);
    reportFailure();
  }

  /** @param {string} name */
  function meta(name) {
    var element = document.querySelector("meta[name=" + name + "]");
    return element && element.getAttribute("content") || "";
  }

  // What `recover` has noted before it reloaded the page. It counts only once.
  var beforeReload = history.state && history.state.recovered || {};
  if (beforeReload.build) history.replaceState(null, "");

  /** @param {ServiceWorker} worker @param {string} state @returns {Promise<void>} */
  function reaches(worker, state) {
    return new Promise(function (resolve, reject) {
      worker.addEventListener("statechange", function () {
        if (worker.state === state) resolve();
        if (worker.state === "redundant") reject(new Error("the service worker has failed"));
      });
    });
  }

  // The service worker would answer a reload with its own version of the page.
  function takeNewWorker() {
    if (window.origin === "null" || !navigator.serviceWorker || !navigator.serviceWorker.controller) return;
    return navigator.serviceWorker.ready.then(function (registration) {
      return registration.update().then(function () {
        if (registration.installing) return reaches(registration.installing, "installed");
      }).then(function () {
        var worker = registration.waiting;
        if (!worker) return;
        worker.postMessage("take");
        return reaches(worker, "activated");
      }).catch(function () {
        // Without a worker, the page comes from the host. Its stored files stay for the next worker.
        return registration.unregister().then(function () {});
      });
    });
  }

  /** @type {Promise<boolean> | null} */
  var recovering = null;

  // A file could not be loaded. If the site has another build by now, this reloads the page, and never answers. Otherwise
  // it says whether there is such a build: the app can forbid the reload, because something would be lost.
  /** @returns {Promise<boolean>} */
  function recover() {
    recovering = recovering || fetch(location.pathname + "?latest", { cache: "no-store" }).then(function (answer) {
      return answer.text();
    }).then(function (page) {
      var build = (page.match(/\bfiles-\w+\.json/) || [""])[0];
      // If a reload for this build has led to the old page again, another one would, too.
      var isCircle = build === beforeReload.build;
      beforeReload.build = "";
      if (!build || build === meta("files") || isCircle) return false;
      return Promise.resolve(takeNewWorker()).then(function () {
        var note = { build: build };
        if (!dispatchEvent(new CustomEvent("movingparts:reload", { cancelable: true, detail: note }))) return true;
        history.replaceState({ recovered: note }, "");
        location.reload();
        return /** @type {Promise<boolean>} */ (new Promise(function () {}));
      });
    }).catch(function () { return false; }).finally(function () { recovering = null; });
    return recovering;
  }

  // No event says that a page is being translated. Some translators change the page's language; the others are noticed
  // when they change a sentence that nobody sees.
  function watchForTranslation() {
    var root = document.documentElement;
    var sentence = "This page is in English.";
    var probe = document.createElement("div");
    probe.className = "heard translation-probe";
    probe.setAttribute("aria-hidden", "true");
    probe.textContent = sentence;
    document.body.appendChild(probe);
    var mark = function () {
      var isTranslated = root.lang !== "en" || /\btranslated-/.test(root.className) || probe.textContent !== sentence;
      root.toggleAttribute("data-translated", isTranslated);
    };
    var observer = new MutationObserver(mark);
    observer.observe(root, { attributeFilter: ["lang", "class"] });
    observer.observe(probe, { subtree: true, childList: true, characterData: true });
    mark();
  }

  // The app has started and calls this function. From now on, the app shows its own messages, and this file shows none.
  function done() {
    over = true;
    var loading = document.getElementById("loading");
    if (loading) document.body.removeChild(loading);
    watchForTranslation();
    var hasStyle = getComputedStyle(document.documentElement).getPropertyValue("--paper");
    if (!hasStyle) recoverIfHosted();
  }

  /** @param {string} what @param {string} [detail] */
  function failed(what, detail) {
    if (over) return;
    over = true;
    var place = document.getElementById("loading");
    if (!place) return;
    place.textContent = what;
    place.className = "loading-problem";
    place.setAttribute("role", "alert");
    if (detail) {
      var more = document.createElement("pre");
      more.textContent = String(detail);
      place.appendChild(more);
    }
  }

  var tooOld = "Moving Parts needs a browser from 2023 or later (Chrome or Edge 111, Firefox 121, Safari 16.4). " +
    "Please update yours, or open this page in another one.";
  var lost = "A file of Moving Parts could not be loaded. Reload the page. If that does not help, files are missing " +
    "on this server: its owner should upload the whole folder again.";

  // An embedded figure comes from another server than the page around it, so the message names the server.
  var forbidden = "Moving Parts needs WebAssembly, but the content security policy of " + location.host +
    " forbids it. The owner of that server has to write script-src 'self' 'wasm-unsafe-eval' in the policy.";

  var sandboxed = "This figure is in a sandboxed frame, where it may load its files only if " + location.host +
    " sends the header Access-Control-Allow-Origin: *. The owner of that server can add the header. Or the author of " +
    "this page can embed the figure with the code from Share, which needs no sandbox.";

  // A browser does not say why a file was refused. In a sandboxed frame, this page itself is the test: it exists, so
  // only the missing header can keep it from being fetched.
  /** @param {string} [detail] */
  function notLoaded(detail) {
    if (window.origin !== "null" || !/^http/.test(location.protocol)) return failed(lost, detail);
    fetch(location.href).then(function () { failed(lost, detail); }, function () { failed(sandboxed); });
  }

  // The app calls this function when it has crashed. The reader sees a report and can reload the page.
  /** @param {string} report */
  function crashed(report) {
    // The first report has the cause: a panic is followed by a trap.
    if (document.querySelector("body > .crash")) return;
    over = true;
    var body = document.body;
    while (body.firstChild) body.removeChild(body.firstChild);
    /** @type {<Tag extends keyof HTMLElementTagNameMap>(kind: Tag, text: string, into: Node) => HTMLElementTagNameMap[Tag]} */
    var make = function (kind, text, into) {
      var element = document.createElement(kind);
      element.textContent = text;
      into.appendChild(element);
      return element;
    };
    // Not a `main`, which would get the layout of the screen that was open.
    var box = make("div", "", body);
    box.className = "crash";
    box.setAttribute("role", "alert");
    make("h1", "Something in this page broke", box);
    make("p", "This is a mistake in Moving Parts, not yours. Nothing was sent from your browser.", box);
    var request = make("p", "Please send this text to ", box);
    if (meta("repository")) {
      var issues = make("a", meta("repository") + "/issues", request);
      issues.href = meta("repository") + "/issues";
      issues.target = "_blank";
    } else {
      make("span", "whoever gave you this page", request);
    }
    make("span", ". It contains the link that led here.", request);
    var area = make("textarea", "", box);
    area.readOnly = true;
    area.setAttribute("aria-label", "Report");
    area.value = report + "\n\n" + location.href + "\n" + navigator.userAgent;
    var row = make("div", "", box);
    row.className = "row";
    var again = make("button", "Try this link again", row);
    again.className = "primary";
    again.onclick = function () { location.reload(); };
    var fresh = make("button", "Open with default settings", row);
    fresh.onclick = function () { location.hash = location.hash.split("?")[0]; location.reload(); };
    var copy = make("button", "Copy the report", row);
    copy.onclick = function () {
      area.select();
      if (navigator.clipboard) navigator.clipboard.writeText(area.value).then(function () { copy.textContent = "Copied"; }, function () {});
    };
    reportFailure();
  }

  // A trap ends the program without a panic, for example when memory runs out.
  /** @param {unknown} error */
  function reportTrap(error) {
    if (error instanceof WebAssembly.RuntimeError) crashed(error + "\n" + error.stack);
  }

  /** @param {string} text */
  function explain(text) {
    if (/security policy|blocked by CSP|unsafe-eval/i.test(text)) failed(forbidden, text);
    else if (/CompileError/.test(text)) failed(tooOld, text);
    else if (/fetch|network|load/i.test(text) && /^(Type)?Error/.test(text)) notLoaded(text);
    else failed("Moving Parts could not start. Reload the page; if it happens again, please report this text:", text);
  }

  // The single file is complete, so it has nothing to recover from.
  function recoverIfHosted() {
    return meta("files") ? recover() : Promise.resolve(false);
  }

  window.movingPartsLoading = {
    done: done,
    crashed: crashed,
    recover: recoverIfHosted,
    beforeReload: beforeReload,
    failed: function (error) {
      recoverIfHosted().then(function () { explain(String(error)); });
    }
  };

  // Firefox may interrupt a long microtask and begin another one. The app cannot run two at once and would hang. So the
  // second one has to wait until the first is done.
  if (window.queueMicrotask) {
    var queue = window.queueMicrotask.bind(window), busy = false;
    window.queueMicrotask = function (task) {
      queue(function run() {
        if (busy) {
          setTimeout(run);
          return;
        }
        busy = true;
        try {
          task();
        } finally {
          busy = false;
        }
      });
    };
  }

  // moving-parts.html contains the whole program, so there is nothing to load.
  var inside = document.getElementById("program");
  if (location.protocol === "file:" && !inside) {
    failed("This page was opened straight from the disk, and browsers do not run WebAssembly from there. " +
      "Open moving-parts.html instead, which has everything inside (“cargo xtask build --single-file” makes it). " +
      "Or serve the folder: run “python3 -m http.server” in it, then open http://127.0.0.1:8000/.");
    return;
  }
  if (typeof WebAssembly !== "object") {
    failed("Moving Parts needs WebAssembly, which this browser lacks or has switched off " +
      "(a lockdown or security mode does that). Switch it on for this site, or open the page in another browser.");
    return;
  }
  var script = document.createElement("script");
  if (!("noModule" in script)) {
    failed(tooOld);
    return;
  }
  // The browser reports a module's syntax error to the window, not to the script element.
  window.addEventListener("error", function (event) {
    if (event.error && event.error.name === "SyntaxError") failed(tooOld, event.message);
  });
  window.addEventListener("error", function (event) { reportTrap(event.error); });
  window.addEventListener("unhandledrejection", function (event) { reportTrap(event.reason); });
  if (inside) return;
  script.type = "module";
  script.src = /** @type {HTMLLinkElement} */ (document.getElementById("start")).href;
  script.onerror = function () { recover().then(function () { notLoaded(); }); };
  document.head.appendChild(script);
})();
