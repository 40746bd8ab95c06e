//! Reads records in JSON: an object per line, or the elements of an array anywhere in a document.
//! The text is read token by token, so a document need not fit into memory, and may be cut off or
//! written as Python or mongosh print it.

use super::columns::transpose;
use super::coverage::Coverage;
use super::row::Texts;
use crate::json::{Dialect, Token, token, unescape_lossy};

/// The maximum nesting depth that the parser tracks.
const MAX_DEPTH: usize = 64;
/// At most this many arrays of a document are examined for records.
const MOST_ARRAYS: usize = 32;
/// Marks the elements of an array in a path: `log.entries[].request.url`.
pub const ELEMENT: &str = "[]";
/// Keys that only give the type of a value, in MongoDB, DynamoDB and Firestore: `{"$oid": "…"}`.
const TYPES: [&str; 15] = [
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
/// Marks the members of an object that holds records by their ids: `visits{}.user`.
pub const MEMBER: &str = "{}";
/// Marks an object that has an array for each column.
pub const COLUMNS: &str = "||";
/// A sample of Prometheus: the time of the query as a number, and then the value as a string.
const INSTANT_SAMPLE: &str = ".data.result[].value[]";
/// The path from a row to its cells: in an array, in BigQuery, in Athena, and in CloudWatch Logs
/// Insights.
const CELLS: [&str; 4] = [ELEMENT, ".f[].v", ".Data[].VarCharValue", "[].value"];
/// Athena's first row has the names, and an empty object is NULL.
const ATHENA_ROWS: &str = ".ResultSet.Rows[]";
/// The lines between the documents of Elasticsearch's bulk requests have only such members.
const BULK_ACTIONS: [&str; 2] = ["index._", "create._"];
/// Logs Insights names each cell.
const CELL_NAME: &str = "[].field";
/// Where replies name the columns of rows that are arrays.
const COLUMN_NAMES: [&str; 5] =
    [".columns[]", ".columns[].text", ".columns[].name", ".meta[].name", ".fields[].name"];

/// The scalars of a record, each with its path from the record. All scalars of an array have the
/// path of this array.
#[derive(Default)]
pub struct Members {
    pub paths: Texts,
    pub values: Texts,
}

impl Members {
    pub fn all<'a>(&'a self, path: &str) -> impl Iterator<Item = &'a str> {
        self.paths
            .iter()
            .zip(self.values.iter())
            .filter(move |member| member.0 == path)
            .map(|member| member.1)
    }

    fn clear(&mut self) {
        self.paths.clear();
        self.values.clear();
    }
}

/// An object or array whose end has not been read yet.
struct Open {
    is_array: bool,
    /// The length of its path.
    path_length: usize,
}

#[derive(Default)]
pub struct Json {
    /// The path of the records. Empty: each document is a record.
    records: String,
    open: Vec<Open>,
    /// How many levels below `MAX_DEPTH` are open.
    too_deep: usize,
    path: String,
    members: Members,
    /// The paths of the first arrays that were seen.
    pub arrays: Vec<String>,
    columns: Texts,
    /// Whether a `+` joins the next string to the last one, as mongosh prints long texts.
    is_joining: bool,
    /// Whether the objects at `records` have an array for each column.
    is_columnar: bool,
    pub coverage: Coverage,
}

impl Json {
    pub fn new(records: &str) -> Json {
        let object = records.strip_suffix(COLUMNS);
        Json {
            records: object.unwrap_or(records).into(),
            is_columnar: object.is_some(),
            ..Json::default()
        }
    }

    /// Forgets all unfinished objects and arrays, because another document begins.
    pub fn reset(&mut self) {
        self.open.clear();
        self.too_deep = 0;
        self.path.clear();
        self.members.clear();
    }

    pub fn is_open(&self) -> bool {
        !self.open.is_empty()
    }

