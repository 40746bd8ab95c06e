//! Tests of the eviction policies. Most of them apply random operations both to a `Cache` and to
//! the plain implementation in `naive.rs`, and compare the two after every step.

mod naive;

use super::*;
use naive::Naive;
use proptest::collection::vec;
use proptest::prelude::*;

#[test]
fn a_cache_without_capacity_stores_nothing() {
    for policy in Policy::ALL {
        let mut cache = Cache::new(policy, 0, 1);
        let mut evicted = Vec::new();
        assert!(!cache.request(3));
        assert!(!cache.insert(3, 1, &mut evicted));
        assert!(cache.is_empty());
        assert_eq!(evicted, [(3, EvictionReason::TooLarge)]);
    }
}

#[test]
fn a_key_beyond_the_limit_is_never_cached() {
    for policy in Policy::ALL {
        let mut cache = Cache::new(policy, 8, 1);
        assert!(!cache.request(Key::MAX));
        assert!(!cache.insert(KEY_LIMIT, 1, &mut Vec::new()));
        assert!(cache.is_empty());
        assert!(!cache.hit(Key::MAX));
        assert!(!cache.remove(KEY_LIMIT));
    }
}

#[test]
fn the_largest_capacity_overflows_nothing() {
    for policy in Policy::ALL {
        let mut cache = Cache::new(policy, u64::MAX, 1);
        assert!((0..500).all(|key| !cache.request(key)));
        assert!((0..500).all(|key| cache.request(key)));
    }
}

#[derive(Clone, Copy, Debug)]
enum Op {
    /// Looks the key up, and inserts it after a miss.
    Read {
        key: Key,
        size: u32,
    },
    Write {
        key: Key,
        size: u32,
    },
    Remove {
        key: Key,
    },
    Resize {
        capacity: u64,
    },
}

/// The keys and sizes in one of the cache's lists, oldest first.
fn contents(cache: &Cache, list: ListId) -> Vec<(Key, u64)> {
    let mut contents: Vec<_> =
        cache.arena.iter(list).map(|(_, node)| (node.key, u64::from(node.size))).collect();
    contents.reverse();
    contents
}

fn naive_contents(list: &naive::List) -> Vec<(Key, u64)> {
    list.iter().map(|item| (item.key, item.size)).collect()
}

/// The total size of all lists, with their ghosts.
fn size_of_all_lists(cache: &Cache) -> u64 {
    cache.arena.lists.iter().map(|list| list.size).sum()
}

/// Checks that both implementations have the same lists, in the same order.
fn check_same_lists(cache: &Cache, naive: &Naive) -> Result<(), TestCaseError> {
    let comparable_lists: &[ListId] = match cache.policy {
        Policy::Lfu | Policy::Random => &[],
        Policy::TinyLfu => &[list::WINDOW, list::PROBATION, list::PROTECTED],
        Policy::TwoQ | Policy::S3Fifo => &[list::NEWCOMERS, list::MAIN],
        Policy::Arc => &[list::T1, list::T2],
        _ => &[list::ALL],
    };
    for (list, naive_list) in comparable_lists.iter().zip(&naive.cached) {
        prop_assert_eq!(contents(cache, *list), naive_contents(naive_list));
    }
    if cache.first_ghost_list != NONE {
        for (list, naive_list) in (cache.first_ghost_list..list::COUNT).zip(&naive.ghosts) {
            prop_assert_eq!(contents(cache, list), naive_contents(naive_list));
        }
    }
    Ok(())
}

/// Checks the cache's totals, and the snapshots that it gives for drawing.
fn check_totals_and_snapshots(cache: &Cache, naive: &Naive) -> Result<(), TestCaseError> {
    let mut keys: Vec<Key> = Vec::new();
    for snapshot in cache.lists() {
        prop_assert!(snapshot.hand.is_none_or(|hand| hand < snapshot.entries.len()));
        if !snapshot.ghost {
            keys.extend(snapshot.entries.iter().map(|entry| entry.key));
        }
    }
    keys.sort_unstable();
    prop_assert_eq!(&keys, &naive.sorted_keys());
    prop_assert_eq!(keys.len(), cache.len());

    prop_assert_eq!(cache.used() as f64, naive.used());
    prop_assert!(cache.used() <= cache.capacity());
    prop_assert!(size_of_all_lists(cache) <= cache.capacity().saturating_mul(2));
    Ok(())
}

fn keys_of(evictions: &[(Key, EvictionReason)]) -> Vec<Key> {
    evictions.iter().map(|(key, _)| *key).collect()
}

