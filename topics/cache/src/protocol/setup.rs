//! The parts of a run that never change. They are computed once from the settings and the seed.

use crate::model::Bloom;
use crate::settings::{CapacityUnit, Settings};
use crate::steady_state::SteadyState;
use crate::types::{KeyId, NodeId};
use sim::latency::Delay;
use sim::random::stream;
use sim::{Micros, zipf};
use xxhash_rust::xxh64::xxh64;

const MIN_VALUE_BYTES: f64 = 16.0;
const MAX_VALUE_BYTES: f64 = 20_000.0;
/// For an absent key, the cache stores only that the key does not exist.
const ABSENT_KEY_BYTES: u32 = 16;

pub struct Setup {
    /// The settings, reduced to what a run can simulate.
    pub settings: Settings,
    /// The settings as the user has chosen them.
    pub(crate) chosen: Settings,
    /// If the settings ask for it in place of a run: the steady state, or why there is none.
    pub steady_state: Option<Result<SteadyState, &'static str>>,
    pub seed: u64,
    /// The number of keys in the database. The same number of absent keys can also be requested.
    pub keys: KeyId,
    /// For each key, the node of the shared cache that stores it.
    pub shard_by_key: Vec<NodeId>,
    /// For each key, the size of its value in bytes, or 1 if the capacity is a number of entries.
    pub sizes: Vec<u32>,
    pub(crate) popularity: zipf::Table,
    /// The Bloom filter of all existing keys, if the settings ask for one.
    pub bloom: Option<Bloom>,
    /// The time between two statistics samples.
    pub sample_interval: Micros,
}

impl Setup {
    pub(super) fn new(chosen: &Settings, seed: u64) -> Setup {
        let settings = chosen.within_limits();
        let keys = settings.keys;
        Setup {
            chosen: chosen.clone(),
            steady_state: chosen.is_steady.then(|| SteadyState::of(chosen)),
            seed,
            keys,
            shard_by_key: (0..2 * keys).map(|key| shard_of(key, settings.nodes)).collect(),
            sizes: value_sizes(&settings, seed),
            popularity: zipf::Table::new(keys, settings.zipf_exponent()),
            bloom: bloom_filter(&settings),
            sample_interval: settings.sample_interval(),
            settings,
        }
    }
}

/// Jump consistent hash of a fixed name, so that an author's names for keys do not move them.
fn shard_of(key: KeyId, shards: u32) -> NodeId {
    let name = format!("k{}", key + 1);
    hashes::jump(xxh64(name.as_bytes(), 0), shards) as NodeId
}

/// The size of each key's value, for the existing keys and then for the absent ones.
fn value_sizes(settings: &Settings, seed: u64) -> Vec<u32> {
    let keys = settings.keys as usize;
    if settings.capacity_unit == CapacityUnit::Entries {
        return vec![1; 2 * keys];
    }

    // The distribution is made for delays. Here, its milliseconds are bytes.
    let distribution = Delay::LogNormal { median: 500.0, sigma: 1.0 };
    let mut random = stream(seed, "cache sizes");
    let mut sizes = vec![ABSENT_KEY_BYTES; 2 * keys];
    for size in sizes.iter_mut().take(keys) {
        *size = distribution.sample_ms(&mut random).clamp(MIN_VALUE_BYTES, MAX_VALUE_BYTES) as u32;
    }
    sizes
}

fn bloom_filter(settings: &Settings) -> Option<Bloom> {
    if settings.bloom_bits_per_key == 0 {
        return None;
    }
    let mut filter = Bloom::new(u64::from(settings.keys), settings.bloom_bits_per_key);
    for key in 0..settings.keys {
        filter.add(key);
    }
    Some(filter)
}
