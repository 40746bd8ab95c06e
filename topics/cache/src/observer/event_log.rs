//! Writes the event log. Requests started by the user are logged in detail. Generated workload
//! requests are logged only while there are few enough to read.

use crate::model::EvictionReason;
use crate::protocol::Protocol;
use crate::settings::WriteStrategy;
use crate::subjects::{
    DB, client, key as key_subject, node as node_subject, request as request_subject,
};
use crate::types::*;
use crate::wording::run_time;
use draw::scene::Subject;
use explainer::words::{count, milliseconds_number};
use explainer::{Event, Tone, grouped, impossible};
use sim::Micros;
use std::rc::Rc;

/// The log has at most this many events.
const MAX_EVENTS: usize = 2_000;
/// The log has at most this many events about the workload. The rest of the log is kept for the
/// reader's actions.
const MAX_WORKLOAD_EVENTS: u32 = 1_200;
/// Above this many requests per second, workload requests are logged only if something goes wrong.
const MAX_REPORTED_RATE: u32 = 500;
/// The maximum number of values listed by name in a flush's log entry.
const MAX_NAMES: usize = 6;

impl Protocol {
    /// A version as a price, such as “$9”. For an absent key it is “no such key”.
    pub fn version_name(&self, key: KeyId, version: Version) -> String {
        if self.absent(key) { "“no such key”".into() } else { self.naming.value(key, version) }
    }

    /// Adds an event to the log, unless the log is full.
    pub(crate) fn log_event(
        &mut self,
        at: Micros,
        head: String,
        text: String,
        tone: Tone,
        subject: Option<Subject>,
    ) {
        let (head, text) = match self.observer.events.len() {
            MAX_EVENTS.. => return,
            n if n + 1 == MAX_EVENTS => {
                let text = "Later events are not listed. The picture, the figures and the checks \
                            continue.";
                ("The event log is full".to_string(), text.to_string())
            }
            _ => (head, text),
        };
        Rc::make_mut(&mut self.observer.events).push(Event { at, head, text, tone, subject });
    }

    /// Reports an event of the workload, unless there are `MAX_WORKLOAD_EVENTS` already.
    fn report_workload(
        &mut self,
        at: Micros,
        head: String,
        text: String,
        tone: Tone,
        subject: Option<Subject>,
    ) {
        self.observer.workload_events = self.observer.workload_events.saturating_add(1);
        let tone = if tone == Tone::Plain { Tone::Minor } else { tone };
        match self.observer.workload_events.cmp(&MAX_WORKLOAD_EVENTS) {
            std::cmp::Ordering::Less => self.log_event(at, head, text, tone, subject),
            std::cmp::Ordering::Equal => {
                let most = grouped(MAX_WORKLOAD_EVENTS.into());
                let text = format!(
                    "The log lists only its first {most} events, but the figures count all of \
                     them."
                );
                self.log_event(at, "The workload continues".into(), text, Tone::Plain, None);
            }
            std::cmp::Ordering::Greater => {}
        }
    }

    fn reports_workload(&self) -> bool {
        self.settings().rate <= MAX_REPORTED_RATE
            && self.observer.workload_events < MAX_WORKLOAD_EVENTS
    }

    /// Whether to log this request's events: always if the user started it, otherwise only while
    /// workload logging is active.
    fn is_reported(&self, id: Option<RequestId>) -> bool {
        self.reports_workload()
            || id.and_then(|id| self.request(id)).is_some_and(|request| request.own)
    }

    fn report(
        &mut self,
        at: Micros,
        id: Option<RequestId>,
        head: String,
        text: String,
        tone: Tone,
    ) {
        self.report_about(at, id, head, text, tone, id.map(request_subject));
    }

    fn report_about(
        &mut self,
        at: Micros,
        id: Option<RequestId>,
        head: String,
        text: String,
        tone: Tone,
        subject: Option<Subject>,
    ) {
        match id.and_then(|id| self.request(id)).is_some_and(|request| request.own) {
            true => self.log_event(at, head, text, tone, subject),
            false => self.report_workload(at, head, text, tone, subject),
        }
    }

