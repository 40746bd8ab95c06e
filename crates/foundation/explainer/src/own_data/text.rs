//! Text that a user has pasted, as its parser sees it.
//!
//! While a parser reads the [`Text`], it marks each piece that it has understood as a field, and
//! rejects lines that it cannot use. The page then shows the paste with the fields explained, and
//! everything else as “not judged”. Marking needs only a shared reference, because the parser holds
//! slices of the text.

use super::{Choice, Interpretation, Meaning};
use std::cell::{Cell, Ref, RefCell};
use std::rc::Rc;

const MOST_MARKS: usize = 30_000;
/// Further lines that could not be used are only counted.
const MOST_REJECTIONS: usize = 20;

/// A place in a paste: a line, counted from 1, and a range of its bytes. The default, in line 0,
/// means nowhere.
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

/// A parsed value with its place in the paste.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Located<T> {
    pub value: T,
    pub at: Span,
}

/// What a parser has recognised a piece of the paste as.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Mark {
    /// The value of a field.
    Value(Meaning),
    /// The heading of a column.
    Heading(Meaning),
    /// Something that is not judged, with what it is: “a comment”.
    Skipped(&'static str),
}

/// The lines that could not be used.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Rejected {
    /// The first few, each with its number and what was expected.
    pub lines: Vec<(u32, String)>,
    /// How many further ones there are.
    pub more: u64,
}

/// A paste without what surrounded the data, such as shell prompts and Markdown fences. Each of
/// those has left an empty line, so lines keep their numbers.
#[derive(Default)]
pub struct Text {
    /// The shell commands that were between the lines, each with its line's number.
    pub commands: Vec<(u32, String)>,
    /// The lines that a diff adds or removes, with their numbers and their signs.
    pub diff_lines: Vec<(u32, String)>,
    /// What the user has chosen where the parser had to guess, such as which column is the time.
    pub choices: Vec<Choice>,
    /// Only with `InputMode::File`, which has no lines.
    pub file: Vec<u8>,
    /// The parser's guesses, which it records here for the user to check.
    pub interpretation: Rc<RefCell<Interpretation>>,
    content: String,
    /// The offset of each line in `content`.
    line_starts: Vec<u32>,
    fields: Vec<Meaning>,
    marks: RefCell<Vec<(Span, Mark)>>,
    /// Where marking has stopped, if the paste is too large to be marked whole.
    end_of_marks: Cell<Option<Span>>,
    rejected: RefCell<Rejected>,
}

/// Where `part` begins, if it is a slice of `whole`. This compares addresses, not contents.
pub fn offset_in(whole: &str, part: &str) -> Option<usize> {
    let offset = part.as_ptr().addr().checked_sub(whole.as_ptr().addr())?;
    (offset + part.len() <= whole.len()).then_some(offset)
}

/// The offset at which `part` first occurs in `whole`, if possible not within a longer word or
/// number.
pub fn find_word(whole: &str, part: &str) -> Option<usize> {
    let is_whole_word = |offset: &usize| {
        !whole[..*offset].ends_with(char::is_alphanumeric)
            && !whole[offset + part.len()..].starts_with(char::is_alphanumeric)
    };
    let mut offsets = whole.match_indices(part).map(|(offset, _)| offset);
    offsets.find(is_whole_word).or_else(|| whole.find(part))
}

impl Text {
    /// `fields` is the table of `Import::fields`.
    pub fn new(content: &str, fields: &'static str) -> Text {
        let mut text = Text { fields: Meaning::all_in(fields).collect(), ..Text::default() };
        for line in content.split_inclusive('\n') {
            text.push_line(line, "");
        }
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

    /// The line with this number, counted from 1.
    pub fn line(&self, number: u32) -> Option<Line<'_>> {
        let index = number.checked_sub(1)? as usize;
        let start = *self.line_starts.get(index)? as usize;
        let end = self.line_starts.get(index + 1).map_or(self.content.len(), |next| *next as usize);
        Some(Line::new(self, number, self.content[start..end].trim_end_matches(['\n', '\r'])))
    }

    pub fn lines(&self) -> impl Iterator<Item = Line<'_>> + Clone {
        (1..=self.line_count()).filter_map(|number| self.line(number))
    }

    /// The text at a place. Empty if there is no such place.
    pub fn at(&self, span: Span) -> &str {
        let line = self.line(span.line).map_or("", |line| line.text);
        let end = line.len().min(span.to as usize);
        line.get(span.from as usize..end).unwrap_or_default()
    }

    /// The place of a slice of this text. For any other string, even an equal one, it is nowhere;
    /// [`Line::span`] searches for those.
    pub fn span(&self, part: &str) -> Span {
        let Some(offset) = offset_in(&self.content, part) else { return Span::default() };
        let line_number = self.line_starts.partition_point(|start| *start as usize <= offset);
        let line_start = self.line_starts[..line_number].last().unwrap_or(&0);
        let from = offset as u32 - line_start;
        Span { line: line_number as u32, from, to: from + part.len() as u32 }
    }

    /// The field that has this name, in upper or lower case.
    pub fn field(&self, name: &str) -> Option<Meaning> {
        self.fields.iter().copied().find(|field| field.is_named(name))
    }

    /// Marks a slice, which may have several lines, as the value of a field, and returns its place.
    /// If the table has no such field, nothing is marked. Where marks overlap, the page shows the
    /// inner one.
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

    /// Marks something as not judged, and says what it is. This overrides other marks.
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

    /// Stops marking fields from this place on, because large data is marked only at its start.
    /// Only the first call counts.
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
    /// The whole line, or what `with_text` has put in its place.
    pub text: &'a str,
    /// The line as it was pasted, in which spans are measured.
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

    /// The place of the line without the spaces around it.
    pub fn whole(self) -> Span {
        self.span(self.original.trim())
    }

    /// The place of a slice of the line. Any other string is searched for, and is nowhere if it is
    /// not found.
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
