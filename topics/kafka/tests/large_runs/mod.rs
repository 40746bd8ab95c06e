//! Runs in which one entry of a log stands for many records.

mod proof;
mod real_deploy;

use crate::picture::{open, world};
use explainer::{Actions, Readouts, SettingRules, View};
use kafka::World;
use kafka::settings::{Action, Setting};
use sim::SECOND;

/// 200,000 records a second, of which each of 12 consumers could handle 25,000.
const LARGE: &[(&str, &str)] = &[
    ("rate", "200000"),
    ("process", "40us"),
    ("partitions", "48"),
    ("consumers", "12"),
    ("keys", "0"),
    ("batch", "500"),
    ("net", "1"),
    ("span", "40"),
];

fn large(changes: &[(&str, &str)], actions: &[(f64, Action)], until: f64) -> World {
    world(&[LARGE, changes].concat(), actions, until)
}

#[track_caller]
fn assert_near(found: u64, expected: u64, percent: u64) {
    assert!(100 * found.abs_diff(expected) <= percent * expected, "{found}, not {expected}");
}

/// Each record is processed, skipped, set aside or lost, and each log has its own offsets.
#[track_caller]
fn assert_counts_add_up(run: &World, title: &str) {
    let stats = &run.observer.stats;
    let distinct = stats.processed - stats.again;
    let fates = || run.observer.fates.iter();
    let set_aside: u64 = fates().map(|status| u64::from(status.set_aside)).sum();
    let gone = fates().filter(|status| status.lost || status.given_up);
    let gone: u64 = gone.map(|it| u64::from(it.count - it.reached - it.set_aside)).sum();
    assert_eq!(stats.produced, distinct + set_aside + gone + run.unprocessed(), "{title}");

    for partition in &run.cluster().partitions {
        let mut next = partition.base;
        for entry in partition.log.iter() {
            assert_eq!(entry.offset, next, "{title}");
            next = entry.end();
        }
        assert_eq!(partition.end(), next, "{title}");
    }
}

#[test]
fn producers_make_exactly_their_rate_for_the_whole_span() {
    let rates =
        [(7.3, Action::Rate(1_234_567)), (9.3, Action::Rate(0)), (12.0, Action::Rate(70_001))];
    let run = large(&[], &rates, 60.0);
    assert_eq!(run.observer.stats.produced, 1_460_000 + 2 * 1_234_567 + 28 * 70_001);
    assert_eq!(run.observer.stats.processed, run.observer.stats.produced);
    assert!(run.observer.fates.len() < 5_000, "{}", run.observer.fates.len());
}

#[test]
fn the_first_records_at_a_moderate_rate_are_single() {
    let run_until = |until| large(&[("rate", "5000"), ("process", "1")], &[], until);
    assert_eq!(run_until(7.0).entry_size(), None);

    let run = run_until(50.0);
    assert_eq!(run.entry_size(), Some(50));
    assert_near(run.observer.stats.produced, 200_000, 1);
}

#[test]
fn a_crash_leaves_the_lag_and_the_repeats_that_arithmetic_predicts() {
    let settings = [("session", "10"), ("every", "1000"), ("assignor", "cooperative-sticky")];
    let run = large(&settings, &[(5.0, Action::Crash(4))], 60.0);

    // Nobody reads a twelfth of the records during the pause.
    let pause = run.pauses(0, run.now).longest;
    let most_waiting = run.observer.lag.samples.iter().map(|sample| sample.waiting).max().unwrap();
    // C4 last committed half a second before its crash, so those records wait again.
    assert_near(most_waiting, 200_000 / 12 * (pause + SECOND / 2) / SECOND, 15);
    assert!(run.observer.stats.again.abs_diff(200_000 / 12 / 2) <= 4_000);
    assert_counts_add_up(&run, "crash");
}

#[test]
fn a_static_member_catches_up_with_its_spare_capacity() {
    let run = large(&[("static", "on"), ("restart", "8")], &[(2.0, Action::Restart(1))], 60.0);
    // Its 16,667 records a second wait for 8 s, and it then gains 8,333 a second.
    assert_near(run.observer.lag.longest_catch_up, 16 * SECOND, 10);
    assert!(!run.observer.lag.is_catch_up_open());

    let late = large(&[("static", "on"), ("restart", "8")], &[(28.0, Action::Restart(1))], 60.0);
    let catch_up = late.readouts().into_iter().find(|readout| readout.key == "catch-up").unwrap();
    assert!(catch_up.text.starts_with("at least"), "{}", catch_up.text);
}

#[test]
fn a_fault_hits_one_poll_although_an_entry_has_many() {
    let stats_with = |commit, at| {
        let settings = [("commit", commit), ("batch", "50"), ("rate", "400000"), ("session", "6")];
        large(&settings, &[(at, Action::Crash(2))], 20.0).observer.stats
    };
    for at in [3.013, 3.331] {
        let after = stats_with("after", at);
        assert!(after.again <= 50 && after.skipped == 0, "{} {}", after.again, after.skipped);
        let before = stats_with("before", at);
        assert!((1..=50).contains(&before.skipped) && before.again == 0, "{}", before.skipped);
        let transaction = stats_with("transaction", at);
        assert_eq!((transaction.again, transaction.skipped), (0, 0));
    }
}

#[test]
fn a_slow_consumer_still_polls_in_time() {
    // A whole entry would take it 300 s, but a poll takes 1.5 s.
    let run = large(&[("process", "150"), ("batch", "10"), ("poll", "10")], &[], 40.0);
    assert_eq!(run.observer.poll_timeouts, 0);
    assert_near(run.observer.stats.processed, 12 * 40_000 / 150, 3);
}

