//! The reader’s own histogram, and how much its buckets say about the p99.

mod buckets;
mod exposition;
mod metric;
mod pairs;
mod rules;

use crate::model::histogram::Histogram;
use crate::settings::{BOUND_SETTINGS, Setting};
use explainer::SettingSpec;
use explainer::own_data::{
    Fit, Import, Imported, InputMode, Interpretation, OwnData, Pick, Reading, Text, judge,
};
use explainer::words::{count, shortened};
use exposition::Sample;
use metric::{Metric, SUFFIX};
use sim::decimal;
use std::any::Any;

const MOST_HISTOGRAMS: usize = 500;
const MAX_NAME_LENGTH: usize = 80;
const MAX_LENGTH_IN_LINK: usize = 1_500;

#[derive(Clone, Default)]
pub struct Data(pub Option<Histogram>);

impl OwnData for Data {
    const PLAYS_AT_ONCE: bool = true;
    const IMPORTS: &'static [Import] = &[Import {
        key: "histogram",
        kind: "histogram",
        title: "Your Prometheus histogram",
        hint: "Paste what your service prints at /metrics, only its lines with “_bucket”, or the \
               result of a query with the label “le”. You see the p99 that Prometheus would \
               report, and how far it may be off. Up to 8 MB and 300 buckets are read.",
        example: "# TYPE checkout_seconds histogram\n\
                  checkout_seconds_bucket{le=\"0.1\"} 540\n\
                  checkout_seconds_bucket{le=\"0.25\"} 1530\n\
                  checkout_seconds_bucket{le=\"0.5\"} 1950\n\
                  checkout_seconds_bucket{le=\"2.5\"} 1998\n\
                  checkout_seconds_bucket{le=\"+Inf\"} 2000\n",
        fit,
        fields: include_str!("fields.tsv"),
        input_mode: InputMode::Whole,
        most_bytes: 8_000_000,
        read,
    }];

    fn adopt(&mut self, made: Box<dyn Any>) {
        if let Ok(histogram) = made.downcast() {
            self.0 = Some(*histogram);
        }
    }

    fn to_link(&self) -> (Vec<(&'static str, String)>, Option<String>) {
        let Some(histogram) = &self.0 else { return (Vec::new(), None) };
        // The fewest decimals that give the same number again.
        let exact = |value: &f64| {
            let mut texts = (0..=9).map(|decimals| decimal::trimmed(*value, decimals));
            texts.find(|text| decimal::parse(text) == Some(*value))
        };
        let bounds = histogram.upper_bounds.iter().map(exact).chain([Some("inf".into())]);
        let pairs: Option<Vec<_>> = bounds
            .zip(&histogram.cumulative)
            .map(|(bound, count)| Some([bound?, exact(count)?].join(":")))
            .collect();
        match pairs.map(|pairs| pairs.join(",")).filter(|text| text.len() <= MAX_LENGTH_IN_LINK) {
            Some(text) => (vec![("histogram", text)], None),
            None => (Vec::new(), Some("your histogram".into())),
        }
    }

    fn read_link(&mut self, key: &str, value: &str) -> Option<Result<(), String>> {
        if key != "histogram" {
            return None;
        }
        Some(from_link(value).map(|histogram| self.0 = Some(histogram)))
    }

    fn replaces(&self, setting: &SettingSpec) -> bool {
        self.0.is_some()
            && (setting.is_among(&BOUND_SETTINGS)
                || setting.is_among(&[Setting::Slow, Setting::SlowMs]))
    }
}

/// Reads bounds with their cumulative counts, such as `0.5:90,inf:100`.
fn from_link(text: &str) -> Result<Histogram, String> {
    let mut buckets = Vec::new();
    for pair in text.split(',') {
        let (bound, count) =
            pair.split_once(':').ok_or("write limits and counts, such as 0.5:90,inf:100")?;
        buckets::insert(&mut buckets, buckets::bucket(bound, decimal::parse(count))?)?;
    }
    // `sum` refuses a histogram that is empty or too large.
    buckets::sum([buckets::histogram(&buckets)?].iter())
}

