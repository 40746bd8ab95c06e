//! Splits the first lines of a text by one separator, and judges whether the result is a table and
//! which row is its header.
//!
//! Rows are *regular* if most of them have the same number of cells. A header has no numbers, but
//! usual names of fields, or numbers in the columns below it.

use super::{
    MOST_LINES_TO_HEADER, SPACE_SEPARATORS, Splitter, Table, is_comment, is_number_or_time,
};
use crate::cells::{MOST_COLUMNS, Separator};
use crate::duration;
use crate::records::{Operation, Part, log, moment, names};

/// More than three rows are regular if at least this share has the usual number of cells.
const MIN_REGULAR_SHARE: f64 = 0.7;
/// This many rows show what a column contains.
const EXAMINED_ROWS: usize = 50;

struct TrialRow<'a> {
    /// The row's last line, trimmed.
    line: &'a str,
    cells: Vec<String>,
}

impl TrialRow<'_> {
    /// How many cells are usual names of fields.
    fn known_name_count(&self) -> usize {
        self.cells.iter().filter(|cell| names::is_known(cell)).count()
    }
}

/// The first lines of a text, split by one separator.
pub struct Trial<'a> {
    /// The format that is tried, still without a header.
    table: Table,
    rows: Vec<TrialRow<'a>>,
    /// The most frequent number of cells, other than 1.
    width: usize,
}

