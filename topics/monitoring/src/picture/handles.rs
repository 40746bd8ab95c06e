//! What the reader can drag or click to change a setting.

use super::Picture;
use crate::settings::{Action, Setting, Settings, Show};
use crate::world::World;
use draw::scene::Token;
use explainer::{Drawn, Gesture, Strokes, View};
use sim::Micros;
use sketch::sizes::{MEDIUM, THICK};
use sketch::{Area, Em, Point, Style};
use std::ops::RangeInclusive;

const KNOB_RADIUS: Em = Em(0.35);

pub struct Handle {
    pub area: Area,
    pub setting: Setting,
    pub value: u32,
    pub range: RangeInclusive<u32>,
    /// How the value changes with a pixel to the right and with a pixel down. `None` for a click.
    pub per_pixel: Option<(f32, f32)>,
}

impl Picture<'_> {
    pub(super) fn knob(&mut self, at: Point) {
        self.sketch.circle(
            at,
            KNOB_RADIUS * self.sketch.em,
            Style::filled(Token::Card).outlined(Token::Ink, MEDIUM),
        );
    }

    fn handle_at(&self, (x, y): (f32, f32)) -> Option<&Handle> {
        let point = Point::new(x, y);
        let reach = |handle: &Handle| if handle.per_pixel.is_some() { self.sketch.em } else { 0.0 };
        let near =
            self.handles.iter().filter(|handle| handle.area.grown(reach(handle)).contains(point));
        near.min_by_key(|handle| handle.area.middle().distance_to(point) as u32)
    }

    pub(super) fn draw_drag(&mut self) {
        let Some(drag) = self.view.drag else { return };
        let (from_x, from_y) = drag.from;
        let (to_x, to_y) = drag.to;
        let Some(&Handle { area, per_pixel: Some((_, vertical)), .. }) = self.handle_at(drag.from)
        else {
            return;
        };
        let moved = if vertical == 0.0 {
            area.moved(to_x - from_x, 0.0)
        } else {
            area.moved(0.0, to_y - from_y)
        };
        self.sketch.begin_overlay();
        self.sketch.rect(
            moved.grown(1.0).moved_into(self.sketch.stage()),
            0.0,
            Style::line(Token::Blue, THICK),
        );
    }
}

pub struct Handles;

impl Strokes<World> for Handles {
    fn gesture(
        &self,
        world: &World,
        at: Micros,
        view: &View,
        point: (f32, f32),
    ) -> Option<Gesture> {
        Picture::of(world, at, view)
            .handle_at(point)
            .map(|handle| if handle.per_pixel.is_some() { Gesture::Drag } else { Gesture::Click })
    }

    fn stroke(
        &self,
        world: &World,
        at: Micros,
        view: &View,
        from: (f32, f32),
        to: (f32, f32),
    ) -> Result<Drawn<Action>, &'static str> {
        let picture = Picture::of(world, at, view);
        let handle = picture.handle_at(from).ok_or("")?;
        let change = handle
            .per_pixel
            .map_or(0.0, |(right, down)| right * (to.0 - from.0) + down * (to.1 - from.1));
        let value = ((handle.value as f32 + change).round() as u32)
            .clamp(*handle.range.start(), *handle.range.end());
        Ok(Drawn::Set(vec![handle.setting.to(value)]))
    }

    fn hint(&self, settings: &Settings) -> &'static str {
        match settings.show {
            Show::Buckets => "Drag a boundary, or the slow requests.",
            Show::Times | Show::Hosts | Show::Sketch => "Drag the slow requests.",
            Show::Counter => "Drag the left edge of the window.",
            Show::Alerts => "Drag the threshold.",
            Show::Trace | Show::Signals => "Click a service to make it the slow one.",
            _ => "",
        }
    }

    fn shows_hint(&self, world: &World) -> bool {
        !matches!(*world.experiment, crate::experiment::Experiment::Pasted(_))
    }
}
