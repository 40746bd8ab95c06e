//! Finds the time of a request, and the number of requests that a row stands for.

use crate::duration;
use crate::records::moment::{self, Day, Precision};
use crate::records::names::{self, COUNT, TIME};
use crate::records::{Field, Format, Guess, Part, Place, Sample};
use std::cmp::Reverse;

/// Words in the names of times at which something else happened than the arrival of the request.
const LATER: &str = "end ended finish finished completed updated modified expires expiry \
                     ingestion ingested index indextime receive observed response";
/// Words in the names of numbers that may look like Unix times.
const NUMBERS: &str = "id bytes size length duration latency phone seq monotonic";

/// The precision of a date with a time, of a time of day, or of a Unix time.
fn precision(value: &str) -> Option<Precision> {
    if let Some(found) = moment::read(value) {
        return Some(found.precision).filter(|precision| *precision > Precision::Day);
    }
    let us = moment::unix_us(duration::number(value)?)?;
    Some(if us % 1e6 == 0.0 { Precision::Second } else { Precision::Fraction })
}

fn is_number(value: &str) -> bool {
    duration::read(value, 1.0).is_some()
}

pub fn time<'s>(sample: &'s Sample) -> Guess<Option<&'s Field>> {
    timestamp(sample).or_else(|| named_number(sample)).unwrap_or_else(|| unnamed_number(sample))
}

/// Finds a field of dates, times of day or Unix times.
fn timestamp<'s>(sample: &'s Sample) -> Option<Guess<Option<&'s Field>>> {
    let share = |field: &Field| field.share(|value| precision(value).is_some());
    let is_candidate = |field: &&Field| {
        let is_other_number = names::has_word(&field.name, NUMBERS) && field.is_numeric();
        // The timestamps of a line are found wherever they are, so its words are not needed.
        !matches!(field.place, Place::Part(Part::Word(_)))
            && !is_other_number
            && field.is_mostly(|value| precision(value).is_some())
            && (share(field) >= 0.3 || !matches!(field.place, Place::Part(Part::Time(_))))
    };
    let has_columns = sample
        .fields
        .iter()
        .any(|field| matches!(field.place, Place::Column(_)) && is_candidate(&field));
    let merit = |field: &Field| {
        let finest = field.filled().filter_map(precision).max();
        let has_day = field
            .is_mostly(|value| moment::read(value).is_none_or(|found| found.day != Day::Missing));
        let is_later = names::has_word(&field.name, LATER);
        (
            share(field) >= 0.5,
            field.distinct() > 1,
            !is_later,
            has_day || date(sample, field).is_some(),
            finest,
        )
    };
    // The columns of a table without a header are surer than what is found in its lines.
    let is_needed = |field: &&Field| {
        !(has_columns && sample.layout.message.is_none() && matches!(field.place, Place::Part(_)))
    };
    let mut all: Vec<&Field> =
        sample.fields.iter().filter(is_candidate).filter(is_needed).collect();
    let rank = |field: &Field| TIME.rank(&field.name).unwrap_or(usize::MAX);
    let best = *all.iter().min_by_key(|field| (Reverse(merit(field)), rank(field)))?;
    all.retain(|other| {
        merit(other) == merit(best) && other.values != best.values && !other.name.is_empty()
    });
    let is_doubtful = rank(best) >= names::BY_LAST_WORD && !all.is_empty();
    if best.place == Place::Text && sample.field(&Place::Column(0)).is_some_and(is_evenly_spaced) {
        let question = "Is the number after the comma milliseconds, or a count of requests? If it \
                        is a count, choose column 1 as the time.";
        return Some(Guess::asking_if(true, Some(best), question));
    }
    Some(Guess::asking_if(
        is_doubtful,
        Some(best),
        "Several fields are times. Which one is the request’s arrival?",
    ))
}

