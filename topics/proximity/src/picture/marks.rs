//! What has happened to each place, and the signs for that.

use crate::settings::Sharding;
use crate::town::{Stage, Town};
use draw::scene::Token;
use sketch::sizes::{HAIRLINE, THIN};
use sketch::{Path, Point, Sketch, Style, faded, hue};

/// The sizes of the marks, as multiples of the size of a place that was read.
const UNREAD: f32 = 0.8;
const HOLE: f32 = 0.58;
const FOUND: f32 = 1.2;
const HUES: usize = 6;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Mark {
    Unread,
    /// Unread, in the colour of its shard.
    Stored(Token),
    Read(Token),
    Found(Token),
    Missed,
}

/// By id.
pub fn marks(town: &Town) -> Vec<Mark> {
    let index = &town.index;
    let circle = town.circle();
    let shard_colour =
        |id: u32| (town.settings.sharding != Sharding::None).then(|| hue(town.shard_of(id)));
    let unread = |id| shard_colour(id).map_or(Mark::Unread, Mark::Stored);
    let mut marks: Vec<Mark> = (0..index.places.len() as u32).map(unread).collect();
    let measured = if let Stage::Reading { measured, .. } = town.stage {
        measured as usize
    } else {
        usize::MAX
    };
    for (number, read) in town.opened().iter().take(measured).enumerate() {
        for id in index.ids(&read.slots) {
            let colour = shard_colour(*id).unwrap_or(super::read_colour(town, number));
            let is_found = circle.contains(index.position(*id));
            marks[*id as usize] = if is_found { Mark::Found(colour) } else { Mark::Read(colour) };
        }
    }

    for id in town.answer().iter().flat_map(|search| &search.missed) {
        marks[*id as usize] = Mark::Missed;
    }
    for id in town.rewritten.iter() {
        marks[*id as usize] = Mark::Found(Token::Orange);
    }
    marks
}

/// Draws places with their marks, as a few shapes.
pub fn draw_marks(sketch: &mut Sketch, places: &[(Point, Mark)], radius: f32) {
    let with =
        |mark: Mark| places.iter().filter(move |(_, other)| *other == mark).map(|(at, _)| *at);
    sketch.dots(with(Mark::Unread), UNREAD * radius, faded(Token::Soft));
    for colour in (0..HUES).map(hue) {
        sketch.dots(with(Mark::Stored(colour)), UNREAD * radius, faded(colour));
        sketch.dots(with(Mark::Read(colour)), radius, colour);
        sketch.dots(with(Mark::Read(colour)), HOLE * radius, Token::Card);
        sketch.dots(with(Mark::Found(colour)), FOUND * radius, colour);
    }
    let crosses = with(Mark::Missed).fold(Path::default(), |path, at| path.with_cross(at, radius));
    sketch.path(&crosses, Style::line(Token::Red, (HOLE * radius).max(THIN)));
}

/// The sign of the nearest place.
pub fn draw_star(sketch: &mut Sketch, centre: Point, radius: f32) {
    const CORNERS: u8 = 10;
    const REACH: [f32; 2] = [1.0, 0.45];
    let corner = |nth: u8| {
        centre.on_circle(radius * REACH[usize::from(nth % 2)], f32::from(nth) / f32::from(CORNERS))
    };
    let star = Path::through((0..CORNERS).map(corner)).close();
    sketch.path(&star, Style::filled(Token::Ink).outlined(Token::Card, HAIRLINE));
}

/// The sign of the reader.
pub fn draw_ring(sketch: &mut Sketch, centre: Point, radius: f32) {
    const THICKNESS: f32 = 0.75;
    sketch.circle(
        centre,
        radius,
        Style::filled(Token::Card).outlined(Token::Ink, THICKNESS * radius),
    );
}
