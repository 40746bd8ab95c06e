//! Reads delays from one field of a table, a log or JSON, such as the column `latency_ms`.
//!
//! The first lines are split into a `Sample` of fields, from which the field with the delays is
//! guessed. A `Picker` lets the user override each guess. Plain lists are passed on to `delays.rs`.

use super::delays::{Delays, SUMMARY, are_pings, is_configured, is_summary};
use super::measured::Measured;
use explainer::own_data::{Imported, Line, Reading, Rows, Text};
use link::shorten;
use parsers::duration;
use parsers::records::{
    self, Field, Filter, Format, Guess, Notation, Part, Picker, Place, Records, Sample, find, names,
};

const NO_FIELD: &str = "Nothing says which field is the delay: choose one, or add a header such \
                        as “latency_ms” above its column.";
const NO_ROWS: &str = "No delays were found: this text has no rows.";
const HISTOGRAM: &str =
    "Each row counts several delays, as in a histogram; paste a list of single delays, one a line.";

/// Guesses the field with the delays. If the guess would be a bare number in a sentence, or a
/// timeout, the user is asked instead.
pub fn evident_delay<'s>(sample: &'s Sample, lines: &[&str]) -> Guess<Option<&'s Field>> {
    let guess = find::delay(sample);
    let Some(field) = guess.value else { return guess };
    let is_evident = match field.place {
        // A bare number counts in an access log, or in columns that are not prose.
        Place::Part(Part::Word(_)) => {
            let columns = sample.positional();
            let words = columns
                .iter()
                .filter(|column| column.is_mostly(|value| value.starts_with(char::is_alphabetic)));
            sample.part(Part::Path).is_some()
                || (sample.len() > 1 && !columns.is_empty() && words.count() <= 1)
        }

        // A duration in a line of a log counts unless most such lines are about timeouts.
        Place::Part(Part::Duration(_)) => {
            let timed =
                lines.iter().take(sample.len()).filter(|line| !duration::within(line).is_empty());
            let (configured, measured): (Vec<&&str>, Vec<_>) =
                timed.partition(|line| is_configured(line));
            configured.is_empty() || measured.len() > configured.len()
        }
        // “1.2M” is millions, not minutes.
        _ => !is_configured(&field.name) && !field.is_mostly(|value| value.ends_with('M')),
    };
    if is_evident {
        guess
    } else {
        Guess::asking_if(true, None, "Is one of these fields a measured delay?")
    }
}

/// Whether the lines have nothing but delays, so that there is no field to choose.
fn is_plain_list(sample: &Sample, lines: &[&str]) -> bool {
    let format = &sample.layout.format;
    let is_log = *format == Format::Log;
    // Only numbers, but not in columns.
    let is_ragged = is_log
        && sample.positional().is_empty()
        && sample.fields.iter().all(|field| field.is_numeric());
    let is_framed = lines.iter().any(|line| line.starts_with('|'));
    let has_one_field =
        (format.header().len() == 1 && !is_framed) || (is_log && sample.positional().len() == 1);
    Delays::is_list(lines) || is_ragged || has_one_field
}

/// Reads delays in any format.
pub fn read(text: &Text, wants_fit: bool) -> Result<Reading, String> {
    let lines = &records::first_lines(text)?;
    let delays = Measured { wants_fit, ..Measured::default() };
    let all = Sample::of(lines);
    let format = &all.layout.format;
    let has_names = format.is_json() || format.is_printed() || format.header().len() > 1;
    let is_ping = are_pings(lines) && !format.is_json();
    if is_ping || (!has_names && is_plain_list(&all, lines)) {
        return Delays::open(lines, delays);
    }
    let mut picker = Picker::new(&all, text);
    let filter = match Filter::for_requests(&all, "http_req_duration") {
        // A log may have the delay of a request in a line of its own.
        Filter::Having { .. } => Filter::All,
        filter => filter,
    };
    let (sample, filter) = picker.filter(&all, filter);
    let guess = evident_delay(&sample, lines);
    let is_named = guess
        .value
        .is_some_and(|field| names::DELAY.fits_well(&field.name) && !is_summary(&field.name));
    let has_summaries = !is_named && sample.fields.iter().any(|field| is_summary(&field.name));
    let has_no_candidate = guess.value.is_none() && guess.question.is_none();
    if (has_summaries || has_no_candidate) && text.choices.is_empty() && !has_names {
        // The parser of lists says what is wrong with each line.
        return Delays::open(lines, delays);
    }

    let guess = if has_summaries { Guess::sure(None) } else { guess };
    let Some(field) = picker.field("delay", &sample, guess) else {
        let why = if sample.is_empty() { NO_ROWS } else { NO_FIELD };
        return Err(if has_summaries { SUMMARY } else { why }.into());
    };

    // A second column with counts makes the table a histogram.
    let counts = find::totals(&sample).filter(|other| {
        other.place != field.place
            && sample.fields.len() == 2
            && names::has_word(&other.name, "count cnt frequency freq requests")
    });
    if counts.is_some() && picker.field("count", &sample, Guess::sure(counts)).is_some() {
        return Err(HISTOGRAM.into());
    }

    Ok(Reading::Rows(Box::new(Column {
        records: Records::new(&sample.layout, picker.roles()),
        place: field.place.clone(),
        filter,
        notation: Notation::settle(&sample, field, &mut picker),
        unit_us: find::delay_unit(&sample, field, &mut picker),
        delays,
    })))
}

/// Reads one field of each record.
struct Column {
    records: Records,
    place: Place,
    filter: Filter,
    notation: Notation,
    /// The unit of bare numbers.
    unit_us: f64,
    delays: Measured,
}

impl Rows for Column {
    fn line(&mut self, line: Line) -> Result<(), String> {
        self.records.line(line, &mut |row| {
            let text = row.find(&self.place).unwrap_or_default();
            // Rows without a delay, totals, and a row of units below the header are skipped.
            let is_empty =
                text.trim_matches(['-', '–']).is_empty() || duration::unit(text).is_some();
            if is_empty || !self.filter.keeps(row) || row.is_total(None) {
                row.skip("no single delay");
                return Ok(());
            }
            let expected = || format!("a delay was expected, not “{}”", shorten(text));
            self.delays.add(
                self.notation.duration(text, self.unit_us).ok_or_else(expected)?,
                text,
                || row.span(&self.place),
            )
        })
    }

    fn has_stopped(&self) -> bool {
        self.delays.has_more
    }

    fn finish(self: Box<Self>, _: &Text) -> Result<Imported, String> {
        let mut imported = self.delays.imported()?;
        imported.findings.extend(self.records.shortfall());
        Ok(imported)
    }
}
