//! Chooses the number of workers from the length of their queue, as the manual of Kubernetes'
//! Horizontal Pod Autoscaler describes its default behaviour.

use sim::{Micros, SECOND};
use std::collections::VecDeque;
use std::ops::RangeInclusive;

/// Nothing changes while the queue is within this many percent of its target.
const TOLERANCE_PERCENT: u64 = 10;
/// One step may double the workers, or add this many, whichever is more.
const STEP: u32 = 4;
/// Scaling down stops at the highest recommendation that was made within this window.
const STABILISATION: Micros = 300 * SECOND;

#[derive(Clone, Debug, Hash)]
pub struct Autoscaler {
    /// The wanted queue length for each worker.
    target: u64,
    bounds: RangeInclusive<u32>,
    /// When each recent recommendation was made, and its number of workers. The oldest is first.
    recommendations: VecDeque<(Micros, u32)>,
}

impl Autoscaler {
    /// How often `decide` is to be called.
    pub const PERIOD: Micros = 15 * SECOND;

    pub fn new(target: u32, bounds: RangeInclusive<u32>) -> Autoscaler {
        Autoscaler { target: target.max(1).into(), bounds, recommendations: VecDeque::new() }
    }

    /// How many workers there are to be from now on.
    pub fn decide(&mut self, now: Micros, workers: u32, waiting: u32) -> u32 {
        let wanted = self.target.saturating_mul(workers.into());
        let waiting = u64::from(waiting);
        let is_close = waiting.abs_diff(wanted).saturating_mul(100)
            <= wanted.saturating_mul(TOLERANCE_PERCENT);
        let recommended = if is_close { workers } else { waiting.div_ceil(self.target) as u32 };

        let has_expired = |(at, _): &mut (Micros, u32)| now.saturating_sub(*at) >= STABILISATION;
        while self.recommendations.pop_front_if(has_expired).is_some() {}
        self.recommendations.push_back((now, recommended));

        let next = if recommended > workers {
            recommended.min(workers.saturating_add(workers.max(STEP)))
        } else {
            let highest = self.recommendations.iter().map(|(_, count)| *count).fold(0, u32::max);
            highest.min(workers)
        };
        next.min(*self.bounds.end()).max(*self.bounds.start())
    }
}
