//! The workload: which keys the clients request, and when.
//!
//! Requests arrive at random (Poisson) times, and their keys follow a `KeyPattern`. A *burst* is
//! many reads of one key at the same moment. The *hot spot* is a range of keys that gets most
//! requests, and moves from time to time. *Absent* keys do not exist in the database.
//!
//! A link must always give the same run, so the order of the random draws here must not change.

use super::setup::Setup;
use super::{Due, Protocol};
use crate::observer::Sealed;
use crate::settings::{KeyPattern, Settings, WrittenKeys};
use crate::types::*;
use explainer::{Percent, impossible};
use sim::random::{Stream, stream};
use sim::{Micros, SECOND};
use std::hash::{Hash, Hasher};

/// The number of times that the hot spot moves during a run.
const HOT_SPOT_MOVES: u64 = 4;
/// The hot spot covers one in this many keys.
const KEYS_PER_HOT_KEY: u32 = 5;
/// The share of requests for keys in the hot spot.
const HOT_SPOT_SHARE: Percent = Percent(80);
/// The key that gets the extra requests of the setting `hot_key_share`.
const HOT_KEY: KeyId = 0;
/// Changes the run's seed into the seed of its warm-up.
const WARM_UP_SALT: u64 = 0x9e37_79b9_7f4a_7c15;

/// Who has started a request or a burst.
#[derive(Clone, Copy, PartialEq)]
pub enum Initiator {
    User,
    Workload,
}

/// Streams of random numbers, one for each purpose. If a setting needs more random numbers for one
/// purpose, the numbers for the other purposes stay the same.
#[derive(Clone, Debug)]
pub(super) struct RandomStreams {
    pub arrivals: Stream,
    /// Whether a request is a write, and whether it is for an absent key.
    pub kinds: Stream,
    pub keys: Stream,
    pub clients: Stream,
    pub database: Stream,
    pub times_to_live: Stream,
    pub early_refresh: Stream,
    pub deletes: Stream,
}

/// Hashes each stream's next random number as a proxy for the stream's state.
impl Hash for RandomStreams {
    fn hash<H: Hasher>(&self, state: &mut H) {
        for stream in [
            &self.arrivals,
            &self.kinds,
            &self.keys,
            &self.clients,
            &self.database,
            &self.times_to_live,
            &self.early_refresh,
            &self.deletes,
        ] {
            stream.clone().next_u64().hash(state);
        }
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
            times_to_live: stream(seed, "cache times to live"),
            early_refresh: stream(seed, "cache early refresh"),
            deletes: stream(seed, "cache lost deletes"),
        }
    }
}

/// Draws one random number, and returns `true` with the given probability.
fn happens(random: &mut Stream, probability: Percent) -> bool {
    u64::from(random.below(100)) < probability.0
}

fn random_absent_key(setup: &Setup, random: &mut RandomStreams) -> KeyId {
    setup.keys + random.keys.below(setup.keys)
}

fn hot_spot_size(keys: KeyId) -> KeyId {
    keys.div_ceil(KEYS_PER_HOT_KEY)
}

/// The workload generator's state between requests.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct WorkloadState {
    /// The next key, if the workload reads the keys one after the other, in a scan or a loop.
    pub next_in_turn: KeyId,
    /// The first key of the hot spot, which wraps around after the last key.
    pub hot_spot_start: KeyId,
    /// The client that sends the next read of a burst.
    pub next_client: u32,
    /// Whether the latest request belongs to a scan.
    pub(super) is_scanning: bool,
}

impl WorkloadState {
    /// Chooses the key of the next request, among those that exist.
    fn next_key(&mut self, setup: &Setup, random: &mut RandomStreams) -> KeyId {
        let random = &mut random.keys;
        let keys = setup.keys.max(1);
        self.is_scanning = false;
        if happens(random, setup.settings.hot_key_share) {
            return HOT_KEY;
        }

        match setup.settings.key_pattern {
            KeyPattern::Zipf => setup.popularity.key(random.unit()),
            KeyPattern::Uniform => random.below(keys),
            KeyPattern::Loop => self.take_key_in_turn(keys),
            KeyPattern::Scan => {
                // Half of the requests belong to the scan.
                self.is_scanning = random.below(2) == 1;
                if self.is_scanning {
                    self.take_key_in_turn(keys)
                } else {
                    setup.popularity.key(random.unit())
                }
            }
            KeyPattern::HotSpot => {
                let size = hot_spot_size(keys);
                let is_outside = size < keys && !happens(random, HOT_SPOT_SHARE);
                let offset =
                    if is_outside { size + random.below(keys - size) } else { random.below(size) };
                (self.hot_spot_start + offset) % keys
            }
        }
    }

