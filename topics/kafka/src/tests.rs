//! Tests of whole runs: costs, checks and captions.

use super::*;
use crate::observer::history::Pauses;
use crate::picture::tests::world;
use crate::queries::PartitionView;
use crate::settings::{Action, Setting};
use explainer::Verdict;
use sim::MS;

/// Consumers commit automatically even if no more records arrive, so a group that has read
/// everything has no lag.
#[test]
fn a_group_that_has_read_everything_has_no_lag() {
    for assignor in ["range", "cooperative-sticky", "uniform"] {
        let run = world(&[("assignor", assignor), ("span", "10"), ("process", "20")], &[], 16.0);
        assert_eq!(
            (run.observer.stats.processed, run.system.lag()),
            (run.observer.stats.produced, 0),
            "{assignor}"
        );
        assert!(run.settled() <= 17 * SECOND, "{assignor}: {}", run.settled());
    }
}

/// A member that has exceeded `max.poll.interval` works on, and the rebalance ends without it.
#[test]
fn who_is_out_is_not_waited_for() {
    let slow =
        [("consumers", "2"), ("rate", "1"), ("process", "1000"), ("spread", "0"), ("poll", "8")];
    let run = world(&slow, &[(2.0, Action::Slow(1, 30))], 20.0);
    let over = run.observer.rebalances.iter().filter(|it| it.ended.is_some()).count();
    assert_eq!(over as i32, run.system.group_view().epoch - 1, "one for each generation");
    let first = &run.consumers()[0];
    let second = &run.consumers()[1];
    assert!(first.is_out() && !first.leads && !second.is_out() && second.leads);
    assert!(
        run.observer.rebalances.iter().all(|it| it.moved <= it.least),
        "who left has nothing that could stay"
    );
}

#[test]
fn dead_letters_are_nobody_s() {
    let run = world(&[("bad", "8"), ("fail", "topics"), ("span", "20")], &[], 40.0);
    let dead = run
        .cluster()
        .topics
        .iter()
        .find(|topic| topic.role == Role::DeadLetter)
        .expect("a topic")
        .parts[0];
    assert!(
        run.part(dead).is_some_and(|part| part.end() > 0 && !run.cluster().is_read(part.partition))
    );
    assert_eq!((run.pauses(0, run.now).total, run.system.lag()), (0, 0));
    // A record that is tried again is processed after later records with the same key.
    let order = run.checks().into_iter().find(|check| check.key == "order").expect("a check");
    assert!(matches!(order.verdict, Verdict::Broken(_, why) if why.contains("tries again")));
    let skipped = world(&[("bad", "8"), ("fail", "skip"), ("span", "20")], &[], 40.0);
    assert!(skipped.checks().iter().all(|check| check.verdict == Verdict::Holds));
}

/// Each of three brokers leads two of six partitions; the controller notices a crash after nine
/// seconds.
#[test]
fn a_partition_without_a_leader_is_counted_apart() {
    let at = |until: f64| world(&[], &[(3.0, Action::Fail(2))], until);
    assert_eq!(at(2.0).leaderless(2 * SECOND), 0);
    assert_eq!(at(6.0).leaderless(6 * SECOND), 2 * 3 * SECOND);
    let run = at(30.0);
    assert_eq!((run.leaderless(run.now), run.pauses(0, run.now).total), (2 * 9 * SECOND, 0));
}

#[test]
fn without_members_nothing_changes_hands() {
    let crashes = [(2.0, Action::Crash(1)), (3.0, Action::Crash(2)), (4.0, Action::Crash(3))];
    let run = world(&[], &crashes, 80.0);
    assert_eq!(run.system.group_view().state.name(), "Empty");
    assert!(run.observer.rebalances.iter().all(|it| it.moved == 0 && it.least == 0));
    // A first join is reported only once, though the member sends JoinGroup twice.
    let run = world(&[], &[(2.0, Action::Join)], 12.0);
    assert_eq!(
        run.observer.rebalances.iter().map(|it| &*it.cause).collect::<Vec<_>>(),
        ["C4 joins"]
    );
}

/// Pins two figures that lessons hard-code: an eager join leaves partitions unread for a total of 1
/// s with 6 partitions, and about 32 s with 60.
#[test]
fn what_an_eager_join_costs() {
    let Pauses { total: six, longest } =
        world(&[], &[(2.0, Action::Join)], 9.0).pauses(0, 9 * SECOND);
    assert!(
        (900 * MS..1_100 * MS).contains(&six) && (200 * MS..300 * MS).contains(&longest),
        "{six} {longest}"
    );
    let many = [("partitions", "60"), ("consumers", "6"), ("rate", "60")];
    let sixty = world(&many, &[(2.0, Action::Join)], 12.0).pauses(0, 12 * SECOND).total;
    assert!((31 * SECOND..33 * SECOND).contains(&sixty), "{sixty}");
}

