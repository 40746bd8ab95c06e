//! Tests that the event log and the picture's note state what happened, even if faults overlap or
//! the state has changed since.

use super::runs;

fn log_of(query: &str) -> String {
    let run = runs::run(&format!("quorum?{query}&t=2"));
    run.events().iter().map(|event| format!("{} {}\n", event.head, event.text)).collect()
}

/// The coordinator has its quorum, but a partition loses its answer to the client.
const LOST_ANSWER: &str = "wl=one&delay=worst&do=0:crash(1);1ms:write(1,x);16.5ms:cut(1)";

#[test]
fn the_log_states_the_cause_that_applied() {
    for (query, true_words, false_words) in [
        (
            "w=3&hints=on&do=1ms:crash(3);2ms:write(1,x);40ms:restart(3)",
            "No acknowledgement came for C in time",
            "is back",
        ),
        (
            "hints=on&suspect=5&do=1ms:crash(3);20ms:write(1,x)",
            "A considers C dead, so A will try",
            "in time",
        ),
        ("do=1ms:crash(3);2ms:cut-link(2,3)", "affects no other link", "still reach"),
        (LOST_ANSWER, "No answer has come from B", "had only"),
        (
            "wl=any&hints=on&timeout=10&delay=worst&do=1ms:write(1,x)",
            "had no acknowledgement, but kept a hint",
            "no replica has",
        ),
        (
            "wl=any&hints=on&suspect=5&do=0:cut(45);0:via(1,4);20ms:write(1,x)",
            "waits for no answer",
            "sends $8",
        ),
        ("do=1ms:read(1,x);3ms:crash(1);3.1ms:restart(1)", "forgotten the read", "enough answers"),
        ("resolve=lamport&do=1ms:skew(1,100)", "changes nothing", "from the future"),
        ("do=0:crash(3);1ms:via(1,3)", "next request to C", "C coordinates"),
        (
            "nodes=4&dcs=2&do=0:crash(1);0:crash(3);1ms:read(1,x);200ms:crash(2);201ms:restart(3);\
             202ms:read(1,x)",
            "Ann tries C instead",
            "tries C in centre 1",
        ),
        ("r=1&digest=on&do=0:slow(1,100);1ms:via(1,5);2ms:read(1,x)", "only digests", "returns"),
    ] {
        let log = log_of(query);
        assert!(log.contains(true_words) && !log.contains(false_words), "{query}:\n{log}");
    }
}

#[test]
fn the_note_does_not_blame_the_replicas_for_a_lost_answer() {
    let words = runs::texts(&format!("quorum?{LOST_ANSWER}&t=2")).join(" ");
    assert!(words.contains("The coordinator is silent"), "{words}");
}

/// A lesson's figure may have no button that writes.
#[test]
fn a_refused_hold_advises_no_other_action() {
    let (_, complaints) = (quorum::ENTRY.open)(&link::parse("#/quorum?do=1ms:hold(2)").0);
    let complaints = format!("{complaints:?}");
    assert!(complaints.contains("before it arrives"), "{complaints}");
}
