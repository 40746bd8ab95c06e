//! Joins the lines that a narrow terminal has wrapped, even within a word.

use super::columns::{Column, Header, Listing, column};
use super::described::before_uuid;
use explainer::own_data::{Line, Span, offset_in};

const MAX_FRAGMENTS: usize = 6;
const MAX_WIDTH: usize = 400;
/// Under a header that is not wrapped, a shorter row has not filled a terminal.
const MIN_WIDTH: usize = 72;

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

    pub fn and(mut self, gap: &str, line: Line<'a>) -> Joined<'a> {
        self.fragments.push((self.text.len() + gap.len(), line));
        self.text.extend([gap, line.text]);
        self
    }

    /// Where the pieces of a slice of `text` stood.
    pub fn spans(&self, cell: &str) -> Vec<Span> {
        let Some(from) = offset_in(&self.text, cell) else { return Vec::new() };
        let piece = |(start, line): &(usize, Line)| {
            let end = (from + cell.len()).checked_sub(*start)?.min(line.text.len());
            line.text
                .get(from.saturating_sub(*start)..end)
                .filter(|it| !it.is_empty())
                .map(|it| line.span(it))
        };
        self.fragments.iter().filter_map(piece).collect()
    }

    pub fn span(&self, cell: &str) -> Span {
        self.spans(cell).first().copied().unwrap_or_default()
    }

    pub fn mark(&self, cell: &str, field: &str) -> Span {
        let paste = self.fragments[0].1.paste;
        self.spans(cell).into_iter().map(|at| paste.mark_at(at, field)).min().unwrap_or_default()
    }
}

/// The lines that may be the rest of `line`.
pub fn following(line: Line<'_>) -> impl Iterator<Item = Line<'_>> {
    let lines = (line.number + 1..).map_while(move |number| line.paste.line(number));
    lines
        .map(|it| it.with_text(it.text.trim_end()))
        .take_while(|it| (1..MAX_WIDTH).contains(&it.text.len()))
}

pub struct Table {
    pub header: Header,
    header_lines: usize,
    /// The longest line so far, in bytes.
    width: usize,
}

impl Table {
    pub fn without_header(line: Line) -> Option<Table> {
        Some(Table { header: Header::guess(line.text)?, header_lines: 1, width: 0 })
    }

    /// The table whose header begins in this line.
    pub fn at(line: Line<'_>) -> Option<(Table, Joined<'_>)> {
        let mut table =
            Table { header: Header::read(line.text)?, header_lines: 1, width: line.text.len() };
        let mut heading = Joined::of(line);
        for next in following(line).take(MAX_FRAGMENTS) {
            let last = heading.text.split_whitespace().next_back().unwrap_or_default();
            let first = next.text.split(' ').next().unwrap_or_default();
            let is_split = !first.is_empty() && column(&[last, first].concat()).is_some();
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
        let mut last = row.fragments[row.fragments.len() - 1].1;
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
        let is_exact = |row: &&Joined| self.header.exact_row(&row.text).is_some();
        let may_wrap =
            line.text.len() < MAX_WIDTH && (self.header_lines > 1 || line.text.len() >= MIN_WIDTH);
        // For each number of lines, the ways to join them with or without spaces. The first is the
        // likeliest.
        let mut ways = vec![vec![Joined::of(line)]];
        let mut last = line;
        for next in following(line).take(self.header_lines) {
            let shorter = ways.last()?;
            let is_prose = self.header_lines == 1
                && !next.text.contains(['/', '-'])
                && last.text.len() < self.width;
            if !may_wrap || is_prose || is_exact(&&shorter[0]) || self.begins_row(next.text) {
                break;
            }
            let gaps = if last.text.len() >= self.width { ["", " "] } else { [" ", ""] };
            ways.push(
                shorter.iter().flat_map(|way| gaps.map(|gap| way.clone().and(gap, next))).collect(),
            );
            last = next;
        }
        let exact = ways
            .last()?
            .iter()
            .take(1)
            .chain(ways.iter().skip(self.header_lines - 1).flatten())
            .find(is_exact);
        let row = exact.or_else(|| {
            ways.get(self.header_lines - 1)?.first().filter(|it| self.header.row(&it.text).is_ok())
        })?;
        self.width =
            row.fragments.iter().map(|fragment| fragment.1.text.len()).fold(self.width, usize::max);
        Some(row.clone())
    }

    fn begins_row(&self, line: &str) -> bool {
        self.header.exact_row(line).is_some()
            || (self.header.listing == Listing::Offsets && self.header.row(line).is_ok())
    }

    fn continues_last_cell(&self, row: &Joined, last: Line, next: &str) -> bool {
        let is_list = next.split_whitespace().rev().skip(1).all(|word| word.ends_with(','));
        if !is_list || (self.header_lines == 1 && row.text.len() < MIN_WIDTH) {
            return false;
        }
        if self.header.ends_with(Column::Assignment) {
            return next.contains(|letter: char| letter.is_ascii_digit() || letter == ')');
        }
        let completes_client = || {
            let text = [&row.text, next].concat();
            let Ok(row) = self.header.row(&text) else { return false };
            row.get(Column::Member)
                .and_then(before_uuid)
                .is_some_and(|it| row.get(Column::Client) == Some(it))
        };
        row.fragments.len() < MAX_FRAGMENTS
            && ((self.header_lines > 1 && last.text.len() >= self.width)
                || (self.header.ends_with(Column::Client) && completes_client()))
    }
}
