//! Joins the lines of a table that a narrow terminal has wrapped, even within a word:
//!
//! ```text
//! TOPIC   PARTITION  CURRENT-OFFSET  LOG-END-OF
//! FSET  LAG
//! orders  0          48210           48231
//!       21
//! ```
//!
//! A space may have been lost at each break, so both ways to join two lines are tried.

use super::columns::{Column, Header, Listing, column};
use super::described::before_uuid;
use explainer::own_data::{Line, Span, offset_in};

/// The most lines into which one is wrapped.
const MAX_FRAGMENTS: usize = 6;
/// No terminal is this wide.
const MAX_WIDTH: usize = 400;
/// Under a header that is not wrapped, a shorter row has not filled a terminal.
const MIN_WIDTH: usize = 72;

/// One or more lines of the paste, joined into the line that the tool has printed.
#[derive(Clone)]
pub struct Joined<'a> {
    pub text: String,
    /// Each line, and where it begins in `text`.
    pub fragments: Vec<(usize, Line<'a>)>,
}

impl<'a> Joined<'a> {
    pub fn of(line: Line<'a>) -> Joined<'a> {
        Joined { text: line.text.into(), fragments: vec![(0, line)] }
    }

    /// Appends a line after a `gap`, which is a space or empty.
    pub fn and(mut self, gap: &str, line: Line<'a>) -> Joined<'a> {
        self.fragments.push((self.text.len() + gap.len(), line));
        self.text.extend([gap, line.text]);
        self
    }

    /// Where the pieces of `cell`, which is a slice of `text`, are in the paste.
    pub fn spans(&self, cell: &str) -> Vec<Span> {
        let Some(from) = offset_in(&self.text, cell) else { return Vec::new() };
        let piece_in = |(line_start, line): &(usize, Line)| {
            let start = from.saturating_sub(*line_start);
            let end = (from + cell.len()).checked_sub(*line_start)?.min(line.text.len());
            let piece = line.text.get(start..end)?;
            if piece.is_empty() { None } else { Some(line.span(piece)) }
        };
        self.fragments.iter().filter_map(piece_in).collect()
    }

    /// Where the first piece of `cell` is.
    pub fn span(&self, cell: &str) -> Span {
        self.spans(cell).first().copied().unwrap_or_default()
    }

    /// Marks all pieces of `cell` in the paste as a value of `field`, and returns the first mark.
    pub fn mark(&self, cell: &str, field: &str) -> Span {
        let (_, first_line) = self.fragments[0];
        let marks = self.spans(cell).into_iter().map(|at| first_line.paste.mark_at(at, field));
        marks.min().unwrap_or_default()
    }
}

/// The lines that may be the rest of `line`.
pub fn following(line: Line<'_>) -> impl Iterator<Item = Line<'_>> {
    let lines = (line.number + 1..).map_while(move |number| line.paste.line(number));
    lines
        .map(|next| next.with_text(next.text.trim_end()))
        .take_while(|next| (1..MAX_WIDTH).contains(&next.text.len()))
}

/// A table that is being read, and what is known about its wrapping.
pub struct Table {
    pub header: Header,
    /// The number of lines that the header takes.
    header_lines: usize,
    /// The longest line so far, in bytes.
    width: usize,
}

impl Table {
    /// The table of which this line may be a row.
    pub fn without_header(line: Line) -> Option<Table> {
        Some(Table { header: Header::guess(line.text)?, header_lines: 1, width: 0 })
    }

    /// The table whose header begins in this line, and the lines of that header.
    pub fn at(line: Line<'_>) -> Option<(Table, Joined<'_>)> {
        let mut table =
            Table { header: Header::read(line.text)?, header_lines: 1, width: line.text.len() };
        let mut heading = Joined::of(line);
        for next in following(line).take(MAX_FRAGMENTS) {
            let last_word = heading.text.split_whitespace().next_back().unwrap_or_default();
            let next_word = next.text.split(' ').next().unwrap_or_default();
            let is_split =
                !next_word.is_empty() && column(&format!("{last_word}{next_word}")).is_some();
            if !is_split && !table.header.can_continue(next.text) {
                break;
            }

            let longer = heading.clone().and(if is_split { "" } else { " " }, next);
            let Some(header) = Header::read(&longer.text) else { break };
            table = Table {
                header,
                header_lines: longer.fragments.len(),
                width: table.width.max(next.text.len()),
            };
            heading = longer;
        }
        Some((table, heading))
    }

    /// The row that begins in this line.
    pub fn row_at<'a>(&mut self, line: Line<'a>) -> Joined<'a> {
        let mut row = self.with_all_cells(line).unwrap_or_else(|| Joined::of(line));
        let (_, mut last) = row.fragments[row.fragments.len() - 1];
        for next in following(last) {
            if !self.continues_last_cell(&row, last, next.text) {
                break;
            }
            row = row.and("", next);
            last = next;
        }
        row
    }

    /// The fewest lines that have a word for each column, or else as many as the header has.
    fn with_all_cells<'a>(&mut self, line: Line<'a>) -> Option<Joined<'a>> {
        let joinings = self.joinings(line)?;
        let longest = joinings.last()?.first();
        let at_least_as_header = joinings.iter().skip(self.header_lines - 1).flatten();
        let exact = longest.into_iter().chain(at_least_as_header).find(|row| self.is_exact(row));
        let row = exact.or_else(|| {
            let as_header = joinings.get(self.header_lines - 1)?.first()?;
            if self.header.row(&as_header.text).is_ok() { Some(as_header) } else { None }
        })?;

