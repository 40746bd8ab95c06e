//! Collects the message delays that the parsers find in a paste, and turns them into data for the
//! simulation: either the delays themselves, or a distribution fitted to them.

use super::{DECIMALS, MOST_DELAYS, Mixture, OwnDelays, rules, spread};
use crate::settings::Setting;
use explainer::own_data::{Finding, Imported, Located, Span, judge};
use explainer::words::{count, number};
use link::shorten;
use parsers::duration;
use sim::decimal;
use sim::latency::fit;

/// The largest acceptable error of a fitted distribution (N-RMSE, in percent). 200 samples from a
/// Pareto–exponential mixture stay below this limit; uniform and log-normal samples give 17% or
/// more.
const WORST_FIT: f64 = 10.0;
/// Operations a second from each client in the resulting run. Without load, no message would show
/// the pasted delays.
const LOAD: u64 = 100;

#[derive(Default)]
pub struct Measured {
    /// Whether the user has asked for a fitted distribution.
    pub wants_fit: bool,
    /// In µs. The rules get them in ascending order.
    pub all: Vec<u32>,
    pub slowest: Located<u32>,
    pub is_first_slowest: bool,
    /// Whether delays were left out because of the limit.
    pub has_more: bool,
    pub is_ping: bool,
    /// The last line that shows a ping without a reply.
    pub loss: Option<Span>,
    /// The highest loss that a summary of ping reports.
    pub lost_percent: f64,
    /// A ping whose number does not follow the one before it.
    pub gap: Option<Span>,
    pub has_line_numbers: bool,
    /// How many numbers look like seconds as curl writes them, with six decimals and without a
    /// unit.
    pub like_seconds: usize,
}

impl Measured {
    /// Adds the delay that was read from `text`. `at` finds its place in the paste, and is called
    /// only for a new maximum.
    pub fn add(&mut self, delay_us: f64, text: &str, at: impl Fn() -> Span) -> Result<(), String> {
        let Some(delay) = duration::micros(delay_us) else {
            return Err(format!(
                "a delay must be from 0 to 3,600,000 ms (an hour), not “{}”",
                shorten(text)
            ));
        };
        if self.all.len() >= MOST_DELAYS {
            self.has_more = true;
            return Err(format!("{} delays were read; the rest was left out", number(MOST_DELAYS)));
        }
        if delay > self.slowest.value {
            self.slowest = Located { value: delay, at: at() };
            self.is_first_slowest = self.all.is_empty();
        }
        self.all.push(delay);
        Ok(())
    }

    pub fn imported(mut self) -> Result<Imported, String> {
        self.all.sort_unstable();
        let spread = spread(&self.all).ok_or(
            "No delays were found. Paste one a line, such as 12.5 (milliseconds) or 264us.",
        )?;

        let summary = format!("{}; {spread}", count(self.all.len(), "delay"));
        let mut imported = Imported::new("Your delays", summary, judge(&self, rules::RULES));
        let mut mixture = None;
        if self.wants_fit {
            let (fit, remark) = fit_mixture(&self.all);
            imported.findings.push(Finding::limit(remark));
            mixture = fit;
        }
        let data = match mixture {
            Some(mixture) => OwnDelays::Fit(mixture),
            None => OwnDelays::Delays(self.all.into()),
        };
        let settings =
            vec![(Setting::Delays.key(), "own".into()), (Setting::Load.key(), LOAD.to_string())];
        Ok(imported.playing(data, settings))
    }
}

/// The closest mixture if it is close enough, and a sentence about it.
fn fit_mixture(sorted: &[u32]) -> (Option<Mixture>, String) {
    let rounded = |number| decimal::parse(&decimal::fixed(number, DECIMALS)).unwrap_or(0.0);
    let found = fit::fit(sorted).and_then(|fit| {
        let parameters = [fit.weight, fit.xm, fit.alpha, fit.mean].map(rounded);
        let error_percent = fit.n_rmse * 100.0;
        Some((Mixture::of(&parameters)?, error_percent))
    });
    let off = |error| format!("off by {}% (N-RMSE)", decimal::fixed(error, 1));
    let why = match found {
        Some((mixture, error)) if error <= WORST_FIT => {
            return (
                Some(mixture),
                format!("The delays are fitted by {}, {}.", mixture.words(), off(error)),
            );
        }
        Some((_, error)) => {
            format!("The closest fit is {}, so your delays are used as they are.", off(error))
        }
        None if sorted.len() < 10 => {
            "These are too few for a fit, so the run uses exactly these values.".into()
        }
        None => "Your delays are all equal, so the run uses this value instead of a fit.".into(),
    };
    (None, why)
}