    pub(crate) fn report_held(&mut self, at: Micros, id: RequestId) {
        let text = "Its server is paused, so it begins after the pause.".into();
        self.report(at, Some(id), "A request has to wait".into(), text, Tone::Plain);
    }

    pub(crate) fn report_begun(&mut self, at: Micros, id: RequestId) {
        if !self.is_reported(Some(id)) {
            return;
        }
        let Some(request) = self.known_request(id) else { return };
        let who = self.naming.client(request.client);
        let key = request.key;
        let kind = request.kind;
        let home = self.cache_for(request).map_or(String::new(), |home| self.naming.cache(home));
        let text = match (kind, self.settings().write_strategy()) {
            (OpKind::Read, _) if self.nodes.is_empty() => {
                format!("There is no cache, so {who} asks the database.")
            }
            (OpKind::Read, _) if self.settings().bloom_bits_per_key > 0 => {
                format!("{who} checks the Bloom filter, and then asks {home}.")
            }
            (OpKind::Read, _) => format!("{who} asks {home}."),
            (_, WriteStrategy::Delete) => {
                format!(
                    "The write goes to the database first. Then {who} deletes the entry in {home}."
                )
            }
            (_, WriteStrategy::DeleteFirst) => {
                format!(
                    "{who} deletes the entry in {home} first. Then the write goes to the database."
                )
            }
            (_, WriteStrategy::Set) => {
                format!(
                    "The write goes to the database first. Then {who} sets the entry in {home}."
                )
            }
            (_, WriteStrategy::ChangeLog) => "The write goes to the database. Then the change log \
                                              tells the cache to delete the entry."
                .to_string(),
            (_, WriteStrategy::Through) => {
                format!(
                    "The write goes to {home}, which writes to the database before it \
                     acknowledges."
                )
            }
            (_, WriteStrategy::Back) => {
                format!(
                    "The write goes to {home}, which acknowledges at once and writes to the \
                     database later."
                )
            }
            _ => "The write goes to the database only.".to_string(),
        };
        let verb = if kind == OpKind::Read { "reads" } else { "writes" };
        self.report(
            at,
            Some(id),
            format!("{who} {verb} {}", self.naming.key(key)),
            text,
            Tone::Plain,
        );
    }

    pub(crate) fn report_missed(&mut self, at: Micros, id: RequestId) {
        if !self.is_reported(Some(id)) {
            return;
        }
        let Some(request) = self.known_request(id) else { return };
        let who = self.naming.client(request.client);
        let key = request.key;
        let home =
            self.cache_for(request).map_or(String::new(), |home| self.naming.cache_head(home));
        let asks = if self.settings().cache_loads() { home.clone() } else { who.clone() };
        let (head, text) = match (request.outcome, request.tries) {
            (Some(Outcome::Early), _) => (
                format!("{} is loaded again before it expires", self.naming.key_head(key)),
                format!("Early refresh chose this read at random. {asks} asks the database."),
            ),
            (_, crate::clients::MAX_TRIES) => (
                format!("{who} stops waiting for the lease of {}", self.naming.key(key)),
                format!("{who} asks the database, but will not store the value in the cache."),
            ),
            _ => {
                let lease =
                    if request.token != 0 { ", and has the lease for this key" } else { "" };
                (
                    format!("{who} misses {}", self.naming.key(key)),
                    format!(
                        "{home} did not have {}. {asks} asks the database{lease}.",
                        self.naming.key(key)
                    ),
                )
            }
        };
        self.report(at, Some(id), head, text, Tone::Plain);
    }

