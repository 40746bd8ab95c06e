//! One message, byte by byte, as the phone, a stranger and the server see it.

use super::signs;
use crate::model::tls::{CHANGED_BYTE, MESSAGE, Stranger, Tls};
use crate::subjects::SubjectKind;
use crate::subjects::{PHONE, SERVER, STRANGER};
use crate::world::{AT_SERVER, AT_STRANGER, KEYS_AGREED, World};
use draw::motion::between;
use draw::scene::Token;
use explainer::Simulation;
use sketch::sizes::{CARD_CORNER, LINE_HEIGHT, THICK, THIN};
use sketch::{Area, Em, Look, Place, Size, Sketch, Style, Text, Track, WIRE};

const NAMES_WIDTH: Em = Em(4.6);
const PAPERS_WIDTH: Em = Em(6.2);
const KEY_LENGTH: Em = Em(2.2);
/// The seal is as wide as this many bytes.
const SEAL_CELLS: usize = 2;

pub fn draw(sketch: &mut Sketch, world: &World) {
    let now = world.elapsed;
    let exchange = &world.exchange;
    let is_encrypted = world.settings.tls != Tls::None;
    let [body, note] =
        sketch.stage().rows(sketch.space.medium, [Track::rest(), sketch.note_row(2)]);
    let tracks = [
        Track::share(1.0).at_least(NAMES_WIDTH * sketch.em),
        Track::share(4.5),
        Track::share(1.4).at_least(PAPERS_WIDTH * sketch.em).only_if(is_encrypted),
    ];
    let [names, bytes, papers] = body.columns(sketch.space.medium, tracks);
    for (row, (subject, title)) in
        [(SERVER, "server"), (STRANGER, "attacker"), (PHONE, "phone")].into_iter().enumerate()
    {
        let (icon, name) = names
            .row(row, 3)
            .padded(0.0, sketch.space.medium)
            .split_bottom(LINE_HEIGHT * sketch.em);
        let icon = icon.fitted(1.0).scaled(0.85);
        sketch.hit_area(icon, subject, title);
        match SubjectKind::of(subject) {
            Some(SubjectKind::Server) => sketch.server(icon, Look::Plain),
            Some(SubjectKind::Stranger) => sketch.person(icon.middle(), icon.h, Token::Orange),
            _ => _ = sketch.phone(icon.fitted(signs::PHONE_ASPECT), Token::Soft),
        }
        sketch.label(Text::name(title), Place::inside(name));
    }

    let cells = MESSAGE.len() + if is_encrypted { SEAL_CELLS } else { 0 };
    let width = bytes.w * MESSAGE.len() as f32 / cells as f32;
    let [server, stranger, phone] =
        [0, 1, 2].map(|row| bytes.row(row, 3).flattened_to(bytes.h / 6.5).left_part(width));
    draw_bytes(sketch, phone, MESSAGE, false);
    let is_changed = world.settings.stranger == Stranger::Changes;
    let at_server = exchange.accepted.as_ref().unwrap_or(&exchange.at_stranger);
    let legs = [
        (phone, stranger, KEYS_AGREED..AT_STRANGER, &exchange.at_stranger),
        (stranger, server, AT_STRANGER..AT_SERVER, at_server),
    ];
    for (from, to, time, content) in legs {
        let start = from.top_middle().up(sketch.space.small);
        let end = to.bottom_middle().down(sketch.space.small);
        let (colour, words) =
            if is_encrypted { (Token::Green, "encrypted") } else { (Token::Blue, "plain text") };
        sketch.line(start, end, Style::line(WIRE, THIN).dashed());
        if now > time.start {
            sketch.arrow(
                start,
                start.along(end, between(now, time.start, time.end)),
                Style::line(colour, THICK),
            );
            sketch.label(
                Text::soft(words).ink(colour),
                Place::left_of(start.along(end, 0.5).left(sketch.space.medium)),
            );
        }

        if now < time.end {
            sketch.card(to, CARD_CORNER * sketch.em, Look::Ghost(Token::Soft));
            continue;
        }
        draw_bytes(sketch, to, content, is_changed);
        if is_changed && time.end == AT_STRANGER {
            sketch.label(
                Text::soft("changed").ink(Token::Red),
                Place::below(to.column(CHANGED_BYTE, MESSAGE.len())),
            );
        }

        if content.len() > MESSAGE.len() {
            let seal = bytes.in_row(to).split_left(width).1.padded(sketch.space.tiny, 0.0);
            let (words, colour) =
                if time.end == AT_SERVER { ("bad tag", Token::Red) } else { ("tag", Token::Green) };
            sketch.card(seal, CARD_CORNER * sketch.em, Look::Solid(colour));
            sketch.label(
                Text::name(words).or("bad").ink(Look::Solid(colour).text()),
                Place::inside(seal),
            );
        }
    }

    if is_encrypted {
        draw_papers(sketch, world, papers);
    }
    if let Some(event) = world.events().last() {
        let head = format!("{}.", event.head);
        sketch.label(Text::note(&format!("{head} {}", event.text)).or(&head), Place::inside(note));
    }
}

