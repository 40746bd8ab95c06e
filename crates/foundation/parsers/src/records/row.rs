//! Gives the records of all formats one interface. A [`Row`] is a row of a table, a JSON object or
//! a line of a log, and a [`Place`] says where in such a record a field is.

use super::json::Members;
use super::log::Part;
use explainer::own_data::{Line, Span};

/// A list of texts in one buffer, so that reading a row allocates nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Texts {
    text: String,
    /// The offset in `text` at which each entry ends.
    ends: Vec<usize>,
}

impl Texts {
    pub fn of(texts: &[&str]) -> Texts {
        texts.iter().copied().collect()
    }

    /// Adds an entry.
    pub fn push(&mut self, text: &str) {
        self.text.push_str(text);
        self.ends.push(self.text.len());
    }

    /// Appends to the last entry.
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
        let start = if index == 0 { 0 } else { self.ends[index - 1] };
        self.text.get(start..end)
    }

    pub fn iter(&self) -> impl Iterator<Item = &str> {
        (0..self.len()).filter_map(|index| self.get(index))
    }
}

impl<'a> FromIterator<&'a str> for Texts {
    fn from_iter<I: IntoIterator<Item = &'a str>>(entries: I) -> Texts {
        let mut texts = Texts::default();
        for entry in entries {
            texts.push(entry);
        }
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
    /// The path of a member of a nested log's JSON object. See `Layout::message`.
    Inner(String),
    /// A part of a record's text.
    Part(Part),
    /// The whole text of a record.
    Text,
}

/// One record: a row of a table, a JSON object, or a line of a log.
#[derive(Clone, Copy, Default)]
pub struct Row<'a> {
    /// Only in a table.
    pub(super) cells: Option<&'a Texts>,
    /// Only in JSON.
    pub(super) members: Option<&'a Members>,
    /// Only if a field holds a line of another log, and that line is a JSON object.
    pub(super) inner: Option<&'a Members>,
    /// The line of a log. In a table or in JSON, this is the field that holds such a line, if there
    /// is one.
    pub(super) text: &'a str,
    /// The line of the paste in which the record ends. `None` in a `Sample`.
    pub(super) line: Option<Line<'a>>,
    /// The positions of the values, and then of their names. Only the first records have them.
    pub(super) spans: &'a [(Place, Span)],
}

impl<'a> Row<'a> {
    pub(super) fn of_cells(cells: &'a Texts) -> Row<'a> {
        Row { cells: Some(cells), ..Row::default() }
    }

    pub(super) fn of_members(members: &'a Members) -> Row<'a> {
        Row { members: Some(members), ..Row::default() }
    }

    /// The value of a field, or `None` if this record does not have the field.
    pub fn find(&self, place: &Place) -> Option<&'a str> {
        match place {
            Place::Column(index) => self.cells?.get(*index),
            Place::Member(path) => self.members?.all(path).next(),
            Place::Inner(path) => self.inner?.all(path).next(),
            Place::Part(part) => part.find(self.text),
            Place::Text => Some(self.text),
        }
    }

    /// The position of a field's value in the paste. Past the first records, it is found only
    /// within a line of ordinary length.
    pub fn span(&self, wanted: &Place) -> Span {
        const MOST_LINE_BYTES: usize = 4 << 10;
        if let Some((_, at)) = self.spans.iter().find(|(place, _)| place == wanted) {
            return *at;
        }
        if let Some(line) = self.line
            && line.text.len() <= MOST_LINE_BYTES
            && let Some(value) = self.find(wanted)
        {
            return line.span(value);
        }
        Span::default()
    }

    /// Shows the record to the user as not judged, with a description such as “a row of totals”.
    pub fn skip(&self, description: &'static str) {
        let Some(line) = self.line else { return };
        for (_, at) in self.spans {
            line.paste.skip(*at, description);
        }
    }

    /// The value of an optional field. It is empty if the record has none, or one such as `NULL`.
    pub fn get(&self, place: Option<&Place>) -> &'a str {
        let value = place.and_then(|place| self.find(place));
        value.filter(|value| !is_missing(value)).unwrap_or_default()
    }

    /// The values after the first one, if the field is a JSON array.
    pub fn further(&self, place: &Place) -> impl Iterator<Item = &'a str> {
        let values = match (place, self.members) {
            (Place::Member(path), Some(members)) => Some(members.all(path)),
            _ => None,
        };
        values.into_iter().flatten().skip(1)
    }

    /// Whether this is a row of sums below a table, whose first value is a word such as “Total”.
    /// That word does not count in the field `unless`, where it may be ordinary data.
    pub fn is_total(&self, unless: Option<&Place>) -> bool {
        const LABELS: [&str; 7] =
            ["total", "totals", "grand total", "sum", "average", "summe", "gesamt"];
        let Some(cells) = self.cells else { return false };
        let first_filled = cells.iter().enumerate().find(|(_, cell)| !cell.is_empty());
        let Some((column, cell)) = first_filled else { return false };

        let word = cell.trim_end_matches(':');
        LABELS.iter().any(|label| word.eq_ignore_ascii_case(label))
            && unless != Some(&Place::Column(column))
    }

    /// Fails for a row of sums.
    pub fn unless_total(&self) -> Result<(), String> {
        if self.is_total(None) {
            Err("this seems to be a row of sums, and is left out".into())
        } else {
            Ok(())
        }
    }

    /// Whether the record may be a title or a row of units, because it has no digits.
    pub fn is_heading(&self) -> bool {
        let has_digit = |text: &str| text.contains(|letter: char| letter.is_ascii_digit());
        let has_digit_in_cell = self.cells.is_some_and(|cells| cells.iter().any(has_digit));
        self.members.is_none() && !has_digit_in_cell && !has_digit(self.text)
    }

    /// The places of all fields that this record has.
    pub(super) fn places(&self) -> Vec<Place> {
        const MOST_OF_A_KIND: usize = 200;
        let mut places = Vec::new();
        if let Some(cells) = self.cells {
            places.extend((0..cells.len().min(MOST_OF_A_KIND)).map(Place::Column));
        }
        if let Some(members) = self.members {
            let paths = members.paths.iter().take(MOST_OF_A_KIND);
            places.extend(paths.map(|path| Place::Member(path.into())));
        }
        if let Some(inner) = self.inner {
            let paths = inner.paths.iter().take(MOST_OF_A_KIND);
            places.extend(paths.map(|path| Place::Inner(path.into())));
        }
        places.extend(Part::all_in(self.text).into_iter().map(Place::Part));
        places
    }
}

/// Whether a value is what logs and databases write if there is none.
pub fn is_missing(value: &str) -> bool {
    matches!(value, "" | "-" | "–" | "NULL" | "null" | "\\N" | "N/A")
}
