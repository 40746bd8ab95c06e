//! Imports user data: message delays (as samples or a fitted distribution), histories to check for
//! linearizability, and Cassandra's errors and configurations.
//!
//! Each entry of [`IMPORTS`] is one kind of paste. Its `fit` says how sure it is that a text is of
//! that kind, and its `read` parses the text. Imported delays are kept in [`Data`], which this file
//! also writes into links and reads back.

mod cassandra;
mod delays;
mod inquiry;
mod measured;
mod outage;
mod ping;
mod rules;
mod tabular;

use delays::Delays;
use explainer::own_data::InputMode;
use explainer::words::count;
use explainer::{Fit, Import, OwnData, grouped};
use link::shorten;
use sim::latency::{Delay, MAX};
use sim::{MS, decimal, order, quantile};
use std::rc::Rc;

pub const MOST_DELAYS: usize = 1_000_000;
/// The maximum size, in bytes, of a list of imported delays that is embedded in a shareable URL.
const IN_LINK: usize = 1_500;
/// Fitted parameters are rounded to this many decimal places before use, so that a shared URL
/// reproduces the run.
const DECIMALS: u32 = 4;

pub const IMPORTS: &[Import] = &[
    Import {
        key: "delays",
        kind: "delays",
        title: "Delays",
        hint: "How long messages between your servers took: up to 1,000,000 delays, one a line, \
               such as 12.5 (milliseconds), 264us or 1.2 s. A table, JSON or a log with a field \
               of delays is fine, and so is the output of ping. Each message then takes as long \
               as one of your delays, drawn at random.",
        example: "# ms, one way\n0.84\n1.2\n0.91\n3.75\n1.08\n0.97\n14.2\n1.31",
        fit: |text| parsers::records::fit(text, Delays::fit),
        fields: include_str!("delays.tsv"),
        input_mode: InputMode::Rows,
        most_bytes: parsers::records::MOST_BYTES,
        read: |text| tabular::read(text, false),
    },
    Import {
        key: "fit",
        kind: "fit",
        title: "Fitted delays",
        hint: "A list of delays, replaced by the closest mixture of a Pareto and an exponential \
               distribution. The mixture has only four numbers, so every link can carry it, and \
               it also has delays longer than any that you measured.",
        example: "# ms, one way\n1.42\n2.43\n1.06\n1.21\n1.13\n1.49\n1.57\n5.17\n1.16\n1.32\n\
                  1.69\n3.88\n1.05\n1.24\n1.09\n11.57\n0.73\n7.19\n1.36\n3.01\n0.23\n1.84\n1.01\n\
                  1.03\n1.27\n1.18\n2.07\n1.02\n1.11\n1.08",
        fit: |text| parsers::records::fit(text, Delays::fit),
        fields: include_str!("delays.tsv"),
        input_mode: InputMode::Rows,
        most_bytes: parsers::records::MOST_BYTES,
        read: |text| tabular::read(text, true),
    },
    Import {
        key: "history",
        kind: "history",
        title: "A history to check",
        hint: "The recorded reads and writes of a test: a history of Jepsen or Knossos (EDN or \
               history.txt), lines of JSON, or a table. Each record is an event (process, type, \
               f, value) or a whole operation (client, op, key, value, start, end). The history \
               is checked for linearizability and drawn. The simulated run does not change.",
        example: "{\"client\": 1, \"op\": \"write\", \"value\": 1, \"start\": 0, \"end\": 30}\n\
                  {\"client\": 1, \"op\": \"write\", \"value\": 2, \"start\": 40, \"end\": 120}\n\
                  {\"client\": 2, \"op\": \"read\", \"value\": 2, \"start\": 50, \"end\": 70}\n\
                  {\"client\": 3, \"op\": \"read\", \"value\": 1, \"start\": 80, \"end\": 100}",
        fit: |text| Fit::Certain.only_if(inquiry::is_history(text)),
        fields: include_str!("history.tsv"),
        input_mode: InputMode::Rows,
        // The parser must reach its own limit first, because a history that is cut off may lack a
        // write.
        most_bytes: histories::jepsen::MOST_BYTES as usize + (4 << 20),
        read: inquiry::read,
    },
    cassandra::IMPORT,
];

