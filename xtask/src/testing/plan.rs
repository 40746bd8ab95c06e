//! Which tests the options and the changed files ask for.

use std::collections::BTreeSet;

use super::scope::{Page, Scope};
use super::{Part, Test};
use crate::site::Profile;

#[derive(Debug, PartialEq)]
pub struct Plan {
    /// `None` if no pure test runs.
    pub pure: Option<Sweeps>,
    /// The page is built once for each of these.
    pub pages: Vec<BrowserSuite>,
}

/// How much of the long sweeps, walks and seeds the pure tests run.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Sweeps {
    Sampled,
    Whole,
}

/// `tests/browser/src/suite.rs` lists the tests of `Quick` and `Release`.
#[derive(Debug, PartialEq)]
pub enum BrowserSuite {
    /// The main uses, and the one test that each of these topics has.
    Quick {
        topics: BTreeSet<String>,
    },
    /// Loading and offline use.
    Release,
    /// All tests that load one of these topics.
    Topics(BTreeSet<String>),
    All,
}

impl Plan {
    pub fn new(options: &Test, scope: &Scope) -> Plan {
        // Addresses are given for the files in dist/.
        let is_full = options.full
            || !options.addresses.url.is_empty()
            || !options.addresses.repository.is_empty();
        let whole = |pages| Plan { pure: Some(Sweeps::Whole), pages };
        let sampled = |pages| Plan { pure: Some(Sweeps::Sampled), pages };
        let quick = BrowserSuite::Quick { topics: BTreeSet::new() };
        match (options.part, scope) {
            (Some(Part::QuickPure), _) if !options.full => sampled(vec![]),
            (Some(Part::Pure | Part::QuickPure), _) => whole(vec![]),
            (Some(Part::Release), _) if !options.full => {
                Plan { pure: None, pages: vec![BrowserSuite::Release] }
            }
            (Some(Part::Page | Part::Release), _) => {
                Plan { pure: None, pages: vec![BrowserSuite::All] }
            }
            (None, Scope::Everything) if is_full || options.since.is_some() => {
                whole(vec![BrowserSuite::All])
            }
            (None, Scope::Everything) if options.with_release => {
                sampled(vec![quick, BrowserSuite::Release])
            }
            (None, Scope::Everything) => sampled(vec![quick]),
            (None, Scope::Part { page, .. }) => whole(match page {
                Page::Unaffected => vec![],
                Page::Texts(topics) if !is_full => {
                    vec![BrowserSuite::Quick { topics: topics.clone() }]
                }
                Page::Texts(topics) | Page::Topics(topics) => {
                    vec![BrowserSuite::Topics(topics.clone())]
                }
                Page::Whole => vec![BrowserSuite::All],
            }),
        }
    }
}

impl BrowserSuite {
    pub fn profile(&self) -> Profile {
        if matches!(self, BrowserSuite::Quick { .. }) { Profile::Quick } else { Profile::Release }
    }

    /// The options of the program `browser-tests`.
    pub fn arguments(&self) -> Vec<String> {
        let (name, topics) = match self {
            BrowserSuite::Quick { topics } => ("quick", topics),
            BrowserSuite::Release => ("release", &BTreeSet::new()),
            BrowserSuite::Topics(topics) => ("all", topics),
            BrowserSuite::All => ("all", &BTreeSet::new()),
        };
        let mut arguments = vec!["--suite".into(), name.into()];
        if !topics.is_empty() {
            let topics: Vec<_> = topics.iter().cloned().collect();
            arguments.extend(["--topics".into(), topics.join(",")]);
        }
        arguments
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::Parser;

    /// The pure tests, and the options of the browser tests.
    fn planned(command: &str, scope: &Scope) -> (Option<Sweeps>, String) {
        let plan = Plan::new(&Test::parse_from(command.split(' ')), scope);
        (
            plan.pure,
            plan.pages.iter().flat_map(BrowserSuite::arguments).collect::<Vec<_>>().join(" "),
        )
    }

    #[test]
    fn options_that_need_the_release_build_imply_the_full_tests() {
        for (command, pure, page) in [
            ("test", Some(Sweeps::Sampled), "--suite quick"),
            ("test --browsers firefox --require", Some(Sweeps::Sampled), "--suite quick"),
            ("test --full", Some(Sweeps::Whole), "--suite all"),
            ("test --url https://example.org", Some(Sweeps::Whole), "--suite all"),
            ("test --repository https://example.org", Some(Sweeps::Whole), "--suite all"),
            ("test --since HEAD", Some(Sweeps::Whole), "--suite all"),
            ("test --part pure", Some(Sweeps::Whole), ""),
            ("test --part quick-pure", Some(Sweeps::Sampled), ""),
            ("test --with-release", Some(Sweeps::Sampled), "--suite quick --suite release"),
            ("test --part release --url https://example.org", None, "--suite release"),
            ("test --part page", None, "--suite all"),
            ("test --part release", None, "--suite release"),
        ] {
            assert_eq!(planned(command, &Scope::Everything), (pure, page.into()), "{command}");
        }
    }

    #[test]
    fn a_changed_lesson_has_slow_tests_but_no_release_build() {
        let scope =
            Scope::Part { packages: BTreeSet::new(), page: Page::Texts(["raft".into()].into()) };
        assert_eq!(
            planned("test --since HEAD", &scope),
            (Some(Sweeps::Whole), "--suite quick --topics raft".into())
        );
        assert_eq!(planned("test --since HEAD --full", &scope).1, "--suite all --topics raft");
    }
}
