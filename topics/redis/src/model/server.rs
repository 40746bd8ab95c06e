//! The keys of one server, and both ways in which they expire: a command deletes an expired key
//! when it looks it up, and the server also checks samples of the keys that have a deadline.

use super::Bytes;
use super::table::{Table, hash};
use super::value::Value;
use sim::random::{Stream, stream};
use std::rc::Rc;

pub const EXPIRY_SAMPLE: usize = 20;
const ACCEPTABLE_EXPIRED_PERCENT: usize = 10;
pub const DEFAULT_MOST_PACKED: usize = 128;

#[derive(Clone, Hash)]
pub struct Entry {
    pub value: Rc<Value>,
    pub deadline_ms: Option<i64>,
}

#[derive(Clone, Hash)]
pub struct Server {
    pub keys: Table<Entry>,
    pub now_ms: i64,
    /// The setting `zset-max-listpack-entries`.
    pub most_packed: usize,
    /// The keys that the last command has moved to a larger table.
    pub moved: Vec<Bytes>,
    /// The random stream for the heights of skip list nodes.
    pub(super) chance: Stream,
    /// The hash at which the next sample begins.
    expiry_cursor: u32,
}

#[derive(Clone, Hash)]
pub struct Sample {
    pub keys: Vec<Bytes>,
    pub expired: usize,
}

impl Sample {
    /// Whether so many keys had expired that Redis takes another sample at once.
    pub fn calls_for_another(&self) -> bool {
        self.expired * 100 > self.keys.len() * ACCEPTABLE_EXPIRED_PERCENT
    }
}

impl Server {
    pub fn new(most_packed: usize, seed: u64) -> Server {
        let chance = stream(seed, "heights");
        Server {
            keys: Table::default(),
            now_ms: 0,
            most_packed,
            moved: Vec::new(),
            chance,
            expiry_cursor: 0,
        }
    }

    pub fn is_expired(&self, key: &[u8]) -> bool {
        self.ms_left(key).is_some_and(|left| left < 0)
    }

    pub fn ms_left(&self, key: &[u8]) -> Option<i64> {
        Some(self.keys.get(key)?.deadline_ms? - self.now_ms)
    }

    /// Looks at a value without deleting it if it has expired.
    pub fn peek(&self, key: &[u8]) -> Option<&Value> {
        if self.is_expired(key) {
            return None;
        }
        self.keys.get(key).map(|entry| &*entry.value)
    }

    /// Looks a key up as a command does, which deletes it if it has expired.
    pub(super) fn lookup(&mut self, key: &[u8]) -> Option<&mut Entry> {
        if self.is_expired(key) {
            self.keys.remove(key);
        }
        self.keys.get_mut(key)
    }

    pub(super) fn store(&mut self, key: &[u8], value: Value, deadline_ms: Option<i64>) {
        self.keys.insert(key, Entry { value: Rc::new(value), deadline_ms });
    }

    /// The keys with a deadline, in the order in which samples will reach them.
    pub fn expiring_keys(&self) -> Vec<Bytes> {
        let expiring = self.keys.iter().filter(|(_, entry)| entry.deadline_ms.is_some());
        let distance = |key: &Bytes| u64::from(hash(key).wrapping_sub(self.expiry_cursor));
        sim::order::sorted_by_key(expiring.map(|(key, _)| key.clone()), distance)
    }

    /// Checks the next few keys with a deadline, and deletes those that have expired.
    pub fn expire_sample(&mut self) -> Sample {
        let mut keys = self.expiring_keys();
        keys.truncate(EXPIRY_SAMPLE);
        self.expiry_cursor = keys.last().map_or(0, |key| hash(key).wrapping_add(1));
        Sample { expired: keys.iter().filter(|key| self.lookup(key).is_none()).count(), keys }
    }
}
