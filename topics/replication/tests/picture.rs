//! Checks what the picture says at decisive moments. A run is a lesson's step, or is given as a
//! link: `do=10ms:crash(1)&t=50ms` crashes server 1 (called A) after 10 ms, and stops at 50 ms.

use super::runs::{run, value_of};
use draw::scene::{Face, Scene, Shape};
use explainer::{Parts, View};
use teaching::handout;

const DESK: (f32, f32) = (802.0, 586.0);
const PHONE: (f32, f32) = (390.0, 282.0);

fn scene(query: &str) -> Scene {
    run(&format!("replication?{query}"))
        .scene(&View { parts: Parts::ALL, ..View::sized(1_000.0, 800.0) })
}

/// The last frame of a lesson's step.
fn last_frame(lesson: &str, number: usize, (width, height): (f32, f32)) -> Scene {
    let step = teaching::lesson::archive::step_named(&crate::ENTRY, lesson, number).expect(lesson);
    let mut player = handout::run(&crate::ENTRY, step);
    let parts = Parts::named(player.parts(), step.parts);
    player.scene(&View { parts, ..View::sized(width, height) })
}

fn texts(scene: &Scene, wanted: Face) -> Vec<String> {
    let texts = scene.shapes().filter_map(|shape| match shape {
        Shape::Text { text, face, .. } if *face == wanted => Some(text.replace('\u{a0}', " ")),
        _ => None,
    });
    texts.collect()
}

/// The explanatory sentence, which is the only text in a serif face.
fn note(scene: &Scene) -> String {
    texts(scene, Face::Serif).join(" ")
}

#[test]
fn each_lesson_step_ends_with_a_note_that_states_its_result() {
    for (lesson, number, words) in [
        ("modes", 1, "v5 is only on A’s disk"),
        ("modes", 2, "only after a follower had confirmed"),
        ("modes", 3, "C is down and cannot confirm v5"),
        ("modes", 4, "No follower confirmed within 150 ms"),
        ("failover", 1, "C is the new leader"),
        ("failover", 2, "got the ack for v5, but the new leader C does not have it"),
        ("failover", 3, "No ack was sent"),
        ("failover", 4, "got the ack for v5, but the new leader C does not have it"),
        ("split-brain", 1, "Both take writes"),
        ("split-brain", 2, "got the ack for v6"),
        ("split-brain", 3, "hears of epoch 2 and steps down"),
        ("split-brain", 4, "only 1 of 3 votes"),
        ("reads", 1, "wrote v5 but reads v4"),
        ("reads", 2, "read v5, and now v4"),
        ("reads", 3, "It is 20 behind"),
        ("reads", 4, "forwards the read"),
        ("reads", 5, "has caught up, 1.3 s after"),
        ("two-leaders", 1, "v1 is lost"),
        ("two-leaders", 2, "The later write v2 is lost"),
        ("two-leaders", 3, "holds 2 items"),
        ("two-leaders", 4, "returns both v1 and v2"),
    ] {
        for room in [DESK, PHONE] {
            let note = note(&last_frame(lesson, number, room));
            assert!(note.contains(words), "{lesson}.{number} in {room:?}: {note}");
        }
    }
}

#[test]
fn a_phone_still_shows_the_label_that_a_step_is_about() {
    for (lesson, number, label) in [
        ("modes", 2, "Write v5 took 200 ms"),
        ("failover", 1, "300 ms without a leader"),
        ("reads", 3, "20 behind"),
        ("two-leaders", 2, "550 ms"),
    ] {
        assert!(
            texts(&last_frame(lesson, number, PHONE), Face::Sans).contains(&label.into()),
            "{lesson}.{number}"
        );
    }
}

#[test]
fn one_ack_waits_for_each_unconfirmed_write_until_the_mode_changes() {
    let acks = |actions: &str| {
        let scene = scene(&format!("failover=manual&commit=on&do=0s:cut(1){actions}&t=150ms"));
        texts(&scene, Face::Sans).into_iter().filter(|text| text.starts_with("ack v")).count()
    };
    assert_eq!(acks(";1ms:write(1)"), 1);
    assert_eq!(acks(";1ms:write(1);2ms:write(1);3ms:write(1)"), 3);
    let link = "replication?failover=manual&commit=on&do=0s:cut(1);1ms:write(1);2ms:write(1);\
                100ms:wait-for(local)";
    assert_eq!(value_of(link, "acknowledged"), 2.0);
}

#[test]
fn a_long_run_needs_no_more_shapes_than_a_short_one() {
    for replay in [1, 200] {
        let shapes = scene(&format!("servers=5&rate=100&replay={replay}&do=10s:read(1)&t=11s"))
            .shapes()
            .count();
        assert!(shapes < 500, "{shapes}");
    }
}

#[test]
fn every_fault_is_named() {
    for (action, label) in [
        ("crash(2)", "down"),
        ("pause(2,500)", "paused"),
        ("slow(2,10)", "10× slower"),
        ("mute(2)", "muted"),
        ("cut(1)", "partition"),
        ("cut-link(1,2)", "no link to A"),
        ("lag(2,90)", "in 100 ms"),
        ("crash(4)", "down"),
    ] {
        assert!(
            texts(&scene(&format!("do=10ms:{action}&t=20ms")), Face::Sans).contains(&label.into()),
            "{action}"
        );
    }
}

#[test]
fn all_parts_stay_legible_in_a_troubled_run() {
    let troubles = "200ms:write(2);210ms:lag(2,200);250ms:read(2);300ms:cut(1);700ms:heal;800ms:\
                    mute(2);900ms:crash(1)";
    for settings in [
        "rate=100&servers=5&failover=sentinels",
        "rate=20&apply-delay=2500&commit=on&confirm=0",
        "rate=30&commit=on&failover=replicas",
        "servers=2",
    ] {
        let mut player = run(&format!("replication?{settings}&do={troubles}"));
        for at in (0..1_400).step_by(37) {
            player.seek(at * sim::MS);
            for (width, height) in
                [DESK, PHONE, (320.0, 260.0), (540.0, 300.0), (838.0, 384.0), (1_400.0, 800.0)]
            {
                let scene = player.scene(&View { parts: Parts::ALL, ..View::sized(width, height) });
                testkit::steps::assert_legible(
                    &scene,
                    &format!("{settings} at {at} ms in {width} × {height}"),
                );
            }
        }
    }
}

#[test]
fn the_building_is_without_power_when_both_its_servers_are_down() {
    let says_so = |scene: Scene| {
        scene
            .shapes()
            .any(|shape| matches!(shape, Shape::Text { text, .. } if text.contains("no power")))
    };
    assert!(says_so(last_frame("failover", 5, DESK)));
    assert!(!says_so(scene("do=1ms:crash(1)&t=10ms")));
}

#[test]
fn a_mistake_and_a_freeze_stay_in_the_last_frame() {
    let count = |scene: &Scene, word: &str| {
        scene
            .shapes()
            .filter(|shape| matches!(shape, Shape::Text { text, .. } if text == word))
            .count()
    };
    assert_eq!(count(&last_frame("copy", 3, DESK), "bad"), 2);
    let frozen = last_frame("split-brain", 5, DESK);
    assert_eq!(count(&frozen, "frozen"), 1);
    assert!(note(&frozen).contains("it has been replaced"));
}
