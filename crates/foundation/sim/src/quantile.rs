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
    // In binary, 0.07 × 100 is slightly above 7, and would be rounded up to 8. Shrinking the
    // product by more than its rounding error prevents that.
    let product = p * n as f64 * (1.0 - 4.0 * f64::EPSILON);
    let rank = libm::ceil(product).max(1.0);
    Some((rank as usize - 1).min(last))
}

/// The `p` quantile (0 to 1) of values in ascending order.
pub fn of_sorted(values: &[Micros], p: f64) -> Option<Micros> {
    values.get(rank(values.len(), p)?).copied()
}

/// Like [`rank`], but where a share `p` of the values ends exactly between two of them, it is the
/// larger one: the median of four values is the third.
pub fn upper_rank(n: usize, p: f64) -> Option<usize> {
    let last = n.checked_sub(1)?;
    let index = (n as f64 * p) as usize;
    Some(index.min(last))
}

/// The `p` quantile (0 to 1) of values in ascending order, by [`upper_rank`].
pub fn upper<T: Copy>(values: &[T], p: f64) -> Option<T> {
    values.get(upper_rank(values.len(), p)?).copied()
}

/// The values in ascending order, for [`of_sorted`].
pub fn sorted(values: &[Micros]) -> Vec<Micros> {
    // `order::sort` takes (key, index) pairs. The index is not needed here.
    let mut pairs: Vec<(u64, u32)> = values.iter().map(|value| (*value, 0)).collect();
    order::sort(&mut pairs);
    pairs.into_iter().map(|(value, _)| value).collect()
}

/// The last `n` values of `list` (all if it has fewer), sorted in ascending order.
pub fn sorted_latest(list: &CowVec<u32>, n: usize) -> Vec<Micros> {
    let start = list.len().saturating_sub(n);
    let latest: Vec<Micros> = list.from(start).map(|value| Micros::from(*value)).collect();
    sorted(&latest)
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        /// Checks the definition of a quantile by counting: enough values are at most the result,
        /// and too few are below it.
        #[test]
        fn a_quantile_is_the_smallest_value_that_covers_its_share(
            values in proptest::collection::vec(0u64..50, 1..60),
            per_mille in 0usize..=1000,
        ) {
            let ascending = sorted(&values);
            prop_assert!(ascending.is_sorted());

            let quantile = of_sorted(&ascending, per_mille as f64 / 1000.0).expect("a value");

            let at_most = values.iter().filter(|value| **value <= quantile).count();
            let below = values.iter().filter(|value| **value < quantile).count();
            prop_assert!(at_most * 1000 >= per_mille * values.len());
            prop_assert!(below == 0 || below * 1000 < per_mille * values.len());
        }
    }

    #[test]
    fn the_upper_quantile_is_the_larger_of_two() {
        for (p, expected) in [(0.0, 1), (0.5, 3), (0.6, 3), (1.0, 4)] {
            assert_eq!(upper(&[1, 2, 3, 4], p), Some(expected), "{p}");
        }
        assert_eq!(upper::<u64>(&[], 0.5), None);
    }

    #[test]
    fn an_empty_list_has_no_quantile() {
        assert_eq!(of_sorted(&[], 0.5), None);
    }

    #[test]
    fn rounding_errors_do_not_shift_a_percentile() {
        let hundred: Vec<u64> = (1..=100).collect();
        for percent in 1..=100 {
            assert_eq!(of_sorted(&hundred, percent as f64 / 100.0), Some(percent));
        }
    }

    #[test]
    fn a_share_out_of_range_gives_the_smallest_or_the_largest_value() {
        let hundred: Vec<u64> = (1..=100).collect();
        for (p, expected) in [(0.0, 1), (-1.0, 1), (2.0, 100), (f64::NAN, 1), (f64::INFINITY, 100)]
        {
            assert_eq!(of_sorted(&hundred, p), Some(expected), "{p}");
        }
    }
}
