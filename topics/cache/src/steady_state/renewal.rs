//! The long-run averages of one key under cache-aside, if its reads and writes come at random
//! (Poisson) times.
//!
//! The key goes through cycles: it waits for a read, is loaded, and stays until it expires or a
//! delete arrives. By the renewal-reward theorem, the share of stale reads is their mean number in
//! a cycle, divided by that of all reads. All times here are in seconds, and all rates are per
//! second.

use super::storing;
use crate::settings::{MILLION, Settings, WriteStrategy};
use libm::{exp, expm1};
use sim::{Micros, SECOND};

/// The number of points at which an entry's life is integrated.
const STEPS: u32 = 48;
/// Hardly any entry lives longer than this many times the mean time between two deletes.
const MOST_DELETE_GAPS: f64 = 20.0;

/// What all keys share.
#[derive(Clone, Copy)]
pub struct Conditions {
    /// Infinite if entries do not expire.
    pub ttl: f64,
    /// The share of writes whose delete never arrives. 1 if writers send none.
    pub undeleted: f64,
    pub log_lag: f64,
    pub replica_lag: f64,
    pub store_delay: f64,
    pub miss_time: f64,
    pub cache_round_trip: f64,
    /// If writes store their values: how long after such a store a load without that write can
    /// still replace it.
    pub overwrite_window: Option<f64>,
}

/// The reads of one second, for one key or added up over many.
#[derive(Clone, Copy, Debug, Default)]
pub struct Reads {
    pub all: f64,
    pub misses: f64,
    pub stale: f64,
    /// The sum over the stale reads of the time since their value was replaced. Infinite if that
    /// grows for ever.
    pub ages: f64,
    /// How many entries the cache holds meanwhile.
    pub entries: f64,
}

pub fn seconds(time: Micros) -> f64 {
    time as f64 / SECOND as f64
}

/// The probability that something of this rate happens within this time.
pub fn chance(rate: f64, time: f64) -> f64 {
    -expm1(-rate * time)
}

/// The mean time until something of this rate happens, if one waits for at most `limit`.
pub fn mean_wait(rate: f64, limit: f64) -> f64 {
    if rate > 0.0 { chance(rate, limit) / rate } else { limit }
}

impl Conditions {
    pub fn of(settings: &Settings) -> Conditions {
        let lost = f64::from(settings.lost_deletes) / f64::from(MILLION);
        let (undeleted, log_lag) = match settings.write {
            WriteStrategy::Around => (1.0, 0),
            WriteStrategy::Delete | WriteStrategy::DeleteFirst => (lost, 0),
            WriteStrategy::ChangeLog => (lost, settings.change_log_lag.micros()),
            WriteStrategy::Set | WriteStrategy::Through | WriteStrategy::Back => (0.0, 0),
        };
        let is_read_through = settings.write.stores() && settings.cache_loads();
        let (miss_time, store_delay) = match is_read_through {
            true => (settings.miss_time() - settings.cache_round_trip.micros(), 0),
            false => (settings.miss_time(), settings.store_delay.micros()),
        };
        let value_lag = settings.replica_lag.micros() + store_delay;
        let overwrite_window = match settings.write {
            WriteStrategy::Around
            | WriteStrategy::Delete
            | WriteStrategy::DeleteFirst
            | WriteStrategy::ChangeLog => None,
            // The cache drops its own load if the key is written meanwhile.
            _ if is_read_through => Some(0),
            WriteStrategy::Set => Some(value_lag),
            WriteStrategy::Through => Some(value_lag + settings.to_cache()),
            WriteStrategy::Back => Some(Micros::MAX),
        };
        Conditions {
            ttl: settings.time_to_live().map_or(f64::INFINITY, seconds),
            undeleted,
            log_lag: seconds(log_lag),
            replica_lag: seconds(settings.replica_lag.micros()),
            store_delay: seconds(store_delay),
            miss_time: seconds(miss_time),
            cache_round_trip: seconds(settings.cache_round_trip.micros()),
            overwrite_window: overwrite_window
                .map(|window| seconds(window.min(miss_time + store_delay))),
        }
    }

    /// From a miss until its value is in the cache.
    pub fn load_time(&self) -> f64 {
        self.miss_time + self.store_delay
    }

    /// How far a value can be behind the primary database when it is stored.
    pub fn value_lag(&self) -> f64 {
        self.replica_lag + self.store_delay
    }

    /// For this long after a delete, a miss loads the old value from the replica.
    fn replica_window(&self) -> f64 {
        (self.replica_lag - self.log_lag - self.miss_time).max(0.0)
    }

    /// The probability that the reads after a delete leave the replica's old value in the cache.
    /// Each read that misses during the first load begins another one, and the value of the last
    /// load stays.
    fn replica_race(&self, reads: f64) -> f64 {
        let load = self.load_time();
        let window = self.replica_window();
        let none_within = |time: f64| exp(-reads * time);
        none_within((load - window).max(0.0))
            - none_within((load - window).abs()).midpoint(none_within(load + window))
    }

