//! Draws a concert hall from above: a stage, and four curved rows of seats. The share of red seats
//! is the share of the run's sales in which a seat was sold twice. Angles are in turns.

use crate::picture::sub_area;
use designer::model::Figures;
use draw::scene::Token;
use sketch::sizes::{HAIRLINE, THIN};
use sketch::{Area, Path, Place, Sketch, Style, Text, faded};

const ASPECT: f32 = 1.9;
/// How far the hall opens to each side, in turns.
const OPENING: f32 = 0.19;
/// Each row's distance from the stage as a share of the hall's radius, and its seats.
const ROWS: [(f32, u64); 4] = [(0.44, 7), (0.59, 9), (0.74, 13), (0.89, 15)];
const SEATS: u64 = 44;
/// The seat that is shown enlarged: the middle of the last row.
const CLOSE_UP_SEAT: u64 = 36;
/// Multiplying by this shuffles the seats, because it has no common factor with `SEATS`.
const STRIDE: u64 = 19;
/// Sizes, as shares of the hall's radius.
const SEAT_SIZE: f32 = 0.112;
const STAGE_SIZE: f32 = 0.32;

/// Draws the hall with the share `filled` of its seats sold. It leaves out `CLOSE_UP_SEAT`, and
/// returns its place.
pub fn draw(sketch: &mut Sketch, area: Area, totals: &Figures, filled: f32) -> Area {
    let area = area.fitted(ASPECT);
    let centre = area.bottom_middle();
    let radius = area.h;
    let stage = Area::of_disc(centre, STAGE_SIZE * radius);
    let walls = Path::at(area.point(0.2, 1.0)).line_to(centre.on_circle(radius, -OPENING));
    let walls =
        walls.arc(Area::of_disc(centre, radius), -OPENING, OPENING).line_to(area.point(0.8, 1.0));
    sketch.path(&walls.close(), Style::line(Token::Line, THIN));
    let boards = Path::at(stage.left_middle()).arc(stage, -0.25, 0.25).close();
    sketch.path(&boards, Style::filled(Token::Wash).outlined(Token::Soft, HAIRLINE));
    sketch.label(
        Text::soft("stage").optional(),
        Place::inside(sub_area(stage, 0.15..0.85, 0.15..0.48)),
    );

    if totals.clashes > 0 {
        sketch.label(
            Text::soft("red: sold twice").ink(Token::Red).optional(),
            Place::starting_at(area.point(0.9, 0.93)),
        );
    }

    let mut seat = 0;
    let mut close_up = area;
    for (distance, count) in ROWS {
        for place in 0..count {
            let turn = 0.96 * OPENING * ((2 * place + 1) as f32 / count as f32 - 1.0);
            let chair =
                Area::of_disc(centre.on_circle(distance * radius, turn), SEAT_SIZE * radius / 2.0);
            if seat == CLOSE_UP_SEAT {
                close_up = chair;
            } else {
                draw_seat(sketch, chair, turn, [seat_style(seat, totals, filled); 2]);
            }
            seat += 1;
        }
    }
    close_up
}

fn seat_style(seat: u64, totals: &Figures, filled: f32) -> Style {
    let is_free = seat as f32 >= filled * SEATS as f32;
    // This is `shuffled / SEATS < clashes / writes`, without a division.
    let shuffled = seat * STRIDE % SEATS;
    let is_sold_twice = shuffled * totals.writes < SEATS * totals.clashes;
    if is_free {
        Style::line(faded(Token::Soft), HAIRLINE)
    } else if is_sold_twice {
        Style::filled(Token::Red)
    } else {
        Style::filled(faded(Token::Soft))
    }
}

/// An armchair, with a style for its left and its right half.
pub fn draw_seat(sketch: &mut Sketch, area: Area, turn: f32, halves: [Style; 2]) {
    for (side, style) in [-1.0, 1.0].into_iter().zip(halves) {
        let at = |out: f32, down: f32| area.point(0.5 + side * out, down);
        let back =
            Path::at(at(0.0, 0.03)).line_to(at(0.15, 0.03)).bend_to(at(0.32, 0.03), at(0.32, 0.22));
        let back = back.line_to(at(0.32, 0.58)).line_to(at(0.0, 0.58));
        let cushion = back.jump_to(at(0.0, 0.62)).line_to(at(0.32, 0.62)).line_to(at(0.32, 0.85));
        let arm = cushion
            .line_to(at(0.0, 0.85))
            .jump_to(at(0.35, 0.48))
            .bend_to(at(0.425, 0.34), at(0.5, 0.48));
        let half = arm.line_to(at(0.5, 0.9)).bend_to(at(0.425, 1.02), at(0.35, 0.9)).close();
        sketch.path(&half.rotated(area.middle(), turn), style);
    }
}
