//! Whole runs, and dragging.

use super::runs;
use draw::scene::Shape;
use explainer::{Drawing as _, Drawn, SettingsSchema, Simulation, Strokes, View};
use proximity::picture::Dragging;
use proximity::settings::{Action, Settings};
use proximity::town::Town;
use steps::World;

#[test]
fn the_cost_counts_each_cell_and_place_once() {
    let value_of = |settings: &str, key| {
        runs::value_of(&format!("proximity?{settings}&do=0s:near(485,375)&t=5"), key)
    };
    assert_eq!(value_of("index=scan", "read"), 256.0);
    assert_eq!(
        (value_of("index=geohash", "cells"), value_of("index=geohash", "scans")),
        (9.0, 5.0)
    );
    assert_eq!(value_of("index=geohash", "read"), value_of("index=hilbert", "read"));
}

#[test]
fn the_handle_drags_the_radius_and_the_map_drags_the_centre() {
    let world = World::<Town>::new(&Settings::new(), 1, &Default::default());
    let view = View::sized(802.0, 586.0);
    let scene = world.scene(0, &view, &mut ());
    let handle = scene.shapes().find_map(|shape| match shape {
        Shape::Rect { x, y, w, h, stroke: Some(_), .. } if w == h && *w < 10.0 => {
            Some((x + w / 2.0, y + h / 2.0))
        }
        _ => None,
    });
    let (x, y) = handle.expect("a square handle");
    let dragged = |from, to| Dragging.stroke(&world, 0, &view, from, to);
    // The map is 782 pixels and 1,222 m wide, so 60 pixels add 94 m to the first 90.
    assert!(matches!(dragged((x, y), (x, y - 60.0)), Ok(Drawn::Act(Action::Radius(180..190)))));
    assert_eq!(dragged((x, y + 58.0), (-50.0, -50.0)), Ok(Drawn::Act(Action::Near(0, 1000))));
}
