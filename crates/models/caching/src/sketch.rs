//! W-TinyLFU's frequency sketch, which estimates how often each key was requested (Einziger,
//! Friedman & Manes 2017).
//!
//! It is a count-min sketch: a key is hashed to four counters, one for each *row*, and a request
//! increments all four. Other keys may share some of them, so the smallest is the best estimate.
//! Counters have four bits, and sixteen of them are packed into a word. The sketch's size and its
//! ageing follow Caffeine 3.3, which has other hash functions.

use super::Key;
use super::arena::KEY_LIMIT;

/// Seeds of the four hash functions, one for each row.
const ROW_SEEDS: [u64; 4] =
    [0xc3a5_c85c_97cb_3127, 0xb492_b66f_be98_f273, 0x9ae1_6a3b_2f90_404f, 0xcbf2_9ce4_8422_2325];
const ROWS: u32 = ROW_SEEDS.len() as u32;
const COUNTER_BITS: u32 = 4;
const MAX_COUNT: u32 = 15;
/// A mask of the lowest bit of each counter in a word.
const LOWEST_BITS: u64 = 0x1111_1111_1111_1111;
/// A mask of the three lower bits of each counter in a word.
const THREE_LOWER_BITS: u64 = 0x7777_7777_7777_7777;
/// A smaller cache gets the sketch of a cache with this many entries.
const FEWEST_ENTRIES: u64 = 256;
/// All counters are halved after this many requests for each entry of the cache.
const PERIOD_PER_ENTRY: u32 = 10;

#[derive(Clone, Debug, Hash)]
pub struct Sketch {
    /// The words of counters, whose number is a power of two. There are none until the cache is
    /// half full, since a cache that never fills needs no frequencies.
    table: Vec<u64>,
    /// An odd number by which the hash of each key is multiplied.
    salt: u32,
    /// The number of requests counted towards the next halving of all counters.
    counted: u32,
    period: u32,
}

impl Sketch {
    pub fn new(seed: u64) -> Sketch {
        Sketch { table: Vec::new(), salt: seed as u32 | 1, counted: 0, period: 0 }
    }

    /// Makes the table of counters large enough for this many entries. As in Caffeine, all counts
    /// are lost if the table has to grow.
    pub fn ensure_capacity(&mut self, entries: u64) {
        let entries = entries.clamp(FEWEST_ENTRIES, u64::from(KEY_LIMIT));
        if (self.table.len() as u64) < entries {
            self.table = vec![0; entries.next_power_of_two() as usize];
            self.counted = 0;
        }
        self.period = PERIOD_PER_ENTRY * entries as u32;
    }

    pub fn is_allocated(&self) -> bool {
        !self.table.is_empty()
    }

    /// The count of requests at which all counters are halved, or 0 while there are no counters.
    pub fn period(&self) -> u32 {
        self.period
    }

    fn hash_of(&self, key: Key) -> u32 {
        let mixed = ((key >> 16) ^ key).wrapping_mul(0x045d_9f3b);
        let mixed = ((mixed >> 16) ^ mixed).wrapping_mul(self.salt);
        (mixed >> 16) ^ mixed
    }

    /// The index of the word that holds a key's counter in one row of the sketch.
    #[inline(always)]
    fn word_index(&self, hash: u32, row_seed: u64) -> usize {
        let mixed = row_seed.wrapping_mul(u64::from(hash));
        let index_mask = self.table.len().saturating_sub(1);
        mixed.wrapping_add(mixed >> 32) as usize & index_mask
    }

    /// The estimated frequency of a key, at most 15. It is never too low, except that all counters
    /// are halved from time to time. It is 0 while there are no counters.
    pub fn frequency(&self, key: Key) -> u32 {
        let hash = self.hash_of(key);
        let mut offset = first_counter_offset(hash);
        let mut smallest = MAX_COUNT;
        for seed in ROW_SEEDS {
            let Some(word) = self.table.get(self.word_index(hash, seed)) else { return 0 };
            smallest = smallest.min(counter_at(*word, offset));
            offset += COUNTER_BITS;
        }
        smallest
    }

    /// Counts a request for a key. Does nothing while there are no counters.
    pub fn increment(&mut self, key: Key) {
        let hash = self.hash_of(key);
        let mut offset = first_counter_offset(hash);
        let mut has_incremented = false;
        for seed in ROW_SEEDS {
            let index = self.word_index(hash, seed);
            let Some(word) = self.table.get_mut(index) else { return };
            // This runs for every request, so it adds 0 or 1 instead of branching.
            let is_below_max = counter_at(*word, offset) < MAX_COUNT;
            *word += u64::from(is_below_max) << offset;
            has_incremented |= is_below_max;
            offset += COUNTER_BITS;
        }

        if has_incremented {
            self.counted += 1;
            if self.counted >= self.period {
                self.halve_counters();
            }
        }
    }

    /// Halves every counter, so that old popularity is forgotten.
    fn halve_counters(&mut self) {
        let mut odd_counters = 0;
        for word in &mut self.table {
            odd_counters += (*word & LOWEST_BITS).count_ones();
            *word = (*word >> 1) & THREE_LOWER_BITS;
        }

        // Odd counters were rounded down, and a request is worth one count in each row.
        let requests_lost_to_rounding = odd_counters / ROWS;
        self.counted = self.counted.saturating_sub(requests_lost_to_rounding) / 2;
    }
}

/// The bit offset of a key's counter for the first row. The hash picks a quarter of the word, whose
/// four counters belong to the four rows.
#[inline(always)]
fn first_counter_offset(hash: u32) -> u32 {
    (hash % 4) * ROWS * COUNTER_BITS
}

#[inline(always)]
fn counter_at(word: u64, bit_offset: u32) -> u32 {
    (word >> bit_offset) as u32 & MAX_COUNT
}
