//! The clients' part of the read and write strategies.

use crate::observer::Count;
use crate::protocol::{Due, Protocol};
use crate::settings::{Loads, MILLION, WriteStrategy};
use crate::types::*;
use explainer::impossible;
use sim::Micros;
use std::rc::Rc;

/// A client has at most this many open requests.
pub const MAX_OPEN_REQUESTS: u32 = 1_000;
/// After this many attempts to get a lease, a client loads the key without one.
pub const MAX_TRIES: u8 = 20;

impl Protocol {
    /// Creates a message. The caller and `Protocol::send` add the version, request, lease and
    /// times, if this kind of message has them.
    pub(super) fn message_of(kind: MessageKind, from: Place, to: Place, key: KeyId) -> Message {
        Message {
            id: 0,
            kind,
            from,
            to,
            sent: 0,
            arrives: 0,
            key,
            version: 0,
            request: None,
            token: 0,
            took: 0,
            batch: None,
        }
    }

    /// Sends a client's message about one of its requests.
    fn ask(&mut self, at: Micros, id: RequestId, kind: MessageKind, to: Place) {
        let Some(request) = self.known_request(id) else { return };
        let client = request.client;
        let key = request.key;
        let version = request.version;
        let token = request.token;
        let took =
            request.asked.map_or(0, |asked| at.saturating_sub(asked)).min(Micros::from(u32::MAX))
                as u32;
        let token = if kind == MessageKind::Set { token } else { 0 };
        let message = Protocol::message_of(kind, Place::Client(client), to, key);
        self.send(at, Message { version, request: Some(id), token, took, ..message });
    }

    fn set_phase(&mut self, id: RequestId, phase: Phase) {
        if let Some(request) = self.request_mut(id) {
            request.phase = phase;
        }
    }

    /// Makes a new request of a client. It begins at once, unless the client is paused.
    pub(super) fn invoke(
        &mut self,
        at: Micros,
        client: ClientId,
        kind: OpKind,
        key: KeyId,
        own: bool,
    ) {
        let id = self.requests.len() as RequestId;
        let freshness = self.freshness_at_start(client, key);
        let Some(it) = self.client_mut(client) else { return };
        let full = it.open >= MAX_OPEN_REQUESTS;
        it.open += 1;
        let paused = it.paused.is_some();
        if paused && !full {
            it.inbox.push_back(Due::Begin(id));
        }
        self.requests.push(Request {
            id,
            client,
            kind,
            key,
            own,
            scan: !own && self.work.scans,
            began: at,
            ended: None,
            phase: Phase::Held,
            outcome: None,
            version: 0,
            freshness,
            tries: 0,
            token: 0,
            void: false,
            asked: None,
        });
        if own {
            self.observer.note_own_request(id);
        }
        match (full, paused) {
            (true, _) => self.fail(at, id, MessageKind::Overloaded),
            (_, false) => self.begin(at, id),
            _ if own => self.report_held(at, id),
            _ => {}
        }
    }

    /// Begins a request: the client sends its first message.
    pub(super) fn begin(&mut self, at: Micros, id: RequestId) {
        let Some(request) = self.known_request(id) else { return };
        let kind = request.kind;
        let key = request.key;
        let home = self.cache_for(request);
        self.report_begun(at, id);
        match (kind, home) {
            (OpKind::Read, _) if self.filtered(key) => {
                self.set_outcome(id, Outcome::Filtered);
                self.finish(at, id, 0);
            }
            (OpKind::Read, Some(home)) => {
                self.set_phase(id, Phase::Cache);
                self.ask(at, id, MessageKind::Get, Place::Node(home));
            }
            (OpKind::Read, None) => self.read_directly(at, id),
            (OpKind::Write, Some(home))
                if matches!(
                    self.settings().write_strategy(),
                    WriteStrategy::Through | WriteStrategy::Back
                ) =>
            {
                self.set_phase(id, Phase::Cache);
                self.ask(at, id, MessageKind::Put, Place::Node(home));
            }
            (OpKind::Write, Some(home))
                if self.settings().write == WriteStrategy::DeleteFirst
                    && !self.loses_delete(at, key, Some(id)) =>
            {
                self.set_phase(id, Phase::Cache);
                self.ask(at, id, MessageKind::Delete, Place::Node(home));
            }
            (OpKind::Write, _) => self.write_directly(at, id),
        }
    }

    /// Reads from the database without asking a cache.
    fn read_directly(&mut self, at: Micros, id: RequestId) {
        self.set_outcome(id, Outcome::Direct);
        self.query(at, id);
    }

    /// Writes to the database, not through the cache.
    fn write_directly(&mut self, at: Micros, id: RequestId) {
        self.set_phase(id, Phase::Database);
        self.ask(at, id, MessageKind::Write, Place::Db);
    }

