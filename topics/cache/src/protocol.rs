//! Clients, cache nodes and a database at one moment. Their rules are in `clients`, `node`,
//! `entries` and `database`.

use crate::model::{Bloom, Cache};
use crate::naming::Naming;
use crate::observer::{Observer, Sealed};
use crate::settings::Settings;
use crate::steady_state::SteadyState;
use crate::types::*;
use crate::workload::{RandomStreams, WorkloadState};
use explainer::Names;
use hashes::jump;
use sim::cow_vec::CowVec;
use sim::random::stream;
use sim::{Micros, Queue, zipf};
use std::collections::VecDeque;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// The parts of a run that never change.
pub struct Setup {
    /// Within the limits of a run.
    pub settings: Settings,
    /// As the reader has chosen them.
    pub(super) chosen: Settings,
    /// If the settings ask for it in place of a run: the steady state, or why there is none.
    pub steady_state: Option<Result<SteadyState, &'static str>>,
    pub seed: u64,
    /// The number of keys in the database. The same number of nonexistent keys can also be
    /// requested.
    pub keys: KeyId,
    /// For each key, the cache node that stores it.
    pub homes: Vec<NodeId>,
    /// For each key, the size of its value in bytes, or 1 if the capacity is a number of entries.
    pub sizes: Vec<u32>,
    pub(super) popularity: zipf::Table,
    /// The Bloom filter of all existing keys, if the settings ask for one.
    pub bloom: Option<Bloom>,
    /// The interval between statistics samples.
    pub sample: Micros,
}

/// A scheduled event.
#[derive(Clone, Debug, Hash)]
pub(super) enum Due {
    /// A message arrives.
    Deliver(Rc<Message>),
    /// A client starts a request that was made during its pause.
    Begin(RequestId),
    /// A client asks the cache again, after waiting for a lease.
    Retry(RequestId),
    /// A client stores a value that it has loaded and then held.
    Store(RequestId),
    /// The database finishes an operation.
    Served(u32),
    /// The workload makes its next request.
    Arrive,
    /// The workload starts its next burst of reads.
    Burst,
    /// The workload's hot spot moves to other keys.
    Shift,
    /// A client's pause ends.
    Wake(ClientId),
    /// A cache entry's TTL expires. The timestamp is when the value was stored; the event is
    /// ignored if the value has been replaced since.
    Expire(NodeId, KeyId, Micros),
    /// A cache entry has been stale for the maximum allowed time. The timestamp is when it became
    /// stale; the event is ignored if the entry has been removed or replaced since.
    Bound(NodeId, KeyId, Micros),
    /// A write-back flush is due. The `u32` is the node's crash count when the flush was scheduled;
    /// the flush is dropped if the node has crashed since.
    Flush(NodeId, u32),
    /// The change log reports a commit to the cache.
    Log(KeyId),
    /// The next statistics sample is due.
    Sample,
    /// The first cache node crashes, as the settings say.
    Crash,
}

#[derive(Clone)]
pub struct Protocol {
    pub setup: Rc<Setup>,
    pub(crate) naming: Rc<Naming>,
    pub clients: Vec<Client>,
    pub nodes: Vec<Rc<Node>>,
    pub db: Rc<Database>,
    /// All requests of the run, indexed by `RequestId`.
    pub requests: CowVec<Request>,
    /// All commits, oldest first. `Row::commits` locates each key's latest commit in this list.
    pub commits: CowVec<Commit>,
    /// The moment up to which the world has been simulated.
    pub now: Micros,
    pub(super) observer: Observer,
    /// The workload generator's state between requests.
    pub work: WorkloadState,
    /// The capacity of each cache node, in entries or in bytes.
    pub room: u64,
    /// Write-back: acknowledged writes that were on their way to the database when their cache
    /// crashed.
    pub(super) orphans: Vec<Orphan>,
    pub(super) loses_next_delete: bool,
    pub(super) queue: Queue<Due>,
    pub(super) random: RandomStreams,
    pub(super) next_message: u32,
    pub(super) next_token: u32,
}

impl Hash for Protocol {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.clients, &self.nodes, &self.db, &self.requests, &self.commits, &self.observer)
            .hash(state);
        (&self.work, self.room, self.loses_next_delete).hash(state);
        (&self.orphans, &self.queue, &self.random, self.next_message, self.next_token).hash(state);
    }
}

