//! Finds where the values of the first records stand in a paste, and marks them. Parsers unquote
//! and join values, so each is looked for after the one before it.

use super::layout::{Format, Layout};
use super::log::Part;
use super::row::{Place, Row};
use explainer::own_data::{Line, Span, Text, find_word, offset_in};
use std::ops::Range;

const MOST_RECORDS: usize = 200;
/// How far from the value before a value is looked for, in bytes.
const REACH: usize = 16 << 10;
/// A search that fails has gone through all of `REACH`, so only this many may.
const MOST_MISSES: usize = 2_000;
/// How many bytes may stand between a name and its value.
const MOST_GAP: usize = 40;

pub struct Locator {
    /// Each field that is read, with its name in the reader's table of fields.
    roles: Vec<(&'static str, Place)>,
    message: Option<Place>,
    header: Vec<String>,
    has_seen_header: bool,
    is_one_record_a_line: bool,
    /// The offset in the paste after the last value.
    cursor: usize,
    /// The offset after each value of the last record. Some JSON has an array for each column.
    ends: Vec<usize>,
    records: usize,
    misses: usize,
}

impl Locator {
    pub fn new(Layout { format, message }: &Layout, roles: Vec<(&'static str, Place)>) -> Locator {
        Locator {
            roles,
            message: message.clone(),
            header: format.header().to_vec(),
            has_seen_header: false,
            is_one_record_a_line: matches!(format, Format::Log | Format::Table(_))
                && !format.is_printed(),
            cursor: 0,
            ends: Vec::new(),
            records: 0,
            misses: 0,
        }
    }

    /// Marks the headings, if a line without a record is the header.
    pub fn mark_header(&mut self, line: Line) {
        let Some((_, end)) = bounds(line).filter(|_| !self.header.is_empty()) else { return };
        let mut rest = line.text;
        let mut headings = Vec::new();
        for name in &self.header {
            let Some(at) = find_word(rest, name) else { return };
            headings.push(line.span(&rest[at..at + name.len()]));
            rest = &rest[at + name.len()..];
        }
        for (column, at) in headings.into_iter().enumerate() {
            for role in self.roles_of(&Place::Column(column)) {
                line.paste.mark_heading(at, role);
            }
        }
        self.cursor = end;
        self.has_seen_header = true;
    }

    /// Marks the record that ends in this line, and returns where its fields stand.
    pub fn mark_record(&mut self, line: Line, row: &Row) -> Vec<(Place, Span)> {
        let (paste, Some((start, end))) = (line.paste, bounds(line)) else { return Vec::new() };
        let is_multiline =
            row.cells.is_some_and(|cells| cells.iter().any(|it| !line.text.contains(verbatim(it))));
        let floor = if self.is_one_record_a_line && !is_multiline { start } else { 0 };
        self.cursor = self.cursor.max(floor);
        self.records += 1;
        if self.records > MOST_RECORDS || self.misses > MOST_MISSES {
            paste.end_marks(span(paste, self.cursor..self.cursor));
            return Vec::new();
        }
        let mut spans = Vec::new();
        let mut names = Vec::new();
        let mut message_start = start;
        let values = self.values(row);
        self.ends.resize(values.len(), self.cursor);
        for (index, (place, name, value)) in values.into_iter().enumerate() {
            let last_end = self.ends[index].max(floor);
            let found = self.find_named(paste, &name, value, self.cursor.max(last_end)..end);
            let Some([name, value]) =
                found.or_else(|| self.find_named(paste, &name, value, last_end..end))
            else {
                continue;
            };
            (self.cursor, self.ends[index]) = (value.end, value.end);
            if self.message.as_ref() == Some(&place) {
                message_start = value.start;
            }
            names.push((place.clone(), span(paste, name)));
            spans.push((place, span(paste, value)));
        }
        for (_, place) in self.roles.clone() {
            if let Some([name, value]) = self.find_part(paste, row, &place, message_start..end) {
                names.push((place.clone(), span(paste, name)));
                spans.push((place, span(paste, value)));
            }
        }
        spans.append(&mut names);
        for (place, at) in &spans {
            self.roles_of(place).for_each(|role| _ = paste.mark_at(*at, role));
        }
        spans
    }

    fn roles_of(&self, place: &Place) -> impl Iterator<Item = &'static str> {
        self.roles.iter().filter(move |(_, read)| read == place).map(|(role, _)| *role)
    }