    /// The client asks the database for the value.
    fn query(&mut self, at: Micros, id: RequestId) {
        if let Some(request) = self.request_mut(id) {
            request.phase = Phase::Database;
            request.asked = Some(at);
        }
        self.ask(at, id, MessageKind::Query, Place::Db);
    }

    pub(super) fn set_outcome(&mut self, id: RequestId, outcome: Outcome) {
        if let Some(request) = self.request_mut(id) {
            request.outcome = Some(outcome);
        }
    }

    /// Asks the cache again, after waiting for another client's lease.
    pub(super) fn retry(&mut self, at: Micros, id: RequestId) {
        let Some(home) = self.known_request(id).and_then(|request| self.cache_for(request)) else {
            return impossible!("only a cache makes a read wait");
        };
        self.set_phase(id, Phase::Cache);
        self.ask(at, id, MessageKind::Get, Place::Node(home));
    }

    /// Handles a message that has arrived at a client.
    pub(super) fn client_gets(&mut self, at: Micros, client: ClientId, message: &Rc<Message>) {
        use MessageKind as Kind;
        let Some(id) = message.request else {
            return impossible!("a client gets only answers to requests");
        };
        let Some(request) = self.known_request(id).filter(|request| request.open()).cloned() else {
            return impossible!("a request gets no answer after its end");
        };
        match (message.kind, request.kind) {
            (Kind::Value, _) => self.finish(at, id, message.version),
            (Kind::Miss, _) => {
                if let Some(request) = self.request_mut(id) {
                    request.token = message.token;
                }
                self.load(at, client, id);
            }
            (Kind::Wait, _) => self.retry_later(at, id),
            (Kind::Row, _) => self.loaded(at, &request, Ok(message.version)),
            (Kind::Refused, OpKind::Read) => self.read_directly(at, id),
            (Kind::Refused, OpKind::Write) => match (request.phase, message.token) {
                // The database has already committed this write, and a cache node that is down has
                // no entry to update. So the write is done.
                (Phase::UpdatingEntry, _) => self.finish(at, id, request.version),
                (_, 0) => self.write_directly(at, id),
                // The cache node crashed while it was handling the write. The write may or may not
                // have happened, so the client gets an error.
                _ => self.fail(at, id, Kind::Refused),
            },
            (Kind::Down | Kind::Overloaded, OpKind::Read) if request.asked.is_some() => {
                self.loaded(at, &request, Err(message.kind));
            }
            (Kind::Down | Kind::Overloaded, _) => self.fail(at, id, message.kind),
            (Kind::Committed, _) => self.committed(at, id, message.version),
            (Kind::Deleted, _) if request.phase == Phase::Cache => self.write_directly(at, id),
            (Kind::Stored | Kind::Deleted, _) => self.finish(at, id, request.version),
            (Kind::Accepted, _) => self.finish(at, id, message.version),
            _ => impossible!("a client gets no other messages"),
        }
    }

    /// Cache-aside: after a miss, the client loads the key. With single flight, it joins its own
    /// pending load of that key, if any.
    fn load(&mut self, at: Micros, client: ClientId, id: RequestId) {
        let Some(key) = self.known_request(id).map(|request| request.key) else { return };
        if self.settings().loads == Loads::SingleFlight
            && let Some(it) = self.client_mut(client)
        {
            match it.flights.iter_mut().find(|flight| flight.key == key) {
                Some(flight) => {
                    flight.waiting.push(id);
                    let leader = flight.leader;
                    self.set_phase(id, Phase::Waiting);
                    self.set_outcome(id, Outcome::Shared);
                    self.report_shared(at, id, Some(leader));
                    return;
                }
                None => it.flights.push(Flight { key, leader: id, waiting: Vec::new() }),
            }
        }
        self.report_missed(at, id);
        let void = self.known_request(id).is_some_and(|request| request.void);
        self.query(at, id);
        if !void {
            self.count_load(at, key, Some(id));
        }
    }

    /// Another client has the lease, so this client will ask the cache again later.
    fn retry_later(&mut self, at: Micros, id: RequestId) {
        let pause =
            (self.settings().operation_time.micros() / 4).max(self.settings().to_cache() * 2);
        let Some(request) = self.request_mut(id) else { return };
        request.tries += 1;
        let tries = request.tries;
        let client = request.client;
        if tries >= MAX_TRIES {
            self.set_outcome(id, Outcome::Miss);
            return self.load(at, client, id);
        }
        self.set_phase(id, Phase::Waiting);
        if tries == 1 {
            self.report_shared(at, id, None);
        }
        self.queue.schedule(at + pause, Due::Retry(id));
    }

