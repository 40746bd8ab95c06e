//! The rows of a tool's report, whose columns the reader's table of fields names.
//!
//! Unlike `records`, this guesses no roles, and a paste may have several results in different
//! formats: tables, CSV, psql's expanded records, and JSON.

mod json;
mod scanner;

use crate::records::{Field, Picker, Place, Sample, Timeline};
use explainer::own_data::{Line, Located, Span, Text};
use explainer::words::{listed, shortened};

pub use scanner::{ImpliedHeader, tables};

const MOST_CELLS: usize = 200;
const LONGEST_NAME: usize = 40;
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
    /// Marks each value as the field of its column.
    pub fn marked(line: Line, columns: &[impl AsRef<str>], values: &[&str]) -> Row {
        let mut row = Row::default();
        columns
            .iter()
            .zip(values)
            .for_each(|(column, value)| row.push(line, column.as_ref(), value));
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

    /// The cells of a column that have a value.
    pub fn all(&self, column: &'static str) -> impl Iterator<Item = &Cell> {
        self.cells.iter().filter(move |cell| cell.column == column && !cell.text.is_empty())
    }

    pub fn get(&self, column: &'static str) -> Option<&Cell> {
        self.all(column).next()
    }

    /// Without a value, the cell is empty and nowhere.
    pub fn cell(&self, column: &'static str) -> &Cell {
        static MISSING: Cell = Cell {
            column: String::new(),
            text: String::new(),
            at: Span { line: 0, from: 0, to: 0 },
        };
        self.get(column).unwrap_or(&MISSING)
    }

    pub fn is(&self, column: &'static str, word: &str) -> bool {
        self.cell(column).text.eq_ignore_ascii_case(word)
    }

    pub fn read<T>(
        &self,
        column: &'static str,
        parse: impl Fn(&str) -> Option<T>,
    ) -> Option<Located<T>> {
        self.get(column).and_then(|cell| Some(Located { value: parse(&cell.text)?, at: cell.at }))
    }

    /// The line in which the row begins.
    pub fn line(&self) -> u32 {
        self.cells.first().map_or(0, |cell| cell.at.line)
    }
}

/// One result.
#[derive(Debug, Default)]
pub struct Table {
    /// Empty if each value stands beside its name.
    pub header: Vec<String>,
    pub rows: Vec<Row>,
    /// The lines that show that rows are missing: damaged ones, and a footer that counts more.
    pub gaps: Vec<Span>,
}

impl Table {
    pub fn has(&self, column: &str) -> bool {
        self.header.iter().any(|name| name == column) || self.rows.iter().any(|row| row.has(column))
    }

    /// Adds a value that stands beside its name. A name that comes again begins the next row.
    pub fn push_pair(&mut self, line: Line, name: &str, value: &str) {
        let column = &mark_name(line, name);
        match self.rows.last_mut().filter(|row| !row.has(column)) {
            Some(row) => row.push(line, column, value),
            None => self.rows.push(Row::marked(line, &[column], &[value])),
        }
    }
}

/// The first name of a heading's field. Dashboards write “Replay Lag” for `replay_lag`.
pub fn field_name(text: &Text, heading: &str) -> Option<&'static str> {
    if heading.len() > LONGEST_NAME || !heading.starts_with(char::is_alphabetic) {
        return None;
    }
    let words: Vec<_> = heading.split_whitespace().collect();
    let joints: &[&str] = if words.len() > 1 { &[" ", "_"] } else { &[""] };
    joints.iter().find_map(|joint| text.field(&words.join(joint))).map(|field| field.name())
}

/// Marks the name beside a value, and returns its column.
fn mark_name(line: Line, name: &str) -> String {
    let column = field_name(line.paste, name).unwrap_or(name);
    line.mark(name, column);
    shortened(column, LONGEST_NAME)
}

/// The time in each cell, in ms from a common start. If day and month could be swapped, the user is
/// asked.
pub fn times_ms(text: &Text, cells: &[&Cell]) -> Vec<Option<u64>> {
    let sample = Sample::of(&[]);
    let values = cells.iter().map(|cell| cell.text.clone()).collect();
    let field = Field { place: Place::Text, name: String::new(), label: String::new(), values };
    let mut picker = Picker::new(&sample, text);
    text.interpretation.borrow_mut().format = "a table";
    let mut timeline = Timeline::new(&sample, &field, &mut picker);
    let pushed: Vec<_> = cells.iter().map(|cell| timeline.push("", &cell.text)).collect();
    let mut times = timeline.finish(&mut picker).into_iter();
    pushed.into_iter().map(|result| result.ok().and_then(|()| times.next())).collect()
}

/// “a and b”, “a, b, c and 4 more”. `None` without names.
pub fn some_of(names: impl IntoIterator<Item = String>) -> Option<String> {
    const MOST_NAMED: usize = 3;
    let mut names = names.into_iter();
    let mut first: Vec<_> = names.by_ref().take(MOST_NAMED).collect();
    first.extend(Some(names.count()).filter(|more| *more > 0).map(|more| format!("{more} more")));
    (!first.is_empty()).then(|| listed(&first))
}
