//! Guesses which field of a trace or an access log is the key that a request asks for, and which
//! fields are the size of its value and the operation, as in `1700000000,user:7,120,get`.

use crate::records::names::{self, CLIENT, KEY, OPERATION, SIZE};
use crate::records::table::is_number_or_time;
use crate::records::{Field, Format, Operation, Part, Sample, log};

/// A log is an access log if at least this share of its lines has an HTTP request.
const MIN_SHARE_OF_REQUESTS: f64 = 1.0 / 6.0;

#[derive(Clone, Copy, Default)]
pub struct KeyFields<'s> {
    pub key: Option<&'s Field>,
    pub size: Option<&'s Field>,
    pub operation: Option<&'s Field>,
    /// Whether several fields could be the key.
    pub is_doubtful: bool,
}

impl<'s> KeyFields<'s> {
    fn only_key(key: &'s Field) -> KeyFields<'s> {
        KeyFields { key: Some(key), ..KeyFields::default() }
    }
}

/// Finds the key by its name or as an HTTP request's path, or else by its values or its position.
pub fn key<'s>(sample: &'s Sample) -> KeyFields<'s> {
    let path = sample.part(Part::Path).filter(|path| path.filled_share() >= MIN_SHARE_OF_REQUESTS);
    let beats_path = |named: &&Field| {
        path.is_none_or(|path| {
            KEY.fits_well(&named.name) && named.filled_share() >= path.filled_share()
        })
    };
    let has_header = !sample.layout.format.header().is_empty();
    let mut found = match by_name(sample).filter(beats_path).or(path) {
        Some(key) if may_number_the_rows(sample, key) => reconsider_unique_key(sample, key),
        Some(key) => KeyFields::only_key(key),
        None if has_header => by_repetition(sample),
        None => return by_position(sample),
    };

    let key = found.key;
    let is_key = |field: &Field| key.is_some_and(|key| key.place == field.place);
    let named_size = sample.best(&SIZE, |field| !is_key(field) && is_size_of_value(field));
    found.size = named_size.or_else(|| sample.part(Part::Size));

    let least_share = key.map_or(0.0, Field::filled_share) / 2.0;
    let named_operation = sample.best(&OPERATION, |field| {
        !is_key(field) && field.is_mostly(is_operation) && field.filled_share() >= least_share
    });
    let http_method = if path.is_some_and(is_key) { sample.part(Part::Method) } else { None };
    found.operation = http_method.or(named_operation);
    found
}

fn by_name<'s>(sample: &'s Sample) -> Option<&'s Field> {
    sample.best(&KEY, |field| {
        let is_present = match sample.layout.format {
            Format::Log => field.filled_share() >= MIN_SHARE_OF_REQUESTS,
            _ => field.filled_share() > 0.0 || sample.is_empty(),
        };
        is_present && !CLIENT.fits(&field.name) && !names::has_word(&field.name, "referer referrer")
    })
}

/// Whether a field has a vague name such as `id`, and its values never repeat.
fn may_number_the_rows(sample: &Sample, field: &Field) -> bool {
    let has_vague_name = !field.name.is_empty() && !KEY.fits_well(&field.name);
    has_vague_name && sample.len() > 3 && field.distinct() == sample.len()
}

/// A field with repeating values casts doubt on a key that may only number the rows. It replaces
/// that key if the key is named like the id of a row.
fn reconsider_unique_key<'s>(sample: &'s Sample, unique: &'s Field) -> KeyFields<'s> {
    let repeating = by_repetition(sample).key.filter(|field| varies_and_repeats(sample, field));
    let Some(repeating) = repeating else { return KeyFields::only_key(unique) };
    let key = if names::ROW_KEY.fits(&unique.name) { repeating } else { unique };
    KeyFields { is_doubtful: true, ..KeyFields::only_key(key) }
}

fn varies_and_repeats(sample: &Sample, field: &Field) -> bool {
    (2..sample.len()).contains(&field.distinct())
}

/// Whether a field that is named like a size gives the size of the value, and not of the key or the
/// request.
fn is_size_of_value(field: &Field) -> bool {
    let innermost_name = field.name.rsplit('.').next().unwrap_or_default();
    field.is_numeric()
        && !names::has_word(innermost_name, "key header headers request cs")
        && !field.name.starts_with("request.")
}

fn is_operation(value: &str) -> bool {
    Operation::within(value).is_some()
}