/// A sealed record is longer than the message, and is shown in hexadecimal.
fn draw_bytes(sketch: &mut Sketch, row: Area, bytes: &[u8], is_changed: bool) {
    let is_sealed = bytes.len() > MESSAGE.len();
    for (index, byte) in bytes.iter().take(MESSAGE.len()).enumerate() {
        let cell = row.column(index, MESSAGE.len()).padded(sketch.space.tiny, 0.0);
        let (words, colour) = if is_sealed {
            (format!("{byte:02x}"), Token::Green)
        } else {
            (char::from(*byte).into(), Token::Blue)
        };
        let colour = if is_changed && index == CHANGED_BYTE { Token::Red } else { colour };
        sketch.card(cell, CARD_CORNER * sketch.em, Look::Tinted(colour));
        if words != " " {
            let scale = if sketch.size == Size::Phone { 1.0 } else { 1.5 };
            sketch.label(Text::name(&words).scaled(scale), Place::at(cell.middle()));
        }
    }
}

/// Who holds the phone's key, and the certificates if the stranger shows one.
fn draw_papers(sketch: &mut Sketch, world: &World, column: Area) {
    let poses = world.settings.stranger == Stranger::Poses;
    let [server, stranger, phone] = [0, 1, 2].map(|row| column.row(row, 3));
    let line = LINE_HEIGHT * sketch.em;
    let papers = |row: Area| row.flattened_to(3.5 * line).split_top(2.3 * line);
    let certificate = |sketch: &mut Sketch, row: Area, words: &str, colour: Token| {
        sketch.card(papers(row).0, CARD_CORNER * sketch.em, Look::Tinted(colour));
        sketch.label(
            Text::new("certificate").small().over(Text::name(words).small().ink(colour)),
            Place::inside(papers(row).0),
        );
    };

    let is_agreed = world.elapsed >= KEYS_AGREED;
    if poses {
        certificate(sketch, server, "trusted", Token::Green);
        certificate(sketch, stranger, "self-signed", Token::Orange);
        if is_agreed {
            certificate(
                sketch,
                phone,
                if world.exchange.is_sent() { "unchecked" } else { "refused" },
                Token::Red,
            );
        }

        if !is_agreed || !world.exchange.is_sent() {
            let start = papers(stranger).0.bottom_middle();
            let end = papers(phone).0.top_middle();
            sketch.arrow(
                start,
                start.along(end, between(world.elapsed, 0, KEYS_AGREED).max(0.3)),
                Style::line(Token::Orange, THICK),
            );
        }
    } else {
        sketch.label(Text::soft("no key"), Place::inside(stranger));
    }

    if is_agreed && world.exchange.is_sent() {
        for place in if poses { [papers(stranger).1, papers(phone).1] } else { [server, phone] } {
            let length = KEY_LENGTH * sketch.em;
            sketch.key(place.middle().left(length / 2.0), length, Token::Green);
            sketch.label(
                Text::name("key").ink(Token::Green),
                Place::starting_at(place.middle().right(sketch.space.medium)),
            );
        }
    }
}
