//! One counter at the present moment, in the units of the picture. A *counter* is a limiter's state
//! for one client, and a *verdict* is its decision on one request.

use super::Lane;
use crate::model::Limiter;
use crate::settings::{LimiterKind, NANOS_PER_MICRO, Settings};
use crate::trail::Verdict;
use explainer::grouped;
use sim::Micros;

pub struct CounterView<'a> {
    pub lane: &'a Lane,
    pub settings: &'a Settings,
    pub index: usize,
    /// The first of the users whose requests it counts.
    pub user: usize,
    pub now: Micros,
    pub limiter: Limiter,
    pub capacity: usize,
    /// How many more requests it would let pass.
    pub left: usize,
    /// See `Limiter::surplus`. It has a meaning only for the token bucket and the leaky bucket.
    pub surplus: f64,
}

impl<'a> CounterView<'a> {
    pub fn new(lane: &'a Lane, user: usize, gateway: usize) -> CounterView<'a> {
        let settings = &lane.topic.settings;
        let now = lane.system.now;
        let index = settings.counter_index(settings.client_of(user as u16), gateway);
        let unused = Limiter::default();
        let stored = lane.topic.counter(index).map_or(&unused, |counter| &counter.limiter);
        let (limiter, surplus) = match settings.rule() {
            Some(rule) => (
                stored.at(rule, now * NANOS_PER_MICRO),
                stored.surplus(rule, now * NANOS_PER_MICRO),
            ),
            None => (Limiter::default(), 0.0),
        };
        let left = lane.topic.remaining(index, now) as usize;
        CounterView {
            lane,
            settings,
            index,
            user,
            now,
            limiter,
            capacity: settings.capacity(),
            left,
            surplus,
        }
    }

    /// The counter of user 1 at the first gateway.
    pub fn first(lane: &'a Lane) -> CounterView<'a> {
        CounterView::new(lane, 0, 0)
    }

    pub fn used(&self) -> usize {
        self.capacity.saturating_sub(self.left)
    }

    pub fn window(&self) -> Micros {
        self.settings.window.micros()
    }

    /// The time between two requests at exactly the allowed rate.
    pub fn interval(&self) -> Micros {
        self.window() / self.settings.share(self.settings.limit)
    }

    /// See `Limiter::deadline`.
    pub fn deadline(&self) -> Micros {
        self.limiter.deadline() / NANOS_PER_MICRO
    }

    /// The number that the counter holds while `left` more requests may pass. A token bucket counts
    /// down.
    pub fn reading_at(&self, left: usize) -> usize {
        if self.settings.limiter == LimiterKind::TokenBucket {
            left
        } else {
            self.capacity.saturating_sub(left)
        }
    }

    /// The number that the counter holds, and the words after it.
    pub fn reading(&self) -> (usize, String) {
        let words = match self.settings.limiter {
            LimiterKind::TokenBucket => "left".into(),
            LimiterKind::Gcra => "spent".into(),
            LimiterKind::LeakyQueue if self.settings.undelayed == 0 => "waiting".into(),
            _ => format!("of {}", grouped(self.capacity as i64)),
        };
        (self.reading_at(self.left), words)
    }

    /// Whether this is a sliding log that has had room since its latest refusal.
    pub fn has_log_reopened(&self) -> bool {
        let has_passed_latest =
            self.verdicts(self.window()).next().is_some_and(|verdict| verdict.refusal.is_none());
        self.settings.limiter == LimiterKind::SlidingLog && (self.left > 0 || has_passed_latest)
    }

    /// The verdicts that this counter has given in the last `stretch` of time, the newest first.
    pub fn verdicts(&self, stretch: Micros) -> impl Iterator<Item = &Verdict> {
        let recent = self.lane.topic.trail.verdicts_since(self.now.saturating_sub(stretch));
        let settings = self.settings;
        recent.filter(move |verdict| {
            settings.counter_index(settings.client_of(verdict.user), verdict.gateway) == self.index
        })
    }
}
