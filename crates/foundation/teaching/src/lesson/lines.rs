//! The lines of a lesson's Markdown file, and a cursor over them for the parser.
//!
//! A line is either *structure*, such as `## A step`, `> A question` or ``- Run: `seed=1` ``, or
//! free *text*. When an author's text would be read as structure, [`escaped`] puts a backslash into
//! it, and [`unescaped`] takes that out again.

use super::draft::LineError;
use super::properties;
use crate::prose::blocks::{self, FENCE};

/// The line that marks where an article shows the step's figure, between two texts.
pub const FIGURE: &str = "---";

#[derive(Clone, Copy)]
pub struct Line<'a> {
    /// Counted from 1.
    pub number: usize,
    /// Without the spaces around it.
    pub text: &'a str,
    /// With its indentation.
    pub whole: &'a str,
    /// Whether it belongs to a block of code, including the fences around that.
    pub is_code: bool,
}

/// Splits a file into lines, whichever line ends it has. No line is marked as code yet.
pub fn lines_of(text: &str) -> Vec<Line<'_>> {
    let line_end = if text.contains('\n') { '\n' } else { '\r' };
    let without_byte_order_mark = text.trim_start_matches('\u{feff}');
    let mut lines = Vec::new();
    for (line, number) in without_byte_order_mark.split(line_end).zip(1..) {
        lines.push(Line { number, text: line.trim(), whole: line.trim_end(), is_code: false });
    }
    lines
}

/// Sets `is_code`. Fails at a fence that is never closed.
pub fn mark_code(lines: &mut [Line]) -> Result<(), LineError> {
    let mut opening_fence = None;
    for line in lines {
        let is_fence = line.text.starts_with(FENCE);
        line.is_code = is_fence || opening_fence.is_some();
        if is_fence {
            opening_fence = if opening_fence.is_some() { None } else { Some(line.number) };
        }
    }
    match opening_fence {
        Some(number) => Err((number, format!("this code has no end; add a line {FENCE} after it"))),
        None => Ok(()),
    }
}

/// Splits a file before each `##`. The first section is the head, with the lesson's title.
pub fn sections<'a>(lines: &'a [Line<'a>]) -> impl Iterator<Item = Lines<'a>> {
    lines.chunk_by(|_, next| next.is_code || !next.text.starts_with("##")).map(Lines)
}

impl<'a> Line<'a> {
    pub fn error<T>(self, why: impl Into<String>) -> Result<T, LineError> {
        Err((self.number, why.into()))
    }

    /// The text of a line such as `- text`.
    pub fn item(self) -> Option<&'a str> {
        blocks::item(self.text)
    }

    /// The text of a line such as `2. text`.
    pub fn numbered_item(self) -> Option<&'a str> {
        blocks::numbered_item(self.text)
    }

    /// Whether the line begins an item of a list, with a bullet or a number.
    pub(super) fn is_list_item(self) -> bool {
        self.item().is_some() || self.numbered_item().is_some()
    }

    /// The value of a line such as `Name: value` or `- Name: value`. The name's case is ignored.
    pub fn after(self, name: &str) -> Option<&'a str> {
        let (label, value) = self.item().unwrap_or(self.text).split_once(':')?;
        label.eq_ignore_ascii_case(name).then(|| value.trim())
    }

    /// The title of a heading that begins with exactly this `marker`, such as `##`. A draft's title
    /// may be empty.
    pub fn heading(self, marker: &str) -> Option<&'a str> {
        let title = self.text.strip_prefix(marker)?;
        let marker_ends_here = title.is_empty() || title.starts_with(char::is_whitespace);
        marker_ends_here.then(|| title.trim())
    }

    /// Whether this is the line `Depth: deeper`, which marks an advanced lesson.
    pub fn goes_deeper(self) -> bool {
        self.after("Depth") == Some("deeper")
    }

    /// Whether the line gives a lesson its structure, and so cannot be a part of a text.
    pub fn is_structure(self) -> bool {
        const KEYWORDS: [&str; 8] =
            ["Answer", "Goal", "Hint", "Solution", "Format", "Author", "Explainer", "Search terms"];
        if self.is_code {
            return false;
        }

        let is_question_or_heading = self.text.starts_with(['>', '#']);
        let has_keyword =
            KEYWORDS.iter().any(|keyword| self.after(keyword).is_some()) || self.goes_deeper();
        let is_step_property = self
            .item()
            .and_then(|item| item.split_once(':'))
            .is_some_and(|(name, _)| properties::is_name(name));
        is_question_or_heading || self.text == FIGURE || has_keyword || is_step_property
    }
}

