//! Write-back: a cache node acknowledges a write at once, and tells the database later.
//!
//! Until the database has it, the value is *dirty*. Further writes of its key are coalesced into
//! it. After a delay, the node *flushes* all dirty values in batches. If it crashes before that,
//! their writes are lost. Values that were in flight during a crash are *orphans*: they survive if
//! the database accepts that flush, since nobody can send them again.

use super::entries::NewValue;
use super::{Due, Protocol};
use crate::observer::Count;
use crate::types::*;
use explainer::impossible;
use sim::Micros;

/// A busy database gets at most this many flushes in the time of one operation. More retries would
/// be refused, too, and take too long to compute.
const MAX_FLUSHES_PER_OPERATION: Micros = 500;

/// What the cache node does.
impl Protocol {
    /// The number of dirty values in all caches.
    pub fn dirty_count(&self) -> u32 {
        self.nodes.iter().map(|node| node.dirty.len() as u32).sum()
    }

    /// Stores a client's write as a dirty value, and acknowledges it.
    pub(super) fn accept_write_back(&mut self, at: Micros, id: NodeId, put: &Message) {
        let Some(request) = put.request else {
            return impossible!("a write belongs to a request");
        };
        let key = put.key;
        let Some(version) = self.issue_version(at, key) else {
            return impossible!("a written key has a row");
        };
        self.note_newest(key, version);
        self.observer.count(Count::WriteBackWrite);
        if let Some(request) = self.request_mut(request) {
            request.version = version;
        }

        let Some(node) = self.node_mut(id) else { return };
        match node.dirty_mut(key) {
            Some(dirty) => {
                dirty.version = version;
                dirty.writes += 1;
            }
            None => node.dirty.push(Dirty { key, version, since: at, writes: 1, in_flight: None }),
        }

        self.revoke_leases(id, key);
        let load_time = self.settings().load_time();
        self.store(at, id, NewValue { key, version, origin: Origin::Write, load_time });
        self.mark_entries_stale(at, key);

        self.report_accepted(at, id, request);
        self.send(at, Message { version, ..put.reply(MessageKind::Accepted) });
        self.schedule_flush(at, id);
    }

    /// Schedules the next flush, if there are values to send and no flush is scheduled yet.
    fn schedule_flush(&mut self, at: Micros, id: NodeId) {
        let mut delay = self.settings().write_back_delay.micros();
        if !self.db.waiting.is_empty() {
            delay = delay.max(self.settings().operation_time.micros() / MAX_FLUSHES_PER_OPERATION);
        }

        let Some(node) = self.node_mut(id) else { return };
        if !node.up || node.is_flush_scheduled {
            return;
        }
        if node.dirty.iter().any(|dirty| dirty.in_flight.is_none()) {
            node.is_flush_scheduled = true;
            let crashes = node.crashes;
            self.queue.schedule(at + delay, Due::Flush { node: id, crashes });
        }
    }

    /// Sends all dirty values to the database in batches, except for those already in flight.
    /// `crashes` is the node's crash count when the flush was scheduled.
    pub(super) fn flush(&mut self, at: Micros, id: NodeId, crashes: u32) {
        let Some(node) = self.node_mut(id) else { return };
        // A crash cancels the flushes that were scheduled before it.
        if !node.up || node.crashes != crashes {
            return;
        }
        node.is_flush_scheduled = false;

        let mut values: Vec<(KeyId, Version)> = Vec::new();
        for dirty in node.dirty.iter_mut().filter(|dirty| dirty.in_flight.is_none()) {
            dirty.in_flight = Some(FlushInFlight { version: dirty.version, writes: dirty.writes });
            dirty.writes = 0;
            values.push((dirty.key, dirty.version));
        }

        for batch in values.chunks(self.settings().write_back_batch) {
            let Some(&(first_key, _)) = batch.first() else { continue };
            let flush = Message::new(MessageKind::Flush, Place::Node(id), Place::Db, first_key);
            self.report_flush(at, id, batch);
            self.send(at, Message { batch: Some(batch.into()), ..flush });
        }
    }

    /// The database has confirmed a flush. Its values are no longer dirty, unless they were written
    /// again.
    pub(super) fn finish_flush(&mut self, at: Micros, id: NodeId, confirmation: &Message) {
        for &(key, version) in confirmation.flushed_values() {
            let Some(node) = self.node_mut(id) else { return };
            // After a crash, the node no longer has the value.
            let Some(dirty) = node.dirty_in_flight(key, version) else { continue };
            dirty.in_flight = None;
            let was_written_again = dirty.writes > 0;
            if was_written_again {
                continue;
            }

            node.dirty.retain(|dirty| dirty.key != key);
            if node.entry(key).is_some_and(|entry| entry.version == version) {
                self.record_entry_change(at, id, key, EntryState::Clean(version));
            }
        }
        self.schedule_flush(at, id);
    }

