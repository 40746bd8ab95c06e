//! Buckets without the braces of Prometheus: a printed map, a table of two columns, or the JSON of
//! a query.

use super::buckets::is_open;
use sim::decimal;

/// The words that may stand between the numbers of a row.
const CAPTIONS: [&str; 4] = ["le", "bucket", "count", "value"];

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|sign: char| !sign.is_alphanumeric() && !"+-._".contains(sign))
        .filter(|word| word.contains(char::is_alphanumeric))
}

fn is_number(word: &str) -> bool {
    is_open(word) || decimal::parse(word).is_some()
}

/// Reads the bound and the count from JSON that goes on after `"le"`, such as
/// `:"0.5"},"value":[1700000000,"120"]`. A value is a pair of a time and a count.
fn in_json(after_label: &str) -> Option<[&str; 2]> {
    let bound = words(after_label).next()?;
    let (_, value) = after_label.split_once("\"value\"")?;
    Some([bound, words(value).nth(1)?])
}

/// Reads a row such as `0.5 120`, or a map such as `{0.5: 120, +Inf: 130}`.
fn in_line(line: &str) -> Vec<[&str; 2]> {
    let entries = line.rsplit(['{', '[']).next().unwrap_or(line);
    let values: Vec<_> = words(entries).filter(|word| !CAPTIONS.contains(word)).collect();
    let is_map = entries.len() < line.len() || entries.contains('"');
    match values.as_chunks() {
        (pairs, [])
            if (is_map || pairs.len() == 1) && values.iter().all(|value| is_number(value)) =>
        {
            pairs.into()
        }
        _ => Vec::new(),
    }
}

/// Each bound with its count. Only the bound +Inf shows that pairs of numbers are a histogram.
pub fn read(text: &str) -> Option<Vec<[&str; 2]>> {
    let mut pairs: Vec<_> = text.split("\"le\"").skip(1).filter_map(in_json).collect();
    if pairs.is_empty() && (text.contains("Inf") || text.contains("inf")) {
        pairs.extend(text.lines().flat_map(in_line));
    }
    let open_buckets = pairs.iter().filter(|[bound, _]| is_open(bound)).count();
    (pairs.len() > 1 && open_buckets == 1).then_some(pairs)
}
