//! Commands that run while other steps go on.

use std::ffi::OsStr;
use std::fs::{self, File};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};

use anyhow::{Context, Result, ensure};

use crate::toolchain;

/// A command with the lowest priority, where the system has `nice`.
pub fn in_spare_time(program: impl AsRef<OsStr>) -> Command {
    if !cfg!(unix) {
        return Command::new(program);
    }
    let mut command = Command::new("nice");
    command.args(["-n", "19"]).arg(program);
    command
}

/// A running command. Its output goes to a file, and is printed if the command fails.
pub struct Background {
    name: String,
    child: Child,
    log: PathBuf,
}

impl Background {
    pub fn start(name: &str, command: &mut Command) -> Result<Background> {
        let log =
            toolchain::metadata().target_directory.join(format!("{}.log", name.replace(' ', "-")));
        let file = File::create(&log).with_context(|| format!("could not write {log}"))?;
        println!("\n=== in the background: {name} (output in {log})");
        command.stdin(Stdio::null()).stderr(file.try_clone()?).stdout(file);
        let child = command.spawn().with_context(|| format!("could not start {name}"))?;
        Ok(Background { name: name.into(), child, log: log.into() })
    }

    /// Waits for the command.
    pub fn finish(mut self) -> Result<()> {
        let status = self.child.wait()?;
        if !status.success() {
            print!("{}", fs::read_to_string(&self.log).unwrap_or_default());
        }
        ensure!(status.success(), "{} failed; its output is above", self.name);
        Ok(())
    }
}

impl Drop for Background {
    /// Stops the command if nobody waits for it. A program that the command has started ends by
    /// itself.
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    #[test]
    fn a_failure_in_the_background_is_reported() {
        assert!(
            Background::start("a command that fails", &mut in_spare_time("false"))
                .unwrap()
                .finish()
                .is_err()
        );
        assert!(
            Background::start("a command that passes", &mut in_spare_time("true"))
                .unwrap()
                .finish()
                .is_ok()
        );
    }
}
