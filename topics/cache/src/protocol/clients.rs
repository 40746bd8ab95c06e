//! The clients' side of the read and write strategies. A client is an application server.
//!
//! - A read asks the cache. Under cache-aside, the client handles a miss itself: it *loads* the key
//!   from the database, and then stores the value in the cache.
//! - A write goes to the cache under write-through and write-back. Otherwise it goes to the
//!   database, and the client may also delete or set the cache's entry.
//!
//! Two remedies limit simultaneous loads of a key. With *single flight*, the reads of one client
//! share a load. With *leases*, the cache lets only one read load the key, and the others wait.

use super::{Due, Initiator, Protocol};
use crate::observer::Count;
use crate::settings::{Loads, MILLION, WriteStrategy};
use crate::types::*;
use explainer::impossible;
use sim::Micros;

/// A client has at most this many open requests.
pub const MAX_OPEN_REQUESTS: u32 = 1_000;
/// After this many attempts to get a lease, a client loads the key without one.
pub const MAX_LEASE_WAITS: u8 = 20;

/// The beginning and the end of a request.
impl Protocol {
    /// Makes a new request of a client. It begins at once, unless the client is paused.
    pub(crate) fn make_request(
        &mut self,
        at: Micros,
        client_id: ClientId,
        kind: OpKind,
        key: KeyId,
        initiator: Initiator,
    ) {
        let id = self.requests.len() as RequestId;
        let freshness = self.freshness_at_start(client_id, key);

        let Some(client) = self.client_mut(client_id) else { return };
        let is_overloaded = client.open_requests >= MAX_OPEN_REQUESTS;
        let is_paused = client.pause.is_some();
        client.open_requests += 1;
        if is_paused && !is_overloaded {
            client.inbox.push_back(Due::Begin(id));
        }

        let is_from_user = initiator == Initiator::User;
        self.requests.push(Request {
            id,
            client: client_id,
            kind,
            key,
            is_from_user,
            is_in_scan: !is_from_user && self.workload.is_scanning,
            began: at,
            ended: None,
            phase: Phase::Held,
            outcome: None,
            version: 0,
            freshness,
            lease_waits: 0,
            lease_token: NO_TOKEN,
            is_lease_revoked: false,
            queried_at: None,
        });
        if is_from_user {
            self.observer.note_user_request(id);
        }

        if is_overloaded {
            self.fail(at, id, MessageKind::Overloaded);
        } else if !is_paused {
            self.begin_request(at, id);
        } else if is_from_user {
            self.report_held(at, id);
        }
    }

    /// Begins a request: the client sends its first message.
    pub(super) fn begin_request(&mut self, at: Micros, id: RequestId) {
        let Some(request) = self.known_request(id) else { return };
        let Request { kind, key, .. } = *request;
        let cache = self.cache_for(request);

        self.report_begun(at, id);
        match kind {
            OpKind::Read => self.begin_read(at, id, key, cache),
            OpKind::Write => self.begin_write(at, id, key, cache),
        }
    }

    /// Handles a message that has arrived at a client.
    pub(super) fn client_receives(&mut self, at: Micros, client: ClientId, message: &Message) {
        use MessageKind as Kind;
        let Some(id) = message.request else {
            return impossible!("a client gets only answers to requests");
        };
        let Some(request) = self.known_request(id).filter(|request| request.is_open()).cloned()
        else {
            return impossible!("a request gets no answer after its end");
        };

        match message.kind {
            // From the cache.
            Kind::Value | Kind::Accepted => self.finish(at, id, message.version),
            Kind::Miss => {
                if let Some(request) = self.request_mut(id) {
                    request.lease_token = message.token;
                }
                self.load(at, client, id);
            }
            Kind::Wait => self.wait_for_lease(at, id),
            // Under delete-first, the write to the database is still to come.
            Kind::Deleted if request.phase == Phase::Cache => self.write_to_database(at, id),
            Kind::Stored | Kind::Deleted => self.finish(at, id, request.version),
            Kind::Refused => self.handle_cache_down(at, &request, message),

            // From the database. A cache passes on the errors that it gets from there.
            Kind::Row => self.finish_query(at, &request, Ok(message.version)),
            Kind::Committed => self.update_cache_after_commit(at, id, message.version),
            Kind::Down | Kind::Overloaded => {
                if request.kind == OpKind::Read && request.queried_at.is_some() {
                    self.finish_query(at, &request, Err(message.kind));
                } else {
                    self.fail(at, id, message.kind);
                }
            }
            _ => impossible!("a client gets no other messages"),
        }
    }

