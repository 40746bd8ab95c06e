//! Holds the first records of an input, field by field. All guesses about what the fields mean are
//! made from this sample, before the whole input is read.

use super::filter::Filter;
use super::json::{self, UNNAMED_CELL};
use super::layout::{Format, Layout};
use super::log::{self, Part};
use super::names;
use super::parser::Parser;
use super::row::{Place, Row};
use super::table::{Table, is_number_or_time};
use crate::duration;
use link::shorten;
use std::collections::BTreeSet;

/// How many lines decide the format, and how many records the fields.
const MOST_RECORDS: usize = 400;
const MOST_FIELDS: usize = 200;
/// Only this many bytes of a line of a log or a table are examined.
const MOST_BYTES_OF_A_LINE: usize = 8 << 10;
const MOST_BYTES_OF_A_VALUE: usize = 400;

/// A field, with its values in the first records.
#[derive(Debug)]
pub struct Field {
    pub place: Place,
    /// The name that the input gives it. Empty if there is none.
    pub name: String,
    /// Its name for the user, such as `column 2 (timestamp)`.
    pub label: String,
    /// A value for each record, which is empty if the record has none.
    pub values: Vec<String>,
}

impl Field {
    /// The values that are not empty.
    pub fn filled(&self) -> impl Iterator<Item = &str> {
        self.values.iter().map(String::as_str).filter(|value| !value.is_empty())
    }

    /// The share of all records, from 0 to 1, in which this field has a value that passes a test.
    pub fn share(&self, test: impl Fn(&str) -> bool) -> f64 {
        let passing = self.filled().filter(|value| test(value)).count();
        passing as f64 / self.values.len().max(1) as f64
    }

    /// The share of all records in which this field has a value.
    pub(super) fn filled_share(&self) -> f64 {
        self.share(|_| true)
    }

    /// Whether at least half of the records have a value.
    pub(super) fn is_mostly_filled(&self) -> bool {
        self.filled_share() >= 0.5
    }

    /// Whether the field has values, and at least half of them pass a test.
    pub fn is_mostly(&self, test: impl Fn(&str) -> bool) -> bool {
        let passing = self.filled().filter(|value| test(value)).count();
        passing > 0 && passing * 2 >= self.filled().count()
    }

    /// The number of different values.
    pub fn distinct(&self) -> usize {
        let values: BTreeSet<&str> = self.filled().collect();
        values.len()
    }

    /// The values that are bare numbers.
    pub fn numbers(&self) -> Vec<f64> {
        self.filled().filter_map(duration::number).collect()
    }

    pub fn is_numeric(&self) -> bool {
        self.is_mostly(|value| duration::number(value).is_some())
    }

    /// Whether any of its numbers is not whole.
    pub(super) fn has_fractions(&self) -> bool {
        self.numbers().iter().any(|number| number.fract() != 0.0)
    }

    /// Whether the field's numbers vary, and mostly rise or mostly fall.
    pub fn is_ordered(&self) -> bool {
        const LEAST_STEPS_PER_EXCEPTION: usize = 5;
        let numbers: Vec<f64> = self.filled().filter_map(duration::value).collect();
        let rises = numbers.windows(2).filter(|pair| pair[0] < pair[1]).count();
        let falls = numbers.windows(2).filter(|pair| pair[0] > pair[1]).count();
        let with_trend = rises.max(falls);
        let against_trend = rises.min(falls);
        with_trend > 0 && against_trend * LEAST_STEPS_PER_EXCEPTION <= with_trend
    }

    /// Whether the field numbers the records: each value is one more than the one before.
    pub fn is_counter(&self) -> bool {
        let numbers = self.numbers();
        numbers.len() > 2 && numbers.windows(2).all(|pair| pair[1] - pair[0] == 1.0)
    }

    /// Whether all values are usual HTTP status codes, and 200 is among them.
    pub fn is_status(&self) -> bool {
        let is_code = |value: &str| {
            matches!(value.parse::<u32>(), Ok(200..=206 | 301..=308 | 400..=429 | 499..=504))
        };
        self.filled().all(is_code) && self.filled().any(|value| value == "200")
    }

    /// Whether the field is known only by its position: a column without a name, a word, or an
    /// element of an array.
    pub fn is_positional(&self) -> bool {
        match &self.place {
            Place::Column(_) | Place::Part(Part::Word(_)) => self.name.is_empty(),
            Place::Member(path) => path.is_empty() || path.starts_with(UNNAMED_CELL),
            _ => false,
        }
    }

    /// Whether the format itself delimits the field, unlike one that was found within a text.
    pub(super) fn is_column_or_member(&self) -> bool {
        matches!(self.place, Place::Column(_) | Place::Member(_))
    }
}

pub struct Sample<'a> {
    /// The lines from which the records were read.
    lines: &'a [&'a str],
    pub layout: Layout,
    pub fields: Vec<Field>,
    /// The `Row::text` of each record.
    pub(super) texts: Vec<String>,
}