    /// The mean time from the first miss of a cycle to its last one.
    pub fn time_of_misses(&self, reads: f64) -> f64 {
        self.load_time() - mean_wait(reads, self.load_time())
    }

    /// The length of the time in which a write's delete overtakes the last load, which lacks that
    /// write. Then the part of it in which this is repaired: the delete removes the value of an
    /// earlier load, and a read misses before the next old value arrives.
    fn overtaking(&self, reads: f64) -> (f64, f64) {
        let of_misses = self.time_of_misses(reads);
        let overtaking =
            (self.value_lag() - self.log_lag).max(0.0).min(self.load_time() + of_misses);
        let after_first_store = overtaking.min(of_misses);
        (overtaking, (after_first_store - mean_wait(2.0 * reads, after_first_store)) / 2.0)
    }

    /// The probability that no write is missing from the value of a cycle's last load.
    fn stored_fresh(&self, reads: f64, deletes: f64, undeleted: f64) -> f64 {
        let after_delete = chance(deletes, self.ttl) * self.replica_race(reads);
        let while_absent = deletes * mean_wait(deletes + reads, self.replica_window());
        let (overtaking, repaired) = self.overtaking(reads);
        (1.0 - after_delete)
            * (1.0 - while_absent)
            * exp(-undeleted * self.value_lag() - deletes * (overtaking - repaired))
    }

    /// How many reads of a cycle get an old value before its last load is stored.
    fn stale_during_loads(&self, reads: f64, deletes: f64, undeleted: f64) -> f64 {
        let load = self.load_time();
        let window = self.replica_window();
        let later_reads = reads * window.min(load) * (2.0 - self.replica_race(reads));
        let after_delete = chance(deletes, self.ttl) * chance(reads, window) * (1.0 + later_reads);
        let without_delete = (1.0 + reads * load) * chance(undeleted, self.replica_lag);
        let (overtaking, repaired) = self.overtaking(reads);
        let overtaken = self.time_of_misses(reads) * chance(deletes, overtaking)
            + load * chance(deletes, repaired);
        after_delete + without_delete + reads * overtaken
    }

    /// The reads of a key that is read and written at these rates. `reads` must be above 0.
    pub fn reads_of_key(&self, reads: f64, writes: f64) -> Reads {
        if let Some(window) = self.overwrite_window {
            return storing::reads_of_key(self, window, reads, writes);
        }
        let deletes = writes * (1.0 - self.undeleted);
        let undeleted = writes * self.undeleted;
        let longest_life = self.ttl.min(MOST_DELETE_GAPS / deletes);
        if longest_life.is_infinite() {
            let (stale, ages) = if writes > 0.0 { (reads, f64::INFINITY) } else { (0.0, 0.0) };
            return Reads { all: reads, misses: 0.0, stale, ages, entries: 1.0 };
        }
        let fresh = self.stored_fresh(reads, deletes, undeleted);
        let mut stale = self.stale_during_loads(reads, deletes, undeleted);
        let mut ages = stale * self.value_lag() / 2.0;
        for step in 0..STEPS {
            // The points lie closer together early in the life, where a key with many writes turns
            // stale.
            let place = (f64::from(step) + 0.5) / f64::from(STEPS);
            let lived = longest_life * place * place * place;
            let hits = reads * exp(-deletes * lived) * 3.0 * lived / place / f64::from(STEPS);
            let in_log = lived.min(self.log_lag);
            let overwritten = -expm1(-undeleted * lived - deletes * in_log);
            let since_overwritten =
                (lived - mean_wait(undeleted, lived)) + (in_log - mean_wait(deletes, in_log));
            stale += hits * ((1.0 - fresh) + fresh * overwritten);
            ages += hits
                * ((1.0 - fresh) * (lived + self.value_lag() / 2.0)
                    + fresh * since_overwritten.max(0.0));
        }

        // The time to live begins anew with each load, so the last of several loads prolongs the
        // entry.
        let held = mean_wait(deletes, self.ttl) + self.time_of_misses(reads);
        let misses = 1.0 + reads * self.load_time();
        let cycle = misses / reads + held;
        Reads {
            all: reads,
            misses: misses / cycle,
            stale: reads.min(stale / cycle),
            ages: ages / cycle,
            entries: held / cycle,
        }
    }
}

impl Reads {
    pub fn add(&mut self, key: Reads, times: f64) {
        self.all += times * key.all;
        self.misses += times * key.misses;
        self.stale += times * key.stale;
        self.ages += times * key.ages;
        self.entries += times * key.entries;
    }

    pub fn stale_share(&self) -> f64 {
        self.stale / self.all
    }

    pub fn miss_share(&self) -> f64 {
        self.misses / self.all
    }

    /// The mean time since the value of a stale read was replaced, in µs.
    pub fn mean_age(&self) -> Option<f64> {
        (self.stale > 0.0).then(|| self.ages / self.stale * SECOND as f64)
    }
}
