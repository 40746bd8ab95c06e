//! Finds where the values of the first records are in a paste, and marks them for the user.
//!
//! The parsers unquote, unescape and join values, so a record holds copies that do not know their
//! positions. The locator searches the paste for each value again, starting after the previous one.
//! All offsets here are bytes from the start of the whole paste.

use super::layout::{Format, Layout};
use super::log::Part;
use super::row::{Place, Row};
use explainer::own_data::{Line, Span, Text, find_word, offset_in};
use std::ops::Range;

/// Later records are not marked.
const MOST_RECORDS: usize = 200;
/// How far after the previous value a value is looked for.
const SEARCH_BYTES: usize = 16 << 10;
/// A search that fails has gone through all of `SEARCH_BYTES`, so only this many may.
const MOST_FAILED_SEARCHES: usize = 2_000;
/// How many bytes may be between a name and its value.
const MOST_GAP: usize = 40;

/// A value of a record that is to be located.
struct Wanted<'a> {
    place: Place,
    /// The name that precedes it in the text. Empty if there is none.
    name: String,
    value: &'a str,
}

/// The offsets of a value and of the name before it. `name` is empty if there is none.
struct Position {
    name: Range<usize>,
    value: Range<usize>,
}

pub struct Locator {
    /// Each field that is read, with its name in `Import::fields`.
    roles: Vec<(&'static str, Place)>,
    /// See `Layout::message`.
    message: Option<Place>,
    header: Vec<String>,
    has_seen_header: bool,
    has_one_record_per_line: bool,
    /// The offset after the last value that was found.
    cursor: usize,
    /// The offset after each value of the previous record. If JSON has an array for each column, a
    /// value follows the one of its own column, and may be before `cursor`.
    previous_ends: Vec<usize>,
    record_count: usize,
    failed_searches: usize,
}

impl Locator {
    pub fn new(layout: &Layout, roles: Vec<(&'static str, Place)>) -> Locator {
        let Layout { format, message } = layout;
        let has_one_record_per_line =
            matches!(format, Format::Log | Format::Table(_)) && !format.is_printed();
        Locator {
            roles,
            message: message.clone(),
            header: format.header().to_vec(),
            has_seen_header: false,
            has_one_record_per_line,
            cursor: 0,
            previous_ends: Vec::new(),
            record_count: 0,
            failed_searches: 0,
        }
    }

    /// Marks the headings, if a line without a record has all column names in their order.
    pub fn mark_header(&mut self, line: Line) {
        if self.header.is_empty() {
            return;
        }
        let Some(line_range) = markable_range(line) else { return };

        let mut rest = line.text;
        let mut headings = Vec::new();
        for name in &self.header {
            let Some(start) = find_word(rest, name) else { return };
            let end = start + name.len();
            headings.push(line.span(&rest[start..end]));
            rest = &rest[end..];
        }

        for (column, at) in headings.into_iter().enumerate() {
            for role in self.roles_of(&Place::Column(column)) {
                line.paste.mark_heading(at, role);
            }
        }
        self.cursor = line_range.end;
        self.has_seen_header = true;
    }

    /// Marks the record that ends in this line. Returns the spans of its values, and then the spans
    /// of their names.
    pub fn mark_record(&mut self, line: Line, row: &Row) -> Vec<(Place, Span)> {
        let Some(line_range) = markable_range(line) else { return Vec::new() };
        let paste = line.paste;
        let is_within_line = self.has_one_record_per_line && !has_cell_in_earlier_line(row, line);
        let earliest = if is_within_line { line_range.start } else { 0 };
        self.cursor = self.cursor.max(earliest);

        self.record_count += 1;
        if self.record_count > MOST_RECORDS || self.failed_searches > MOST_FAILED_SEARCHES {
            paste.end_marks(span(paste, self.cursor..self.cursor));
            return Vec::new();
        }

        let mut positions = self.locate_values(paste, row, earliest..line_range.end);
        let message = positions.iter().rfind(|(place, _)| self.message.as_ref() == Some(place));
        let text_start = message.map_or(line_range.start, |(_, position)| position.value.start);
        for (_, place) in self.roles.clone() {
            let within = text_start..line_range.end;
            if let Some(position) = self.locate_in_text(paste, row, &place, within) {
                positions.push((place, position));
            }
        }

        let mut spans = Vec::new();
        let mut name_spans = Vec::new();
        for (place, Position { name, value }) in positions {
            spans.push((place.clone(), span(paste, value)));
            name_spans.push((place, span(paste, name)));
        }
        spans.append(&mut name_spans);
        for (place, at) in &spans {
            for role in self.roles_of(place) {
                paste.mark_at(*at, role);
            }
        }
        spans
    }

    fn roles_of(&self, wanted: &Place) -> impl Iterator<Item = &'static str> {
        self.roles.iter().filter(move |(_, place)| place == wanted).map(|(role, _)| *role)
    }

