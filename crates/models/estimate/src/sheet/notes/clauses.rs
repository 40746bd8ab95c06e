//! Splits a line with several claims into clauses, which are then checked like lines of their own.

use super::stated::is_among;
use super::{MOST_NOTE_BYTES, wording};
use crate::line::{equals, without_remark};
use crate::sheet::Line;

const FULL_STOP: &str = ". ";
const SEPARATORS: [&str; 5] = [FULL_STOP, "; ", ", ", " | ", " and "];
const ABBREVIATIONS: &str = "approx avg ca est e.g i.e incl vs max no";

fn has_equation(text: &str) -> bool {
    let signs = equals(&wording::with_plain_signs(text));
    signs.first().is_some_and(|&(_, sign_end)| text[sign_end..].contains(char::is_numeric))
}

/// Whether a point after this text ends an abbreviation or a list number, and not a sentence.
fn is_abbreviated(before: &str) -> bool {
    let last_word = before.rsplit(' ').next().unwrap_or_default();
    is_among(last_word, ABBREVIATIONS) || !before.trim_start().contains(' ')
}

/// The separators outside brackets, each with its offset.
fn separators(text: &str) -> Vec<(usize, &'static str)> {
    let mut depth = 0_usize;
    let mut found = Vec::new();
    for (at, letter) in text.char_indices() {
        match letter {
            '(' => depth += 1,
            ')' => depth = depth.saturating_sub(1),
            '.' if is_abbreviated(&text[..at]) => {}
            _ => {
                let separator = SEPARATORS.into_iter().find(|sign| text[at..].starts_with(sign));
                if let Some(separator) = separator
                    && depth == 0
                {
                    found.push((at, separator));
                }
            }
        }
    }
    found
}

/// Each equation gets its own clause. Sentences without one stay together, because one may qualify
/// the next.
pub fn split(line: &Line) -> Vec<&str> {
    if line.is_formula() || line.text.len() > MOST_NOTE_BYTES || line.text.contains("published:") {
        return vec![&line.text];
    }
    let text = without_remark(&line.text);
    let separators = separators(text);
    let mut clauses = Vec::new();
    let mut from = 0;
    for (i, &(at, separator)) in separators.iter().enumerate() {
        let after = at + separator.len();
        let ends_sentence = separator == FULL_STOP;
        // After a full stop, look at the whole next sentence. Otherwise, only at the next clause.
        let next_end = separators[i + 1..]
            .iter()
            .find(|(_, later)| !ends_sentence || *later == FULL_STOP)
            .map_or(text.len(), |(offset, _)| *offset);
        let clause = text.get(from..at).unwrap_or_default();
        let next = text.get(after..next_end).unwrap_or_default();

        let is_boundary = if ends_sentence {
            has_equation(clause) || has_equation(next)
        } else {
            has_equation(clause) && has_equation(next)
        };
        if is_boundary
            && text[after..].contains(char::is_numeric)
            && !wording::lacks_first_operand(next)
        {
            clauses.push(clause);
            from = after;
        }
    }
    clauses.push(&text[from..]);
    clauses
}
