//! The goals that the reader's design must meet, and whether its runs do.
//!
//! Some goals are judged by the run at peak load, and the others by the worst of that run and the
//! three with a fault (the *trials*). A judgement is a `Standing` (meets, too close to call,
//! misses) with a text for what was measured.

use super::facts::Facts;
use super::problem::Problem;
use super::question::Question;
use super::trial::{Outcome, Trial, USUAL_ERRORS};
use designer::model::{self, Metric, Standing, Unit, WHOLE};
use explainer::words::count;
use sim::MS;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Goal {
    /// Reads and writes reach the parts that the problem needs.
    Job,
    /// It carries the peak load.
    Peak,
    Latency,
    /// Few requests fail under a fault.
    Failures,
    Freshness,
    Durability,
    SoldOnce,
    ChargedOnce,
    Budget,
}

/// The runs by which a design is judged.
#[derive(Clone, Debug)]
pub struct Runs {
    pub peak: Outcome,
    /// For each of `Trial::ALL`.
    pub trials: [Outcome; 4],
}

/// The judgement of one goal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    pub goal: Goal,
    /// `None` if the design could not be run.
    pub standing: Option<Standing>,
    pub measured: String,
    /// The fault under which the figure was worst, if that was not the run without a fault.
    pub trial: Option<Trial>,
}

/// Chance decides which requests a fault hits. So failures up to this far above their limit are too
/// close to call.
const MARGIN_PERCENT: u64 = 10;

/// Whether a metric meets its goal, unless the engine says that a sampled run cannot decide it.
fn standing(outcome: &Outcome, metric: Metric, is_met: bool) -> Standing {
    if outcome.goals.iter().any(|result| result.goal.metric == metric && result.is_close) {
        Standing::TooClose
    } else if is_met {
        Standing::Meets
    } else {
        Standing::Misses
    }
}

/// Work that keeps piling up misses a goal, however few requests have failed so far.
fn unless_growing(
    outcome: &Outcome,
    (standing, measured): (Standing, String),
) -> (Standing, String) {
    match outcome.figures.growth {
        0 => (standing, measured),
        growth => (
            Standing::Misses,
            format!("{measured}; the backlog grows by {}/s", Unit::Count.show(growth)),
        ),
    }
}

/// Workers keep up if the messages that wait at the end of a run are those of about one second.
fn longest_backlog(facts: &Facts) -> u64 {
    facts.peak_writes().max(10)
}

/// The goals of one run as the engine needs them, and the budget of machines, as far as the reader
/// has asked for them. `trial` is `None` for the run without a fault.
pub fn known(
    facts: &Facts,
    trial: Option<Trial>,
    has_asked: &dyn Fn(Question) -> bool,
) -> (Vec<model::Goal>, u64) {
    let is_known =
        |goal: Goal| Goal::all(facts).contains(&goal) && goal.question().is_none_or(has_asked);
    let is_fault = trial.is_some_and(|trial| Trial::FAULTS.contains(&trial));
    let mut goals = Vec::new();
    let mut limit = |metric, most| goals.push(model::Goal { metric, most });
    if trial.is_none() {
        limit(Metric::Errors, USUAL_ERRORS);
        if is_known(Goal::Latency) {
            limit(Metric::P99, facts.p99_ms * MS);
        }
    } else if is_fault && is_known(Goal::Failures) {
        limit(Metric::Errors, facts.failed_percent * WHOLE / 100);
    }
    limit(Metric::Backlog, longest_backlog(facts));
    for (goal, forbidden) in [
        (Goal::Freshness, Metric::Stale),
        (Goal::Durability, Metric::Lost),
        (Goal::SoldOnce, Metric::Clashes),
        (Goal::ChargedOnce, Metric::Duplicates),
    ] {
        if is_known(goal) {
            limit(forbidden, 0);
        }
    }
    (goals, if is_known(Goal::Budget) { facts.machines } else { u64::MAX })
}

impl Runs {
    /// The run of a trial, or for `None` the run without a fault.
    pub fn of(&self, trial: Option<Trial>) -> &Outcome {
        trial.map_or(&self.peak, |trial| &self.trials[trial as usize])
    }
}

impl Goal {
    pub const UNDER_FAULTS: [Goal; 5] =
        [Goal::Failures, Goal::Freshness, Goal::Durability, Goal::SoldOnce, Goal::ChargedOnce];

