//! The cache nodes' part of the read and write strategies.

use crate::entries::LookupResult;
use crate::observer::Count;
use crate::protocol::{Due, Protocol};
use crate::settings::{Loads, WriteStrategy};
use crate::types::*;
use explainer::impossible;
use sim::Micros;
use std::collections::VecDeque;
use std::rc::Rc;

/// The lifetime of a lease, as a multiple of the time that one database load takes.
const LEASE_LOADS: Micros = 10;
/// A busy database gets at most this many flushes in the time of one operation. More retries would
/// be refused, too, and take too long to compute.
const MOST_FLUSHES_PER_OPERATION: Micros = 500;

impl Protocol {
    /// Sends a node's answer to a message.
    fn answer(
        &mut self,
        at: Micros,
        to: &Message,
        kind: MessageKind,
        version: Version,
        token: u32,
    ) {
        let message = Protocol::message_of(kind, to.to, to.from, to.key);
        self.send(at, Message { version, token, request: to.request, ..message });
    }

    /// Answers a client's request that has waited at a cache node.
    fn answer_client(
        &mut self,
        at: Micros,
        id: NodeId,
        request: RequestId,
        kind: MessageKind,
        version: Version,
    ) {
        let Some((client, key)) = self.known_request(request).map(|it| (it.client, it.key)) else {
            return;
        };
        let message = Protocol::message_of(kind, Place::Node(id), Place::Client(client), key);
        // A token of 1 tells the client that the node was already handling the request when it
        // crashed.
        let token = u32::from(kind == MessageKind::Refused);
        self.send(at, Message { version, token, request: Some(request), ..message });
    }

    /// Handles a message that has arrived at a cache node.
    pub(super) fn node_gets(&mut self, at: Micros, id: NodeId, message: &Rc<Message>) {
        use MessageKind as Kind;
        if !self.node(id).is_some_and(|node| node.up) {
            return self.refuse(at, message);
        }
        match message.kind {
            Kind::Get => self.get(at, id, message),
            Kind::Set => self.set(at, id, message),
            Kind::Delete => {
                self.delete(at, id, message);
                self.answer(at, message, Kind::Deleted, 0, 0);
            }
            Kind::Invalidate => self.delete(at, id, message),
            Kind::Put if self.settings().write_strategy() == WriteStrategy::Back => {
                self.accept(at, id, message)
            }
            Kind::Put => self.put(at, id, message),
            Kind::Row => self.load_answered(at, id, message),
            Kind::Committed => self.put_committed(at, id, message),
            Kind::Flushed => self.flushed(at, id, message),
            Kind::Down | Kind::Overloaded if message.batch.is_some() => {
                self.flush_failed(at, id, message)
            }
            Kind::Down | Kind::Overloaded if message.token != 0 => {
                self.load_answered(at, id, message)
            }
            Kind::Down | Kind::Overloaded => self.put_failed(at, id, message),
            _ => impossible!("a cache node gets no other messages"),
        }
    }

    /// Handles a message to a node that is down. If a client has sent it, the client learns that
    /// its connection was refused.
    fn refuse(&mut self, at: Micros, message: &Message) {
        let is_after_miss = message.kind == MessageKind::Set
            && message
                .request
                .and_then(|id| self.request(id))
                .is_some_and(|request| request.kind == OpKind::Read);
        if matches!(message.from, Place::Client(_))
            && !is_after_miss
            && message.kind != MessageKind::Invalidate
        {
            self.answer(at, message, MessageKind::Refused, 0, 0);
            self.report_refused(at, message);
        }
    }

    /// Handles a read: answers with the value, or treats it as a miss.
    fn get(&mut self, at: Micros, id: NodeId, message: &Message) {
        let Some(request) = message.request else {
            return impossible!("a read belongs to a request");
        };
        let key = message.key;
        let tries = self.request(request).map_or(0, |it| it.tries);
        match self.look_up(at, id, key) {
            LookupResult::Hit(version) => {
                self.set_outcome(request, if tries > 0 { Outcome::Shared } else { Outcome::Hit });
                self.answer(at, message, MessageKind::Value, version, 0);
                if self.needs_refresh(at, id, key) {
                    self.observer.count(Count::Refresh);
                    self.report_refresh(at, id, key);
                    self.begin_load(at, id, key, None);
                }
            }
            LookupResult::Early => {
                self.set_outcome(request, Outcome::Early);
                self.missed(at, id, message, request);
            }
            LookupResult::Nothing => {
                self.set_outcome(request, Outcome::Miss);
                self.missed(at, id, message, request);
            }
        }
    }

