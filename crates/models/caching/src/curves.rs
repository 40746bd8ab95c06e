//! Miss-ratio curves: the miss ratio of every eviction policy on one trace at every cache size,
//! without sampling.

use super::optimal::{NEVER, Optimal};
use super::popularity::WorkingSet;
use super::stack::Stack;
use super::trace::{Op, Replay, decoded};
use super::{Cache, Key, Policy};
use std::rc::Rc;

/// The number of curves: one for each policy in `Policy::ALL`, and Bélády's optimum.
pub const LINES: usize = Policy::ALL.len() + 1;
/// The index of the curve for Bélády's optimum.
pub const OPTIMAL: usize = LINES - 1;
/// The number of cache sizes on each curve. There are fewer if the trace has fewer keys.
const SIZES: usize = 20;
/// Sentinel for a miss count that has not been computed yet.
const UNKNOWN: u32 = u32::MAX;

pub fn line_name(line: usize) -> &'static str {
    Policy::ALL.get(line).map_or("Bélády", |rule| rule.name())
}

/// Logarithmically spaced cache sizes from 1 to `keys` entries.
pub fn sizes(keys: u64) -> Vec<u64> {
    let most = libm::log(keys.max(1) as f64);
    let size = |i: usize| libm::round(libm::exp(most * i as f64 / (SIZES - 1) as f64)) as u64;
    let mut all: Vec<u64> = (0..SIZES).map(size).chain([keys.max(1)]).collect();
    all.dedup();
    all
}

enum Work {
    /// Simulates LRU at all cache sizes in one pass over the trace.
    Stack(Stack),
    /// Finds, for each request, the next request for the same key. The pass goes through the trace
    /// backwards; the list holds where each key was last seen.
    Next(Vec<u32>),
    Optimal(Box<Optimal>),
    Policy(Box<Cache>),
    /// Simulates an eviction policy on a trace that also writes and deletes keys.
    Replay(Box<Replay>),
    Done,
}

pub struct Curves {
    trace: Rc<Vec<Key>>,
    keys: u64,
    /// The number of reads in the trace.
    reads: u64,
    /// How many reads miss even if the cache has room for all keys. If the trace also writes or
    /// deletes keys, this number is final only after the pass that finds the next request for each
    /// key.
    compulsory: u32,
    sizes: Vec<u64>,
    seed: u64,
    work: Work,
    /// The index of the curve being computed. `size` indexes its current cache size; `at` and
    /// `misses` count the requests and misses simulated so far at that size.
    line: usize,
    size: usize,
    at: usize,
    misses: u32,
    next: Vec<u32>,
    /// For each key, the index (among all reads) of its most recently visited read. Used only by
    /// `Work::Next`.
    read: Vec<u32>,
    working: WorkingSet,
    /// The numbers of misses that were computed so far, ordered by curve and then by cache size.
    found: Vec<u32>,
    /// How many requests were simulated so far, in caches of all sizes together.
    simulated: u64,
}

impl Curves {
    /// Curves for a trace of reads only. Keys are numbered from 0 without gaps.
    pub fn new(trace: Rc<Vec<Key>>, keys: u64, seed: u64) -> Curves {
        let reads = trace.len() as u64;
        Curves::replayed(trace, keys, reads, seed)
    }

    /// Prepares the curves for a trace with this many reads. The writes and deletions in the trace
    /// (`trace::coded`) never count as misses.
    pub fn replayed(trace: Rc<Vec<u32>>, keys: u64, reads: u64, seed: u64) -> Curves {
        let sizes = sizes(keys);
        let plain = reads == trace.len() as u64;
        let found = vec![UNKNOWN; if reads == 0 { 0 } else { LINES * sizes.len() }];
        let work = match plain {
            _ if reads == 0 => Work::Done,
            true => Work::Stack(Stack::new(keys as usize, sizes.clone())),
            false => Work::Next(vec![NEVER; keys as usize]),
        };
        Curves {
            working: WorkingSet::new(reads),
            next: if plain { Vec::new() } else { vec![NEVER; trace.len()] },
            read: if plain { Vec::new() } else { vec![NEVER; keys as usize] },
            compulsory: if plain { keys as u32 } else { reads as u32 },
            trace,
            keys,
            reads,
            sizes,
            seed,
            work,
            line: OPTIMAL,
            size: 0,
            at: 0,
            misses: 0,
            found,
            simulated: 0,
        }
    }

