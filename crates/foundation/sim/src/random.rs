//! Named random streams: one for each seed and purpose, so that new uses of randomness do not
//! change existing ones.

use super::Micros;
use rand_core::Rng;
use rand_pcg::Pcg32;
use std::hash::{Hash, Hasher};

/// A deterministic generator of random numbers, made by [`stream`].
#[derive(Clone, Debug)]
pub struct Stream(Pcg32);

/// The stream for a purpose, such as `"arrivals"`. `Pcg32` (PCG XSH RR 64/32, O'Neill 2014) is the
/// same on every platform.
pub fn stream(seed: u64, purpose: &str) -> Stream {
    // The purpose selects both the generator's sequence and, with the seed, its initial state.
    let purpose_hash = xxhash_rust::xxh64::xxh64(purpose.as_bytes(), 0);
    let initial_state = seed ^ purpose_hash.rotate_left(17);
    Stream(Pcg32::new(initial_state, purpose_hash))
}

/// A stream is hashed by the next number that it would give.
impl Hash for Stream {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.clone().next_u64().hash(state);
    }
}

impl Stream {
    pub fn next_u32(&mut self) -> u32 {
        self.0.next_u32()
    }

    pub fn next_u64(&mut self) -> u64 {
        self.0.next_u64()
    }

    /// A uniform number below `n`, or 0 if `n` is 0. It uses Lemire's multiply-and-shift, whose
    /// bias is below n / 2^32.
    pub fn below(&mut self, n: u32) -> u32 {
        ((u64::from(self.next_u32()) * u64::from(n)) >> 32) as u32
    }

    /// A uniform number between 0 and 1, both excluded, so that its logarithm is finite: the middle
    /// of one of 2^52 equal steps.
    pub fn unit(&mut self) -> f64 {
        const STEP_BITS: u32 = 52;
        const STEP_WIDTH: f64 = 1.0 / (1u64 << STEP_BITS) as f64;

        let step = self.next_u64() >> (u64::BITS - STEP_BITS);
        (step as f64 + 0.5) * STEP_WIDTH
    }

    /// An exponentially distributed duration with this mean.
    pub fn exponential(&mut self, mean: Micros) -> Micros {
        // The duration is −ln(u) × mean, and the added half rounds it to the nearest µs.
        (0.5 - libm::log(self.unit()) * mean as f64) as Micros
    }

    /// Two independent standard normal numbers by the polar method (Marsaglia and Bray 1964), which
    /// needs no sine. `ln` is the natural logarithm.
    pub fn normal_pair(&mut self, ln: impl Fn(f64) -> f64) -> (f64, f64) {
        // Draw points in a square until one lies inside the unit circle.
        loop {
            let x = 2.0 * self.unit() - 1.0;
            let y = 2.0 * self.unit() - 1.0;
            let radius_squared = x * x + y * y;
            if radius_squared < 1.0 && radius_squared > 0.0 {
                let scale = libm::sqrt(-2.0 * ln(radius_squared) / radius_squared);
                return (x * scale, y * scale);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unit_is_uniform_and_excludes_0_and_1() {
        let mut stream = stream(1, "test");
        let draws: Vec<f64> = (0..100_000).map(|_| stream.unit()).collect();

        assert!(draws.iter().all(|draw| *draw > 0.0 && *draw < 1.0));
        let mean = draws.iter().sum::<f64>() / 1e5;
        assert!((mean - 0.5).abs() < 0.004, "{mean}");
        let in_lowest_tenth = draws.iter().filter(|draw| **draw < 0.1).count();
        assert!(in_lowest_tenth.abs_diff(10_000) < 400, "{in_lowest_tenth}");
        // Even for the highest result of `next_u64`, the formula of `unit` gives a number below 1.
        assert!(((u64::MAX >> 12) as f64 + 0.5) / ((1u64 << 52) as f64) < 1.0);
    }
}