/// Finds numbers with a name such as “time”. They may be how long each request took, which has no
/// order.
fn named_number<'s>(sample: &'s Sample) -> Option<Guess<Option<&'s Field>>> {
    let is_log = sample.layout.format == Format::Log;
    let suits = |field: &Field| {
        field.is_mostly(is_number)
            && (field.is_ordered() || (!is_log && TIME.fits_well(&field.name)))
    };
    let Some(field) = sample.best(&TIME, suits) else {
        return sample
            .best(&names::GAP, |field| field.is_mostly(is_number))
            .map(|gaps| Guess::sure(Some(gaps)));
    };
    let is_doubtful = sample.len() > 2 && sample.fields.len() > 2 && !field.is_ordered();
    let question = "These times are not in order. Do they say when each request arrived, and not \
                    how long it took?";
    Some(Guess::asking_if(is_doubtful, Some(field), question))
}

/// Finds numbers by their order and position.
fn unnamed_number<'s>(sample: &'s Sample) -> Guess<Option<&'s Field>> {
    let positional = sample.positional();
    let is_unknown = |field: &&Field| {
        matches!(field.place, Place::Column(_) | Place::Member(_))
            && !field.name.is_empty()
            && !names::is_known(&field.name)
    };
    let mut all: Vec<&Field> = match sample.layout.format {
        // In a log, a number after the first word is a status, a size or a duration.
        Format::Log if positional.len() == 2 => positional.clone(),
        Format::Log => sample.part(Part::Word(0)).into_iter().collect(),
        _ => positional.iter().copied().chain(sample.fields.iter().filter(is_unknown)).collect(),
    };
    let is_short = matches!(positional.len(), 1 | 2) || sample.fields.len() == 1;
    let is_ragged_list = sample.texts.iter().all(|text| text.split_whitespace().count() <= 2)
        && sample.layout.format == Format::Log;
    all.retain(|field| {
        field.share(is_number) >= 0.5
            && !field.is_status()
            && (is_short || is_ragged_list || field.is_ordered())
    });
    if let Some(line) =
        sample.field(&Place::Text).filter(|line| line.share(is_number) > 0.9 && line.is_ordered())
    {
        let question = "Is the comma a decimal comma? If it separates time and client, choose \
                        column 1 as the time.";
        return Guess::asking_if(true, Some(line), question);
    }
    let has_fractions = |field: &Field| field.numbers().iter().any(|number| number.fract() != 0.0);
    let merit = |field: &Field| (field.is_ordered(), !field.is_counter(), has_fractions(field));
    let Some(best) = all.iter().copied().min_by_key(|field| Reverse(merit(field))) else {
        return Guess::sure(None);
    };
    let has_rival = all
        .iter()
        .any(|other| other.place != best.place && (other.is_ordered() || !best.is_ordered()));
    let is_doubtful = has_rival || (!best.name.is_empty() && sample.fields.len() > 1);
    Guess::asking_if(
        is_doubtful,
        Some(best),
        "Nothing says which number is the time. Is it this one?",
    )
}

/// Says in a sentence why `time` has found nothing.
pub fn why_no_time(sample: &Sample) -> String {
    let example = |field: &Field| link::shorten(field.filled().next().unwrap_or_default());
    let is_date = |field: &&Field| field.is_mostly(|value| moment::read(value).is_some());
    if sample.is_empty() {
        "This text has no rows.".into()
    } else if let Some(dates) = sample.fields.iter().find(is_date) {
        format!("These are dates without a time of day, such as “{}”.", example(dates))
    } else if let Some(named) =
        sample.best(&TIME, |field| TIME.fits_well(&field.name) && !field.is_mostly(is_number))
    {
        format!(
            "The field {} has “{}”, which is not a time in a known form.",
            named.label,
            example(named)
        )
    } else if sample.part(Part::Path).is_some() {
        "This log has requests, but not the times at which they arrived.".into()
    } else if sample.best(&names::DELAY, |_| true).is_some()
        || sample.part(Part::Duration(0)).is_some()
    {
        "This text says how long something took, but not when each request arrived.".into()
    } else {
        "No field of this text is a time.".into()
    }
}

