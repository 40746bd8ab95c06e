//! Collects all that a paste says about one Prometheus histogram: its `_bucket`, `_sum` and
//! `_count` lines, grouped by their labels, and any query about it. `rules` diagnoses the result.

use super::buckets::{self, Bucket};
use super::exposition::{Sample, split_joined_lines};
use super::pairs;
use crate::experiment::P99;
use crate::model::histogram::Histogram;
use explainer::own_data::{Line, Located, Span, Text};
use quantity::Separators;
use sim::decimal;
use std::collections::BTreeMap;

pub const SUFFIX: &str = "_bucket";
const FUNCTION: &str = "histogram_quantile(";

/// The series that share all labels but `le`.
#[derive(Default)]
pub struct Set {
    pub labels: String,
    /// The buckets of the last scrape, by rising bound.
    pub buckets: Vec<Bucket>,
    /// The buckets of the scrape before, if there is one.
    pub earlier: Vec<Bucket>,
    /// Each bound with the place of its count, in the order of the paste.
    places: Vec<(f64, Span)>,
    pub sum: Option<Located<f64>>,
    pub count: Option<Located<f64>>,
}

impl Set {
    /// Where the count of a bucket is in the paste.
    pub fn place(&self, bound: f64) -> Option<Span> {
        self.places.iter().find(|(known, _)| *known == bound).map(|(_, at)| *at)
    }

    pub fn histogram(&self) -> Option<Histogram> {
        buckets::histogram(&self.buckets).ok()
    }

    fn add(&mut self, bucket: Bucket, at: Span) -> Result<(), String> {
        let (bound, _) = bucket;
        // When the first bound comes again, the paste goes on with another scrape.
        let begins_next_scrape = matches!(self.places[..], [(first, _), _, ..] if first == bound);
        // A line that is quoted above its scrape comes again, unchanged, after lower buckets.
        let first_was_quoted = begins_next_scrape
            && self.place(f64::INFINITY).is_none()
            && self.buckets.iter().skip(1).any(|known| *known == bucket);
        if first_was_quoted {
            self.places.remove(0);
            self.buckets.retain(|known| *known != bucket);
        } else if begins_next_scrape {
            self.earlier = std::mem::take(&mut self.buckets);
            self.places.clear();
        }
        self.places.push((bound, at));
        buckets::insert(&mut self.buckets, bucket)
    }
}

pub struct Metric {
    pub name: String,
    pub sets: Vec<Set>,
    /// The sets without a bucket +Inf, which are not among `sets`.
    pub incomplete: Vec<Set>,
    /// All sets added up. `None` if they are faulty or empty.
    pub combined: Option<Histogram>,
    /// The one that a pasted query asks for, or else 0.99.
    pub quantile: f64,
    /// A query that adds up the buckets themselves.
    pub query_without_le: Option<Span>,
}

fn asked_quantile(line: Line) -> Option<f64> {
    let (_, arguments) = line.text.split_once(FUNCTION)?;
    let (argument, _) = arguments.split_once(',')?;
    line.mark(argument, "histogram_quantile");
    decimal::parse(argument.trim()).filter(|quantile| *quantile > 0.0 && *quantile <= 1.0)
}

/// Whether a line is a query that aggregates away the label `le`.
fn drops_le(line: &Line) -> bool {
    let Some((_, query)) = line.text.split_once(FUNCTION) else { return false };
    let has = |wanted| {
        query.split([' ', ',', '(', ')', '"']).any(|word| word.eq_ignore_ascii_case(wanted))
    };
    let is_whole = query.matches(')').count() > query.matches('(').count();
    let aggregates_buckets = query.contains(SUFFIX) && (has("sum") || has("avg"));
    // `by (le)` keeps the label, and so does `without (…)` that does not name it.
    let keeps_le = has("le") != has("without");
    is_whole && aggregates_buckets && !keeps_le
}

/// Dashboards put commas between thousands.
fn number(text: &str) -> Option<f64> {
    decimal::parse(text).or_else(|| Some(quantity::integer(text, Separators::Printed)? as f64))
}

fn is_value(word: &str) -> bool {
    word == "NaN" || word.starts_with(|first: char| first.is_ascii_digit())
}

/// Whether a query or a sentence only names the series.
pub fn is_mention(sample: &Sample) -> bool {
    sample.words().next().is_some_and(|word| !is_value(word.trim_start_matches('-')))
}

