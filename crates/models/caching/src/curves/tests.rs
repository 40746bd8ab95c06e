//! Compares the curves with plain simulations of one cache at a time.

use super::*;
use crate::next_uses;
use crate::trace::coded;
use proptest::collection::vec;
use proptest::prelude::*;

const SEED: u64 = 3;
/// The number of keys in the traces with writes and deletions.
const KEYS: usize = 24;

#[test]
fn sizes_rise_from_one_to_the_number_of_keys() {
    for keys in [0, 1, 2, 3, 19, 20, 24, 1_000, 10_000_000] {
        let sizes = sizes(keys);
        assert!(sizes.windows(2).all(|pair| pair[0] < pair[1]), "{sizes:?}");
        assert_eq!(sizes[0], 1);
        assert_eq!(sizes.last(), Some(&keys.max(1)));
        assert!(sizes.len() <= SIZES + 1);
        // With enough keys, few sizes round to the same number.
        assert!(keys < 200 || sizes.len() >= 18);
    }
}

#[test]
fn the_line_for_lru_has_its_name() {
    assert_eq!(line_name(LRU), "LRU");
}

/// An encoded read, write or deletion.
fn any_request() -> impl Strategy<Value = u32> {
    let op = prop_oneof![6 => Just(Op::Read), 2 => Just(Op::Write), 2 => Just(Op::Delete)];
    (op, 0..KEYS as Key).prop_map(|(op, key)| coded(op, key))
}

/// With room for all keys, a read misses if its key was never stored or has been deleted.
fn compulsory_misses(trace: &[u32]) -> u32 {
    let mut is_cached = [false; KEYS];
    let mut misses = 0;
    for (op, key) in trace.iter().copied().map(decoded) {
        if op == Op::Read && !is_cached[key as usize] {
            misses += 1;
        }
        is_cached[key as usize] = op != Op::Delete;
    }
    misses
}

/// The misses of a plain LRU list of this size.
fn plain_lru_misses(trace: &[u32], size: usize) -> u32 {
    let mut newest_first: Vec<Key> = Vec::new();
    let mut has_just_missed = [false; KEYS];
    let mut misses = 0;
    for (op, key) in trace.iter().copied().map(decoded) {
        let is_cached = newest_first.contains(&key);
        let is_miss = op == Op::Read && !is_cached;
        if is_miss {
            misses += 1;
        }

        // A write right after a miss only fills the cache, and does not count as another use.
        let follows_miss = std::mem::replace(&mut has_just_missed[key as usize], is_miss);
        if op == Op::Write && follows_miss && is_cached {
            continue;
        }

        newest_first.retain(|cached| *cached != key);
        if op != Op::Delete {
            newest_first.insert(0, key);
            newest_first.truncate(size);
        }
    }
    misses
}

/// Numbers the keys from 0 without gaps. Returns the new trace and the number of keys.
fn renumbered(trace: &[Key]) -> (Vec<Key>, u64) {
    let mut seen: Vec<Key> = Vec::new();
    let mut renumbered = Vec::new();
    for key in trace {
        if !seen.contains(key) {
            seen.push(*key);
        }
        renumbered.push(seen.iter().position(|earlier| earlier == key).unwrap() as Key);
    }
    (renumbered, seen.len() as u64)
}

proptest! {
    // There are few test cases, because each one simulates a cache for every policy and size.
    #![proptest_config(ProptestConfig { cases: 64, ..ProptestConfig::default() })]

    #[test]
    fn writes_and_deletions_are_replayed(
        mut trace in vec(any_request(), 1..400),
        requests_per_step in 1usize..50,
    ) {
        // Every trace gets at least one read and one write.
        trace.extend([coded(Op::Read, 22), coded(Op::Write, 23)]);
        let reads = trace.iter().filter(|request| decoded(**request).0 == Op::Read).count();

        let mut curves = Curves::replayed(Rc::new(trace.clone()), KEYS as u64, reads as u64, SEED);
        while curves.step(requests_per_step) {
            prop_assert!(curves.progress() <= 1.0);
        }
        prop_assert!(curves.done());

        let compulsory = compulsory_misses(&trace);
        prop_assert_eq!(curves.compulsory(), compulsory);
        for (size_index, &size) in curves.sizes().iter().enumerate() {
            let computed = |line| curves.found()[curves.index_of(Point { line, size_index })];
            for (line, policy) in Policy::ALL.into_iter().enumerate() {
                let mut replay = Replay::new(Cache::new(policy, size, SEED), KEYS);
                let misses = trace.iter().filter(|request| replay.misses(**request)).count() as u32;
                prop_assert_eq!(computed(line), misses, "{:?} at size {}", policy, size);
                prop_assert!(misses >= compulsory);
            }
            let plain_misses = plain_lru_misses(&trace, size as usize);
            prop_assert_eq!(computed(LRU), plain_misses, "at size {}", size);
        }
    }

    #[test]
    fn each_curve_has_the_misses_of_its_policy(
        keys_with_gaps in vec(0u32..40, 1..400),
        requests_per_step in 1usize..50,
    ) {
        let (trace, keys) = renumbered(&keys_with_gaps);

        let mut curves = Curves::new(Rc::new(trace.clone()), keys, SEED);
        let mut previous_progress = 0.0;
        while curves.step(requests_per_step) {
            prop_assert!((previous_progress..=1.0).contains(&curves.progress()));
            previous_progress = curves.progress();
        }
        prop_assert!(curves.done() && curves.progress() == 1.0);

        let next_uses = next_uses(&trace);
        for (size_index, &size) in curves.sizes().iter().enumerate() {
            for (line, policy) in Policy::ALL.into_iter().enumerate() {
                let mut cache = Cache::new(policy, size, SEED);
                let misses = trace.iter().filter(|key| !cache.request(**key)).count() as u32;
                let computed = curves.found()[curves.index_of(Point { line, size_index })];
                prop_assert_eq!(computed, misses, "{:?} at size {}", policy, size);
            }

            let mut optimal = Optimal::new(trace.len(), size);
            let misses = (0..).zip(&next_uses).filter(|(at, next)| !optimal.request(*at, **next));
            let miss_ratio = misses.count() as f64 / trace.len() as f64;
            prop_assert_eq!(curves.ratio(OPTIMAL, size_index), Some(miss_ratio));
        }
    }
}
