//! The layout of the shop's picture, and dragging the query on its map. From the top: the note, the
//! map (softer to the right, larger upwards), the stored lists, and the legend.

use crate::engine::Engine;
use crate::settings::{Action, Settings};
use crate::shop::catalogue::{FAR_CORNER, Position};
use explainer::{Drawn, Gesture, Strokes, View};
use sim::Micros;
use sketch::{Area, Point, Sketch, Track};
use steps::World;

/// A product's radius and the height of the lists, as shares of the map's and the stage's height.
const DOT_SHARE: f32 = 0.012;
const STORAGE_SHARE: f32 = 0.075;
const MIN_DOT_RADIUS: f32 = 2.6;

pub struct Layout {
    pub note: Area,
    pub map: Area,
    pub storage: Area,
    pub legend: Area,
    pub dot_radius: f32,
}

impl Layout {
    pub fn new(sketch: &Sketch) -> Layout {
        let stage = sketch.stage();
        // Both axes have one scale, so that what looks nearest is nearest.
        let aspect = FAR_CORNER[0] as f32 / FAR_CORNER[1] as f32;
        let map = Track::rest().at_most(stage.w / aspect);
        let tracks =
            [sketch.note_row(1), map, Track::fixed(stage.h * STORAGE_SHARE), sketch.lines(1)];
        let [note, map, storage, legend] = stage.rows(sketch.space.medium, tracks);
        let map = map.fitted(aspect);
        let dot_radius = (map.h * DOT_SHARE).max(MIN_DOT_RADIUS);
        Layout { note, map, storage: map.in_row(storage), legend: map.in_row(legend), dot_radius }
    }

    /// The point of the picture at which a vector is drawn.
    pub fn point(&self, vector: &[f64]) -> Point {
        let share = |axis: usize| {
            vector.get(axis).map_or(0.0, |value| *value as f32 / FAR_CORNER[axis] as f32)
        };
        self.map.point(share(0), 1.0 - share(1))
    }

    /// The position on the map that is nearest to a point of the picture.
    pub fn position(&self, point: Point) -> Position {
        let shares =
            [(point.x - self.map.x) / self.map.w, 1.0 - (point.y - self.map.y) / self.map.h];
        [0, 1].map(|axis| {
            ((shares[axis] * FAR_CORNER[axis] as f32 + 0.5) as u32).min(FAR_CORNER[axis])
        })
    }
}

/// Turns a drag on the map into a search for the nearest products.
pub struct Dragging;

impl Strokes<World<Engine>> for Dragging {
    fn gesture(
        &self,
        world: &World<Engine>,
        _at: Micros,
        view: &View,
        point: (f32, f32),
    ) -> Option<Gesture> {
        let is_on_map =
            self.shows_hint(world) && Layout::new(&Sketch::new(view)).map.contains(point.into());
        is_on_map.then_some(Gesture::Drag)
    }

    fn stroke(
        &self,
        world: &World<Engine>,
        _at: Micros,
        view: &View,
        _from: (f32, f32),
        to: (f32, f32),
    ) -> Result<Drawn<Action>, &'static str> {
        let [softness, size] = Layout::new(&Sketch::new(view)).position(to.into());
        if self.shows_hint(world) { Ok(Drawn::Act(Action::Near(softness, size))) } else { Err("") }
    }

    fn hint(&self, settings: &Settings) -> &'static str {
        if settings.has_map() { "Drag on the map to move the query." } else { "" }
    }

    fn shows_hint(&self, world: &World<Engine>) -> bool {
        world.shown().settings.has_map()
    }
}
