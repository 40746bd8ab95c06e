//! How many reads are stale: with the chosen time to live and others, under another write
//! strategy, and for a few single keys.

mod words;

use super::cache::{SteadyCache, shortest_life};
use super::renewal::{Conditions, Effort, Reads};
use crate::settings::{Settings, WriteStrategy};
use crate::wording::{DAY, HOUR, MINUTE};
use sim::{Micros, SECOND};

/// The chosen time to live is compared with these.
const COMPARED_TTLS: [Micros; 6] = [SECOND, 10 * SECOND, MINUTE, 10 * MINUTE, HOUR, DAY];

pub struct Staleness {
    pub cache: SteadyCache,
    alternative: Alternative,
    /// Several times to live, the shortest first.
    pub by_ttl: Vec<SampleTtl>,
    /// A few keys, from popular to rare, with the chosen time to live.
    pub by_key: Vec<SampleKey>,
}

/// The write strategy to compare with. It deletes the entry on each write if the chosen strategy
/// does not, and the other way round.
struct Alternative {
    has_deletes: bool,
    /// Its share of stale reads, with the chosen time to live.
    stale_share: f64,
    /// What that share would be if every delete arrived, so that only races with loads remain.
    stale_share_from_races: f64,
    /// Whether the shares are only rough, because more loads overlap a delete of their key than the
    /// formulas assume.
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

/// At most four keys, whose ranks are powers of ten.
fn sample_keys(cache: &SteadyCache) -> Vec<SampleKey> {
    let keys = cache.settings().keys;
    // Three steps lead from the first of four ranks to the last. A million keys give the ranks 1,
    // 100, 10,000 and 1,000,000.
    const MAX_STEPS: u32 = 3;
    let powers_of_ten = keys.max(10).ilog10();
    let factor = 10_u32.pow(powers_of_ten.div_ceil(MAX_STEPS));
    let sample = |rank| {
        let rates = cache.traffic.rates_at_rank(rank);
        let reads =
            cache.conditions.reads_of_key(rates.reads, rates.writes, Effort::WithStaleReads);
        SampleKey { rank, writes_per_second: rates.writes, reads }
    };
    std::iter::successors(Some(1_u32), |rank| rank.checked_mul(factor))
        .take_while(|rank| *rank <= keys)
        .map(sample)
        .collect()
}

impl Staleness {
    pub(super) fn of(cache: SteadyCache) -> Staleness {
        let settings = cache.settings();
        let traffic = &cache.traffic;
        let alternative_deletes = !settings.write.deletes();
        let write = if alternative_deletes { WriteStrategy::Delete } else { WriteStrategy::Around };
        let alternative_conditions = Conditions::of(&Settings { write, ..settings.clone() });
        let stale_share = |conditions| traffic.reads_within_capacity(conditions).stale_share();

        let without_lost_deletes = Conditions { undeleted_share: 0.0, ..alternative_conditions };
        let alternative = Alternative {
            has_deletes: alternative_deletes,
            stale_share: stale_share(alternative_conditions),
            stale_share_from_races: stale_share(without_lost_deletes),
            is_rough: traffic.has_much_overlap(&alternative_conditions),
        };

        let sample = |ttl: Option<Micros>| SampleTtl {
            ttl,
            reads: traffic.reads_within_capacity(cache.conditions.with_ttl(ttl)),
            alternative_stale_share: stale_share(alternative_conditions.with_ttl(ttl)),
        };
        let chosen = SampleTtl {
            ttl: settings.time_to_live(),
            reads: cache.reads,
            alternative_stale_share: alternative.stale_share,
        };

        // The chosen time to live takes its place among the compared ones. No limit comes last.
        let chosen_ttl = chosen.ttl.unwrap_or(Micros::MAX);
        let mut by_ttl: Vec<SampleTtl> = COMPARED_TTLS
            .into_iter()
            .filter(|ttl| *ttl != chosen_ttl && *ttl >= shortest_life(settings))
            .map(|ttl| sample(Some(ttl)))
            .collect();
        by_ttl.insert(by_ttl.partition_point(|sample| sample.ttl < Some(chosen_ttl)), chosen);

        Staleness { alternative, by_ttl, by_key: sample_keys(&cache), cache }
    }

    /// The longest time since the value of a stale read was replaced, in µs. It is infinite without
    /// a time to live, and `None` if no read is stale.
    fn longest_age(&self) -> Option<f64> {
        let conditions = &self.cache.conditions;
        let age_when_stored = match conditions.overwrite_window {
            // Writes store their values, so a stale value comes from a load that overwrites one,
            // at most `window` later. Half a round trip is one way between client and cache.
            Some(window) => window + conditions.cache_round_trip / 2.0,
            // A loaded value can already be behind the database when it is stored.
            None => conditions.value_lag(),
        };
        let longest = (conditions.ttl + age_when_stored) * SECOND as f64;
        (self.cache.reads.stale > 0.0).then_some(longest)
    }
}
