//! The entries of a cache node: looking them up, storing and removing them.

use crate::model::EvictionReason;
use crate::observer::Count;
use crate::protocol::{Due, Protocol};
use crate::settings::{Loads, ReadStrategy};
use crate::types::*;
use explainer::impossible;
use sim::Micros;

/// The result of looking up a key.
pub(super) enum LookupResult {
    Hit(Version),
    /// The cache node has an entry for the key, but early refresh has chosen this read to load the
    /// value again.
    Early,
    /// The cache node has no entry for the key.
    Nothing,
}

impl Protocol {
    /// Looks up a key for a read. The eviction policy counts the request whether or not it is a
    /// hit.
    pub(super) fn look_up(&mut self, at: Micros, id: NodeId, key: KeyId) -> LookupResult {
        let loading = self.settings().loads != Loads::Each && self.is_loading(at, id, key);
        let beta = self.settings().early_refresh_beta.fraction();
        let Some(node) = self.node_mut(id) else { return LookupResult::Nothing };
        node.cache.hit(key);
        let Some(entry) = node.entries.get_mut(key as usize).and_then(|entry| entry.as_mut())
        else {
            // If a key has no entry, the flush buffer may still have its value.
            return match node.dirty(key).map(|dirty| dirty.version) {
                Some(version) => {
                    node.tally.count_hit();
                    LookupResult::Hit(version)
                }
                None => {
                    node.tally.count_miss();
                    LookupResult::Nothing
                }
            };
        };
        entry.usage.count_hit(at);
        let version = entry.version;
        let expires = entry.expires;
        let took = f64::from(entry.took);
        if let Some(expires) = expires.filter(|_| beta > 0.0 && !loading) {
            // XFetch: the value is loaded again early if now − δ · β · ln(u) ≥ expiry. δ is how
            // long its last load took, β is a setting, and u is a random number from 0 to 1.
            let gap = -libm::log(self.random.early.unit()) * took * beta;
            if at as f64 + gap >= expires as f64 {
                return LookupResult::Early;
            }
        }
        if let Some(node) = self.node_mut(id) {
            node.tally.count_hit();
        }
        LookupResult::Hit(version)
    }

    /// Whether the key is being loaded, either by this node or by a client that holds a lease.
    fn is_loading(&self, at: Micros, id: NodeId, key: KeyId) -> bool {
        self.node(id).is_some_and(|node| {
            node.loads.iter().any(|load| load.key == key && !load.void)
                || node.leases.iter().any(|lease| lease.key == key && lease.until > at)
        })
    }

    /// Refresh-ahead: whether the entry should be loaded again, because little of its time to live
    /// is left.
    pub(super) fn needs_refresh(&self, at: Micros, id: NodeId, key: KeyId) -> bool {
        let settings = self.settings();
        let Some(ttl) =
            settings.time_to_live().filter(|_| settings.read == ReadStrategy::RefreshAhead)
        else {
            return false;
        };
        let Some(node) = self.node(id) else { return false };
        let left = node
            .entry(key)
            .and_then(|entry| entry.expires)
            .map(|expires| expires.saturating_sub(at));
        let threshold = ttl * settings.refresh_threshold.0 / 100;
        left.is_some_and(|left| left < threshold)
            && !node.loads.iter().any(|load| load.key == key && !load.void)
    }

    /// Stores a value, and evicts entries to make room for it. Returns `false` if the eviction
    /// policy did not admit the value.
    pub(super) fn store(
        &mut self,
        at: Micros,
        id: NodeId,
        key: KeyId,
        version: Version,
        origin: Origin,
        took: Micros,
    ) -> bool {
        if self.absent(key) && !self.settings().negative_caching {
            return false;
        }
        let size = self.size(key);
        let Some(node) = self.node_mut(id) else { return false };
        let mut out: Vec<(KeyId, EvictionReason)> = Vec::new();
        let mut admitted = true;
        if node.entry(key).is_none() {
            admitted = node.cache.insert(key, size, &mut out);
        } else if origin == Origin::Write {
            // For the eviction policy, writing a key counts as using it.
            node.cache.hit(key);
        }
        for (victim, why) in out {
            if victim == key {
                self.observer.count(Count::Bypass);
                self.report_bypassed(at, id, key, why);
            } else {
                self.evict(at, id, victim, why);
            }
        }
        if !admitted {
            return false;
        }
        let expires = self.settings().time_to_live().map(|ttl| at + self.random_time_to_live(ttl));
        let took = took.min(Micros::from(u32::MAX)) as u32;
        let usage = self.usage_of_new_entry(at, key, version);
        let entry = Entry { version, since: at, origin, expires, took, size, usage };
        self.put_entry(at, id, key, entry);
        true
    }

    /// The time to live of one entry: the setting, changed at random by the jitter.
    fn random_time_to_live(&mut self, ttl: Micros) -> Micros {
        let jitter = self.settings().ttl_jitter.fraction();
        if jitter == 0.0 {
            return ttl;
        }
        let factor = 1.0 + jitter * (2.0 * self.random.lives.unit() - 1.0);
        ((ttl as f64 * factor) as Micros).max(1)
    }

