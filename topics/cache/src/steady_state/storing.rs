//! The long-run averages of one key if each write stores its value in the cache: write-through,
//! write-back, or a client that sets the entry. Each store begins the time to live anew, so the
//! entry expires only after a gap without writes. It turns stale only if a client's load that lacks
//! a write is stored after that write.
//!
//! As in `renewal.rs`, the averages are taken over one *cycle*, from an expiry or eviction to the
//! next. Times are in seconds, and rates are per second.

use super::life::Life;
use super::renewal::{Conditions, Reads, chance, mean_wait};
use libm::exp;

/// A load replaces a newer value if the newer value was stored at most `window` seconds before the
/// load's value. `read_rate` must be above 0.
pub fn reads_of_key(
    conditions: &Conditions,
    window: f64,
    read_rate: f64,
    write_rate: f64,
) -> Reads {
    let Conditions { ttl, eviction_age, .. } = *conditions;
    let load = conditions.load_time();

    // Each write begins another life, until one ends without a write.
    let life = Life::new(read_rate, write_rate, ttl, eviction_age);
    let time_until_gone = life.mean / life.chance_of_no_write;
    if !time_until_gone.is_finite() {
        // The entry never leaves, so there are no misses, and no loads that could make it stale.
        return Reads::all_hits(read_rate);
    }

    // A cycle waits for a request. A write fills the entry at once. A read begins a load, which a
    // write may cut short.
    let request_rate = read_rate + write_rate;
    let begins_with_read = read_rate / request_rate;
    let time_uncached = 1.0 / request_rate + begins_with_read * mean_wait(write_rate, load);
    let time_cached =
        time_until_gone + begins_with_read * conditions.time_gained_by_later_loads(read_rate);
    let cycle = time_uncached + time_cached;

    // Only the last load's value stays. These are the mean times in which it would overwrite a
    // write: before the first load is stored, which ends the misses, or after that.
    let no_early_read = exp(-read_rate * (load - window));
    let before_first_store = window * no_early_read;
    let after_first_store = window - no_early_read * mean_wait(read_rate, window);
    let is_overwritten =
        begins_with_read * chance(write_rate, before_first_store + after_first_store);

    // A read counts as stale only if it begins after the write is acknowledged. From then on, the
    // old value stays until the next write, or for the rest of its life.
    let unacknowledged = (conditions.cache_round_trip - window / 2.0).max(0.0).min(ttl);
    let rest = Life::new(read_rate, write_rate, ttl - unacknowledged, eviction_age);
    let stale_time = exp(-write_rate * unacknowledged) * rest.mean;
    let stale = is_overwritten * read_rate * stale_time / cycle;
    let mean_age =
        window / 2.0 + unacknowledged + rest.mean_age() + conditions.cache_round_trip / 2.0;

    Reads {
        all: read_rate,
        misses: read_rate * time_uncached / cycle,
        stale,
        ages: stale * mean_age,
        entries: time_cached / cycle,
    }
}
