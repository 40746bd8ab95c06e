//! Recognises tables whose cells have a separator: CSV with any delimiter, columns between bars or
//! spaces, and W3C logs.
//!
//! Nothing says which separator a paste has, or whether its first line is a header. So each
//! separator is tried on the first lines (`trial`). The resulting [`Table`] describes the format,
//! and a [`Splitter`] then applies it to all lines. Tables whose form shows their header, as in the
//! output of psql, are left to `printed`.

mod splitter;
mod trial;

pub use splitter::Splitter;

use super::printed::{Printed, is_margin};
use super::{moment, names};
use crate::cells::Separator;
use crate::duration;
use trial::Trial;

/// How many lines are searched for the header, which may be below titles.
const MOST_LINES_TO_HEADER: usize = 12;
/// The separators that consist of spaces. They make a table only below a header.
const SPACE_SEPARATORS: [Separator; 3] = [Separator::Gap, Separator::Words, Separator::Spaces];

/// The format of a table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Table {
    pub separator: Separator,
    /// The names of the columns. Empty if there is no header.
    pub names: Vec<String>,
    /// The trimmed line of the header, which may be repeated. Lines above its first occurrence are
    /// titles.
    header_line: String,
    /// Whether quoted fields contain line breaks.
    is_multiline: bool,
    quote: u8,
    /// The form in which a tool has printed the table. It takes the place of the separator.
    pub(super) printed: Option<Box<Printed>>,
}

impl Table {
    /// A table without a header.
    fn new(separator: Separator) -> Table {
        Table {
            separator,
            names: Vec::new(),
            header_line: String::new(),
            is_multiline: false,
            quote: b'"',
            printed: None,
        }
    }

    fn with_header(self, header_line: &str, names: Vec<String>) -> Table {
        Table { header_line: header_line.into(), names, ..self }
    }

    /// Recognises a table by its first lines.
    pub fn of(lines: &[&str]) -> Option<Table> {
        if let Some(table) = Table::with_declared_names(lines) {
            return Some(table);
        }

        let trials = Separator::SIGNS.map(|separator| Trial::of(lines, separator));
        let try_spaces = |separator| Trial::of(lines, separator).table_with_header();
        trials
            .iter()
            .find_map(Trial::table_with_header)
            .or_else(|| SPACE_SEPARATORS.into_iter().find_map(try_spaces))
            .or_else(|| Table::single_column(lines))
            .or_else(|| trials.iter().find_map(Trial::table_without_header))
    }

    /// Recognises a table whose first line is known to be its header.
    pub(super) fn below_first_line(lines: &[&str]) -> Option<Table> {
        let mut trials = Separator::SIGNS.into_iter().map(|separator| Trial::of(lines, separator));
        trials.find_map(|trial| trial.table_below_first_row())
    }

    pub(super) fn printed(printed: Printed) -> Table {
        let names = printed.names();
        Table { names, printed: Some(Box::new(printed)), ..Table::new(Separator::None) }
    }

    /// Recognises a log that lists its columns in a comment.
    fn with_declared_names(lines: &[&str]) -> Option<Table> {
        let (line, names) = lines.iter().find_map(|line| Some((line, declared_names(line)?)))?;
        let has_tabs = lines.iter().any(|line| !line.starts_with('#') && line.contains('\t'));
        let separator = if has_tabs { Separator::Byte(b'\t') } else { Separator::Spaces };
        Some(Table::new(separator).with_header(line.trim_ascii(), names))
    }

    /// Recognises one column: keys below a name such as “key”, or numbers or times below any name.
    fn single_column(lines: &[&str]) -> Option<Table> {
        let lines: Vec<&str> =
            lines.iter().map(|line| line.trim()).filter(|line| !is_decoration(line)).collect();
        let header = header_above_keys(&lines).or_else(|| header_above_numbers(&lines))?;
        let separator = if header.starts_with('|') { Separator::Bar } else { Separator::None };
        Some(Table::new(separator).with_header(header, vec![only_cell(header).into()]))
    }
}

/// The content of a line in a table with one column.
fn only_cell(line: &str) -> &str {
    line.trim_matches(['"', '|', ' '])
}

fn header_above_keys<'a>(lines: &[&'a str]) -> Option<&'a str> {
    let [first, _, ..] = *lines else { return None };
    // A path such as `/key` is a key itself.
    let is_name = names::KEY.is_exact_name(first) && !first.contains(['/', '.']);
    let has_more_columns = lines.iter().any(|line| line.contains(['\t', ';']));
    (is_name && !has_more_columns).then_some(first)
}

fn header_above_numbers<'a>(lines: &[&'a str]) -> Option<&'a str> {
    let is_value = |line: &&&str| is_number_or_time(only_cell(line));
    let title_count =
        lines.iter().take(MOST_LINES_TO_HEADER).take_while(|line| !is_value(line)).count();
    let (titles, rows) = lines.split_at(title_count);
    if rows.iter().filter(is_value).count() * 2 <= rows.len() {
        return None;
    }

    let usual_name = titles.iter().rfind(|title| names::is_known(title));
    let first_without_digits =
        titles.first().filter(|title| !title.contains(|letter: char| letter.is_ascii_digit()));
    usual_name.or(first_without_digits).copied()
}

/// Whether a line is one that tools print around rows: `+----+`, `(3 rows)`, `3 rows in set`, a
/// comment, or Excel's `sep=;`.
pub fn is_decoration(line: &str) -> bool {
    is_margin(line) || is_comment(line) || line.starts_with("sep=")
}

/// Whether a text begins with `#`, and is not a spreadsheet's error such as `#DIV/0!` or `#N/A`.
pub fn is_comment(text: &str) -> bool {
    const ERRORS: [&str; 9] =
        ["DIV/0", "N/A", "NV", "VALUE!", "WERT!", "REF!", "NUM!", "NAME?", "####"];
    text.strip_prefix('#').is_some_and(|rest| !ERRORS.iter().any(|error| rest.starts_with(error)))
}

/// Whether a text is a number, a duration, a date or a time of day.
pub fn is_number_or_time(text: &str) -> bool {
    let unsigned = text.strip_prefix('-').unwrap_or(text);
    text.bytes().any(|byte| byte.is_ascii_digit())
        && (duration::is_number_or_duration(unsigned) || moment::read(text).is_some())
}

/// The names in the comment with which a W3C log (IIS, CloudFront) or Zeek lists its columns.
fn declared_names(line: &str) -> Option<Vec<String>> {
    let names = line.strip_prefix("#Fields:").or_else(|| line.strip_prefix("#fields\t"))?;
    Some(names.split_ascii_whitespace().map(str::to_string).collect())
}
