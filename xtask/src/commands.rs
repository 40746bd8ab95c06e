//! Runs other programs.

use std::io::{self, BufRead, BufReader};
use std::process::{Command, ExitStatus, Stdio};

use anyhow::{Context, Result, ensure};

pub fn run(command: &mut Command) -> Result<()> {
    run_checked(command, |command| command.status())
}

fn run_checked(
    command: &mut Command,
    start: impl FnOnce(&mut Command) -> io::Result<ExitStatus>,
) -> Result<()> {
    let status = start(command).with_context(|| format!("could not run `{}`", shown(command)))?;
    ensure!(status.success(), "`{}` failed ({status})", shown(command));
    Ok(())
}

/// A command as somebody would type it.
fn shown(command: &Command) -> String {
    let words = [command.get_program()].into_iter().chain(command.get_args());
    words.map(|word| word.to_string_lossy()).collect::<Vec<_>>().join(" ")
}

pub fn cargo(arguments: &[&str]) -> Result<()> {
    run(Command::new("cargo").args(arguments))
}

/// Gives `read` each line of a command's output and of its errors, in the order in which they come.
pub fn run_reading(command: &mut Command, mut read: impl FnMut(&str)) -> Result<()> {
    run_checked(command, |command| {
        let (output, input) = io::pipe()?;
        let mut child = command.stdout(input.try_clone()?).stderr(input).spawn()?;
        // The pipe ends only when `command` has let go of it, too.
        command.stdout(Stdio::null()).stderr(Stdio::null());
        for line in BufReader::new(output).split(b'\n') {
            read(String::from_utf8_lossy(&line?).trim_end_matches('\r'));
        }
        child.wait()
    })
}

/// What `git` prints, without the white space around it.
pub fn git(arguments: &[&str]) -> Result<String> {
    let mut output = Vec::new();
    run_checked(Command::new("git").args(arguments).stderr(Stdio::inherit()), |git| {
        let ended = git.output()?;
        output = ended.stdout;
        Ok(ended.status)
    })?;
    Ok(String::from_utf8_lossy(&output).trim().into())
}
