//! Cuts a line of a printed table into cells. Positions count characters, not bytes, as the tools
//! that align columns do.

use super::{BARS, MOST_COLUMNS, bars_of, between_bars, between_gaps};

/// Where the lines of a table are cut.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Cut {
    #[default]
    OneColumn,
    /// At bars between the cells: `a | b`.
    Bars,
    /// At bars between the cells and around them: `| a | b |`.
    Frame,
    /// At these positions, each of which is a space in every row.
    At(Vec<usize>),
    /// At a tab, or at two or more spaces.
    Gaps,
}

impl Cut {
    /// The cells, which are not trimmed. A line outside of a `Frame` has none.
    pub fn split<'a>(&self, line: &'a str) -> Vec<&'a str> {
        match self {
            Cut::OneColumn => vec![line],
            Cut::Bars => between_bars(line, bars_of(line)).collect(),
            Cut::Frame => match inside_frame(line) {
                Some(content) => between_bars(content, bars_of(line)).collect(),
                None => Vec::new(),
            },
            Cut::Gaps => between_gaps(line).collect(),
            Cut::At(positions) => cut_at(line, positions)
                .unwrap_or_else(|| split_misaligned(line, positions.len() + 1)),
        }
    }
}

/// The number of characters in a line, without trailing spaces.
pub fn width(line: &str) -> usize {
    line.trim_ascii_end().chars().count()
}

/// A framed row without its outer bars, and without the number that ClickHouse puts before it.
pub fn inside_frame(line: &str) -> Option<&str> {
    let after_number =
        line.trim_start_matches(|letter: char| letter.is_ascii_digit() || ". ".contains(letter));
    let content = after_number.strip_prefix(BARS)?.trim_end();
    Some(content.strip_suffix(BARS).unwrap_or(content))
}

/// The position of the first space after each word but the last.
pub fn word_ends(line: &str) -> Vec<usize> {
    let mut ends = Vec::new();
    let mut previous = ' ';
    for (position, letter) in line.trim_ascii_end().chars().enumerate() {
        if letter == ' ' && previous != ' ' && ends.len() < MOST_COLUMNS {
            ends.push(position);
        }
        previous = letter;
    }
    ends
}

/// Returns `None` if a word lies across one of the positions, or if a tab makes them meaningless.
fn cut_at<'a>(line: &'a str, positions: &[usize]) -> Option<Vec<&'a str>> {
    let mut cells = Vec::new();
    let mut rest = line;
    let mut cell_start = 0;
    for &position in positions {
        let cell_width = position.checked_sub(cell_start)?;
        let cell_bytes = rest.char_indices().nth(cell_width).map_or(rest.len(), |(bytes, _)| bytes);
        let (cell, after) = rest.split_at(cell_bytes);
        if after.starts_with(|next| next != ' ') || cell.contains('\t') {
            return None;
        }
        cells.push(cell);
        rest = after;
        cell_start = position;
    }
    cells.push(rest);
    Some(cells)
}

/// Splits a row that does not fit the positions of its columns: at gaps if that gives enough cells,
/// or else at every space.
fn split_misaligned(line: &str, column_count: usize) -> Vec<&str> {
    let cells: Vec<&str> = between_gaps(line).collect();
    if cells.len() >= column_count { cells } else { line.split_ascii_whitespace().collect() }
}
