//! A WebDriver client: the driver process, and a session in a browser of its own.

use std::fs;
use std::io::{BufRead, BufReader};
use std::net::TcpListener;
use std::path::PathBuf;
use std::process::{Child, ChildStdout, Command, Stdio};
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Mutex, mpsc};
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, anyhow, bail, ensure};
use serde_json::{Value, json};

use crate::browser::{self, Browser, Surroundings};
use crate::server::lock;
use crate::setup::{self, Programs};

/// How long a driver may take to start.
const PATIENCE: Duration = Duration::from_secs(30);

pub const NO_BROWSER: &str = "could not start the browser";

pub struct Driver {
    child: Child,
    /// A virtual display, if the browser needs a display and there is none.
    _display: Option<Display>,
    base: String,
    agent: ureq::Agent,
    pub browser: Browser,
    programs: Programs,
    headed: bool,
    sessions: AtomicU32,
    /// A pool of idle Chromium instances. Starting one takes two seconds, so each session opens a
    /// new window in a pooled instance. Tests stay isolated because each has its own origin, and so
    /// its own storage, caches, service workers and permissions.
    idle: Mutex<Vec<OpenBrowser>>,
}

/// A browser that the driver has started.
#[derive(Default)]
struct OpenBrowser {
    /// The URL prefix for this browser's WebDriver commands, such as `/session/12`.
    path: String,
    profile: PathBuf,
    /// The handle of the window that keeps the browser alive between tests. Empty except in
    /// Chromium.
    home: String,
}

impl Driver {
    pub fn start(browser: Browser, programs: Programs, headed: bool) -> Result<Driver> {
        let what = programs.driver.display().to_string();
        // WebKitWebDriver does not choose a free port itself, so the test finds one for it. Another
        // program is unlikely to take this port before the driver does.
        let port = match browser {
            Browser::Webkit => TcpListener::bind(("127.0.0.1", 0))?.local_addr()?.port(),
            _ => 0,
        };
        let own_display = match browser {
            Browser::Webkit if setup::display().is_none() => Some(Display::start()?),
            _ => None,
        };
        let mut command = Command::new(&programs.driver);
        command.arg(format!("--port={port}"));
        if browser == Browser::Firefox {
            // Without the option `--allow-system-access`, tests could not change Firefox's theme,
            // motion, size and network.
            command.arg("--allow-system-access");
        }
        if let Some(display) = &own_display {
            command.env("DISPLAY", &display.name);
        }
        let mut child = command
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .spawn()
            .with_context(|| format!("could not start {what}"))?;
        let printed_port = watch_for_port(child.stdout.take());
        let config = ureq::Agent::config_builder().http_status_as_error(false).proxy(None);
        let mut driver = Driver {
            child,
            _display: own_display,
            base: String::new(),
            agent: config.build().into(),
            browser,
            programs,
            headed,
            sessions: AtomicU32::new(0),
            idle: Mutex::default(),
        };
        let port = match port {
            0 => printed_port
                .recv_timeout(PATIENCE)
                .with_context(|| format!("{what} did not print its port"))?,
            known => known.to_string(),
        };
        driver.base = format!("http://127.0.0.1:{port}");
        let started = Instant::now();
        while let Err(error) = driver.send("GET", "/status", None) {
            ensure!(started.elapsed() < PATIENCE, "{what} does not answer: {error:#}");
            thread::sleep(Duration::from_millis(50));
        }
        Ok(driver)
    }

    /// Another driver for the same browser.
    pub fn another(&self) -> Result<Driver> {
        Driver::start(self.browser, self.programs.clone(), self.headed)
    }

