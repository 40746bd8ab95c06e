//! Clippy. It also compiles the native code, which `cargo clippy` would check a second time.

use std::collections::BTreeSet;
use std::env;
use std::ffi::OsString;
use std::process::{Command, ExitCode};

use anyhow::{Result, ensure};
use cargo_metadata::diagnostic::DiagnosticLevel;
use cargo_metadata::{Artifact, Message};

use crate::site::Profile;
use crate::toolchain::{self, TARGET};
use crate::{commands, modules};

/// The variable that names the compiler of this workspace's own packages.
const COMPILER: &str = "RUSTC_WORKSPACE_WRAPPER";
/// The variable that tells this program that Cargo calls it in place of the compiler.
const IS_WRAPPER: &str = "XTASK_WRAPS_COMPILER";

/// The warnings of the code that has been compiled so far. They do not stop the compiler, so they
/// hide no failed test.
#[derive(Default)]
pub struct Lints(BTreeSet<String>);

impl Lints {
    /// Runs `cargo build` with clippy in place of the compiler, and adds all that compiles to
    /// `compiled`. Cargo repeats the warnings of code that it need not compile again.
    pub fn cargo(&mut self, cargo: &mut Command, compiled: &mut Vec<Artifact>) -> Result<()> {
        // Incremental compilation makes the first build slower.
        cargo.env(COMPILER, "clippy-driver").env("CARGO_INCREMENTAL", "0");
        cargo.args(["--keep-going", "--message-format=json"]);
        commands::run_reading(cargo, |line| self.read(line, compiled))
    }

    /// Prints a line of Cargo's output for people, and keeps it if it is a warning.
    fn read(&mut self, line: &str, compiled: &mut Vec<Artifact>) {
        match serde_json::from_str(line) {
            Ok(Message::CompilerMessage(message)) => {
                let text = message.message.rendered.unwrap_or(message.message.message);
                // A library and its tests have the same warnings.
                let is_warning = message.message.level == DiagnosticLevel::Warning;
                let is_repeated = is_warning && !self.0.insert(text.clone());
                if !is_repeated {
                    println!("{text}");
                }
            }
            Ok(Message::CompilerArtifact(artifact)) => compiled.push(artifact),
            Ok(_) => {}
            Err(_) if line.is_empty() => {}
            Err(_) => println!("{line}"),
        }
    }

    /// Fails with the first two lines of each warning, if warnings are errors.
    pub fn verdict(&self) -> Result<()> {
        let summarise = |warning: &String| {
            let lines: Vec<_> = warning.lines().take(2).map(str::trim).collect();
            lines.join(" ")
        };
        let summaries: Vec<_> = self.0.iter().map(summarise).collect();
        ensure!(summaries.is_empty() || !are_warnings_errors(), "\n{}", summaries.join("\n"));
        Ok(())
    }
}

/// Warnings are errors in CI and with the project's own compiler. A newer clippy has new lints,
/// which must not fail the tests of somebody who has changed nothing.
fn are_warnings_errors() -> bool {
    let version = Command::new("rustc")
        .arg("--version")
        .output()
        .map(|output| output.stdout)
        .unwrap_or_default();
    let own =
        toolchain::metadata().root_package().and_then(|package| package.rust_version.as_ref());
    let is_own = own.is_some_and(|own| {
        version.starts_with(format!("rustc {}.{}.", own.major, own.minor).as_bytes())
    });
    is_own || env::var_os("CI").is_some_and(|value| !value.is_empty())
}

/// Lints the page against the libraries that its build has compiled, which `cargo clippy` would
/// check once more. Cargo works out the compiler's arguments, and passes them to `wrap_compiler`.
pub fn page(profile: Profile) -> Result<()> {
    let mut cargo = Command::new("cargo");
    cargo.env("RUSTC_WRAPPER", env::current_exe()?).env(IS_WRAPPER, "1");
    // With another crate type, and no incremental state, this leaves the build's files alone.
    cargo.env("CARGO_INCREMENTAL", "0");
    cargo.args(["rustc", "--quiet", "--features=development", "--crate-type=lib"]);
    cargo.args(modules::library(profile));
    if are_warnings_errors() {
        cargo.args(["--", "--deny=warnings"]);
    }
    commands::run(&mut cargo)
}

pub fn is_compiler_wrapper() -> bool {
    env::var_os(IS_WRAPPER).is_some()
}

/// Runs the compiler's command that is in this program's arguments. For the page, Clippy runs
/// instead, and generates no code.
pub fn wrap_compiler() -> ExitCode {
    let mut words: Vec<OsString> = env::args_os().skip(1).collect();
    let is_for_browser = words.iter().any(|word| word == TARGET);
    if is_for_browser && env::var_os("CARGO_PRIMARY_PACKAGE").is_some() {
        words.retain(|word| !word.to_string_lossy().starts_with("--emit="));
        words.push("--emit=dep-info,metadata".into());
        words.insert(0, "clippy-driver".into());
    }
    let Some((program, arguments)) = words.split_first() else { return ExitCode::FAILURE };
    let status = Command::new(program).args(arguments).status();
    let status = status.inspect_err(|why| eprintln!("could not run {}: {why}", program.display()));
    if status.is_ok_and(|status| status.success()) { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    #[test]
    fn a_lint_is_found_also_in_code_that_was_compiled_before() {
        let folder = env::temp_dir().join(format!("moving-parts-lint-{}", std::process::id()));
        fs::create_dir_all(folder.join("src")).unwrap();
        fs::write(folder.join("Cargo.toml"), "[package]\nname = 'sample'\nedition = '2024'\n")
            .unwrap();
        fs::write(
            folder.join("src/lib.rs"),
            "pub fn none(all: &[u8]) -> bool {\n    all.len() == 0\n}\n",
        )
        .unwrap();
        for _ in 0..2 {
            let mut lints = Lints::default();
            let mut cargo = Command::new("cargo");
            cargo.current_dir(&folder).args(["build", "--quiet", "--target-dir", "target"]);
            lints.cargo(&mut cargo, &mut Vec::new()).unwrap();
            assert!(lints.0.iter().any(|warning| warning.contains("len_zero")), "{:?}", lints.0);
        }
        fs::remove_dir_all(folder).unwrap();
    }
}
