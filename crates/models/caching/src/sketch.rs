//! W-TinyLFU's frequency sketch: a count-min sketch with four rows of 4-bit counters, sixteen in a
//! word (Einziger, Friedman & Manes 2017). Its size and its ageing follow Caffeine 3.3, which has
//! other hash functions.

/// Seeds of the four hash functions, one for each row.
const SEEDS: [u64; 4] =
    [0xc3a5_c85c_97cb_3127, 0xb492_b66f_be98_f273, 0x9ae1_6a3b_2f90_404f, 0xcbf2_9ce4_8422_2325];
/// Bit masks for a word of sixteen counters: the lowest bit of each counter, and the three lower
/// bits of each.
const ONES: u64 = 0x1111_1111_1111_1111;
const HALVES: u64 = 0x7777_7777_7777_7777;
/// A smaller cache gets the sketch of a cache with this many entries.
const FEWEST_ENTRIES: u64 = 256;

#[derive(Clone, Debug, Hash)]
pub struct Sketch {
    /// The counters of the sketch. There are none until the cache is half full, since a cache that
    /// never fills needs no frequencies.
    table: Vec<u64>,
    /// An odd number by which the hash of each key is multiplied.
    salt: u32,
    /// The number of requests counted towards the next halving of all counters.
    counted: u32,
    sample: u32,
}

impl Sketch {
    pub fn new(seed: u64) -> Sketch {
        Sketch { table: Vec::new(), salt: seed as u32 | 1, counted: 0, sample: 0 }
    }

    /// Makes the table of counters large enough for this many entries. As in Caffeine, all counts
    /// are lost if the table has to grow.
    pub fn ensure(&mut self, entries: u64) {
        let entries = entries.clamp(FEWEST_ENTRIES, u64::from(super::arena::KEYS));
        if (self.table.len() as u64) < entries {
            self.table = vec![0; entries.next_power_of_two() as usize];
            self.counted = 0;
        }
        self.sample = 10 * entries as u32;
    }

    /// The count of requests at which all counters are halved, or 0 while there are no counters.
    pub fn period(&self) -> u32 {
        self.sample
    }

    fn spread(&self, key: u32) -> u32 {
        let x = (key >> 16 ^ key).wrapping_mul(0x045d_9f3b);
        let x = (x >> 16 ^ x).wrapping_mul(self.salt);
        x >> 16 ^ x
    }

    /// The index of the word that holds a key's counter in one row of the sketch.
    #[inline(always)]
    fn word(&self, hash: u32, seed: u64) -> usize {
        let word = seed.wrapping_mul(u64::from(hash));
        word.wrapping_add(word >> 32) as usize & self.table.len().saturating_sub(1)
    }

    /// The estimated frequency of a key, at most 15. It is never too low, except that all counters
    /// are halved from time to time.
    pub fn frequency(&self, key: u32) -> u32 {
        let hash = self.spread(key);
        let mut shift = (hash & 3) << 4;
        let mut least = 15;
        for seed in SEEDS {
            let Some(word) = self.table.get(self.word(hash, seed)) else { return 0 };
            least = least.min((word >> shift) as u32 & 15);
            shift += 4;
        }
        least
    }

    pub fn count(&mut self, key: u32) {
        let hash = self.spread(key);
        let mut shift = (hash & 3) << 4;
        let mut added = false;
        for seed in SEEDS {
            let at = self.word(hash, seed);
            let Some(word) = self.table.get_mut(at) else { return };
            let room = *word >> shift & 15 < 15;
            *word += u64::from(room) << shift;
            added |= room;
            shift += 4;
        }
        self.counted += u32::from(added);
        if added && self.counted >= self.sample {
            self.age();
        }
    }

    /// Halves every counter, so that old popularity is forgotten.
    fn age(&mut self) {
        let mut odd = 0;
        for word in &mut self.table {
            odd += (*word & ONES).count_ones();
            *word = *word >> 1 & HALVES;
        }
        self.counted = self.counted.saturating_sub(odd >> 2) >> 1;
    }
}
