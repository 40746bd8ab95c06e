//! `cargo xtask COMMAND`: everything between a fresh clone and a reader's browser.

mod bench;
mod build;
mod commands;
mod development;
mod file_list;
mod glue;
mod hashing;
mod licences;
mod linker;
mod modules;
mod new_topic;
mod notices;
mod package;
mod packer;
mod prebuilt;
mod progress;
mod serve;
mod sheet;
mod single;
mod site;
mod sizes;
mod sources;
mod stopwatch;
mod testing;
mod toolchain;
mod truth;

use std::path::Path;
use std::process::ExitCode;

use anyhow::Result;
use clap::Parser;

#[derive(Parser)]
#[clap(
    name = "cargo xtask",
    bin_name = "cargo xtask",
    about = "Builds, serves, tests and measures Moving Parts"
)]
enum Command {
    /// Build the app and serve it on 127.0.0.1
    Serve(serve::Serve),
    /// Build dist/, static files for any web host, and print their sizes
    Build(build::Build),
    /// Make an npm package and a zip file of the built site, for people without Rust
    Package(package::Package),
    /// For a release: renew prebuilt/moving-parts.html, the single file that the repository keeps
    Prebuilt(site::Addresses),
    /// Check formatting and lints, and run the quick tests, also in a browser. --full runs all
    /// tests
    Test(testing::Test),
    /// Run the real system on inputs from a seed, and compare a topic's model with its answers
    Truth(truth::Truth),
    /// Make a small working topic in topics/NAME, to start from
    New {
        /// The topic's name in links, such as bloom-filter
        name: String,
    },
    /// Draw the pictures that have changed since a commit, before beside after
    Sheet(sheet::Sheet),
    /// Redraw the link previews and icons
    Pictures,
    /// Run each explainer for minutes, and fail if its memory keeps growing
    Soak {
        /// Minutes for each explainer
        #[clap(long, default_value = "10")]
        minutes: String,
        /// Run only this explainer, such as quorum
        #[clap(long, default_value = "")]
        explainer: String,
        /// The seed of the random actions
        #[clap(long, default_value = "1")]
        seed: String,
    },
    /// Print how much a figure of each explainer downloads in a post
    Figures {
        /// List the functions that all figures share instead, with their sizes
        #[clap(long)]
        shared: bool,
    },
    /// Measure the algorithms in native code and in a browser, and how long a frame takes to draw
    Bench,
}

fn main() -> ExitCode {
    if testing::lint::is_compiler_wrapper() {
        return testing::lint::wrap_compiler();
    }
    match run(Command::parse()) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("\nerror: {error:#}");
            ExitCode::FAILURE
        }
    }
}

/// Runs the program of `tests/browser`, which also draws pictures and looks for leaks.
fn run_browser_tool(options: &[&str]) -> Result<()> {
    let mut arguments = testing::BROWSER_TESTS.to_vec();
    arguments.push("--install-missing");
    arguments.extend(options);
    commands::cargo(&arguments)
}

fn run(command: Command) -> Result<()> {
    // Relative paths start at the root of the clone, even if the command is called in a folder
    // below it.
    std::env::set_current_dir(&toolchain::metadata().workspace_root)?;
    match command {
        Command::Serve(serve) => serve.run(),
        Command::Build(build) => build.run(),
        Command::Package(package) => package.run(),
        Command::Prebuilt(addresses) => prebuilt::renew(addresses),
        Command::Test(test) => test.run(),
        Command::Truth(truth) => truth.run(),
        Command::New { name } => new_topic::create(&name),
        Command::Sheet(sheet) => sheet.run(),
        Command::Pictures => run_browser_tool(&["--pictures"]),
        Command::Soak { minutes, explainer, seed } => {
            site::build(&site::Options::new(site::Profile::Release), Path::new("dist"))?;
            let mut arguments = vec!["--dist", "dist", "soak"];
            arguments.extend(["--minutes", &minutes, "--explainer", &explainer, "--seed", &seed]);
            run_browser_tool(&arguments)
        }
        Command::Figures { shared: true } => {
            let app = modules::split(&progress::Progress::PrintedByCargo)?;
            print!("{}", sizes::by_function(app.shared_functions()));
            Ok(())
        }
        Command::Figures { shared: false } => {
            let out = toolchain::metadata().target_directory.join("figures");
            let (_, report) =
                site::build(&site::Options::new(site::Profile::Release), out.as_std_path())?;
            println!("\n{}", report.table());
            Ok(())
        }
        Command::Bench => bench::run(),
    }
}
