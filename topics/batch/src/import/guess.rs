//! Which field of a table is the key, and which is its count?

use parsers::records::{Field, Guess, Notation, Sample, find, names};

/// A column of numbers beside keys that never repeat may be their counts, whatever its name.
pub fn counts<'s>(sample: &'s Sample, fields: &[&'s Field]) -> Guess<Option<&'s Field>> {
    let may_count = |field: &Field| {
        field.is_numeric()
            && field.filled().count() == sample.len()
            && !names::has_word(&field.name, "id key")
    };
    let is_pair =
        |key: &Field, count: &Field| may_count(count) && key.distinct() == key.filled().count();
    let doubtful = match (find::totals(sample).or(sample.named("count")), fields) {
        (Some(counts), _) => return Guess::sure(Some(counts)),
        (_, [sizes]) if may_count(sizes) && are_sizes(sample, sizes) => {
            return Guess::asking_if(
                true,
                Some(*sizes),
                "Are these the sizes of partitions? If they are keys, choose none.",
            );
        }
        (_, [key, count] | [count, key]) if is_pair(key, count) => Some(*count),
        (_, [first, .., last]) if is_computed(last) && !is_computed(first) && may_count(last) => {
            Some(*last)
        }
        _ => None,
    };
    Guess::asking_if(doubtful.is_some(), doubtful, "Is this the number of records with each key?")
}

/// `rdd.glom().map(len).collect()` prints an array of sizes. A column of keys has repetitions.
fn are_sizes(sample: &Sample, field: &Field) -> bool {
    field.name.is_empty()
        && (sample.layout.format.is_json()
            || (field.distinct() == sample.len() && !field.is_counter()))
}

/// The sizes in a line such as `Array(0, 5000, 12)` or `Partition 3: 120 records`.
pub fn sizes_in(line: &str) -> Option<Vec<&str>> {
    let is_number = |text: &&str| Notation::whole(text).is_some();
    if let Some((_, list)) = line.split_once("Array(") {
        let sizes: Vec<_> = list.trim_end().strip_suffix(')')?.split(',').map(str::trim).collect();
        return sizes.iter().all(is_number).then_some(sizes);
    }
    let mut words =
        line.trim().split([' ', ':', '=', '#']).map(|word| word.trim_end_matches([',', '.']));
    words.next().filter(|word| word.eq_ignore_ascii_case("partition"))?;
    let [_, size] = words.filter(is_number).collect::<Vec<_>>()[..] else {
        return None;
    };
    Some(vec![size])
}

/// A row of a pandas Series whose index is a number, with its whole value.
pub fn series_row(line: &str) -> Option<(&str, &str)> {
    let (key, count) = line.trim().split_once([' ', '\t'])?;
    let is_key = sim::decimal::parse(key).is_some() || matches!(key, "NaN" | "<NA>");
    (is_key && Notation::whole(count.trim()).is_some()).then_some((key, count.trim()))
}

pub fn is_counting_call(line: &str) -> bool {
    [".value_counts(", ".size(", ".count("].iter().any(|call| line.contains(call))
}

/// Whether pandas has counted numeric keys, which look like the row numbers of a plain column.
pub fn is_series_of_counts(lines: &[&str]) -> bool {
    let counts: Vec<_> =
        lines.iter().filter_map(|line| Notation::whole(series_row(line)?.1)).collect();
    let is_ranking = counts.iter().rev().is_sorted() && counts.first() != counts.last();
    let mut footers = lines.iter().filter(|line| line.contains("dtype: int"));
    let has_counts = footers
        .any(|footer| is_ranking || footer.contains("Name: count,") || !footer.contains("Name:"));
    2 * counts.len() >= lines.len()
        && (has_counts || lines.iter().any(|line| is_counting_call(line)))
}

pub fn is_partition(field: &Field) -> bool {
    let name = names::words(&field.name).concat();
    ["partition", "partitionid", "partitionnumber", "sparkpartitionid", "taskid"].contains(&&*name)
}

/// Hive and Trino call a computed column `_c2` or `_col2`.
fn is_computed(field: &Field) -> bool {
    matches!(field.name.trim_end_matches(|c: char| c.is_ascii_digit()), "_c" | "_col")
}

/// The key of a `GROUP BY` comes first, and is neither a row number nor a result such as
/// `sum(price)`.
pub fn key_of_groups<'s>(fields: &[&'s Field]) -> Option<&'s Field> {
    fields
        .iter()
        .copied()
        .min_by_key(|field| (field.name.contains('(') && field.is_numeric(), field.is_counter()))
}

/// A key of single rows varies and repeats, perhaps as NULL. Text is likelier than numbers.
pub fn key_of_rows<'s>(fields: &[&'s Field]) -> Option<&'s Field> {
    let first_row = usize::from(begins_with_units(fields));
    fields.iter().copied().min_by_key(|field| {
        let values = &field.values[first_row..];
        let varies = values.windows(2).any(|pair| pair[0] != pair[1]);
        let repeats = values.iter().enumerate().any(|(row, value)| values[..row].contains(value));
        (!(varies && repeats), field.is_numeric())
    })
}

/// Whether the first row has no digits, and has a word above a column of numbers.
pub fn begins_with_units(fields: &[&Field]) -> bool {
    let has_digit = |value: &String| value.contains(|c: char| c.is_ascii_digit());
    let has_unit = |field: &&Field| match &field.values[..] {
        [unit, rest @ ..] => !unit.is_empty() && field.is_numeric() && rest.iter().all(has_digit),
        [] => false,
    };
    fields.len() > 1
        && fields.iter().any(has_unit)
        && !fields.iter().filter_map(|it| it.values.first()).any(has_digit)
}

/// Whether each line has a number that is too short for a timestamp, and then a text that no other
/// line has.
pub fn are_counted(lines: &[&str]) -> bool {
    const MOST_LINES: usize = 200;
    const MOST_DIGITS: usize = 9;
    let mut keys = Vec::new();
    lines.iter().take(MOST_LINES).all(|line| {
        let Some((count, key)) = line.trim().split_once(' ') else { return false };
        let is_new = !keys.contains(&key);
        keys.push(key);
        is_new
            && count.len() <= MOST_DIGITS
            && Notation::whole(count).is_some()
            && Notation::whole(key.trim()).is_none()
    })
}