/// Finds the field with the dates, if the field `time` has only times of day.
pub fn date<'s>(sample: &'s Sample, time: &Field) -> Option<&'s Field> {
    let is_clock =
        time.is_mostly(|value| moment::read(value).is_some_and(|found| found.day == Day::Missing));
    let suits =
        |field: &Field| is_clock && field.share(|value| moment::day(value).is_some()) >= 0.5;
    // Numbers are dates only if their name says so.
    let is_named = |field: &Field| names::has_word(&field.name, "date day datum tag");
    sample
        .fields
        .iter()
        .filter(|it| suits(it) && (is_named(it) || !it.is_numeric()))
        .min_by_key(|it| !is_named(it))
}

/// Whether a spreadsheet has rounded Unix times to a few digits: `1.77348E+12`.
pub fn has_rounded_times(time: &Field) -> bool {
    time.is_mostly(|value| {
        value.len() < 13 && value.contains(['E', 'e']) && precision(value).is_some()
    })
}

/// Whether most times follow the one before them after the same whole number of seconds, as in a
/// chart's data.
fn is_evenly_spaced(time: &Field) -> bool {
    let us = |value: &str| {
        let number = || {
            duration::number(value)
                .map(|number| moment::unix_us(number).unwrap_or(number * 1e6) as i64)
        };
        moment::read(value).map(|found| found.clock_us).or_else(number)
    };
    let times: Vec<i64> = time.filled().filter_map(us).collect();
    let steps: Vec<i64> = times
        .windows(2)
        .map(|pair| pair[1].wrapping_sub(pair[0]).rem_euclid(86_400_000_000))
        .collect();
    let Some(least) = steps.iter().min().filter(|least| **least > 0 && **least % 1_000_000 == 0)
    else {
        return false;
    };
    let regular = steps.iter().filter(|step| *step == least).count();
    steps.len() > 1 && regular * 2 >= steps.len() && steps.iter().all(|step| step % least == 0)
}

/// Whether a field's name says that it holds requests per second.
pub fn is_rate(field: &Field) -> bool {
    let words = names::words(&field.name);
    names::has_word(&field.name, "rps qps tps rate irate throughput")
        || (names::has_word(&field.name, "requests req reqs hits")
            && words.last().is_some_and(|last| duration::unit(last) == Some(1e6)))
}

/// Finds the field that says how many requests each row stands for.
pub fn count<'s>(sample: &'s Sample, time: &Field) -> Guess<Option<&'s Field>> {
    let is_number = |field: &&Field| {
        field.place != time.place && field.is_numeric() && field.share(|_| true) >= 0.5
    };
    let own = || {
        sample.fields.iter().filter(|it| matches!(it.place, Place::Column(_) | Place::Member(_)))
    };
    let is_series = is_evenly_spaced(time);
    // A record with many fields describes one request, whatever else it counts.
    let is_narrow = own().count() <= 6
        && sample.part(Part::Word(4)).is_none()
        && sample.part(Part::Path).is_none();
    let is_named = |field: &&Field| match is_rate(field) {
        true => {
            is_narrow
                || is_series
                || (time.distinct() == sample.len() && names::has_word(&field.name, "requests"))
        }
        false => is_narrow && COUNT.fits(&field.name) && (is_series || !field.is_counter()),
    };
    if let Some(field) = sample.fields.iter().filter(is_number).find(is_named) {
        return Guess::sure(Some(field));
    }
    let is_unknown = |field: &&Field| {
        let is_value =
            field.is_positional() || (!field.name.is_empty() && !names::is_known(&field.name));
        is_value
            && (!field.is_counter()
                || sample.len() < 4
                || names::has_word(&field.name, "value values"))
            && field.values != time.values
            && field.place != Place::Text
            && !field.is_status()
    };
    let is_counted = |field: &&Field| names::has_word(&field.name, "count requests hits");
    let numbers = || sample.fields.iter().filter(is_number);
    let field = numbers().find(is_counted).or_else(|| numbers().find(is_unknown));
    let has_client =
        super::client(sample, &[time]).value.is_some_and(|client| !client.is_numeric());
    let field =
        field.filter(|_| is_series && is_narrow && !has_client && time.place != Place::Text);
    let question =
        "The times are evenly spaced. Does each row count the requests until the next row?";
    Guess::asking_if(field.is_some(), field, question)
}
