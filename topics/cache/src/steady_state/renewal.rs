//! The long-run averages of one key under cache-aside, if its reads and writes come at random
//! (Poisson) times.
//!
//! The key goes through *cycles*: it waits for a read, is loaded, and stays until it expires, is
//! deleted or is evicted. By the renewal-reward theorem, the share of stale reads is their mean
//! number in a cycle, divided by the mean number of all reads in a cycle. Every read that misses
//! during a cycle's first load begins another one, and the value of the last load stays.
//!
//! A read can be stale for four reasons:
//!
//! 1. A write is *undeleted*: its delete is lost, or the strategy sends none.
//! 2. A write's delete is still in the change log.
//! 3. A load after a delete gets the old value from a lagging replica.
//! 4. A delete *overtakes* a load, which then stores the old value.
//!
//! All times here are in seconds, and all rates are per second. For Poisson events at the rate λ,
//! e^(−λt) is the probability that none happens within the time t.

use super::life::Life;
use super::storing;
use crate::settings::{MILLION, Settings, WriteStrategy};
use libm::{exp, expm1};
use sim::{Micros, SECOND};

/// What all keys share.
#[derive(Clone, Copy)]
pub struct Conditions {
    /// Infinite if entries do not expire.
    pub ttl: f64,
    /// An entry is evicted once it has not been used for this long: Che's *characteristic time*.
    /// Infinite if nothing is evicted.
    pub eviction_age: f64,
    /// The share of writes whose delete never arrives. 1 under write-around.
    pub undeleted_share: f64,
    /// How much later a delete arrives than if the writer sent it right after the commit. It is
    /// the change log's lag, or negative if the writer deletes first.
    pub delete_lag: f64,
    pub replica_lag: f64,
    /// How long a client holds a loaded value before it stores it.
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

/// Stale reads take far longer to compute than hits, and a search for a size does not need them.
#[derive(Clone, Copy)]
pub enum Effort {
    HitsOnly,
    WithStaleReads,
}

/// The rates of one key.
#[derive(Clone, Copy)]
struct Rates {
    reads: f64,
    /// Writes whose delete arrives.
    deletes: f64,
    /// Writes whose delete does not.
    undeleted: f64,
}

/// The part of a cycle in which a write's delete overtakes the last load, which lacks that write.
struct Overtaking {
    time: f64,
    /// The part of `time` in which this is repaired: the delete removes the value of an earlier
    /// load, and a read misses before the next old value arrives.
    repaired: f64,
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

/// The mean part of this time that comes after the first event of this rate.
fn mean_time_after_first(rate: f64, time: f64) -> f64 {
    time - mean_wait(rate, time)
}

impl Conditions {
    /// Those of a cache with room for all keys.
    pub fn of(settings: &Settings) -> Conditions {
        let undeleted_share = if settings.write == WriteStrategy::Around {
            1.0
        } else if settings.write.deletes() {
            f64::from(settings.lost_deletes) / f64::from(MILLION)
        } else {
            0.0
        };
        let delete_lag = match settings.write {
            WriteStrategy::ChangeLog => seconds(settings.change_log_lag.micros()),
            WriteStrategy::DeleteFirst => -seconds(settings.miss_time()),
            _ => 0.0,
        };

        // A cache that loads a key itself needs no round trip to a client, and stores it at once.
        // Only the formulas for writes that store their values cover that.
        let is_read_through = settings.write.stores() && settings.is_read_through();
        let (miss_time, store_delay) = if is_read_through {
            (settings.miss_time() - settings.cache_round_trip.micros(), 0)
        } else {
            (settings.miss_time(), settings.store_delay.micros())
        };

        let load_time = miss_time + store_delay;
        let value_lag = settings.replica_lag.micros() + store_delay;
        let overwrite_window = if is_read_through {
            // The cache drops its own load if the key is written meanwhile.
            Some(0)
        } else {
            match settings.write {
                WriteStrategy::Set => Some(value_lag.min(load_time)),
                WriteStrategy::Through => {
                    Some((value_lag + settings.delay_to_cache()).min(load_time))
                }
                WriteStrategy::Back => Some(load_time),
                _ => None,
            }
        };

        Conditions {
            ttl: settings.time_to_live().map_or(f64::INFINITY, seconds),
            eviction_age: f64::INFINITY,
            undeleted_share,
            delete_lag,
            replica_lag: seconds(settings.replica_lag.micros()),
            store_delay: seconds(store_delay),
            miss_time: seconds(miss_time),
            cache_round_trip: seconds(settings.cache_round_trip.micros()),
            overwrite_window: overwrite_window.map(seconds),
        }
    }

