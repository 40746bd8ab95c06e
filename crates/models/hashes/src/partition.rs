//! The hash by which PostgreSQL chooses a partition on a little-endian machine: a variant of Bob
//! Jenkins' lookup3.
//!
//! lookup3 keeps three 32-bit words. It adds the input to them twelve bytes at a time, and mixes
//! them after each block.

use crate::functions::read_u32;

/// A value of the shard key. Texts are ordered by their bytes, as in the collation "C".
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Key {
    Null,
    Integer(i64),
    Text(String),
}

/// PostgreSQL's `HASH_PARTITION_SEED`.
const PARTITION_SEED: u64 = 0x7a5b_2236_7996_dcfd;
/// PostgreSQL adds this when it combines the hashes of a key's columns, even if there is only one.
const COMBINING_OFFSET: u64 = 0x49a0_f4dd_15e5_a8e3;
const BLOCK_BYTES: usize = 12;

/// The hash of a key. Its remainder, divided by the number of partitions, is the key's partition.
pub fn partition_hash(key: &Key) -> u64 {
    let hash = match key {
        Key::Null => return 0,
        Key::Integer(number) => hash_bytes(&fold_to_32_bits(*number).to_le_bytes()),
        Key::Text(text) => hash_bytes(text.as_bytes()),
    };
    hash.wrapping_add(COMBINING_OFFSET)
}

/// Folds the high half of a number into its low half. A number that fits into 32 bits is unchanged,
/// so the same value has the same hash in all integer types.
fn fold_to_32_bits(number: i64) -> u32 {
    let low = number as u32;
    let high = (number >> 32) as u32;
    if number < 0 { low ^ !high } else { low ^ high }
}

fn hash_bytes(bytes: &[u8]) -> u64 {
    let initial = 0x9e37_79b9_u32.wrapping_add(bytes.len() as u32).wrapping_add(3_923_095);
    let mut state = State { words: [initial; 3] };
    state.add([(PARTITION_SEED >> 32) as u32, PARTITION_SEED as u32, 0]);
    state.mix();

    let (blocks, rest) = bytes.as_chunks::<BLOCK_BYTES>();
    for block in blocks {
        state.add(read_words(block));
        state.mix();
    }

    // In the last, incomplete block, PostgreSQL leaves the lowest byte of the third word empty.
    let [first, second, third] = read_words(rest);
    state.add([first, second, third << 8]);
    state.finish()
}

/// Reads up to twelve bytes as three little-endian words.
fn read_words(bytes: &[u8]) -> [u32; 3] {
    let mut words = [0; 3];
    for (word, chunk) in words.iter_mut().zip(bytes.chunks(4)) {
        *word = read_u32(chunk);
    }
    words
}

/// The three words that lookup3 calls a, b and c.
struct State {
    words: [u32; 3],
}

impl State {
    fn add(&mut self, block: [u32; 3]) {
        for (word, input) in self.words.iter_mut().zip(block) {
            *word = word.wrapping_add(input);
        }
    }

    /// lookup3's `mix`. Its six steps are the same, except that the three words take turns in the
    /// roles. So each step here also rotates the words, and after six they are back in place.
    fn mix(&mut self) {
        for rotation in [4, 6, 8, 16, 19, 4] {
            let [a, b, c] = self.words;
            let new_a = a.wrapping_sub(c) ^ c.rotate_left(rotation);
            let new_c = c.wrapping_add(b);
            self.words = [b, new_c, new_a];
        }
    }

    /// lookup3's `final`, which gives b and c as one number. Each of its seven steps mixes the word
    /// that was changed last into the next one: b into c, c into a, a into b, and so on.
    fn finish(self) -> u64 {
        let [mut waiting, mut last_changed, mut target] = self.words;
        for rotation in [14, 11, 25, 16, 4, 14, 24] {
            let mixed = (target ^ last_changed).wrapping_sub(last_changed.rotate_left(rotation));
            target = waiting;
            waiting = last_changed;
            last_changed = mixed;
        }
        (u64::from(waiting) << 32) | u64::from(last_changed)
    }
}
