//! What a deploy costs, compared with what follows from the protocols' timers.
//!
//! A deploy replaces the consumers one by one. A rolling deploy restarts each, and a surge starts
//! the new one before it stops the old. A pause is a period in which nobody reads a partition.

use super::same_numbers::texts;
use crate::picture::world;
use explainer::{Diagram, Drawing, Gutters, Parts, Readouts, SettingRules, Simulation, View};
use kafka::World;
use kafka::picture::timeline::Timeline;
use kafka::queries::waits::Wait;
use kafka::settings::{Action, Setting};
use sim::{MS, SECOND};

const ASSIGNORS: [&str; 3] = ["range", "cooperative-sticky", "uniform"];
pub const QUICK_GROUP: &[(&str, &str)] =
    &[("partitions", "12"), ("consumers", "4"), ("process", "5"), ("net", "1")];

/// A run of `QUICK_GROUP` with further settings, after a whole deploy.
fn deployed(settings: &[(&str, &str)]) -> World {
    let run = world(&[QUICK_GROUP, settings].concat(), &[(2.0, Action::Deploy)], 300.0);
    assert!(run.deploy.ended.is_some(), "{settings:?}");
    run
}

/// The texts of the main picture, and those of the strip under the play bar.
pub fn stage_and_strip(run: &World) -> [String; 2] {
    texts_with_parts(run, Parts::first(World::PARTS))
}

fn texts_with_parts(run: &World, parts: Parts) -> [String; 2] {
    let stage = View { parts, ..View::sized(838.0, 460.0) };
    let strip = View {
        gutters: Some(Gutters { left: 122.0, right: 78.0 }),
        height: 128.0,
        ..stage.clone()
    };
    let scenes = [
        run.scene(run.now, &stage, &mut ()),
        Timeline.draw(run, run.now, &strip).expect("a strip"),
    ];
    scenes.map(|scene| texts(&scene).join(" "))
}

/// With a slow network, a consumer is back before the others have finished the rebalance for its
/// leaving.
#[test]
fn each_stop_of_an_eager_group_is_a_rebalance() {
    let run = deployed(&[("net", "250")]);
    assert!(
        run.observer.rebalances.iter().any(|rebalance| !rebalance.follow_ups.is_empty()),
        "no rebalances overlap"
    );

    let stops =
        run.partitions().map(|partition| partition.history.each_pause(0, run.now).count()).max();
    assert_eq!(Some(run.observer.rebalances_since(0) as usize), stops);
    assert_eq!(
        run.observer.rebalances_since(0) as i32,
        run.system.group_view().epoch - 1,
        "one for each new generation"
    );
}

/// Members learn of a change at their next heartbeat, so the start-up time of a consumer is no part
/// of a pause.
#[test]
fn a_join_and_a_leave_for_each_consumer_pause_for_about_a_heartbeat() {
    for (assignor, heartbeat) in ASSIGNORS.into_iter().zip([3 * SECOND, 3 * SECOND, 5 * SECOND]) {
        for surge in ["off", "on"] {
            let run = deployed(&[("assignor", assignor), ("surge", surge), ("restart", "20")]);
            let longest = run.pauses(0, run.now).longest;
            assert!(
                (SECOND..heartbeat + 100 * MS).contains(&longest),
                "{assignor} {surge}: {longest}"
            );
            assert_eq!(run.observer.rebalances_since(0), 8, "{assignor} {surge}");
        }
    }
}

#[test]
fn static_members_pause_each_partition_for_one_restart() {
    for assignor in ASSIGNORS {
        let run = deployed(&[("assignor", assignor), ("static", "on"), ("restart", "20")]);
        let pauses = run.pauses(0, run.now);
        assert_eq!(pauses.longest / SECOND, 20);
        assert_eq!(pauses.total / SECOND, 12 * 20);
        assert_eq!(run.observer.rebalances_since(0), 0);
    }
}

