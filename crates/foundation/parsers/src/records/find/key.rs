//! Finds the key that a request asks for, with its size and operation.

use crate::records::names::{self, CLIENT, KEY, OPERATION, SIZE};
use crate::records::table::is_figure;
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

fn is_operation(value: &str) -> bool {
    Operation::within(value).is_some()
}

pub fn key<'s>(sample: &'s Sample) -> KeyFields<'s> {
    let share = |field: &Field| field.share(|_| true);
    let is_key = |field: &Field| {
        let is_present = match sample.layout.format {
            Format::Log => share(field) >= MIN_SHARE_OF_REQUESTS,
            _ => share(field) > 0.0 || sample.is_empty(),
        };
        is_present && !CLIENT.fits(&field.name) && !names::has_word(&field.name, "referer referrer")
    };
    let named = sample.best(&KEY, is_key);
    let path = sample.part(Part::Path).filter(|path| share(path) >= MIN_SHARE_OF_REQUESTS);
    let beats_path = |field: &&Field| {
        path.is_none_or(|path| KEY.fits_well(&field.name) && share(field) >= share(path))
    };
    let has_header = !sample.layout.format.header().is_empty();
    let (key, is_doubtful) = match named.filter(beats_path).or(path) {
        // An `id` that never repeats may only number the rows.
        Some(key)
            if !key.name.is_empty()
                && !KEY.fits_well(&key.name)
                && sample.len() > 3
                && key.distinct() == sample.len() =>
        {
            let repeating = by_repetition(sample)
                .0
                .filter(|other| (2..sample.len()).contains(&other.distinct()));
            (
                repeating.filter(|_| names::ROW_KEY.fits(&key.name)).or(Some(key)),
                repeating.is_some(),
            )
        }
        Some(key) => (Some(key), false),
        None if has_header => by_repetition(sample),
        None => return by_position(sample),
    };
    let is_free = |field: &Field| key.is_none_or(|key| key.place != field.place);
    let is_size = |field: &Field| {
        let own_name = field.name.rsplit('.').next().unwrap_or_default();
        field.is_numeric()
            && !names::has_word(own_name, "key header headers request cs")
            && !field.name.starts_with("request.")
    };
    let size = sample
        .best(&SIZE, |field| is_free(field) && is_size(field))
        .or_else(|| sample.part(Part::Size));
    let operation = sample.best(&OPERATION, |field| {
        is_free(field)
            && field.is_mostly(is_operation)
            && share(field) >= key.map_or(0.0, share) / 2.0
    });
    let method = sample.part(Part::Method).filter(|_| path.is_some_and(|path| !is_free(path)));
    KeyFields { key, size, operation: method.or(operation), is_doubtful }
}

/// In a table whose header names no key, takes a column whose values repeat. Text is more likely a
/// key than numbers are.
fn by_repetition<'s>(sample: &'s Sample) -> (Option<&'s Field>, bool) {
    let free = || {
        sample.fields.iter().filter(|field| !field.name.is_empty() && !names::is_other(&field.name))
    };
    let is_text = |field: &Field| !field.is_mostly(is_figure);
    let repeating = free().filter(|field| (2..sample.len()).contains(&field.distinct()));
    let key = repeating
        .max_by_key(|field| (!CLIENT.fits(&field.name), is_text(field), field.distinct()))
        .or_else(|| free().find(|field| is_text(field)))
        .or_else(|| free().next());
    (key, free().count() > 1)
}

/// Chooses among fields without names. Most such traces have a time, a key, a size and an
/// operation. Those of Twitter have seven columns. In others, the key is the first column that
/// varies.
fn by_position<'s>(sample: &'s Sample) -> KeyFields<'s> {
    let columns = sample.positional();
    let all = |field: &Field, kind: fn(&str) -> bool| {
        field.filled().next().is_some() && field.filled().all(kind)
    };
    let operations: Vec<usize> =
        (0..columns.len()).filter(|at| all(columns[*at], is_operation)).collect();
    let found = |key: Option<usize>, size: Option<usize>, operation: Option<usize>| {
        let field = |at: Option<usize>| columns.get(at?).copied();
        KeyFields {
            key: field(key),
            size: field(size),
            operation: field(operation),
            is_doubtful: false,
        }
    };
    let first = match columns[..] {
        [_] if sample.layout.format != Format::Log => return found(Some(0), None, None),
        [first, _, ..] => first,
        _ => return KeyFields::default(),
    };
    let mut is_timed = first
        .is_mostly(|value| is_figure(value) || value.starts_with(|c: char| c.is_ascii_digit()));
    let are_words = sample.layout.format == Format::Log;
    if are_words {
        let numbers = first.numbers();
        let rises = numbers.len() == sample.len() && numbers.is_sorted();
        is_timed &= rises || all(first, |value| is_figure(value) && value.len() > 7);
        // A table of nothing but numbers is a trace of disk blocks, which need not begin with a
        // time.
        if !is_timed
            && sample.len() > 1
            && columns.len() > 2
            && columns.iter().all(|field| all(field, is_figure))
        {
            return found(Some(0), None, None);
        }
        if sample.len() < 2 || (!is_timed && operations.iter().all(|at| *at == 0)) {
            return KeyFields::default();
        }
    }
    if !is_timed && operations.is_empty() {
        return KeyFields::default();
    }
    if columns.len() == 7
        && is_timed
        && columns[2].is_numeric()
        && columns[3].is_numeric()
        && operations.contains(&5)
    {
        return found(Some(1), Some(3), Some(5));
    }
    let operation = operations.first().copied();
    let is_clock = |at: &usize| all(columns[*at], |value| value.contains(':') && is_figure(value));
    let free = || {
        (usize::from(is_timed)..columns.len()).filter(|at| operation != Some(*at) && !is_clock(at))
    };
    let are_many = columns.len() > 4 || (are_words && (!is_timed || operation.is_some()));
    let path = free().find(|at| all(columns[*at], log::is_path));
    let key = path
        .or_else(|| free().find(|at| are_many && columns[*at].distinct() > 1))
        .or_else(|| free().next());
    let size = free()
        .find(|at| Some(*at) > key)
        .filter(|at| columns[*at].is_numeric() && !columns[*at].is_status());
    found(key, size, operation)
}
