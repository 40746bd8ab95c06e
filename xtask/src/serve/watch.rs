//! `serve --watch`: builds again when a source has changed.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::thread;
use std::time::{Duration, SystemTime};

use super::Builder;
use crate::site::{self, Topics};

pub const WATCHED: &[&str] =
    &["src", "crates", "topics", "glossary", "assets", "index.html", "Cargo.toml"];

/// `is_built`: the served files are those of the code that `seen` describes.
pub fn watch(mut seen: Snapshot, mut is_built: bool, builder: &Builder) -> ! {
    loop {
        // Polling a few hundred files costs little and works on every system and file system.
        thread::sleep(Duration::from_millis(300));
        let now = snapshot();
        if now == seen {
            continue;
        }
        // Editors save several files at once: wait until they have finished.
        thread::sleep(Duration::from_millis(100));
        let before = std::mem::replace(&mut seen, snapshot());
        let changed = changed_paths(&before, &seen);
        let lessons: Vec<_> = changed.iter().copied().filter(|path| is_lesson(path)).collect();

        let only_lessons_changed = lessons.len() == changed.len();
        let result = if is_built && only_lessons_changed {
            let topics = lessons.iter().filter_map(|path| path.iter().nth(1)?.to_str()).collect();
            builder.refresh_lessons(&topics)
        } else {
            let built = builder.build(Topics::All);
            is_built = built.is_ok();
            built
        };
        if let Err(error) = result {
            eprintln!("\nerror: {error:#}\nStill serving the previous build");
            continue;
        }
        println!("The page reloads");

        // Running a lesson's steps takes longer than showing it, so that comes last.
        check_lessons(&lessons);
    }
}

const QUESTIONS: &str = "questions.md";

/// The files that were added, removed or modified.
fn changed_paths<'a>(before: &'a Snapshot, after: &'a Snapshot) -> BTreeSet<&'a PathBuf> {
    let paths = before.keys().chain(after.keys());
    paths.filter(|path| before.get(*path) != after.get(*path)).collect()
}

/// Whether this is a topic's lesson, exercise, question or archived file, which need no compiling.
fn is_lesson(path: &Path) -> bool {
    let Some(name) = path.iter().nth(2) else { return false };
    path.starts_with("topics")
        && ["lessons", "archive", "exercises", QUESTIONS].iter().any(|text| name == *text)
}

/// `native` prints the mistakes that it finds.
fn check_lessons(paths: &[&PathBuf]) {
    for lesson in paths.iter().filter(|path| path.is_file()).filter_map(|path| path.to_str()) {
        let command = if lesson.ends_with(QUESTIONS) { "questions" } else { "check" };
        if site::native(Topics::All, &[command, lesson]).is_ok() {
            println!("{lesson} has no mistake");
        }
    }
}

/// Each watched file with its modification time and size.
pub type Snapshot = BTreeMap<PathBuf, (Option<SystemTime>, u64)>;

pub fn snapshot() -> Snapshot {
    let mut files = Snapshot::new();
    let mut paths: Vec<PathBuf> = WATCHED.iter().map(PathBuf::from).collect();
    while let Some(path) = paths.pop() {
        // A file may disappear between listing it and reading its metadata.
        let Ok(metadata) = fs::metadata(&path) else { continue };
        if metadata.is_dir() {
            // Tests are no part of the page, and editors keep hidden files and backups beside the
            // one that is open.
            let is_ignored = |name: &str| {
                name == "tests"
                    || name == "REFERENCE.md"
                    || name.starts_with('.')
                    || name.ends_with('~')
            };
            for entry in fs::read_dir(&path).into_iter().flatten().flatten() {
                if !is_ignored(&entry.file_name().to_string_lossy()) {
                    paths.push(entry.path());
                }
            }
        } else {
            files.insert(path, (metadata.modified().ok(), metadata.len()));
        }
    }
    files
}
