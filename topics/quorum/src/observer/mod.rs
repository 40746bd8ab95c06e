//! The observer keeps what no real node could know, and what only the picture, the log, the
//! readouts and the checks need: totals (`stats`), consistency checks (`checker`) and the event log
//! (`event_texts`).
//!
//! The protocol writes to the observer and cannot read it: the fields are private to this module,
//! and only `World` has methods that return them.

mod checker;
pub mod event_texts;
mod stats;

use crate::protocol::Protocol;
use crate::settings::{Action, Settings};
use crate::types::{Op, OpId, Value, Versions};
use crate::world::World;
use checker::ConsistencyChecker;
use explainer::Event;
use sim::Micros;
use stats::Stats;
use std::collections::VecDeque;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// How many finished random operations are kept for the user to look at.
pub const KEPT_OPS: usize = 200;

#[derive(Clone)]
pub struct Observer {
    stats: Stats,
    checker: ConsistencyChecker,
    /// The event log.
    events: Rc<Vec<Event>>,
    /// How many events were passed to `log_capped`, including those beyond its limit.
    capped_events: u32,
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

/// Hashes only the results of the run.
impl Hash for Observer {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.stats, &self.checker, &self.events).hash(state);
        (self.capped_events, &self.failed_repairs).hash(state);
    }
}

/// A value that the protocol stores for the observer, but cannot read.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Sealed<T> {
    inner: T,
}

/// How an operation compares with the writes that were acknowledged before it began.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Freshness {
    /// The most recently started write to this key that was acknowledged before this operation
    /// began; 0 if none.
    pub newest: Value,
    /// The newest acknowledged versions of the key at the time when the operation began.
    pub newest_acked: Versions,
    /// Whether this successful read missed a newer write that was acknowledged before the read
    /// began. A write is newer if it has a later timestamp, or began after the returned version was
    /// acknowledged.
    pub stale: bool,
    /// The write that a stale read missed; otherwise 0.
    pub missed: Value,
}

impl Op {
    /// Private, so that only the observer's modules can call it.
    fn freshness(&self) -> &Freshness {
        &self.freshness.inner
    }
}

impl Observer {
    pub fn new(settings: &Settings) -> Observer {
        Observer {
            stats: Stats::default(),
            checker: ConsistencyChecker::new(settings),
            events: Rc::default(),
            capped_events: 0,
            latest_action: None,
            failed_repairs: Rc::default(),
            days_over_at: 0,
            droppable: VecDeque::new(),
        }
    }

    /// The index that the next event will have in the log, to be passed to `note_action`.
    pub fn next_event(&self) -> Sealed<usize> {
        Sealed { inner: self.events.len() }
    }

    pub fn note_action(&mut self, action: &Action, first_event: Sealed<usize>) {
        self.latest_action = Some((action.clone(), first_event.inner));
    }

    pub fn note_days_over(&mut self, at: Micros) {
        self.days_over_at = at;
    }

    pub fn note_failed_repair(&mut self, day: u32) {
        Rc::make_mut(&mut self.failed_repairs).push(day);
    }
}

impl Protocol {
    /// Called after each event of an operation. If it was the last event of a random operation, the
    /// operation joins the latest `KEPT_OPS`, and the oldest of those is dropped.
    pub(crate) fn drop_old_operations(&mut self, id: OpId) {
        let Some(op) = self.live_op(id) else { return };
        let is_over = op.completed.is_some() && op.pending_events == 0;
        if !is_over || op.is_manual {
            return;
        }

        self.observer.droppable.push_back(id);
        while self.observer.droppable.len() > KEPT_OPS
            && let Some(oldest) = self.observer.droppable.pop_front()
        {
            // The operations that prove the first violation of linearizability are kept, because
            // the message about the violation links to them.
            let is_evidence = self.observer.checker.non_linearizable_ops.contains(&oldest);
            if !is_evidence && let Some(index) = self.op_index(oldest) {
                self.ops.remove(index);
            }
        }
    }
}

impl World {
    pub fn stats(&self) -> &Stats {
        &self.observer.stats
    }

    pub fn checker(&self) -> &ConsistencyChecker {
        &self.observer.checker
    }

    /// The days on which a scheduled repair failed.
    pub fn failed_repairs(&self) -> &[u32] {
        &self.observer.failed_repairs
    }

    pub(crate) fn days_over_at(&self) -> Micros {
        self.observer.days_over_at
    }

    pub fn freshness<'a>(&self, op: &'a Op) -> &'a Freshness {
        op.freshness()
    }

    pub fn is_stale(&self, op: &Op) -> bool {
        op.freshness().stale
    }

    pub(crate) fn logged_events(&self) -> &Rc<Vec<Event>> {
        &self.observer.events
    }

    /// The user's latest action, and its event.
    pub(crate) fn latest_action(&self) -> Option<(&Action, &Event)> {
        let (action, event_index) = self.observer.latest_action.as_ref()?;
        Some((action, self.observer.events.get(*event_index)?))
    }
}
