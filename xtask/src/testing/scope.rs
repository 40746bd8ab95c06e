//! Finds what a change can affect. A file that no rule here knows affects everything.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context, Result};
use cargo_metadata::DependencyKind;

use crate::commands::git;
use crate::toolchain;

/// The package with the page, and with the tests that read the whole clone.
pub const APP: &str = "moving-parts";
pub const BROWSER_TESTS: &str = "browser-tests";

/// What has to be tested.
#[derive(Debug, PartialEq)]
pub enum Scope {
    Everything,
    Part {
        /// The packages whose pure tests have to run.
        packages: BTreeSet<String>,
        page: Page,
    },
}

/// What has to be tested in a browser.
#[derive(Debug, PartialEq)]
pub enum Page {
    Whole,
    /// The pages and figures of these topics.
    Topics(BTreeSet<String>),
    /// The same, where only lessons, exercises or tests have changed, and not the compiled app.
    Texts(BTreeSet<String>),
    Unaffected,
}

/// A package of `crates/` or `topics/`, or the app.
struct Package {
    folder: String,
    /// The packages that its code needs.
    needs: Vec<String>,
    /// The packages that only its tests need.
    tests_need: Vec<String>,
}

struct Workspace(BTreeMap<String, Package>);

impl Scope {
    /// For the files that differ between a commit and the working tree, new files included.
    pub fn since(commit: &str) -> Result<Scope> {
        let commit = git(&[
            "rev-parse",
            "--verify",
            "--quiet",
            "--end-of-options",
            &format!("{commit}^{{commit}}"),
        ])
        .ok()
        .with_context(|| format!("git knows no commit “{commit}” here; try HEAD or origin/main"))?;
        let changed = git(&["diff", "--name-only", "--no-renames", "-z", &commit, "--"])?;
        let new = git(&["ls-files", "--others", "--exclude-standard", "-z"])?;
        Ok(Workspace::read()
            .scope(changed.split('\0').chain(new.split('\0')).filter(|file| !file.is_empty())))
    }

    /// The packages whose pure tests run.
    pub fn packages(&self) -> Vec<String> {
        match self {
            Scope::Everything => Workspace::read().0.into_keys().collect(),
            Scope::Part { packages, .. } => packages.iter().cloned().collect(),
        }
    }
}

impl Workspace {
    fn read() -> Workspace {
        let metadata = toolchain::metadata();
        let mut packages = BTreeMap::new();
        for package in metadata.workspace_default_packages() {
            let folder = package.manifest_path.with_file_name("");
            let folder = folder
                .strip_prefix(&metadata.workspace_root)
                .map(|it| it.into_iter().collect::<Vec<_>>().join("/"));
            let names = |kind| {
                let of_kind =
                    package.dependencies.iter().filter(|it| it.kind == kind && it.path.is_some());
                of_kind.map(|dependency| dependency.name.clone()).collect()
            };
            let needs = names(DependencyKind::Normal);
            let tests_need = names(DependencyKind::Development);
            packages.insert(
                package.name.to_string(),
                Package { folder: folder.unwrap_or_default(), needs, tests_need },
            );
        }
        Workspace(packages)
    }

