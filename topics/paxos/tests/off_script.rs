//! Checks the picture's note in situations that no lesson leads to, but that a user can create.

use super::runs::texts;

/// Asserts that the picture of the link with this query contains a phrase.
#[track_caller]
fn assert_says(query: &str, phrase: &str) {
    let shown = texts(&format!("paxos?{query}")).join(" ").replace('\u{a0}', " ");
    assert!(shown.contains(phrase), "“{phrase}” is not in: {shown}");
}

#[test]
fn ballots_without_a_majority_are_not_called_a_duel() {
    assert_says("do=0:crash(1);0:crash(2);1s:propose(1)", "needs 2 acceptors, but can reach 1");
}

#[test]
fn the_result_of_a_search_stays_visible_while_earlier_messages_arrive() {
    assert_says("do=0:propose(1);0.5s:search&t=4", "No order of arrivals");
}