impl Metric {
    pub fn read(text: &Text, name: &str) -> Result<Metric, String> {
        let stem = name.trim_end_matches(SUFFIX);
        let mut sets = BTreeMap::<String, Set>::new();
        for line in text
            .lines()
            .flat_map(|line| split_joined_lines(line.text).map(move |part| line.with_text(part)))
        {
            // A comment such as `# TYPE checkout_seconds histogram`.
            let words: Vec<&str> = line.text.trim().splitn(4, ' ').collect();
            if let ["#", keyword, subject, _] = words[..]
                && subject == stem
            {
                line.mark(line.text, keyword);
            }

            let Some(sample) = Sample::read(line.text).filter(|sample| !is_mention(sample)) else {
                continue;
            };
            let is_damaged = sample.rest.is_none() && line.text.contains("=\"");
            let is_bucket = sample.name == name && (sample.bound.is_some() || is_damaged);
            let series = match sample.name.strip_prefix(stem) {
                Some(suffix @ ("_sum" | "_count" | "_created")) => suffix,
                _ if is_bucket => SUFFIX,
                _ => continue,
            };
            let labels: Vec<_> = sample
                .other_labels
                .iter()
                .map(|(key, value)| format!("{key}=\"{value}\""))
                .collect();
            read_sample(line, &sample, series, sets.entry(labels.join(", ")).or_default())
                .map_err(|why| format!("in line {}, {why}", line.number))?;
        }

        sets.retain(|_, set| !set.buckets.is_empty());
        if sets.is_empty() {
            // The paste may be a table or a map, without the syntax of Prometheus.
            for [bound, count] in pairs::read(text.as_str()).unwrap_or_default() {
                text.mark(bound, "le");
                let bucket = buckets::bucket(bound, decimal::parse(count))?;
                sets.entry(String::new()).or_default().add(bucket, text.mark(count, SUFFIX))?;
            }
        }

        let sets = sets.into_iter().map(|(labels, set)| Set { labels, ..set });
        let (sets, incomplete): (Vec<_>, _) =
            sets.partition(|set| set.place(f64::INFINITY).is_some());
        let parts: Option<Vec<_>> = sets.iter().map(Set::histogram).collect();
        let combined = parts.and_then(|parts| buckets::sum(parts.iter()).ok());
        let quantile = text.lines().find_map(asked_quantile).unwrap_or(P99);
        let query_without_le = text.lines().find(drops_le).map(Line::whole);
        Ok(Metric { name: name.into(), sets, incomplete, combined, quantile, query_without_le })
    }

    pub fn all_sets(&self) -> impl Iterator<Item = &Set> {
        self.sets.iter().chain(&self.incomplete)
    }

    /// Whether the paste is a scrape. Otherwise it is the result of a query, whose counts may be
    /// rates.
    pub fn is_scrape(&self) -> bool {
        self.name.ends_with(SUFFIX)
    }

    pub fn mean(&self) -> Option<f64> {
        let sum: Option<f64> = self.sets.iter().map(|set| Some(set.sum?.value)).sum();
        Some(sum? / self.combined.as_ref()?.total()).filter(|mean| mean.is_finite())
    }

    /// Where the counts of a bucket of `combined` are in the paste.
    pub fn places(&self, bucket_index: usize) -> impl Iterator<Item = Span> {
        let bound = self
            .combined
            .as_ref()
            .and_then(|histogram| histogram.upper_bounds.get(bucket_index).copied())
            .unwrap_or(f64::INFINITY);
        self.sets.iter().filter_map(move |set| set.place(bound))
    }
}

/// Adds a line to its set, and highlights its parts in the paste. `series` is the suffix of its
/// name.
fn read_sample(line: Line, sample: &Sample, series: &str, set: &mut Set) -> Result<(), String> {
    let rest = sample
        .rest
        .ok_or("labels must look like {le=\"0.5\"}; paste whole lines, without wrapping")?;
    line.mark(sample.name, series);
    line.mark(line.text.trim().strip_suffix(rest).unwrap_or_default(), "labels");
    line.mark(sample.bound.unwrap_or_default(), "le");
    let mut words = sample.words();

    // A table that is copied from a web page has the value in the next line.
    let value = words
        .next()
        .or_else(|| Some(line.paste.line(line.number + 1)?.text.trim()))
        .unwrap_or_default();
    let at = line.paste.mark(value, series);
    match words.next() {
        Some("K" | "k" | "M" | "Mil" | "B" | "Bil" | "G" | "m") => {
            return Err("a unit such as K follows the count; paste plain numbers".into());
        }
        Some(word) if is_value(word) => _ = line.mark(word, "timestamp"),
        _ => {}
    }

    line.mark(rest.find("# {").map_or("", |start| &rest[start..]), "exemplar");
    let number = number(value.trim_end_matches(',')).map(|value| Located { value, at });
    match (series, sample.bound) {
        (SUFFIX, Some(bound)) => {
            set.add(buckets::bucket(bound, number.map(|count| count.value))?, at)?
        }
        ("_sum", _) => set.sum = number,
        ("_count", _) => set.count = number,
        _ => {}
    }
    Ok(())
}