    /// Reads a line, and calls `take` for each record that ends in it.
    pub fn read(&mut self, line: &str, take: &mut dyn FnMut(&Members)) {
        let is_prompt = self.open.is_empty()
            && line.starts_with(|c: char| c.is_alphabetic() || ">(".contains(c));
        if is_prompt
            || ["//", "... "].iter().any(|start| line.trim_ascii_start().starts_with(start))
        {
            return;
        }
        let mut rest = line;
        while let Some((found, after)) = token(rest, Dialect::Relaxed) {
            rest = after;
            match found {
                Token::OpenObject | Token::OpenArray if self.open.len() == MAX_DEPTH => {
                    self.too_deep += 1
                }
                Token::CloseObject | Token::CloseArray if self.too_deep > 0 => self.too_deep -= 1,
                Token::OpenObject => {
                    self.open.push(Open { is_array: false, path_length: self.path.len() })
                }
                Token::OpenArray => {
                    self.open.push(Open { is_array: true, path_length: self.path.len() });
                    self.path.push_str(ELEMENT);
                    if self.arrays.len() < MOST_ARRAYS && !self.arrays.contains(&self.path) {
                        self.arrays.push(self.path.clone());
                    }
                }
                Token::CloseObject | Token::CloseArray => {
                    let Some(open) = self.open.pop() else { continue };
                    if !open.is_array && self.path.strip_prefix(ATHENA_ROWS) == Some(".Data[]") {
                        self.enter("VarCharValue");
                        self.add_scalar("");
                    }
                    self.path.truncate(open.path_length);
                    self.end_value(take);
                }
                Token::Bare("null" | "None")
                    if self
                        .path
                        .strip_prefix(&self.records)
                        .is_some_and(|it| self.is_columnar || CELLS.contains(&it)) =>
                {
                    self.add_scalar("")
                }
                Token::Bare(_) if self.path == INSTANT_SAMPLE => {}
                Token::Bare("+") => self.is_joining = true,
                Token::Bare("new") if rest.starts_with(' ') => {}
                Token::Colon | Token::Comma | Token::Bare("null" | "None" | "undefined") => {}
                Token::Text(text) | Token::UnclosedText(text) | Token::Bare(text) => match self
                    .open
                    .last()
                {
                    None => {}
                    Some(open) if !open.is_array && rest.trim_ascii_start().starts_with(':') => {
                        self.path.truncate(open.path_length);
                        self.enter(text);
                    }
                    Some(_) => {
                        self.add_scalar(text);
                        self.end_value(take);
                    }
                },
            }
        }
    }

    fn enter(&mut self, key: &str) {
        if self.records.strip_suffix(MEMBER) == Some(&self.path) {
            self.path.push_str(MEMBER);
            self.members.clear();
            self.members.paths.push("(id)");
            self.members.values.push(key);
        } else if self.path == self.records || !TYPES.contains(&key) {
            self.path.push('.');
            self.path.extend(key.chars().take(100));
        }
    }

    fn add_scalar(&mut self, text: &str) {
        let is_joining = std::mem::take(&mut self.is_joining) && !self.members.paths.is_empty();
        let Some(path) = self.path.strip_prefix(&self.records) else {
            self.coverage.note(&self.path, text, &self.records);
            if COLUMN_NAMES.iter().any(|end| self.path.ends_with(end)) {
                self.columns.push(text);
            }
            return;
        };
        let position;
        let path = match path {
            _ if self.is_columnar && !path.ends_with(ELEMENT) => return,
            _ if self.is_columnar => path.trim_end_matches(ELEMENT).trim_start_matches('.'),
            CELL_NAME => {
                if self.members.paths.is_empty() {
                    self.columns.clear();
                }
                return self.columns.push(text);
            }
            // A cell is named by its column, or else by its position.
            _ if CELLS.contains(&path) => {
                position = format!("element {}", self.members.paths.len() + 1);
                self.columns.get(self.members.paths.len()).unwrap_or(&position)
            }
            // The record is a scalar, which is named after its array.
            "" => self.records.trim_end_matches(ELEMENT).trim_start_matches('.'),
            _ => path.strip_suffix(ELEMENT).unwrap_or(path).trim_start_matches('.'),
        };
        if path.contains(ELEMENT) {
            return;
        }
        if is_joining {
            self.members.values.extend_last(&unescape_lossy(text));
        } else {
            self.members.paths.push(path);
            match text.contains('\\') {
                true => self.members.values.push(&unescape_lossy(text)),
                false => self.members.values.push(text),
            }
        }
    }

