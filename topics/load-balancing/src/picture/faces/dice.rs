//! Shows the random policies inside a balancer. One random choice is a die with the chosen server's
//! letter. Two random choices are a pair of scales: each pan holds one server's open requests, has
//! that server's die below it, and the lighter one wins.
//!
//! Unnamed factors are proportions of the drawing, as shares of the balancer's radius.

use super::Face;
use crate::picture::lane::letter;
use crate::picture::layout::TIGHT_LINE;
use crate::picture::queues::FILL;
use draw::motion::lerp;
use draw::scene::{Ink, Token};
use explainer::grouped;
use sketch::sizes::{HAIRLINE, LINE_HEIGHT, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, WIRE, hue, tint};

/// The sizes of the scales, as shares of the radius.
const PIVOT_HEIGHT: f32 = 0.62;
const ARM: f32 = 0.5;
const DIP: f32 = 0.12;
const STRINGS: f32 = 0.58;
const PAN: f32 = 0.3;

pub fn draw_one(sketch: &mut Sketch, face: &Face) {
    let hop = 0.12 * (1.0 - face.progress());
    draw_die(sketch, face.at(0.0, -hop), face.radius * 1.15, face.chosen());
}

/// A cube with a server's letter on its front, and pips on its top and its side.
fn draw_die(sketch: &mut Sketch, middle: Point, size: f32, server: Option<usize>) {
    /// As a share of the size. The outlines and the pips are in such shares too.
    const DEPTH: f32 = 0.24;
    const EDGE: f32 = 1.0 - DEPTH;
    const TOP: [(f32, f32); 4] = [(0.0, DEPTH), (EDGE, DEPTH), (1.0, 0.0), (DEPTH, 0.0)];
    const SIDE: [(f32, f32); 4] = [(EDGE, DEPTH), (EDGE, 1.0), (1.0, EDGE), (1.0, 0.0)];
    const PIPS: [(f32, f32); 5] =
        [(0.24, 0.17), (0.5, 0.12), (0.76, 0.07), (0.84, 0.38), (0.92, 0.62)];
    let cube = Area::around(middle, size, size);
    let colour = server.map_or(Token::Soft, hue);
    let line_width = (size * 0.02).max(HAIRLINE);
    for outline in [&TOP, &SIDE] {
        sketch.path(
            &Path::in_area(cube, outline).close(),
            Style::filled(tint(colour)).outlined(colour, line_width),
        );
    }
    let front = cube.left_part(EDGE * size).bottom_part(EDGE * size);
    sketch.rect(front, HAIRLINE, Style::filled(colour).outlined(colour, line_width));
    sketch.dots(PIPS.map(|(x, y)| cube.point(x, y)), size * 0.04, colour);
    let text = Text::name(&server.map_or("?".into(), letter)).scaled(0.62 * front.h / sketch.em);
    sketch.label(text.ink(Look::Solid(colour).text()).optional(), Place::inside(front));
}

pub fn draw_scales(sketch: &mut Sketch, face: &Face) {
    let pair = face.decision.and_then(|decision| decision.pair).map(<[usize; 2]>::from);
    let left_dip = pair.map_or(0.0, |pair| tilt(face, pair)) * DIP * face.progress();
    let ends = [face.at(-ARM, left_dip - PIVOT_HEIGHT), face.at(ARM, -left_dip - PIVOT_HEIGHT)];
    // If both dice show the same server, only the first pan is highlighted.
    let chosen_side =
        pair.and_then(|pair| pair.iter().position(|server| Some(*server) == face.chosen()));
    for (side, end) in ends.into_iter().enumerate() {
        draw_pan(sketch, face, end, pair.map(|pair| pair[side]), chosen_side == Some(side));
    }

    // The stand and the beam.
    let pivot = face.at(0.0, -PIVOT_HEIGHT);
    let thickness = (face.radius * 0.03).max(THIN);
    sketch.line(pivot, face.at(0.0, 0.76), Style::line(Token::Ink, thickness * 0.85));
    let foot =
        Path::at(face.at(-0.18, 0.82)).bend_to(face.at(0.0, 0.66), face.at(0.18, 0.82)).close();
    sketch.path(&foot, Style::filled(Token::Ink));
    sketch.line(ends[0], ends[1], Style::line(Token::Ink, thickness));
    sketch.dots(ends, thickness, Token::Ink);
    sketch.circle(
        pivot,
        thickness * 1.6,
        Style::filled(Token::Card).outlined(Token::Ink, thickness * 0.55),
    );
}

