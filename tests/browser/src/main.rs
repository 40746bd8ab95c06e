//! Tests of the built page in a real browser, over WebDriver.
//!
//! Run it as `cargo run -p browser-tests -- ARGUMENTS`, with one of these:
//!
//! - `--dist dist [FILTER]` runs the tests whose name contains FILTER.
//! - `--suite quick` runs only the tests that `suite.rs` lists.
//! - `--topics raft,kafka` adds these topics' own tests, and leaves out those that never load them:
//!   see `loaded.rs`.
//! - `--pictures` redraws the pictures in `assets/`.
//! - `--dist dist bench` runs the page's benchmarks and prints JSON rows.
//! - `--dist dist soak` runs each explainer for minutes and fails if its memory keeps growing: see
//!   `soak.rs`.

mod bench;
mod browser;
mod driver;
mod keys;
mod loaded;
mod npm;
mod page;
mod pictures;
mod server;
mod setup;
mod soak;
mod suite;
mod tests;
mod version;
mod ways;

use std::panic::{self, AssertUnwindSafe};
use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Mutex, PoisonError};
use std::thread;
use std::time::Instant;

use anyhow::{Context, Result, anyhow, bail, ensure};
use moving_parts::explainers;

use browser::Browser;
use driver::Driver;
use page::Page;
use soak::Soak;
use suite::Suite;
use tests::{Skipped, Test};

const USAGE: &str = "usage: browser-tests [--dist DIR] [--browser chromium|firefox|webkit] \
                     [--install-missing] [--if-installed] [--require] [--headed] [--list] \
                     [--pictures] [--topics A,B] [--suite quick|release|all] [FILTER | bench | \
                     soak [--minutes N] [--explainer NAME] [--seed N]]";

struct Arguments {
    dist: PathBuf,
    browser: Browser,
    install_missing: bool,
    /// If the browser is not installed, skip the tests and succeed.
    if_installed: bool,
    /// Count tests that cannot run on this machine as failed.
    require: bool,
    headed: bool,
    list: bool,
    pictures: bool,
    filter: String,
    suite: Suite,
    /// Run only the tests that may load one of these topics.
    topics: Option<Vec<String>>,
    soak: Soak,
}

impl Arguments {
    fn selects(&self, test: &Test) -> bool {
        let is_in_suite = self.suite.contains(&test.name);
        let Some(topics) = &self.topics else { return is_in_suite };
        let is_their_own = topics.iter().any(|topic| test.name == format!("topics::{topic}"));
        is_their_own || (is_in_suite && loaded::may_see(test, topics))
    }
}

