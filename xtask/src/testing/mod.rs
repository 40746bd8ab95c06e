//! `cargo xtask test`: all checks, the quick ones first. See “A full test run” in docs/architecture.md.

mod background;
mod lint;
mod scope;
mod steps;

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Result, ensure};

use crate::site::{self, Options, Profile, Topics};
use crate::waited::Waited;
use crate::{commands, modules, toolchain};
use background::{Background, in_spare_time};
use lint::Lints;
use scope::{Page, Scope};
use steps::Steps;

pub use lint::COMPILER;

#[derive(clap::Parser)]
pub struct Test {
    /// Test only what the changes since this commit can affect, such as HEAD for those that are not committed
    #[clap(long, value_name = "COMMIT")]
    since: Option<String>,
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
    /// Run only one half of the checks, so that two machines can share them
    #[clap(long, value_enum, conflicts_with = "since")]
    part: Option<Part>,
    #[clap(flatten)]
    addresses: site::Addresses,
}

#[derive(Clone, Copy, PartialEq, clap::ValueEnum)]
enum Part {
    /// Formatting, and the tests and lints that need no page
    Pure,
    /// The release build in dist/, its lints, and the browser tests
    Page,
}

const OUT: &str = "dist";
const TOOLS: [&str; 3] = ["xtask", "packer", "static-server"];

/// The `cargo` arguments that start the browser tests. Options of the tests follow.
pub const BROWSER_TESTS: [&str; 7] = ["run", "--quiet", "--profile", "xtask", "--package", "browser-tests", "--"];

/// The arguments of `cargo` for the pure tests and the native programs, which share one compiled copy of the topics.
///
/// They take longer to compile than to run. With only these passes of LLVM, they compile in 60% of the time of
/// `opt-level = 1`, and run a tenth slower.
const NATIVE_BUILD: [&str; 4] = [
    "--profile=whole",
    "--no-default-features",
    "--config",
    "build.rustflags = ['-Cno-prepopulate-passes', '-Cllvm-args=-fast-isel', \
     '-Cpasses=function(sroa,early-cse,simplifycfg),\
     cgscc(inline,function(sroa,early-cse,instcombine<no-verify-fixpoint>,simplifycfg)),globaldce']",
];

impl Test {
    pub fn run(self) -> Result<()> {
        let waited = Waited::since_the_command();
        let scope = self.since.as_deref().map_or(Ok(Scope::Everything), Scope::since)?;
        let (tools, packages, page) = match scope {
            Scope::Everything => {
                let all = toolchain::metadata().workspace_default_packages();
                (&TOOLS[..], all.iter().map(|package| package.name.to_string()).collect(), Page::Whole)
            }
            Scope::Part { packages, page } => (&[][..], Vec::from_iter(packages), page),
        };
        if packages.is_empty() {
            println!("No file has changed since {}, so nothing was tested", self.since.unwrap_or_default());
            return Ok(());
        }
        toolchain::ensure_component("fmt", "rustfmt")?;
        toolchain::ensure_component("clippy", "clippy")?;
        toolchain::ensure_wasm_target()?;
        let is_page_affected =
            self.part != Some(Part::Pure) && !matches!(&page, Page::Topics(topics) if topics.is_empty());
        // It gets the processor time that the pure tests leave over.
        let compiling = is_page_affected.then(start_compiling_the_page).transpose()?;

        let (mut steps, mut lints) = (Steps::default(), Lints::default());
        if self.part == Some(Part::Page) {
            steps.skip("formatting and pure tests", "--part page");
        } else {
            test_without_page(&packages, tools, &mut steps, &mut lints);
        }
        let programs = steps.run("the native programs", || native_programs(&packages, &mut lints));
        steps.run("lints of that code", || lints.verdict());

        let mut counts = Vec::new();
        match compiling.zip(programs) {
            Some((compiling, ())) => counts = self.test_the_page(compiling, &page, &mut steps),
            None if is_page_affected => steps.skip("the page", "it needs the native programs"),
            None if self.part.is_some() => steps.skip("the page", "--part pure"),
            None => steps.skip("the page", "the change cannot affect it"),
        }
        let outcome = steps.finish();
        let verdict = match &self.since {
            _ if outcome.is_err() => "Failed".into(),
            Some(commit) => format!("Everything that the changes since {commit} can affect passed"),
            None if self.part.is_some() => "This part passed".into(),
            None => "Everything passed".into(),
        };
        println!("\n{verdict} after {}", waited.in_words());
        // The numbers of tests are printed again at the end of the output, where CI looks for them.
        counts.iter().for_each(|count| println!("{count}"));
        outcome
    }

