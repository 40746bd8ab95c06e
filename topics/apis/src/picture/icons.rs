//! The small drawings that several pictures share.

use draw::scene::Token;
use sketch::sizes::{MEDIUM, THIN};
use sketch::{Area, Look, Path, Point, Size, Sketch, Style, Text};

/// Words that are larger where there is room.
pub fn large(sketch: &Sketch, text: Text) -> Text {
    if sketch.size == Size::Phone { text.small() } else { text.scaled(1.2).shrinking() }
}

pub fn key_colour(key: u32) -> Token {
    if key == 1 { Token::Orange } else { Token::Pink }
}

/// A wax seal, which is the icon of a signature.
pub fn seal(sketch: &mut Sketch, centre: Point, radius: f32, colour: Token) {
    const CORNERS: u32 = 28;
    let corner = |n: u32| {
        centre.on_circle(
            if n.is_multiple_of(2) { radius } else { 0.84 * radius },
            n as f32 / CORNERS as f32,
        )
    };
    sketch.path(&Path::through((0..CORNERS).map(corner)).close(), Style::filled(colour));
    sketch.circle(centre, 0.54 * radius, Style::line(Token::Card, THIN));
}

pub fn clock_face(sketch: &mut Sketch, centre: Point, radius: f32) {
    sketch.circle(centre, radius, Style::filled(Token::Card).outlined(Token::Soft, MEDIUM));
    let hands = Path::through([centre.up(0.6 * radius), centre, centre.right(0.5 * radius)]);
    sketch.path(&hands, Style::line(Token::Soft, MEDIUM));
}

/// A card with a notch in each side.
pub fn ticket(sketch: &mut Sketch, area: Area, colour: Token) {
    let notch = 0.09 * area.shorter_side();
    let left = area.left_middle();
    let right = area.right_middle();
    let outline = Path::through([area.top_left(), area.top_right(), right.up(notch)])
        .curve_to(right.moved(-notch, -notch), right.moved(-notch, notch), right.down(notch))
        .line_to(area.bottom_right())
        .line_to(area.bottom_left())
        .line_to(left.down(notch))
        .curve_to(left.moved(notch, notch), left.moved(notch, -notch), left.up(notch))
        .close();
    sketch.path(&outline, Style::filled(Token::Card));
    sketch.path(&outline, Look::Tinted(colour).style());
}

pub fn thief(sketch: &mut Sketch, middle: Point, size: f32) {
    sketch.person(middle, size, Token::Red);
    let mask = Area::around(middle.up(0.27 * size), 0.54 * size, 0.16 * size);
    sketch.rect(mask, mask.h / 2.0, Style::filled(Token::Ink));
    sketch.dots([mask.point(0.33, 0.5), mask.point(0.67, 0.5)], 0.22 * mask.h, Token::Card);
}

/// A call: a ticked disc if it got in, or else a cross.
pub fn call(sketch: &mut Sketch, cell: Area, has_passed: bool, colour: Token) {
    let radius = 0.4 * cell.shorter_side();
    if has_passed {
        sketch.circle(cell.middle(), radius, Style::filled(colour));
        let tick = Path::in_area(
            Area::of_disc(cell.middle(), radius),
            &[(0.27, 0.52), (0.44, 0.68), (0.73, 0.33)],
        );
        sketch.path(&tick, Style::line(Token::Card, MEDIUM));
    } else {
        sketch.path(
            &Path::default().with_cross(cell.middle(), 0.5 * radius),
            Style::line(Token::Ink, MEDIUM),
        );
    }
}

pub fn verdict(sketch: &mut Sketch, at: Point, arm: f32, is_good: bool) {
    if is_good { sketch.tick(at, arm) } else { sketch.cross(at, arm) }
}
