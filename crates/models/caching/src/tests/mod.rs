mod naive;

use super::policies::list;
use super::*;
use naive::{List, Naive};
use proptest::prelude::*;

#[test]
fn nothing_is_larger_than_nothing() {
    for rule in Policy::ALL {
        let mut cache = Cache::new(rule, 0, 1);
        let mut out = Vec::new();
        assert!(!cache.request(3) && !cache.insert(3, 1, &mut out) && cache.is_empty());
        assert_eq!(out, [(3, EvictionReason::TooLarge)]);
        out.clear();
        // Keys must be below `KEYS`. A key beyond this limit is never cached.
        let mut cache = Cache::new(rule, 8, 1);
        assert!(!cache.request(Key::MAX) && !cache.insert(KEYS, 1, &mut out) && cache.is_empty());
        assert!(!cache.hit(Key::MAX) && !cache.remove(KEYS));
        // With the largest possible capacity, no calculation may overflow.
        let mut cache = Cache::new(rule, u64::MAX, 1);
        assert!((0..500).all(|key| !cache.request(key)) && (0..500).all(|key| cache.request(key)));
    }
}

#[derive(Clone, Copy, Debug)]
enum Op {
    Request(Key, u32),
    Write(Key, u32),
    Remove(Key),
    Resize(u64),
}

/// Checks that both implementations of an eviction policy have the same lists, in the same order.
fn same(cache: &Cache, plain: &Naive) -> Result<(), TestCaseError> {
    let of = |at: u32| -> Vec<(Key, u64)> {
        let mut all: Vec<_> =
            cache.arena.each(at).map(|(_, node)| (node.key, u64::from(node.size))).collect();
        all.reverse();
        all
    };
    let plainly = |list: &List| -> Vec<(Key, u64)> {
        list.iter().map(|item| (item.key, item.size)).collect()
    };
    let at: &[u32] = match cache.rule {
        Policy::Lfu | Policy::Random => &[],
        Policy::TinyLfu => &[list::WINDOW, list::PROBATION, list::PROTECTED],
        Policy::TwoQ | Policy::Arc | Policy::S3Fifo => &[list::IN, list::MAIN],
        _ => &[list::ALL],
    };
    for (at, list) in at.iter().zip(&plain.held) {
        prop_assert_eq!(of(*at), plainly(list));
    }
    if cache.ghosts != NONE {
        for (at, list) in (cache.ghosts..4).zip(&plain.ghosts) {
            prop_assert_eq!(of(at), plainly(list));
        }
    }
    let mut keys: Vec<Key> = cache
        .lists()
        .iter()
        .filter(|shown| !shown.ghost)
        .flat_map(|shown| &shown.entries)
        .map(|e| e.key)
        .collect();
    keys.sort_unstable();
    prop_assert_eq!(&keys, &plain.keys());
    prop_assert_eq!(keys.len(), cache.len());
    prop_assert_eq!(cache.used() as f64, plain.used());
    prop_assert!(cache.used() <= cache.capacity());
    let sizes: u64 = cache.arena.lists.iter().map(|list| list.size).sum();
    prop_assert!(sizes <= cache.capacity().saturating_mul(2));
    for shown in cache.lists() {
        prop_assert!(shown.hand.is_none_or(|hand| hand < shown.entries.len()));
    }
    Ok(())
}

fn run(rule: Policy, capacity: u64, seed: u64, ops: &[Op]) -> Result<(), TestCaseError> {
    let mut cache = Cache::new(rule, capacity, seed);
    let mut plain = Naive::new(rule, capacity, cache.sketch.clone());
    let mut out = Vec::new();
    for op in ops {
        out.clear();
        let mut expected = None;
        match *op {
            Op::Request(key, size) => {
                let hit = cache.hit(key);
                prop_assert_eq!(hit, plain.hit(key));
                if !hit {
                    let kept = cache.insert(key, size, &mut out);
                    let drawn: Vec<Key> = out.iter().map(|gone| gone.0).collect();
                    expected = Some(plain.insert(key, size.into(), &drawn));
                    prop_assert_eq!(kept, plain.contains(key));
                    prop_assert_eq!(kept, !drawn.contains(&key));
                }
            }
            Op::Write(key, size) => {
                cache.insert(key, size, &mut out);
                let drawn: Vec<Key> = out.iter().map(|gone| gone.0).collect();
                expected = Some(plain.insert(key, size.into(), &drawn));
            }
            Op::Remove(key) => prop_assert_eq!(cache.remove(key), plain.remove(key)),
            Op::Resize(to) => {
                cache.resize(to, &mut out);
                let drawn: Vec<Key> = out.iter().map(|gone| gone.0).collect();
                expected = Some(plain.resize(to, &drawn));
            }
        }
        let gone: Vec<Key> = out.iter().map(|gone| gone.0).collect();
        prop_assert_eq!(gone, expected.unwrap_or_default());
        same(&cache, &plain)?;
    }
    Ok(())
}

/// Random keys, of which some are far more popular than others.
fn keys() -> impl Strategy<Value = Key> {
    prop_oneof![0u32..6, 0u32..14, 0u32..40]
}

