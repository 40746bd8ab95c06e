//! Tables: CSV with any separator, tables as databases and Markdown print them, aligned columns,
//! and W3C logs.

use super::printed::{Printed, is_box, is_margin};
use super::row::Texts;
use super::{log, moment, names};
use crate::cells::Separator;
use crate::duration;
use csv_core::{ReadRecordResult, ReaderBuilder};
use std::borrow::Cow;

/// A text is a table if at least this share of its lines has the same number of columns.
const MIN_ALIKE: f64 = 0.7;
/// How many lines to search for the header, which may be below titles.
const MAX_HEADER_LINES: usize = 12;
/// A quoted field that is still open after this many lines lacks its closing quotation mark.
const MAX_LINES_OF_A_FIELD: usize = 200;

const BLANKS: [Separator; 3] = [Separator::Gap, Separator::Words, Separator::Spaces];

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Table {
    pub separator: Separator,
    /// The names of the columns. Empty: there is no header.
    pub names: Vec<String>,
    /// The line of the header, which may be repeated. Lines above its first occurrence are titles.
    header: String,
    /// Whether quoted fields contain line breaks.
    is_multiline: bool,
    quote: u8,
    /// The form in which a tool has printed the table. It takes the place of the separator.
    pub(super) printed: Option<Box<Printed>>,
}

/// Lines that tools print around rows: `+----+`, `(3 rows)`, `3 rows in set`, comments, Excel's
/// `sep=;`.
pub fn is_decoration(line: &str) -> bool {
    is_margin(line) || is_comment(line) || line.starts_with("sep=")
}

/// A spreadsheet's errors, such as `#DIV/0!` and `#N/A`, begin like comments.
pub fn is_comment(text: &str) -> bool {
    const ERRORS: [&str; 9] =
        ["DIV/0", "N/A", "NV", "VALUE!", "WERT!", "REF!", "NUM!", "NAME?", "####"];
    text.strip_prefix('#').is_some_and(|rest| !ERRORS.iter().any(|error| rest.starts_with(error)))
}

/// Whether a text is a number, a duration, a date or a time of day.
pub fn is_figure(text: &str) -> bool {
    let unsigned = text.strip_prefix('-').unwrap_or(text);
    text.bytes().any(|byte| byte.is_ascii_digit())
        && (duration::read(unsigned, 1.0).is_some() || moment::read(text).is_some())
}

fn is_uuid(text: &str) -> bool {
    text.split('-').map(str::len).eq([8, 4, 4, 4, 12])
        && text.bytes().all(|byte| byte == b'-' || byte.is_ascii_hexdigit())
}

/// The names in the comment with which a W3C log (IIS, CloudFront) or Zeek lists its columns.
fn declared_names(line: &str) -> Option<Vec<String>> {
    let names = line.strip_prefix("#Fields:").or_else(|| line.strip_prefix("#fields\t"))?;
    Some(names.split_ascii_whitespace().map(str::to_string).collect())
}

/// Splits the lines of a table into cells.
pub struct Splitter {
    table: Table,
    is_above_header: bool,
    /// Where each column is now, if a later `#Fields:` line has changed their order.
    moved: Option<Vec<Option<usize>>>,
    csv: csv_core::Reader,
    /// The decoded bytes of the current CSV record, and where its fields end. Both are longer than
    /// their content.
    bytes: Vec<u8>,
    ends: Vec<usize>,
    bytes_used: usize,
    ends_used: usize,
    /// How many lines of an unfinished record have been read.
    open_lines: usize,
    cells: Texts,
}

impl Splitter {
    pub fn new(table: &Table) -> Splitter {
        let delimiter = if let Separator::Byte(byte) = table.separator { byte } else { b',' };
        Splitter {
            table: table.clone(),
            is_above_header: !table.header.is_empty(),
            moved: None,
            csv: ReaderBuilder::new()
                .delimiter(delimiter)
                .quote(table.quote)
                .terminator(csv_core::Terminator::Any(b'\n'))
                .build(),
            bytes: vec![0; 256],
            ends: vec![0; 16],
            bytes_used: 0,
            ends_used: 0,
            open_lines: 0,
            cells: Texts::default(),
        }
    }

