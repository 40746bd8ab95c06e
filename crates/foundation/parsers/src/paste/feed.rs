//! Splits a decoded paste into lines, removes their wrapping, and hands them to the parser of one
//! import. It also keeps the lines, so that they can be shown back to the user.
//!
//! The parser of a tool's report runs once, at the end of the input. The parser of large data runs
//! as soon as it has enough lines to recognise their format, and then gets one line at a time.

use super::answer::{Answer, RemovedPrefix};
use super::plain_line;
use super::wrapping::{Noise, Wrapping};
use crate::records;
use explainer::own_data::{Choice, Finding, Import, InputMode, Line, Reading, Text, offset_in};

/// Rows of data after this many bytes are parsed, but not kept.
const MOST_KEPT_BYTES: usize = 16 << 20;
const MOST_KEPT_LINES: u32 = 4_000_000;
const MOST_REMOVED_PREFIXES: usize = 5_000;

pub struct Feed {
    import: &'static Import,
    wrapping: Wrapping,
    text: Text,
    removed_prefixes: Vec<RemovedPrefix>,
    /// The start of a line whose end has not arrived yet.
    partial_line: Vec<u8>,
    byte_count: usize,
    line_count: u32,
    /// `None` until the parser has been called, or the paste has been refused.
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
            removed_prefixes: Vec::new(),
            partial_line: Vec::new(),
            byte_count: 0,
            line_count: 0,
            reading: None,
        }
    }

    pub fn refuse(&mut self, why: String) {
        self.reading = Some(Err(why));
    }

    /// Whether the import wants the exact bytes of a file, and not lines of text.
    pub fn takes_file(&self) -> bool {
        self.import.input_mode == InputMode::File
    }

    fn is_past_limit(&self) -> bool {
        self.byte_count > self.import.most_bytes
    }

    /// Whether further bytes would change nothing.
    pub fn has_stopped(&self) -> bool {
        let has_parser_stopped = match &self.reading {
            None => false,
            Some(Ok(Reading::Rows(rows))) => rows.has_stopped(),
            Some(Ok(Reading::Done(_)) | Err(_)) => true,
        };
        has_parser_stopped || self.is_past_limit()
    }

    /// Takes the next bytes, which may end in the middle of a line.
    pub fn push(&mut self, bytes: &[u8]) {
        if self.takes_file() {
            self.byte_count += bytes.len();
            self.text.file.extend_from_slice(bytes);
            return;
        }

        for piece in bytes.split_inclusive(|byte| *byte == b'\n') {
            if self.has_stopped() {
                return;
            }
            self.byte_count += piece.len();
            self.partial_line.extend_from_slice(piece);
            if piece.ends_with(b"\n") && !self.is_past_limit() {
                self.end_line("\n");
            }
        }
    }

    fn end_line(&mut self, line_end: &str) {
        let mut buffer = std::mem::take(&mut self.partial_line);
        self.add_line(plain_line(&buffer).trim_end_matches(['\n', '\r']), line_end);

        // The next line reuses the allocation.
        buffer.clear();
        self.partial_line = buffer;
    }

    fn add_line(&mut self, wrapped_line: &str, line_end: &str) {
        self.line_count += 1;
        let data = self.remove_wrapping(wrapped_line);

        let is_streamed = self.import.input_mode != InputMode::Whole;
        let has_kept_enough = is_streamed && self.text.as_str().len() >= MOST_KEPT_BYTES;
        if self.line_count <= MOST_KEPT_LINES && !has_kept_enough {
            self.text.push_line(data, line_end);
        } else if !is_streamed {
            let why = "This text has millions of lines. Paste only the part that you ask about.";
            self.refuse(why.into());
        }

        if let Some(Ok(Reading::Rows(rows))) = &mut self.reading {
            // Only a line that is kept can be marked.
            let kept_line = self.text.line(self.line_count);
            let line = kept_line.unwrap_or(Line::new(&self.text, self.line_count, data));
            if let Err(why) = rows.line(line) {
                line.reject(why);
            }
        } else if is_streamed && self.text.as_str().len() >= records::HEAD {
            self.reading = Some(self.start_parser());
        }
    }

    /// Returns the data in the current line, and remembers what has been removed.
    fn remove_wrapping<'a>(&mut self, line: &'a str) -> &'a str {
        let (data, noise) = match self.wrapping.data_in(line) {
            Ok(data) => (data, None),
            // The empty slice is taken from the end, so that the whole line counts as its prefix.
            Err(noise) => (&line[line.len()..], Some(noise)),
        };
        if data.len() == line.len() || self.removed_prefixes.len() >= MOST_REMOVED_PREFIXES {
            return data;
        }

        let number = self.line_count;
        let prefix = &line[..offset_in(line, data).unwrap_or(line.len())];
        let description = noise.map(Noise::description);
        self.removed_prefixes.push(RemovedPrefix {
            line: number,
            text: prefix.into(),
            description,
        });

        // Some parsers also want to see commands, and both sides of a diff.
        if noise == Some(Noise::Command) {
            self.text.commands.push((number, line.into()));
        } else if prefix.starts_with(['+', '-']) {
            self.text.diff_lines.push((number, line.into()));
        }
        data
    }

    /// Runs the parser on the lines so far.
    fn start_parser(&self) -> Result<Reading, String> {
        let mut reading = (self.import.read)(&self.text)?;
        if let Reading::Rows(rows) = &mut reading {
            for line in self.text.lines() {
                if let Err(why) = rows.line(line) {
                    line.reject(why);
                }
                if rows.has_stopped() {
                    break;
                }
            }
        }
        Ok(reading)
    }

    /// Ends the input. `kind` is the index of the import among its topic's imports.
    pub fn finish(mut self, kind: usize) -> Answer {
        if !self.partial_line.is_empty() && !self.has_stopped() {
            self.end_line("");
        }

        let limit = format_limit(self.import.most_bytes);
        let is_too_large = self.is_past_limit();
        let reading = match self.reading.take() {
            Some(reading) => reading,
            None if is_too_large => {
                Err(format!("This is too large: at most {limit} can be read here."))
            }
            None => self.start_parser(),
        };

        let has_rows = matches!(reading, Ok(Reading::Rows(_)));
        let mut result = reading.and_then(|reading| match reading {
            Reading::Done(imported) => Ok(imported),
            Reading::Rows(rows) => rows.finish(&self.text),
        });
        if is_too_large && let Ok(imported) = &mut result {
            imported.findings.push(Finding::risk(format!("Only the first {limit} were read.")));
        }

        Answer {
            kind,
            result,
            text: self.text,
            removed_prefixes: self.removed_prefixes,
            lines: self.line_count,
            has_rows,
            is_analysed: false,
        }
    }
}

/// Writes a limit as a round number, whether it is a multiple of 1,000 or of 1,024 bytes.
fn format_limit(bytes: usize) -> String {
    let kilo = if bytes.is_multiple_of(1000) { 1000 } else { 1024 };
    if bytes < kilo * kilo {
        format!("{} kB", bytes / kilo)
    } else {
        format!("{} MB", bytes / kilo / kilo)
    }
}
