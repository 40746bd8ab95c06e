//! A hash table of indexes into a list that the caller keeps, with open addressing and linear
//! probing. Nothing depends on the order of its slots, so runs are reproducible.

use xxhash_rust::xxh64::xxh64;

/// The lower 32 bits of the xxHash64 of some bytes.
pub fn hash(bytes: &[u8]) -> u32 {
    xxh64(bytes, 0) as u32
}

#[derive(Clone, Debug, Default)]
pub struct Table {
    /// Each slot is (hash, index in the caller's list + 1), with 0 as the index of an empty slot.
    /// The length is 0 or a power of two.
    slots: Vec<(u32, u32)>,
    used: usize,
}

impl Table {
    /// Finds an index that was added with this hash and for which `same` is true.
    pub fn find(&self, hash: u32, same: &mut dyn FnMut(u32) -> bool) -> Option<u32> {
        let mask = self.slots.len().wrapping_sub(1);
        let mut at = hash as usize & mask;
        loop {
            match self.slots.get(at) {
                Some(&(_, 0)) | None => return None,
                Some(&(h, place)) if h == hash && same(place - 1) => return Some(place - 1),
                Some(_) => at = (at + 1) & mask,
            }
        }
    }

    /// Adds an index that is not in the table yet.
    pub fn add(&mut self, hash: u32, place: u32) {
        if self.slots.len() < (self.used + 1) * 2 {
            let old = std::mem::take(&mut self.slots);
            self.slots = vec![(0, 0); (old.len() * 2).max(16)];
            for slot in old {
                if slot.1 != 0 {
                    self.put(slot);
                }
            }
        }
        self.used += 1;
        self.put((hash, place + 1));
    }

    fn put(&mut self, slot: (u32, u32)) {
        let mask = self.slots.len() - 1;
        let mut at = slot.0 as usize & mask;
        while self.slots[at].1 != 0 {
            at = (at + 1) & mask;
        }
        self.slots[at] = slot;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn finds_what_was_added_and_nothing_else(given in proptest::collection::vec(0u16..400, 0..300)) {
            let mut table = Table::default();
            let mut kept: Vec<u16> = Vec::new();
            // This hash function has only 13 different results, so that many entries collide.
            let weak = |n: u16| u32::from(n % 13);
            for n in given {
                let found = table.find(weak(n), &mut |place| kept[place as usize] == n);
                prop_assert_eq!(found, kept.iter().position(|k| *k == n).map(|place| place as u32));
                if found.is_none() {
                    table.add(weak(n), kept.len() as u32);
                    kept.push(n);
                }
            }
        }
    }
}
