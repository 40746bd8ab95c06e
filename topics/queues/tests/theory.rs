//! Checks the message brokers against queueing theory and their manuals. `rabbitmq.rs` has the
//! recorded runs.

use super::runs::{agrees, broken, value_of};

/// Builds a link to a run with one worker that takes a second per message. Only `actions` send
/// messages.
fn link(settings: &str, actions: &str) -> String {
    format!("queues?arrivals=none&service=constant&work=1000&workers=1&{settings}&do={actions}")
}

#[test]
fn waits_are_those_of_mm1_md1_and_mmc() {
    let cases = [
        "workers=1&work=6",
        "workers=1&work=7&service=constant",
        "workers=4&work=28",
        "broker=sqs&workers=2&work=12",
    ];
    for settings in cases {
        let [mean, theory] = ["mean", "theory"]
            .map(|key| value_of(&format!("queues?rate=100&span=400&{settings}"), key));
        assert!((mean / theory - 1.0).abs() < 0.06, "{settings}: {mean}, not {theory}");
    }
    agrees(
        "simulated runs: queueing theory (M/M/1, M/D/1, M/M/c), on the mean latency, within 6%; \
         no real broker was timed",
        cases.len(),
    );
}

#[test]
fn the_latency_at_90_percent_load_is_that_of_theory_over_many_messages() {
    // Long queues come and go slowly at this load. The mean of 3,600 messages has a standard
    // deviation of 30%, and that of the 300,000 messages here one of about 3.5%.
    let latency_ms =
        |seed| value_of(&format!("queues?workers=1&rate=100&work=9&span=600&seed={seed}"), "mean");
    let mean_ms = (1..=5).map(latency_ms).sum::<f64>() / 5.0;

    let theory_ms = 9.0 / (1.0 - 0.9);
    assert!((mean_ms / theory_ms - 1.0).abs() < 0.07, "{mean_ms}, not {theory_ms}");
}

#[test]
fn rabbitmq_redelivers_when_the_connection_closes_and_sqs_after_its_timeout() {
    let latency = |broker| value_of(&link(broker, "0s:burst(1);0.2s:add;0.5s:crash(1)"), "mean");
    assert_eq!(
        (latency("broker=rabbitmq"), latency("broker=sqs&visibility=5")),
        (1_500.0, 6_000.0)
    );
}

#[test]
fn a_restart_keeps_only_persistent_messages_in_a_durable_queue() {
    let lost = |settings| value_of(&link(settings, "0s:burst(5);0.5s:restart-broker"), "lost");
    assert_eq!(["durable=on", "durable=off", "persistent=off"].map(lost), [0.0, 4.0, 4.0]);
}

#[test]
fn a_full_queue_drops_refuses_or_holds_back() {
    // Of five messages, one is being processed and two fit into the queue.
    let counts = |rule| {
        ["good", "lost", "refused"]
            .map(|key| value_of(&link(&format!("limit=2&overflow={rule}"), "0s:burst(5)"), key))
    };
    assert_eq!(
        ["drop-head", "reject-publish", "block"].map(counts),
        [[3.0, 2.0, 0.0], [3.0, 0.0, 2.0], [5.0, 0.0, 0.0]]
    );
}

#[test]
fn each_subscriber_gets_every_message() {
    assert_eq!(value_of(&link("subscribers=2", "0s:add;0s:burst(5)"), "effects"), 10.0);
}

#[test]
fn a_failing_message_is_set_aside_after_its_deliveries() {
    let link = link("broker=sqs&visibility=1&deliveries=3", "0s:fail(1);0s:burst(1)");
    assert_eq!(["redeliveries", "dead", "lost"].map(|key| value_of(&link, key)), [2.0, 1.0, 0.0]);
}

#[test]
fn only_fifo_keeps_order_among_competing_workers() {
    let reordered =
        |broker| value_of(&format!("queues?workers=4&rate=8&broker={broker}"), "reordered") > 0.0;
    assert_eq!(["rabbitmq", "sqs", "sqs-fifo"].map(reordered), [true, true, false]);
}

#[test]
fn a_late_delete_succeeds_in_a_standard_queue_and_fails_in_a_fifo_queue() {
    // The work takes 3 s, so every delete comes after the timeout.
    let settings = "arrivals=none&service=constant&work=3000&visibility=2&users=1&span=30";
    let link = |broker| format!("queues?broker={broker}&{settings}&do=0s:burst(2)");
    assert!(value_of(&link("sqs"), "effects") < 6.0);
    assert_eq!(value_of(&link("sqs"), "good"), 2.0);
    // The first message comes back for ever, and its user's second one stays behind it.
    assert!(value_of(&link("sqs-fifo"), "duplicates") > 10.0);
    assert_eq!(value_of(&link("sqs-fifo"), "good"), 1.0);
}

#[test]
fn a_quorum_queue_without_a_dead_letter_queue_loses_a_failing_message() {
    let link = link("quorum=on", "0s:fail(1);0s:burst(1)");
    assert_eq!(["redeliveries", "lost"].map(|key| value_of(&link, key)), [20.0, 1.0]);
    assert_eq!(broken(&link), ["processed"]);
}

#[test]
fn a_backlog_drains_in_its_size_divided_by_the_spare_capacity() {
    let cases = [(5, 30.0), (6, 15.0)];
    for (workers, seconds) in cases {
        let link = format!(
            "queues?workers={workers}&rate=40&work=100&arrivals=steady&service=constant&span=40&\
             do=1s:burst(300)"
        );
        for key in ["drain", "measured-drain"] {
            let found = value_of(&link, key);
            assert!((found - seconds).abs() < 0.5, "{workers} workers, {key}: {found}");
        }
    }
}

#[test]
fn the_measured_wait_approaches_the_theory() {
    let [measured, theory] = ["measured-wait", "wait"]
        .map(|key| value_of("queues?rate=100&span=400&workers=1&work=6", key));
    assert!((measured / theory - 1.0).abs() < 0.08, "{measured}, not {theory}");
}

#[test]
fn a_dead_letter_that_is_sent_again_succeeds_once_its_worker_is_well() {
    let link = link("deliveries=2", "0s:fail(1);0s:burst(1);1s:restart(1);2s:redrive");
    assert_eq!(["effects", "dead"].map(|key| value_of(&link, key)), [1.0, 0.0]);
}