#[test]
fn a_surge_keeps_all_capacity_and_replaces_every_consumer() {
    for (surge, fewest, most, running) in [("off", 3, 4, [0, 1, 2, 3]), ("on", 4, 5, [4, 5, 6, 7])]
    {
        let mut run =
            world(&[QUICK_GROUP, &[("surge", surge)]].concat(), &[(2.0, Action::Deploy)], 2.0);
        let mut running_counts = Vec::new();
        for tenth in 20..600 {
            run.advance(tenth * 100 * MS);
            running_counts.push(run.shares().len());
        }

        assert_eq!(running_counts.iter().min(), Some(&fewest), "{surge}");
        assert_eq!(running_counts.iter().max(), Some(&most), "{surge}");
        let at_end = run.consumers().iter().filter(|consumer| consumer.is_running());
        let indices: Vec<_> = at_end.map(|consumer| consumer.id.index()).collect();
        assert_eq!(indices, running);
    }
}

/// The old member does not leave the group, and no new one has its `group.instance.id`.
#[test]
fn a_surge_of_static_members_waits_for_their_sessions() {
    let run = deployed(&[("surge", "on"), ("static", "on")]);
    assert!(run.pauses(0, run.now).longest > 40 * SECOND);
    assert!(run.settings().caveats().iter().any(|(key, _)| *key == Setting::Surge));
}

#[test]
fn the_remedy_for_the_main_wait_shortens_the_pause() {
    let slow_batches = [("rate", "40"), ("process", "150"), ("batch", "100"), ("keys", "1000")];
    // The settings that cause a wait, that wait, and the setting that shortens it.
    let cases = [
        (&[("heartbeat", "10")][..], Wait::Heartbeat, ("heartbeat", "1")),
        (&slow_batches, Wait::Batch, ("batch", "1")),
        (&[("revoke", "8000")], Wait::Revoke, ("revoke", "0")),
        (&[("static", "on"), ("restart", "20")], Wait::Restart, ("restart", "2")),
        (&[("static", "on"), ("restart", "60")], Wait::Expiry, ("restart", "2")),
        (&[("static", "on"), ("surge", "on")], Wait::Session, ("session", "6")),
    ];
    for assignor in ASSIGNORS {
        for (cause, wait, remedy) in cases {
            let settings = [cause, &[("assignor", assignor)]].concat();
            let run = deployed(&settings);
            let waits = run.longest_pause_waits(0, run.now).expect("a pause");
            let before = run.pauses(0, run.now).longest;
            assert_eq!(waits.main(), wait, "{settings:?}: {}", waits.listed());
            assert_eq!(waits.0.iter().map(|(_, time)| time).sum::<u64>(), before);

            // With KIP-848, the broker sets the interval.
            if (assignor, wait) != ("uniform", Wait::Heartbeat) {
                let mended = deployed(&[&settings[..], &[remedy]].concat());
                let after = mended.pauses(0, mended.now).longest;
                assert!(3 * after < 2 * before, "{settings:?}: {before}, then {after}");
            }
        }
    }
}

/// The note under the picture of three deploys claims this.
#[test]
fn the_newer_protocols_beat_eager_when_members_are_slow() {
    let [eager, cooperative, modern] = ASSIGNORS.map(|assignor| {
        let run = deployed(&[("assignor", assignor), ("revoke", "5000")]);
        run.pauses(0, run.now).total
    });
    assert!(3 * cooperative.max(modern) < 2 * eager, "{eager} {cooperative} {modern}");
}

#[test]
fn three_deploys_explain_their_pauses_and_name_the_run_of_the_strip() {
    for (is_static, surge, name) in
        [("off", "off", "Rolling"), ("on", "off", "Static"), ("on", "on", "Static surge")]
    {
        let run = deployed(&[("beside", "deploys"), ("static", is_static), ("surge", surge)]);
        let [stage, strip] = stage_and_strip(&run);
        assert!(
            stage.contains("Lower heartbeat.interval") && stage.contains("4.0 s for the restart"),
            "{stage}"
        );
        assert!(strip.contains(name), "{strip}");
        assert!(
            run.readouts()
                .iter()
                .any(|readout| readout.key == "longest" && readout.label.contains(name))
        );
    }
}