/// Data imported by the user. It stays in the browser unless the user shares a URL that embeds it.
#[derive(Clone, Debug, Default)]
pub struct Data {
    /// The reader's measured message delays in µs, in ascending order. They replace a built-in
    /// distribution of delays (`delay=own`).
    pub samples: Option<Rc<[u32]>>,
    /// A distribution fitted to the reader's measured delays. If there is one, it is used instead
    /// of the measurements.
    pub fit: Option<Mixture>,
}

/// A Pareto–exponential mixture fitted to delays in ms. `weight` (0 to 1) is the probability of the
/// Pareto component.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Mixture {
    pub weight: f64,
    /// The smallest value of the Pareto component.
    pub xm: f64,
    /// The shape of the Pareto component. The smaller it is, the longer the tail.
    pub alpha: f64,
    /// The mean of the exponential component.
    pub mean: f64,
}

impl Mixture {
    fn numbers(self) -> [f64; 4] {
        [self.weight, self.xm, self.alpha, self.mean]
    }

    /// Makes a distribution from its four parameters. `None`: a parameter is out of range.
    fn of(numbers: &[f64]) -> Option<Mixture> {
        let [weight, xm, alpha, mean] = *numbers else { return None };
        let hour = MAX as f64 / MS as f64;
        let fits = (0.0..=1.0).contains(&weight)
            && (1e-4..=hour).contains(&xm)
            && (1e-4..=1e4).contains(&alpha)
            && (1e-4..=hour).contains(&mean);
        fits.then_some(Mixture { weight, xm, alpha, mean })
    }

    fn text(self) -> String {
        self.numbers().map(|value| without_zeros(decimal::fixed(value, DECIMALS))).join(",")
    }

    fn read(text: &str) -> Option<Mixture> {
        let numbers: Option<Vec<f64>> =
            text.split(',').map(|part| decimal::parse(part.trim())).collect();
        Mixture::of(&numbers?)
    }

    pub fn delay(self) -> Delay {
        Delay::pareto_and_exponential(self.weight, self.xm, self.alpha, 1.0 / self.mean)
    }

    fn words(self) -> String {
        format!(
            "{}% Pareto (from {} ms, α = {}) and {}% exponential (mean {} ms)",
            decimal::fixed(self.weight * 100.0, 1),
            without_zeros(decimal::fixed(self.xm, 3)),
            without_zeros(decimal::fixed(self.alpha, 2)),
            decimal::fixed(100.0 - self.weight * 100.0, 1),
            without_zeros(decimal::fixed(self.mean, 3)),
        )
    }
}

impl Data {
    fn of(delays: OwnDelays) -> Data {
        match delays {
            OwnDelays::Delays(samples) => Data { samples: Some(samples), fit: None },
            OwnDelays::Fit(fit) => Data { samples: None, fit: Some(fit) },
        }
    }
}

impl OwnData for Data {
    const IMPORTS: &'static [Import] = IMPORTS;

    fn adopt(&mut self, made: Box<dyn std::any::Any>) {
        if let Ok(delays) = made.downcast::<OwnDelays>() {
            *self = Data::of(*delays);
        }
    }

