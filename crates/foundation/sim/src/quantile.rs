//! Exact quantiles: each result is one of the values. [`histogram`](super::histogram) estimates
//! them in less memory.

use super::{CowVec, Micros, order};

/// The index of the `p` quantile (0 to 1) among `n` sorted values. By nearest rank, that is the
/// smallest value for which at least a share `p` of all values are not larger. `None` without
/// values.
///
/// Of 1,000 values, p = 0.999 is the 999th, and p = 0 the smallest.
pub fn rank(n: usize, p: f64) -> Option<usize> {
    let last = n.checked_sub(1)?;
    // 0.07 × 100 is slightly above 7 in binary, so products within rounding error of a whole number
    // are rounded to it.
    let rank = libm::ceil(p * n as f64 * (1.0 - 4.0 * f64::EPSILON)).max(1.0);
    Some((rank as usize - 1).min(last))
}

/// The `p` quantile (0 to 1) of values in ascending order.
pub fn of_sorted(values: &[Micros], p: f64) -> Option<Micros> {
    values.get(rank(values.len(), p)?).copied()
}

/// Like [`rank`], but where a share `p` of the values ends exactly between two of them, it is the
/// larger one: the median of four values is the third.
pub fn upper_rank(n: usize, p: f64) -> Option<usize> {
    Some(((n as f64 * p) as usize).min(n.checked_sub(1)?))
}

/// The `p` quantile (0 to 1) of values in ascending order, by [`upper_rank`].
pub fn upper<T: Copy>(values: &[T], p: f64) -> Option<T> {
    values.get(upper_rank(values.len(), p)?).copied()
}

/// The values in ascending order, for [`of_sorted`].
pub fn sorted(values: &[Micros]) -> Vec<Micros> {
    let mut pairs: Vec<(u64, u32)> = values.iter().map(|value| (*value, 0)).collect();
    order::sort(&mut pairs);
    pairs.into_iter().map(|pair| pair.0).collect()
}

/// The last `n` values of `list` (all if it has fewer), sorted in ascending order.
pub fn sorted_latest(list: &CowVec<u32>, n: usize) -> Vec<Micros> {
    let latest = list.from(list.len().saturating_sub(n));
    sorted(&latest.map(|value| Micros::from(*value)).collect::<Vec<_>>())
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        /// Checks the definition of a quantile by counting: enough values are at most the result,
        /// and too few are below it.
        #[test]
        fn is_the_least_that_enough_do_not_exceed(values in proptest::collection::vec(0u64..50, 1..60), p in 0u32..=1000) {
            let of = sorted(&values);
            prop_assert!(of.is_sorted());
            let answer = of_sorted(&of, f64::from(p) / 1000.0).expect("a value");
            let up_to = values.iter().filter(|value| **value <= answer).count();
            let below = values.iter().filter(|value| **value < answer).count();
            prop_assert!(up_to * 1000 >= p as usize * values.len());
            prop_assert!(below == 0 || below * 1000 < p as usize * values.len());
        }
    }

    #[test]
    fn the_upper_quantile_is_the_larger_of_two() {
        assert_eq!([0.0, 0.5, 0.6, 1.0].map(|p| upper(&[1, 2, 3, 4], p)), [1, 3, 3, 4].map(Some));
        assert_eq!(upper::<u64>(&[], 0.5), None);
    }

    #[test]
    fn edges() {
        assert_eq!(of_sorted(&[], 0.5), None);
        let hundred: Vec<u64> = (1..=100).collect();
        for percent in 1..=100 {
            assert_eq!(of_sorted(&hundred, percent as f64 / 100.0), Some(percent));
        }
        for (p, expected) in [(0.0, 1), (-1.0, 1), (2.0, 100), (f64::NAN, 1), (f64::INFINITY, 100)]
        {
            assert_eq!(of_sorted(&hundred, p), Some(expected), "{p}");
        }
    }
}
