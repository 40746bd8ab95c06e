//! Reads how many rows each value of a key has, as `SELECT key, count(*) … GROUP BY key` prints it.

use super::column::Column;
use super::reading::{MOST_ROWS, NO_KEY, empty_column, unread_rows};
use super::rules::{Candidate, RULES};
use super::{Data, FEWEST_ROWS};
use explainer::own_data::{Finding, Imported, Line, Reading, Rows, Text, judge};
use explainer::words::count;
use parsers::records::{Field, Guess, Notation, Picker, Place, Records, Sample};
use std::collections::BTreeMap;

/// With this limit, the sum of all counts cannot overflow.
const MAX_COUNT: u64 = 100_000_000_000_000;

struct Totals {
    records: Records,
    column: Column,
    key: Place,
    count: Place,
    rows_by_value: BTreeMap<String, u64>,
    seen: usize,
}

/// Returns a reader for the lines. It guesses that the key is the first other column with a name.
pub fn open(sample: &Sample, count: &Field, mut picker: Picker) -> Result<Reading, String> {
    let guess = sample
        .fields
        .iter()
        .filter(|field| field.place != count.place)
        .min_by_key(|field| field.name.is_empty());
    let key = picker.field("shard key", sample, Guess::sure(guess)).ok_or(NO_KEY)?;
    Ok(Reading::Rows(Box::new(Totals {
        records: Records::new(&sample.layout, picker.roles()),
        column: empty_column(key),
        key: key.place.clone(),
        count: count.place.clone(),
        rows_by_value: BTreeMap::new(),
        seen: 0,
    })))
}

impl Totals {
    fn rows(&self) -> u64 {
        self.rows_by_value.values().sum()
    }

    /// Rows for the simulation, shuffled, in which each value has its share.
    fn mixed_rows(&self) -> Vec<String> {
        /// A prime above the number of rows, so that its multiples reach each row once.
        const STRIDE: usize = 100_003;
        let total = self.rows();
        let wanted = total.min(crate::table::MOST_ROWS.into());
        let mut sorted = Vec::new();
        let mut passed = 0;
        for (value, rows) in &self.rows_by_value {
            passed += rows;
            // Rounding the running total keeps the errors of single values from adding up.
            let end = (passed as f64 / total as f64 * wanted as f64 + 0.5) as usize;
            sorted.resize(end, value);
        }
        (0..sorted.len()).map(|row| sorted[row * STRIDE % sorted.len()].clone()).collect()
    }
}

impl Rows for Totals {
    fn line(&mut self, line: Line) -> Result<(), String> {
        self.records.line(line, &mut |row| {
            row.unless_total()?;
            let rows =
                Notation::whole(row.get(Some(&self.count))).filter(|rows| *rows <= MAX_COUNT);
            let rows = rows.ok_or("the count must be a whole number from 0 to 100 trillion")?;
            self.seen += 1;
            if self.seen <= MOST_ROWS {
                let value = row.get(Some(&self.key)).replace(char::is_control, " ");
                *self.rows_by_value.entry(value).or_default() += rows;
            }
            Ok(())
        })
    }

    fn has_stopped(&self) -> bool {
        self.seen > MOST_ROWS
    }

    fn finish(self: Box<Self>, _: &Text) -> Result<Imported, String> {
        if self.rows() < FEWEST_ROWS as u64 {
            return Err(format!(
                "These counts add up to fewer than {FEWEST_ROWS} rows, too few to judge a key."
            ));
        }

        let candidates = [Candidate::counted(&self.column.name, &self.rows_by_value, false)];
        let mut findings = judge(&candidates[..], RULES);
        if self.has_stopped() {
            findings.push(unread_rows());
        }
        findings.extend(self.records.shortfall());
        findings.push(Finding::limit(
            "Counts do not show the order of the writes, so it is not judged, and the run mixes \
             the rows.",
        ));
        let summary = format!(
            "{} for {}",
            count(self.rows(), "row"),
            count(self.rows_by_value.len(), "value")
        );
        let data = Data::of(&Column { values: self.mixed_rows(), ..self.column });
        Ok(Imported::new("Your counts", summary, findings).playing(data, Vec::new()))
    }
}