    /// In the order of the text, each with the name that stands before it, if any.
    fn values<'a>(&self, row: &Row<'a>) -> Vec<(Place, String, &'a str)> {
        let names =
            if self.has_seen_header || self.is_one_record_a_line { &[] } else { &self.header[..] };
        let cells = row.cells.into_iter().flat_map(|cells| cells.iter().enumerate());
        let cells = cells.map(|(at, value)| {
            (Place::Column(at), names.get(at).cloned().unwrap_or_default(), value)
        });
        let mut earlier = "";
        let members =
            row.members.into_iter().flat_map(|it| it.paths.iter().zip(it.values.iter())).map(
                |(path, value)| {
                    let name = path.rsplit('.').next().unwrap_or(path);
                    let is_in_array = std::mem::replace(&mut earlier, path) == path
                        || !name.contains(char::is_alphabetic);
                    (
                        Place::Member(path.into()),
                        if is_in_array { String::new() } else { name.into() },
                        value,
                    )
                },
            );
        cells.chain(members).collect()
    }

    /// Finds the name and the value of a field within a record's text.
    fn find_part(
        &mut self,
        paste: &Text,
        row: &Row,
        place: &Place,
        within: Range<usize>,
    ) -> Option<[Range<usize>; 2]> {
        let name = match place {
            Place::Column(_) | Place::Member(_) => return None,
            Place::Inner(path) => path.rsplit('.').next()?,
            Place::Part(Part::Pair(name)) => name,
            _ => "",
        };
        let value = row.find(place)?;
        let Some(at) = offset_in(paste.as_str(), value) else {
            return self.find_named(paste, name, value, within);
        };
        let name_end = paste.as_str()[..at].trim_end_matches(['=', ':', '"', ' ']).len();
        let name_start = paste.as_str()[..name_end].strip_suffix(name).map_or(name_end, str::len);
        Some([name_start..name_end, at..at + value.len()])
    }

    /// Finds a value, and its name if that stands just before it. A query's reply may list the
    /// names elsewhere.
    fn find_named(
        &mut self,
        paste: &Text,
        name: &str,
        value: &str,
        within: Range<usize>,
    ) -> Option<[Range<usize>; 2]> {
        if let Some(name) = self.find(paste, name, within.clone())
            && let Some(value) = self.find(paste, value, name.end..within.end)
            && value.start - name.end <= MOST_GAP
        {
            return Some([name, value]);
        }
        Some([0..0, self.find(paste, value, within)?])
    }

    /// Of a value that was escaped or joined, only the start is found.
    fn find(&mut self, paste: &Text, value: &str, within: Range<usize>) -> Option<Range<usize>> {
        if value.is_empty() || self.misses > MOST_MISSES {
            return None;
        }
        let rest = paste.as_str().get(within.clone())?;
        let near = &rest[..rest.floor_char_boundary(REACH + value.len())];
        let mut forms = [value, verbatim(value)].into_iter().filter(|form| !form.is_empty());
        let found =
            forms.find_map(|form| Some((within.start + find_word(near, form)?, form.len())));
        self.misses += usize::from(found.is_none());
        found.map(|(at, length)| at..at + length)
    }
}

/// The start of a value, up to the first sign that a parser may have changed.
fn verbatim(value: &str) -> &str {
    value.split([' ', '"', '\'', '\\', '\n']).next().unwrap_or_default()
}

fn span(paste: &Text, bytes: Range<usize>) -> Span {
    paste.span(paste.as_str().get(bytes).unwrap_or_default())
}

/// The offsets of a line's start and end in its paste. `None` if the paste takes no more marks.
fn bounds(line: Line) -> Option<(usize, usize)> {
    if line.paste.end_of_marks().is_some() {
        return None;
    }
    let kept = line.paste.line(line.number)?.text;
    offset_in(line.paste.as_str(), kept).map(|start| (start, start + kept.len()))
}
