//! Checks the texts and shapes of the picture. A run is given as a link: `do=0s:crash(3)&t=2`
//! crashes node 3 (called C) at once, and stops at 2 s.

use super::runs::{run, value_of};
use draw::scene::{Scene, Shape, Token};
use explainer::{Parts, View};
use teaching::handout;

const DESK: (f32, f32) = (802.0, 586.0);
const PHONE: (f32, f32) = (390.0, 282.0);

/// The picture of a run, with the optional panels named in `parts`.
fn scene(query: &str, parts: &[&str], (width, height): (f32, f32)) -> Scene {
    let mut player = run(&format!("gossip?{query}"));
    let parts = Parts::named(player.parts(), parts);
    player.scene(&View { parts, ..View::sized(width, height) })
}

fn texts(scene: &Scene) -> Vec<&str> {
    scene
        .shapes()
        .filter_map(
            |shape| if let Shape::Text { text, .. } = shape { Some(text.as_str()) } else { None },
        )
        .collect()
}

#[track_caller]
fn assert_says(scene: &Scene, phrases: &[&str]) {
    let all = texts(scene).join(" ").replace('\u{a0}', " ");
    for phrase in phrases {
        assert!(all.contains(phrase), "“{phrase}” is not in: {all}");
    }
}

/// Only the note is set in a serif face.
fn has_note(scene: &Scene) -> bool {
    scene.shapes().any(|shape| matches!(shape, Shape::Text { face: draw::scene::Face::Serif, .. }))
}

#[test]
fn a_longer_suspicion_saves_the_paused_node_and_delays_detection() {
    let with = |seconds: u8| {
        let query =
            format!("nodes=5&seed=14&suspicion={seconds}&do=0s:pause(3,4500);6s:crash(5)&t=14");
        scene(&query, &["detections"], PHONE)
    };
    assert_says(
        &with(3),
        &["False positive: C is declared dead", "E is declared dead after 4.2 s"],
    );
    assert_says(&with(4), &["C refutes the suspicion in time", "E is declared dead after 5.2 s"]);
}

#[test]
fn a_probe_goes_from_a_ping_to_a_verdict() {
    let at = |moment: &str| scene(&format!("nodes=5&do=0s:crash(3)&t={moment}"), &["probe"], DESK);
    assert_says(&at("0.9"), &["Node A pings C", "timeout 0.1 s"]);
    assert_says(&at("1.4"), &["A asks 3 other nodes", "ping-req(C)"]);
    assert_says(&at("2.75"), &["A suspects it, 1.7 s after the crash", "timeout in 2.0 s"]);
    assert_says(
        &at("4.76"),
        &["C is declared dead, 4.7 s after the crash", "no refutation in 3 s"],
    );
}

#[test]
fn a_refutation_shows_its_incarnation_and_stops_the_timer() {
    let scene = scene("nodes=5&seed=14&do=0s:pause(3,2500)&t=4.3", &["history"], DESK);
    assert_says(&scene, &["“alive” with incarnation 1 beats", "Alive", "to spare"]);
}

#[test]
fn a_helper_gets_around_a_broken_link() {
    let scene = scene("nodes=5&seed=2&do=0s:cut-link(1,3)&t=0.9", &["probe"], DESK);
    assert_says(&scene, &["broken link", "E relays ping and ack", "ack in time"]);
    assert!(scene.hits().any(|(_, hit)| hit.act.as_deref() == Some("heal")));
}

#[test]
fn a_crowd_has_a_blue_dot_for_each_node_that_knows() {
    for moment in [1, 3, 5] {
        let query = format!("nodes=1000&do=0s:rumour(500)&t={moment}");
        let scene = scene(&query, &[], DESK);
        // The nodes are drawn after the messages, which may be blue, too.
        let blue = scene.shapes().filter_map(|shape| match shape {
            Shape::Dots { at, fill, .. } if fill.token == Token::Blue => Some(at.len()),
            _ => None,
        });
        assert_eq!(blue.last(), Some(value_of(&format!("gossip?{query}"), "know") as usize));
        assert!(scene.shapes().count() < 100);
    }
}

#[test]
fn the_note_says_when_a_rumour_has_died_out() {
    let at = |sends: u32, moment: u32| {
        scene(&format!("nodes=50&sends={sends}&do=0s:rumour(25)&t={moment}"), &[], DESK)
    };
    assert_says(&at(12, 2), &["each of them tells others"]);
    assert_says(&at(1, 8), &["have stopped repeating it"]);
}

