//! Looks for faults that the compiler does not find: colours that differ between code and style
//! sheet, source files that are too long, and crates that do not follow the rules of the workspace.

use draw::scene::Token;
use draw::theme::Theme;
use moving_parts::previews;
use sim::digest;
use std::fs;
use std::path::{Path, PathBuf};

pub fn root() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR"))
}

/// Adds every file below a folder whose name has this ending.
pub fn files(under: &Path, ending: &str, found: &mut Vec<PathBuf>) {
    for entry in fs::read_dir(under).into_iter().flatten().flatten() {
        let path = entry.path();
        let name = entry.file_name().to_string_lossy().into_owned();
        if path.is_dir() && name != "target" && name != "dist" && name != ".git" {
            files(&path, ending, found);
        } else if name.ends_with(ending) {
            found.push(path);
        }
    }
}

#[test]
fn the_style_sheet_has_the_theme_s_colours() {
    let css = fs::read_to_string(root().join("assets/app.css")).expect("the style sheet");
    let (light, dark) = css.split_once("@media (prefers-color-scheme: dark)").expect("a dark part");
    for (theme, part) in [(Theme::Light, light), (Theme::Dark, dark)] {
        for token in Token::ALL.into_iter().filter(|token| *token != Token::Night) {
            let [r, g, b] = theme.rgb(token);
            let wanted =
                format!("--{}: #{r:02x}{g:02x}{b:02x};", format!("{token:?}").to_lowercase());
            assert!(part.contains(&wanted), "{theme:?}: {wanted} is not in assets/app.css");
        }
    }
}

#[test]
fn no_source_file_is_too_long() {
    let mut all = Vec::new();
    for folder in ["src", "crates", "topics", "tests", "xtask", "fuzz"] {
        files(&root().join(folder), ".rs", &mut all);
    }
    assert!(all.len() > 40);
    for path in all {
        let lines = fs::read_to_string(&path).unwrap_or_default().lines().count();
        assert!(
            lines <= 650,
            "{} has {lines} lines, more than 650: split it by topic",
            path.display()
        );
    }
}

/// Each folder in these is a crate.
const CRATE_FOLDERS: [&str; 4] = ["crates/foundation", "crates/kits", "crates/models", "topics"];

#[test]
fn no_topic_and_no_shared_crate_depends_on_a_topic() {
    let names_in = |folder: &str| -> Vec<String> {
        let entries = fs::read_dir(root().join(folder)).expect("a folder").flatten();
        let crates = entries.filter(|entry| entry.path().join("Cargo.toml").exists());
        crates.map(|entry| entry.file_name().to_string_lossy().into_owned()).collect()
    };
    let topics = names_in("topics");
    assert!(topics.len() > 30);
    // The lock file lists every dependency of a package, in whatever way its manifest declares it.
    let lock = fs::read_to_string(root().join("Cargo.lock")).expect("the lock file");
    for name in CRATE_FOLDERS.into_iter().flat_map(names_in) {
        let heading = format!("name = \"{name}\"");
        let package =
            lock.split("[[package]]").find(|package| package.contains(&heading)).expect(&name);
        for line in package.lines().map(str::trim) {
            let topic = topics.iter().find(|topic| line == format!("\"{topic}\","));
            assert_eq!(topic, None, "{name} depends on a topic: move what both need to crates/");
        }
    }
}

/// The modules that every topic has.
const REQUIRED_MODULES: [&str; 6] =
    ["actions", "listing", "picture", "readouts", "settings", "subjects"];

/// The name of a topic's module, and other names for the same job.
const SYNONYMS: [(&str, &[&str]); 7] = [
    ("actions", &["acts", "offers", "buttons"]),
    ("import", &["own", "own_data", "data", "imports", "paste"]),
    ("model", &["models", "algorithm"]),
    ("picture", &["scene", "draw", "drawing", "diagram", "layout", "pictures"]),
    ("readouts", &["figures", "report", "metrics", "charts", "checks"]),
    ("subjects", &["looks", "describe", "things"]),
    ("world", &["simulation", "sim"]),
];

/// A trait of the contract, and the module in which a topic implements it.
const TRAIT_MODULES: [(&str, &str); 4] = [
    ("Actions", "actions"),
    ("Drawing", "picture"),
    ("Readouts", "readouts"),
    ("Subjects", "subjects"),
];

