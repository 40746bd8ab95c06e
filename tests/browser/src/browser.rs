//! The browsers for the tests: where they are on this machine, how to install them, and how they are started.

use std::env;
use std::fmt;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::str::FromStr;

use anyhow::{Result, bail};
use serde_json::{Value, json};

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Browser {
    Chromium,
    Firefox,
    Webkit,
}

pub const ALL: &[Browser] = &[Browser::Chromium, Browser::Firefox, Browser::Webkit];

#[derive(Clone)]
pub struct Programs {
    pub browser: PathBuf,
    pub driver: PathBuf,
}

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

/// Chromium without tabs, toolbars and the like. Tests take a third less time in it.
const HEADLESS_SHELL: &str = "chromium-headless-shell";

/// The program that the variable CHROMIUM names, or else the headless shell if it is installed.
pub fn headless_shell() -> Option<PathBuf> {
    program("CHROMIUM", &[HEADLESS_SHELL])
}

impl Browser {
    /// Finds the browser and its driver on the PATH, or where environment variables such as CHROMIUM point.
    fn look(self) -> (Option<PathBuf>, Option<PathBuf>) {
        match self {
            Browser::Chromium => (
                program("CHROMIUM", &["chromium", "chromium-browser", "google-chrome", "google-chrome-stable"]),
                program("CHROMEDRIVER", &["chromedriver", "chromium.chromedriver"]),
            ),
            Browser::Firefox => {
                // `cargo install` puts geckodriver in ~/.cargo/bin, which is usually on a user's PATH but not on a
                // service's.
                let cargo = env::home_dir().map(|home| home.join(".cargo/bin/geckodriver"));
                let installed = cargo.filter(|path| path.is_file());
                (
                    program("FIREFOX", &["firefox", "firefox-esr"]),
                    program("GECKODRIVER", &["geckodriver"]).or(installed),
                )
            }
            Browser::Webkit => {
                // WebKitGTK always opens a window, so the tests also need a real or a virtual display.
                let has_display = display().is_some() || program("XVFB", &["Xvfb"]).is_some();
                (minibrowser().filter(|_| has_display), program("WEBKITWEBDRIVER", &["WebKitWebDriver"]))
            }
        }
    }

    pub fn find(self, install_missing: bool) -> Result<Programs> {
        if let (Some(browser), Some(driver)) = self.look() {
            return Ok(Programs { browser, driver });
        }
        let mut why = "";
        if install_missing && self == Browser::Chromium {
            match install() {
                Ok(()) => {
                    if let (Some(browser), Some(driver)) = self.look() {
                        return Ok(Programs { browser, driver });
                    }
                    why = " apt-get ran, but they are still not on the PATH.";
                }
                Err(reason) => why = reason,
            }
        }
        let (name, driver) = match self {
            Browser::Chromium => ("Chromium", "its driver (chromedriver)"),
            Browser::Firefox => ("Firefox", "its driver (geckodriver)"),
            Browser::Webkit => ("WebKitGTK’s MiniBrowser, with a display or Xvfb,", "its driver (WebKitWebDriver)"),
        };
        let missing = match self.look() {
            (None, None) => format!("{name} and {driver} are missing"),
            (None, _) => format!("{name} is missing"),
            _ => format!("{driver} is missing"),
        };
        bail!("{missing}.{why} {}", self.how_to_get())
    }

    fn how_to_get(self) -> &'static str {
        match self {
            Browser::Chromium => {
                "Install both, in matching versions:\n  Debian: apt-get install chromium chromium-driver\n  \
                 Ubuntu: apt-get install chromium-browser chromium-chromedriver\n  \
                 Fedora: dnf install chromium chromedriver\n  Arch:   pacman -S chromium\n  \
                 macOS:  brew install --cask google-chrome chromedriver\n\
                 or name them in the variables CHROMIUM and CHROMEDRIVER. `cargo xtask test --no-browser` runs \
                 everything else."
            }
            Browser::Firefox => {
                "To get both:\n  Debian: apt-get install firefox-esr; cargo install geckodriver\n  \
                 Ubuntu: snap install firefox (it brings geckodriver)\n  Fedora: dnf install firefox; cargo install \
                 geckodriver\n  Arch:   pacman -S firefox geckodriver\n  macOS:  brew install --cask firefox; brew \
                 install geckodriver\nor name them in the variables FIREFOX and GECKODRIVER."
            }
            Browser::Webkit => {
                "To get them:\n  Debian, Ubuntu: apt-get install webkit2gtk-driver libwebkit2gtk-4.1-0 xvfb\n  \
                 Fedora: dnf install webkit2gtk4.1 xorg-x11-server-Xvfb\n  Arch:   pacman -S webkit2gtk-4.1 \
                 xorg-server-xvfb\nor name them in the variables MINIBROWSER, WEBKITWEBDRIVER and XVFB."
            }
        }
    }

    pub fn capabilities(self, programs: &Programs, profile: &Path, headed: bool, set: Surroundings) -> Value {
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
        // Chromium's sandbox does not work for root, the usual user in containers.
        "--no-sandbox".to_string(),
        "--disable-gpu".into(),
        "--disable-dev-shm-usage".into(),
        // These options stop requests that the browser makes for its own purposes. Such requests would take time and
        // appear in the tests' log of requests.
        "--disable-background-networking".into(),
        "--disable-component-update".into(),
        "--disable-sync".into(),
        "--no-first-run".into(),
        // The tests' pages come from 127.0.0.1. The browser must not use a proxy for them, even if this machine needs
        // one for package downloads.
        "--no-proxy-server".into(),
        format!("--user-data-dir={}", profile.display()),
    ];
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
    json!({
        "browserName": if programs.browser.ends_with(HEADLESS_SHELL) { "chrome-headless-shell" } else { "chrome" },
        "goog:chromeOptions": {
            "binary": programs.browser,
            "args": arguments,
            "perfLoggingPrefs": { "enableNetwork": true, "enablePage": false },
        },
        "goog:loggingPrefs": { "browser": "ALL", "performance": "ALL" },
    })
}

