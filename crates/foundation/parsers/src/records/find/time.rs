//! Guesses which field of a log or table says when each request arrived.
//!
//! It prefers a timestamp, such as `2026-03-14 10:00:00` or a Unix time. Without one, it takes
//! plain numbers with a name such as “time”, and finally numbers that are merely in order.

use crate::duration::{self, is_number_or_duration};
use crate::records::moment::{self, Day, Precision};
use crate::records::names::{self, TIME};
use crate::records::{Field, Format, Guess, Part, Place, Sample};
use std::cmp::Reverse;

const SECOND_US: i64 = 1_000_000;
const DAY_US: i64 = 86_400 * SECOND_US;
/// Words in the names of times at which something happened after the arrival of the request.
const LATER_EVENTS: &str = "end ended finish finished completed updated modified expires expiry \
                            ingestion ingested index indextime receive observed response";
/// Words in the names of numbers that may look like Unix times, but are none.
const OTHER_NUMBERS: &str = "id bytes size length duration latency phone seq monotonic";

/// Finds the field with the time of each request.
pub fn time<'s>(sample: &'s Sample) -> Guess<Option<&'s Field>> {
    timestamp(sample).or_else(|| named_number(sample)).unwrap_or_else(|| unnamed_number(sample))
}

/// The precision of a date with a time, of a time of day, or of a Unix time. `None` for anything
/// else, including a date alone.
fn precision(value: &str) -> Option<Precision> {
    if let Some(moment) = moment::read(value) {
        return (moment.precision > Precision::Day).then_some(moment.precision);
    }
    let unix_us = moment::unix_us(duration::number(value)?)?;
    let is_whole_second = unix_us % 1e6 == 0.0;
    Some(if is_whole_second { Precision::Second } else { Precision::Fraction })
}

fn is_timestamp(value: &str) -> bool {
    precision(value).is_some()
}

fn has_timestamps(field: &Field) -> bool {
    /// A timestamp that is in fewer of a log's lines belongs to their messages.
    const MIN_SHARE_OF_LINES: f64 = 0.3;
    let is_other_number = names::has_word(&field.name, OTHER_NUMBERS) && field.is_numeric();
    if is_other_number || !field.is_mostly(is_timestamp) {
        return false;
    }
    match field.place {
        // `Part::Time` finds the timestamps of a line wherever they are, so words are not needed.
        Place::Part(Part::Word(_)) => false,
        Place::Part(Part::Time(_)) => field.share(is_timestamp) >= MIN_SHARE_OF_LINES,
        _ => true,
    }
}

/// How well a field of timestamps suits as the arrival. Earlier fields outweigh later ones.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Score {
    is_in_most_records: bool,
    varies: bool,
    may_be_arrival: bool,
    has_date: bool,
    finest_precision: Option<Precision>,
}

impl Score {
    fn of(sample: &Sample, field: &Field) -> Score {
        let includes_date = field.is_mostly(|value| !is_time_of_day(value));
        Score {
            is_in_most_records: field.share(is_timestamp) >= 0.5,
            varies: field.distinct() > 1,
            may_be_arrival: !names::has_word(&field.name, LATER_EVENTS),
            has_date: includes_date || date(sample, field).is_some(),
            finest_precision: field.filled().filter_map(precision).max(),
        }
    }
}

fn is_time_of_day(value: &str) -> bool {
    moment::read(value).is_some_and(|moment| moment.day == Day::Missing)
}