    /// Returns the next key of a scan or a loop over all keys.
    fn take_key_in_turn(&mut self, keys: KeyId) -> KeyId {
        let key = self.next_in_turn % keys;
        self.next_in_turn = (key + 1) % keys;
        key
    }

    /// Moves the hot spot to the keys that come right after it.
    fn shift_hot_spot(&mut self, keys: KeyId) {
        let keys = keys.max(1);
        self.hot_spot_start = (self.hot_spot_start + hot_spot_size(keys)) % keys;
    }
}

/// The keys of the first `count` requests of a workload, for studies that need more requests than a
/// run has. The hot spot moves as often as in a run. Without negative caching, no cache stores
/// absent keys, so they are left out.
pub fn requested_keys(settings: &Settings, seed: u64, count: usize) -> Vec<KeyId> {
    let setup = Setup::new(settings, seed);
    let mut random = RandomStreams::new(seed);
    let mut workload = WorkloadState::default();
    let has_absent_keys = settings.negative_caching && !settings.absent_share.is_zero();
    let requests_between_moves = count.div_ceil(HOT_SPOT_MOVES as usize + 1);

    let mut keys = Vec::with_capacity(count);
    for index in 0..count {
        if index > 0 && index % requests_between_moves == 0 {
            workload.shift_hot_spot(setup.keys);
        }
        let is_absent = has_absent_keys && happens(&mut random.kinds, settings.absent_share);
        let existing_key = workload.next_key(&setup, &mut random);
        keys.push(if is_absent { random_absent_key(&setup, &mut random) } else { existing_key });
    }
    keys
}

impl Protocol {
    /// Schedules the first events of a run.
    pub(crate) fn start_workload(&mut self) {
        let length = self.settings().workload_length();
        self.schedule_next_request(0);

        let first_burst = self.settings().burst_interval.micros();
        if first_burst > 0 && first_burst < length {
            self.queue.schedule(first_burst, Due::Burst);
        }
        if self.settings().key_pattern == KeyPattern::HotSpot && self.settings().rate > 0 {
            for number in 1..=HOT_SPOT_MOVES {
                self.queue.schedule(length * number / (HOT_SPOT_MOVES + 1), Due::ShiftHotSpot);
            }
        }

        self.queue.schedule(self.setup.sample_interval, Due::Sample);
        if self.settings().has_cache() && !self.settings().crash_at.is_zero() {
            self.queue.schedule(self.settings().crash_at.micros(), Due::Crash);
        }
    }

    fn schedule_next_request(&mut self, now: Micros) {
        let rate = self.settings().rate;
        if rate == 0 {
            return;
        }
        // The gaps between Poisson arrivals have an exponential distribution.
        let gap = -libm::log(self.random.arrivals.unit()) * SECOND as f64 / f64::from(rate);
        let at = now.saturating_add((gap as Micros).max(1));
        if at < self.settings().workload_length() {
            self.queue.schedule(at, Due::NextRequest);
        }
    }

    /// Makes the next request of the workload, and schedules the one after it.
    pub(super) fn make_workload_request(&mut self, at: Micros) {
        let settings = &self.setup.settings;
        let is_write = match settings.reads_per_write {
            0 => happens(&mut self.random.kinds, settings.write_share),
            reads => self.random.kinds.below(reads + 1) == 0,
        };
        let wants_absent_key = happens(&mut self.random.kinds, settings.absent_share);

        let mut key = if is_write && settings.written_keys == WrittenKeys::Even {
            self.workload.is_scanning = false;
            self.random.keys.below(self.setup.keys)
        } else {
            self.draw_key()
        };
        // Only reads ask for absent keys.
        if wants_absent_key && !is_write {
            self.workload.is_scanning = false;
            key = random_absent_key(&self.setup, &mut self.random);
        }

        let client = self.random.clients.below(self.clients.len() as u32) as ClientId;
        let kind = if is_write { OpKind::Write } else { OpKind::Read };
        self.make_request(at, client, kind, key, Initiator::Workload);
        self.schedule_next_request(at);
    }

