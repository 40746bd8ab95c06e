//! Tests of whole runs: their costs, their checks, and the captions of their events.
//!
//! `world(settings, actions, until)` simulates a run for `until` seconds. Its settings are spelled
//! as in a link, and its actions have their times in seconds. By default, three consumers read six
//! partitions on three brokers. A *pause* is a time in which a partition has no reader.

use crate::picture::world;
use explainer::Verdict;
use explainer::*;
use kafka::observer::history::Pauses;
use kafka::queries::PartitionView;
use kafka::settings::{Action, Setting};
use kafka::system::coordinator::GroupState;
use kafka::*;
use sim::MS;
use sim::SECOND;
use std::collections::BTreeSet;

/// An assignor for each rebalance protocol: eager, cooperative and KIP-848.
const ONE_ASSIGNOR_PER_PROTOCOL: [&str; 3] = ["range", "cooperative-sticky", "uniform"];
const C1: ConsumerId = ConsumerId(0);
const C2: ConsumerId = ConsumerId(1);

/// The headings and texts of all events.
fn captions(run: &World) -> String {
    run.observer.events.iter().map(|event| format!("{}: {}\n", event.head, event.text)).collect()
}

#[track_caller]
fn assert_says(run: &World, text: &str) {
    assert!(captions(run).contains(text), "“{text}” is missing from:\n{}", captions(run));
}

#[track_caller]
fn assert_never_says(run: &World, text: &str) {
    assert!(!captions(run).contains(text), "“{text}” is in:\n{}", captions(run));
}

/// The verdict of the check with this key.
fn verdict(run: &World, key: &str) -> Verdict {
    run.checks().into_iter().find(|check| check.key == key).expect("a check").verdict
}

fn member_count(run: &World) -> usize {
    run.system.group_view().members.len()
}

/// Whether the group counts on a consumer for a partition that it does not read.
fn is_silent_owner(run: &World, consumer: ConsumerId) -> bool {
    run.partitions().any(|partition| partition.holder() == Holder::Silent(consumer))
}

/// Consumers commit automatically even if no more records arrive.
#[test]
fn a_group_that_has_read_everything_has_no_lag() {
    for assignor in ONE_ASSIGNOR_PER_PROTOCOL {
        // The producers stop at 10 s, and a commit is due every 5 s.
        let run = world(&[("assignor", assignor), ("span", "10"), ("process", "20")], &[], 16.0);
        assert_eq!(run.observer.stats.processed, run.observer.stats.produced, "{assignor}");
        assert_eq!(run.system.lag(), 0, "{assignor}");
        assert!(run.settled() <= 17 * SECOND, "{assignor}: {}", run.settled());
    }
}

#[test]
fn a_rebalance_ends_without_a_consumer_that_has_exceeded_its_poll_interval() {
    // C1 needs 30 s for a record, but has to poll every 8 s.
    let settings =
        [("consumers", "2"), ("rate", "1"), ("process", "1000"), ("spread", "0"), ("poll", "8")];
    let run = world(&settings, &[(2.0, Action::Slow(1, 30))], 20.0);

    let rebalances = &run.observer.rebalances;
    let finished = rebalances.iter().filter(|rebalance| rebalance.ended.is_some()).count();
    assert_eq!(finished as i32, run.system.group_view().epoch - 1, "one for each generation");

    let slow = &run.consumers()[C1.index()];
    let other = &run.consumers()[C2.index()];
    assert!(slow.works_without_membership() && !slow.leads);
    assert!(!other.works_without_membership() && other.leads);
    assert!(
        rebalances.iter().all(|rebalance| rebalance.moved <= rebalance.least),
        "the partitions of a member that has left have to move"
    );
}

#[test]
fn dead_letters_count_neither_as_lag_nor_as_pauses() {
    let run = world(&[("bad", "8"), ("fail", "topics"), ("span", "20")], &[], 40.0);

    let topic = run.cluster().topics.iter().find(|topic| topic.role == Role::DeadLetter);
    let dead_letters = run.cluster().partition(topic.expect("a topic").partitions[0]);
    assert!(dead_letters.end() > 0);
    assert!(!run.cluster().is_read(dead_letters));
    assert_eq!(run.pauses(0, run.now).total, 0);
    assert_eq!(run.system.lag(), 0);
}

