//! Tests deletes: tombstones, their grace period, and the repairs and hints that must come within
//! it.
//!
//! A delete stores a tombstone, which is purged after `grace` days. A replica that has missed it by
//! then brings the old value (the price $8) back. `schedule` is the days between repairs, and
//! `wait(30)` lets 30 days pass. `run` takes the settings, the actions with their times in ms, and
//! the time at which to stop. `answer(&world, 3)` is the result of the third operation.

use super::quorum_cases::{answer, broken, disks, hints, op, run};
use crate::picture::{open, words};
use explainer::{Actions, Readouts, Simulation, Verdict, View};
use quorum::World;
use quorum::settings::Action;
use sim::MS;

/// C misses the delete on day 0, and is back at once. Then a month passes, and Ben reads.
const MISSED: &[(u64, &str)] = &[
    (0, "write(1,x)"),
    (50, "crash(3)"),
    (60, "delete(1,x)"),
    (110, "restart(3)"),
    (111, "wait(30)"),
    (900, "read(2,x)"),
];

fn readout(world: &World, key: &str) -> Option<f64> {
    world.readouts().iter().find(|readout| readout.key == key).expect(key).value
}

fn all_checks_hold(world: &World) -> bool {
    world.checks().iter().all(|check| check.verdict == Verdict::Holds)
}

#[test]
fn a_deleted_price_returns_exactly_if_the_repair_is_not_within_the_grace_period() {
    for resolve in ["lww", "lamport", "vector"] {
        for (grace, schedule) in
            [1, 5, 10, 20].into_iter().flat_map(|grace| (1..=21).map(move |days| (grace, days)))
        {
            let settings =
                format!("deletes=on&resolve={resolve}&grace={grace}&schedule={schedule}");
            let world = run(&settings, MISSED, 1_100);
            let (left, replicas) = if schedule < grace { ("nothing", 0.0) } else { ("$8", 3.0) };
            assert_eq!(disks(&world)[..3], [left; 3], "{settings}");
            assert_eq!(
                (answer(&world, 3), readout(&world, "resurrected")),
                (left.into(), Some(replicas))
            );
            assert_eq!(broken(&world, "stays-deleted"), schedule >= grace, "{settings}");
            assert_eq!(all_checks_hold(&world), schedule < grace, "{settings}");
        }
    }
}

#[test]
fn a_tombstone_beats_the_old_price_and_a_later_write_beats_the_tombstone() {
    let actions =
        [&MISSED[..4], &[(120, "read(2,x)"), (200, "write(1,x)"), (300, "read(2,x)")]].concat();
    let world = run("deletes=on&r=3", &actions[..5], 190);
    assert_eq!(disks(&world)[..3], ["a tombstone", "a tombstone", "$8"]);
    assert_eq!(readout(&world, "answer"), Some(0.0));

    let world = run("deletes=on&r=3&schedule=7", &actions, 400);
    assert!(answer(&world, 5) == "$10" && all_checks_hold(&world));
}

#[test]
fn after_the_purge_read_repair_spreads_the_deleted_price_too() {
    let world = run("deletes=on&r=3&repair=blocking", MISSED, 1_100);
    assert_eq!(disks(&world)[..3], ["$8"; 3]);
}

#[test]
fn a_hint_saves_a_delete_only_after_a_short_outage() {
    for timeout in [100, 2_000] {
        let settings = format!("deletes=on&hints=on&timeout={timeout}");

        // How many replicas have the deleted value in the end, after a write, C's crash and
        // `actions`.
        let old_prices = |actions: &[(u64, &str)]| {
            let world =
                run(&settings, &[&MISSED[..2], actions, &[(900, "wait(12)")]].concat(), 5_000);
            assert_eq!(hints(&world), 0);
            readout(&world, "resurrected")
        };
        assert_eq!(old_prices(&[(100, "delete(1,x)"), (150, "restart(3)")]), Some(0.0));
        assert_eq!(
            old_prices(&[(100, "delete(1,x)"), (150, "wait(9)"), (800, "restart(3)")]),
            Some(0.0)
        );
        // The hint has expired with the tombstone.
        assert_eq!(
            old_prices(&[(100, "delete(1,x)"), (150, "wait(10)"), (800, "restart(3)")]),
            Some(1.0)
        );
        // C had been down for too long to get a hint.
        assert_eq!(
            old_prices(&[(50, "wait(1)"), (100, "delete(1,x)"), (150, "restart(3)")]),
            Some(1.0)
        );
    }
}

#[test]
fn a_replica_that_was_down_for_the_whole_grace_period_must_come_back_empty() {
    for (comeback, left) in [("restart(3)", "$8"), ("wipe(3)", "nothing")] {
        let actions =
            [&MISSED[..3], &[(110, "wait(12)"), (400, comeback), (410, "wait(7)")]].concat();
        let world = run("deletes=on&schedule=7", &actions, 900);
        assert_eq!(world.failed_repairs(), [7]);
        assert_eq!(disks(&world)[..3], [left; 3]);
    }
}

/// The actions of the lesson: C is down for a day, and misses the delete on day 1. Ben reads on day
/// 15.
const LESSON: &[(u64, &str)] = &[
    (0, "write(1,x)"),
    (40, "crash(3)"),
    (40, "wait(1)"),
    (60, "delete(1,x)"),
    (100, "restart(3)"),
    (105, "wait(14)"),
    (220, "read(2,x)"),
];

