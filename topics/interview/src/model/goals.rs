//! What a design must achieve, and whether its runs do.

use super::facts::Facts;
use super::problem::Problem;
use super::question::Question;
use super::record::Format;
use super::trial::{Outcome, Trial, USUAL_ERRORS};
use designer::model::{self, Metric, Standing, Unit, WHOLE};
use explainer::words::count;
use sim::MS;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Goal {
    Job,
    Peak,
    Latency,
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

/// How a figure stands, given the engine's doubts about a sampled run.
fn standing(outcome: &Outcome, metric: Metric, is_met: bool) -> Standing {
    match outcome.goals.iter().any(|it| it.goal.metric == metric && it.is_close) {
        true => Standing::TooClose,
        false if is_met => Standing::Meets,
        false => Standing::Misses,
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

/// The goals for one run and the budget, as far as the reader knows them, for the controls and
/// picture of the design.
pub fn known(
    facts: &Facts,
    trial: Option<Trial>,
    has_asked: &dyn Fn(Question) -> bool,
) -> (Vec<model::Goal>, u64) {
    let is_known =
        |goal: Goal| Goal::all(facts).contains(&goal) && goal.question().is_none_or(has_asked);
    let is_fault = trial.is_some_and(|trial| Trial::FAULTS.contains(&trial));
    let limits = [
        (trial.is_none(), Metric::Errors, USUAL_ERRORS),
        (is_fault && is_known(Goal::Failures), Metric::Errors, facts.failed_percent * WHOLE / 100),
        (trial.is_none() && is_known(Goal::Latency), Metric::P99, facts.p99_ms * MS),
        (true, Metric::Backlog, longest_backlog(facts)),
        (is_known(Goal::Freshness), Metric::Stale, 0),
        (is_known(Goal::Durability), Metric::Lost, 0),
        (is_known(Goal::SoldOnce), Metric::Clashes, 0),
        (is_known(Goal::ChargedOnce), Metric::Duplicates, 0),
    ];
    let goals = limits
        .into_iter()
        .filter(|it| it.0)
        .map(|(_, metric, most)| model::Goal { metric, most })
        .collect();
    (goals, if is_known(Goal::Budget) { facts.machines } else { u64::MAX })
}

impl Runs {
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
        goals.extend((!facts.may_be_stale).then_some(Goal::Freshness));
        goals.extend((!facts.may_lose_writes).then_some(Goal::Durability));
        goals.extend(match (facts.problem, facts.format) {
            (Problem::Tickets, Format::Second) => Some(Goal::SoldOnce),
            (Problem::Payments, _) => Some(Goal::ChargedOnce),
            _ => None,
        });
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
        match self {
            Goal::Freshness => (figures.stale, 0),
            Goal::Durability => (figures.lost.max(outcome.has_risked_writes.into()), 0),
            Goal::SoldOnce => (figures.clashes.max(outcome.has_risked_clashes.into()), 0),
            Goal::ChargedOnce => (figures.duplicates.max(outcome.has_risked_duplicates.into()), 0),
            _ => (figures.get(Metric::Errors), facts.failed_percent * WHOLE / 100),
        }
    }

    /// Whether one run meets a goal of `Goal::UNDER_FAULTS`, and what it measured.
    pub fn judge_under_fault(self, facts: &Facts, outcome: &Outcome) -> (Standing, String) {
        let (value, most) = self.under_fault(facts, outcome);
        let measured = match self {
            _ if value == 0 => "none".into(),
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
        };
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
        let figure = |trial: Option<Trial>| {
            (
                self.judge_under_fault(facts, runs.of(trial)).0,
                self.under_fault(facts, runs.of(trial)).0,
            )
        };
        let worse =
            |worst, trial| if figure(Some(trial)) > figure(worst) { Some(trial) } else { worst };
        let trial = Trial::FAULTS.into_iter().fold(None, worse);
        let (standing, mut measured) = self.judge_under_fault(facts, runs.of(trial));
        if figure(trial) > (Standing::Meets, 0) {
            measured +=
                &format!(" (“{}”)", trial.map_or("No fault", |trial| trial.words(facts.problem).0));
        }
        Finding { goal: self, standing: Some(standing), measured, trial }
    }
}