#[test]
fn a_retry_topic_breaks_the_order_of_a_key_and_skipping_does_not() {
    // A record that is tried again is processed after later records with the same key.
    let retried = world(&[("bad", "8"), ("fail", "topics"), ("span", "20")], &[], 40.0);
    let order = verdict(&retried, "order");
    assert!(matches!(order, Verdict::Broken(_, why) if why.contains("tries again")));

    let skipped = world(&[("bad", "8"), ("fail", "skip"), ("span", "20")], &[], 40.0);
    assert!(skipped.checks().iter().all(|check| check.verdict == Verdict::Holds));
}

#[test]
fn time_without_a_leader_is_counted_apart_from_pauses() {
    // The broker leads two partitions. The controller notices its crash after nine seconds.
    let run_until = |until: f64| world(&[], &[(3.0, Action::Fail(2))], until);
    assert_eq!(run_until(2.0).leaderless(2 * SECOND), 0);
    assert_eq!(run_until(6.0).leaderless(6 * SECOND), 2 * 3 * SECOND);

    let run = run_until(30.0);
    assert_eq!(run.leaderless(run.now), 2 * 9 * SECOND);
    assert_eq!(run.pauses(0, run.now).total, 0);
}

#[test]
fn no_partition_moves_when_all_members_crash() {
    let crashes = [(2.0, Action::Crash(1)), (3.0, Action::Crash(2)), (4.0, Action::Crash(3))];
    let run = world(&[], &crashes, 80.0);

    assert_eq!(run.system.group_view().state, GroupState::Empty);
    for rebalance in run.observer.rebalances.iter() {
        assert_eq!((rebalance.moved, rebalance.least), (0, 0));
    }
}

#[test]
fn a_first_join_is_one_rebalance_although_it_takes_two_requests() {
    let run = world(&[], &[(2.0, Action::Join)], 12.0);
    let causes: Vec<&str> =
        run.observer.rebalances.iter().map(|rebalance| &*rebalance.cause).collect();
    assert_eq!(causes, ["C4 joins"]);
}

/// Lessons quote these two figures.
#[test]
fn an_eager_join_pauses_6_partitions_for_1_s_in_total_and_60_for_32_s() {
    let join = [(2.0, Action::Join)];
    let Pauses { total, longest } = world(&[], &join, 9.0).pauses(0, 9 * SECOND);
    assert!((900 * MS..1_100 * MS).contains(&total), "{total}");
    assert!((200 * MS..300 * MS).contains(&longest), "{longest}");

    let large = [("partitions", "60"), ("consumers", "6"), ("rate", "60")];
    let Pauses { total, .. } = world(&large, &join, 12.0).pauses(0, 12 * SECOND);
    assert!((31 * SECOND..33 * SECOND).contains(&total), "{total}");
}

/// KIP-320: consumers rewind if they have read past the end of the new leader's log.
#[test]
fn after_an_unclean_election_new_records_are_read() {
    // The brokers crash one by one, and the one with the shortest logs comes back.
    let broker_faults = [
        (4.0, Action::Fail(1)),
        (15.0, Action::Fail(2)),
        (26.0, Action::Fail(3)),
        (30.0, Action::Repair(1)),
    ];
    for assignor in ["range", "uniform"] {
        let settings = [
            ("unclean", "on"),
            ("rate", "20"),
            ("process", "20"),
            ("assignor", assignor),
            ("session", "10"),
        ];
        for consumer_fault in
            [None, Some((34.0, Action::Crash(2))), Some((34.0, Action::Restart(2)))]
        {
            let actions: Vec<_> = broker_faults.iter().cloned().chain(consumer_fault).collect();
            let run = world(&settings, &actions, 90.0);
            assert!(run.observer.stats.lost > 0);
            assert_says(&run, "KIP-320");

            let is_unprocessed = |record: &&Record| {
                let status = run.observer.fates.get(record.id as usize);
                status.is_some_and(|status| status.processed == 0)
            };
            let records =
                run.cluster().partitions.iter().flat_map(|partition| partition.log.iter());
            assert_eq!(records.filter(is_unprocessed).count(), 0, "{assignor} {actions:?}");
            assert_eq!(run.system.lag(), 0, "{assignor} {actions:?}");
        }
    }
}

