//! The goals of a design as checks. A check breaks once the rest of the run can no longer make up
//! for it.

use super::run::Run;
use crate::model::{GoalResult, Metric, Standing, WHOLE};
use explainer::Check;
use explainer::report::{Claim, Violations};

const CAPACITY: Claim = Claim::new(
    "capacity",
    "It keeps up with the load, as fast as its goals ask",
    "It is slower under this load than its goals allow",
);
const ANSWERED: Claim = Claim::new(
    "answered",
    "No more requests fail than its goals allow",
    "More requests fail than its goals allow",
);
const FRESH: Claim = Claim::new(
    "fresh",
    "No more reads are stale than its goals allow",
    "More reads are stale than its goals allow",
);
const DURABLE: Claim = Claim::new(
    "durable",
    "No more writes are lost, duplicated or overwritten than its goals allow",
    "More writes are lost, duplicated or overwritten than its goals allow",
);
const AFFORDABLE: Claim =
    Claim::new("affordable", "It stays within its budget", "It costs more than its budget");

fn claim(metric: Metric) -> Claim {
    match metric {
        Metric::P50 | Metric::P95 | Metric::P99 | Metric::Backlog | Metric::Growth => CAPACITY,
        Metric::Errors => ANSWERED,
        Metric::Stale => FRESH,
        Metric::Lost | Metric::Duplicates | Metric::Clashes => DURABLE,
        Metric::Machines | Metric::Cost => AFFORDABLE,
    }
}

impl Run {
    /// A design that cannot run has no checks, since nothing has been tried.
    pub fn checks(&self) -> Vec<Check> {
        if !self.can_run() {
            return Vec::new();
        }
        let goals = self.goals();
        let mut violations = Violations::default();

        for missed in goals
            .iter()
            .filter(|it| self.is_beyond_repair(it))
            .filter(|it| it.standing() == Standing::Misses)
        {
            violations.add(
                claim(missed.goal.metric),
                self.engine.now().min(self.end()),
                missed.describe() + ".",
            );
        }
        let budget = goals.iter().map(|it| claim(it.goal.metric)).find(|it| *it == AFFORDABLE);
        // What is too close to call gets no tick.
        let is_open = |it: Claim| {
            self.final_goals
                .iter()
                .flatten()
                .any(|result| result.is_close && claim(result.goal.metric) == it)
        };
        let claims = [CAPACITY, ANSWERED, FRESH, DURABLE].into_iter().chain(budget);
        let worded = |it: Claim| match it {
            _ if goals.iter().any(|result| claim(result.goal.metric) == it) => it,
            ANSWERED => Claim { promise: "Not judged: no goal limits failed requests", ..it },
            FRESH => Claim { promise: "Not judged: no goal limits stale reads", ..it },
            DURABLE => Claim { promise: "Not judged: no goal limits lost writes", ..it },
            _ => it,
        };
        violations.checks(
            &claims
                .filter(|it| !(violations.holds(*it) && is_open(*it)))
                .map(worded)
                .collect::<Vec<_>>(),
        )
    }

    /// Whether a missed goal stays missed if all further requests go well, at the same rate.
    fn is_beyond_repair(&self, result: &GoalResult) -> bool {
        let most = result.goal.most;
        let totals = self.engine.totals();
        let of_whole_run = |share: u64| share * self.engine.now() / self.end();
        let beyond =
            [(Metric::P50, WHOLE / 2), (Metric::P95, WHOLE / 20), (Metric::P99, WHOLE / 100)];
        let too_slow = beyond
            .iter()
            .find(|(metric, _)| totals.get(*metric) > most)
            .map_or(0, |(_, share)| *share);
        match result.goal.metric {
            _ if self.final_goals.is_some() => true,
            Metric::Errors | Metric::Stale => of_whole_run(result.value) > most,
            Metric::Lost
            | Metric::Duplicates
            | Metric::Clashes
            | Metric::Machines
            | Metric::Cost => true,
            other => beyond
                .iter()
                .any(|(metric, allowed)| *metric == other && of_whole_run(too_slow) > *allowed),
        }
    }

    /// The goals as they stand now, or as they stood at the run's end.
    pub fn goals(&self) -> Vec<GoalResult> {
        self.final_goals.clone().unwrap_or_else(|| self.engine.goals())
    }
}