/// The headings and texts of all events.
fn captions(run: &World) -> String {
    run.observer.events.iter().map(|it| format!("{}: {}\n", it.head, it.text)).collect()
}

fn holds(run: &World, key: &str) -> bool {
    run.checks().iter().any(|check| check.key == key && check.verdict == Verdict::Holds)
}

/// KIP-320: consumers rewind if they have read past the end of the new leader's log.
#[test]
fn after_an_unclean_election_new_records_are_read() {
    let settings = [("unclean", "on"), ("rate", "20"), ("process", "20")];
    let falls = [
        (4.0, Action::Fail(1)),
        (15.0, Action::Fail(2)),
        (26.0, Action::Fail(3)),
        (30.0, Action::Repair(1)),
    ];
    for assignor in ["range", "uniform"] {
        for more in [None, Some((34.0, Action::Crash(2))), Some((34.0, Action::Restart(2)))] {
            let settings = [&settings[..], &[("assignor", assignor), ("session", "10")]].concat();
            let acts: Vec<_> = falls.iter().cloned().chain(more).collect();
            let run = world(&settings, &acts, 90.0);
            assert!(
                run.observer.stats.lost > 0 && captions(&run).contains("KIP-320"),
                "{}",
                captions(&run)
            );
            let unread = |record: &&Record| {
                run.observer.fates.get(record.id as usize).is_some_and(|fate| fate.processed == 0)
            };
            let left =
                run.partitions().flat_map(|part| part.partition.log.iter()).filter(unread).count();
            assert_eq!((left, run.system.lag()), (0, 0), "{assignor} {acts:?}");
        }
    }
}

/// KIP-966: the high watermark stalls while fewer than `min.insync.replicas` are in sync,
/// regardless of `acks`.
#[test]
fn too_few_in_sync_are_told_of_with_any_acks() {
    let run = world(&[("acks", "1"), ("min-isr", "3")], &[(5.0, Action::Fail(1))], 25.0);
    assert!(
        run.observer.stats.processed + 50 < run.observer.stats.produced
            && captions(&run).contains("KIP-966"),
        "{}",
        captions(&run)
    );
    assert!(run.settings().matters(Setting::MinInSync));
}

/// A broken connection makes a client refresh its metadata.
#[test]
fn a_dead_broker_brings_news_of_partitions() {
    let run = world(&[], &[(2.0, Action::Grow("orders".into(), 3)), (6.0, Action::Fail(1))], 30.0);
    assert!(
        run.partitions().all(|part| matches!(part.holder(), Holder::Reads(_))),
        "{}",
        captions(&run)
    );
}

#[test]
fn who_begins_to_read_still_has_it_in_hand() {
    let run = world(&[("work", "worker")], &[(5.0, Action::Leave(2))], 90.0);
    assert_eq!(
        (run.observer.stats.processed, run.observer.stats.skipped),
        (run.observer.stats.produced, 0),
        "{}",
        captions(&run)
    );
    assert!(holds(&run, "processed"));
}

/// A closing consumer runs `onPartitionsRevoked` before it leaves the group.
#[test]
fn closing_gives_partitions_up_first() {
    for assignor in ["range", "cooperative-sticky", "uniform"] {
        let run = |until| {
            world(&[("revoke", "4000"), ("assignor", assignor)], &[(2.0, Action::Leave(2))], until)
        };
        let members = |until| run(until).system.group_view().members.len();
        assert_eq!((members(5.5), members(8.0)), (3, 2), "{assignor}");
        assert!(
            run(5.5).partitions().any(|part| part.holder() == Holder::Silent(1)),
            "nobody reads them"
        );
    }
    // A consumer that processes a batch for too long loses its membership, even if it is closing.
    let slow = [(2.0, Action::Slow(2, 20)), (3.0, Action::Leave(2))];
    assert_eq!(world(&[("poll", "10")], &slow, 16.0).system.group_view().members.len(), 2);
}

/// Only a cooperative rebalance has a second round.
#[test]
fn an_eager_group_has_no_second_round() {
    let run = world(&[("delay", "0"), ("begin", "empty")], &[], 20.0);
    assert!(
        captions(&run).contains("changed meanwhile") && !captions(&run).contains("second round"),
        "{}",
        captions(&run)
    );
    let run = world(&[("assignor", "cooperative-sticky")], &[(2.0, Action::Join)], 20.0);
    assert!(captions(&run).contains("second round"), "{}", captions(&run));
}

