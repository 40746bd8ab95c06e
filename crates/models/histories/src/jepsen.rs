//! Reads histories of registers that test tools recorded: those of Jepsen and Knossos (EDN: a
//! vector of maps or one map per line; `history.txt`), JSON, tables with a header, and lines of
//! logs. A record is either one event (`process`, `type`, `f`, `value`, `time`) or one whole
//! operation (`client`, `op`, `key`, `value`, `start`, `end`), and a tool may use other names for
//! these fields.
//!
//! Events are in the order in which they happened, as in Jepsen. Their times (nanoseconds) are only
//! shown. Times of whole operations are in microseconds or, if any of them has a decimal point, in
//! seconds.
//!
//! ```text
//! {:process 0, :type :invoke, :f :write, :value 3}
//! {"client": 1, "op": "read", "value": 3, "start": 103, "end": 104}
//! 0 :ok :write 3
//! ```
//!
//! This file cuts the byte stream into records and lines. `form` and `rows` parse those, and
//! `record` builds the history. A bad record is reported, and reading goes on after it.

use super::history::History;
use form::{Form, parse};
use record::Recorder;
use rows::{Columns, Line};

mod fields;
mod form;
mod record;
mod rows;
#[cfg(test)]
mod tests;
pub mod time;

pub const MOST_OPS: usize = 200_000;
pub const MOST_BYTES: u64 = 64 << 20;
/// A record may have at most this many bytes.
const MAX_RECORD_BYTES: usize = 16 << 10;
/// The maximum number of malformed records that are reported individually.
const MOST_BAD_SHOWN: usize = 20;
/// How often the parser may recover from an unterminated record by parsing its lines again.
const MOST_REREADS: u32 = 200;
/// The keys under which a JSON object may have its list of records.
const LISTS: [&str; 7] = ["history", "ops", "operations", "events", "records", "log", "data"];

/// A history, and what was wrong with its input.
#[derive(Clone, Debug, Default)]
pub struct Read {
    pub history: History,
    /// For each record that was used: the ID of its operation, and its lines.
    pub lines: Vec<(u32, std::ops::RangeInclusive<u32>)>,
    /// If the input is not a register history, a description of what it appears to be.
    pub instead: Option<String>,
    /// Bad records: the line, counted from 1, and what was expected there. At most 20.
    pub bad: Vec<(u64, String)>,
    /// How many bad records there are beyond those in `bad`.
    pub more: u64,
    /// The number of irrelevant records and lines, such as log messages or events of the nemesis
    /// (Jepsen's fault injector).
    pub ignored: u64,
    /// The number of unreadable records and gaps in the input. Each may hide a write.
    pub lost: u64,
    /// How many operations have a completion but no invocation.
    pub headless: u64,
    /// How many successful reads have no recorded return value.
    pub unread: u64,
    /// The index of the first event, if it shows that earlier events are missing.
    pub first_index: Option<i64>,
    /// How many indexes are missing between the first event and the last.
    pub missing: u64,
    /// Whether the times of operations are in microseconds. Otherwise they only give the order of
    /// operations.
    pub timed: bool,
}

/// The tokeniser's state, such as inside a record or inside a comment.
#[derive(Clone, Copy, PartialEq)]
enum State {
    /// Between two records or lines.
    Between,
    /// In a comment, or after a record that is too long. Everything up to the end of the line is
    /// skipped.
    Skip,
    /// After `#`, which begins a tag or a comment.
    Hash,
    /// In a tag such as `#jepsen.history.Op`, before its map.
    Tag,
    /// In a line of text that is not a map.
    Line,
    /// In a map.
    Record,
    /// Inside a string literal in a record.
    Quoted,
    /// After a backslash in a string literal.
    Escaped,
    /// After a backslash in a record, which starts a Clojure character literal.
    Char,
    /// In a comment inside a record.
    Comment,
}

/// A streaming parser that accepts a history in chunks of any size.
pub struct Reader {
    state: State,
    /// The bytes of the current record or line.
    buffer: Vec<u8>,
    /// How many brackets are open in the current record.
    depth: u32,
    line: u64,
    /// The line on which the current record or line of text begins.
    first_line: u64,
    bytes: u64,
    /// Whether the end of the history was found, so that nothing more is read.
    is_done: bool,
    rereads: u32,
    /// Whether `#_` came before the next record. If so, that record is ignored, as in Clojure.
    discard: bool,
    /// Whether the records are in a list inside a JSON object. If so, nothing after the end of the
    /// list is read.
    listed: bool,
    columns: Columns,
    recorder: Recorder,
}