    /// After a miss, the cache loads the key itself (read-through), or tells the client to load it
    /// or to wait.
    fn missed(&mut self, at: Micros, id: NodeId, message: &Message, request: RequestId) {
        let key = message.key;
        if self.settings().cache_loads() {
            let shares = self.settings().loads != Loads::Each;
            let under_way = self.node_mut(id).filter(|_| shares).and_then(|node| {
                node.loads.iter_mut().find(|load| load.key == key && !load.void).map(|load| {
                    load.waiting.push(request);
                    load.leader
                })
            });
            return match under_way {
                Some(leader) => {
                    self.set_outcome(request, Outcome::Shared);
                    self.report_shared(at, request, leader);
                }
                None => {
                    self.report_missed(at, request);
                    self.begin_load(at, id, key, Some(request));
                }
            };
        }
        if self.settings().loads != Loads::Lease {
            return self.answer(at, message, MessageKind::Miss, 0, 0);
        }
        let until = at + self.lease_time();
        let token = self.token();
        let Some(node) = self.node_mut(id) else { return };
        node.leases.retain(|lease| lease.until > at);
        if node.leases.iter().any(|lease| lease.key == key) {
            return self.answer(at, message, MessageKind::Wait, 0, 0);
        }
        node.leases.push(Lease { key, request, token, until });
        self.answer(at, message, MessageKind::Miss, 0, token);
    }

    /// Allocates an ID for a lease or a load.
    fn token(&mut self) -> u32 {
        self.next_token = self.next_token.wrapping_add(1).max(1);
        self.next_token
    }

    /// The cache asks the database for a value. `leader` is the read that needs the value; `None`:
    /// the cache loads it in the background.
    fn begin_load(&mut self, at: Micros, id: NodeId, key: KeyId, leader: Option<RequestId>) {
        let token = self.token();
        let Some(node) = self.node_mut(id) else { return };
        node.loads.push(Load { key, token, began: at, leader, waiting: Vec::new(), void: false });
        let message = Protocol::message_of(MessageKind::Query, Place::Node(id), Place::Db, key);
        self.send(at, Message { request: leader, token, ..message });
        self.count_load(at, key, leader);
    }

    /// Handles the database's answer to a load, or its refusal.
    fn load_answered(&mut self, at: Micros, id: NodeId, message: &Message) {
        let Some(node) = self.node_mut(id) else { return };
        // If the node has crashed since the load began, it no longer knows the load and ignores the
        // answer.
        let Some(place) = node.loads.iter().position(|load| load.token == message.token) else {
            return;
        };
        let load = node.loads.remove(place);
        let key = load.key;
        // A value that was written to the cache during the load is newer than the loaded one.
        let written =
            node.entry(key).is_some_and(|it| it.origin == Origin::Write && it.since >= load.began);
        let written = written || node.dirty(key).is_some();
        if !load.void {
            self.uncount_loads(key, 1);
        }
        if message.kind == MessageKind::Row {
            if load.void {
                self.observer.count(Count::RefusedSet);
                self.report_void(at, id, key, load.leader);
            } else if !written {
                let origin = match load
                    .leader
                    .and_then(|leader| self.request(leader))
                    .and_then(|it| it.outcome)
                {
                    Some(Outcome::Miss) => Origin::Load,
                    _ => Origin::Refresh,
                };
                if self.store(at, id, key, message.version, origin, at.saturating_sub(load.began)) {
                    self.report_stored(at, id, key, message.version, load.leader);
                }
            }
        }
        let kind = if message.kind == MessageKind::Row { MessageKind::Value } else { message.kind };
        for request in load.leader.into_iter().chain(load.waiting) {
            self.answer_client(at, id, request, kind, message.version);
        }
    }

