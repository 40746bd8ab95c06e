//! The picture of API versions. The server's fields are in the middle. An arrow leads from the
//! field that an app reads to its phone, the old app on the left and the new one on the right.

use super::Frame;
use super::icons::large;
use crate::cases::versions::Release;
use crate::model::versions::{App, PRICE_CENTS};
use crate::subjects::{CLIENT, SERVER};
use draw::scene::Token;
use explainer::words::number;
use sketch::sizes::{CARD_CORNER, THICK};
use sketch::{Area, Look, Path, Place, Product, Sketch, Style, Text, Track};

pub fn draw(sketch: &mut Sketch, room: Area, case: &Release, frame: &Frame) {
    let [names, main, captions] = room.rows(
        sketch.space.medium,
        [sketch.lines(1), Track::rest().at_most(0.5 * room.w), sketch.lines(2)],
    );
    let [old, _, server, _, new] =
        main.columns(0.0, [23.0, 10.0, 34.0, 10.0, 23.0].map(Track::share));
    sketch.hit_area(server, SERVER, "The server");
    sketch.hit_area(old, CLIENT, "The old app");
    sketch.card(server, CARD_CORNER * sketch.em, Look::Plain);
    sketch.label(Text::name("server’s fields"), Place::inside(server.in_row(names)));

    // A slot for each field that an app reads, whether the server has it or not.
    let served = case.change.served();
    let mut addresses: Vec<_> = case.apps().iter().map(|app| case.change.read_by(*app)).collect();
    addresses.dedup();
    let slots = server.inset(sketch.space.large).grid(1, 2, sketch.space.large);
    for (slot, address) in slots.cells().zip(&addresses) {
        let (path, field) = address;
        let (look, words) = match served.iter().find(|(known, _)| known == address) {
            Some((_, value)) => (Look::Tinted(Token::Blue), format!("{field}: {value}")),
            None => (Look::Ghost(Token::Red), format!("no {field}")),
        };
        sketch.card(slot, CARD_CORNER * sketch.em, look);
        sketch.label(
            large(sketch, Text::name(&words)).over(Text::soft(&format!("{path}/products/1"))),
            Place::inside(slot),
        );
    }

    for &app in case.apps() {
        // `side` is the slot's edge that faces the app: 0 is left, and 1 is right.
        let (phone, name, unit, side) = if app == App::Old {
            (old, "old app", "dollars", 0.0)
        } else {
            (new, "new app", "cents", 1.0)
        };
        let address = case.change.read_by(app);
        let cents = case.change.understood_by(app);
        let colour = if cents == Some(PRICE_CENTS) { Token::Green } else { Token::Red };
        let slot = slots.cell(addresses.iter().position(|known| *known == address).unwrap_or(0));
        let route = Path::at(slot.point(side, 0.5)).sweep_to(phone.point(1.0 - side, 0.5));
        let style = Style::line(Token::Blue, THICK);
        sketch.arrow_along(&route, if cents.is_some() { style } else { style.dashed() });

        let screen = sketch.phone(phone, Token::Ink);
        sketch.product(
            screen.point(0.5, 0.3),
            0.5 * screen.shorter_side(),
            Product::nth(0),
            Product::nth(0).colour(),
        );
        sketch.label(Text::name(name), Place::inside(phone.in_row(names)));
        sketch.label(
            Text::soft(&format!("reads “{}”", address.1)).over(Text::soft(&format!("as {unit}"))),
            Place::at(phone.in_row(captions).middle()),
        );

        if frame.motion < 1.0 {
            sketch.circle(
                route.point_at(frame.motion),
                sketch.space.small,
                Style::filled(Token::Blue),
            );
        } else {
            let shown = cents.map_or("error".into(), |cents| format!("${}", number(cents / 100)));
            sketch.label(
                Text::name(&shown).scaled(1.6).shrinking().ink(colour),
                Place::inside(screen.row(1, 2)),
            );
        }
    }
}
