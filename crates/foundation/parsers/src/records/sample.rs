//! The first records of an input, field by field. All guesses about fields are made from them.

use super::filter::Filter;
use super::layout::{Format, Layout, Parser};
use super::log::{self, Part};
use super::row::{Place, Row};
use super::table::Table;
use super::{json, names};
use crate::duration;
use link::shorten;
use std::collections::BTreeSet;

/// How many lines decide the format, and how many records the fields.
const MOST_RECORDS: usize = 400;
const MOST_FIELDS: usize = 200;
/// Only this many bytes of a line of a log or a table are examined.
const MOST_BYTES_OF_A_LINE: usize = 8 << 10;

/// A field, with its values in the first records.
#[derive(Debug)]
pub struct Field {
    pub place: Place,
    /// The name that the input gives it, if any.
    pub name: String,
    /// What the user is told, such as `column 2 (timestamp)`.
    pub label: String,
    /// A value for each record, which is empty if the record has none.
    pub values: Vec<String>,
}

impl Field {
    pub fn filled(&self) -> impl Iterator<Item = &str> {
        self.values.iter().map(String::as_str).filter(|value| !value.is_empty())
    }

    /// The share of all records in which this field is of a kind.
    pub fn share(&self, kind: impl Fn(&str) -> bool) -> f64 {
        self.filled().filter(|value| kind(value)).count() as f64 / self.values.len().max(1) as f64
    }

    /// Whether the field has values, and at least half of them are of a kind.
    pub fn is_mostly(&self, kind: impl Fn(&str) -> bool) -> bool {
        let count = self.filled().filter(|value| kind(value)).count();
        count > 0 && count * 2 >= self.filled().count()
    }

    pub fn distinct(&self) -> usize {
        self.filled().collect::<BTreeSet<_>>().len()
    }

    pub fn numbers(&self) -> Vec<f64> {
        self.filled().filter_map(duration::number).collect()
    }

    pub fn is_numeric(&self) -> bool {
        self.is_mostly(|value| duration::number(value).is_some())
    }

    /// Whether the field's numbers vary, and mostly rise or mostly fall.
    pub fn is_ordered(&self) -> bool {
        let numbers: Vec<f64> =
            self.filled().filter_map(|value| Some(duration::read(value, 1.0)?.0)).collect();
        let rising = numbers.windows(2).filter(|pair| pair[0] < pair[1]).count();
        let falling = numbers.windows(2).filter(|pair| pair[0] > pair[1]).count();
        rising.max(falling) > 0 && rising.min(falling) * 5 <= rising.max(falling)
    }

    /// Whether the field numbers the records.
    pub fn is_counter(&self) -> bool {
        let numbers = self.numbers();
        numbers.len() > 2 && numbers.windows(2).all(|pair| pair[1] - pair[0] == 1.0)
    }

    /// Whether all values are usual HTTP status codes.
    pub fn is_status(&self) -> bool {
        let is_code = |value: &str| {
            matches!(value.parse(), Ok(200..=206 | 301..=308 | 400..=429 | 499..=504u32))
        };
        self.filled().all(is_code) && self.filled().any(|value| value == "200")
    }

    /// Whether the field is known only by its position: a column or a word.
    pub fn is_positional(&self) -> bool {
        match &self.place {
            Place::Column(_) | Place::Part(Part::Word(_)) => self.name.is_empty(),
            Place::Member(path) => path.is_empty() || path.starts_with("element "),
            _ => false,
        }
    }
}

pub struct Sample<'a> {
    lines: &'a [&'a str],
    pub layout: Layout,
    pub fields: Vec<Field>,
    /// The text of each record.
    pub(super) texts: Vec<String>,
}

fn start_of(text: &str, bytes: usize) -> &str {
    &text[..text.floor_char_boundary(bytes)]
}

