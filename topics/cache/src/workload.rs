//! The workload: which keys the clients request, and when.

use crate::model::Bloom;
use crate::observer::{Count, Sealed};
use crate::protocol::{Due, Protocol, Setup};
use crate::settings::{CapacityUnit, KeyPattern, MAX_REQUESTS, Settings, WrittenKeys};
use crate::types::*;
use explainer::Percent;
use sim::latency::Delay;
use sim::random::{Stream, stream};
use sim::{Micros, SECOND};
use std::hash::{Hash, Hasher};

/// The number of times that the hot spot moves during a run.
const HOT_SPOT_MOVES: Micros = 4;
/// The hot spot covers `1 / HOT_SPOT_PART` of all keys.
const HOT_SPOT_PART: u32 = 5;
/// The share of requests for keys in the hot spot, in per cent.
const HOT_SPOT_REQUESTS: u32 = 80;

/// Streams of random numbers, one for each purpose. If a setting needs more random numbers for one
/// purpose, the numbers for the other purposes stay the same.
#[derive(Clone, Debug)]
pub(super) struct RandomStreams {
    pub arrivals: Stream,
    pub kinds: Stream,
    pub keys: Stream,
    pub clients: Stream,
    pub database: Stream,
    pub lives: Stream,
    pub early: Stream,
    pub deletes: Stream,
}

/// Hashes each stream's next random number as a proxy for the stream's state.
impl Hash for RandomStreams {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let streams = [
            &self.arrivals,
            &self.kinds,
            &self.keys,
            &self.clients,
            &self.database,
            &self.lives,
            &self.early,
            &self.deletes,
        ];
        streams.into_iter().for_each(|stream| stream.clone().next_u64().hash(state));
    }
}

impl RandomStreams {
    pub fn new(seed: u64) -> RandomStreams {
        RandomStreams {
            arrivals: stream(seed, "cache arrivals"),
            kinds: stream(seed, "cache kinds"),
            keys: stream(seed, "cache keys"),
            clients: stream(seed, "cache clients"),
            database: stream(seed, "cache database"),
            lives: stream(seed, "cache times to live"),
            early: stream(seed, "cache early refresh"),
            deletes: stream(seed, "cache lost deletes"),
        }
    }
}

/// Draws one random number, and returns `true` with the given probability.
fn happens(random: &mut Stream, probability: Percent) -> bool {
    u64::from(random.below(100)) < probability.0
}

/// The workload generator's state between requests.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct WorkloadState {
    /// The next key, if the workload reads the keys one after the other, in a scan or a loop.
    pub next: KeyId,
    /// The first key of the hot spot.
    pub hot: KeyId,
    /// The client that sends the next read of a burst.
    pub next_client: u32,
    /// Whether the latest request belongs to a scan.
    pub(super) scans: bool,
    /// The number of requests that the workload has made.
    made: u64,
}

impl WorkloadState {
    /// Chooses the key of the next request.
    fn next_key(&mut self, setup: &Setup, random: &mut RandomStreams) -> KeyId {
        let keys = setup.keys.max(1);
        self.scans = false;
        if happens(&mut random.keys, setup.settings.hot_key_share) {
            return 0;
        }
        match setup.settings.key_pattern {
            KeyPattern::Uniform => random.keys.below(keys),
            KeyPattern::Loop => self.next_in_turn(keys),
            KeyPattern::Scan if random.keys.below(2) == 1 => {
                self.scans = true;
                self.next_in_turn(keys)
            }
            KeyPattern::HotSpot => {
                let size = keys.div_ceil(HOT_SPOT_PART);
                if size < keys && random.keys.below(100) >= HOT_SPOT_REQUESTS {
                    return (self.hot + size + random.keys.below(keys - size)) % keys;
                }
                (self.hot + random.keys.below(size)) % keys
            }
            KeyPattern::Zipf | KeyPattern::Scan => setup.popularity.key(random.keys.unit()),
        }
    }

    /// Returns the next key of a scan or a loop over all keys.
    fn next_in_turn(&mut self, keys: KeyId) -> KeyId {
        let key = self.next % keys;
        self.next = (key + 1) % keys;
        key
    }