impl Default for Reader {
    fn default() -> Reader {
        Reader {
            state: State::Between,
            buffer: Vec::new(),
            depth: 0,
            line: 1,
            first_line: 1,
            bytes: 0,
            is_done: false,
            rereads: 0,
            discard: false,
            listed: false,
            columns: Columns::default(),
            recorder: Recorder::default(),
        }
    }
}

/// Parses a complete history from one string.
pub fn read(text: &str) -> Read {
    let mut reader = Reader::default();
    reader.push(text.as_bytes());
    reader.finish()
}

impl Reader {
    pub fn push(&mut self, bytes: &[u8]) {
        if self.is_done {
            return;
        }
        let room = MOST_BYTES.saturating_sub(self.bytes).min(bytes.len() as u64) as usize;
        self.bytes += room as u64;
        self.feed(bytes.get(..room).unwrap_or_default());
        if room < bytes.len() && !self.is_done {
            self.buffer.clear();
            self.state = State::Between;
            self.cut_off(
                self.line,
                format!("{} MB were read; the rest was left out", MOST_BYTES >> 20),
            );
        }
    }

    fn feed(&mut self, bytes: &[u8]) {
        for byte in bytes {
            if self.is_done {
                return;
            }
            self.read_byte(*byte);
            if *byte == b'\n' {
                self.line += 1;
            }
            if self.buffer.len() > MAX_RECORD_BYTES {
                self.unended("a record of at most 16 KB was expected");
            }
        }
    }

    fn read_byte(&mut self, byte: u8) {
        match (self.state, byte) {
            (State::Skip, b'\n' | b'\r') => self.state = State::Between,
            (State::Skip, _) => {}
            (State::Line, b'\n' | b'\r') => {
                self.state = State::Between;
                self.text_line();
            }
            (State::Between, b']') if self.listed => self.is_done = true,
            // Brackets and commas between records are skipped, and so is a byte order mark (ef bb
            // bf), which may begin the text.
            (State::Between, b',' | b'[' | b'(' | b']' | b')' | b'}' | 0xef | 0xbb | 0xbf) => {}
            (State::Between, _) if byte.is_ascii_whitespace() => {}
            (State::Between, b';') => self.state = State::Skip,
            (State::Between, b'#') => self.state = State::Hash,
            (State::Hash, b'\n') => self.state = State::Between,
            (State::Hash, b' ') => self.state = State::Skip,
            (State::Hash, _) => {
                self.state = State::Tag;
                self.read_byte(byte);
            }
            (State::Tag, b'_') if self.buffer.is_empty() => self.discard = true,
            (State::Tag, _) if byte.is_ascii_whitespace() => self.state = State::Between,
            (State::Between | State::Tag, b'{') => {
                self.state = State::Record;
                self.first_line = self.line;
                self.depth = 1;
                self.buffer.clear();
                self.buffer.push(byte);
            }
            (State::Tag, _) => {}
            (State::Between, _) => {
                self.state = State::Line;
                self.first_line = self.line;
                self.buffer.clear();
                self.buffer.push(byte);
            }
            (State::Record, _) => self.read_record_byte(byte),
            (state, _) => {
                self.buffer.push(byte);
                self.state = match (state, byte) {
                    (State::Quoted, b'"') | (State::Comment, b'\n') | (State::Char, _) => {
                        State::Record
                    }
                    (State::Quoted, b'\\') => State::Escaped,
                    (State::Escaped, _) => State::Quoted,
                    _ => state,
                };
            }
        }
    }

    /// Reads a byte of a record, outside its strings and comments.
    fn read_record_byte(&mut self, byte: u8) {
        self.buffer.push(byte);
        match byte {
            b'"' => self.state = State::Quoted,
            b'\\' => self.state = State::Char,
            b';' => self.state = State::Comment,
            b'{' if self.depth == 2 && self.opens_list() => {
                // The map so far only wraps the records, and this brace begins the first one.
                self.listed = true;
                self.first_line = self.line;
                self.depth = 1;
                self.buffer = vec![byte];
            }
            b'{' | b'[' | b'(' => self.depth += 1,
            b'}' | b']' | b')' => {
                self.depth -= 1;
                if self.depth == 0 {
                    self.state = State::Between;
                    self.end_record();
                }
            }
            _ => {}
        }
    }

