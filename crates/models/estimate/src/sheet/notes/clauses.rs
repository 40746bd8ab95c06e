//! Splits a line with several claims into clauses, which are then checked like lines of their own.

use super::stated::is_among;
use super::{MOST_NOTE_BYTES, wording};
use crate::line::{equals, without_remark};
use crate::sheet::Line;

const FULL_STOP: &str = ". ";
const SEPARATORS: [&str; 5] = [FULL_STOP, "; ", ", ", " | ", " and "];
const ABBREVIATIONS: &str = "approx avg ca est e.g i.e incl vs max no";

fn has_equation(text: &str) -> bool {
    equals(&wording::with_plain_signs(text))
        .first()
        .is_some_and(|sign| text[sign.1..].contains(char::is_numeric))
}

/// The separators outside brackets, each with its offset.
fn separators(text: &str) -> Vec<(usize, &'static str)> {
    let mut depth = 0_usize;
    let mut found = Vec::new();
    for (at, letter) in text.char_indices() {
        match letter {
            '(' => depth += 1,
            ')' => depth = depth.saturating_sub(1),
            '.' if text[..at]
                .rsplit(' ')
                .next()
                .is_some_and(|word| is_among(word, ABBREVIATIONS)) => {}
            '.' if !text[..at].trim_start().contains(' ') => {}
            _ if depth == 0 => found.extend(
                SEPARATORS.iter().find(|it| text[at..].starts_with(**it)).map(|it| (at, *it)),
            ),
            _ => {}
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
        let end = separators[i + 1..].iter().find(|it| !ends_sentence || it.1 == FULL_STOP);
        let clause = text.get(from..at).unwrap_or_default();
        let next = text.get(after..end.map_or(text.len(), |it| it.0)).unwrap_or_default();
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
