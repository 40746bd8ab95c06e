//! Joins the lines of wide output that a terminal, an editor or a mail program has wrapped.
//!
//! A *part* is a line of the paste, and a [`Row`] is a line as the tool printed it, made of one or
//! more parts. Parts are joined only if the result is a *whole* line of the tool's format, which
//! the caller tests with an [`IsWhole`].

use explainer::own_data::{Line, Located, Span, Text, offset_in};

/// If no line in this many leading bytes is wrapped, the text is passed on as it is.
const HEAD_BYTES: usize = 64 << 10;
/// How many further parts are tried after the last one that made a whole line.
const LOOKAHEAD: usize = 8;
const MOST_PARTS: usize = 1_000;

/// Whether a text is exactly one line of a format: with all of its columns, and nothing after them.
pub type IsWhole = fn(&str) -> bool;

/// How a text was wrapped.
#[derive(Clone, Copy, Default)]
struct Breaks {
    /// The length of a full line, in characters.
    width: usize,
    /// Whether lines were broken at spaces only. A terminal breaks them anywhere.
    keeps_words: bool,
}

impl Breaks {
    /// Finds out how `lines` were wrapped. `None`: they were not.
    fn of(lines: &[&str], is_whole: IsWhole) -> Option<Breaks> {
        let wrapped = Breaks::default().split(lines, is_whole).filter(|(parts, _)| parts.len() > 1);
        let width = wrapped.map(|(parts, _)| width_of(parts)).max()?;

        // If joining without spaces does not reproduce some line, it was broken between words.
        let anywhere = Breaks { width, keeps_words: false };
        let keeps_words = anywhere
            .split(lines, is_whole)
            .any(|(parts, line)| parts.len() > 1 && line != anywhere.join(parts));
        Some(Breaks { width, keeps_words })
    }

    /// Joins parts into one line. A part that is shorter than a full line has lost the spaces at
    /// its end, so one is put back.
    fn join(self, parts: &[&str]) -> String {
        let width = self.width.max(width_of(parts));
        let mut line = String::new();
        for (nth, part) in parts.iter().enumerate() {
            line += part;
            if nth + 1 < parts.len() && (self.keeps_words || part.chars().count() < width) {
                line.push(' ');
            }
        }
        line
    }

    /// The joined parts, if they make a whole line with either way of breaking lines.
    fn whole_line(self, parts: &[&str], is_whole: IsWhole) -> Option<String> {
        let other_way = Breaks { keeps_words: !self.keeps_words, ..self };
        [self, other_way].into_iter().map(|breaks| breaks.join(parts)).find(|line| is_whole(line))
    }

    /// Whether `parts` make a whole row even without some of the first ones. Those are then other
    /// text, such as a title, even if they could pass for the start of a name.
    fn ends_with_row(self, parts: &[&str], is_whole: IsWhole) -> bool {
        let mut rests = (1..parts.len().min(LOOKAHEAD))
            .filter_map(|skip| self.whole_line(&parts[skip..], is_whole));
        rests.any(|rest| rest.trim().contains(' '))
    }

    /// The longest whole line at the start of `lines` and the number of its parts, if it has
    /// several.
    fn longest_line(self, lines: &[&str], is_whole: IsWhole) -> Option<(usize, String)> {
        let mut longest: Option<(usize, String)> = None;
        for count in 1..=lines.len().min(MOST_PARTS) {
            let parts = &lines[..count];
            let found = longest.as_ref().map_or(0, |(count, _)| *count);
            if parts[count - 1].trim().is_empty() || count > found + LOOKAHEAD {
                break;
            }
            if count > 1
                && let Some(line) = self.whole_line(parts, is_whole)
                && !self.ends_with_row(parts, is_whole)
            {
                longest = Some((count, line));
            }
        }
        longest
    }

    /// The lines as they were before the wrapping, each with its parts.
    fn split<'a>(
        self,
        mut lines: &'a [&'a str],
        is_whole: IsWhole,
    ) -> impl Iterator<Item = (&'a [&'a str], String)> {
        std::iter::from_fn(move || {
            let first = lines.first()?;
            let (count, line) =
                self.longest_line(lines, is_whole).unwrap_or_else(|| (1, first.to_string()));
            let (parts, rest) = lines.split_at(count);
            lines = rest;
            Some((parts, line))
        })
    }
}

/// The length of the longest part that has a continuation.
fn width_of(parts: &[&str]) -> usize {
    parts.iter().rev().skip(1).map(|part| part.chars().count()).max().unwrap_or(0)
}

/// A line as the tool printed it.
pub struct Row<'a> {
    pub text: String,
    /// The line of the paste in which it begins.
    pub line: Line<'a>,
    /// Where each further line of the paste begins in `text`.
    breaks: Vec<usize>,
}

/// Splits the paste into rows, undoing any wrapping.
pub fn rows(text: &Text, is_whole: IsWhole) -> Vec<Row<'_>> {
    let head = &text.as_str()[..text.as_str().floor_char_boundary(HEAD_BYTES)];
    let Some(breaks) = Breaks::of(&head.lines().collect::<Vec<_>>(), is_whole) else {
        return text.lines().map(Row::of).collect();
    };

    let lines: Vec<_> = text.lines().map(|line| line.text).collect();
    let row = |(parts, joined): (&[&str], String)| {
        let starts = parts.windows(2).scan(0, |start, pair| {
            *start += pair[0].len();
            *start += joined.get(*start..)?.find(pair[1])?;
            Some(*start)
        });
        Some(Row {
            line: text.line(text.span(parts[0]).line)?,
            breaks: starts.collect(),
            text: joined,
        })
    };
    breaks.split(&lines, is_whole).filter_map(row).collect()
}

impl<'a> Row<'a> {
    pub fn of(line: Line<'a>) -> Row<'a> {
        Row { text: line.text.into(), line, breaks: Vec::new() }
    }

    pub fn words(&self) -> Vec<&str> {
        self.text.split_whitespace().filter(|word| *word != "|").collect()
    }

    /// The text from the first of some words to the last.
    pub fn joined(&self, words: &[&str]) -> &str {
        let start = words.first().and_then(|first| offset_in(&self.text, first));
        let end = words.last().and_then(|last| Some(offset_in(&self.text, last)? + last.len()));
        start.zip(end).map_or("", |(start, end)| &self.text[start..end])
    }

    /// Where a slice of `text` begins in the paste.
    pub fn span(&self, part: &str) -> Span {
        let Some(offset) = offset_in(&self.text, part) else { return Span::default() };
        let earlier = &self.breaks[..self.breaks.partition_point(|start| *start <= offset)];
        let from = (offset - earlier.last().unwrap_or(&0)) as u32;
        Span { line: self.line.number + earlier.len() as u32, from, to: from + part.len() as u32 }
    }

    /// Labels a slice of `text` as `field` in the paste, and returns its place.
    pub fn mark(&self, part: &str, field: &str) -> Span {
        self.line.paste.mark_at(self.span(part), field)
    }

    pub fn cell<'p>(&self, value: &'p str, field: &str) -> Located<&'p str> {
        Located { value, at: self.mark(value, field) }
    }
}
