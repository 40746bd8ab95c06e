//! Checks what the page says in situations that no lesson leads to, but that a user can create.

use super::runs::{texts, value_of};

/// Asserts that the picture of the link with this query contains a phrase.
#[track_caller]
fn assert_says(query: &str, phrase: &str) {
    let shown = texts(&format!("raft?{query}")).join(" ").replace('\u{a0}', " ");
    assert!(shown.contains(phrase), "“{phrase}” is not in: {shown}");
}

#[test]
fn the_note_names_a_fault_without_consequences() {
    assert_says("do=10ms:elect(1);400ms:crash(2)&t=440ms", "Server B crashes.");
}

#[test]
fn the_time_without_a_leader_includes_a_gap_that_never_ends() {
    // "gap" is the time until the first election. The last 600 ms have no leader either.
    let link = "raft?servers=2&spread=constant&do=10ms:elect(1);400ms:crash(1)&t=1s";
    assert_eq!(value_of(link, "leaderless"), value_of(link, "gap") + 600.0);
}

#[test]
fn the_note_names_a_lost_commit() {
    // Two of the three servers lose their disks, and one of them becomes the leader.
    assert_says("do=0.9s:wipe(1);1s:wipe(2)&t=1.195", "lacks the old entry 1, which was committed");
}