/// 1 if the left pan is heavier, -1 if the right one is, and 0 if they are level. A server's load
/// counts per weight.
fn tilt(face: &Face, [left, right]: [usize; 2]) -> f32 {
    // Multiplying by the other server's weight compares the two ratios without a division.
    let heaviness = |server, other| face.load(server) as i64 * face.balancer.weight(other).max(1);
    (heaviness(left, right) - heaviness(right, left)).signum() as f32
}

/// One pan of the scales, which hangs from `hook`.
fn draw_pan(sketch: &mut Sketch, face: &Face, hook: Point, server: Option<usize>, is_chosen: bool) {
    const MIN_RADIUS_WITH_COUNTS: Em = Em(4.6);
    let em = sketch.em;
    let radius = face.radius;
    let colour = server.map_or(Token::Soft, hue);
    let middle = hook.down(STRINGS * radius);
    let left = middle.left(PAN * radius);
    let right = middle.right(PAN * radius);
    if is_chosen {
        sketch.circle(
            middle.up(0.06 * radius),
            0.38 * radius,
            Style::filled(Ink::with_alpha(colour, 36)),
        );
    }
    sketch.path(&Path::through([left, hook, right]), Style::line(WIRE, HAIRLINE));
    let pan = Path::at(left).bend_to(middle.down(0.2 * radius), right).close();
    sketch.path(&pan, Style::filled(colour).outlined(colour, THIN));

    let mut below = middle.down(0.12 * radius);
    if let Some(open) = server.map(|server| face.load(server)) {
        draw_heap(sketch, middle.up(HAIRLINE), 1.5 * PAN * radius, open, colour);
        if radius >= MIN_RADIUS_WITH_COUNTS * em {
            let number = grouped(open as i64);
            let text = Text::new(&format!("{number} open")).or(&number).small();
            let place = Place::at(below.down(TIGHT_LINE * em / 2.0))
                .within(2.0 * ARM * radius - sketch.space.small);
            sketch.label(if is_chosen { text.bold() } else { text }, place);
            below = below.down(TIGHT_LINE * em);
        }
    }

    let size = (0.27 * radius).max(LINE_HEIGHT * em).min(0.62 * radius);

    // The die is drawn a little nearer to the middle, where a round housing is higher.
    let x = lerp(face.centre.x, middle.x, 0.86);
    draw_die(sketch, Point::new(x, below.y + 0.56 * size), size, server);
}

/// A triangular heap with a dot for each open request. `base` is the middle of its lower edge.
fn draw_heap(sketch: &mut Sketch, base: Point, width: f32, count: u64, colour: Token) {
    const MAX_ROW_LENGTH: u64 = 12;

    // The shortest bottom row whose triangle holds all dots.
    let bottom_row =
        (1..MAX_ROW_LENGTH).find(|row| row * (row + 1) / 2 >= count).unwrap_or(MAX_ROW_LENGTH);
    let step = width / bottom_row.max(3) as f32;
    let row = |level: u64| {
        let length = bottom_row - level;
        let first =
            base.up(step * (0.46 + FILL * level as f32)).left(step * (length - 1) as f32 / 2.0);
        (0..length).map(move |index| first.right(step * index as f32))
    };
    sketch.dots((0..bottom_row).flat_map(row).take(count as usize), FILL * step / 2.0, colour);
}