    /// Handles a client's message that asks a cache node to store a value. The client has loaded or
    /// written this value.
    fn set(&mut self, at: Micros, id: NodeId, message: &Message) {
        let key = message.key;
        let version = message.version;
        let Some(request) = message.request.and_then(|id| self.request(id)) else {
            return impossible!("a set belongs to a request");
        };
        let (request, kind, early) =
            (request.id, request.kind, request.outcome == Some(Outcome::Early));
        if kind == OpKind::Write {
            self.void_loads(id, key);
            if self.store(at, id, key, version, Origin::Write, Micros::from(message.took)) {
                self.report_stored(at, id, key, version, Some(request));
            }
            return self.answer(at, message, MessageKind::Stored, version, 0);
        }
        if self.settings().loads == Loads::Lease {
            let Some(node) = self.node_mut(id) else { return };
            let before = node.leases.len();
            node.leases.retain(|lease| {
                lease.key != key || lease.token != message.token || lease.until <= at
            });
            if node.leases.len() == before {
                self.observer.count(Count::RefusedSet);
                return self.report_void(at, id, key, Some(request));
            }
        }
        let origin = if early { Origin::Refresh } else { Origin::Load };
        if self.store(at, id, key, version, origin, Micros::from(message.took)) {
            self.report_stored(at, id, key, version, Some(request));
        }
    }

    /// How long a lease is valid, unless it is used or cancelled.
    pub(crate) fn lease_time(&self) -> Micros {
        LEASE_LOADS * (self.settings().to_db() * 2 + self.settings().operation_time.micros())
    }

    /// Deletes the entry of a key that has been written.
    fn delete(&mut self, at: Micros, id: NodeId, message: &Message) {
        let key = message.key;
        self.void_loads(id, key);
        let gone = self.drop_entry(at, id, key, EntryState::Deleted);
        self.report_deleted(at, id, message, gone);
    }

    /// Write-through: sends a write on to the database. Writes of the same key are sent one after
    /// the other.
    fn put(&mut self, at: Micros, id: NodeId, message: &Message) {
        let (key, Some(request)) = (message.key, message.request) else {
            return impossible!("a write belongs to a request");
        };
        let Some(node) = self.node_mut(id) else { return };
        if let Some(puts) = node.puts.iter_mut().find(|puts| puts.key == key) {
            puts.waiting.push_back(request);
            return;
        }
        node.puts.push(PendingWrites { key, waiting: VecDeque::from([request]) });
        self.put_next(at, id, key);
    }

    /// Write-through: sends the next write of a key to the database. Writes that have waited for
    /// too long are refused.
    fn put_next(&mut self, at: Micros, id: NodeId, key: KeyId) {
        let first = |protocol: &Protocol| {
            let puts = protocol.node(id)?.puts.iter().find(|puts| puts.key == key)?;
            puts.waiting.front().copied()
        };
        let late = |protocol: &Protocol, request| {
            protocol.request(request).is_some_and(|it| {
                at.saturating_sub(it.began) > protocol.settings().queue_timeout.micros()
            })
        };
        while let Some(request) = first(self).filter(|request| late(self, *request)) {
            self.put_done(id, key, Some(request));
            self.answer_client(at, id, request, MessageKind::Overloaded, 0);
        }
        let Some(request) = first(self) else {
            if let Some(node) = self.node_mut(id) {
                node.puts.retain(|puts| puts.key != key);
            }
            return;
        };
        let message = Protocol::message_of(MessageKind::Write, Place::Node(id), Place::Db, key);
        self.send(at, Message { request: Some(request), ..message });
    }

    /// Removes a finished write from the front of its key's queue. Returns `None` if a crash has
    /// emptied the queue.
    fn put_done(
        &mut self,
        id: NodeId,
        key: KeyId,
        request: Option<RequestId>,
    ) -> Option<RequestId> {
        let puts = self.node_mut(id)?.puts.iter_mut().find(|puts| puts.key == key)?;
        puts.waiting.front().filter(|front| Some(**front) == request)?;
        puts.waiting.pop_front()
    }

    /// Write-through: the database has committed a write, so the cache stores the value and
    /// acknowledges the write.
    fn put_committed(&mut self, at: Micros, id: NodeId, message: &Message) {
        let key = message.key;
        let version = message.version;
        // After a crash, the node no longer knows the write.
        let Some(request) = self.put_done(id, key, message.request) else { return };
        self.void_loads(id, key);
        let took = self.settings().to_db() * 2 + self.settings().operation_time.micros();
        if self.store(at, id, key, version, Origin::Write, took) {
            self.report_stored(at, id, key, version, Some(request));
        }
        self.answer_client(at, id, request, MessageKind::Accepted, version);
        self.put_next(at, id, key);
    }

