//! Finds the 5th, 50th and 95th percentile of many samples without sorting them.
//!
//! Floats are mapped to integer *keys* that have the same order.

use super::Spread;
use sim::order;

/// The 90% range and the median of a line's samples. `value` converts a sample into the value of
/// the line. For an availability, this reverses the order, because a high downtime is a low
/// availability.
pub(super) fn spread(stored: &[f64], value: impl Fn(f64) -> f64) -> Option<Spread> {
    let keys: Vec<u64> = stored.iter().map(|v| order::sort_key(value(*v))).collect();
    let n = keys.len();
    let mut least = u64::MAX;
    let mut most = 0;
    for &key in &keys {
        least = least.min(key);
        most = most.max(key);
    }

    // To find the quantiles quickly, the samples are first counted in bins, which needs no
    // branches. Then each quantile has to be searched for in only one bin. The bin is given by the
    // highest bits of a key's distance from the least key.
    let bits_of_distance = u64::BITS - most.saturating_sub(least).leading_zeros();
    let shift = bits_of_distance.saturating_sub(BITS);
    let bin_of = |key: u64| (key.wrapping_sub(least) >> shift) as usize & (BINS - 1);
    let mut counts = [0usize; BINS];
    for &key in &keys {
        counts[bin_of(key)] += 1;
    }

    let at = |share: f64| {
        let rank = sim::quantile::upper_rank(n, share)?;
        let mut bin = 0;
        let mut in_lower_bins = 0;
        while in_lower_bins + counts[bin] <= rank {
            in_lower_bins += counts[bin];
            bin += 1;
        }
        let mut in_bin: Vec<u64> = keys.iter().copied().filter(|key| bin_of(*key) == bin).collect();
        nth(&mut in_bin, rank - in_lower_bins).map(order::from_sort_key)
    };
    let low = at(0.05)?;
    let middle = at(0.5)?;
    let high = at(0.95)?;
    (low.is_finite() && high.is_finite()).then_some(Spread { low, middle, high })
}

const BITS: u32 = 10;
const BINS: usize = 1 << BITS;

/// The key that would be at index `place` if `keys` were sorted (quickselect).
pub(super) fn nth(mut keys: &mut [u64], mut place: usize) -> Option<u64> {
    while keys.len() > 1 {
        let first = keys[0];
        let last = keys[keys.len() - 1];
        let middle = keys[keys.len() / 2];
        // Hoare's partition, around the median of these three.
        let pivot = first.max(middle).min(first.min(middle).max(last));
        let mut i = 0;
        let mut j = keys.len() - 1;
        loop {
            while keys[i] < pivot {
                i += 1;
            }
            while keys[j] > pivot {
                j -= 1;
            }
            if i >= j {
                break;
            }
            keys.swap(i, j);
            (i, j) = (i + 1, j - 1);
        }
        // No key before `j` is greater than the pivot, and no key after `j` is less.
        let cut = if i == j || keys[j] <= pivot { j + 1 } else { j };
        let cut = cut.clamp(1, keys.len() - 1);
        if place < cut {
            keys = &mut keys[..cut];
        } else {
            (keys, place) = (&mut keys[cut..], place - cut);
        }
    }
    keys.first().copied()
}