/// The label of the readout of stale reads, which says what theory predicts.
fn theory(world: &World) -> String {
    world.readouts().into_iter().find(|readout| readout.key == "stale").expect("a readout").label
}

#[test]
fn the_days_are_over_before_the_next_action_however_slow_the_network() {
    const REAL: &str = "delay=lnkd-ssd&timeout=2000&repair=blocking&ask=some&digest=on&spec=5&\
                        hints=on&suspect=2000";
    for (centres, far, level) in
        [(2, 40, "local-quorum"), (3, 15, "local-quorum"), (2, 200, "quorum"), (3, 5, "one")]
    {
        for others in ["timeout=2000", REAL] {
            let settings = format!(
                "deletes=on&schedule=14&rf=3&dcs={centres}&far={far}&wl={level}&rl={level}&\
                 {others}"
            );
            let world = run(&settings, LESSON, 20_000);
            assert_eq!(
                (world.write_record(2).map(|record| record.day), answer(&world, 3)),
                (Some(1), "$8".into()),
                "{settings}"
            );
            let repair = world
                .events()
                .iter()
                .find(|event| event.head.starts_with("Day 14"))
                .expect("a repair");
            assert!(
                repair.at < op(&world, 3).invoked && broken(&world, "stays-deleted"),
                "{settings}"
            );
            assert_eq!(
                world.stats().hints,
                0,
                "a replica that never failed needs no hint: {settings}"
            );
            assert!(!theory(&world).contains("in theory there are none"), "{settings}");
        }
    }
}

#[test]
fn a_hint_is_handed_over_once_as_days_pass() {
    let world = run("deletes=on&hints=on&dcs=2&rf=3&wl=one&timeout=2000", &MISSED[..5], 5_000);
    assert_eq!((world.stats().hints, world.stats().replays), (1, 1));
}

#[test]
fn while_days_pass_new_actions_take_the_postponed_ones_into_account() {
    let mut world = run("deletes=on", &[(0, "wait(30)"), (1, "crash(3)")], 2);
    assert!(
        world.is_up(2)
            && world.action_buttons().iter().any(|button| button.act == Action::Restart(3))
    );
    assert!(
        world.act(2 * MS, &Action::Crash(3)).is_err()
            && world.act(2 * MS, &Action::Restart(3)).is_ok()
    );
}

#[test]
fn the_check_fails_when_the_price_is_back_even_if_nobody_reads() {
    let world = run("deletes=on&schedule=14", &LESSON[..6], 900);
    assert!(
        broken(&world, "stays-deleted") && theory(&world).contains("a deleted price has returned")
    );
    // The price on a replica that is down is not back yet.
    let actions = [&MISSED[..3], &[(110, "wait(12)"), (400, "restart(3)")]].concat();
    assert!(!broken(&run("deletes=on", &actions[..4], 399), "stays-deleted"));
    assert!(broken(&run("deletes=on", &actions, 401), "stays-deleted"));
}

#[test]
fn an_unsafe_schedule_names_the_day_on_which_the_price_then_returns() {
    for (grace, schedule) in [(20, 30), (16, 0), (25, 26)] {
        let settings = format!("deletes=on&grace={grace}&schedule={schedule}");
        let world = run(&settings, LESSON, 400);
        let day = 1 + grace;
        assert!(
            broken(&world, "repair-in-time")
                && theory(&world).contains(&format!("from day {day},")),
            "{settings}"
        );
        let actions = LESSON
            .iter()
            .map(|(at, action)| format!("{at}ms:{action}"))
            .collect::<Vec<_>>()
            .join(";");
        let mut player = open(&format!("{settings}&do={actions}&t=400ms"));
        assert!(
            words(&player.scene(&View::sized(838.0, 460.0)))
                .contains(&format!("return on day {day}."))
        );

        // The value returns on exactly that day.
        for last_day in [day - 1, day] {
            let wait = format!("wait({})", last_day - world.calendar.today);
            let later = run(&settings, &[LESSON, &[(400, &wait)]].concat(), 900);
            assert_eq!(broken(&later, "stays-deleted"), last_day == day, "{settings}");
        }
    }
    let world = run("deletes=on&grace=20&schedule=19", LESSON, 400);
    assert!(all_checks_hold(&world) && theory(&world).contains("there are none"));
}

#[test]
fn regular_anti_entropy_brings_the_tombstone_within_a_day() {
    let world = run("deletes=on&grace=1&entropy=5000", LESSON, 900);
    assert!(all_checks_hold(&world) && disks(&world)[..3] == ["nothing"; 3]);
}

#[test]
fn the_log_says_when_an_outage_is_too_long_for_a_hint() {
    for (hints, wait, is_withheld) in
        [("on", "40ms:wait(1);", true), ("on", "", false), ("off", "40ms:wait(1);", false)]
    {
        let player = open(&format!(
            "deletes=on&hints={hints}&do=0:write(1,x);40ms:crash(3);{wait}60ms:delete(1,x)"
        ));
        let is_said =
            player.all_events().iter().any(|event| event.head == "A keeps no hint for C.");
        assert_eq!(is_said, is_withheld, "hints={hints} {wait}");
    }
}
