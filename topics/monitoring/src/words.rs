//! The sentence about an experiment, for its picture and its caption.

use crate::experiment::{Experiment, P99, Timed};
use crate::model::histogram::Histogram;
use crate::model::incidents::Outcome;
use crate::model::requests::SERVICES;
use crate::model::shop;
use crate::settings::Show;
use crate::world::World;
use explainer::words::{count, number, whole_percent};
use sim::decimal;

/// A value with four significant digits, or all its whole ones, and at most nine decimals.
pub fn figure(value: f64) -> String {
    let scaled = std::iter::successors(Some(value.abs()), |value| Some(value * 10.0));
    let decimals = scaled.take(9).take_while(|value| *value < 1000.0).count();
    decimal::with_thousands_separators(&decimal::trimmed(value, decimals as u32))
}

pub fn ms(time: impl Into<f64>) -> String {
    format!("{}\u{a0}ms", number(time.into().round() as i64))
}

/// All that the buckets really say about the p99.
pub fn true_range(histogram: &Histogram, quantile: f64) -> String {
    let bucket = histogram.bucket_at(quantile);
    let lower = figure(histogram.lower_bound(bucket));
    match histogram.upper_bounds.get(bucket) {
        Some(upper) if bucket == 0 => format!("anywhere up to {}", figure(*upper)),
        Some(upper) => format!("anywhere from {lower} to {}", figure(*upper)),
        None => format!("anywhere above {lower}"),
    }
}

impl World {
    pub fn summary(&self) -> String {
        if self.is_done { self.result() } else { self.introduction().into() }
    }

    pub fn introduction(&self) -> &'static str {
        match self.settings.show {
            Show::Levels => "An alert fires when a metric crosses its threshold.",
            Show::Counter => {
                "The host counts requests. Each scrape stores one sample of the count."
            }
            Show::Times | Show::Hosts => {
                "Each dot is a request. The further right, the longer it took."
            }
            Show::Buckets => "Each request falls into a bucket, which keeps only a count.",
            Show::Sketch => "Each bucket is wider than the one before, by the same factor.",
            Show::Labels => "Each combination of label values is a series of its own.",
            Show::Alerts => "Each rule should fire for the red incidents, but not for the blips.",
            Show::Budget => "Each failed request uses up some of the error budget.",
            Show::Trace => "Each bar is a span: the time from a call to its response.",
            Show::Signals => "The metric says when, the trace where, and the log why.",
            Show::Sampling => "Each card is the trace of one request. Only some are kept.",
        }
    }

    fn result(&self) -> String {
        let settings = &self.settings;
        match &*self.experiment {
            Experiment::Levels(minutes) => match shop::alerts(minutes[shop::MINUTES - 1]) {
                [_, _, true] => "No request fails, but nobody can buy.".into(),
                [_, true, _] => "Host 1 looks healthy, but customers get errors.".into(),
                _ => "Host 1 is busy, but it still answers every request.".into(),
            },
            Experiment::Counter(_, series) => {
                let end = settings.query_second;
                let window = settings.window_seconds;
                let Some((rise, stretch)) = series.rise_and_stretch(end, window) else {
                    return "No data: a rate needs two samples in its window.".into();
                };
                let increase = decimal::trimmed(rise * stretch, 2);
                let rate = decimal::trimmed(rise * stretch / f64::from(window), 2);
                let covered =
                    (series.window(end, window).len() as u32 - 1) * settings.scrape_seconds;
                let rises = format!("The samples rise by {} in {covered}\u{a0}s", figure(rise));
                if decimal::trimmed(rise / f64::from(covered), 2) == rate {
                    format!("{rises}: a rate of {rate} a second.")
                } else {
                    format!("{rises}, taken as {increase} in {window}\u{a0}s: {rate} a second.")
                }
            }
            Experiment::Requests(timed) => self.result_of_requests(timed),
            Experiment::Pasted(histogram) => {
                format!("The true p99 may be {}.", true_range(histogram, P99))
            }
            Experiment::Labels => {
                let mut factors =
                    vec![count(settings.pages, "page"), count(settings.hosts, "host")];
                if settings.users > 1 {
                    factors.push(count(settings.users, "user"));
                }
                if settings.is_bucketed {
                    factors.push(count(settings.series_per_cell() / settings.users, "counter"));
                }
                format!("{} = {} series.", factors.join(" × "), number(settings.series()))
            }
            Experiment::Alerts(watches) => {
                let watch = &watches[settings.rules as usize];
                let rule = ["The threshold", "With the wait, it", "The burn rate"]
                    [settings.rules as usize];
                let missed = count(watch.count(Outcome::Missed), "incident");
                format!(
                    "{rule} misses {missed}, and gives {}.",
                    count(watch.count(Outcome::FalseAlarm), "false alarm")
                )
            }
            Experiment::Budget(fault, _) => {
                format!(
                    "{0} in 1,000 requests fail, where 1 is allowed: a burn rate of {0}.",
                    fault.per_thousand
                )
            }
        }
    }

    fn result_of_requests(&self, timed: &Timed) -> String {
        let slow = self.settings.slow;
        let error = whole_percent(timed.error());
        let bucket = timed.histogram.bucket_at(P99);
        match self.settings.show {
            Show::Times if slow > 0 => {
                format!("The tail is {} of {}.", count(slow, "slow request"), timed.times.len())
            }
            Show::Hosts => format!("The average of the two p99s is off by {error}."),
            Show::Buckets if bucket == timed.histogram.upper_bounds.len() => {
                format!("The p99 is beyond the last boundary, which is reported: off by {error}.")
            }
            Show::Buckets => {
                format!(
                    "The bucket’s estimate is {}, which is off by {error}.",
                    ms(timed.reported_p99)
                )
            }
            Show::Sketch => format!(
                "The report is off by {error}, where {}% is allowed.",
                self.settings.error_percent
            ),
            Show::Trace if slow > 0 => {
                let culprit = self.settings.culprit as usize;
                let own = timed.requests[timed.traced()].trace(culprit)[culprit].own_ms;
                format!("The {} takes {} by itself.", SERVICES[culprit].name, ms(own))
            }
            Show::Sampling => {
                format!(
                    "Kept: {}, with {} of the {slow} slow ones.",
                    count(timed.kept().count(), "trace"),
                    timed.slow_kept()
                )
            }
            _ => self.introduction().into(),
        }
    }
}