    /// Stores an entry in place of an older one, if there is one. The eviction policy has already
    /// made room for it.
    pub(super) fn put_entry(&mut self, at: Micros, id: NodeId, key: KeyId, entry: Entry) {
        let Some(node) = self.node_mut(id) else { return };
        let Some(slot) = node.entries.get_mut(key as usize) else {
            return impossible!("a node has a slot for each key");
        };
        let before = slot.replace(entry);
        node.used += u64::from(entry.size);
        match before {
            Some(before) => node.used = node.used.saturating_sub(u64::from(before.size)),
            None => node.held += 1,
        }
        if let Some(before) = &before {
            self.observer.note_entry_gone(at, before);
        }
        if let Some(expires) = entry.expires {
            self.queue.schedule(expires, Due::Expire(id, key, entry.since));
        }
        self.observe_stored(at, id, key, &entry);
    }

    /// Removes an entry that the eviction policy has already removed from its lists.
    pub(super) fn evict(&mut self, at: Micros, id: NodeId, key: KeyId, why: EvictionReason) {
        let Some(entry) = self.take_entry(at, id, key) else {
            return impossible!("the eviction policy lists only keys that have an entry");
        };
        self.observe_evicted(at, id, key, &entry, why);
    }

    /// Removes an entry from a node, but not from the lists of the eviction policy.
    fn take_entry(&mut self, at: Micros, id: NodeId, key: KeyId) -> Option<Entry> {
        let node = self.node_mut(id)?;
        node.entry(key)?;
        let entry = node.entries.get_mut(key as usize)?.take()?;
        debug_assert!(node.held > 0 && node.used >= u64::from(entry.size), "each entry is counted");
        node.held = node.held.saturating_sub(1);
        node.used = node.used.saturating_sub(u64::from(entry.size));
        self.observer.note_entry_gone(at, &entry);
        Some(entry)
    }

    /// Removes an entry for any reason other than eviction. Returns `false` if there was no entry.
    pub(super) fn drop_entry(
        &mut self,
        at: Micros,
        id: NodeId,
        key: KeyId,
        what: EntryState,
    ) -> bool {
        if self.take_entry(at, id, key).is_none() {
            return false;
        }
        if let Some(node) = self.node_mut(id) {
            node.cache.remove(key);
        }
        self.record_entry_change(at, id, key, what);
        true
    }

    /// Lets an entry expire, but only if it still has the value that was stored at `since`.
    pub(super) fn expire_due(&mut self, at: Micros, id: NodeId, key: KeyId, since: Micros) {
        let entry = self.node(id).and_then(|node| node.entry(key));
        if entry.is_some_and(|entry| entry.since == since && entry.expires == Some(at)) {
            self.expire(at, id, key);
        }
    }

    pub(super) fn expire(&mut self, at: Micros, id: NodeId, key: KeyId) {
        if self.drop_entry(at, id, key, EntryState::Expired) {
            self.observer.count(Count::Expiry);
            self.report_expired(at, key);
        }
    }

    /// If leases are enabled, revokes the leases on a key that was just written, so that in-flight
    /// loads cannot store an old value.
    pub(super) fn void_loads(&mut self, id: NodeId, key: KeyId) {
        if self.settings().loads != Loads::Lease {
            return;
        }
        let mut voided = 0;
        let mut holders = Vec::new();
        if let Some(node) = self.node_mut(id) {
            for load in node.loads.iter_mut().filter(|load| load.key == key && !load.void) {
                load.void = true;
                voided += 1;
            }
            node.leases.retain(|lease| {
                if lease.key == key {
                    holders.push(lease.request);
                }
                lease.key != key
            });
        }
        for holder in holders {
            if let Some(request) = self.request_mut(holder).filter(|request| !request.void) {
                request.void = true;
                voided += u16::from(request.asked.is_some() && request.ended.is_none());
            }
        }
        self.uncount_loads(key, voided);
    }

    /// Removes all entries of a node, and returns their number. Dirty values stay in the flush
    /// buffer.
    pub(super) fn empty(&mut self, at: Micros, id: NodeId, what: EntryState) -> u32 {
        let held: Vec<KeyId> = match self.node(id) {
            Some(node) if node.held > 0 => (0..)
                .zip(node.entries.iter())
                .filter(|(_, entry)| entry.is_some())
                .map(|(key, _)| key)
                .collect(),
            _ => Vec::new(),
        };
        held.iter().filter(|key| self.drop_entry(at, id, **key, what)).count() as u32
    }

    /// Changes the capacity of all nodes, in entries or in bytes.
    pub(super) fn resize(&mut self, at: Micros, room: u64) {
        self.room = room;
        for id in 0..self.nodes.len() as NodeId {
            let mut out = Vec::new();
            if let Some(node) = self.node_mut(id) {
                node.cache.resize(room, &mut out);
            }
            for (key, why) in out {
                self.evict(at, id, key, why);
            }
        }
    }
}
