//! Reads records in JSON: an object per line, or the elements of an array anywhere in a document.
//!
//! The text is read token by token, so a document need not fit into memory, and may be cut off or
//! written as Python or mongosh print it. Each record comes out flat, as its [`Members`].
//!
//! A *path* names a place in a document. `.name` enters a member, and `[]` the elements of an
//! array, so the records of `{"log": {"entries": […]}}` are at `.log.entries[]`. The path of the
//! records may also end with [`MEMBER`] or [`COLUMNS`].

use super::columns::transpose;
use super::coverage::Coverage;
use super::row::Texts;
use crate::json::{Dialect, Token, token, unescape_lossy};

/// In a path, the elements of an array: `.log.entries[].request.url`.
pub const ELEMENT: &str = "[]";
/// In a path, the members of an object that holds records by their ids: `.visits{}.user`.
pub const MEMBER: &str = "{}";
/// At the end of a path, the rows of an object that has an array for each column.
pub const COLUMNS: &str = "||";
/// Begins the name of a cell in a row that is an array without column names: `element 2`.
pub const UNNAMED_CELL: &str = "element ";

/// The maximum nesting depth that the parser tracks.
const MAX_DEPTH: usize = 64;
/// At most this many arrays of a document are examined for records.
const MOST_ARRAYS: usize = 32;
const MOST_LETTERS_OF_A_KEY: usize = 100;

/// Keys that only give the type of a value, in MongoDB, DynamoDB and Firestore: `{"$oid": "…"}`.
const TYPE_KEYS: [&str; 15] = [
    "$oid",
    "$date",
    "$uuid",
    "$numberInt",
    "$numberLong",
    "$numberDouble",
    "$numberDecimal",
    "S",
    "N",
    "BOOL",
    "stringValue",
    "integerValue",
    "doubleValue",
    "booleanValue",
    "timestampValue",
];
/// A sample of Prometheus: the time of the query as a number, and then the value as a string.
const PROMETHEUS_SAMPLE: &str = ".data.result[].value[]";
/// The path from a row to its cells: in an array, in BigQuery, in Athena, and in CloudWatch Logs
/// Insights.
const CELL_PATHS: [&str; 4] = [ELEMENT, ".f[].v", ".Data[].VarCharValue", "[].value"];
/// Athena's first row has the column names, and an empty object is NULL.
const ATHENA_ROWS: &str = ".ResultSet.Rows[]";
/// The lines between the documents of Elasticsearch's bulk requests have only such members.
const BULK_ACTIONS: [&str; 2] = ["index._", "create._"];
/// The path from a row of Logs Insights to the name that precedes each of its cells.
const CELL_NAME_PATH: &str = "[].field";
/// Where replies name the columns of rows that are arrays.
const COLUMN_NAME_PATHS: [&str; 5] =
    [".columns[]", ".columns[].text", ".columns[].name", ".meta[].name", ".fields[].name"];

/// The scalars of a record, each with its path from the record, such as `request.url`. All scalars
/// of an array have the path of this array.
#[derive(Default)]
pub struct Members {
    pub paths: Texts,
    pub values: Texts,
}

impl Members {
    /// Each path with its value.
    pub fn iter(&self) -> impl Iterator<Item = (&str, &str)> {
        self.paths.iter().zip(self.values.iter())
    }

    /// The values at one path.
    pub fn all<'a>(&'a self, wanted: &str) -> impl Iterator<Item = &'a str> {
        self.iter().filter(move |(path, _)| *path == wanted).map(|(_, value)| value)
    }

    fn clear(&mut self) {
        self.paths.clear();
        self.values.clear();
    }
}

/// An object or array whose end has not been read yet.
#[derive(Clone, Copy)]
struct Container {
    is_array: bool,
    /// The length of the path that leads to it.
    path_length: usize,
}

