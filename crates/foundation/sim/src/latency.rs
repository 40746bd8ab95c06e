//! Distributions of message delays.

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
        Delay::Samples(
            quantile::sorted(measured).into_iter().map(|delay| delay.min(MAX) as u32).collect(),
        )
    }

    /// Draws one delay, rounded to the nearest µs, from 0 to [`MAX`].
    pub fn sample(&self, chance: &mut Stream) -> Micros {
        // The conversion to an integer turns NaN into 0.
        libm::round(self.sample_ms(chance) * MS as f64) as Micros
    }

    /// Draws one delay in ms, not rounded, from 0 to [`MAX`].
    pub fn sample_ms(&self, chance: &mut Stream) -> f64 {
        let drawn = match self {
            // A fixed delay draws no random number.
            Delay::Fixed(delay) => ms(*delay),
            Delay::LogNormal { median, sigma } => {
                median * libm::exp(sigma * chance.normal_pair(libm::log).0)
            }
            _ => self.at(chance.unit(), chance),
        };
        drawn.clamp(0.0, ms(MAX))
    }

    /// Maps a uniform random number `u` (0 to 1) to a delay. A mixture uses `u` to pick a
    /// component, then rescales `u` to sample that component. Only log-normal components draw more
    /// random numbers.
    fn at(&self, u: f64, chance: &mut Stream) -> f64 {
        match self {
            Delay::Fixed(delay) => ms(*delay),
            Delay::Uniform { from, to } => ms(*from) + u * (ms(*to) - ms(*from)),
            Delay::Exponential { mean } => -libm::log(u) * mean,
            Delay::Pareto { xm, alpha } => xm * libm::exp(-libm::log(u) / alpha),
            Delay::LogNormal { .. } => self.sample_ms(chance),
            Delay::Mixture(parts) => {
                let mut rest = u * total(parts);
                for (i, (weight, part)) in parts.iter().enumerate() {
                    if rest < *weight || i + 1 == parts.len() {
                        return part.at((rest / weight).clamp(f64::EPSILON / 4.0, 1.0), chance);
                    }
                    rest -= weight.max(0.0);
                }
                0.0
            }
            Delay::Samples(sorted) => {
                let place = (u * sorted.len() as f64) as usize;
                sorted
                    .get(place.min(sorted.len().saturating_sub(1)))
                    .map_or(0.0, |delay| ms(Micros::from(*delay)))
            }
        }
    }

    /// The share of delays that are at most `t` ms: 0 to 1.
    pub fn cdf(&self, t: f64) -> f64 {
        match self {
            Delay::Fixed(delay) => f64::from(u8::from(t >= ms(*delay))),
            Delay::Uniform { from, to } if from == to => f64::from(u8::from(t >= ms(*from))),
            Delay::Uniform { from, to } => {
                let (from, to) = (ms(*from.min(to)), ms(*from.max(to)));
                ((t - from) / (to - from)).clamp(0.0, 1.0)
            }
            Delay::Exponential { mean } => -libm::expm1(-t.max(0.0) / mean),
            Delay::Pareto { xm, .. } if t <= *xm => 0.0,
            Delay::Pareto { xm, alpha } => -libm::expm1(alpha * libm::log(xm / t)),
            Delay::LogNormal { .. } if t <= 0.0 => 0.0,
            Delay::LogNormal { median, sigma } => {
                0.5 * libm::erfc(libm::log(median / t) / (sigma * std::f64::consts::SQRT_2))
            }
            Delay::Mixture(parts) => {
                parts.iter().map(|(weight, part)| weight * part.cdf(t)).sum::<f64>() / total(parts)
            }
            Delay::Samples(sorted) => {
                let up_to = sorted.partition_point(|delay| ms(Micros::from(*delay)) <= t);
                up_to as f64 / sorted.len().max(1) as f64
            }
        }
    }

    /// The `p` quantile (0 to 1) of the delay in ms, with a relative error of up to 10⁻¹², capped
    /// at [`MAX`].
    pub fn quantile(&self, p: f64) -> f64 {
        if let Delay::Samples(sorted) = self {
            let place = quantile::rank(sorted.len(), p).unwrap_or(0);
            return sorted.get(place).map_or(0.0, |delay| ms(Micros::from(*delay)));
        }
        let mut low = 0.0;
        let mut high = ms(MAX);
        // Bisection until the interval cannot be halved any more, which takes about sixty steps.
        while high - low > high * 1e-13 && high > 1e-12 {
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
            Delay::Fixed(delay) => ms(*delay),
            Delay::Uniform { from, to } => (ms(*from) + ms(*to)) / 2.0,
            Delay::Exponential { mean } => *mean,
            Delay::Pareto { alpha, .. } if *alpha <= 1.0 => f64::INFINITY,
            Delay::Pareto { xm, alpha } => xm * alpha / (alpha - 1.0),
            Delay::LogNormal { median, sigma } => median * libm::exp(sigma * sigma / 2.0),
            Delay::Mixture(parts) => {
                parts.iter().map(|(weight, part)| weight * part.mean()).sum::<f64>() / total(parts)
            }
            Delay::Samples(sorted) => {
                sorted.iter().map(|delay| ms(Micros::from(*delay))).sum::<f64>()
                    / sorted.len().max(1) as f64
            }
        }
    }
}

