//! Packages from npm that tests need, in the versions of the committed lock file.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::{Mutex, PoisonError};

use anyhow::Result;

use crate::tests::Skipped;

/// A command such as `npm` or `npx`, which are batch files on Windows.
pub fn command(name: &str) -> Command {
    Command::new(if cfg!(windows) { format!("{name}.cmd") } else { name.into() })
}

/// Downloads the packages into target/ if they are not there yet. Returns the path of
/// `node_modules`, which has a folder for each package.
pub fn folder() -> Result<PathBuf> {
    // Only one test at a time may download the packages.
    static ONE: Mutex<()> = Mutex::new(());
    let _one = ONE.lock().unwrap_or_else(PoisonError::into_inner);
    let from = Path::new(env!("CARGO_MANIFEST_DIR"));
    let to = crate::setup::in_target("npm");
    let modules = to.join("node_modules");
    let lock = fs::read(from.join("package-lock.json"))?;
    let has_same_lock = fs::read(to.join("package-lock.json")).is_ok_and(|copy| copy == lock);
    if has_same_lock && modules.is_dir() {
        return Ok(modules);
    }

    fs::create_dir_all(&to)?;
    fs::copy(from.join("package.json"), to.join("package.json"))?;
    fs::write(to.join("package-lock.json"), lock)?;
    let npm = command("npm")
        .args(["ci", "--ignore-scripts", "--no-audit", "--no-fund"])
        .current_dir(&to)
        .stdin(Stdio::null())
        .output();
    let why = match npm {
        Ok(output) if output.status.success() => return Ok(modules),
        Ok(output) => String::from_utf8_lossy(&output.stderr).into_owned(),
        Err(error) => error.to_string(),
    };

    // A lock file in target/ means that all packages were downloaded. This download has failed, so
    // the lock file is removed.
    let _ = fs::remove_file(to.join("package-lock.json"));
    let why = format!("npm could not download the packages for this test: {}", why.trim());
    Err(Skipped(why).into())
}
