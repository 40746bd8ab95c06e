//! Marks the texts of a picture that are its note, the sentence that says what happens.

use crate::scene::{Anchor, Face, Shape, Token};

/// Says that the next shape of a layer is a piece of the note. Like a `LeftOut`, it is held as a
/// text of size 0, which is never painted.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct NoteMark {
    /// The position of the marked text, so that a mark is cropped with its text.
    pub at: (f32, f32),
}

impl NoteMark {
    /// The invisible text that stands in for this mark in a layer.
    pub fn shape(self) -> Shape {
        let (x, y) = self.at;
        let fill = Token::Ink.into();
        Shape::Text {
            x,
            y,
            size: 0.0,
            weight: 0,
            face: Face::Sans,
            anchor: Anchor::Start,
            fill,
            text: String::new(),
        }
    }

    /// Whether a shape is such a mark. Its colour distinguishes it from a `LeftOut`.
    pub fn is(shape: &Shape) -> bool {
        matches!(shape, Shape::Text { size: 0.0, fill, .. } if fill.token == Token::Ink)
    }
}
