//! The entries of a cache node: looking them up, storing and removing them.
//!
//! A node keeps its values in `Node::entries`, and their keys in its eviction policy
//! (`Node::cache`). The functions here keep the two in step.

use super::{Due, Protocol};
use crate::model::{Cache, EvictionReason};
use crate::observer::Count;
use crate::settings::{Loads, ReadStrategy};
use crate::types::*;
use explainer::impossible;
use sim::Micros;
use std::rc::Rc;

pub(super) enum Lookup {
    Hit(Version),
    /// The cache node has an entry for the key, but early refresh has chosen this read to load the
    /// value again.
    EarlyRefresh,
    Miss,
}

/// A value for a cache node to store.
#[derive(Clone, Copy)]
pub(super) struct NewValue {
    pub key: KeyId,
    pub version: Version,
    pub origin: Origin,
    /// How long it took, or would take, to load the value from the database.
    pub load_time: Micros,
}

impl Protocol {
    /// Looks up a key for a read. The eviction policy counts the request whether or not it is a
    /// hit.
    pub(super) fn look_up(&mut self, at: Micros, id: NodeId, key: KeyId) -> Lookup {
        self.with_policy(at, id, key, |policy| policy.hit(key));

        let Some(node) = self.node_mut(id) else { return Lookup::Miss };
        let Some(entry) = node.entry_mut(key) else {
            // Under write-back, the flush buffer may still have the value of an evicted key.
            if let Some(&Dirty { version, .. }) = node.dirty(key) {
                node.tally.count_hit();
                return Lookup::Hit(version);
            }
            node.tally.count_miss();
            return Lookup::Miss;
        };
        entry.usage.count_hit(at);
        let entry = *entry;

        if self.chooses_early_refresh(at, id, key, &entry) {
            return Lookup::EarlyRefresh;
        }
        if let Some(node) = self.node_mut(id) {
            node.tally.count_hit();
        }
        Lookup::Hit(entry.version)
    }

    /// XFetch (Vattani et al. 2015): a read loads the value again if now − δ · β · ln(u) ≥ expiry.
    /// δ is how long the last load took, β is a setting, and u is a random number from 0 to 1.
    fn chooses_early_refresh(&mut self, at: Micros, id: NodeId, key: KeyId, entry: &Entry) -> bool {
        let Some(expires) = entry.expires else { return false };
        let beta = self.settings().early_refresh_beta;
        if beta.is_zero() {
            return false;
        }
        let allows_one_load = self.settings().loads != Loads::Each;
        if allows_one_load && self.is_being_loaded(at, id, key) {
            return false;
        }

        let u = self.random.early_refresh.unit();
        let head_start = -libm::log(u) * entry.load_time as f64 * beta.fraction();
        at as f64 + head_start >= expires as f64
    }

    /// Whether the key is being loaded, either by this node or by a client that holds a lease.
    fn is_being_loaded(&self, at: Micros, id: NodeId, key: KeyId) -> bool {
        let Some(node) = self.node(id) else { return false };
        node.is_loading(key) || node.leases.iter().any(|lease| lease.key == key && lease.until > at)
    }

    /// Refresh-ahead: whether the entry should be loaded again, because little of its time to live
    /// is left.
    pub(super) fn needs_refresh(&self, at: Micros, id: NodeId, key: KeyId) -> bool {
        let settings = self.settings();
        if settings.read != ReadStrategy::RefreshAhead {
            return false;
        }
        let Some(ttl) = settings.time_to_live() else { return false };
        let Some(node) = self.node(id) else { return false };
        let Some(expires) = node.entry(key).and_then(|entry| entry.expires) else { return false };

        let threshold = ttl * settings.refresh_threshold.0 / 100;
        expires.saturating_sub(at) < threshold && !node.is_loading(key)
    }

    /// That a key does not exist is cached only with negative caching.
    pub(super) fn is_cacheable(&self, key: KeyId) -> bool {
        !self.is_absent(key) || self.settings().negative_caching
    }

    /// Stores a value, and evicts entries to make room for it. Returns `false` if the value is not
    /// cacheable, or the eviction policy did not admit it.
    pub(super) fn store(&mut self, at: Micros, id: NodeId, value: NewValue) -> bool {
        let NewValue { key, version, origin, load_time } = value;
        if !self.is_cacheable(key) {
            return false;
        }
        let size = self.size(key);

        let mut evicted = Vec::new();
        let mut is_admitted = true;
        if self.entry_in(id, key).is_none() {
            let insert = |policy: &mut Cache| policy.insert(key, size, &mut evicted);
            is_admitted = self.with_policy(at, id, key, insert) == Some(true);
        } else if origin == Origin::Write {
            // For the eviction policy, writing a key counts as using it.
            self.with_policy(at, id, key, |policy| policy.hit(key));
        }
        for (victim, reason) in evicted {
            if victim == key {
                self.observer.count(Count::Bypass);
                self.report_not_admitted(at, id, key, reason);
            } else {
                self.evict(at, id, victim, reason);
            }
        }
        if !is_admitted {
            return false;
        }

        let entry = Entry {
            version,
            stored_at: at,
            origin,
            expires: self.draw_time_to_live().map(|ttl| at + ttl),
            load_time,
            size,
            usage: self.usage_of_new_entry(at, key, version, origin),
        };
        self.put_entry(at, id, key, entry);
        true
    }

