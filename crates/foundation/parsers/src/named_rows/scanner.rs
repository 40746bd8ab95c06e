//! Splits a paste into the results of queries, each of which becomes a [`Table`]. A typical result
//! looks like this:
//!
//! ```text
//! shop=# select gid, owner from pg_prepared_xacts;
//!  gid  | owner
//! ------+-------
//!  tx-1 | shop
//! (1 row)
//! ```
//!
//! The scanner decides for each line whether it begins a result, belongs to the open one, or ends
//! it. A header is recognised by its known column names.

use super::json::{self, JsonReader};
use super::{LONGEST_NAME, MOST_CELLS, Row, Table, field_name};
use crate::cells::Separator;
use crate::records::{is_remark, is_rule, row_count};
use explainer::own_data::{Line, Span, Text};
use explainer::words::shortened;

/// Infers the column names of a row that has no header above it from its values, if possible.
pub type ImpliedHeader = fn(&[&str]) -> Option<Vec<&'static str>>;

/// The results in a text, in their order. Their known cells are marked.
pub fn tables(text: &Text, implied_header: ImpliedHeader) -> Vec<Table> {
    let mut scanner = Scanner::default();
    for line in text.lines() {
        scanner.read(line, implied_header);
    }

    let is_cut_off = scanner.json.is_open();
    if is_cut_off {
        scanner.table.gaps.push(Span::whole_line(text.line_count()));
    }
    scanner.end_table();
    scanner.finished
}

/// The format of a result.
#[derive(Clone, Copy, PartialEq)]
enum Layout {
    /// A row in each line, below a header.
    Headed(Separator),
    /// A row in each line, whose columns an `ImpliedHeader` has named.
    Implied(Separator),
    /// A name and a value in each line, as psql's `\x` prints them.
    Expanded(Separator),
    Json,
}

#[derive(Default)]
struct Scanner {
    finished: Vec<Table>,
    /// The result that is being read.
    table: Table,
    /// `None` between results.
    layout: Option<Layout>,
    json: JsonReader,
    /// Whether the next line continues a query.
    is_in_query: bool,
}

impl Scanner {
    fn end_table(&mut self) {
        let table = std::mem::take(&mut self.table);
        if !table.rows.is_empty() || !table.gaps.is_empty() {
            self.finished.push(table);
        }
        self.layout = None;
    }

    fn begin_table(&mut self, layout: Layout) {
        self.end_table();
        self.layout = Some(layout);
    }

    fn read(&mut self, line: Line, implied_header: ImpliedHeader) {
        let text = line.text.trim();
        if text.starts_with("{\"level\"") {
            line.skip("a line of the tool’s log");
        } else if self.json.is_open() || json::begins_document(text) {
            self.read_json(line);
        } else if self.track_query(text) || (is_remark(text) && !text.contains('|')) {
            line.skip("a query, or a remark of the client");
            self.end_table();
        } else if let Some(stated_rows) = row_count(text) {
            self.read_footer(line, stated_rows);
        } else if text.contains("[ RECORD ") {
            line.mark(text, "RECORD");
            if text.contains("[ RECORD 1 ]") {
                self.begin_table(Layout::Expanded(Separator::Bar));
            }
        } else if text.is_empty() {
            // Mail programs put empty lines between the rows of a table that is drawn with bars.
            if !matches!(self.layout, Some(Layout::Headed(Separator::Bar) | Layout::Expanded(_))) {
                self.end_table();
            }
        } else if text.contains(char::is_alphanumeric) {
            let is_read = self.try_header(line)
                || self.try_name_and_value(line)
                || self.try_row_without_header(line, implied_header);
            if !is_read {
                self.read_row(line);
            }
        }
    }

    /// Returns whether a line is part of a query, and notes whether that goes on. The lines from
    /// SELECT to FROM list column names, so they would look like headers.
    fn track_query(&mut self, text: &str) -> bool {
        let position_of = |keyword: &str| {
            text.split_whitespace().position(|word| word.eq_ignore_ascii_case(keyword))
        };
        // A prompt may precede the keyword.
        let begins_query = matches!(position_of("select"), Some(0 | 1));
        let is_table_row = text.contains(" | ");
        let is_query = (self.is_in_query || begins_query) && !is_table_row;

        self.is_in_query =
            is_query && !text.is_empty() && !text.contains(';') && position_of("from").is_none();
        is_query
    }

    fn read_json(&mut self, line: Line) {
        let begins_next_array = !self.json.is_open() && line.text.starts_with('[');
        if self.layout != Some(Layout::Json) || begins_next_array {
            self.begin_table(Layout::Json);
        }

        let is_damaged = self.json.read(line, &mut self.table).is_none();
        if is_damaged {
            self.table.gaps.push(line.whole());
            self.json = JsonReader::default();
        }
    }

    /// Ends a result at a line such as `(3 rows)`. This keeps even a table without rows, because a
    /// footer proves that it is empty, and not cut off.
    fn read_footer(&mut self, line: Line, stated_rows: usize) {
        if self.layout.is_none() && stated_rows > 0 {
            return;
        }
        let at = line.mark(line.text, "row count");
        if stated_rows > self.table.rows.len() {
            self.table.gaps.push(at);
        }
        self.finished.push(std::mem::take(&mut self.table));
        self.layout = None;
    }

