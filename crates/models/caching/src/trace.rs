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

/// The inverse of `coded`.
pub const fn decoded(request: u32) -> (Op, Key) {
    let op = if request & DELETE != 0 {
        Op::Delete
    } else if request & WRITE != 0 {
        Op::Write
    } else {
        Op::Read
    };
    (op, request & !(WRITE | DELETE))
}

/// A cache that replays a trace with writes and deletions. Every missed key is inserted.
#[derive(Clone, Debug)]
pub struct Replay {
    cache: Cache,
    /// For each key, whether a read that missed has just inserted it. If a write follows, the
    /// application is filling the cache, and the write does not count as another use.
    has_just_missed: Vec<bool>,
}

impl Replay {
    /// Prepares the replay of a trace whose keys are all below `keys`.
    pub fn new(cache: Cache, keys: usize) -> Replay {
        Replay { cache, has_just_missed: vec![false; keys] }
    }

    /// Handles a request. Returns whether it is a read that misses the cache.
    pub fn misses(&mut self, request: u32) -> bool {
        let (op, key) = decoded(request);
        let follows_miss = self.has_just_missed.get(key as usize) == Some(&true);

        let mut is_miss = false;
        match op {
            Op::Read => is_miss = !self.cache.request(key),
            Op::Write => {
                // The entry that was inserted after the missed read may have been evicted since, or
                // never admitted.
                let only_fills_entry = follows_miss && self.cache.contains(key);
                if !only_fills_entry {
                    self.cache.request(key);
                }
            }
            Op::Delete => {
                self.cache.remove(key);
            }
        }

        if let Some(has_just_missed) = self.has_just_missed.get_mut(key as usize) {
            *has_just_missed = is_miss;
        }
        is_miss
    }
}
