//! A record of any format, and the places of its fields.

use super::json::Members;
use super::log::Part;
use explainer::own_data::{Line, Span};

/// A list of texts in one buffer, so that reading a row allocates nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Texts {
    text: String,
    ends: Vec<usize>,
}

impl Texts {
    pub fn push(&mut self, text: &str) {
        self.text.push_str(text);
        self.ends.push(self.text.len());
    }

    pub fn extend_last(&mut self, text: &str) {
        self.ends.pop();
        self.push(text);
    }

    pub fn clear(&mut self) {
        self.text.clear();
        self.ends.clear();
    }

    pub fn len(&self) -> usize {
        self.ends.len()
    }

    pub fn is_empty(&self) -> bool {
        self.ends.is_empty()
    }

    pub fn get(&self, index: usize) -> Option<&str> {
        let end = *self.ends.get(index)?;
        self.text.get(index.checked_sub(1).map_or(0, |before| self.ends[before])..end)
    }

    pub fn iter(&self) -> impl Iterator<Item = &str> {
        (0..self.len()).filter_map(|index| self.get(index))
    }
}

impl<'a> FromIterator<&'a str> for Texts {
    fn from_iter<I: IntoIterator<Item = &'a str>>(all: I) -> Texts {
        let mut texts = Texts::default();
        all.into_iter().for_each(|text| texts.push(text));
        texts
    }
}

/// Where a field is in each record.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Place {
    /// A column of a table, counted from 0.
    Column(usize),
    /// The path of a member of a JSON object.
    Member(String),
    /// The path of a member of the JSON object that a record's text is.
    Inner(String),
    /// A part of a record's text.
    Part(Part),
    /// The whole text of a record.
    Text,
}

/// One record: a row of a table, a JSON object, or a line of a log.
#[derive(Clone, Copy, Default)]
pub struct Row<'a> {
    pub(super) cells: Option<&'a Texts>,
    pub(super) members: Option<&'a Members>,
    pub(super) inner: Option<&'a Members>,
    /// The line of a log. In a table or in JSON, this is the field that holds such a line, if there
    /// is one.
    pub(super) text: &'a str,
    /// The line in which the record ends.
    pub(super) line: Option<Line<'a>>,
    /// Where the values stand, and then their names.
    pub(super) spans: &'a [(Place, Span)],
}

impl<'a> Row<'a> {
    /// The value of a field. `None`: this record does not have the field.
    pub fn find(&self, place: &Place) -> Option<&'a str> {
        match place {
            Place::Column(index) => self.cells?.get(*index),
            Place::Member(path) => self.members?.all(path).next(),
            Place::Inner(path) => self.inner?.all(path).next(),
            Place::Part(part) => part.find(self.text),
            Place::Text => Some(self.text),
        }
    }

    /// Where a field stands. Past the first records, it is found only within a line of ordinary
    /// length.
    pub fn span(&self, place: &Place) -> Span {
        const MOST_LINE_BYTES: usize = 4 << 10;
        let known = self.spans.iter().find(|(known, _)| known == place).map(|(_, at)| *at);
        let line = self.line.filter(|line| line.text.len() <= MOST_LINE_BYTES);
        known.or_else(|| Some(line?.span(self.find(place)?))).unwrap_or_default()
    }

    /// Shows the record as not judged, with what it is: “a row of totals”.
    pub fn skip(&self, what: &'static str) {
        if let Some(line) = self.line {
            self.spans.iter().for_each(|(_, at)| line.paste.skip(*at, what));
        }
    }

    /// The value of an optional field, or an empty text if it has none.
    pub fn get(&self, place: Option<&Place>) -> &'a str {
        place
            .and_then(|place| self.find(place))
            .filter(|value| !is_missing(value))
            .unwrap_or_default()
    }

    /// The values after the first one, if the field is a JSON array.
    pub fn further(&self, place: &Place) -> impl Iterator<Item = &'a str> {
        let all = match (place, self.members) {
            (Place::Member(path), Some(members)) => Some(members.all(path).skip(1)),
            _ => None,
        };
        all.into_iter().flatten()
    }

    /// Whether this is a row of sums below a table. The field `unless` may hold any word.
    pub fn is_total(&self, unless: Option<&Place>) -> bool {
        const WORDS: [&str; 7] =
            ["total", "totals", "grand total", "sum", "average", "summe", "gesamt"];
        let first =
            self.cells.and_then(|cells| cells.iter().enumerate().find(|cell| !cell.1.is_empty()));
        first.is_some_and(|(index, cell)| {
            WORDS.iter().any(|word| cell.trim_end_matches(':').eq_ignore_ascii_case(word))
                && unless != Some(&Place::Column(index))
        })
    }

    /// Rejects a row of sums.
    pub fn unless_total(&self) -> Result<(), String> {
        if self.is_total(None) {
            Err("this seems to be a row of sums, and is left out".into())
        } else {
            Ok(())
        }
    }

    /// Whether the record has no digits, as a title or a row of units has none.
    pub fn is_heading(&self) -> bool {
        let mut texts = self.cells.into_iter().flat_map(Texts::iter).chain([self.text]);
        self.members.is_none() && !texts.any(|text| text.contains(|c: char| c.is_ascii_digit()))
    }

    pub(super) fn places(&self) -> Vec<Place> {
        let paths = |members: Option<&'a Members>| {
            members.into_iter().flat_map(|it| it.paths.iter()).take(200)
        };
        let mut all: Vec<Place> =
            (0..self.cells.map_or(0, Texts::len).min(200)).map(Place::Column).collect();
        all.extend(paths(self.members).map(|path| Place::Member(path.into())));
        all.extend(paths(self.inner).map(|path| Place::Inner(path.into())));
        all.extend(Part::all_in(self.text).into_iter().map(Place::Part));
        all
    }
}

/// Whether a value is what logs and databases write if there is none.
pub fn is_missing(value: &str) -> bool {
    matches!(value, "" | "-" | "–" | "NULL" | "null" | "\\N" | "N/A")
}
