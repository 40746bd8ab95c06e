//! Colours and small shapes that several parts of the pictures share.
//!
//! By default, the example is a shop: clients are people, keys are products, and values are prices.
//! With `Naming::is_plain`, they are drawn as machines, records and plain cards.

use super::Picture;
use crate::settings::Action;
use crate::types::{KeyId, OpKind, Outcome, Request, Version};
use crate::world::World;
use draw::scene::{Ink, Token};
use sketch::sizes::{CELL_CORNER, MEDIUM, PILL_HEIGHT, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Product, Sketch, Style, Text};

pub const HIT: Token = Token::Green;
pub const MISS: Token = Token::Pink;
pub const WRITE: Token = Token::Orange;
/// The background of the application, the database and panels.
pub const GROUND: Ink = Ink::with_alpha(Token::Wash, 110);
/// Room for two digits, so that neighbouring prices look alike.
const LEAST_TAG_ROOM: Em = Em(3.0);
const SMALLEST_SHAPE_PX: f32 = 9.0;
/// A product's size, as a share of the diameter of the ring around it.
pub const IN_RING: f32 = 0.62;

pub fn colour_of(world: &World, request: &Request) -> Token {
    if world.is_stale(request) || request.outcome == Some(Outcome::Failed) {
        return Token::Red;
    }
    if request.kind == OpKind::Write {
        return WRITE;
    }
    match request.outcome {
        Some(Outcome::Hit) => HIT,
        None | Some(Outcome::Filtered) => Token::Soft,
        _ => MISS,
    }
}

/// Whether a cell is too small for a shape.
pub fn is_dot(cell: Area) -> bool {
    cell.shorter_side() < SMALLEST_SHAPE_PX
}

/// Draws a key's symbol: a product, or a record if the naming is plain.
pub fn sign(
    sketch: &mut Sketch,
    world: &World,
    key: KeyId,
    middle: Point,
    size: f32,
    ink: impl Into<Ink>,
) {
    if world.naming.is_plain {
        sketch.record(middle, size, ink);
    } else {
        sketch.product(middle, size, Product::nth(key as usize), ink);
    }
}

/// Draws a client as a person, or as a machine if the naming is plain.
pub fn client(sketch: &mut Sketch, world: &World, middle: Point, size: f32, colour: Token) {
    if !world.naming.is_plain {
        sketch.person(middle, size, colour);
    } else if size > 0.0 {
        machine(sketch, middle, size, colour);
    }
}

pub fn machine(sketch: &mut Sketch, middle: Point, size: f32, colour: Token) {
    sketch.server(Area::around(middle, 0.8 * size, size), Look::Tinted(colour));
}

/// A key's name on a card. In the plain naming, records differ only in colour, so this replaces the
/// symbol wherever it fits.
pub struct Plate {
    name: Text,
    area: Area,
    colour: Token,
}

impl Plate {
    /// The plate with the longest form of the key's name that fits into `room`, if any does.
    pub fn fitting(sketch: &Sketch, world: &World, key: KeyId, room: Area) -> Option<Plate> {
        if !world.naming.is_plain || world.is_absent(key) || room.h < sketch.em {
            return None;
        }
        let mut names =
            world.naming.key_labels(key).into_iter().map(|form| Text::new(&form).small());
        let name = names.find(|name| sketch.width_of(name) + 2.0 * MEDIUM <= room.w)?;
        let width = room.w.min(sketch.width_of(&name) + sketch.em);
        let area = Area::around(room.middle(), width, room.h.min(PILL_HEIGHT * sketch.em));
        Some(Plate { name, area, colour: world.naming.colour(key) })
    }

    pub fn greyed(self) -> Plate {
        Plate { colour: Token::Soft, ..self }
    }

    pub fn draw(self, sketch: &mut Sketch) {
        card(sketch, self.area, self.name, Look::Tinted(self.colour));
    }
}

fn card(sketch: &mut Sketch, area: Area, text: Text, look: Look) {
    sketch.rect(area, CELL_CORNER * sketch.em, Style::filled(Token::Card));
    sketch.card(area, CELL_CORNER * sketch.em, look);
    sketch.label(text.optional(), Place::at(area.middle()));
}

