//! Tests the Raft picture, mostly by the texts in it: that it shows what the lessons claim, and
//! that it stays legible at any size.

use super::runs::run;
use draw::scene::{Scene, Shape};
use explainer::{Parts, View};
use raft::picture::Extra;
use teaching::handout;

/// The width and height of the picture on typical screens, in pixels.
const DESK: (f32, f32) = (802.0, 586.0);
const SMALL_PHONE: (f32, f32) = (390.0, 282.0);

/// All texts of a scene, with ordinary spaces in place of non-breaking ones.
fn texts(scene: &Scene) -> Vec<String> {
    let text_of = |shape: &Shape| match shape {
        Shape::Text { text, .. } => Some(text.replace('\u{a0}', " ")),
        _ => None,
    };
    scene.shapes().filter_map(text_of).collect()
}

/// The texts in the last frame of a lesson's step, such as `elect.1`.
fn last_frame(name: &str, (width, height): (f32, f32)) -> Vec<String> {
    let (slug, number) = name.split_once('.').unwrap();
    let step = teaching::lesson::archive::step_named(&raft::ENTRY, slug, number.parse().unwrap())
        .expect(name);
    let mut player = handout::run(&raft::ENTRY, step);
    let view =
        View { parts: Parts::named(player.parts(), step.parts), ..View::sized(width, height) };
    texts(&player.scene(&view))
}

/// The texts that a user sees who opens a link with this query on a desktop.
fn texts_of_link(query: &str) -> Vec<String> {
    let mut player = run(&format!("raft?{query}"));
    let view = View { parts: player.first_parts(), ..View::sized(DESK.0, DESK.1) };
    texts(&player.scene(&view))
}

fn count(texts: &[String], wanted: &str) -> usize {
    texts.iter().filter(|text| *text == wanted).count()
}

#[test]
fn the_last_frame_of_a_step_shows_what_the_lesson_claims() {
    let phrases_by_step: [(&str, &[&str]); 20] = [
        ("order.1", &["every server that has it is down", "v1: ack"]),
        ("elect.2", &["Server B has 3 of 5 votes"]),
        ("elect.3", &["no leader: 288 ms"]),
        ("commit.2", &["The value v1 is on 2 of 3 servers", "20× slower", "v1: ack"]),
        ("commit.1", &["3/3", "commit index"]),
        ("commit.4", &["Server C was behind"]),
        ("commit.5", &["Server A was refused votes"]),
        ("partition.2", &["B’s v1 is on only 2", "v1: no answer", "v2: ack"]),
        ("partition.3", &["v1 was never committed", "was v1"]),
        ("reads.3", &["Only 2 of 5 servers have confirmed", "read: no answer"]),
        ("reads.6", &["It answers v1, although v2 is committed", "clock at 10%", "lease 32 ms"]),
        ("retry.2", &["apply it twice", "again"]),
        ("failures.6", &["every server that has it is down", "region 2"]),
        ("failures.8", &["Server A cannot tell a crash from a partition", "leads term 1"]),
        (
            "old-term.4",
            &[
                "v1 was committed, and yet leader E has overwritten it",
                "was v1",
                "v1: ack, but lost",
            ],
        ),
        ("members.4", &["so it got the snapshot", "snapshot: v3"]),
        ("lock.4", &["late write replaces", "client 1’s data"]),
        ("lock.5", &["it refuses client 1’s write with token 2", "token ≥ 3", "client 2’s data"]),
        ("lock.6", &["takes the write of client 1", "token ≥ 2", "client 1’s data"]),
        ("lock.7", &["Client 1 does not know"]),
    ];
    for (step, phrases) in phrases_by_step {
        for room in [DESK, SMALL_PHONE] {
            let said = last_frame(step, room).join(" ");
            for phrase in phrases {
                assert!(said.contains(phrase), "{step} in {room:?} lacks “{phrase}”: {said}");
            }
        }
    }
}

#[test]
fn the_first_election_ends_with_heartbeats_on_their_way() {
    for room in [DESK, SMALL_PHONE] {
        assert_eq!(count(&last_frame("elect.1", room), "heartbeat"), 2);
    }
}

#[test]
fn every_frame_of_every_step_has_room_for_its_note() {
    const FONT_SIZE: f32 = 14.0;
    // The note is the only text in a serif face.
    let is_note =
        |shape: &Shape| matches!(shape, Shape::Text { face: draw::scene::Face::Serif, .. });

    for step in testkit::steps::steps(&raft::REGISTRATION) {
        let mut player = step.begun();
        let from = player.now();
        let to = step.step.end();
        for moment in (0..=12).map(|twelfth| from + (to - from) * twelfth / 12) {
            player.seek(moment);
            for (width, height) in [DESK, SMALL_PHONE, (360.0, 282.0)] {
                let view = step.view(&*player, (width, height, FONT_SIZE));
                let has_note = player.scene(&view).shapes().any(is_note);
                assert!(has_note, "{} at {moment} µs, {width} px", step.place);
            }
        }
    }
}

