//! Hands the lines of a paste to one reader, and keeps them to be shown back.

use super::answer::{Answer, Frame};
use super::wrapping::{COMMAND, Wrapping};
use crate::records;
use explainer::own_data::{Choice, Finding, Import, InputMode, Line, Reading, Text, offset_in};
use std::borrow::Cow;

/// Rows after these bytes are read, but not kept.
const KEPT_BYTES: usize = 16 << 20;
const MOST_KEPT_LINES: u32 = 4_000_000;
const MOST_FRAMES: usize = 5_000;

pub struct Feed {
    import: &'static Import,
    wrapping: Wrapping,
    text: Text,
    frames: Vec<Frame>,
    /// The start of a line whose end has not come yet.
    held: Vec<u8>,
    bytes: usize,
    lines: u32,
    /// `None` until the reader has been called.
    reading: Option<Result<Reading, String>>,
}

impl Feed {
    pub fn new(import: &'static Import, mut wrapping: Wrapping, choices: &[Choice]) -> Feed {
        if import.input_mode == InputMode::TimedRows {
            wrapping.keep_timestamps();
        }
        let mut text = Text::new("", import.fields);
        text.choices = choices.to_vec();
        Feed {
            import,
            wrapping,
            text,
            frames: Vec::new(),
            held: Vec::new(),
            bytes: 0,
            lines: 0,
            reading: None,
        }
    }

    pub fn refuse(&mut self, why: String) {
        self.reading = Some(Err(why));
    }

    pub fn takes_file(&self) -> bool {
        self.import.input_mode == InputMode::File
    }

    fn is_past_limit(&self) -> bool {
        self.bytes > self.import.most_bytes
    }

    fn has_reader_stopped(&self) -> bool {
        match &self.reading {
            None => false,
            Some(Ok(Reading::Rows(rows))) => rows.has_stopped(),
            Some(_) => true,
        }
    }

    pub fn has_stopped(&self) -> bool {
        self.is_past_limit() || self.has_reader_stopped()
    }

    pub fn push(&mut self, bytes: &[u8]) {
        if self.takes_file() {
            self.bytes += bytes.len();
            return self.text.file.extend_from_slice(bytes);
        }
        for piece in bytes.split_inclusive(|byte| *byte == b'\n') {
            if self.has_stopped() {
                return;
            }
            self.bytes += piece.len();
            self.held.extend_from_slice(piece);
            if piece.ends_with(b"\n") && !self.is_past_limit() {
                self.end_line("\n");
            }
        }
    }

    fn end_line(&mut self, line_end: &str) {
        let mut held = std::mem::take(&mut self.held);
        self.take_line(decoded(&held).trim_end_matches(['\n', '\r']), line_end);
        held.clear();
        self.held = held;
    }

    fn take_line(&mut self, line: &str, line_end: &str) {
        self.lines += 1;
        let data = self.unwrapped(line);
        let takes_rows = self.import.input_mode != InputMode::Whole;
        if self.lines <= MOST_KEPT_LINES && (!takes_rows || self.text.as_str().len() < KEPT_BYTES) {
            self.text.push_line(data, line_end);
        } else if !takes_rows {
            self.refuse(
                "This text has millions of lines. Paste only the part that you ask about.".into(),
            );
        }
        if let Some(Ok(Reading::Rows(rows))) = &mut self.reading {
            let line =
                self.text.line(self.lines).unwrap_or(Line::new(&self.text, self.lines, data));
            rows.line(line).unwrap_or_else(|why| line.reject(why));
        } else if takes_rows && self.text.as_str().len() >= records::HEAD {
            self.reading = Some(self.read());
        }
    }

    fn unwrapped<'a>(&mut self, line: &'a str) -> &'a str {
        let (data, what) = match self.wrapping.data_in(line) {
            Ok(data) => (data, ""),
            Err(what) => (&line[line.len()..], what),
        };
        if data.len() < line.len() && self.frames.len() < MOST_FRAMES {
            let before = &line[..offset_in(line, data).unwrap_or(line.len())];
            self.frames.push(Frame { line: self.lines, before: before.into(), what });
            self.text.commands.extend((what == COMMAND).then(|| (self.lines, line.into())));
            if what != COMMAND && before.starts_with(['+', '-']) {
                self.text.diff_lines.push((self.lines, line.into()));
            }
        }
        data
    }

    fn read(&self) -> Result<Reading, String> {
        let mut reading = (self.import.read)(&self.text)?;
        if let Reading::Rows(rows) = &mut reading {
            for line in self.text.lines() {
                rows.line(line).unwrap_or_else(|why| line.reject(why));
                if rows.has_stopped() {
                    break;
                }
            }
        }
        Ok(reading)
    }

    pub fn finish(mut self, kind: usize) -> Answer {
        if !self.held.is_empty() && !self.has_stopped() {
            self.end_line("");
        }
        let limit = size(self.import.most_bytes);
        let is_cut = self.is_past_limit();
        let reading = match self.reading.take() {
            Some(reading) => reading,
            None if is_cut => Err(format!("This is too large: at most {limit} can be read here.")),
            None => self.read(),
        };
        let has_rows = matches!(reading, Ok(Reading::Rows(_)));
        let mut result = reading.and_then(|reading| match reading {
            Reading::Done(imported) => Ok(imported),
            Reading::Rows(rows) => rows.finish(&self.text),
        });
        if let Ok(imported) = &mut result
            && is_cut
        {
            imported.findings.push(Finding::risk(format!("Only the first {limit} were read.")));
        }
        Answer {
            kind,
            result,
            text: self.text,
            frames: self.frames,
            lines: self.lines,
            has_rows,
            is_analysed: false,
        }
    }
}

/// A limit is a round number, of bytes or of kibibytes.
fn size(bytes: usize) -> String {
    let kilo = if bytes.is_multiple_of(1000) { 1000 } else { 1024 };
    if bytes < kilo * kilo {
        format!("{} kB", bytes / kilo)
    } else {
        format!("{} MB", bytes / kilo / kilo)
    }
}

/// A line that is not UTF-8 is read as Latin-1, which keeps different bytes different.
fn decoded(line: &[u8]) -> Cow<'_, str> {
    std::str::from_utf8(line)
        .map_or_else(|_| line.iter().copied().map(char::from).collect(), Cow::Borrowed)
}
