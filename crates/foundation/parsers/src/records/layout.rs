//! Decides the format once for a whole input, and splits its lines into records.

use super::coverage;
use super::envelope::records_in;
use super::json::{self, Json, Members};
use super::locator::Locator;
use super::printed::{self, Printed};
use super::row::{Place, Row, Texts};
use super::table::{self, Splitter, Table};
use crate::cells::Separator;
use explainer::own_data::{Finding, Line};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Format {
    /// JSON with a document in each line, which may follow a log's prefix. `records` is the path of
    /// the records.
    JsonLines {
        records: String,
    },
    Json {
        records: String,
    },
    Table(Table),
    /// Numbers or times side by side, each of which is a record.
    List(char),
    /// Any other lines, including logfmt.
    Log,
}

impl Format {
    /// Recognises the format by the first lines that are not blank. `document` has more of them,
    /// because one record of indented JSON may have thousands of lines.
    pub fn of(lines: &[&str], document: &[&str]) -> Format {
        Printed::of(lines, document)
            .map(|printed| Format::Table(Table::printed(printed)))
            .or_else(|| Format::json(lines, document))
            .or_else(|| Format::list(lines))
            .or_else(|| Table::of(lines).map(Format::Table))
            .unwrap_or(Format::Log)
    }

    fn json(lines: &[&str], document: &[&str]) -> Option<Format> {
        let first = lines.iter().find(|line| !is_before_json(line, lines[0]))?.trim_ascii();
        let objects: Vec<&str> = lines
            .iter()
            .filter(|line| {
                line.trim_ascii_end().ends_with('}') && !line.starts_with(' ') && line.contains(':')
            })
            .filter_map(|line| Some(&line[json::object_start(line)?..]))
            // In CSV, the quotation marks of an object are doubled.
            .filter(|object| !object.starts_with("{\"\""))
            .collect();
        let is_array = first.strip_prefix('[').map(str::trim_ascii_start).is_some_and(|rest| {
            let numbers = rest.bytes().all(|byte| b"0123456789.,eE-+ ]".contains(&byte));
            rest.starts_with(['{', '[', '(', '"', '\'']) || numbers
        });
        let is_log = lines.iter().filter(|line| json::object_start(line) == Some(0)).count() * 5
            >= lines.len();
        if !is_array && (objects.len() * 2 > lines.len() || (is_log && objects.len() > 1)) {
            return Some(Format::JsonLines { records: records_in(&objects, true) });
        }
        let is_document = is_array || json::object_start(first) == Some(0);
        is_document.then(|| Format::Json { records: records_in(document, false) })
    }

    fn list(lines: &[&str]) -> Option<Format> {
        let [line] = lines else { return None };
        let is_list = |separator: &char| {
            let values =
                || line.split(*separator).map(str::trim).filter(|value| !value.is_empty()).take(50);
            values().count() > 2 && values().all(table::is_figure)
        };
        [';', '\t', ',', ' '].into_iter().find(is_list).map(Format::List)
    }

    /// The names of a table's columns. Empty: this is no table, or it has no header.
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

    pub fn has_separator(&self, separator: u8) -> bool {
        matches!(self, Format::Table(table) if table.separator == Separator::Byte(separator))
    }
}

/// Whether a line is a prompt or a comment, or belongs to the head of an HTTP reply that begins
/// with `first`.
fn is_before_json(line: &str, first: &str) -> bool {
    let is_command = printed::is_remark(line) || line.contains("> db.") || line.starts_with("db.");
    let is_comment = ["//", "/*", "#"].iter().any(|sign| line.starts_with(sign));
    !line.starts_with(['{', '[']) && (is_command || is_comment || first.starts_with("HTTP/"))
}

/// How an input is split into records.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Layout {
    pub format: Format,
    /// The field that holds a whole line of another log, as in the files of Docker and the exports
    /// of log services.
    pub message: Option<Place>,
}

/// What is done with each record. An error says what is wrong with the record.
pub type Take<'a> = dyn FnMut(&Row) -> Result<(), String> + 'a;

enum State {
    JsonLines(Json),
    Json(Json),
    Table { splitter: Box<Splitter>, has_header: bool },
    Printed(Box<Printed>),
    List(char),
    Log,
}

/// Splits lines into records, and marks them in the paste.
pub struct Records {
    parser: Parser,
    locator: Locator,
}

pub(super) struct Parser {
    state: State,
    message: Option<Place>,
    /// The parser for messages that are JSON.
    inner: Json,
    /// Whether a printed table has said that it lacks rows.
    is_partial: bool,
}

