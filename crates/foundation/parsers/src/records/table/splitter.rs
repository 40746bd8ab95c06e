//! Splits the lines of a table whose format is known into cells, one line at a time. It skips
//! titles, headers and decoration, and joins the lines of a quoted field in CSV.

use super::{Table, declared_names, is_decoration};
use crate::cells::Separator;
use crate::records::printed::is_box_drawing;
use crate::records::row::Texts;
use csv_core::{ReadRecordResult, ReaderBuilder, Terminator};
use std::borrow::Cow;

/// A quoted field that is still open after this many lines lacks its closing quotation mark.
const MOST_LINES_OF_A_FIELD: usize = 200;

pub struct Splitter {
    table: Table,
    is_above_header: bool,
    /// If a later `#Fields:` line has changed the order of the columns: the new position of each
    /// original column, unless that has been dropped.
    moved_columns: Option<Vec<Option<usize>>>,
    csv: CsvRecord,
    /// How many lines of an unfinished record have been read.
    unfinished_lines: usize,
    /// The last row. The buffer is reused.
    cells: Texts,
}

impl Splitter {
    pub fn new(table: &Table) -> Splitter {
        Splitter {
            table: table.clone(),
            is_above_header: !table.header_line.is_empty(),
            moved_columns: None,
            csv: CsvRecord::new(table),
            unfinished_lines: 0,
            cells: Texts::default(),
        }
    }

    /// The cells of the row that ends in this line. `None` if the line has no data, or if the row
    /// goes on.
    pub fn row(&mut self, line: &str) -> Result<Option<&Texts>, String> {
        if self.unfinished_lines == 0 && self.skip_if_no_data(line.trim_ascii()) {
            return Ok(None);
        }
        let is_complete = self.split(line)?;
        if !is_complete {
            return Ok(None);
        }

        if let Some(positions) = &self.moved_columns {
            // A W3C log writes `-` for a missing value.
            let cell_at = |position: &Option<usize>| self.cells.get((*position)?);
            self.cells =
                positions.iter().map(|position| cell_at(position).unwrap_or("-")).collect();
        }
        let has_values = self.cells.iter().any(|cell| !cell.is_empty());
        Ok(has_values.then_some(&self.cells))
    }

    /// Returns whether a line is a title, a header or decoration, and notes what a header changes.
    fn skip_if_no_data(&mut self, trimmed_line: &str) -> bool {
        if trimmed_line == self.table.header_line {
            self.is_above_header = false;
            self.moved_columns = None;
            return true;
        }
        if let Some(new_names) = declared_names(trimmed_line) {
            let new_position = |name: &String| new_names.iter().position(|new| new == name);
            self.moved_columns = Some(self.table.names.iter().map(new_position).collect());
        }
        self.is_above_header || is_decoration(trimmed_line)
    }

    /// Fills `cells`. Returns whether the row is complete.
    fn split(&mut self, line: &str) -> Result<bool, String> {
        self.cells.clear();
        let separator = self.table.separator;
        let line = match separator {
            Separator::Byte(_) => return self.split_csv(line),
            Separator::Bar => with_ascii_bars(line),
            _ => Cow::Borrowed(line),
        };
        separator.for_each_cell(&line, &mut |cell| self.cells.push(cell));
        Ok(true)
    }

    fn split_csv(&mut self, line: &str) -> Result<bool, String> {
        self.csv.feed(line.as_bytes());
        let is_complete = self.csv.feed(b"\n");
        let may_go_on = self.table.is_multiline && self.unfinished_lines < MOST_LINES_OF_A_FIELD;
        if !is_complete && may_go_on {
            self.unfinished_lines += 1;
            return Ok(false);
        }

        self.unfinished_lines = 0;
        if !is_complete {
            self.csv.discard();
            return Err("a quotation mark is opened but not closed".into());
        }
        self.csv.move_fields_to(&mut self.cells);
        Ok(true)
    }
}

/// Replaces the vertical lines of a box drawing by `|`, and its other lines by spaces.
fn with_ascii_bars(line: &str) -> Cow<'_, str> {
    if line.is_ascii() {
        return Cow::Borrowed(line);
    }
    let replace = |letter| {
        if "│┃┌┬┐┏┳┓".contains(letter) {
            '|'
        } else if is_box_drawing(letter) {
            ' '
        } else {
            letter
        }
    };
    line.chars().map(replace).collect()
}

/// The current record of CSV. `csv_core` does not allocate, so this holds its buffers.
struct CsvRecord {
    reader: csv_core::Reader,
    /// The decoded fields, back to back, in the first `bytes_used` bytes.
    bytes: Vec<u8>,
    bytes_used: usize,
    /// Where the fields end in `bytes`, in the first `ends_used` entries.
    ends: Vec<usize>,
    ends_used: usize,
}

impl CsvRecord {
    fn new(table: &Table) -> CsvRecord {
        let delimiter = if let Separator::Byte(byte) = table.separator { byte } else { b',' };
        let reader = ReaderBuilder::new()
            .delimiter(delimiter)
            .quote(table.quote)
            .terminator(Terminator::Any(b'\n'))
            .build();
        CsvRecord { reader, bytes: vec![0; 256], bytes_used: 0, ends: vec![0; 16], ends_used: 0 }
    }

    /// Passes bytes to the reader. Returns whether they end the record.
    fn feed(&mut self, mut input: &[u8]) -> bool {
        while !input.is_empty() {
            let free_bytes = &mut self.bytes[self.bytes_used..];
            let free_ends = &mut self.ends[self.ends_used..];
            let (result, consumed, new_bytes, new_ends) =
                self.reader.read_record(input, free_bytes, free_ends);
            input = &input[consumed..];
            self.bytes_used += new_bytes;
            self.ends_used += new_ends;

            match result {
                ReadRecordResult::OutputFull => self.bytes.resize(self.bytes.len() * 2, 0),
                ReadRecordResult::OutputEndsFull => self.ends.resize(self.ends.len() * 2, 0),
                ReadRecordResult::Record | ReadRecordResult::End => return true,
                ReadRecordResult::InputEmpty => {}
            }
        }
        false
    }

    /// Appends the fields of a complete record to `cells`, and begins the next record.
    fn move_fields_to(&mut self, cells: &mut Texts) {
        let ends = &self.ends[..self.ends_used];
        let length = ends.last().copied().unwrap_or(0);
        let text = std::str::from_utf8(&self.bytes[..length]).unwrap_or_default();

        let mut start = 0;
        for &end in ends {
            let field = text.get(start..end).unwrap_or_default();
            // After “, ” a quotation mark does not begin the field, so the reader leaves it there.
            let still_has_quotes = field.starts_with(" \"");
            let field = field.trim_ascii();
            cells.push(if still_has_quotes { field.trim_matches('"') } else { field });
            start = end;
        }
        self.bytes_used = 0;
        self.ends_used = 0;
    }

    /// Drops an incomplete record.
    fn discard(&mut self) {
        self.reader.reset();
        self.bytes_used = 0;
        self.ends_used = 0;
    }
}
