//! Miss-ratio curves: the miss ratio of every eviction policy on one trace at about twenty cache
//! sizes, without sampling. Each curve is called a *line*, as in the chart that shows them.
//!
//! A trace may have millions of requests, so [`Curves::step`] does the work in slices, between
//! which a page can draw. It goes through the trace many times, in this order:
//!
//! 1. If the trace only reads: one pass that finds LRU's misses at all sizes.
//! 2. One pass backwards that finds each request's next use, and the working set.
//! 3. One pass for each size of Bélády's optimum, and then for each size of each policy.

use super::optimal::{NEVER, Optimal};
use super::popularity::WorkingSet;
use super::stack::LruStack;
use super::trace::{Op, Replay, decoded};
use super::{Cache, Key, Policy};
use std::ops::Range;
use std::rc::Rc;

/// The number of curves: one for each policy in `Policy::ALL`, and Bélády's optimum.
pub const LINES: usize = Policy::ALL.len() + 1;
/// The index of the curve for Bélády's optimum.
pub const OPTIMAL: usize = LINES - 1;
/// The index of LRU's curve. `Policy::ALL` lists the policies in the order of their declaration.
const LRU: usize = Policy::Lru as usize;
/// The number of cache sizes on each curve. There are fewer if the trace has fewer keys.
const SIZES: usize = 20;
/// Sentinel for a miss count that has not been computed yet.
const UNKNOWN: u32 = u32::MAX;

pub fn line_name(line: usize) -> &'static str {
    Policy::ALL.get(line).map_or("Bélády", |policy| policy.name())
}

/// Logarithmically spaced cache sizes from 1 to `keys` entries.
pub fn sizes(keys: u64) -> Vec<u64> {
    let largest = keys.max(1);
    let log_of_largest = libm::log(largest as f64);
    let size_at = |index: usize| {
        let log_of_size = log_of_largest * index as f64 / (SIZES - 1) as f64;
        libm::round(libm::exp(log_of_size)) as u64
    };
    let mut sizes: Vec<u64> = (0..SIZES).map(size_at).chain([largest]).collect();
    sizes.dedup();
    sizes
}

/// What the current pass over the trace computes.
enum Pass {
    /// Simulates LRU at all cache sizes at once.
    Lru(LruStack),
    /// Goes backwards to fill `Curves::next_uses`.
    NextUses,
    Optimal(Box<Optimal>),
    /// Simulates an eviction policy on a trace that only reads.
    Policy(Box<Cache>),
    /// Simulates an eviction policy on a trace that also writes and deletes keys.
    Replay(Box<Replay>),
    Done,
}

/// One point of one curve.
#[derive(Clone, Copy)]
struct Point {
    line: usize,
    /// An index into `Curves::sizes`.
    size_index: usize,
}

/// The miss-ratio curves of a trace, and the state of their computation.
pub struct Curves {
    trace: Rc<Vec<Key>>,
    /// The number of different keys.
    keys: u64,
    /// The number of reads in the trace.
    reads: u64,
    /// How many reads miss even if the cache has room for all keys. If the trace also writes or
    /// deletes keys, this number is final only after `Pass::NextUses`.
    compulsory: u32,
    sizes: Vec<u64>,
    seed: u64,

    pass: Pass,
    /// The point that the current pass computes.
    point: Point,
    /// How many requests the current pass has handled.
    position: usize,
    /// How many of these have missed.
    misses: u32,

    /// For each request, the index of the next read that can use the entry that it leaves, or
    /// `NEVER`.
    next_uses: Vec<u32>,
    lookahead: Lookahead,
    working_set: WorkingSet,
    /// The numbers of misses that were computed so far, ordered by curve and then by cache size.
    miss_counts: Vec<u32>,
    /// How many requests were handled so far, in all passes together.
    simulated: u64,
}

/// What the backward pass knows about the part of the trace that it has already seen.
#[derive(Default)]
struct Lookahead {
    /// For each key, the index of its next request if that request is a read, and otherwise
    /// `NEVER`.
    next_use: Vec<u32>,
    /// For each key, the number of its next read, counting only the trace's reads. Empty if the
    /// trace only reads, because this would equal `next_use`.
    next_read_number: Vec<u32>,
    reads_seen: u32,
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
        let points = if reads == 0 { 0 } else { LINES * sizes.len() };
        let is_read_only = reads == trace.len() as u64;
        let mut curves = Curves {
            trace,
            keys,
            reads,
            // With writes and deletions, the backward pass subtracts the reads that can hit.
            compulsory: if is_read_only { keys as u32 } else { reads as u32 },
            sizes,
            seed,
            pass: Pass::Done,
            point: Point { line: OPTIMAL, size_index: 0 },
            position: 0,
            misses: 0,
            next_uses: Vec::new(),
            lookahead: Lookahead::default(),
            working_set: WorkingSet::new(reads),
            miss_counts: vec![UNKNOWN; points],
            simulated: 0,
        };