    /// The database has refused a flush, so its values will be sent again.
    pub(super) fn retry_flush(&mut self, at: Micros, id: NodeId, error: &Message) {
        for &(key, version) in error.flushed_values() {
            let Some(node) = self.node_mut(id) else { return };
            // After a crash, the node no longer has the value.
            if let Some(dirty) = node.dirty_in_flight(key, version)
                && let Some(flush) = dirty.in_flight.take()
            {
                dirty.writes += flush.writes;
            }
        }
        self.report_flush_failed(at, id, error);
        self.schedule_flush(at, id);
    }
}

/// Counting which acknowledged writes are safe, and which are lost. That is decided when the
/// database handles a flush, which is before the node gets the answer.
impl Protocol {
    /// A node has crashed with these dirty values.
    pub(super) fn lose_dirty_values(&mut self, at: Micros, id: NodeId, values: Vec<Dirty>) {
        let mut lost_writes = 0;
        for dirty in values {
            lost_writes += u64::from(dirty.writes);
            if let Some(FlushInFlight { version, writes }) = dirty.in_flight
                && writes > 0
            {
                self.orphans.push(Orphan { key: dirty.key, version, writes });
            }
            self.recompute_newest(dirty.key);
        }
        self.record_lost_writes(at, Some(id), lost_writes);
    }

    /// The database has stored one value of a flush, so the writes in it are safe.
    pub(super) fn note_value_flushed(&mut self, sender: Place, key: KeyId, version: Version) {
        let mut safe_writes = 0;
        if let Some(dirty) = self.dirty_value_of_flush(sender, key, version) {
            safe_writes += dirty.take_writes_in_flight();
        }
        if let Some(orphan) = self.take_orphan(key, version) {
            safe_writes += orphan.writes;
        }
        self.observer.count_flushed(safe_writes);
    }

    /// The database has refused a flush. Its writes wait for the next one, or are lost if the node
    /// has crashed since.
    pub(super) fn note_flush_refused(
        &mut self,
        at: Micros,
        sender: Place,
        batch: &[(KeyId, Version)],
    ) {
        let mut lost_writes = 0;
        for &(key, version) in batch {
            if let Some(dirty) = self.dirty_value_of_flush(sender, key, version) {
                dirty.writes += dirty.take_writes_in_flight();
            }
            if let Some(orphan) = self.take_orphan(key, version) {
                lost_writes += u64::from(orphan.writes);
                self.recompute_newest(key);
            }
        }
        self.record_lost_writes(at, None, lost_writes);
    }

    /// The sender's record of a value that it is flushing. `None` if it has crashed since.
    fn dirty_value_of_flush(
        &mut self,
        sender: Place,
        key: KeyId,
        version: Version,
    ) -> Option<&mut Dirty> {
        let Place::Node(id) = sender else {
            impossible!("only a cache node flushes");
            return None;
        };
        self.node_mut(id)?.dirty_in_flight(key, version)
    }

    /// A version becomes an orphan at most once, because its node forgets it in the crash.
    fn take_orphan(&mut self, key: KeyId, version: Version) -> Option<Orphan> {
        let is_wanted = |orphan: &Orphan| orphan.key == key && orphan.version == version;
        let index = self.orphans.iter().position(is_wanted)?;
        Some(self.orphans.remove(index))
    }
}

impl Node {
    fn dirty_mut(&mut self, key: KeyId) -> Option<&mut Dirty> {
        self.dirty.iter_mut().find(|dirty| dirty.key == key)
    }

    /// The dirty value of a key, if this version of it is on its way to the database.
    fn dirty_in_flight(&mut self, key: KeyId, version: Version) -> Option<&mut Dirty> {
        let dirty = self.dirty_mut(key)?;
        if dirty.in_flight?.version == version { Some(dirty) } else { None }
    }
}

impl Dirty {
    /// Returns the number of writes in the flush under way, and stops counting them there.
    fn take_writes_in_flight(&mut self) -> u32 {
        self.in_flight.as_mut().map_or(0, |flush| std::mem::take(&mut flush.writes))
    }
}