impl<'a> Trial<'a> {
    /// For CSV, this also finds out whether quoted fields span several lines.
    pub fn of(lines: &[&'a str], separator: Separator) -> Trial<'a> {
        let table = Table { quote: quote_of(lines), ..Table::new(separator) };
        let single_line = Trial::run(lines, table.clone());
        let Separator::Byte(delimiter) = separator else { return single_line };
        let with_open_quote: Vec<&str> =
            lines.iter().copied().filter(|line| line.matches('"').count() % 2 == 1).collect();
        if with_open_quote.is_empty() {
            return single_line;
        }

        // The last line of a quoted field looks like a row of its own, so the number of regular
        // rows alone cannot decide.
        let multiline = Trial::run(lines, Table { is_multiline: true, ..table });
        let are_quotes_paired = with_open_quote
            .chunks(2)
            .all(|pair| matches!(pair, [_, last] if closes_field(last, delimiter)));
        if are_quotes_paired || multiline.full_rows_from(0) > single_line.full_rows_from(0) {
            multiline
        } else {
            single_line
        }
    }

    fn run(lines: &[&'a str], table: Table) -> Trial<'a> {
        let mut splitter = Splitter::new(&table);
        let mut rows = Vec::new();
        for line in lines {
            // A comment above the first row may hold the header.
            let is_leading_comment = rows.is_empty() && is_comment(line);
            let text = if is_leading_comment { line.trim_start_matches(['#', ' ']) } else { line };
            let Ok(Some(cells)) = splitter.row(text) else { continue };

            let cells = cells.iter().take(MOST_COLUMNS).map(str::to_string).collect();
            let row = TrialRow { line: line.trim_ascii(), cells };
            if !is_leading_comment || row.known_name_count() > 1 {
                rows.push(row);
            }
        }

        let mut rows_by_width = [0usize; MOST_COLUMNS + 1];
        for row in &rows {
            rows_by_width[row.cells.len()] += 1;
        }
        let width = (2..=MOST_COLUMNS).max_by_key(|width| rows_by_width[*width]).unwrap_or(2);
        Trial { table, rows, width }
    }

    /// Whether a row has the usual number of cells.
    fn is_full(&self, row: &TrialRow) -> bool {
        row.cells.len() == self.width
    }

    fn full_rows_from(&self, first_row: usize) -> usize {
        self.rows[first_row..].iter().filter(|row| self.is_full(row)).count()
    }

    fn is_regular_from(&self, first_row: usize) -> bool {
        let row_count = self.rows.len() - first_row;
        let full_rows = self.full_rows_from(first_row);
        let least_share = if row_count > 3 { MIN_REGULAR_SHARE } else { 0.5 };
        full_rows > 0 && full_rows as f64 >= row_count as f64 * least_share
    }

    /// Whether, in one of the first `width` columns, most values from `first_row` on pass a test.
    fn has_column_of(&self, test: fn(&str) -> bool, width: usize, first_row: usize) -> bool {
        (0..width).any(|column| {
            let rows = self.rows[first_row..].iter().take(EXAMINED_ROWS);
            let values =
                rows.filter_map(|row| row.cells.get(column)).filter(|cell| !cell.is_empty());
            values.clone().filter(|value| test(value)).count() * 2 > values.count()
        })
    }

    /// If the row at this index can be the header, returns how many usual names it has.
    fn header_score(&self, index: usize) -> Option<usize> {
        let row = &self.rows[index];
        let cells = &row.cells;
        if is_title(cells) || cells.iter().any(|cell| is_data(cell)) {
            return None;
        }

        let known_names = row.known_name_count();
        let is_half_known = known_names * 2 >= cells.len();
        let names_key = cells.iter().any(|cell| names::KEY.is_exact_name(cell));
        let is_regular = self.is_full(row) && self.is_regular_from(index);
        let is_above_numbers = self.has_column_of(is_number_or_time, cells.len(), index + 1);
        // If other rows begin with the same cell, that is a value such as `GET`, and not a name.
        let begins_like_later_row = self.rows[index + 1..]
            .iter()
            .any(|later| later.cells != *cells && later.cells.first() == cells.first());

        let is_header = if SPACE_SEPARATORS.contains(&self.table.separator) {
            // Any sentence looks like names between spaces, so this needs the most evidence.
            let has_evidence = is_above_numbers || (names_key && known_names > 1);
            is_regular && is_half_known && !begins_like_later_row && has_evidence
        } else if is_regular {
            let is_above_uuids = index == 0
                && !cells.iter().any(|cell| is_uuid(cell))
                && self.has_column_of(is_uuid, cells.len(), 1);
            let has_several_names = known_names > 1 && !begins_like_later_row;
            is_above_numbers || is_above_uuids || names_key || has_several_names
        } else {
            is_above_numbers && known_names > 1 && is_half_known
        };
        is_header.then_some(known_names)
    }

    /// The table, if one of the first rows is a header.
    pub fn table_with_header(&self) -> Option<Table> {
        let has_only_numbers = |row: &TrialRow| {
            self.is_full(row) && row.cells.iter().all(|cell| is_number_or_time(cell))
        };
        let first_rows = self.rows.iter().take(MOST_LINES_TO_HEADER);
        let candidate_count = first_rows.take_while(|row| !has_only_numbers(row)).count();

        // A row of titles for groups of columns may be above the header, so the best one is taken.
        // The order is reversed, so that the first of equal ones wins.
        let indexes = (0..candidate_count).rev();
        let scored = indexes.filter_map(|index| Some((index, self.header_score(index)?)));
        let (index, known_names) = scored.max_by_key(|(_, score)| *score)?;

        // A line of words among rows of data is a faulty row.
        let has_numbers = |row: &TrialRow| {
            self.is_full(row) && row.cells.iter().any(|cell| is_number_or_time(cell))
        };
        if known_names < 2 && self.rows[..index].iter().any(has_numbers) {
            return None;
        }

        let header = &self.rows[index];
        let mut names = header.cells.clone();
        // The `#` was taken for the start of a comment, but it heads a column of row numbers.
        if header.line.starts_with('#') && names.len() < self.width {
            names.insert(0, String::new());
        }
        Some(self.table.clone().with_header(header.line, names))
    }

    /// The table, if its first row is known to be the header.
    pub fn table_below_first_row(&self) -> Option<Table> {
        let header = self.rows.first()?;
        if !self.is_full(header) || !self.is_regular_from(0) {
            return None;
        }
        Some(self.table.clone().with_header(header.line, header.cells.clone()))
    }

    /// The table, if the rows are regular and have a column of numbers, times or operations.
    pub fn table_without_header(&self) -> Option<Table> {
        let is_log = self.table.separator == Separator::Byte(b',')
            && self.rows.iter().any(|row| has_comma_within_time(row.line));
        if is_log || !self.is_regular_from(0) {
            return None;
        }

        // If the lines have times, these must be a column of their own. Otherwise the separator is
        // part of a log's text.
        let rows_with_time = self.rows.iter().filter_map(|row| first_time_in(row.line)).count();
        let has_times = rows_with_time * 2 > self.rows.len();
        let needed_column = if has_times { is_timestamp } else { is_number_or_operation };
        self.has_column_of(needed_column, self.width, 0).then(|| self.table.clone())
    }
}

/// The quotation mark of a table. In sqlite's `.mode quote`, each line has a field within single
/// ones.
fn quote_of(lines: &[&str]) -> u8 {
    let has_only_single_quotes = |line: &&str| {
        let opens_single = line.starts_with('\'') || line.contains(",'");
        let closes_single = line.ends_with('\'') || line.contains("',");
        let opens_double = line.starts_with('"') || line.contains(",\"");
        opens_single && closes_single && !opens_double
    };
    if lines.iter().all(has_only_single_quotes) { b'\'' } else { b'"' }
}

/// Whether the first quotation mark of a line that is not doubled is at the end of a field.
fn closes_field(line: &str, delimiter: u8) -> bool {
    let line = line.trim_ascii_end().replace("\"\"", "");
    let Some((_, after_quote)) = line.split_once('"') else { return false };
    after_quote.bytes().next().is_none_or(|next| next == delimiter)
}

/// Whether only the first cell has text. A header with one name has an index column before it.
fn is_title(cells: &[String]) -> bool {
    let filled_cells = cells.iter().filter(|cell| !cell.is_empty()).count();
    filled_cells < 2 && cells.first().is_none_or(|first| !first.is_empty())
}

/// Whether a cell cannot be the name of a column.
fn is_data(cell: &str) -> bool {
    is_number_or_time(cell)
        || log::address(cell).is_some()
        || log::is_path(cell)
        || first_time_in(cell).is_some()
}

fn first_time_in(text: &str) -> Option<&str> {
    Part::Time(0).find(text)
}

/// Python and Java write a comma before the milliseconds: `10:00:00,120 INFO`.
fn has_comma_within_time(line: &str) -> bool {
    first_time_in(line).is_some_and(|time| time.contains(',') && line.contains(&format!("{time} ")))
}

fn is_timestamp(cell: &str) -> bool {
    moment::read(cell).is_some() || duration::number(cell).and_then(moment::unix_us).is_some()
}

fn is_number_or_operation(cell: &str) -> bool {
    is_number_or_time(cell) || Operation::named(cell).is_some()
}

fn is_uuid(text: &str) -> bool {
    text.split('-').map(str::len).eq([8, 4, 4, 4, 12])
        && text.bytes().all(|byte| byte == b'-' || byte.is_ascii_hexdigit())
}
