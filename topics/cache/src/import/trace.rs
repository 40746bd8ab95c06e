//! An imported trace: a sequence of requests by numeric key ID, plus key names and sizes where
//! available.
//!
//! [`TraceBuilder`] numbers the keys as they appear, and turns expiries and flushes into deletions
//! of single keys. A `space` is the number of a Redis database.

use crate::model::trace::{Op, Replay, coded, decoded};
use crate::model::{Cache, Interner, Key, Policy};
use explainer::grouped;
use explainer::own_data::{Finding, Span};
use explainer::words::percent_number;
use sim::decimal::fixed;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BinaryHeap};
use std::mem::take;
use std::rc::Rc;

/// Only this many key names are stored, in order of first appearance. Popular keys tend to appear
/// early.
const MAX_NAMES: usize = 1 << 16;
/// At most this many bytes of a key's name are kept.
const MAX_NAME_LENGTH: usize = 48;
/// A key's name is cut off after any of these, since a secret may follow. “eyj” begins a JWT.
const BEFORE_SECRETS: [&str; 6] = ["token=", "token:", "password=", "secret=", "key=", "eyj"];

/// What a trace proves about a key in the real cache. A read proves nothing, because its reply is
/// not shown.
pub enum KeyState {
    Unknown,
    Removed,
    /// The expiry is a time in seconds, if the trace has set one.
    Written {
        expiry: Option<f64>,
    },
}

/// A trace that is being read.
#[derive(Default)]
pub struct TraceBuilder {
    pub keys: Interner,
    /// The requests, as the module `model::trace` encodes them.
    pub requests: Vec<u32>,
    pub reads: u64,
    pub writes: u64,
    /// The number of deletions. Deletions of keys that did not exist do not count.
    pub deleted: u64,
    /// The number of keys that have expired.
    pub expired: u64,
    /// Where the keys of the first requests are in the paste.
    pub spans: Vec<(Key, Span)>,
    names: Vec<String>,
    /// The latest known size of each key; empty if none is known.
    sizes: Vec<u32>,
    /// For each key, whether it was requested since its last deletion.
    live: Vec<bool>,
    /// For each key, whether it was last written or removed. `None`: neither has happened.
    exists: Vec<Option<bool>>,
    /// For each database of Redis, the keys that were added since the database was last emptied.
    spaces: BTreeMap<u64, Vec<Key>>,
    /// When each key expires, in µs.
    expires_at: Vec<u64>,
    /// A min-heap of expiry timestamps. It may contain outdated entries for keys whose expiry has
    /// since changed.
    due: BinaryHeap<Reverse<(u64, Key)>>,
}

/// Marks a size that is not known.
const UNKNOWN: u32 = u32::MAX;
/// Marks a key that does not expire.
const NEVER: u64 = u64::MAX;

/// A key's place in a list, which grows as needed.
fn entry<T: Clone>(list: &mut Vec<T>, key: Key, filler: T) -> &mut T {
    list.resize(list.len().max(key as usize + 1), filler);
    &mut list[key as usize]
}

/// A key's name as it is shown: shortened, and without secrets.
fn shown(name: &[u8]) -> String {
    let text = String::from_utf8_lossy(name.get(..MAX_NAME_LENGTH).unwrap_or(name))
        .replace(char::is_control, "");
    let lower = text.to_ascii_lowercase();
    match BEFORE_SECRETS.iter().filter_map(|sign| Some(lower.find(sign)? + sign.len())).min() {
        Some(secret) => format!("{}…", &text[..secret]),
        None if name.len() >= MAX_NAME_LENGTH => text + "…",
        None => text,
    }
}

impl TraceBuilder {
    /// Adds a read or write of a key. Only Redis has a database (`space`), which can be emptied.
    pub fn add_request(
        &mut self,
        op: Op,
        name: &[u8],
        space: Option<u64>,
        size: Option<u32>,
    ) -> Key {
        let key = self.keys.key(name, space.unwrap_or(0));
        self.requests.push(coded(op, key));
        if op == Op::Read {
            self.reads += 1;
        } else {
            self.writes += 1;
        }
        if op == Op::Write {
            *entry(&mut self.exists, key, None) = Some(true);
        }
        let was_live = std::mem::replace(entry(&mut self.live, key, false), true);
        if key as usize == self.names.len() && self.names.len() < MAX_NAMES {
            self.names.push(shown(name));
        }
        if let Some(size) = size {
            *entry(&mut self.sizes, key, UNKNOWN) = size;
        }
        if let Some(space) = space
            && !was_live
        {
            self.spaces.entry(space).or_default().push(key);
        }
        key
    }

    pub fn state(&self, name: &[u8], space: u64) -> KeyState {
        let Some(key) = self.keys.known(name, space) else { return KeyState::Unknown };
        let expiry =
            self.expires_at.get(key as usize).filter(|at| **at != NEVER).map(|at| *at as f64 / 1e6);
        match self.exists.get(key as usize).copied().flatten() {
            Some(true) => KeyState::Written { expiry },
            Some(false) => KeyState::Removed,
            None => KeyState::Unknown,
        }
    }

    /// Removes a key. Returns `false` if it did not exist.
    fn remove(&mut self, key: Key) -> bool {
        let Some(live) = self.live.get_mut(key as usize).filter(|live| **live) else {
            return false;
        };
        *live = false;
        *entry(&mut self.exists, key, None) = Some(false);
        if let Some(expires_at) = self.expires_at.get_mut(key as usize) {
            *expires_at = NEVER;
        }
        self.requests.push(coded(Op::Delete, key));
        true
    }

