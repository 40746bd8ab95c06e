//! The hash by which PostgreSQL chooses a partition on a little-endian machine: a variant of Bob
//! Jenkins' lookup3.

/// A value of the shard key. Texts are ordered by their bytes, as in the collation "C".
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Key {
    Null,
    Integer(i64),
    Text(String),
}

const PARTITION_SEED: u64 = 0x7a5b_2236_7996_dcfd;
/// PostgreSQL adds this when it combines the hashes of a key's columns, even if there is only one.
const COMBINING_OFFSET: u64 = 0x49a0_f4dd_15e5_a8e3;
const BLOCK_BYTES: usize = 12;

/// The number whose remainder is the partition of a key. All integer types hash alike.
pub fn partition_hash(key: &Key) -> u64 {
    let hash = match key {
        Key::Null => return 0,
        Key::Integer(number) => {
            let low = *number as u32;
            let high = (*number >> 32) as u32;
            let folded = low ^ if *number < 0 { !high } else { high };
            hash_bytes(&folded.to_le_bytes())
        }
        Key::Text(text) => hash_bytes(text.as_bytes()),
    };
    hash.wrapping_add(COMBINING_OFFSET)
}

fn hash_bytes(bytes: &[u8]) -> u64 {
    let mut state =
        State([0x9e37_79b9_u32.wrapping_add(bytes.len() as u32).wrapping_add(3_923_095); 3]);
    state.add([(PARTITION_SEED >> 32) as u32, PARTITION_SEED as u32, 0]);
    state.mix();
    let mut blocks = bytes.chunks_exact(BLOCK_BYTES);
    for block in &mut blocks {
        state.add(words(block));
        state.mix();
    }
    // The lowest byte of the last word stays free.
    let [first, second, third] = words(blocks.remainder());
    state.add([first, second, third << 8]);
    state.finish()
}

/// Up to twelve bytes as three little-endian words.
fn words(bytes: &[u8]) -> [u32; 3] {
    let mut words = [0; 3];
    for (word, chunk) in words.iter_mut().zip(bytes.chunks(4)) {
        *word = chunk.iter().rev().fold(0, |word, byte| word << 8 | u32::from(*byte));
    }
    words
}

struct State([u32; 3]);

impl State {
    fn add(&mut self, words: [u32; 3]) {
        for (own, word) in self.0.iter_mut().zip(words) {
            *own = own.wrapping_add(word);
        }
    }

    fn mix(&mut self) {
        for rotation in [4, 6, 8, 16, 19, 4] {
            let [a, b, c] = self.0;
            self.0 = [b, c.wrapping_add(b), a.wrapping_sub(c) ^ c.rotate_left(rotation)];
        }
    }

    fn finish(self) -> u64 {
        let [mut next, mut changed, mut target] = self.0;
        for rotation in [14, 11, 25, 16, 4, 14, 24] {
            let result = (target ^ changed).wrapping_sub(changed.rotate_left(rotation));
            (next, changed, target) = (changed, result, next);
        }
        u64::from(next) << 32 | u64::from(changed)
    }
}