/// A streaming parser, which finds the records at one path.
#[derive(Default)]
pub struct Json {
    /// Empty if each document is a record.
    records_path: String,
    /// Whether the objects at `records_path` have an array for each column.
    is_columnar: bool,
    /// The open containers, the innermost last.
    stack: Vec<Container>,
    /// How many levels below `MAX_DEPTH` are open.
    untracked_depth: usize,
    /// The path of the current position.
    path: String,
    /// The current record so far.
    record: Members,
    /// The names for the cells of rows that are arrays.
    column_names: Texts,
    /// Whether a `+` joins the next string to the last one, as mongosh prints long texts.
    is_joining: bool,
    /// The paths of the first arrays that were seen.
    pub arrays: Vec<String>,
    pub coverage: Coverage,
}

impl Json {
    pub fn new(records_path: &str) -> Json {
        let columnar_object = records_path.strip_suffix(COLUMNS);
        Json {
            records_path: columnar_object.unwrap_or(records_path).into(),
            is_columnar: columnar_object.is_some(),
            ..Json::default()
        }
    }

    /// Forgets all unfinished objects and arrays, because another document begins.
    pub fn reset(&mut self) {
        self.stack.clear();
        self.untracked_depth = 0;
        self.path.clear();
        self.record.clear();
    }

    /// Whether a document has begun and not ended.
    pub fn is_open(&self) -> bool {
        !self.stack.is_empty()
    }

    /// Reads a line, and calls `on_record` for each record that ends in it.
    pub fn read(&mut self, line: &str, on_record: &mut dyn FnMut(&Members)) {
        let is_prompt = !self.is_open()
            && line.starts_with(|first: char| first.is_alphabetic() || ">(".contains(first));
        let is_comment_or_ellipsis =
            ["//", "... "].iter().any(|start| line.trim_ascii_start().starts_with(start));
        if is_prompt || is_comment_or_ellipsis {
            return;
        }

        let mut rest = line;
        while let Some((current, after)) = token(rest, Dialect::Relaxed) {
            rest = after;
            match current {
                Token::OpenObject | Token::OpenArray => self.open(current),
                Token::CloseObject | Token::CloseArray => self.close(on_record),
                Token::Colon | Token::Comma => {}
                // In a row, a null must keep the position of its cell. Elsewhere it is left out.
                Token::Bare("null" | "None") if self.is_at_cell() => self.add_scalar(""),
                Token::Bare("null" | "None" | "undefined") => {}
                // The time of the query is the same in all samples.
                Token::Bare(_) if self.path == PROMETHEUS_SAMPLE => {}
                Token::Bare("+") => self.is_joining = true,
                // As in `new ObjectId(…)`.
                Token::Bare("new") if rest.starts_with(' ') => {}
                Token::Text(text) | Token::UnclosedText(text) | Token::Bare(text) => {
                    self.read_key_or_scalar(text, rest, on_record);
                }
            }
        }
    }

    fn open(&mut self, bracket: Token) {
        if self.stack.len() == MAX_DEPTH {
            self.untracked_depth += 1;
            return;
        }

        let is_array = bracket == Token::OpenArray;
        self.stack.push(Container { is_array, path_length: self.path.len() });
        if is_array {
            self.path.push_str(ELEMENT);
            if self.arrays.len() < MOST_ARRAYS && !self.arrays.contains(&self.path) {
                self.arrays.push(self.path.clone());
            }
        }
    }

    fn close(&mut self, on_record: &mut dyn FnMut(&Members)) {
        if self.untracked_depth > 0 {
            self.untracked_depth -= 1;
            return;
        }
        let Some(container) = self.stack.pop() else { return };

        // The path has no key, so this cell was an empty object.
        let is_athena_null =
            !container.is_array && self.path.strip_prefix(ATHENA_ROWS) == Some(".Data[]");
        if is_athena_null {
            self.enter_member("VarCharValue");
            self.add_scalar("");
        }
        self.path.truncate(container.path_length);
        self.end_value(on_record);
    }

