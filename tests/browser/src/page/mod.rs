//! The page in a browser, with everything that tests do: open, wait, click, drag, press keys, read.

mod input;

use std::cell::RefCell;
use std::fmt::Debug;
use std::path::{Path, PathBuf};
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail, ensure};
use base64::Engine;
use serde_json::{Value, json};
use static_server::Server;

use crate::browser::{Browser, Surroundings};
use crate::driver::{Driver, Session};
use crate::loaded::Topics;
use crate::server::{self, Shared};

/// The timeout for waiting on the page, long enough for a slow machine.
const PATIENCE: Duration = Duration::from_secs(20);

pub struct Page<'a> {
    driver: &'a Driver,
    session: Session<'a>,
    server: Server,
    shared: Shared,
    dist: PathBuf,
    surroundings: Surroundings,
    logs: RefCell<Logs>,
}

/// All entries that the browser's logs have had so far. The driver returns each entry only once,
/// but tests may ask for it several times.
#[derive(Default)]
struct Logs {
    errors: Vec<String>,
    warnings: Vec<String>,
    requests: Vec<String>,
    not_found: Vec<String>,
    /// The paths that the server has answered.
    served: Vec<String>,
}

impl<'a> Page<'a> {
    pub fn new(driver: &'a Driver, dist: &Path) -> Result<Page<'a>> {
        let shared = Shared::default();
        if driver.browser != Browser::Chromium {
            shared.add_first(server::RECORDER);
        }
        let server = server::serve(dist, "/", 0, &shared)?;
        let surroundings = Surroundings::default();
        let session = driver.session(surroundings)?;
        let page = Page {
            driver,
            session,
            server,
            shared,
            dist: dist.into(),
            surroundings,
            logs: RefCell::default(),
        };
        page.forget_origin(&page.server)?;
        page.size(1280, 800)?;
        Ok(page)
    }

    /// Removes what an earlier test with the same port may have stored in the browser.
    pub fn forget_origin(&self, server: &Server) -> Result<()> {
        if self.browser() == Browser::Chromium {
            let origin = json!({ "origin": server.origin(), "storageTypes": "all" });
            self.session.cdp("Storage.clearDataForOrigin", origin)?;
            self.session.cdp("Network.clearBrowserCache", json!({}))?;
        }
        Ok(())
    }

    pub fn browser(&self) -> Browser {
        self.driver.browser
    }

    /// Serves the app under a sub-path from now on, as many hosts do.
    pub fn mount(&mut self, prefix: &str) -> Result<()> {
        self.server = server::serve(&self.dist, prefix, 0, &self.shared)?;
        self.forget_origin(&self.server)
    }

    /// Serves `dist` from a new server. The old server stops, so that nothing answers at its
    /// address any more.
    pub fn serve(&mut self, dist: &Path, prefix: &str, port: u16) -> Result<()> {
        self.server = server::serve(dist, prefix, port, &self.shared)?;
        Ok(())
    }

    /// From now on, the browser may keep every file for ten minutes.
    pub fn cache_as_github_pages(&mut self) -> Result<()> {
        self.shared.cache_as_github_pages();
        self.mount("/")
    }

    /// The topics whose files the browser has asked for.
    pub fn topics(&self) -> Topics {
        self.shared.topics()
    }

    pub fn port(&self) -> u16 {
        self.server.port()
    }

    pub fn url(&self) -> String {
        self.server.url()
    }

    pub fn dist(&self) -> &Path {
        &self.dist
    }

    /// Loads the app again with a fragment (such as `#/hash-ring?nodes=5`, or nothing), and waits
    /// until it has started.
    pub fn open(&self, fragment: &str) -> Result<()> {
        self.goto(&format!("{}{fragment}", self.url()))?;
        self.wait_until("!document.getElementById('loading')").context("the app did not start")
    }

    /// Opens an address. The page always loads again, even if only the fragment differs.
    pub fn goto(&self, url: &str) -> Result<()> {
        self.session.goto("about:blank")?;
        self.session.goto(url)?;
        // WebKit's driver may answer while the empty page is still there.
        self.wait_until(&format!("location.href !== 'about:blank' || {}", url == "about:blank"))
    }

    /// Changes the fragment in place, as following a link within the page does.
    pub fn follow(&self, fragment: &str) -> Result<()> {
        self.session.execute("location.hash = arguments[0]", &[json!(fragment)]).map(drop)
    }

    pub fn back(&self) -> Result<()> {
        match self.browser() {
            // `follow` makes history entries by a script, and WebKit's back button skips such
            // entries. So a script goes back instead.
            Browser::Webkit => self.run("history.back()", &[]).map(drop),
            _ => self.session.post("back", &json!({})).map(drop),
        }
    }

    pub fn reload(&self) -> Result<()> {
        self.run("window.isBeforeReload = true", &[])?;
        self.session.post("refresh", &json!({}))?;
        // WebKit's driver may answer while the old page is still there.
        self.wait_until("!window.isBeforeReload")
    }

    /// The value of a JavaScript expression. If it is a promise, waits for the result.
    pub fn eval(&self, expression: &str) -> Result<Value> {
        self.session.execute(&format!("return ({expression});"), &[])
    }

    /// Runs JavaScript statements. They can use `arguments`, and `return` a value.
    pub fn run(&self, body: &str, arguments: &[Value]) -> Result<Value> {
        self.session.execute(body, arguments)
    }

    /// From now on, runs this script before the page's own scripts on every load.
    pub fn before_load(&self, script: &str) {
        self.shared.add_first(script);
    }

    /// Adds the site's origin to the Content Security Policy of pages served from now on, as a
    /// build with `--url` does.
    pub fn name_site(&self) {
        let url = self.url();
        self.shared
            .set_policy_origin(url.split('/').take(3).collect::<Vec<_>>().join("/").as_str());
    }

    /// Removes the scripts that `before_load` has added.
    pub fn forget_before_load(&self) {
        self.shared.clear_first();
        if self.browser() != Browser::Chromium {
            self.shared.add_first(server::RECORDER);
        }
    }

    /// From now on, serves the service worker, and the pages exactly as they were built, because it
    /// checks them. Firefox and WebKit then report no errors, since they need an injected script
    /// for that.
    pub fn as_built(&self) {
        self.shared.serve_service_worker();
        self.shared.clear_first();
    }

    // Methods for windows and frames

    /// Switches to the iframe that `css` finds, or to the one in the shadow root of that element.
    /// `None` switches back to the page itself.
    pub fn frame(&self, css: Option<&str>) -> Result<()> {
        let id = match css {
            None => Value::Null,
            Some(css) => {
                let script = "\
                    const it = document.querySelector(arguments[0]);
                    return it.shadowRoot?.querySelector('iframe') ?? it;";
                self.session.execute(script, &[json!(css)])?
            }
        };
        self.session.post("frame", &json!({ "id": id })).map(drop)
    }

    pub fn windows(&self) -> Result<Vec<String>> {
        self.session.windows()
    }

    pub fn window(&self) -> Result<String> {
        Ok(self.session.get("window")?.as_str().unwrap_or_default().into())
    }

    pub fn switch(&self, window: &str) -> Result<()> {
        self.session.post("window", &json!({ "handle": window })).map(drop)
    }

    /// Sends a command to Chromium's developer tools.
    pub fn devtools(&self, command: &str, parameters: Value) -> Result<Value> {
        self.session.cdp(command, parameters)
    }

    // Methods that read something from the page

    pub fn title(&self) -> Result<String> {
        Ok(self.session.get("title")?.as_str().unwrap_or("").into())
    }

    pub fn count(&self, css: &str) -> Result<u64> {
        let count = self
            .session
            .execute("return document.querySelectorAll(arguments[0]).length", &[json!(css)])?;
        count.as_u64().context("the page did not return a whole number")
    }

    /// The text of the first element that `css` finds, with white space collapsed. This includes
    /// hidden text, because text for screen readers is often hidden.
    pub fn text(&self, css: &str) -> Result<String> {
        // Waits first, because the element may be in a part of the page that is still loading.
        self.wait_for(css)?;
        let script =
            "const found = document.querySelector(arguments[0]); return found && found.textContent";
        let text = self.session.execute(script, &[json!(css)])?;
        let text = text.as_str().with_context(|| format!("nothing on the page matches {css}"))?;
        Ok(text.split_whitespace().collect::<Vec<_>>().join(" "))
    }

    pub fn attribute(&self, css: &str, name: &str) -> Result<Option<String>> {
        let script = "\
            const found = document.querySelector(arguments[0]);
            return found && found.getAttribute(arguments[1]);";
        Ok(self.session.execute(script, &[json!(css), json!(name)])?.as_str().map(str::to_string))
    }

    /// Left, top, width and height of an element in the viewport, in CSS pixels.
    pub fn rect(&self, css: &str) -> Result<[f64; 4]> {
        // Waits first, because the element may be in a part of the page that is still loading.
        self.wait_for(css)?;
        let script = "const found = document.querySelector(arguments[0]); if (!found) return null;
            const r = found.getBoundingClientRect(); return [r.x, r.y, r.width, r.height]";
        let rect = self.session.execute(script, &[json!(css)])?;
        serde_json::from_value(rect).with_context(|| format!("nothing on the page matches {css}"))
    }

    // Methods that wait until the page has changed

    pub fn wait_for(&self, css: &str) -> Result<()> {
        let there = format!("document.querySelector({})", json!(css));
        self.wait_until(&there).with_context(|| format!("{css} did not appear"))
    }

    pub fn wait_gone(&self, css: &str) -> Result<()> {
        let gone = format!("!document.querySelector({})", json!(css));
        self.wait_until(&gone).with_context(|| format!("{css} did not go away"))
    }

    pub fn wait_text(&self, css: &str, contains: &str) -> Result<()> {
        let script = format!(
            "((document.querySelector({})?.textContent ?? '').replace(/\\s+/g, ' ').includes({}))",
            json!(css),
            json!(contains)
        );
        self.wait_until(&script).with_context(|| {
            let text = self.text(css).unwrap_or_else(|error| error.to_string());
            format!("{css} does not say \"{contains}\" but \"{text}\"")
        })
    }

    /// Waits until an expression, or the result of its promise, is truthy.
    pub fn wait_until(&self, expression: &str) -> Result<()> {
        let started = Instant::now();
        let holds = || match self.eval(&format!("Promise.resolve(({expression})).then(Boolean)")) {
            // WebKit's driver fails if one page replaces another while the script runs.
            Err(error) if format!("{error:#}").contains("before the unload event") => Ok(false),
            answer => answer.map(|value| value == Value::Bool(true)),
        };
        while !holds()? {
            if started.elapsed() > PATIENCE {
                bail!("after {} s, this is still not true: {expression}", PATIENCE.as_secs());
            }
            thread::sleep(Duration::from_millis(30));
        }
        Ok(())
    }

    /// Waits until the page has painted what the latest change has caused, and until no animation
    /// runs.
    pub fn settle(&self) -> Result<()> {
        // Wait several frames: a resize reaches the pictures after one frame, and their
        // descriptions after another.
        self.eval(
            "new Promise(done => {
                let left = 4;
                const next = () => (left-- ? requestAnimationFrame(next) : done());
                next();
            })",
        )?;
        self.wait_until(
            "document
                .getAnimations()
                .every(
                    it =>
                        it.playState !== 'running' ||
                        it.effect.getTiming().iterations === Infinity
                )",
        )
    }

    // Methods that change the browser's environment: window size, theme and network

    /// Sets the exact size of the viewport in CSS pixels.
    pub fn size(&self, width: u32, height: u32) -> Result<()> {
        self.sized(width, height, 1)
    }

    /// Sets the viewport size and the device pixel ratio (`dots`), to simulate zooming. WebKitGTK
    /// ignores `dots`.
    pub fn sized(&self, width: u32, height: u32, dots: u32) -> Result<()> {
        match self.browser() {
            Browser::Chromium => {
                let metrics = json!({
                    "width": width,
                    "height": height,
                    "deviceScaleFactor": dots,
                    "mobile": false,
                });
                self.session.cdp("Emulation.setDeviceMetricsOverride", metrics)?;
            }
            Browser::Firefox => {
                // Firefox's window is made larger than any page in the tests. A script then gives
                // the page inside it the wanted size.
                self.session.post("window/rect", &json!({ "width": 1600, "height": 1400 }))?;
                let resize = "const { style } = gBrowser.selectedBrowser;
                    const [width, height, dots] = arguments;
                    Services.prefs.setCharPref('layout.css.devPixelsPerPx', `${dots}.0`);
                    for (const side of ['', 'min-', 'max-']) {
                        style.setProperty(`${side}width`, `${width}px`);
                        style.setProperty(`${side}height`, `${height}px`);
                    }
                    style.flex = 'none';";
                self.session.chrome(resize, &[json!(width), json!(height), json!(dots)])?;
            }
            Browser::Webkit => {
                // WebKit shows the focus only in an active window. On the virtual display, that is
                // the one under the pointer, which rests in the middle of the screen.
                let x = self.eval("Math.floor(screen.width / 2)")?;
                let y = self.eval("Math.floor(screen.height / 2)")?;
                let rect = json!({ "x": x, "y": y, "width": width, "height": height });
                self.session.post("window/rect", &rect)?;
            }
        }
        self.wait_until(&format!("innerWidth === {width} && innerHeight === {height}"))
            .context("the viewport does not have this size")
    }

    /// Changes the theme and the motion setting of the reader's system.
    fn set_surroundings(&mut self, set: Surroundings) -> Result<()> {
        self.surroundings = set;
        match self.browser() {
            Browser::Chromium => {
                let scheme = if set.dark { "dark" } else { "light" };
                let motion = if set.reduced_motion { "reduce" } else { "no-preference" };
                let features = json!([
                    { "name": "prefers-color-scheme", "value": scheme },
                    { "name": "prefers-reduced-motion", "value": motion },
                ]);
                self.session
                    .cdp("Emulation.setEmulatedMedia", json!({ "features": features }))
                    .map(drop)
            }
            Browser::Firefox => {
                let script = "const [dark, reduced] = arguments;
                    const scheme = 'layout.css.prefers-color-scheme.content-override';
                    Services.prefs.setIntPref(scheme, dark ? 0 : 1);
                    Services.prefs.setIntPref('ui.prefersReducedMotion', reduced ? 1 : 0);";
                self.session.chrome(script, &[json!(set.dark), json!(set.reduced_motion)]).map(drop)
            }
            Browser::Webkit => {
                let opened = self.session.get("url")?;
                ensure!(
                    opened == json!("about:blank"),
                    "WebKitGTK reads the system's settings only when it starts; change them \
                     before a page is opened"
                );
                let size = self.eval("[innerWidth, innerHeight]")?;
                self.session.restart(set)?;
                let side = |of: usize| {
                    size[of].as_u64().and_then(|side| u32::try_from(side).ok()).unwrap_or(800)
                };
                self.size(side(0), side(1))
            }
        }
    }

    /// Sets the system to its dark theme. In WebKit, this works only before a page is opened.
    pub fn dark(&mut self) -> Result<()> {
        self.set_surroundings(Surroundings { dark: true, ..self.surroundings })
    }

    pub fn light(&mut self) -> Result<()> {
        self.set_surroundings(Surroundings { dark: false, ..self.surroundings })
    }

    /// Sets the system to reduced motion. In WebKit, this works only before a page is opened.
    pub fn reduced_motion(&mut self) -> Result<()> {
        self.set_surroundings(Surroundings { reduced_motion: true, ..self.surroundings })
    }

    /// Turns the browser's network off or on. Only works in Chromium and Firefox.
    pub fn offline(&self, offline: bool) -> Result<()> {
        match self.browser() {
            Browser::Chromium => {
                self.session.cdp("Network.enable", json!({}))?;
                let conditions = json!({
                    "offline": offline,
                    "latency": 0,
                    "downloadThroughput": -1,
                    "uploadThroughput": -1,
                });
                self.session.cdp("Network.emulateNetworkConditions", conditions).map(drop)
            }
            Browser::Firefox => {
                let script =
                    "gBrowser.selectedBrowser.browsingContext.top.forceOffline = arguments[0]";
                self.session.chrome(script, &[json!(offline)]).map(drop)
            }
            Browser::Webkit => bail!("the network of WebKit cannot be turned off"),
        }
    }

    pub fn screenshot(&self, file: &Path) -> Result<()> {
        let bytes = base64::engine::general_purpose::STANDARD.decode(self.screen()?)?;
        if let Some(folder) = file.parent() {
            std::fs::create_dir_all(folder)?;
        }
        std::fs::write(file, bytes).with_context(|| format!("could not write {}", file.display()))
    }

    /// A screenshot, as a PNG file in Base64.
    pub fn screen(&self) -> Result<String> {
        let encoded = self.session.get("screenshot")?;
        Ok(encoded.as_str().context("the driver sent no picture")?.into())
    }

    // Methods that report the page's errors and requests

    /// The browser's severe log entries: console errors, uncaught exceptions and blocked requests.
    pub fn errors(&self) -> Result<Vec<String>> {
        self.collect().map(|()| self.logs.borrow().errors.clone())
    }

    pub fn warnings(&self) -> Result<Vec<String>> {
        self.collect().map(|()| self.logs.borrow().warnings.clone())
    }

    /// The URLs of all requests to servers other than the page's own.
    pub fn foreign_requests(&self) -> Result<Vec<String>> {
        self.collect()?;
        let own = format!("{}/", self.server.origin());
        let requests = self.logs.borrow().requests.clone();
        Ok(requests.into_iter().filter(|url| !url.starts_with(&own)).collect())
    }

    /// All requested paths that the server did not have.
    pub fn not_found(&self) -> Result<Vec<String>> {
        self.collect().map(|()| self.logs.borrow().not_found.clone())
    }

    /// The paths that were requested from the server since the last call, by pages and by the
    /// service worker.
    pub fn take_requested(&self) -> Result<Vec<String>> {
        self.collect().map(|()| std::mem::take(&mut self.logs.borrow_mut().served))
    }

    /// Checks that there were no errors, no missing files and no requests to other servers. Most
    /// tests end with this.
    pub fn assert_clean(&self) -> Result<()> {
        equal("console errors", self.errors()?, vec![])?;
        equal("requests to other origins", self.foreign_requests()?, vec![])?;
        equal("paths the server did not have", self.not_found()?, vec![])
    }

    /// Adds to `logs` what has happened since the last call.
    fn collect(&self) -> Result<()> {
        match self.browser() {
            Browser::Chromium => self.collect_logs()?,
            _ => self.collect_reports()?,
        }
        let mut logs = self.logs.borrow_mut();
        for served in self.server.take_served() {
            if served.status == 404 {
                logs.not_found.push(served.path.clone());
            }
            logs.served.push(served.path);
        }
        Ok(())
    }

    /// Firefox and WebKit have no log for drivers, so an injected script reports to the server.
    fn collect_reports(&self) -> Result<()> {
        self.eval("window.recorderIsDone && window.recorderIsDone().then(() => true)")?;
        let mut logs = self.logs.borrow_mut();
        for report in self.shared.take_reports() {
            match report.kind.as_str() {
                "error" => logs.errors.push(report.text),
                "request" => logs.requests.push(report.text),
                _ => logs.warnings.push(report.text),
            }
        }
        Ok(())
    }

    fn collect_logs(&self) -> Result<()> {
        let mut logs = self.logs.borrow_mut();
        for entry in self.session.log("browser")? {
            let message = entry["message"].as_str().unwrap_or("").to_string();
            match entry["level"].as_str() {
                Some("SEVERE") => logs.errors.push(message),
                Some("WARNING") => logs.warnings.push(message),
                _ => {}
            }
        }
        for entry in self.session.log("performance")? {
            let event: Value = serde_json::from_str(entry["message"].as_str().unwrap_or("null"))
                .unwrap_or_default();
            let event = &event["message"];
            let url = match event["method"].as_str() {
                Some("Network.requestWillBeSent") => &event["params"]["request"]["url"],
                Some("Network.webSocketCreated" | "Network.webTransportCreated") => {
                    &event["params"]["url"]
                }
                _ => continue,
            };
            // Addresses such as data: and blob: do not use the network.
            let network = ["http:", "https:", "ws:", "wss:"];
            if let Some(url) =
                url.as_str().filter(|url| network.iter().any(|scheme| url.starts_with(scheme)))
            {
                logs.requests.push(url.into());
            }
        }
        Ok(())
    }
}

/// A JavaScript expression that copies a canvas and returns the 2d context of the copy. It works
/// for a canvas with any kind of context.
pub fn copied(css: &str) -> String {
    format!(
        "(canvas => {{
            const copy = document.createElement('canvas');
            copy.width = canvas.width;
            copy.height = canvas.height;
            const context = copy.getContext('2d');
            context.drawImage(canvas, 0, 0);
            return context;
        }})(document.querySelector({}))",
        json!(css)
    )
}

/// Like `assert_eq!`, but returns an error instead of panicking. The error begins with `what`, the
/// name of the compared value.
pub fn equal<T: PartialEq + Debug>(what: &str, found: T, expected: T) -> Result<()> {
    ensure!(found == expected, "{what}: expected {expected:?}, found {found:?}");
    Ok(())
}