    /// The cells of the row that ends in this line. `None`: the line has no data, or the row goes
    /// on.
    pub fn row(&mut self, line: &str) -> Result<Option<&Texts>, String> {
        let trimmed = line.trim_ascii();
        if self.open_lines == 0 {
            if trimmed == self.table.header {
                self.is_above_header = false;
                self.moved = None;
                return Ok(None);
            }
            if let Some(now) = declared_names(trimmed) {
                self.moved = Some(
                    self.table
                        .names
                        .iter()
                        .map(|name| now.iter().position(|it| it == name))
                        .collect(),
                );
            }
            if self.is_above_header || is_decoration(trimmed) {
                return Ok(None);
            }
        }
        if !self.split(line)? {
            return Ok(None);
        }
        if let Some(moved) = &self.moved {
            let found = std::mem::take(&mut self.cells);
            moved
                .iter()
                .for_each(|at| self.cells.push(at.and_then(|at| found.get(at)).unwrap_or("-")));
        }
        Ok(self.cells.iter().any(|cell| !cell.is_empty()).then_some(&self.cells))
    }

    /// Fills `cells`. Returns whether the row is complete.
    fn split(&mut self, line: &str) -> Result<bool, String> {
        self.cells.clear();
        let add = &mut |cell: &str| self.cells.push(cell);
        match self.table.separator {
            Separator::Byte(_) => return self.split_csv(line),
            Separator::Bar => {
                let plain = |c| {
                    if "│┃┌┬┐┏┳┓".contains(c) {
                        '|'
                    } else if is_box(c) {
                        ' '
                    } else {
                        c
                    }
                };
                let line: Cow<str> =
                    if line.is_ascii() { line.into() } else { line.chars().map(plain).collect() };
                Separator::Bar.for_each_cell(&line, add);
            }
            separator => separator.for_each_cell(line, add),
        }
        Ok(true)
    }

    fn split_csv(&mut self, line: &str) -> Result<bool, String> {
        self.feed(line.as_bytes());
        let may_go_on = self.table.is_multiline && self.open_lines < MAX_LINES_OF_A_FIELD;
        let is_complete = self.feed(b"\n");
        if !is_complete && may_go_on {
            self.open_lines += 1;
            return Ok(false);
        }
        let ends_used = std::mem::take(&mut self.ends_used);
        self.bytes_used = 0;
        self.open_lines = 0;
        if !is_complete {
            self.csv.reset();
            return Err("a quotation mark is opened but not closed".into());
        }
        let ends = &self.ends[..ends_used];
        let text = std::str::from_utf8(&self.bytes[..ends.last().copied().unwrap_or(0)])
            .unwrap_or_default();
        let mut start = 0;
        for end in ends {
            let cell = text.get(start..*end).unwrap_or_default();
            // After “, ” a quotation mark does not begin the field, so the CSV reader leaves it
            // there.
            self.cells.push(if cell.starts_with(" \"") {
                cell.trim_ascii().trim_matches('"')
            } else {
                cell.trim_ascii()
            });
            start = *end;
        }
        Ok(true)
    }

    /// Passes bytes to the CSV reader. Returns whether they end a record.
    fn feed(&mut self, mut input: &[u8]) -> bool {
        while !input.is_empty() {
            let bytes = &mut self.bytes[self.bytes_used..];
            let ends = &mut self.ends[self.ends_used..];
            let (result, read, written, ended) = self.csv.read_record(input, bytes, ends);
            input = &input[read..];
            self.bytes_used += written;
            self.ends_used += ended;
            match result {
                ReadRecordResult::OutputFull => self.bytes.resize(self.bytes.len() * 2, 0),
                ReadRecordResult::OutputEndsFull => self.ends.resize(self.ends.len() * 2, 0),
                ReadRecordResult::Record | ReadRecordResult::End => return true,
                ReadRecordResult::InputEmpty => {}
            }
        }
        false
    }
}

