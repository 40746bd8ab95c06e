//! Handles the pointer: the user drags a step up or down to another moment, or clicks a cell of the
//! table of anomalies to open its schedule.
//!
//! A step's *place* is its index in the order in which the steps are taken. Its *slot* is its index
//! among the heights of the layout, which also has heights for delayed answers.

use super::layout::Layout;
use super::{Picture, anomalies, colour};
use crate::settings::{Action, Setting, Settings, Show};
use crate::table::{self, COLUMNS, ROWS};
use crate::world::{Scenario, World};
use crate::{moves, words};
use explainer::{Drag, Drawn, Gesture, Strokes, View};
use sim::Micros;
use sketch::sizes::THIN;
use sketch::{Look, Place, Point, Sketch, Style, Text};

/// How far above or below a step it can be taken, in pixels.
const REACH: f32 = 20.0;

/// The error for a stroke that does nothing and needs no explanation.
const NO_MESSAGE: &str = "";

pub struct Pointer;

/// The index in `Layout::ys` of each step, in the order in which the steps are taken.
fn slots(scenario: &Scenario) -> Vec<usize> {
    let is_step = |slot: &usize| scenario.run.beats.get(*slot).is_none_or(|beat| !beat.has_waited);
    (0..scenario.run.beats.len() + scenario.run.unsent.len()).filter(is_step).collect()
}

/// The place of the step at a point.
fn held(scenario: &Scenario, layout: &Layout, Point { x, y }: Point) -> Option<usize> {
    let places = slots(scenario).into_iter().zip(scenario.taken()).enumerate();
    let near = places.filter_map(|(place, (slot, step))| {
        let grip = layout.grip(slot, scenario.session_of(step));
        let distance = (y - layout.y(slot)).abs();
        ((grip.x..=grip.right()).contains(&x) && distance <= REACH).then_some((place, distance))
    });
    near.min_by(|(_, left), (_, right)| left.total_cmp(right)).map(|(place, _)| place)
}

/// The place that a dragged step leaves, and the one that it gets.
fn places(scenario: &Scenario, layout: &Layout, drag: Drag) -> Option<(usize, usize)> {
    let from = held(scenario, layout, drag.from.into())?;
    let others = slots(scenario).into_iter().enumerate().filter(|(place, _)| *place != from);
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
            Show::Schedule => held(&world.scenario, &Layout::new(&sketch, world, view), point)
                .map(|_| Gesture::Drag),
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
        let scenario = &world.scenario;
        if world.settings.show == Show::Table {
            let cell = anomalies::cell_at(&sketch, from.into()).ok_or(NO_MESSAGE)?;
            let (row, column) = table::place(cell);
            let (_, preset) = ROWS.get(row).ok_or(NO_MESSAGE)?;
            let (product, level) = COLUMNS.get(column).ok_or(NO_MESSAGE)?;
            return Ok(Drawn::Set(vec![
                Setting::Preset.to(*preset),
                Setting::Product.to(*product),
                Setting::Level.to(*level),
                Setting::Show.to(Show::Schedule),
            ]));
        }

        let layout = Layout::new(&sketch, world, view);
        let (from, to) = places(scenario, &layout, Drag { from, to }).ok_or(NO_MESSAGE)?;
        let steps = moves::steps_after_move(scenario, from, to);
        if steps == scenario.taken() {
            return Err(if from == to {
                NO_MESSAGE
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
        let place = held(self.scenario, &self.layout, drag.from.into());
        let step = place.and_then(|place| self.scenario.taken().get(place).copied());
        let Some(step) = step.and_then(|step| self.scenario.schedule.steps.get(step as usize))
        else {
            return;
        };
        let (_, word) = words::brief(&step.command, &self.scenario.schedule.names);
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