#[test]
fn every_topic_has_the_same_names_for_its_modules() {
    let folders = fs::read_dir(root().join("topics")).expect("the topics").flatten();
    let sources: Vec<PathBuf> =
        folders.map(|topic| topic.path().join("src")).filter(|src| src.exists()).collect();
    assert!(sources.len() > 30);
    for src in sources {
        let place = src.display();
        let module = |name: &str| {
            let files = [format!("{name}.rs"), format!("{name}/mod.rs")];
            files.iter().find_map(|file| fs::read_to_string(src.join(file)).ok())
        };
        let is_on_kit = module("lib").is_some_and(|text| text.contains("impl Explainer<Settings>"));
        let parameter = if is_on_kit { "<Settings>" } else { "" };
        let implements = |name: &str, what: &str| {
            module(name).is_some_and(|text| text.contains(&format!("impl {what}{parameter} for")))
        };
        for name in REQUIRED_MODULES {
            assert!(module(name).is_some(), "{place} has no module {name}");
        }
        for (name, synonyms) in SYNONYMS {
            for synonym in synonyms {
                assert!(
                    module(synonym).is_none(),
                    "{place}: call the module {synonym} {name}, or put it inside that"
                );
            }
        }
        for (what, name) in TRAIT_MODULES {
            assert!(implements(name, what), "{place}: implement {what} in the module {name}");
        }
        // On a kit, the world is the kit's.
        if !is_on_kit {
            assert!(
                implements("world", "Simulation"),
                "{place}: implement Simulation in the module world"
            );
        }
    }
}

#[test]
fn no_topic_has_unit_tests_that_never_run() {
    for topic in
        fs::read_dir(root().join("topics")).expect("the topics").flatten().map(|entry| entry.path())
    {
        let manifest = fs::read_to_string(topic.join("Cargo.toml")).unwrap_or_default();
        let mut sources = Vec::new();
        files(&topic.join("src"), ".rs", &mut sources);
        let has_unit_tests =
            sources.iter().any(|file| fs::read_to_string(file).unwrap().contains("#[test]"));
        let is_off = manifest.lines().any(|line| line == "test = false");
        assert!(
            !(has_unit_tests && is_off),
            "{}: move the tests of src/ to tests/",
            topic.display()
        );
    }
}

/// Among them are the lints against panics.
#[test]
fn every_crate_of_the_page_has_the_lints_of_the_workspace() {
    let folders = CRATE_FOLDERS
        .into_iter()
        .flat_map(|folder| fs::read_dir(root().join(folder)).expect(folder));
    let crates =
        folders.flatten().map(|entry| entry.path()).filter(|folder| !folder.ends_with("testkit"));
    for manifest in
        crates.chain([root()]).map(|folder| folder.join("Cargo.toml")).filter(|file| file.exists())
    {
        let text = fs::read_to_string(&manifest).expect("a manifest");
        assert!(
            text.contains("[lints]\nworkspace = true"),
            "{} lacks the workspace's lints",
            manifest.display()
        );
    }
}

/// Whether a line multiplies the text size by a number without a name, as in `0.4 * em`.
fn has_bare_length(line: &str) -> bool {
    let words: Vec<_> =
        line.split([' ', '(', ',', ';', '[']).filter(|word| !word.is_empty()).collect();
    let is_em = |word: &str| word.trim_end_matches([')', ']']).rsplit('.').next() == Some("em");
    let is_number = |word: &str| word.contains('.') && word.parse::<f32>().is_ok();
    words.array_windows().any(|&[left, operator, right]| {
        let number_first = is_number(left) && is_em(right);
        let em_first = is_em(left) && is_number(right.trim_end_matches(')'));
        operator == "*" && (number_first || em_first)
    })
}

#[test]
fn lengths_in_pictures_have_names() {
    assert!(
        has_bare_length("area.inset(0.4 * sketch.em)")
            && !has_bare_length("area.inset(GAP * sketch.em)")
    );
    let mut all = Vec::new();
    for folder in ["crates", "topics"] {
        files(&root().join(folder), ".rs", &mut all);
    }
    for path in all {
        let text = fs::read_to_string(&path).unwrap_or_default();
        let bare = text.lines().find(|line| has_bare_length(line));
        assert_eq!(bare, None, "{}: use a gap of `sketch.space`, or a named `Em`", path.display());
    }
}

#[test]
fn stored_pictures_are_up_to_date() {
    let icon = fs::read_to_string(root().join("assets/icon.svg")).expect("the icon");
    for picture in previews::pictures(&icon) {
        // A new topic has no card yet, and uses the site's.
        let Ok(made) = fs::read_to_string(root().join(&picture.digests)) else { continue };
        let line = format!("{} {:016x}", picture.file, digest(&picture.svg));
        assert!(
            made.lines().any(|known| known == line),
            "{} is stale: run cargo xtask pictures",
            picture.file
        );
        let file = fs::read(root().join(&picture.file)).unwrap_or_default();
        assert!(
            file.starts_with(b"\x89PNG"),
            "{} is missing: run cargo xtask pictures",
            picture.file
        );
        assert!(file.len() < 250_000, "{} has {} bytes", picture.file, file.len());
    }
}
