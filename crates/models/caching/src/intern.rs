//! Interns the keys of a trace as consecutive integer ids. Keys are compared only by their
//! xxHash64, so colliding keys share an id. With ten million keys, the chance of any collision is 3
//! in a million (n² / 2^65).

use super::Key;
use xxhash_rust::xxh64::xxh64;

/// The number of shards of the hash table. Small shards keep each resize short.
const SHARDS: usize = 256;
/// Marks a free slot. No key has this hash.
const FREE: u64 = 0;

/// A map from hashes to ids, by open addressing with linear probing.
#[derive(Clone, Debug, Default)]
struct Shard {
    /// The hash in each slot. The number of slots is 0 or a power of two.
    hashes: Vec<u64>,
    /// The id in each slot.
    keys: Vec<Key>,
    len: usize,
}

#[derive(Clone, Debug)]
pub struct Interner {
    shards: Vec<Shard>,
    len: Key,
}

impl Default for Interner {
    fn default() -> Interner {
        Interner { shards: vec![Shard::default(); SHARDS], len: 0 }
    }
}

impl Shard {
    /// The slot that holds a hash or, if the hash is new, the free slot where it belongs.
    fn slot_for(&self, hash: u64) -> usize {
        let mask = self.hashes.len() - 1;
        let mut slot = hash as usize & mask;
        while self.hashes[slot] != FREE && self.hashes[slot] != hash {
            slot = (slot + 1) & mask;
        }
        slot
    }

    fn is_three_quarters_full(&self) -> bool {
        self.len * 4 >= self.hashes.len() * 3
    }

    fn grow(&mut self) {
        let slots = (self.hashes.len() * 2).max(16);
        let old_hashes = std::mem::replace(&mut self.hashes, vec![FREE; slots]);
        let old_keys = std::mem::replace(&mut self.keys, vec![0; slots]);
        for (hash, key) in old_hashes.into_iter().zip(old_keys) {
            if hash != FREE {
                let slot = self.slot_for(hash);
                self.hashes[slot] = hash;
                self.keys[slot] = key;
            }
        }
    }
}

fn hash_of(name: &[u8], namespace: u64) -> u64 {
    xxh64(name, namespace).max(FREE + 1)
}

/// The highest byte of a hash chooses the shard, since the lowest bits choose the slot.
fn shard_index(hash: u64) -> usize {
    (hash >> 56) as usize % SHARDS
}

impl Interner {
    /// Returns the id of the key `name`, assigning the next free id if the key is new. Equal names
    /// in different namespaces, such as the databases of one Redis server, are different keys.
    pub fn key(&mut self, name: &[u8], namespace: u64) -> Key {
        let hash = hash_of(name, namespace);
        let shard = &mut self.shards[shard_index(hash)];
        if shard.is_three_quarters_full() {
            shard.grow();
        }

        let slot = shard.slot_for(hash);
        if shard.hashes[slot] == FREE {
            shard.hashes[slot] = hash;
            shard.keys[slot] = self.len;
            shard.len += 1;
            self.len += 1;
        }
        shard.keys[slot]
    }

    /// The id of the key `name`; `None` if it has not been interned.
    pub fn known(&self, name: &[u8], namespace: u64) -> Option<Key> {
        let hash = hash_of(name, namespace);
        let shard = self.shards.get(shard_index(hash))?;
        if shard.len == 0 {
            return None;
        }
        let slot = shard.slot_for(hash);
        if shard.hashes[slot] == FREE { None } else { Some(shard.keys[slot]) }
    }

    /// The number of different keys.
    pub fn len(&self) -> Key {
        self.len
    }

    pub fn is_empty(&self) -> bool {
        self.len == 0
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ids_are_consecutive_and_never_change() {
        let mut interner = Interner::default();
        for round in 0..2 {
            for i in 0..100_000u32 {
                assert_eq!(interner.key(format!("user:{i}").as_bytes(), 0), i, "round {round}");
            }
        }
        assert_eq!(interner.len(), 100_000);
        assert!(!interner.is_empty());
        assert_eq!(interner.key(b"", 0), 100_000);

        assert_eq!(interner.known(b"user:77", 0), Some(77));
        assert_eq!(interner.known(b"nobody", 0), None);
        assert_eq!(Interner::default().known(b"user:77", 0), None);

        // A key of the same name in another namespace counts as a different key.
        assert_eq!(interner.known(b"user:77", 1), None);
        assert_eq!(interner.key(b"user:0", 1), 100_001);
    }
}