    /// Adds a deletion, unless the key did not exist.
    pub fn delete(&mut self, name: &[u8], space: u64) {
        if let Some(key) = self.keys.known(name, space)
            && self.remove(key)
        {
            self.deleted += 1;
        }
    }

    /// Deletes all keys of a database; `None`: of all databases.
    pub fn flush(&mut self, space: Option<u64>) {
        let gone = match space {
            Some(space) => self.spaces.remove(&space).unwrap_or_default(),
            None => take(&mut self.spaces).into_values().flatten().collect(),
        };
        for key in gone {
            if self.remove(key) {
                self.deleted += 1;
            }
        }
    }

    /// Sets when a key expires, in seconds; `None`: never.
    pub fn set_expiry(&mut self, name: &[u8], space: u64, at: Option<f64>) {
        if at.is_none() && self.expires_at.is_empty() {
            return;
        }
        let Some(key) =
            self.keys.known(name, space).filter(|key| self.live.get(*key as usize) == Some(&true))
        else {
            return;
        };
        let at = at.map(|at| (at * 1e6).clamp(0.0, 1e18) as u64);
        *entry(&mut self.expires_at, key, NEVER) = at.unwrap_or(NEVER);
        if let Some(at) = at {
            self.due.push(Reverse((at, key)));
        }
    }

    /// Deletes the keys that have expired by the timestamp `now`, in seconds.
    pub fn expire_until(&mut self, now: f64) {
        let now = (now * 1e6).clamp(0.0, 1e18) as u64;
        while let Some(&Reverse((at, key))) = self.due.peek()
            && at <= now
        {
            self.due.pop();
            let is_current = self.expires_at.get(key as usize) == Some(&at);
            if is_current && self.remove(key) {
                self.expired += 1;
            }
        }
    }

    /// Turns writes into reads, for a trace without any reads. A read is encoded as its bare key.
    pub fn writes_as_reads(&mut self) {
        for request in &mut self.requests {
            if let (Op::Write, key) = decoded(*request) {
                *request = key;
            }
        }
        self.reads = take(&mut self.writes);
    }
}

/// A complete trace. Its keys are numbered from 0 without gaps.
pub struct Trace {
    /// The requests, as the module `model::trace` encodes them.
    pub requests: Rc<Vec<u32>>,
    pub reads: u64,
    pub keys: u32,
    /// The mean size of the values whose size is known, in bytes.
    pub size: Option<f64>,
    /// The time from the first to the last request, if the trace has times.
    pub seconds: Option<f64>,
    pub spans: Vec<(Key, Span)>,
    names: Vec<String>,
}

impl Trace {
    pub fn new(builder: &mut TraceBuilder, seconds: Option<f64>) -> Trace {
        let known_sizes = || builder.sizes.iter().filter(|size| **size != UNKNOWN);
        let sum: f64 = known_sizes().map(|size| f64::from(*size)).sum();
        let n = known_sizes().count();
        Trace {
            size: (n > 0).then(|| sum / n as f64),
            keys: builder.keys.len(),
            reads: builder.reads,
            requests: Rc::new(take(&mut builder.requests)),
            seconds,
            spans: take(&mut builder.spans),
            names: take(&mut builder.names),
        }
    }

    /// The cache size, in entries, that `headline` reports on: 1,000, 100 or 10, or the key count
    /// for a tiny trace.
    pub fn headline_size(&self) -> u64 {
        [1_000, 100, 10]
            .into_iter()
            .find(|size| *size < u64::from(self.keys))
            .unwrap_or(u64::from(self.keys))
    }

    /// Whether the hit ratio is given at once. Otherwise it comes with the analysis.
    pub fn is_quickly_replayed(&self) -> bool {
        self.requests.len() <= 1_000_000
    }

    pub fn noun(&self) -> &'static str {
        if self.reads < self.requests.len() as u64 { "read" } else { "request" }
    }

    pub fn lru_hit_ratio(&self) -> f64 {
        let size = self.headline_size();
        let mut cache = Replay::new(Cache::new(Policy::Lru, size, 0), self.keys as usize);
        let misses = self.requests.iter().filter(|request| cache.misses(**request)).count() as f64;
        1.0 - misses / self.reads.max(1) as f64
    }

    /// The finding that states the hit ratio `hits` of an LRU cache of `headline_size` entries.
    pub fn headline(&self, hits: f64) -> Finding {
        let share = match hits * 100.0 {
            share if (1.0..=99.0).contains(&share) => fixed(libm::round(share), 0),
            share if share == 0.0 || share == 100.0 => fixed(share, 0),
            _ => percent_number(hits),
        };
        let size = self.headline_size();
        let room = match self.keys {
            1 => "in a cache with room for one key".to_string(),
            2 => "in a cache with room for both keys".to_string(),
            keys if size == u64::from(keys) => format!("in a cache with room for all {keys} keys"),
            _ => format!("in an LRU cache of {} entries", grouped(size as i64)),
        };
        Finding::note(format!("{share}% of your {}s would be hits {room}.", self.noun()))
            .on_field("key")
    }

    /// The name of a key, if it was kept. A long name is cut.
    pub fn name(&self, key: Key) -> Option<String> {
        self.names.get(key as usize).cloned()
    }
}
