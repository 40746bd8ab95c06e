//! Runs `cargo build`, and counts how far it is.

use std::collections::BTreeSet;
use std::io::BufReader;
use std::process::{Command, ExitStatus, Stdio};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};

use anyhow::{Context, Result, ensure};
use cargo_metadata::Message;

use crate::bench::output_of;

#[derive(Clone)]
pub enum Progress {
    PrintedByCargo,
    /// Cargo prints only warnings and errors. Several builds at once add up to one count.
    Counted(Arc<Count>),
}

/// The crates of one or several builds.
#[derive(Default)]
pub struct Count {
    needed: AtomicUsize,
    /// Includes those that an earlier build has left.
    compiled: AtomicUsize,
}

impl Count {
    /// How many crates have been compiled, and how many have to be in all.
    pub fn done_of_all(&self) -> (usize, usize) {
        (self.compiled.load(Relaxed), self.needed.load(Relaxed))
    }
}

impl Progress {
    /// Runs Cargo with these arguments, which begin with `build` or `rustc`.
    pub fn cargo(&self, arguments: &[&str]) -> Result<()> {
        let mut cargo = Command::new("cargo");
        cargo.args(arguments);
        let status = match self {
            Progress::PrintedByCargo => cargo.status().context("could not start cargo")?,
            Progress::Counted(count) => {
                count.needed.fetch_add(count_crates(arguments)?, Relaxed);
                run_counting(cargo, count)?
            }
        };
        ensure!(status.success(), "the app did not compile; the compiler's message is above");
        Ok(())
    }
}

/// Runs Cargo, and counts each package once when its code is compiled.
fn run_counting(mut cargo: Command, count: &Count) -> Result<ExitStatus> {
    cargo.args(["--quiet", "--message-format=json-render-diagnostics"]).stdout(Stdio::piped());
    let mut child = cargo.spawn().context("could not start cargo")?;
    let output = child.stdout.take().context("cargo has no output")?;

    let mut seen = BTreeSet::new();
    for message in Message::parse_stream(BufReader::new(output)) {
        if let Message::CompilerArtifact(built) = message?
            && !built.target.is_custom_build()
            && seen.insert(built.package_id)
        {
            count.compiled.fetch_add(1, Relaxed);
        }
    }
    Ok(child.wait()?)
}

/// How many crates `cargo build` needs with these arguments. This downloads the missing ones.
fn count_crates(build_arguments: &[&str]) -> Result<usize> {
    let mut tree = vec!["tree", "--quiet", "--edges=normal,build", "--prefix=none"];
    let mut arguments = build_arguments.iter().copied();
    while let Some(argument) = arguments.next() {
        if ["--package", "--target"].contains(&argument) {
            tree.push(argument);
            tree.extend(arguments.next());
        }
    }
    let lines = output_of(&tree)?;
    // `cargo tree` marks a crate that it has listed before with “(*)”.
    let crates: BTreeSet<_> = lines.lines().map(|line| line.trim_end_matches(" (*)")).collect();
    Ok(crates.len())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_count_ends_with_all_crates_done() {
        let count = Arc::new(Count::default());
        let build = ["build", "--profile", "xtask", "--package", "static-server"];
        Progress::Counted(count.clone()).cargo(&build).unwrap();
        assert_eq!(count.done_of_all(), (1, 1), "the server has no dependencies");
    }
}
