//! Which version of each key is the newest, and which entries and reads have an older one. No
//! client or cache knows this.
//!
//! An *entry* is stale as soon as a newer version exists. A *read* is stale only if it misses a
//! write that was acknowledged before the read began.

use super::{Observer, Sealed};
use crate::protocol::{Due, Protocol};
use crate::settings::WriteStrategy;
use crate::types::*;
use explainer::impossible;
use sim::Micros;

/// How a request compares with the writes that were acknowledged before it began.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Freshness {
    /// The newest version of the key that had been acknowledged when the request began.
    pub newest: Version,
    /// When `newest` was acknowledged.
    pub newest_at: Micros,
    /// This client's latest acknowledged write of the key when the request began. Used to check
    /// read-your-writes.
    pub own_write: Option<Version>,
    /// Whether the request is a read that returned an older version than `newest`.
    pub is_stale: bool,
    /// If the request is a read that has hit a stale entry: why that entry was stale.
    pub stale_hit: Option<StaleCause>,
}

/// Why an entry is stale. It is noted at the moment at which the entry turns stale.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum StaleCause {
    /// The entry was in the cache when its key was written.
    Written,
    /// Under delete-first, a read stored the entry between a write's delete and its commit.
    StoredAfterDelete,
    /// The value was stale already when it was stored.
    StoredStale(StaleSource),
}

/// What has brought a stale value to the cache.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum StaleSource {
    Write,
    Load,
    Replica,
}

impl StaleSource {
    pub fn words(self) -> &'static str {
        match self {
            StaleSource::Write => "an earlier write",
            StaleSource::Load => "an earlier load",
            StaleSource::Replica => "a load from the replica",
        }
    }
}

/// What has happened to a key, in the database and in all caches.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct KeyHistory {
    /// The newest version of the key: committed by the database, or accepted by a write-back cache.
    pub newest: Version,
    /// The newest version of the key that was acknowledged to a client. This version may have been
    /// lost since.
    pub acked: Version,
    pub acked_at: Micros,
    /// How many loads of the key into a cache are under way.
    pub loads: u32,
    /// The 1-based index of the key's latest change in `World::entry_changes`, or 0 if there is
    /// none.
    pub latest_entry_change: u32,
}

impl Request {
    /// Call this when the request has its version.
    pub(crate) fn judge_freshness(&mut self) {
        let freshness = &mut self.freshness.inner;
        freshness.is_stale = self.kind == OpKind::Read && self.version < freshness.newest;
    }
}

impl Client {
    /// The newest version of a key that this client has written, and got an acknowledgement for.
    fn acknowledged_write(&self, key: KeyId) -> Option<Version> {
        let writes = &self.acknowledged_writes.inner;
        let index = writes.binary_search_by_key(&key, |(key, _)| *key).ok()?;
        writes.get(index).map(|(_, version)| *version)
    }

    fn note_acknowledged_write(&mut self, key: KeyId, version: Version) {
        let writes = &mut self.acknowledged_writes.inner;
        match writes.binary_search_by_key(&key, |(key, _)| *key) {
            Ok(index) => {
                if let Some((_, newest)) = writes.get_mut(index) {
                    *newest = version.max(*newest);
                }
            }
            Err(index) => writes.insert(index, (key, version)),
        }
    }
}

impl Observer {
    /// Notes that a write replaces the latest version of a key.
    pub fn note_replaced(&mut self, at: Micros, key: KeyId) {
        self.replaced_at.entry(key as usize).push(at);
    }
}

impl Protocol {
    pub(super) fn key_history(&self, key: KeyId) -> KeyHistory {
        self.row(key).history.inner
    }

    pub(super) fn key_history_mut(&mut self, key: KeyId) -> Option<&mut KeyHistory> {
        Some(&mut self.row_mut(key)?.history.inner)
    }

    /// What a request that begins now must not miss.
    pub(crate) fn freshness_at_start(&self, client: ClientId, key: KeyId) -> Sealed<Freshness> {
        let history = self.key_history(key);
        let freshness = Freshness {
            newest: history.acked,
            newest_at: history.acked_at,
            own_write: self.client(client).and_then(|client| client.acknowledged_write(key)),
            is_stale: false,
            stale_hit: None,
        };
        Sealed { inner: freshness }
    }

