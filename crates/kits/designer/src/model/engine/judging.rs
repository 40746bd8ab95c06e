//! Whether a run meets its goals, and how sure that is.

use super::messages::MessageLine;
use super::plan::Plan;
use super::{Engine, State};
use crate::model::design::{Goal, Metric};
use crate::model::report::{GoalResult, PartFigures, share};
use crate::model::units::WHOLE;
use sim::{Micros, SECOND};

/// Between these loads of a part, a sampled run is least sure of the waits.
const NEAR_FULL_LOAD: std::ops::Range<u64> = WHOLE * 9 / 10..WHOLE * 11 / 10;

/// A request that has waited for longer than this counts against a goal for latency before it ends.
const OVERDUE: Micros = SECOND;

/// By how much a count of random arrivals may differ from its mean: two standard deviations.
fn by_chance(count: u64) -> u64 {
    2 * count.isqrt()
}

impl State {
    /// How many requests or messages keep piling up each second, at the worst part.
    pub(super) fn growth(&self, plan: &Plan) -> u64 {
        let lines = self.nodes.iter().flat_map(|node| &node.lines);
        let seen = (0..self.nodes.len()).filter_map(|part| {
            self.seen_growth(plan, part, |second| {
                self.tally.seconds.get(second).map_or(0, |it| it.parts[part].waiting)
            })
        });
        let counted = seen
            .chain(lines.map(|line| self.certain_growth(plan, line)))
            .max()
            .filter(|growth| *growth > 0);
        counted.or_else(|| self.stalled_growth(plan)).unwrap_or_else(|| self.foreseen_growth(plan))
    }

    /// Stalled requests are in no machine's queue, so they show only in what the clients still wait
    /// for.
    fn stalled_growth(&self, plan: &Plan) -> Option<u64> {
        let of_clients = |part: usize| {
            self.seen_growth(plan, part, |second| {
                let sum = |count: fn(&PartFigures) -> u64| -> u64 {
                    self.tally
                        .seconds
                        .iter()
                        .take(second + 1)
                        .map(|it| count(&it.parts[part]))
                        .sum()
                };
                sum(|it| it.calls).saturating_sub(sum(|it| it.answered + it.refused))
            })
        };
        let stalled = || {
            self.calls.iter().filter(|call| call.attempt.is_stalled()).count() as u64 * plan.scale
        };
        plan.design.clients().filter_map(of_clients).max().filter(|growth| stalled() >= *growth)
    }

    /// In the second half of the time since anything changed, and still in the last seconds.
    fn seen_growth(&self, plan: &Plan, part: usize, waiting: impl Fn(usize) -> u64) -> Option<u64> {
        let seconds = &self.tally.seconds;
        let last = seconds.len().checked_sub(1)?;
        let middle = (self.log.last().map_or(0, |entry| entry.0 / SECOND) as usize + last) / 2;
        let calls: u64 = seconds.iter().skip(middle + 1).map(|it| it.parts[part].calls).sum();
        let grown = waiting(last).checked_sub(waiting(middle))?;
        let goes_on = waiting(last) > waiting((middle + last) / 2);
        (goes_on && grown > by_chance(calls * plan.scale) + plan.scale)
            .then(|| grown.div_ceil((last - middle) as u64))
    }

    /// Slow workers with many slots take longer than a run to fill them, so their backlog has to be
    /// foreseen.
    fn certain_growth(&self, plan: &Plan, line: &MessageLine) -> u64 {
        let elapsed = (self.now - self.changed_at).max(SECOND);
        let possible = line.arrivals * share(elapsed, line.demand.max(elapsed)) / WHOLE;
        let excess = line.arrivals - possible;
        if excess > by_chance(possible) {
            (excess * plan.scale * SECOND).div_ceil(elapsed)
        } else {
            0
        }
    }
}

impl Engine {
    /// `Design::goals_or_usual`, judged by the run so far. Work that keeps piling up misses one
    /// more goal.
    pub fn goals(&self) -> Vec<GoalResult> {
        let design = self.design();
        let totals = self.totals();
        let mut goals = design.goals_or_usual();
        goals.extend((totals.growth > 0).then_some(Goal { metric: Metric::Growth, most: 0 }));
        let judge = |goal: Goal| {
            // A rare kind of request must not fail unseen among the others.
            let kinds =
                design.clients().filter(|_| goal.metric == Metric::Errors && design.format() > 1);
            let worst = kinds
                .map(|clients| self.totals_of(clients).judge(goal))
                .max_by_key(|result| result.value);
            let mut result = worst.unwrap_or(totals.judge(goal));
            if result.is_met && matches!(goal.metric, Metric::P50 | Metric::P95 | Metric::P99) {
                let late =
                    self.state.ages_of_requests().filter(|age| *age > goal.most.max(OVERDUE));
                let with_late = self.state.tally.with_more_latencies(totals, late).judge(goal);
                result = if with_late.is_met { result } else { with_late };
            }
            GoalResult { is_close: self.is_close(&result), ..result }
        };
        goals.into_iter().map(judge).collect()
    }

    /// The requests that have waited for over a second and have no answer yet. `totals` leaves them
    /// out.
    pub fn overdue(&self) -> u64 {
        self.state.ages_of_requests().filter(|age| *age > OVERDUE).count() as u64 * self.scale()
    }

    fn is_close(&self, result: &GoalResult) -> bool {
        let is_near_full = |part: usize| {
            let near = self
                .seconds()
                .iter()
                .filter(|second| NEAR_FULL_LOAD.contains(&second.parts[part].busiest));
            near.count() * 3 > self.seconds().len()
        };
        // In per cent: the factors by which `tests/sampling.rs` lets a sampled run differ from a
        // full one.
        let factor = match result.goal.metric {
            Metric::Machines | Metric::Cost | Metric::Growth => return false,
            Metric::P95 | Metric::P99 if (0..self.design().parts.len()).any(is_near_full) => 250,
            Metric::P50 | Metric::P95 | Metric::P99 => 115,
            Metric::Errors | Metric::Backlog => 125,
            Metric::Stale | Metric::Lost | Metric::Duplicates | Metric::Clashes => 200,
        };
        let low = result.value.min(result.goal.most);
        let high = result.value.max(result.goal.most);
        self.scale() > 1 && high * 100 < low * factor
    }
}
