//! Text descriptions of a run: the names and states of clients, nodes, keys and requests, and the
//! picture's alt text.

use crate::naming;
use crate::picture::key_of;
use crate::protocol::Due;
use crate::settings::{CapacityUnit, ReadStrategy, Settings, WriteStrategy};
use crate::types::*;
use crate::wording::run_time;
use crate::world::World;
use draw::scene::{Subject, Token};
use explainer::words::{count, entries, milliseconds_number};
use explainer::{NameGroup, Subjects, Tone, grouped};
use sim::{Micros, decimal};

/// The `Subject` for the database, written as `db` in URLs.
pub const DB: Subject = SubjectKind::Db.subject(1);

explainer::subject_kinds! {
    pub enum SubjectKind {
        Client = "client",
        Cache = "cache",
        Key = "key",
        Request = "request",
        Db = "db",
        Message = "message",
    }
    not_in_links {
        Rank = "rank",
    }
}

impl Subjects for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;
    const NAME_GROUPS: &'static [&'static str] = &naming::GROUPS;
    const SHOP_WORDS: &'static [&'static str] =
        &["mug", "shirt", "lamp", "product", "bestseller", "price", "costs", "$"];

    fn name_groups(&self) -> Vec<NameGroup> {
        self.naming.groups(self.settings())
    }

    fn followable(&self) -> Vec<Subject> {
        if self.settings().is_steady {
            return Vec::new();
        }
        let mut all: Vec<Subject> = (0..self.clients.len() as ClientId).map(client).collect();
        all.extend((0..self.nodes.len() as NodeId).map(node));
        all.push(DB);
        all.extend(self.followed_keys().into_iter().map(key));
        let latest = self.requests.len().saturating_sub(3);
        all.extend(self.own_request().filter(|id| (*id as usize) < latest).map(request));
        all.extend(self.requests.from(latest).map(|it| request(it.id)));
        all
    }

    fn name(&self, subject: Subject) -> Option<String> {
        let index = subject.id.checked_sub(1)?;
        match SubjectKind::of(subject)? {
            SubjectKind::Client => ((index as usize) < self.clients.len())
                .then(|| self.naming.client(index as ClientId)),
            SubjectKind::Cache => {
                ((index as usize) < self.nodes.len()).then(|| self.naming.cache(index as NodeId))
            }
            SubjectKind::Db => (index == 0).then(|| self.naming.database()),
            SubjectKind::Key => (index < self.all_keys()).then(|| match self.absent(index) {
                true => format!("{}, which does not exist", self.naming.key(index)),
                false => self.naming.key(index),
            }),
            // A URL can refer to a request that has not started yet, so future requests need a name
            // too.
            SubjectKind::Request => (subject.id <= 10_000_000).then(|| match self.request(index) {
                Some(it) => {
                    let verb = if it.kind == OpKind::Read { "reads" } else { "writes" };
                    format!(
                        "request {}: {} {verb} {}",
                        subject.id,
                        self.naming.client(it.client),
                        self.naming.key(it.key)
                    )
                }
                None => format!("request {}", subject.id),
            }),
            SubjectKind::Message => {
                (subject.id <= 100_000_000).then(|| match self.message(index) {
                    Some(it) => self.message_name(it),
                    None => format!("message {}", subject.id),
                })
            }
            SubjectKind::Rank => None,
        }
    }

    fn state(&self, subject: Subject) -> Option<String> {
        let index = subject.id.checked_sub(1)?;
        match SubjectKind::of(subject)? {
            SubjectKind::Client => {
                let it = self.clients.get(index as usize)?;
                let waits = match it.open {
                    0 => "has no open requests".to_string(),
                    n => format!("waits for {}", count(n, "answer")),
                };
                Some(match it.paused {
                    Some((_, until)) => {
                        format!(
                            "is paused until {}; messages and requests waiting: {}",
                            run_time(until),
                            it.waits()
                        )
                    }
                    None => waits,
                })
            }
            SubjectKind::Cache => self.node_state(self.node(index as NodeId)?),
            SubjectKind::Db => {
                let db = &self.db;
                let slow = if db.slow > 1 {
                    format!(", {} times as slow", db.slow)
                } else {
                    String::new()
                };
                Some(match db.up {
                    false => "down".into(),
                    true => {
                        format!(
                            "{} of {} busy, {} in the queue{slow}",
                            db.serving.len(),
                            count(db.slots as u64, "slot"),
                            db.waiting.len()
                        )
                    }
                })
            }
            SubjectKind::Key => self.key_state(index),
            SubjectKind::Request => Some(self.request_state(self.request(index)?)),
            SubjectKind::Message => {
                let it = self.message(index)?;
                Some(format!("sent at {}, arrives at {}", run_time(it.sent), run_time(it.arrives)))
            }
            SubjectKind::Rank => None,
        }
    }

    /// Describes the whole picture, for people who cannot see it.
    fn describe(&self, at: Micros) -> String {
        if let Some(words) = self.steady_state_in_words() {
            return words;
        }
        let mut out = format!("At {}. ", run_time(at));
        for id in 0..self.clients.len() as ClientId {
            out += &format!(
                "{} {}. ",
                self.naming.client(id),
                self.state(client(id)).unwrap_or_default()
            );
        }
        for id in 0..self.nodes.len() as NodeId {
            let name = self.naming.cache_head(id);
            out += &format!("{name}: {}. ", self.state(node(id)).unwrap_or_default());
            let lists = self.node(id).map(|node| node.cache.lists()).unwrap_or_default();
            for list in lists.iter().filter(|list| !list.ghost && !list.entries.is_empty()) {
                let keys: Vec<String> =
                    list.entries.iter().take(12).map(|it| self.naming.key(it.key)).collect();
                let more = list.entries.len().saturating_sub(12);
                let more = if more > 0 { format!(" and {more} more") } else { String::new() };
                out += &format!("{}: {}{more}. ", list.name, keys.join(", "));
            }
        }
        out +=
            &format!("{}: {}. ", self.naming.database_head(), self.state(DB).unwrap_or_default());
        let flying = self.in_flight(at).count() as u64;
        if flying > 0 {
            out += &format!("{} on the way.", count(flying, "message"));
        }
        out.trim_end().to_string()
    }

    /// A key, a request and a message have the colour of their product.
    fn ink(&self, subject: Subject) -> Option<Token> {
        key_of(self, subject).map(|key| self.naming.colour(key))
    }

    /// `db` stands for `db-1`.
    fn subject(word: &str) -> Option<Subject> {
        if word == SubjectKind::Db.key() { Some(DB) } else { Subject::read(word, Self::KINDS) }
    }
}

