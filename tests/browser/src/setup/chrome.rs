//! Finds Chrome or Chromium, and a driver that fits it.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result};

use super::download::{Downloads, Product};
use super::{Programs, application, apt, program};

const SNAP_DRIVER: &str = "/snap/bin/chromium.chromedriver";

/// With `install_missing`, root gets missing programs from apt. Everybody else gets them from
/// Chrome for Testing, into `target`.
pub fn find(install_missing: bool) -> Result<Programs> {
    let installed =
        || installed_browser().and_then(|browser| Some((installed_driver(&browser)?, browser)));
    if install_missing && installed().is_none() && apt::is_usable() {
        apt::install_chromium();
    }
    if let Some((driver, browser)) = installed() {
        return Ok(Programs { browser, driver });
    }
    let downloads = Downloads::new(install_missing)?;
    let (browser, milestone) = match installed_browser() {
        Some(browser) => {
            let milestone = milestone(&browser)
                .with_context(|| format!("{} has no version", browser.display()))?;
            (browser, Some(milestone))
        }
        None => (downloads.get(Product::HeadlessShell, None)?, None),
    };
    Ok(Programs { browser, driver: downloads.get(Product::Driver, milestone)? })
}

fn installed_browser() -> Option<PathBuf> {
    program("CHROMIUM", &["chromium", "chromium-browser", "google-chrome", "google-chrome-stable"])
        .or_else(|| {
            application(
                "Google Chrome.app/Contents/MacOS/Google Chrome",
                "Google/Chrome/Application/chrome.exe",
            )
        })
        .or_else(|| {
            application("Chromium.app/Contents/MacOS/Chromium", "Chromium/Application/chrome.exe")
        })
}

/// A driver that the variable CHROMEDRIVER names, or one on the PATH that is as new as the browser.
/// Chrome updates itself, and its driver does not.
fn installed_driver(browser: &Path) -> Option<PathBuf> {
    if let Some(named) = program("CHROMEDRIVER", &[]) {
        return Some(named);
    }
    let version = printed_version(browser);
    if version.trim_end().ends_with(" snap") {
        return Some(SNAP_DRIVER.into());
    }
    let driver = super::on_path("chromedriver")?;
    (milestone_in(&printed_version(&driver)) == milestone(browser)).then_some(driver)
}

/// The first number of a browser's version.
fn milestone(browser: &Path) -> Option<u32> {
    if !cfg!(windows) {
        return milestone_in(&printed_version(browser));
    }
    // On Windows, a folder beside the program has the version as its name.
    let neighbours = fs::read_dir(browser.parent()?).ok()?.flatten();
    neighbours.filter_map(|entry| milestone_in(&entry.file_name().to_string_lossy())).max()
}

fn printed_version(program: &Path) -> String {
    // Chrome on Windows does not know `--version`, and would open a window.
    if program.ends_with("chrome.exe") {
        return String::new();
    }
    let output = Command::new(program).arg("--version").output();
    output.map(|output| String::from_utf8_lossy(&output.stdout).into_owned()).unwrap_or_default()
}

/// Finds a version such as 141.0.7390.54 in a text, and returns its first number.
fn milestone_in(text: &str) -> Option<u32> {
    let version = text.split_whitespace().find(|word| word.split('.').count() >= 4)?;
    version.split('.').next()?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_milestone_is_found_in_what_programs_print() {
        assert_eq!(
            milestone_in("Chromium 156.0.8078.73 built on Debian GNU/Linux 12 (bookworm)"),
            Some(156)
        );
        assert_eq!(
            milestone_in("ChromeDriver 98.0.4758.80 (7f04-refs/branch-heads/4758@{#972})"),
            Some(98)
        );
        assert_eq!(milestone_in("141.0.7390.54"), Some(141));
        assert_eq!(milestone_in("chrome.VisualElementsManifest.xml"), None);
    }
}