fn truncated(text: &str, most_bytes: usize) -> &str {
    &text[..text.floor_char_boundary(most_bytes)]
}

impl<'a> Sample<'a> {
    /// Examines the first lines of an input, none of which is blank.
    pub fn of(lines: &'a [&'a str]) -> Sample<'a> {
        let mut first_lines = Vec::new();
        for &line in lines.iter().take(MOST_RECORDS) {
            // A line of JSON may be a whole document.
            let is_json = line.starts_with(['{', '[']);
            first_lines.push(if is_json { line } else { truncated(line, MOST_BYTES_OF_A_LINE) });
        }
        let format = Format::of(&first_lines, lines);

        // If a field holds the lines of another log, read again to find the fields within those.
        let sample = Sample::read(lines, Layout { format, message: None }, &Filter::All);
        let Some(message) = sample.message_field() else { return sample };
        Sample::read(lines, Layout { message: Some(message), ..sample.layout }, &Filter::All)
    }

    /// Examines a table whose first line is known to be its header. Returns `None` if the lines
    /// have no regular columns.
    pub fn with_header(lines: &'a [&'a str]) -> Option<Sample<'a>> {
        let first_lines = &lines[..lines.len().min(MOST_RECORDS)];
        let format = Format::Table(Table::below_first_line(first_lines)?);
        Some(Sample::read(lines, Layout { format, message: None }, &Filter::All))
    }

    /// The same input with only the records that pass a filter.
    pub fn filtered(&self, filter: &Filter) -> Sample<'a> {
        Sample::read(self.lines, self.layout.clone(), filter)
    }

    fn read(lines: &'a [&'a str], layout: Layout, filter: &Filter) -> Sample<'a> {
        let mut sample = Sample { lines, layout, fields: Vec::new(), texts: Vec::new() };
        for column in 0..sample.layout.format.header().len().min(MOST_FIELDS) {
            sample.add_field(Place::Column(column));
        }

        let mut parser = Parser::new(&sample.layout);
        for line in lines {
            // Faulty lines are reported when the whole input is read.
            let _ = parser.split(line, &mut |row| {
                sample.add_record(row, filter);
                Ok(())
            });
            if sample.len() == MOST_RECORDS {
                return sample;
            }
        }
        parser.flush(&mut |row| sample.add_record(row, filter));
        sample
    }

    fn add_record(&mut self, row: &Row, filter: &Filter) {
        if self.len() == MOST_RECORDS || !filter.keeps(row) {
            return;
        }
        let is_row_of_sums = !self.is_empty() && row.is_total(None);
        if is_row_of_sums {
            return;
        }

        let row = Row { text: truncated(row.text, MOST_BYTES_OF_A_LINE), ..*row };
        let places = self.places_in(&row);
        for place in &places {
            if self.fields.len() < MOST_FIELDS && self.field(place).is_none() {
                self.add_field(place.clone());
            }
        }

        for field in &mut self.fields {
            let has_field = places.contains(&field.place);
            let value = if has_field { row.get(Some(&field.place)) } else { "" };
            field.values.push(truncated(value, MOST_BYTES_OF_A_VALUE).into());
        }
        self.texts.push(row.text.into());
    }

    /// The places in a record that count as fields.
    fn places_in(&self, row: &Row) -> Vec<Place> {
        let mut places = row.places();
        if self.layout.format == Format::Log {
            return places;
        }

        // Columns and members take the place of words.
        places.retain(|place| !matches!(place, Place::Part(Part::Word(_))));
        // A line such as `1,5` may be one number with a decimal comma.
        let has_two_cells = row.cells.is_some_and(|cells| cells.len() == 2);
        if has_two_cells && is_number_or_time(row.text) {
            places.push(Place::Text);
        }
        places
    }

    /// Adds a field that is empty in all records so far.
    fn add_field(&mut self, place: Place) {
        let name = self.name_of(&place).to_string();
        let label = self.label_of(&place, &name);
        self.fields.push(Field { place, name, label, values: vec![String::new(); self.len()] });
    }

    fn name_of<'s>(&'s self, place: &'s Place) -> &'s str {
        match place {
            Place::Column(column) => {
                self.layout.format.header().get(*column).map_or("", String::as_str)
            }
            Place::Member(path) if path.starts_with(UNNAMED_CELL) => "",
            Place::Member(name) | Place::Inner(name) | Place::Part(Part::Pair(name)) => name,
            Place::Part(_) | Place::Text => "",
        }
    }

    fn label_of(&self, place: &Place, name: &str) -> String {
        match place {
            Place::Column(column) if name.is_empty() => format!("column {}", column + 1),
            Place::Column(column) => format!("column {} ({})", column + 1, shorten(name)),
            Place::Member(path) if path.is_empty() => "each element".into(),
            Place::Member(path) => shorten(path),
            Place::Inner(path) => self.label_within_message(shorten(path)),
            Place::Part(part) => self.label_within_message(part.label()),
            Place::Text => "whole line".into(),
        }
    }

    /// If the record's text is from one of its fields, names that: “first address in log”.
    fn label_within_message(&self, label: String) -> String {
        let message = self.layout.message.as_ref().and_then(|place| self.field(place));
        let Some(message) = message else { return label };
        let message_name = if message.name.is_empty() { &message.label } else { &message.name };
        format!("{label} in {}", shorten(message_name))
    }

    /// Finds a field that holds lines of another log.
    fn message_field(&self) -> Option<Place> {
        const MESSAGE_WORDS: &str = "log message msg raw line payload content body text";
        const MIN_SHARE_OF_LINES: f64 = 0.1;
        // The rows of a table without a header are examined as lines anyway.
        if matches!(&self.layout.format, Format::Table(table) if table.names.is_empty()) {
            return None;
        }

        let message = self.columns_and_members().find(|field| {
            let has_fitting_name =
                field.name.is_empty() || names::has_word(&field.name, MESSAGE_WORDS);
            has_fitting_name && field.share(is_line_of_log) > MIN_SHARE_OF_LINES
        })?;
        Some(message.place.clone())
    }

    /// The number of records.
    pub fn len(&self) -> usize {
        self.texts.len()
    }

    pub fn is_empty(&self) -> bool {
        self.texts.is_empty()
    }

    pub fn field(&self, place: &Place) -> Option<&Field> {
        self.fields.iter().find(|field| field.place == *place)
    }

    /// The field that is this part of each record's text.
    pub fn part(&self, part: Part) -> Option<&Field> {
        self.field(&Place::Part(part))
    }

    /// The field with this name, which is given in lower case and without punctuation.
    pub fn named(&self, name: &str) -> Option<&Field> {
        self.fields.iter().find(|field| names::words(&field.name).concat() == name)
    }

    /// The field whose name most surely has a meaning, among those that `is_suitable` accepts.
    pub fn best(
        &self,
        meaning: &names::Meaning,
        is_suitable: impl Fn(&Field) -> bool,
    ) -> Option<&Field> {
        let ranked =
            self.fields.iter().filter_map(|field| Some((field, meaning.rank(&field.name)?)));
        let suitable = ranked.filter(|(field, _)| is_suitable(field));
        let (best, _) = suitable.min_by_key(|(_, rank)| *rank)?;
        Some(best)
    }

    pub(super) fn columns_and_members(&self) -> impl Iterator<Item = &Field> {
        self.fields.iter().filter(|field| field.is_column_or_member())
    }

    /// For each record in which a field has a value: the record's text, and that value.
    pub(super) fn texts_with_values<'s>(
        &'s self,
        field: &'s Field,
    ) -> impl Iterator<Item = (&'s String, &'s String)> {
        self.texts.iter().zip(&field.values).filter(|(_, value)| !value.is_empty())
    }

    /// The fields that are known only by their position. The words of a log count only if most of
    /// its lines have equally many.
    pub fn positional(&self) -> Vec<&Field> {
        let mut fields: Vec<&Field> =
            self.fields.iter().filter(|field| field.is_positional()).collect();
        if self.layout.format == Format::Log {
            fields.truncate(self.usual_word_count(fields.len()).unwrap_or(0));
        }
        fields
    }

    /// The number of words, up to `most`, that the majority of the lines has.
    fn usual_word_count(&self, most: usize) -> Option<usize> {
        let word_counts: Vec<usize> =
            self.texts.iter().map(|text| log::words(text).count()).collect();
        let lines_with = |words: &usize| word_counts.iter().filter(|count| *count == words).count();
        let most_frequent = (1..=most).max_by_key(lines_with)?;

        let least_share = if self.len() > 3 { 0.7 } else { 0.5 };
        let is_usual = lines_with(&most_frequent) as f64 >= least_share * self.len() as f64;
        is_usual.then_some(most_frequent)
    }

    /// The format in words, such as “a table”.
    pub fn format_in_words(&self) -> &'static str {
        match self.layout.format {
            Format::JsonLines { .. } if self.lines.len() > 1 => "JSON lines",
            Format::JsonLines { .. } | Format::Json { .. } => "JSON",
            Format::Table(_) => "a table",
            Format::List(_) => "a list",
            Format::Log if self.is_mostly_logfmt() => "logfmt",
            Format::Log if self.part(Part::Path).is_some() => "an access log",
            Format::Log if self.positional().len() == 1 => "a list",
            Format::Log => "a log",
        }
    }

    /// Whether most lines have at least two pairs such as `level=info` among their first three
    /// words.
    fn is_mostly_logfmt(&self) -> bool {
        let is_logfmt =
            |text: &&String| log::words(text).take(3).filter(|word| word.contains('=')).count() > 1;
        self.texts.iter().filter(is_logfmt).count() * 2 > self.len()
    }
}

/// Whether a value is a JSON object, a line of an access log, or at least three named values.
fn is_line_of_log(value: &str) -> bool {
    json::begins_object(value)
        || (log::request(value).is_some() && value.split(' ').count() > 3)
        || log::pairs(value).nth(2).is_some()
}
