//! Observes the life of cache entries: when they are stored, read and evicted.

use super::{Observer, Sealed, StaleCause, StaleSource};
use crate::model::EvictionReason;
use crate::protocol::Protocol;
use crate::types::*;
use crate::world::World;
use sim::Micros;
use std::collections::VecDeque;

/// How many recent evictions each cache node keeps for drawing.
const KEPT_VICTIMS: usize = 6;

/// What has happened to an entry since it was stored.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Usage {
    /// `None` while the entry is up to date.
    pub stale_since: Option<Micros>,
    pub stale_cause: Option<StaleCause>,
    /// When the entry was last read or written.
    pub last_used: Micros,
    /// The number of hits since the entry's value was stored.
    pub hits: u32,
}

/// What a cache node has answered and evicted.
#[derive(Clone, Debug, Default, Hash)]
pub struct Tally {
    /// The latest evictions of the cache node, the newest last.
    pub victims: VecDeque<Victim>,
    /// How many reads found their key in this cache node.
    pub hits: u64,
    /// How many reads did not find their key in this cache node.
    pub misses: u64,
}

impl Sealed<Usage> {
    pub fn count_hit(&mut self, at: Micros) {
        self.inner.last_used = at;
        self.inner.hits = self.inner.hits.saturating_add(1);
    }
}

impl Sealed<Tally> {
    pub fn count_hit(&mut self) {
        self.inner.hits += 1;
    }

    pub fn count_miss(&mut self) {
        self.inner.misses += 1;
    }
}

impl Observer {
    /// Notes for how long an entry was stale before it was removed or replaced.
    pub fn note_entry_gone(&mut self, at: Micros, entry: &Entry) {
        if let Some(since) = entry.usage.inner.stale_since {
            let longest = &mut self.stats.longest_stale_entry;
            *longest = at.saturating_sub(since).max(*longest);
        }
    }
}

impl Protocol {
    /// An entry is stale from the start if its key has a newer version already.
    pub(crate) fn usage_of_new_entry(
        &self,
        at: Micros,
        key: KeyId,
        version: Version,
        origin: Origin,
    ) -> Sealed<Usage> {
        let mut usage = Usage { last_used: at, ..Usage::default() };
        if version < self.key_history(key).newest {
            let source = if origin == Origin::Write {
                StaleSource::Write
            } else if self.settings().replica_lag.is_zero() {
                StaleSource::Load
            } else {
                StaleSource::Replica
            };
            usage.stale_since = Some(at);
            usage.stale_cause = Some(StaleCause::StoredStale(source));
        }
        Sealed { inner: usage }
    }

    pub(crate) fn observe_stored(&mut self, at: Micros, id: NodeId, key: KeyId, entry: &Entry) {
        self.record_entry_change(at, id, key, EntryState::Stored(entry.version, entry.origin));
        if let Some(since) = entry.usage.inner.stale_since {
            self.record_entry_change(at, id, key, EntryState::Stale(entry.version));
            self.schedule_staleness_check(id, key, since);
        }
        self.check_capacity(at, id);
    }

    pub(crate) fn observe_evicted(
        &mut self,
        at: Micros,
        id: NodeId,
        key: KeyId,
        entry: &Entry,
        reason: EvictionReason,
    ) {
        let Some(node) = self.node_mut(id) else { return };
        let victim = Victim {
            key,
            at,
            version: entry.version,
            dirty: node.dirty(key).is_some_and(|dirty| dirty.version == entry.version),
            last_used: entry.usage.inner.last_used,
            reason,
        };
        let victims = &mut node.tally.inner.victims;
        if victims.len() >= KEPT_VICTIMS {
            victims.pop_front();
        }
        victims.push_back(victim);

        self.observer.stats.evictions += 1;
        self.record_entry_change(at, id, key, EntryState::Evicted);
        self.report_evicted(at, id, &victim);
    }

    /// Appends a change to the list of all changes, linked to the previous one of its key.
    pub(crate) fn record_entry_change(
        &mut self,
        at: Micros,
        node: NodeId,
        key: KeyId,
        state: EntryState,
    ) {
        let previous = self.key_history(key).latest_entry_change;
        let index =
            self.observer.entry_changes.push(EntryChange { at, key, node, state, previous });
        if let Some(history) = self.key_history_mut(key) {
            history.latest_entry_change = index as u32 + 1;
        }
    }
}

impl World {
    /// The changes of a key's cache entry, the latest first.
    pub fn entry_changes_of(&self, key: KeyId) -> impl Iterator<Item = &EntryChange> {
        // Positions count from 1, and 0 ends the chain.
        let change_at =
            |position: u32| self.entry_changes().get((position as usize).checked_sub(1)?);
        let latest = change_at(self.history(key).latest_entry_change);
        std::iter::successors(latest, move |change| change_at(change.previous))
    }
}