    /// Opens a window for a test. Chromium reuses an idle instance if there is one; other browsers
    /// start afresh.
    pub fn session(&self, set: Surroundings) -> Result<Session<'_>> {
        let idle = lock(&self.idle).pop();
        let browser = match idle {
            Some(browser) => browser,
            None => self.open_browser(set)?,
        };
        let session = Session { driver: self, browser };
        if self.browser == Browser::Chromium {
            session.open_window().context("could not open a new window in the browser")?;
        }
        Ok(session)
    }

    /// Starts a browser with an empty profile.
    fn open_browser(&self, set: Surroundings) -> Result<OpenBrowser> {
        let number = self.sessions.fetch_add(1, Ordering::Relaxed);
        let profile = setup::shared_with_browser(&format!("profile-{number}"))?;
        let gtk = profile.join("gtk-3.0");
        fs::create_dir_all(&gtk).with_context(|| format!("could not make {}", gtk.display()))?;
        for (name, text) in browser::gtk_settings(set) {
            fs::write(gtk.join(name), text)?;
        }
        let capabilities = self.browser.capabilities(&self.programs, &profile, self.headed, set);
        let answer = self.send("POST", "/session", Some(&capabilities)).context(NO_BROWSER)?;
        let id = answer["sessionId"].as_str().context("the driver gave the session no id")?;
        let path = format!("/session/{id}");
        let home = match self.browser {
            Browser::Chromium => self.send("GET", &format!("{path}/window"), None)?,
            _ => Value::Null,
        };
        Ok(OpenBrowser { path, profile, home: home.as_str().unwrap_or_default().into() })
    }

    fn close_browser(&self, browser: &OpenBrowser) {
        let _ = self.send("DELETE", &browser.path, None);
        let _ = fs::remove_dir_all(&browser.profile);
    }

    fn send(&self, method: &str, path: &str, body: Option<&Value>) -> Result<Value> {
        let url = format!("{}{path}", self.base);
        // WebKit's driver may never answer, for example when it is asked for a screenshot. Scripts
        // have a limit of their own.
        let patience = (self.browser == Browser::Webkit && !path.ends_with("execute/sync"))
            .then_some(PATIENCE);
        let response = match (method, body) {
            ("POST", body) => self
                .agent
                .post(&url)
                .config()
                .timeout_global(patience)
                .build()
                .send_json(body.unwrap_or(&json!({}))),
            ("DELETE", _) => {
                self.agent.delete(&url).config().timeout_global(Some(PATIENCE)).build().call()
            }
            _ => self.agent.get(&url).config().timeout_global(patience).build().call(),
        };
        let mut response =
            response.with_context(|| format!("the driver did not answer {method} {path}"))?;
        // A log or a screenshot can be larger than 10 MB, the HTTP client's default limit for a
        // response.
        let mut answer: Value = response.body_mut().with_config().limit(1 << 30).read_json()?;
        let value = answer["value"].take();
        if response.status().is_success() {
            return Ok(value);
        }
        let text = |key: &str| value[key].as_str().unwrap_or("").to_string();
        // Only the first line of the driver's message says what is wrong. The lines after it are a
        // stack trace.
        let message = text("message");
        bail!("{}: {}", text("error"), message.lines().next().unwrap_or(""))
    }
}

/// The drivers of Chromium and Firefox choose a free port themselves, and print it at the end of a
/// message.
fn watch_for_port(stdout: Option<ChildStdout>) -> mpsc::Receiver<String> {
    const MESSAGES: [&str; 2] = ["started successfully on port ", "Listening on 127.0.0.1:"];
    let (sender, receiver) = mpsc::channel();
    // The thread goes on reading after the port. Otherwise the pipe would fill up and block the
    // driver.
    thread::spawn(move || {
        let Some(stdout) = stdout else { return };
        for line in BufReader::new(stdout).lines().map_while(Result::ok) {
            if let Some((_, port)) = MESSAGES.iter().find_map(|words| line.split_once(words)) {
                let _ = sender.send(port.trim_end_matches('.').trim().to_string());
            }
        }
    });
    receiver
}

impl Drop for Driver {
    fn drop(&mut self) {
        // Sessions borrow the driver, so all of them have ended before the driver is stopped here.
        std::mem::take(&mut *lock(&self.idle))
            .iter()
            .for_each(|browser| self.close_browser(browser));
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// A virtual display that the program Xvfb provides. It is stopped together with the driver.
struct Display {
    child: Child,
    name: String,
}

impl Display {
    fn start() -> Result<Display> {
        let xvfb = setup::program("XVFB", &["Xvfb"])
            .context("there is no display; install Xvfb for a virtual one")?;
        let mut child = Command::new(xvfb)
            // With -displayfd, Xvfb chooses a free display and prints its number.
            .args(["-displayfd", "1", "-screen", "0", "5120x3200x24", "-nolisten", "tcp"])
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .spawn()
            .context("could not start Xvfb")?;
        let mut number = String::new();
        let stdout = child.stdout.take().context("Xvfb has no output")?;
        let mut display = Display { child, name: String::new() };
        BufReader::new(stdout).read_line(&mut number)?;
        ensure!(!number.trim().is_empty(), "Xvfb did not start");
        display.name = format!(":{}", number.trim());
        Ok(display)
    }
}

impl Drop for Display {
    fn drop(&mut self) {
        // After SIGTERM, Xvfb removes its lock file. After SIGKILL, the file would stay.
        let asked = Command::new("kill").arg(self.child.id().to_string()).status();
        if !asked.is_ok_and(|status| status.success()) {
            let _ = self.child.kill();
        }
        let _ = self.child.wait();
    }
}

pub struct Session<'a> {
    driver: &'a Driver,
    browser: OpenBrowser,
}

impl Session<'_> {
    pub fn post(&self, path: &str, body: &Value) -> Result<Value> {
        self.driver.send("POST", &format!("{}/{path}", self.browser.path), Some(body))
    }

