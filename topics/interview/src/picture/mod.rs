//! Chooses the picture of the current step: the cards of the problems, the whiteboard, the scales
//! of the estimates, the running design, or the report.

mod amounts;
pub mod choice;
mod dives;
mod mishaps;
mod report;
pub mod running;
mod scales;
mod whiteboard;

use crate::model::record::Step;
use crate::world::World;
use draw::scene::Scene;
use explainer::{Drawing, Part, View};
use sim::Micros;
use sketch::{Area, Size, Sketch, Track};
use std::ops::Range;

explainer::parts! {
    pub enum Extra {
        NoteGuard = Part::for_steps("note-guard"),
    }
}

impl Drawing for World {
    type ViewCache = ();

    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let mut sketch = Sketch::new(view);
        match (&self.facts, &self.run, &self.report) {
            (None, ..) => choice::draw(&mut sketch, self, at),
            (Some(facts), Some(run), _) => {
                running::draw(&mut sketch, &self.record, facts, run, at, view)
            }
            (Some(facts), _, Some(report)) => {
                report::draw(&mut sketch, &self.record, report, facts.problem)
            }
            (Some(facts), ..) if self.record.step != Step::Estimate => {
                whiteboard::draw(&mut sketch, self, facts, at)
            }
            (Some(facts), ..) => scales::draw(&mut sketch, self, facts, at, view.follow),
        }
        sketch.finish()
    }
}

/// The part of a stage between these shares of its width and height.
fn sub_area(stage: Area, across: Range<f32>, down: Range<f32>) -> Area {
    Area::between(stage.point(across.start, down.start), stage.point(across.end, down.end))
}

/// The room for a note of one short sentence.
fn note_row(sketch: &Sketch) -> Track {
    sketch.note_row(if sketch.size == Size::Phone { 2 } else { 1 })
}