#[test]
fn static_members_are_told_of_as_they_are() {
    let fixed = [("static", "on"), ("assignor", "uniform")];
    let run = world(&fixed, &[(5.0, Action::Crash(2)), (8.0, Action::Start(2))], 12.0);
    assert!(
        captions(&run).contains("UNRELEASED_INSTANCE_ID")
            && !captions(&run).contains("Another process"),
        "{}",
        captions(&run)
    );
    let run = world(&fixed, &[(2.0, Action::Restart(2))], 4.0);
    assert!(
        captions(&run).contains("epoch −2") && !captions(&run).contains("does not leave the group"),
        "{}",
        captions(&run)
    );
    let slow = [("static", "on"), ("poll", "10")];
    let run = world(&slow, &[(2.0, Action::Slow(2, 30))], 20.0);
    assert!(captions(&run).contains("no LeaveGroup"), "{}", captions(&run));
    assert!(run.partitions().any(|part| part.holder() == Holder::Silent(1)), "they wait for it");
    assert_eq!(run.system.group_view().members.len(), 3);
}

/// `onJoinPrepare` revokes partitions of topics that are no longer subscribed to, also in the
/// cooperative protocol.
#[test]
fn an_unsubscribed_topic_is_given_up_before_joining() {
    let settings =
        [("assignor", "cooperative-sticky"), ("topics", "2"), ("process", "1"), ("rate", "1")];
    let run = world(&settings, &[(2.0, Action::Unsubscribe(1, "payments".into()))], 2.1);
    let reads = |part: &PartitionView| part.holder() == Holder::Reads(0);
    assert!(run.partitions().filter(reads).all(|part| part.tp.topic == 0), "{}", captions(&run));
    assert!(run.partitions().any(|part| reads(&part)), "it keeps the others");
}

#[test]
fn captions_have_a_reason_and_the_right_one() {
    let runs = [
        (world(&[("begin", "empty")], &[], 5.0), "C1 joins. The coordinator waits"),
        (
            world(&[("assignor", "uniform")], &[(2.0, Action::Grow("orders".into(), 3))], 12.0),
            "opics have changed. The",
        ),
        (world(&[("static", "on")], &[(2.0, Action::Join)], 12.0), "C4 joins. The other members"),
        (
            world(&[("partitions", "2")], &[(2.0, Action::Crash(3))], 3.0),
            "nothing stops until its session ends",
        ),
    ];
    for (run, text) in runs {
        assert!(
            captions(&run).contains(text) && !captions(&run).contains(": . "),
            "{text}: {}",
            captions(&run)
        );
    }
}

/// Kafka's client says: `Heartbeat must be set lower than the session timeout`.
#[test]
fn a_session_is_longer_than_a_heartbeat_interval() {
    let caveats = |settings| world(settings, &[], 0.0).settings().caveats().len();
    assert_eq!(caveats(&[]), 0);
    assert_eq!(caveats(&[("session", "10"), ("heartbeat", "10")]), 1);
    assert_eq!(
        caveats(&[("session", "10"), ("heartbeat", "10"), ("assignor", "uniform")]),
        0,
        "the broker’s interval"
    );
    // A broker refuses a session of less than 6 s (`group.min.session.timeout.ms`).
    assert_eq!(caveats(&[("session", "6"), ("heartbeat", "2")]), 0);
    assert_eq!(caveats(&[("session", "5"), ("heartbeat", "2")]), 1);
}

#[test]
fn evenly_spread_keys_are_dealt_out_in_turn() {
    let run = world(&[("even", "on"), ("partitions", "4")], &[], 10.0);
    for part in &run.cluster().partitions {
        let keys = std::collections::BTreeSet::from_iter(part.log.iter().map(|record| record.key));
        assert_eq!(keys.into_iter().collect::<Vec<_>>(), [part.number + 1, part.number + 5]);
    }
}

#[test]
fn a_checkpoint_is_not_charged_for_old_records() {
    let earlier = world(&[("rate", "200"), ("process", "5")], &[], 55.0);
    let mut later = earlier.clone();
    later.advance(earlier.now + SECOND);
    let charged = later.bytes(&earlier);
    let whole = sim::estimated_bytes(&later);
    assert!(charged < whole / 3, "{charged} of {whole} bytes");
}
