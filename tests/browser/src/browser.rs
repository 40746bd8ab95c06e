//! The browsers for the tests, and how they are started.

use std::fmt;
use std::path::Path;
use std::str::FromStr;

use anyhow::{Result, bail};
use serde_json::{Value, json};

use crate::setup::{self, Programs};

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Browser {
    Chromium,
    Firefox,
    Webkit,
}

pub const ALL: &[Browser] = &[Browser::Chromium, Browser::Firefox, Browser::Webkit];

/// The system's theme and reduced-motion preferences. WebKitGTK reads them only at startup.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Surroundings {
    pub dark: bool,
    pub reduced_motion: bool,
}

impl fmt::Display for Browser {
    fn fmt(&self, to: &mut fmt::Formatter) -> fmt::Result {
        to.write_str(match self {
            Browser::Chromium => "chromium",
            Browser::Firefox => "firefox",
            Browser::Webkit => "webkit",
        })
    }
}

impl FromStr for Browser {
    type Err = anyhow::Error;

    fn from_str(name: &str) -> Result<Self> {
        match ALL.iter().find(|browser| browser.to_string() == name) {
            Some(browser) => Ok(*browser),
            None => bail!("the browser \"{name}\" is unknown; use chromium, firefox or webkit"),
        }
    }
}

impl Browser {
    pub fn capabilities(
        self,
        programs: &Programs,
        profile: &Path,
        headed: bool,
        set: Surroundings,
    ) -> Value {
        let mut always = match self {
            Browser::Chromium => chromium(programs, profile, headed),
            Browser::Firefox => firefox(programs, headed),
            Browser::Webkit => webkit(programs, profile, set),
        };
        always["timeouts"] = json!({ "script": 900_000, "pageLoad": 60_000 });
        json!({ "capabilities": { "alwaysMatch": always } })
    }
}

fn chromium(programs: &Programs, profile: &Path, headed: bool) -> Value {
    let mut arguments = vec![
        "--disable-gpu".to_string(),
        "--disable-dev-shm-usage".into(),
        // These options stop requests that the browser makes for its own purposes. Such requests
        // would take time and appear in the tests' log of requests.
        "--disable-background-networking".into(),
        "--disable-component-update".into(),
        "--disable-sync".into(),
        "--no-first-run".into(),
        // The tests' pages come from 127.0.0.1. The browser must not use a proxy for them, even if
        // this machine needs one for package downloads.
        "--no-proxy-server".into(),
        format!("--user-data-dir={}", profile.display()),
    ];
    // Chromium refuses to start its sandbox for root, the usual user in containers.
    if setup::is_root() {
        arguments.push("--no-sandbox".into());
    }
    if !headed {
        // Nobody sees the browser's toolbar, and each process takes time to start.
        let lean = [
            "--kiosk",
            "--process-per-site",
            "--in-process-gpu",
            "--disable-back-forward-cache",
            "--enable-features=NetworkServiceInProcess2",
        ];
        arguments.extend(["--headless=new"].into_iter().chain(lean).map(String::from));
    }
    let mut options = json!({
        "args": arguments,
        "perfLoggingPrefs": { "enableNetwork": true, "enablePage": false },
    });
    // The driver of a snap starts the snap's own browser. It cannot run the wrapper that is on the
    // PATH.
    if !programs.is_snap() {
        options["binary"] = json!(programs.browser);
    }
    let name = if programs.is_headless_shell() { "chrome-headless-shell" } else { "chrome" };
    json!({
        "browserName": name,
        "goog:chromeOptions": options,
        "goog:loggingPrefs": { "browser": "ALL", "performance": "ALL" },
    })
}

fn firefox(programs: &Programs, headed: bool) -> Value {
    // Firefox's driver creates an empty profile, and turns off most of the requests that Firefox
    // makes for its own purposes.
    let arguments: &[&str] = if headed { &[] } else { &["-headless"] };
    json!({
        "browserName": "firefox",
        "moz:firefoxOptions": {
            "binary": programs.browser,
            "args": arguments,
            "prefs": {
                "network.proxy.type": 0,
                "layout.css.prefers-color-scheme.content-override": 1,
                "ui.prefersReducedMotion": 0,
                // A test opens the window with the teacher's notes, which Firefox would block as a
                // pop-up.
                "dom.disable_open_during_load": false,
                // Firefox aborts the running script of a page that it discards, and then still
                // sends it events. Their handlers would find the state borrowed, and log errors
                // that no user can meet.
                "dom.abort_script_on_child_shutdown": false,
            },
        },
    })
}

/// WebKitGTK has GTK's theme and settings. It reads them from environment variables and files when
/// it starts.
fn webkit(programs: &Programs, profile: &Path, set: Surroundings) -> Value {
    let theme = if set.dark { "Adwaita:dark" } else { "Adwaita" };
    // XDG_CACHE_HOME is not changed, so all tests share WebKitGTK's cache folder. Pages leave
    // nothing lasting there, and with an empty cache WebKitGTK would rebuild its list of codecs for
    // each test.
    let in_profile = |variable: &str| format!("{variable}={}", profile.display());
    json!({
        "webkitgtk:browserOptions": {
            "binary": "/usr/bin/env",
            "args": [
                format!("GTK_THEME={theme}"),
                // Without a graphics card, WebKitGTK would emulate one, which is twenty times
                // slower than painting on the CPU.
                "WEBKIT_SKIA_ENABLE_CPU_RENDERING=1",
                "WEBKIT_DISABLE_COMPOSITING_MODE=1",
                in_profile("XDG_CONFIG_HOME"),
                in_profile("XDG_DATA_HOME"),
                programs.browser,
                "--automation",
                "--javascript-can-open-windows-automatically=true",
                // In full screen, there are no toolbars, so the page is as large as the window.
                "--full-screen",
                // The virtual display has no window manager to answer a page's request for full
                // screen. WebKit would wait for the answer, and paint nothing more.
                "--enable-fullscreen=false",
            ],
        },
    })
}

/// The files with GTK's settings, which the next browser reads when it starts. The style sheet
/// shrinks all of GTK's widgets, because with their normal size the window could not be narrow.
pub fn gtk_settings(set: Surroundings) -> [(&'static str, String); 2] {
    let animations = u8::from(!set.reduced_motion);
    [
        ("settings.ini", format!("[Settings]\ngtk-enable-animations={animations}\n")),
        (
            "gtk.css",
            "* { min-width: 0; padding: 0; margin: 0; font-size: 4px; -gtk-icon-transform: \
             scale(0); }"
                .into(),
        ),
    ]
}