fn firefox(programs: &Programs, headed: bool) -> Value {
    // Firefox's driver creates an empty profile, and turns off most of the requests that Firefox makes for its own
    // purposes.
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
                // A test opens the window with the teacher's notes, which Firefox would block as a pop-up.
                "dom.disable_open_during_load": false,
            },
        },
    })
}

/// WebKitGTK has GTK's theme and settings. It reads them from environment variables and files when it starts.
fn webkit(programs: &Programs, profile: &Path, set: Surroundings) -> Value {
    let theme = if set.dark { "Adwaita:dark" } else { "Adwaita" };
    // XDG_CACHE_HOME is not changed, so all tests share WebKitGTK's cache folder. Pages leave nothing lasting there,
    // and with an empty cache WebKitGTK would rebuild its list of codecs for each test.
    let in_profile = |variable: &str| format!("{variable}={}", profile.display());
    json!({
        "webkitgtk:browserOptions": {
            "binary": "/usr/bin/env",
            "args": [
                format!("GTK_THEME={theme}"),
                // Without a graphics card, WebKitGTK would emulate one, which is twenty times slower than painting on
                // the CPU.
                "WEBKIT_SKIA_ENABLE_CPU_RENDERING=1",
                "WEBKIT_DISABLE_COMPOSITING_MODE=1",
                in_profile("XDG_CONFIG_HOME"),
                in_profile("XDG_DATA_HOME"),
                programs.browser,
                "--automation",
                "--javascript-can-open-windows-automatically=true",
                // In full screen, there are no toolbars, so the page is as large as the window.
                "--full-screen",
            ],
        },
    })
}

/// The files with GTK's settings, which the next browser reads when it starts. The style sheet shrinks all of GTK's
/// widgets, because with their normal size the window could not be narrow.
pub fn gtk_settings(set: Surroundings) -> [(&'static str, String); 2] {
    let animations = u8::from(!set.reduced_motion);
    [
        ("settings.ini", format!("[Settings]\ngtk-enable-animations={animations}\n")),
        ("gtk.css", "* { min-width: 0; padding: 0; margin: 0; font-size: 4px; -gtk-icon-transform: scale(0); }".into()),
    ]
}

/// The name of the display that this machine already has, if there is one.
pub fn display() -> Option<String> {
    ["DISPLAY", "WAYLAND_DISPLAY"].iter().find_map(|name| env::var(name).ok()).filter(|value| !value.is_empty())
}

/// Finds WebKitGTK's MiniBrowser. Distributions install it beside the library's files, in a folder for each version.
fn minibrowser() -> Option<PathBuf> {
    let named = program("MINIBROWSER", &["MiniBrowser"]);
    let arch = env::consts::ARCH;
    let folders = [
        format!("/usr/lib/{arch}-linux-gnu/webkit2gtk-4.1"),
        "/usr/libexec/webkit2gtk-4.1".into(),
        "/usr/lib/webkit2gtk-4.1".into(),
        "/usr/lib64/webkit2gtk-4.1".into(),
    ];
    named.or_else(|| folders.iter().map(|folder| Path::new(folder).join("MiniBrowser")).find(|path| path.is_file()))
}

pub fn program(variable: &str, names: &[&str]) -> Option<PathBuf> {
    if let Some(named) = env::var_os(variable).map(PathBuf::from).filter(|path| path.is_file()) {
        return Some(named);
    }
    let folders = env::var_os("PATH")?;
    let extension = env::consts::EXE_SUFFIX;
    let places =
        |name: &&str| env::split_paths(&folders).map(|folder| folder.join(format!("{name}{extension}"))).collect();
    names.iter().flat_map(|name| -> Vec<PathBuf> { places(name) }).find(|path| path.is_file())
}

/// Installs Chromium and its driver with apt, but only as root: anybody else would have to enter a password.
fn install() -> Result<(), &'static str> {
    if program("", &["apt-get"]).is_none() {
        return Err(" They could not be installed automatically, because there is no apt-get.");
    }
    let root = Command::new("id").arg("-u").output().is_ok_and(|id| id.stdout.trim_ascii() == b"0");
    if !root {
        return Err(" They could not be installed automatically, because only root may do that.");
    }
    let apt = |arguments: &[&str]| {
        // The output of apt-get goes to stderr, because a program may read the stdout of the tests. apt-get must not
        // ask questions, because nobody may be there to answer them.
        eprintln!("apt-get {}", arguments.join(" "));
        Command::new("apt-get")
            .args(arguments)
            .env("DEBIAN_FRONTEND", "noninteractive")
            .stdin(std::process::Stdio::null())
            .stdout(std::io::stderr())
            .status()
            .is_ok_and(|status| status.success())
    };
    if !apt(&["update"]) {
        eprintln!("apt-get update failed; trying with the existing package lists");
    }
    let packages: [&[&str]; 3] = [
        &["chromium", "chromium-driver", HEADLESS_SHELL],
        &["chromium", "chromium-driver"],
        &["chromium-browser", "chromium-chromedriver"],
    ];
    if packages.iter().any(|names| apt(&[&["install", "-y", "--no-install-recommends"], *names].concat())) {
        return Ok(());
    }
    Err(" apt-get could not install them; its messages are above.")
}
