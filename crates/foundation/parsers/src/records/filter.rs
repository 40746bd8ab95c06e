//! Separates the records that are requests from the others, so that each request counts once.
//!
//! A server's log also has notices, and may have two lines for a request. A load test such as k6
//! writes a row for each metric of a request.

use super::layout::Format;
use super::log::{self, Part};
use super::names;
use super::row::{Place, Row};
use super::sample::{Field, Sample};

/// A field can identify the requests of a log if at least this share of the records has it.
const MIN_SHARE_WITH_MARKER: f64 = 0.02;
/// Words in the first line, in logs that have two lines for a request.
const START_WORDS: [&str; 5] = ["Started ", "started ", "starting ", "incoming ", "Incoming "];
/// Words in the second line.
const END_WORDS: [&str; 4] = ["Completed ", "completed ", "finished ", "Finished "];

/// Which records are read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Filter {
    All,
    /// Records in which a field has this value.
    Equal(Place, &'static str),
    /// Records that have the field `marker`, which is usually the requested path.
    Having {
        marker: Place,
        /// Whether lines in the format of nginx's error log are left out. They are, unless the log
        /// has no other requests.
        skips_notices: bool,
        /// Whether requests are logged at their start and again at their end, which is left out.
        skips_ends: bool,
    },
}

impl Filter {
    /// Finds the filter for the requests of an input. k6 writes several rows for a request, of
    /// which the one with the metric `k6_metric` is kept.
    pub fn for_requests(sample: &Sample, k6_metric: &'static str) -> Filter {
        let metric = sample.named("metricname").or_else(|| sample.named("metric"));
        let first_column = sample.fields.iter().find(|field| field.is_positional());
        Filter::by_value(metric, k6_metric)
            // Gatling begins each line with its kind.
            .or_else(|| Filter::by_value(first_column, "REQUEST"))
            // Locust's history has a row for each path, and one for all.
            .or_else(|| Filter::by_value(sample.named("name"), "Aggregated"))
            .or_else(|| Filter::by_marker(sample))
            .unwrap_or(Filter::All)
    }

    /// `None` unless the field exists and has this value in some record.
    fn by_value(field: Option<&Field>, wanted: &'static str) -> Option<Filter> {
        let field = field?;
        if !field.filled().any(|value| value == wanted) {
            return None;
        }
        Some(Filter::Equal(field.place.clone(), wanted))
    }

    fn by_marker(sample: &Sample) -> Option<Filter> {
        // All rows of a table are alike, unless they hold the lines of a log.
        let is_table = matches!(sample.layout.format, Format::Table(_));
        if is_table && sample.layout.message.is_none() {
            return None;
        }
        let marker = marker_of_requests(sample)?;
        if marker.filled_share() < MIN_SHARE_WITH_MARKER {
            return None;
        }

        let requests = || sample.texts_with_values(marker).map(|(text, _)| text);
        let has_starts = requests().any(|text| contains_any(text, &START_WORDS));
        let has_ends = requests().any(|text| contains_any(text, &END_WORDS));
        Some(Filter::Having {
            marker: marker.place.clone(),
            skips_notices: requests().any(|text| !is_nginx_notice(text)),
            skips_ends: has_starts && has_ends,
        })
    }

    /// Whether a record passes. One that does not is shown to the user as not judged.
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
            Filter::Equal(place, value) => row.find(place) == Some(value) && !declares_metric(row),
            Filter::Having { marker, skips_notices, skips_ends } => {
                let is_skipped = (*skips_notices && is_nginx_notice(row.text))
                    || (*skips_ends && contains_any(row.text, &END_WORDS));
                !is_skipped && (row.find(marker).is_some() || is_common_log_format(row.text))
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

/// The field that only requests have: the more frequent of a named path and a path within the text.
/// In JSON, a status will do.
fn marker_of_requests<'s>(sample: &'s Sample) -> Option<&'s Field> {
    let named_path = sample.best(&names::KEY, |field| {
        field.is_mostly(|value| log::is_path(value) || log::request(value).is_some())
    });
    match (named_path, sample.part(Part::Path)) {
        (Some(named), Some(in_text)) if named.filled_share() < in_text.filled_share() => {
            Some(in_text)
        }
        (Some(path), _) | (None, Some(path)) => Some(path),
        (None, None) if sample.layout.format.is_json() => {
            sample.named("status").or(sample.named("statuscode"))
        }
        (None, None) => None,
    }
}

/// nginx's error log quotes the request that a notice is about.
fn is_nginx_notice(text: &str) -> bool {
    text.contains(", request: \"")
}

/// Such a line is a request even if it has no path: `192.0.2.1 - - [time] "-" 408`.
fn is_common_log_format(text: &str) -> bool {
    text.split_once("] \"").is_some_and(|(before, _)| Part::Address(0).find(before).is_some())
}

/// k6's JSON declares each metric once, in a record without a time.
fn declares_metric(row: &Row) -> bool {
    row.members.is_some_and(|members| members.all("type").next() == Some("Metric"))
}

fn contains_any(text: &str, words: &[&str]) -> bool {
    words.iter().any(|word| text.contains(word))
}
