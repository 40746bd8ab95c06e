//! A cache after it has run for a long time. A time to live of an hour needs millions of requests
//! to show its effect, so this is computed from a formula. The picture, the words and the readouts
//! all read one [`SteadyState`].

mod renewal;
mod storing;
mod words;

pub use renewal::Reads;

use crate::settings::{Placement, ReadStrategy, Settings, WriteStrategy, WrittenKeys};
use crate::wording::{DAY, HOUR, MINUTE};
use renewal::Conditions;
use sim::{Micros, SECOND, zipf};

/// The chosen time to live is compared with these.
const COMPARED_TTLS: [Micros; 6] = [SECOND, 10 * SECOND, MINUTE, 10 * MINUTE, HOUR, DAY];
/// Keys whose ranks differ by less than one part in this many are computed as one.
const RANK_PRECISION: u32 = 16;
/// The formulas assume that few loads overlap a delete of their key. Above this share, they are
/// rough.
const MOST_OVERLAP: f64 = 0.1;

pub struct SteadyState {
    /// As the reader has chosen them, without the limits of a run.
    settings: Settings,
    conditions: Conditions,
    /// All reads, with the chosen time to live.
    pub reads: Reads,
    pub writes_per_second: f64,
    /// The write strategy to compare with: deletes, or none if the chosen strategy has them.
    rival: WriteStrategy,
    /// Its share of stale reads, with the chosen time to live.
    rival_stale_share: f64,
    /// What that share would be if every delete arrived.
    race_share: f64,
    is_rival_rough: bool,
    /// Several times to live, the shortest first.
    pub by_ttl: Vec<SampleTtl>,
    /// A few keys, from popular to rare, with the chosen time to live.
    pub by_key: Vec<SampleKey>,
    is_rough: bool,
}

pub struct SampleTtl {
    /// `None` is no limit.
    pub ttl: Option<Micros>,
    pub reads: Reads,
    pub rival_stale_share: f64,
}

pub struct SampleKey {
    /// 1 is the most popular key.
    pub rank: u32,
    pub writes_per_second: f64,
    pub reads: Reads,
}

/// The ranks from 1 to `keys` in groups of nearly equal popularity: the middle rank of each, and
/// its size.
fn rank_groups(keys: u32) -> Vec<(u32, f64)> {
    let mut groups = Vec::new();
    let mut first = 1;
    while first <= keys {
        let size = (first / RANK_PRECISION) | 1;
        let size = size.min(keys - first + 1);
        groups.push((first + size / 2, f64::from(size)));
        first += size;
    }
    groups
}

/// If writes store their values, the formulas need an entry to outlive the time until a load can
/// see its write.
fn shortest_ttl(settings: &Settings) -> Micros {
    match settings.write {
        WriteStrategy::Around
        | WriteStrategy::Delete
        | WriteStrategy::DeleteFirst
        | WriteStrategy::ChangeLog => 0,
        WriteStrategy::Set | WriteStrategy::Through => settings.replica_lag.micros(),
        WriteStrategy::Back => {
            settings.replica_lag.micros()
                + settings.write_back_delay.micros()
                + settings.miss_time()
        }
    }
}

