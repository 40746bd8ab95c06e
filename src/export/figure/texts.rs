//! The fonts of the texts below a figure's picture. They are those of `assets/words.css` and
//! `assets/question-chart.css`.

use draw::pen::wrap;
use draw::scene::{Anchor, Face, Layer, Shape, Token, text_width};

#[derive(Clone, Copy)]
pub struct Font {
    pub size: f32,
    pub weight: u16,
    pub face: Face,
    pub ink: Token,
}

pub const PLAIN: Font = Font { size: 14.0, weight: 400, face: Face::Sans, ink: Token::Ink };
pub const SOFT: Font = Font { size: 13.0, ink: Token::Soft, ..PLAIN };
pub const NUMBER: Font = Font { size: 17.0, weight: 600, ..PLAIN };

impl Font {
    /// `y` is the baseline.
    pub fn text(self, text: &str, (x, y): (f32, f32), anchor: Anchor) -> Shape {
        let Font { size, weight, face, ink } = self;
        Shape::Text { x, y, size, weight, face, anchor, fill: ink.into(), text: text.into() }
    }

    pub fn width_of(self, text: &str) -> f32 {
        text_width(text, self.size, self.weight, self.face)
    }

    pub fn line_height(self) -> f32 {
        (self.size * 1.3).round()
    }

    /// An empty text has no line.
    pub fn lines(self, text: &str, room: f32) -> Vec<String> {
        let mut lines = wrap(text, room, self.size, self.weight);
        lines.retain(|line| !line.is_empty());
        lines
    }

    /// Writes a wrapped text from its top left corner, and returns the y below it.
    pub fn paragraph(self, layer: &mut Layer, text: &str, (x, top): (f32, f32), room: f32) -> f32 {
        let mut y = top;
        for line in self.lines(text, room) {
            layer.add(self.text(&line, (x, y + self.size), Anchor::Start));
            y += self.line_height();
        }
        y
    }
}