    /// Recovers from an unterminated record: reports its first line as malformed, and parses the
    /// following lines again, because they may hold valid records.
    fn unended(&mut self, expected: &str) {
        let buffer = std::mem::take(&mut self.buffer);
        self.lost(self.first_line, expected.to_string());
        self.reread(&buffer);
    }

    /// Parses a broken record again from its second line, or skips the rest of its only line.
    fn reread(&mut self, buffer: &[u8]) {
        if let Some(newline) = buffer.iter().position(|byte| *byte == b'\n')
            && self.rereads < MOST_REREADS
        {
            self.rereads += 1;
            self.state = State::Between;
            let line = std::mem::replace(&mut self.line, self.first_line + 1);
            self.feed(buffer.get(newline + 1..).unwrap_or_default());
            self.line = line;
        } else if self.state != State::Between {
            self.state = State::Skip;
        }
    }

    /// Whether the buffer ends where a JSON object's list of records begins, as in
    /// `{"history": [{`.
    fn opens_list(&self) -> bool {
        let buffer = String::from_utf8_lossy(
            self.buffer.get(..self.buffer.len().saturating_sub(1)).unwrap_or_default(),
        );
        let key = buffer.trim_end().strip_suffix('[').unwrap_or_default();
        LISTS.iter().any(|name| key.trim_end_matches([' ', '"', ':']).ends_with(name))
    }

    pub fn finish(mut self) -> Read {
        while !self.buffer.is_empty() && self.state != State::Between && !self.is_done {
            match self.state {
                State::Line => {
                    self.state = State::Between;
                    self.text_line();
                }
                State::Skip | State::Hash | State::Tag => break,
                _ => self.unended("the closing brace of this map is missing"),
            }
        }
        self.recorder.finish()
    }

    /// Reports a problem in a line.
    fn bad(&mut self, line: u64, why: String) {
        let read = &mut self.recorder.read;
        if read.bad.len() < MOST_BAD_SHOWN {
            read.bad.push((line, why));
        } else {
            read.more += 1;
        }
    }

    /// Reports a record that could not be read. The history may lack a write because of it.
    fn lost(&mut self, line: u64, why: String) {
        self.recorder.read.lost += 1;
        self.bad(line, why);
    }

    /// Stops parsing early. A prefix of an event log is still a valid history. But records of whole
    /// operations may be unsorted, so a history made of them is marked as incomplete.
    fn cut_off(&mut self, line: u64, why: String) {
        self.is_done = true;
        if self.recorder.has_operations() {
            self.recorder.read.lost += 1;
        }
        self.bad(line, why);
    }

    fn add(&mut self, form: &Form) {
        if let Err(why) = self.recorder.add(form) {
            self.lost(self.first_line, why);
        }
        if let Some(op) = self.recorder.latest_op.take() {
            self.recorder.read.lines.push((op, self.first_line as u32..=self.line as u32));
        }
        if self.recorder.is_full {
            self.cut_off(
                self.first_line,
                "200,000 operations were read; the rest was left out".into(),
            );
        }
    }

    /// Reads the record in the buffer, which is a map from its first brace to its last.
    fn end_record(&mut self) {
        let buffer = std::mem::take(&mut self.buffer);
        if std::mem::take(&mut self.discard) {
            return;
        }
        let text = String::from_utf8_lossy(&buffer);
        let from = self.first_line;
        match parse(&text) {
            Ok(form) => self.add(&form),
            Err(expected) => {
                self.lost(from, format!("{expected} is missing"));
                // A missing quote or brace may have joined several records, so the lines are read
                // again one by one.
                if text.lines().skip(1).any(|line| line.trim_start().starts_with('{')) {
                    self.reread(&buffer);
                }
            }
        }
    }

    fn text_line(&mut self) {
        let buffer = std::mem::take(&mut self.buffer);
        match rows::read(&String::from_utf8_lossy(&buffer), &mut self.columns) {
            Line::Record(form) => self.add(&form),
            Line::Aside => self.recorder.read.ignored += 1,
            Line::Layout => {}
            Line::Cut => self.lost(self.first_line, "records were left out here".into()),
            Line::Unknown => self.bad(
                self.first_line,
                "this is not an operation: write a line such as “0 :invoke :write 3”".into(),
            ),
        }
    }
}
