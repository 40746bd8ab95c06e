//! Parses line-based histories: Jepsen's `history.txt`, tables with a header, and `key=value`
//! lines, also inside logs.

use super::fields::{Name, function, name, phase};
use super::form::{Form, parse};

/// What a line of text contains.
pub enum Line {
    Record(Form),
    /// A line that is not part of the history, such as a log message.
    Aside,
    /// A table's header, a line between its rows, or a comment.
    Layout,
    /// `...` or the like, where records were left out.
    Cut,
    Unknown,
}

/// The names of a table's columns.
#[derive(Default)]
pub struct Columns {
    names: Vec<String>,
    separator: char,
}

fn keyword(text: &str) -> Form {
    Form::Keyword(text.trim_start_matches(':').to_string())
}

/// The map that Jepsen would have written for this event.
fn record(process: &str, kind: &str, function: &str, value: &str) -> Form {
    let value = if value.trim().is_empty() { Form::Nil } else { parse(value).unwrap_or(Form::Nil) };
    let process = parse(process.trim_end_matches([':', ','])).unwrap_or(Form::Nil);
    let fields =
        [("process", process), ("type", keyword(kind)), ("f", keyword(function)), ("value", value)];
    Form::Map(fields.into_iter().map(|(key, value)| (keyword(key), value)).collect())
}

/// Reads an event such as `0 :invoke :write 3` or `0 invoke write 3`, with any words before it.
fn event(text: &str) -> Option<Form> {
    // Look for the phase, such as `:invoke`. The word before it is the process.
    let mut before = "";
    let mut rest = text.trim_start();
    while !rest.is_empty() {
        let (word, after) = rest.split_once(char::is_whitespace).unwrap_or((rest, ""));
        let after = after.trim_start();
        let (next, value) = after.split_once(char::is_whitespace).unwrap_or((after, ""));
        let is_phase = match word.strip_prefix(':') {
            Some(word) => matches!(word, "invoke" | "ok" | "fail" | "info"),
            None => phase(word).is_some() && function(next).is_some(),
        };
        if is_phase && !before.is_empty() {
            return Some(record(before, word, next, value));
        }
        before = word;
        rest = after;
    }
    None
}

/// The cells of a row. A separator inside quotes or square brackets does not end a cell.
fn cells(text: &str, separator: char) -> Vec<&str> {
    let text = if separator == '|' { text.trim().trim_matches('|') } else { text };
    let mut is_quoted = false;
    let mut depth = 0i32;
    let ends_cell = |c: char| {
        match c {
            '"' => is_quoted = !is_quoted,
            '[' => depth += 1,
            ']' => depth -= 1,
            _ => {}
        }
        c == separator && !is_quoted && depth <= 0
    };
    text.split(ends_cell).map(str::trim).collect()
}

impl Columns {
    /// Treats a line as the table's header if it names enough columns.
    fn header(&mut self, text: &str) -> bool {
        let found = ['\t', ',', ';', '|'].into_iter().find(|separator| {
            let cells = cells(text, *separator);
            let known = |wanted: &[Name]| {
                cells.iter().any(|cell| wanted.contains(&name(cell.trim_matches('"'))))
            };
            cells.len() > 2
                && known(&[Name::Function, Name::Operation, Name::Method, Name::Type])
                && known(&[Name::Start, Name::Process, Name::Client, Name::Thread])
        });
        let Some(separator) = found else { return false };
        let names = cells(text, separator)
            .into_iter()
            .map(|cell| cell.trim_matches('"').to_string())
            .collect();
        *self = Columns { names, separator };
        true
    }

    fn row(&self, text: &str) -> Option<Form> {
        let cells = cells(text, self.separator);
        if self.names.is_empty() || cells.len() < 2 || cells.len() > self.names.len() {
            return None;
        }
        let full = self.names.iter().zip(cells).filter(|(_, cell)| !cell.is_empty());
        // A cell that contains a space, such as a date, is read as a string.
        let value = |cell: &str| match parse(cell) {
            Ok(form) if !cell.contains(' ') || cell.starts_with(['[', '"']) => form,
            _ => Form::Text(cell.to_string()),
        };
        Some(Form::Map(full.map(|(name, cell)| (Form::Text(name.clone()), value(cell))).collect()))
    }
}

/// Reads a line such as `client=1 op=write value=3 start=0 end=5`.
fn pairs(text: &str) -> Option<Form> {
    let pair = |word: &str| {
        let (key, value) = word.split_once('=')?;
        Some((Form::Text(key.to_string()), parse(value).ok()?))
    };
    let pairs: Vec<(Form, Form)> = text.split([' ', '\t', ',']).filter_map(pair).collect();
    (pairs.len() > 2).then_some(Form::Map(pairs))
}

/// Finds out what a line contains. `columns` describes the table that the line may belong to.
pub fn read(text: &str, columns: &mut Columns) -> Line {
    let text = text.trim();
    if let Some(event) = columns.row(text) {
        return if text.chars().all(|c| "|-: +".contains(c)) {
            Line::Layout
        } else {
            Line::Record(event)
        };
    }
    if let Some(event) = event(text) {
        return Line::Record(event);
    }
    // A record may follow a log prefix, as in `INFO jepsen.util - {…}`.
    let inner = text.find('{').and_then(|at| parse(text.get(at..)?).ok());
    if let Some(form @ Form::Map(_)) = inner.or_else(|| pairs(text)) {
        return Line::Record(form);
    }
    if columns.header(text) || text.starts_with("//") {
        return Line::Layout;
    }

    if is_log_message(text) || is_prose(text) {
        Line::Aside
    } else if marks_omission(text) {
        Line::Cut
    } else {
        Line::Unknown
    }
}

fn is_log_message(text: &str) -> bool {
    const LEVELS: [&str; 5] = ["INFO", "WARN", "WARNING", "ERROR", "DEBUG"];
    text.split_whitespace().take(5).any(|word| LEVELS.contains(&word.trim_matches(['[', ']', ':'])))
}

/// Such as the text of an email around the history.
fn is_prose(text: &str) -> bool {
    let has_data = text.contains(|c: char| c.is_ascii_digit() || "{}[]=|<>…".contains(c));
    text.contains(' ') && !has_data && !text.contains("...")
}

/// Such as `[...]` or `<snip>`.
fn marks_omission(text: &str) -> bool {
    let text = text.trim_matches(|c: char| c.is_whitespace() || "()[]<>*-".contains(c));
    let has_dots = ["...", "…"].iter().any(|dots| text.starts_with(dots) || text.ends_with(dots));
    has_dots || text.eq_ignore_ascii_case("snip") || text.eq_ignore_ascii_case("snipped")
}