    /// Sorts the changed files by their paths, and then follows the packages' dependencies.
    fn scope<'a>(&self, files: impl Iterator<Item = &'a str>) -> Scope {
        let mut packages = BTreeSet::new();
        let mut changed_code = BTreeSet::new();
        let mut is_whole_page = false;
        let mut changed_texts = BTreeSet::new();
        for file in files {
            // The app's tests look at every file: for its length, its links, or the pastes that it
            // has.
            packages.insert(APP.to_string());
            match file.split('/').collect::<Vec<_>>()[..] {
                ["README.md" | "CHANGELOG.md" | "CONTRIBUTING.md" | "SECURITY.md"]
                | ["docs" | "recorders" | "fuzz" | "prebuilt" | ".github", ..] => {}
                ["topics", _, "README.md" | "search.txt"] | ["topics", _, "recorder", ..] => {}
                [
                    "topics",
                    name,
                    "lessons" | "archive" | "questions.md" | "exercises" | "tests" | "REFERENCE.md",
                    ..,
                ] if self.is_topic(name) => {
                    changed_texts.insert(name.to_string());
                }
                ["tests", "browser", ..] | ["src" | "assets" | "package", ..] | ["index.html"] => {
                    is_whole_page = true
                }
                ["tests", ..] => {}
                ["topics" | "crates", ..] => match self.package_of(file) {
                    Some(name) => changed_code.extend([name.to_string()]),
                    None => return Scope::Everything,
                },
                _ => return Scope::Everything,
            }
        }
        let affected = self.with_users(&changed_code | &changed_texts);
        for (name, package) in &self.0 {
            if package.tests_need.iter().any(|needed| affected.contains(needed)) {
                packages.insert(name.clone());
            }
        }
        packages.extend(affected.iter().cloned());

        let app_needs = self.0.get(APP).map_or(&[][..], |app| &app.needs);
        let in_page = app_needs.iter().filter(|name| affected.contains(*name));
        let (topics, shared): (BTreeSet<String>, _) =
            in_page.cloned().partition(|name| self.is_topic(name));
        let page = if is_whole_page || !shared.is_empty() {
            Page::Whole
        } else if topics.is_empty() {
            Page::Unaffected
        } else if changed_code.is_empty() {
            Page::Texts(topics)
        } else {
            Page::Topics(topics)
        };
        Scope::Part { packages, page }
    }

    fn package_of(&self, file: &str) -> Option<&str> {
        let has_file = |package: &Package| file.starts_with(&format!("{}/", package.folder));
        self.0.iter().find(|(_, package)| has_file(package)).map(|(name, _)| name.as_str())
    }

    fn is_topic(&self, name: &str) -> bool {
        self.0.get(name).is_some_and(|package| package.folder.starts_with("topics/"))
    }

    /// These packages, and all whose code needs one of them, directly or not.
    fn with_users(&self, mut names: BTreeSet<String>) -> BTreeSet<String> {
        loop {
            let is_new_user = |(name, package): &(&String, &Package)| {
                !names.contains(*name) && package.needs.iter().any(|needed| names.contains(needed))
            };
            let Some((user, _)) = self.0.iter().find(is_new_user) else { return names };
            names.insert(user.clone());
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn scope(files: &[&str]) -> Scope {
        let package = |folder: &str, needs: &[&str], tests_need: &[&str]| {
            let name = if folder.is_empty() { APP } else { folder.rsplit('/').next().unwrap() };
            let names = |all: &[&str]| all.iter().map(|name| name.to_string()).collect();
            (
                name.to_string(),
                Package {
                    folder: folder.into(),
                    needs: names(needs),
                    tests_need: names(tests_need),
                },
            )
        };
        let packages = [
            package("", &["ring", "ring-2", "raft", "draw"], &["testkit"]),
            package("crates/foundation/draw", &[], &[]),
            package("crates/models/hashes", &[], &[]),
            package("crates/models/placement", &["hashes"], &[]),
            package("crates/foundation/testkit", &["draw"], &[]),
            package("topics/ring", &["placement", "draw"], &["testkit"]),
            package("topics/ring-2", &["draw"], &["testkit"]),
            package("topics/raft", &["draw"], &["testkit", "hashes"]),
        ];
        Workspace(packages.into()).scope(files.iter().copied())
    }

    fn names(text: &str) -> BTreeSet<String> {
        text.split_whitespace().map(String::from).collect()
    }

    fn part(packages: &str, topics: &str) -> Scope {
        let page = if topics.is_empty() { Page::Unaffected } else { Page::Topics(names(topics)) };
        Scope::Part { packages: names(packages), page }
    }

    #[test]
    fn a_topic_affects_itself_and_the_app() {
        assert_eq!(
            scope(&["topics/ring-2/lessons/01-a.md", "topics/ring-2/src/lib.rs"]),
            part("moving-parts ring-2", "ring-2")
        );
    }

    #[test]
    fn a_lesson_and_its_snapshots_change_no_code() {
        assert_eq!(
            scope(&["topics/ring/lessons/01-a.md", "topics/ring/tests/golden/pictures.txt"]),
            Scope::Part { packages: names("moving-parts ring"), page: Page::Texts(names("ring")) }
        );
    }

    #[test]
    fn a_shared_crate_affects_its_users_and_the_tests_that_need_it() {
        assert_eq!(
            scope(&["crates/models/hashes/src/lib.rs"]),
            part("hashes placement ring raft moving-parts", "ring")
        );
        assert_eq!(
            scope(&["crates/foundation/testkit/src/lib.rs"]),
            part("testkit ring ring-2 raft moving-parts", "")
        );
    }

    #[test]
    fn what_the_page_is_made_of_affects_all_of_it() {
        for file in [
            "crates/foundation/draw/src/lib.rs",
            "assets/app.css",
            "src/web/mod.rs",
            "tests/browser/src/page/mod.rs",
        ] {
            assert!(
                matches!(scope(&["docs/a.md", file]), Scope::Part { page: Page::Whole, .. }),
                "{file}"
            );
        }
    }

    #[test]
    fn docs_need_no_browser() {
        assert_eq!(
            scope(&["docs/links.md", "topics/raft/README.md", "tests/tidy.rs"]),
            part("moving-parts", "")
        );
        assert_eq!(scope(&[]), part("", ""));
    }

    #[test]
    fn an_unknown_file_affects_everything() {
        for file in [
            "Cargo.lock",
            "xtask/src/main.rs",
            "glossary/terms.md",
            "topics/removed/src/lib.rs",
            "new.txt",
        ] {
            assert_eq!(scope(&["docs/a.md", file]), Scope::Everything, "{file}");
        }
    }

    #[test]
    fn the_real_workspace_is_understood() {
        let scope = Workspace::read().scope(["topics/raft/src/lib.rs"].into_iter());
        assert_eq!(scope, part("moving-parts raft", "raft"));
    }
}
