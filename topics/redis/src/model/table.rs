//! A hash table with chains, which moves into a larger one a bucket at a time.
//!
//! Moving all keys at once would stall the server. So while the table grows, a key is either in the
//! old buckets or in the new ones, and a lookup tries both. Both sizes are powers of two.

use super::Bytes;

const FIRST_BUCKETS: usize = 4;
/// One step of rehashing gives up after this many empty buckets.
const MOST_EMPTY_VISITS: usize = 10;
/// A scan gives up after this many buckets for each key that it wants.
const SCAN_VISITS_PER_KEY: u64 = 10;

pub type Bucket<V> = Vec<(Bytes, V)>;

#[derive(Clone, Hash)]
pub struct Table<V> {
    pub buckets: Vec<Bucket<V>>,
    /// The smaller table that is being emptied, or nothing.
    pub old: Vec<Bucket<V>>,
    /// The first bucket of `old` that has not been moved.
    pub cursor: usize,
    pub count: usize,
}

pub fn hash(key: &[u8]) -> u32 {
    hashes::functions::siphash24(0, 0, key) as u32
}

fn index(key: &[u8], buckets: usize) -> usize {
    hash(key) as usize % buckets.max(1)
}

impl<V: Clone> Default for Table<V> {
    fn default() -> Self {
        Table { buckets: vec![Vec::new(); FIRST_BUCKETS], old: Vec::new(), cursor: 0, count: 0 }
    }
}

impl<V: Clone> Table<V> {
    pub fn get(&self, key: &[u8]) -> Option<&V> {
        let chains = [&self.old, &self.buckets].map(|table| table.get(index(key, table.len())));
        chains.into_iter().flatten().flatten().find(|(name, _)| name == key).map(|(_, value)| value)
    }

    fn chains_mut(&mut self, key: &[u8]) -> impl Iterator<Item = &mut Bucket<V>> + use<'_, V> {
        let old = index(key, self.old.len());
        let new = index(key, self.buckets.len());
        self.old.get_mut(old).into_iter().chain(self.buckets.get_mut(new))
    }

    pub fn get_mut(&mut self, key: &[u8]) -> Option<&mut V> {
        self.chains_mut(key).flatten().find(|(name, _)| name == key).map(|(_, value)| value)
    }

    pub fn insert(&mut self, key: &[u8], value: V) {
        if let Some(known) = self.get_mut(key) {
            *known = value;
            return;
        }
        if self.old.is_empty() && self.count >= self.buckets.len() {
            self.old = std::mem::replace(
                &mut self.buckets,
                vec![Vec::new(); (self.count + 1).next_power_of_two()],
            );
        }
        self.link(key.to_vec(), value);
        self.count += 1;
    }

    fn link(&mut self, key: Bytes, value: V) {
        let bucket = index(&key, self.buckets.len());
        self.buckets[bucket].push((key, value));
    }

    pub fn remove(&mut self, key: &[u8]) -> Option<V> {
        let take = |chain: &mut Bucket<V>| {
            Some(chain.remove(chain.iter().position(|(name, _)| name == key)?))
        };
        let (_, value) = self.chains_mut(key).find_map(take)?;
        self.count -= 1;
        Some(value)
    }

    pub fn iter(&self) -> impl Iterator<Item = &(Bytes, V)> {
        self.old.iter().chain(&self.buckets).flatten()
    }

    /// Reads whole buckets until it has `count` entries, and returns them with the next cursor,
    /// which is 0 at the end.
    ///
    /// The cursor counts with its bits reversed. Both halves of a bucket that splits then lie on
    /// the same side of it, so a table that grows between two calls hides no key.
    pub fn scan(&self, mut cursor: u64, count: u64) -> (u64, Bucket<V>) {
        let smaller_size = if self.old.is_empty() { self.buckets.len() } else { self.old.len() };
        let mask = smaller_size as u64 - 1;
        let mut found = Vec::new();
        for _ in 0..=count.saturating_mul(SCAN_VISITS_PER_KEY) {
            for table in [&self.old, &self.buckets] {
                // One bucket of the smaller table, and all that it splits into in the larger one.
                let buckets = table.iter().skip((cursor & mask) as usize).step_by(smaller_size);
                found.extend(buckets.flatten().cloned());
            }
            // The ones above the mask carry the increment into the mask's highest bit.
            cursor = (cursor | !mask).reverse_bits().wrapping_add(1).reverse_bits();
            if cursor == 0 || found.len() as u64 >= count {
                break;
            }
        }
        (cursor, found)
    }

    /// Moves the next bucket that has keys, and returns them.
    pub fn rehash_step(&mut self) -> Vec<Bytes> {
        let mut moved = Vec::new();
        for _ in 0..MOST_EMPTY_VISITS {
            let Some(chain) = self.old.get_mut(self.cursor) else {
                break;
            };
            for (key, value) in std::mem::take(chain) {
                moved.push(key.clone());
                self.link(key, value);
            }
            self.cursor += 1;
            if !moved.is_empty() {
                break;
            }
        }
        if self.old.iter().skip(self.cursor).all(Vec::is_empty) {
            self.old = Vec::new();
            self.cursor = 0;
        }
        moved
    }

    pub fn rehash_all(&mut self) -> Vec<Bytes> {
        let mut moved = Vec::new();
        while !self.old.is_empty() {
            moved.extend(self.rehash_step());
        }
        moved
    }
}
