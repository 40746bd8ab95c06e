//! A phone, a server, and the round trips between them. An answer is as long as its bytes.

use super::Frame;
use super::signs::large;
use crate::cases::Case;
use crate::cases::screen::{Screen, order};
use crate::model::styles::{self, RoundTrip};
use crate::settings::Action;
use crate::subjects::{CLIENT, SERVER};
use draw::scene::Token;
use explainer::settings::Choice;
use explainer::words::{count, milliseconds};

use sketch::sizes::{CARD_CORNER, CELL_CORNER, THICK};
use sketch::{Area, Look, Path, Place, Point, Product, Sketch, Style, Text, Track};

/// The bytes that would fill the way from the server to the phone.
const FULL_BYTES: f32 = 450.0;
const PHONE_ASPECT: f32 = 0.42;

/// Returns the foot of the newest answer.
pub fn draw(
    sketch: &mut Sketch,
    room: Area,
    case: &Screen,
    frame: &Frame,
    compares: bool,
) -> Option<Point> {
    let [phone, _, wires, _, server] =
        room.columns(0.0, [23.0, 8.0, 52.0, 2.0, 15.0].map(Track::share));
    let phone = phone.flattened_to(0.8 * room.h).fitted(PHONE_ASPECT);
    let arrived = if let Case::Screen(arrived) = frame.arrived { arrived } else { case };
    draw_phone(sketch, phone, arrived, frame);
    sketch.hit_area(server, SERVER, "The server");
    sketch.card(server, CARD_CORNER * sketch.em, Look::Plain);
    let rack = server.inset(sketch.space.medium).fitted(0.8);
    sketch.server(rack, Look::Plain);
    sketch.label(Text::soft("server"), Place::above(rack));
    if arrived.is_complete {
        let wait = milliseconds(arrived.trips.len() as u64 * frame.settings.trip.micros());
        sketch.label(Text::name(&wait), Place::below(phone).or(Place::above(phone)));
    }

    let all = order(frame.settings).fetch(frame.settings.style);
    let [comparison, wires] =
        wires.rows(0.0, [Track::share(0.7).only_if(compares && all.len() == 1), Track::rest()]);
    if !comparison.is_empty() && arrived.is_complete {
        draw_comparison(sketch, comparison, frame);
    }

    let per_byte = 0.9 * wires.w / all.iter().map(RoundTrip::bytes).fold(1, usize::max) as f32;
    let mut lit = None;
    for (index, trip) in case.trips.iter().enumerate() {
        let [phone, row] = [phone, wires].map(|it| it.row(index, all.len()));
        let [out, back] = row.rows(0.0, [Track::rest(); 2]);
        let start = phone.point(1.0, 0.3);
        let end = phone.point(1.0, 0.7);
        let there =
            Path::at(start).sweep_to(out.left_middle()).line_to(server.in_row(out).left_middle());
        sketch.arrow_along(&there, Style::line(Token::Blue, THICK));
        let words = trip
            .request
            .replace("{me{name order{products{name price}}}}", "query: names, prices")
            .replace(", /2, /3, /4, /", " … /");
        sketch.label(Text::tag(&words, Look::Solid(Token::Blue)), Place::at(out.middle()));
        if index + 1 == case.trips.len() && frame.motion <= 0.5 {
            return None;
        }

        let home = Path::at(server.in_row(back).left_middle()).line_to(back.left_middle());
        sketch.arrow_along(
            &home.sweep_to(end.right(sketch.em / 2.0)).line_to(end),
            Style::line(Token::Green, THICK),
        );
        let parcels = Area::around(
            back.middle(),
            per_byte * trip.bytes() as f32,
            (0.8 * back.h).min(back.w / 2.0),
        );
        lit = Some(draw_answers(sketch, parcels, trip, all.len() - index, frame.settings.products));
    }
    lit
}

