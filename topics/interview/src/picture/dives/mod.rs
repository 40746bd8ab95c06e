//! The decisions that have a picture of their own, in place of their design's parts.

mod charges;
mod clips;
mod hall;
mod seats;

use crate::model::decisions::{Matter, Pick};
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
    /// Whether a step is about the guard on a row.
    pub notes_guard: bool,
}

pub type Picture = fn(&mut Sketch, Area, Dive);

pub fn picture(problem: Problem, matter: Matter, pick: Pick) -> Option<Picture> {
    match (problem, matter, pick) {
        (Problem::Tickets, Matter::Dive, _) => Some(seats::draw),
        (Problem::Payments, Matter::Api, Pick::A | Pick::B) => Some(charges::draw),
        (Problem::Video, Matter::Dive, Pick::B | Pick::C) => Some(clips::draw),
        _ => None,
    }
}

/// How far a close-up has played, from 0 to 1.
fn progress(at: Micros) -> f32 {
    between(at, 0, CLOSE_UP_TIME)
}

/// Lets an area stand for the design's part with this name, and returns that part.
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
