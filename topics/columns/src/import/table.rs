//! Reads a pasted table (CSV, JSON or a database's output) in two passes. `read` examines a sample
//! to find the columns and choose the *filter*, the column that queries select by. `Cells` then
//! gets every line, and finally types the columns and writes them as Parquet.

use super::column::{RawColumn, is_gap};
use super::{Data, OwnTable, rules};
use crate::model::table::Table;
use crate::settings::{Packing, Setting};
use crate::store::Store;
use crate::words::brief;
use explainer::own_data::{Finding, Fit, Imported, Line, Reading, Rows, Text, judge};
use explainer::words::{count, number};
use parsers::records::{self, Field, Guess, Picker, Place, Records, Sample, names};

pub const MOST_BYTES: usize = 8 << 20;
const MOST_ROWS: usize = 50_000;
const FEWEST_ROWS: usize = 4;
const MOST_COLUMNS: usize = 40;
/// pyarrow stores no minimum and maximum for longer values.
const MAX_CELL_BYTES: usize = 4_096;
/// As DuckDB and pyarrow name them.
const METADATA_PREFIXES: [&str; 5] =
    ["stats_min", "row_group_", "path_in_schema", "total_compressed", "num_row_groups"];
const NO_TABLE: &str =
    "No table was found: paste CSV with a header, JSON, or the output of a database.";

struct Cells {
    records: Records,
    /// Collects questions for the reader, such as how an ambiguous date is meant.
    picker: Picker,
    /// Swallows such questions about all columns but the filter, since their order does not matter.
    silent_picker: Picker,
    columns: Vec<RawColumn>,
    filter: usize,
    /// The last column that most rows fill. Some programs leave out empty cells at the end of a
    /// row.
    last_needed: Option<Place>,
    rows: usize,
    has_more_rows: bool,
    has_more_columns: bool,
    has_lists: bool,
    /// For JSON: how many rows were examined for the names of the columns.
    examined_rows: Option<usize>,
}

fn is_column(field: &Field) -> bool {
    matches!(field.place, Place::Column(_) | Place::Member(_)) && field.filled().next().is_some()
}

pub fn fit(sample: &Sample, _lines: &[&str]) -> Fit {
    let columns = sample.fields.iter().filter(|field| is_column(field)).count();
    Fit::Possible.only_if(sample.len() >= FEWEST_ROWS && columns > 1)
}

/// The answer to a paste of a Parquet file's metadata, which has the bounds of each row group.
fn about_metadata(sample: &Sample) -> String {
    let bounds = |name| {
        sample
            .fields
            .iter()
            .find(|field| field.name.starts_with(name) && field.filled().count() > 1)
    };
    let is_below = |low: &str, high: &str| match [low, high].map(parsers::duration::number) {
        [Some(low), Some(high)] => low < high,
        _ => low < high,
    };
    let do_overlap = bounds("stats_min").zip(bounds("stats_max")).is_some_and(|(lows, highs)| {
        let highest =
            lows.filled().reduce(|one, other| if is_below(one, other) { other } else { one });
        highs.filled().all(|high| is_below(highest.unwrap_or_default(), high))
    });
    let verdict = if do_overlap {
        "Its ranges overlap, so a filter can skip few row groups: sort by that column before you \
         write."
    } else {
        "A filter skips a row group if the value is outside its minimum and maximum."
    };
    format!(
        "This is the metadata of a Parquet file, not its rows. {verdict} Paste rows to see their \
         sizes."
    )
}

pub fn read(text: &Text) -> Result<Reading, String> {
    let lines = &records::first_lines(text)?;
    let mut sample = Sample::of(lines);
    // A table of nothing but text has no figures that would show its header.
    let may_be_header =
        |line: &&str| !line.contains(|letter: char| letter == ' ' || letter.is_ascii_digit());
    if sample.layout.format == records::Format::Log && lines.first().is_some_and(may_be_header) {
        sample = Sample::with_header(lines).unwrap_or(sample);
    }

    let is_metadata =
        |field: &Field| METADATA_PREFIXES.iter().any(|start| field.name.starts_with(start));
    if sample.fields.iter().any(is_metadata) {
        return Err(about_metadata(&sample));
    }
    let mut picker = Picker::new(&sample, text);
    sample.fields.retain(|field| {
        is_column(field) || (matches!(field.place, Place::Column(_)) && !field.name.is_empty())
    });
    let has_more_columns = sample.fields.len() > MOST_COLUMNS;
    sample.fields.truncate(MOST_COLUMNS);

    // The filter is a column of times, or else the first, unless the reader chooses another.
    let fields = &sample.fields;
    let Some(first) = fields.iter().find(|field| is_column(field)) else {
        return Err(NO_TABLE.into());
    };
    let time = fields.iter().find(|field| {
        is_column(field)
            && names::has_word(&field.name, "date day time timestamp datetime created ts")
    });
    let chosen = picker.field("filter", &sample, Guess::sure(time.or(Some(first))));
    let Some(filter) =
        chosen.and_then(|chosen| fields.iter().position(|field| field.place == chosen.place))
    else {
        return Err("No column is chosen: choose the one that your queries filter by.".into());
    };

    for value in sample.fields.iter_mut().flat_map(|field| &mut field.values) {
        if is_gap(value) {
            value.clear();
        }
    }

    let fields = &sample.fields;
    let mut silent_picker = Picker::new(&sample, &Text::default());
    let raw = |(index, field)| {
        RawColumn::new(
            &sample,
            field,
            if index == filter { &mut picker } else { &mut silent_picker },
        )
    };

    let columns = fields.iter().enumerate().map(raw).collect();
    let is_needed =
        |field: &&Field| matches!(field.place, Place::Column(_)) && field.share(|_| true) > 0.8;
    let role = |(index, field): (usize, &Field)| {
        (if index == filter { "filter" } else { "column" }, field.place.clone())
    };
    Ok(Reading::Rows(Box::new(Cells {
        records: Records::new(&sample.layout, fields.iter().enumerate().map(role).collect()),
        picker,
        silent_picker,
        columns,
        filter,
        last_needed: fields.iter().rfind(is_needed).map(|field| field.place.clone()),
        rows: 0,
        has_more_rows: false,
        has_more_columns,
        has_lists: false,
        examined_rows: sample.layout.format.is_json().then_some(sample.len()),
    })))
}

