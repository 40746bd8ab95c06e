//! Checks that the picture stays truthful when the user acts beyond the opening scenario. A run is
//! given as a link: `do=1s:crash(4)&t=3` crashes node 4 after a second, and stops at 3 s.

use super::runs::{texts, value_of};

#[track_caller]
fn assert_says(query: &str, words: &str) {
    let all = texts(&format!("gossip?{query}")).join(" ").replace('\u{a0}', " ");
    assert!(all.contains(words), "“{words}” is not in: {all}");
}

#[test]
fn a_rumour_does_not_erase_the_time_to_detect_a_crash() {
    let crash = "gossip?nodes=7&seed=2&do=0s:crash(4)";
    assert_eq!(
        value_of(&format!("{crash};2.6s:rumour(1)"), "undetected"),
        value_of(crash, "declared")
    );
}

#[test]
fn a_running_node_is_not_called_gone() {
    assert_says("nodes=7&method=monitor&do=0s:crash(1);1s:slow(3,10)&t=3", "notice a failure");
}

#[test]
fn the_note_names_an_overload() {
    assert_says("nodes=7&do=1s:jitter(3,1000)&t=1.1", "Node C delays its messages");
}

#[test]
fn the_note_says_why_news_has_stalled() {
    assert_says("nodes=7&do=1s:cut(123);2s:join", "cannot cross the partition");
}
