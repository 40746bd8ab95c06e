//! Additions to an explainer's picture: an editable text, a table for export, and measurements on
//! the reader's machine.

use crate::Assignment;
use crate::csv::{self, Cell, Dialect};
use draw::scene::{Scene, Subject, Token};
use std::ops::Range;

/// An editable text with a note for each line.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Page {
    pub text: String,
    /// One note for each line of the text, in the order of the lines.
    pub notes: Vec<Note>,
    /// The usage hint shown while no line is selected.
    pub hint: &'static str,
    /// Other forms of the text, each with the label of the button that copies it. The labels never
    /// change.
    pub copies: Vec<(&'static str, String)>,
    /// Lines that show what the text can say. A press adds one. They never change.
    pub examples: &'static [Example],
    pub total: Option<Total>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Example {
    /// What it shows, such as “Repeat”.
    pub label: &'static str,
    /// One line or several.
    pub text: &'static str,
}

/// The result of all lines together.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Total {
    pub label: &'static str,
    pub value: String,
    /// Such as “p99 410 ms”.
    pub detail: String,
    /// Such as “without “cache 20””. Empty if every line counts.
    pub left_out: String,
}

/// Asks what an ambiguous line means.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Clarification {
    pub question: String,
    pub choices: Vec<Rewrite>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Rewrite {
    pub label: String,
    /// The whole line with this choice made.
    pub line: String,
}

/// A text that Explore shows beside the picture, and not in a tab.
pub struct Worksheet {
    /// Chooses the picture that has a row for each line. Typing applies it.
    pub row_picture: Assignment,
    /// Whether that picture is shown now.
    pub has_rows: bool,
    /// The key of the setting that chooses the known numbers. Its options stand above the text.
    pub number_set: &'static str,
}

/// The editor and the picture share these heights, so that each line is level with its row.
impl Worksheet {
    pub const HEAD_PX: u16 = 56;
    pub const ROW_PX: u16 = 72;
    pub const TOTAL_PX: u16 = 88;

    /// The lines of a text, and an empty one for the next.
    pub fn row_count(text: &str) -> usize {
        text.lines().count() + 1
    }
}

/// A button that adds a line with a well-known value.
pub struct KnownNumber {
    pub name: &'static str,
    pub value: String,
    pub line: &'static str,
    pub icon: Scene,
}

/// A name that the editor offers while the user types: a known number, a price or a variable.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KnownName {
    /// As a line must spell it.
    pub name: String,
    pub value: String,
}

/// A number of the editable text.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Slider {
    /// The label without an author's names. Controls refer to it, so they outlive a change of
    /// those.
    pub name: String,
    pub label: String,
    /// As it is written, with its unit.
    pub value: String,
}

/// What the page shows beside a line of the editable text. Every field may be empty.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Note {
    /// The value of the line with its unit, such as “3,472 posts/s”.
    pub result: String,
    /// The line's value as a rough approximation, such as “about 3,000”.
    pub rough: String,
    /// The 90% range of the value if inputs are ranges, such as “2,900 to 4,100”. Empty until
    /// enough samples are drawn.
    pub range: String,
    /// A compact form of the 90% range, shown after the value, such as “2,900–4,100”.
    pub short: String,
    /// The calculation of the value, as one would write it on a whiteboard.
    pub working: Vec<Piece>,
    /// How the line was read, such as “3 × 70 ms, one after another”.
    pub reading: String,
    /// The numbers that were used, as ascending byte ranges of the line.
    pub operands: Vec<Range<usize>>,
    /// The line's colour in the picture.
    pub colour: Option<Token>,
    pub error: Option<ParseError>,
    pub clarification: Option<Clarification>,
    /// A warning that explains why the line's value looks implausible.
    pub doubt: Option<String>,
    /// The picture element that corresponds to this line.
    pub subject: Option<Subject>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Piece {
    pub text: String,
    /// Whether this piece of a calculation is a unit that cancels out, so that it is struck
    /// through.
    pub struck: bool,
}

/// An error in a line, with the byte range that caused it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct ParseError {
    pub from: usize,
    pub to: usize,
    pub why: String,
}

/// A table for export: a header, and rows of equal length.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Table {
    pub head: Vec<String>,
    pub rows: Vec<Vec<String>>,
    /// The headings of the columns that may hold numbers. In any other column, “1.10” is text.
    pub numeric_columns: &'static [&'static str],
}

impl Table {
    /// The table as a CSV file.
    pub fn csv(&self, dialect: Dialect) -> String {
        let mut lines = vec![self.head.iter().cloned().map(Cell::Text).collect::<Vec<_>>()];
        let cell = |(text, heading): (&String, &String)| {
            if self.numeric_columns.contains(&heading.as_str()) {
                Cell::Value(text.clone())
            } else {
                Cell::Text(text.clone())
            }
        };
        lines.extend(
            self.rows.iter().map(|row| row.iter().zip(&self.head).map(cell).collect::<Vec<_>>()),
        );
        csv::write(&lines, dialect)
    }