/// KIP-966: the high watermark stalls while fewer than `min.insync.replicas` are in sync.
#[test]
fn too_few_replicas_in_sync_stop_the_consumers_even_with_acks_1() {
    let run = world(&[("acks", "1"), ("min-isr", "3")], &[(5.0, Action::Fail(1))], 25.0);
    assert!(run.observer.stats.processed + 50 < run.observer.stats.produced);
    assert_says(&run, "KIP-966");
    assert!(run.settings().matters(Setting::MinInSync));
}

/// A broken connection makes a client refresh its metadata long before that is due.
#[test]
fn a_broker_crash_makes_consumers_discover_new_partitions() {
    let run = world(&[], &[(2.0, Action::Grow("orders".into(), 3)), (6.0, Action::Fail(1))], 30.0);
    let are_all_read = run.partitions().all(|partition| partition.holder().reader().is_some());
    assert!(are_all_read, "{}", captions(&run));
}

#[test]
fn no_record_is_skipped_when_a_consumer_with_a_worker_thread_leaves() {
    let run = world(&[("work", "worker")], &[(5.0, Action::Leave(2))], 90.0);
    let stats = &run.observer.stats;
    assert_eq!(stats.processed, stats.produced, "{}", captions(&run));
    assert_eq!(stats.skipped, 0, "{}", captions(&run));
    assert!(verdict(&run, "processed") == Verdict::Holds);
}

#[test]
fn a_closing_consumer_stays_a_member_until_its_revocation_callback_returns() {
    for assignor in ONE_ASSIGNOR_PER_PROTOCOL {
        // C2 closes at 2 s, and spends 4 s in `onPartitionsRevoked`.
        let settings = [("revoke", "4000"), ("assignor", assignor)];
        let run_until = |until| world(&settings, &[(2.0, Action::Leave(2))], until);

        let during_callback = run_until(5.5);
        assert_eq!(member_count(&during_callback), 3, "{assignor}");
        assert!(is_silent_owner(&during_callback, C2), "{assignor}");
        assert_eq!(member_count(&run_until(8.0)), 2, "{assignor}");
    }
}

#[test]
fn a_closing_consumer_is_still_subject_to_the_poll_interval() {
    let actions = [(2.0, Action::Slow(2, 20)), (3.0, Action::Leave(2))];
    assert_eq!(member_count(&world(&[("poll", "10")], &actions, 16.0)), 2);
}

#[test]
fn only_a_cooperative_rebalance_is_said_to_have_a_second_round() {
    // Without an initial delay, members arrive in the middle of an eager rebalance.
    let eager = world(&[("delay", "0"), ("begin", "empty")], &[], 20.0);
    assert_says(&eager, "changed meanwhile");
    assert_never_says(&eager, "second round");

    let cooperative = world(&[("assignor", "cooperative-sticky")], &[(2.0, Action::Join)], 20.0);
    assert_says(&cooperative, "second round");
}

#[test]
fn captions_explain_how_a_static_member_of_kip_848_comes_back() {
    let settings = [("static", "on"), ("assignor", "uniform")];

    // After a crash, the old process still holds the instance id.
    let crashed = world(&settings, &[(5.0, Action::Crash(2)), (8.0, Action::Start(2))], 12.0);
    assert_says(&crashed, "UNRELEASED_INSTANCE_ID");
    assert_never_says(&crashed, "Another process");

    // In an orderly restart, it releases that id.
    let restarted = world(&settings, &[(2.0, Action::Restart(2))], 4.0);
    assert_says(&restarted, "epoch −2");
    assert_never_says(&restarted, "does not leave the group");
}

