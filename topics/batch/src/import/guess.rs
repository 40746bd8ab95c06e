//! Guesses what a pasted text holds: which field of a table is the key, which is its count, and
//! whether the text is the output of a particular tool (pandas, Spark's shell or `uniq -c`).

use parsers::records::{Field, Guess, Notation, Sample, find, names};

/// Guesses the field with the number of records. `None` means that each row is one record.
///
/// A column of numbers beside keys that never repeat may be their counts, whatever its name.
pub fn counts<'s>(sample: &'s Sample, fields: &[&'s Field]) -> Guess<Option<&'s Field>> {
    let may_count = |field: &Field| {
        field.is_numeric()
            && field.filled().count() == sample.len()
            && !names::has_word(&field.name, "id key")
    };
    let is_pair =
        |key: &Field, count: &Field| may_count(count) && key.distinct() == key.filled().count();
    if let Some(counts) = find::totals(sample).or(sample.named("count")) {
        return Guess::sure(Some(counts));
    }

    let doubtful = match fields {
        [sizes] if may_count(sizes) && are_sizes(sample, sizes) => {
            let question = "Are these the sizes of partitions? If they are keys, choose none.";
            return Guess::asking_if(true, Some(*sizes), question);
        }
        [key, count] | [count, key] if is_pair(key, count) => Some(*count),
        [first, .., last] if is_computed(last) && !is_computed(first) && may_count(last) => {
            Some(*last)
        }
        _ => None,
    };
    Guess::asking_if(doubtful.is_some(), doubtful, "Is this the number of records with each key?")
}

/// Whether a lone column of numbers holds the sizes of partitions, rather than keys.
/// `rdd.glom().map(len).collect()` prints an array of sizes. A column of keys has repetitions.
fn are_sizes(sample: &Sample, field: &Field) -> bool {
    let never_repeats = field.distinct() == sample.len() && !field.is_counter();
    field.name.is_empty() && (sample.layout.format.is_json() || never_repeats)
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
    if !words.next()?.eq_ignore_ascii_case("partition") {
        return None;
    }
    let numbers: Vec<_> = words.filter(is_number).collect();
    let [_partition, size] = numbers[..] else { return None };
    Some(vec![size])
}

/// The key and the count in a row of a pandas Series with a numeric index, such as `404    17`.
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
    let is_mostly_rows = 2 * counts.len() >= lines.len();
    let has_counting_call = lines.iter().any(|line| is_counting_call(line));
    is_mostly_rows && (has_counts || has_counting_call)
}

/// Whether a field's name says that it numbers partitions, as `spark_partition_id` does.
pub fn is_partition(field: &Field) -> bool {
    let name = names::words(&field.name).concat();
    ["partition", "partitionid", "partitionnumber", "sparkpartitionid", "taskid"].contains(&&*name)
}

/// Hive and Trino call a computed column `_c2` or `_col2`.
fn is_computed(field: &Field) -> bool {
    matches!(field.name.trim_end_matches(|c: char| c.is_ascii_digit()), "_c" | "_col")
}

/// Guesses the key of a table with counts, as a `GROUP BY` makes it: the first field that is
/// neither a row number nor a result such as `sum(price)`.
pub fn key_of_groups<'s>(fields: &[&'s Field]) -> Option<&'s Field> {
    fields
        .iter()
        .copied()
        .min_by_key(|field| (field.name.contains('(') && field.is_numeric(), field.is_counter()))
}

/// Guesses the key of a table in which each row is one record: a field whose values both vary and
/// repeat (perhaps as NULL), and preferably one of text.
pub fn key_of_rows<'s>(fields: &[&'s Field]) -> Option<&'s Field> {
    let first_row = if begins_with_units(fields) { 1 } else { 0 };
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
        && !fields.iter().filter_map(|field| field.values.first()).any(has_digit)
}

/// Whether the lines look like the output of `uniq -c`: each has a number that is too short for a
/// timestamp, and then a text that no other line has.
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