fn rules() -> impl Strategy<Value = Policy> {
    prop::sample::select(&Policy::ALL[..])
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 3_000, ..ProptestConfig::default() })]

    #[test]
    fn requests_as_the_rule_says(rule in rules(), capacity in 1u64..30, seed in any::<u64>(),
                                 keys in prop::collection::vec(keys(), 0..200)) {
        let ops: Vec<Op> = keys.iter().map(|key| Op::Request(*key, 1)).collect();
        run(rule, capacity, seed, &ops)?;
        // `request` does the same as `hit` and then `insert`, but faster. It must give the same
        // hits and misses.
        let (mut fast, mut slow, mut out) = (Cache::new(rule, capacity, seed), Cache::new(rule, capacity, seed), Vec::new());
        for key in keys {
            let hit = slow.hit(key);
            prop_assert_eq!(fast.request(key), hit);
            if !hit {
                slow.insert(key, 1, &mut out);
            }
        }
        prop_assert_eq!(sim::digest(&fast), sim::digest(&slow));
    }

    #[test]
    fn removals_leave_every_list_sound(rule in rules(), capacity in 1u64..14, seed in any::<u64>(),
                                       ops in prop::collection::vec((keys(), 0u32..8), 0..150)) {
        let op = |(key, kind)| match kind {
            0 => Op::Remove(key),
            1 => Op::Write(key, 1),
            _ => Op::Request(key, 1),
        };
        run(rule, capacity, seed, &ops.into_iter().map(op).collect::<Vec<_>>())?;
    }

    #[test]
    fn sizes_always_fit(rule in rules(), capacity in 1u64..60, seed in any::<u64>(),
                        ops in prop::collection::vec((keys(), 0u32..20, 1u32..12, 0u64..60), 0..150)) {
        let op = |(key, kind, size, capacity)| match kind {
            0 | 1 => Op::Remove(key),
            2 | 3 => Op::Write(key, size),
            4 => Op::Write(key, size * 6),
            5 => Op::Resize(capacity),
            _ => Op::Request(key, size),
        };
        run(rule, capacity, seed, &ops.into_iter().map(op).collect::<Vec<_>>())?;
    }

    #[test]
    fn the_optimum_misses_least(capacity in 1u64..12, trace in prop::collection::vec(keys(), 1..200)) {
        let next = next_uses(&trace);
        // For comparison, a plain simulation of the optimum: it evicts the entry whose next use is
        // furthest away.
        let (mut held, mut cache): (Vec<Key>, _) = (Vec::new(), Optimal::new(trace.len(), capacity));
        let mut best = 0;
        for (at, key) in trace.iter().enumerate() {
            let hit = held.contains(key);
            prop_assert_eq!(cache.request(at as u32, next[at]), hit);
            best += u32::from(hit);
            if !hit && held.len() as u64 == capacity {
                let again = |key: &Key| trace[at..].iter().position(|other| other == key).unwrap_or(usize::MAX);
                let victim = (0..held.len()).max_by_key(|i| again(&held[*i])).unwrap();
                held.remove(victim);
            }
            if !hit {
                held.push(*key);
            }
        }
        for rule in Policy::ALL {
            let mut cache = Cache::new(rule, capacity, 1);
            let hits = trace.iter().filter(|key| cache.request(**key)).count() as u32;
            prop_assert!(hits <= best, "{rule:?}: {hits} of {best}");
        }
    }
}

#[test]
fn the_sketch_never_counts_too_few_and_forgets_by_halves() {
    let mut sketch = Sketch::new(7);
    assert_eq!(sketch.frequency(3), 0);
    sketch.ensure(100);
    for key in 0..50 {
        (0..key % 20).for_each(|_| sketch.count(key));
    }
    assert!((0..50).all(|key| sketch.frequency(key) >= (key % 20).min(15)));
    let exact = (0..50).filter(|key| sketch.frequency(*key) == (key % 20).min(15)).count();
    assert!(exact > 40, "{exact}");
    // The sketch has counted about 400 requests so far. At 2,560, the shortest period, it halves
    // all counters.
    let before = sketch.frequency(19);
    let mut other = 1_000;
    while sketch.frequency(19) >= before {
        sketch.count(other);
        other += 1;
        assert!(other < 3_200);
    }
    assert!(other > 3_100 && sketch.frequency(19) == before / 2);
}

/// The naive version has no adaptive window, which moves only after thousands of requests.
#[test]
fn a_moving_window_keeps_every_entry_within_the_capacity() {
    for (capacity, largest) in [(3, 1), (20, 1), (20, 8), (600, 1), (4_000, 900)] {
        let mut cache = Cache::new(Policy::TinyLfu, capacity, 1);
        let mut random = stream(capacity, "requests");
        let mut has_moved = false;
        for request in 0..30_000 {
            let key = request / 50 + random.below(2 * capacity as u32 / largest);
            if random.below(20) == 0 {
                cache.remove(key);
            } else if !cache.hit(key) || random.below(10) == 0 {
                cache.insert(key, 1 + random.below(largest), &mut Vec::new());
            }
            assert_eq!(cache.arena.lists.iter().map(|list| list.size).sum::<u64>(), cache.used());
            assert!(
                cache.used() <= capacity && cache.arena.size(list::WINDOW) <= cache.limits.first
            );
            has_moved |= cache.limits != Limits::of(Policy::TinyLfu, capacity);
        }
        assert!(has_moved, "{capacity}");
    }
}