    /// The cache node is down, so the client goes on without it if that is safe.
    fn handle_cache_down(&mut self, at: Micros, request: &Request, refusal: &Message) {
        if request.kind == OpKind::Read {
            self.read_without_cache(at, request.id);
        } else if request.phase == Phase::UpdatingEntry {
            // The database has committed the write, and the node has no entry left to update.
            self.finish(at, request.id, request.version);
        } else if refusal.token == CRASHED_MIDWAY {
            // The write may or may not have happened.
            self.fail(at, request.id, MessageKind::Refused);
        } else {
            self.write_to_database(at, request.id);
        }
    }

    /// Ends a request successfully.
    fn finish(&mut self, at: Micros, id: RequestId, version: Version) {
        let Some(request) = self.request_mut(id).filter(|request| request.is_open()) else {
            return impossible!("a request ends once");
        };
        request.ended = Some(at);
        request.phase = Phase::Done;
        request.version = version;
        if request.kind == OpKind::Write {
            request.outcome = Some(Outcome::Written);
        }
        request.judge_freshness();
        let request = request.clone();

        self.uncount_open_request(request.client);
        self.observe_finished(at, &request);
        if request.kind == OpKind::Write && self.settings().broadcasts() {
            self.invalidate_copies(at, Place::Client(request.client), request.key);
        }
    }

    /// Ends a request with an error.
    fn fail(&mut self, at: Micros, id: RequestId, error: MessageKind) {
        let Some(request) = self.request_mut(id).filter(|request| request.is_open()) else {
            return impossible!("a request ends once");
        };
        request.ended = Some(at);
        request.phase = Phase::Done;
        let outcome_before = request.outcome.replace(Outcome::Failed);
        let request = request.clone();

        self.uncount_open_request(request.client);
        self.count_failure(at, &request, outcome_before);
        self.report_failed(at, &request, error);
    }

    fn uncount_open_request(&mut self, client: ClientId) {
        if let Some(client) = self.client_mut(client) {
            debug_assert!(client.open_requests > 0, "each open request is counted");
            client.open_requests = client.open_requests.saturating_sub(1);
        }
    }

    /// Sends a client's message about one of its requests.
    fn send_for_request(&mut self, at: Micros, id: RequestId, kind: MessageKind, to: Place) {
        let Some(request) = self.known_request(id) else { return };
        let load_time = request.queried_at.map_or(0, |queried_at| at.saturating_sub(queried_at));
        let message = Message {
            version: request.version,
            request: Some(id),
            token: if kind == MessageKind::Set { request.lease_token } else { NO_TOKEN },
            load_time: short_duration(load_time),
            ..Message::new(kind, Place::Client(request.client), to, request.key)
        };
        self.send(at, message);
    }

    fn ask_cache(&mut self, at: Micros, id: RequestId, kind: MessageKind, node: NodeId) {
        self.set_phase(id, Phase::Cache);
        self.send_for_request(at, id, kind, Place::Node(node));
    }

    fn set_phase(&mut self, id: RequestId, phase: Phase) {
        if let Some(request) = self.request_mut(id) {
            request.phase = phase;
        }
    }

    pub(super) fn set_outcome(&mut self, id: RequestId, outcome: Outcome) {
        if let Some(request) = self.request_mut(id) {
            request.outcome = Some(outcome);
        }
    }
}

/// Reads.
impl Protocol {
    fn begin_read(&mut self, at: Micros, id: RequestId, key: KeyId, cache: Option<NodeId>) {
        if self.bloom_filter_rules_out(key) {
            self.set_outcome(id, Outcome::Filtered);
            self.finish(at, id, 0);
        } else if let Some(node) = cache {
            self.ask_cache(at, id, MessageKind::Get, node);
        } else {
            self.read_without_cache(at, id);
        }
    }

