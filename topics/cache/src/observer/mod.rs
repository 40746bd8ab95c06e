//! What only the picture, the log, the readouts and the checks need. The protocol writes to it and
//! cannot read it: the fields are private to this module, and only `World` has methods that return
//! them.

mod entries;
mod event_log;
mod invariants;
mod staleness;
mod stats;

pub use entries::{Tally, Usage};
pub use invariants::Invariant;
pub use staleness::{Freshness, KeyHistory};
pub use stats::{Count, Sample, Stats};

use crate::latest_action::LatestAction;
use crate::types::*;
use crate::world::World;
use explainer::Event;
use explainer::report::Violations;
use sim::Micros;
use sim::cow_vec::CowVec;
use std::collections::VecDeque;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// Delivered messages are kept for drawing until this many messages are stored. Then the oldest are
/// dropped.
pub const KEPT_MESSAGES: usize = 1_000;

#[derive(Clone, Default)]
pub struct Observer {
    stats: Stats,
    /// The statistics since the latest sample.
    sample: Sample,
    /// The latencies of successful reads since the latest sample.
    times: Vec<Micros>,
    /// The total busy time of all database slots up to `busy_counted_until`, in µs.
    busy: u64,
    busy_counted_until: Micros,
    violations: Violations<Invariant>,
    events: Rc<Vec<Event>>,
    /// The number of workload events so far. Logging stops when this reaches `MAX_WORKLOAD_EVENTS`.
    workload_events: u32,
    /// Messages in the order in which they were sent: all in flight, and some that have arrived.
    messages: VecDeque<Rc<Message>>,
    /// All changes to cache entries, oldest first. `KeyHistory::entry_changes` locates each key's
    /// latest one.
    entry_changes: CowVec<EntryChange>,
    /// For each key and each of its versions but the last, when the next version was written.
    replaced: CowVec<CowVec<Micros>>,
    /// The latest request that was started by the reader, not by the workload.
    own_request: Option<RequestId>,
    latest_action: Option<LatestAction>,
}

impl Hash for Observer {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (
            &self.stats,
            &self.sample,
            &self.times,
            self.busy,
            self.busy_counted_until,
            &self.violations,
        )
            .hash(state);
        (&self.events, self.workload_events, &self.messages, &self.entry_changes, &self.replaced)
            .hash(state);
        self.own_request.hash(state);
    }
}

/// What the observer has noted in one of the protocol's own records. The protocol carries it, but
/// cannot open it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Sealed<T>(T);

impl Observer {
    pub fn keep_message(&mut self, at: Micros, message: Rc<Message>) {
        self.messages.push_back(message);
        self.forget_messages(at);
    }

    /// Drops the oldest messages that have arrived, if there are too many.
    pub fn forget_messages(&mut self, at: Micros) {
        while self.messages.len() > KEPT_MESSAGES
            && self.messages.front().is_some_and(|old| !old.in_flight(at))
        {
            self.messages.pop_front();
        }
    }

    pub fn note_own_request(&mut self, id: RequestId) {
        self.own_request = Some(id);
    }

    pub fn note_action(&mut self, action: LatestAction) {
        self.latest_action = Some(action);
    }

    pub fn forget_action(&mut self) {
        self.latest_action = None;
    }
}

impl World {
    pub fn stats(&self) -> &Stats {
        &self.observer.stats
    }

    pub fn messages(&self) -> &VecDeque<Rc<Message>> {
        &self.observer.messages
    }

    /// The message with this number, unless it was dropped.
    pub fn message(&self, id: u32) -> Option<&Message> {
        let place = self.observer.messages.partition_point(|message| message.id < id);
        self.observer
            .messages
            .get(place)
            .map(|message| &**message)
            .filter(|message| message.id == id)
    }

    /// The messages in flight at time `at`.
    pub fn in_flight(&self, at: Micros) -> impl Iterator<Item = &Message> {
        self.observer
            .messages
            .iter()
            .map(|message| &**message)
            .filter(move |message| message.in_flight(at))
    }

    pub fn entry_changes(&self) -> &CowVec<EntryChange> {
        &self.observer.entry_changes
    }

    pub fn own_request(&self) -> Option<RequestId> {
        self.observer.own_request
    }

    pub fn history(&self, key: KeyId) -> KeyHistory {
        self.row(key).history.0
    }

    pub fn tally<'a>(&self, node: &'a Node) -> &'a Tally {
        &node.tally.0
    }

    pub fn usage(&self, entry: &Entry) -> Usage {
        entry.usage.0
    }

    pub fn stale_since(&self, entry: &Entry) -> Option<Micros> {
        self.usage(entry).stale
    }

    pub fn freshness<'a>(&self, request: &'a Request) -> &'a Freshness {
        &request.freshness.0
    }

    pub fn is_stale(&self, request: &Request) -> bool {
        self.freshness(request).stale
    }

    pub(crate) fn violations(&self) -> &Violations<Invariant> {
        &self.observer.violations
    }

    pub(crate) fn logged_events(&self) -> &[Event] {
        &self.observer.events
    }

    pub(crate) fn latest_action(&self) -> Option<&LatestAction> {
        self.observer.latest_action.as_ref()
    }
}
