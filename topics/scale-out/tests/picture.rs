//! Tests of what the picture shows. A scene is given by a link's query, the optional parts that are
//! shown, and a size in pixels.

use draw::scene::{Scene, Shape, Token};
use explainer::{Drawing, Parts, View};
use scale_out::Setting;
use scale_out::world::World;
use testkit::steps::{assert_legible, open, steps};

const DESK: (f32, f32) = (802.0, 586.0);
const PHONE: (f32, f32) = (390.0, 282.0);

fn scene(query: &str, parts: &[&str], (width, height): (f32, f32)) -> Scene {
    let (mut player, complaints) = open(&scale_out::REGISTRATION, query);
    assert!(complaints.is_empty(), "{complaints:?}");
    let parts = Parts::named(player.parts(), parts);
    player.scene(&View { parts, ..View::sized(width, height) })
}

fn words(scene: &Scene) -> String {
    let texts = scene.shapes().filter_map(|shape| match shape {
        Shape::Text { text, .. } => Some(text.replace('\u{a0}', " ")),
        _ => None,
    });
    let texts: Vec<_> = texts.collect();
    texts.join(" ")
}

/// The number of tiles in all fields of blue machines. Each row of tiles is one dashed line.
fn tiles(scene: &Scene) -> u32 {
    let of_row = |shape: &Shape| match shape {
        Shape::Line { x1, x2, stroke, .. } if stroke.ink.token == Token::Blue => {
            stroke.dash.map(|(tile, gap)| ((x2 - x1) / (tile + gap)).ceil() as u32)
        }
        _ => None,
    };
    scene.shapes().filter_map(of_row).sum()
}

#[test]
fn every_web_server_is_a_tile() {
    for (users, servers) in [(1_000_000, 45), (10_000_000, 349), (100_000_000, 3_474)] {
        assert_eq!(tiles(&scene(&format!("users={users}"), &[], DESK)), servers);
    }
}

#[test]
fn the_hot_shard_has_its_load_and_the_note() {
    for room in [DESK, PHONE] {
        let said = words(&scene("users=100000000&do=1s:hot(20)&t=3s", &["data"], room));
        assert!(said.contains("424%") && said.contains("77%"), "{said}");
        assert!(said.contains("row gets 20% of all writes"), "{said}");
    }
}

#[test]
fn round_trips_add_up_while_the_reader_watches() {
    let at = |moment: &str| words(&scene(&format!("users=3000000&t={moment}"), &["trips"], DESK));
    assert!(!at("0s").contains("TCP") && !at("0s").contains(" ms"));
    assert!(at("1800ms").contains("300 ms") && !at("1800ms").contains("page"));
    assert!(at("3s").contains("450 ms"));
}

#[test]
fn every_step_ends_with_a_note() {
    for step in steps(&scale_out::REGISTRATION) {
        for (width, height, text) in
            [(DESK.0, DESK.1, 14.0), (PHONE.0, PHONE.1, 14.0), (830.0, 540.0, 20.0)]
        {
            let mut player = step.ended();
            let view = step.view(&*player, (width, height, text));
            let is_note =
                |shape: &Shape| matches!(shape, Shape::Text { face: draw::scene::Face::Serif, .. });
            assert!(player.scene(&view).shapes().any(is_note), "{} at {width} px", step.place);
        }
    }
}

#[test]
fn extreme_systems_fit_with_any_parts() {
    let keys: Vec<_> = World::PARTS.iter().map(|part| part.key).collect();
    for query in [
        "users=1&do=1s:add(cache);1s:add(site);1s:add(queue);1s:add(sessions);1s:add(cdn)&t=2s",
        "users=1&growth=manual&do=1s:users(100000000)&t=2s",
        "users=100000000&requests=10000&peak=20&writes=100&jobs=100&do=1s:hot(100)&t=2s",
        "users=100000000&reads=200&hits=0&replicas=15&do=1s:resize(16);2s:crash(site)&t=4s",
    ] {
        // Each bit of `chosen` says whether one of the optional parts is shown.
        for chosen in testkit::tier::sample(0..1 << keys.len()) {
            let parts: Vec<_> = (0..keys.len())
                .filter(|index| (chosen >> index) & 1 == 1)
                .map(|index| keys[index])
                .collect();
            for room in [DESK, PHONE, (838.0, 384.0), (320.0, 640.0)] {
                assert_legible(&scene(query, &parts, room), &format!("{query} {parts:?} {room:?}"));
            }
        }
    }
}

#[test]
fn the_note_names_the_latest_action() {
    let said = |actions: &str| words(&scene(&format!("users=1000000&do={actions}&t=4"), &[], DESK));
    assert!(said("1s:crash(database);2s:hot(20)").contains("A celebrity posts."));
    assert!(said("1s:crash(database);2s:repair").contains("Repaired."));
    assert!(said("1s:users(20000000);2s:crash(database);3s:hot(20)").contains("the hot key loads"));
    assert!(!said("1s:hot(20);2s:hot(0)").contains("shard"));
}

#[test]
fn moving_the_slider_overrides_an_action_that_set_the_users() {
    let (mut player, _) = open(&scale_out::REGISTRATION, "do=1s:users(5000000)&t=2");
    assert_eq!(player.present_values(), [Setting::Users.to(5_000_000)]);
    let index = player.schema().iter().position(|spec| spec.is(Setting::Users)).unwrap();
    player.set_setting(index, 7);
    assert_eq!(player.present_values(), [Setting::Users.to(7)]);
}

#[test]
fn a_session_store_is_offered_once_and_not_after_the_crash() {
    for (script, wanted) in [("", 1), ("&do=0s:add(sessions)", 0), ("&do=0s:crash(web)", 0)] {
        let (player, _) = open(&scale_out::REGISTRATION, &format!("users=60000{script}"));
        assert_eq!(
            player.action_buttons().iter().filter(|button| button.act == "add(sessions)").count(),
            wanted,
            "{script}"
        );
    }
}
