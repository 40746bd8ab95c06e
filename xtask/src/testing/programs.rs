//! Runs compiled test programs side by side. `cargo test` runs one after another, and many end with
//! one long test on one core.

use std::cmp::Reverse;
use std::path::PathBuf;
use std::sync::{Mutex, PoisonError, mpsc};
use std::{fmt, fs, thread};

use cargo_metadata::Artifact;

use super::background::in_spare_time;
use super::plan::Sweeps;
use super::steps;
use crate::{commands, toolchain};

/// Each program has a thread for each core, so more programs would only need more memory.
const MOST_AT_ONCE: usize = 4;

pub struct TestProgram {
    /// Its main source file. Most programs are called `main`.
    name: String,
    executable: PathBuf,
    /// The folder of its package, in which Cargo would run it.
    folder: PathBuf,
}

/// The results of one or several programs.
#[derive(Default)]
pub struct Tally {
    passed: usize,
    /// A line for each failed test, or for a program that has failed without naming one.
    pub failed: Vec<String>,
}

impl fmt::Display for Tally {
    fn fmt(&self, to: &mut fmt::Formatter) -> fmt::Result {
        write!(to, "{} passed, {} failed in native code", self.passed, self.failed.len())
    }
}

impl TestProgram {
    /// `None` for a library or an ordinary program.
    pub fn of(artifact: &Artifact) -> Option<TestProgram> {
        if !artifact.profile.test {
            return None;
        }
        let executable = artifact.executable.as_ref()?;
        let source = &artifact.target.src_path;
        Some(TestProgram {
            name: source
                .strip_prefix(&toolchain::metadata().workspace_root)
                .unwrap_or(source)
                .to_string(),
            executable: executable.into(),
            folder: artifact.manifest_path.parent()?.into(),
        })
    }

    /// Returns the results, and the output that is worth reading.
    fn run(&self, sweeps: Sweeps) -> (Tally, Vec<String>) {
        // The page's build ends on one core, so it goes first, and the tests fill the other cores.
        let mut command = in_spare_time(&self.executable);
        command.current_dir(&self.folder).env("CARGO_MANIFEST_DIR", &self.folder);
        // `testkit::tier` reads it.
        command.env("RUN_SLOW_TESTS", if sweeps == Sweeps::Whole { "1" } else { "0" });
        let mut tally = Tally::default();
        let mut output = Vec::new();
        let outcome = commands::run_reading(&mut command, |line| {
            tally.passed += passed_tests(line).unwrap_or(0);
            if let Some(test) = steps::failed_test(line) {
                tally.failed.push(format!("{}: {test}", self.name));
            }
            if line.contains(" has been running for over ") {
                // A test that hangs would never be named otherwise.
                println!("{}: {line}", self.name);
            } else if !is_routine(line) {
                output.push(line.to_string());
            }
        });
        match outcome {
            Ok(()) => tally.failed.clear(),
            Err(error) if tally.failed.is_empty() => {
                tally.failed.push(format!("{}: {error:#}", self.name))
            }
            Err(_) => {}
        }
        (tally, output)
    }
}

/// Prints each program's output in one piece when it ends.
pub fn run_all(mut programs: Vec<TestProgram>, sweeps: Sweeps) -> Tally {
    // The longest should start first. A fresh clone knows no times, and size is a fair guess.
    programs.sort_by_cached_key(|program| {
        Reverse(fs::metadata(&program.executable).map_or(0, |file| file.len()))
    });
    let waiting = Mutex::new(programs.iter());
    let next = || waiting.lock().unwrap_or_else(PoisonError::into_inner).next();
    let (sender, ended) = mpsc::channel();
    let mut total = Tally::default();
    thread::scope(|scope| {
        for _ in 0..thread::available_parallelism().map_or(1, usize::from).min(MOST_AT_ONCE) {
            let sender = sender.clone();
            scope.spawn(move || {
                while let Some(program) = next() {
                    let _ = sender.send((program, program.run(sweeps)));
                }
            });
        }
        drop(sender);
        for (number, (program, (tally, output))) in (1..).zip(ended) {
            println!("[{number}/{}] {}\n{}", programs.len(), program.name, output.join("\n"));
            total.passed += tally.passed;
            total.failed.extend(tally.failed);
        }
    });
    total
}

fn is_routine(line: &str) -> bool {
    line.is_empty()
        || line.starts_with("running ")
        || (line.starts_with("test ") && line.ends_with(" ... ok"))
}

/// Reads a line such as `test result: ok. 3 passed; 0 failed; …`.
fn passed_tests(line: &str) -> Option<usize> {
    line.strip_prefix("test result: ")?.split(' ').nth(1)?.parse().ok()
}

#[cfg(test)]
mod tests {
    use std::process::Command;

    use super::super::lint::Lints;
    use super::*;

    const SAMPLE: [(&str, &str); 6] = [
        ("Cargo.toml", "[package]\nname = 'sample'\nedition = '2024'\n"),
        (
            "src/main.rs",
            "fn main() { panic!() } #[test] fn finds_its_files() { \
             std::fs::read(\"Cargo.toml\").unwrap(); }",
        ),
        (
            "tests/slow.rs",
            "#[test] fn is_slow() { assert_eq!(std::env::var(\"RUN_SLOW_TESTS\").unwrap(), \"1\") \
             }",
        ),
        ("tests/mixed.rs", "#[test] fn passes() {} #[test] fn fails() { panic!() }"),
        ("tests/crash.rs", "#[test] fn ends_the_program() { std::process::exit(3) }"),
        ("tests/broken.rs", "does not compile"),
    ];

    #[test]
    fn every_program_that_compiles_runs_and_each_failure_is_named() {
        let folder =
            std::env::temp_dir().join(format!("moving-parts-programs-{}", std::process::id()));
        for (name, text) in SAMPLE {
            let file = folder.join(name);
            fs::create_dir_all(file.parent().unwrap()).unwrap();
            fs::write(file, text).unwrap();
        }
        let run = |sweeps| {
            let mut cargo = Command::new("cargo");
            cargo.current_dir(&folder).args([
                "build",
                "--quiet",
                "--tests",
                "--target-dir",
                "target",
            ]);
            let mut compiled = Vec::new();
            assert!(Lints::default().cargo(&mut cargo, &mut compiled).is_err());
            run_all(compiled.iter().filter_map(TestProgram::of).collect(), sweeps)
        };
        let whole = run(Sweeps::Whole);
        assert_eq!(whole.to_string(), "3 passed, 2 failed in native code");
        for failure in ["mixed.rs: fails", "crash.rs: `"] {
            assert!(whole.failed.iter().any(|line| line.contains(failure)), "{:?}", whole.failed);
        }
        assert!(run(Sweeps::Sampled).failed.iter().any(|line| line.ends_with("slow.rs: is_slow")));
        fs::remove_dir_all(folder).unwrap();
    }
}
