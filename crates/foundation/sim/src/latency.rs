//! Probability distributions of message delays.
//!
//! A simulation draws from a [`Delay`] how long each message takes. [`fast`] draws from the same
//! distributions more quickly, and [`fit`] finds a distribution for measured delays.

pub mod fast;
pub mod fit;

use std::hash::{Hash, Hasher};
use std::rc::Rc;

use super::quantile;
use super::random::Stream;
use super::{MS, Micros, SECOND};

/// The maximum delay: one hour. Longer samples from heavy-tailed distributions are clamped to it.
pub const MAX: Micros = 3_600 * SECOND;

/// A distribution of delays. Parameters that are times are in milliseconds unless they are
/// [`Micros`].
#[derive(Clone, Debug, PartialEq)]
pub enum Delay {
    Fixed(Micros),
    /// A uniform distribution between `from` and `to`. Either of them may be the larger one.
    Uniform {
        from: Micros,
        to: Micros,
    },
    /// An exponential distribution. `mean` is 1/λ in ms, and above 0.
    Exponential {
        mean: f64,
    },
    /// A Pareto distribution: xm · U^(−1/alpha), where U is a uniform random number between 0
    /// and 1. Delays are at least `xm` ms, and both parameters are above 0. The mean is infinite
    /// for `alpha` ≤ 1.
    Pareto {
        xm: f64,
        alpha: f64,
    },
    /// A log-normal distribution: exp(ln(`median` ms) + `sigma` · a standard normal random number).
    /// Both parameters are above 0.
    LogNormal {
        median: f64,
        sigma: f64,
    },
    /// A mixture of distributions. Each delay is drawn from one of them, which is chosen with a
    /// probability in proportion to its weight.
    Mixture(Rc<[(f64, Delay)]>),
    /// Measured delays in µs, in ascending order (see [`Delay::samples`]). Each draw is one of
    /// them.
    Samples(Rc<[u32]>),
}

impl Delay {
    /// A mixture of a Pareto distribution, with probability `weight`, and an exponential
    /// distribution. Bailis et al. (PVLDB 5(8), 2012) fit latencies in this way. `lambda` is per
    /// ms.
    pub fn pareto_and_exponential(weight: f64, xm: f64, alpha: f64, lambda: f64) -> Delay {
        Delay::Mixture(Rc::new([
            (weight, Delay::Pareto { xm, alpha }),
            (1.0 - weight, Delay::Exponential { mean: 1.0 / lambda }),
        ]))
    }

    /// The distribution of measured delays, which may be in any order. Delays longer than [`MAX`]
    /// are cut to it.
    pub fn samples(measured: &[Micros]) -> Delay {
        let sorted = quantile::sorted(measured);
        Delay::Samples(sorted.into_iter().map(|delay| delay.min(MAX) as u32).collect())
    }

    /// Draws one delay, rounded to the nearest µs, from 0 to [`MAX`].
    pub fn sample(&self, stream: &mut Stream) -> Micros {
        // The conversion to an integer turns NaN into 0.
        libm::round(self.sample_ms(stream) * MS as f64) as Micros
    }

    /// Draws one delay in ms, not rounded, from 0 to [`MAX`].
    pub fn sample_ms(&self, stream: &mut Stream) -> f64 {
        let delay = match self {
            // A fixed delay draws no random number.
            Delay::Fixed(delay) => to_ms(*delay),
            Delay::LogNormal { median, sigma } => {
                let (normal, _) = stream.normal_pair(libm::log);
                median * libm::exp(sigma * normal)
            }
            _ => self.delay_for(stream.unit(), stream),
        };
        delay.clamp(0.0, to_ms(MAX))
    }