    pub fn with_ttl(self, ttl: Option<Micros>) -> Conditions {
        Conditions { ttl: ttl.map_or(f64::INFINITY, seconds), ..self }
    }

    /// From a miss until its value is in the cache.
    pub fn load_time(&self) -> f64 {
        self.miss_time + self.store_delay
    }

    /// How far a value can be behind the primary database when it is stored.
    pub fn value_lag(&self) -> f64 {
        self.replica_lag + self.store_delay
    }

    /// The mean time from the first miss of a cycle to its last one.
    fn time_of_misses(&self, read_rate: f64) -> f64 {
        mean_time_after_first(read_rate, self.load_time())
    }

    /// How much longer an entry is cached because several loads store it, one after the other.
    /// A cache that evicts the entry between two of them gains nothing.
    pub fn time_gained_by_later_loads(&self, read_rate: f64) -> f64 {
        self.time_of_misses(read_rate) * chance(read_rate, self.eviction_age)
    }

    /// For this long after a delete, a miss loads the old value from the replica.
    fn replica_window(&self) -> f64 {
        (self.replica_lag - self.delete_lag - self.miss_time).max(0.0)
    }

    /// The probability that the reads after a delete leave the replica's old value in the cache.
    /// That happens if even the last miss of the cycle falls into the replica window.
    fn replica_race(&self, read_rate: f64) -> f64 {
        let load = self.load_time();
        let window = self.replica_window();
        let no_read_within = |time: f64| exp(-read_rate * time);
        // This is the closed form of an integral over the time of the first miss.
        let mean = no_read_within((load - window).abs()).midpoint(no_read_within(load + window));
        no_read_within((load - window).max(0.0)) - mean
    }

    fn overtaking(&self, read_rate: f64) -> Overtaking {
        let time_of_misses = self.time_of_misses(read_rate);
        let time_of_loads = self.load_time() + time_of_misses;
        let time = (self.value_lag() - self.delete_lag).max(0.0).min(time_of_loads);
        let after_first_store = time.min(time_of_misses);
        Overtaking {
            time,
            repaired: mean_time_after_first(2.0 * read_rate, after_first_store) / 2.0,
        }
    }

    /// The probability that no write is missing from the value of a cycle's last load.
    fn chance_of_fresh_store(&self, rates: Rates, life: &Life) -> f64 {
        let Rates { reads, deletes, undeleted } = rates;

        // The replica may lack the write that ended the previous cycle, or one that came while the
        // key was not cached.
        let lacks_ending_write = life.chance_of_write() * self.replica_race(reads);
        let lacks_later_write = deletes * mean_wait(deletes + reads, self.replica_window());

        let overtaking = self.overtaking(reads);
        let unrepaired_time = overtaking.time - overtaking.repaired;
        let no_write_during_load = exp(-undeleted * self.value_lag() - deletes * unrepaired_time);

        (1.0 - lacks_ending_write) * (1.0 - lacks_later_write) * no_write_during_load
    }

    /// How many reads of a cycle get an old value before its last load is stored.
    fn stale_reads_during_loads(&self, rates: Rates, life: &Life) -> f64 {
        let Rates { reads, deletes, undeleted } = rates;
        let load = self.load_time();
        let window = self.replica_window();

        // The replica lacks the write that ended the previous cycle.
        let later_reads = reads * window.min(load) * (2.0 - self.replica_race(reads));
        let after_delete = life.chance_of_write() * chance(reads, window) * (1.0 + later_reads);

        // The replica lacks an undeleted write.
        let misses = 1.0 + reads * load;
        let without_delete = misses * chance(undeleted, self.replica_lag);

        // A delete has overtaken a load, whose old value is served until the next one is stored.
        let overtaking = self.overtaking(reads);
        let time_overtaken = self.time_of_misses(reads) * chance(deletes, overtaking.time)
            + load * chance(deletes, overtaking.repaired);

        after_delete + without_delete + reads * time_overtaken
    }