    pub(crate) fn report_shared(&mut self, at: Micros, id: RequestId, leader: Option<RequestId>) {
        if !self.is_reported(Some(id)) {
            return;
        }
        let Some(request) = self.known_request(id) else { return };
        let who = self.naming.client(request.client);
        let key = self.naming.key(request.key);
        let head = format!("{who} waits for {key}");
        let text = match leader {
            Some(leader) => {
                format!("Request {} is already loading {key}, and one load is enough.", leader + 1)
            }
            None if self.settings().cache_loads() => {
                format!("The cache is already loading {key} in the background.")
            }
            None => format!(
                "Another read has the lease and loads {key}. {who} will ask the cache again."
            ),
        };
        self.report(at, Some(id), head, text, Tone::Plain);
    }

    pub(crate) fn report_void(
        &mut self,
        at: Micros,
        id: NodeId,
        key: KeyId,
        request: Option<RequestId>,
    ) {
        let home = self.naming.cache_head(id);
        let own = request.and_then(|id| self.request(id)).map(|it| self.naming.client(it.client));
        let (head, text) = match (self.settings().cache_loads(), own) {
            (false, Some(who)) => (
                format!("{home} refuses {who}’s value of {}", self.naming.key(key)),
                "The key was written in the meantime, or the lease ran out, so the client’s value \
                 may be stale.",
            ),
            _ => (
                format!("{home} does not store the loaded value of {}", self.naming.key(key)),
                "The key was written during the load, so the loaded value may be stale.",
            ),
        };
        self.report(at, request, head, text.into(), Tone::Plain);
    }

    /// Reports that a value was stored, if the value is stale or the reader's own request has
    /// stored it.
    pub(crate) fn report_stored(
        &mut self,
        at: Micros,
        id: NodeId,
        key: KeyId,
        version: Version,
        by: Option<RequestId>,
    ) {
        let newest = self.row(key).history.0.newest;
        let name = self.naming.key(key);
        let who = by
            .and_then(|by| self.request(by))
            .map(|it| self.naming.client(it.client))
            .filter(|_| !self.settings().cache_loads());
        let is_stale = version < newest;
        let version = self.naming.value(key, version);
        let newest = self.naming.value(key, newest);
        if is_stale {
            let head = match who {
                Some(who) => format!(
                    "{who} stores {version} for {name} in the cache, but {newest} is the newest"
                ),
                None => {
                    format!(
                        "{} stores {version} for {name}, but {newest} is the newest",
                        self.naming.cache_head(id)
                    )
                }
            };
            let text = "Reads get the old value until the entry is deleted or expires.".to_string();
            return self.report_about(at, by, head, text, Tone::Warn, Some(key_subject(key)));
        }
        if by.and_then(|by| self.request(by)).is_some_and(|request| request.own) {
            let head = match self.absent(key) {
                true => {
                    format!("{} remembers that {name} does not exist", self.naming.cache_head(id))
                }
                false => format!("{} has {version} for {name}", self.naming.cache_head(id)),
            };
            let text = match self
                .node(id)
                .and_then(|node| node.entry(key))
                .and_then(|entry| entry.expires)
            {
                Some(expires) => {
                    format!("The entry expires in {}.", run_time(expires.saturating_sub(at)))
                }
                None => "The entry stays until it is deleted or evicted.".to_string(),
            };
            self.report_about(at, by, head, text, Tone::Plain, Some(key_subject(key)));
        }
    }

    pub(crate) fn report_bypassed(
        &mut self,
        at: Micros,
        id: NodeId,
        key: KeyId,
        why: EvictionReason,
    ) {
        if self.reports_workload() {
            let head =
                format!("{} does not store {}", self.naming.cache_head(id), self.naming.key(key));
            self.report_workload(
                at,
                head,
                format!("Reason: {}.", why.words()),
                Tone::Plain,
                Some(key_subject(key)),
            );
        }
    }