/// Finds a field of dates with times, times of day or Unix times.
fn timestamp<'s>(sample: &'s Sample) -> Option<Guess<Option<&'s Field>>> {
    let mut candidates: Vec<&Field> =
        sample.fields.iter().filter(|field| has_timestamps(field)).collect();
    // The columns of a table without a header are surer than what is found in its lines.
    let has_column = candidates.iter().any(|field| matches!(field.place, Place::Column(_)));
    if has_column && sample.layout.message.is_none() {
        candidates.retain(|field| !matches!(field.place, Place::Part(_)));
    }

    let score = |field: &Field| Score::of(sample, field);
    let name_rank = |field: &Field| TIME.rank(&field.name).unwrap_or(usize::MAX);
    let best = *candidates.iter().min_by_key(|field| (Reverse(score(field)), name_rank(field)))?;

    // A line such as `10:00:00,120` may be one time, or two columns.
    if best.place == Place::Text && sample.field(&Place::Column(0)).is_some_and(is_evenly_spaced) {
        let question = "Is the number after the comma milliseconds, or a count of requests? If it \
                        is a count, choose column 1 as the time.";
        return Some(Guess::doubtful(Some(best), question));
    }

    let best_score = score(best);
    let has_equal_alternative = candidates.iter().any(|other| {
        !other.name.is_empty() && other.values != best.values && score(other) == best_score
    });
    let has_reliable_name = name_rank(best) < names::BY_LAST_WORD;
    let question = "Several fields are times. Which one is the request’s arrival?";
    Some(Guess::asking_if(has_equal_alternative && !has_reliable_name, Some(best), question))
}

/// Finds numbers with a name such as “time”, or else the gaps between requests.
fn named_number<'s>(sample: &'s Sample) -> Option<Guess<Option<&'s Field>>> {
    // “time” may also be how long each request took, but such numbers have no order.
    let is_log = sample.layout.format == Format::Log;
    let is_plausible = |field: &Field| {
        let may_be_unordered = !is_log && TIME.fits_well(&field.name);
        field.is_mostly(is_number_or_duration) && (may_be_unordered || field.is_ordered())
    };
    let Some(field) = sample.best(&TIME, is_plausible) else {
        let gaps = sample.best(&names::GAP, |field| field.is_mostly(is_number_or_duration))?;
        return Some(Guess::sure(Some(gaps)));
    };

    let is_doubtful = sample.len() > 2 && sample.fields.len() > 2 && !field.is_ordered();
    let question = "These times are not in order. Do they say when each request arrived, and not \
                    how long it took?";
    Some(Guess::asking_if(is_doubtful, Some(field), question))
}

/// Finds numbers by their order and position.
fn unnamed_number<'s>(sample: &'s Sample) -> Guess<Option<&'s Field>> {
    // A line such as `1,5` may be one number, or two columns.
    if let Some(whole_line) = sample.field(&Place::Text)
        && whole_line.share(is_number_or_duration) > 0.9
        && whole_line.is_ordered()
    {
        let question = "Is the comma a decimal comma? If it separates time and client, choose \
                        column 1 as the time.";
        return Guess::doubtful(Some(whole_line), question);
    }

    let candidates = numbers_that_may_be_times(sample);
    let best = candidates.iter().copied().min_by_key(|field| {
        Reverse((field.is_ordered(), !field.is_counter(), field.has_fractions()))
    });
    let Some(best) = best else { return Guess::sure(None) };

    let has_alternative = candidates
        .iter()
        .any(|other| other.place != best.place && (other.is_ordered() || !best.is_ordered()));
    let has_unknown_name = !best.name.is_empty() && sample.fields.len() > 1;
    let question = "Nothing says which number is the time. Is it this one?";
    Guess::asking_if(has_alternative || has_unknown_name, Some(best), question)
}

/// The numeric fields without a known name. Unless the records are very short, they must be in
/// order.
fn numbers_that_may_be_times<'s>(sample: &'s Sample) -> Vec<&'s Field> {
    let is_log = sample.layout.format == Format::Log;
    let mut fields = sample.positional();
    let has_short_lines =
        is_log && sample.texts.iter().all(|text| text.split_whitespace().count() <= 2);
    let are_records_short =
        has_short_lines || matches!(fields.len(), 1 | 2) || sample.fields.len() == 1;

    if !is_log {
        let has_unknown_name =
            |field: &&Field| !field.name.is_empty() && !names::is_known(&field.name);
        fields.extend(sample.columns_and_members().filter(has_unknown_name));
    } else if fields.len() != 2 {
        // In a longer line, a number after the first word is a status, a size or a duration.
        fields = sample.part(Part::Word(0)).into_iter().collect();
    }

    fields.retain(|field| {
        field.share(is_number_or_duration) >= 0.5
            && !field.is_status()
            && (are_records_short || field.is_ordered())
    });
    fields
}