impl SteadyState {
    /// The error says which setting to change.
    pub fn of(settings: &Settings) -> Result<SteadyState, &'static str> {
        if settings.placement != Placement::Shared {
            return Err("There is no formula for local caches. Choose one cache for all servers.");
        }
        if settings.write == WriteStrategy::DeleteFirst {
            return Err("There is no formula for deleting first. Choose another write strategy.");
        }
        if settings.write.stores()
            && !matches!(settings.read, ReadStrategy::Aside | ReadStrategy::Through)
        {
            return Err("There is no formula for this read strategy. Choose “Cache-aside” or \
                        “Read-through”.");
        }
        let chosen = settings.time_to_live().unwrap_or(Micros::MAX);
        let shortest = shortest_ttl(settings);
        if chosen < shortest {
            return Err("Entries expire before the database can return their values. Choose a \
                        longer time to live.");
        }
        let conditions = Conditions::of(settings);
        let writes_per_second = f64::from(settings.rate) * settings.write_fraction();
        let reads_per_second = f64::from(settings.rate) - writes_per_second;
        if reads_per_second <= 0.0 {
            return Err(
                "Nobody reads. Choose a request rate above 0, and a share of writes below 100%.",
            );
        }
        let groups = rank_groups(settings.keys);
        let weight = |rank: u32| zipf::weight(rank - 1, f64::from(settings.skew) / 100.0);
        let all_weights: f64 = groups.iter().map(|(rank, size)| size * weight(*rank)).sum();
        let key = |rank: u32, conditions: &Conditions| {
            let popularity = weight(rank) / all_weights;
            let writes_per_second = match settings.written_keys {
                WrittenKeys::Popular => writes_per_second * popularity,
                WrittenKeys::Even => writes_per_second / f64::from(settings.keys),
            };
            let reads = conditions.reads_of_key(reads_per_second * popularity, writes_per_second);
            SampleKey { rank, writes_per_second, reads }
        };
        let all_keys = |conditions: Conditions| {
            let mut sum = Reads::default();
            groups.iter().for_each(|(rank, size)| sum.add(key(*rank, &conditions).reads, *size));
            sum
        };

        let rival =
            if settings.write.deletes() { WriteStrategy::Around } else { WriteStrategy::Delete };
        let rival_conditions = Conditions::of(&Settings { write: rival, ..settings.clone() });
        let sample = |ttl: Option<Micros>| {
            let with_ttl = |conditions| Conditions {
                ttl: ttl.map_or(f64::INFINITY, renewal::seconds),
                ..conditions
            };
            let rival_stale_share = all_keys(with_ttl(rival_conditions)).stale_share();
            SampleTtl { ttl, reads: all_keys(with_ttl(conditions)), rival_stale_share }
        };
        let own = sample(settings.time_to_live());
        let SampleTtl { reads, rival_stale_share, .. } = own;
        let others = COMPARED_TTLS.into_iter().filter(|ttl| *ttl != chosen && *ttl >= shortest);
        let mut by_ttl: Vec<_> = others.map(|ttl| sample(Some(ttl))).collect();
        by_ttl.insert(by_ttl.partition_point(|it| it.ttl < Some(chosen)), own);

        // At most four ranks, each a power of ten.
        let factor = 10_u32.pow(settings.keys.max(10).ilog10().div_ceil(3));
        let ranks = std::iter::successors(Some(1_u32), |rank| rank.checked_mul(factor));
        let by_key: Vec<_> = ranks
            .take_while(|rank| *rank <= settings.keys)
            .map(|rank| key(rank, &conditions))
            .collect();
        let is_rough = |conditions: &Conditions| {
            let most_deletes = key(1, conditions).writes_per_second * (1.0 - conditions.undeleted);
            most_deletes * (conditions.load_time() + conditions.replica_lag) > MOST_OVERLAP
        };
        Ok(SteadyState {
            settings: settings.clone(),
            conditions,
            reads,
            rival,
            rival_stale_share,
            race_share: all_keys(Conditions { undeleted: 0.0, ..rival_conditions }).stale_share(),
            is_rival_rough: is_rough(&rival_conditions),
            writes_per_second,
            by_ttl,
            by_key,
            is_rough: is_rough(&conditions),
        })
    }

    /// The longest time since the value of a stale read was replaced, in µs. Infinite without a
    /// time to live.
    pub fn longest_age(&self) -> Option<f64> {
        let lag = match self.conditions.overwrite_window {
            Some(window) => window + self.conditions.cache_round_trip / 2.0,
            None => self.conditions.value_lag(),
        };
        (self.reads.stale > 0.0).then_some((self.conditions.ttl + lag) * SECOND as f64)
    }
}