        if reads > 0 {
            curves.pass = if is_read_only {
                Pass::Lru(LruStack::new(keys as usize, curves.sizes.clone()))
            } else {
                curves.start_backward_pass()
            };
        }
        curves
    }

    pub fn sizes(&self) -> &[u64] {
        &self.sizes
    }

    /// The miss ratio of a curve at one of `sizes`, from 0 to 1; `None` if it is not computed yet.
    pub fn ratio(&self, line: usize, size_index: usize) -> Option<f64> {
        let misses = self.misses_at(Point { line, size_index })?;
        Some(f64::from(misses) / self.reads.max(1) as f64)
    }

    /// The working set: the number of distinct keys in sliding windows of consecutive requests.
    pub fn working(&self) -> &WorkingSet {
        &self.working_set
    }

    /// Compulsory misses: reads that miss even with room for all keys, as the key is new or was
    /// deleted.
    pub fn compulsory(&self) -> u32 {
        self.compulsory
    }

    /// The numbers of misses that were computed so far, ordered by curve and then by cache size.
    pub fn found(&self) -> &[u32] {
        &self.miss_counts
    }

    /// Takes over what `found` returned earlier, so that it need not be computed again.
    pub fn resume(&mut self, found: impl Iterator<Item = u32>) {
        for (misses, earlier) in self.miss_counts.iter_mut().zip(found) {
            *misses = earlier;
        }
    }

    pub fn done(&self) -> bool {
        self.miss_counts.iter().all(|misses| *misses != UNKNOWN)
    }

    /// How much of the work is done, from 0 to 1.
    pub fn progress(&self) -> f64 {
        if self.done() {
            return 1.0;
        }

        // Two initial passes, then one per cache size for each curve except LRU. The largest size
        // needs no pass, because every key fits.
        let passes = 2 + (LINES - 1) * (self.sizes.len() - 1);
        let all_requests = passes as f64 * self.trace.len().max(1) as f64;
        let by_requests = self.simulated as f64 / all_requests;

        // After `resume`, points are known that this run has not simulated. LRU's curve does not
        // count, because a single pass finds all of it.
        let known_points = self.miss_counts.iter().filter(|misses| **misses != UNKNOWN).count();
        let by_points = known_points as f64 / self.miss_counts.len() as f64 - 1.0 / LINES as f64;

        by_requests.max(by_points).clamp(0.0, 0.999)
    }

    /// Simulates this many more requests, or fewer if the current pass ends. Returns `false` once
    /// all curves are computed.
    pub fn step(&mut self, requests: usize) -> bool {
        if matches!(self.pass, Pass::Done) {
            return false;
        }

        let end = (self.position + requests).min(self.trace.len());
        self.continue_pass(self.position..end);
        self.simulated += (end - self.position) as u64;
        self.position = end;
        if end < self.trace.len() {
            return true;
        }

        self.position = 0;
        self.pass = self.finish_pass();
        !matches!(self.pass, Pass::Done)
    }

    /// Handles the requests at these positions of the current pass.
    fn continue_pass(&mut self, positions: Range<usize>) {
        let trace = Rc::clone(&self.trace);
        let requests = trace.get(positions.clone()).unwrap_or_default();
        match &mut self.pass {
            Pass::Lru(stack) => {
                for key in requests {
                    stack.request(*key);
                }
            }
            Pass::NextUses => {
                for position in positions {
                    self.find_next_use(trace.len() - 1 - position);
                }
            }
            Pass::Optimal(cache) => {
                let start = positions.start as u32;
                let next_uses = self.next_uses.get(positions).unwrap_or_default();
                self.misses += count_optimal_misses(cache, start, requests, next_uses);
            }
            Pass::Policy(cache) => {
                self.misses += requests.iter().filter(|key| !cache.request(**key)).count() as u32;
            }
            Pass::Replay(replay) => {
                let misses = requests.iter().filter(|request| replay.misses(**request));
                self.misses += misses.count() as u32;
            }
            Pass::Done => {}
        }
    }

    /// Stores the results of the pass that has reached the end of the trace, and returns the next.
    fn finish_pass(&mut self) -> Pass {
        match std::mem::replace(&mut self.pass, Pass::Done) {
            Pass::Lru(stack) => {
                for (size_index, misses) in stack.misses().into_iter().enumerate() {
                    self.record_misses(Point { line: LRU, size_index }, misses);
                }
                self.start_backward_pass()
            }
            Pass::NextUses => {
                self.lookahead = Lookahead::default();
                self.start_simulation(Point { line: OPTIMAL, size_index: 0 })
            }
            Pass::Optimal(_) | Pass::Policy(_) | Pass::Replay(_) => {
                self.record_misses(self.point, self.misses);
                self.start_simulation(Point { size_index: self.point.size_index + 1, ..self.point })
            }
            Pass::Done => Pass::Done,
        }
    }

    fn start_backward_pass(&mut self) -> Pass {
        self.next_uses = vec![NEVER; self.trace.len()];
        self.lookahead.next_use = vec![NEVER; self.keys as usize];
        if !self.is_read_only() {
            self.lookahead.next_read_number = vec![NEVER; self.keys as usize];
        }
        Pass::NextUses
    }

    /// Handles the request with this index in the backward pass.
    fn find_next_use(&mut self, index: usize) {
        let Some(&request) = self.trace.get(index) else { return };
        let (op, key) = decoded(request);
        let Some(upcoming) = self.lookahead.next_use.get_mut(key as usize) else { return };

        // If the next operation on a key is a write or a deletion, the cache need not keep the
        // key's entry until then.
        let this_use = if op == Op::Read { index as u32 } else { NEVER };
        let next_use = std::mem::replace(upcoming, this_use);
        if let Some(stored) = self.next_uses.get_mut(index) {
            *stored = next_use;
        }
        if self.is_read_only() {
            self.add_to_working_set(index as u32, next_use);
            return;
        }

        // The next read of the key finds the value that this request leaves in the cache, so it is
        // not a compulsory miss.
        if op != Op::Delete && next_use != NEVER {
            self.compulsory -= 1;
        }

        // The working set counts only reads.
        if op == Op::Read
            && let Some(upcoming) = self.lookahead.next_read_number.get_mut(key as usize)
        {
            self.lookahead.reads_seen += 1;
            let read_number = self.reads as u32 - self.lookahead.reads_seen;
            let next_read_number = std::mem::replace(upcoming, read_number);
            self.add_to_working_set(read_number, next_read_number);
        }
    }

    fn add_to_working_set(&mut self, read_number: u32, next_read_number: u32) {
        let next = (next_read_number != NEVER).then_some(u64::from(next_read_number));
        self.working_set.request(u64::from(read_number), next);
    }

    /// Finds the first point from `point` on that still has to be simulated, and returns its pass.
    fn start_simulation(&mut self, mut point: Point) -> Pass {
        self.misses = 0;
        loop {
            let Some(&capacity) = self.sizes.get(point.size_index) else {
                // The curve is complete. The first one, Bélády's, was the only one that needed the
                // next uses. After it come the policies, from line 0 on.
                self.next_uses = Vec::new();
                point = Point { line: (point.line + 1) % LINES, size_index: 0 };
                if point.line == OPTIMAL {
                    return Pass::Done;
                }
                continue;
            };

            if self.misses_at(point).is_none() {
                if capacity < self.keys {
                    self.point = point;
                    return self.new_simulation(point.line, capacity);
                }
                // At this cache size every key fits, so only compulsory misses remain.
                self.record_misses(point, self.compulsory);
            }
            point.size_index += 1;
        }
    }

    fn new_simulation(&self, line: usize, capacity: u64) -> Pass {
        let Some(policy) = Policy::ALL.get(line) else {
            return Pass::Optimal(Box::new(Optimal::new(self.trace.len(), capacity)));
        };
        let cache = Cache::new(*policy, capacity, self.seed);
        if self.is_read_only() {
            Pass::Policy(Box::new(cache))
        } else {
            Pass::Replay(Box::new(Replay::new(cache, self.keys as usize)))
        }
    }

    fn is_read_only(&self) -> bool {
        self.reads == self.trace.len() as u64
    }

    fn index_of(&self, point: Point) -> usize {
        point.line * self.sizes.len() + point.size_index
    }

    fn misses_at(&self, point: Point) -> Option<u32> {
        self.miss_counts.get(self.index_of(point)).copied().filter(|misses| *misses != UNKNOWN)
    }

    fn record_misses(&mut self, point: Point, misses: u32) {
        let index = self.index_of(point);
        if let Some(stored) = self.miss_counts.get_mut(index) {
            *stored = misses;
        }
    }
}

/// Sends a slice of the trace, which begins at index `start`, to the optimal cache. Returns how
/// many of its reads miss.
fn count_optimal_misses(
    cache: &mut Optimal,
    start: u32,
    requests: &[u32],
    next_uses: &[u32],
) -> u32 {
    let mut misses = 0;
    for (index, (request, next_use)) in (start..).zip(requests.iter().zip(next_uses)) {
        let (op, _) = decoded(*request);
        // A deleted entry has no next use, so the optimal policy evicts it first anyway.
        if op == Op::Delete {
            continue;
        }
        let is_hit = cache.request(index, *next_use);
        if op == Op::Read && !is_hit {
            misses += 1;
        }
    }
    misses
}

#[cfg(test)]
mod tests;