/// Says in a sentence why `time` has found nothing.
pub fn why_no_time(sample: &Sample) -> String {
    if sample.is_empty() {
        return "This text has no rows.".into();
    }
    let example_of = |field: &Field| link::shorten(field.filled().next().unwrap_or_default());

    let has_dates = |field: &&Field| field.is_mostly(|value| moment::read(value).is_some());
    if let Some(dates) = sample.fields.iter().find(has_dates) {
        return format!("These are dates without a time of day, such as “{}”.", example_of(dates));
    }

    let is_unreadable_time =
        |field: &Field| TIME.fits_well(&field.name) && !field.is_mostly(is_number_or_duration);
    if let Some(field) = sample.best(&TIME, is_unreadable_time) {
        let label = &field.label;
        let example = example_of(field);
        return format!("The field {label} has “{example}”, which is not a time in a known form.");
    }

    let has_delays = sample.fields.iter().any(|field| names::DELAY.fits(&field.name))
        || sample.part(Part::Duration(0)).is_some();
    if sample.part(Part::Path).is_some() {
        "This log has requests, but not the times at which they arrived.".into()
    } else if has_delays {
        "This text says how long something took, but not when each request arrived.".into()
    } else {
        "No field of this text is a time.".into()
    }
}

/// Finds the field with the dates, if the field `time` has only times of day.
pub fn date<'s>(sample: &'s Sample, time: &Field) -> Option<&'s Field> {
    if !time.is_mostly(is_time_of_day) {
        return None;
    }
    let is_named_as_date = |field: &Field| names::has_word(&field.name, "date day datum tag");
    let has_dates = |field: &&Field| {
        // Numbers are dates only if their name says so.
        field.share(|value| moment::day(value).is_some()) >= 0.5
            && (is_named_as_date(field) || !field.is_numeric())
    };
    sample.fields.iter().filter(has_dates).min_by_key(|field| !is_named_as_date(field))
}

/// Whether a spreadsheet has rounded Unix times to a few digits: `1.77348E+12`.
pub fn has_rounded_times(time: &Field) -> bool {
    /// The length of a Unix time in milliseconds.
    const FULL_LENGTH: usize = 13;
    time.is_mostly(|value| {
        value.len() < FULL_LENGTH && value.contains(['E', 'e']) && is_timestamp(value)
    })
}

/// Whether most times follow the one before them after the same whole number of seconds, as in a
/// chart's data. Longer steps must be multiples of that.
pub(super) fn is_evenly_spaced(time: &Field) -> bool {
    let times: Vec<i64> = time.filled().filter_map(rough_time_us).collect();
    // Dates are ignored, so a step across midnight wraps around.
    let steps: Vec<i64> =
        times.windows(2).map(|pair| pair[1].wrapping_sub(pair[0]).rem_euclid(DAY_US)).collect();
    let Some(&shortest) = steps.iter().min() else { return false };
    if shortest == 0 || shortest % SECOND_US != 0 {
        return false;
    }

    let shortest_count = steps.iter().filter(|step| **step == shortest).count();
    steps.len() > 1
        && shortest_count * 2 >= steps.len()
        && steps.iter().all(|step| step % shortest == 0)
}

/// The time of day of a timestamp, a Unix time, or else a number of seconds, in µs.
fn rough_time_us(value: &str) -> Option<i64> {
    if let Some(moment) = moment::read(value) {
        return Some(moment.clock_us);
    }
    let number = duration::number(value)?;
    Some(moment::unix_us(number).unwrap_or(number * 1e6) as i64)
}
