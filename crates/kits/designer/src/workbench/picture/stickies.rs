//! Draws the reader's sticky notes, on top of the parts.

use super::plan::Plan;
use crate::model::StickyNote;
use crate::workbench::run::note_subject;
use draw::scene::{Ink, Token};
use sketch::sizes::{CELL_CORNER, HAIRLINE};
use sketch::{Area, Em, Place, Sketch, Style, Text};

const WIDEST: Em = Em(12.0);
const PADDING: Em = Em(0.5);
/// A longer word is broken, so that it fits into a line.
const LONGEST_WORD: usize = 18;

fn text(note: &StickyNote) -> Text {
    let letters: Vec<_> = note.words.chars().collect();
    let words = letters.split(|letter| *letter == ' ').flat_map(|word| word.chunks(LONGEST_WORD));
    let words: Vec<String> = words.map(|word| word.iter().collect()).collect();
    Text::new(&words.join(" ")).wrapping()
}

/// The area of a note: centred on its position, and as large as its wrapped text needs.
pub fn area(sketch: &Sketch, plan: &Plan, note: &StickyNote) -> Area {
    let text = text(note);
    let widest_word = note.words.split(' ').map(|word| {
        sketch.width_of(&Text::new(&word.chars().take(LONGEST_WORD).collect::<String>()))
    });
    let width =
        widest_word.fold(sketch.width_of(&text).min(WIDEST * sketch.em), f32::max) + HAIRLINE;
    let words = Area::around(plan.point_of(note.spot), width, sketch.height_of(&text, width));
    words.grown(PADDING * sketch.em).moved_into(plan.sheet)
}

pub fn draw(sketch: &mut Sketch, plan: &Plan, notes: &[StickyNote]) {
    for (index, note) in notes.iter().enumerate() {
        sketch.begin_overlay();
        let area = area(sketch, plan, note);
        let corner = CELL_CORNER * sketch.em;
        sketch.hit_area(area, note_subject(index), "Note");
        sketch.rect(area, corner, Style::filled(Token::Card));
        sketch.rect(
            area,
            corner,
            Style::filled(Ink::with_alpha(Token::Orange, 48)).outlined(Token::Gold, HAIRLINE),
        );
        sketch.label(text(note), Place::inside(area.inset(PADDING * sketch.em - HAIRLINE)));
    }
}
