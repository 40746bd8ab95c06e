//! Draws one service of a saga as a database cylinder. Inside it is an icon (a "sign") for each
//! entry of its ledger: a coin for payment, a crate for stock, and a van for shipping.

use super::{
    CRASH_BADGE_RADIUS, VAN_ASPECT, colour, crash_mark, draw_van, latest, machine_look, tables,
};
use crate::model::books::{Line, Outcome, PRICE, Repeat, Service};
use crate::model::saga::{Node, Saga};
use crate::settings::Action;
use crate::subjects::subject;
use crate::words;
use draw::scene::Token;
use sketch::sizes::{HAIRLINE, MEDIUM, THICK};
use sketch::{Area, Em, Look, Path, Place, Point, Size, Sketch, Style, Text, Track};

const MOST_ENTRIES: usize = 6;
const LID_HEIGHT: Em = Em(2.2);
const MAX_SIGN_SIZE: Em = Em(6.5);
/// The most width of a sign, as a share of its room.
const SIGN_SHARE: f32 = 0.68;
const MIN_SIGN_SIZE: Em = Em(1.4);
/// The width that an entry's word needs.
const WORD_WIDTH: Em = Em(4.6);

/// Draws the empty cylinder with its title, and returns the room for the entries.
pub fn draw_database(sketch: &mut Sketch, column: Area, saga: &Saga, step: u8) -> Area {
    let service = saga.service(step);
    let name = words::of(service).name;
    let downtime = saga.downtime(Node::Step(step));
    sketch.hit_area(column, subject(service), name);
    let mark =
        if downtime.is_down() { crash_mark(downtime) } else { remark(saga, service, sketch.size) };
    let title = Text::name(name).small().then(mark.optional());
    let books = tables::draw_cylinder(
        sketch,
        column,
        machine_look(downtime.is_down()),
        title,
        LID_HEIGHT * sketch.em,
    );
    if downtime.is_down() {
        let radius = CRASH_BADGE_RADIUS * sketch.em;
        sketch.failure_badge(column.inset(radius).bottom_right(), radius);
    } else {
        let word = name.to_lowercase();
        sketch.action_button(column, &format!("Crash {word}"), &Action::Crash(word));
    }
    books
}

/// Draws the service of a step with its entries, and returns the lower edge of the latest one.
pub fn draw(sketch: &mut Sketch, column: Area, saga: &Saga, step: u8) -> Option<Point> {
    let service = saga.service(step);
    let books = draw_database(sketch, column, saga, step);
    let shown = latest(&saga.book(service).lines, MOST_ENTRIES);
    let is_phone = sketch.size == Size::Phone;
    if shown.is_empty() {
        draw_sign(
            sketch,
            books,
            service,
            Look::Ghost(Token::Soft),
            Some(Text::soft("nothing yet")),
        );
    }

    let aspect = if is_phone && shown.len() <= 3 { 2.0 } else { 1.0 };
    let mut newest = None;
    for (cell, line) in
        books.packed(shown.len().max(1), aspect, sketch.space.medium).cells().zip(shown)
    {
        // On a phone, only the orchestrator names what went as planned.
        let is_planned =
            line.repeat == Repeat::First && matches!(line.outcome, Outcome::Done | Outcome::Undone);
        let is_named = !(is_phone && is_planned && saga.is_orchestrated());
        newest = Some(draw_entry(sketch, cell, service, *line, is_named));
    }

    // A van's body ends above its wheels.
    let lower_edge = if service == Service::Shipping { 0.8 } else { 1.0 };
    Some(newest?.point(0.5, lower_edge))
}

/// The text beside a service's name: the money taken, or the items left. Once payment has refused
/// an order, shipping is marked as the pivot: the step that cannot be compensated.
fn remark(saga: &Saga, service: Service, size: Size) -> Text {
    let has_refused = saga
        .book(Service::Payment)
        .lines
        .iter()
        .any(|line| (line.outcome, line.repeat) == (Outcome::Refused, Repeat::First));
    match service {
        Service::Payment => Text::soft(&words::dollars(saga.book(service).total() * PRICE)),
        Service::Stock => Text::soft(&words::holdings(saga, service)),
        Service::Shipping => {
            Text::soft(if has_refused && size != Size::Phone { "pivot" } else { "" })
                .ink(Token::Red)
        }
    }
}

