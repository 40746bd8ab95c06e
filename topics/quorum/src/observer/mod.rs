//! What only the picture, the log, the readouts and the checks need. The protocol writes to it and
//! cannot read it: the fields are private to this module, and only `World` has methods that return
//! them.

pub mod event_texts;
mod stats;
mod watch;

use crate::protocol::Protocol;
use crate::settings::{Action, Settings};
use crate::types::{Op, OpId, Value, Versions};
use crate::world::World;
use explainer::Event;
use sim::Micros;
use stats::Stats;
use std::collections::VecDeque;
use std::hash::{Hash, Hasher};
use std::rc::Rc;
use watch::ConsistencyChecker;

/// How many finished random operations are kept for the reader to look at.
pub const KEPT_OPS: usize = 200;

#[derive(Clone)]
pub struct Observer {
    stats: Stats,
    watch: ConsistencyChecker,
    /// The events in the words of links, such as “x” and “v2”. They are part of the run's digest.
    events: Rc<Vec<Event>>,
    /// How many events were logged that the reader did not cause.
    remarks: u32,
    /// The user's latest action and the index of its event, for the picture's note.
    latest_action: Option<(Action, usize)>,
    /// The days on which a scheduled repair failed, because a replica could not be reached.
    failed_repairs: Rc<Vec<u32>>,
    /// When the latest wait of days was over, with all its messages. No event marks that moment.
    days_over_at: Micros,
    /// Random operations that can be dropped, the oldest first. They are finished, and none of
    /// their messages is pending.
    droppable: VecDeque<OpId>,
}

impl Hash for Observer {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.stats, &self.watch, &self.events, self.remarks, &self.failed_repairs).hash(state);
    }
}

/// What the observer has noted in one of the protocol's own records. The protocol carries it, but
/// cannot open it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Sealed<T>(T);

/// How an operation compares with the writes that were acknowledged before it began.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Freshness {
    /// The most recently started write to this key that was acknowledged before this operation
    /// began; 0 if none.
    pub newest: Value,
    /// The newest acknowledged versions of the key at the time when the operation began.
    pub newest_acked: Versions,
    /// Whether this successful read missed a newer write (`missed`) that was acknowledged before
    /// the read began. A write is newer if it has a later timestamp, or began after the returned
    /// version was acknowledged.
    pub stale: bool,
    pub missed: Value,
}

impl Observer {
    pub fn new(settings: &Settings) -> Observer {
        Observer {
            stats: Stats::default(),
            watch: ConsistencyChecker::new(settings, settings.keys),
            events: Rc::default(),
            remarks: 0,
            latest_action: None,
            failed_repairs: Rc::default(),
            days_over_at: 0,
            droppable: VecDeque::new(),
        }
    }

    /// The place in the log for `note_action`.
    pub fn next_event(&self) -> Sealed<usize> {
        Sealed(self.events.len())
    }

    pub fn note_action(&mut self, action: &Action, event: Sealed<usize>) {
        self.latest_action = Some((action.clone(), event.0));
    }

    pub fn note_days_over(&mut self, at: Micros) {
        self.days_over_at = at;
    }

    pub fn note_failed_repair(&mut self, day: u32) {
        Rc::make_mut(&mut self.failed_repairs).push(day);
    }
}

impl Protocol {
    /// Drops old random operations for which nothing is scheduled any more.
    pub(crate) fn drop_if_over(&mut self, id: OpId) {
        if !self.live_op(id).is_some_and(|op| op.pending == 0 && op.completed.is_some() && !op.own)
        {
            return;
        }
        self.observer.droppable.push_back(id);
        while self.observer.droppable.len() > KEPT_OPS
            && let Some(oldest) = self.observer.droppable.pop_front()
        {
            // The operations that prove the first violation of linearizability are kept, because
            // the message about the violation links to them.
            if let Some(place) =
                self.op_index(oldest).filter(|_| !self.observer.watch.clash.contains(&oldest))
            {
                self.ops.remove(place);
            }
        }
    }
}

impl World {
    pub fn stats(&self) -> &Stats {
        &self.observer.stats
    }

    pub fn watch(&self) -> &ConsistencyChecker {
        &self.observer.watch
    }

    pub fn failed_repairs(&self) -> &[u32] {
        &self.observer.failed_repairs
    }

    pub(crate) fn days_over_at(&self) -> Micros {
        self.observer.days_over_at
    }

    pub fn freshness<'a>(&self, op: &'a Op) -> &'a Freshness {
        &op.freshness.0
    }

    pub fn is_stale(&self, op: &Op) -> bool {
        self.freshness(op).stale
    }

    pub(crate) fn logged_events(&self) -> &Rc<Vec<Event>> {
        &self.observer.events
    }

    /// The user's latest action, and its event.
    pub(crate) fn latest_action(&self) -> Option<(&Action, &Event)> {
        let (action, event) = self.observer.latest_action.as_ref()?;
        Some((action, self.observer.events.get(*event)?))
    }
}