#[test]
fn a_phone_shows_every_counter() {
    let scene =
        scene("method=counters&timeout=4&nodes=5&seed=9&do=3s:crash(3)&t=7.9", &["table"], PHONE);
    let count = |words: &str| texts(&scene).into_iter().filter(|text| *text == words).count();

    // Four running nodes hold the crashed node's last counter, and the current ones of all four.
    assert_eq!((count("4"), count("9")), (4, 16));
}

#[test]
fn phi_reaches_8_after_18_mean_gaps() {
    let link = |moment: &str| {
        format!(
            "gossip?method=all-to-all&nodes=5&deadline=20&spread=constant&do=4s:crash(3)&\
             t={moment}"
        )
    };
    assert!(value_of(&link("3.9"), "phi") < 0.44);
    let phi = value_of(&link("22"), "phi");
    let silence = value_of(&link("22"), "silence");

    // Phi is 8 after 8 / log₁₀(e) = 18.42 mean gaps, and the mean gap is one second.
    assert!((8.0 * silence / phi - 18.42).abs() < 0.01);
}

#[test]
fn every_step_has_its_note_all_the_way() {
    for step in teaching::lessons_of(&gossip::ENTRY).iter().flat_map(|lesson| lesson.steps) {
        let mut player = handout::opened(&gossip::ENTRY, step);
        let from = player.now();
        let parts = Parts::named(player.parts(), step.parts);
        for tenth in 0..=10 {
            player.seek(from + (step.end() - from) * tenth / 10);
            for (width, height) in [DESK, PHONE] {
                let scene = player.scene(&View { parts, ..View::sized(width, height) });
                assert!(has_note(&scene), "{} at {} µs, {width} px", step.title, player.now());
            }
        }
    }
}

#[test]
fn all_parts_stay_inside_at_any_size() {
    let faults =
        "do=0s:jitter(2,900);1s:cut-link(1,4);2s:request(1,2);4s:rumour(3);6s:cut(2-3);8s:crash(1)";
    for settings in [
        "nodes=5",
        "nodes=13",
        "nodes=31&indirect=5",
        "nodes=9&method=counters",
        "nodes=200&method=monitor",
    ] {
        let mut player = run(&format!("gossip?{settings}&{faults}"));
        for tenths in [0, 17, 25, 45, 70, 190] {
            player.seek(tenths * 100 * sim::MS);
            for (width, height) in
                [(320.0, 200.0), (390.0, 354.0), (600.0, 420.0), (838.0, 384.0), (1_400.0, 800.0)]
            {
                for parts in [Parts::NONE, player.first_parts(), Parts::ALL] {
                    let scene = player.scene(&View { parts, ..View::sized(width, height) });
                    testkit::steps::assert_legible(
                        &scene,
                        &format!("{settings} at {tenths}, {width} px, {parts:?}"),
                    );
                }
            }
            // The picture is useless at these sizes, but must not panic.
            for size in [0.0, 30.0] {
                player.scene(&View { parts: Parts::ALL, ..View::sized(size, size) });
            }
        }
    }
}

#[test]
fn a_node_that_restarts_before_the_verdict_is_no_news() {
    let scene = scene("nodes=7&seed=2&do=0s:crash(4);3s:restart(4)&t=5.5", &["history"], DESK);
    assert_says(&scene, &["D is back so soon that all others still list it"]);
}

#[test]
fn the_note_stays_with_the_first_node_that_takes_a_dead_one_back() {
    let query = "method=counters&nodes=10&partners=2&timeout=5&remember=0&deadline=8&seed=8&do=3s:\
                 crash(7)&t=11.2";
    assert_says(&scene(query, &["history"], DESK), &["N5 had forgotten N7", "alive again"]);
}

#[test]
fn small_nodes_have_their_verdict_beside_them() {
    assert!(
        texts(&scene(
            "method=counters&nodes=5&timeout=4&do=1s:crash(3)&t=7",
            &["table"],
            (390.0, 360.0)
        ))
        .contains(&"C dead")
    );
}

#[test]
fn phi_alone_ignores_the_fixed_timeout() {
    let at = |moment| {
        scene(
            &format!("method=all-to-all&nodes=5&timeout=4&deadline=20&do=4s:crash(3)&t={moment}"),
            &["pair"],
            DESK,
        )
    };
    assert_says(&at(11), &["C counts as alive"]);
    assert!(!texts(&at(11)).concat().contains("dead"));
    assert_says(&at(25), &["C counts as dead"]);
}

#[test]
fn a_probes_messages_leave_room_for_its_verdict() {
    assert!(
        texts(&scene("nodes=5&do=0s:crash(3)&t=4.76", &["probe"], (390.0, 360.0)))
            .contains(&"C dead")
    );
}