/// The lines that are still to be read.
pub struct Lines<'a>(pub &'a [Line<'a>]);

impl<'a> Lines<'a> {
    /// Consumes the next line that is not empty, if `read` accepts it. Returns the line, and what
    /// `read` made of it.
    pub fn take<T>(&mut self, read: impl Fn(Line<'a>) -> Option<T>) -> Option<(Line<'a>, T)> {
        let index = self.0.iter().position(|line| !line.text.is_empty())?;
        let line = self.0[index];
        let value = read(line)?;
        self.0 = &self.0[index + 1..];
        Some((line, value))
    }

    /// Consumes the next line that is not empty, whatever it is.
    pub fn any(&mut self) -> Option<Line<'a>> {
        self.take(Some).map(|(line, _)| line)
    }

    /// Consumes the line [`FIGURE`] if it comes next, and returns whether it did.
    pub(super) fn take_figure_line(&mut self) -> bool {
        self.take(|line| (line.text == FIGURE).then_some(line)).is_some()
    }

    /// Whether the next line is empty, or none is left.
    pub fn is_at_empty_line(&self) -> bool {
        self.0.first().is_none_or(|line| line.text.is_empty())
    }

    /// Joins `first` and the lines that continue it with spaces, and consumes those lines. Stops at
    /// an empty line, or at one that `continues` rejects.
    pub fn continued(&mut self, first: &str, continues: impl Fn(Line) -> bool) -> String {
        let mut text = String::from(first);
        while let Some((line, rest)) = self.0.split_first()
            && !line.text.is_empty()
            && continues(*line)
        {
            text.extend([" ", line.text]);
            self.0 = rest;
        }
        text
    }

    /// Consumes a text: all lines up to the next one that is structure.
    pub fn text(&mut self) -> String {
        let length = self.0.iter().take_while(|line| !line.is_structure()).count();
        let (taken, rest) = self.0.split_at(length);
        self.0 = rest;
        let lines: Vec<&str> = taken.iter().map(|line| line.whole).collect();
        lines.join("\n").trim().into()
    }
}

/// Splits a line before its first punctuation mark. A backslash there keeps the line from being
/// read as markup.
pub fn split_at_punctuation(text: &str) -> (&str, &str) {
    let offset = text.find(|letter: char| letter.is_ascii_punctuation()).unwrap_or(text.len());
    text.split_at(offset)
}

/// Whether a text may begin with a list. A step's may not, because its run and its answers are
/// lists, too.
#[derive(Clone, Copy, PartialEq)]
pub enum Start {
    Any,
    NoList,
}

/// Prepares an author's text for the file, so that none of its lines is read as structure. Also
/// closes a block of code that was left open.
pub fn escaped(text: &str, start: Start) -> String {
    let mut lines = lines_of(text.trim());
    let has_unclosed_code = mark_code(&mut lines).is_err();

    let mut written = Vec::new();
    for line in lines {
        let begins_with_list = line.number == 1 && line.is_list_item();
        if begins_with_list && start == Start::NoList {
            written.push(escape_first_punctuation(line.whole));
        } else if line.is_structure() {
            written.push(escape_structure(line));
        } else {
            written.push(line.whole.into());
        }
    }
    if has_unclosed_code {
        written.push(FENCE.into());
    }
    written.join("\n")
}

fn escape_structure(line: Line) -> String {
    // An item such as “- Run: …” gets its backslash before the colon, so that it stays an item.
    if line.item().is_some()
        && let Some((name, value)) = line.whole.split_once(':')
    {
        return format!("{name}\\:{value}");
    }
    escape_first_punctuation(line.whole)
}

fn escape_first_punctuation(text: &str) -> String {
    let (before, after) = split_at_punctuation(text);
    format!("{before}\\{after}")
}

/// Removes the backslashes that only keep lines from being read as structure. That gives the text
/// as it was typed.
pub fn unescaped(text: &str) -> String {
    let mut lines = lines_of(text);
    // A fence that is never closed is reported when the whole file is read.
    let _ = mark_code(&mut lines);

    let mut typed = Vec::new();
    for line in lines {
        let bare = line.whole.replacen('\\', "", 1);
        let needed_backslash = Line { text: bare.trim(), whole: &bare, ..line }.is_structure();
        typed.push(if needed_backslash { bare } else { line.whole.into() });
    }
    typed.join("\n")
}
