//! Alerting rules on the share of requests that fail, evaluated once a minute.

use super::counter::Series;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum State {
    Inactive,
    /// The condition holds, but not yet for long enough.
    Pending,
    Firing,
}

/// It holds if the share of failures is above the limit in all its windows.
pub struct Condition {
    pub window_minutes: Vec<u32>,
    pub limit: f64,
}

pub struct Rule {
    pub any_of: Vec<Condition>,
    /// Prometheus calls this `for`.
    pub wait_minutes: u32,
}

impl Rule {
    pub fn threshold(per_thousand: u32, wait_minutes: u32) -> Rule {
        let limit = f64::from(per_thousand) / 1000.0;
        Rule { any_of: vec![Condition { window_minutes: vec![5], limit }], wait_minutes }
    }

    /// The Site Reliability Workbook’s two urgent conditions, for a target of 99.9%.
    pub fn burn_rate() -> Rule {
        let fast = Condition { window_minutes: vec![5, 60], limit: 0.0144 };
        let slow = Condition { window_minutes: vec![30, 360], limit: 0.006 };
        Rule { any_of: vec![fast, slow], wait_minutes: 0 }
    }

    /// The rule's state in each minute, from the counters of the failed and of all requests.
    pub fn states(
        &self,
        failed: &Series,
        all: &Series,
        minutes: std::ops::Range<u32>,
    ) -> Vec<State> {
        let mut active_since = None;
        let state_at = |minute: u32| {
            let share = |window: u32| {
                Some(failed.rate(minute * 60, window * 60)? / all.rate(minute * 60, window * 60)?)
            };
            let holds = |condition: &Condition| {
                let mut shares = condition.window_minutes.iter().map(|window| share(*window));
                shares.all(|share| share.is_some_and(|share| share > condition.limit))
            };
            if self.any_of.iter().any(holds) {
                active_since.get_or_insert(minute);
            } else {
                active_since = None;
            }
            match active_since {
                None => State::Inactive,
                Some(since) if minute - since < self.wait_minutes => State::Pending,
                Some(_) => State::Firing,
            }
        };
        minutes.map(state_at).collect()
    }
}
