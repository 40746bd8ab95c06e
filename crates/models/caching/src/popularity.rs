//! Key popularity in a trace: the rank-frequency distribution, the best-fitting Zipf law, and
//! working set sizes. The most requested key has *rank* 1, the next one rank 2, and so on.

use super::Key;

/// `harmonic` sums this many terms exactly and approximates the tail by an integral (midpoint rule,
/// error below 1e-7).
const EXACT_TERMS: u64 = 1_024;
/// The largest exponent that a fitted Zipf law can have.
const MAX_EXPONENT: f64 = 8.0;

/// The distribution of requests over keys.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Popularity {
    /// Groups of equally popular keys as (requests per key, number of keys), most popular first.
    pub groups: Vec<(u32, u32)>,
    pub requests: u64,
    pub keys: u64,
}

/// A Zipf law that was fitted to a trace.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Zipf {
    /// The exponent of Zipf's law: the request rate of the key of rank r is proportional to
    /// r^−exponent. It is from 0 (all keys equally popular) to 8.
    pub exponent: f64,
    /// The Kolmogorov–Smirnov distance: the largest difference between the law's cumulative share
    /// of requests and the measured one, from 0 to 1.
    pub off: f64,
}

impl Popularity {
    /// Takes the number of requests for each key. Keys without requests are ignored.
    pub fn of(counts: &[u32]) -> Popularity {
        // Nearly all counts are small, and go into a histogram. Only the few large ones are sorted.
        let mut keys_by_count = vec![0u32; 1 << 16];
        let mut large_counts = Vec::new();
        for &count in counts.iter().filter(|count| **count > 0) {
            match keys_by_count.get_mut(count as usize) {
                Some(keys) => *keys += 1,
                None => large_counts.push(count),
            }
        }

        let mut groups: Vec<(u32, u32)> = Vec::new();
        for count in sim::order::sorted_by_key(large_counts, |count| !u64::from(*count)) {
            match groups.last_mut() {
                Some((group_count, keys)) if *group_count == count => *keys += 1,
                _ => groups.push((count, 1)),
            }
        }
        for (count, &keys) in keys_by_count.iter().enumerate().rev() {
            if keys > 0 {
                groups.push((count as u32, keys));
            }
        }

        let requests =
            groups.iter().map(|(count, keys)| u64::from(*count) * u64::from(*keys)).sum();
        let keys = groups.iter().map(|(_, keys)| u64::from(*keys)).sum();
        Popularity { groups, requests, keys }
    }

    /// The corners of the popularity curve, as (rank, requests). A group of equally popular keys
    /// has two corners: its first and its last rank.
    pub fn rank_frequency_points(&self) -> Vec<(u64, u32)> {
        let mut points = Vec::new();
        let mut rank = 0;
        for &(count, keys) in &self.groups {
            points.push((rank + 1, count));
            rank += u64::from(keys);
            if keys > 1 {
                points.push((rank, count));
            }
        }
        points
    }

    /// The share of requests for the `ranks` most popular keys.
    pub fn share(&self, ranks: u64) -> f64 {
        let mut ranks_left = ranks;
        let mut requests = 0;
        for &(count, keys) in &self.groups {
            let keys_taken = ranks_left.min(u64::from(keys));
            requests += keys_taken * u64::from(count);
            ranks_left -= keys_taken;
        }
        requests as f64 / self.requests.max(1) as f64
    }

    /// The Zipf law with the highest likelihood, taking the measured ranks as given. `None` if
    /// there are fewer than two keys.
    pub fn zipf(&self) -> Option<Zipf> {
        if self.keys < 2 {
            return None;
        }

        // Under the exponent s, a request is for rank r with probability r^−s / harmonic(keys, s).
        // This is the logarithm of that probability, averaged over all requests.
        let mean_log_rank = self.mean_log_rank();
        let log_likelihood = |s: f64| -s * mean_log_rank - libm::log(harmonic(self.keys, s));

        let exponent = golden_section_maximum(log_likelihood, 0.0, MAX_EXPONENT);
        Some(Zipf { exponent, off: self.distance_from_zipf(exponent) })
    }

    /// The logarithm of the requested key's rank, averaged over all requests.
    fn mean_log_rank(&self) -> f64 {
        // The logarithms of the ranks from 1 to r add up to ln(r!), so a group's sum is the
        // difference of two such values, and no loop over all ranks is needed.
        let mut sum = 0.0;
        let mut last_rank = 0.0;
        let mut previous_log_factorial = 0.0;
        for &(count, keys) in &self.groups {
            last_rank += f64::from(keys);
            let log_factorial = libm::lgamma(last_rank + 1.0);
            sum += f64::from(count) * (log_factorial - previous_log_factorial);
            previous_log_factorial = log_factorial;
        }
        sum / self.requests as f64
    }

