//! Tells the records that are requests from the others: a server's notices, or further metrics of a
//! load test.

use super::layout::Format;
use super::log::{self, Part};
use super::names;
use super::row::{Place, Row};
use super::sample::{Field, Sample};

/// A field marks the requests of a log if at least this share of its records has it.
const MIN_SHARE: f64 = 0.02;
/// What logs that have two lines for a request write in the first line, and what in the second.
const STARTS: [&str; 5] = ["Started ", "started ", "starting ", "incoming ", "Incoming "];
const ENDS: [&str; 4] = ["Completed ", "completed ", "finished ", "Finished "];

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Filter {
    All,
    /// Records in which a field has one value.
    Equal(Place, &'static str),
    /// Records that have a field, which is usually the requested path.
    Having {
        marker: Place,
        /// Whether most requests are not in the format of nginx's error log, so that lines in this
        /// format are notices.
        skips_notices: bool,
        /// Whether requests are logged at their start and again at their end.
        skips_ends: bool,
    },
}

/// nginx's error log quotes the request that a notice is about.
fn is_notice(text: &str) -> bool {
    text.contains(", request: \"")
}

/// Whether a line is in the Common Log Format, whose request may be garbled:
/// `192.0.2.1 - - [time] "-" 408`.
fn is_garbled_request(text: &str) -> bool {
    text.split_once("] \"").is_some_and(|(before, _)| Part::Address(0).find(before).is_some())
}

fn has_any(text: &str, words: &[&str]) -> bool {
    words.iter().any(|word| text.contains(word))
}

impl Filter {
    /// Finds the filter for the requests of an input. k6 writes several rows for a request, of
    /// which the one with the metric `k6_metric` is kept.
    pub fn for_requests(sample: &Sample, k6_metric: &'static str) -> Filter {
        let equal = |field: Option<&Field>, value: &'static str| {
            Some(Filter::Equal(
                field.filter(|field| field.filled().any(|it| it == value))?.place.clone(),
                value,
            ))
        };
        let first = sample.fields.iter().find(|field| field.is_positional());
        equal(sample.named("metricname").or_else(|| sample.named("metric")), k6_metric)
            // Gatling begins each line with its kind. Locust's history has a row for each path, and
            // one for all.
            .or_else(|| equal(first, "REQUEST"))
            .or_else(|| equal(sample.named("name"), "Aggregated"))
            .or_else(|| Filter::by_marker(sample))
            .unwrap_or(Filter::All)
    }

    fn by_marker(sample: &Sample) -> Option<Filter> {
        let is_table = matches!(sample.layout.format, Format::Table(_));
        if is_table && sample.layout.message.is_none() {
            return None;
        }
        let share = |field: &Field| field.share(|_| true);
        let named = sample.best(&names::KEY, |field| {
            field.is_mostly(|it| log::is_path(it) || log::request(it).is_some())
        });
        let marker = match (named, sample.part(Part::Path)) {
            (Some(named), Some(path)) if share(named) < share(path) => path,
            (named, path) => named.or(path).or_else(|| {
                sample
                    .layout
                    .format
                    .is_json()
                    .then(|| sample.named("status").or(sample.named("statuscode")))?
            })?,
        };
        let marked =
            || sample.texts.iter().zip(&marker.values).filter(|it| !it.1.is_empty()).map(|it| it.0);
        (share(marker) >= MIN_SHARE).then(|| Filter::Having {
            marker: marker.place.clone(),
            skips_notices: marked().any(|text| !is_notice(text)),
            skips_ends: marked().any(|text| has_any(text, &STARTS))
                && marked().any(|text| has_any(text, &ENDS)),
        })
    }

    /// A record that does not pass is shown as not judged.
    pub fn keeps(&self, row: &Row) -> bool {
        let passes = self.passes(row);
        if !passes {
            row.skip("not counted as a request");
        }
        passes
    }

    fn passes(&self, row: &Row) -> bool {
        match self {
            Filter::All => true,
            // k6's JSON declares each metric once, in a record without a time.
            Filter::Equal(place, value) => {
                row.find(place) == Some(value)
                    && row.members.is_none_or(|it| it.all("type").next() != Some("Metric"))
            }
            Filter::Having { marker, skips_notices, skips_ends } => {
                let is_skipped = (*skips_notices && is_notice(row.text))
                    || (*skips_ends && has_any(row.text, &ENDS));
                !is_skipped && (row.find(marker).is_some() || is_garbled_request(row.text))
            }
        }
    }

    /// The records that pass, in words.
    pub fn label(&self) -> String {
        match self {
            Filter::All => "all".into(),
            Filter::Equal(_, value) => format!("only {value}"),
            Filter::Having { .. } => "only requests".into(),
        }
    }
}