/// Inserts a key into both implementations, which must evict the same keys. Returns whether the key
/// was admitted, and the evicted keys.
fn insert_into_both(
    cache: &mut Cache,
    naive: &mut Naive,
    key: Key,
    size: u32,
) -> Result<(bool, Vec<Key>), TestCaseError> {
    let mut evictions = Vec::new();
    let is_admitted = cache.insert(key, size, &mut evictions);
    let evicted = keys_of(&evictions);
    prop_assert_eq!(&evicted, &naive.insert(key, size.into(), &evicted));
    Ok((is_admitted, evicted))
}

fn compare_with_naive(
    policy: Policy,
    capacity: u64,
    seed: u64,
    ops: &[Op],
) -> Result<(), TestCaseError> {
    let mut cache = Cache::new(policy, capacity, seed);
    let mut naive = Naive::new(policy, capacity, cache.sketch.clone());
    for op in ops {
        match *op {
            Op::Read { key, size } => {
                let is_hit = cache.hit(key);
                prop_assert_eq!(is_hit, naive.hit(key));
                if !is_hit {
                    let (is_admitted, evicted) =
                        insert_into_both(&mut cache, &mut naive, key, size)?;
                    prop_assert_eq!(is_admitted, naive.contains(key));
                    prop_assert_eq!(is_admitted, !evicted.contains(&key));
                }
            }
            Op::Write { key, size } => {
                insert_into_both(&mut cache, &mut naive, key, size)?;
            }
            Op::Remove { key } => prop_assert_eq!(cache.remove(key), naive.remove(key)),
            Op::Resize { capacity } => {
                let mut evictions = Vec::new();
                cache.resize(capacity, &mut evictions);
                let evicted = keys_of(&evictions);
                prop_assert_eq!(&evicted, &naive.resize(capacity, &evicted));
            }
        }
        check_same_lists(&cache, &naive)?;
        check_totals_and_snapshots(&cache, &naive)?;
    }
    Ok(())
}

/// Random keys, of which some are far more popular than others.
fn any_key() -> impl Strategy<Value = Key> {
    prop_oneof![0u32..6, 0u32..14, 0u32..40]
}

fn any_policy() -> impl Strategy<Value = Policy> {
    prop::sample::select(&Policy::ALL[..])
}

/// Mostly reads, with some writes and removals. All entries have size 1.
fn any_op_of_size_one() -> impl Strategy<Value = Op> {
    prop_oneof![
        1 => any_key().prop_map(|key| Op::Remove { key }),
        1 => any_key().prop_map(|key| Op::Write { key, size: 1 }),
        6 => any_key().prop_map(|key| Op::Read { key, size: 1 }),
    ]
}

/// Any operation on entries of different sizes, some of which are larger than the whole cache.
fn any_op() -> impl Strategy<Value = Op> {
    let key_and_size = || (any_key(), 1u32..12);
    prop_oneof![
        2 => any_key().prop_map(|key| Op::Remove { key }),
        2 => key_and_size().prop_map(|(key, size)| Op::Write { key, size }),
        1 => key_and_size().prop_map(|(key, size)| Op::Write { key, size: size * 6 }),
        1 => (0u64..60).prop_map(|capacity| Op::Resize { capacity }),
        14 => key_and_size().prop_map(|(key, size)| Op::Read { key, size }),
    ]
}