    /// The URL parameters that encode the imported delays, and a warning if the delays do not fit
    /// in a URL.
    fn to_link(&self) -> (Vec<(&'static str, String)>, Option<String>) {
        if let Some(fit) = self.fit {
            return (vec![("own-fit", fit.text())], None);
        }
        let Some(samples) = &self.samples else { return (Vec::new(), None) };

        // Equal delays are written once with their count: “0.84,1.2*3”.
        let mut text = String::new();
        for run in samples.chunk_by(|a, b| a == b) {
            let comma = if text.is_empty() { "" } else { "," };
            text += comma;
            text += &run.first().copied().map_or_else(String::new, ms_text);
            if run.len() > 1 {
                text += &format!("*{}", run.len());
            }
            if text.len() > IN_LINK {
                return (
                    Vec::new(),
                    Some(format!(
                        "your {} (a link can carry a fit of them instead)",
                        count(samples.len(), "delay")
                    )),
                );
            }
        }
        (vec![("own", text)], None)
    }

    fn read_link(&mut self, key: &str, value: &str) -> Option<Result<(), String>> {
        let damaged = || {
            format!(
                "the link is damaged at “{}”, so its delays cannot be restored: paste them again",
                shorten(value)
            )
        };
        let delays = match key {
            "own" => read_samples(value).map(OwnDelays::Delays),
            "own-fit" => Mixture::read(value).map(OwnDelays::Fit).ok_or_else(damaged),
            _ => return None,
        };
        Some(delays.map(|delays| *self = Data::of(delays)))
    }
}

/// Removes trailing zeros after the decimal point.
fn without_zeros(text: String) -> String {
    if !text.contains('.') {
        return text;
    }
    text.trim_end_matches('0').trim_end_matches('.').to_string()
}

/// Formats microseconds as milliseconds, without rounding.
fn ms_text(micros: u32) -> String {
    without_zeros(format!("{}.{:03}", micros / 1_000, micros % 1_000))
}

/// Reads a time in ms, to the nearest µs.
fn micros(text: &str) -> Option<u32> {
    let value = decimal::parse(text)?;
    // The range check accepts −0, which becomes 0 here.
    (0.0..=MAX as f64 / MS as f64).contains(&value).then_some((value * MS as f64 + 0.5) as u32)
}

/// The imported delays, as raw samples or as a fitted distribution.
enum OwnDelays {
    Delays(Rc<[u32]>),
    Fit(Mixture),
}

fn grouped_ms(micros: u32) -> String {
    without_zeros(format!("{}.{:03}", grouped(i64::from(micros / 1_000)), micros % 1_000))
}

fn percentile(sorted: &[u32], share: f64) -> Option<u32> {
    sorted.get(quantile::rank(sorted.len(), share)?).copied()
}

/// The median and the 99th percentile of delays in words, such as “median 1.2 ms, 99th percentile
/// 8.3 ms”.
fn spread(sorted: &[u32]) -> Option<String> {
    let at = |share| percentile(sorted, share).map(grouped_ms);
    Some(format!("median {} ms, 99th percentile {} ms", at(0.5)?, at(0.99)?))
}

/// Describes the imported delays, for the first entry of the event log.
pub fn words(data: &Data) -> Option<String> {
    match (&data.fit, &data.samples) {
        (Some(fit), _) => Some(format!("Delays are drawn from your fit: {}.", fit.words())),
        (None, Some(samples)) => Some(format!(
            "Delays are drawn from your {}: {}.",
            count(samples.len(), "sample"),
            spread(samples)?
        )),
        (None, None) => None,
    }
}

/// Parses the URL parameter `own`, such as “0.84,1.2*3”.
fn read_samples(text: &str) -> Result<Rc<[u32]>, String> {
    let mut all = Vec::new();
    for part in text.split(',').filter(|part| !part.is_empty()) {
        let (number, times) = part.split_once('*').unwrap_or((part, "1"));
        match (micros(number), times.parse::<usize>()) {
            (Some(delay), Ok(times)) if times <= MOST_DELAYS - all.len() => {
                all.extend(std::iter::repeat_n(delay, times));
            }
            (Some(_), Ok(_)) => {
                return Err(format!(
                    "the list of delays is too long: use at most {}",
                    grouped(MOST_DELAYS as i64)
                ));
            }
            _ => {
                let part = shorten(part);
                return Err(format!(
                    "“{part}” is not a delay: write milliseconds with commas between them, such \
                     as 1.2,3.5"
                ));
            }
        }
    }
    if all.is_empty() {
        return Err("write milliseconds with commas between them, such as 1.2,3.5".into());
    }
    Ok(order::sorted_by_key(all, |delay| u64::from(*delay)).into())
}

/// The distribution of message delays from the reader's own data. `None`: the reader has added no
/// delays.
pub fn delay(data: &Data) -> Option<Delay> {
    match (&data.fit, &data.samples) {
        (Some(fit), _) => Some(fit.delay()),
        (None, Some(samples)) => Some(Delay::Samples(Rc::clone(samples))),
        (None, None) => None,
    }
}