        let widths = row.fragments.iter().map(|(_, line)| line.text.len());
        self.width = widths.fold(self.width, usize::max);
        Some(row.clone())
    }

    /// For one line, two lines and so on, all ways to join them with or without spaces. The
    /// likeliest comes first. It stops where the next line cannot be part of the row.
    fn joinings<'a>(&self, line: Line<'a>) -> Option<Vec<Vec<Joined<'a>>>> {
        let may_wrap =
            line.text.len() < MAX_WIDTH && (self.header_lines > 1 || line.text.len() >= MIN_WIDTH);
        let mut joinings = vec![vec![Joined::of(line)]];
        let mut last = line;
        for next in following(line).take(self.header_lines) {
            let shorter = joinings.last()?;
            let is_last_full = last.text.len() >= self.width;
            let is_prose =
                self.header_lines == 1 && !next.text.contains(['/', '-']) && !is_last_full;
            if !may_wrap || is_prose || self.is_exact(&shorter[0]) || self.begins_row(next.text) {
                break;
            }

            // A line that fills the terminal was probably broken within a word.
            let gaps = if is_last_full { ["", " "] } else { [" ", ""] };
            let longer = shorter.iter().flat_map(|row| gaps.map(|gap| row.clone().and(gap, next)));
            joinings.push(longer.collect());
            last = next;
        }
        Some(joinings)
    }

    /// Whether a row has exactly one word for each column.
    fn is_exact(&self, row: &Joined) -> bool {
        self.header.exact_row(&row.text).is_some()
    }

    fn begins_row(&self, line: &str) -> bool {
        self.header.exact_row(line).is_some()
            || (self.header.listing == Listing::Offsets && self.header.row(line).is_ok())
    }

    /// Whether the line `next` is the rest of the last cell of a `row`, which ends in line `last`.
    fn continues_last_cell(&self, row: &Joined, last: Line, next: &str) -> bool {
        let is_word_or_list = next.split_whitespace().rev().skip(1).all(|word| word.ends_with(','));
        let is_too_short_to_wrap = self.header_lines == 1 && row.text.len() < MIN_WIDTH;
        if !is_word_or_list || is_too_short_to_wrap {
            return false;
        }
        if self.header.ends_with(Column::Assignment) {
            return next.contains(|letter: char| letter.is_ascii_digit() || letter == ')');
        }
        if row.fragments.len() >= MAX_FRAGMENTS {
            return false;
        }
        let fills_terminal = self.header_lines > 1 && last.text.len() >= self.width;
        fills_terminal
            || (self.header.ends_with(Column::Client) && self.completes_client_id(row, next))
    }

    /// Whether the client id, with `next` appended, is what the member id begins with.
    fn completes_client_id(&self, row: &Joined, next: &str) -> bool {
        let text = format!("{}{next}", row.text);
        let Ok(row) = self.header.row(&text) else { return false };
        let name = row.get(Column::Member).and_then(before_uuid);
        name.is_some() && name == row.get(Column::Client)
    }
}
