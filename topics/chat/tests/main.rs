//! The test suite that all topics share, and this topic's own tests.
//!
//! A run is written as a link. In `chat?devices=2&do=0s:offline(2);1s:say(1)&t=1.3`, device 2 goes
//! offline at once, device 1 writes after a second, and the run is inspected at 1.3 s.
#![cfg(test)]

mod jetstream;

use chat::REGISTRATION;
use chat::model::{Mark, Order, spread_readers};
use chat::picture::plan::ESTIMATE;
use chat::settings::{Action, Settings};
use chat::world::talk::{SERVERS, Talk};
use explainer::SettingsSchema;
use sim::MS;
use testkit::facts::RunFacts;

testkit::suite!(
    walk_steps: 200,
    must_hold: must_hold,
    features: [agreement, recordings, script, summary]
);

/// Whether the model promises a check for a run. The random walk fails if such a check is ever
/// violated.
fn must_hold(facts: &RunFacts, check: &str) -> bool {
    let has_log = facts.is("design", &["log"]);
    match check {
        "complete" => has_log && !facts.is("order", &["clock"]),
        "once" => facts.is("ids", &["on"]),
        "order" => has_log && !facts.is("order", &["arrival"]),
        "causal" => has_log && facts.is("order", &["number"]),
        "steady" => facts.is("detect", &["heartbeat"]) && facts.n("timeout") > facts.n("beat") + 2,
        "fresh" => facts.is("detect", &["connection"]) || facts.n("timeout") < 5,
        _ => false,
    }
}

#[test]
fn the_estimate_is_computed_from_its_sheet() {
    let results = ESTIMATE.compute().unwrap();
    testkit::files::assert_approved(
        &chat::REGISTRATION,
        "src/estimate.results",
        &results,
        "estimate",
    );

    // The lesson links to the same calculation.
    let lesson = include_str!("../lessons/01-design.md");
    let link =
        lesson.split_once("calculation](").and_then(|(_, rest)| rest.split_once(')')).unwrap().0;
    assert_eq!(link, ESTIMATE.link().replace('(', "%28").replace(')', "%29"));
}

/// Writes, takes devices offline and crashes servers in quick succession. Then all devices come
/// back online, and the run goes on until nothing more happens.
fn after_chaos(settings: &Settings, seed: u64) -> Talk {
    let mut talk = Talk::new(settings);
    let mut at = 0;
    let mut random = sim::random::stream(seed, "chaos");
    for _ in 0..50 {
        at += u64::from(random.below(9)) * 50 * MS;
        talk.advance(at);
        let device = 1 + random.below(4);
        let server = 1 + random.below(SERVERS as u32);
        let action = match random.below(9) {
            0..3 => Action::Say(device),
            3 => Action::Offline(device),
            4 | 5 => Action::Online(device),
            6 => Action::Crash(server),
            7 => Action::Restart(server),
            _ => Action::Read(device),
        };
        // An action that is impossible at the moment is refused, and changes nothing.
        _ = talk.act(at, &action);
    }

    for device in 1..=4 {
        _ = talk.act(at, &Action::Online(device));
    }
    talk.advance(talk.settled());
    talk
}

#[test]
fn after_any_faults_every_screen_equals_the_log() {
    for seed in 0..300 {
        let talk = after_chaos(&Settings { devices: 4, ..Settings::new() }, seed);
        assert_eq!(talk.log.entries().len(), talk.messages.len(), "seed {seed}");
        for client in &talk.clients {
            assert_eq!(
                client.device.entries().collect::<Vec<_>>(),
                talk.log.entries(),
                "seed {seed}, {}",
                client.name
            );
            assert_eq!(client.device.screen().len(), talk.messages.len(), "seed {seed}");
            assert!(client.device.outbox().is_empty(), "seed {seed}");
        }

        // Violations are logged as bad events. The only other bad events are crashes.
        for event in &talk.journal.events {
            assert!(event.tone != explainer::Tone::Bad || event.head.ends_with("crashes"));
        }
    }
}