    pub fn sizes(&self) -> &[u64] {
        &self.sizes
    }

    /// The miss ratio of a curve at a cache size, from 0 to 1; `None` if it is not computed yet.
    pub fn ratio(&self, line: usize, size: usize) -> Option<f64> {
        let misses =
            self.found.get(line * self.sizes.len() + size).filter(|misses| **misses != UNKNOWN)?;
        Some(f64::from(*misses) / self.reads.max(1) as f64)
    }

    /// The working set: the number of distinct keys in sliding windows of consecutive requests.
    pub fn working(&self) -> &WorkingSet {
        &self.working
    }

    /// Compulsory misses: reads that miss even with room for all keys, as the key is new or was
    /// deleted.
    pub fn compulsory(&self) -> u32 {
        self.compulsory
    }

    /// The numbers of misses that were computed so far, ordered by curve and then by cache size.
    /// `resume` takes them to continue the computation later.
    pub fn found(&self) -> &[u32] {
        &self.found
    }
    pub fn resume(&mut self, found: impl Iterator<Item = u32>) {
        self.found.iter_mut().zip(found).for_each(|(mine, found)| *mine = found);
    }

    pub fn done(&self) -> bool {
        self.found.iter().all(|misses| *misses != UNKNOWN)
    }

    pub fn progress(&self) -> f64 {
        // Two initial passes over the trace (`Work::Stack` and `Work::Next`), then one per cache
        // size for each curve except LRU. The largest size needs no pass, because every key fits.
        let passes = 2 + (LINES - 1) * (self.sizes.len() - 1);
        let known = self.found.iter().filter(|misses| **misses != UNKNOWN).count() as f64
            / self.found.len() as f64;
        let simulated = self.simulated as f64 / (passes as f64 * self.trace.len().max(1) as f64);
        if self.done() { 1.0 } else { simulated.max(known - 1.0 / LINES as f64).clamp(0.0, 0.999) }
    }

    fn record_misses(&mut self, line: usize, size: usize, misses: u32) {
        let at = line * self.sizes.len() + size;
        if let Some(found) = self.found.get_mut(at) {
            *found = misses;
        }
    }

    /// Simulates this many more requests. Returns `false` once all curves are computed.
    pub fn step(&mut self, requests: usize) -> bool {
        let trace = Rc::clone(&self.trace);
        let to = (self.at + requests).min(trace.len());
        let some = trace.get(self.at..to).unwrap_or_default();
        self.simulated += some.len() as u64;
        match &mut self.work {
            Work::Stack(stack) => some.iter().for_each(|key| stack.request(*key)),
            Work::Next(seen) => {
                // This pass goes through the trace backwards, so `at` counts from the end of the
                // trace.
                let len = trace.len();
                for back in self.at..to {
                    let now = len - 1 - back;
                    let Some((op, key)) = trace.get(now).map(|request| decoded(*request)) else {
                        continue;
                    };
                    let Some(seen) = seen.get_mut(key as usize) else { continue };
                    // If the next operation on a key is a write or a deletion, the cache need not
                    // keep the key's entry until then.
                    let next =
                        std::mem::replace(seen, if op == Op::Read { now as u32 } else { NEVER });
                    if let Some(place) = self.next.get_mut(now) {
                        *place = next;
                    }
                    if self.read.is_empty() {
                        self.working
                            .request(now as u64, (next != NEVER).then_some(u64::from(next)));
                        continue;
                    }
                    // The next read of the key finds the value that this request stores, so it is
                    // not a compulsory miss.
                    self.compulsory -= u32::from(op != Op::Delete && next != NEVER);
                    if op == Op::Read
                        && let Some(read) = self.read.get_mut(key as usize)
                    {
                        self.misses += 1;
                        let at = self.reads as u32 - self.misses;
                        let next = std::mem::replace(read, at);
                        self.working
                            .request(u64::from(at), (next != NEVER).then_some(u64::from(next)));
                    }
                }
            }
            Work::Optimal(cache) => {
                for (at, next) in
                    (self.at as u32..).zip(self.next.get(self.at..to).unwrap_or_default())
                {
                    let (op, _) = decoded(trace.get(at as usize).copied().unwrap_or_default());
                    // Deletions can be skipped: a deleted entry has no next use, so the optimal
                    // policy evicts it first anyway.
                    self.misses +=
                        u32::from(op != Op::Delete && !cache.request(at, *next) && op == Op::Read);
                }
            }
            Work::Policy(cache) => {
                self.misses += some.iter().filter(|key| !cache.request(**key)).count() as u32
            }
            Work::Replay(replay) => {
                self.misses += some.iter().filter(|one| replay.misses(**one)).count() as u32
            }
            Work::Done => return false,
        }
        self.at = to;
        if to < trace.len() {
            return true;
        }
        self.at = 0;
        self.work = match std::mem::replace(&mut self.work, Work::Done) {
            Work::Stack(stack) => {
                for (size, misses) in stack.misses().into_iter().enumerate() {
                    self.record_misses(
                        Policy::ALL.iter().position(|rule| *rule == Policy::Lru).unwrap_or(0),
                        size,
                        misses,
                    );
                }
                self.next = vec![NEVER; trace.len()];
                Work::Next(vec![NEVER; self.keys as usize])
            }
            Work::Next(_) => self.begin(OPTIMAL, 0),
            Work::Optimal(_) | Work::Policy(_) | Work::Replay(_) => {
                self.record_misses(self.line, self.size, self.misses);
                self.begin(self.line, self.size + 1)
            }
            Work::Done => Work::Done,
        };
        !matches!(self.work, Work::Done)
    }

