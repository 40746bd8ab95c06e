//! The exact list as memory: a square for each letter, or for many bytes once the list is long.

use super::{FOLLOWED, Note, Stage};
use crate::experiment::Verb;
use explainer::words::{bytes, count};
use sketch::sizes::CELL_CORNER;
use sketch::{Area, Em, Look, Place, Sketch, Style, Text, hue};

const LETTERS_IN_ROW: usize = 8;
const FEWEST_ROWS: usize = 3;
const MOST_LETTERS: u64 = 60;
const MAX_LETTER_HEIGHT: Em = Em(5.0);
const LEAST_BYTES_IN_SQUARE: u64 = 1_000;
const MOST_SQUARES: u64 = 100;

pub fn draw(sketch: &mut Sketch, stage: &Stage) -> Note {
    let truth = &stage.now.truth;
    let size = stage.now.used_bytes();
    let last = if size <= MOST_LETTERS {
        draw_letters(sketch, stage)
    } else {
        draw_squares(sketch, stage, size)
    };
    let words = match stage.done().filter(|focus| focus.verb == Verb::Ask) {
        Some(focus) if truth.count(&focus.item) > 0 => "Yes, it is in the list.".into(),
        Some(_) => "No, it is not in the list.".into(),
        None => format!("{} for {}.", bytes(size), count(truth.distinct(), "distinct item")),
    };
    Some((Text::note(&words), last?.bottom_middle()))
}

/// Returns the square of the last letter.
fn draw_letters(sketch: &mut Sketch, stage: &Stage) -> Option<Area> {
    let truth = &stage.now.truth;
    // An item that does not fit into the rest of a row begins the next one.
    let start_of = |end: usize, length: usize| {
        if end % LETTERS_IN_ROW + length > LETTERS_IN_ROW {
            end.next_multiple_of(LETTERS_IN_ROW)
        } else {
            end
        }
    };

    let squares = truth.items().fold(0, |end, (item, _)| start_of(end, item.len()) + item.len());
    let (_, body) = stage.area.split_top(sketch.em);
    let grid = body.grid(
        LETTERS_IN_ROW,
        squares.div_ceil(LETTERS_IN_ROW).max(FEWEST_ROWS),
        sketch.space.small,
    );
    let square = |index| grid.cell(index).flattened_to(MAX_LETTER_HEIGHT * sketch.em);
    let squares: Vec<_> = (0..squares).map(square).collect();
    stage.side_label(sketch, stage.area, "memory", "a byte a letter");
    let mut end = 0;
    for (nth, (item, _)) in truth.items().enumerate() {
        let look = if stage.focus.is_some_and(|focus| *focus.item == *item) {
            Look::Solid(FOLLOWED)
        } else {
            Look::Tinted(hue(1 + nth % 3))
        };
        let start = start_of(end, item.len());
        end = start + item.len();
        for (byte, cell) in squares.get(start..end)?.iter().enumerate() {
            let letter: String =
                item.get(byte..).and_then(|rest| rest.chars().next()).into_iter().collect();
            sketch.rect(*cell, CELL_CORNER * sketch.em, look.style());
            sketch.label(
                Text::name(&letter).scaled(2.0).shrinking().ink(look.text()).optional(),
                Place::inside(*cell),
            );
        }
    }
    squares.last().copied()
}

/// Returns the last full square.
fn draw_squares(sketch: &mut Sketch, stage: &Stage, size: u64) -> Option<Area> {
    // The bytes in a square: the least power of ten with which all squares fit.
    let unit =
        10u64.saturating_pow((size / MOST_SQUARES).max(1).ilog10() + 1).max(LEAST_BYTES_IN_SQUARE);
    let used = size.div_ceil(unit) as usize;
    let grid = stage.area.packed(MOST_SQUARES as usize, 1.0, sketch.space.small);
    stage.side_label(sketch, stage.area, "memory", &format!("{} a square", bytes(unit)));
    for cell in grid.cells().take(used) {
        sketch.rect(cell, CELL_CORNER * sketch.em, Style::filled(FOLLOWED));
    }
    Some(grid.cell(used.checked_sub(1)?))
}