    /// Maps a uniform random number (0 to 1) to a delay in ms, by inverse transform sampling. Only
    /// log-normal distributions draw more random numbers from `stream`.
    fn delay_for(&self, uniform: f64, stream: &mut Stream) -> f64 {
        match self {
            Delay::Fixed(delay) => to_ms(*delay),
            Delay::Uniform { from, to } => to_ms(*from) + uniform * (to_ms(*to) - to_ms(*from)),
            Delay::Exponential { mean } => -libm::log(uniform) * mean,
            Delay::Pareto { xm, alpha } => xm * libm::exp(-libm::log(uniform) / alpha),
            Delay::LogNormal { .. } => self.sample_ms(stream),
            Delay::Mixture(parts) => {
                // With the weights laid end to end, the random number points into one component.
                // Its position inside that component is a uniform random number again.
                let mut position = uniform * total_weight(parts);
                for (index, (weight, part)) in parts.iter().enumerate() {
                    let is_last = index + 1 == parts.len();
                    if position < *weight || is_last {
                        // It must be above 0, so that its logarithm is finite.
                        let rescaled = (position / weight).clamp(f64::EPSILON / 4.0, 1.0);
                        return part.delay_for(rescaled, stream);
                    }
                    position -= weight.max(0.0);
                }
                // The mixture is empty.
                0.0
            }
            Delay::Samples(sorted) => {
                let last = sorted.len().saturating_sub(1);
                let index = ((uniform * sorted.len() as f64) as usize).min(last);
                sorted.get(index).copied().map_or(0.0, sample_in_ms)
            }
        }
    }

    /// The cumulative distribution function: the share of delays that are at most `t` ms, 0 to 1.
    pub fn cdf(&self, t: f64) -> f64 {
        let step_at = |delay: Micros| if t >= to_ms(delay) { 1.0 } else { 0.0 };
        match self {
            Delay::Fixed(delay) => step_at(*delay),
            Delay::Uniform { from, to } if from == to => step_at(*from),
            Delay::Uniform { from, to } => {
                let shortest = to_ms(*from.min(to));
                let longest = to_ms(*from.max(to));
                ((t - shortest) / (longest - shortest)).clamp(0.0, 1.0)
            }
            // −expm1(x) is 1 − e^x, without the loss of precision for x near 0.
            Delay::Exponential { mean } => -libm::expm1(-t.max(0.0) / mean),
            Delay::Pareto { xm, .. } if t <= *xm => 0.0,
            Delay::Pareto { xm, alpha } => -libm::expm1(alpha * libm::log(xm / t)),
            Delay::LogNormal { .. } if t <= 0.0 => 0.0,
            Delay::LogNormal { median, sigma } => {
                0.5 * libm::erfc(libm::log(median / t) / (sigma * std::f64::consts::SQRT_2))
            }
            Delay::Mixture(parts) => {
                let weighted: f64 = parts.iter().map(|(weight, part)| weight * part.cdf(t)).sum();
                weighted / total_weight(parts)
            }
            Delay::Samples(sorted) => {
                let at_most_t = sorted.partition_point(|delay| sample_in_ms(*delay) <= t);
                at_most_t as f64 / sorted.len().max(1) as f64
            }
        }
    }

    /// The `p` quantile (0 to 1) of the delay in ms, with a relative error of up to 10⁻¹², capped
    /// at [`MAX`].
    pub fn quantile(&self, p: f64) -> f64 {
        const RELATIVE_PRECISION: f64 = 1e-13;
        const NEARLY_ZERO_MS: f64 = 1e-12;

        if let Delay::Samples(sorted) = self {
            let Some(index) = quantile::rank(sorted.len(), p) else { return 0.0 };
            return sorted.get(index).copied().map_or(0.0, sample_in_ms);
        }

        // Invert `cdf` by bisection, which takes about sixty steps.
        let mut low = 0.0;
        let mut high = to_ms(MAX);
        while high - low > high * RELATIVE_PRECISION && high > NEARLY_ZERO_MS {
            let middle = (low + high) / 2.0;
            if self.cdf(middle) < p {
                low = middle;
            } else {
                high = middle;
            }
        }
        high
    }