impl Setup {
    pub(super) fn new(settings: &Settings, seed: u64) -> Setup {
        let steady_state = settings.is_steady.then(|| SteadyState::of(settings));
        let chosen = settings.clone();
        let settings = &settings.within_limits();
        let keys = settings.keys;
        let nodes = settings.nodes;
        let home = |key: KeyId| {
            let name = format!("k{}", key + 1);
            jump(xxhash_rust::xxh64::xxh64(name.as_bytes(), 0), nodes) as NodeId
        };
        Setup {
            settings: settings.clone(),
            chosen,
            steady_state,
            seed,
            keys,
            homes: (0..2 * keys).map(home).collect(),
            sizes: crate::workload::sizes(settings, seed, keys),
            popularity: zipf::Table::new(keys, f64::from(settings.skew) / 100.0),
            bloom: crate::workload::filter(settings, keys),
            sample: settings.sample_interval(),
        }
    }
}

impl Protocol {
    pub(super) fn new(settings: &Settings, seed: u64, names: &Names) -> Protocol {
        let setup = Rc::new(Setup::new(settings, seed));
        let all = 2 * setup.keys as usize;
        let mut rows = CowVec::default();
        let mut entries = CowVec::default();
        for _ in 0..all {
            rows.push(Row::default());
            entries.push(None);
        }
        let node = |id: u64| Node {
            up: true,
            since: 0,
            life: 0,
            cache: Cache::new(
                settings.eviction.policy(),
                settings.room(),
                stream(seed, "cache eviction").next_u64() ^ id,
            ),
            entries: entries.clone(),
            held: 0,
            used: 0,
            dirty: Vec::new(),
            loads: Vec::new(),
            leases: Vec::new(),
            puts: Vec::new(),
            tally: Sealed::default(),
            flushing: false,
        };
        let nodes = if settings.cached() { u64::from(setup.settings.nodes) } else { 0 };
        let db = Database {
            up: true,
            since: 0,
            slow: 1,
            slots: settings.database_slots,
            serving: Vec::new(),
            waiting: VecDeque::new(),
            rows,
            next: 0,
        };
        Protocol {
            clients: vec![Client::default(); settings.clients],
            nodes: (0..nodes).map(|id| Rc::new(node(id))).collect(),
            db: Rc::new(db),
            requests: CowVec::default(),
            commits: CowVec::default(),
            now: 0,
            observer: Observer::default(),
            work: WorkloadState::default(),
            room: settings.room(),
            orphans: Vec::new(),
            loses_next_delete: false,
            queue: Queue::default(),
            random: RandomStreams::new(seed),
            next_message: 0,
            next_token: 0,
            naming: Rc::new(Naming::new(&setup.settings, names)),
            setup,
        }
    }

    /// The moment at which all requests, messages and other work that are under way now will have
    /// ended.
    pub(super) fn work_ends(&self) -> Micros {
        let counts = |due: &Due| match due {
            Due::Expire(..) | Due::Bound(..) | Due::Sample => false,
            // Flush retries change nothing while the database is down, so they do not count as
            // pending work. A flush whose cache has since crashed does count, because its writes
            // may be lost.
            Due::Flush(..) => self.db.up,
            Due::Deliver(message) if message.batch.is_some() => {
                self.db.up || !self.orphans.is_empty()
            }
            _ => true,
        };
        let due = self.queue.iter().filter(|(_, due)| counts(due)).map(|(at, _)| at).max();
        due.unwrap_or(0).max(self.settings().workload_length())
    }

    pub(super) fn handle(&mut self, at: Micros, due: Due) {
        let receiver = match &due {
            Due::Deliver(message) => match message.to {
                Place::Client(id) => Some(id),
                Place::Node(id) if self.settings().is_local() => Some(id),
                _ => None,
            },
            Due::Begin(id) | Due::Retry(id) | Due::Store(id) => {
                self.request(*id).map(|request| request.client)
            }
            _ => None,
        };
        // A paused client handles its messages and requests after the pause, in order.
        if let Some(client) = receiver.and_then(|id| self.clients.get_mut(usize::from(id)))
            && client.paused.is_some()
        {
            client.inbox.push_back(due);
            return;
        }
        match due {
            Due::Deliver(message) => self.deliver(at, &message),
            Due::Begin(id) => self.begin(at, id),
            Due::Retry(id) => self.retry(at, id),
            Due::Store(id) => self.store_loaded(at, id),
            Due::Served(job) => self.served(at, job),
            Due::Arrive => self.arrive(at),
            Due::Burst => self.burst_due(at),
            Due::Shift => self.shift(at),
            Due::Wake(client) => self.wake(at, client),
            Due::Expire(node, key, since) => self.expire_due(at, node, key, since),
            Due::Bound(node, key, since) => self.check_bound(at, node, key, since),
            Due::Flush(node, life) => self.flush_due(at, node, life),
            Due::Log(key) => self.invalidate_copies(at, Place::Db, key),
            Due::Sample => self.sample(at),
            Due::Crash if self.node(0).is_some_and(|node| node.up) => {
                self.observer.forget_action();
                self.crash(at, 0);
            }
            // The user has crashed the node already.
            Due::Crash => {}
        }
    }