    /// The goals of a variant.
    pub fn all(facts: &Facts) -> Vec<Goal> {
        let mut goals = vec![Goal::Job, Goal::Peak, Goal::Latency, Goal::Failures];
        if !facts.may_be_stale {
            goals.push(Goal::Freshness);
        }
        if !facts.may_lose_writes {
            goals.push(Goal::Durability);
        }
        match facts.problem {
            Problem::Tickets if facts.rules.checks_double_booking => goals.push(Goal::SoldOnce),
            Problem::Payments => goals.push(Goal::ChargedOnce),
            _ => {}
        }
        goals.push(Goal::Budget);
        goals
    }

    /// The question that reveals it. `None` if it goes without saying.
    pub fn question(self) -> Option<Question> {
        match self {
            Goal::Job | Goal::Peak | Goal::SoldOnce | Goal::ChargedOnce => None,
            Goal::Latency => Some(Question::Latency),
            Goal::Failures => Some(Question::Failures),
            Goal::Freshness => Some(Question::Freshness),
            Goal::Durability => Some(Question::Durability),
            Goal::Budget => Some(Question::Budget),
        }
    }

    /// A name, and a shorter one.
    pub fn names(self) -> [&'static str; 2] {
        match self {
            Goal::Job => ["Does the job", "job"],
            Goal::Peak => ["Carries the peak", "peak"],
            Goal::Latency => ["Fast enough", "speed"],
            Goal::Failures => ["Survives faults", "faults"],
            Goal::Freshness => ["No stale reads", "fresh"],
            Goal::Durability => ["No lost writes", "durable"],
            Goal::SoldOnce => ["No double booking", "once"],
            Goal::ChargedOnce => ["No double charge", "once"],
            Goal::Budget => ["Within budget", "budget"],
        }
    }

    /// What the goal asks for, in a sentence.
    pub fn demand(self, facts: &Facts) -> String {
        match self {
            Goal::Job => "Reads and writes reach the parts that they need".into(),
            Goal::Peak => {
                "At the peak, at most 0.1% of the requests fail, and no work piles up".into()
            }
            Goal::Latency => {
                format!("At the peak, 99% of the responses come within {} ms", facts.p99_ms)
            }
            Goal::Failures => {
                format!(
                    "Under each of three faults, at most {}% of the requests fail",
                    facts.failed_percent
                )
            }
            Goal::Freshness => "No read returns an old value".into(),
            Goal::Durability => "No confirmed write is lost".into(),
            Goal::SoldOnce => "No seat is sold twice".into(),
            Goal::ChargedOnce => "No payment is charged or recorded twice".into(),
            Goal::Budget => format!("At most {} machines", facts.machines),
        }
    }

    /// Whether the run at the peak meets the goal, and what it measured. `None` for a goal that
    /// needs the faults.
    pub fn judge_at_peak(self, facts: &Facts, outcome: &Outcome) -> Option<(Standing, String)> {
        let peak = &outcome.figures;
        Some(match self {
            Goal::Job => (Standing::Meets, "they do".into()),
            Goal::Peak => {
                let errors = peak.get(Metric::Errors);
                let keeps_up = peak.backlog <= longest_backlog(facts);
                let backlog = if keeps_up {
                    String::new()
                } else {
                    format!("; backlog of {}", Unit::Count.show(peak.backlog))
                };
                let answered = standing(outcome, Metric::Errors, errors <= USUAL_ERRORS);
                let worse = answered.max(standing(outcome, Metric::Backlog, keeps_up));
                unless_growing(
                    outcome,
                    (worse, format!("{} fail{backlog}", Unit::Share.show(errors))),
                )
            }
            Goal::Latency if peak.reads + peak.writes == 0 => {
                (Standing::Misses, "no responses".into())
            }
            // Timeouts cut off the slow requests, so the latency of the others would flatter an
            // overloaded design.
            Goal::Latency if peak.get(Metric::Errors) > WHOLE / 100 => {
                (Standing::Misses, Unit::Share.show(peak.get(Metric::Errors)) + " get none")
            }
            Goal::Latency => (
                standing(outcome, Metric::P99, peak.p99 <= facts.p99_ms * MS),
                Unit::Time.show(peak.p99),
            ),
            Goal::Budget => (
                standing(outcome, Metric::Machines, peak.machines <= facts.machines),
                count(peak.machines as usize, "machine"),
            ),
            Goal::Failures
            | Goal::Freshness
            | Goal::Durability
            | Goal::SoldOnce
            | Goal::ChargedOnce => return None,
        })
    }

