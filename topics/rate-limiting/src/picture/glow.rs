//! The highlight behind a group of marks, such as all tokens, while the reader points at the word
//! for it in a lesson.

use crate::subjects::MarkGroup;
use draw::scene::Ink;
use sketch::sizes::CARD_CORNER;
use sketch::{Area, Sketch, Style};

const ALPHA: u8 = 64;

/// `None` unless the group is highlighted.
pub fn ink(sketch: &Sketch, group: MarkGroup) -> Option<Ink> {
    sketch.is_lit(group.subject()).then(|| Ink::with_alpha(group.colour, ALPHA))
}

/// Call it before you draw the marks in this area.
pub fn draw(sketch: &mut Sketch, area: Area, group: MarkGroup) {
    if let Some(ink) = ink(sketch, group) {
        sketch.rect(area, CARD_CORNER * sketch.em, Style::filled(ink));
    }
}
