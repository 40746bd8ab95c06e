//! Bugs that random walks, soak tests and surveys of settings have found. Each test opens the link
//! that showed the bug. In its query, `do=20s:grow(orders,6);21s:join` lists timed actions, and
//! `t=40` is the time in seconds at which the run is shown. The second consumer is called Ben.

use crate::picture::open;
use explainer::{Event, Player, Verdict};
use sim::SECOND;

fn assert_holds(player: &dyn Player, key: &str) {
    let checks = player.all_checks();
    assert!(
        checks.iter().any(|check| check.key == key && check.verdict == Verdict::Holds),
        "{key}"
    );
}

/// The latest event up to the time shown whose headline matches.
fn last_event(player: &dyn Player, matches: impl Fn(&str) -> bool) -> Event {
    player.events().iter().rev().find(|event| matches(&event.head)).expect("such an event").clone()
}

fn assert_ends_before(query: &str, seconds: u64) {
    let end = open(query).end();
    assert!(end < seconds * SECOND, "{} s", end / SECOND);
}

/// Found by a random walk: the minimal-movement check counted new partitions that the group had not
/// discovered yet, so it expected too few moves.
#[test]
fn unknown_partitions_do_not_count_for_the_fewest_moves() {
    let player = open("assignor=sticky&do=20s:grow(orders,6);21s:join&t=40");

    let summary = last_event(&*player, |head| head.starts_with("The rebalance took")).text;
    assert!(summary.contains("1 of 12 partitions moved to another consumer"), "{summary}");
    assert_holds(&*player, "least-moves");
}

/// Found by a random walk: members that were removed no longer claim their partitions. So the check
/// must not expect the assignor to leave these partitions where they were.
#[test]
fn partitions_that_all_members_lost_may_go_to_any_member() {
    let player = open(
        "assignor=cooperative-sticky&rate=57&brokers=1&copies=1&heartbeat=47&net=52\
         &do=0s:deploy;41.9s:leave(1)",
    );

    let events = player.all_events();
    let empty = events
        .iter()
        .position(|event| event.head.starts_with("The group is empty"))
        .expect("all were removed");
    let over = events.iter().skip(empty).find(|event| event.head.starts_with("The rebalance took"));
    // The partitions have had no owner since the removal, so this is a first assignment.
    assert!(over.is_some_and(|event| event.text.contains("read the group’s 6")), "{over:?}");
    assert_holds(&*player, "least-moves");
}

/// Found by a random walk: a rebalance counted as over while the coordinator still waited for two
/// dead members, of which one came back.
#[test]
fn a_member_that_comes_back_after_a_rebalance_claims_no_partitions() {
    let player = open(
        "assignor=sticky&partitions=25&brokers=2&copies=1&unclean=on&begin=empty\
         &do=0s:fail(1);164s:fail(2);164s:hang(3,50);173s:crash(2);176s:repair(1);178s:crash(3);\
         180s:start(3);180s:crash(1);180s:grow(orders,75);180s:leave(3);180s:join;180s:join;\
         194s:repair(2);194s:start(3)&t=240",
    );

    let summary = last_event(&*player, |head| head.starts_with("The rebalance took")).text;
    let expected = "25 of 100 partitions moved, though 17 would have been enough";
    assert!(summary.contains(expected), "{summary}");
    assert_holds(&*player, "least-moves");
}

/// Found by a random walk: a consumer that had hung read a stale response when it woke up. It would
/// have taken partitions that another consumer was reading by then.
#[test]
fn an_answer_from_before_a_member_was_removed_has_an_old_epoch() {
    let player = open(
        "assignor=uniform&rate=18&process=49&topics=2&session=60&seed=8856940748381344816\
         &do=0s:leave(3);22.619382s:restart(1);22.619382s:join;64.986529s:hang(2,30);\
         64.986529s:leave(1);76.999981s:unsubscribe(2,payments);76.999981s:hang(4,65);\
         94.986529s:hang(2,65)&t=161",
    );

    let late = last_event(&*player, |head| head == "Ben starts reading 2 partitions");
    assert!(late.at > 160 * SECOND, "{late:?}");
    assert_holds(&*player, "one-owner");
}

