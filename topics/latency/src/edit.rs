//! Rewrites the text of a request when the reader presses a button, for example from `db 5 ms` to
//! `2 × db 5 ms`. All other lines stay as they were typed.
//!
//! A *leg* is a step of the request, and a *trip* is one run of its operation.

use crate::legs::Leg;
use crate::model::numbers::NumberSet;
use crate::model::path::{Distribution, MOST_TIMES};
use crate::model::read::{self, Concurrency, around_amount};
use crate::model::show::time;
use crate::model::table::NUMBERS;
use crate::settings::Action;
use crate::trips::{DATACENTER, OCEAN};
use crate::world::Setup;
use estimate::notepad::without_bullet;
use explainer::words::{no_such, number};

/// The counts through which “more” and “fewer” go.
const COUNTS: [u32; 17] = [
    1, 2, 3, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000, MOST_TIMES,
];
/// Each trip that varies or runs in parallel is simulated by itself, so there can be fewer of them
/// than of others.
const MOST_SAMPLED: u32 = 1_000;
/// The p99 that `Change::Vary` gives a trip, as a multiple of its median.
const TAIL: u32 = 5;

/// What the reader can do to one step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    /// From a time that is always the same to one with a tail.
    Vary,
    Fewer,
    More,
    /// From series to parallel, or back.
    Parallel,
    Remove,
}

impl Change {
    pub const ALL: [Change; 5] =
        [Change::Vary, Change::Fewer, Change::More, Change::Parallel, Change::Remove];

    /// The label and the action of its button, if the step allows the change.
    pub fn button(self, leg: &Leg) -> Option<(String, Action)> {
        self.result(leg).ok()?;
        let vary = format!("Vary, with a p99 of {} times the median: ", number(TAIL));
        let line = leg.line as u32 + 1;
        let (label, act) = match self {
            Change::Vary => (vary.as_str(), Action::Vary(line)),
            Change::Fewer => ("Fewer: ", Action::Fewer(line)),
            Change::More => ("More: ", Action::More(line)),
            Change::Parallel if leg.is_parallel() => ("In series: ", Action::Parallel(line)),
            Change::Parallel => ("In parallel: ", Action::Parallel(line)),
            Change::Remove => ("Remove: ", Action::Remove(line)),
        };
        Some((format!("{label}{}", leg.name()), act))
    }

    /// Whether the step runs in series or in parallel after the change, and how often. `None` if
    /// the change removes it, and an error if the step does not allow the change.
    fn result(self, leg: &Leg) -> Result<Option<(Concurrency, u32)>, &'static str> {
        if self != Change::Remove && !leg.is_countable {
            return Err("this step is not a single trip: change it in the text");
        }

        let mut counts = COUNTS.into_iter();
        let (concurrency, count) = match self {
            Change::Remove if leg.depth > 0 => {
                return Err("this step belongs to another: take that one away");
            }
            Change::Remove => return Ok(None),
            Change::Vary if leg.route.is_some() => {
                return Err("the distance sets this time: change it in the text");
            }
            Change::Vary if fixed_ns(leg).is_none() => {
                return Err("this step has no single fixed time: change it in the text");
            }
            Change::Vary if leg.count > MOST_SAMPLED => {
                return Err("at most 1,000 trips of a step can vary");
            }
            Change::Vary => (leg.concurrency, leg.count),
            Change::Fewer => (
                leg.concurrency,
                counts.rfind(|count| *count < leg.count).ok_or("only one is left")?,
            ),
            Change::More => (
                leg.concurrency,
                counts
                    .find(|count| *count > leg.count)
                    .ok_or("a step runs 100,000 times at most")?,
            ),
            Change::Parallel if leg.count == 1 => {
                return Err("one trip cannot run in parallel: add more first");
            }
            Change::Parallel if leg.is_parallel() => (Concurrency::Serial, leg.count),
            Change::Parallel => (Concurrency::Parallel { need: None, of: None }, leg.count),
        };
        if concurrency != Concurrency::Serial && count > MOST_SAMPLED {
            return Err("at most 1,000 trips run in parallel");
        }
        Ok(Some((concurrency, count)))
    }
}

