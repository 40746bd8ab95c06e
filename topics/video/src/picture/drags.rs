//! What the reader drags: a piece of the bandwidth line, the tank's rim, and the line in the
//! catalogue.

use super::{Focus, Rooms, bandwidth, catalogue, tank};
use crate::actions::STRETCH_SECONDS;
use crate::model::bill::FILMS;
use crate::settings::{Action, LEAST_ROOM_SECONDS, MOST_ROOM_SECONDS, Setting, Settings, Show};
use crate::world::{RIDE_SECONDS, World};
use explainer::settings::Value;
use explainer::{Drawn, Gesture, Strokes, View};
use sim::{Micros, SECOND};
use sketch::{Point, Sketch};

/// A drawn bandwidth is a multiple of this.
const STEP_KBPS: u32 = 500;

enum Change {
    Line { from: u32, to: u32, kbps: u32 },
    Room { seconds: i64 },
    Kept(u32),
}

fn change(world: &World, view: &View, from: Point, to: Point) -> Option<Change> {
    let sketch = Sketch::new(view);
    match world.settings.show {
        Show::Upload => None,
        Show::Catalogue => {
            let rooms = catalogue::Rooms::new(&sketch, view);
            let is_held = from.y >= rooms.films.y
                && (from.x - rooms.line_x(world.settings.kept)).abs() <= sketch.em;
            let kept = ((to.x - rooms.films.x) / rooms.films.w * FILMS as f32).round() as u32;
            is_held.then_some(Change::Kept(kept.min(FILMS)))
        }
        Show::Film | Show::Live => {
            change_of_ride(&sketch, world, &Rooms::new(&sketch, world, view), from, to)
        }
    }
}

fn change_of_ride(
    sketch: &Sketch,
    world: &World,
    rooms: &Rooms,
    from: Point,
    to: Point,
) -> Option<Change> {
    let has_rim = rooms.has_tank && !world.settings.is_one_file();
    if has_rim && tank::walls(world, rooms).top_part(0.0).grown(sketch.em).contains(from) {
        let seconds =
            ((rooms.tank.bottom() - to.y) / tank::height_of(world, rooms, SECOND)).round() as i64;
        return Some(Change::Room {
            seconds: seconds.clamp(LEAST_ROOM_SECONDS, MOST_ROOM_SECONDS),
        });
    }

    let plot = bandwidth::range(sketch, rooms.plot);
    let peak = bandwidth::peak_kbps(world);
    let second = |point: Point| {
        (((point.x - plot.x) / plot.w * RIDE_SECONDS as f32) as u32).min(RIDE_SECONDS - 1)
    };
    if rooms.focus == Focus::Segments || !rooms.plot.grown(sketch.space.medium).contains(from) {
        return None;
    }

    let steps = (plot.bottom() - to.y) / plot.h * peak as f32 / STEP_KBPS as f32;
    let kbps = (steps.round() as u32).saturating_mul(STEP_KBPS).min(peak);

    // A short drag is widened on both sides to `STRETCH_SECONDS`.
    let start = second(from).min(second(to));
    let end = second(from).max(second(to)) + 1;
    let margin = STRETCH_SECONDS.saturating_sub(end - start).div_ceil(2);
    let start = start.saturating_sub(margin).min(RIDE_SECONDS - STRETCH_SECONDS);
    Some(Change::Line { from: start, to: end.max(start + STRETCH_SECONDS), kbps })
}

/// The world as it will be if the reader lets go now.
pub fn preview(world: &World, view: &View) -> Option<World> {
    let drag = view.drag?;
    let mut changed = world.clone();
    match change(world, view, drag.from.into(), drag.to.into())? {
        Change::Line { from, to, kbps } => _ = changed.draw_line(from, to, kbps, kbps).ok()?,
        Change::Room { seconds } => {
            changed.settings.buffer = Value::from_integer(seconds);
            changed.replay();
        }
        Change::Kept(kept) => changed.settings.kept = kept,
    }
    Some(changed)
}

pub struct Drags;

impl Strokes<World> for Drags {
    fn gesture(
        &self,
        world: &World,
        _at: Micros,
        view: &View,
        point: (f32, f32),
    ) -> Option<Gesture> {
        change(world, view, point.into(), point.into()).map(|_| Gesture::Drag)
    }

    fn stroke(
        &self,
        world: &World,
        _at: Micros,
        view: &View,
        from: (f32, f32),
        to: (f32, f32),
    ) -> Result<Drawn<Action>, &'static str> {
        Ok(match change(world, view, from.into(), to.into()).ok_or("")? {
            Change::Line { from, to, kbps } => Drawn::Act(Action::Draw(from, to, kbps, kbps)),
            Change::Room { seconds } => Drawn::Set(vec![Setting::Buffer.to(seconds)]),
            Change::Kept(kept) => Drawn::Set(vec![Setting::Kept.to(kept)]),
        })
    }

    fn hint(&self, settings: &Settings) -> &'static str {
        match settings.show {
            Show::Film | Show::Live => "Drag the bandwidth line, or the rim of the buffer.",
            Show::Upload => "",
            Show::Catalogue => "Drag the line to keep more or fewer videos in the CDN.",
        }
    }
}