    /// Begins a table if the line is a header. Returns whether it is.
    fn try_header(&mut self, line: Line) -> bool {
        let Some(Headings { separator, cells, known }) = Headings::best_in(line) else {
            return false;
        };
        let is_header = match self.layout {
            None => known > 1 || cells.len() == 1 || is_underlined(line),
            // Two cells are a name and its value.
            Some(Layout::Expanded(_)) => known > 1 && cells.len() > 2,
            Some(_) => known > 1,
        };
        if !is_header {
            return false;
        }

        self.begin_table(Layout::Headed(separator));
        for heading in cells {
            let name = field_name(line.paste, heading).unwrap_or(heading);
            line.paste.mark_heading(line.span(heading), name);
            self.table.header.push(shortened(name, LONGEST_NAME));
        }
        true
    }

    /// Reads a line of an expanded result, such as `gid | tx-1`. Returns whether it is one.
    fn try_name_and_value(&mut self, line: Line) -> bool {
        for separator in Separator::signs_in(line.text) {
            let [name, value] = separator.split(line.text)[..] else { continue };
            let expanded = Layout::Expanded(separator);
            if self.layout.is_none() && field_name(line.paste, name).is_some() {
                self.begin_table(expanded);
            }
            if self.layout == Some(expanded) {
                self.table.push_pair(line, name, value);
                return true;
            }
        }
        false
    }

    /// Reads a row whose values show what its columns are. Returns whether the line is one.
    fn try_row_without_header(&mut self, line: Line, implied_header: ImpliedHeader) -> bool {
        for separator in Separator::signs_in(line.text) {
            if self.layout == Some(Layout::Headed(separator)) {
                continue;
            }
            let values = separator.split(line.text);
            let Some(header) = implied_header(&values) else { continue };

            if self.layout != Some(Layout::Implied(separator)) {
                self.begin_table(Layout::Implied(separator));
            }
            self.table.rows.push(Row::marked(line, &header, &values));
            self.table.header = header.into_iter().map(String::from).collect();
            return true;
        }
        false
    }

    /// Reads a line as a row of the open table, if there is one.
    fn read_row(&mut self, line: Line) {
        let Some(Layout::Headed(separator) | Layout::Implied(separator)) = self.layout else {
            return;
        };
        let values = separator.split(line.text);
        let found = values.len();
        let expected = self.table.header.len();

        // Editors trim the tabs before empty cells at the end.
        let is_trimmed = separator == Separator::Byte(b'\t') && (2..expected).contains(&found);
        if found == expected || is_trimmed {
            self.add_row(line, &values);
            return;
        }

        let is_header_of_unknown_table = is_underlined(line)
            && !self.table.rows.is_empty()
            && !line.text.contains(|letter: char| letter.is_ascii_digit());
        let is_prose = found < 2 || (separator != Separator::Bar && values[0].contains(' '));
        if is_header_of_unknown_table {
            self.end_table();
        } else if !is_prose {
            line.reject(format!("this row has {found} cells, but {expected} were expected"));
            self.table.gaps.push(line.whole());
        }
    }

    fn add_row(&mut self, line: Line, values: &[&str]) {
        let row = Row::marked(line, &self.table.header, values);
        // A long cell is wrapped into a further framed row, whose first cell is empty.
        let is_framed = line.text.trim().starts_with(['|', '│']);
        let continues_row = is_framed && values[0].is_empty() && !has_numbers(values);

        match self.table.rows.last_mut() {
            Some(previous) if continues_row && previous.cells.len() < MOST_CELLS => {
                previous.cells.extend(row.cells.into_iter().filter(|cell| !cell.text.is_empty()));
            }
            _ => self.table.rows.push(row),
        }
    }
}

/// A line that may be a header, split by one separator.
struct Headings<'a> {
    separator: Separator,
    cells: Vec<&'a str>,
    /// How many of the cells are known column names.
    known: usize,
}

impl<'a> Headings<'a> {
    /// Splits a line so that it has the most known names. `None` if it has none.
    fn best_in(line: Line<'a>) -> Option<Headings<'a>> {
        let mut separators = Vec::new();
        if line.text.contains("  ") {
            separators.push(Separator::Gap);
        }
        separators.extend(Separator::signs_in(line.text));
        if !line.text.contains(',') {
            // A single column counts as CSV.
            separators.push(Separator::Byte(b','));
        }

        let candidates = separators.into_iter().map(|separator| Headings::of(line, separator));
        candidates.max_by_key(|headings| headings.known).filter(|best| best.known > 0)
    }

    fn of(line: Line<'a>, separator: Separator) -> Headings<'a> {
        let cells = separator.split(line.text);
        let known = if has_numbers(&cells) {
            0
        } else {
            cells.iter().filter(|cell| field_name(line.paste, cell).is_some()).count()
        };
        Headings { separator, cells, known }
    }
}

/// Whether the next line is a horizontal rule.
fn is_underlined(line: Line) -> bool {
    let next_line = line.paste.line(line.number + 1);
    next_line.is_some_and(|next| next.text.contains(['-', '─']) && is_rule(next.text))
}

fn has_numbers(cells: &[&str]) -> bool {
    cells.iter().any(|cell| cell.starts_with(|first: char| first.is_ascii_digit()))
}