/// The text after a change of one step.
pub fn with_step_changed(setup: &Setup, leg: &Leg, change: Change) -> Result<String, String> {
    let result = change.result(leg)?;
    let numbers = setup.settings.number_set();
    let later_legs = setup.legs.iter().filter(|other| other.line > leg.line);
    let nested_legs = later_legs.take_while(|other| other.depth > leg.depth);
    let lines_of_step = leg.line..=nested_legs.last().unwrap_or(leg).line;

    let mut lines = Vec::new();
    for (index, line) in setup.text.lines().enumerate() {
        if !lines_of_step.contains(&index) {
            lines.push(line.to_string());
            continue;
        }
        match result {
            Some(_) if change == Change::Vary => lines.push(with_tail(line, leg, numbers)),
            Some((concurrency, count)) => {
                lines.push(with_amount(line, concurrency, count, numbers))
            }
            None => {}
        }
    }
    Ok(lines.join("\n"))
}

/// The time of one run, if it never varies and is above zero.
fn fixed_ns(leg: &Leg) -> Option<f64> {
    match leg.time {
        Some(Distribution::Fixed(ns)) if ns > 0.0 => Some(ns),
        _ => None,
    }
}

/// The line with a p99 of `TAIL` times its fixed time.
fn with_tail(line: &str, leg: &Leg, numbers: NumberSet) -> String {
    let ns = fixed_ns(leg).unwrap_or(0.0);
    let p99 = time(ns * f64::from(TAIL));
    let tail = format!(" p99 {p99}");
    let appended = format!("{}{tail}", line.trim_end());
    if let Some(step) = read::step(without_bullet(appended.trim()), numbers)
        && step.delays == [Distribution::LogNormal(ns, read::time_ns(&p99).unwrap_or(0.0))]
    {
        return appended;
    }

    // A calculation or a name from the table takes no p99, so its time is written out.
    let indent = line.strip_suffix(line.trim_start()).unwrap_or_default();
    with_amount(
        &format!("{indent}{}: {}{tail}", leg.written_name, time(ns)),
        leg.concurrency,
        leg.count,
        numbers,
    )
}

/// The line with another count, such as `3 × ` or `all of 3 × `.
fn with_amount(line: &str, concurrency: Concurrency, count: u32, numbers: NumberSet) -> String {
    let step = without_bullet(line.trim());
    let indent = line.trim_end().strip_suffix(step).unwrap_or_default();
    let (before, after) = around_amount(step, numbers);
    let awaited = match concurrency {
        Concurrency::Serial if count == 1 => return format!("{indent}{before}{after}"),
        Concurrency::Serial => String::new(),
        Concurrency::Parallel { need: None, .. } => "all of ".into(),
        Concurrency::Parallel { need: Some(1), .. } => "first of ".into(),
        Concurrency::Parallel { need: Some(need), .. } => number(need.min(count)) + " of ",
    };
    format!("{indent}{before}{awaited}{} × {after}", number(count))
}

/// The text with the trip of the latency number `id`, counted from 1, or with more of it if it is
/// there already.
pub fn with_trip_added(setup: &Setup, id: u32) -> Result<String, String> {
    let number_index = (id as usize).wrapping_sub(1);
    let trip =
        trip_line(setup, number_index).ok_or_else(|| no_such("operation", id, NUMBERS.len()))?;
    match (step_with_trip(setup, number_index), setup.text.trim_end()) {
        (Some(leg), _) => with_step_changed(setup, leg, Change::More),
        (None, "") => Ok(trip),
        (None, text) => Ok(format!("{text}\n{trip}")),
    }
}

/// The line of text that makes the trip of `NUMBERS[number_index]`.
fn trip_line(setup: &Setup, number_index: usize) -> Option<String> {
    Some(match number_index {
        OCEAN => setup.settings.user.line(),
        DATACENTER => "datacenter round trip".into(),
        _ => NUMBERS.get(number_index)?.names.first().copied().unwrap_or_default().into(),
    })
}

/// The step whose count rises when the trip of `NUMBERS[number_index]` is added.
pub fn step_with_trip(setup: &Setup, number_index: usize) -> Option<&Leg> {
    let trip = trip_line(setup, number_index)?;
    setup.legs.iter().find(|leg| {
        let has_line = setup.text.lines().nth(leg.line).is_some_and(|line| line.ends_with(&trip));
        // The ocean trip depends on the user's city, so only its exact line identifies it.
        let has_number = number_index != OCEAN && leg.number == Some(number_index);
        leg.depth == 0 && leg.is_countable && (has_line || has_number)
    })
}

/// The text without its steps. The budget stays.
pub fn without_steps(setup: &Setup) -> String {
    let budget_line = setup.path.budget.and_then(|(_, line)| setup.text.lines().nth(line));
    budget_line.unwrap_or_default().trim().into()
}
