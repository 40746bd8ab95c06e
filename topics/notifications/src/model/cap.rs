//! A frequency cap, which limits how many notifications one user gets in any minute. Events beyond
//! the limit are dropped, or held for a *digest*: one later notification that covers all of them.

use super::NANOS_PER_MICRO;
use sim::{Micros, SECOND};
use traffic_control::limiting::{Algorithm, Decision, Limiter, Rule};

const WINDOW: Micros = 60 * SECOND;

/// What the cap does with the events that are submitted to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Release {
    /// One notification goes out, and covers this many events.
    Send(u32),
    /// The events are held. Submit 0 events after this delay, to get their digest.
    Hold(Micros),
    /// There were no events, or they have been dropped.
    Nothing,
}

#[derive(Clone, Debug, Hash)]
pub struct Cap {
    rule: Rule,
    limiter: Limiter,
    has_digest: bool,
    held: u32,
    dropped: u32,
}

impl Cap {
    pub fn new(per_minute: u32, has_digest: bool) -> Cap {
        let limit = per_minute.max(1).into();
        let window = WINDOW * NANOS_PER_MICRO;
        let rule = Rule {
            algorithm: Algorithm::SlidingLog,
            limit,
            window,
            burst: 0,
            counts_refused: false,
        };
        Cap { rule, limiter: Limiter::default(), has_digest, held: 0, dropped: 0 }
    }

    /// Decides about new events, together with those that are held.
    pub fn submit(&mut self, now: Micros, events: u32) -> Release {
        self.held = self.held.saturating_add(events);
        if self.held == 0 {
            return Release::Nothing;
        }
        match self.limiter.decide(self.rule, now * NANOS_PER_MICRO, 1) {
            Decision::Pass(_) => Release::Send(std::mem::take(&mut self.held)),
            Decision::Refuse(wait) if self.has_digest => {
                Release::Hold(wait.div_ceil(NANOS_PER_MICRO))
            }
            Decision::Refuse(_) | Decision::Never => {
                self.dropped = self.dropped.saturating_add(std::mem::take(&mut self.held));
                Release::Nothing
            }
        }
    }

    /// How many notifications could go out now.
    pub fn room(&self, now: Micros) -> u32 {
        self.limiter.remaining(self.rule, now * NANOS_PER_MICRO) as u32
    }

    pub fn held(&self) -> u32 {
        self.held
    }

    pub fn dropped(&self) -> u32 {
        self.dropped
    }
}
