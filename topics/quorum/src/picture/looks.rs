//! The colours and symbols that the main picture, the lanes and the diagram share.
//!
//! By default, the example is a shop: clients are people, keys are products, and values are prices.
//! With `Naming::is_plain`, they are drawn as machines, records and plain boxes.

use crate::model::entry::Entry;
use crate::naming::{self, Naming, visible_versions};
use crate::types::{ClientId, KeyId, Op, OpKind, Outcome};
use draw::scene::Token;
use sketch::sizes::{PILL_HEIGHT, THICK};
use sketch::{Area, Look, Path, Place, Point, Product, Sketch, Style, Text, hue};

/// The colour of whatever brings a replica up to date: read repair, hints and anti-entropy.
pub const REPAIR: Token = Token::Green;

/// The palette's colours, with each pair swapped.
pub fn person_colour(client: ClientId) -> Token {
    hue(usize::from(client) ^ 1)
}

/// The colour of an operation. The first client's writes differ from the others', so that two
/// values in conflict can be told apart.
pub fn colour(kind: OpKind, client: ClientId) -> Token {
    match (kind, client) {
        (OpKind::Read, _) => Token::Blue,
        (OpKind::Write, 0) => Token::Orange,
        (OpKind::Write, _) => Token::Pink,
    }
}

/// The words on a price tag.
pub fn tag_text(naming: &Naming, versions: &[Entry]) -> String {
    let name =
        |entry: &Entry| if entry.is_tombstone { "RIP".into() } else { naming.value(entry.value) };
    match versions {
        [] => "–".into(),
        [one] => name(one),
        [one, other] => [name(one), name(other)].join(" "),
        [more @ .., last] => format!("{} +{}", name(last), more.len()),
    }
}

/// A headstone with the words of its tag.
pub fn tombstone(sketch: &mut Sketch, room: Area, words: &str, look: Look) {
    const ASPECT: f32 = 0.9;
    let stone = room.fitted(ASPECT);
    let arch = Path::default().arc(stone.top_part(stone.w), -0.25, 0.25);
    sketch.path(
        &arch.line_to(stone.bottom_right()).line_to(stone.bottom_left()).close(),
        look.style(),
    );
    let face = stone.bottom_part(0.8 * stone.h);
    sketch.label(Text::name(words).ink(look.text()).shrinking().optional(), Place::inside(face));
}

/// The answer that a client gets to its operation.
pub fn answer_text(naming: &Naming, op: &Op) -> String {
    match (op.outcome, op.kind) {
        (Some(Outcome::Ok), OpKind::Write) => "ok".into(),
        (Some(Outcome::Ok), OpKind::Read) => tag_text(naming, visible_versions(&op.versions)),
        (Some(Outcome::Timeout), _) => "timeout".into(),
        _ => "refused".into(),
    }
}

/// A price tag in the middle of its room, up to `largest` times the usual size. A plain or narrow
/// one has no tip.
pub fn price_tag(
    sketch: &mut Sketch,
    naming: &Naming,
    room: Area,
    largest: f32,
    words: &str,
    look: Look,
) {
    const TIP_SHARE: f32 = 0.36;
    let usual = sketch.price_tag_at(room.middle(), words);
    let scale = (room.h / (PILL_HEIGHT * sketch.em)).min(room.w / usual.w).min(largest).max(1.0);
    let tag = Area::around(room.middle(), room.w.min(usual.w * scale), room.h.min(usual.h * scale));
    let text = Text::name(words).scaled(scale).ink(look.text()).shrinking().optional();
    if naming.is_plain {
        sketch.rect(tag, sketch.space.small, Style::filled(Token::Card));
    }

    if naming.is_plain || usual.w > room.w + sketch.space.small {
        sketch.card(tag, sketch.space.small, look);
        return sketch.label(text, Place::inside(tag));
    }
    sketch.price_tag(tag, "", look);
    sketch.label(text, Place::inside(tag.split_left(TIP_SHARE * tag.h).1));
}

/// A check mark, for an acknowledgement.
pub fn tick(sketch: &mut Sketch, room: Area, colour: Token) {
    let path = Path::in_area(room.fitted(1.0), &[(0.27, 0.52), (0.43, 0.68), (0.74, 0.33)]);
    sketch.path(&path, Style::line(colour, THICK));
}

/// Draws a client as a person, or as a machine if the naming is plain.
pub fn client(sketch: &mut Sketch, naming: &Naming, middle: Point, size: f32, client: ClientId) {
    if naming.is_plain {
        sketch.server(
            Area::around(middle, size, size).scaled(0.9),
            Look::Tinted(person_colour(client)),
        );
    } else {
        sketch.person(middle, size, person_colour(client));
    }
}

/// Draws a key as a product, or as a record if the naming is plain.
pub fn key(
    sketch: &mut Sketch,
    naming: &Naming,
    middle: Point,
    size: f32,
    key: KeyId,
    colour: Token,
) {
    const SMALL: f32 = 0.7;
    if naming.is_plain {
        return sketch.record(middle, size, colour);
    }
    sketch.product(
        middle,
        if naming::is_small(key) { SMALL * size } else { size },
        Product::nth(key.into()),
        colour,
    );
}