/// For each request, whether it hits in a plain simulation of Bélády's optimum.
fn naive_optimal_hits(trace: &[Key], capacity: u64) -> Vec<bool> {
    let mut cached: Vec<Key> = Vec::new();
    let mut hits = Vec::new();
    for (now, key) in trace.iter().enumerate() {
        let is_hit = cached.contains(key);
        hits.push(is_hit);
        if is_hit {
            continue;
        }
        if cached.len() as u64 == capacity {
            let time_until_use = |key: Key| {
                trace[now..].iter().position(|later| *later == key).unwrap_or(usize::MAX)
            };
            let victim = (0..cached.len()).max_by_key(|index| time_until_use(cached[*index]));
            cached.remove(victim.unwrap());
        }
        cached.push(*key);
    }
    hits
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 3_000, ..ProptestConfig::default() })]

    #[test]
    fn reads_match_the_naive_policy(
        policy in any_policy(),
        capacity in 1u64..30,
        seed in any::<u64>(),
        keys in vec(any_key(), 0..200),
    ) {
        let reads: Vec<Op> = keys.iter().map(|&key| Op::Read { key, size: 1 }).collect();
        compare_with_naive(policy, capacity, seed, &reads)?;

        // `request` is a shortcut for `hit` and then `insert`, and must end in the same state.
        let mut by_shortcut = Cache::new(policy, capacity, seed);
        let mut by_two_calls = Cache::new(policy, capacity, seed);
        for key in keys {
            let is_hit = by_two_calls.hit(key);
            prop_assert_eq!(by_shortcut.request(key), is_hit);
            if !is_hit {
                by_two_calls.insert(key, 1, &mut Vec::new());
            }
        }
        prop_assert_eq!(sim::digest(&by_shortcut), sim::digest(&by_two_calls));
    }

    #[test]
    fn writes_and_removals_match_the_naive_policy(
        policy in any_policy(),
        capacity in 1u64..14,
        seed in any::<u64>(),
        ops in vec(any_op_of_size_one(), 0..150),
    ) {
        compare_with_naive(policy, capacity, seed, &ops)?;
    }

    #[test]
    fn different_sizes_and_capacities_match_the_naive_policy(
        policy in any_policy(),
        capacity in 1u64..60,
        seed in any::<u64>(),
        ops in vec(any_op(), 0..150),
    ) {
        compare_with_naive(policy, capacity, seed, &ops)?;
    }

    #[test]
    fn no_policy_hits_more_often_than_the_optimum(
        capacity in 1u64..12,
        trace in vec(any_key(), 1..200),
    ) {
        let mut optimal = Optimal::new(trace.len(), capacity);
        let optimal_hits: Vec<bool> =
            (0..).zip(next_uses(&trace)).map(|(at, next)| optimal.request(at, next)).collect();
        prop_assert_eq!(&optimal_hits, &naive_optimal_hits(&trace, capacity));

        let most_hits = optimal_hits.iter().filter(|is_hit| **is_hit).count();
        for policy in Policy::ALL {
            let mut cache = Cache::new(policy, capacity, 1);
            let hits = trace.iter().filter(|key| cache.request(**key)).count();
            prop_assert!(hits <= most_hits, "{policy:?}: {hits} of {most_hits}");
        }
    }
}

#[test]
fn the_sketch_never_underestimates_until_it_halves_its_counters() {
    let mut sketch = Sketch::new(7);
    assert_eq!(sketch.frequency(3), 0);

    sketch.ensure_capacity(100);
    let requests_for = |key: Key| key % 20;
    for key in 0..50 {
        for _ in 0..requests_for(key) {
            sketch.increment(key);
        }
    }

    // Counters stop at 15.
    let true_count = |key: Key| requests_for(key).min(15);
    assert!((0..50).all(|key| sketch.frequency(key) >= true_count(key)));
    let exact = (0..50).filter(|key| sketch.frequency(*key) == true_count(*key)).count();
    assert!(exact > 40, "{exact}");

    // The sketch has counted about 400 requests so far. At 2,560, the shortest period, it halves
    // all counters.
    let before = sketch.frequency(19);
    let mut more_requests = 0;
    while sketch.frequency(19) >= before {
        let new_key = 1_000 + more_requests;
        sketch.increment(new_key);
        more_requests += 1;
        assert!(more_requests < 2_200);
    }
    assert!(more_requests > 2_100);
    assert_eq!(sketch.frequency(19), before / 2);
}

/// The naive version has no adaptive window, which moves only after thousands of requests.
#[test]
fn an_adapting_window_keeps_every_entry_within_the_capacity() {
    for (capacity, largest_size) in [(3, 1), (20, 1), (20, 8), (600, 1), (4_000, 900)] {
        let mut cache = Cache::new(Policy::TinyLfu, capacity, 1);
        let mut random = stream(capacity, "requests");
        let mut has_adapted = false;
        for request in 0..30_000 {
            // The keys in use drift upwards. One request in 20 removes its key, and one hit in 10
            // gives the entry a new size.
            let key = request / 50 + random.below(2 * capacity as u32 / largest_size);
            if random.below(20) == 0 {
                cache.remove(key);
            } else if !cache.hit(key) || random.below(10) == 0 {
                cache.insert(key, 1 + random.below(largest_size), &mut Vec::new());
            }

            assert_eq!(size_of_all_lists(&cache), cache.used());
            assert!(cache.used() <= capacity);
            assert!(cache.arena.size(list::WINDOW) <= cache.limits.newcomers);
            has_adapted |= cache.limits != Limits::of(Policy::TinyLfu, capacity);
        }
        assert!(has_adapted, "{capacity}");
    }
}