    /// The number of stale reads in a cycle, and the sum of their ages. Those after the last load
    /// are integrated over the entry's life.
    fn stale_reads_and_ages(&self, rates: Rates, life: &Life) -> (f64, f64) {
        let Rates { reads, deletes, undeleted } = rates;
        let stored_fresh = self.chance_of_fresh_store(rates, life);
        let stored_stale = 1.0 - stored_fresh;

        let mut stale_reads = self.stale_reads_during_loads(rates, life);
        let mut ages = stale_reads * self.value_lag() / 2.0;
        life.integrate(&mut |lived, time_cached| {
            let hits = reads * time_cached;

            // A fresh value turns stale by an undeleted write, or one whose delete is in the log.
            let in_log = lived.min(self.delete_lag).max(0.0);
            let turned_stale = -expm1(-undeleted * lived - deletes * in_log);
            stale_reads += hits * (stored_stale + stored_fresh * turned_stale);

            let age_if_stored_stale = lived + self.value_lag() / 2.0;
            let age_if_stored_fresh =
                mean_time_after_first(undeleted, lived) + mean_time_after_first(deletes, in_log);
            ages += hits
                * (stored_stale * age_if_stored_stale
                    + stored_fresh * age_if_stored_fresh.max(0.0));
        });
        (stale_reads, ages)
    }

    /// The reads of a key that is read and written at these rates. `read_rate` must be above 0.
    pub fn reads_of_key(&self, read_rate: f64, write_rate: f64, effort: Effort) -> Reads {
        if let Some(window) = self.overwrite_window {
            return storing::reads_of_key(self, window, read_rate, write_rate);
        }
        let rates = Rates {
            reads: read_rate,
            deletes: write_rate * (1.0 - self.undeleted_share),
            undeleted: write_rate * self.undeleted_share,
        };

        let life = Life::new(read_rate, rates.deletes, self.ttl, self.eviction_age);
        if life.mean.is_infinite() {
            // Nothing ever removes the entry, so after its first write it is stale for ever.
            let all_hits = Reads::all_hits(read_rate);
            if write_rate > 0.0 {
                return Reads { stale: read_rate, ages: f64::INFINITY, ..all_hits };
            }
            return all_hits;
        }
        let (stale_reads, ages) = match effort {
            Effort::WithStaleReads => self.stale_reads_and_ages(rates, &life),
            Effort::HitsOnly => (0.0, 0.0),
        };

        let time_cached = life.mean + self.time_gained_by_later_loads(read_rate);
        let misses = 1.0 + read_rate * self.load_time();
        let cycle = misses / read_rate + time_cached;
        Reads {
            all: read_rate,
            misses: misses / cycle,
            stale: read_rate.min(stale_reads / cycle),
            ages: ages / cycle,
            entries: time_cached / cycle,
        }
    }
}

impl Reads {
    /// The reads of one key that is always cached.
    pub fn all_hits(read_rate: f64) -> Reads {
        Reads { all: read_rate, entries: 1.0, ..Reads::default() }
    }

    /// Adds the reads of `keys` keys that are all like `one_key`.
    pub fn add(&mut self, one_key: Reads, keys: f64) {
        self.all += keys * one_key.all;
        self.misses += keys * one_key.misses;
        self.stale += keys * one_key.stale;
        self.ages += keys * one_key.ages;
        self.entries += keys * one_key.entries;
    }

    pub fn stale_share(&self) -> f64 {
        self.stale / self.all
    }

    pub fn hits(&self) -> f64 {
        self.all - self.misses
    }

    pub fn hit_share(&self) -> f64 {
        1.0 - self.miss_share()
    }

    pub fn miss_share(&self) -> f64 {
        self.misses / self.all
    }

    /// The mean time since the value of a stale read was replaced, in µs.
    pub fn mean_age(&self) -> Option<f64> {
        (self.stale > 0.0).then(|| self.ages / self.stale * SECOND as f64)
    }
}