fn ms(delay: Micros) -> f64 {
    delay as f64 / MS as f64
}

fn total(parts: &[(f64, Delay)]) -> f64 {
    parts.iter().map(|part| part.0).sum()
}

/// Rust cannot hash floats, so their bits are hashed.
impl Hash for Delay {
    fn hash<H: Hasher>(&self, state: &mut H) {
        std::mem::discriminant(self).hash(state);
        match self {
            Delay::Fixed(delay) => delay.hash(state),
            Delay::Uniform { from, to } => (from, to).hash(state),
            Delay::Exponential { mean } => mean.to_bits().hash(state),
            Delay::Pareto { xm: a, alpha: b } | Delay::LogNormal { median: a, sigma: b } => {
                (a.to_bits(), b.to_bits()).hash(state);
            }
            Delay::Mixture(parts) => {
                parts.iter().for_each(|(weight, part)| (weight.to_bits(), part).hash(state))
            }
            Delay::Samples(sorted) => sorted.hash(state),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::random::stream;

    pub(super) fn all() -> Vec<Delay> {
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

    /// The quantiles of many draws match those of the distribution.
    #[test]
    fn draws_follow_the_distribution() {
        for (i, delay) in all().iter().enumerate() {
            let mut chance = stream(3, "draws");
            let n = 200_000;
            let mut draws: Vec<f64> = (0..n).map(|_| delay.sample_ms(&mut chance)).collect();
            draws.sort_by(f64::total_cmp);
            for p in [0.01, 0.1, 0.3, 0.5, 0.7, 0.9, 0.99, 0.999] {
                let at = delay.quantile(p);
                let up_to = draws.partition_point(|d| *d <= at * 1.000_001);
                let below = draws.partition_point(|d| *d < at * 0.999_999);
                let slack = 4.5 * f64::sqrt(p * (1.0 - p) / f64::from(n));
                assert!(up_to as f64 / f64::from(n) > p - slack, "{i}: {p} at {at}");
                assert!((below as f64) < (p + slack) * f64::from(n), "{i}: {p} at {at}");
                assert!(
                    delay.cdf(at) >= p - 1e-9 && delay.cdf(at * (1.0 - 1e-9)) <= p + 1e-6,
                    "{i}: {p} at {at}"
                );
            }
            let mean = draws.iter().sum::<f64>() / f64::from(n);
            let tolerance = if (6..8).contains(&i) { 0.08 } else { 0.02 };
            assert!(
                (mean / delay.mean() - 1.0).abs() < tolerance,
                "{i}: {mean} vs {}",
                delay.mean()
            );
        }
    }

    #[test]
    fn known_values() {
        let close = |a: f64, b: f64| assert!((a / b - 1.0).abs() < 1e-9, "{a} {b}");
        close(Delay::Exponential { mean: 2.0 }.quantile(0.5), 2.0 * std::f64::consts::LN_2);
        close(Delay::Pareto { xm: 3.0, alpha: 2.0 }.quantile(0.75), 6.0);
        close(Delay::Pareto { xm: 3.0, alpha: 2.0 }.mean(), 6.0);
        close(Delay::LogNormal { median: 3.0, sigma: 1.0 }.quantile(0.5), 3.0);
        close(
            Delay::LogNormal { median: 1.0, sigma: 1.0 }.quantile(0.975),
            libm::exp(1.959_963_984_540_054),
        );
        assert_eq!(Delay::Pareto { xm: 1.0, alpha: 1.0 }.mean(), f64::INFINITY);
        assert_eq!(Delay::samples(&[30, 10, 20]).quantile(0.5), 0.02);
    }

    #[test]
    fn whole_microseconds_and_no_panic() {
        let mut chance = stream(1, "whole");
        assert_eq!(Delay::Fixed(42).sample(&mut chance), 42);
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
                assert!(delay.sample(&mut chance) <= MAX, "{delay:?}");
            }
            assert!(delay.quantile(0.5) >= 0.0, "{delay:?}");
            delay.mean();
        }
        let seen: Vec<Micros> =
            (0..400).map(|_| Delay::samples(&[9, 4, 4]).sample(&mut chance)).collect();
        assert!(seen.iter().all(|d| [4, 9].contains(d)));
        assert!((100..170).contains(&seen.iter().filter(|d| **d == 9).count()));
    }

    #[test]
    fn the_same_stream_gives_the_same_delays() {
        let draw = |delay: &Delay| {
            let mut chance = stream(9, "same");
            (0..50).map(|_| delay.sample(&mut chance)).collect::<Vec<_>>()
        };
        for delay in all() {
            assert_eq!(draw(&delay), draw(&delay.clone()));
        }
    }
}