    /// Asks the Bloom filter, if there is one, and counts its false positives.
    fn bloom_filter_rules_out(&mut self, key: KeyId) -> bool {
        let Some(filter) = &self.setup.bloom else { return false };
        let may_exist = filter.may_have(key);
        if may_exist && self.is_absent(key) {
            self.observer.count(Count::FalsePositive);
        }
        !may_exist
    }

    fn read_without_cache(&mut self, at: Micros, id: RequestId) {
        self.set_outcome(id, Outcome::Direct);
        self.query_database(at, id);
    }

    fn query_database(&mut self, at: Micros, id: RequestId) {
        if let Some(request) = self.request_mut(id) {
            request.phase = Phase::Database;
            request.queried_at = Some(at);
        }
        self.send_for_request(at, id, MessageKind::Query, Place::Db);
    }

    /// Cache-aside: after a miss, the client loads the key. With single flight, it joins its own
    /// pending load of that key, if any.
    fn load(&mut self, at: Micros, client: ClientId, id: RequestId) {
        let Some(&Request { key, is_lease_revoked, .. }) = self.known_request(id) else { return };

        if self.settings().loads == Loads::SingleFlight
            && let Some(client) = self.client_mut(client)
        {
            if let Some(flight) = client.flights.iter_mut().find(|flight| flight.key == key) {
                flight.waiting.push(id);
                let leader = flight.leader;
                self.set_phase(id, Phase::Waiting);
                self.set_outcome(id, Outcome::Shared);
                self.report_shared(at, id, Some(leader));
                return;
            }
            client.flights.push(Flight { key, leader: id, waiting: Vec::new() });
        }

        self.report_missed(at, id);
        self.query_database(at, id);
        if !is_lease_revoked {
            self.count_load(at, key, Some(id));
        }
    }

    /// Another read has the lease, so this one will ask the cache again later, or give up waiting.
    fn wait_for_lease(&mut self, at: Micros, id: RequestId) {
        let Some(request) = self.request_mut(id) else { return };
        request.lease_waits += 1;
        let Request { lease_waits, client, .. } = *request;
        if lease_waits >= MAX_LEASE_WAITS {
            self.set_outcome(id, Outcome::Miss);
            self.load(at, client, id);
            return;
        }

        self.set_phase(id, Phase::Waiting);
        if lease_waits == 1 {
            self.report_shared(at, id, None);
        }
        let round_trip = self.settings().delay_to_cache() * 2;
        let delay = (self.settings().operation_time.micros() / 4).max(round_trip);
        self.queue.schedule(at + delay, Due::Retry(id));
    }

    pub(super) fn ask_cache_again(&mut self, at: Micros, id: RequestId) {
        let Some(node) = self.known_request(id).and_then(|request| self.cache_for(request)) else {
            return impossible!("only a cache makes a read wait");
        };
        self.ask_cache(at, id, MessageKind::Get, node);
    }

    /// Handles the database's answer to a client's read: a version, or an error.
    fn finish_query(
        &mut self,
        at: Micros,
        request: &Request,
        answer: Result<Version, MessageKind>,
    ) {
        let is_after_miss = request.outcome != Some(Outcome::Direct);
        if is_after_miss && !request.is_lease_revoked {
            self.uncount_loads(request.key, 1);
        }

        let followers = self.end_flight(request);
        for id in std::iter::once(request.id).chain(followers) {
            match answer {
                Ok(version) => self.finish(at, id, version),
                Err(error) => self.fail(at, id, error),
            }
        }

        let lacks_lease = self.settings().loads == Loads::Lease && request.lease_token == NO_TOKEN;
        if answer.is_ok() && is_after_miss && !lacks_lease && self.is_cacheable(request.key) {
            match self.settings().store_delay.micros() {
                0 => self.store_loaded_value(at, request.id),
                delay => self.queue.schedule(at + delay, Due::Store(request.id)),
            }
        }
    }

