//! Tests that the simulator answers an operator's questions truthfully at realistic settings, such
//! as long timeouts. Some runs are queries of links: `do=13s:crash(1)` crashes a consumer at 13 s.

use super::same_numbers::texts;
use crate::picture::{open, world};
use explainer::{Actions, Drawing, Explainer, Player, Readouts, SettingRules, View};
use kafka::World;
use kafka::queries::idle::IdleCause;
use kafka::settings::{Action, Setting};
use kafka::system::MAX_PARTITIONS;

fn at_end(query: &str) -> Box<dyn Player> {
    let mut player = open(query);
    player.seek(player.end());
    player
}

/// The value of a readout.
pub fn value(player: &dyn Player, key: &str) -> f64 {
    player
        .readouts()
        .iter()
        .find(|readout| readout.key == key)
        .and_then(|readout| readout.value)
        .expect(key)
}

#[test]
fn a_run_lasts_until_the_group_has_recovered() {
    for (query, rebalances) in [
        ("do=13s:slow(1,305)", 2.0),
        ("do=13s:hang(1,400)", 2.0),
        ("session=900&do=13s:crash(1)", 1.0),
        ("restart=300&do=13s:deploy", 6.0),
        ("do=13s:grow(orders,2)", 1.0),
    ] {
        let player = at_end(&format!("rate=3&{query}"));
        assert_eq!(
            [value(&*player, "rebalances"), value(&*player, "lag")],
            [rebalances, 0.0],
            "{query}"
        );
    }
}

#[test]
fn slow_settings_reach_the_poll_deadline() {
    for (query, is_missed) in [
        ("process=420000&batch=1", true),
        ("process=420000&batch=1&poll=900", false),
        ("process=420000&batch=1&work=worker&commit=after", false),
        ("process=2000&batch=500", true),
        ("bad=3&fail=block", true),
    ] {
        assert_eq!(value(&*at_end(query), "poll-timeouts") > 0.0, is_missed, "{query}");
    }
}

#[test]
fn a_check_is_pending_until_its_outcome_is_known() {
    // Each check's outcome is open at the first time, in seconds, and known at the second.
    for (key, action, open_at, known_at) in [
        ("processed", Action::Slow(1, 100), 90.0, 150.0),
        ("acked", Action::Fail(1), 8.0, 20.0),
        ("order", Action::Grow("orders".into(), 6), 8.0, 50.0),
    ] {
        let is_pending_at = |until| {
            let run = world(&[("rate", "3"), ("metadata", "30")], &[(5.0, action.clone())], until);
            run.pending_reason(run.checks().iter().find(|check| check.key == key).expect(key))
                .is_some()
        };
        assert!(is_pending_at(open_at), "{key}");
        assert!(!is_pending_at(known_at), "{key}");
    }
}

#[test]
fn idle_consumers_have_their_true_cause() {
    for assignor in
        ["range", "server-range", "roundrobin", "sticky", "cooperative-sticky", "uniform"]
    {
        let cause = |topics| {
            let run = world(
                &[
                    ("assignor", assignor),
                    ("partitions", "2"),
                    ("consumers", "8"),
                    ("topics", topics),
                ],
                &[],
                1.0,
            );
            run.idle_consumers().next().map(|idle| run.idle_cause(idle))
        };
        assert_eq!(
            cause("1"),
            Some(IdleCause::TooFewPartitions { consumers: 8, partitions: 2 }),
            "{assignor}"
        );

        // Four topics have a partition for each consumer, but range uses only the first two.
        let by_topic =
            assignor.ends_with("range").then_some(IdleCause::RangePerTopic { partitions: 2 });
        assert_eq!(cause("4"), by_topic, "{assignor}");
    }
}

#[test]
fn idle_consumers_add_no_capacity() {
    for (assignor, is_overloaded) in [("range", true), ("roundrobin", false)] {
        let run = world(&[("assignor", assignor), ("partitions", "1"), ("topics", "3")], &[], 1.0);
        assert_eq!(run.overload().is_some(), is_overloaded);
        assert_eq!(!run.settings().caveats().is_empty(), is_overloaded);
    }
}

