//! Which version of each key is the newest, and which entries and reads have an older one. No
//! client or cache knows this.

use super::{Observer, Sealed};
use crate::protocol::{Due, Protocol};
use crate::types::*;
use sim::Micros;

/// How a request compares with the writes that were acknowledged before it began.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Freshness {
    /// The newest version of the key that had been acknowledged when the request began.
    pub newest: Version,
    /// When the newest acknowledged version of the key (`newest`) was acknowledged.
    pub newest_at: Micros,
    /// This client's latest acknowledged write of the key when the request began. Used to check
    /// read-your-writes.
    pub mine: Option<Version>,
    /// Whether a read returned a stale value: an older version than the newest one that had been
    /// acknowledged when the read began.
    pub stale: bool,
}

/// What has happened to a key, in the database and in all caches.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct KeyHistory {
    /// The newest version of the key: committed by the database, or accepted by a write-back cache.
    pub newest: Version,
    /// The newest version of the key that was acknowledged to a client. This version may have been
    /// lost since.
    pub acked: Version,
    /// When the version `acked` was acknowledged to its client.
    pub acked_at: Micros,
    /// How many loads of the key into a cache are under way.
    pub loads: u16,
    /// The 1-based index of the key's latest change in `World::entry_changes`, or 0 if there is
    /// none.
    pub entry_changes: u32,
}

impl Request {
    /// Call this when the request has its version.
    pub(crate) fn judge_freshness(&mut self) {
        self.freshness.0.stale =
            self.kind == OpKind::Read && self.version < self.freshness.0.newest;
    }
}

impl Observer {
    /// Notes that a write replaces the latest version of a key.
    pub fn note_replaced(&mut self, at: Micros, key: KeyId) {
        self.replaced.entry(key as usize).push(at);
    }
}

impl Protocol {
    /// What a request that begins now must not miss.
    pub(crate) fn freshness_at_start(&self, client: ClientId, key: KeyId) -> Sealed<Freshness> {
        let history = self.row(key).history.0;
        let wrote = self.clients.get(usize::from(client)).map_or(&[][..], |client| &client.wrote.0);
        let place = wrote.binary_search_by_key(&key, |wrote| wrote.0).ok();
        let mine = place.and_then(|place| wrote.get(place)).map(|wrote| wrote.1);
        Sealed(Freshness { newest: history.acked, newest_at: history.acked_at, mine, stale: false })
    }

    /// Counts, checks and logs a request that has succeeded.
    pub(crate) fn observe_finished(&mut self, at: Micros, request: &Request) {
        self.count_request(at, request);
        match request.kind {
            OpKind::Read => self.check_read(at, request),
            OpKind::Write => self.acknowledge(at, request),
        }
        self.report_finished(at, request);
    }

    /// Records that a write was acknowledged to its client.
    fn acknowledge(&mut self, at: Micros, request: &Request) {
        let key = request.key;
        let version = request.version;
        // The write counts as acknowledged even if it has been lost in the meantime.
        if let Some(row) = self.row_mut(key).filter(|row| version > row.history.0.acked) {
            row.history.0.acked = version;
            row.history.0.acked_at = at;
        }
        let Some(it) = self.client_mut(request.client) else { return };
        match it.wrote.0.binary_search_by_key(&key, |wrote| wrote.0) {
            Ok(place) => {
                if let Some(wrote) = it.wrote.0.get_mut(place) {
                    wrote.1 = wrote.1.max(version);
                }
            }
            Err(place) => it.wrote.0.insert(place, (key, version)),
        }
    }

    /// Notes a version that the database has committed, or a write-back cache has accepted.
    pub(crate) fn note_newest(&mut self, key: KeyId, version: Version) {
        if let Some(row) = self.row_mut(key) {
            row.history.0.newest = row.history.0.newest.max(version);
        }
    }

    /// Recomputes the newest version of a key after writes were lost. Acknowledged versions stay
    /// acknowledged, so a read of the older value counts as stale.
    pub(crate) fn recompute_newest(&mut self, key: KeyId) {
        let kept = self
            .orphans
            .iter()
            .filter(|orphan| orphan.key == key)
            .map(|orphan| orphan.version)
            .max();
        let Some(row) = self.row_mut(key) else { return };
        let left = row.version.max(kept.unwrap_or(0));
        row.history.0.newest = row.history.0.newest.min(left);
    }

    /// For how long this version of a key has been out of date. 0 if it is the latest.
    pub(super) fn age_of(&self, at: Micros, key: KeyId, version: Version) -> Micros {
        let replaced =
            self.observer.replaced.get(key as usize).and_then(|times| times.get(version as usize));
        replaced.map_or(0, |since| at.saturating_sub(*since))
    }

    /// Schedules a check that the stale entry is gone by the time the staleness bound has elapsed.
    pub(super) fn plan_bound(&mut self, id: NodeId, key: KeyId, since: Micros) {
        self.queue.schedule(
            since + self.settings().staleness_bound.micros() + 1,
            Due::Bound(id, key, since),
        );
    }

    /// Marks the entries of a key as stale, because a newer version has been written.
    pub(crate) fn turn_stale(&mut self, at: Micros, key: KeyId) {
        self.holders(key).for_each(|id| self.turn_copy_stale(at, id, key));
    }

    fn turn_copy_stale(&mut self, at: Micros, id: NodeId, key: KeyId) {
        let newest = self.row(key).history.0.newest;
        let Some(node) = self.node_mut(id) else { return };
        // Most writes make no entry stale. Checking first avoids cloning the copy-on-write entries,
        // which are shared with snapshots.
        if !node
            .entry(key)
            .is_some_and(|entry| entry.version < newest && entry.usage.0.stale.is_none())
        {
            return;
        }
        let Some(entry) = node.entries.get_mut(key as usize).and_then(|entry| entry.as_mut())
        else {
            return explainer::impossible!("the entry was there just now");
        };
        entry.usage.0.stale = Some(at);
        let version = entry.version;
        self.record_entry_change(at, id, key, EntryState::Stale(version));
        self.plan_bound(id, key, at);
    }
}
