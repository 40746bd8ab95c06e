//! The lines of a lesson's file, and which of them are text.

use super::draft::LineError;
use super::properties;
use crate::prose::blocks::{self, FENCE};

/// In an article, the step's figure stands at this line.
pub const FIGURE: &str = "---";

#[derive(Clone, Copy)]
pub struct Line<'a> {
    pub number: usize,
    /// Without the spaces around it.
    pub text: &'a str,
    /// With its indentation.
    pub whole: &'a str,
    /// Whether it is a fence, or between two.
    pub is_code: bool,
}

pub fn lines_of(text: &str) -> Vec<Line<'_>> {
    let line_end = if text.contains('\n') { '\n' } else { '\r' };
    let lines = text.trim_start_matches('\u{feff}').split(line_end).zip(1..);
    lines
        .map(|(text, number)| Line {
            number,
            text: text.trim(),
            whole: text.trim_end(),
            is_code: false,
        })
        .collect()
}

/// Sets `is_code`. Fails at a fence that is never closed.
pub fn mark_code(lines: &mut [Line]) -> Result<(), LineError> {
    let mut opened = None;
    for line in lines {
        let is_fence = line.text.starts_with(FENCE);
        line.is_code = is_fence || opened.is_some();
        if is_fence {
            opened = if opened.is_some() { None } else { Some(line.number) };
        }
    }
    opened.map_or(Ok(()), |number| {
        Err((number, format!("this code has no end; add a line {FENCE} after it")))
    })
}

impl<'a> Line<'a> {
    pub fn error<T>(self, why: impl Into<String>) -> Result<T, LineError> {
        Err((self.number, why.into()))
    }

    pub fn item(self) -> Option<&'a str> {
        blocks::item(self.text)
    }

    pub fn numbered_item(self) -> Option<&'a str> {
        blocks::numbered_item(self.text)
    }

    /// The rest of the line, if it begins with `name` and a colon.
    pub fn after(self, name: &str) -> Option<&'a str> {
        let (first, rest) = self.item().unwrap_or(self.text).split_once(':')?;
        first.eq_ignore_ascii_case(name).then(|| rest.trim())
    }

    /// The title of a line that begins with `signs`. A draft's title may be empty.
    pub fn heading(self, signs: &str) -> Option<&'a str> {
        self.text
            .strip_prefix(signs)
            .filter(|title| title.is_empty() || title.starts_with(char::is_whitespace))
            .map(str::trim)
    }

    pub fn goes_deeper(self) -> bool {
        self.after("Depth") == Some("deeper")
    }

    /// The links of a lesson's line `Retired`. Without a link, such a line is text, which a stored
    /// lesson may have.
    pub fn successors(self) -> Option<&'a str> {
        self.after("Retired").filter(|links| links.starts_with("`#/"))
    }

    /// Whether the line gives a lesson of format 2 its structure, and so cannot be a part of a
    /// text.
    pub fn is_structure(self) -> bool {
        let names =
            ["Answer", "Goal", "Hint", "Solution", "Format", "Author", "Explainer", "Search terms"];
        let is_named = names.iter().any(|name| self.after(name).is_some())
            || self.goes_deeper()
            || self.successors().is_some();
        let is_property = self
            .item()
            .and_then(|it| it.split_once(':'))
            .is_some_and(|it| properties::is_name(it.0));
        !self.is_code
            && (self.text.starts_with(['>', '#']) || self.text == FIGURE || is_named || is_property)
    }
}

/// The lines that are still to be read.
pub struct Lines<'a>(pub &'a [Line<'a>]);

impl<'a> Lines<'a> {
    /// Skips empty lines, and takes the next line if `read` makes something of it.
    pub fn take<T>(&mut self, read: impl Fn(Line<'a>) -> Option<T>) -> Option<(Line<'a>, T)> {
        let at = self.0.iter().position(|line| !line.text.is_empty())?;
        let found = (self.0[at], read(self.0[at])?);
        self.0 = &self.0[at + 1..];
        Some(found)
    }

    pub fn any(&mut self) -> Option<Line<'a>> {
        self.take(Some).map(|(line, _)| line)
    }

    pub fn is_at_empty_line(&self) -> bool {
        self.0.first().is_none_or(|line| line.text.is_empty())
    }

    /// Takes the lines that `belong` to `first`, up to the next empty one, and joins them with
    /// spaces.
    pub fn continued(&mut self, first: &str, belong: impl Fn(Line) -> bool) -> String {
        let mut text = String::from(first);
        while let Some((line, rest)) =
            self.0.split_first().filter(|(line, _)| !line.text.is_empty() && belong(**line))
        {
            text.extend([" ", line.text]);
            self.0 = rest;
        }
        text
    }

    /// Takes a text of format 2: all lines up to the next one that is structure.
    pub fn text(&mut self) -> String {
        let (text, rest) =
            self.0.split_at(self.0.iter().take_while(|line| !line.is_structure()).count());
        self.0 = rest;
        text.iter().map(|line| line.whole).collect::<Vec<_>>().join("\n").trim().into()
    }
}

/// Splits a line where a backslash keeps it from being read as markup: before its first sign of
/// punctuation.
pub fn at_first_sign(text: &str) -> (&str, &str) {
    text.split_at(text.find(|letter: char| letter.is_ascii_punctuation()).unwrap_or(text.len()))
}

/// Whether a text may begin with a list. A step's may not, because its run and its answers are
/// lists, too.
#[derive(Clone, Copy, PartialEq)]
pub enum Start {
    Any,
    NoList,
}

/// A text, as it must be written to be read as that.
pub fn escaped(text: &str, start: Start) -> String {
    let mut lines = lines_of(text.trim());
    let missing_fence = mark_code(&mut lines).is_err().then(|| FENCE.to_string());
    let written = |line: &Line| {
        let begins_list = line.number == 1 && line.item().or(line.numbered_item()).is_some();
        if begins_list && start == Start::NoList {
            with_backslash(line.whole, at_first_sign(line.whole).0.len())
        } else if line.is_structure() {
            escaped_structure(*line)
        } else {
            line.whole.into()
        }
    };
    lines.iter().map(written).chain(missing_fence).collect::<Vec<_>>().join("\n")
}

/// An item such as “- Run: …” gets its backslash before the colon, so that it stays an item.
fn escaped_structure(line: Line) -> String {
    let colon = if line.item().is_some() { line.whole.find(':') } else { None };
    with_backslash(line.whole, colon.unwrap_or(at_first_sign(line.whole).0.len()))
}

fn with_backslash(text: &str, at: usize) -> String {
    let (before, after) = text.split_at(at);
    format!("{before}\\{after}")
}

/// Removes the backslashes that only keep lines from being read as structure. That gives the text
/// as it was typed.
pub fn unescaped(text: &str) -> String {
    let mut lines = lines_of(text);
    // A fence that is never closed is reported when the whole file is read.
    let _ = mark_code(&mut lines);
    let as_typed = |line: &Line| {
        let bare = line.whole.replacen('\\', "", 1);
        let needed_backslash = Line { text: bare.trim(), whole: &bare, ..*line }.is_structure();
        if needed_backslash { bare } else { line.whole.into() }
    };
    lines.iter().map(as_typed).collect::<Vec<_>>().join("\n")
}
