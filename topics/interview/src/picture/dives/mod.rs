//! Three decisions have an illustration of their own, which replaces the picture of their design: a
//! seat that is sold twice, a payment that is retried, and a spike of video uploads.

mod charges;
mod clips;
mod hall;
mod seats;

use crate::model::decisions::{DecisionKind, Pick};
use crate::model::problem::Problem;
use designer::model::{Engine, Part};
use designer::workbench::part_subject;
use draw::motion::between;
use sim::{Micros, SECOND};
use sketch::{Area, Sketch};

/// A close-up plays one typical case in this time, while the run goes on.
const CLOSE_UP_TIME: Micros = 3 * SECOND;

/// What a picture shows.
#[derive(Clone, Copy)]
pub struct Dive<'a> {
    pub engine: &'a Engine,
    pub at: Micros,
    pub pick: Pick,
    /// Which of the interviewer's two answers holds.
    pub case: usize,
    /// Whether a lesson asks to show the kind of row locking in place of the hall.
    pub shows_locking: bool,
}

pub type Picture = fn(&mut Sketch, Area, Dive);

/// The function that draws the illustration of an approach, if it has one.
pub fn picture(problem: Problem, decision_kind: DecisionKind, pick: Pick) -> Option<Picture> {
    match (problem, decision_kind, pick) {
        (Problem::Tickets, DecisionKind::Dive, _) => Some(seats::draw),
        (Problem::Payments, DecisionKind::Api, Pick::A | Pick::B) => Some(charges::draw),
        (Problem::Video, DecisionKind::Dive, Pick::B | Pick::C) => Some(clips::draw),
        _ => None,
    }
}

/// How far a close-up has played, from 0 to 1.
fn progress(at: Micros) -> f32 {
    between(at, 0, CLOSE_UP_TIME)
}

/// Lets the reader point at an area as the design's part with this name, and returns that part.
fn mark_part<'a>(
    sketch: &mut Sketch,
    area: Area,
    engine: &'a Engine,
    name: &str,
) -> Option<&'a Part> {
    let index = engine.design().find(name)?;
    sketch.hit_area(area, part_subject(index), name);
    engine.design().parts.get(index)
}