fn draw_phone(sketch: &mut Sketch, area: Area, case: &Screen, frame: &Frame) {
    sketch.hit_area(area, CLIENT, "The app");
    frame.handle(sketch, area, &Action::Send);
    let screen = sketch.phone(area, Token::Ink);
    let order = order(frame.settings);
    let rows = order.products.len() + 1;
    let blank = |sketch: &mut Sketch, row: Area| {
        sketch.rect(row.scaled(0.7), CELL_CORNER * sketch.em, Style::filled(Token::Wash))
    };
    match case.trips.is_empty() {
        true => blank(sketch, screen.row(0, rows)),
        false => {
            sketch.label(large(sketch, Text::name(order.user)), Place::inside(screen.row(0, rows)))
        }
    }

    for (index, (_, price)) in order.products.iter().enumerate() {
        let row = screen.row(index + 1, rows);
        let product = Product::nth(index);
        if case.is_complete {
            sketch.product(
                row.point(0.27, 0.5),
                0.7 * row.h.min(row.w / 2.0),
                product,
                product.colour(),
            );
            sketch.label(
                large(sketch, Text::new(&format!("${price}"))),
                Place::inside(row.column(1, 2)),
            );
        } else {
            blank(sketch, row);
        }
    }
}

/// A parcel for each answer, with what the screen needs from it. Returns the foot of the last one.
fn draw_answers(
    sketch: &mut Sketch,
    area: Area,
    trip: &RoundTrip,
    trips_to_go: usize,
    products: usize,
) -> Point {
    let mut foot = area.bottom_middle();
    let each = products / trip.answers.len().max(1);
    for (index, answer) in trip.answers.iter().enumerate() {
        let parcel = area.column(index, trip.answers.len()).padded(sketch.space.tiny, 0.0);
        let used =
            draw_bytes(sketch, parcel, parcel.w * answer.unused as f32 / answer.body.len() as f32);
        foot = used.bottom_middle();
        match trips_to_go {
            1 => {
                for (place, cell) in used.packed(each, 1.0, 0.0).cells().take(each).enumerate() {
                    let product = Product::nth(index + place);
                    sketch.product(
                        cell.middle(),
                        0.75 * cell.shorter_side(),
                        product,
                        product.colour(),
                    );
                }
            }
            2 => {
                for y in [0.3, 0.5, 0.7] {
                    sketch.line(
                        used.point(0.25, y),
                        used.point(0.75, y),
                        Style::line(Token::Green, THICK),
                    );
                }
            }
            _ => sketch.person(used.middle(), 0.7 * used.shorter_side(), Token::Green),
        }

        if answer.unused > 0 {
            sketch.label(
                Text::soft("unused").or("extra").optional(),
                Place::inside(parcel.split_left(used.w).1.inset(sketch.space.medium)),
            );
        }
    }
    foot
}

/// Returns the part that is used.
fn draw_bytes(sketch: &mut Sketch, bar: Area, unused_width: f32) -> Area {
    let used = bar.left_part(bar.w - unused_width);
    sketch.card(bar, CELL_CORNER * sketch.em, Look::Plain);
    sketch.card(used, CELL_CORNER * sketch.em, Look::Tinted(Token::Green));
    used
}

/// The chosen style, under those that come before it.
fn draw_comparison(sketch: &mut Sketch, area: Area, frame: &Frame) {
    let order = order(frame.settings);
    let bytes = |trips: &[RoundTrip]| trips.iter().map(RoundTrip::bytes).sum::<usize>();
    let per_byte = area.w / FULL_BYTES;
    for (index, style) in
        styles::Style::all().filter(|style| *style <= frame.settings.style).enumerate()
    {
        let trips = order.fetch(style);
        let [words, bar] = area
            .row(index, styles::Style::OPTIONS.len())
            .rows(0.0, [sketch.lines(1), Track::content(0.0, sketch.em)]);
        let cost = count(bytes(&trips), "byte");
        sketch
            .label(Text::new(&format!("{}: {cost}", style.label())).small(), Place::left_in(words));
        let unused: usize =
            trips.iter().flat_map(|trip| &trip.answers).map(|answer| answer.unused).sum();
        draw_bytes(
            sketch,
            bar.left_part(bytes(&trips) as f32 * per_byte),
            unused as f32 * per_byte,
        );
    }
}
