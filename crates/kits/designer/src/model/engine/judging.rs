//! Decides whether a run meets its goals, and how sure that is.
//!
//! Besides the goals of the text, no design may let work pile up without end. That *growth* is
//! measured in the run where it shows, and predicted where the run is too short.

use super::messages::MessageLine;
use super::plan::Plan;
use super::{Engine, State};
use crate::model::design::{Goal, Metric};
use crate::model::report::{Figures, GoalResult, share};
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
        let of_part = |part: usize| {
            let waiting = |second: usize| {
                self.tally.seconds.get(second).map_or(0, |second| second.parts[part].waiting)
            };
            self.seen_growth(plan, part, waiting)
        };
        let of_parts = (0..self.nodes.len()).filter_map(of_part);
        let lines = self.nodes.iter().flat_map(|node| &node.lines);
        let of_messages = lines.map(|line| self.certain_growth(plan, line));

        let measured = of_parts.chain(of_messages).max().filter(|growth| *growth > 0);
        measured
            .or_else(|| self.stalled_growth(plan))
            .unwrap_or_else(|| self.predicted_growth(plan))
    }

    /// The growth of requests that wait for a connection or in a cut network. They are in no
    /// machine's queue, so they show only in what the clients still wait for.
    fn stalled_growth(&self, plan: &Plan) -> Option<u64> {
        let of_clients =
            |part| self.seen_growth(plan, part, |second| self.unanswered(part, second));
        let growth = plan.design.clients().filter_map(of_clients).max()?;
        let stalled = self.calls.iter().filter(|call| call.attempt.is_stalled()).count() as u64;
        (stalled * plan.scale >= growth).then_some(growth)
    }

    /// How many requests of these clients had not ended by the end of a second.
    fn unanswered(&self, clients: usize, last_second: usize) -> u64 {
        let mut sent: u64 = 0;
        let mut ended = 0;
        for second in self.tally.seconds.iter().take(last_second + 1) {
            let figures = &second.parts[clients];
            sent += figures.calls;
            ended += figures.answered + figures.refused;
        }
        sent.saturating_sub(ended)
    }

    /// By how much a queue has grown each second, over the second half of the time since anything
    /// changed. `None` if chance explains that, or the growth has stopped. `waiting` gives the
    /// queue's length at the end of a second.
    fn seen_growth(&self, plan: &Plan, part: usize, waiting: impl Fn(usize) -> u64) -> Option<u64> {
        let seconds = &self.tally.seconds;
        let last = seconds.len().checked_sub(1)?;
        let last_change = self.log.last().map_or(0, |(at, _)| at / SECOND) as usize;
        let middle = (last_change + last) / 2;
        let calls: u64 =
            seconds.iter().skip(middle + 1).map(|second| second.parts[part].calls).sum();
        let grown = waiting(last).checked_sub(waiting(middle))?;
        let goes_on = waiting(last) > waiting((middle + last) / 2);
        (goes_on && grown > by_chance(calls * plan.scale) + plan.scale)
            .then(|| grown.div_ceil((last - middle) as u64))
    }

    /// How many more messages arrive each second than the workers can possibly handle. Slow workers
    /// with many slots take longer than a run to fill them, so their backlog would not show.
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
        let totals = self.totals();
        let mut goals = self.design().goals_or_usual();
        if totals.growth > 0 {
            goals.push(Goal { metric: Metric::Growth, most: 0 });
        }
        goals.iter().map(|goal| self.judge(*goal, &goals, totals)).collect()
    }

    fn judge(&self, goal: Goal, goals: &[Goal], totals: Figures) -> GoalResult {
        let design = self.design();
        let mut result = totals.judge(goal, goals);

        // A rare kind of request must not fail unseen among the others.
        if goal.metric == Metric::Errors && design.rules.limits_errors_of_each_client {
            let of_each =
                design.clients().map(|clients| self.totals_of(clients).judge(goal, goals));
            result = of_each.max_by_key(|result| result.value).unwrap_or(result);
        }

        // Requests that still hang have no latency yet, but can already break a goal for it.
        if result.value <= goal.most && goal.metric.slow_share().is_some() {
            let late = self.state.ages_of_requests().filter(|age| *age > goal.most.max(OVERDUE));
            let with_late = self.state.tally.with_more_latencies(totals, late).judge(goal, goals);
            if with_late.value > goal.most {
                result = with_late;
            }
        }
        GoalResult { is_close: self.is_close(&result), ..result }
    }

    /// The requests that have waited for over a second and have no answer yet. `totals` leaves them
    /// out.
    pub fn overdue(&self) -> u64 {
        self.state.ages_of_requests().filter(|age| *age > OVERDUE).count() as u64 * self.scale()
    }

    /// Whether a result of a sampled run is so near its goal that a full run might end otherwise.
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
        let factor = match result.deciding_metric() {
            Metric::Machines | Metric::Cost | Metric::Growth => return false,
            Metric::P95 | Metric::P99 if (0..self.design().parts.len()).any(is_near_full) => 250,
            Metric::P50 | Metric::P95 | Metric::P99 => 115,
            Metric::Errors | Metric::Backlog => 125,
            Metric::Stale | Metric::Lost | Metric::Duplicates | Metric::Clashes => 200,
        };
        let (value, most) = match result.errors {
            Some(errors) => (errors.share, errors.most),
            None => (result.value, result.goal.most),
        };
        let low = value.min(most);
        let high = value.max(most);
        self.scale() > 1 && high * 100 < low * factor
    }
}