    /// Whether the current position is a cell of a row or of a column.
    fn is_at_cell(&self) -> bool {
        let path_in_record = self.path.strip_prefix(&self.records_path);
        path_in_record.is_some_and(|path| self.is_columnar || CELL_PATHS.contains(&path))
    }

    /// `rest` is the text after the token.
    fn read_key_or_scalar(&mut self, text: &str, rest: &str, on_record: &mut dyn FnMut(&Members)) {
        let Some(&container) = self.stack.last() else { return };
        let is_key = !container.is_array && rest.trim_ascii_start().starts_with(':');
        if is_key {
            self.path.truncate(container.path_length);
            self.enter_member(text);
        } else {
            self.add_scalar(text);
            self.end_value(on_record);
        }
    }

    /// Appends a key to the path.
    fn enter_member(&mut self, key: &str) {
        let is_id_of_record = self.records_path.strip_suffix(MEMBER) == Some(&self.path);
        if is_id_of_record {
            self.path.push_str(MEMBER);
            self.record.clear();
            self.record.paths.push("(id)");
            self.record.values.push(key);
            return;
        }

        // Directly in a record, `N` is the name of a field, and no type.
        let is_type = self.path != self.records_path && TYPE_KEYS.contains(&key);
        if !is_type {
            self.path.push('.');
            self.path.extend(key.chars().take(MOST_LETTERS_OF_A_KEY));
        }
    }

    /// Handles a number, a string or another simple value at the current path.
    fn add_scalar(&mut self, text: &str) {
        let is_joining = std::mem::take(&mut self.is_joining) && !self.record.paths.is_empty();
        let Some(path) = self.path.strip_prefix(&self.records_path) else {
            self.note_in_envelope(text);
            return;
        };

        let numbered_name;
        let name = if self.is_columnar {
            if !path.ends_with(ELEMENT) {
                return;
            }
            path.trim_end_matches(ELEMENT).trim_start_matches('.')
        } else if path == CELL_NAME_PATH {
            self.note_cell_name(text);
            return;
        } else if CELL_PATHS.contains(&path) {
            // A cell is named by its column, or else by its position.
            let index = self.record.paths.len();
            numbered_name = format!("{UNNAMED_CELL}{}", index + 1);
            self.column_names.get(index).unwrap_or(&numbered_name)
        } else if path.is_empty() {
            // The record is a scalar, which is named after its array.
            self.records_path.trim_end_matches(ELEMENT).trim_start_matches('.')
        } else {
            path.strip_suffix(ELEMENT).unwrap_or(path).trim_start_matches('.')
        };
        // Objects and arrays within an array of the record make no fields.
        if name.contains(ELEMENT) {
            return;
        }

        if is_joining {
            self.record.values.extend_last(&unescape_lossy(text));
            return;
        }
        self.record.paths.push(name);
        // Most strings have no escapes, and need no copy.
        if text.contains('\\') {
            self.record.values.push(&unescape_lossy(text));
        } else {
            self.record.values.push(text);
        }
    }

    /// Handles a scalar outside of the records.
    fn note_in_envelope(&mut self, text: &str) {
        self.coverage.note(&self.path, text, &self.records_path);
        if COLUMN_NAME_PATHS.iter().any(|ending| self.path.ends_with(ending)) {
            self.column_names.push(text);
        }
    }

    /// Each row of Logs Insights names its own columns.
    fn note_cell_name(&mut self, name: &str) {
        let begins_row = self.record.paths.is_empty();
        if begins_row {
            self.column_names.clear();
        }
        self.column_names.push(name);
    }

    /// Emits the record, if the value that has just ended is a record.
    fn end_value(&mut self, on_record: &mut dyn FnMut(&Members)) {
        if self.path != self.records_path {
            return;
        }
        let is_in_object = self.stack.last().is_some_and(|container| !container.is_array);
        let may_be_in_object = self.is_columnar || self.records_path.ends_with(MEMBER);
        if !is_in_object || may_be_in_object {
            self.finish(on_record);
        }
    }