    fn draw_key(&mut self) -> KeyId {
        self.workload.next_key(&self.setup, &mut self.random)
    }

    /// Starts the workload's next burst, and schedules the one after it.
    pub(super) fn make_workload_burst(&mut self, at: Micros) {
        let reads = self.settings().burst_size;
        let key = self.draw_key();
        self.workload.is_scanning = false;
        self.start_burst(at, reads, key, Initiator::Workload);

        let next = at + self.settings().burst_interval.micros();
        if next < self.settings().workload_length() {
            self.queue.schedule(next, Due::Burst);
        }
    }

    /// Starts several reads of a key at the same moment. The clients take turns.
    pub(crate) fn start_burst(&mut self, at: Micros, reads: u32, key: KeyId, initiator: Initiator) {
        self.report_burst(at, reads, key, initiator);
        for _ in 0..reads {
            let client = self.workload.next_client % self.clients.len().max(1) as u32;
            self.workload.next_client = client + 1;
            // Even in a user's burst, the single reads are not logged in detail.
            self.make_request(at, client as ClientId, OpKind::Read, key, Initiator::Workload);
        }
    }

    pub(crate) fn shift_hot_spot(&mut self, at: Micros) {
        self.workload.shift_hot_spot(self.setup.keys);
        self.report_hot_spot_shift(at);
    }

    /// The first and the last key of the hot spot.
    pub fn hot_spot(&self) -> (KeyId, KeyId) {
        let keys = self.setup.keys.max(1);
        let first = self.workload.hot_spot_start;
        (first, (first + hot_spot_size(keys) - 1) % keys)
    }

    /// Fills the caches before the run. The warm-up has random numbers of its own, so that its
    /// length does not change the draws of the run.
    pub(crate) fn warm_up(&mut self) {
        if self.nodes.is_empty() {
            return;
        }
        let warm_up_streams = RandomStreams::new(self.setup.seed ^ WARM_UP_SALT);
        let run_streams = std::mem::replace(&mut self.random, warm_up_streams);
        self.warm_up_eviction_policies();
        self.store_warm_entries();
        self.random = run_streams;
    }

    /// Sends the warm-up requests through the eviction policies alone, which is fast.
    fn warm_up_eviction_policies(&mut self) {
        let mut evicted = Vec::new();
        for index in 0..self.settings().warm_up_requests as usize {
            let client = (index % self.clients.len()) as ClientId;
            let key = self.draw_key();
            let size = self.size(key);
            let Some(node) = self.cache_of(client, key).and_then(|id| self.node_mut(id)) else {
                return impossible!("if there is a cache, every key has a node");
            };
            if !node.cache.hit(key) {
                node.cache.insert(key, size, &mut evicted);
                evicted.clear();
            }
        }
    }

    /// Stores an entry for each key that an eviction policy has kept.
    fn store_warm_entries(&mut self) {
        let ttl = self.settings().time_to_live();
        let load_time = self.settings().load_time();
        for key in 0..self.setup.keys {
            for id in self.holders(key) {
                if !self.node(id).is_some_and(|node| node.cache.contains(key)) {
                    continue;
                }
                // The entries expire as if they had been stored at different times before the run.
                let expires =
                    ttl.map(|ttl| (self.random.times_to_live.unit() * ttl as f64) as Micros + 1);
                let entry = Entry {
                    version: INITIAL_VERSION,
                    stored_at: 0,
                    origin: Origin::Warm,
                    expires,
                    load_time,
                    size: self.size(key),
                    usage: Sealed::default(),
                };
                self.put_entry(0, id, key, entry);
            }
        }
    }
}