/// Whether the first single quotation mark of a line is at the end of a field.
fn closes_field(line: &str, separator: u8) -> bool {
    let line = line.trim_ascii_end().replace("\"\"", "");
    line.split_once('"')
        .is_some_and(|(_, after)| after.bytes().next().is_none_or(|next| next == separator))
}

/// The quotation mark of a table. In sqlite's `.mode quote`, each line has a field within single
/// ones.
fn quote_of(lines: &[&str]) -> u8 {
    let has_field = |line: &&str| {
        (line.starts_with('\'') || line.contains(",'"))
            && (line.ends_with('\'') || line.contains("',"))
            && !line.starts_with('"')
            && !line.contains(",\"")
    };
    if lines.iter().all(has_field) { b'\'' } else { b'"' }
}

/// The first lines of a text, split by one separator.
struct Trial<'a> {
    table: Table,
    /// The last line of each row, and its cells.
    rows: Vec<(&'a str, Vec<String>)>,
    /// The most frequent number of columns.
    width: usize,
}

impl<'a> Trial<'a> {
    fn of(lines: &[&'a str], separator: Separator) -> Trial<'a> {
        let single = Trial::with(lines, separator, false);
        let with_odd_quotes: Vec<_> =
            lines.iter().filter(|line| line.matches('"').count() % 2 == 1).collect();
        let (Separator::Byte(byte), false) = (separator, with_odd_quotes.is_empty()) else {
            return single;
        };
        let multiline = Trial::with(lines, separator, true);
        // The last line of a quoted field looks like a row of its own, so the number of rows alone
        // cannot decide.
        let is_paired = |pair: &[&&str]| matches!(pair, [_, last] if closes_field(last, byte));
        if with_odd_quotes.chunks(2).all(is_paired) || multiline.alike() > single.alike() {
            multiline
        } else {
            single
        }
    }

    fn with(lines: &[&'a str], separator: Separator, is_multiline: bool) -> Trial<'a> {
        let table = Table {
            separator,
            names: Vec::new(),
            header: String::new(),
            is_multiline,
            quote: quote_of(lines),
            printed: None,
        };
        let mut splitter = Splitter::new(&table);
        let mut rows = Vec::new();
        for line in lines {
            // The first comments may hold the header.
            let text = if rows.is_empty() && is_comment(line) {
                line.trim_start_matches(['#', ' '])
            } else {
                line
            };
            let Ok(Some(cells)) = splitter.row(text) else { continue };
            let cells: Vec<String> = cells.iter().take(500).map(str::to_string).collect();
            if text.len() == line.len()
                || cells.iter().filter(|name| names::is_known(name)).count() > 1
            {
                rows.push((line.trim_ascii(), cells));
            }
        }
        let mut having = [0usize; 501];
        rows.iter().for_each(|row| having[row.1.len()] += 1);
        let width = (2..having.len()).max_by_key(|width| having[*width]).unwrap_or(2);
        Trial { table, rows, width }
    }

    fn alike(&self) -> usize {
        self.rows.iter().filter(|row| row.1.len() == self.width).count()
    }

    fn is_regular_from(&self, start: usize) -> bool {
        let rows = &self.rows[start..];
        let alike = rows.iter().filter(|row| row.1.len() == self.width).count();
        alike > 0
            && alike as f64 >= rows.len() as f64 * if rows.len() > 3 { MIN_ALIKE } else { 0.5 }
    }

    /// Whether most values of a column, from the row `start` on, are of a kind.
    fn column_is(&self, column: usize, start: usize, kind: impl Fn(&str) -> bool) -> bool {
        let values = || {
            self.rows[start..]
                .iter()
                .take(50)
                .filter_map(|row| row.1.get(column))
                .filter(|it| !it.is_empty())
        };
        values().filter(|value| kind(value)).count() * 2 > values().count()
    }

    /// How sure it is that a row is the header: the number of usual names in it. `None`: it is not
    /// the header.
    fn header_score(&self, at: usize) -> Option<usize> {
        let cells = &self.rows[at].1;
        let is_data =
            |cell: &String| is_figure(cell) || log::address(cell).is_some() || log::is_path(cell);
        let has_time = |cell: &String| log::Part::Time(0).find(cell).is_some();
        if (cells.iter().filter(|cell| !cell.is_empty()).count() < 2
            && cells.first().is_none_or(|it| !it.is_empty()))
            || cells.iter().any(|cell| is_data(cell) || has_time(cell))
        {
            return None;
        }
        let known = cells.iter().filter(|name| names::is_known(name)).count();
        let is_regular = cells.len() == self.width && self.is_regular_from(at);
        let has_figures = (0..cells.len()).any(|column| self.column_is(column, at + 1, is_figure));
        let is_above_uuids = at == 0
            && !cells.iter().any(|cell| is_uuid(cell))
            && (0..cells.len()).any(|column| self.column_is(column, 1, is_uuid));
        let is_repeated =
            self.rows[at + 1..].iter().any(|row| row.1 != *cells && row.1.first() == cells.first());
        let has_key = cells
            .iter()
            .any(|name| names::KEY.rank(name).is_some_and(|rank| rank < names::BY_LAST_WORD));
        let is_header = match BLANKS.contains(&self.table.separator) {
            // Any sentence looks like names between spaces.
            true => {
                is_regular
                    && !is_repeated
                    && known * 2 >= cells.len()
                    && (has_figures || (has_key && known > 1))
            }
            false if is_regular => {
                has_figures || is_above_uuids || has_key || (known > 1 && !is_repeated)
            }
            false => has_figures && known > 1 && known * 2 >= cells.len(),
        };
        is_header.then_some(known)
    }

    fn with_header(&self) -> Option<Table> {
        let has_data = |row: &(&str, Vec<String>)| {
            row.1.len() == self.width && row.1.iter().all(|it| is_figure(it))
        };
        let candidates =
            self.rows.iter().take(MAX_HEADER_LINES).take_while(|row| !has_data(row)).count();
        // A row of titles for groups of columns may be above the header.
        let (score, at) = (0..candidates)
            .rev()
            .filter_map(|at| Some((self.header_score(at)?, at)))
            .max_by_key(|it| it.0)?;
        let is_row = |row: &&(&str, Vec<String>)| {
            row.1.len() == self.width && row.1.iter().any(|it| is_figure(it))
        };
        // A line of words among rows of data is a faulty row.
        if score < 2 && self.rows[..at].iter().any(|row| is_row(&row)) {
            return None;
        }
        let (header, names) = self.rows[at].clone();
        let index = (header.starts_with('#') && names.len() < self.width).then(String::new);
        Some(Table {
            header: header.into(),
            names: index.into_iter().chain(names).collect(),
            ..self.table.clone()
        })
    }

    /// A table without a header has a column of numbers, times or operations. If its lines have
    /// times, these are columns of their own: otherwise the separator is part of a log's text.
    fn without_header(&self) -> Option<Table> {
        let any_column = |kind: &dyn Fn(&str) -> bool| {
            (0..self.width).any(|column| self.column_is(column, 0, kind))
        };
        let first_time = |row: &(&'a str, Vec<String>)| log::Part::Time(0).find(row.0);
        let is_timed = self.rows.iter().filter_map(first_time).count() * 2 > self.rows.len();
        let has_time_column = any_column(&|cell| {
            moment::read(cell).is_some()
                || duration::number(cell).and_then(moment::unix_us).is_some()
        });
        // Python and Java write a comma before the milliseconds: `10:00:00,120 INFO`.
        let splits_time = |row: &(&'a str, Vec<String>)| {
            first_time(row)
                .is_some_and(|time| time.contains(',') && row.0.contains(&format!("{time} ")))
        };
        let is_log =
            self.table.separator == Separator::Byte(b',') && self.rows.iter().any(splits_time);
        let has_values =
            any_column(&|cell| is_figure(cell) || super::Operation::named(cell).is_some());
        (self.is_regular_from(0) && !is_log && if is_timed { has_time_column } else { has_values })
            .then(|| self.table.clone())
    }
}

impl Table {
    /// Recognises a table by its first lines.
    pub fn of(lines: &[&str]) -> Option<Table> {
        if let Some(table) = Table::declared(lines) {
            return Some(table);
        }
        let trials = Separator::SIGNS.map(|separator| Trial::of(lines, separator));
        trials
            .iter()
            .find_map(Trial::with_header)
            .or_else(|| {
                BLANKS.iter().find_map(|separator| Trial::of(lines, *separator).with_header())
            })
            .or_else(|| Table::single_column(lines))
            .or_else(|| trials.iter().find_map(Trial::without_header))
    }

    pub(super) fn below_first_line(lines: &[&str]) -> Option<Table> {
        Separator::SIGNS.iter().find_map(|separator| {
            let trial = Trial::of(lines, *separator);
            let (header, names) = trial.rows.first()?.clone();
            let is_table = names.len() == trial.width && trial.is_regular_from(0);
            is_table.then(|| Table { header: header.into(), names, ..trial.table })
        })
    }

    pub(super) fn printed(printed: Printed) -> Table {
        let names = printed.names();
        let printed = Some(Box::new(printed));
        Table {
            separator: Separator::None,
            names,
            header: String::new(),
            is_multiline: false,
            quote: b'"',
            printed,
        }
    }

    fn declared(lines: &[&str]) -> Option<Table> {
        let (header, names) = lines
            .iter()
            .find_map(|line| Some((line.trim_ascii().into(), declared_names(line)?)))?;
        let has_tabs = lines.iter().any(|line| !line.starts_with('#') && line.contains('\t'));
        let separator = if has_tabs { Separator::Byte(b'\t') } else { Separator::Spaces };
        Some(Table { separator, names, header, is_multiline: false, quote: b'"', printed: None })
    }

    /// Recognises one column: numbers or times below any name, or keys below a name such as “key”.
    fn single_column(lines: &[&str]) -> Option<Table> {
        let lines: Vec<&str> =
            lines.iter().map(|line| line.trim()).filter(|line| !is_decoration(line)).collect();
        let bare = |line: &'_ str| line.trim_matches(['"', '|', ' ']).to_string();
        let titles =
            lines.iter().take(MAX_HEADER_LINES).take_while(|line| !is_figure(&bare(line))).count();
        let figures = lines[titles..].iter().filter(|line| is_figure(&bare(line))).count();
        let names_keys =
            names::KEY.rank(lines.first()?).is_some_and(|rank| rank < names::BY_LAST_WORD)
                && !lines[0].contains(['/', '.'])
                && !lines.iter().any(|line| line.contains(['\t', ';']));
        let header = match titles {
            _ if names_keys && lines.len() > 1 => lines[0],
            1.. if figures * 2 > lines.len() - titles => {
                let known = lines[..titles].iter().rev().find(|line| names::is_known(line));
                known
                    .or(lines.first().filter(|line| !line.contains(|c: char| c.is_ascii_digit())))?
            }
            _ => return None,
        };
        let separator = if header.starts_with('|') { Separator::Bar } else { Separator::None };
        Some(Table {
            separator,
            names: vec![bare(header)],
            header: header.into(),
            is_multiline: false,
            quote: b'"',
            printed: None,
        })
    }
}
