//! The observer records what happens in a run, for the picture, the event log, the readouts and the
//! checks. It knows things that no client or cache could, such as which entries are stale.
//!
//! So that no rule of the protocol depends on such knowledge, the protocol can write to the
//! observer but not read it: the fields are private to this module, and only `World` has methods
//! that return them.

mod entries;
mod event_log;
mod invariants;
mod staleness;
mod stats;

pub use entries::{Tally, Usage};
pub use event_log::LogLine;
pub use invariants::Invariant;
pub use staleness::{Freshness, KeyHistory, StaleCause, StaleSource};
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
    /// The total busy time of all database slots up to `busy_counted_until`.
    busy_time: Micros,
    busy_counted_until: Micros,
    violations: Violations<Invariant>,
    events: Rc<Vec<Event>>,
    /// The number of workload events so far. Logging stops when this reaches `MAX_WORKLOAD_EVENTS`.
    workload_events: u32,
    /// Messages in the order in which they were sent: all in flight, and some that have arrived.
    messages: VecDeque<Rc<Message>>,
    /// All changes to cache entries, oldest first. `KeyHistory::latest_entry_change` locates each
    /// key's latest one.
    entry_changes: CowVec<EntryChange>,
    /// For each key and each of its versions but the last, when the next version was written.
    replaced_at: CowVec<CowVec<Micros>>,
    /// The latest request that was started by the user, not by the workload.
    latest_user_request: Option<RequestId>,
    latest_action: Option<LatestAction>,
}

/// Leaves out `latest_action`, which only guides the picture.
impl Hash for Observer {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.stats.hash(state);
        self.sample.hash(state);
        self.busy_time.hash(state);
        self.busy_counted_until.hash(state);
        self.violations.hash(state);
        self.events.hash(state);
        self.workload_events.hash(state);
        self.messages.hash(state);
        self.entry_changes.hash(state);
        self.replaced_at.hash(state);
        self.latest_user_request.hash(state);
    }
}

/// Notes of the observer inside one of the protocol's own records, such as an entry or a request.
/// The protocol carries them along, but only this module can read `inner`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Sealed<T> {
    inner: T,
}

impl Observer {
    pub fn keep_message(&mut self, at: Micros, message: Rc<Message>) {
        self.messages.push_back(message);
        self.forget_old_messages(at);
    }

    /// Drops the oldest messages that have arrived, if there are too many.
    pub fn forget_old_messages(&mut self, at: Micros) {
        while self.messages.len() > KEPT_MESSAGES
            && self.messages.front().is_some_and(|old| !old.in_flight(at))
        {
            self.messages.pop_front();
        }
    }

    pub fn note_user_request(&mut self, id: RequestId) {
        self.latest_user_request = Some(id);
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
        let messages = self.messages();
        let message = messages.get(messages.partition_point(|message| message.id < id))?;
        if message.id == id { Some(message) } else { None }
    }

    /// The messages in flight at time `at`.
    pub fn in_flight(&self, at: Micros) -> impl Iterator<Item = &Message> {
        self.messages().iter().map(Rc::as_ref).filter(move |message| message.in_flight(at))
    }

    pub fn entry_changes(&self) -> &CowVec<EntryChange> {
        &self.observer.entry_changes
    }

    pub fn latest_user_request(&self) -> Option<RequestId> {
        self.observer.latest_user_request
    }

    /// The key of the user's latest request.
    pub(crate) fn latest_user_key(&self) -> Option<KeyId> {
        Some(self.request(self.latest_user_request()?)?.key)
    }

    pub fn history(&self, key: KeyId) -> KeyHistory {
        self.row(key).history.inner
    }

    pub fn tally<'a>(&self, node: &'a Node) -> &'a Tally {
        &node.tally.inner
    }

    pub fn usage(&self, entry: &Entry) -> Usage {
        entry.usage.inner
    }

    pub fn stale_since(&self, entry: &Entry) -> Option<Micros> {
        self.usage(entry).stale_since
    }

    pub fn freshness<'a>(&self, request: &'a Request) -> &'a Freshness {
        &request.freshness.inner
    }

    pub fn is_stale(&self, request: &Request) -> bool {
        self.freshness(request).is_stale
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
