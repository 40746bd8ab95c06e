//! What has happened in a run: its requests, events and broken checks.

use crate::readouts::Invariant;
use explainer::report::Violations;
use explainer::{Event, Tone};
use sim::{CowVec, Micros};

#[derive(Clone, Copy, Hash)]
pub struct Request {
    pub at: Micros,
    /// Where it was sent, in the mechanism's own numbering. `None` if there was nowhere to send it.
    pub lane: Option<u8>,
    pub has_failed: bool,
}

#[derive(Clone, Default, Hash)]
pub struct Log {
    pub requests: CowVec<Request>,
    pub failed: usize,
    pub events: Vec<Event>,
    pub violations: Violations<Invariant>,
}

impl Log {
    pub fn report(&mut self, at: Micros, tone: Tone, head: &str, text: &str) {
        self.events.push(Event { at, head: head.into(), text: text.into(), tone, subject: None });
    }

    /// Returns the request's number.
    pub fn send(&mut self, at: Micros, lane: Option<usize>) -> usize {
        self.requests.push(Request { at, lane: lane.map(|lane| lane as u8), has_failed: false })
    }

    pub fn fail(&mut self, number: usize, at: Micros, why: &str) {
        if let Some(request) = self.requests.get_mut(number).filter(|request| !request.has_failed) {
            request.has_failed = true;
            self.failed += 1;
            self.violations.add_with(Invariant::Answered, at, || why.into());
        }
    }

    /// The requests that were sent after a moment, with their numbers.
    pub fn after(&self, moment: Micros) -> impl Iterator<Item = (usize, &Request)> {
        let first = self.requests.partition_point(|request| request.at <= moment);
        (first..).zip(self.requests.from(first))
    }
}

impl Request {
    pub fn is_in(&self, lane: usize) -> bool {
        self.lane == Some(lane as u8)
    }
}