    pub(crate) fn report_evicted(&mut self, at: Micros, id: NodeId, victim: &Victim) {
        if !self.reports_workload() {
            return;
        }
        let from = if self.nodes.len() > 1 {
            format!(" from {}", self.naming.cache(id))
        } else {
            String::new()
        };
        let head = format!("{} is evicted{from}", self.naming.key_head(victim.key));
        let used = match victim.used {
            0 => String::new(),
            used => format!(" The last use was {} ago.", run_time(at.saturating_sub(used))),
        };
        let dirty =
            if victim.dirty { " The value is dirty, and waits in the flush buffer." } else { "" };
        let text = format!("Reason: {}.{used}{dirty}", victim.why.words());
        self.report_workload(at, head, text, Tone::Plain, Some(key_subject(victim.key)));
    }

    /// The clause that follows “The entry expired”.
    pub(crate) fn after_expiry(&self, key: KeyId) -> &'static str {
        if self.entry(key).is_some() {
            if self.settings().is_local() {
                "but a server has a copy"
            } else {
                "and is cached again"
            }
        } else if self.nodes.iter().any(|node| node.dirty(key).is_some()) {
            "but reads still get its unsaved write"
        } else {
            "so its next read is a miss"
        }
    }

    pub(crate) fn report_expired(&mut self, at: Micros, key: KeyId) {
        if self.reports_workload() {
            let text = format!("The entry’s time to live is over, {}.", self.after_expiry(key));
            self.report_workload(
                at,
                format!("{} expires", self.naming.key_head(key)),
                text,
                Tone::Plain,
                Some(key_subject(key)),
            );
        }
    }

    pub(crate) fn report_refresh(&mut self, at: Micros, id: NodeId, key: KeyId) {
        if self.reports_workload() {
            let head = format!("{} refreshes {}", self.naming.cache_head(id), self.naming.key(key));
            let text = format!(
                "Less than {}% of the entry’s time to live is left. The read gets the cached \
                 value, and the load runs in the background.",
                self.settings().refresh_threshold.0
            );
            self.report_workload(at, head, text, Tone::Plain, Some(key_subject(key)));
        }
    }

    pub(crate) fn report_deleted(&mut self, at: Micros, id: NodeId, message: &Message, gone: bool) {
        let key = message.key;
        if !self.reports_workload() || !gone {
            return;
        }
        let name = self.naming.key(key);
        let head = format!("{} deletes {name}", self.naming.cache_head(id));
        let text = match self.settings().write_strategy() {
            _ if message.from == Place::Db => {
                format!("The change log has reported a write of {name}.")
            }
            _ if message.kind == MessageKind::Invalidate => {
                format!("A broadcast has reported a write of {name}.")
            }
            WriteStrategy::DeleteFirst => {
                format!("A client is about to write {name} to the database.")
            }
            _ => format!("A client has written {name}, so the next read of it is a miss."),
        };
        self.report_workload(at, head, text, Tone::Plain, Some(key_subject(key)));
    }

    pub(crate) fn report_lost_delete(&mut self, at: Micros, key: KeyId, writer: Option<RequestId>) {
        let head = format!("The delete of {} is lost", self.naming.key(key));
        let text = format!(
            "The cache does not learn of the write, so an entry of this key keeps its old {}.",
            self.naming.value_noun()
        );
        self.report_about(at, writer, head, text, Tone::Warn, Some(key_subject(key)));
    }

    pub(crate) fn report_entry_update(&mut self, at: Micros, id: RequestId, kind: MessageKind) {
        if !self.is_reported(Some(id)) {
            return;
        }
        let Some(request) = self.known_request(id) else { return };
        let who = self.naming.client(request.client);
        let key = self.naming.key(request.key);
        let version = self.naming.value(request.key, request.version);
        let home = self.naming.cache(self.cache_for(request).unwrap_or(0));
        let (head, text) = match kind {
            MessageKind::Delete => (
                format!("{who} deletes {key} from {home}"),
                format!(
                    "The database now has {version}. If the cache has an entry of {key}, its \
                     value is older."
                ),
            ),
            _ => (
                format!("{who} sets {key} to {version} in {home}"),
                format!("The database has {version}, and now the cache gets it, too."),
            ),
        };
        self.report(at, Some(id), head, text, Tone::Plain);
    }

    pub(crate) fn report_committed(&mut self, at: Micros, message: &Message, version: Version) {
        if !self.is_reported(message.request) {
            return;
        }
        let key = message.key;
        let entry = self
            .entry(key)
            .filter(|entry| entry.version < version)
            .map(|entry| self.naming.value(key, entry.version));
        let version = self.naming.value(key, version);
        let text = match entry {
            Some(old) if self.settings().is_local() => {
                format!("A local cache still has {old}, which is stale.")
            }
            Some(old) => format!("The cache still has {old}, which is stale from now on."),
            None if self.nodes.is_empty() => format!("Reads return {version} from now on."),
            None => format!("The cache has no entry of {}.", self.naming.key(key)),
        };
        let head = format!(
            "{} commits {version} for {}",
            self.naming.database_head(),
            self.naming.key(key)
        );
        self.report(at, message.request, head, text, Tone::Plain);
    }

    pub(crate) fn report_accepted(&mut self, at: Micros, id: NodeId, request: RequestId) {
        if !self.is_reported(Some(request)) {
            return;
        }
        let Some(it) = self.known_request(request) else { return };
        let head = format!(
            "{} accepts {} for {}",
            self.naming.cache_head(id),
            self.naming.value(it.key, it.version),
            self.naming.key(it.key)
        );
        let dirty = match self.node(id).map_or(0, |node| node.dirty.len()) {
            1 => "1 dirty value waits".to_string(),
            n => format!("{n} dirty values wait"),
        };
        let text = format!(
            "{}’s write is acknowledged at once. The database does not have it yet: {dirty} for \
             the next flush.",
            self.naming.client(it.client)
        );
        self.report(at, Some(request), head, text, Tone::Plain);
    }

    pub(crate) fn report_flush(&mut self, at: Micros, id: NodeId, batch: &[(KeyId, Version)]) {
        if !self.reports_workload() {
            return;
        }
        let names: Vec<String> = batch
            .iter()
            .take(MAX_NAMES)
            .map(|(key, v)| {
                format!("{} for {}", self.naming.value(*key, *v), self.naming.key(*key))
            })
            .collect();
        let more = batch.len().saturating_sub(MAX_NAMES);
        let more = if more > 0 { format!(" and {more} more") } else { String::new() };
        let head = format!(
            "{} flushes {}",
            self.naming.cache_head(id),
            count(batch.len() as u64, "value")
        );
        let text = format!("One operation of the database will write {}{more}.", names.join(", "));
        self.report_workload(at, head, text, Tone::Plain, Some(node_subject(id)));
    }

    pub(crate) fn report_flushed(&mut self, at: Micros, message: &Message) {
        if self.reports_workload() {
            let n = message.batch.as_ref().map_or(0, |batch| batch.len());
            let head =
                format!("{} has {}", self.naming.database_head(), count(n as u64, "flushed value"));
            let they = if n == 1 { "It survives" } else { "They survive" };
            self.report_workload(
                at,
                head,
                format!("{they} a crash of the cache from now on."),
                Tone::Plain,
                Some(DB),
            );
        }
    }

    pub(crate) fn report_flush_failed(&mut self, at: Micros, id: NodeId, message: &Message) {
        let n = message.batch.as_ref().map_or(0, |batch| batch.len()) as u64;
        let head = format!("{} cannot flush {}", self.naming.cache_head(id), count(n, "value"));
        let text = "The database has refused them. The values stay dirty, and the cache will try \
                    again."
            .into();
        self.report_workload(at, head, text, Tone::Warn, Some(node_subject(id)));
    }

    pub(crate) fn report_finished(&mut self, at: Micros, request: &Request) {
        let who = self.naming.client(request.client);
        let key = self.naming.key(request.key);
        let took = milliseconds_number(at.saturating_sub(request.began));
        if request.freshness.0.stale {
            let age = run_time(self.age_of(at, request.key, request.version));
            let head = format!(
                "{who} gets {} for {key}, which is stale",
                self.naming.value(request.key, request.version)
            );
            let text = format!(
                "That {} was replaced {age} ago, and {} was acknowledged before this read began.",
                self.naming.value_noun(),
                self.naming.value(request.key, request.freshness.0.newest)
            );
            return self.report(at, Some(request.id), head, text, Tone::Warn);
        }
        if !self.is_reported(Some(request.id)) {
            return;
        }
        let how = match request.outcome {
            Some(Outcome::Hit) => "A hit",
            Some(Outcome::Miss) => "A miss",
            Some(Outcome::Shared) => "Another request had loaded the value",
            Some(Outcome::Early) => "Loaded again before the entry expired",
            Some(Outcome::Filtered) => "The Bloom filter has no such key",
            Some(Outcome::Direct) => "Straight from the database",
            _ => "",
        };
        let (head, text) = match request.kind {
            OpKind::Write => (
                format!(
                    "{who}’s write of {} is acknowledged",
                    self.naming.value(request.key, request.version)
                ),
                format!("Writing {key} took {took} ms."),
            ),
            OpKind::Read => {
                let head = match self.absent(request.key) {
                    true => format!("{who} learns that {key} does not exist"),
                    false => format!(
                        "{who} gets {} for {key}",
                        self.naming.value(request.key, request.version)
                    ),
                };
                (head, format!("{how}: {took} ms."))
            }
        };
        self.report(at, Some(request.id), head, text, Tone::Plain);
    }

    pub(crate) fn report_failed(&mut self, at: Micros, request: &Request, why: MessageKind) {
        if !self.is_reported(Some(request.id)) {
            return;
        }
        let what = if request.kind == OpKind::Read { "read" } else { "write" };
        let head = format!(
            "{}’s {what} of {} fails",
            self.naming.client(request.client),
            self.naming.key(request.key)
        );
        let text = match why {
            MessageKind::Down => "The database is down.",
            MessageKind::Refused => {
                "The cache crashed while it was handling the write. Nobody knows whether the \
                 database got it."
            }
            _ if request.began == at => {
                "The client already has 1,000 open requests, and more are not allowed."
            }
            _ => {
                "The database is overloaded: its queue is full, or the request has waited for too \
                 long."
            }
        };
        self.report(at, Some(request.id), head, text.into(), Tone::Bad);
    }

    pub(crate) fn report_refused(&mut self, at: Micros, message: &Message) {
        if !self.is_reported(message.request) {
            return;
        }
        let (Place::Client(who), Place::Node(id)) = (message.from, message.to) else {
            return impossible!("a cache node refuses only clients");
        };
        let home = self.naming.cache_head(id);
        let who = self.naming.client(who);
        let head = format!("{home} refuses a request of {who}");
        let text = match message.kind {
            MessageKind::Get | MessageKind::Put => {
                format!("{home} is down, so {who} asks the database instead.")
            }
            _ => format!("{home} is down, so it has no entry that could be stale."),
        };
        self.report(at, message.request, head, text, Tone::Warn);
    }

    pub(crate) fn report_turned_away(&mut self, at: Micros, message: &Message, kind: MessageKind) {
        if kind != MessageKind::Overloaded
            || !self.is_reported(message.request)
            || message.batch.is_some()
        {
            return;
        }
        let waiting = match self.db.waiting.len() {
            1 => "1 operation waits".to_string(),
            n => format!("{n} operations wait"),
        };
        let text = format!(
            "The queue is full, or this request has waited for too long. {waiting} for a slot now."
        );
        let head = format!(
            "{} refuses a request for {}",
            self.naming.database_head(),
            self.naming.key(message.key)
        );
        self.report_about(at, message.request, head, text, Tone::Bad, Some(DB));
    }

    pub(crate) fn report_crash(&mut self, at: Micros, id: NodeId) {
        let Some(node) = self.node(id) else { return };
        let held = u64::from(node.held);
        let dirty = node.dirty.len() as u64;
        let entries = match held {
            0 => "It had no entries.".to_string(),
            1 => "It loses its entry.".to_string(),
            n => format!("It loses its {} entries.", grouped(n as i64)),
        };
        let dirty = match dirty {
            0 => String::new(),
            1 => " The database does not have 1 of the written values yet.".to_string(),
            n => format!(
                " The database does not have {} of the written values yet.",
                grouped(n as i64)
            ),
        };
        let text = format!(
            "{entries}{dirty} Until {} is back, clients ask the database.",
            self.naming.cache(id)
        );
        self.log_event(
            at,
            format!("{} crashes", self.naming.cache_head(id)),
            text,
            Tone::Bad,
            Some(node_subject(id)),
        );
    }

    pub(crate) fn report_restart(&mut self, at: Micros, id: NodeId) {
        let text = format!(
            "{} has no entries yet, so the next read of each key is a miss.",
            self.naming.cache_head(id)
        );
        self.log_event(
            at,
            format!("{} is back", self.naming.cache_head(id)),
            text,
            Tone::Warn,
            Some(node_subject(id)),
        );
    }

    pub(crate) fn report_down(&mut self, at: Micros) {
        let under_way = match self.db.serving.len() + self.db.waiting.len() {
            0 => "It had no work".to_string(),
            1 => "The operation that was under way fails".to_string(),
            n => format!("The {n} operations that were under way fail"),
        };
        let hits = if self.nodes.iter().all(|node| !node.up) {
            ""
        } else {
            " The cache still answers reads of the keys that it has."
        };
        let text = format!("{under_way}. New requests are refused.{hits}");
        self.log_event(
            at,
            format!("{} goes down", self.naming.database_head()),
            text,
            Tone::Bad,
            Some(DB),
        );
    }

    pub(crate) fn report_up(&mut self, at: Micros) {
        let text = "The database still has every committed write.".into();
        self.log_event(
            at,
            format!("{} is back", self.naming.database_head()),
            text,
            Tone::Plain,
            Some(DB),
        );
    }

    pub(crate) fn report_wake(&mut self, at: Micros, who: ClientId, waited: usize) {
        let name = self.naming.client(who);
        let text = match waited {
            0 => "Nothing arrived during the pause.".to_string(),
            1 => {
                format!("{name} now handles the message or request that arrived during the pause.")
            }
            n => format!(
                "{name} now handles the {n} messages and requests that arrived during the pause."
            ),
        };
        self.log_event(at, format!("{name}’s pause is over"), text, Tone::Plain, Some(client(who)));
    }

    pub(crate) fn report_burst(&mut self, at: Micros, n: u32, key: KeyId, own: bool) {
        let name = self.naming.key(key);
        let head = format!("{} of {name} at once", count(u64::from(n), "read"));
        let text = match self.entry(key) {
            _ if self.settings().is_local() => "Each server asks its own cache.".into(),
            Some(_) => format!("The cache has {name}."),
            None if self.nodes.is_empty() => {
                "There is no cache, so all of these reads ask the database.".into()
            }
            None => format!("The cache did not have {name} when they began."),
        };
        match own {
            true => self.log_event(at, head, text, Tone::Plain, Some(key_subject(key))),
            false => self.report_workload(at, head, text, Tone::Plain, Some(key_subject(key))),
        }
    }

    pub(crate) fn report_shift(&mut self, at: Micros) {
        let (first, last) = self.hot_spot();
        let text = format!(
            "80% of the requests go to {} to {} from now on.",
            self.naming.key(first),
            self.naming.key(last)
        );
        self.log_event(
            at,
            "The hot spot shifts".into(),
            text,
            Tone::Plain,
            Some(key_subject(first)),
        );
    }
}