    /// Moves the hot spot to the keys that come right after it.
    fn shift(&mut self, keys: KeyId) {
        let keys = keys.max(1);
        self.hot = (self.hot + keys.div_ceil(HOT_SPOT_PART)) % keys;
    }
}

/// The keys of the first `n` requests of a workload, for studies that need more requests than a run
/// has. The hot spot moves as often as in a run. Without negative caching, no cache stores absent
/// keys, so they are left out.
pub fn requested_keys(settings: &Settings, seed: u64, n: usize) -> Vec<KeyId> {
    let setup = Setup::new(settings, seed);
    let mut random = RandomStreams::new(seed);
    let mut work = WorkloadState::default();
    let absent = if settings.negative_caching { settings.absent_share } else { Percent(0) };
    let mut out = Vec::with_capacity(n);
    for i in 0..n {
        if i > 0 && i % n.div_ceil(HOT_SPOT_MOVES as usize + 1) == 0 {
            work.shift(setup.keys);
        }
        let missing = !absent.is_zero() && happens(&mut random.kinds, absent);
        let key = work.next_key(&setup, &mut random);
        out.push(if missing { setup.keys + random.keys.below(setup.keys) } else { key });
    }
    out
}

/// The size of each key's value in bytes: log-normal around 500 bytes, σ = 1, from 16 to 20,000.
pub(super) fn sizes(settings: &Settings, seed: u64, keys: KeyId) -> Vec<u32> {
    if settings.capacity_unit == CapacityUnit::Entries {
        return vec![1; 2 * keys as usize];
    }
    let mut random = stream(seed, "cache sizes");
    let size = Delay::LogNormal { median: 500.0, sigma: 1.0 };
    // For an absent key, the cache stores only that the key does not exist.
    let one = |key| {
        if key < keys { size.sample_ms(&mut random).clamp(16.0, 20_000.0) as u32 } else { 16 }
    };
    (0..2 * keys).map(one).collect()
}

/// A Bloom filter of all existing keys, if the settings ask for one.
pub(super) fn filter(settings: &Settings, keys: KeyId) -> Option<Bloom> {
    if settings.bloom_bits_per_key == 0 {
        return None;
    }
    let mut filter = Bloom::new(u64::from(keys), settings.bloom_bits_per_key);
    (0..keys).for_each(|key| filter.add(key));
    Some(filter)
}

impl Protocol {
    /// Whether the Bloom filter says that the key does not exist. `false` if there is no Bloom
    /// filter.
    pub(super) fn filtered(&mut self, key: KeyId) -> bool {
        let Some(filter) = &self.setup.bloom else { return false };
        let known = filter.may_have(key);
        if known && self.absent(key) {
            self.observer.count(Count::FalsePositive);
        }
        !known
    }

    /// Schedules the first events of the workload.
    pub(super) fn plan(&mut self) {
        let lasts = self.settings().workload_length();
        self.plan_arrival(0);
        let first = self.settings().burst_interval.micros();
        if first > 0 && first < lasts {
            self.queue.schedule(first, Due::Burst);
        }
        if self.settings().key_pattern == KeyPattern::HotSpot && self.settings().rate > 0 {
            (1..=HOT_SPOT_MOVES)
                .for_each(|i| self.queue.schedule(lasts * i / (HOT_SPOT_MOVES + 1), Due::Shift));
        }
        self.queue.schedule(self.setup.sample, Due::Sample);
        if self.settings().cached() && !self.settings().crash_at.is_zero() {
            self.queue.schedule(self.settings().crash_at.micros(), Due::Crash);
        }
    }

    fn plan_arrival(&mut self, at: Micros) {
        let rate = self.settings().rate;
        if rate == 0 || self.work.made >= MAX_REQUESTS {
            return;
        }
        let gap = -libm::log(self.random.arrivals.unit()) * SECOND as f64 / f64::from(rate);
        let when = at.saturating_add((gap as Micros).max(1));
        if when < self.settings().workload_length() {
            self.queue.schedule(when, Due::Arrive);
        }
    }

