//! Recorded answers of real systems, and the count of them that “About this model” shows.
//!
//! A test loads a recording with `truth`, compares the model with it, and ends with `agrees`. That
//! keeps the test's line in the topic's `agreement.txt` true. Under `cargo xtask truth`, it prints
//! the count instead, and says whether the answers were newly recorded or stored.

use crate::{Json, files};
use explainer::Registration;
use serde_json::Value;
use std::cell::Cell;
use std::path::PathBuf;
use std::sync::{Mutex, PoisonError};

const AGREEMENT: &str = "agreement.txt";
/// The files of `tests/truth/` whose cases were counted, with their sizes.
const COUNTED: &str = "tests/counted_files.txt";

/// Which answers a test has read for the count that it states next.
#[derive(Clone, Copy, Default)]
struct Read {
    has_new: bool,
    has_stored: bool,
    is_counted: bool,
}

thread_local! {
    static READ: Cell<Read> = Cell::default();
}

fn note_reading(is_new: bool) {
    let mut read = READ.get();
    if read.is_counted {
        // This recording belongs to the test's next count.
        read = Read::default();
    }
    if is_new {
        read.has_new = true;
    } else {
        read.has_stored = true;
    }
    READ.set(read);
}

/// The word by which `cargo xtask truth` sorts a count.
fn origin_of_count() -> &'static str {
    match READ.replace(Read { is_counted: true, ..READ.get() }) {
        Read { has_new: false, .. } => "stored",
        Read { has_stored: false, .. } => "new",
        _ => "mixed",
    }
}

/// The folder with the answers that `cargo xtask truth` has just recorded.
pub(crate) fn new_recording() -> Option<PathBuf> {
    std::env::var_os("RECORDED_ANSWERS").map(PathBuf::from)
}

/// Reads a JSON file of recorded answers: the new recording if it has that file, or else the
/// topic's `tests/truth/`.
pub fn truth(topic: &Registration, name: &str) -> Value {
    let file = format!("{name}.json");
    let new = new_recording().map(|folder| folder.join(&file)).filter(|path| path.exists());
    note_reading(new.is_some());
    let path = new.unwrap_or_else(|| files::path(topic, "tests/truth").join(&file));
    let text = std::fs::read_to_string(&path)
        .unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    serde_json::from_str(&text).expect(name)
}

pub fn vectors(topic: &Registration, name: &str) -> Vec<Value> {
    let vectors = truth(topic, name).list("vectors").to_vec();
    assert!(!vectors.is_empty(), "{name}");
    vectors
}

/// Ends a test in which the model has agreed on this many cases. `what` names their unit, and after
/// a colon the real system. The topic's `agreement.txt` must say so.
pub fn agrees(topic: &Registration, what: &str, cases: usize) {
    assert!(cases > 0, "no case of “{what}” was compared");
    // Somebody who tries the model on other answers wants to know whether it agrees, whatever their
    // number.
    let are_other_answers =
        !files::is_updating() && stored_files(topic) != files::read(topic, COUNTED);
    if new_recording().is_some() || are_other_answers {
        return println!("[{}] {cases} {what}", origin_of_count());
    }
    // Tests run side by side, and each writes its own line of the file.
    static FILE: Mutex<()> = Mutex::new(());
    let _writing = FILE.lock().unwrap_or_else(PoisonError::into_inner);
    let known = files::read(topic, AGREEMENT);
    let line = format!("{cases} {what}");
    let mut lines: Vec<_> =
        known.lines().filter(|line| subject(line) != what).chain([&*line]).collect();
    lines.sort_by_key(|line| subject(line).to_lowercase());
    files::assert_approved(topic, AGREEMENT, &(lines.join("\n") + "\n"), "");
}

/// The files in one of the topic's folders and below it, sorted.
fn files_in(topic: &Registration, folder: &str) -> Vec<PathBuf> {
    let mut folders = vec![files::path(topic, folder)];
    let mut found = Vec::new();
    while let Some(folder) = folders.pop() {
        for path in files::list(folder) {
            if path.is_dir() { folders.push(path) } else { found.push(path) }
        }
    }
    found.sort();
    found
}

/// The text for `COUNTED`.
fn stored_files(topic: &Registration) -> String {
    let line = |path: PathBuf| {
        let name = path.file_name()?.to_str()?;
        Some(format!("{} {name}\n", path.metadata().ok()?.len()))
    };
    files_in(topic, "tests/truth").into_iter().filter_map(line).collect()
}

pub fn the_recorded_answers_have_been_counted(topic: &Registration) {
    files::assert_approved(topic, COUNTED, &stored_files(topic), "");
}

/// A line of `agreement.txt` without its count.
fn subject(line: &str) -> &str {
    line.split_once(' ').map_or(line, |(_, what)| what)
}

/// A line whose test is gone would go on telling readers of an agreement that nothing checks.
pub fn every_agreement_has_its_test(topic: &Registration) {
    let sources = [files_in(topic, "tests"), files_in(topic, "src")].concat();
    let sources =
        sources.iter().filter(|path| path.extension().is_some_and(|ending| ending == "rs"));
    let code: String =
        sources.map(|path| std::fs::read_to_string(path).expect("readable")).collect();
    // A long string continues on the next line after a backslash.
    let code: String = code.split("\\\n").map(str::trim_start).collect();

    for what in files::read(topic, AGREEMENT).lines().map(subject) {
        assert!(
            code.contains(what),
            "no test has the words “{what}”: delete that line of {AGREEMENT}"
        );
    }
}
