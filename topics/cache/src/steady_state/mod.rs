//! A cache after it has run for a long time. A time to live of an hour needs millions of requests
//! to show its effect, so this is computed from formulas and not simulated.
//!
//! Nothing is evicted, so keys do not affect each other. `renewal.rs` and `storing.rs` compute the
//! reads of a single key, and this file adds them up over all keys. The picture, the sentences
//! (`words.rs`) and the readouts all read the resulting [`SteadyState`].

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
const MAX_OVERLAP: f64 = 0.1;

pub struct SteadyState {
    /// As the user has chosen them, without the limits of a run.
    settings: Settings,
    conditions: Conditions,
    /// All reads, with the chosen time to live.
    pub reads: Reads,
    pub writes_per_second: f64,
    /// Whether the formulas' assumptions hold only roughly.
    is_rough: bool,
    alternative: Alternative,
    /// Several times to live, the shortest first.
    pub by_ttl: Vec<SampleTtl>,
    /// A few keys, from popular to rare, with the chosen time to live.
    pub by_key: Vec<SampleKey>,
}

/// The write strategy to compare with: deleting the entry, or not doing so if the chosen one does.
struct Alternative {
    has_deletes: bool,
    /// Its share of stale reads, with the chosen time to live.
    stale_share: f64,
    /// What that share would be if every delete arrived, so that only races with loads remain.
    stale_share_from_races: f64,
    is_rough: bool,
}

pub struct SampleTtl {
    /// `None` is no limit.
    pub ttl: Option<Micros>,
    pub reads: Reads,
    /// The share of stale reads under the write strategy to compare with.
    pub alternative_stale_share: f64,
}

pub struct SampleKey {
    /// 1 is the most popular key.
    pub rank: u32,
    pub writes_per_second: f64,
    pub reads: Reads,
}

/// Keys of nearly equal popularity, which are computed as one. There may be 100 million keys.
struct RankGroup {
    middle_rank: u32,
    keys: f64,
}

/// Divides the ranks from 1 to `keys` into groups.
fn rank_groups(keys: u32) -> Vec<RankGroup> {
    let mut groups = Vec::new();
    let mut first = 1;
    while first <= keys {
        // An odd size gives the group a rank exactly in its middle.
        let odd_size = (first / RANK_PRECISION) | 1;
        let size = odd_size.min(keys - first + 1);
        groups.push(RankGroup { middle_rank: first + size / 2, keys: f64::from(size) });
        first += size;
    }
    groups
}

/// How the reads and writes are spread over the keys.
struct Traffic<'a> {
    settings: &'a Settings,
    reads_per_second: f64,
    writes_per_second: f64,
    groups: Vec<RankGroup>,
    /// The sum of the Zipf weights of all keys.
    total_weight: f64,
}

fn zipf_weight(settings: &Settings, rank: u32) -> f64 {
    zipf::weight(rank - 1, settings.zipf_exponent())
}

impl Traffic<'_> {
    fn of(settings: &Settings) -> Traffic<'_> {
        let writes_per_second = f64::from(settings.rate) * settings.write_fraction();
        let reads_per_second = f64::from(settings.rate) - writes_per_second;
        let groups = rank_groups(settings.keys);
        let total_weight =
            groups.iter().map(|group| group.keys * zipf_weight(settings, group.middle_rank)).sum();
        Traffic { settings, reads_per_second, writes_per_second, groups, total_weight }
    }

    fn one_key(&self, rank: u32, conditions: &Conditions) -> SampleKey {
        let popularity = zipf_weight(self.settings, rank) / self.total_weight;
        let writes_per_second = match self.settings.written_keys {
            WrittenKeys::Popular => self.writes_per_second * popularity,
            WrittenKeys::Even => self.writes_per_second / f64::from(self.settings.keys),
        };
        let reads = conditions.reads_of_key(self.reads_per_second * popularity, writes_per_second);
        SampleKey { rank, writes_per_second, reads }
    }

    fn all_keys(&self, conditions: &Conditions) -> Reads {
        let mut sum = Reads::default();
        for group in &self.groups {
            sum.add(self.one_key(group.middle_rank, conditions).reads, group.keys);
        }
        sum
    }

    /// At most four keys, whose ranks are powers of ten.
    fn sample_keys(&self, conditions: &Conditions) -> Vec<SampleKey> {
        let keys = self.settings.keys;
        let factor = 10_u32.pow(keys.max(10).ilog10().div_ceil(3));
        std::iter::successors(Some(1_u32), |rank| rank.checked_mul(factor))
            .take_while(|rank| *rank <= keys)
            .map(|rank| self.one_key(rank, conditions))
            .collect()
    }

    /// Whether too many loads of the most popular key overlap a delete.
    fn is_rough(&self, conditions: &Conditions) -> bool {
        let write_rate = self.one_key(1, conditions).writes_per_second;
        let delete_rate = write_rate * (1.0 - conditions.undeleted_share);
        delete_rate * (conditions.load_time() + conditions.replica_lag) > MAX_OVERLAP
    }
}