    /// Makes the next request of the workload, and schedules the one after it.
    pub(super) fn arrive(&mut self, at: Micros) {
        let writes = match self.setup.settings.reads_per_write {
            0 => happens(&mut self.random.kinds, self.setup.settings.write_share),
            reads => self.random.kinds.below(reads + 1) == 0,
        };
        let missing = happens(&mut self.random.kinds, self.setup.settings.absent_share);
        let key = match self.setup.settings.written_keys {
            WrittenKeys::Even if writes => {
                self.work.scans = false;
                self.random.keys.below(self.setup.keys)
            }
            _ => self.draw_key(),
        };
        let key = if !writes && missing {
            self.setup.keys + self.random.keys.below(self.setup.keys)
        } else {
            key
        };
        self.work.scans &= !self.absent(key);
        let client = self.random.clients.below(self.clients.len() as u32) as ClientId;
        self.work.made += 1;
        self.invoke(at, client, if writes { OpKind::Write } else { OpKind::Read }, key, false);
        self.plan_arrival(at);
    }

    /// Chooses the key of the workload's next request.
    pub(super) fn draw_key(&mut self) -> KeyId {
        self.work.next_key(&self.setup, &mut self.random)
    }

    pub(super) fn burst_due(&mut self, at: Micros) {
        let next = at + self.settings().burst_interval.micros();
        if at >= self.settings().workload_length() || self.work.made >= MAX_REQUESTS {
            return;
        }
        let n = self.settings().burst_size;
        let key = self.draw_key();
        self.work.scans = false;
        self.work.made += u64::from(n);
        self.report_burst(at, n, key, false);
        self.burst(at, n, key, false);
        if next < self.settings().workload_length() {
            self.queue.schedule(next, Due::Burst);
        }
    }

    /// Starts `n` reads of a key at the same moment. The clients take turns.
    pub(super) fn burst(&mut self, at: Micros, n: u32, key: KeyId, own: bool) {
        for _ in 0..n {
            let client = self.work.next_client % self.clients.len().max(1) as u32;
            self.work.next_client = client + 1;
            self.invoke(at, client as ClientId, OpKind::Read, key, own);
        }
    }

    pub(super) fn shift(&mut self, at: Micros) {
        self.work.shift(self.setup.keys);
        self.report_shift(at);
    }

    /// The first and the last key of the hot spot.
    pub fn hot_spot(&self) -> (KeyId, KeyId) {
        let keys = self.setup.keys.max(1);
        (self.work.hot, (self.work.hot + keys.div_ceil(HOT_SPOT_PART) - 1) % keys)
    }

    /// Fills the caches before the run: sends the warm-up requests through the eviction policy, and
    /// stores the keys that it keeps.
    pub(super) fn warm_up(&mut self) {
        if self.nodes.is_empty() {
            return;
        }
        let mut random = RandomStreams::new(self.setup.seed ^ 0x9e37_79b9_7f4a_7c15);
        std::mem::swap(&mut random, &mut self.random);
        let mut out = Vec::new();
        for number in 0..self.settings().warm_up_requests as usize {
            let key = self.draw_key();
            let home = self.cache_of((number % self.clients.len()) as ClientId, key).unwrap_or(0);
            let size = self.size(key);
            let Some(node) = self.node_mut(home) else { continue };
            if !node.cache.hit(key) {
                node.cache.insert(key, size, &mut out);
                out.clear();
            }
        }
        let took = (self.settings().to_db() * 2 + self.settings().operation_time.micros())
            .min(Micros::from(u32::MAX));
        for key in 0..self.setup.keys {
            for home in self.holders(key) {
                if !self.node(home).is_some_and(|node| node.cache.contains(key)) {
                    continue;
                }
                // The entries expire as if they had been stored at different times before the run.
                let left = self
                    .settings()
                    .time_to_live()
                    .map(|ttl| (self.random.lives.unit() * ttl as f64) as Micros + 1);
                let entry = Entry {
                    version: 0,
                    since: 0,
                    origin: Origin::Warm,
                    expires: left,
                    took: took as u32,
                    size: self.size(key),
                    usage: Sealed::default(),
                };
                self.put_entry(0, home, key, entry);
            }
        }
        self.random = random;
    }

    /// The number of dirty values in all caches.
    pub fn dirty(&self) -> u32 {
        self.nodes.iter().map(|node| node.dirty.len() as u32).sum()
    }
}