fn kb(bytes: u64) -> String {
    decimal::fixed(bytes as f64 / 1_000.0, 1)
}

impl Settings {
    /// Describes the read strategy and the write strategy in two sentences.
    fn strategies_in_words(&self) -> String {
        let read = match self.read {
            ReadStrategy::NoCache => {
                return "There is no cache: every read and write goes to the database.".into();
            }
            ReadStrategy::Aside => "Clients ask the cache first, and then the database",
            ReadStrategy::Through => "The cache loads missing keys from the database",
            ReadStrategy::RefreshAhead => {
                "The cache loads missing keys, and reloads entries that will soon expire"
            }
        };
        let write = match self.write {
            WriteStrategy::Around => "Writes go to the database only",
            WriteStrategy::Delete => "A write also deletes the cache’s entry",
            WriteStrategy::DeleteFirst => "A write first deletes the cache’s entry",
            WriteStrategy::Set => "A write also sets the cache’s entry",
            WriteStrategy::ChangeLog => {
                "The database’s change log deletes the entries of written keys"
            }
            WriteStrategy::Through => "Writes go through the cache to the database",
            WriteStrategy::Back => "Writes go to the cache, and later to the database",
        };
        format!("{read}. {write}.")
    }
}

impl World {
    fn steady_state_in_words(&self) -> Option<String> {
        Some(match self.setup.steady_state.as_ref()? {
            Ok(state) => [state.result(), state.comparison(), state.assumptions()].join(" "),
            Err(why) => why.to_string(),
        })
    }

