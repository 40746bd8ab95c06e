//! Shows the goals of a design as the page's checks, each of which covers several metrics. A check
//! fails as soon as the rest of the run can no longer make up for a missed goal.

use super::run::Run;
use crate::model::{Goal, GoalResult, Metric, Standing};
use explainer::Check;
use explainer::report::{Claim, Violations};

explainer::checks! {
    enum Invariant {
        Capacity = (
            "capacity",
            "It keeps up with the load, as fast as its goals ask",
            "It is slower under this load than its goals allow",
        ),
        Answered = (
            "answered",
            "No more requests fail than its goals allow",
            "More requests fail than its goals allow",
        ),
        Fresh = (
            "fresh",
            "No more reads are stale than its goals allow",
            "More reads are stale than its goals allow",
        ),
        Durable = (
            "durable",
            "No more writes are lost, duplicated or overwritten than its goals allow",
            "More writes are lost, duplicated or overwritten than its goals allow",
        ),
        Affordable = ("affordable", "It stays within its budget", "It costs more than its budget"),
    }
}

/// The check that a goal belongs to.
fn invariant_of(result: &GoalResult) -> Invariant {
    match result.deciding_metric() {
        Metric::P50 | Metric::P95 | Metric::P99 | Metric::Backlog | Metric::Growth => {
            Invariant::Capacity
        }
        Metric::Errors => Invariant::Answered,
        Metric::Stale => Invariant::Fresh,
        Metric::Lost | Metric::Duplicates | Metric::Clashes => Invariant::Durable,
        Metric::Machines | Metric::Cost => Invariant::Affordable,
    }
}

/// The wording of a check for which the design has no goal, or `None` if it is then left out.
fn without_goal(invariant: Invariant) -> Option<Claim> {
    let promise = match invariant {
        Invariant::Capacity => return Some(invariant.claim()),
        Invariant::Answered => "Not judged: no goal limits failed requests",
        Invariant::Fresh => "Not judged: no goal limits stale reads",
        Invariant::Durable => "Not judged: no goal limits lost writes",
        Invariant::Affordable => return None,
    };
    Some(Claim { promise, ..invariant.claim() })
}

impl Run {
    /// A design that cannot run has no checks, since nothing has been tried.
    pub fn checks(&self) -> Vec<Check> {
        if !self.can_run() {
            return Vec::new();
        }
        let goals = self.goals();
        let mut violations = Violations::default();
        for result in &goals {
            if self.is_beyond_repair(result) && result.standing() == Standing::Misses {
                let at = self.engine.now().min(self.end());
                violations.add_with(invariant_of(result), at, || result.describe() + ".");
            }
        }

        let fails_fast = goals.iter().any(|result| result.errors.is_some());
        let mut checks = Vec::new();
        for &invariant in Invariant::ALL {
            // A result that is too close to call must not be shown as passed.
            let mut final_goals = self.final_goals.iter().flatten();
            let is_undecided =
                final_goals.any(|result| result.is_close && invariant_of(result) == invariant);
            if is_undecided && !violations.contains(invariant) {
                continue;
            }
            let has_goal = goals.iter().any(|result| invariant_of(result) == invariant);
            let claim = if invariant == Invariant::Capacity && fails_fast {
                Some(Claim {
                    promise: "Speed is not judged: too many requests fail",
                    ..invariant.claim()
                })
            } else if has_goal {
                Some(invariant.claim())
            } else {
                without_goal(invariant)
            };
            if let Some(claim) = claim {
                checks.push(claim.judged(violations.verdict(invariant)));
            }
        }
        checks
    }

    /// Whether a missed goal stays missed if all further requests go well, at the same rate.
    fn is_beyond_repair(&self, result: &GoalResult) -> bool {
        let has_run_ended = self.final_goals.is_some();
        if has_run_ended {
            return true;
        }

        let Goal { metric, most } = result.goal;
        // Turns a share of the requests so far into a share of all requests of the run.
        let of_whole_run = |share: u64| share * self.engine.now() / self.end();
        if let Some(errors) = result.errors {
            return of_whole_run(errors.share) > errors.most;
        }
        match metric {
            Metric::Lost
            | Metric::Duplicates
            | Metric::Clashes
            | Metric::Machines
            | Metric::Cost => true,
            Metric::Backlog | Metric::Growth => false,
            Metric::Errors | Metric::Stale => of_whole_run(result.value) > most,
            Metric::P50 | Metric::P95 | Metric::P99 => {
                // The lowest percentile above the limit gives a lower bound for the share of slow
                // requests: if p50 is above the limit, at least half of the requests so far are.
                let totals = self.engine.totals();
                let percentiles = [Metric::P50, Metric::P95, Metric::P99];
                let exceeded = percentiles.into_iter().find(|each| totals.get(*each) > most);
                let min_slow_share = exceeded.and_then(Metric::slow_share).map_or(0, of_whole_run);
                // The goal is lost if that share exceeds what the goal's own percentile allows,
                // such as 1% for p99.
                metric.slow_share().is_some_and(|allowed| min_slow_share > allowed)
            }
        }
    }

    /// The goals as they stand now, or as they stood at the run's end.
    pub fn goals(&self) -> Vec<GoalResult> {
        self.final_goals.clone().unwrap_or_else(|| self.engine.goals())
    }
}
