//! The text of a paste. A reader marks in it what it has understood; all else is shown as not
//! judged.

use super::{Choice, Interpretation, Meaning};
use std::cell::{Cell, Ref, RefCell};
use std::rc::Rc;

const MOST_MARKS: usize = 30_000;
/// Further lines that could not be used are only counted.
const MOST_REJECTIONS: usize = 20;

/// Where something stood: a line, counted from 1, and a range of its bytes. The default is nowhere.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Span {
    pub line: u32,
    pub from: u32,
    pub to: u32,
}

impl Span {
    pub fn whole_line(line: u32) -> Span {
        Span { line, from: 0, to: u32::MAX }
    }

    pub fn covers(self, other: Span) -> bool {
        self.line == other.line && self.from <= other.from && other.to <= self.to
    }
}

/// A fact that knows where it stood.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Located<T> {
    pub value: T,
    pub at: Span,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Mark {
    Value(Meaning),
    /// The heading of a column.
    Heading(Meaning),
    /// Not judged, with what it is: “a comment”.
    Skipped(&'static str),
}

/// The lines that could not be used, each with what was expected.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Rejected {
    pub lines: Vec<(u32, String)>,
    pub more: u64,
}

/// A paste without its wrapping. Lines keep their numbers: a prompt or a fence has left an empty
/// one.
#[derive(Default)]
pub struct Text {
    /// The commands that stood between the lines, each with its line's number.
    pub commands: Vec<(u32, String)>,
    /// The lines that a diff adds or removes, with their numbers and their signs.
    pub diff_lines: Vec<(u32, String)>,
    pub choices: Vec<Choice>,
    /// Only with `InputMode::File`, which has no lines.
    pub file: Vec<u8>,
    pub interpretation: Rc<RefCell<Interpretation>>,
    content: String,
    line_starts: Vec<u32>,
    fields: Vec<Meaning>,
    marks: RefCell<Vec<(Span, Mark)>>,
    end_of_marks: Cell<Option<Span>>,
    rejected: RefCell<Rejected>,
}

/// Where `part` begins, if it is a slice of `whole`.
pub fn offset_in(whole: &str, part: &str) -> Option<usize> {
    part.as_ptr()
        .addr()
        .checked_sub(whole.as_ptr().addr())
        .filter(|offset| offset + part.len() <= whole.len())
}

/// Where `part` first stands in `whole`, if possible not within a longer word or number.
pub fn find_word(whole: &str, part: &str) -> Option<usize> {
    let is_apart = |at: &usize| {
        !whole[..*at].ends_with(char::is_alphanumeric)
            && !whole[at + part.len()..].starts_with(char::is_alphanumeric)
    };
    whole.match_indices(part).map(|(at, _)| at).find(is_apart).or_else(|| whole.find(part))
}

impl Text {
    /// `fields` is the table of `Import::fields`.
    pub fn new(content: &str, fields: &'static str) -> Text {
        let mut text = Text { fields: Meaning::all_in(fields).collect(), ..Text::default() };
        content.split_inclusive('\n').for_each(|line| text.push_line(line, ""));
        text
    }

    pub fn push_line(&mut self, line: &str, line_end: &str) {
        self.line_starts.push(self.content.len() as u32);
        self.content.extend([line, line_end]);
    }

    pub fn as_str(&self) -> &str {
        &self.content
    }

    pub fn line_count(&self) -> u32 {
        self.line_starts.len() as u32
    }

