//! Tests of Raft with timers. Scenarios from etcd's interaction tests (github.com/etcd-io/raft,
//! `testdata/`) must end with the same leader and term as in etcd. Further tests cover Raft
//! features that have no recorded results.
//!
//! Each test plays a link. `do=100ms:elect(2)` fires the election timer of server 2 after 100 ms,
//! and `t=` ends the run. `value_of` returns a metric as a number, in which servers count from 1.
//! With the default seed, server 2 wins the first election by itself.

use super::runs::{broken, run, value_of};

/// The leader and term after `ms` milliseconds. Server A leads from the start, and no election
/// timer fires by itself in the first second.
fn leader_and_term(settings: &str, actions: &str, ms: u32) -> [f64; 2] {
    let link =
        format!("raft?timeout=1000&spread=constant&{settings}&do=0s:elect(1);{actions}&t={ms}ms");
    ["leader", "term"].map(|key| value_of(&link, key))
}

/// Follows etcd's `testdata/prevote.txt`.
#[test]
fn only_a_complete_log_passes_the_pre_vote() {
    // Server 3 misses a write and fails its pre-vote. Later, server 2 passes with the whole log.
    let actions = "100ms:cut-link(1,3);101ms:write;130ms:elect(3);200ms:heal;300ms:elect(2)";
    assert_eq!(leader_and_term("pre-vote=on", actions, 290), [1.0, 1.0]);
    assert_eq!(leader_and_term("pre-vote=on", actions, 390), [2.0, 2.0]);
}

/// Follows etcd's `testdata/checkquorum.txt`. The candidate's first election is ignored, but its
/// higher term deposes the leader, which grants its vote in the second election.
#[test]
fn a_candidate_is_ignored_until_the_leader_steps_down() {
    assert_eq!(leader_and_term("check-quorum=on", "100ms:elect(2)", 125), [1.0, 2.0]);
    assert_eq!(
        leader_and_term("check-quorum=on", "100ms:elect(2);200ms:elect(2)", 290),
        [2.0, 3.0]
    );
}

/// Follows etcd's `testdata/prevote_checkquorum.txt`.
#[test]
fn a_live_leader_is_replaced_only_if_a_majority_has_given_up_on_it() {
    let both = "pre-vote=on&check-quorum=on&heartbeat=500";
    assert_eq!(leader_and_term(both, "100ms:elect(2)", 190), [1.0, 1.0]);
    assert_eq!(leader_and_term(both, "100ms:elect(2);200ms:elect(3)", 290), [3.0, 2.0]);
}

#[test]
fn members_change_one_at_a_time() {
    // The first change is not yet committed after 1 ms, but it is after 90 ms.
    assert!(run("raft?do=400ms:add(4)&t=401ms").act("add(5)").is_err());
    assert_eq!(run("raft?do=400ms:add(4)&t=490ms").act("add(5)"), Ok(()));
}

#[test]
fn a_leader_that_removes_itself_is_replaced() {
    let link = "raft?do=400ms:remove(2);1000ms:write";
    assert_ne!(value_of(link, "leader"), 2.0);
    assert_eq!(value_of(link, "committed"), 1.0);
    assert_eq!(broken(link), Vec::<&str>::new());
}

#[test]
fn a_new_server_gets_values_and_members_from_a_snapshot() {
    let link = "raft?snapshot=2&do=300ms:write;400ms:add(4);600ms:hand-over(4);700ms:read";
    assert!(value_of(link, "snapshots") >= 1.0);
    // The new server leads, answers the read with v1, and knows that a majority is 3 of 4.
    assert_eq!(value_of(link, "leader"), 4.0);
    assert_eq!(value_of(link, "got"), 1.0);
    assert_eq!(value_of(link, "majority"), 3.0);
}

#[test]
fn a_lease_ends_before_another_leader_is_elected() {
    // The leader is cut off after 400 ms. Its lease is 135 ms from its last confirmed heartbeat.
    let reads_answered = |read_at_ms| {
        let link = format!("raft?reads=lease&do=400ms:cut(2);{read_at_ms}ms:read-from(2)");
        value_of(&link, "answered")
    };
    assert_eq!(reads_answered(410), 1.0);
    assert_eq!(reads_answered(530), 0.0);
}

#[test]
fn a_link_may_follow_a_message_that_is_sent_during_the_run() {
    let mut player = run("raft?v=1&follow=message-21&do=0.4s:hand-over(1)&t=0.48");
    assert_eq!(player.link().follow.as_deref(), Some("message-21"));
    // The link keeps following the message, even at times when it is not in the network.
    for at in [0, player.end()] {
        player.seek(at);
        let written = link::write(&player.link());
        let reopened = run(written.trim_start_matches("#/"));
        assert_eq!(reopened.link().follow, player.link().follow);
    }
}

#[test]
fn a_commit_waits_for_another_region_only_if_the_majority_needs_it() {
    let commit_ms = |settings: &str, leader: u32| {
        let actions = format!("0s:elect({leader});400ms:write");
        value_of(&format!("raft?servers=5&spread=constant&{settings}&do={actions}"), "took")
    };

    // A round trip takes 20 ms. Of two regions, the first has three of the five servers.
    assert_eq!(commit_ms("regions=1", 1), 20.0);
    assert_eq!(commit_ms("regions=2", 1), 20.0);
    assert_eq!(commit_ms("regions=3&region-delay=0", 1), 20.0);

    // Between regions, each direction takes longer by `region-delay`, which is 30 ms by default.
    assert_eq!(commit_ms("regions=2", 5), 80.0);
    assert_eq!(commit_ms("regions=3", 1), 80.0);
    assert_eq!(commit_ms("regions=3&region-delay=5", 1), 30.0);
}

/// This is the run of the lesson step “What pre-vote does not stop”.
#[test]
fn pre_vote_alone_lets_a_follower_replace_a_healthy_leader() {
    assert_eq!(value_of("raft?pre-vote=on&do=1025ms:elect(3)&t=1085ms", "leader"), 3.0);
}