impl Records {
    /// `roles` are the fields that are read, each with its name in the reader's table. They are
    /// marked in the paste.
    pub fn new(layout: &Layout, roles: Vec<(&'static str, Place)>) -> Records {
        Records { parser: Parser::new(layout), locator: Locator::new(layout, roles) }
    }

    /// Calls `take` for each record that ends in this line. Returns the first error.
    pub fn line(&mut self, line: Line, take: &mut Take) -> Result<(), String> {
        let mut has_record = false;
        let result = self.parser.split(line.text, &mut |row| {
            has_record = true;
            take(&Row { line: Some(line), spans: &self.locator.mark_record(line, row), ..*row })
        });
        if !has_record {
            self.locator.mark_header(line);
        }
        result
    }

    /// Whether the lines so far end within a JSON document or a record.
    pub fn is_cut_off(&self) -> bool {
        match &self.parser.state {
            State::Json(json) => json.is_open(),
            State::Printed(printed) => printed.is_open(),
            _ => false,
        }
    }

    /// Says if the text is cut off, or lacks records.
    pub fn shortfall(&self) -> Option<Finding> {
        let words = match &self.parser.state {
            _ if self.is_cut_off() => "The text is cut off, so only its complete records are read.",
            State::Json(json) | State::JsonLines(json) => json.coverage.remark(),
            _ if self.parser.is_partial => coverage::PART,
            _ => "",
        };
        (!words.is_empty()).then(|| Finding::note(words))
    }
}

impl Parser {
    pub(super) fn new(layout: &Layout) -> Parser {
        let state = match &layout.format {
            Format::JsonLines { records } => State::JsonLines(Json::new(records)),
            Format::Json { records } => State::Json(Json::new(records)),
            Format::Table(Table { printed: Some(printed), .. }) => State::Printed(printed.clone()),
            Format::Table(table) => State::Table {
                splitter: Box::new(Splitter::new(table)),
                has_header: !table.names.is_empty(),
            },
            Format::List(separator) => State::List(*separator),
            Format::Log => State::Log,
        };
        Parser { state, message: layout.message.clone(), inner: Json::default(), is_partial: false }
    }

    pub(super) fn split(&mut self, line: &str, take: &mut Take) -> Result<(), String> {
        if line.trim_ascii().is_empty() {
            return Ok(());
        }
        let Parser { state, message, inner, is_partial } = self;
        let mut result = Ok(());
        let mut emit = |row: Row| {
            let taken = take_with_message(row, message.as_ref(), inner, take);
            if result.is_ok() {
                result = taken;
            }
        };
        match state {
            State::JsonLines(json) => {
                let Some(start) = json::object_start(line) else { return Ok(()) };
                let mut is_complete = false;
                json.reset();
                json.read(&line[start..], &mut |members| {
                    is_complete = true;
                    emit(Row { members: Some(members), text: &line[..start], ..Row::default() });
                });
                if !is_complete && start == 0 && !line.trim_ascii_end().ends_with('}') {
                    return Err("this JSON object is cut off".into());
                }
            }
            State::Json(json) => json
                .read(line, &mut |members| emit(Row { members: Some(members), ..Row::default() })),
            State::Table { splitter, has_header } => {
                let text = if *has_header { "" } else { line.trim_ascii() };
                if let Some(cells) = splitter.row(line)? {
                    emit(Row { cells: Some(cells), text, ..Row::default() });
                }
            }
            State::Printed(printed) => {
                *is_partial |= printed::is_partial(line);
                printed
                    .line(line, &mut |cells| emit(Row { cells: Some(cells), ..Row::default() }))?
            }
            State::List(separator) => {
                let mut cells = Texts::default();
                for value in line.split(*separator).map(str::trim).filter(|value| !value.is_empty())
                {
                    cells.clear();
                    cells.push(value);
                    emit(Row { cells: Some(&cells), ..Row::default() });
                }
            }
            State::Log if table::is_decoration(line.trim_ascii()) => {}
            State::Log => emit(Row { text: line.trim_ascii_end(), ..Row::default() }),
        }
        result
    }

    /// Calls `take` for a JSON record that the end of the examined lines has cut off.
    pub(super) fn cut_off(&mut self, take: &mut Take) {
        if let State::Json(json) = &mut self.state {
            json.finish(&mut |members| {
                drop(take(&Row { members: Some(members), ..Row::default() }))
            });
        }
    }
}

/// Calls `take` with a row whose text is its message.
fn take_with_message(
    row: Row,
    message: Option<&Place>,
    json: &mut Json,
    take: &mut Take,
) -> Result<(), String> {
    let Some(message) = message else { return take(&row) };
    let text = row.get(Some(message)).trim_ascii();
    if json::object_start(text) != Some(0) {
        return take(&Row { text, ..row });
    }
    let mut result = None;
    json.reset();
    json.read(text, &mut |inner: &Members| {
        result.get_or_insert_with(|| take(&Row { inner: Some(inner), text: "", ..row }));
    });
    result.unwrap_or_else(|| take(&row))
}
