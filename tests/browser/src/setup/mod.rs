//! Finds the browsers and their drivers on this machine, and gets Chromium's if they are missing.

mod apt;
mod chrome;
mod download;

use std::env;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result};

use crate::browser::Browser;

#[derive(Clone)]
pub struct Programs {
    pub browser: PathBuf,
    pub driver: PathBuf,
}

impl Programs {
    /// Whether the browser is Chromium without tabs and toolbars. Tests take a third less time in
    /// it.
    pub fn is_headless_shell(&self) -> bool {
        self.browser
            .file_stem()
            .is_some_and(|name| name.to_string_lossy().ends_with("headless-shell"))
    }

    pub fn is_snap(&self) -> bool {
        self.driver.starts_with("/snap")
    }

    /// Takes Debian's headless shell in place of Chromium, unless the variable CHROMIUM names a
    /// browser.
    pub fn prefer_headless_shell(&mut self) {
        if let Some(shell) = program("CHROMIUM", &[apt::HEADLESS_SHELL]) {
            self.browser = shell;
        }
    }
}

pub fn find(browser: Browser, install_missing: bool) -> Result<Programs> {
    match browser {
        Browser::Chromium => chrome::find(install_missing).context(
            "the browser tests need Chrome or Chromium, and a chromedriver of the same version. \
             Install both:\n  \
             Debian: apt-get install chromium chromium-driver\n  \
             Ubuntu: snap install chromium\n  \
             Fedora: dnf install chromium chromedriver\n  \
             Arch:   pacman -S chromium\n  \
             others: https://googlechromelabs.github.io/chrome-for-testing/\n\
             or name them in the variables CHROMIUM and CHROMEDRIVER. \
             `cargo xtask test --no-browser` runs everything else.\nThe cause",
        ),
        Browser::Firefox => firefox().context(
            "Firefox or its driver is missing. Install Firefox, and run \
             `cargo install geckodriver`; or name them in the variables FIREFOX and GECKODRIVER",
        ),
        Browser::Webkit => webkit().context(
            "WebKitGTK’s MiniBrowser, its driver or a display is missing. To get them:\n  \
             Debian, Ubuntu: apt-get install webkit2gtk-driver libwebkit2gtk-4.1-0 xvfb\n  \
             Fedora: dnf install webkit2gtk4.1 xorg-x11-server-Xvfb\n  \
             Arch:   pacman -S webkit2gtk-4.1 xorg-server-xvfb\n\
             or name them in the variables MINIBROWSER, WEBKITWEBDRIVER and XVFB",
        ),
    }
}

fn firefox() -> Option<Programs> {
    let browser = program("FIREFOX", &["firefox", "firefox-esr"]).or_else(|| {
        application("Firefox.app/Contents/MacOS/firefox", "Mozilla Firefox/firefox.exe")
    })?;
    // `cargo install` puts geckodriver in ~/.cargo/bin, which is usually on a user's PATH but not
    // on a service's.
    let from_cargo = env::home_dir()
        .map(|home| home.join(".cargo/bin/geckodriver"))
        .filter(|path| path.is_file());
    Some(Programs { browser, driver: program("GECKODRIVER", &["geckodriver"]).or(from_cargo)? })
}

fn webkit() -> Option<Programs> {
    // WebKitGTK always opens a window, so the tests also need a real or a virtual display.
    if display().is_none() {
        program("XVFB", &["Xvfb"])?;
    }
    // Distributions install the MiniBrowser beside the library's files.
    let folders = [&format!("lib/{}-linux-gnu", env::consts::ARCH), "libexec", "lib", "lib64"];
    let mut places = folders
        .iter()
        .map(|folder| PathBuf::from(format!("/usr/{folder}/webkit2gtk-4.1/MiniBrowser")));
    let browser =
        program("MINIBROWSER", &["MiniBrowser"]).or_else(|| places.find(|path| path.is_file()))?;
    Some(Programs { browser, driver: program("WEBKITWEBDRIVER", &["WebKitWebDriver"])? })
}

/// The name of the display that this machine already has, if there is one.
pub fn display() -> Option<String> {
    ["DISPLAY", "WAYLAND_DISPLAY"]
        .iter()
        .find_map(|name| env::var(name).ok())
        .filter(|value| !value.is_empty())
}

/// The program that an environment variable names, or else the first of `names` that is on the
/// PATH.
pub fn program(variable: &str, names: &[&str]) -> Option<PathBuf> {
    let named = env::var_os(variable).map(PathBuf::from).filter(|path| path.is_file());
    named.or_else(|| names.iter().find_map(|name| on_path(name)))
}

fn on_path(name: &str) -> Option<PathBuf> {
    let file = format!("{name}{}", env::consts::EXE_SUFFIX);
    env::split_paths(&env::var_os("PATH")?)
        .map(|folder| folder.join(&file))
        .find(|path| path.is_file())
}

/// Finds a program of macOS or Windows, where browsers are not on the PATH. It may be installed for
/// all users or for one.
fn application(on_macos: &str, on_windows: &str) -> Option<PathBuf> {
    let macos = [Some(PathBuf::from("/")), env::home_dir()].into_iter().flatten();
    let windows =
        ["PROGRAMFILES", "PROGRAMFILES(X86)", "LOCALAPPDATA"].into_iter().filter_map(env::var_os);
    macos
        .map(|root| root.join("Applications").join(on_macos))
        .chain(windows.map(|root| Path::new(&root).join(on_windows)))
        .find(|path| path.is_file())
}

pub fn is_root() -> bool {
    cfg!(unix)
        && Command::new("id").arg("-u").output().is_ok_and(|id| id.stdout.trim_ascii() == b"0")
}

/// A path in the clone's `target` folder.
pub fn in_target(name: &str) -> PathBuf {
    let clone = Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2).unwrap_or(Path::new("."));
    clone.join("target").join(name)
}

/// A place for a file or folder that the browser has to read. The system's temporary folder will
/// not do, because a snap has one of its own.
pub fn shared_with_browser(name: &str) -> Result<PathBuf> {
    let folder = in_target("browser-files");
    std::fs::create_dir_all(&folder)
        .with_context(|| format!("could not make {}", folder.display()))?;
    Ok(folder.join(format!("{}-{name}", std::process::id())))
}

/// The address at which a browser opens a file.
pub fn file_url(path: &Path) -> Result<String> {
    let path =
        std::path::absolute(path)?.display().to_string().replace(std::path::MAIN_SEPARATOR, "/");
    let path = path.replace('%', "%25").replace('#', "%23").replace('?', "%3F");
    Ok(format!("file:///{}", path.trim_start_matches('/')))
}
