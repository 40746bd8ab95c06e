//! The picture of API styles. A phone is on the left, a server on the right, and between them is a
//! pair of arrows for each round trip. Each response is a box whose width shows its bytes, with the
//! part that the screen uses in green.

use super::Frame;
use super::icons::large;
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

/// The number of bytes whose bar would fill the width of the comparison.
const FULL_BYTES: f32 = 450.0;
const PHONE_ASPECT: f32 = 0.42;

/// Returns the point under the newest response, at which the note points.
pub fn draw(
    sketch: &mut Sketch,
    room: Area,
    case: &Screen,
    frame: &Frame,
    shows_comparison: bool,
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
    let [comparison, wires] = wires
        .rows(0.0, [Track::share(0.7).only_if(shows_comparison && all.len() == 1), Track::rest()]);
    if !comparison.is_empty() && arrived.is_complete {
        draw_comparison(sketch, comparison, frame);
    }

    let per_byte = 0.9 * wires.w / all.iter().map(RoundTrip::bytes).fold(1, usize::max) as f32;
    let mut note_target = None;
    for (index, trip) in case.trips.iter().enumerate() {
        let phone = phone.row(index, all.len());
        let row = wires.row(index, all.len());
        let [out, back] = row.rows(0.0, [Track::rest(); 2]);
        let start = phone.point(1.0, 0.3);
        let end = phone.point(1.0, 0.7);

        // The request, whose text is shortened to fit.
        let request_path =
            Path::at(start).sweep_to(out.left_middle()).line_to(server.in_row(out).left_middle());
        sketch.arrow_along(&request_path, Style::line(Token::Blue, THICK));
        let words = trip
            .request
            .replace("{me{name order{products{name price}}}}", "query: names, prices")
            .replace(", /2, /3, /4, /", " … /");
        sketch.label(Text::tag(&words, Look::Solid(Token::Blue)), Place::at(out.middle()));

        // The response appears in the second half of the step.
        if index + 1 == case.trips.len() && frame.motion <= 0.5 {
            return None;
        }

        let response_path = Path::at(server.in_row(back).left_middle()).line_to(back.left_middle());
        sketch.arrow_along(
            &response_path.sweep_to(end.right(sketch.em / 2.0)).line_to(end),
            Style::line(Token::Green, THICK),
        );
        let parcels = Area::around(
            back.middle(),
            per_byte * trip.bytes() as f32,
            (0.8 * back.h).min(back.w / 2.0),
        );
        note_target =
            Some(draw_answers(sketch, parcels, trip, all.len() - index, frame.settings.products));
    }
    note_target
}

fn draw_phone(sketch: &mut Sketch, area: Area, case: &Screen, frame: &Frame) {
    sketch.hit_area(area, CLIENT, "The app");
    frame.make_clickable(sketch, area, &Action::Send);
    let screen = sketch.phone(area, Token::Ink);
    let order = order(frame.settings);
    let rows = order.products.len() + 1;
    let blank = |sketch: &mut Sketch, row: Area| {
        sketch.rect(row.scaled(0.7), CELL_CORNER * sketch.em, Style::filled(Token::Wash))
    };

    // The name comes with the first response, and the products with the last.
    if case.trips.is_empty() {
        blank(sketch, screen.row(0, rows));
    } else {
        sketch.label(large(sketch, Text::name(order.user)), Place::inside(screen.row(0, rows)));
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

/// Draws a box for each response of a round trip. `trips_to_go` includes this one. Returns the
/// point under the last box.
fn draw_answers(
    sketch: &mut Sketch,
    area: Area,
    trip: &RoundTrip,
    trips_to_go: usize,
    products: usize,
) -> Point {
    let mut foot = area.bottom_middle();
    let products_per_answer = products / trip.answers.len().max(1);
    for (index, answer) in trip.answers.iter().enumerate() {
        let parcel = area.column(index, trip.answers.len()).padded(sketch.space.tiny, 0.0);
        let unused_width = parcel.w * answer.unused as f32 / answer.body.len() as f32;
        let used = draw_bytes(sketch, parcel, unused_width);
        foot = used.bottom_middle();

        // The last round trip brings products, the one before it a list, and the first the user.
        match trips_to_go {
            1 => {
                for (place, cell) in used
                    .packed(products_per_answer, 1.0, 0.0)
                    .cells()
                    .take(products_per_answer)
                    .enumerate()
                {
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

/// Draws a bar of bytes, and returns its left part, which stands for the bytes that are used.
fn draw_bytes(sketch: &mut Sketch, bar: Area, unused_width: f32) -> Area {
    let used = bar.left_part(bar.w - unused_width);
    sketch.card(bar, CELL_CORNER * sketch.em, Look::Plain);
    sketch.card(used, CELL_CORNER * sketch.em, Look::Tinted(Token::Green));
    used
}

/// Draws a bar of response bytes for each style, up to the chosen one.
fn draw_comparison(sketch: &mut Sketch, area: Area, frame: &Frame) {
    let order = order(frame.settings);
    let bytes = |trips: &[RoundTrip]| trips.iter().map(RoundTrip::bytes).sum::<usize>();
    let per_byte = area.w / FULL_BYTES;
    let compared = styles::Style::all().filter(|style| *style <= frame.settings.style);
    for (index, style) in compared.enumerate() {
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
