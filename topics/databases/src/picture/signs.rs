//! Small drawings: a picture for each word that a post can begin with, a heart, and the reading
//! head.

use draw::scene::{Ink, Token};
use sketch::{Area, Path, Sketch, Style};

/// A part of a small drawing. Lengths are in per cent of the square that it fills.
pub enum Piece {
    /// A polygon.
    Shape(&'static [(u8, u8)]),
    /// The centre's x and y, and the radius.
    Disc(u8, u8, u8),
    /// A disc in the colour of the background.
    Hole(u8, u8, u8),
    /// Left, top, right and bottom.
    Bar(u8, u8, u8, u8),
}
use Piece::{Bar, Disc, Hole, Shape};

pub const HEART: &[Piece] =
    &[Disc(30, 36, 24), Disc(70, 36, 24), Shape(&[(12, 52), (50, 30), (88, 52), (50, 92)])];
pub const HEAD: &[Piece] =
    &[Shape(&[(10, 0), (90, 0), (90, 60), (50, 100), (10, 60)]), Hole(50, 40, 14)];
pub const SIDEWAYS_HEAD: &[Piece] =
    &[Shape(&[(0, 10), (0, 90), (60, 90), (100, 50), (60, 10)]), Hole(40, 50, 14)];
pub const HOUSE: &[Piece] =
    &[Shape(&[(50, 10), (95, 50), (80, 50), (80, 90), (20, 90), (20, 50), (5, 50)])];
pub const LINE: &[Piece] = &[Bar(5, 42, 95, 58)];
const ART: &[Piece] =
    &[Disc(50, 50, 44), Hole(28, 46, 8), Hole(44, 26, 8), Hole(68, 32, 8), Hole(60, 70, 13)];
const BUS: &[Piece] = &[
    Bar(2, 20, 98, 74),
    Disc(26, 76, 12),
    Disc(74, 76, 12),
    Hole(22, 40, 10),
    Hole(50, 40, 10),
    Hole(78, 40, 10),
];
const CAT: &[Piece] = &[
    Disc(50, 58, 37),
    Shape(&[(13, 56), (14, 6), (50, 34), (86, 6), (87, 56)]),
    Hole(35, 54, 6),
    Hole(65, 54, 6),
    Hole(50, 72, 4),
];
const FOG: &[Piece] = &[
    Disc(24, 46, 18),
    Disc(50, 36, 26),
    Disc(77, 47, 17),
    Bar(20, 44, 80, 64),
    Bar(8, 71, 76, 78),
    Bar(26, 85, 92, 92),
];
const ICE: &[Piece] =
    &[Disc(50, 25, 23), Bar(20, 32, 80, 48), Shape(&[(27, 53), (73, 53), (50, 100)])];
const JAM: &[Piece] = &[Bar(24, 6, 76, 20), Bar(16, 25, 84, 94), Hole(50, 60, 19), Disc(50, 60, 8)];
const SUN: &[Piece] = &[
    Shape(&[(50, 0), (100, 50), (50, 100), (0, 50)]),
    Shape(&[(15, 15), (85, 15), (85, 85), (15, 85)]),
    Hole(50, 50, 31),
    Disc(50, 50, 24),
];
const TEA: &[Piece] = &[
    Disc(79, 54, 17),
    Hole(79, 54, 9),
    Bar(12, 36, 72, 82),
    Bar(4, 87, 84, 94),
    Bar(28, 6, 35, 28),
    Bar(48, 6, 55, 28),
];

pub fn of_word(word: u32) -> &'static [Piece] {
    [ART, BUS, CAT, FOG, ICE, JAM, SUN, TEA].get(word as usize).copied().unwrap_or(LINE)
}

pub fn draw(sketch: &mut Sketch, area: Area, pieces: &[Piece], colour: Token) {
    let square = area.fitted(1.0);
    let length = |part: u8| square.w * f32::from(part) / 100.0;
    let at = |x: u8, y: u8| square.top_left().moved(length(x), length(y));
    let style = Style::filled(colour);
    for piece in pieces {
        match *piece {
            Shape(corners) => {
                sketch.path(&Path::through(corners.iter().map(|(x, y)| at(*x, *y))).close(), style)
            }
            Disc(x, y, radius) => sketch.circle(at(x, y), length(radius), style),
            Hole(x, y, radius) => sketch.circle(
                at(x, y),
                length(radius),
                Style::filled(if colour == Token::Card { Token::Soft } else { Token::Card }),
            ),
            Bar(left, top, right, bottom) => {
                sketch.rect(Area::between(at(left, top), at(right, bottom)), length(10), style)
            }
        }
    }
}

/// Makes what has been drawn in an area pale. Pale ink would show where the pieces of a sign
/// overlap.
pub fn veil(sketch: &mut Sketch, area: Area) {
    const VEIL: Ink = Ink::with_alpha(Token::Card, 110);
    sketch.rect(area, 0.0, Style::filled(VEIL));
}
