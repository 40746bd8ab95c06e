//! Draws one message, byte by byte, on its way from a phone past an attacker (the "stranger") to a
//! server.
//!
//! Each of the three has a row, with the phone at the bottom. A row has an icon, the bytes as they
//! are seen there, and, with TLS, a column for keys and certificates.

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
const CREDENTIALS_WIDTH: Em = Em(6.2);
const KEY_LENGTH: Em = Em(2.2);
/// The authentication tag is drawn as wide as this many bytes.
const TAG_CELLS: usize = 2;

pub fn draw(sketch: &mut Sketch, world: &World) {
    let is_encrypted = world.settings.tls != Tls::None;
    let [body, note] =
        sketch.stage().rows(sketch.space.medium, [Track::rest(), sketch.note_row(2)]);
    let tracks = [
        Track::share(1.0).at_least(NAMES_WIDTH * sketch.em),
        Track::share(4.5),
        Track::share(1.4).at_least(CREDENTIALS_WIDTH * sketch.em).only_if(is_encrypted),
    ];
    let [names, bytes, credentials] = body.columns(sketch.space.medium, tracks);

    draw_parties(sketch, names);
    draw_message(sketch, world, bytes);
    if is_encrypted {
        draw_credentials(sketch, world, credentials);
    }
    if let Some(event) = world.events().last() {
        let head = format!("{}.", event.head);
        sketch.label(Text::note(&format!("{head} {}", event.text)).or(&head), Place::inside(note));
    }
}

/// The icons and names of the server, the attacker and the phone.
fn draw_parties(sketch: &mut Sketch, names: Area) {
    let parties = [(SERVER, "server"), (STRANGER, "attacker"), (PHONE, "phone")];
    for (row, (subject, title)) in parties.into_iter().enumerate() {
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
}

/// The message in each row that it has reached, and the arrows between the rows.
fn draw_message(sketch: &mut Sketch, world: &World, bytes: Area) {
    let now = world.elapsed;
    let exchange = &world.exchange;
    let is_encrypted = world.settings.tls != Tls::None;
    let cells = MESSAGE.len() + if is_encrypted { TAG_CELLS } else { 0 };
    let width = bytes.w * MESSAGE.len() as f32 / cells as f32;
    let [server, stranger, phone] =
        [0, 1, 2].map(|row| bytes.row(row, 3).flattened_to(bytes.h / 6.5).left_part(width));
    let is_changed_at_phone = false;
    draw_bytes(sketch, phone, MESSAGE, is_changed_at_phone);

    let is_changed = world.settings.stranger == Stranger::Changes;
    let at_server = exchange.accepted.as_ref().unwrap_or(&exchange.at_stranger);
    let legs = [
        (phone, stranger, STRANGER, KEYS_AGREED..AT_STRANGER, &exchange.at_stranger),
        (stranger, server, SERVER, AT_STRANGER..AT_SERVER, at_server),
    ];
    for (from, to, receiver, time, content) in legs {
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
        if is_changed && receiver == STRANGER {
            sketch.label(
                Text::soft("changed").ink(Token::Red),
                Place::below(to.column(CHANGED_BYTE, MESSAGE.len())),
            );
        }

        // The server's row shows a sealed record only if the server has refused it.
        let is_sealed = content.len() > MESSAGE.len();
        if is_sealed {
            let (_, beside_bytes) = bytes.in_row(to).split_left(width);
            let tag = beside_bytes.padded(sketch.space.tiny, 0.0);
            let (words, colour) =
                if receiver == SERVER { ("bad tag", Token::Red) } else { ("tag", Token::Green) };
            let look = Look::Solid(colour);
            sketch.card(tag, CARD_CORNER * sketch.em, look);
            sketch.label(Text::name(words).or("bad").ink(look.text()), Place::inside(tag));
        }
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
fn draw_credentials(sketch: &mut Sketch, world: &World, column: Area) {
    let is_impostor = world.settings.stranger == Stranger::PosesAsServer;
    let [server, stranger, phone] = [0, 1, 2].map(|row| column.row(row, 3));
    let line = LINE_HEIGHT * sketch.em;
    // A row has room for a certificate, and for a key below it.
    let split = |row: Area| row.flattened_to(3.5 * line).split_top(2.3 * line);
    let (server_card, _) = split(server);
    let (stranger_card, stranger_key) = split(stranger);
    let (phone_card, phone_key) = split(phone);
    let certificate = |sketch: &mut Sketch, card: Area, words: &str, colour: Token| {
        sketch.card(card, CARD_CORNER * sketch.em, Look::Tinted(colour));
        let text = Text::new("certificate").small().over(Text::name(words).small().ink(colour));
        sketch.label(text, Place::inside(card));
    };

    let is_agreed = world.elapsed >= KEYS_AGREED;
    if is_impostor {
        certificate(sketch, server_card, "trusted", Token::Green);
        certificate(sketch, stranger_card, "self-signed", Token::Orange);
        if is_agreed {
            let verdict = if world.exchange.is_sent() { "unchecked" } else { "refused" };
            certificate(sketch, phone_card, verdict, Token::Red);
        }

        if !is_agreed || !world.exchange.is_sent() {
            let start = stranger_card.bottom_middle();
            let end = phone_card.top_middle();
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
        let key_holders = if is_impostor { [stranger_key, phone_key] } else { [server, phone] };
        for place in key_holders {
            let length = KEY_LENGTH * sketch.em;
            sketch.key(place.middle().left(length / 2.0), length, Token::Green);
            sketch.label(
                Text::name("key").ink(Token::Green),
                Place::starting_at(place.middle().right(sketch.space.medium)),
            );
        }
    }
}