    /// Locates all cells and members of a record. Even those that are not read move the cursor, so
    /// that an equal value further on is not mistaken for them.
    fn locate_values(
        &mut self,
        paste: &Text,
        row: &Row,
        within: Range<usize>,
    ) -> Vec<(Place, Position)> {
        let wanted = self.wanted_values(row);
        self.previous_ends.resize(wanted.len(), self.cursor);

        let mut positions = Vec::new();
        for (index, Wanted { place, name, value }) in wanted.into_iter().enumerate() {
            let after_previous_record = self.previous_ends[index].max(within.start);
            let after_cursor = self.cursor.max(after_previous_record);
            let position =
                self.find_named(paste, &name, value, after_cursor..within.end).or_else(|| {
                    self.find_named(paste, &name, value, after_previous_record..within.end)
                });
            if let Some(position) = position {
                self.cursor = position.value.end;
                self.previous_ends[index] = position.value.end;
                positions.push((place, position));
            }
        }
        positions
    }

    /// The cells and members of a record, in the order of the text.
    fn wanted_values<'a>(&self, row: &Row<'a>) -> Vec<Wanted<'a>> {
        let mut wanted = Vec::new();
        if let Some(cells) = row.cells {
            // If the names were in no header line, each may precede its value, as in psql's `\x`.
            let are_names_inline = !self.has_seen_header && !self.has_one_record_per_line;
            let names = if are_names_inline { &self.header[..] } else { &[] };
            for (column, value) in cells.iter().enumerate() {
                let name = names.get(column).cloned().unwrap_or_default();
                wanted.push(Wanted { place: Place::Column(column), name, value });
            }
        }

        if let Some(members) = row.members {
            let mut previous_path = "";
            for (path, value) in members.iter() {
                // Of an array, only the first element follows the key.
                let key = path.rsplit('.').next().unwrap_or(path);
                let follows_key = path != previous_path && key.contains(char::is_alphabetic);
                let name = if follows_key { key.into() } else { String::new() };
                wanted.push(Wanted { place: Place::Member(path.into()), name, value });
                previous_path = path;
            }
        }
        wanted
    }

    /// Locates a field that is a part of the record's text, or of the JSON in its message.
    fn locate_in_text(
        &mut self,
        paste: &Text,
        row: &Row,
        place: &Place,
        within: Range<usize>,
    ) -> Option<Position> {
        let name = match place {
            Place::Column(_) | Place::Member(_) => return None,
            Place::Inner(path) => path.rsplit('.').next()?,
            Place::Part(Part::Pair(name)) => name,
            _ => "",
        };
        let value = row.find(place)?;
        let Some(value_start) = offset_in(paste.as_str(), value) else {
            return self.find_named(paste, name, value, within);
        };

        // The value is a slice of the paste, so no search is needed.
        let up_to_name_end = paste.as_str()[..value_start].trim_end_matches(['=', ':', '"', ' ']);
        let before_name = up_to_name_end.strip_suffix(name).unwrap_or(up_to_name_end);
        Some(Position {
            name: before_name.len()..up_to_name_end.len(),
            value: value_start..value_start + value.len(),
        })
    }

    /// Finds a value, and its name if the name is just before it. A query's reply may list the
    /// names elsewhere.
    fn find_named(
        &mut self,
        paste: &Text,
        name: &str,
        value: &str,
        within: Range<usize>,
    ) -> Option<Position> {
        if let Some(name) = self.find(paste, name, within.clone())
            && let Some(value) = self.find(paste, value, name.end..within.end)
            && value.start - name.end <= MOST_GAP
        {
            return Some(Position { name, value });
        }
        Some(Position { name: 0..0, value: self.find(paste, value, within)? })
    }

    /// Searches the paste for a value. Of one that was escaped or joined, only the start is found.
    fn find(&mut self, paste: &Text, value: &str, within: Range<usize>) -> Option<Range<usize>> {
        if value.is_empty() || self.failed_searches > MOST_FAILED_SEARCHES {
            return None;
        }
        let rest = paste.as_str().get(within.clone())?;
        let searched = &rest[..rest.floor_char_boundary(SEARCH_BYTES + value.len())];

        for needle in [value, unchanged_start(value)] {
            if !needle.is_empty()
                && let Some(offset) = find_word(searched, needle)
            {
                let start = within.start + offset;
                return Some(start..start + needle.len());
            }
        }
        self.failed_searches += 1;
        None
    }
}

/// Whether a row of CSV began before the line in which it ends.
fn has_cell_in_earlier_line(row: &Row, line: Line) -> bool {
    let Some(cells) = row.cells else { return false };
    cells.iter().any(|cell| !line.text.contains(unchanged_start(cell)))
}

/// The start of a value, up to the first character that a parser may have changed.
fn unchanged_start(value: &str) -> &str {
    value.split([' ', '"', '\'', '\\', '\n']).next().unwrap_or_default()
}

fn span(paste: &Text, offsets: Range<usize>) -> Span {
    paste.span(paste.as_str().get(offsets).unwrap_or_default())
}

/// The offsets of a line. `None` if the paste has not kept it, or takes no more marks.
fn markable_range(line: Line) -> Option<Range<usize>> {
    if line.paste.end_of_marks().is_some() {
        return None;
    }
    let kept = line.paste.line(line.number)?.text;
    let start = offset_in(line.paste.as_str(), kept)?;
    Some(start..start + kept.len())
}
