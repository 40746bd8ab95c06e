//! Decides once for a whole input whether it is JSON, a table, a list of numbers or a log. The
//! decision is made from its first lines, and `parser` then splits all lines accordingly.

use super::envelope::{Documents, records_path};
use super::json;
use super::printed::{self, Printed};
use super::row::Place;
use super::table::{self, Table};
use crate::cells::Separator;

/// How an input is split into records.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Layout {
    pub format: Format,
    /// The field that holds a whole line of another log, as in the files of Docker and the exports
    /// of log services.
    pub message: Option<Place>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Format {
    /// JSON with a document in each line, which may follow a log's prefix. `records` is the path of
    /// the records within a document.
    JsonLines {
        records: String,
    },
    /// JSON whose documents may span many lines.
    Json {
        records: String,
    },
    Table(Table),
    /// A single line of numbers or times, with this separator. Each of them is a record.
    List(char),
    /// Any other lines, including logfmt.
    Log,
}

impl Format {
    /// Recognises the format by the first lines that are not blank. `more_lines` has more of them,
    /// because one record of indented JSON may have thousands of lines.
    pub fn of(lines: &[&str], more_lines: &[&str]) -> Format {
        Printed::of(lines, more_lines)
            .map(|printed| Format::Table(Table::printed(printed)))
            .or_else(|| Format::json(lines, more_lines))
            .or_else(|| Format::list(lines))
            .or_else(|| Table::of(lines).map(Format::Table))
            .unwrap_or(Format::Log)
    }

    fn json(lines: &[&str], more_lines: &[&str]) -> Option<Format> {
        let is_http_reply = lines.first()?.starts_with("HTTP/");
        let may_be_data = |line: &str| {
            line.starts_with(['{', '[']) || (!is_http_reply && !is_command_or_comment(line))
        };
        let first_data = lines.iter().find(|line| may_be_data(line))?.trim_ascii();
        let is_array = begins_array(first_data);

        // JSON lines may be mixed with plain ones, as in the log of a container.
        let objects: Vec<&str> = lines.iter().filter_map(|line| complete_object_in(line)).collect();
        let do_most_lines_have_one = objects.len() * 2 > lines.len();
        let beginning_lines = lines.iter().filter(|line| json::begins_object(line)).count();
        let is_mixed_log = beginning_lines * 5 >= lines.len() && objects.len() > 1;

        if !is_array && (do_most_lines_have_one || is_mixed_log) {
            Some(Format::JsonLines { records: records_path(&objects, Documents::OnePerLine) })
        } else if is_array || json::begins_object(first_data) {
            Some(Format::Json { records: records_path(more_lines, Documents::AcrossLines) })
        } else {
            None
        }
    }

    fn list(lines: &[&str]) -> Option<Format> {
        const EXAMINED_VALUES: usize = 50;
        let [line] = lines else { return None };
        let makes_list = |separator: &char| {
            let values = || list_values(line, *separator).take(EXAMINED_VALUES);
            values().count() > 2 && values().all(table::is_number_or_time)
        };
        [';', '\t', ',', ' '].into_iter().find(makes_list).map(Format::List)
    }

    /// The names of a table's columns. Empty if this is no table, or if it has no header.
    pub fn header(&self) -> &[String] {
        if let Format::Table(table) = self { &table.names } else { &[] }
    }

    /// Whether a database or a data frame has printed this table. Then its header is certain, and
    /// its lines are no list.
    pub fn is_printed(&self) -> bool {
        matches!(self, Format::Table(table) if table.printed.is_some())
    }

    pub fn is_json(&self) -> bool {
        matches!(self, Format::Json { .. } | Format::JsonLines { .. })
    }

    /// Whether this is CSV with this separator.
    pub fn has_separator(&self, separator: u8) -> bool {
        matches!(self, Format::Table(table) if table.separator == Separator::Byte(separator))
    }
}

/// The values in the line of a `Format::List`.
pub fn list_values(line: &str, separator: char) -> impl Iterator<Item = &str> {
    line.split(separator).map(str::trim).filter(|value| !value.is_empty())
}

/// Whether a line is a client's prompt or remark, a query of mongosh, or a comment.
fn is_command_or_comment(line: &str) -> bool {
    let is_command = printed::is_remark(line) || line.contains("> db.") || line.starts_with("db.");
    is_command || ["//", "/*", "#"].iter().any(|start| line.starts_with(start))
}

/// Whether a line begins an array of JSON, unlike the `[INFO]` or `[10:00:00]` of a log.
fn begins_array(line: &str) -> bool {
    let Some(content) = line.strip_prefix('[') else { return false };
    let content = content.trim_ascii_start();
    let has_only_numbers = content.bytes().all(|byte| b"0123456789.,eE-+ ]".contains(&byte));
    has_only_numbers || content.starts_with(['{', '[', '(', '"', '\''])
}

/// The object with which a line ends. An indented line is part of a larger document.
fn complete_object_in(line: &str) -> Option<&str> {
    if !line.trim_ascii_end().ends_with('}') || line.starts_with(' ') || !line.contains(':') {
        return None;
    }
    let object = &line[json::object_start(line)?..];
    // In CSV, the quotation marks of an object are doubled.
    let is_cell_of_csv = object.starts_with("{\"\"");
    if is_cell_of_csv { None } else { Some(object) }
}
