//! An event states the cause that its moment had, also when faults overlap.

use crate::picture::open;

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
    ];
    for (query, head, cause) in cases {
        let said = event(query, head);
        assert!(said.contains(cause), "{query}: {said}");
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
