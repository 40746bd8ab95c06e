//! Buttons in a picture that open another explainer.
//! From left to right, such a button shows the icon of an open door, a name, and a chevron.

use crate::sizes::{CARD_CORNER, THIN};
use crate::{Area, Em, Path, Place, Point, Sketch, Style, Text};
use draw::scene::Token;

const HEIGHT: Em = Em(1.7);
/// The room for the door's icon, left of its name.
const SIGN_WIDTH: Em = Em(1.85);
/// The room for the chevron, right of its name.
const CHEVRON_WIDTH: Em = Em(1.25);
const CHEVRON_ARM: Em = Em(0.28);
/// The direction of the chevron, in turns.
const RIGHTWARDS: f32 = 0.25;

impl Sketch {
    /// The area of a link button with this name, whose left edge has its middle at a point.
    pub fn link_button_area(&self, left: Point, name: &str) -> Area {
        let w = SIGN_WIDTH * self.em
            + self.width_of(&Text::name(name).small())
            + CHEVRON_WIDTH * self.em;
        self.inside(Area::around(left.right(w / 2.0), w, HEIGHT * self.em))
    }

    /// Draws a component's name on a button that opens `link`, such as `#/cache?size=20`, and
    /// returns its area. The explainer must list the same link as `related`. Labels avoid it. A
    /// picture without buttons has the name alone.
    pub fn link_button(&mut self, left: Point, name: &str, link: &str) -> Area {
        let area = self.link_button_area(left, name);
        if !self.has_buttons {
            self.label(Text::name(name).small().important().on_patch(), Place::inside(area));
            return area;
        }
        let (icon, rest) = area.split_left(SIGN_WIDTH * self.em);
        let (words, chevron) = rest.split_right(CHEVRON_WIDTH * self.em);

        let button_style = Style::filled(Token::Card).outlined(Token::Ink, THIN);
        self.rect(area, CARD_CORNER * self.em, button_style);
        self.link_icon(icon.middle(), self.em);
        self.label(Text::name(name).small().important(), Place::left_in(words));
        self.chevron(chevron.middle(), CHEVRON_ARM * self.em, RIGHTWARDS, Token::Ink);
        self.keep_clear(area);
        self.make_link(area, name, link);
        area
    }

    /// Makes a click in an area open a link. Draw a `link_icon` in it.
    pub fn make_link(&mut self, area: Area, name: &str, link: &str) {
        self.clickable(area, &format!("Open the topic: {name}"), link.into());
    }

    /// The icon of an open door, `size` high.
    pub fn link_icon(&mut self, middle: Point, size: f32) {
        let area = Area::around(middle, size, size);
        let frame = Path::in_area(area, &[(0.14, 1.0), (0.14, 0.0), (0.86, 0.0), (0.86, 1.0)]);
        let frame_and_floor = frame.jump_to(area.point(-0.04, 1.0)).line_to(area.point(1.04, 1.0));
        self.path(&frame_and_floor, Style::line(Token::Ink, 1.2));
        let leaf = Path::in_area(area, &[(0.14, 0.0), (0.6, 0.18), (0.6, 1.14), (0.14, 1.0)]);
        self.path(&leaf.close(), Style::filled(Token::Ink));
    }
}
