//! The reader drags a step to another moment, or opens a cell of the table of anomalies.

use super::layout::Layout;
use super::{Picture, anomalies, colour};
use crate::settings::{Action, Setting, Settings, Show};
use crate::table::{self, COLUMNS, ROWS};
use crate::world::{Case, World};
use crate::{moves, words};
use explainer::{Drag, Drawn, Gesture, Strokes, View};
use sim::Micros;
use sketch::sizes::THIN;
use sketch::{Look, Place, Point, Sketch, Style, Text};

/// How far above or below a step it can be taken, in pixels.
const REACH: f32 = 20.0;

pub struct Pointer;

/// The index in `Layout::ys` of each step, in the order in which the steps are taken.
fn slots(case: &Case) -> Vec<usize> {
    let is_step = |slot: &usize| case.run.beats.get(*slot).is_none_or(|beat| !beat.has_waited);
    (0..case.run.beats.len() + case.run.unsent.len()).filter(is_step).collect()
}

/// The place of the step at a point.
fn held(case: &Case, layout: &Layout, Point { x, y }: Point) -> Option<usize> {
    let places = slots(case).into_iter().zip(case.taken()).enumerate();
    let near = places.filter_map(|(place, (slot, step))| {
        let grip = layout.grip(slot, case.session_of(step));
        let distance = (y - layout.y(slot)).abs();
        ((grip.x..=grip.right()).contains(&x) && distance <= REACH).then_some((place, distance))
    });
    near.min_by(|a, b| a.1.total_cmp(&b.1)).map(|(place, _)| place)
}

/// The place that a dragged step leaves, and the one that it gets.
fn places(case: &Case, layout: &Layout, drag: Drag) -> Option<(usize, usize)> {
    let from = held(case, layout, drag.from.into())?;
    let others = slots(case).into_iter().enumerate().filter(|(place, _)| *place != from);
    Some((from, others.filter(|(_, slot)| layout.y(*slot) < Point::from(drag.to).y).count()))
}

impl Strokes<World> for Pointer {
    fn gesture(
        &self,
        world: &World,
        _at: Micros,
        view: &View,
        point: (f32, f32),
    ) -> Option<Gesture> {
        let point = Point::from(point);
        let sketch = Sketch::new(view);
        match world.settings.show {
            Show::Table => anomalies::cell_at(&sketch, point).map(|_| Gesture::Click),
            Show::Schedule => {
                held(&world.case, &Layout::new(&sketch, world, view), point).map(|_| Gesture::Drag)
            }
        }
    }

    fn stroke(
        &self,
        world: &World,
        _at: Micros,
        view: &View,
        from: (f32, f32),
        to: (f32, f32),
    ) -> Result<Drawn<Action>, &'static str> {
        let sketch = Sketch::new(view);
        let case = &world.case;
        if world.settings.show == Show::Table {
            let (row, column) = table::place(anomalies::cell_at(&sketch, from.into()).ok_or("")?);
            let ((_, preset), (product, level)) =
                ROWS.get(row).zip(COLUMNS.get(column)).ok_or("")?;
            return Ok(Drawn::Set(vec![
                Setting::Preset.to(*preset),
                Setting::Product.to(*product),
                Setting::Level.to(*level),
                Setting::Show.to(Show::Schedule),
            ]));
        }
        let (from, to) =
            places(case, &Layout::new(&sketch, world, view), Drag { from, to }).ok_or("")?;
        let steps = moves::moved(case, from, to);
        if steps == case.taken() {
            return Err(if from == to {
                ""
            } else {
                "a session’s steps keep their order; drag past a step of another session"
            });
        }
        Ok(Drawn::Act(world.order_action(&steps)))
    }

    fn hint(&self, settings: &Settings) -> &'static str {
        match settings.show {
            Show::Schedule => "Drag a step up or down.",
            Show::Table => "Click a cell to open its schedule.",
        }
    }
}

impl Picture<'_> {
    /// The step that the reader holds, on a line at the moment to which it would go.
    pub(super) fn draw_dragged_step(&mut self, drag: Drag) {
        let place = held(self.case, &self.layout, drag.from.into());
        let step = place.and_then(|place| self.case.taken().get(place).copied());
        let Some(step) = step.and_then(|step| self.case.schedule.steps.get(step as usize)) else {
            return;
        };
        let (_, word) = words::brief(&step.command, &self.case.schedule.names);
        let ink = colour(step.session);
        let at = Point { x: self.layout.line_x(step.session), ..drag.to.into() };
        let at = self.sketch.disc_inside(at, self.sketch.em);
        self.sketch.begin_overlay();
        self.sketch.line(
            Point { x: 0.0, ..at },
            Point { x: self.sketch.frame().w, ..at },
            Style::line(ink, THIN).dashed(),
        );
        self.sketch.label(Text::tag(word, Look::Solid(ink)), Place::at(at));
    }
}
