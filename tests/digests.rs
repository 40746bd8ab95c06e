//! Compares the digest of each run of `proof::links` with the one in `digests.txt`. A browser test compares the page's
//! digests with the same file, so both agree bit for bit, on every machine. After an intended change of a model or a
//! lesson, run `UPDATE_GOLDEN=1 cargo test --no-default-features digests`.

use moving_parts::explainers::proof;
use std::fs;

#[test]
fn every_run_has_its_recorded_digest() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/digests.txt");
    let found: Vec<String> =
        proof::links().iter().map(|link| format!("{link} {:016x}", proof::digest_of(link))).collect();
    if std::env::var_os("UPDATE_GOLDEN").is_some() {
        fs::write(path, found.join("\n") + "\n").expect("written");
    }
    let recorded = fs::read_to_string(path).expect("the recorded digests");
    let recorded: Vec<&str> = recorded.lines().collect();
    let changed: Vec<&String> = found.iter().filter(|line| !recorded.contains(&line.as_str())).collect();
    assert!(changed.is_empty(), "if these runs are new or changed on purpose, use UPDATE_GOLDEN=1: {changed:#?}");
    assert_eq!(found.len(), recorded.len(), "digests.txt has runs that are gone; use UPDATE_GOLDEN=1");
}
