//! Reads a pasted table in any common format, such as this CSV, into its columns:
//!
//! ```text
//! id,tenant,created
//! 1,k7,2026-03-01
//! ```
//!
//! `read` examines a `Sample` of the first lines, and guesses the best shard key; a `Picker` lets
//! the user overrule such guesses. `Columns` then takes all lines one by one, and judges each
//! column.

use super::column::{Column, brief};
use super::rules::{Candidate, RULES};
use super::{Data, FEWEST_ROWS, totals};
use explainer::own_data::{Finding, Fit, Imported, Line, Reading, Rows, Text, judge};
use explainer::words::count;
use parsers::records::{self, Field, Guess, Picker, Place, Records, Sample, Timeline, find, names};

pub const MOST_ROWS: usize = 50_000;
const MOST_COLUMNS: usize = 20;
const NO_TABLE: &str = "No table was found: paste CSV with a header, JSON, SQL inserts, or the \
                        output of psql, MySQL or mongosh.";
pub const NO_KEY: &str = "No column is chosen: choose the one that the run uses as its shard key.";

struct Columns {
    records: Records,
    picker: Picker,
    columns: Vec<(Place, Column)>,
    /// The column that the simulation uses as its shard key.
    chosen: Place,
    /// The columns with dates or times, as long as all their values can be read.
    timelines: Vec<(Place, Timeline)>,
    /// Decides the date format of all such columns but the first, so that the user is asked only
    /// once.
    unshown_picker: Picker,
    /// Whether the rows have numbers, so that a row without any is a heading.
    has_numbers: bool,
    /// The last column that nearly all rows fill. Some programs leave out empty cells at the end of
    /// a row.
    last_needed: Option<Place>,
    rows: usize,
    has_more_rows: bool,
    columns_left_out: usize,
}

fn is_number(value: &str) -> bool {
    parsers::duration::number(value).is_some()
}

pub fn empty_column(field: &Field) -> Column {
    Column {
        name: brief(if field.name.is_empty() { &field.label } else { &field.name }),
        ..Column::default()
    }
}

/// Adds a time or a bare date, and returns whether the value is one.
fn push_moment(timeline: &mut Timeline, value: &str) -> bool {
    timeline.push("", value).is_ok() || (!value.is_empty() && timeline.push(value, "00:00").is_ok())
}

pub fn unread_rows() -> Finding {
    Finding::note(format!(
        "Only the first {} are judged, and the rest was not read.",
        count(MOST_ROWS, "row")
    ))
}

fn is_column(field: &Field) -> bool {
    matches!(field.place, Place::Column(_) | Place::Member(_)) && field.filled().next().is_some()
}

/// How likely it is that a pasted table is meant for this topic.
pub fn fit(sample: &Sample, lines: &[&str]) -> Fit {
    let columns = || sample.fields.iter().filter(|field| is_column(field));
    // The examined lines hold few rows if each field has a line of its own.
    let has_rows = (sample.len() > 1 && sample.len().max(lines.len()) >= FEWEST_ROWS)
        || find::totals(sample).is_some();
    let has_owner =
        columns().any(|field| names::has_word(&field.name, "tenant customer account org shard"));
    let fit = if has_owner { Fit::Likely } else { Fit::Possible };
    fit.only_if(has_rows && columns().count() > 1)
}

/// The column that counts the rows of each key, if the table is a list of such totals.
fn count_field<'a>(sample: &'a Sample, picker: &mut Picker) -> Option<&'a Field> {
    // Rows with an id of their own are no groups.
    if sample.fields.iter().any(|field| field.name.eq_ignore_ascii_case("id")) {
        return None;
    }
    let field = find::totals(sample)?;
    let is_doubtful = sample.fields.len() > 2 || !names::has_word(&field.name, "count rows");
    let question = "Does this column count the rows of each key?";
    picker.field("count", sample, Guess::asking_if(is_doubtful, Some(field), question))
}

/// The column that would be the best shard key, judged by the sample.
fn best_key<'a>(sample: &'a Sample) -> Option<&'a Field> {
    sample.fields.iter().min_by_key(|field| {
        let column = Column { values: field.values.clone(), ..empty_column(field) };
        // Amounts and measurements spread well, but nobody looks rows up by them.
        let is_measure = field.is_mostly(|value| value.contains(['.', ',']) && is_number(value));
        (is_measure, Candidate::of(&column).verdict)
    })
}