#[test]
fn a_value_has_a_cell_in_each_log_that_it_has_reached() {
    let copies_after_crashes =
        [("", 5), ("390ms:crash(1);", 4), ("390ms:crash(1);390ms:crash(3);390ms:crash(4);", 2)];
    for (crashes, copies) in copies_after_crashes {
        let texts = texts_of_link(&format!("servers=5&do={crashes}400ms:write&t=470ms"));
        assert_eq!(count(&texts, "v1"), copies);
        assert!(texts.contains(&format!("{copies}/5")));
    }
}

#[test]
fn the_first_view_has_a_leader_a_log_and_a_write_to_press() {
    let query = raft::ENTRY.meta.first.replace("&play=1", "");
    let texts = texts_of_link(&query);
    assert_eq!(count(&texts, "leader"), 1);
    assert_eq!(count(&texts, "v3"), 5);
    assert_eq!(run(&format!("raft?{query}")).action_buttons()[0].act, "write");
}

#[test]
fn the_first_view_has_the_same_values_with_pre_vote() {
    let query = raft::ENTRY.meta.first.replace("&play=1", "&pre-vote=on");
    let (_, complaints) = testkit::steps::open(&raft::REGISTRATION, &query);
    assert!(complaints.is_empty(), "{complaints:?}");
    assert_eq!(count(&texts_of_link(&query), "v3"), 5);
}

#[test]
fn a_write_can_be_pressed_during_an_election() {
    // Server 2 is the leader until it crashes.
    let mut player = run("raft?do=400ms:crash(2)&t=500ms");
    let write = player.action_buttons().remove(0);
    assert_eq!(write.label, "Write a value");
    player.act(&write.act).unwrap();
    assert_eq!(player.events().last().unwrap().head, "Client 1 finds no leader.");
}

#[test]
fn drawing_at_a_tiny_size_does_not_panic() {
    for query in [
        "servers=9&regions=3&do=400ms:lock(1);420ms:cut(135)&t=700ms",
        "servers=1&do=400ms:write&t=410ms",
    ] {
        let mut player = run(&format!("raft?{query}"));
        for (width, height) in [(0.0, 0.0), (1.0, 900.0), (900.0, 1.0), (60.0, 40.0)] {
            for parts in [Parts::NONE, player.first_parts()] {
                player.scene(&View { parts, ..View::sized(width, height) });
            }
        }
    }
}

#[test]
fn extreme_runs_stay_legible_with_every_part() {
    let queries = [
        "servers=1&snapshot=1&do=400ms:write;410ms:write;420ms:wipe(1)",
        "servers=2&reads=lease&retry=30&do=400ms:cut-link(1,2);410ms:write;420ms:read",
        "servers=9&regions=3&do=400ms:cut(135);410ms:write;420ms:pause(1,200);430ms:mute(9);700ms:\
         outage(2)",
        "servers=7&heartbeat=10&delay=60&loss=30&timeout=20&do=100ms:cut(7)",
        "servers=5&fencing=on&snapshot=2&do=400ms:lock(1);410ms:lock(2);500ms:store(1);510ms:\
         stall(1,900);520ms:add(6)",
    ];
    let sizes = [DESK, SMALL_PHONE, (838.0, 384.0), (320.0, 640.0), (600.0, 420.0)];

    for query in queries {
        let mut player = run(&format!("raft?{query}"));
        let default_parts = player.first_parts();
        let without_logs = default_parts.with(Extra::Table, false);
        for at in (0..1_000).step_by(37).map(|ms| ms * sim::MS) {
            player.seek(at);
            for (width, height) in sizes {
                for parts in [Parts::NONE, default_parts, without_logs, Parts::ALL] {
                    let scene = player.scene(&View { parts, ..View::sized(width, height) });
                    let context = format!("{query} at {at} µs, {width} px, {parts:?}");
                    testkit::steps::assert_legible(&scene, &context);
                    testkit::steps::assert_legible(
                        &scene,
                        &format!("{query} at {at} µs, {width} px, {parts:?}"),
                    );
                }
            }
        }
    }
}

#[test]
fn the_first_lesson_and_redlock_leave_out_what_they_do_not_explain() {
    for size in [DESK, SMALL_PHONE] {
        assert_eq!(count(&last_frame("order.2", size), "v2"), 3);
        assert!(last_frame("lock.7", size).concat().contains("Five Redis servers"));
        for step in ["order.1", "order.2", "lock.7", "lock.8"] {
            let shown = last_frame(step, size).join(" ");
            for jargon in ["term", "entry", "token", "commit index"] {
                assert!(!shown.contains(jargon), "{step}: {shown}");
            }
        }
    }
}

#[test]
fn an_election_can_be_shown_without_entries() {
    // Normally, the new leader's first entry is a labelled message. This lesson shows only votes.
    assert!(count(&texts_of_link("servers=5&t=190ms"), "entry 1") > 0);

    let texts = last_frame("elect.2", DESK);
    assert_eq!(count(&texts, "entry 1"), 0);
    assert_eq!(count(&texts, "yes"), 4);
}