    /// Handles the database's answer to a client's read, or its refusal.
    fn loaded(&mut self, at: Micros, request: &Request, answer: Result<Version, MessageKind>) {
        let id = request.id;
        let key = request.key;
        let direct = request.outcome == Some(Outcome::Direct);
        if !direct && !request.void {
            self.uncount_loads(key, 1);
        }
        let mut all = vec![id];
        if let Some(it) = self.client_mut(request.client)
            && let Some(place) = it.flights.iter().position(|flight| flight.leader == id)
        {
            all.extend(it.flights.remove(place).waiting);
        }
        for id in all {
            match answer {
                Ok(version) => self.finish(at, id, version),
                Err(why) => self.fail(at, id, why),
            }
        }
        let leased = self.settings().loads != Loads::Lease || request.token != 0;
        let kept = !self.absent(key) || self.settings().negative_caching;
        if answer.is_ok() && !direct && leased && kept {
            match self.settings().store_delay.micros() {
                0 => self.store_loaded(at, id),
                delay => self.queue.schedule(at + delay, Due::Store(id)),
            }
        }
    }

    /// Sends the cache the value that a read has loaded.
    pub(super) fn store_loaded(&mut self, at: Micros, id: RequestId) {
        if let Some(home) = self.known_request(id).and_then(|request| self.cache_for(request)) {
            self.ask(at, id, MessageKind::Set, Place::Node(home));
        }
    }

    /// Decides whether a delete is lost. `writer` is the request that sends it to its own cache, if
    /// any.
    pub(super) fn loses_delete(
        &mut self,
        at: Micros,
        key: KeyId,
        writer: Option<RequestId>,
    ) -> bool {
        if writer.is_some() && self.settings().is_local() {
            return false;
        }
        let is_chosen = std::mem::take(&mut self.loses_next_delete);
        let is_lost =
            self.random.deletes.below(MILLION) < self.settings().lost_deletes || is_chosen;
        if is_lost {
            self.observer.count(Count::LostDelete);
            self.report_lost_delete(at, key, writer);
        }
        is_lost
    }

    /// After the database has committed a client's write, the client deletes or sets the cache's
    /// entry.
    fn committed(&mut self, at: Micros, id: RequestId, version: Version) {
        let Some(request) = self.request_mut(id) else { return };
        request.version = version;
        let client = request.client;
        let key = request.key;
        let kind = match self.settings().write_strategy() {
            WriteStrategy::Delete if !self.loses_delete(at, key, Some(id)) => MessageKind::Delete,
            WriteStrategy::Set => MessageKind::Set,
            _ => return self.finish(at, id, version),
        };
        let Some(home) = self.cache_of(client, key) else {
            return impossible!("a write that updates an entry has a cache");
        };
        self.set_phase(id, Phase::UpdatingEntry);
        self.report_entry_update(at, id, kind);
        self.ask(at, id, kind, Place::Node(home));
    }

    /// Ends a request successfully.
    pub(super) fn finish(&mut self, at: Micros, id: RequestId, version: Version) {
        let Some(request) = self.request_mut(id).filter(|request| request.open()) else {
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
        if let Some(it) = self.client_mut(request.client) {
            debug_assert!(it.open > 0, "each open request is counted");
            it.open = it.open.saturating_sub(1);
        }
        self.observe_finished(at, &request);
        if request.kind == OpKind::Write && self.settings().broadcasts() {
            self.invalidate_copies(at, Place::Client(request.client), request.key);
        }
    }

    /// Ends a request with an error.
    pub(super) fn fail(&mut self, at: Micros, id: RequestId, why: MessageKind) {
        let Some(request) = self.request_mut(id).filter(|request| request.open()) else {
            return impossible!("a request ends once");
        };
        request.ended = Some(at);
        request.phase = Phase::Done;
        let before = request.outcome.replace(Outcome::Failed);
        let request = request.clone();
        if let Some(it) = self.client_mut(request.client) {
            debug_assert!(it.open > 0, "each open request is counted");
            it.open = it.open.saturating_sub(1);
        }
        self.count_failure(at, &request, before);
        self.report_failed(at, &request, why);
    }

    /// Pauses a client. If it is paused already, the pause gets longer.
    pub(super) fn pause(&mut self, at: Micros, client: ClientId, lasts: Micros) {
        let Some(it) = self.client_mut(client) else { return };
        let (since, until) = it.paused.unwrap_or((at, at));
        let until = until.max(at) + lasts;
        it.paused = Some((since, until));
        self.queue.schedule(until, Due::Wake(client));
    }

    /// Resumes a client, unless its pause has been extended, and processes its queued messages and
    /// requests.
    pub(super) fn wake(&mut self, at: Micros, client: ClientId) {
        let Some(it) = self.client_mut(client) else { return };
        if it.paused.is_none_or(|(_, until)| until > at) {
            return;
        }
        it.paused = None;
        let waited = std::mem::take(&mut it.inbox);
        self.report_wake(at, client, waited.len());
        for due in waited {
            self.queue.schedule(at, due);
        }
    }
}