    /// Returns a line with the numbers of tests for each browser.
    fn test_the_page(&self, compiling: Background, page: &Page, steps: &mut Steps) -> Vec<String> {
        let options = Options {
            single_file: true,
            addresses: self.addresses.clone(),
            native: Some(compiled("native")),
            ..Options::new(Profile::Release)
        };
        let built = steps.run("the release build", || {
            compiling.finish()?;
            site::build(&options, Path::new(OUT))
        });
        let Some((_, sizes)) = built else {
            steps.skip("sizes, lints and browser tests of the page", "they need the release build");
            return Vec::new();
        };
        steps.run("sizes of figures", || {
            println!("{}", sizes.table());
            sizes.ensure_within_limits()
        });
        steps.run("lints of the page", lint::page);
        let mut counts = Vec::new();
        for browser in &self.browsers {
            let name = format!("browser tests in {browser}");
            if self.no_browser {
                steps.skip(&name, "--no-browser");
            } else {
                steps.run(&name, || self.browser_tests(browser, page, &mut counts));
            }
        }
        for other in ["chromium", "firefox", "webkit"].into_iter().filter(|it| !self.browsers.iter().any(|b| b == it)) {
            steps.skip(&format!("browser tests in {other}"), "add it to --browsers");
        }
        counts
    }

    fn browser_tests(&self, browser: &str, page: &Page, counts: &mut Vec<String>) -> Result<()> {
        let mut command = Command::new(compiled(scope::BROWSER_TESTS));
        command.args(["--browser", browser, "--dist", OUT]);
        command.arg(if browser == "chromium" { "--install-missing" } else { "--if-installed" });
        command.args(self.require.then_some("--require"));
        if let Page::Topics(topics) = page {
            command.arg("--topics").arg(Vec::from_iter(topics.iter().cloned()).join(","));
        }
        let (mut failed, mut last_line) = (Vec::new(), String::new());
        let outcome = commands::run_reading(&mut command, |line| {
            println!("{line}");
            failed.extend(steps::failed_test(line).map(String::from));
            last_line = line.into();
        });
        counts.push(last_line);
        naming_failed_tests(outcome, &failed)
    }
}

fn test_without_page(packages: &[String], tools: &[&str], steps: &mut Steps, lints: &mut Lints) {
    steps.run("formatting", || commands::cargo(&["fmt", "--all", "--check"]));
    let name = if tools.is_empty() { format!("pure tests of {}", packages.join(", ")) } else { "pure tests".into() };
    steps.run(&name, || pure_tests(packages, lints));
    for tool in tools {
        // One command for each: together, they would need their libraries with other features, and compile them again.
        let test = ["test", "--quiet", "--profile", "xtask", "--package", tool];
        steps.run(&format!("tests of {tool}"), || lints.cargo(Command::new("cargo").args(test)));
    }
}

fn start_compiling_the_page() -> Result<Background> {
    let mut cargo = in_spare_time("cargo");
    cargo.arg("build").args(modules::library(Topics::All.package(), Profile::Release));
    Background::start("compiling the page", &mut cargo)
}

/// A `cargo` command for these packages and the browser tests, which need the app.
fn native_cargo(command: &str, packages: &[String]) -> Command {
    let mut cargo = Command::new("cargo");
    cargo.arg(command).args(NATIVE_BUILD).args(["--package", scope::BROWSER_TESTS]);
    cargo.args(packages.iter().flat_map(|package| ["--package", package]));
    cargo
}

fn pure_tests(packages: &[String], lints: &mut Lints) -> Result<()> {
    let mut cargo = native_cargo("test", packages);
    cargo.args(["--no-fail-fast", "--lib", "--bin", scope::BROWSER_TESTS]);
    // A fixed seed makes property tests draw the same inputs each time. A plain `cargo test` draws new ones.
    cargo.env("PROPTEST_RNG_SEED", std::env::var("PROPTEST_RNG_SEED").unwrap_or("1".into()));
    lints.cargo(&mut cargo)
}

fn native_programs(packages: &[String], lints: &mut Lints) -> Result<()> {
    lints.cargo(native_cargo("build", packages).args(["--quiet", "--bin", "native", "--bin", scope::BROWSER_TESTS]))
}

/// The path of one of the native programs.
fn compiled(program: &str) -> PathBuf {
    toolchain::metadata().target_directory.join("whole").join(program).into()
}

/// Replaces the error of a command that ran tests by the names of those that failed.
fn naming_failed_tests(outcome: Result<()>, failed: &[String]) -> Result<()> {
    ensure!(failed.is_empty(), "\n{}", failed.join("\n"));
    outcome
}
