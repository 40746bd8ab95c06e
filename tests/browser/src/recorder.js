// Put first into every page, for browsers without a log that the driver could ask for: what goes wrong is sent to the
// test server at once, so that it outlives the page.
(() => {
  const base = document.currentScript.src.replace(/[^/]*$/, "");
  const fetch = window.fetch.bind(window);
  const pending = new Set();

  const tell = (kind, what) => {
    const bytes = new TextEncoder().encode(String(what).slice(0, 2000));
    const name = btoa(String.fromCharCode(...bytes)).replace(/\+/g, "-").replace(/\//g, "_");
    const sent = fetch(`${base}recorded/${kind}/${name}`, { mode: "no-cors", keepalive: true }).catch(() => {});
    pending.add(sent);
    sent.then(() => pending.delete(sent));
  };

  // With capture, so that an image or a script that does not arrive is heard of as well.
  addEventListener("error", (event) => {
    const lost = event.target !== window && event.target && (event.target.src || event.target.href);
    const from = event.error?.stack?.split("\n").slice(0, 12).join("\n") ?? `${event.filename}:${event.lineno}`;
    tell("error", lost ? `could not load ${lost}` : `${event.message} (${from})`);
  }, true);
  addEventListener("unhandledrejection", (event) => tell("error", `unhandled rejection: ${event.reason}`));
  document.addEventListener("securitypolicyviolation", (event) =>
    tell("error", `Content Security Policy: ${event.violatedDirective} refuses ${event.blockedURI}`));
  // Firefox calls it an error if a module, or a worker's script, is still on its way when the page is left.
  let leaving = false;
  addEventListener("beforeunload", () => { leaving = true; });
  for (const kind of ["error", "warn"]) {
    const was = console[kind];
    console[kind] = (...all) => {
      const text = all.map(String).join(" ");
      if (!leaving || !text.includes("NetworkError")) tell(kind, text);
      was.apply(console, all);
    };
  }
  window.Worker = class extends Worker {
    constructor(...all) {
      super(...all);
      this.addEventListener("error", (event) => {
        if (!leaving || event.message !== undefined) tell("error", `in a worker: ${event.message}`);
      });
    }
  };

  // Whatever the policy lets through is among these, whoever asked for it.
  const foreign = (list) => list.forEach(({ name }) => {
    if (/^(http|ws)s?:/.test(name) && new URL(name).origin !== new URL(base).origin) tell("request", name);
  });
  const observer = new PerformanceObserver((list) => foreign(list.getEntries()));
  observer.observe({ type: "resource", buffered: true });

  window.recorderIsDone = async () => {
    await new Promise((done) => setTimeout(done, 20));
    foreign(observer.takeRecords());
    while (pending.size) await Promise.all(pending);
  };
})();
