//! A hash table of indexes into a list that the caller keeps, with open addressing and linear
//! probing. Nothing depends on the order of its slots, so runs are reproducible.

use xxhash_rust::xxh64::xxh64;

/// The lower 32 bits of the xxHash64 of some bytes.
pub fn hash(bytes: &[u8]) -> u32 {
    xxh64(bytes, 0) as u32
}

#[derive(Clone, Debug, Default)]
pub struct Table {
    /// The length is 0 or a power of two, and at most half of the slots are used.
    slots: Vec<Slot>,
    used: usize,
}

#[derive(Clone, Copy, Debug, Default)]
struct Slot {
    hash: u32,
    /// The index in the caller's list + 1, or 0 if the slot is empty. An `Option` would make the
    /// table half as large again.
    entry: u32,
}

impl Slot {
    fn index(self) -> Option<u32> {
        self.entry.checked_sub(1)
    }
}

impl Table {
    /// Finds an index that was added with this hash and for which `same` is true.
    pub fn find(&self, hash: u32, same: &mut dyn FnMut(u32) -> bool) -> Option<u32> {
        let mask = self.slots.len().wrapping_sub(1);
        let mut at = hash as usize & mask;
        loop {
            let slot = self.slots.get(at)?;
            let index = slot.index()?;
            if slot.hash == hash && same(index) {
                return Some(index);
            }
            at = (at + 1) & mask;
        }
    }

    /// Adds an index that is not in the table yet.
    pub fn add(&mut self, hash: u32, place: u32) {
        if self.slots.len() < (self.used + 1) * 2 {
            let old = std::mem::take(&mut self.slots);
            self.slots = vec![Slot::default(); (old.len() * 2).max(16)];
            for slot in old {
                if slot.index().is_some() {
                    self.put(slot);
                }
            }
        }
        self.used += 1;
        self.put(Slot { hash, entry: place + 1 });
    }

    fn put(&mut self, slot: Slot) {
        let mask = self.slots.len() - 1;
        let mut at = slot.hash as usize & mask;
        while self.slots[at].index().is_some() {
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
        fn finds_what_was_added_and_nothing_else(
            given in proptest::collection::vec(0u16..400, 0..300),
        ) {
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