    /// Logs the run's first event, which lists the clients, the cache nodes and their strategies.
    pub(super) fn report_start(&mut self) {
        if let Some(state) = &self.setup.steady_state {
            let text = state.as_ref().map_or_else(|why| why.to_string(), |state| state.result());
            return self.log_event(0, "After a long time".into(), text, Tone::Plain, None);
        }
        let settings = self.settings();
        let head = match self.nodes.is_empty() {
            true => format!("{} and a database", count(self.clients.len() as u64, "client")),
            false if settings.is_local() => {
                format!("{} and a database", count(self.nodes.len(), "local cache"))
            }
            false => {
                let caches = if self.nodes.len() == 1 {
                    "a cache".into()
                } else {
                    count(self.nodes.len() as u64, "cache node")
                };
                format!("{}, {caches} and a database", count(self.clients.len() as u64, "client"))
            }
        };
        let text = settings.strategies_in_words();
        self.log_event(0, head, text, Tone::Plain, None);
    }

    fn place_name(&self, place: Place) -> String {
        match place {
            Place::Client(id) => self.naming.client(id),
            Place::Node(id) => self.naming.cache(id),
            Place::Db => self.naming.database(),
        }
    }

    /// Describes a message, including its sender and receiver.
    pub fn message_name(&self, message: &Message) -> String {
        let what = self.message_words(message);
        format!("{what}: {} to {}", self.place_name(message.from), self.place_name(message.to))
    }

    /// The content of a message in a word or two, such as “get the mug”.
    pub fn message_words(&self, message: &Message) -> String {
        use MessageKind as Kind;
        let key = self.naming.key(message.key);
        let value = || format!("{key} = {}", self.version_name(message.key, message.version));
        match message.kind {
            Kind::Get => format!("get {key}"),
            Kind::Value | Kind::Row => value(),
            Kind::Miss if message.token != 0 => format!("a lease for {key}"),
            Kind::Miss => format!("{key} is not there"),
            Kind::Wait => format!("wait for {key}"),
            Kind::Set => format!("set {}", value()),
            Kind::Stored => format!("{key} stored"),
            Kind::Delete => format!("delete {key}"),
            Kind::Deleted => format!("{key} deleted"),
            Kind::Put | Kind::Write => format!("write {key}"),
            Kind::Accepted => format!("{} accepted", value()),
            Kind::Query => format!("read {key}"),
            Kind::Committed => format!("{} committed", value()),
            Kind::Flush => format!(
                "flush {}",
                count(message.batch.as_ref().map_or(0, |it| it.len() as u64), "value")
            ),
            Kind::Flushed => "flushed".into(),
            Kind::Invalidate => format!("delete {key}"),
            Kind::Refused => "refused".into(),
            Kind::Down => "down".into(),
            Kind::Overloaded => "overloaded".into(),
        }
    }

    fn node_state(&self, node: &Node) -> Option<String> {
        if !node.up {
            return Some("down".into());
        }
        let holds = match self.settings().capacity_unit {
            CapacityUnit::Kilobytes => {
                format!(
                    "holds {} of {} kB in {}",
                    kb(node.used),
                    kb(self.room),
                    entries(node.held.into())
                )
            }
            CapacityUnit::Entries => {
                format!("holds {} of {}", grouped(node.held.into()), entries(self.room))
            }
        };
        let stale =
            node.entries.iter().flatten().filter(|entry| self.stale_since(entry).is_some()).count();
        let stale = if stale > 0 { format!(", {stale} stale") } else { String::new() };
        let dirty = if node.dirty.is_empty() {
            String::new()
        } else {
            format!(", {} dirty", node.dirty.len())
        };
        let loads = if node.loads.is_empty() {
            String::new()
        } else {
            format!(", {} under way", count(node.loads.len() as u64, "load"))
        };
        let leases = if node.leases.is_empty() {
            String::new()
        } else {
            format!(", {} given out", count(node.leases.len() as u64, "lease"))
        };
        Some([holds, stale, dirty, loads, leases].concat())
    }