#[test]
fn a_brief_pause_is_in_milliseconds() {
    let run = deployed(&[]);
    let stopped = run.readouts().into_iter().find(|readout| readout.key == "stopped");
    let label = stopped.expect("a readout").label;
    assert!(label.ends_with(" ms"), "{label}");
    assert!(!run.observer.events.iter().any(|event| event.text.contains(" 0.0 s")));
}

#[test]
fn the_readers_are_drawn_once() {
    let run = deployed(&[]);
    for parts in [&[][..], &["readers"]] {
        let all = texts_with_parts(&run, Parts::named(World::PARTS, parts)).concat();
        assert_eq!(all.matches("Who reads").count(), 1, "{parts:?}");
    }
}

#[test]
fn a_restart_is_said_to_outlast_the_session_if_static_members_rebalance() {
    for assignor in ASSIGNORS {
        for (restart, session, is_lost) in
            [("20", "12", true), ("20", "30", false), ("2", "12", false)]
        {
            let settings = [
                ("assignor", assignor),
                ("static", "on"),
                ("restart", restart),
                ("session", session),
            ];
            let mut run = world(
                &[QUICK_GROUP, &settings, &[("beside", "deploys")]].concat(),
                &[(2.0, Action::Deploy)],
                21.0,
            );

            // At the first moment, the first consumer is not back yet from a long restart.
            for at in [21 * SECOND, 150 * SECOND] {
                run.advance(at);
                let [stage, _] = stage_and_strip(&run);
                assert_eq!(
                    stage.contains("outlasts session.timeout"),
                    is_lost,
                    "{settings:?}: {stage}"
                );
            }
            assert_eq!(run.observer.rebalances_since(0) > 0, is_lost, "{settings:?}");
            assert_eq!(
                run.settings().caveats().iter().any(|(key, _)| *key == Setting::RestartTime),
                is_lost
            );
        }
    }
}

#[test]
fn three_long_deploys_are_unfinished_until_the_run_ends() {
    let link =
        "#/kafka?partitions=12&consumers=12&rate=1&restart=60&net=1&beside=deploys&do=2s:deploy";
    let (mut player, _) = (kafka::ENTRY.open)(&link::parse(link).0);
    for (at, unfinished) in [(100 * SECOND, 3), (player.end(), 0)] {
        player.seek(at);
        let stage = texts(&player.scene(&View::sized(838.0, 460.0))).join(" ");
        let labels: Vec<_> = player.readouts().into_iter().map(|readout| readout.label).collect();
        let labels = labels.join(" ");

        assert_eq!(stage.matches("unfinished: 1 of 12").count(), unfinished, "{stage}");
        assert_eq!(stage.matches("24 rebalances").count(), 3 - unfinished, "{stage}");
        assert_eq!(labels.matches("unfinished").count(), 2 * unfinished, "{labels}");
    }
}

#[test]
fn a_low_picture_of_three_deploys_has_results_and_advice_but_no_lanes() {
    let run = deployed(&[("beside", "deploys")]);
    for (width, height, has_lanes) in
        [(620.0, 190.0, false), (420.0, 190.0, false), (358.0, 480.0, true)]
    {
        let scene = run.scene(run.now, &View::sized(width, height), &mut ());
        let all = texts(&scene).join(" ");
        assert_eq!(all.matches("longest pause").count(), 3, "{all}");
        assert!(all.contains("heartbeat.interval") && all.contains("Start faster"), "{all}");
        assert_eq!(scene.hits().next().is_some(), has_lanes, "{width} by {height}");
    }
}
