//! Icons for the products of a small shop, and price tags. Pictures use a product to represent a
//! key, and its price to represent the value.

use crate::sizes::{HAIRLINE, PILL_HEIGHT, THIN};
use crate::{Area, Look, Path, Place, Point, Sketch, Style, Text};
use draw::scene::{Ink, Token};

/// The width of a price tag's pointed end, as a share of its height.
const TAG_TIP: f32 = 0.4;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Product {
    Mug,
    Shirt,
    Lamp,
    Umbrella,
    Hat,
    Sock,
    Apple,
    Bottle,
}

/// A piece of an outline, in per cent of the product's square.
#[derive(Clone, Copy)]
enum Piece {
    Jump(u8, u8),
    Line(u8, u8),
    /// A quadratic Bézier curve: the control point, then the end.
    Bend(u8, u8, u8, u8),
}

impl Product {
    pub const ALL: [Product; 8] = {
        use Product::*;
        [Mug, Shirt, Lamp, Umbrella, Hat, Sock, Apple, Bottle]
    };

    pub const NAMES: [&'static str; 8] =
        ["mug", "shirt", "lamp", "umbrella", "hat", "sock", "apple", "bottle"];

    /// After the last product, they repeat.
    pub fn nth(index: usize) -> Product {
        Product::ALL[index % Product::ALL.len()]
    }

    pub fn name(self) -> &'static str {
        Product::NAMES[self as usize]
    }

    /// For pictures in which colour has no other meaning.
    pub fn colour(self) -> Token {
        match self {
            Product::Mug => Token::Blue,
            Product::Shirt | Product::Apple => Token::Green,
            Product::Lamp => Token::Sky,
            Product::Umbrella | Product::Bottle => Token::Pink,
            Product::Hat => Token::Gold,
            Product::Sock => Token::Orange,
        }
    }

    #[rustfmt::skip]
    fn outline(self) -> &'static [Piece] {
        use Piece::*;
        match self {
            Product::Mug => &[
                Jump(9, 13), Line(71, 13), Line(71, 25), Bend(97, 23, 97, 47), Bend(97, 71, 71, 70), Bend(71, 90, 53, 90),
                Line(27, 90), Bend(9, 90, 9, 72), Jump(71, 36), Line(71, 59), Bend(86, 59, 86, 47), Bend(86, 35, 71, 36),
            ],
            Product::Shirt => &[
                Jump(32, 9), Bend(50, 30, 68, 9), Line(100, 27), Line(89, 50), Line(75, 44), Line(75, 91), Line(25, 91),
                Line(25, 44), Line(11, 50), Line(0, 27),
            ],
            Product::Lamp => &[
                Jump(30, 5), Line(70, 5), Line(91, 55), Line(56, 55), Line(56, 82), Line(75, 84), Line(75, 95),
                Line(25, 95), Line(25, 84), Line(44, 82), Line(44, 55), Line(9, 55),
            ],
            Product::Umbrella => &[
                Jump(2, 55), Bend(6, 7, 50, 7), Bend(94, 7, 98, 55), Bend(82, 41, 66, 55), Line(55, 48), Line(55, 82),
                Bend(55, 97, 40, 97), Bend(25, 97, 25, 81), Line(34, 81), Bend(40, 95, 45, 81), Line(45, 48),
                Line(34, 55), Bend(18, 41, 2, 55),
            ],
            Product::Hat => &[
                Jump(23, 28), Bend(23, 14, 36, 14), Line(64, 14), Bend(77, 14, 77, 28), Line(79, 50), Line(21, 50),
                Jump(21, 59), Line(79, 59), Line(100, 64), Bend(100, 82, 77, 82), Line(23, 82), Bend(0, 82, 0, 64),
            ],
            Product::Sock => &[
                Jump(44, 4), Line(81, 4), Line(81, 58), Bend(81, 72, 70, 79), Line(41, 94), Bend(23, 100, 16, 86),
                Bend(11, 72, 25, 64), Line(44, 52),
            ],
            Product::Apple => &[
                Jump(50, 32), Bend(94, 12, 88, 62), Bend(78, 104, 50, 91), Bend(22, 104, 12, 62), Bend(6, 12, 50, 32),
                Jump(50, 25), Bend(50, 3, 72, 3), Bend(70, 23, 50, 25),
            ],
            Product::Bottle => &[
                Jump(41, 2), Line(59, 2), Line(59, 26), Bend(73, 34, 73, 48), Line(73, 90), Bend(73, 98, 65, 98),
                Line(35, 98), Bend(27, 98, 27, 90), Line(27, 48), Bend(27, 34, 41, 26),
            ],
        }
    }
}

impl Sketch {
    /// A product's shape, in a square whose side is `size`.
    pub fn product(&mut self, middle: Point, size: f32, product: Product, ink: impl Into<Ink>) {
        self.path(&shape_in(Area::around(middle, size, size), product), Style::filled(ink));
    }

    /// A sheet with lines of text, which replaces a product if an author wants neutral icons.
    pub fn record(&mut self, middle: Point, size: f32, ink: impl Into<Ink>) {
        const ASPECT: f32 = 0.78;
        /// Where each line ends, as shares of the sheet's width and height.
        const LINE_ENDS: [(f32, f32); 3] = [(0.75, 0.3), (0.75, 0.5), (0.55, 0.7)];
        const INDENT: f32 = 0.25;
        let ink = ink.into();
        let sheet = Area::around(middle, ASPECT * size, size).inset(THIN / 2.0);
        self.rect(sheet, size / 8.0, Style::line(ink, THIN));

        let mut lines = Path::default();
        for (x, y) in LINE_ENDS {
            lines = lines.jump_to(sheet.point(INDENT, y)).line_to(sheet.point(x, y));
        }
        self.path(&lines, Style::line(ink, HAIRLINE));
    }

    /// The area that a price tag with these words needs.
    pub fn price_tag_at(&self, middle: Point, words: &str) -> Area {
        let height = PILL_HEIGHT * self.em;
        Area::around(middle, self.width_of(&Text::name(words)) + 1.6 * TAG_TIP * height, height)
    }

    /// A tag that points to the left. Words that have no room in it are left out.
    pub fn price_tag(&mut self, area: Area, words: &str, look: Look) {
        let (tip, body) = area.split_left((TAG_TIP * area.h).min(area.w / 2.0));
        let corners =
            [tip.point(0.7, 0.0), body.top_right(), body.bottom_right(), tip.point(0.7, 1.0)];
        let outline = Path::rounded(&corners, area.h / 7.0)
            .line_to(tip.point(0.0, 0.73))
            .line_to(tip.point(0.0, 0.27))
            .close();
        // A tint alone would let the lines behind the tag shine through.
        self.path(&outline, Style::filled(Token::Card));
        self.path(&outline, look.style());

        // The hole for the string.
        self.circle(tip.middle(), area.h / 14.0, Style::filled(look.text()));
        self.label(Text::name(words).ink(look.text()).shrinking().optional(), Place::inside(body));
    }
}

fn shape_in(square: Area, product: Product) -> Path {
    let point = |x: u8, y: u8| square.point(f32::from(x) / 100.0, f32::from(y) / 100.0);
    let add = |path: Path, piece: &Piece| match *piece {
        Piece::Jump(x, y) => path.jump_to(point(x, y)),
        Piece::Line(x, y) => path.line_to(point(x, y)),
        Piece::Bend(via_x, via_y, x, y) => path.bend_to(point(via_x, via_y), point(x, y)),
    };
    product.outline().iter().fold(Path::default(), add).close()
}
