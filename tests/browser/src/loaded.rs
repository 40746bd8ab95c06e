//! Which topics each test has loaded in its last run. After a change to one topic, `--topics`
//! leaves out the tests that never see it. A test of which this is not known runs.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use moving_parts::explainers::REGISTRY;

use crate::tests::Test;

pub type Topics = BTreeSet<&'static str>;

const FOLDER: &str = "target/browser-topics";

/// The topics that a file of the site may belong to. A name such as `capacity` also counts for
/// `cap`, which only runs a test too often.
pub fn topics_of(path: &str) -> impl Iterator<Item = &'static str> {
    let path = path.replace('_', "-");
    // The text files beside the pages, such as the index of the search, have words of every topic.
    let is_of_all = path.ends_with(".txt") && !path.contains('/');
    REGISTRY
        .iter()
        .map(|entry| entry.meta.slug)
        .filter(move |slug| is_of_all || path.contains(slug))
}

/// Whether topics have their own modules. The quick build has one for all, so its requests do not
/// show what a test uses.
pub fn is_split(site: &Path) -> bool {
    let files = fs::read_dir(site).into_iter().flatten().flatten();
    files.filter(|file| file.path().extension().is_some_and(|ending| ending == "wasm")).count() > 1
}

fn record_of(test: &Test) -> PathBuf {
    Path::new(FOLDER).join(test.name.replace("::", "-"))
}

/// A test that has failed may have stopped early, so it counts as having loaded nothing.
pub fn record(test: &Test, topics: Option<Topics>) -> Result<()> {
    let text = topics.unwrap_or_default().into_iter().collect::<Vec<_>>().join("\n");
    fs::create_dir_all(FOLDER)?;
    fs::write(record_of(test), text).with_context(|| format!("could not write to {FOLDER}"))
}

/// Whether a test may load one of the changed topics. A record counts only if it is newer than the
/// test's source file.
pub fn may_see(test: &Test, changed: &[String]) -> bool {
    let modified = |file: &Path| fs::metadata(file).and_then(|file| file.modified()).ok();
    let record = record_of(test);
    let is_current = modified(&record)
        .zip(modified(Path::new(test.source)))
        .is_some_and(|(run, source)| run > source);
    !is_current || has_one_of(&fs::read_to_string(record).unwrap_or_default(), changed)
}

/// An empty record says nothing: the test may have opened the site from a disk, or from a server of
/// its own.
fn has_one_of(record: &str, changed: &[String]) -> bool {
    record.is_empty() || record.lines().any(|topic| changed.iter().any(|slug| slug == topic))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_topic_is_known_by_its_module_its_page_and_its_stills() {
        for path in ["hash_ring-4a13cac7.wasm", "hash-ring.html", "stills/hash-ring/1.svg"] {
            assert_eq!(topics_of(path).collect::<Vec<_>>(), ["hash-ring"], "{path}");
        }
        assert_eq!(topics_of("courses-fc8fa277.txt").count(), REGISTRY.len());
    }

    #[test]
    fn a_test_is_left_out_only_if_it_is_known_to_load_other_topics() {
        let changed = ["raft".to_string()];
        assert_eq!(
            ["kafka\nraft", "", "kafka"].map(|record| has_one_of(record, &changed)),
            [true, true, false]
        );
    }
}