/// Found by a random walk: a consumer worked on long after the group had removed it, and its last
/// commit reached an empty group.
#[test]
fn a_consumer_without_a_group_commits_nothing() {
    let player = open(
        "process=40&commit=after&lag=53&session=1&delay=5&restart=49&fail=block&metadata=60\
         &do=0s:deploy;0s:start(1);0.28s:slow(2,305);0.28s:rate(1)&t=320",
    );

    let closes = last_event(&*player, |head| head == "Ben closes");
    assert!(closes.text.contains("no full member"), "{closes:?}");
    assert_holds(&*player, "commits");
}

/// Found by a random walk: while one member hung and another waited, the third got all partitions.
/// The minimal-movement check must compare the next assignment with this state, not with an earlier
/// one.
#[test]
fn the_fewest_moves_are_counted_from_the_latest_assignment() {
    let player =
        open("assignor=sticky&consumers=2&delay=0&session=1000&do=2s:hang(1,610);50s:join&t=360");

    let summary = last_event(&*player, |head| head.contains("rebalances in a row took")).text;
    assert!(summary.contains("5 of 6 partitions moved"), "{summary}");
    assert_holds(&*player, "least-moves");
}

/// Found by a random walk: new partitions appeared while old ones were moving to a new member. The
/// new partitions alone could have given this member its share, but the assignor could not know
/// that when it moved the old ones.
#[test]
fn moves_from_before_new_partitions_appeared_are_no_fault() {
    let player = open("assignor=uniform&topics=3&do=14s:join;15s:grow(payments,6)&t=40");

    let summary = last_event(&*player, |head| head.starts_with("2 rebalances in a row took")).text;
    assert!(summary.contains("4 of 24 partitions moved, though none had to"), "{summary}");
    assert_holds(&*player, "least-moves");
}

/// Found by a random walk: a cooperative member that was removed while it hung joined again, and
/// kept partitions that others read by then. Kafka's client drops all partitions when
/// UNKNOWN_MEMBER_ID is the answer to its JoinGroup.
#[test]
fn a_removed_member_that_joins_again_keeps_no_partitions() {
    let player = open(
        "assignor=cooperative-sticky&topics=3&session=35&commit=after&rate=1\
         &do=2.5s:hang(2,34);3.1s:unsubscribe(2,payments)",
    );

    let events = player.all_events();
    let expected = "Other members read payments-1 and payments-4 already";
    assert!(events.iter().any(|event| event.text.starts_with(expected)), "{events:?}");
    assert!(events.iter().any(|event| event.head == "Ben: UNKNOWN_MEMBER_ID"), "{events:?}");
    assert_holds(&*player, "commits");
}

/// Found by the soak test: the group removed members again and again, and a deploy waited for them.
/// The run went on for hours of virtual time, so each action took seconds.
#[test]
fn a_deploy_that_never_ends_does_not_hold_the_run_open() {
    let query = "partitions=4&heartbeat=23&poll=12&do=0.981598s:deploy;2.785596s:join;\
                 3.559196s:leave(4);5.239994s:leave(3);209.857598s:join;211.857598s:leave(5);\
                 211.857598s:slow(2,17);213.857598s:hang(2,50)";
    assert_ends_before(query, 1_000);
}

/// Found by a random walk: in a group that rebalances all the time, each rebalance gave a crashed
/// member more time to come back. The run went on for a day of virtual time.
#[test]
fn a_crashed_member_of_a_restless_group_does_not_hold_the_run_open() {
    let query = "partitions=4&consumers=30&topics=3&static=on&session=2&process=7&delay=21\
                 &do=0s:deploy;305s:crash(20)";
    assert_ends_before(query, 2_000);
}

/// Found by a survey of settings: the group waits five minutes for a static member that is gone. By
/// then, a new member's JoinGroup has expired, so the new member joins again and the group waits
/// again. The run went on for a day.
#[test]
fn a_newcomer_that_always_comes_too_late_does_not_hold_the_run_open() {
    assert_ends_before("static=on&session=1081&do=51.25772s:crash(1);435.491243s:join", 2_000);
}

/// Found by a survey of settings: no broker accepted the dead letters, and each one was retried for
/// two minutes, one after the other. The run went on for hours.
#[test]
fn dead_letters_that_no_broker_accepts_do_not_hold_the_run_open() {
    let query = "min-isr=3&bad=100&fail=topics&net=500&span=5\
                 &do=6.1305s:hang(3,50);38.132353s:fail(1)";
    assert_ends_before(query, 1_000);
}