fn samples(text: &str) -> impl Iterator<Item = Sample<'_>> {
    text.lines().filter_map(Sample::read)
}

fn fit(text: &str) -> Fit {
    let is_bucket = |sample: Sample| {
        sample.bound.is_some() && sample.rest.is_some() && !metric::is_mention(&sample)
    };
    Fit::Certain.only_if(samples(text).any(is_bucket) || pairs::read(text).is_some())
}

fn read(text: &Text) -> Result<Reading, String> {
    let full_name = choose_histogram(text)?;
    let name = shortened(full_name.trim_end_matches(SUFFIX), MAX_NAME_LENGTH);
    let metric =
        Metric::read(text, full_name).map_err(|why| format!("“{name}” cannot be read: {why}."))?;
    let buckets: usize = metric.all_sets().map(|set| set.buckets.len()).sum();
    let summary = format!(
        "{} in {} of labels",
        count(buckets, "bucket"),
        count(metric.all_sets().count(), "set")
    );
    let imported =
        Imported::new(format!("The histogram of “{name}”"), summary, judge(&metric, rules::RULES))
            .checked_for(rules::checkable_faults(&metric))
            .with_totals(&["Labels", "Count", "Reported p99"], rules::totals(&metric));
    Ok(Reading::Done(match metric.combined {
        Some(histogram) => {
            imported.playing(histogram, vec![(Setting::Show.key(), "buckets".into())])
        }
        None => imported,
    }))
}

/// The name that the user has chosen, or else the name of the first histogram that has counted
/// something.
fn choose_histogram(text: &Text) -> Result<&str, &'static str> {
    let mut names = Vec::new();
    let mut first_used = None;
    for sample in samples(text.as_str())
        .filter(|sample| sample.bound.is_some() && !metric::is_mention(sample))
    {
        let index = names.iter().rposition(|known| *known == sample.name).unwrap_or(names.len());
        if index == MOST_HISTOGRAMS {
            return Err("These are more than 500 histograms; paste only the lines of one.");
        }
        if index == names.len() {
            names.push(sample.name);
        }
        let count = sample.words().next().and_then(decimal::parse);
        if first_used.is_none() && count.is_some_and(|count| count > 0.0) {
            first_used = Some(index);
        }
    }

    let choice = text.choices.iter().find(|choice| choice.role == "histogram");
    let chosen = choice
        .and_then(|choice| names.iter().position(|name| *name == choice.option))
        .or(first_used)
        .unwrap_or(0);
    if names.len() > 1 {
        let question = choice.is_none().then(|| "Which histogram do you want to see?".into());
        let options = names.iter().map(|name| name.to_string()).collect();
        let picks = vec![Pick { role: "histogram", options, chosen, question }];
        text.interpretation.replace(Interpretation {
            format: "Prometheus metrics",
            picks,
            columns: Vec::new(),
        });
    }
    let nameless = || pairs::read(text.as_str()).map(|_| exposition::NAMELESS);
    names.get(chosen).copied().or_else(nameless).ok_or_else(|| why_no_histogram(text.as_str()))
}

fn why_no_histogram(text: &str) -> &'static str {
    if text.trim_start().starts_with(['{', '[']) && text.contains("\"le\"") {
        "This JSON is not one whole histogram at one moment; paste the result of an instant query \
         with sum by (le)."
    } else if text.contains("quantile=") {
        "This is a summary, whose percentiles cannot be added up or given to histogram_quantile, \
         and are NaN without recent values; paste lines with “_bucket”."
    } else if text.contains("histogram_quantile(") {
        "This is a query without its buckets; paste the result of sum by (le) (…) as a table."
    } else if text.contains("_bucket{") {
        "These buckets have no label “le”. Only classic histograms of Prometheus are read, in \
         lines that are not wrapped."
    } else {
        "No histogram was found; paste lines such as request_seconds_bucket{le=\"0.5\"} 120."
    }
}
