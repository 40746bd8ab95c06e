//! Draws a mix of operations before it runs: for each kind, a row with a green dot for each run,
//! and a last row with a blue square for each cell that a seek costs.

use crate::stores::Stores;
use draw::scene::Token;
use explainer::words::count;
use sketch::sizes::HAIRLINE;
use sketch::{Area, Place, Sketch, Style, Text, Track};

const MARKS_IN_A_LINE: usize = 25;
const LINES: usize = 2;

pub fn draw(sketch: &mut Sketch, area: Area, stores: &Stores) {
    let price = stores.settings.jump;
    let tasks = stores
        .mix
        .tasks()
        .map(|(task, times)| (format!("To run: {}", task.counted(times)), times, Token::Green));
    let jump =
        (format!("A seek costs as much as {}", count(price as usize, "cell")), price, Token::Blue);
    let rows: Vec<_> = tasks.chain([jump]).collect();

    // If the longest row would not fit, each mark represents several.
    let area = area.inset(sketch.space.small);
    let most = rows.iter().map(|(_, marks, _)| *marks as usize).fold(1, usize::max);
    let each_mark = most.div_ceil(MARKS_IN_A_LINE * LINES);
    for (index, (words, marks, colour)) in rows.iter().enumerate() {
        let field = Track::rest().at_most(area.w * LINES as f32 / MARKS_IN_A_LINE as f32);
        let [head, field] =
            area.row(index, rows.len()).rows(sketch.space.tiny, [sketch.lines(1), field]);
        sketch.label(Text::new(words).shrinking(), Place::left_in(head));

        let shown_marks = (*marks as usize).div_ceil(each_mark);
        for cell in field.grid(MARKS_IN_A_LINE, LINES, 0.0).cells().take(shown_marks) {
            let corner = if *colour == Token::Blue { HAIRLINE } else { cell.h };
            sketch.rect(cell.fitted(1.0).inset(HAIRLINE), corner, Style::filled(*colour));
        }
    }
}
