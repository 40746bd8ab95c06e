//! Stores each request of a trace as one number. A plain key number is a read; the two highest bits
//! mark writes and deletions.

use super::{Cache, Key};

const WRITE: u32 = 1 << 30;
const DELETE: u32 = 1 << 31;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Op {
    Read,
    /// The request stores a value, either a new one or in place of an old one.
    Write,
    /// The entry was deleted or has expired.
    Delete,
}

/// Encodes an operation and its key as one number.
pub const fn coded(op: Op, key: Key) -> u32 {
    match op {
        Op::Read => key,
        Op::Write => key | WRITE,
        Op::Delete => key | DELETE,
    }
}

pub const fn decoded(request: u32) -> (Op, Key) {
    let key = request & !(WRITE | DELETE);
    match request {
        _ if request & DELETE != 0 => (Op::Delete, key),
        _ if request & WRITE != 0 => (Op::Write, key),
        _ => (Op::Read, key),
    }
}

/// A cache that replays a trace with writes and deletions. Every missed key is inserted.
#[derive(Clone, Debug)]
pub struct Replay {
    cache: Cache,
    /// For each key, whether a read that missed has just inserted it. If a write follows, the
    /// application is filling the cache, and the write does not count as another use.
    fresh: Vec<bool>,
}

impl Replay {
    /// Prepares the replay of a trace whose keys are all below `keys`.
    pub fn new(cache: Cache, keys: usize) -> Replay {
        Replay { cache, fresh: vec![false; keys] }
    }

    /// Handles a request. Returns whether it is a read that misses the cache.
    pub fn misses(&mut self, request: u32) -> bool {
        let (op, key) = decoded(request);
        let fresh = self
            .fresh
            .get_mut(key as usize)
            .map(|fresh| std::mem::replace(fresh, false))
            .unwrap_or_default();
        match op {
            Op::Read => {
                let missed = !self.cache.request(key);
                if let Some(fresh) = self.fresh.get_mut(key as usize) {
                    *fresh = missed;
                }
                missed
            }
            Op::Write => {
                // The entry that was inserted after the missed read may have been evicted since, or
                // never admitted.
                if !(fresh && self.cache.contains(key)) {
                    self.cache.request(key);
                }
                false
            }
            Op::Delete => {
                self.cache.remove(key);
                false
            }
        }
    }
}
