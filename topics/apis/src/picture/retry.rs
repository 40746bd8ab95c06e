//! The picture of retries. The app is on the left, and the latest requests and responses are arrows
//! in the middle. On the right is the server, with its orders and the idempotency key.

use super::Frame;
use super::icons::large;
use super::sequence::colour_of;
use crate::cases::Case;
use crate::cases::dialogue::{Fate, Message};
use crate::cases::retry::{KEY, Retry};
use crate::model::writes::{Keeping, KeyState, Method};
use crate::settings::Action;
use crate::subjects::{CLIENT, SERVER};
use draw::scene::Token;
use sketch::sizes::{BADGE_RADIUS, CARD_CORNER, ICON, PILL_HEIGHT, THICK};
use sketch::{Area, Look, Path, Place, Point, Product, Sketch, Style, Text, Track};

const SHOWN_MESSAGES: usize = 4;

/// Returns the place for the note's line, once the server has answered.
pub fn draw(sketch: &mut Sketch, room: Area, case: &Retry, frame: &Frame) -> Option<Point> {
    let [app, bends, wires, server] = room.columns(0.0, [17.0, 10.0, 48.0, 25.0].map(Track::share));
    let app = app.fitted(0.5);
    sketch.hit_area(app, CLIENT, "The app");
    frame.make_clickable(sketch, app, &Action::Send);
    let screen = sketch.phone(app, Token::Ink);
    sketch.product(screen.point(0.5, 0.3), 0.65 * screen.w, Product::Mug, Token::Blue);
    let button = if frame.settings.method == Method::Post { "Buy" } else { "Send" };
    sketch.label(Text::tag(button, Look::Solid(Token::Blue)), Place::at(screen.point(0.5, 0.75)));

    let older = case.messages.len().saturating_sub(SHOWN_MESSAGES);
    for (index, message) in case.messages.iter().skip(older).enumerate() {
        let motion = if older + index + 1 == case.messages.len() { frame.motion } else { 1.0 };
        let port = bends.in_row(app.row(index, SHOWN_MESSAGES)).left_middle();
        draw_message(sketch, port, wires.row(index, SHOWN_MESSAGES), message, motion);
    }

    let stored = draw_server(sketch, server, case, frame);
    matches!(case.messages.last()?.fate, Fate::Granted | Fate::Refused).then_some(stored)
}

/// Draws a message's arrow, label and remark in `row`. `port` is the arrow's end at the app.
fn draw_message(sketch: &mut Sketch, port: Point, row: Area, message: &Message, motion: f32) {
    let [arrow_row, remark] =
        row.rows(0.0, [Track::fixed(PILL_HEIGHT * sketch.em), sketch.lines(1)]);
    let left = arrow_row.left_middle();
    let right = arrow_row.right_middle();
    let colour = colour_of(message);
    let style = Style::line(colour, THICK);
    let route = match message.fate {
        Fate::Plain => Path::at(port).sweep_to(left).line_to(right),
        Fate::Lost => Path::through([right, left.right(sketch.em)]),
        Fate::Granted | Fate::Refused => {
            Path::through([right, left]).sweep_to(port.right(sketch.em / 2.0)).line_to(port)
        }
    };
    if message.fate == Fate::Lost {
        sketch.path(&route, style.dashed());
        sketch.failure_badge(route.point_at(1.0), BADGE_RADIUS * sketch.em);
    } else {
        sketch.arrow_along(&route, style);
    }

    if motion < 1.0 {
        sketch.dots([route.point_at(motion)], 2.0 * THICK, colour);
    }
    let look = if message.fate == Fate::Plain { Look::Solid(colour) } else { Look::Tinted(colour) };
    let words = message.words.replace(" new order,", ",");
    sketch.label(Text::tag(&words, look), Place::at(arrow_row.middle()));

    let words = if message.fate == Fate::Lost {
        "lost"
    } else {
        message.remark.trim_start_matches("first attempt done: ")
    };
    if motion >= 1.0 && !words.is_empty() {
        let finding = words.trim_start_matches("first attempt: ");
        sketch.label(Text::soft(words).or(finding).optional(), Place::inside(remark));
    }
}

/// Returns the point at the bottom of the server, at which the note points.
fn draw_server(sketch: &mut Sketch, area: Area, case: &Retry, frame: &Frame) -> Point {
    // An answer leaves after the work, but a request has its effect only when it arrives.
    let is_request = case.messages.last().is_some_and(|message| message.fate == Fate::Plain);
    let shop = match frame.arrived {
        Case::Retry(arrived) if is_request => &arrived.shop,
        _ => &case.shop,
    };
    sketch.hit_area(area, SERVER, "The server");
    sketch.card(area, CARD_CORNER * sketch.em, Look::Plain);
    let gap = sketch.space.medium;
    let has_key = frame.settings.keeping != Keeping::None;
    let [name, orders, key] = area
        .inset(gap)
        .rows(gap, [sketch.lines(1), Track::share(2.0), Track::rest().only_if(has_key)]);
    sketch.label(Text::name("server"), Place::inside(name));

    // A card for each order, with a mug for each item.
    let cards = orders.grid(1, shop.orders.len().max(1), gap);
    for (index, (card, &quantity)) in cards.cells().zip(&shop.orders).enumerate() {
        let is_duplicated = case.effects > 1 && (index > 0 || quantity > 1);
        let colour = if is_duplicated { Token::Red } else { Token::Green };
        let goods = draw_item(sketch, card, Look::Tinted(colour), &format!("order {}", index + 1));
        for cell in goods.grid(1, quantity as usize, 0.0).cells() {
            sketch.product(cell.middle(), 0.8 * cell.shorter_side(), Product::Mug, colour);
        }
    }

    if shop.key != KeyState::Unknown {
        let icon = draw_item(
            sketch,
            key,
            Look::Tinted(Token::Orange),
            if shop.key == KeyState::Reserved { "reserved" } else { KEY },
        );
        sketch.key(icon.middle(), 2.0 * icon.h.min(ICON * sketch.em), Token::Orange);
    }
    area.inset(gap).bottom_middle()
}

/// Draws a labelled card, and returns the area that is left for its icon.
fn draw_item(sketch: &mut Sketch, card: Area, look: Look, words: &str) -> Area {
    sketch.card(card, CARD_CORNER * sketch.em, look);
    let [icon, name] = card
        .padded(sketch.space.small, sketch.em / 2.0)
        .rows(0.0, [Track::rest(), sketch.lines(1)]);
    sketch.label(large(sketch, Text::name(words)), Place::inside(name));
    icon
}
