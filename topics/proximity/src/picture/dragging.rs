//! The reader drags the centre of the search, or the handle on its circle.

use super::layout::Layout;
use crate::settings::{Action, Settings, Show};
use crate::town::{MAP_PARTS, Town};
use explainer::{Drawn, Gesture, Strokes, View};
use sim::Micros;
use sketch::{Point, Sketch};
use steps::World;

/// How far from the handle it can be taken, in pixels.
const REACH: f32 = 16.0;

pub struct Dragging;

fn action(town: &Town, layout: &Layout, from: Point, to: Point) -> Action {
    let (east, north) = layout.shares(to);
    let centre = town.circle().centre;
    let holds_grip =
        from.distance_to(layout.grip(town)) < REACH.min(from.distance_to(layout.point(centre)));
    if holds_grip && town.settings.show == Show::Search {
        let metres = centre.metres_to(town.index.grid.area.at(east, north)) as u32;
        return Action::Radius(metres.min(town.largest_radius()).max(1));
    }
    let parts = |share: f64| (share * f64::from(MAP_PARTS) + 0.5) as u32;
    Action::Near(parts(east), parts(north))
}

/// The town as it will be if the reader lets go here.
pub fn preview(town: &Town, layout: &Layout, from: Point, to: Point) -> Option<Town> {
    let mut preview = town.clone();
    preview.aim(&action(town, layout, from, to)).ok()?;
    preview.answer_now();
    Some(preview)
}

impl Strokes<steps::World<Town>> for Dragging {
    fn gesture(
        &self,
        world: &World<Town>,
        _at: Micros,
        view: &View,
        point: (f32, f32),
    ) -> Option<Gesture> {
        let map = Layout::new(&Sketch::new(view), view, world.shown()).map;
        map.contains(point.into()).then_some(Gesture::Drag)
    }

    fn stroke(
        &self,
        world: &World<Town>,
        _at: Micros,
        view: &View,
        from: (f32, f32),
        to: (f32, f32),
    ) -> Result<Drawn<Action>, &'static str> {
        let town = world.shown();
        let layout = Layout::new(&Sketch::new(view), view, town);
        Ok(Drawn::Act(action(town, &layout, from.into(), to.into())))
    }

    fn hint(&self, settings: &Settings) -> &'static str {
        match settings.show {
            Show::Search => {
                "Drag on the map to move, or drag the square handle to change the radius."
            }
            Show::Zone => "Drag on the map to move.",
        }
    }
}
