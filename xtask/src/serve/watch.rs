//! `serve --watch`: builds again when a source has changed. A changed text compiles nothing.

use std::thread;
use std::time::Duration;

use super::Builder;
use crate::sources::{self, Snapshot};

pub const WATCHED: &[&str] =
    &["src", "crates", "topics", "glossary", "courses", "assets", "index.html", "Cargo.toml"];

pub fn watch(mut seen: Snapshot, builder: &Builder) -> ! {
    loop {
        // Polling a few thousand files costs little and works on every system and file system.
        thread::sleep(Duration::from_millis(300));
        if sources::below(WATCHED) == seen {
            continue;
        }
        // Editors save several files at once: wait until they have finished.
        thread::sleep(Duration::from_millis(100));
        let before = std::mem::replace(&mut seen, sources::below(WATCHED));
        match builder.build(changed_texts(&before, &seen)) {
            Ok(()) => println!("The page reloads"),
            Err(error) => eprintln!("\nerror: {error:#}\nStill serving the previous build"),
        }
    }
}

/// The Markdown files that were added or modified.
fn changed_texts(before: &Snapshot, after: &Snapshot) -> Vec<String> {
    let changed = after.keys().filter(|path| before.get(*path) != after.get(*path));
    changed.map(|path| sources::address_of(path)).filter(|path| path.ends_with(".md")).collect()
}