/// A product in its colour, or a question mark if it does not exist.
pub fn product(sketch: &mut Sketch, world: &World, key: KeyId, middle: Point, size: f32) {
    if !world.is_absent(key) {
        return sign(sketch, world, key, middle, size, world.naming.colour(key));
    }

    let square = Area::around(middle, size, size);
    let hook = Path::default().arc(
        Area::between(square.point(0.28, 0.08), square.point(0.72, 0.5)),
        -0.25,
        0.5,
    );
    sketch.path(&hook.line_to(square.point(0.5, 0.68)), Style::line(Token::Ink, MEDIUM));
    sketch.circle(square.point(0.5, 0.9), THIN, Style::filled(Token::Ink));
}

/// Draws a key's symbol in a circle.
pub fn bubble(sketch: &mut Sketch, world: &World, key: KeyId, room: Area, colour: Token) {
    sketch.circle(
        room.middle(),
        room.shorter_side() / 2.0,
        Style::filled(Token::Card).outlined(colour, THIN),
    );
    product(sketch, world, key, room.middle(), IN_RING * room.shorter_side());
}

pub fn price(world: &World, key: KeyId, version: Version) -> String {
    if world.is_absent(key) { "none".into() } else { world.naming.value(key, version) }
}

/// A price that has been written stands out from the first one, unless a workload writes all the
/// time.
pub fn price_look(world: &World, version: Version) -> Look {
    if version == 0 || world.settings().rate > 0 { Look::Plain } else { Look::Solid(WRITE) }
}

/// A price tag in the middle of a room. In a narrow room only its words remain, if they fit.
pub fn tag(sketch: &mut Sketch, world: &World, room: Area, words: &str, look: Look) {
    if room.h < sketch.em {
        return;
    }
    let area = sketch.price_tag_at(room.middle(), words);
    let text_width = sketch.width_of(&Text::name(words));

    if world.naming.is_plain && text_width + sketch.space.small <= room.w {
        let area = Area::around(room.middle(), room.w.min(area.w), room.h.min(area.h));
        card(sketch, area, Text::name(words).small().ink(look.text()), look);
    } else if area.w.max(LEAST_TAG_ROOM * sketch.em) <= room.w {
        sketch.price_tag(area.flattened_to(room.h.min(area.h)), words, look);
    } else if text_width <= room.w {
        sketch.label(
            Text::name(words).small().ink(look.colour()).optional(),
            Place::at(room.middle()),
        );
    }
}

const SMALLEST_PERSON_PX: f32 = 6.0;
const SHRINK: f32 = 0.9;

/// The distance between neighbours in a crowd.
fn crowd_step(area: Area, count: usize, largest: f32) -> f32 {
    let mut step = largest;
    while step >= SMALLEST_PERSON_PX
        && ((area.w / step) as usize * (area.h / step) as usize) < count
    {
        step *= SHRINK;
    }
    step
}

/// The top of the rightmost column of the crowd that [`crowd`] draws.
pub fn top_of_crowd(area: Area, count: usize, largest: f32) -> Point {
    let step = crowd_step(area, count, largest);
    let rows = count.div_ceil(((area.w / step) as usize).max(1));
    area.bottom_right().left(step / 2.0).up((step * rows as f32).min(area.h))
}

/// People who fill an area from its lower right corner, each at most `largest` high.
pub fn crowd(sketch: &mut Sketch, area: Area, count: usize, largest: f32, colour: Token) {
    let step = crowd_step(area, count, largest);
    if step < SMALLEST_PERSON_PX {
        return sketch.pile(area, count, count, SMALLEST_PERSON_PX, colour);
    }
    let columns = ((area.w / step) as usize).max(1);
    let first = area.bottom_right().moved(-step / 2.0, -step / 2.0);
    for index in 0..count {
        let middle =
            first.left(step * (index % columns) as f32).up(step * (index / columns) as f32);
        sketch.person(middle, SHRINK * step, colour);
    }
}

/// Makes a click on `area` read the key.
pub fn read_handle(sketch: &mut Sketch, picture: &Picture, area: Area, key: KeyId) {
    if picture.offered.contains(&key) {
        sketch.action_button(
            area,
            &format!("Read {}", picture.world.naming.value_of(key)),
            &Action::Read(1, key + 1),
        );
    }
}
