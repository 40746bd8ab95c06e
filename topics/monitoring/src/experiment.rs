//! Runs the model that the settings ask for. The world then reveals the result little by little.

use crate::model::alerts::Rule;
use crate::model::counter::{Counter, Series};
use crate::model::ddsketch::DdSketch;
use crate::model::histogram::Histogram;
use crate::model::incidents::{Incident, MINUTES, Watch, day_with_blip};
use crate::model::requests::{self, Request, p99};
use crate::model::shop;
use crate::settings::{Sampling, Settings, Show, Trouble};

pub const P99: f64 = 0.99;
const FAULT_BEGINS: u32 = 6 * 60;

/// The whole result of what one picture shows.
pub enum Experiment {
    /// A shop's metrics, minute by minute.
    Levels(Vec<shop::Minute>),
    /// A counter, and the samples that were scraped from it.
    Counter(Counter, Series),
    Requests(Timed),
    /// The histogram that the reader has pasted.
    Pasted(Histogram),
    /// The series of a metric, which follow from the settings alone.
    Labels,
    /// What each alerting rule made of a day's incidents.
    Alerts(Vec<Watch>),
    /// One lasting fault, and what the burn-rate rule made of it.
    Budget(Incident, Watch),
}

/// Requests, and what is reported about their times.
pub struct Timed {
    pub requests: Vec<Request>,
    pub times: Vec<u32>,
    pub true_p99: u32,
    pub host_p99: [u32; 2],
    pub histogram: Histogram,
    pub reported_p99: f64,
    /// For each request, whether sampling keeps its trace.
    pub is_kept: Vec<bool>,
}

impl Experiment {
    pub fn run(settings: &Settings, seed: u64, restart_seconds: &[u32]) -> Experiment {
        let mut random = sim::random::stream(seed, "requests");
        match settings.show {
            Show::Levels => {
                let trouble = shop::Trouble {
                    first_host_makes_backup: settings.trouble == Trouble::Backup,
                    last_host_fails: settings.trouble == Trouble::Host,
                    button_is_hidden: settings.trouble == Trouble::Button,
                };
                Experiment::Levels(shop::measure(&mut random, trouble))
            }
            Show::Counter => {
                let counter = Counter {
                    per_minute: settings.per_minute,
                    restart_seconds: restart_seconds.to_vec(),
                };
                let series = counter.scraped(settings.scrape_seconds, settings.query_second);
                Experiment::Counter(counter, series)
            }
            Show::Labels => Experiment::Labels,
            Show::Alerts => {
                let threshold = |wait| Rule::threshold(settings.threshold, wait);
                let rules = [threshold(0), threshold(settings.wait_minutes), Rule::burn_rate()];
                let day = day_with_blip(settings.blip);
                let chosen = &rules[..=settings.rules as usize];
                Experiment::Alerts(chosen.iter().map(|rule| Watch::of(rule, &day)).collect())
            }
            Show::Budget => {
                let fault = Incident::steady(
                    "fault",
                    FAULT_BEGINS,
                    MINUTES - FAULT_BEGINS,
                    settings.failing,
                );
                Experiment::Budget(fault, Watch::of(&Rule::burn_rate(), &[fault]))
            }
            _ => Experiment::Requests(Timed::of(
                settings,
                requests::generate(&mut random, settings.slow, settings.slow_ms),
            )),
        }
    }
}

/// The two hosts take turns, so each has every second request.
pub fn times_of_host(times: &[u32], host: usize) -> Vec<u32> {
    times.iter().copied().skip(host).step_by(2).collect()
}

impl Timed {
    fn of(settings: &Settings, requests: Vec<Request>) -> Timed {
        let times: Vec<_> = requests.iter().map(|request| request.ms).collect();
        let host_p99 = [0, 1].map(|host| p99(&times_of_host(&times, host)));

        // The reader's bounds may be in any order, or equal. This lists them rising, once each.
        let bound_after =
            |lower: &u32| settings.upper_bounds().into_iter().filter(|bound| bound > lower).min();
        let fixed = Histogram::of(
            std::iter::successors(bound_after(&0), bound_after).map(f64::from).collect(),
            &times,
        );
        let (reported, histogram) = match settings.show {
            Show::Sketch => {
                let sketch = DdSketch::of(settings.error_percent, &times);
                (sketch.quantile(P99), sketch.buckets)
            }
            Show::Hosts => (Some(requests::mean(&host_p99)), fixed),
            _ => (fixed.quantile(P99), fixed),
        };

        let is_tail = settings.sampling == Sampling::Tail;
        let is_kept = requests
            .iter()
            .map(|request| request.is_kept(settings.keep_percent, is_tail))
            .collect();
        Timed {
            true_p99: p99(&times),
            reported_p99: reported.unwrap_or(0.0),
            requests,
            times,
            host_p99,
            histogram,
            is_kept,
        }
    }

    /// How far the reported p99 is off, as a share of the true one.
    pub fn error(&self) -> f64 {
        (self.reported_p99 / f64::from(self.true_p99) - 1.0).abs()
    }

    /// The index of the request whose trace is shown: the first slow one, if there is any.
    pub fn traced(&self) -> usize {
        self.requests.iter().position(Request::is_slow).unwrap_or(0)
    }

    pub fn kept(&self) -> impl Iterator<Item = &Request> {
        self.requests
            .iter()
            .zip(&self.is_kept)
            .filter_map(|(request, is_kept)| is_kept.then_some(request))
    }

    pub fn slow_kept(&self) -> usize {
        self.kept().filter(|request| request.is_slow()).count()
    }
}