    /// Calls `on_record` for the record that has been read so far, if there is one.
    pub fn finish(&mut self, on_record: &mut dyn FnMut(&Members)) {
        let is_athena_header = self.records_path == ATHENA_ROWS && self.column_names.is_empty();
        let is_data = |path: &str| !BULK_ACTIONS.iter().any(|action| path.starts_with(action));
        if is_athena_header {
            self.column_names = std::mem::take(&mut self.record.values);
        } else if self.is_columnar {
            transpose(&self.record, &mut |row| {
                self.coverage.records_read += 1;
                on_record(row);
            });
        } else if self.record.paths.iter().any(is_data) {
            self.coverage.records_read += 1;
            on_record(&self.record);
        }
        self.record.clear();
    }
}

/// The offset at which an object begins in a line. Its first key must be quoted, or in the next
/// line, because keys of a Redis Cluster have braces too, as in `user:{7}`.
pub fn object_start(line: &str) -> Option<usize> {
    if is_object_with_bare_keys(line) {
        return Some(0);
    }
    let mut braces = line.match_indices('{').map(|(offset, _)| offset);
    braces.find(|offset| {
        let content = line[offset + 1..].trim_ascii_start();
        content.is_empty() || content.starts_with(['"', '\''])
    })
}

pub fn begins_object(text: &str) -> bool {
    object_start(text) == Some(0)
}

/// Whether a whole line is an object as JavaScript writes it: `{ key: 1 }`.
fn is_object_with_bare_keys(line: &str) -> bool {
    let first_token = line.strip_prefix('{').and_then(|content| token(content, Dialect::Relaxed));
    let Some((Token::Bare(_), after_key)) = first_token else { return false };
    after_key.starts_with(':') && line.trim_end_matches([',', ' ']).ends_with('}')
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::records::envelope::{Documents, records_path};

    /// The values at a path in each record. Several values in one record are joined with `+`.
    fn values_at(text: &str, path: &str) -> Vec<String> {
        let lines: Vec<&str> = text.lines().collect();
        let mut json = Json::new(&records_path(&lines, Documents::AcrossLines));
        let mut per_record = Vec::new();
        for line in lines {
            json.read(line, &mut |record| {
                let values: Vec<&str> = record.all(path).collect();
                per_record.push(values.join("+"));
            });
        }
        per_record
    }

    #[test]
    fn a_document_may_be_a_record() {
        assert_eq!(values_at(r#"{"op":"get","key":"a\"\u00e9"}"#, "key"), ["a\"é"]);

        let nested = r#"{"request":{"key":"a"},"op":"set","tags":[{"x":1}]}"#;
        assert_eq!(values_at(nested, "request.key"), ["a"]);

        let with_arrays = "{'keys': ['a', 'b']}\n{'keys': ['c']}";
        assert_eq!(values_at(with_arrays, "keys"), ["a+b", "c"]);
    }

    #[test]
    fn the_elements_of_an_array_may_be_records() {
        assert_eq!(values_at(r#"[{"key":"a"},{"key":"b"}]"#, "key"), ["a", "b"]);
        assert_eq!(values_at(r#"{"delays": [1, 2]}"#, "delays"), ["1", "2"]);

        let in_envelope = "{\"took\": 3, \"requests\": [\n {\n  \"key\": 7\n },\n {\"key\": 8}]}";
        assert_eq!(values_at(in_envelope, "key"), ["7", "8"]);

        let rows = r#"{"values": [[1773482400, "a"], [1773482401, "b"]]}"#;
        assert_eq!(values_at(rows, "element 2"), ["a", "b"]);
    }

    #[test]
    fn unbalanced_braces_make_no_record() {
        assert!(values_at("}}{\"key\"", "key").is_empty());
    }
}