impl Rows for Cells {
    fn line(&mut self, line: Line) -> Result<(), String> {
        self.records.line(line, &mut |row| {
            let should_have_digits =
                |column: &RawColumn| column.is_numeric && !is_gap(row.get(Some(&column.place)));
            if row.is_total(None)
                || (row.is_heading() && self.columns.iter().any(should_have_digits))
            {
                return Err("this seems to be a heading or a row of sums, and is left out".into());
            }

            if self.last_needed.as_ref().is_some_and(|place| row.find(place).is_none()) {
                return Err("this row has fewer columns than the others, and is left out".into());
            }
            let is_too_long =
                |column: &RawColumn| row.get(Some(&column.place)).len() > MAX_CELL_BYTES;
            if self.columns.iter().any(is_too_long) {
                return Err(format!(
                    "a value has more than {} bytes, so this row is left out",
                    number(MAX_CELL_BYTES)
                ));
            }

            if self.rows == MOST_ROWS {
                self.has_more_rows = true;
                return Ok(());
            }
            self.rows += 1;
            for column in &mut self.columns {
                column.texts.push(row.get(Some(&column.place)).into());
                self.has_lists |= row.further(&column.place).next().is_some();
            }
            Ok(())
        })
    }

    fn has_stopped(&self) -> bool {
        self.has_more_rows
    }

    fn finish(mut self: Box<Self>, _: &Text) -> Result<Imported, String> {
        let rows = count(self.rows, "row");
        if self.rows < FEWEST_ROWS {
            return Err(format!(
                "This table has {rows}: paste at least {FEWEST_ROWS}, or paste one JSON object as \
                 a record."
            ));
        }

        let csv_bytes = self.columns.iter().map(RawColumn::csv_bytes).sum();
        let typed = |(index, column): (usize, RawColumn)| {
            column.typed(if index == self.filter {
                &mut self.picker
            } else {
                &mut self.silent_picker
            })
        };
        let table = Table {
            columns: self.columns.drain(..).enumerate().map(typed).collect(),
            summed: None,
        };
        if let Some(empty) =
            table.columns.get(self.filter).filter(|column| column.values.is_empty())
        {
            return Err(format!(
                "“{}” is empty: choose another column as the filter.",
                brief(&empty.name)
            ));
        }

        let groups = rules::groups_for(self.rows);
        let filter = self.filter;
        let store = Store::parquet(table.clone(), 1, groups, Packing::Dictionary);
        let mut findings = judge(&rules::File { store, filter, groups, csv_bytes }, rules::RULES);
        findings.extend(self.omissions());
        let imported = Imported::new(
            "Your table",
            format!("{rows} of {}", count(table.columns.len(), "column")),
            findings,
        );
        let settings = vec![
            (Setting::Show.key(), "file".into()),
            (Setting::Groups.key(), groups.to_string()),
            (Setting::Packing.key(), "dictionary".into()),
            (Setting::IsSorted.key(), "off".into()),
        ];
        Ok(imported.playing(
            Data { table: Some(OwnTable { table, filter }.into()), record: None },
            settings,
        ))
    }
}

impl Cells {
    fn omissions(&self) -> impl Iterator<Item = Finding> {
        let examined = self.examined_rows.filter(|examined| *examined < self.rows);
        let omissions = [
            self.has_more_rows
                .then(|| format!("Only the first {} were read.", count(MOST_ROWS, "row"))),
            self.has_more_columns
                .then(|| format!("Only the first {MOST_COLUMNS} columns were read.")),
            self.has_lists.then(|| "Only the first item of each list was read.".into()),
            examined.map(|rows| {
                format!(
                    "Only fields that occur in the first {} became columns.",
                    count(rows, "row")
                )
            }),
        ];
        omissions.into_iter().flatten().map(Finding::note).chain(self.records.shortfall())
    }
}