    /// Hands an arriving message to its receiver.
    fn deliver(&mut self, at: Micros, message: &Rc<Message>) {
        self.observer.forget_messages(at);
        match message.to {
            Place::Client(id) => self.client_gets(at, id, message),
            Place::Node(id) => self.node_gets(at, id, message),
            Place::Db => self.db_gets(at, message),
        }
    }

    pub(super) fn settings(&self) -> &Settings {
        &self.setup.settings
    }

    pub fn node(&self, id: NodeId) -> Option<&Node> {
        self.nodes.get(usize::from(id)).map(|node| &**node)
    }
    /// The protocol changes only nodes, requests and rows that exist, so their getters assert that.
    pub(super) fn node_mut(&mut self, id: NodeId) -> Option<&mut Node> {
        debug_assert!(usize::from(id) < self.nodes.len(), "there is no node {id}");
        self.nodes.get_mut(usize::from(id)).map(Rc::make_mut)
    }
    pub(super) fn db_mut(&mut self) -> &mut Database {
        Rc::make_mut(&mut self.db)
    }
    pub fn request(&self, id: RequestId) -> Option<&Request> {
        self.requests.get(id as usize)
    }
    pub(super) fn request_mut(&mut self, id: RequestId) -> Option<&mut Request> {
        debug_assert!((id as usize) < self.requests.len(), "there is no request {id}");
        self.requests.get_mut(id as usize)
    }
    /// A request that a message or a timer names. No request is ever dropped.
    pub(super) fn known_request(&self, id: RequestId) -> Option<&Request> {
        debug_assert!((id as usize) < self.requests.len(), "there is no request {id}");
        self.request(id)
    }
    pub(super) fn client_mut(&mut self, id: ClientId) -> Option<&mut Client> {
        debug_assert!(usize::from(id) < self.clients.len(), "there is no client {id}");
        self.clients.get_mut(usize::from(id))
    }
    pub fn row(&self, key: KeyId) -> Row {
        self.db.rows.get(key as usize).copied().unwrap_or_default()
    }
    pub(super) fn row_mut(&mut self, key: KeyId) -> Option<&mut Row> {
        debug_assert!(key < self.all_keys(), "there is no key {key}");
        self.db_mut().rows.get_mut(key as usize)
    }

    /// Gives a write of a key its version, which replaces the one before.
    pub(super) fn issue_version(&mut self, at: Micros, key: KeyId) -> Option<Version> {
        self.observer.note_replaced(at, key);
        let row = self.row_mut(key)?;
        row.issued += 1;
        Some(row.issued)
    }

    /// The number of all keys, existing and absent ones.
    pub fn all_keys(&self) -> KeyId {
        2 * self.setup.keys
    }
    /// Whether the key does not exist in the database.
    pub fn absent(&self, key: KeyId) -> bool {
        key >= self.setup.keys
    }
    pub fn size(&self, key: KeyId) -> u32 {
        self.setup.sizes.get(key as usize).copied().unwrap_or(1)
    }

    /// The commits of a key, the latest first.
    pub fn commits_of(&self, key: KeyId) -> impl Iterator<Item = &Commit> {
        let mut next = self.row(key).commits;
        std::iter::from_fn(move || {
            let commit = self.commits.get((next as usize).checked_sub(1)?)?;
            next = commit.before;
            Some(commit)
        })
    }

    /// Sends a message, and keeps it for the pictures.
    pub(super) fn send(&mut self, at: Micros, mut message: Message) {
        let way = match (message.from, message.to) {
            (Place::Db, _) | (_, Place::Db) => self.settings().to_db(),
            _ if message.kind == MessageKind::Invalidate => {
                self.settings().broadcast_delay.micros()
            }
            _ => self.settings().to_cache(),
        };
        message.id = self.next_message;
        self.next_message = self.next_message.wrapping_add(1);
        message.sent = at;
        message.arrives = at + way;
        let message = Rc::new(message);
        self.observer.keep_message(at, message.clone());
        self.queue.schedule(at + way, Due::Deliver(message));
    }
}