#[test]
fn the_same_faults_break_the_weaker_designs() {
    use chat::Invariant;
    let base = Settings { devices: 4, ..Settings::new() };
    for (settings, claim) in [
        (Settings { has_ids: false, ..base.clone() }, Invariant::Once),
        (Settings { order: Order::Clock, ..base.clone() }, Invariant::Complete),
        (Settings { order: Order::Clock, ..base.clone() }, Invariant::Causal),
        (Settings { order: Order::Arrival, ..base.clone() }, Invariant::SameOrder),
    ] {
        assert!(
            (0..20).any(|seed| after_chaos(&settings, seed).journal.violations.contains(claim)),
            "{claim:?}"
        );
    }
}

#[test]
fn a_message_takes_the_sum_of_its_hops() {
    // A hop to or from a phone takes 150 ms, and one between machines 100 ms. The log adds two.
    assert_eq!(runs::value_of("chat?design=relay&do=0s:say(1)", "delivery"), 150.0 + 100.0 + 150.0);
    assert_eq!(runs::value_of("chat?do=0s:say(1)", "delivery"), 150.0 + 3.0 * 100.0 + 150.0);
}

#[test]
fn the_delivery_status_waits_for_the_slowest_recipient() {
    let mark = |actions: &str| {
        runs::value_of(&format!("chat?do=0s:offline(3);0s:say(1);1s:read(2){actions}"), "mark")
    };
    assert_eq!(mark(""), f64::from(Mark::Sent as u8));
    assert_eq!(mark(";2s:online(3)"), f64::from(Mark::Delivered as u8));
    assert_eq!(mark(";2s:online(3);3s:read(3)"), f64::from(Mark::Read as u8));
}

#[test]
fn a_gap_in_the_numbers_makes_a_device_catch_up() {
    // Server 1 crashes with the first message stored but not passed on, and A is gone before it can
    // send it again.
    let run = "chat?do=0s:say(1);0.3s:crash(1);0.4s:offline(1);2s:say(3)";
    assert_eq!(runs::value_of(run, "shown"), 2.0);
}

#[test]
fn every_reader_has_one_server() {
    for readers in [10, 11, 999, 100_000, 1_000_000] {
        assert_eq!(spread_readers(readers, 4).iter().sum::<u32>(), readers);
    }
}

#[test]
fn fan_out_takes_its_work_divided_by_its_speed() {
    // A server makes 50,000 pushes a second, and the store 20,000 writes. Before that, a comment
    // takes 0.2 s to reach the servers.
    let round = f64::from(spread_readers(100_000, 4).into_iter().max().unwrap()) / 50_000.0;
    for (run, expected) in [
        ("fanout=inbox&do=0s:post(2)", 2.0 * 100_000.0 / 20_000.0),
        ("fanout=log&do=0s:post(20)", 20.0 * round),
        ("fanout=batch&do=0s:post(20)", 2.0 * round),
    ] {
        let longest = runs::value_of(&format!("chat?show=channel&rate=0&{run}"), "longest");
        assert!((longest - 0.2 - expected).abs() < 0.001, "{run}: {longest}");
    }
}

#[test]
fn heartbeats_hide_short_gaps_and_report_long_ones() {
    for seed in 1..20 {
        let run = format!("chat?show=presence&seed={seed}&do=1s:flap(7)&t=40");
        assert_eq!(runs::value_of(&run, "updates"), 0.0);
        // Without heartbeats, each of 7 gaps sends 2 updates to 200 friends.
        assert_eq!(
            runs::value_of(&run.replace("&do", "&detect=connection&do"), "updates"),
            2.0 * 7.0 * 200.0
        );
    }

    // The last heartbeat leaves 0.5 s before the signal goes, and takes 0.15 s to arrive.
    let noticed = runs::value_of("chat?show=presence&timeout=4&do=2.5s:offline(2)&t=10", "noticed");
    assert!((noticed - (4.0 + 0.15 - 0.5)).abs() < 1e-9, "{noticed}");
}

#[test]
fn the_note_describes_the_latest_action_although_another_device_is_offline() {
    let texts_after = |action: &str| {
        runs::texts(&format!("chat?devices=2&do=0s:offline(2);1s:{action}&t=1.3")).join(" ")
    };
    assert!(texts_after("say(1)").contains("A keeps"));
    assert!(texts_after("offline(1)").contains("A is offline"));
    assert!(texts_after("crash(2)").contains("2 has crashed"));
}