    pub fn get(&self, path: &str) -> Result<Value> {
        self.driver.send("GET", &format!("{}/{path}", self.browser.path), None)
    }

    pub fn goto(&self, url: &str) -> Result<()> {
        self.post("url", &json!({ "url": url }))
            .with_context(|| format!("could not open {url}"))
            .map(drop)
    }

    /// Runs the body of a JavaScript function with `arguments`. If it returns a promise, waits for
    /// the result.
    pub fn execute(&self, body: &str, arguments: &[Value]) -> Result<Value> {
        let shown: String = body.chars().take(200).collect();
        self.post("execute/sync", &json!({ "script": body, "args": arguments }))
            .with_context(|| format!("script failed: {shown}"))
    }

    /// Runs the body of a function in Firefox’s privileged scope, which can change settings and
    /// windows.
    pub fn chrome(&self, body: &str, arguments: &[Value]) -> Result<Value> {
        self.post("moz/context", &json!({ "context": "chrome" }))?;
        let done = self.execute(body, arguments);
        self.post("moz/context", &json!({ "context": "content" }))?;
        done
    }

    /// Sends a command of the DevTools protocol. Only Chromium has it.
    pub fn cdp(&self, command: &str, parameters: Value) -> Result<Value> {
        self.post("goog/cdp/execute", &json!({ "cmd": command, "params": parameters }))
            .with_context(|| format!("{command} failed"))
    }

    /// Finds the first element that matches the selector `css`, and returns it as a path for
    /// WebDriver commands.
    pub fn element(&self, css: &str) -> Result<String> {
        let found = self.post("element", &json!({ "using": "css selector", "value": css }));
        let found = found.with_context(|| format!("nothing on the page matches {css}"))?;
        let id =
            found.as_object().and_then(|object| object.values().next()).and_then(Value::as_str);
        Ok(format!("element/{}", id.context("the driver found an element without an id")?))
    }

    /// The entries that the browser has added to its log since the last call.
    pub fn log(&self, kind: &str) -> Result<Vec<Value>> {
        match self.post("se/log", &json!({ "type": kind }))? {
            Value::Array(entries) => Ok(entries),
            other => Err(anyhow!("the driver's log is not a list: {other}")),
        }
    }
}

impl Session<'_> {
    fn open_window(&self) -> Result<()> {
        let window = self.post("window/new", &json!({ "type": "tab" }))?;
        self.post("window", &json!({ "handle": window["handle"] }))?;
        // Emulate focus, because the new window may open in the background, where elements cannot
        // be focused.
        self.cdp("Emulation.setFocusEmulationEnabled", json!({ "enabled": true }))?;
        // The headless shell would save downloads in the working directory.
        self.cdp(
            "Browser.setDownloadBehavior",
            json!({ "behavior": "allow", "downloadPath": self.browser.profile }),
        )?;
        // Forgets what an earlier test has logged.
        for kind in ["browser", "performance"] {
            self.log(kind)?;
        }
        Ok(())
    }

    /// The windows of this session.
    pub fn windows(&self) -> Result<Vec<String>> {
        let all: Vec<String> = serde_json::from_value(self.get("window/handles")?)?;
        Ok(all.into_iter().filter(|window| *window != self.browser.home).collect())
    }

    /// Restarts the browser with different system preferences.
    pub fn restart(&mut self, set: Surroundings) -> Result<()> {
        self.driver.close_browser(&self.browser);
        self.browser = self.driver.open_browser(set)?;
        Ok(())
    }

    fn close_windows(&self) -> Result<()> {
        ensure!(!self.browser.home.is_empty(), "this browser is not used again");
        for window in self.windows()? {
            self.post("window", &json!({ "handle": window }))?;
            self.driver.send("DELETE", &format!("{}/window", self.browser.path), None)?;
        }
        self.post("window", &json!({ "handle": self.browser.home })).map(drop)
    }
}

impl Drop for Session<'_> {
    fn drop(&mut self) {
        match self.close_windows() {
            Ok(()) => lock(&self.driver.idle).push(std::mem::take(&mut self.browser)),
            Err(_) => self.driver.close_browser(&self.browser),
        }
    }
}
