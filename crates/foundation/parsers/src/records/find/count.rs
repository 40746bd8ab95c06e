//! Guesses whether each row counts many requests, as the data of a chart does (`10:00,120`,
//! `10:01,135`), and which field has that count.

use super::time::is_evenly_spaced;
use crate::duration;
use crate::records::names::{self, COUNT};
use crate::records::{Field, Guess, Part, Place, Sample};

const SECOND_US: f64 = 1e6;

/// Whether a field's name says that it holds requests per second, as `rps` and `req/s` do.
pub fn is_rate(field: &Field) -> bool {
    let words = names::words(&field.name);
    let ends_with_second = words.last().is_some_and(|last| duration::unit(last) == Some(SECOND_US));
    names::has_word(&field.name, "rps qps tps rate irate throughput")
        || (ends_with_second && names::has_word(&field.name, "requests req reqs hits"))
}

/// Finds the field that says how many requests each row represents.
pub fn count<'s>(sample: &'s Sample, time: &Field) -> Guess<Option<&'s Field>> {
    let is_candidate = |field: &&Field| {
        field.place != time.place && field.is_numeric() && field.is_mostly_filled()
    };
    let candidates = || sample.fields.iter().filter(is_candidate);
    let is_time_series = is_evenly_spaced(time);
    let is_narrow = has_few_fields(sample);

    let is_named_as_count = |field: &&Field| {
        if is_rate(field) {
            let has_one_row_per_time = time.distinct() == sample.len();
            let names_requests = names::has_word(&field.name, "requests");
            is_narrow || is_time_series || (has_one_row_per_time && names_requests)
        } else {
            is_narrow && COUNT.fits(&field.name) && (is_time_series || !field.is_counter())
        }
    };
    if let Some(field) = candidates().find(is_named_as_count) {
        return Guess::sure(Some(field));
    }

    // Without such a name, the input must look like the data of a chart.
    if !is_time_series || !is_narrow || time.place == Place::Text {
        return Guess::sure(None);
    }
    let client = super::client(sample, &[time]).value;
    if client.is_some_and(|client| !client.is_numeric()) {
        return Guess::sure(None);
    }

    let field = candidates()
        .find(|field| names::has_word(&field.name, "count requests hits"))
        .or_else(|| candidates().find(|field| is_unexplained_number(sample, field, time)));
    let question =
        "The times are evenly spaced. Does each row count the requests until the next row?";
    Guess::asking_if(field.is_some(), field, question)
}

/// A record with many fields, or with a path, describes one request, whatever else it counts.
fn has_few_fields(sample: &Sample) -> bool {
    const MOST_COLUMNS: usize = 6;
    let has_fifth_word = sample.part(Part::Word(4)).is_some();
    let has_path = sample.part(Part::Path).is_some();
    sample.columns_and_members().count() <= MOST_COLUMNS && !has_fifth_word && !has_path
}

/// Whether a field of numbers has no known meaning, and is no row number, time or status.
fn is_unexplained_number(sample: &Sample, field: &Field, time: &Field) -> bool {
    let has_unknown_name = !field.name.is_empty() && !names::is_known(&field.name);
    let numbers_the_rows =
        field.is_counter() && sample.len() >= 4 && !names::has_word(&field.name, "value values");
    (field.is_positional() || has_unknown_name)
        && !numbers_the_rows
        && field.values != time.values
        && field.place != Place::Text
        && !field.is_status()
}