    /// The Kolmogorov–Smirnov distance from the Zipf law with this exponent. To save time, it is
    /// not measured at every rank: each is about a tenth higher than the one before.
    fn distance_from_zipf(&self, exponent: f64) -> f64 {
        let total_weight = harmonic(self.keys, exponent);
        let mut distance = 0.0f64;
        let mut rank = 1;
        loop {
            let expected_share = harmonic(rank, exponent) / total_weight;
            distance = distance.max((expected_share - self.share(rank)).abs());
            if rank >= self.keys {
                return distance;
            }
            rank = (rank + rank / 10 + 1).min(self.keys);
        }
    }
}

impl Zipf {
    /// The number of requests that Zipf's law expects for the key with this rank.
    pub fn expected(&self, rank: f64, popularity: &Popularity) -> f64 {
        let weight = libm::pow(rank, -self.exponent);
        popularity.requests as f64 * weight / harmonic(popularity.keys, self.exponent)
    }
}

/// Where between `low` and `high` a function with a single maximum has it. Each step compares two
/// inner points, and cuts off the end beyond the worse one. The better one is used again.
fn golden_section_maximum(function: impl Fn(f64) -> f64, mut low: f64, mut high: f64) -> f64 {
    const INVERSE_GOLDEN_RATIO: f64 = 0.618_033_988_749_894_9;
    const STEPS: usize = 48;

    let mut left = high - INVERSE_GOLDEN_RATIO * (high - low);
    let mut right = low + INVERSE_GOLDEN_RATIO * (high - low);
    let mut at_left = function(left);
    let mut at_right = function(right);
    for _ in 0..STEPS {
        if at_left > at_right {
            high = right;
            right = left;
            at_right = at_left;
            left = high - INVERSE_GOLDEN_RATIO * (high - low);
            at_left = function(left);
        } else {
            low = left;
            left = right;
            at_left = at_right;
            right = low + INVERSE_GOLDEN_RATIO * (high - low);
            at_right = function(right);
        }
    }
    (low + high) / 2.0
}

/// The generalised harmonic number: r^−s added up over all ranks r from 1 to n.
fn harmonic(n: u64, s: f64) -> f64 {
    let term = |rank: u64| libm::exp(-s * libm::log(rank as f64));
    let exact_sum: f64 = (1..=n.min(EXACT_TERMS)).map(term).sum();
    if n <= EXACT_TERMS {
        return exact_sum;
    }

    // The integral of r^−s is (to^t − from^t) / t, with t = 1 − s. It is written with `expm1` to
    // stay accurate for a small t. At t = 0, it is ln(to / from).
    let from = EXACT_TERMS as f64 + 0.5;
    let to = n as f64 + 0.5;
    let t = 1.0 - s;
    let log_ratio = libm::log(to / from);
    let tail = if t.abs() < 1e-12 {
        log_ratio
    } else {
        libm::exp(t * libm::log(from)) * libm::expm1(t * log_ratio) / t
    };
    exact_sum + tail
}

/// The working set size: the mean number of distinct keys in a sliding window of consecutive
/// requests. Requests can be added in any order.
#[derive(Clone, Debug)]
pub struct WorkingSet {
    requests: u64,
    windows: Vec<Windows>,
}

/// All windows of one length.
#[derive(Clone, Debug)]
struct Windows {
    length: u64,
    /// The number of distinct keys, summed over these windows.
    distinct_keys: u64,
}

impl WorkingSet {
    /// Tracks window lengths of 100, 1,000, 10,000 … requests, up to the length of the trace.
    pub fn new(requests: u64) -> WorkingSet {
        let windows = [100, 1_000, 10_000, 100_000, 1_000_000, 10_000_000]
            .into_iter()
            .filter(|length| *length <= requests)
            .map(|length| Windows { length, distinct_keys: 0 })
            .collect();
        WorkingSet { requests, windows }
    }

    /// Adds the request at index `at`; `next` is the index of the next request for the same key.
    /// Each window counts only its last request for a key, so no key is counted twice.
    pub fn request(&mut self, at: u64, next: Option<u64>) {
        let next = next.unwrap_or(self.requests);
        for Windows { length, distinct_keys } in &mut self.windows {
            // A window is identified by the index at which it starts. This request counts in the
            // windows that contain it, but not the next one, and that lie within the trace.
            let first_with_this = (at + 1).saturating_sub(*length);
            let first_after_this = at + 1;
            let first_with_next = (next + 1).saturating_sub(*length);
            let window_count = self.requests - *length + 1;

            let end = first_after_this.min(first_with_next).min(window_count);
            *distinct_keys += end.saturating_sub(first_with_this);
        }
    }

    /// Pairs of (window length, mean number of distinct keys per window).
    pub fn means(&self) -> Vec<(u64, f64)> {
        let length_and_mean = |windows: &Windows| {
            let window_count = self.requests - windows.length + 1;
            (windows.length, windows.distinct_keys as f64 / window_count as f64)
        };
        self.windows.iter().map(length_and_mean).collect()
    }
}