/// Examines the first lines, and returns the reader for all lines.
pub fn read(text: &Text) -> Result<Reading, String> {
    let lines = &records::first_lines(text)?;
    let mut sample = Sample::of(lines);
    // A table of nothing but text has no figures that would show its header, and so looks like a
    // log.
    let may_be_header =
        |line: &str| !line.contains(|letter: char| letter == ' ' || letter.is_ascii_digit());
    if sample.layout.format == records::Format::Log
        && lines.first().is_some_and(|line| may_be_header(line))
    {
        sample = Sample::with_header(lines).unwrap_or(sample);
    }

    let mut picker = Picker::new(&sample, text);
    sample.fields.retain(is_column);
    if sample.fields.is_empty() {
        return Err(NO_TABLE.into());
    }
    if let Some(count) = count_field(&sample, &mut picker) {
        return totals::open(&sample, count, picker);
    }

    let columns_left_out = sample.fields.len().saturating_sub(MOST_COLUMNS);
    sample.fields.truncate(MOST_COLUMNS);
    let chosen =
        picker.field("shard key", &sample, Guess::sure(best_key(&sample))).ok_or(NO_KEY)?;

    // Any column of text may turn out to hold dates.
    let mut unshown = Text::default();
    unshown.choices.clone_from(&text.choices);
    let mut unshown_picker = Picker::new(&sample, &unshown);
    let mut timelines = Vec::new();
    for field in sample.fields.iter().filter(|field| !field.is_numeric()) {
        timelines.push((field.place.clone(), Timeline::new(&sample, field, &mut unshown_picker)));
    }

    let role = |field: &Field| {
        let role = if field.place == chosen.place { "shard key" } else { "column" };
        (role, field.place.clone())
    };
    let columns = sample.fields.iter().map(|field| (field.place.clone(), empty_column(field)));
    let is_nearly_full =
        |field: &&Field| matches!(field.place, Place::Column(_)) && field.share(|_| true) > 0.8;
    let last_needed = sample.fields.iter().rfind(is_nearly_full).map(|field| field.place.clone());
    Ok(Reading::Rows(Box::new(Columns {
        records: Records::new(&sample.layout, sample.fields.iter().map(role).collect()),
        columns: columns.collect(),
        chosen: chosen.place.clone(),
        timelines,
        unshown_picker,
        has_numbers: sample.fields.iter().any(|field| field.share(is_number) > 0.9),
        picker,
        last_needed,
        rows: 0,
        has_more_rows: false,
        columns_left_out,
    })))
}

impl Rows for Columns {
    fn line(&mut self, line: Line) -> Result<(), String> {
        let Columns {
            records,
            columns,
            timelines,
            has_numbers,
            last_needed,
            rows,
            has_more_rows,
            ..
        } = self;
        records.line(line, &mut |row| {
            row.unless_total()?;
            if *has_numbers && row.is_heading() {
                return Err("this seems to be a heading or a row of units, and is left out".into());
            }
            if last_needed.as_ref().is_some_and(|place| row.find(place).is_none()) {
                return Err("this row has fewer columns than the others, and is left out".into());
            }
            if *rows == MOST_ROWS {
                *has_more_rows = true;
                return Ok(());
            }
            *rows += 1;
            for (place, column) in columns.iter_mut() {
                column.values.push(row.get(Some(place)).replace(char::is_control, " "));
            }
            timelines.retain_mut(|(place, timeline)| push_moment(timeline, row.get(Some(place))));
            Ok(())
        })
    }

    fn has_stopped(&self) -> bool {
        self.has_more_rows
    }

    fn finish(mut self: Box<Self>, _: &Text) -> Result<Imported, String> {
        for (index, (place, timeline)) in self.timelines.iter_mut().enumerate() {
            if let Some((_, column)) = self.columns.iter_mut().find(|(other, _)| other == place) {
                let picker = if index == 0 { &mut self.picker } else { &mut self.unshown_picker };
                column.moments = timeline.finish(picker);
            }
        }
        let rows = count(self.rows, "row");
        if self.rows < FEWEST_ROWS {
            return Err(format!(
                "This table has {rows}, too few to judge a key: paste at least {FEWEST_ROWS}."
            ));
        }

        let chosen =
            self.columns.iter().position(|(place, _)| *place == self.chosen).ok_or(NO_KEY)?;
        let mut candidates: Vec<_> =
            self.columns.iter().map(|(_, column)| Candidate::of(column)).collect();
        // The rules expect the chosen column first.
        candidates[..=chosen].rotate_right(1);

        let mut findings = judge(&candidates[..], RULES);
        if self.has_more_rows {
            findings.push(unread_rows());
        }
        findings.extend(self.records.shortfall());
        if self.columns_left_out > 0 {
            let left_out = count(self.columns_left_out, "column");
            findings.push(Finding::note(format!(
                "Only the first {MOST_COLUMNS} columns are read, without the last {left_out}."
            )));
        }
        let summary = format!("{rows} of {}", count(candidates.len(), "column"));
        let (_, key) = &self.columns[chosen];
        Ok(Imported::new("Your table", summary, findings).playing(Data::of(key), Vec::new()))
    }
}