impl<'a> Sample<'a> {
    /// Examines the first lines of an input, none of which is blank.
    pub fn of(lines: &'a [&'a str]) -> Sample<'a> {
        let first = &lines[..lines.len().min(MOST_RECORDS)];
        let is_json = |line: &str| line.starts_with(['{', '[']);
        let cut = |line: &&'a str| {
            if is_json(line) { *line } else { start_of(line, MOST_BYTES_OF_A_LINE) }
        };
        let format = Format::of(&first.iter().map(cut).collect::<Vec<_>>(), lines);
        let sample = Sample::read(lines, Layout { format, message: None }, &Filter::All);
        match sample.message() {
            None => sample,
            message => Sample::read(lines, Layout { message, ..sample.layout }, &Filter::All),
        }
    }

    /// Examines a table whose first line is known to be its header. `None`: the lines have no
    /// regular columns.
    pub fn with_header(lines: &'a [&'a str]) -> Option<Sample<'a>> {
        let format =
            Format::Table(Table::below_first_line(&lines[..lines.len().min(MOST_RECORDS)])?);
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
        let mut records = Parser::new(&sample.layout);
        for line in lines {
            // Faulty lines are reported when the whole input is read.
            let _ = records.split(line, &mut |row| {
                sample.add(row, filter);
                Ok(())
            });
            if sample.len() == MOST_RECORDS {
                return sample;
            }
        }
        records.cut_off(&mut |row| {
            sample.add(row, filter);
            Ok(())
        });
        sample
    }

    fn add(&mut self, row: &Row, filter: &Filter) {
        if self.len() == MOST_RECORDS
            || !filter.keeps(row)
            || (!self.is_empty() && row.is_total(None))
        {
            return;
        }
        let row = Row { text: start_of(row.text, MOST_BYTES_OF_A_LINE), ..*row };
        let mut places = row.places();
        if self.layout.format != Format::Log {
            // Columns take the place of words. A comma between two numbers may be a decimal comma.
            places.retain(|place| !matches!(place, Place::Part(Part::Word(_))));
            let is_pair = row.cells.is_some_and(|cells| cells.len() == 2)
                && super::table::is_figure(row.text);
            places.extend(is_pair.then_some(Place::Text));
        }
        for place in &places {
            if self.fields.len() < MOST_FIELDS && self.field(place).is_none() {
                self.add_field(place.clone());
            }
        }
        for field in &mut self.fields {
            let place = Some(&field.place).filter(|place| places.contains(place));
            field.values.push(start_of(row.get(place), 400).into());
        }
        self.texts.push(row.text.into());
    }

    fn add_field(&mut self, place: Place) {
        let name = match &place {
            Place::Column(column) => {
                self.layout.format.header().get(*column).cloned().unwrap_or_default()
            }
            Place::Member(path) if path.starts_with("element ") => String::new(),
            Place::Member(name) | Place::Inner(name) | Place::Part(Part::Pair(name)) => {
                name.clone()
            }
            _ => String::new(),
        };
        let message = self.layout.message.as_ref().and_then(|message| self.field(message));
        let within =
            message.map(|field| if field.name.is_empty() { &field.label } else { &field.name });
        let within = within.map_or(String::new(), |name| format!(" in {}", shorten(name)));
        let label = match &place {
            Place::Column(column) if name.is_empty() => format!("column {}", column + 1),
            Place::Column(column) => format!("column {} ({})", column + 1, shorten(&name)),
            Place::Member(path) if path.is_empty() => "each element".into(),
            Place::Member(path) => shorten(path),
            Place::Inner(path) => format!("{}{within}", shorten(path)),
            Place::Part(part) => format!("{}{within}", part.label()),
            Place::Text => "whole line".into(),
        };
        self.fields.push(Field { place, name, label, values: vec![String::new(); self.len()] });
    }

    /// Finds a field that holds lines of another log.
    fn message(&self) -> Option<Place> {
        let is_line = |value: &str| {
            json::object_start(value) == Some(0)
                || (log::request(value).is_some() && value.split(' ').count() > 3)
                || log::pairs(value).nth(2).is_some()
        };
        let is_named = |field: &Field| {
            field.name.is_empty()
                || names::has_word(
                    &field.name,
                    "log message msg raw line payload content body text",
                )
        };
        let is_whole = |field: &&Field| matches!(field.place, Place::Column(_) | Place::Member(_));
        let found = self
            .fields
            .iter()
            .filter(is_whole)
            .find(|field| is_named(field) && field.share(is_line) > 0.1)?;
        // The rows of a table without a header are examined as lines anyway.
        let is_examined =
            matches!(&self.layout.format, Format::Table(table) if table.names.is_empty());
        (!is_examined).then(|| found.place.clone())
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

    pub fn part(&self, part: Part) -> Option<&Field> {
        self.field(&Place::Part(part))
    }

    /// The field with this name, which is given in lower case and without punctuation.
    pub fn named(&self, name: &str) -> Option<&Field> {
        self.fields.iter().find(|field| names::words(&field.name).concat() == name)
    }

    /// The field whose name has a meaning most surely, among those that `suits` accepts.
    pub fn best(&self, meaning: &names::Meaning, suits: impl Fn(&Field) -> bool) -> Option<&Field> {
        let ranked =
            self.fields.iter().filter_map(|field| Some((meaning.rank(&field.name)?, field)));
        ranked.filter(|it| suits(it.1)).min_by_key(|it| it.0).map(|it| it.1)
    }

    /// The columns of a table without a header, or the words of lines that mostly have equally
    /// many.
    pub fn positional(&self) -> Vec<&Field> {
        let all = || self.fields.iter().filter(|field| field.is_positional());
        if self.layout.format != Format::Log {
            return all().collect();
        }
        let counts: Vec<usize> = self.texts.iter().map(|text| log::words(text).count()).collect();
        let having = |width: &usize| counts.iter().filter(|count| *count == width).count();
        let least = if counts.len() > 3 { 0.7 } else { 0.5 } * counts.len() as f64;
        let width =
            (1..=all().count()).max_by_key(having).filter(|width| having(width) as f64 >= least);
        all().take(width.unwrap_or(0)).collect()
    }

    /// The format in words, such as “a table”.
    pub fn format_in_words(&self) -> &'static str {
        let is_logfmt =
            |text: &&String| log::words(text).take(3).filter(|word| word.contains('=')).count() > 1;
        match self.layout.format {
            Format::JsonLines { .. } if self.lines.len() > 1 => "JSON lines",
            Format::JsonLines { .. } | Format::Json { .. } => "JSON",
            Format::Table(_) => "a table",
            Format::List(_) => "a list",
            Format::Log if self.texts.iter().filter(is_logfmt).count() * 2 > self.len() => "logfmt",
            Format::Log if self.part(Part::Path).is_some() => "an access log",
            Format::Log if self.positional().len() == 1 => "a list",
            Format::Log => "a log",
        }
    }
}