    /// The table in Markdown.
    pub fn markdown(&self) -> String {
        // Without a backslash, “a * b * c” would be set in italics.
        let cell = |cell: &String| {
            let mut out = String::new();
            for letter in cell.chars() {
                match letter {
                    '\\' | '|' | '*' | '`' | '[' | '<' | '~' => out.extend(['\\', letter]),
                    '\n' | '\r' => out.push(' '),
                    letter => out.push(letter),
                }
            }
            out
        };
        let line = |row: &Vec<String>| {
            format!("| {} |\n", row.iter().map(cell).collect::<Vec<_>>().join(" | "))
        };
        let rule = format!("|{}\n", " --- |".repeat(self.head.len()));
        [line(&self.head), rule, self.rows.iter().map(line).collect()].concat()
    }
}

/// A small program that the page times on the reader's machine.
pub struct Probe {
    pub key: &'static str,
    /// A description of one benchmark iteration, such as “one step through 32 KiB”.
    pub title: &'static str,
    pub make: fn() -> Box<dyn Kernel>,
}

/// A benchmark workload that is timed on the reader's machine.
pub trait Kernel {
    /// Runs `times` iterations. The result depends on every iteration, so the compiler cannot
    /// optimise any away.
    fn run(&mut self, times: u32) -> u32;
}

/// The time per benchmark iteration in ns: the median and quartiles over several rounds.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Measured {
    pub low: f64,
    pub middle: f64,
    pub high: f64,
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use sim::decimal;

    /// Parses comma-separated values.
    fn read(text: &str) -> Vec<Vec<String>> {
        let mut rows = Vec::new();
        let mut row = Vec::new();
        let mut cell = String::new();
        let mut inside = false;
        let mut chars = text.chars().peekable();
        while let Some(c) = chars.next() {
            match c {
                '"' if inside && chars.peek() == Some(&'"') => {
                    cell.push(chars.next().unwrap_or('"'))
                }
                '"' => inside = !inside,
                ',' if !inside => row.push(std::mem::take(&mut cell)),
                '\r' if !inside && chars.peek() == Some(&'\n') => {
                    chars.next();
                    row.push(std::mem::take(&mut cell));
                    rows.push(std::mem::take(&mut row));
                }
                c => cell.push(c),
            }
        }
        assert!(row.is_empty() && cell.is_empty() && !inside, "every line ends");
        rows
    }

    proptest! {
        #[test]
        fn any_table_is_read_again(
            rows in (1usize..5).prop_flat_map(|n| {
                let cell = prop_oneof!["[ -~]{0,8}", "[=+@\t\r\n,\"x-]{0,5}", ".{0,5}", "-?[0-9]{1,3}(\\.[0-9])?"];
                proptest::collection::vec(proptest::collection::vec(cell, n), 1..5)
            })
        ) {
            let table = Table { head: rows[0].clone(), rows: rows[1..].to_vec(), numeric_columns: &[] };
            let back = read(table.csv(Dialect::Comma).strip_prefix('\u{feff}').unwrap());
            prop_assert_eq!(back.len(), rows.len());
            for (cell, found) in rows.iter().flatten().zip(back.iter().flatten()) {
                let formula = found.starts_with(['=', '+', '-', '@', '\t', '\r', '\n']);
                prop_assert!(!formula || decimal::parse(found).is_some(), "{:?} is a formula", found);
                prop_assert!(found == cell || *found == format!("'{cell}"), "{:?} became {:?}", cell, found);
            }
        }
    }

    #[test]
    fn only_numeric_columns_get_decimal_commas() {
        let head = vec!["version".into(), "ms".into()];
        let table = Table { head, rows: vec![vec!["1.10".into(); 2]], numeric_columns: &["ms"] };
        assert_eq!(table.csv(Dialect::Semicolon), "\u{feff}version;ms\r\n'1.10;1,10\r\n");
        assert_eq!(table.csv(Dialect::Comma), "\u{feff}version,ms\r\n1.10,1.10\r\n");
    }

    #[test]
    fn tables_are_read_by_others() {
        let of = |cells: &[&str]| cells.iter().map(|cell| cell.to_string()).collect::<Vec<_>>();
        let table = Table {
            head: of(&["name", "it is"]),
            rows: vec![of(&["a, b", "\"c\"\nd|e"])],
            numeric_columns: &[],
        };
        assert_eq!(
            table.csv(Dialect::Comma),
            "\u{feff}name,it is\r\n\"a, b\",\"\"\"c\"\"\nd|e\"\r\n"
        );
        assert_eq!(table.markdown(), "| name | it is |\n| --- | --- |\n| a, b | \"c\" d\\|e |\n");
    }
}