/// In a table whose header names no key, takes a column whose values repeat. Text is more likely a
/// key than numbers are.
fn by_repetition<'s>(sample: &'s Sample) -> KeyFields<'s> {
    let may_be_key = |field: &&Field| !field.name.is_empty() && !names::is_other(&field.name);
    let candidates: Vec<&Field> = sample.fields.iter().filter(may_be_key).collect();
    let is_text = |field: &Field| !field.is_mostly(is_number_or_time);

    let repeating = candidates.iter().filter(|field| varies_and_repeats(sample, field));
    let key = repeating
        .max_by_key(|field| (!CLIENT.fits(&field.name), is_text(field), field.distinct()))
        .or_else(|| candidates.iter().find(|field| is_text(field)))
        .or(candidates.first());
    KeyFields { key: key.copied(), is_doubtful: candidates.len() > 1, ..KeyFields::default() }
}

/// Whether a field has values, and all of them pass a test.
fn is_always(field: &Field, test: fn(&str) -> bool) -> bool {
    field.filled().next().is_some() && field.filled().all(test)
}

/// Chooses among fields without names, which are the columns of a table or the words of a log. To
/// count as a trace, they must begin with a time or have an operation.
fn by_position<'s>(sample: &'s Sample) -> KeyFields<'s> {
    let columns = sample.positional();
    let are_words = sample.layout.format == Format::Log;
    let first = match columns[..] {
        [only] if !are_words => return KeyFields::only_key(only),
        [first, _, ..] => first,
        _ => return KeyFields::default(),
    };
    let begins_with_time = is_time_column(sample, first);
    let is_operation_column = |field: &&Field| is_always(field, is_operation);

    if are_words {
        if sample.len() < 2 {
            return KeyFields::default();
        }
        // A table of nothing but numbers is a trace of disk blocks, which need not begin with a
        // time.
        let has_only_numbers = columns.iter().all(|field| is_always(field, is_number_or_time));
        if !begins_with_time && has_only_numbers && columns.len() > 2 {
            return KeyFields::only_key(first);
        }
    }
    // An operation as the first word of a line is not enough.
    let may_hold_operation = if are_words { &columns[1..] } else { &columns[..] };
    if !begins_with_time && !may_hold_operation.iter().any(is_operation_column) {
        return KeyFields::default();
    }
    if begins_with_time && let Some(fields) = as_twitter_trace(&columns) {
        return fields;
    }

    let operation = columns.iter().copied().find(is_operation_column);
    let is_time_of_day = |value: &str| value.contains(':') && is_number_or_time(value);
    let mut remaining = if begins_with_time { columns[1..].to_vec() } else { columns.clone() };
    remaining.retain(|field| {
        let is_the_operation = operation.is_some_and(|operation| operation.place == field.place);
        !is_the_operation && !is_always(field, is_time_of_day)
    });

    // Wide tables and logs often have constants before the key, such as a host or a level.
    let may_have_constants =
        columns.len() > 4 || (are_words && (!begins_with_time || operation.is_some()));
    let path_index = remaining.iter().position(|field| is_always(field, log::is_path));
    let varying_index =
        remaining.iter().position(|field| may_have_constants && field.distinct() > 1);
    let key_index = path_index.or(varying_index).unwrap_or(0);

    let key = remaining.get(key_index).copied();
    let after_key = remaining.get(key_index + 1).copied();
    let size = after_key.filter(|field| field.is_numeric() && !field.is_status());
    KeyFields { key, size, operation, is_doubtful: false }
}

/// Whether the first field of a trace looks like its time.
fn is_time_column(sample: &Sample, field: &Field) -> bool {
    let is_numeric = field.is_mostly(|value| {
        is_number_or_time(value) || value.starts_with(|first: char| first.is_ascii_digit())
    });
    if sample.layout.format != Format::Log {
        return is_numeric;
    }

    // The first word of a line needs more evidence: it must rise, or be as long as a timestamp.
    let numbers = field.numbers();
    let rises = numbers.len() == sample.len() && numbers.is_sorted();
    let is_long = is_always(field, |value| is_number_or_time(value) && value.len() > 7);
    is_numeric && (rises || is_long)
}

/// Recognises the seven columns of Twitter's cache traces.
fn as_twitter_trace<'s>(columns: &[&'s Field]) -> Option<KeyFields<'s>> {
    let [_time, key, key_size, value_size, _client, operation, _ttl] = *columns else {
        return None;
    };
    if !key_size.is_numeric() || !value_size.is_numeric() || !is_always(operation, is_operation) {
        return None;
    }
    Some(KeyFields {
        size: Some(value_size),
        operation: Some(operation),
        ..KeyFields::only_key(key)
    })
}