#[test]
fn too_many_partitions_are_cut_with_a_warning() {
    let run = world(&[("topics", "50"), ("partitions", "100")], &[], 0.0);
    assert_eq!((run.cluster().topics.len(), run.cluster().partitions.len()), (50, MAX_PARTITIONS));
    assert!(
        run.settings()
            .simulator_limits()
            .iter()
            .any(|(setting, _)| *setting == Setting::Partitions)
    );
}

#[test]
fn the_first_view_ends_on_the_consequence_of_a_setting() {
    // Each case replaces one setting in the link of the first view.
    for (old, new, expected) in [
        ("session=12", "session=12", "5 rebalances"),
        ("session=12", "session=12&static=on", "3 rebalances"),
        ("session=12", "session=45", "Longest pause 4"),
        ("consumers=2", "consumers=6", "consumers are idle"),
        ("process=200", "process=900", "can handle"),
        ("rate=5", "rate=5&commit=before", "has skipped"),
    ] {
        let scene = at_end(&World::META.first.replace(old, new)).scene(&View::sized(838.0, 384.0));
        let all = texts(&scene).join(" ");
        assert!(all.contains(expected), "{new}: {all}");
    }
}

#[test]
fn a_deploy_swaps_owners_only_with_a_shared_client_id() {
    // How many partitions have changed their owner, for eight seeds.
    let outcomes = |ids: &str| {
        let query =
            format!("topics=2&partitions=3&consumers=2&rate=1&span=5&client-id={ids}&do=2s:deploy");
        let swapped =
            (1..=8).map(|seed| value(&*at_end(&format!("{query}&seed={seed}")), "swapped") as u32);
        swapped.collect::<std::collections::BTreeSet<_>>()
    };
    assert_eq!(outcomes("own"), [0].into());
    assert_eq!(outcomes("shared"), [0, 6].into());
}

#[test]
fn readouts_explain_an_uneven_assignment_that_came_back() {
    let run = world(
        &[("topics", "2"), ("partitions", "3"), ("consumers", "2")],
        &[(2.0, Action::Restart(2))],
        20.0,
    );
    for (key, expected) in
        [("moved", "even shares would take 3"), ("swapped", "distinct client ids")]
    {
        let label = run.readouts().into_iter().find(|readout| readout.key == key).expect(key).label;
        assert!(label.contains(expected), "{label}");
    }
}

#[test]
fn only_writes_with_acks_all_are_called_refused() {
    for (acks, is_refused) in [("all", true), ("1", false)] {
        let failures = [(2.0, Action::Fail(1)), (15.0, Action::Fail(2))];
        let run = world(&[("min-isr", "2"), ("rate", "2"), ("acks", acks)], &failures, 30.0);
        let reason = run
            .checks()
            .iter()
            .find_map(|check| run.pending_reason(check))
            .expect("a pending check");
        assert_eq!(reason.contains("refused"), is_refused, "{reason}");
    }
}

#[test]
fn the_crash_button_chooses_a_consumer_that_gets_records() {
    let run = world(&[("partitions", "12"), ("consumers", "4"), ("even", "on")], &[], 5.0);
    let button = run
        .action_buttons()
        .into_iter()
        .find(|button| button.subject.is_none() && button.key == Some('c'));
    assert_eq!(button.map(|button| button.act), Some(Action::Crash(3)));
}

#[test]
fn a_crash_is_summed_up_at_the_very_end_of_the_production_time() {
    let run =
        world(&[("rate", "3"), ("session", "6"), ("span", "30")], &[(2.0, Action::Crash(3))], 30.0);
    let all = texts(&run.scene(run.now, &View::sized(838.0, 384.0), &mut ())).join(" ");
    assert!(all.contains("Longest pause"), "{all}");
}
