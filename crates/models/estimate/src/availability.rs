//! Availability: nines, downtime, and parts in series, in parallel or k of n.
//!
//! The formulas assume that parts fail independently of each other, which real parts seldom do.

/// The length of a year, a month, a week and a day in seconds. A month is a twelfth of a year.
pub const YEAR: f64 = 365.2425 * DAY;
pub const MONTH: f64 = YEAR / 12.0;
pub const WEEK: f64 = 7.0 * DAY;
pub const DAY: f64 = 86_400.0;

/// A reliability block: one component or a group of components. Values are the fraction of time
/// *down*, because computing 1 − 0.99999 would lose precision.
#[derive(Clone, Debug, PartialEq)]
pub enum Block {
    /// The share of time that the part is down.
    Part(f64),
    /// Parts in series: all of them are needed.
    Series(Vec<Block>),
    /// Parts in parallel: one of them is enough.
    Parallel(Vec<Block>),
    /// A k-of-n group: at least this many of the blocks must be up.
    Of(usize, Vec<Block>),
}

/// The fraction of time that a component is down: MTTR / (MTBF + MTTR). The mean time between
/// failures and the mean time to repair must be in the same unit. NaN if both are 0.
pub fn down_of(mtbf: f64, mttr: f64) -> f64 {
    mttr / (mtbf + mttr)
}

impl Block {
    /// The share of time that this part of the system, or this group of parts, is down.
    pub fn downtime(&self) -> f64 {
        match self {
            Block::Part(downtime) => downtime.clamp(0.0, 1.0),
            // Equivalent to multiplying the availabilities, but working with the small downtimes
            // preserves precision.
            Block::Series(parts) => in_series(&downs(parts)),
            Block::Parallel(parts) if parts.is_empty() => 0.0,
            Block::Parallel(parts) => parts.iter().map(Block::downtime).product(),
            Block::Of(needed, parts) => too_few(*needed, &downs(parts)),
        }
    }
}

fn downs(parts: &[Block]) -> Vec<f64> {
    parts.iter().map(Block::downtime).collect()
}

/// The share of time that at least one of several parts is down.
pub fn in_series(downs: &[f64]) -> f64 {
    downs.iter().fold(0.0, |downtime, part| downtime + part - downtime * part)
}

/// Probabilities below this one count as 0: an availability of 60 nines.
const NEVER: f64 = 1e-60;

/// The probability that fewer than `needed` components are up, given each one's probability of
/// being down.
pub fn too_few(needed: usize, downs: &[f64]) -> f64 {
    let Some(spare) = downs.len().checked_sub(needed) else { return 1.0 };
    // Entry k is the probability that exactly k of the parts that were added so far are down.
    let mut chance = Vec::with_capacity(downs.len() + 1);
    chance.push(1.0);
    for downtime in downs {
        // With this part, k are down if k − 1 were and it is down, or if k were and it is up.
        chance.push(0.0);
        let mut one_less = 0.0;
        for entry in &mut chance {
            let before = *entry;
            *entry = one_less * downtime + before * (1.0 - downtime);
            one_less = before;
        }
        // Drop negligible probabilities from the tail. With hundreds of components, this is 30
        // times as fast.
        while chance.last().is_some_and(|entry| *entry < NEVER) {
            chance.pop();
        }
    }
    // Add the smallest probabilities first to minimise rounding error.
    chance.iter().skip(spare + 1).rev().sum()
}

/// How many nines an availability has: 3 for 99.9%. With a fraction: 3.3 for 99.95%.
pub fn nines(downtime: f64) -> f64 {
    if downtime <= 0.0 { f64::INFINITY } else { -libm::log10(downtime) }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn near(a: f64, b: f64) -> bool {
        (a - b).abs() <= b.abs() * 1e-12
    }

    #[test]
    fn n_of_n_is_a_series_and_one_of_n_is_parallel() {
        let parts = || vec![Block::Part(0.01), Block::Part(0.02), Block::Part(0.005)];
        assert!(near(Block::Of(3, parts()).downtime(), Block::Series(parts()).downtime()));
        assert!(near(Block::Of(1, parts()).downtime(), Block::Parallel(parts()).downtime()));
        // If two of three parts are needed, the downtime is the sum of all cases in which two or
        // three parts are down.
        let a = 0.01;
        let b = 0.02;
        let c = 0.005;
        let two = a * b * (1.0 - c) + a * c * (1.0 - b) + b * c * (1.0 - a) + a * b * c;
        assert!(near(Block::Of(2, parts()).downtime(), two));
        assert_eq!(Block::Of(4, parts()).downtime(), 1.0);
        assert_eq!(Block::Of(0, parts()).downtime(), 0.0);
        assert_eq!(Block::Series(vec![]).downtime(), 0.0);
    }

    /// With equal parts, the number of parts that are down has a binomial distribution.
    #[test]
    fn hundreds_of_parts_are_calculated_like_three() {
        let n = 300;
        let down = 0.01;
        let mut exactly = libm::pow(1.0 - down, f64::from(n));
        let mut at_most = exactly;
        for k in 0..4 {
            exactly *= f64::from(n - k) / f64::from(k + 1) * down / (1.0 - down);
            at_most += exactly;
        }
        let found = too_few(296, &vec![down; 300]);
        assert!((found - (1.0 - at_most)).abs() < 1e-12, "{found} {at_most}");
        assert_eq!(too_few(100, &vec![down; 300]), 0.0);
        assert!((too_few(300, &[1.0; 300]) - 1.0).abs() < 1e-12);
        assert!((too_few(1, &[1.0; 300]) - 1.0).abs() < 1e-12);
    }

    #[test]
    fn tiny_downtimes_keep_their_precision() {
        let five = Block::Series(vec![Block::Part(1e-9), Block::Part(1e-9)]);
        assert!(near(five.downtime(), 2e-9 - 1e-18));
        assert!(near(nines(0.001), 3.0));
        assert!((nines(0.0005) - 3.301).abs() < 1e-3);
        assert!(near(down_of(999.0, 1.0), 0.001));
    }
}