#[test]
fn commits_limit_the_throughput_as_the_warning_says() {
    for commit in ["after", "before", "transaction"] {
        let run = large(&[("commit", commit), ("batch", "10"), ("net", "5")], &[], 20.0);
        let capacity = run.overload().expect("an overload").capacity;
        assert_near(run.observer.stats.processed, 20 * capacity as u64, 4);
    }
}

#[test]
fn partitions_get_the_shares_of_their_keys() {
    let run = large(&[("keys", "97"), ("even", "on"), ("hot", "40"), ("topics", "2")], &[], 41.0);
    for partition in &run.cluster().partitions {
        // Besides the hot key, each partition has two of 96 keys.
        let others = 4_000_000 * 60 / 100 / 48;
        let expected = if partition.number == 0 { 1_600_000 + others } else { others };
        let allowed = 3 * u64::from(run.entry_size().unwrap());
        assert!(partition.record_count().abs_diff(expected) <= allowed, "{}", partition.number);
    }
}

#[test]
fn added_partitions_get_their_share() {
    let grow = [(5.0, Action::Grow("orders".into(), 48))];
    let run = large(&[("metadata", "1")], &grow, 50.0);
    let added = run.cluster().partitions[48..].iter().map(|added| added.record_count());
    assert_near(added.sum(), 100_000 * 34, 5);
    assert_eq!(run.unprocessed(), 0);
}

#[test]
fn poison_records_are_counted_exactly() {
    for on_failure in ["skip", "topics"] {
        let run = large(&[("bad", "3"), ("fail", on_failure)], &[], 60.0);
        assert_eq!(run.observer.stats.set_aside, 240_000, "{on_failure}");
        assert_eq!(run.observer.stats.processed, 7_760_000, "{on_failure}");
    }
}

#[test]
fn a_pasted_backlog_of_millions_is_worked_off_at_the_spare_capacity() {
    let group = "own-group=g,:range,,Stable!a,a,,,,0~b,b!t,90000000.3000000.0,90000000.3000000.1";
    let mut run = open(&format!("{group}&rate=100000&process=10us&keys=0&net=1&span=90"));
    let value = |run: &dyn explainer::Player, key: &str| {
        run.readouts().into_iter().find(|readout| readout.key == key).unwrap().value.unwrap()
    };
    assert_eq!(value(&*run, "lag"), 6e6);
    run.seek(run.end());
    // Each consumer gets 50,000 records a second. It needs 10.24 ms for a fetch of 1,024, and then
    // waits 2 ms for the next one.
    let capacity = 1_024 * SECOND / 12_240;
    assert_near(value(&*run, "catch-up") as u64, 3_000_000 / (capacity - 50_000), 3);
}

#[test]
fn a_zone_takes_a_third_of_the_machines_and_no_record() {
    let mut run = large(&[("brokers", "6"), ("min-isr", "2")], &[(3.0, Action::FailZone(2))], 4.0);
    let running = |run: &World| {
        (run.cluster().brokers.iter().filter(|broker| broker.up).count(), run.shares().len())
    };
    assert_eq!(running(&run), (4, 8));
    for impossible in [Action::FailZone(2), Action::FailZone(4), Action::RepairZone(1)] {
        assert!(run.clone().act(run.now, &impossible).is_err());
    }

    run.act(20 * SECOND, &Action::RepairZone(2)).unwrap();
    run.act(150 * SECOND, &Action::Rate(0)).unwrap();
    assert_eq!(running(&run), (6, 12));
    assert_eq!((run.observer.stats.lost, run.unprocessed()), (0, 0));
    assert_counts_add_up(&run, "zone");
}

#[test]
fn the_picture_says_when_an_entry_stands_for_many_records() {
    for beside in ["off", "lags"] {
        let mut run = open(&format!("rate=200000&process=40us&span=5&beside={beside}&t=3"));
        let scene = run.scene(&View { parts: run.first_parts(), ..View::sized(880.0, 600.0) });
        let says_so = |shape: &draw::scene::Shape| matches!(shape, draw::scene::Shape::Text { text, .. } if text.contains("2,000 records"));
        assert!(scene.shapes().any(says_so), "{beside}");
    }
}

#[test]
fn the_delay_of_an_overloaded_group_counts_the_wait_within_an_entry() {
    let delay = crate::runs::value_of("kafka?rate=100000&t=50", "delay");
    assert!((24_000.0..26_000.0).contains(&delay), "{delay}");
}

#[test]
fn an_operator_can_raise_the_fetch_limit() {
    let far_away = [("net", "100"), ("process", "1us"), ("partitions", "12"), ("copies", "1")];
    let run = large(&far_away, &[], 20.0);
    // Each partition delivers 1 MiB, or 1,024 records, in a round trip.
    assert_near(run.observer.stats.processed, 12 * 1_024 * 5 * 20, 5);
    let caveats = run.settings().caveats();
    assert!(matches!(caveats[..], [(Setting::PartitionFetchBytes, _)]), "{caveats:?}");

    for remedy in [("partition-fetch", "8000000"), ("size", "128")] {
        let run = large(&[&far_away[..], &[remedy]].concat(), &[], 20.0);
        assert_near(run.observer.stats.processed, 200_000 * 20, 5);
        assert!(run.settings().caveats().is_empty());
    }
}

#[test]
fn a_crash_repeats_no_full_batch_if_the_consumer_keeps_up() {
    for at in [3.013, 3.05, 3.1, 3.331] {
        let run = large(&[("commit", "after"), ("session", "6")], &[(at, Action::Crash(2))], 15.0);
        assert!(run.observer.stats.again <= 1, "{}", run.observer.stats.again);
    }
}