    pub fn line(&self, number: u32) -> Option<Line<'_>> {
        let start = *self.line_starts.get(number.checked_sub(1)? as usize)? as usize;
        let end =
            self.line_starts.get(number as usize).map_or(self.content.len(), |end| *end as usize);
        Some(Line::new(self, number, self.content[start..end].trim_end_matches(['\n', '\r'])))
    }

    pub fn lines(&self) -> impl Iterator<Item = Line<'_>> + Clone {
        (1..=self.line_count()).filter_map(|number| self.line(number))
    }

    pub fn at(&self, span: Span) -> &str {
        let line = self.line(span.line).map_or("", |line| line.text);
        line.get(span.from as usize..line.len().min(span.to as usize)).unwrap_or_default()
    }

    /// Where a slice of this text begins. A copy is nowhere: only a `Line` looks for one.
    pub fn span(&self, part: &str) -> Span {
        let Some(offset) = offset_in(&self.content, part) else { return Span::default() };
        let earlier = &self.line_starts
            [..self.line_starts.partition_point(|start| *start as usize <= offset)];
        let from = offset as u32 - earlier.last().unwrap_or(&0);
        Span { line: earlier.len() as u32, from, to: from + part.len() as u32 }
    }

    /// The field that has this name, in any case.
    pub fn field(&self, name: &str) -> Option<Meaning> {
        self.fields.iter().copied().find(|field| field.is_named(name))
    }

    /// Marks a slice, which may have several lines, as a field. One that the table lacks stays not
    /// judged. Of two marks, the inner one is shown.
    pub fn mark(&self, part: &str, field: &str) -> Span {
        for line in part.lines() {
            self.mark_at(self.span(line.trim()), field);
        }
        self.span(part.trim())
    }

    pub fn mark_at(&self, at: Span, field: &str) -> Span {
        self.add_field(at, field, Mark::Value)
    }

    pub fn mark_heading(&self, at: Span, field: &str) -> Span {
        self.add_field(at, field, Mark::Heading)
    }

    /// Says what something is that is not judged. This overrides other marks.
    pub fn skip(&self, at: Span, what: &'static str) {
        self.add(at, Mark::Skipped(what));
    }

    /// Notes a line that looks like data, but cannot be used. `why` has no capital and no full
    /// stop.
    pub fn reject(&self, line: u32, why: impl Into<String>) {
        let mut rejected = self.rejected.borrow_mut();
        if rejected.lines.len() < MOST_REJECTIONS {
            rejected.lines.push((line, why.into()))
        } else {
            rejected.more += 1
        }
    }

    /// Large data is marked only at its start.
    pub fn end_marks(&self, at: Span) {
        self.end_of_marks.set(self.end_of_marks.get().or(Some(at)));
    }

    pub fn end_of_marks(&self) -> Option<Span> {
        self.end_of_marks.get()
    }

    pub fn marks(&self) -> Ref<'_, Vec<(Span, Mark)>> {
        self.marks.borrow()
    }

    pub fn rejected(&self) -> Rejected {
        self.rejected.borrow().clone()
    }

    fn add_field(&self, at: Span, field: &str, mark: fn(Meaning) -> Mark) -> Span {
        if self.end_of_marks().is_none()
            && let Some(meaning) = self.field(field)
        {
            self.add(at, mark(meaning));
        }
        at
    }

    fn add(&self, at: Span, mark: Mark) {
        if self.marks.borrow().len() == MOST_MARKS {
            self.end_marks(at);
        } else if at.from < at.to {
            self.marks.borrow_mut().push((at, mark));
        }
    }
}

/// A line of a paste, without its line end.
#[derive(Clone, Copy)]
pub struct Line<'a> {
    pub paste: &'a Text,
    pub number: u32,
    pub text: &'a str,
    original: &'a str,
}

impl<'a> Line<'a> {
    pub fn new(paste: &'a Text, number: u32, text: &'a str) -> Line<'a> {
        Line { paste, number, text, original: text }
    }

    /// The same line with a part or a rewritten form of its text. Spans still point into the paste.
    pub fn with_text(self, text: &'a str) -> Line<'a> {
        Line { text, ..self }
    }

    pub fn whole(self) -> Span {
        self.span(self.original.trim())
    }

    /// Where a slice of the line stands. A copy is looked for, and is nowhere if it is not found.
    pub fn span(self, part: &str) -> Span {
        match offset_in(self.original, part).or_else(|| find_word(self.original, part)) {
            Some(from) => {
                Span { line: self.number, from: from as u32, to: (from + part.len()) as u32 }
            }
            None => Span::default(),
        }
    }

    pub fn mark(self, part: &str, field: &str) -> Span {
        self.paste.mark_at(self.span(part.trim()), field)
    }

    pub fn skip(self, what: &'static str) {
        self.paste.skip(self.whole(), what);
    }

    pub fn reject(self, why: impl Into<String>) {
        self.paste.reject(self.number, why);
    }
}