    /// The mean in ms, without the limit of [`MAX`]; infinite for a Pareto tail with `alpha` ≤ 1.
    pub fn mean(&self) -> f64 {
        match self {
            Delay::Fixed(delay) => to_ms(*delay),
            Delay::Uniform { from, to } => (to_ms(*from) + to_ms(*to)) / 2.0,
            Delay::Exponential { mean } => *mean,
            Delay::Pareto { alpha, .. } if *alpha <= 1.0 => f64::INFINITY,
            Delay::Pareto { xm, alpha } => xm * alpha / (alpha - 1.0),
            Delay::LogNormal { median, sigma } => median * libm::exp(sigma * sigma / 2.0),
            Delay::Mixture(parts) => {
                let weighted: f64 = parts.iter().map(|(weight, part)| weight * part.mean()).sum();
                weighted / total_weight(parts)
            }
            Delay::Samples(sorted) => {
                let sum: f64 = sorted.iter().copied().map(sample_in_ms).sum();
                sum / sorted.len().max(1) as f64
            }
        }
    }
}

fn to_ms(delay: Micros) -> f64 {
    delay as f64 / MS as f64
}

/// Converts one of the delays in [`Delay::Samples`] from µs to ms.
fn sample_in_ms(micros: u32) -> f64 {
    to_ms(Micros::from(micros))
}

fn total_weight(parts: &[(f64, Delay)]) -> f64 {
    parts.iter().map(|(weight, _)| *weight).sum()
}