    /// Finds the next curve and cache size that still have to be computed, and prepares the
    /// simulation.
    fn begin(&mut self, mut line: usize, mut size: usize) -> Work {
        self.misses = 0;
        loop {
            let Some(capacity) = self.sizes.get(size).copied() else {
                // Bélády's optimum is computed first, then every eviction policy.
                line = if line == OPTIMAL { 0 } else { line + 1 };
                size = 0;
                self.next = Vec::new();
                if line == OPTIMAL {
                    return Work::Done;
                }
                continue;
            };
            self.line = line;
            self.size = size;
            if self
                .found
                .get(line * self.sizes.len() + size)
                .is_some_and(|misses| *misses != UNKNOWN)
            {
                size += 1;
            } else if capacity >= self.keys {
                // At this cache size every key fits, so only compulsory misses remain.
                self.record_misses(line, size, self.compulsory);
                size += 1;
            } else {
                return match Policy::ALL.get(line) {
                    Some(rule) => {
                        let cache = Cache::new(*rule, capacity, self.seed);
                        match self.read.is_empty() {
                            true => Work::Policy(Box::new(cache)),
                            false => Work::Replay(Box::new(Replay::new(cache, self.keys as usize))),
                        }
                    }
                    None => Work::Optimal(Box::new(Optimal::new(self.trace.len(), capacity))),
                };
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::next_uses;
    use super::super::trace::coded;
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn sizes_rise_from_one_to_all() {
        for keys in [0, 1, 2, 3, 19, 20, 24, 1_000, 10_000_000] {
            let sizes = sizes(keys);
            assert!(sizes.windows(2).all(|pair| pair[0] < pair[1]), "{sizes:?}");
            assert!(
                sizes[0] == 1 && sizes.last() == Some(&keys.max(1)) && sizes.len() <= SIZES + 1
            );
            assert!(keys < 200 || sizes.len() >= 18);
        }
    }

    /// Compares the computed misses of every policy with plain simulations, on a trace with writes
    /// and deletions.
    fn replayed(raw: &[(u32, u8)], some: usize) {
        let trace: Vec<u32> = raw
            .iter()
            .map(|(key, op)| {
                coded(
                    if *op < 6 {
                        Op::Read
                    } else if *op < 8 {
                        Op::Write
                    } else {
                        Op::Delete
                    },
                    *key,
                )
            })
            // Every trace in this test gets at least one read, and one key that is only written.
            .chain([coded(Op::Read, 22), coded(Op::Write, 23)])
            .collect();
        let reads = trace.iter().filter(|one| decoded(**one).0 == Op::Read).count() as u64;
        let mut curves = Curves::replayed(Rc::new(trace.clone()), 24, reads, 3);
        while curves.step(some) {
            assert!(curves.progress() <= 1.0);
        }
        assert!(curves.done());
        // With room for all keys, a read misses if its key was never stored or has been deleted.
        let mut held = [false; 24];
        let missed = |(op, key): (Op, Key)| {
            (op == Op::Read && !std::mem::replace(&mut held[key as usize], true)) || {
                held[key as usize] = op != Op::Delete;
                false
            }
        };
        let first =
            trace.iter().map(|one| decoded(*one)).map(missed).filter(|missed| *missed).count()
                as u32;
        assert_eq!(curves.compulsory(), first);
        for (i, size) in curves.sizes().iter().enumerate() {
            for (line, rule) in Policy::ALL.iter().enumerate() {
                let mut replay = Replay::new(Cache::new(*rule, *size, 3), 24);
                let misses = trace.iter().filter(|one| replay.misses(**one)).count() as u32;
                assert_eq!(
                    curves.found()[line * curves.sizes().len() + i],
                    misses,
                    "{rule:?} {size}"
                );
                assert!(misses >= first);
            }
            // For comparison, this is a plain LRU list of the same size, with the newest key first.
            // If a key is written right after a read of it has missed, the write only fills the
            // cache and does not count as another use.
            let mut list = Vec::new();
            let mut misses = 0;
            let mut fresh = [false; 24];
            for (op, key) in trace.iter().map(|one| decoded(*one)) {
                let at = list.iter().position(|other| *other == key);
                let own =
                    std::mem::replace(&mut fresh[key as usize], op == Op::Read && at.is_none());
                misses += u32::from(op == Op::Read && at.is_none());
                if op == Op::Write && own && at.is_some() {
                    continue;
                }
                if let Some(at) = at {
                    list.remove(at);
                }
                if op != Op::Delete {
                    list.insert(0, key);
                    list.truncate(*size as usize);
                }
            }
            let lru = Policy::ALL.iter().position(|rule| *rule == Policy::Lru).unwrap();
            assert_eq!(curves.found()[lru * curves.sizes().len() + i], misses, "{size}");
        }
    }

    proptest! {
        // There are few test cases, because each one simulates a cache for every policy and size.
        #![proptest_config(ProptestConfig { cases: 64, ..ProptestConfig::default() })]

        #[test]
        fn writes_and_deletions_are_replayed(
            raw in prop::collection::vec((0u32..24, 0u8..10), 1..400), some in 1usize..50
        ) {
            replayed(&raw, some);
        }

        #[test]
        fn every_line_is_what_its_rule_misses(raw in prop::collection::vec(0u32..40, 1..400), some in 1usize..50) {
            let mut names: Vec<u32> = Vec::new();
            let dense = |key: &u32| names.iter().position(|name| name == key).unwrap_or_else(|| {
                names.push(*key);
                names.len() - 1
            }) as u32;
            let trace: Vec<Key> = raw.iter().map(dense).collect();
            let mut curves = Curves::new(Rc::new(trace.clone()), names.len() as u64, 3);
            let mut last = 0.0;
            while curves.step(some) {
                prop_assert!(curves.progress() >= last && curves.progress() <= 1.0);
                last = curves.progress();
            }
            prop_assert!(curves.done() && curves.progress() == 1.0);
            let next = next_uses(&trace);
            for (i, size) in curves.sizes().iter().enumerate() {
                for (line, rule) in Policy::ALL.iter().enumerate() {
                    let mut cache = Cache::new(*rule, *size, 3);
                    let misses = trace.iter().filter(|key| !cache.request(**key)).count();
                    prop_assert_eq!(curves.found()[line * curves.sizes().len() + i], misses as u32, "{:?} {}", rule, size);
                }
                let mut cache = Optimal::new(trace.len(), *size);
                let misses = next.iter().zip(0..).filter(|(next, at)| !cache.request(*at, **next)).count();
                prop_assert_eq!(curves.ratio(OPTIMAL, i), Some(misses as f64 / trace.len() as f64));
            }
        }
    }
}
