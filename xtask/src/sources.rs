//! Lists the files that the app is made from.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

/// Each file with its modification time and size.
pub type Snapshot = BTreeMap<PathBuf, (Option<SystemTime>, u64)>;

/// The files at or below these paths.
pub fn below(roots: &[&str]) -> Snapshot {
    let mut files = Snapshot::new();
    let mut paths: Vec<PathBuf> = roots.iter().map(PathBuf::from).collect();
    while let Some(path) = paths.pop() {
        // A file may disappear between listing it and reading its metadata.
        let Ok(metadata) = fs::metadata(&path) else { continue };
        if metadata.is_dir() {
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

/// A path with `/` on every system.
pub fn address_of(path: &Path) -> String {
    path.to_string_lossy().replace(std::path::MAIN_SEPARATOR, "/")
}

/// Tests and recorders are no part of the page, and editors keep hidden files and backups beside
/// the one that is open.
fn is_ignored(name: &str) -> bool {
    ["tests", "recorder", "REFERENCE.md"].contains(&name)
        || name.starts_with('.')
        || name.ends_with('~')
}
