//! A run says when its producers have stopped, and when they write more than the group can handle.

use super::deploys::{QUICK_GROUP, stage_and_strip};
use crate::picture::world;
use explainer::{Readouts, SettingRules};
use kafka::World;
use kafka::settings::{Action, Setting};
use sim::SECOND;

fn label(run: &World, key: &str) -> String {
    run.readouts().into_iter().find(|readout| readout.key == key).expect(key).label
}

fn has_caveat(run: &World, setting: Setting) -> bool {
    run.settings().caveats().iter().any(|(known, _)| *known == setting)
}

#[test]
fn a_run_says_when_the_producers_have_stopped() {
    let overloaded = [("rate", "5000"), ("copies", "1"), ("span", "6")];
    let run = world(&[QUICK_GROUP, &overloaded].concat(), &[], 10.0);

    assert_eq!(run.producers_stopped(), Some(6 * SECOND));
    assert!(label(&run, "lag").contains("producers have stopped"));
    let [stage, strip] = stage_and_strip(&run);
    assert!(
        stage.contains("only because producers stopped") && strip.contains("producers stopped"),
        "{stage} {strip}"
    );

    let calm = world(QUICK_GROUP, &[], 10.0);
    assert!(
        calm.settings().caveats().is_empty()
            && !stage_and_strip(&calm).concat().contains("stopped")
    );
}

#[test]
fn producers_go_on_until_a_deploy_is_done() {
    for rate in [("rate", "50"), ("rate", "50000")] {
        let settings = [QUICK_GROUP, &[("span", "5"), rate]].concat();
        let run = world(&settings, &[(2.0, Action::Deploy)], 70.0);
        let ended = run.deploy.ended.expect("a deploy");
        assert!(ended > 10 * SECOND && !run.has_paused_without_traffic());
        assert_eq!(run.producers_stopped(), Some(ended));

        let expected = u64::from(run.settings().rate) * ended / SECOND;
        assert!(run.observer.stats.produced.abs_diff(expected) < expected / 10);
    }
}

#[test]
fn a_deploy_after_the_traffic_has_a_warning() {
    for beside in ["off", "deploys"] {
        for (span, deploy_at, is_warned) in [("60", 2.0, false), ("10", 12.0, true)] {
            let settings = [QUICK_GROUP, &[("span", span), ("beside", beside)]].concat();
            let run = world(&settings, &[(deploy_at, Action::Deploy)], 70.0);
            let [stage, strip] = stage_and_strip(&run);
            assert_eq!(stage.contains("no traffic"), is_warned, "{stage}");
            assert_eq!(label(&run, "delay").contains("no traffic"), is_warned);
            assert_eq!(label(&run, "lag-peak").contains("no traffic"), is_warned);
            assert!(strip.contains("producers stopped"), "{strip}");
        }
    }
}

#[test]
fn the_limit_of_partitions_is_named_as_the_simulators() {
    let settings = world(&[("topics", "3"), ("partitions", "1000")], &[], 0.0).settings().clone();
    assert_eq!(settings.limit(Setting::Partitions), Some(666));
    let caveats = settings.simulator_limits();
    assert!(caveats.iter().any(|(_, text)| text.contains("simulator") && text.contains("666")));
}

#[test]
fn the_capacity_in_the_warning_is_what_a_busy_group_processes() {
    for change in [("batch", "10"), ("batch", "1"), ("work", "worker"), ("consumers", "8")] {
        let busy = [
            ("rate", "500"),
            ("process", "30"),
            ("keys", "1000"),
            ("copies", "1"),
            ("commit", "after"),
            change,
        ];
        let run = world(&busy, &[], 20.0);

        let stated = run.overload().expect("an overload").capacity;
        let measured = run.observer.stats.processed as f64 / 20.0;
        assert!((0.95..1.02).contains(&(measured / stated)), "{change:?}: {measured} of {stated}");
        let blamed = if change == ("batch", "1") {
            Setting::MaxPollRecords
        } else {
            Setting::ProcessingTime
        };
        assert!(has_caveat(&run, blamed), "{change:?}");
    }
}

#[test]
fn the_warning_names_round_trips_if_larger_polls_end_the_overload() {
    for (net, process, is_named) in [("250", "5", true), ("20", "8", true), ("1", "30", false)] {
        let busy = [
            ("consumers", "6"),
            ("rate", "600"),
            ("keys", "1000"),
            ("net", net),
            ("process", process),
        ];
        let with_batch = |batch| {
            let more =
                [("partitions", "24"), ("copies", "1"), ("commit", "after"), ("batch", batch)];
            world(&[&busy[..], &more].concat(), &[], 8.0)
        };
        let small = with_batch("10");
        let large = with_batch("500");

        assert!(small.overload().is_some(), "{busy:?}");
        assert_eq!(large.overload().is_none(), is_named, "{busy:?}");
        let [stage, _] = stage_and_strip(&small);
        assert_eq!(stage.contains("round trip"), is_named, "{stage}");
        assert_eq!(label(&small, "lag").contains("round trip"), is_named);
        assert_eq!(has_caveat(&small, Setting::MaxPollRecords), is_named);
    }
}

#[test]
fn small_polls_cost_nothing_with_automatic_commits() {
    let run =
        world(&[("rate", "100"), ("process", "5"), ("keys", "1000"), ("batch", "1")], &[], 20.0);
    assert!(run.unprocessed() < 30 && run.settings().caveats().is_empty(), "{}", run.unprocessed());
}

#[test]
fn an_overloaded_group_has_the_throughput_of_its_busy_consumers() {
    // Two partitions keep two of the three consumers busy, and each handles five records a second.
    let link = "kafka?partitions=2&consumers=3&even=on&rate=80&process=200&net=1&span=10&t=10";
    assert!((9.0..11.0).contains(&super::runs::value_of(link, "throughput")));
}
