//! The picture of a forged token. At the top is the token, with its decoded claims and its
//! signature as a row of bars. Below is the service, with the signature that it computes.

use super::Frame;
use super::icons;
use crate::cases::forgery::{Forgery, SIGNED_USER};
use crate::model::jwt;
use crate::settings::Action;
use crate::subjects::TOKEN;
use draw::scene::Token;
use sketch::sizes::{CARD_CORNER, HAIRLINE};
use sketch::{Area, Look, Place, Point, Size, Sketch, Style, Text, Track};

/// The share of a card's width that its icon takes.
const ICON_SHARE: f32 = 0.2;

/// Returns the point under the computed signature, at which the note points.
pub fn draw(sketch: &mut Sketch, room: Area, case: &Forgery, frame: &Frame) -> Point {
    let [token, service] = room.rows(sketch.space.large, [Track::share(2.0), Track::rest()]);
    draw_token(sketch, token, case, frame);

    sketch.card(service, CARD_CORNER * sketch.em, Look::Plain);
    let (icon, content) =
        service.padded(sketch.em, sketch.space.medium).split_left(ICON_SHARE * room.w);
    let [name, bars] = content.rows(0.0, [sketch.lines(1), Track::rest()]);
    sketch.key(icon.middle(), 0.7 * icon.w, Token::Orange);
    sketch.label(
        Text::new(if frame.settings.verify {
            "the service computes"
        } else {
            "the service checks nothing"
        }),
        Place::left_in(name),
    );

    if let Some(computed) = &case.computed {
        let share = if case.is_accepted.is_some() { 1.0 } else { frame.motion };
        let done = computed.get(..(share * computed.len() as f32) as usize).unwrap_or(computed);
        draw_bytes(sketch, bars, done, &case.carried_signature());
    }

    if let Some(is_accepted) = case.is_accepted {
        let colour = if case.user == SIGNED_USER { Token::Green } else { Token::Red };
        sketch.label(
            Text::name(if is_accepted { "accepted" } else { "refused" }).ink(colour),
            Place::right_in(name),
        );
    }
    bars.bottom_middle().down(sketch.space.medium)
}

fn draw_token(sketch: &mut Sketch, area: Area, case: &Forgery, frame: &Frame) {
    sketch.hit_area(area, TOKEN, "The token");
    frame.make_clickable(sketch, area, &Action::Forge);
    icons::ticket(sketch, area, Token::Blue);
    sketch.line(
        area.point(0.05, 0.5),
        area.point(0.95, 0.5),
        Style::line(Token::Blue, HAIRLINE).dashed(),
    );

    // Each half has an icon on the left, and its content on the right.
    let split_half = |half| {
        area.row(half, 2).padded(sketch.em, sketch.space.medium).split_left(ICON_SHARE * area.w)
    };
    let (face, claims) = split_half(0);
    let (seal, signature) = split_half(1);
    let user = Text::name(&format!("user{}", case.user)).scaled(1.6).shrinking();
    let user = if case.user == SIGNED_USER {
        sketch.person(face.middle(), 0.8 * face.shorter_side(), Token::Blue);
        user.ink(Token::Blue)
    } else {
        icons::thief(sketch, face.middle(), 0.8 * face.shorter_side());
        user.ink(Token::Red).then(Text::new(&format!("was user{SIGNED_USER}")))
    };

    let [header, payload, _] = jwt::parts(&case.token).unwrap_or_default().map(|part| {
        Text::soft(&String::from_utf8(jwt::decode(part).unwrap_or_default()).unwrap_or_default())
    });
    let text = if sketch.size == Size::Phone { user } else { user.over(header) };
    sketch.label(text.over(payload), Place::left_in(claims));

    icons::seal(sketch, seal.middle(), 0.4 * seal.shorter_side(), Token::Orange);
    let [name, bars] = signature.rows(0.0, [sketch.lines(1), Track::rest()]);
    sketch.label(Text::new("the token’s signature"), Place::left_in(name));
    draw_bytes(sketch, bars, &case.carried_signature(), &case.carried_signature());
}

/// A bar for each byte, as high as its value, and hollow where it is not the expected one.
fn draw_bytes(sketch: &mut Sketch, area: Area, bytes: &[u8], expected: &[u8]) {
    for (index, (byte, wanted)) in bytes.iter().zip(expected).enumerate() {
        let height = area.h * (0.12 + 0.78 * f32::from(*byte) / f32::from(u8::MAX));
        let bar = area.column(index, expected.len()).padded(HAIRLINE, 0.0).bottom_part(height);
        sketch.rect(
            bar,
            HAIRLINE,
            if byte == wanted {
                Style::filled(Token::Orange)
            } else {
                Look::Tinted(Token::Red).style()
            },
        );
    }
}