/// Draws one line of a ledger, under a word for it if `is_named`. Returns the sign's area.
pub fn draw_entry(
    sketch: &mut Sketch,
    cell: Area,
    service: Service,
    line: Line,
    is_named: bool,
) -> Area {
    let word = words::outcome(service, line.outcome);
    let order_colour = colour(line.order);
    let refused = Look::Ghost(Token::Red);
    let (look, text) = match (line.repeat, line.outcome) {
        (Repeat::Twice, _) => {
            (Look::Solid(Token::Red), Text::new(&format!("{word} again")).or("again"))
        }
        (Repeat::Recognised, _) => {
            (Look::Ghost(order_colour), Text::new("key is known").or("known"))
        }
        (Repeat::Empty, _) => {
            (Look::Ghost(order_colour), Text::new("nothing to undo").or("no effect"))
        }
        (Repeat::Overtaken, _) => (refused, Text::new("already undone").or(word)),
        (_, Outcome::Done) => (Look::Solid(order_colour), Text::new(word)),
        (_, Outcome::Undone) => (Look::Tinted(order_colour), Text::new(word)),
        (_, Outcome::Refused) => (refused, Text::new(words::of(service).refusal).or(word)),
        (_, Outcome::Irreversible) => (refused, Text::new("irreversible").or(word)),
    };

    let caption = if is_named { Some(text.small()) } else { None };
    let sign = draw_sign(sketch, cell, service, look, caption);

    // A symbol on the sign shows a known key, a refusal or a compensation. On a van, it is on the
    // cargo box, which is off centre.
    let is_van = service == Service::Shipping;
    let face = Area::of_disc(sign.point(if is_van { 0.35 } else { 0.5 }, 0.5), sign.h / 4.0);
    if line.repeat == Repeat::Recognised {
        sketch.key(face.middle(), face.w, order_colour);
    } else if look == refused {
        sketch.cross(face.point(0.5, if is_van { 0.25 } else { 0.5 }), face.w / 3.0);
    } else if look == Look::Tinted(order_colour) {
        draw_undo_arrow(sketch, face);
    }
    sign
}

fn draw_undo_arrow(sketch: &mut Sketch, area: Area) {
    let u_turn =
        [area.point(0.3, 1.0), area.bottom_right(), area.point(1.0, 0.2), area.point(-0.1, 0.2)];
    let width = if area.w > sketch.em { THICK } else { MEDIUM };
    sketch.arrow_along(&Path::rounded(&u_turn, area.w / 2.5), Style::line(Token::Ink, width));
}

/// Draws a coin, a crate or a van, under its word if there is room. Returns the sign's area.
fn draw_sign(
    sketch: &mut Sketch,
    cell: Area,
    service: Service,
    look: Look,
    word: Option<Text>,
) -> Area {
    let aspect = if service == Service::Shipping { VAN_ASPECT } else { 1.0 };
    let largest =
        (MAX_SIGN_SIZE * sketch.em).min(SIGN_SHARE * cell.w / aspect.sqrt()).min(0.8 * cell.h);
    let caption =
        sketch.lines(1).optional().only_if(word.is_some() && cell.w >= WORD_WIDTH * sketch.em);
    let [caption, sign] = cell.rows(
        sketch.space.tiny,
        [caption, Track::rest().at_least(MIN_SIGN_SIZE * sketch.em).at_most(largest)],
    );
    let sign = sign.fitted(aspect);
    if let Some(word) = word
        && !caption.is_empty()
    {
        sketch.label(word, Place::inside(caption));
    }

    match service {
        Service::Payment => draw_coin(sketch, sign, look),
        Service::Stock => draw_crate(sketch, sign, look),
        Service::Shipping => draw_van(sketch, sign, look, ""),
    }
    sign
}

fn draw_coin(sketch: &mut Sketch, coin: Area, look: Look) {
    let face = coin.scaled(0.82);
    sketch.circle(coin.middle(), coin.w / 2.0, look.style());
    if !matches!(look, Look::Solid(_)) {
        return;
    }
    sketch.circle(coin.middle(), face.w / 2.0, Style::line(look.text(), HAIRLINE));
    let sign = Text::name("$").scaled(face.h / 2.0 / sketch.em).ink(look.text());
    sketch.label(sign.optional(), Place::inside(face.scaled(0.75)));
}

fn draw_crate(sketch: &mut Sketch, item: Area, look: Look) {
    let tape = 0.1 * item.w;
    let ink =
        if let Look::Tinted(colour) | Look::Ghost(colour) = look { colour } else { look.text() };
    sketch.rect(item, tape, look.style());

    // The edge of the lid, and a strip of tape that is short where a symbol needs the room.
    sketch.line(item.point(0.0, 0.2), item.point(1.0, 0.2), Style::line(ink, HAIRLINE));
    let end = if matches!(look, Look::Solid(_)) { 0.42 } else { 0.2 };
    sketch.line(item.point(0.5, 0.02), item.point(0.5, end), Style::line(ink, tape));
}
