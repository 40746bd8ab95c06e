//! A step as one line describes it.

use super::value::Value;
use crate::model::attempts::Attempts;
use crate::model::path::{Distribution, Node};
use crate::model::percentiles::Percentiles;
use crate::model::reading::Reading;
use crate::model::show::{time, two};
use std::rc::Rc;

/// The name of percentiles that have none of their own.
pub const MEASURED: &str = "Measured requests";

/// How a step runs: once or several times in series, or in parallel.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Amount {
    #[default]
    Once,
    /// Runs `of` copies in parallel and waits for `need` of them (`None`: all). If `of` is `None`,
    /// each nested line is a branch.
    Fan { need: Option<u32>, of: Option<u32> },
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Step {
    pub label: String,
    pub times: u32,
    pub many: Amount,
    pub delays: Vec<Distribution>,
    /// The hit ratio of a cache, 0 to 1.
    pub share: Option<f64>,
    /// Whether the line ends with “:”, so that the lines under it belong to it.
    pub head: bool,
    /// The origin of each entry in `delays`, such as its name in the latency table. May be an empty
    /// string.
    pub(super) origins: Vec<String>,
    pub reading: Reading,
    /// The time of the whole line. `None` for a group, or for parallel copies whose time varies.
    pub value: Option<Value>,
    pub attempts: Option<Attempts>,
    /// Whether its time is a timeout without retries.
    pub is_only_timeout: bool,
    pub doubt: Option<String>,
}

impl Amount {
    pub(super) fn words(self) -> String {
        match self {
            Amount::Fan { need, of: Some(of) } => match need {
                None => format!("the slowest of {of} at once"),
                Some(1) => format!("the fastest of {of} at once"),
                Some(need) => format!("{of} at once, until {need} have ended"),
            },
            Amount::Fan { need: None, of: None } => "the slowest of the branches".into(),
            Amount::Fan { need: Some(1), .. } => "the fastest of the branches".into(),
            Amount::Fan { need: Some(need), .. } => {
                format!("the branches, until {need} have ended")
            }
            Amount::Once => String::new(),
        }
    }
}

impl Step {
    /// Creates a single step that models a whole request from its measured percentiles.
    pub fn measured(known: Percentiles) -> Step {
        let reading = Reading { words: known.words(), ..Reading::default() };
        let delays = vec![Distribution::Measured(Rc::new(known))];
        Step {
            label: MEASURED.into(),
            times: 1,
            delays,
            origins: vec![String::new()],
            reading,
            ..Step::default()
        }
    }

    pub fn is_plain_group(&self) -> bool {
        self.times == 1 && self.many == Amount::Once && self.share.is_none()
    }

    pub fn fixed(label: &str, ns: f64) -> Step {
        Step {
            label: label.into(),
            times: 1,
            delays: vec![Distribution::Fixed(ns)],
            origins: vec![String::new()],
            value: Some(Value::fixed(ns)),
            ..Step::default()
        }
    }

    pub fn node(self, line: usize) -> Node {
        let Step { times, delays, .. } = self;
        match self.many {
            Amount::Once => Node::Wait { line: Some(line), times, delays },
            Amount::Fan { need, of } => {
                let of = of.unwrap_or(1);
                let one = Node::Wait { line: None, times, delays };
                Node::Fan { line, need: need.unwrap_or(of).min(of), of, branches: vec![vec![one]] }
            }
        }
    }

    /// Describes the step's duration and repeat count, for display.
    pub fn working(&self) -> String {
        let runs = if self.times > 1 {
            format!("{} one after the other", self.times)
        } else {
            self.many.words()
        };
        let mut parts = vec![runs];
        parts.extend(self.delays.iter().zip(&self.origins).map(
            |(delay, said)| match said.as_str() {
                "" => words(delay),
                said => said.to_string(),
            },
        ));
        if let Some(share) = self.share {
            parts.push(format!(
                "on a miss ({}%) also the steps under this line",
                two((1.0 - share) * 100.0)
            ));
        }
        parts.retain(|part| !part.is_empty());
        parts.join("; ")
    }
}

pub fn words(delay: &Distribution) -> String {
    match delay {
        Distribution::Fixed(_) => String::new(),
        Distribution::LogUniform(from, to) => {
            format!("log-uniform from {} to {}", time(*from), time(*to))
        }
        Distribution::LogNormal(median, p99) => {
            format!("log-normal, median {}, p99 {}", time(*median), time(*p99))
        }
        Distribution::Measured(known) => known.words(),
    }
}
