//! Rows as dots: what has happened to each, how that looks, and how dots are stacked.

use crate::model::RowId;
use crate::world::{Work, World};
use draw::scene::Token;
use sim::Micros;
use sketch::sizes::THIN;
use sketch::{Area, Path, Point, Sketch, Style, faded};

/// The sizes of marks, as multiples of the radius of a plain row.
const FOUND_RADIUS: f32 = 1.15;
const HOLE_RADIUS: f32 = 0.55;
const TWIN_RADIUS: f32 = 0.65;
const TWIN_SHIFT: f32 = 0.4;
const CROSS_ARM: f32 = 0.85;
const CROSS_WIDTH: f32 = 0.45;
/// The radius of a dot, as a share of the distance to the next.
const RADIUS_TO_PITCH: f32 = 0.41;
/// Keeps a dot that fits exactly from being rounded away.
const ROUNDING: f32 = 0.001;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Mark {
    Plain,
    /// The request has found or written the row.
    Found,
    /// The row has changed its machine, or is in the log of a move.
    Ringed,
    Lost,
    Doubled,
}

/// The mark of each row that has been written.
pub fn marks(world: &World, at: Micros) -> Vec<Mark> {
    let mut marks = vec![Mark::Plain; world.written as usize];
    let mut mark = |row: &RowId, mark| {
        if let Some(own) = marks.get_mut(*row as usize) {
            *own = mark;
        }
    };

    if let Some(query) = &world.query {
        for row in &query.plan.rows {
            let has_answered = query.visits.iter().any(|visit| {
                let handles_rows = matches!(visit.work, Work::FindsRows(_) | Work::WritesRows(_));
                visit.shard == world.router.home(*row) && visit.ends <= at && handles_rows
            });
            if has_answered {
                mark(row, Mark::Found);
            }
        }
    } else if let Some(moving) = world.store.moving() {
        for row in &moving.log {
            mark(row, Mark::Ringed);
        }
    } else if world.audit.is_sound() {
        for row in world.moved.iter().flatten() {
            mark(row, Mark::Ringed);
        }
    }

    // Damage is marked last, so that it always shows.
    for row in &world.audit.lost {
        mark(row, Mark::Lost);
    }
    for row in &world.audit.doubled {
        mark(row, Mark::Doubled);
    }
    marks
}

/// Draws rows of one colour. Beside a request, the rows that it does not touch are pale.
pub fn draw(
    sketch: &mut Sketch,
    rows: &[(Point, Mark)],
    radius: f32,
    colour: Token,
    is_pale: bool,
) {
    let with =
        |wanted: Mark| rows.iter().filter(move |(_, mark)| *mark == wanted).map(|(at, _)| *at);
    sketch.dots(with(Mark::Plain), radius, if is_pale { faded(colour) } else { colour.into() });
    sketch.dots(with(Mark::Found), FOUND_RADIUS * radius, Token::Ink);
    sketch.dots(with(Mark::Ringed), radius, colour);
    sketch.dots(with(Mark::Ringed), HOLE_RADIUS * radius, Token::Card);
    for (shift, ink) in [(-TWIN_SHIFT * radius, Token::Red), (TWIN_SHIFT * radius, Token::Ink)] {
        sketch.dots(
            with(Mark::Doubled).map(|at| at.right(shift).up(shift)),
            TWIN_RADIUS * radius,
            ink,
        );
    }
    let crosses =
        with(Mark::Lost).fold(Path::default(), |path, at| path.with_cross(at, CROSS_ARM * radius));
    sketch.path(&crosses, Style::line(Token::Red, (CROSS_WIDTH * radius).max(THIN)));
}

/// Places for dots in an area, row by row from the bottom.
#[derive(Clone, Copy)]
pub struct Stack {
    /// The distance between two neighbouring dots.
    pub pitch: f32,
    across: usize,
    first: Point,
}

/// How many dots fit along a length, and at least one.
pub fn dots_along(length: f32, pitch: f32) -> usize {
    ((length / pitch + ROUNDING) as usize).max(1)
}

impl Stack {
    /// The widest pitch, up to `largest`, at which an area holds this many dots.
    pub fn pitch_for(area: Area, capacity: usize, largest: f32) -> f32 {
        let pitch =
            |across: usize| (area.w / across as f32).min(area.h / capacity.div_ceil(across) as f32);
        (1..=capacity.max(1)).map(pitch).fold(ROUNDING, f32::max).min(largest)
    }

    pub fn new(area: Area, pitch: f32) -> Stack {
        let across = dots_along(area.w, pitch);
        Stack {
            pitch,
            across,
            first: area.bottom_middle().left(pitch * (across - 1) as f32 / 2.0).up(pitch / 2.0),
        }
    }

    pub fn place(&self, index: usize) -> Point {
        self.first
            .right(self.pitch * (index % self.across) as f32)
            .up(self.pitch * (index / self.across) as f32)
    }

    pub fn radius(&self) -> f32 {
        RADIUS_TO_PITCH * self.pitch
    }

    /// The square of a place, without a gap to the next.
    pub fn square_at(&self, index: usize) -> Area {
        Area::around(self.place(index), self.pitch, self.pitch)
    }
}