    /// Single flight: returns the reads that have waited for the load of this one.
    fn end_flight(&mut self, leader: &Request) -> Vec<RequestId> {
        let Some(client) = self.client_mut(leader.client) else { return Vec::new() };
        match client.flights.iter().position(|flight| flight.leader == leader.id) {
            Some(index) => client.flights.remove(index).waiting,
            None => Vec::new(),
        }
    }

    /// Sends the cache the value that a read has loaded.
    pub(super) fn store_loaded_value(&mut self, at: Micros, id: RequestId) {
        if let Some(node) = self.known_request(id).and_then(|request| self.cache_for(request)) {
            self.send_for_request(at, id, MessageKind::Set, Place::Node(node));
        }
    }
}

/// Writes.
impl Protocol {
    fn begin_write(&mut self, at: Micros, id: RequestId, key: KeyId, cache: Option<NodeId>) {
        let Some(node) = cache else { return self.write_to_database(at, id) };
        match self.settings().write_strategy() {
            WriteStrategy::Through | WriteStrategy::Back => {
                self.ask_cache(at, id, MessageKind::Put, node);
            }
            WriteStrategy::DeleteFirst => {
                if self.loses_delete(at, key, Some(id)) {
                    self.write_to_database(at, id);
                } else {
                    self.ask_cache(at, id, MessageKind::Delete, node);
                }
            }
            _ => self.write_to_database(at, id),
        }
    }

    fn write_to_database(&mut self, at: Micros, id: RequestId) {
        self.set_phase(id, Phase::Database);
        self.send_for_request(at, id, MessageKind::Write, Place::Db);
    }

    /// After the database has committed a client's write, the client deletes or sets the cache's
    /// entry, if its strategy says so. Otherwise the write is done.
    fn update_cache_after_commit(&mut self, at: Micros, id: RequestId, version: Version) {
        let Some(request) = self.request_mut(id) else { return };
        request.version = version;
        let Request { client, key, .. } = *request;

        let update = match self.settings().write_strategy() {
            WriteStrategy::Delete if !self.loses_delete(at, key, Some(id)) => MessageKind::Delete,
            WriteStrategy::Set => MessageKind::Set,
            _ => return self.finish(at, id, version),
        };
        let Some(node) = self.cache_of(client, key) else {
            return impossible!("a write that updates an entry has a cache");
        };
        self.set_phase(id, Phase::UpdatingEntry);
        self.report_entry_update(at, id, update);
        self.send_for_request(at, id, update, Place::Node(node));
    }

    /// Decides whether the network loses a delete, and reports it if so. `writer` is the request
    /// that sends the delete to its own cache; it is `None` for a broadcast and the change log.
    pub(super) fn loses_delete(
        &mut self,
        at: Micros,
        key: KeyId,
        writer: Option<RequestId>,
    ) -> bool {
        let stays_in_process = writer.is_some() && self.settings().is_local();
        if stays_in_process {
            return false;
        }

        let is_lost_by_user = std::mem::take(&mut self.loses_next_delete);
        let is_lost_by_chance = self.random.deletes.below(MILLION) < self.settings().lost_deletes;
        let is_lost = is_lost_by_user || is_lost_by_chance;
        if is_lost {
            self.observer.count(Count::LostDelete);
            self.report_lost_delete(at, key, writer);
        }
        is_lost
    }
}

/// Pauses, as for a garbage collection.
impl Protocol {
    /// Pauses a client. If it is paused already, the pause gets longer.
    pub(crate) fn pause(&mut self, at: Micros, id: ClientId, length: Micros) {
        let Some(client) = self.client_mut(id) else { return };
        let pause = client.pause.get_or_insert(Pause { since: at, until: at });
        let until = pause.until.max(at) + length;
        pause.until = until;
        self.queue.schedule(until, Due::Wake(id));
    }

    /// Resumes a client, unless its pause has been extended, and processes its queued messages and
    /// requests.
    pub(super) fn wake(&mut self, at: Micros, id: ClientId) {
        let Some(client) = self.client_mut(id) else { return };
        if client.pause.is_none_or(|pause| pause.until > at) {
            return;
        }
        client.pause = None;

        let inbox = std::mem::take(&mut client.inbox);
        self.report_wake(at, id, inbox.len());
        for due in inbox {
            self.queue.schedule(at, due);
        }
    }
}
