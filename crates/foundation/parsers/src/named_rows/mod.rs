//! Reads the rows of a tool's report, such as the result of a query in psql, by their column names.
//!
//! The names are known beforehand: they are the names of the *fields* in the topic's
//! `Import::fields`, each of which may have several names. Unlike `records`, this module does not
//! guess what a column means, and a paste may have several results in different formats: drawn
//! tables, CSV, psql's expanded records, and JSON. [`tables`] is the entry point.

mod json;
mod scanner;

use crate::records::{Field, Picker, Place, Sample, Timeline};
use explainer::own_data::{Line, Located, Span, Text};
use explainer::words::{listed, shortened};

pub use scanner::{ImpliedHeader, tables};

/// Further cells of a row are ignored.
const MOST_CELLS: usize = 200;
const LONGEST_NAME: usize = 40;
/// How clients print NULL, in lower case.
const NULLS: [&str; 8] = ["", "null", "[null]", "(null)", "<null>", "\\n", "¤", "∅"];

#[derive(Clone, Debug, Default)]
pub struct Cell {
    /// The first name of its field, or else its heading as it was pasted.
    pub column: String,
    /// Empty for NULL.
    pub text: String,
    pub at: Span,
}

impl Cell {
    /// The text, short enough for a finding.
    pub fn brief(&self) -> String {
        shortened(&self.text, LONGEST_NAME).replace(char::is_control, " ")
    }
}

#[derive(Clone, Debug, Default)]
pub struct Row {
    pub cells: Vec<Cell>,
}

impl Row {
    /// Makes a row of the values in a line, and marks each in the paste as the field of its column.
    pub fn marked(line: Line, columns: &[impl AsRef<str>], values: &[&str]) -> Row {
        let mut row = Row::default();
        for (column, value) in columns.iter().zip(values) {
            row.push(line, column.as_ref(), value);
        }
        row
    }

    fn push(&mut self, line: Line, column: &str, value: &str) {
        if self.cells.len() < MOST_CELLS {
            let is_null = NULLS.iter().any(|null| value.eq_ignore_ascii_case(null));
            let text = if is_null { String::new() } else { value.into() };
            self.cells.push(Cell { column: column.into(), text, at: line.mark(value, column) });
        }
    }

    /// Whether the column is there, even without a value.
    pub fn has(&self, column: &str) -> bool {
        self.cells.iter().any(|cell| cell.column == column)
    }

    /// The cells of a column that have a value. There are several for an array or a wrapped cell.
    pub fn all(&self, column: &'static str) -> impl Iterator<Item = &Cell> {
        self.cells.iter().filter(move |cell| cell.column == column && !cell.text.is_empty())
    }

    /// The first cell of a column that has a value.
    pub fn get(&self, column: &'static str) -> Option<&Cell> {
        self.all(column).next()
    }

    /// Like `get`, but returns an empty cell without a position if there is no value.
    pub fn cell(&self, column: &'static str) -> &Cell {
        static MISSING: Cell = Cell {
            column: String::new(),
            text: String::new(),
            at: Span { line: 0, from: 0, to: 0 },
        };
        self.get(column).unwrap_or(&MISSING)
    }

    /// Whether a column has this value, ignoring case.
    pub fn is(&self, column: &'static str, word: &str) -> bool {
        self.cell(column).text.eq_ignore_ascii_case(word)
    }

    /// Parses the value of a column, and returns it with its position.
    pub fn read<T>(
        &self,
        column: &'static str,
        parse: impl Fn(&str) -> Option<T>,
    ) -> Option<Located<T>> {
        let cell = self.get(column)?;
        Some(Located { value: parse(&cell.text)?, at: cell.at })
    }

    /// The line in which the row begins.
    pub fn line(&self) -> u32 {
        self.cells.first().map_or(0, |cell| cell.at.line)
    }
}

/// The result of one query or command.
#[derive(Debug, Default)]
pub struct Table {
    /// The column names. Empty if each value is printed beside its name.
    pub header: Vec<String>,
    pub rows: Vec<Row>,
    /// The lines that show that rows are missing: damaged ones, and a footer that counts more.
    pub gaps: Vec<Span>,
}

impl Table {
    pub fn has(&self, column: &str) -> bool {
        self.header.iter().any(|name| name == column) || self.rows.iter().any(|row| row.has(column))
    }

    /// Adds a value that is printed beside its name. A name that comes again begins the next row.
    pub fn push_pair(&mut self, line: Line, name: &str, value: &str) {
        let column = &mark_name(line, name);
        match self.rows.last_mut().filter(|row| !row.has(column)) {
            Some(row) => row.push(line, column, value),
            None => self.rows.push(Row::marked(line, &[column], &[value])),
        }
    }
}

/// If a heading is a name of a known field, returns that field's first name.
pub fn field_name(text: &Text, heading: &str) -> Option<&'static str> {
    if heading.len() > LONGEST_NAME || !heading.starts_with(char::is_alphabetic) {
        return None;
    }

    let words: Vec<_> = heading.split_whitespace().collect();
    let mut field = text.field(&words.join(" "));
    if field.is_none() && words.len() > 1 {
        // Dashboards write “Replay Lag” for `replay_lag`.
        field = text.field(&words.join("_"));
    }
    Some(field?.name())
}

/// Marks the name beside a value, and returns its column.
fn mark_name(line: Line, name: &str) -> String {
    let column = field_name(line.paste, name).unwrap_or(name);
    line.mark(name, column);
    shortened(column, LONGEST_NAME)
}

/// The time in each cell, in ms from a common start, or `None` if it has none. If day and month
/// could be swapped, the user is asked.
pub fn times_ms(text: &Text, cells: &[&Cell]) -> Vec<Option<u64>> {
    // `Timeline` reads a field of a sample, so present the cells as one.
    let sample = Sample::of(&[]);
    let values = cells.iter().map(|cell| cell.text.clone()).collect();
    let field = Field { place: Place::Text, name: String::new(), label: String::new(), values };
    let mut picker = Picker::new(&sample, text);
    text.interpretation.borrow_mut().format = "a table";

    let mut timeline = Timeline::new(&sample, &field, &mut picker);
    let has_time: Vec<bool> =
        cells.iter().map(|cell| timeline.push("", &cell.text).is_ok()).collect();

    // The timeline has an entry only for each cell that it has accepted.
    let mut times = timeline.finish(&mut picker).into_iter();
    has_time.into_iter().map(|has_time| if has_time { times.next() } else { None }).collect()
}

/// Lists the first few names: “a and b”, or “a, b, c and 4 more”. `None` if there are none.
pub fn some_of(names: impl IntoIterator<Item = String>) -> Option<String> {
    const MOST_NAMED: usize = 3;
    let mut names = names.into_iter();
    let mut items: Vec<_> = names.by_ref().take(MOST_NAMED).collect();
    let more = names.count();
    if more > 0 {
        items.push(format!("{more} more"));
    }
    if items.is_empty() { None } else { Some(listed(&items)) }
}
