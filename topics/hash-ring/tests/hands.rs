//! Tests dragging and clicking on a small ring, and how rings of different sizes are drawn.

use super::ring::open;
use draw::scene::{Scene, Shape};
use explainer::{Drag, Drawn, Gesture, Parts, Player, Verdict, View};
use std::rc::Rc;

/// A run with the servers Cedar, Willow and Linden, and with keys such as “mug:9151”.
const SHOP: &str = "names=shop&servers=3&vnodes=2&keys=24";

fn view() -> View {
    View {
        parts: Parts::ALL.with_buttons(<hash_ring::Registered as explainer::Drawing>::PARTS),
        ..View::sized(880.0, 600.0)
    }
}

/// The centre of the topmost hit area whose label starts with `name`. Of a server's points, that is
/// the last one clockwise.
fn centre_of(player: &mut dyn Player, name: &str) -> (f32, f32) {
    let scene = player.scene(&view());
    let (left, top, right, bottom) =
        scene.hits().find(|(_, hit)| hit.label.starts_with(name)).unwrap().0.bounds();
    (left.midpoint(right), top.midpoint(bottom))
}

/// Drags, plays the resulting action to its end, and returns that action.
fn drag(player: &mut dyn Player, from: (f32, f32), to: (f32, f32)) -> String {
    let Ok(Drawn::Act(action)) = player.stroke(&view(), from, to) else {
        panic!("the drag does nothing")
    };
    player.act(&action).unwrap();
    player.seek(player.end());
    action
}

fn owner_of_first_key(player: &dyn Player) -> String {
    player.subject_state(player.parse_subject("key-0").unwrap()).unwrap()
}

fn arcs(scene: Scene) -> Vec<Shape> {
    scene.shapes().filter(|shape| matches!(shape, Shape::Arcs { .. })).cloned().collect()
}

#[test]
fn a_dragged_server_gets_the_arcs_of_its_preview_and_keeps_them() {
    let player = &mut *open(SHOP);
    let from = centre_of(player, "Cedar");
    let to = centre_of(player, "bottle:612");
    assert_eq!(player.gesture(&view(), from), Some(Gesture::Drag));
    assert_eq!(owner_of_first_key(player), "on Willow");
    let preview = arcs(player.scene(&View { drag: Some(Drag { from, to }), ..view() }));
    assert!(drag(player, from, to).starts_with("move(1,2,23"));
    assert_eq!(arcs(player.scene(&view())), preview);
    for action in ["add", "leave(3)"] {
        player.act(action).unwrap();
        assert_eq!(owner_of_first_key(player), "on Cedar");
    }
}

#[test]
fn servers_are_dragged_onto_the_ring_and_off_it() {
    let player = &mut *open(SHOP);
    let spare = centre_of(player, "Add a server");
    let bottle = centre_of(player, "bottle:612");
    assert!(player.stroke(&view(), spare, (0.0, 0.0)).is_err());
    drag(player, spare, bottle);
    assert_eq!(owner_of_first_key(player), "on Hazel");
    let hazel = centre_of(player, "Hazel");
    assert_eq!(drag(player, hazel, (0.0, 0.0)), "leave(4)");
    assert_eq!(player.gesture(&view(), hazel), None);
}

fn shows_text(scene: &Scene, words: &str) -> bool {
    scene.shapes().any(|shape| format!("{shape:?}").contains(words))
}

#[test]
fn the_counts_under_a_ring_follow_a_drag() {
    let player = &mut *open("names=shop&servers=4&vnodes=1&keys=24");
    let phone = View {
        parts: Parts::ALL.with_buttons(<hash_ring::Registered as explainer::Drawing>::PARTS),
        ..View::sized(390.0, 360.0)
    };
    let scene = player.scene(&phone);
    assert!(shows_text(&scene, "Hazel: 5"));
    let (left, top, right, bottom) =
        scene.hits().find(|(_, hit)| hit.label.starts_with("Linden")).unwrap().0.bounds();
    let drag = Some(Drag { from: (left.midpoint(right), top.midpoint(bottom)), to: (0.0, 0.0) });
    assert!(shows_text(&player.scene(&View { drag, ..phone }), "Hazel: 10"));
}

#[test]
fn a_click_looks_a_key_up() {
    let player = &mut *open(SHOP);
    let mug = centre_of(player, "mug:9151");
    assert_eq!(player.gesture(&view(), mug), Some(Gesture::Click));
    assert_eq!(drag(player, mug, mug), "lookup(mug:9151)");
}

#[test]
fn points_are_placed_by_hand_only_where_they_would_stay() {
    for placement in ["mod-n", "groupcache"] {
        let mut player = open(&format!("{SHOP}&placement={placement}"));
        for action in ["add-at(90)", "move(1,1,90)"] {
            assert!(player.act(action).unwrap_err().contains("no points to place by hand"));
        }
    }
}

/// Keys and points are pushed apart to make room, but a key never leaves the arc of its owner.
#[test]
fn each_key_of_a_crowded_ring_lies_on_its_owners_arc() {
    for seed in 0..8 {
        let player = &mut *open(&format!("servers=7&vnodes=2&keys=36&seed={seed}"));
        let scene = player.scene(&view());
        for key in (0..36).map(hash_ring::subjects::key) {
            let (left, top, right, bottom) =
                scene.hits().find(|(_, hit)| hit.subject == Some(key)).unwrap().0.bounds();
            let is_below =
                |shape: &Shape| shape.distance(left.midpoint(right), top.midpoint(bottom)) <= 0.0;
            let arc = scene
                .hits()
                .find(|(shape, _)| matches!(shape, Shape::Arcs { .. }) && is_below(shape))
                .unwrap();
            assert_eq!(
                player.subject_state(key),
                player.subject_name(arc.1.subject.unwrap()).map(|name| format!("on {name}"))
            );
        }
    }
}

#[test]
fn moving_many_keys_reuses_the_static_layer_and_adds_few_shapes() {
    for placement in ["ring", "mod-n"] {
        let mut player = open(&format!("placement={placement}&keys=20000&do=1s:add&t=1.5"));
        let first = player.scene(&view());
        player.seek(2_000_000);
        let second = player.scene(&view());
        assert!(Rc::ptr_eq(&first.base, &second.base) && first.live != second.live);
        assert!(second.live.items.len() < 150 && second.picks.is_some());
        let pixels = [&second.base.cloud, &second.live.cloud]
            .into_iter()
            .flatten()
            .map(|cloud| cloud.ink.len());
        assert_eq!(pixels.sum::<usize>(), if placement == "ring" { 0 } else { 20_000 });
    }
}

/// In an upright picture, the rows begin at its very edge.
#[test]
fn large_dots_fly_inside_an_upright_picture() {
    let mut player = open("keys=40&do=0s:add");
    for tenth in 0..18 {
        player.seek(tenth * 100_000);
        assert!(
            player.scene(&View::sized(360.0, 640.0)).shapes().all(|shape| shape.bounds().0 >= 0.0)
        );
    }
}

#[test]
fn the_first_run_breaks_no_check() {
    let mut player = open(hash_ring::ENTRY.meta.first);
    player.seek(player.end());
    assert!(player.checks().iter().all(|check| check.verdict == Verdict::Holds));
}