/// If writes store their values, the formulas need an entry to outlive the time until a load can
/// see its write.
fn shortest_ttl(settings: &Settings) -> Micros {
    let replica_lag = settings.replica_lag.micros();
    match settings.write {
        WriteStrategy::Around
        | WriteStrategy::Delete
        | WriteStrategy::DeleteFirst
        | WriteStrategy::ChangeLog => 0,
        WriteStrategy::Set | WriteStrategy::Through => replica_lag,
        WriteStrategy::Back => {
            replica_lag + settings.write_back_delay.micros() + settings.miss_time()
        }
    }
}

fn check_that_formulas_apply(settings: &Settings) -> Result<(), &'static str> {
    if settings.placement != Placement::Shared {
        return Err("There is no formula for local caches. Choose one cache for all servers.");
    }
    if settings.write == WriteStrategy::DeleteFirst {
        return Err("There is no formula for deleting first. Choose another write strategy.");
    }
    let loads_only_on_miss = matches!(settings.read, ReadStrategy::Aside | ReadStrategy::Through);
    if settings.write.stores() && !loads_only_on_miss {
        return Err("There is no formula for this read strategy. Choose “Cache-aside” or \
                    “Read-through”.");
    }
    if settings.time_to_live().is_some_and(|ttl| ttl < shortest_ttl(settings)) {
        return Err("Entries expire before the database can return their values. Choose a longer \
                    time to live.");
    }
    Ok(())
}

impl SteadyState {
    /// The error says which setting to change.
    pub fn of(settings: &Settings) -> Result<SteadyState, &'static str> {
        check_that_formulas_apply(settings)?;
        let traffic = Traffic::of(settings);
        if traffic.reads_per_second <= 0.0 {
            return Err(
                "Nobody reads. Choose a request rate above 0, and a share of writes below 100%.",
            );
        }

        let conditions = Conditions::of(settings);
        let has_deletes = !settings.write.deletes();
        let write = if has_deletes { WriteStrategy::Delete } else { WriteStrategy::Around };
        let alternative_conditions = Conditions::of(&Settings { write, ..settings.clone() });
        let sample = |ttl: Option<Micros>| SampleTtl {
            ttl,
            reads: traffic.all_keys(&conditions.with_ttl(ttl)),
            alternative_stale_share: traffic
                .all_keys(&alternative_conditions.with_ttl(ttl))
                .stale_share(),
        };

        let chosen = sample(settings.time_to_live());
        let reads = chosen.reads;
        let without_lost_deletes = Conditions { undeleted_share: 0.0, ..alternative_conditions };
        let alternative = Alternative {
            has_deletes,
            stale_share: chosen.alternative_stale_share,
            stale_share_from_races: traffic.all_keys(&without_lost_deletes).stale_share(),
            is_rough: traffic.is_rough(&alternative_conditions),
        };

        // The chosen time to live takes its place among the compared ones. No limit comes last.
        let chosen_ttl = settings.time_to_live().unwrap_or(Micros::MAX);
        let mut by_ttl: Vec<SampleTtl> = COMPARED_TTLS
            .into_iter()
            .filter(|ttl| *ttl != chosen_ttl && *ttl >= shortest_ttl(settings))
            .map(|ttl| sample(Some(ttl)))
            .collect();
        by_ttl.insert(by_ttl.partition_point(|sample| sample.ttl < Some(chosen_ttl)), chosen);

        Ok(SteadyState {
            settings: settings.clone(),
            conditions,
            reads,
            writes_per_second: traffic.writes_per_second,
            is_rough: traffic.is_rough(&conditions),
            alternative,
            by_ttl,
            by_key: traffic.sample_keys(&conditions),
        })
    }

    /// The longest time since the value of a stale read was replaced, in µs. It is infinite without
    /// a time to live, and `None` if no read is stale.
    pub fn longest_age(&self) -> Option<f64> {
        let age_when_stored = match self.conditions.overwrite_window {
            Some(window) => window + self.conditions.cache_round_trip / 2.0,
            None => self.conditions.value_lag(),
        };
        let longest = (self.conditions.ttl + age_when_stored) * SECOND as f64;
        (self.reads.stale > 0.0).then_some(longest)
    }
}