    /// Write-through: the database has refused a write.
    fn put_failed(&mut self, at: Micros, id: NodeId, message: &Message) {
        // After a crash, the node no longer knows the write.
        let Some(request) = self.put_done(id, message.key, message.request) else { return };
        self.answer_client(at, id, request, message.kind, 0);
        self.put_next(at, id, message.key);
    }

    /// Write-back: acknowledges a write as soon as the cache holds it.
    fn accept(&mut self, at: Micros, id: NodeId, message: &Message) {
        let (key, Some(request)) = (message.key, message.request) else {
            return impossible!("a write belongs to a request");
        };
        let Some(version) = self.issue_version(at, key) else {
            return impossible!("a written key has a row");
        };
        self.note_newest(key, version);
        self.observer.count(Count::TakenWrite);
        if let Some(request) = self.request_mut(request) {
            request.version = version;
        }
        let Some(node) = self.node_mut(id) else { return };
        match node.dirty.iter_mut().find(|dirty| dirty.key == key) {
            Some(dirty) => {
                dirty.version = version;
                dirty.writes += 1;
            }
            None => node.dirty.push(Dirty { key, version, since: at, writes: 1, flying: None }),
        }
        self.void_loads(id, key);
        let took = self.settings().to_db() * 2 + self.settings().operation_time.micros();
        self.store(at, id, key, version, Origin::Write, took);
        self.turn_stale(at, key);
        self.report_accepted(at, id, request);
        self.answer(at, message, MessageKind::Accepted, version, 0);
        self.plan_flush(at, id);
    }

    /// Schedules the next flush, if there are dirty values and no flush is planned.
    fn plan_flush(&mut self, at: Micros, id: NodeId) {
        let busy_for =
            if self.db.waiting.is_empty() { 0 } else { self.settings().operation_time.micros() };
        let after =
            self.settings().write_back_delay.micros().max(busy_for / MOST_FLUSHES_PER_OPERATION);
        let Some(node) = self.node_mut(id) else { return };
        if node.up && !node.flushing && node.dirty.iter().any(|dirty| dirty.flying.is_none()) {
            node.flushing = true;
            let life = node.life;
            self.queue.schedule(at + after, Due::Flush(id, life));
        }
    }

    /// Sends all dirty values to the database in batches, except for values that are already on
    /// their way.
    pub(super) fn flush_due(&mut self, at: Micros, id: NodeId, life: u32) {
        let most = self.settings().write_back_batch;
        // A crash has cancelled the flushes that were planned before it.
        let Some(node) = self.node_mut(id).filter(|node| node.up && node.life == life) else {
            return;
        };
        node.flushing = false;
        let mut taken: Vec<(KeyId, Version)> = Vec::new();
        for dirty in node.dirty.iter_mut().filter(|dirty| dirty.flying.is_none()) {
            dirty.flying = Some((dirty.version, dirty.writes));
            dirty.writes = 0;
            taken.push((dirty.key, dirty.version));
        }
        for batch in taken.chunks(most) {
            let key = batch.first().map_or(0, |first| first.0);
            let message = Protocol::message_of(MessageKind::Flush, Place::Node(id), Place::Db, key);
            self.report_flush(at, id, batch);
            self.send(at, Message { batch: Some(batch.into()), ..message });
        }
    }

    /// The database has stored the values of a flush. They are no longer dirty, unless they were
    /// written again.
    fn flushed(&mut self, at: Micros, id: NodeId, message: &Message) {
        for (key, version) in message.batch.iter().flat_map(|batch| batch.iter().copied()) {
            let Some(node) = self.node_mut(id) else { return };
            // After a crash, the node no longer has the value.
            let Some(dirty) = node.dirty.iter_mut().find(|dirty| dirty.key == key) else {
                continue;
            };
            if dirty.flying.is_none_or(|flying| flying.0 != version) {
                continue;
            }
            dirty.flying = None;
            if dirty.writes > 0 {
                continue;
            }
            node.dirty.retain(|dirty| dirty.key != key);
            if node.entry(key).is_some_and(|entry| entry.version == version) {
                self.record_entry_change(at, id, key, EntryState::Clean(version));
            }
        }
        self.plan_flush(at, id);
    }