/// Rust cannot hash floats, so their bits are hashed.
impl Hash for Delay {
    fn hash<H: Hasher>(&self, state: &mut H) {
        std::mem::discriminant(self).hash(state);
        match self {
            Delay::Fixed(delay) => delay.hash(state),
            Delay::Uniform { from, to } => (from, to).hash(state),
            Delay::Exponential { mean } => mean.to_bits().hash(state),
            Delay::Pareto { xm, alpha } => (xm.to_bits(), alpha.to_bits()).hash(state),
            Delay::LogNormal { median, sigma } => (median.to_bits(), sigma.to_bits()).hash(state),
            Delay::Mixture(parts) => {
                for (weight, part) in parts.iter() {
                    (weight.to_bits(), part).hash(state);
                }
            }
            Delay::Samples(sorted) => sorted.hash(state),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::random;

    pub(super) fn delays_of_every_kind() -> Vec<Delay> {
        let mixture = Delay::pareto_and_exponential(0.38, 1.05, 1.51, 0.183);
        vec![
            Delay::Fixed(1_500),
            Delay::Uniform { from: 4_000, to: 12_000 },
            Delay::Uniform { from: 7, to: 7 },
            Delay::Exponential { mean: 5.0 },
            Delay::Pareto { xm: 0.235, alpha: 10.0 },
            Delay::LogNormal { median: 3.0, sigma: 0.7 },
            Delay::Mixture(Rc::new([
                (3.0, Delay::LogNormal { median: 9.0, sigma: 0.1 }),
                (1.0, mixture.clone()),
            ])),
            mixture,
            Delay::samples(&[5_000, 1, 1, 70, 900]),
        ]
    }

    /// Checks that a share `p` of the draws is below the `p` quantile, and that `cdf` agrees.
    fn assert_quantile_matches(delay: &Delay, sorted_draws: &[f64], p: f64) {
        let quantile = delay.quantile(p);
        let context = format!("{delay:?}: {p} at {quantile}");

        // Many draws may equal the quantile, so they are counted with and without those.
        let count = sorted_draws.len() as f64;
        let at_most = sorted_draws.partition_point(|draw| *draw <= quantile * 1.000_001);
        let below = sorted_draws.partition_point(|draw| *draw < quantile * 0.999_999);
        let standard_error = f64::sqrt(p * (1.0 - p) / count);
        let tolerance = 4.5 * standard_error;
        assert!(at_most as f64 / count > p - tolerance, "{context}");
        assert!((below as f64) < (p + tolerance) * count, "{context}");

        assert!(delay.cdf(quantile) >= p - 1e-9, "{context}");
        assert!(delay.cdf(quantile * (1.0 - 1e-9)) <= p + 1e-6, "{context}");
    }

    #[test]
    fn draws_have_the_quantiles_and_the_mean_of_their_distribution() {
        const DRAWS: u32 = 200_000;
        for delay in delays_of_every_kind() {
            let mut stream = random::stream(3, "draws");
            let mut draws: Vec<f64> = (0..DRAWS).map(|_| delay.sample_ms(&mut stream)).collect();
            draws.sort_by(f64::total_cmp);

            for p in [0.01, 0.1, 0.3, 0.5, 0.7, 0.9, 0.99, 0.999] {
                assert_quantile_matches(&delay, &draws, p);
            }

            // The mixtures have a heavy tail, so their mean converges slowly.
            let tolerance = if matches!(delay, Delay::Mixture(_)) { 0.08 } else { 0.02 };
            let mean = draws.iter().sum::<f64>() / f64::from(DRAWS);
            let expected = delay.mean();
            assert!((mean / expected - 1.0).abs() < tolerance, "{delay:?}: {mean} vs {expected}");
        }
    }

    #[test]
    fn quantiles_and_means_match_their_formulas() {
        /// The 0.975 quantile of the standard normal distribution.
        const NORMAL_975: f64 = 1.959_963_984_540_054;
        let assert_close = |a: f64, b: f64| assert!((a / b - 1.0).abs() < 1e-9, "{a} {b}");

        assert_close(Delay::Exponential { mean: 2.0 }.quantile(0.5), 2.0 * std::f64::consts::LN_2);

        assert_close(Delay::Pareto { xm: 3.0, alpha: 2.0 }.quantile(0.75), 6.0);
        assert_close(Delay::Pareto { xm: 3.0, alpha: 2.0 }.mean(), 6.0);
        assert_eq!(Delay::Pareto { xm: 1.0, alpha: 1.0 }.mean(), f64::INFINITY);

        let log_normal = |median| Delay::LogNormal { median, sigma: 1.0 };
        assert_close(log_normal(3.0).quantile(0.5), 3.0);
        assert_close(log_normal(1.0).quantile(0.975), libm::exp(NORMAL_975));

        assert_eq!(Delay::samples(&[30, 10, 20]).quantile(0.5), 0.02);
    }

    #[test]
    fn draws_are_exact_microseconds_and_invalid_parameters_cause_no_panic() {
        let mut stream = random::stream(1, "whole");
        assert_eq!(Delay::Fixed(42).sample(&mut stream), 42);

        for delay in [
            Delay::samples(&[]),
            Delay::Mixture(Rc::new([])),
            Delay::Mixture(Rc::new([(0.0, Delay::Fixed(1))])),
            Delay::Mixture(Rc::new([(f64::NAN, Delay::Exponential { mean: f64::NAN })])),
            Delay::Exponential { mean: -1.0 },
            Delay::Pareto { xm: f64::INFINITY, alpha: 0.0 },
            Delay::Fixed(Micros::MAX),
            Delay::samples(&[Micros::MAX]),
        ] {
            for _ in 0..100 {
                assert!(delay.sample(&mut stream) <= MAX, "{delay:?}");
            }
            assert!(delay.quantile(0.5) >= 0.0, "{delay:?}");
            delay.mean();
        }

        // Every draw is one of the measured delays, and about a third of them are 9.
        let measured = Delay::samples(&[9, 4, 4]);
        let draws: Vec<Micros> = (0..400).map(|_| measured.sample(&mut stream)).collect();
        assert!(draws.iter().all(|draw| [4, 9].contains(draw)));
        let nines = draws.iter().filter(|draw| **draw == 9).count();
        assert!((100..170).contains(&nines));
    }

    #[test]
    fn the_same_stream_gives_the_same_delays() {
        let draw = |delay: &Delay| -> Vec<Micros> {
            let mut stream = random::stream(9, "same");
            (0..50).map(|_| delay.sample(&mut stream)).collect()
        };
        for delay in delays_of_every_kind() {
            assert_eq!(draw(&delay), draw(&delay.clone()));
        }
    }
}
