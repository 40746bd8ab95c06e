//! An event states the cause that its moment had, also when faults overlap.

use crate::picture::open;

const GROWTH_AND_FAILURE: &str = "span=40&do=3s:grow(orders,2);5s:fail(1)&t=20";
const CRASH_BEFORE_READING: &str = "span=10&session=10&do=2s:hang(1,10800);12s:crash(3)&t=25";
const GROWTH_DURING_RESTART: &str = "assignor=server-range&partitions=3&static=on&span=30\
                                     &do=6741ms:restart(2);10027ms:grow(orders,2)&t=20";

/// The head and the text of the last event whose head has these words.
#[track_caller]
fn event(query: &str, head: &str) -> String {
    let run = open(query);
    let event = run.events().iter().rfind(|event| event.head.contains(head)).expect(head);
    format!("{}: {}", event.head, event.text)
}

#[test]
fn events_state_their_true_causes() {
    let cases = [
        (
            "do=5s:crash(1);10s:start(1)&t=50",
            "is removed",
            "old member id is removed: The coordinator has had no heartbeat for 45 s",
        ),
        ("poll=600&do=1s:slow(1,500);3s:join&t=305", "is removed", "waited for five minutes"),
        ("do=6s:hang(1,70)&span=90&t=76.5", "Ada processes", "no longer the owner"),
        ("do=5s:crash(1)&t=70", "processes records again", "not committed"),
        ("do=2s:fail(2);4s:leave(1)&t=6", "closes", "can neither commit nor leave"),
        ("static=on&session=6&do=2s:hang(1,20);4s:leave(1)&t=30", "closes", "no full member"),
        (
            "static=on&session=6&poll=15&do=9s:slow(1,9);10s:hang(1,25)&t=40",
            "deadline",
            "no member",
        ),
        ("do=2s:hang(1,20);4s:slow(1,5)&t=5", "is slow", "its hang has to end"),
        ("consumers=1&do=2s:restart(1)&t=20", "The rebalance took", "1 of 1 consumer"),
        (GROWTH_AND_FAILURE, "gets 2 partitions", "after a failed send"),
        (GROWTH_AND_FAILURE, "A rebalance begins", "Ada sees that topics have changed"),
        (CRASH_BEFORE_READING, "Generation", "1 member: 6 partitions."),
        (GROWTH_DURING_RESTART, "Group epoch", "Topics have changed"),
    ];
    for (query, head, cause) in cases {
        let said = event(query, head);
        assert!(said.contains(cause), "{query}: {said}");
    }
}

#[test]
fn a_rebalance_moves_the_partitions_of_an_owner_that_never_read_them() {
    let said = event(CRASH_BEFORE_READING, "The rebalance took");
    assert!(said.contains("3 of 6 partitions moved to another consumer. 6 had no"), "{said}");
    assert!(said.contains("the longest pause was 12."), "{said}");
}

#[test]
fn a_rebalance_begins_with_its_epoch_and_not_with_a_static_restart() {
    // The heartbeat at 10.8 s raises the epoch, and the last partition is read again at 15.9 s.
    let said = event(GROWTH_DURING_RESTART, "The rebalance took");
    assert!(said.starts_with("The rebalance took 5."), "{said}");
}

#[test]
fn a_rebalance_counts_the_wait_of_new_partitions() {
    let said = event("span=40&do=3s:grow(orders,2)&t=305", "The rebalance took");
    assert!(said.contains("8 had no consumer for a while; the longest pause was 300.1"), "{said}");
}

#[test]
fn a_rebalance_does_not_count_a_pause_that_ended_before_it() {
    for assignor in ["cooperative-sticky", "server-range"] {
        let query = format!("assignor={assignor}&static=on&do=2s:restart(2);20s:join&t=40");
        let said = event(&query, "The rebalance took");
        assert!(said.contains(". 1 had no consumer"), "{assignor}: {said}");
    }
}

#[test]
fn a_sum_of_pauses_is_in_partition_seconds() {
    let query = "do=2s:deploy;3s:fail(1)&t=90";
    assert!(event(query, "deploy is done").ends_with(" partition-seconds."));
    for readout in open(query).readouts() {
        let is_sum = ["unread", "unread-last", "leaderless"].contains(&readout.key);
        assert_eq!(readout.unit == "partition-seconds", is_sum, "{}", readout.key);
    }
}
