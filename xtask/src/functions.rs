//! Which functions of the app run until a figure plays. `cargo xtask figures` records them in a browser, and the linker
//! puts all others into files that a figure loads later.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;

use anyhow::{Context, Result};
use sha2::{Digest, Sha256};

use crate::bench::output_of;
use crate::linker::APP;
use crate::linker::plan::{CALCULATOR, FIGURE, is_explainer};
use crate::site::{self, Options, Profile};
use crate::testing::BROWSER_TESTS;
use crate::{parts, toolchain};

/// The first line names the explainers whose figures show a calculator's text. Each other line has a set of users, a
/// colon, and the functions that run for exactly these users. A user is an explainer or `SHARED`.
const LIST: &str = "benches/early_functions.txt";

/// The user of functions that belong in the main module.
pub const SHARED: &str = "all";
/// A function goes into the main WebAssembly file if at least this fraction of the explainers call it.
const SHARED_FROM: f64 = 0.9;

pub struct EarlyFunctions {
    calculators: String,
    users: BTreeMap<String, String>,
}

impl EarlyFunctions {
    pub fn load() -> Result<EarlyFunctions> {
        Ok(EarlyFunctions::parse(&fs::read_to_string(LIST).context(LIST)?))
    }

    pub fn parse(list: &str) -> EarlyFunctions {
        let groups = list.lines().filter_map(|line| line.split_once(": "));
        let users =
            groups.flat_map(|(users, functions)| functions.split(' ').map(move |name| (name.into(), users.into())));
        EarlyFunctions { calculators: list.lines().next().unwrap_or_default().into(), users: users.collect() }
    }

    /// The users of a function, with spaces between them. `None`: the function is newer than the list.
    pub fn users(&self, function: &str) -> Option<&str> {
        self.users.get(&short(function)).map(String::as_str)
    }

    pub fn calculators(&self) -> impl Iterator<Item = &str> {
        self.calculators.split(' ')
    }
}

/// The list has the start of each name's digest, because whole names would take a megabyte.
pub fn short(name: &str) -> String {
    Sha256::digest(name).iter().take(4).map(|byte| format!("{byte:02x}")).collect()
}

/// Records calls in a browser, and writes the list.
pub fn record() -> Result<()> {
    let site = toolchain::metadata().target_directory.join("counted");
    let app = parts::compile(Profile::Counted)?;
    let options = Options::new(Profile::Counted);
    site::write(&site::assemble(&app, site::pages(&options)?, &options)?, site.as_std_path())?;
    let ran = output_of(&[&BROWSER_TESTS[..], &["--install-missing", "--dist", site.as_str(), "functions"]].concat())?;
    // For each explainer and for `SHARED`: whether the figure has a calculator, and the ids of the functions that ran.
    let ran: BTreeMap<String, (bool, BTreeSet<u32>)> =
        serde_json::from_str(ran.trim()).context("the ids of functions")?;

    let parts = app
        .parts
        .iter()
        .filter(|(part, _)| is_explainer(&app.parts, part) || [FIGURE, CALCULATOR].contains(&part.as_str()));
    let mut users: BTreeMap<String, BTreeSet<&str>> = BTreeMap::new();
    for id in app.program.functions_of(parts.flat_map(|(_, chunks)| chunks).chain([&APP.to_string()])) {
        let of_id = ran.iter().filter(|(_, (_, ids))| ids.contains(&id)).map(|(user, _)| user.as_str());
        users.entry(short(app.program.name(id))).or_default().extend(of_id);
    }
    let mut groups: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for (function, users) in users {
        let is_shared = users.contains(SHARED) || users.len() as f64 >= SHARED_FROM * (ran.len() - 1) as f64;
        groups
            .entry(if is_shared { SHARED.into() } else { Vec::from_iter(users).join(" ") })
            .or_default()
            .push(function);
    }
    let calculators = Vec::from_iter(ran.iter().filter(|(_, (has_text, _))| *has_text).map(|(user, _)| user.as_str()));
    let lines: String = groups.iter().map(|(users, functions)| format!("{users}: {}\n", functions.join(" "))).collect();
    fs::write(LIST, calculators.join(" ") + "\n" + &lines).context(LIST)
}