    fn end_value(&mut self, take: &mut dyn FnMut(&Members)) {
        if self.path == self.records
            && self.open.last().is_none_or(|open| {
                self.is_columnar || open.is_array || self.records.ends_with(MEMBER)
            })
        {
            self.finish(take);
        }
    }

    /// Calls `take` for the record that has been read so far, if there is one.
    pub fn finish(&mut self, take: &mut dyn FnMut(&Members)) {
        let is_action = |path: &str| BULK_ACTIONS.iter().any(|start| path.starts_with(start));
        if self.records == ATHENA_ROWS && self.columns.is_empty() {
            self.columns = std::mem::take(&mut self.members.values);
        } else if self.is_columnar {
            transpose(&self.members, &mut |row| {
                self.coverage.read += 1;
                take(row);
            });
        } else if self.members.paths.iter().any(|path| !is_action(path)) {
            self.coverage.read += 1;
            take(&self.members);
        }
        self.members.clear();
    }
}

/// Where an object begins in a line. Keys of a Redis Cluster have braces too, as in `user:{7}`, but
/// no quotation marks.
pub fn object_start(line: &str) -> Option<usize> {
    let is_object = |rest: &str| {
        rest.trim_ascii_start().bytes().next().is_none_or(|byte| b"\"'".contains(&byte))
    };
    let first_key = line.strip_prefix('{').and_then(|rest| token(rest, Dialect::Relaxed));
    if matches!(first_key, Some((Token::Bare(_), rest)) if rest.starts_with(':') && line.trim_end_matches([',', ' ']).ends_with('}'))
    {
        return Some(0);
    }
    line.match_indices('{').map(|found| found.0).find(|at| is_object(&line[at + 1..]))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::records::envelope::records_in;

    /// The values of one member in each record.
    fn read(text: &str, path: &str) -> Vec<String> {
        let lines: Vec<&str> = text.lines().collect();
        let mut json = Json::new(&records_in(&lines, false));
        let mut out = Vec::new();
        for line in lines {
            json.read(line, &mut |members| {
                out.push(members.all(path).collect::<Vec<_>>().join("+"))
            });
        }
        out
    }

    #[test]
    fn records_are_found_wherever_they_are() {
        assert_eq!(read(r#"{"op":"get","key":"a\"\u00e9"}"#, "key"), ["a\"é"]);
        assert_eq!(
            read(r#"{"request":{"key":"a"},"op":"set","tags":[{"x":1}]}"#, "request.key"),
            ["a"]
        );
        assert_eq!(read(r#"[{"key":"a"},{"key":"b"}]"#, "key"), ["a", "b"]);
        assert_eq!(
            read("{\"took\": 3, \"requests\": [\n {\n  \"key\": 7\n },\n {\"key\": 8}]}", "key"),
            ["7", "8"]
        );
        assert_eq!(read("{'keys': ['a', 'b']}\n{'keys': ['c']}", "keys"), ["a+b", "c"]);
        assert_eq!(read(r#"{"delays": [1, 2]}"#, "delays"), ["1", "2"]);
        assert_eq!(
            read(r#"{"values": [[1773482400, "a"], [1773482401, "b"]]}"#, "element 2"),
            ["a", "b"]
        );
        assert_eq!(read("}}{\"key\"", "key"), [""; 0]);
    }
}