    /// For a goal that must hold under faults: its figure in one run, and the most that is allowed.
    fn under_fault(self, facts: &Facts, outcome: &Outcome) -> (u64, u64) {
        let figures = &outcome.figures;
        // A design that avoided the damage only by luck counts as having done it once.
        let or_risk =
            |damage: u64, is_at_risk: bool| if is_at_risk { damage.max(1) } else { damage };
        match self {
            Goal::Freshness => (figures.stale, 0),
            Goal::Durability => (or_risk(figures.lost, outcome.has_risked_writes), 0),
            Goal::SoldOnce => (or_risk(figures.clashes, outcome.has_risked_clashes), 0),
            Goal::ChargedOnce => (or_risk(figures.duplicates, outcome.has_risked_duplicates), 0),
            _ => (figures.get(Metric::Errors), facts.failed_percent * WHOLE / 100),
        }
    }

    /// Describes the `value` that `under_fault` has measured.
    fn describe_damage(self, outcome: &Outcome, value: u64) -> String {
        if value == 0 {
            return "none".into();
        }
        match self {
            Goal::Freshness => count(value as usize, "stale read"),
            Goal::Durability if outcome.figures.lost == 0 => {
                "at risk (replication is async, although this run lost none)".into()
            }
            Goal::Durability => count(value as usize, "lost write"),
            Goal::SoldOnce if outcome.figures.clashes == 0 => {
                "at risk (the database’s rows have no locking)".into()
            }
            Goal::SoldOnce => count(value as usize, "seat") + " sold twice",
            Goal::ChargedOnce if outcome.figures.duplicates == 0 => {
                "at risk (database and bank both need idempotency keys)".into()
            }
            Goal::ChargedOnce => count(value as usize, "write") + " done twice",
            _ => Unit::Share.show(value),
        }
    }

    /// Whether one run meets a goal of `Goal::UNDER_FAULTS`, and what it measured.
    pub fn judge_under_fault(self, facts: &Facts, outcome: &Outcome) -> (Standing, String) {
        let (value, most) = self.under_fault(facts, outcome);
        let measured = self.describe_damage(outcome, value);
        if self != Goal::Failures {
            return (if value <= most { Standing::Meets } else { Standing::Misses }, measured);
        }
        // Clips are so few that chance can hide the growth of their backlog, so its length counts
        // too.
        let backlog = outcome.figures.backlog;
        if facts.problem == Problem::Video && backlog > longest_backlog(facts) {
            return (
                Standing::Misses,
                format!("{measured}; backlog of {}", Unit::Count.show(backlog)),
            );
        }
        let is_in_margin = value > most && 100 * value <= (100 + MARGIN_PERCENT) * most;
        let standing = if is_in_margin {
            Standing::TooClose
        } else {
            standing(outcome, Metric::Errors, value <= most)
        };
        unless_growing(outcome, (standing, measured))
    }

    pub fn judge(self, facts: &Facts, runs: &Runs) -> Finding {
        if let Some((standing, measured)) = self.judge_at_peak(facts, &runs.peak) {
            return Finding { goal: self, standing: Some(standing), measured, trial: None };
        }
        // Find the worst run. Of equally bad ones, the earliest counts, starting with that without
        // a fault.
        let badness = |trial: Option<Trial>| {
            let (standing, _) = self.judge_under_fault(facts, runs.of(trial));
            let (value, _) = self.under_fault(facts, runs.of(trial));
            (standing, value)
        };
        let mut trial = None;
        for fault in Trial::FAULTS {
            if badness(Some(fault)) > badness(trial) {
                trial = Some(fault);
            }
        }

        let (standing, mut measured) = self.judge_under_fault(facts, runs.of(trial));
        if badness(trial) > (Standing::Meets, 0) {
            let name = trial.map_or("No fault", |trial| trial.name(facts.problem));
            measured += &format!(" (“{name}”)");
        }
        Finding { goal: self, standing: Some(standing), measured, trial }
    }
}
