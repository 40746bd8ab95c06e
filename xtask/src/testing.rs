//! `cargo xtask test`: all checks, the quickest first.

use std::fs::{self, File};
use std::io::{BufRead, BufReader};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::time::Instant;

use anyhow::{Context, Result, ensure};

use crate::toolchain;

#[derive(clap::Parser)]
pub struct Test {
    /// Skip the tests that need a browser
    #[clap(long)]
    no_browser: bool,
    /// Browsers to test in, separated by commas: chromium, firefox, webkit. Firefox and WebKit are skipped if they are
    /// not installed
    #[clap(long, value_delimiter = ',', default_value = "chromium")]
    browsers: Vec<String>,
    /// Fail if something cannot be tested on this machine, for example because a browser is not installed
    #[clap(long)]
    require: bool,
}

const OUT: &str = "dist";

impl Test {
    pub fn run(self) -> Result<()> {
        let started = Instant::now();
        let mut steps = Steps::default();
        steps.run("formatting", || {
            toolchain::ensure_component("fmt", "rustfmt")?;
            cargo(&["fmt", "--all", "--check"])
        })?;
        toolchain::ensure_component("clippy", "clippy")?;
        toolchain::ensure_wasm_target()?;
        // The end of the release build uses a single core, so the pure tests can use another one in the meantime.
        let mut build = Command::new(std::env::current_exe()?);
        build.args(["build", "--single-file", "--limits", "--out", OUT]);
        let build = BackgroundCommand::start("the release build", with_clippy(&mut build))?;
        steps.run("pure tests", || cargo_with_clippy(&PURE_TESTS))?;
        steps.run("pure tests of many trials", || {
            cargo_with_clippy(&[&PURE_TESTS[..], &["--", "--ignored", "pbs"]].concat())
        })?;
        steps.run("tests of the tools", || {
            // One command for each: together, they would need their dependencies with other features, and compile them again.
            for package in ["xtask", "static-server", "browser-tests"] {
                cargo_with_clippy(&["test", "--quiet", "--profile", "xtask", "--package", package])?;
            }
            Ok(())
        })?;
        steps.run("the rest of the release build", || build.finish())?;
        // The tests compile with clippy, but the page does not. Clippy runs in release mode, because the build has compiled
        // the macros for that mode.
        let mut lint = Command::new("cargo");
        lint.args(["clippy", "--quiet", "--release", "--package", "moving-parts", "--features", "web", "--lib"]);
        lint.args(["--target", toolchain::TARGET, "--", "--deny", "warnings"]);
        let lint = BackgroundCommand::start("clippy for the page", &mut lint)?;
        if self.no_browser {
            println!("\nBrowser tests skipped (--no-browser)");
        }
        let mut counts = vec![];
        for browser in self.browsers.iter().filter(|_| !self.no_browser) {
            let mut lines = vec![];
            steps.run(&format!("browser tests, {browser}"), || {
                let mut options = vec!["--browser", browser, "--dist", OUT];
                options.push(if browser == "chromium" { "--install-missing" } else { "--if-installed" });
                options.extend(self.require.then_some("--require"));
                lines = cargo_with_output(&[&BROWSER_TESTS[..], &options].concat())?;
                Ok(())
            })?;
            steps.add_tests(&lines);
            counts.extend(lines.pop());
        }
        steps.run("the rest of clippy for the page", || lint.finish())?;
        steps.print_slowest();
        println!("\nEverything passed in {:.0} s", started.elapsed().as_secs_f64());
        for browser in ["chromium", "firefox", "webkit"] {
            if !self.no_browser && !self.browsers.iter().any(|asked| asked == browser) {
                println!("Not tested in {browser}; to do so, add it to --browsers chromium,firefox,webkit");
            }
        }
        // The numbers of tests are printed again at the end of the output, where CI looks for them.
        counts.iter().for_each(|count| println!("{count}"));
        Ok(())
    }
}

/// How many seconds each step and each browser test took.
#[derive(Default)]
struct Steps(Vec<(f64, String)>);

impl Steps {
    fn run(&mut self, name: &str, step: impl FnOnce() -> Result<()>) -> Result<()> {
        println!("\n=== {name}");
        let started = Instant::now();
        step().with_context(|| format!("the step \"{name}\" failed"))?;
        let seconds = started.elapsed().as_secs_f64();
        println!("=== {name}: passed in {seconds:.1} s");
        self.0.push((seconds, name.into()));
        Ok(())
    }

    /// Adds the tests in the output of the browser tests, such as `test smoke::loads ... ok (1.4 s)`.
    fn add_tests(&mut self, output: &[String]) {
        self.0.extend(output.iter().filter_map(|line| {
            let (name, rest) = line.strip_prefix("test ")?.split_once(" ... ")?;
            let (_, seconds) = rest.split_once('(')?;
            Some((seconds.strip_suffix(" s)")?.parse().ok()?, format!("browser test {name}")))
        }));
    }

    fn print_slowest(&mut self) {
        self.0.sort_by(|a, b| b.0.total_cmp(&a.0));
        println!("\nThe slowest parts (browser tests run side by side):");
        self.0.iter().take(10).for_each(|(seconds, name)| println!("{seconds:7.1} s  {name}"));
    }
}