    fn key_state(&self, key: KeyId) -> Option<String> {
        let db = match self.absent(key) {
            true if key < self.all_keys() => "the database has no such key".to_string(),
            true => return None,
            false => format!("{} in the database", self.naming.value(key, self.row(key).version)),
        };
        let copies = self.holders(key).filter_map(|id| self.copy_state(id, key));
        Some(copies.chain([db]).collect::<Vec<_>>().join("; "))
    }

    fn copy_state(&self, home: NodeId, key: KeyId) -> Option<String> {
        let node = self.node(home)?;
        Some(match node.entry(key) {
            None => match node.dirty(key) {
                Some(dirty) => {
                    format!("{} in the flush buffer", self.naming.value(key, dirty.version))
                }
                None => format!("not in {}", self.naming.cache(home)),
            },
            Some(entry) => {
                let stale = if self.stale_since(entry).is_some() { ", stale" } else { "" };
                let dirty = if node.is_dirty(key) { ", dirty" } else { "" };
                format!(
                    "{} in {}{stale}{dirty}",
                    self.version_name(key, entry.version),
                    self.naming.cache(home)
                )
            }
        })
    }

    /// Whether the answer to this request has arrived, but the client is paused and has not read it
    /// yet.
    pub fn waits_unread(&self, it: &Request) -> bool {
        let client =
            self.clients.get(usize::from(it.client)).filter(|client| client.paused.is_some());
        client.is_some_and(|client| {
            client
                .inbox
                .iter()
                .any(|due| matches!(due, Due::Deliver(message) if message.request == Some(it.id)))
        })
    }

    /// Whether this read waits for the cache to load its key from the database.
    pub fn loads_for(&self, it: &Request) -> bool {
        let Some(node) = self.cache_for(it).and_then(|home| self.node(home)) else { return false };
        let mine = |load: &Load| load.leader == Some(it.id) || load.waiting.contains(&it.id);
        it.kind == OpKind::Read && node.loads.iter().any(mine)
    }

    fn request_state(&self, it: &Request) -> String {
        match it.phase {
            _ if self.waits_unread(it) => "its answer waits, because the client is paused".into(),
            Phase::Held => "held up, because the client is paused".into(),
            Phase::Cache if self.loads_for(it) => "the cache loads its key".into(),
            Phase::Cache => "with the cache".into(),
            Phase::Waiting => "waits for a load that another request has begun".into(),
            Phase::Database => "with the database".into(),
            Phase::UpdatingEntry => "committed; the client now updates the cache".into(),
            Phase::Done => {
                let took = milliseconds_number(it.latency().unwrap_or(0));
                let what = self.version_name(it.key, it.version);
                match it.outcome {
                    Some(Outcome::Failed) => "failed".into(),
                    _ if self.is_stale(it) => format!("read {what}, stale, in {took} ms"),
                    Some(Outcome::Written) => format!("wrote {what} in {took} ms"),
                    Some(Outcome::Hit) => format!("a hit: {what} in {took} ms"),
                    Some(Outcome::Miss) => format!("a miss: {what} in {took} ms"),
                    _ => format!("read {what} in {took} ms"),
                }
            }
        }
    }
}

pub fn client(id: ClientId) -> Subject {
    SubjectKind::Client.subject(u32::from(id) + 1)
}

pub fn node(id: NodeId) -> Subject {
    SubjectKind::Cache.subject(u32::from(id) + 1)
}

pub fn key(id: KeyId) -> Subject {
    SubjectKind::Key.subject(id + 1)
}

/// The `Subject` for a request. `id` is 0-based; URLs and the UI number requests from 1.
pub fn request(id: RequestId) -> Subject {
    SubjectKind::Request.subject(id + 1)
}

/// The `Subject` for a message. `id` is 0-based; URLs and the UI number messages from 1.
pub fn message(id: u32) -> Subject {
    SubjectKind::Message.subject(id + 1)
}
