//! The long-run averages of one key if each write stores its value in the cache: write-through,
//! write-back, or a client that sets the entry. Each store begins the time to live anew, so the
//! entry expires only after a gap without writes. It turns stale only if a client's load that lacks
//! a write is stored after that write.

use super::renewal::{Conditions, Reads, chance, mean_wait};
use libm::{exp, expm1};

/// With fewer writes than this in a time to live, stale reads are spread evenly over it.
const HARDLY_ANY_WRITES: f64 = 1e-4;

/// A load replaces a newer value if that was stored at most `window` seconds before it. `reads`
/// must be above 0.
pub fn reads_of_key(conditions: &Conditions, window: f64, reads: f64, writes: f64) -> Reads {
    let ttl = conditions.ttl;
    let load = conditions.load_time();
    if ttl.is_infinite() {
        return Reads { all: reads, entries: 1.0, ..Reads::default() };
    }
    // The share of cycles in which a read comes before a write.
    let loaded = reads / (reads + writes);
    let absent = 1.0 / (reads + writes) + loaded * mean_wait(writes, load);
    let until_gap = if writes > 0.0 { expm1(writes * ttl) / writes } else { ttl };
    let cycle = absent + until_gap + loaded * conditions.time_of_misses(reads);

    // Only the last load's value stays. A write can come before the first store, and so end the
    // misses, or after it.
    let none_early = exp(-reads * (load - window));
    let exposed = window * none_early + (window - none_early * mean_wait(reads, window));
    // A read counts as stale only if it begins after the write is acknowledged.
    let unacknowledged = (conditions.cache_round_trip - window / 2.0).max(0.0).min(ttl);
    let rest = ttl - unacknowledged;
    let stale_time = exp(-writes * unacknowledged) * mean_wait(writes, rest);
    let stale = loaded * chance(writes, exposed) * reads * stale_time / cycle;
    let in_rest = if writes * rest < HARDLY_ANY_WRITES {
        rest / 2.0
    } else {
        1.0 / writes - rest / expm1(writes * rest)
    };
    Reads {
        all: reads,
        misses: reads * absent / cycle,
        stale,
        ages: stale * (window / 2.0 + unacknowledged + in_rest + conditions.cache_round_trip / 2.0),
        entries: 1.0 - absent / cycle,
    }
}
