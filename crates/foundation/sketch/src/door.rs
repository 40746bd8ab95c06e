//! Link buttons with a door icon, which open another explainer from a picture.

use crate::sizes::{CARD_CORNER, THIN};
use crate::{Area, Em, Path, Place, Point, Sketch, Style, Text};
use draw::scene::Token;

const HEIGHT: Em = Em(1.7);
/// The room for the door's sign, left of its name.
const SIGN_WIDTH: Em = Em(1.85);
/// The room for the chevron, right of its name.
const CHEVRON_WIDTH: Em = Em(1.25);
const CHEVRON_ARM: Em = Em(0.28);
const RIGHTWARDS: f32 = 0.25;

impl Sketch {
    /// The area of a door with this name, whose left edge has its middle at a point.
    pub fn door_area(&self, left: Point, name: &str) -> Area {
        let w = SIGN_WIDTH * self.em
            + self.width_of(&Text::name(name).small())
            + CHEVRON_WIDTH * self.em;
        self.inside(Area::around(left.right(w / 2.0), w, HEIGHT * self.em))
    }

    /// The name of a part, on a button that opens `link`, such as `#/cache?size=20`. The explainer
    /// must have the same link among its `related` ones. Labels keep out of it. Returns its area.
    pub fn door(&mut self, left: Point, name: &str, link: &str) -> Area {
        let area = self.door_area(left, name);
        let (sign, rest) = area.split_left(SIGN_WIDTH * self.em);
        let (words, chevron) = rest.split_right(CHEVRON_WIDTH * self.em);
        self.rect(
            area,
            CARD_CORNER * self.em,
            Style::filled(Token::Card).outlined(Token::Ink, THIN),
        );
        self.door_sign(sign.middle(), self.em);
        self.label(Text::name(name).small().important(), Place::left_in(words));
        self.chevron(chevron.middle(), CHEVRON_ARM * self.em, RIGHTWARDS, Token::Ink);
        self.keep_clear(area);
        self.door_handle(area, name, link);
        area
    }

    /// Makes an area open a link. Draw a `door_sign` in it.
    pub fn door_handle(&mut self, area: Area, name: &str, link: &str) {
        self.clickable(area, &format!("Open the explainer: {name}"), link.into());
    }

    /// An open door, `size` high.
    pub fn door_sign(&mut self, middle: Point, size: f32) {
        let area = Area::around(middle, size, size);
        let frame = Path::in_area(area, &[(0.14, 1.0), (0.14, 0.0), (0.86, 0.0), (0.86, 1.0)]);
        let sill = frame.jump_to(area.point(-0.04, 1.0)).line_to(area.point(1.04, 1.0));
        self.path(&sill, Style::line(Token::Ink, 1.2));
        let leaf = Path::in_area(area, &[(0.14, 0.0), (0.6, 0.18), (0.6, 1.14), (0.14, 1.0)]);
        self.path(&leaf.close(), Style::filled(Token::Ink));
    }
}
