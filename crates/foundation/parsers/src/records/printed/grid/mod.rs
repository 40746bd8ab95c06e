//! Reads tables with a row on each line, as databases and data frames print them:
//!
//! ```text
//!  id | ware          +----+------+            id     ware
//! ----+------         | id | ware |         0   7  tea pot
//!   7 | rug           +----+------+         1  12      rug
//! (1 row)             |  7 | rug  |
//! ```
//!
//! `detect` recognises the form from the first lines, and `cells` splits each line. This file follows
//! a table from its header to its footer.

mod detect;

use super::margin::{is_ellipsis, is_footer, is_remark, is_rule};
use crate::cells::BARS;
use crate::cells::aligned::{Cut, width};
use crate::records::row::Texts;

/// How data frames print a missing value.
const MISSING_IN_DATA_FRAME: [&str; 5] = ["NaN", "NaT", "None", "<NA>", "..."];

/// Where the last line was.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Stage {
    #[default]
    AboveHeader,
    Rows,
    BelowFooter,
}

/// The form of a table, and how far it has been read.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Grid {
    /// Empty if the table has no header.
    pub names: Vec<String>,
    cut: Cut,
    /// Whether each row begins with a data frame's index, which is no column.
    has_index: bool,
    /// The lines of the header, trimmed.
    header_lines: Vec<String>,
    /// Only for psql: the width of its rule. A `+` at this position, or before a bar, says that the
    /// cell goes on in the next line.
    psql_width: Option<usize>,
    stage: Stage,
    /// The cells so far of a row that goes on.
    unfinished_row: Vec<String>,
}

/// A cell without the spaces and quotation marks around it.
fn unquoted(cell: &str) -> &str {
    let cell = cell.trim();
    let between = |quote: char| cell.strip_prefix(quote)?.strip_suffix(quote);
    ['"', '\'', '`'].into_iter().find_map(between).unwrap_or(cell)
}

impl Grid {
    /// The cells of a line, without the index.
    fn cells<'a>(&self, line: &'a str) -> Vec<&'a str> {
        let mut cells = self.cut.split(line);
        if self.has_index && !cells.is_empty() {
            cells.remove(0);
        }
        cells
    }

    /// Calls `on_row` if a row ends in this line.
    pub fn line(&mut self, line: &str, on_row: &mut dyn FnMut(&Texts)) -> Result<(), String> {
        let trimmed = line.trim_ascii();
        let cells = self.cells(line);
        if self.is_header(trimmed, &cells) {
            self.stage = Stage::Rows;
            return Ok(());
        }
        let is_border = is_rule(trimmed) || trimmed.starts_with('┌');
        if self.stage == Stage::AboveHeader || is_border || is_remark(line) {
            return Ok(());
        }

        // A row may read like a footer, but then it has several cells, or bars.
        if (is_footer(trimmed) && cells.len() < 2) || (is_footer(line) && !line.contains(BARS)) {
            self.stage = Stage::BelowFooter;
            return Ok(());
        }
        // DuckDB's footer may have a second line: `(40 shown)`.
        if self.stage == Stage::BelowFooter && trimmed.contains(" shown)") {
            return Ok(());
        }

        if let Some(why) = self.why_no_row(trimmed, &cells) {
            return Err(why.into());
        }
        self.read_row(line, &cells, on_row);
        Ok(())
    }

    /// The header may come again, on the next page or for the next query, and with other widths.
    fn is_header(&self, trimmed_line: &str, cells: &[&str]) -> bool {
        // In a single column, a value may equal the name.
        let do_names_suffice = self.names.len() > 1 || self.stage == Stage::BelowFooter;
        let has_names = cells.iter().map(|cell| unquoted(cell)).eq(&self.names);
        (do_names_suffice && has_names) || self.header_lines.iter().any(|line| line == trimmed_line)
    }

    fn why_no_row(&self, trimmed_line: &str, cells: &[&str]) -> Option<&'static str> {
        if self.stage == Stage::BelowFooter || cells.is_empty() {
            Some("this line is outside the table, and is left out")
        } else if is_ellipsis(trimmed_line) {
            Some("the tool has left out rows here; export the table as CSV to get them all")
        } else if cells.len() > self.names.len() && !self.names.is_empty() {
            Some(
                "this row has more cells than the header, and is left out; export the table as CSV",
            )
        } else {
            None
        }
    }

    fn read_row(&mut self, line: &str, cells: &[&str], on_row: &mut dyn FnMut(&Texts)) {
        let goes_on = self.psql_width.is_some_and(|table_width| {
            line.contains("+|") || (line.ends_with('+') && width(line) == table_width)
        });
        if !goes_on && self.unfinished_row.is_empty() {
            on_row(&cells.iter().map(|cell| self.value_of(cell)).collect());
            return;
        }

        self.unfinished_row.resize(self.names.len(), String::new());
        for (joined, cell) in self.unfinished_row.iter_mut().zip(cells) {
            let piece = if goes_on { cell.strip_suffix('+').unwrap_or(cell) } else { cell };
            joined.push(' ');
            joined.push_str(piece.trim());
        }
        if !goes_on {
            on_row(&self.unfinished_row.iter().map(|cell| cell.trim()).collect());
            self.unfinished_row.clear();
        }
    }

    fn value_of<'a>(&self, cell: &'a str) -> &'a str {
        let value = unquoted(cell);
        if self.has_index && MISSING_IN_DATA_FRAME.contains(&value) { "" } else { value }
    }
}