#[test]
fn a_static_member_that_exceeds_its_poll_interval_stays_in_the_group() {
    let run = world(&[("static", "on"), ("poll", "10")], &[(2.0, Action::Slow(2, 30))], 20.0);
    assert_says(&run, "no LeaveGroup");
    assert!(is_silent_owner(&run, C2), "its partitions wait for it");
    assert_eq!(member_count(&run), 3);
}

/// Kafka's `onJoinPrepare` revokes partitions of topics that are no longer subscribed to, also in
/// the cooperative protocol.
#[test]
fn an_unsubscribed_topic_is_given_up_before_joining() {
    let settings =
        [("assignor", "cooperative-sticky"), ("topics", "2"), ("process", "1"), ("rate", "1")];
    let run = world(&settings, &[(2.0, Action::Unsubscribe(1, "payments".into()))], 2.1);

    // C1 keeps its partitions of the first topic, and only those.
    let is_read_by_c1 = |partition: &PartitionView| partition.holder() == Holder::Reads(C1);
    let kept: Vec<PartitionView> = run.partitions().filter(is_read_by_c1).collect();
    assert!(!kept.is_empty());
    assert!(kept.iter().all(|partition| partition.tp.topic == 0), "{}", captions(&run));
}

#[test]
fn captions_give_the_cause_of_a_rebalance() {
    let grow = [(2.0, Action::Grow("orders".into(), 3))];
    let cases = [
        (world(&[("begin", "empty")], &[], 5.0), "C1 joins. The coordinator waits"),
        (world(&[("assignor", "uniform")], &grow, 12.0), "opics have changed. The"),
        (world(&[("static", "on")], &[(2.0, Action::Join)], 12.0), "C4 joins. Other members"),
        (
            world(&[("partitions", "2")], &[(2.0, Action::Crash(3))], 3.0),
            "stays a member until its session of 45 s ends",
        ),
    ];
    for (run, text) in cases {
        assert_says(&run, text);
        // This is how an empty cause would look.
        assert_never_says(&run, ": . ");
    }
}

#[test]
fn timeouts_that_kafka_refuses_get_a_warning() {
    let warnings = |settings| world(settings, &[], 0.0).settings().caveats().len();
    assert_eq!(warnings(&[]), 0);

    // Kafka's client wants a heartbeat interval below the session timeout. With KIP-848, the
    // broker's interval counts instead.
    assert_eq!(warnings(&[("session", "10"), ("heartbeat", "10")]), 1);
    assert_eq!(warnings(&[("session", "10"), ("heartbeat", "10"), ("assignor", "uniform")]), 0);

    // A broker refuses a session of less than 6 s (`group.min.session.timeout.ms`).
    assert_eq!(warnings(&[("session", "6"), ("heartbeat", "2")]), 0);
    assert_eq!(warnings(&[("session", "5"), ("heartbeat", "2")]), 1);
}

#[test]
fn evenly_spread_keys_are_dealt_out_in_turn() {
    // There are eight keys, so partition 0 gets k1 and k5, partition 1 gets k2 and k6, and so on.
    let run = world(&[("even", "on"), ("partitions", "4")], &[], 10.0);
    for partition in &run.cluster().partitions {
        let keys: BTreeSet<KeyId> = partition.log.iter().map(|record| record.key).collect();
        assert_eq!(keys, BTreeSet::from([partition.number + 1, partition.number + 5]));
    }
}

#[test]
fn the_size_of_a_checkpoint_leaves_out_the_records_that_it_shares() {
    let earlier = world(&[("rate", "200"), ("process", "5")], &[], 55.0);
    let mut later = earlier.clone();
    later.advance(earlier.now + SECOND);

    let additional = later.bytes(&earlier);
    let whole = sim::estimated_bytes(&later);
    assert!(additional < whole / 3, "{additional} of {whole} bytes");
}
