//! Commands that run while other steps go on.

use std::fs::{self, File};
use std::path::PathBuf;
use std::process::{Child, Command, ExitStatus, Stdio};
use std::time::SystemTime;

use anyhow::{Context, Result, ensure};

use crate::toolchain;

/// A command with the lowest priority, where the system has `nice`.
pub fn in_spare_time(program: &str) -> Command {
    if !cfg!(unix) {
        return Command::new(program);
    }
    let mut command = Command::new("nice");
    command.args(["-n", "19", program]);
    command
}

/// A running command. Its output goes to a file, and is printed when the command has ended.
pub struct Background {
    pub name: &'static str,
    child: Child,
    log: PathBuf,
    started: SystemTime,
}

impl Background {
    pub fn start(name: &'static str, command: &mut Command) -> Result<Background> {
        let log = toolchain::metadata().target_directory.join(format!("{}.log", name.replace(' ', "-")));
        let file = File::create(&log).with_context(|| format!("could not write {log}"))?;
        println!("\n=== in the background: {name} (output in {log})");
        command.stdin(Stdio::null()).stderr(file.try_clone()?).stdout(file);
        let child = command.spawn().with_context(|| format!("could not start {name}"))?;
        Ok(Background { name, child, log: log.into(), started: SystemTime::now() })
    }

    /// Fails if the command has failed by now. Does not wait.
    pub fn ensure_not_failed(&mut self) -> Result<()> {
        self.child.try_wait()?.filter(|status| !status.success()).map_or(Ok(()), |status| self.report(status))
    }

    /// Waits for the command and prints its output. Returns the seconds from its start to its last output.
    pub fn finish(mut self) -> Result<f64> {
        let status = self.child.wait()?;
        self.report(status)?;
        Ok(fs::metadata(&self.log)?.modified()?.duration_since(self.started).unwrap_or_default().as_secs_f64())
    }

    fn report(&self, status: ExitStatus) -> Result<()> {
        print!("\n=== {}\n{}", self.name, fs::read_to_string(&self.log).unwrap_or_default());
        ensure!(status.success(), "the step \"{}\" failed ({status}); its output is above", self.name);
        println!("=== {}: passed", self.name);
        Ok(())
    }
}

impl Drop for Background {
    /// Stops the command if another step has failed. A program that the command has started ends by itself.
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
        let mut failing = Background::start("a command that fails", &mut in_spare_time("false")).unwrap();
        failing.child.wait().unwrap();
        assert!(failing.ensure_not_failed().is_err() && failing.finish().is_err());
        assert!(Background::start("a command that passes", &mut in_spare_time("true")).unwrap().finish().is_ok());
    }
}