fn main() -> ExitCode {
    match arguments().and_then(run) {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn arguments() -> Result<Arguments> {
    let mut parsed = Arguments {
        dist: "dist".into(),
        browser: Browser::Chromium,
        install_missing: false,
        if_installed: false,
        require: false,
        headed: false,
        list: false,
        pictures: false,
        filter: String::new(),
        suite: Suite::All,
        topics: None,
        soak: Soak { minutes: 10.0, explainer: String::new(), seed: 1 },
    };
    let mut given = std::env::args().skip(1);
    while let Some(argument) = given.next() {
        match argument.as_str() {
            "--dist" => parsed.dist = given.next().context(USAGE)?.into(),
            "--browser" => parsed.browser = given.next().context(USAGE)?.parse()?,
            "--install-missing" => parsed.install_missing = true,
            "--if-installed" => parsed.if_installed = true,
            "--require" => parsed.require = true,
            "--headed" => parsed.headed = true,
            "--list" => parsed.list = true,
            "--pictures" => parsed.pictures = true,
            "--suite" => parsed.suite = given.next().context(USAGE)?.parse()?,
            "--topics" => parsed.topics = Some(topics(&given.next().context(USAGE)?)?),
            "--minutes" => {
                parsed.soak.minutes = given.next().context(USAGE)?.parse().context(USAGE)?
            }
            "--explainer" => parsed.soak.explainer = given.next().context(USAGE)?,
            "--seed" => parsed.soak.seed = given.next().context(USAGE)?.parse().context(USAGE)?,
            option if option.starts_with("--") => bail!("{option} is not an option; {USAGE}"),
            filter => parsed.filter = filter.into(),
        }
    }
    Ok(parsed)
}

fn topics(list: &str) -> Result<Vec<String>> {
    let known = |slug: &str| {
        explainers::find(slug).map(|_| slug.into()).with_context(|| format!("“{slug}” is no topic"))
    };
    list.split(',').map(known).collect()
}

/// Runs what the command line asks for, such as tests or benchmarks. Returns whether everything
/// passed.
fn run(arguments: Arguments) -> Result<bool> {
    let named: Vec<_> = tests::all().filter(|test| test.name.contains(&arguments.filter)).collect();
    let possible: Vec<_> =
        named.iter().filter(|test| test.on.contains(&arguments.browser)).collect();
    let chosen: Vec<_> = possible.iter().copied().filter(|test| arguments.selects(test)).collect();
    if arguments.list {
        chosen.iter().for_each(|test| println!("{}", test.name));
        return Ok(true);
    }
    if arguments.pictures {
        let programs = setup::find(arguments.browser, arguments.install_missing)?;
        pictures::make(&Driver::start(arguments.browser, programs, false)?)?;
        return Ok(true);
    }
    let bench = arguments.filter == "bench";
    let soak = arguments.filter == "soak";
    ensure!(
        bench || soak || !named.is_empty(),
        "no test has \"{}\" in its name; --list shows them all",
        arguments.filter
    );
    ensure!(
        arguments.dist.join("index.html").is_file(),
        "{} has no index.html; `cargo xtask build` makes it",
        arguments.dist.display()
    );
    let mut programs = match setup::find(arguments.browser, arguments.install_missing) {
        Err(missing) if arguments.if_installed && !arguments.require => {
            println!("{missing:#}\n\n{}: skipped, because it is not installed", arguments.browser);
            return Ok(true);
        }
        found => found?,
    };
    // Measurements need the browser that readers have.
    if arguments.browser == Browser::Chromium && !(arguments.headed || bench || soak) {
        programs.prefer_headless_shell();
    }
    let driver = Driver::start(arguments.browser, programs, arguments.headed)?;
    if bench {
        return bench::run(&driver, &arguments.dist).map(|()| true);
    }
    if soak {
        ensure!(
            arguments.browser == Browser::Chromium,
            "the soak test needs Chromium, because other browsers do not report their memory"
        );
        return soak::run(&driver, &arguments.dist, &arguments.soak);
    }
    // Only Chromium's driver allows several sessions at a time. Tests often wait, so one more keeps
    // the cores busy.
    let at_once = match arguments.browser {
        Browser::Chromium if !arguments.headed => {
            thread::available_parallelism().map_or(1, usize::from) + 1
        }
        _ => 1,
    };
    let outcomes = run_all(&chosen, &driver, &arguments, at_once);
    let count = |wanted: Outcome| outcomes.iter().filter(|outcome| **outcome == wanted).count();
    let passed = count(Outcome::Passed);
    let failed = count(Outcome::Failed);
    let skipped = count(Outcome::Skipped);
    let others = named.len() - possible.len();
    if chosen.len() < possible.len() {
        println!(
            "\n{} of {} tests were left out by --suite or --topics",
            possible.len() - chosen.len(),
            possible.len()
        );
    }
    let browser = arguments.browser;
    println!(
        "\n{passed} passed, {failed} failed, {skipped} skipped in {browser} \
         ({others} are for other browsers)"
    );
    Ok(failed == 0)
}

#[derive(Clone, Copy, PartialEq)]
enum Outcome {
    Passed,
    Failed,
    Skipped,
}

/// Runs tests, `at_once` of them in parallel, and prints each result when the test ends.
fn run_all(
    tests: &[&Test],
    driver: &Driver,
    arguments: &Arguments,
    at_once: usize,
) -> Vec<Outcome> {
    let next = AtomicUsize::new(0);
    let outcomes = Mutex::new(vec![]);
    let work = || {
        while let Some(test) = tests.get(next.fetch_add(1, Ordering::Relaxed)) {
            let started = Instant::now();
            let result = match driver.browser {
                Browser::Webkit => run_with_own_driver(test, driver, &arguments.dist),
                _ => run_one(test, driver, &arguments.dist),
            };
            let skip = result.as_ref().err().is_some_and(|error| error.is::<Skipped>());
            let (word, outcome) = match result {
                Ok(()) => ("ok", Outcome::Passed),
                Err(_) if skip && !arguments.require => ("skipped", Outcome::Skipped),
                Err(_) => ("FAILED", Outcome::Failed),
            };
            let why = result
                .err()
                .map(|error| format!("\n    {}", format!("{error:#}").replace('\n', "\n    ")));
            let seconds = started.elapsed().as_secs_f64();
            println!("test {} ... {word} ({seconds:.1} s){}", test.name, why.unwrap_or_default());
            outcomes.lock().unwrap_or_else(PoisonError::into_inner).push(outcome);
        }
    };
    thread::scope(|scope| {
        for _ in 0..at_once {
            scope.spawn(work);
        }
    });
    outcomes.into_inner().unwrap_or_else(PoisonError::into_inner)
}

/// WebKit's driver sometimes hangs before any page is open, and then takes no other session.
fn run_with_own_driver(test: &Test, driver: &Driver, dist: &std::path::Path) -> Result<()> {
    let run = || run_one(test, &driver.another()?, dist);
    run().or_else(|error| {
        if format!("{error:#}").contains(driver::NO_BROWSER) { run() } else { Err(error) }
    })
}

/// Runs a test in a new browser, so that no test sees another's storage, settings or errors.
fn run_one(test: &Test, driver: &Driver, dist: &std::path::Path) -> Result<()> {
    let mut page = Page::new(driver, dist)?;
    let outcome = panic::catch_unwind(AssertUnwindSafe(|| (test.run)(&mut page)))
        .unwrap_or_else(|_| Err(anyhow!("the test panicked; its message is above")));
    if loaded::is_split(dist) {
        loaded::record(test, outcome.is_ok().then(|| page.topics()))?;
    }
    outcome.map_err(|error| {
        if error.is::<Skipped>() {
            return error;
        }
        let mut report = format!("{error:#}");
        for line in page.errors().unwrap_or_default() {
            report += &format!("\nconsole: {line}");
        }
        let shot = PathBuf::from("target/browser-failures").join(format!(
            "{}-{}.png",
            driver.browser,
            test.name.replace("::", "-")
        ));
        match page.screenshot(&shot) {
            Ok(()) => report += &format!("\nscreenshot: {}", shot.display()),
            Err(error) => report += &format!("\nno screenshot: {error:#}"),
        }
        anyhow!(report)
    })
}