/// The number of requests for each key.
pub fn counts(trace: &[Key], keys: usize) -> Vec<u32> {
    let mut counts = vec![0u32; keys];
    for key in trace {
        if let Some(count) = counts.get_mut(*key as usize) {
            *count += 1;
        }
    }
    counts
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{NEVER, next_uses};
    use proptest::collection::vec;
    use proptest::prelude::*;
    use sim::random::stream;

    #[test]
    fn the_harmonic_number_is_close_to_the_exact_sum() {
        for s in [0.0, 0.3, 0.8, 1.0, 1.000_000_1, 1.5, 3.0] {
            for n in [1u64, 2, 1_024, 1_025, 5_000, 300_000] {
                let exact: f64 = (1..=n).map(|rank| libm::pow(rank as f64, -s)).sum();
                assert!((harmonic(n, s) / exact - 1.0).abs() < 1e-7, "{s} {n}");
            }
        }
    }

    /// Draws a trace from Zipf's law.
    fn zipf_trace(exponent: f64, keys: u32, requests: u64) -> Vec<Key> {
        let weights: Vec<f64> =
            (1..=keys).map(|rank| libm::pow(f64::from(rank), -exponent)).collect();
        let total: f64 = weights.iter().sum();
        let mut cumulative_shares = Vec::new();
        let mut sum = 0.0;
        for weight in weights {
            sum += weight / total;
            cumulative_shares.push(sum);
        }

        let mut random = stream(5, "zipf");
        let mut trace = Vec::new();
        for _ in 0..requests {
            let drawn = random.unit();
            trace.push(cumulative_shares.partition_point(|share| *share < drawn) as Key);
        }
        trace
    }

    #[test]
    fn the_fit_finds_the_exponent_that_generated_a_trace() {
        for (exponent, keys, requests) in [
            (0.0, 500, 200_000),
            (0.6, 2_000, 200_000),
            (1.0, 5_000, 400_000),
            (1.4, 1_000, 100_000),
        ] {
            let trace = zipf_trace(exponent, keys, requests);
            let popularity = Popularity::of(&counts(&trace, keys as usize + 1));
            assert_eq!(popularity.requests, requests);

            // Keys are ranked by their measured counts, which makes popular keys look slightly more
            // popular than they are. The effect is small in this test.
            let fit = popularity.zipf().unwrap();
            assert!((fit.exponent - exponent).abs() < 0.05, "{fit:?} for {exponent}");
            assert!(fit.off < 0.03, "{fit:?} for {exponent}");
        }
    }

    #[test]
    fn a_distribution_unlike_zipfs_is_far_from_its_fit() {
        // 100 keys share half of the requests, and 900 keys the other half.
        let counts: Vec<u32> = (0..1_000).map(|key| if key < 100 { 900 } else { 100 }).collect();
        assert!(Popularity::of(&counts).zipf().unwrap().off > 0.1);
    }

    fn count_distinct(keys: &[Key]) -> usize {
        let mut keys = keys.to_vec();
        keys.sort_unstable();
        keys.dedup();
        keys.len()
    }

    proptest! {
        #[test]
        fn the_groups_contain_every_requested_key_by_falling_count(
            counts in vec(prop_oneof![0u32..5, 0u32..200_000], 0..60),
        ) {
            let mut by_rank: Vec<u32> = counts.iter().copied().filter(|count| *count > 0).collect();
            by_rank.sort_unstable_by(|a, b| b.cmp(a));

            let popularity = Popularity::of(&counts);

            let ungrouped: Vec<u32> = popularity
                .groups
                .iter()
                .flat_map(|&(count, keys)| std::iter::repeat_n(count, keys as usize))
                .collect();
            prop_assert_eq!(&ungrouped, &by_rank);
            prop_assert!(popularity.groups.is_sorted_by(|(count, _), (next, _)| count > next));
            for (rank, count) in popularity.rank_frequency_points() {
                prop_assert_eq!(by_rank[rank as usize - 1], count);
            }

            let zipf = popularity.zipf();
            prop_assert_eq!(zipf.is_some(), by_rank.len() > 1);
            if let Some(zipf) = zipf {
                prop_assert!((0.0..=8.0).contains(&zipf.exponent));
                prop_assert!((0.0..=1.0).contains(&zipf.off));
            }
        }

        #[test]
        fn the_working_set_is_the_mean_over_all_windows(trace in vec(0u32..60, 0..260)) {
            let mut working_set = WorkingSet::new(trace.len() as u64);
            for (at, next) in next_uses(&trace).into_iter().enumerate().rev() {
                working_set.request(at as u64, (next != NEVER).then_some(u64::from(next)));
            }

            // Only the shortest window, of 100 requests, can fit into these traces.
            let means = working_set.means();
            prop_assert_eq!(means.len(), if trace.len() >= 100 { 1 } else { 0 });
            for (length, mean) in means {
                let windows = trace.windows(length as usize);
                let window_count = windows.len();
                let distinct_keys: usize = windows.map(count_distinct).sum();
                prop_assert!((distinct_keys as f64 / window_count as f64 - mean).abs() < 1e-9);
            }
        }
    }
}
