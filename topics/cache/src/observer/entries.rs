//! The life of cache entries: when they are stored, read and evicted.

use super::{Observer, Sealed};
use crate::model::EvictionReason;
use crate::protocol::Protocol;
use crate::types::*;
use crate::world::World;
use sim::Micros;
use std::collections::VecDeque;

/// How many recent evictions each cache node keeps for drawing.
pub const KEPT_VICTIMS: usize = 6;

/// What has happened to an entry since it was stored.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Usage {
    /// When the entry became stale. `None` while it is up to date.
    pub stale: Option<Micros>,
    /// When the entry was last read or written.
    pub used: Micros,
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
        self.0.used = at;
        self.0.hits = self.0.hits.saturating_add(1);
    }
}

impl Sealed<Tally> {
    pub fn count_hit(&mut self) {
        self.0.hits += 1;
    }

    pub fn count_miss(&mut self) {
        self.0.misses += 1;
    }
}

impl Observer {
    /// Notes for how long an entry was stale before it was removed or replaced.
    pub fn note_entry_gone(&mut self, at: Micros, entry: &Entry) {
        let stale_for = entry.usage.0.stale.map_or(0, |since| at.saturating_sub(since));
        self.stats.disagreed = self.stats.disagreed.max(stale_for);
    }
}

impl Protocol {
    pub(crate) fn usage_of_new_entry(
        &self,
        at: Micros,
        key: KeyId,
        version: Version,
    ) -> Sealed<Usage> {
        let stale = if version < self.row(key).history.0.newest { Some(at) } else { None };
        Sealed(Usage { stale, used: at, hits: 0 })
    }

    pub(crate) fn observe_stored(&mut self, at: Micros, id: NodeId, key: KeyId, entry: &Entry) {
        self.record_entry_change(at, id, key, EntryState::Stored(entry.version, entry.origin));
        if let Some(since) = entry.usage.0.stale {
            self.record_entry_change(at, id, key, EntryState::Stale(entry.version));
            self.plan_bound(id, key, since);
        }
        self.check_capacity(at, id);
    }

    pub(crate) fn observe_evicted(
        &mut self,
        at: Micros,
        id: NodeId,
        key: KeyId,
        entry: &Entry,
        why: EvictionReason,
    ) {
        let dirty = self
            .node(id)
            .and_then(|node| node.dirty(key))
            .is_some_and(|it| it.version == entry.version);
        let victim =
            Victim { key, at, version: entry.version, dirty, used: entry.usage.0.used, why };
        if let Some(node) = self.node_mut(id) {
            if node.tally.0.victims.len() >= KEPT_VICTIMS {
                node.tally.0.victims.pop_front();
            }
            node.tally.0.victims.push_back(victim);
        }
        self.observer.stats.evictions += 1;
        self.record_entry_change(at, id, key, EntryState::Evicted);
        self.report_evicted(at, id, &victim);
    }

    pub(crate) fn record_entry_change(
        &mut self,
        at: Micros,
        node: NodeId,
        key: KeyId,
        what: EntryState,
    ) {
        let before = self.row(key).history.0.entry_changes;
        let place = self.observer.entry_changes.push(EntryChange { at, key, node, what, before });
        if let Some(row) = self.row_mut(key) {
            row.history.0.entry_changes = place as u32 + 1;
        }
    }
}

impl World {
    /// The changes of a key's cache entry, the latest first.
    pub fn entry_changes_of(&self, key: KeyId) -> impl Iterator<Item = &EntryChange> {
        let mut next = self.row(key).history.0.entry_changes;
        std::iter::from_fn(move || {
            let entry_change = self.observer.entry_changes.get((next as usize).checked_sub(1)?)?;
            next = entry_change.before;
            Some(entry_change)
        })
    }
}
