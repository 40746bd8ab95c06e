//! The operations that a storage engine runs: generated from a seed, or pasted by the user.

use sim::random::{Stream, stream};
use std::rc::Rc;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Operation {
    Put(u64),
    Get(u64),
    Delete(u64),
}

impl Operation {
    pub fn key(self) -> u64 {
        let (Operation::Put(key) | Operation::Get(key) | Operation::Delete(key)) = self;
        key
    }

    pub fn with_key(self, key: u64) -> Operation {
        match self {
            Operation::Put(_) => Operation::Put(key),
            Operation::Get(_) => Operation::Get(key),
            Operation::Delete(_) => Operation::Delete(key),
        }
    }
}

explainer::choice! {
    /// The order in which new keys arrive. Only their order matters to a tree, so the keys are
    /// always 0, 1, 2, ….
    pub enum KeyOrder {
        Sequence = ("sequence", "In sequence (auto-increment)"),
        Random = ("random", "Random (UUIDv4)"),
        // The time comes first, and then random bits: the keys of one millisecond arrive in any
        // order.
        Uuid7 = ("uuid7", "By time (UUIDv7)"),
        Descending = ("descending", "Descending"),
    }
}

/// The most keys that are made in one millisecond, for `KeyOrder::Uuid7`.
const KEYS_PER_MILLISECOND: u32 = 16;
/// With few keys, a millisecond has fewer, so that the run still has this many milliseconds.
const FEWEST_MILLISECONDS: u32 = 20;

/// What a generated workload consists of.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Mix {
    pub order: KeyOrder,
    /// The keys are below this number. When each has been written once, every write overwrites one.
    pub keys: u32,
    pub operations: u32,
    /// The shares of all operations that read, delete or overwrite a key that was written before,
    /// each equally likely. The other operations write a new key.
    pub reads_percent: u32,
    pub deletes_percent: u32,
    pub overwrites_percent: u32,
}

impl Mix {
    /// Writes each key once.
    pub fn inserts(order: KeyOrder, keys: u32) -> Mix {
        Mix {
            order,
            keys,
            operations: keys,
            reads_percent: 0,
            deletes_percent: 0,
            overwrites_percent: 0,
        }
    }
}

/// An iterator over operations, which generates them on demand. A clone continues from the same
/// place.
#[derive(Clone, Hash)]
pub struct Workload {
    source: Source,
    /// How many operations have been returned.
    done: u32,
}

#[derive(Clone, Hash)]
enum Source {
    Generated(Generator),
    Own(OwnOperations),
}

#[derive(Clone, Hash)]
struct Generator {
    mix: Mix,
    shuffle_seed: u64,
    random: Stream,
    /// How many different keys have been written.
    written: u32,
}

/// The operations that the user has pasted. Clones share the list, and it is hashed only once.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OwnOperations {
    list: Rc<Vec<Operation>>,
    /// Every key is below this number.
    key_range: u64,
    /// The hash of `list`.
    digest: u64,
}

impl OwnOperations {
    pub fn new(list: Vec<Operation>) -> OwnOperations {
        let key_range =
            list.iter().map(|operation| operation.key().saturating_add(1)).max().unwrap_or(0);
        OwnOperations { digest: sim::digest(&list), key_range, list: Rc::new(list) }
    }

    pub fn list(&self) -> &[Operation] {
        &self.list
    }

    pub fn is_empty(&self) -> bool {
        self.list.is_empty()
    }
}

impl std::hash::Hash for OwnOperations {
    fn hash<H: std::hash::Hasher>(&self, state: &mut H) {
        self.digest.hash(state);
    }
}

impl Workload {
    /// The user's operations if there are any, and otherwise operations generated from `mix`.
    pub fn new(mix: Mix, seed: u64, own: &OwnOperations) -> Workload {
        if !own.is_empty() {
            return Workload { source: Source::Own(own.clone()), done: 0 };
        }
        let shuffle_seed = stream(seed, "key order").next_u64();
        let random = stream(seed, "operations");
        let mix = Mix { keys: mix.keys.max(1), ..mix };
        Workload {
            source: Source::Generated(Generator { mix, shuffle_seed, random, written: 0 }),
            done: 0,
        }
    }

    /// Changes the shares of reads and deletes among the remaining generated operations, for
    /// example after a table has been loaded.
    pub fn set_shares(&mut self, reads_percent: u32, deletes_percent: u32) {
        if let Source::Generated(generator) = &mut self.source {
            generator.mix = Mix { reads_percent, deletes_percent, ..generator.mix };
        }
    }

    pub fn done(&self) -> u32 {
        self.done
    }

    /// How many operations remain.
    pub fn left(&self) -> u32 {
        let total = match &self.source {
            Source::Generated(generator) => generator.mix.operations,
            Source::Own(own) => own.list.len() as u32,
        };
        total.saturating_sub(self.done)
    }

    /// Every key is below this number.
    pub fn key_range(&self) -> u64 {
        match &self.source {
            Source::Generated(generator) => generator.mix.keys.into(),
            Source::Own(own) => own.key_range,
        }
    }
}

impl Iterator for Workload {
    type Item = Operation;

    fn next(&mut self) -> Option<Operation> {
        if self.left() == 0 {
            return None;
        }
        let operation = match &mut self.source {
            Source::Generated(generator) => generator.next(),
            Source::Own(own) => *own.list.get(self.done as usize)?,
        };
        self.done += 1;
        Some(operation)
    }
}

