//! Splits the lines of a table whose format is known into cells, one line at a time. It skips
//! titles, headers and decoration, and joins the lines of a quoted field in CSV.

use super::{Table, declared_names, is_decoration};
use crate::cells::{CsvRecord, Separator};
use crate::records::printed::is_box_drawing;
use crate::records::row::Texts;
use std::borrow::Cow;

/// A quoted field that is still open after this many lines lacks its closing quotation mark.
const MOST_LINES_OF_A_FIELD: usize = 200;

pub struct Splitter {
    table: Table,
    is_above_header: bool,
    /// If a later `#Fields:` line has changed the order of the columns: the new position of each
    /// original column, or `None` for a column that has been dropped.
    moved_columns: Option<Vec<Option<usize>>>,
    csv: CsvRecord,
    /// How many lines of an unfinished record have been read.
    unfinished_lines: usize,
    /// The last row. The buffer is reused.
    cells: Texts,
}

impl Splitter {
    pub fn new(table: &Table) -> Splitter {
        let delimiter = if let Separator::Byte(byte) = table.separator { byte } else { b',' };
        Splitter {
            table: table.clone(),
            is_above_header: !table.header_line.is_empty(),
            moved_columns: None,
            csv: CsvRecord::new(delimiter, table.quote),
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
        self.csv.take_cells(&mut |cell| self.cells.push(cell));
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