    /// The database has refused a flush, so its values will be sent again.
    fn flush_failed(&mut self, at: Micros, id: NodeId, message: &Message) {
        for (key, version) in message.batch.iter().flat_map(|batch| batch.iter().copied()) {
            let Some(node) = self.node_mut(id) else { return };
            // After a crash, the node no longer has the value.
            let Some(dirty) = node.dirty.iter_mut().find(|dirty| dirty.key == key) else {
                continue;
            };
            if let Some(flying) = dirty.flying.filter(|flying| flying.0 == version) {
                dirty.writes += flying.1;
                dirty.flying = None;
            }
        }
        self.report_flush_failed(at, id, message);
        self.plan_flush(at, id);
    }

    /// A node crashes and loses its entries, loads, leases and dirty values.
    pub(super) fn crash(&mut self, at: Micros, id: NodeId) {
        self.report_crash(at, id);
        self.empty(at, id, EntryState::Lost);
        let Some(node) = self.node_mut(id) else { return };
        node.up = false;
        node.since = at;
        node.life += 1;
        node.flushing = false;
        let dirty = std::mem::take(&mut node.dirty);
        let loads = std::mem::take(&mut node.loads);
        let leases = std::mem::take(&mut node.leases);
        let puts = std::mem::take(&mut node.puts);
        for load in &loads {
            if !load.void {
                self.uncount_loads(load.key, 1);
            }
        }
        let reads = loads.into_iter().flat_map(|load| load.leader.into_iter().chain(load.waiting));
        let writes = puts.into_iter().flat_map(|puts| puts.waiting);
        for request in reads.chain(writes).collect::<Vec<_>>() {
            self.answer_client(at, id, request, MessageKind::Refused, 0);
        }
        drop(leases);
        let mut lost = 0;
        for dirty in dirty {
            lost += u64::from(dirty.writes);
            if let Some((version, writes)) = dirty.flying.filter(|flying| flying.1 > 0) {
                self.orphans.push(Orphan { key: dirty.key, version, writes });
            }
            self.recompute_newest(dirty.key);
        }
        self.check_lost(at, Some(id), lost);
    }

    /// Records that the database stored (`done`) or refused one flushed value. Returns how many
    /// writes were coalesced into the value, or 0 if its cache node has since crashed.
    pub(super) fn settle_flush(
        &mut self,
        from: Place,
        key: KeyId,
        version: Version,
        done: bool,
    ) -> u32 {
        let Place::Node(id) = from else {
            impossible!("only a cache node flushes");
            return 0;
        };
        let dirty =
            self.node_mut(id).and_then(|node| node.dirty.iter_mut().find(|dirty| dirty.key == key));
        let Some(dirty) = dirty else { return 0 };
        let Some((_, writes)) = dirty.flying.filter(|flying| flying.0 == version) else { return 0 };
        dirty.flying = Some((version, 0));
        dirty.writes += if done { 0 } else { writes };
        writes
    }

    /// Handles a flush that the database has refused. If the cache has crashed since, the writes
    /// are lost.
    pub(super) fn lose_batch(&mut self, at: Micros, from: Place, batch: &[(KeyId, Version)]) {
        let mut lost = 0;
        for (key, version) in batch {
            self.settle_flush(from, *key, *version, false);
            let fits = |orphan: &Orphan| orphan.key == *key && orphan.version == *version;
            if let Some(place) = self.orphans.iter().position(fits) {
                lost += u64::from(self.orphans.remove(place).writes);
                self.recompute_newest(*key);
            }
        }
        self.check_lost(at, None, lost);
    }

    pub(super) fn restart(&mut self, at: Micros, id: NodeId) {
        let seed = self.setup.seed;
        let rule = self.settings().eviction.policy();
        let room = self.room;
        let Some(node) = self.node_mut(id) else { return };
        node.up = true;
        node.since = at;
        let eviction_seed = seed ^ u64::from(node.life) << 8 ^ u64::from(id);
        node.cache = crate::model::Cache::new(rule, room, eviction_seed);
        self.report_restart(at, id);
    }
}
