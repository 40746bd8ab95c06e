//! The way from Ada to the disk, and what a thief gets at each point of it.

use super::Frame;
use super::signs::{self, large};
use crate::cases::encryption::{ADDRESS, Journey};
use crate::settings::Action;
use crate::subjects::{CLIENT, SERVER};
use draw::scene::Token;
use sketch::sizes::{CARD_CORNER, MEDIUM, THICK};
use sketch::{Area, Look, Place, Shackle, Sketch, Style, Text, Track};

const SHOWN_BYTES: usize = 3;

pub fn draw(sketch: &mut Sketch, room: Area, case: &Journey, frame: &Frame) {
    let tracks = [
        sketch.lines(2),
        Track::share(3.0),
        Track::share(1.5),
        Track::share(1.8),
        sketch.lines(1),
        Track::share(2.0),
    ];

    let [names, way, _, thieves, deeds, loot] = room.rows(sketch.space.small, tracks);
    let [ada, network, service, disk] =
        room.columns(sketch.space.medium, [0.6, 1.0, 1.0, 1.0].map(Track::share));
    let [person, rack, drum] =
        [ada, service, disk].map(|column| column.in_row(way).fitted(0.9).scaled(0.9));
    let pipe = network.in_row(way).flattened_to(0.5 * way.h);
    let transit = frame.settings.transit;
    let rest = frame.settings.rest;
    let look = |is_encrypted| if is_encrypted { Look::Tinted(Token::Green) } else { Look::Plain };
    let state = |is_encrypted| if is_encrypted { "encrypted" } else { "not encrypted" };

    sketch.hit_area(person, CLIENT, "Ada");
    frame.handle(sketch, person, &Action::Send);
    sketch.hit_area(rack, SERVER, "The service");
    sketch.person(person.middle(), 0.8 * person.h, Token::Blue);
    sketch.arrow(person.right_middle(), rack.left_middle(), Style::line(Token::Blue, THICK));
    sketch.arrow(rack.right_middle(), drum.left_middle(), Style::line(Token::Blue, THICK));
    sketch.card(pipe, pipe.h / 2.0, look(transit));
    sketch.server(rack, Look::Plain);
    sketch.database(drum, look(rest), "");
    for (at, is_encrypted) in [(pipe.middle(), transit), (drum.point(0.5, 0.62), rest)] {
        match is_encrypted {
            true => sketch.padlock(Area::of_disc(at, 0.35 * pipe.h), Token::Green, Shackle::Closed),
            false => sketch.envelope(
                Area::around(at, 0.8 * pipe.h, 0.55 * pipe.h),
                Look::Tinted(Token::Blue),
                "",
            ),
        }
    }

    let role = if transit || rest { "decrypts" } else { "reads" };
    for (column, name, detail) in [
        (ada, "Ada", ADDRESS),
        (network, "network", state(transit)),
        (service, "service", role),
        (disk, "disk", state(rest)),
    ] {
        sketch.label(
            Text::name(name).over(Text::soft(detail)),
            Place::at(column.in_row(names).middle()),
        );
    }

    let thefts = [
        (network, pipe, "listens in"),
        (disk, drum, "takes the disk"),
        (service, rack, "stole a token"),
    ];
    let present = thefts.len() - usize::from(!frame.settings.leak);
    for (index, (column, source, deed)) in thefts.into_iter().take(present).enumerate() {
        let body = column.in_row(thieves);
        let card = column.in_row(loot);
        let motion = if index + 1 == case.loot.len() { frame.motion } else { 1.0 };
        signs::thief(sketch, body.middle(), body.shorter_side());
        sketch.label(Text::new(deed).shrinking(), Place::inside(column.in_row(deeds)));
        let Some(bytes) = case.loot.get(index) else { continue };
        let reached = source.bottom_middle().along(body.top_middle(), motion.max(0.2));
        sketch.arrow(source.bottom_middle(), reached, Style::line(Token::Red, MEDIUM).dashed());
        if motion >= 1.0 {
            let (look, words) = match case.is_readable(index) {
                true => (Look::Tinted(Token::Red), String::from_utf8_lossy(bytes).into_owned()),
                false => (
                    Look::Plain,
                    bytes
                        .iter()
                        .take(SHOWN_BYTES)
                        .map(|byte| format!("{byte:02x}"))
                        .collect::<Vec<_>>()
                        .join(" ")
                        + " …",
                ),
            };
            sketch.card(card, CARD_CORNER * sketch.em, look);
            sketch.label(large(sketch, Text::name(&words)), Place::inside(card));
        }
    }
}
