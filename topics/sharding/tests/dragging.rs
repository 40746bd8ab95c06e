//! Tests which action a drag in the picture causes. The picture is 800 pixels wide, with two shards
//! on four machines.

use draw::scene::Shape;
use explainer::{Drag, Drawing, Drawn, LinkAction, SettingsSchema, Simulation, Strokes, View};
use sharding::picture::Dragging;
use sharding::settings::{Method, Settings};
use sharding::world::World;

/// Heights at which the pointer is over the keys, and over the shards.
const KEYS_Y: f32 = 150.0;
const SHARDS_Y: f32 = 430.0;

/// The action that a drag causes, as a link spells it.
fn drag(method: Method, from: (f32, f32), to: (f32, f32)) -> Option<String> {
    let world =
        World::new(&Settings { method, shards: 2, ..Settings::new() }, 1, &Default::default());
    let view = View::sized(800.0, 586.0);
    Dragging.gesture(&world, 0, &view, from)?;
    match Dragging.stroke(&world, 0, &view, from, to) {
        Ok(Drawn::Act(action)) => Some(action.to_link()),
        _ => None,
    }
}

#[test]
fn a_shard_is_dragged_to_the_nearest_machine() {
    assert_eq!(drag(Method::Hash, (100.0, SHARDS_Y), (900.0, 0.0)).as_deref(), Some("move(1,4)"));
    assert_eq!(drag(Method::Hash, (100.0, SHARDS_Y), (110.0, SHARDS_Y)), None);
}

#[test]
fn a_drag_in_the_key_space_depends_on_the_method() {
    assert_eq!(drag(Method::Hash, (60.0, KEYS_Y), (-50.0, KEYS_Y)).as_deref(), Some("keys(1,3)"));
    assert_eq!(
        drag(Method::Directory, (60.0, KEYS_Y), (300.0, SHARDS_Y)).as_deref(),
        Some("assign(3,2)")
    );

    // Of drags that begin every 4 pixels, only those within reach of the one border move it.
    let along_the_keys = (20..780)
        .step_by(4)
        .filter_map(|x| drag(Method::Range, (x as f32, KEYS_Y), (205.0, KEYS_Y)));
    let on_the_border: Vec<_> =
        along_the_keys.filter(|action| action.starts_with("border")).collect();
    assert!(
        (4..=5).contains(&on_the_border.len())
            && on_the_border.iter().all(|action| action == "border(1,11)")
    );
}

#[test]
fn the_picture_names_the_shard_that_is_held() {
    let world = World::new(&Settings::new(), 1, &Default::default());
    let mentions = |drag| {
        let scene =
            world.scene(0, &View { drag, ..View::sized(800.0, 586.0) }, &mut Default::default());
        scene
            .shapes()
            .filter(|shape| matches!(shape, Shape::Text { text, .. } if text == "Shard 1"))
            .count()
    };
    assert_eq!(
        (mentions(None), mentions(Some(Drag { from: (100.0, SHARDS_Y), to: (500.0, SHARDS_Y) }))),
        (1, 2)
    );
}