    /// The time to live of one entry: the setting, changed at random by the jitter.
    fn draw_time_to_live(&mut self) -> Option<Micros> {
        let ttl = self.settings().time_to_live()?;
        let jitter = self.settings().ttl_jitter.fraction();
        if jitter == 0.0 {
            return Some(ttl);
        }
        let from_minus_one_to_one = 2.0 * self.random.times_to_live.unit() - 1.0;
        let factor = 1.0 + jitter * from_minus_one_to_one;
        Some(((ttl as f64 * factor) as Micros).max(1))
    }

    /// Stores an entry in place of an older one, if there is one. The eviction policy has already
    /// made room for it.
    pub(super) fn put_entry(&mut self, at: Micros, id: NodeId, key: KeyId, entry: Entry) {
        let Some(node) = self.node_mut(id) else { return };
        let Some(slot) = node.entries.get_mut(key as usize) else {
            return impossible!("a node has a slot for each key");
        };
        let replaced = slot.replace(Rc::new(entry));
        node.used += u64::from(entry.size);
        match replaced {
            Some(replaced) => {
                node.used = node.used.saturating_sub(u64::from(replaced.size));
                self.observer.note_entry_gone(at, &replaced);
            }
            None => node.entry_count += 1,
        }

        if let Some(expires) = entry.expires {
            self.queue.schedule(expires, Due::Expire { node: id, key, stored_at: entry.stored_at });
        }
        self.observe_stored(at, id, key, &entry);
    }

    /// Removes an entry that the eviction policy has already removed from its lists.
    fn evict(&mut self, at: Micros, id: NodeId, key: KeyId, reason: EvictionReason) {
        let Some(entry) = self.take_entry(at, id, key) else {
            return impossible!("the eviction policy lists only keys that have an entry");
        };
        self.observe_evicted(at, id, key, &entry, reason);
    }

    /// Removes an entry from a node, but not from the lists of the eviction policy.
    fn take_entry(&mut self, at: Micros, id: NodeId, key: KeyId) -> Option<Entry> {
        let node = self.node_mut(id)?;
        // Looking first avoids copying the copy-on-write entries if there is nothing to remove.
        let entry = *node.entry(key)?;
        *node.entries.get_mut(key as usize)? = None;

        let size = u64::from(entry.size);
        debug_assert!(node.entry_count > 0 && node.used >= size, "each entry is counted");
        node.entry_count = node.entry_count.saturating_sub(1);
        node.used = node.used.saturating_sub(size);
        self.observer.note_entry_gone(at, &entry);
        Some(entry)
    }

    /// Removes an entry for any cause other than eviction. Returns `false` if there was no entry.
    pub(crate) fn remove_entry(
        &mut self,
        at: Micros,
        id: NodeId,
        key: KeyId,
        cause: EntryState,
    ) -> bool {
        if self.take_entry(at, id, key).is_none() {
            return false;
        }
        if let Some(node) = self.node_mut(id) {
            node.cache.remove(key);
        }
        self.record_entry_change(at, id, key, cause);
        true
    }

    /// Lets an entry expire, but only if it still has the value that was stored at `stored_at`.
    pub(super) fn expire_if_unchanged(
        &mut self,
        at: Micros,
        id: NodeId,
        key: KeyId,
        stored_at: Micros,
    ) {
        let Some(entry) = self.entry_in(id, key) else { return };
        if entry.stored_at == stored_at && entry.expires == Some(at) {
            self.remove_entry(at, id, key, EntryState::Expired);
            self.observer.count(Count::Expiry);
            self.report_expired(at, id, key);
        }
    }

    /// Removes all entries of a node, and returns their number. Dirty values stay in the flush
    /// buffer.
    pub(crate) fn remove_all_entries(&mut self, at: Micros, id: NodeId, cause: EntryState) -> u32 {
        let Some(node) = self.node(id).filter(|node| node.entry_count > 0) else { return 0 };
        let cached_keys: Vec<KeyId> = (0..)
            .zip(node.entries.iter())
            .filter(|(_, entry)| entry.is_some())
            .map(|(key, _)| key)
            .collect();

        for &key in &cached_keys {
            self.remove_entry(at, id, key, cause);
        }
        cached_keys.len() as u32
    }

    /// Changes the capacity of all nodes, in entries or in bytes.
    pub(crate) fn resize(&mut self, at: Micros, capacity: u64) {
        self.capacity = capacity;
        for id in 0..self.nodes.len() as NodeId {
            let mut evicted = Vec::new();
            if let Some(node) = self.node_mut(id) {
                node.cache.resize(capacity, &mut evicted);
            }
            for (key, reason) in evicted {
                self.evict(at, id, key, reason);
            }
        }
    }
}
