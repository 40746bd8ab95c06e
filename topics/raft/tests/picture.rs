//! What the picture shows.

use super::runs::run;
use draw::scene::{Scene, Shape};
use explainer::{Parts, View, handout};
use raft::picture::Extra;

const DESK: (f32, f32) = (802.0, 586.0);
const SMALL_PHONE: (f32, f32) = (390.0, 282.0);

fn texts(scene: &Scene) -> Vec<String> {
    let text = |shape: &Shape| {
        if let Shape::Text { text, .. } = shape { Some(text.replace('\u{a0}', " ")) } else { None }
    };
    scene.shapes().filter_map(text).collect()
}

/// The texts in the last frame of a lesson's step, such as `elect.1`.
fn last_frame(name: &str, (width, height): (f32, f32)) -> Vec<String> {
    let (slug, number) = name.split_once('.').unwrap();
    let lesson = (raft::ENTRY.lessons)().iter().find(|lesson| lesson.slug == slug).unwrap();
    let step = &lesson.steps[number.parse::<usize>().unwrap() - 1];
    let mut player = handout::run(&raft::ENTRY, step);
    let view =
        View { parts: Parts::named(player.parts(), step.parts), ..View::sized(width, height) };
    texts(&player.scene(&view))
}

fn explored(query: &str) -> Vec<String> {
    let mut player = run(&format!("raft?{query}"));
    let view = View { parts: player.first_parts(), ..View::sized(DESK.0, DESK.1) };
    texts(&player.scene(&view))
}

fn count(texts: &[String], wanted: &str) -> usize {
    texts.iter().filter(|text| *text == wanted).count()
}

#[test]
fn last_frames_prove_their_words_on_a_desk_and_a_phone() {
    let proofs: [(&str, &[&str]); 20] = [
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
    for (step, phrases) in proofs {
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
    let is_note =
        |shape: &Shape| matches!(shape, Shape::Text { face: draw::scene::Face::Serif, .. });
    for at in testkit::steps::steps(&raft::REGISTRATION) {
        let mut player = at.begun();
        let from = player.now();
        let to = at.step.end();
        for moment in (0..=12).map(|twelfth| from + (to - from) * twelfth / 12) {
            player.seek(moment);
            for (width, height) in [DESK, SMALL_PHONE, (360.0, 282.0)] {
                let view = at.view(&*player, (width, height, 14.0));
                assert!(
                    player.scene(&view).shapes().any(is_note),
                    "{} at {moment} µs, {width} px",
                    at.place
                );
            }
        }
    }
}

#[test]
fn a_value_has_a_cell_in_each_log_that_it_has_reached() {
    for (crashes, copies) in
        [("", 5), ("390ms:crash(1);", 4), ("390ms:crash(1);390ms:crash(3);390ms:crash(4);", 2)]
    {
        let texts = explored(&format!("servers=5&do={crashes}400ms:write&t=470ms"));
        assert_eq!(count(&texts, "v1"), copies);
        assert!(texts.contains(&format!("{copies}/5")));
    }
}

#[test]
fn the_first_view_has_a_leader_a_log_and_a_write_to_press() {
    let query = raft::ENTRY.meta.first.replace("&play=1", "");
    let texts = explored(&query);
    assert_eq!((count(&texts, "leader"), count(&texts, "v3")), (1, 5));
    assert_eq!(run(&format!("raft?{query}")).action_buttons()[0].act, "write");
}

#[test]
fn the_first_view_has_the_same_values_with_pre_vote() {
    let query = raft::ENTRY.meta.first.replace("&play=1", "&pre-vote=on");
    let (_, complaints) = testkit::steps::open(&raft::REGISTRATION, &query);
    assert!(complaints.is_empty(), "{complaints:?}");
    assert_eq!(count(&explored(&query), "v3"), 5);
}

#[test]
fn a_write_can_be_pressed_during_an_election() {
    let mut player = run("raft?do=400ms:crash(2)&t=500ms");
    let write = player.action_buttons().remove(0);
    assert_eq!(write.label, "Write a value");
    player.act(&write.act).unwrap();
    assert_eq!(player.events().last().unwrap().head, "Client 1 finds no leader.");
}

#[test]
fn no_room_is_too_small_to_draw_in() {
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
    for query in queries {
        let mut player = run(&format!("raft?{query}"));
        let first = player.first_parts();
        for at in (0..1_000).step_by(37).map(|ms| ms * sim::MS) {
            player.seek(at);
            for (width, height) in
                [DESK, SMALL_PHONE, (838.0, 384.0), (320.0, 640.0), (600.0, 420.0)]
            {
                for parts in [Parts::NONE, first, first.with(Extra::Table, false), Parts::ALL] {
                    let scene = player.scene(&View { parts, ..View::sized(width, height) });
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
            let all = last_frame(step, size).join(" ");
            assert!(
                !["term", "entry", "token", "commit index"].iter().any(|word| all.contains(word)),
                "{step}: {all}"
            );
        }
    }
}

#[test]
fn an_election_can_be_shown_without_entries() {
    assert!(count(&explored("servers=5&t=190ms"), "entry 1") > 0);
    let texts = last_frame("elect.2", DESK);
    assert_eq!((count(&texts, "entry 1"), count(&texts, "yes")), (0, 4));
}
