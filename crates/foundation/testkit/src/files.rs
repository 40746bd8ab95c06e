//! The approved results in a topic's folder.

use explainer::Registration;
use std::collections::BTreeSet;
use std::fs;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

/// Whether the tests write their results in place of the approved ones.
pub fn is_updating() -> bool {
    std::env::var_os("UPDATE_GOLDEN").is_some()
}

/// A path in the topic's folder.
pub fn path(topic: &Registration, name: &str) -> PathBuf {
    explainer::topic_folder(topic.entry.meta.slug).join(name)
}

/// The files and folders in a folder, sorted, without hidden ones such as `.DS_Store`. A missing
/// folder is empty.
pub fn list(folder: impl AsRef<Path>) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    let visible = entries.filter(|entry| !entry.file_name().to_string_lossy().starts_with('.'));
    let mut paths: Vec<_> = visible.map(|entry| entry.path()).collect();
    paths.sort();
    paths
}

/// A file that is missing counts as empty.
pub fn read(topic: &Registration, name: &str) -> String {
    fs::read_to_string(path(topic, name)).unwrap_or_default()
}

/// Says how much it has changed. Leaves a file alone that has this text already, because Cargo
/// would compile everything that includes it again.
pub fn write(topic: &Registration, name: &str, text: &str) {
    let path = path(topic, name);
    let stored = read(topic, name);
    if path.exists() && stored == text {
        return;
    }
    fs::write(&path, text).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    let gone = lines_only_in(&stored, text).count();
    let new = lines_only_in(text, &stored).count();
    // Not `eprintln!`, whose output a test that passes would hide.
    let _ = writeln!(
        io::stderr(),
        "UPDATE_GOLDEN has rewritten {}: {gone} lines gone, {new} new",
        path.display()
    );
}

fn lines_only_in<'a>(one: &'a str, other: &'a str) -> impl Iterator<Item = &'a str> {
    let known: BTreeSet<_> = other.lines().collect();
    one.lines().filter(move |line| !known.contains(line))
}

/// The command that approves the results of one of the topic's tests.
pub fn update_command(topic: &Registration, test: &str) -> String {
    format!("UPDATE_GOLDEN=1 cargo test -p {} {test}", topic.entry.meta.slug)
}

/// Compares a text with the approved one in the file `name`, and shows the lines that differ.
pub fn assert_approved(topic: &Registration, name: &str, text: &str, test: &str) {
    if is_updating() {
        return write(topic, name, text);
    }
    let approved = read(topic, name);
    let only_in = |one: &str, other: &str, sign: char| -> String {
        lines_only_in(one, other).map(|line| format!("{sign} {line}\n")).collect()
    };
    assert!(
        approved == text,
        "{} has changed:\n{}{}If that is right, run: {}",
        path(topic, name).display(),
        only_in(&approved, text, '-'),
        only_in(text, &approved, '+'),
        update_command(topic, test)
    );
}
