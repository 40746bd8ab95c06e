//! The picture of encryption. From left to right: Ada, the network, the service and the disk, with
//! a padlock where the address is encrypted. Below them are the thieves, each above what it has
//! got.

use super::Frame;
use super::icons::{self, large};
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

    let [names, path, _, thieves, captions, loot] = room.rows(sketch.space.small, tracks);
    let [ada, network, service, disk] =
        room.columns(sketch.space.medium, [0.6, 1.0, 1.0, 1.0].map(Track::share));
    let [person, rack, drum] =
        [ada, service, disk].map(|column| column.in_row(path).fitted(0.9).scaled(0.9));
    let pipe = network.in_row(path).flattened_to(0.5 * path.h);
    let transit = frame.settings.transit;
    let rest = frame.settings.rest;
    let look = |is_encrypted| if is_encrypted { Look::Tinted(Token::Green) } else { Look::Plain };
    let state = |is_encrypted| if is_encrypted { "encrypted" } else { "not encrypted" };

    // The path from Ada to the disk.
    sketch.hit_area(person, CLIENT, "Ada");
    frame.make_clickable(sketch, person, &Action::Send);
    sketch.hit_area(rack, SERVER, "The service");
    sketch.person(person.middle(), 0.8 * person.h, Token::Blue);
    sketch.arrow(person.right_middle(), rack.left_middle(), Style::line(Token::Blue, THICK));
    sketch.arrow(rack.right_middle(), drum.left_middle(), Style::line(Token::Blue, THICK));
    sketch.card(pipe, pipe.h / 2.0, look(transit));
    sketch.server(rack, Look::Plain);
    sketch.database(drum, look(rest), "");
    for (at, is_encrypted) in [(pipe.middle(), transit), (drum.point(0.5, 0.62), rest)] {
        if is_encrypted {
            sketch.padlock(Area::of_disc(at, 0.35 * pipe.h), Token::Green, Shackle::Closed);
        } else {
            let envelope = Area::around(at, 0.8 * pipe.h, 0.55 * pipe.h);
            sketch.envelope(envelope, Look::Tinted(Token::Blue), "");
        }
    }

    // The names above them.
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

    // The thieves, in the order of `case.loot`. The last one exists only if a token has leaked.
    let thefts = [
        (network, pipe, "listens in"),
        (disk, drum, "takes the disk"),
        (service, rack, "stole a token"),
    ];
    let thief_count = if frame.settings.leak { thefts.len() } else { thefts.len() - 1 };
    for (index, (column, source, caption)) in thefts.into_iter().take(thief_count).enumerate() {
        let body = column.in_row(thieves);
        let card = column.in_row(loot);
        let motion = if index + 1 == case.loot.len() { frame.motion } else { 1.0 };
        icons::thief(sketch, body.middle(), body.shorter_side());
        sketch.label(Text::new(caption).shrinking(), Place::inside(column.in_row(captions)));
        let Some(bytes) = case.loot.get(index) else { continue };
        let reached = source.bottom_middle().along(body.top_middle(), motion.max(0.2));
        sketch.arrow(source.bottom_middle(), reached, Style::line(Token::Red, MEDIUM).dashed());
        if motion >= 1.0 {
            let (look, words) = if case.is_readable(index) {
                (Look::Tinted(Token::Red), String::from_utf8_lossy(bytes).into_owned())
            } else {
                (Look::Plain, hex_preview(bytes))
            };
            sketch.card(card, CARD_CORNER * sketch.em, look);
            sketch.label(large(sketch, Text::name(&words)), Place::inside(card));
        }
    }
}

/// The first bytes in hexadecimal, such as `3f a0 1c …`.
fn hex_preview(bytes: &[u8]) -> String {
    let shown: Vec<_> = bytes.iter().take(SHOWN_BYTES).map(|byte| format!("{byte:02x}")).collect();
    shown.join(" ") + " …"
}