impl Generator {
    fn next(&mut self) -> Operation {
        let Mix { keys, reads_percent, deletes_percent, overwrites_percent, .. } = self.mix;
        // Every operation draws both numbers, whether or not it uses them.
        let roll = self.random.below(100);
        let earlier = self.random.below(self.written);

        // The rolls from 0 to 99 are divided into reads, deletes, overwrites and new keys.
        let end_of_deletes = reads_percent.saturating_add(deletes_percent);
        let end_of_overwrites = end_of_deletes.saturating_add(overwrites_percent);
        if self.written > 0 {
            if roll < reads_percent {
                return Operation::Get(self.key(earlier));
            } else if roll < end_of_deletes {
                return Operation::Delete(self.key(earlier));
            } else if roll < end_of_overwrites || self.written == keys {
                return Operation::Put(self.key(earlier));
            }
        }

        self.written += 1;
        Operation::Put(self.key(self.written - 1))
    }

    /// The key that arrives after `nth` others.
    fn key(&self, nth: u32) -> u64 {
        let keys = self.mix.keys;
        let key = match self.mix.order {
            KeyOrder::Sequence => nth,
            KeyOrder::Descending => keys - 1 - nth,
            KeyOrder::Random => permuted_index(nth, keys, self.shuffle_seed),
            KeyOrder::Uuid7 => {
                // Milliseconds ascend, and the keys within each are shuffled.
                let per_millisecond = (keys / FEWEST_MILLISECONDS).clamp(2, KEYS_PER_MILLISECOND);
                let first = nth - nth % per_millisecond;
                let count = per_millisecond.min(keys - first);
                let seed = self.shuffle_seed ^ mix_bits(first.into());
                first + permuted_index(nth - first, count, seed)
            }
        };
        key.into()
    }
}

/// The number at index `place` in a random permutation of `0..count`, without storing the
/// permutation.
///
/// A Feistel network permutes the numbers below the next power of four: it splits a number into two
/// halves of bits, and in each round swaps them and XORs one with a hash of the other. It is
/// applied again until the result is below `count` (cycle walking).
pub fn permuted_index(place: u32, count: u32, seed: u64) -> u32 {
    const ROUNDS: u64 = 6;
    if place >= count {
        return place;
    }

    let bits_needed = u32::BITS - (count - 1).leading_zeros();
    let half_bits = bits_needed.div_ceil(2).max(2);
    let mask = (1u64 << half_bits) - 1;
    let mut value = u64::from(place);
    loop {
        let mut left = value >> half_bits;
        let mut right = value & mask;
        for round in 0..ROUNDS {
            let hash = mix_bits(seed.wrapping_add((round << 32) | right));
            (left, right) = (right, left ^ (hash & mask));
        }
        value = (left << half_bits) | right;
        if value < u64::from(count) {
            return value as u32;
        }
    }
}

/// The finaliser of SplitMix64: each bit of the result depends on all bits of the value.
fn mix_bits(value: u64) -> u64 {
    let value = (value ^ (value >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let value = (value ^ (value >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    value ^ (value >> 31)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    fn operations(mix: Mix, seed: u64) -> Vec<Operation> {
        Workload::new(mix, seed, &OwnOperations::default()).collect()
    }

    fn keys(order: KeyOrder, count: u32, seed: u64) -> Vec<u64> {
        operations(Mix::inserts(order, count), seed).into_iter().map(Operation::key).collect()
    }

    #[test]
    fn every_order_writes_each_key_once() {
        for order in [KeyOrder::Sequence, KeyOrder::Random, KeyOrder::Uuid7, KeyOrder::Descending] {
            for count in (1..70).chain([1_000, 4_097]) {
                let mut keys = keys(order, count, count.into());
                keys.sort();
                assert!(keys.into_iter().eq(0..count.into()), "{order:?} with {count} keys");
            }
        }
    }

    #[test]
    fn half_of_all_random_keys_are_larger_than_the_one_before() {
        let rises =
            keys(KeyOrder::Random, 10_000, 1).windows(2).filter(|pair| pair[0] < pair[1]).count();
        assert!((4_900..5_100).contains(&rises), "{rises}");
        assert_ne!(keys(KeyOrder::Random, 100, 1), keys(KeyOrder::Random, 100, 2));
    }

    #[test]
    fn keys_by_time_are_out_of_order_only_within_a_millisecond() {
        let keys = keys(KeyOrder::Uuid7, 1_000, 1);
        let milliseconds = keys.iter().map(|key| key / u64::from(KEYS_PER_MILLISECOND));
        assert!(!keys.is_sorted());
        assert!(milliseconds.is_sorted());
    }

    #[test]
    fn reads_and_deletes_have_their_shares_and_known_keys() {
        let mix = Mix {
            operations: 10_000,
            reads_percent: 30,
            deletes_percent: 10,
            ..Mix::inserts(KeyOrder::Random, 500)
        };
        let mut written = BTreeSet::new();
        let mut reads = 0;
        let mut deletes = 0;
        for operation in operations(mix, 7) {
            match operation {
                Operation::Put(key) => _ = written.insert(key),
                Operation::Get(_) => reads += 1,
                Operation::Delete(_) => deletes += 1,
            }
            assert!(written.contains(&operation.key()));
        }

        assert!((2_850..3_150).contains(&reads), "{reads} reads");
        assert!((900..1_100).contains(&deletes), "{deletes} deletes");
        assert_eq!(written.len(), 500);
    }

    #[test]
    fn own_operations_replace_the_mix() {
        let list = vec![Operation::Put(70), Operation::Get(3)];
        let workload =
            Workload::new(Mix::inserts(KeyOrder::Random, 9), 1, &OwnOperations::new(list.clone()));
        assert_eq!((workload.left(), workload.key_range()), (2, 71));
        assert_eq!(workload.into_iter().collect::<Vec<_>>(), list);
    }
}
