//! Splits the lines of an input into records, once its [`Layout`] is known.
//!
//! It gets one line at a time, and passes each record to a callback as a [`Row`]. A line may end
//! any number of records: none within an indented JSON object, or thousands in a compact array.

use super::coverage::PARTIAL_RESULT;
use super::json::{self, Json};
use super::layout::{Format, Layout, list_values};
use super::locator::Locator;
use super::printed::{self, Printed};
use super::row::{Place, Row, Texts};
use super::table::{self, Splitter, Table};
use explainer::own_data::{Finding, Line};

/// What is done with each record. An error says what is wrong with the record.
pub type OnRecord<'a> = dyn FnMut(&Row) -> Result<(), String> + 'a;

/// Splits lines into records, and marks their values in the paste.
pub struct Records {
    parser: Parser,
    locator: Locator,
}

impl Records {
    /// `roles` are the fields that are read, each with its name in `Import::fields`. Only these are
    /// marked in the paste.
    pub fn new(layout: &Layout, roles: Vec<(&'static str, Place)>) -> Records {
        Records { parser: Parser::new(layout), locator: Locator::new(layout, roles) }
    }

    /// Calls `on_record` for each record that ends in this line. Returns the first error.
    pub fn line(&mut self, line: Line, on_record: &mut OnRecord) -> Result<(), String> {
        let mut has_record = false;
        let result = self.parser.split(line.text, &mut |row| {
            has_record = true;
            let spans = self.locator.mark_record(line, row);
            on_record(&Row { line: Some(line), spans: &spans, ..*row })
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

    /// A note for the user if the text is cut off, or says itself that it lacks records.
    pub fn shortfall(&self) -> Option<Finding> {
        if self.is_cut_off() {
            let note = "The text is cut off, so only its complete records are read.";
            return Some(Finding::note(note));
        }
        let warning = match &self.parser.state {
            State::Json(json) | State::JsonLines(json) => json.coverage.warning(),
            _ => self.parser.is_partial.then_some(PARTIAL_RESULT),
        };
        warning.map(Finding::note)
    }
}

/// What has to be remembered between two lines, for each format.
enum State {
    JsonLines(Json),
    Json(Json),
    Table { splitter: Box<Splitter>, has_header: bool },
    Printed(Box<Printed>),
    List(char),
    Log,
}

/// Splits lines into records, without marking anything.
pub(super) struct Parser {
    state: State,
    /// See `Layout::message`.
    message: Option<Place>,
    /// The parser for messages that are JSON themselves.
    message_parser: Json,
    /// Whether a printed table has said that it lacks rows.
    is_partial: bool,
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
        let message = layout.message.clone();
        Parser { state, message, message_parser: Json::default(), is_partial: false }
    }

    /// Calls `on_record` for each record that ends in this line. Returns what is wrong with the
    /// line, or else the first error of `on_record`.
    pub(super) fn split(&mut self, line: &str, on_record: &mut OnRecord) -> Result<(), String> {
        if line.trim_ascii().is_empty() {
            return Ok(());
        }

        let mut result = Ok(());
        let mut emit = |row: Row| {
            let outcome = match &self.message {
                Some(message) => {
                    emit_with_message(row, message, &mut self.message_parser, on_record)
                }
                None => on_record(&row),
            };
            if result.is_ok() {
                result = outcome;
            }
        };

        match &mut self.state {
            State::JsonLines(json) => split_json_line(json, line, &mut emit)?,
            State::Json(json) => json.read(line, &mut |members| emit(Row::of_members(members))),
            State::Table { splitter, has_header } => {
                // Without a header, a row may be a line of a log, so its text is examined, too.
                let text = if *has_header { "" } else { line.trim_ascii() };
                if let Some(cells) = splitter.row(line)? {
                    emit(Row { text, ..Row::of_cells(cells) });
                }
            }
            State::Printed(printed) => {
                self.is_partial |= printed::is_partial(line);
                printed.line(line, &mut |cells| emit(Row::of_cells(cells)))?;
            }
            State::List(separator) => {
                let mut cells = Texts::default();
                for value in list_values(line, *separator) {
                    cells.clear();
                    cells.push(value);
                    emit(Row::of_cells(&cells));
                }
            }
            State::Log if table::is_decoration(line.trim_ascii()) => {}
            State::Log => emit(Row { text: line.trim_ascii_end(), ..Row::default() }),
        }
        result
    }

    /// Calls `on_record` for a JSON record that the end of the examined lines has cut off.
    pub(super) fn flush(&mut self, on_record: &mut dyn FnMut(&Row)) {
        if let State::Json(json) = &mut self.state {
            json.finish(&mut |members| on_record(&Row::of_members(members)));
        }
    }
}

/// Reads a line that has a whole document. A log's prefix before it becomes the record's text.
fn split_json_line(json: &mut Json, line: &str, emit: &mut dyn FnMut(Row)) -> Result<(), String> {
    let Some(start) = json::object_start(line) else { return Ok(()) };
    let (prefix, document) = line.split_at(start);

    let mut has_record = false;
    json.reset();
    json.read(document, &mut |members| {
        has_record = true;
        emit(Row { text: prefix, ..Row::of_members(members) });
    });

    if !has_record && prefix.is_empty() && !line.trim_ascii_end().ends_with('}') {
        return Err("this JSON object is cut off".into());
    }
    Ok(())
}

/// Emits a record whose field `message` holds a line of another log. That line becomes the record's
/// text, or its inner members if it is JSON.
fn emit_with_message(
    row: Row,
    message: &Place,
    json: &mut Json,
    on_record: &mut OnRecord,
) -> Result<(), String> {
    let text = row.get(Some(message)).trim_ascii();
    if !json::begins_object(text) {
        return on_record(&Row { text, ..row });
    }

    // Only the first object of the message counts.
    let mut result = None;
    json.reset();
    json.read(text, &mut |inner| {
        if result.is_none() {
            result = Some(on_record(&Row { inner: Some(inner), text: "", ..row }));
        }
    });
    result.unwrap_or_else(|| on_record(&row))
}