    /// Notes in a read why the entry that it has hit is stale, if it is. The entry may be gone by
    /// the time that the read ends.
    pub(crate) fn observe_hit(&mut self, read: RequestId, id: NodeId, key: KeyId) {
        if let Some(cause) = self.entry_in(id, key).and_then(|entry| entry.usage.inner.stale_cause)
            && let Some(read) = self.request_mut(read)
        {
            read.freshness.inner.stale_hit = Some(cause);
        }
    }

    /// Counts, checks and logs a request that has succeeded.
    pub(crate) fn observe_finished(&mut self, at: Micros, request: &Request) {
        self.observer.count_request(at, request);
        match request.kind {
            OpKind::Read => {
                if request.freshness.inner.is_stale {
                    let age = self.time_out_of_date(at, request.key, request.version);
                    self.observer.count_stale_read(at, request, age);
                }
                self.check_read(at, request);
            }
            OpKind::Write => self.note_acknowledged(at, request),
        }
        self.report_finished(at, request);
    }

    /// A write counts as acknowledged even if it has been lost in the meantime.
    fn note_acknowledged(&mut self, at: Micros, write: &Request) {
        if let Some(history) = self.key_history_mut(write.key)
            && write.version > history.acked
        {
            history.acked = write.version;
            history.acked_at = at;
        }
        if let Some(client) = self.client_mut(write.client) {
            client.note_acknowledged_write(write.key, write.version);
        }
    }

    /// Notes a version that the database has committed, or a write-back cache has accepted.
    pub(crate) fn note_newest(&mut self, key: KeyId, version: Version) {
        if let Some(history) = self.key_history_mut(key) {
            history.newest = history.newest.max(version);
        }
    }

    /// Recomputes the newest version of a key after writes were lost. Acknowledged versions stay
    /// acknowledged, so a read of the older value counts as stale.
    pub(crate) fn recompute_newest(&mut self, key: KeyId) {
        // A version survives in the database, or in a flush that is still on its way there.
        let in_flight = self.orphans.iter().filter(|orphan| orphan.key == key);
        let newest_survivor =
            in_flight.map(|orphan| orphan.version).fold(self.row(key).version, Version::max);
        if let Some(history) = self.key_history_mut(key) {
            history.newest = history.newest.min(newest_survivor);
        }
    }

    /// For how long this version of a key has been out of date. 0 if it is the latest.
    pub(super) fn time_out_of_date(&self, at: Micros, key: KeyId, version: Version) -> Micros {
        let times = self.observer.replaced_at.get(key as usize);
        let replaced_at = times.and_then(|times| times.get(version as usize));
        replaced_at.map_or(0, |replaced_at| at.saturating_sub(*replaced_at))
    }

    /// Schedules a check that a stale entry is gone, for just after the staleness bound.
    pub(super) fn schedule_staleness_check(
        &mut self,
        node: NodeId,
        key: KeyId,
        stale_since: Micros,
    ) {
        let too_late = stale_since + self.settings().staleness_bound.micros() + 1;
        self.queue.schedule(too_late, Due::StalenessBound { node, key, stale_since });
    }

    /// Marks the entries of a key as stale, because a newer version has been written.
    pub(crate) fn mark_entries_stale(&mut self, at: Micros, key: KeyId) {
        let newest = self.key_history(key).newest;
        let turns_stale =
            |entry: &Entry| entry.version < newest && entry.usage.inner.stale_since.is_none();
        for id in self.holders(key) {
            // Most writes make no entry stale. Checking first avoids cloning the copy-on-write
            // entries, which are shared with snapshots.
            if self.entry_in(id, key).is_some_and(turns_stale) {
                self.mark_entry_stale(at, id, key);
            }
        }
    }

    fn mark_entry_stale(&mut self, at: Micros, id: NodeId, key: KeyId) {
        // If this write's delete has reached the only copy, the entry was stored since.
        let has_deleted_first = self.settings().write == WriteStrategy::DeleteFirst
            && !self.settings().is_local()
            && self.observer.stats.lost_deletes == 0;
        let cause =
            if has_deleted_first { StaleCause::StoredAfterDelete } else { StaleCause::Written };

        let Some(entry) = self.node_mut(id).and_then(|node| node.entry_mut(key)) else {
            return impossible!("the caller has found the entry");
        };
        entry.usage.inner.stale_since = Some(at);
        entry.usage.inner.stale_cause = Some(cause);
        let version = entry.version;
        self.record_entry_change(at, id, key, EntryState::Stale(version));
        self.schedule_staleness_check(id, key, at);
    }
}
