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

/// The text and the label of a readout at the end of a run; empty if the run has no such readout.
fn readout_of(query: &str, key: &str) -> String {
    let readouts = runs::run(&format!("quorum?{query}&t=20")).readouts();
    let readout = readouts.iter().find(|readout| readout.key == key);
    readout.map(|readout| format!("{} {}", readout.text, readout.label)).unwrap_or_default()
}

/// ANY acknowledges this write at its timeout, while its only message is on its way to B.
const SLOW_WRITE: &str = "wl=any&rl=one&seed=3&do=1ms:slow(2,10);1ms:cut(2);10ms:write(2,x)";

/// Only A stores this write, and then loses its disk. The coordinator, E, hears nothing of B and C.
const WIPED_WRITE: &str = "w=1&hints=on&delay=worst&do=0:crash(2);0:crash(3);0:via(1,5);\
                           1ms:write(1,x);30ms:wipe(1)";

#[test]
fn a_write_is_lost_only_when_it_can_no_longer_reach_a_disk() {
    for (query, lost) in [
        (SLOW_WRITE.to_string(), "0"),
        (format!("{SLOW_WRITE};113ms:crash(2)"), "1"),
        ("w=1&delay=worst&do=1ms:write(1,x);30ms:wipe(1)".to_string(), "0"),
        ("w=1&delay=worst&do=1ms:write(1,x);30ms:wipe(1);40ms:cut(1)".to_string(), "1"),
        (WIPED_WRITE.to_string(), "0"),
        (format!("{WIPED_WRITE};90ms:crash(5)"), "1"),
    ] {
        assert_eq!(readout_of(&query, "lost-total").trim(), lost, "{query}:\n{}", log_of(&query));
    }
}

#[test]
fn a_write_at_any_is_not_said_to_be_acknowledged_by_nobody() {
    let run = runs::run(&format!("quorum?{SLOW_WRITE};3s:slow(2,1);3100ms:read(2,x)&t=4"));
    let checks = format!("{:?}", run.checks());
    assert!(checks.contains("to its client before any replica had confirmed it"), "{checks}");
}

#[test]
fn a_full_log_says_nothing_about_the_load() {
    let log = log_of("load=500&clients=2&span=500&do=0:crash(2);0:crash(3)");
    assert!(log.contains("The list leaves out") && !log.contains("load goes on"), "{log}");
}

#[test]
fn a_summary_of_one_operation_is_in_the_singular() {
    let log = log_of("load=1&clients=1&span=400&do=1ms:read(1,x)");
    assert!(log.contains("1 operation done so far. Of these, 1 succeeded."), "{log}");
}

#[test]
fn a_few_failures_are_not_rounded_away() {
    let query = "load=500&clients=8&span=1000&do=0:cut(1);3ms:heal";
    let available = readout_of(query, "available");
    assert!(available.ends_with("that is over 99.9%"), "{available}");
}

#[test]
fn the_bytes_of_messages_are_stated_per_operation() {
    let messages = readout_of("do=1ms:write(1,x);200ms:write(1,x)", "messages");
    assert!(messages.contains("with 2,304 bytes per operation"), "{messages}");
}

/// A lesson's figure may have no button that writes.
#[test]
fn a_refused_hold_advises_no_other_action() {
    let (_, complaints) = (quorum::ENTRY.open)(&link::parse("#/quorum?do=1ms:hold(2)").0);
    let complaints = format!("{complaints:?}");
    assert!(complaints.contains("before it arrives"), "{complaints}");
}
