//! Draws messages and other shapes with text in them. A message in flight is a pill, a rectangle
//! with round ends, that shows its content. A stored message is an envelope.

use crate::pen::rect;
use crate::sizes::{CELL_CORNER, THIN};
use crate::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, faded, tint};
use draw::scene::{Shape, Token};

/// The size of a message whose words have no room.
const MESSAGE_DOT: Em = Em(0.7);

/// A rectangle in a look, on top of one in the background colour. A tint alone would let the lines
/// behind it shine through.
pub(crate) fn opaque(area: Area, radius: f32, look: Look) -> [Shape; 2] {
    [rect(area, radius, Style::filled(Token::Card)), rect(area, radius, look.style())]
}

impl Sketch {
    /// A rectangle in a look, which hides the lines behind it.
    pub fn card(&mut self, area: Area, radius: f32, look: Look) {
        self.add_all(opaque(area, radius, look));
    }

    /// A message that says a word or two, such as `append 8`. It is `Solid` for a request, `Tinted`
    /// for an answer, and `Ghost` if it is lost or was never sent. Where its words would cover a
    /// label, it is a dot.
    pub fn message(&mut self, at: Point, words: &str, look: Look) {
        self.message_then(at, words, look, |_, _| {});
    }

    /// Like `label_then`: `draw` gets the area of the message's pill or dot, to make it a
    /// `hit_area` or to mark it.
    pub fn message_then(
        &mut self,
        at: Point,
        words: &str,
        look: Look,
        draw: impl FnOnce(&mut Sketch, Area) + 'static,
    ) {
        self.label_then(Text::tag(words, look).optional(), Place::at(at), move |sketch, pill| {
            let area = pill.unwrap_or_else(|| sketch.message_dot(at, look));
            draw(sketch, area);
        });
    }

    /// Draws a dot, moved up or down if a label is in its way. Returns its area.
    fn message_dot(&mut self, at: Point, look: Look) -> Area {
        // The vertical offsets to try, as multiples of the dot's size.
        const OFFSETS: [f32; 9] = [0.0, -0.5, 0.5, -1.0, 1.0, -1.5, 1.5, -2.0, 2.0];

        let size = MESSAGE_DOT * self.em;
        let preferred = self.inside(Area::around(at, size, size));
        let is_free = |dot: &Area| !self.taken.iter().any(|label| label.overlaps(dot.inset(1.0)));
        let mut candidates =
            OFFSETS.into_iter().map(|offset| self.inside(preferred.moved(0.0, offset * size)));
        let dot = candidates.find(is_free).unwrap_or(preferred);
        self.card(dot, size, look);
        dot
    }

    /// The area of a text's longest wording around a point.
    pub fn area_of(&self, text: &Text, middle: Point) -> Area {
        self.inside(Area::around(middle, self.width_of(text), self.height_of(text, f32::MAX)))
    }

    /// A pill that fills an area, with small bold words in it.
    pub fn pill(&mut self, area: Area, look: Look, text: Text) {
        self.card(area, area.h, look);
        self.label(text.bold().small().ink(look.text()), Place::inside(area.padded(2.0, 0.0)));
    }

    /// A stretch of time or a quantity, with small words in it.
    pub fn labelled_bar(&mut self, area: Area, look: Look, text: Text) {
        self.card(area, CELL_CORNER * self.em, look);
        let ink = if matches!(look, Look::Solid(_)) { look.text() } else { Token::Ink };
        self.label(text.small().ink(ink), Place::inside(area.padded(2.5, 0.0)));
    }

    /// A message that is stored or waits, with its number if the number fits.
    pub fn envelope(&mut self, area: Area, look: Look, number: &str) {
        self.card(area, area.h * 0.14, look);
        let flap_ink = match look {
            Look::Solid(_) => Token::Card.into(),
            Look::Tinted(colour) => faded(colour),
            _ => tint(Token::Ink),
        };
        let flap = Path::in_area(area, &[(0.08, 0.1), (0.5, 0.36), (0.92, 0.1)]);
        self.path(&flap, Style::line(flap_ink, THIN));

        let below_flap = area.bottom_part(0.66 * area.h).padded(2.0, 1.0);
        let text = Text::name(number).ink(look.text()).shrinking().optional();
        self.label(text, Place::inside(below_flap));
    }
}