/// A command that runs while other steps go on. `finish` waits for the command and prints its output.
struct BackgroundCommand {
    child: Child,
    log: PathBuf,
}

impl BackgroundCommand {
    fn start(what: &str, command: &mut Command) -> Result<BackgroundCommand> {
        let name = format!("{}.log", what.replace(' ', "-"));
        let log = PathBuf::from(toolchain::metadata().target_directory.as_str()).join(name);
        let file = File::create(&log).with_context(|| format!("could not write {}", log.display()))?;
        println!("\n=== in the background: {what} (output in {})", log.display());
        command.stdin(Stdio::null()).stderr(file.try_clone()?).stdout(file);
        let child = command.spawn().with_context(|| format!("could not start {what}"))?;
        Ok(BackgroundCommand { child, log })
    }

    fn finish(mut self) -> Result<()> {
        let status = self.child.wait()?;
        print!("{}", fs::read_to_string(&self.log).unwrap_or_default());
        ensure!(status.success(), "the command failed ({status}); its output is above");
        Ok(())
    }
}

impl Drop for BackgroundCommand {
    /// Stops the command if another step has failed. A compiler that the command has started ends by itself.
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// The `cargo` arguments that start the browser tests. Options of the tests follow.
pub const BROWSER_TESTS: [&str; 7] = ["run", "--quiet", "--profile", "xtask", "--package", "browser-tests", "--"];

const PURE_TESTS: [&str; 7] =
    ["test", "--profile", "whole", "--package", "moving-parts", "--no-default-features", "--lib"];

/// Prints a command's output as it comes, and returns its lines.
fn cargo_with_output(arguments: &[&str]) -> Result<Vec<String>> {
    let mut command = Command::new("cargo");
    let mut child =
        with_clippy(command.args(arguments)).stdout(Stdio::piped()).spawn().context("could not run cargo")?;
    let mut all = vec![];
    let lines = child.stdout.take().into_iter().flat_map(|stdout| BufReader::new(stdout).lines());
    for line in lines.map_while(Result::ok) {
        println!("{line}");
        all.push(line);
    }
    ensure!(child.wait()?.success(), "`cargo {}` failed", arguments.join(" "));
    Ok(all)
}

/// Compiles this workspace with clippy in place of the compiler, in `command` and every `cargo` that it starts. So the
/// tests lint what they compile, and a separate run of clippy does not have to compile everything once more.
fn with_clippy(command: &mut Command) -> &mut Command {
    // `cargo clippy` passes lint levels in the same way. A test below notices if that changes.
    let deny = "-D__CLIPPY_HACKERY__warnings__CLIPPY_HACKERY__";
    command.env(COMPILER, "clippy-driver").env("CLIPPY_ARGS", deny)
}

/// The variable that names the compiler of this workspace's own packages.
pub const COMPILER: &str = "RUSTC_WORKSPACE_WRAPPER";

pub fn cargo(arguments: &[&str]) -> Result<()> {
    run(Command::new("cargo").args(arguments))
}

fn cargo_with_clippy(arguments: &[&str]) -> Result<()> {
    // A fixed seed makes property tests draw the same inputs each time. A plain `cargo test` draws new ones.
    let seed = std::env::var("PROPTEST_RNG_SEED").unwrap_or_else(|_| "1".into());
    run(with_clippy(Command::new("cargo").args(arguments)).env("PROPTEST_RNG_SEED", seed))
}

fn run(command: &mut Command) -> Result<()> {
    let status = command.status().context("could not run cargo")?;
    ensure!(status.success(), "`{command:?}` failed ({status})");
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn slow_browser_tests_are_found_in_the_output() {
        let mut steps = Steps(vec![(9.0, "formatting".into())]);
        let output =
            ["test a::b ... ok (12.5 s)", "    12 actions", "test c ... FAILED (1.0 s)", "1 passed (0 are for"];
        steps.add_tests(&output.map(String::from));
        assert_eq!(steps.0.len(), 3);
        assert_eq!(steps.0[1], (12.5, "browser test a::b".into()));
    }

    #[test]
    fn clippy_refuses_warnings_in_place_of_the_compiler() {
        let folder = std::env::temp_dir().join(format!("moving-parts-lint-{}", std::process::id()));
        fs::create_dir_all(&folder).unwrap();
        let compiles = |text: &str| {
            let file = folder.join("lib.rs");
            fs::write(&file, text).unwrap();
            let mut command = Command::new("clippy-driver");
            command.args(["rustc", "--crate-type", "rlib", "--emit", "metadata", "--out-dir"]).arg(&folder).arg(file);
            with_clippy(&mut command).output().unwrap().status.success()
        };
        assert!(compiles("pub fn none(all: &[u8]) -> bool {\n    all.is_empty()\n}\n"));
        assert!(!compiles("pub fn none(all: &[u8]) -> bool {\n    all.len() == 0\n}\n"));
        fs::remove_dir_all(folder).unwrap();
    }
}
