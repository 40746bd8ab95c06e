//! Clippy, without checking anything twice. `cargo clippy` would check all libraries once more for
//! native code, and again for the page.

use std::collections::BTreeSet;
use std::fs;
use std::process::Command;

use anyhow::{Context, Result, ensure};
use cargo_metadata::diagnostic::DiagnosticLevel;
use cargo_metadata::{Artifact, Message};

use crate::bench::output_of;
use crate::site::{Profile, Topics};
use crate::toolchain::{self, TARGET};
use crate::{commands, modules};

/// The variable that names the compiler of this workspace's own packages.
const COMPILER: &str = "RUSTC_WORKSPACE_WRAPPER";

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
    is_own || std::env::var_os("CI").is_some_and(|value| !value.is_empty())
}

/// The flags that Cargo would pass for `[workspace.lints.clippy]` of a manifest.
fn workspace_lints(manifest: &str) -> Vec<String> {
    let table = manifest.lines().skip_while(|line| *line != "[workspace.lints.clippy]").skip(1);
    let lints =
        table.take_while(|line| !line.starts_with('[')).filter(|line| !line.starts_with('#'));
    let flag =
        |(name, level): (&str, &str)| format!("--{}=clippy::{name}", level.trim_matches('"'));
    lints.filter_map(|line| line.split_once(" = ")).map(flag).collect()
}

/// Checks the page against the libraries that its build has compiled.
pub fn page(profile: Profile) -> Result<()> {
    let mut clippy = Command::new("clippy-driver");
    let metadata = toolchain::metadata();
    let package = metadata.root_package().context("there is no Cargo.toml")?;
    let target = &metadata.target_directory;
    // The options that Cargo would pass.
    clippy.args(["src/lib.rs", "--crate-name=moving_parts", "--crate-type=cdylib"]);
    clippy.args(["--emit=metadata", "--target", TARGET, "--cfg", "feature=\"web\""]);
    clippy.args(["--edition", package.edition.as_str()]);
    clippy.args(workspace_lints(&fs::read_to_string("Cargo.toml")?));
    if are_warnings_errors() {
        clippy.arg("-Dwarnings");
    }
    clippy.arg("--out-dir").arg(target.join("lint"));
    // The build is up to date, so running it again only lists the files of its libraries.
    let is_used =
        |library: &str| package.dependencies.iter().any(|it| it.name.replace('-', "_") == library);
    let library = modules::library(Topics::All.package(), profile);
    let build = [&["build", "--quiet", "--message-format=json"][..], &library].concat();
    for message in Message::parse_stream(output_of(&build)?.as_bytes()) {
        let library = match message? {
            Message::CompilerArtifact(library) => library,
            Message::BuildScriptExecuted(script) if script.package_id == package.id => {
                clippy.env("OUT_DIR", script.out_dir);
                continue;
            }
            _ => continue,
        };
        // Each library has a folder of its own.
        let folders: BTreeSet<_> = library.filenames.iter().filter_map(|it| it.parent()).collect();
        clippy.args(folders.iter().map(|folder| format!("-Ldependency={folder}")));
        if is_used(&library.target.name) {
            // Macros and build scripts use copies that are not compiled for the page.
            let files = library.filenames.iter().filter(|it| it.starts_with(target.join(TARGET)));
            clippy.args(files.map(|file| format!("--extern={}={file}", library.target.name)));
        }
    }
    // Macros read these variables.
    clippy
        .env("CARGO_MANIFEST_DIR", &metadata.workspace_root)
        .env("CARGO_PKG_NAME", package.name.as_str());
    commands::run(clippy.env("CARGO_PKG_VERSION", package.version.to_string()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_page_gets_the_lints_of_the_workspace() {
        let manifest =
            fs::read_to_string(toolchain::metadata().workspace_root.join("Cargo.toml")).unwrap();
        let flags = workspace_lints(&manifest);
        assert!(flags.contains(&"--warn=clippy::unwrap_used".into()), "{flags:?}");
        assert!(flags.iter().all(|flag| flag.starts_with("--warn=clippy::")), "{flags:?}");
    }

    #[test]
    fn a_lint_is_found_also_in_code_that_was_compiled_before() {
        let folder = std::env::temp_dir().join(format!("moving-parts-lint-{}", std::process::id()));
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
