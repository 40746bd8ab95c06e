//! Draws millions of delays from the distributions of [`Delay`]. With tables, this is about three
//! times as fast as with `libm` alone.

use std::rc::Rc;

use super::{Delay, MAX, ms, total};
use crate::Micros;
use crate::random::Stream;

const SIZE: usize = 256;
const LN_2: f64 = std::f64::consts::LN_2;

/// Computes logarithms and powers of e with a table of 256 steps and a short polynomial. It uses
/// only sums and products, so the results are the same on every machine. `libm` fills the tables at
/// run time, which keeps the download small.
#[derive(Clone, Debug)]
pub struct Tables {
    /// The table for logarithms. The range from 1 to 2 is cut into 256 steps, and the table has 1 /
    /// m and ln m for the middle m of each step.
    ln: [(f64, f64); SIZE],
    /// The table for powers of e. It has 2^(i / 256) at the index i.
    exp: [f64; SIZE],
}

impl Tables {
    pub fn new() -> Rc<Tables> {
        let mut tables = Tables { ln: [(0.0, 0.0); SIZE], exp: [0.0; SIZE] };
        for (i, (ln, exp)) in tables.ln.iter_mut().zip(&mut tables.exp).enumerate() {
            let middle = 1.0 + (i as f64 + 0.5) / SIZE as f64;
            *ln = (1.0 / middle, libm::log(middle));
            *exp = libm::exp2(i as f64 / SIZE as f64);
        }
        Rc::new(tables)
    }

    /// The natural logarithm of a normal positive number, with an error below 10⁻¹¹.
    #[inline]
    pub fn ln(&self, v: f64) -> f64 {
        let bits = v.to_bits();
        let exponent = (bits >> 52) as i32 - 1023;
        let (inverse, ln) = self.ln[(bits >> 44) as usize % SIZE];
        let m = f64::from_bits(bits & ((1 << 52) - 1) | 1023 << 52);
        // The polynomial's argument is at most 1/512, so the first term that is left out is below 4
        // · 10⁻¹².
        let z = m * inverse - 1.0;
        f64::from(exponent) * LN_2 + (ln + z * (1.0 - z * (0.5 - z * (1.0 / 3.0))))
    }

    /// e^v for v from −700 to 700, with a relative error below 10⁻¹¹.
    #[inline]
    pub fn exp(&self, v: f64) -> f64 {
        // Adding this constant rounds to a whole number, which ends up in the low bits of the sum.
        const WHOLE: f64 = 1.5 * (1u64 << 52) as f64;
        let steps = v * (SIZE as f64 / LN_2) + WHOLE;
        let whole = steps.to_bits() as i32;
        let r = v - (steps - WHOLE) * (LN_2 / SIZE as f64);
        let power = f64::from_bits((((whole >> 8) + 1023) as u64) << 52);
        power * self.exp[whole as usize % SIZE] * (1.0 + r * (1.0 + r * (0.5 + r * (1.0 / 6.0))))
    }
}

/// A [`Delay`] prepared for fast sampling, with nested mixtures flattened into one list of
/// components.
#[derive(Clone, Debug)]
pub struct Sampler {
    tables: Rc<Tables>,
    parts: Vec<Part>,
}

#[derive(Clone, Debug)]
struct Part {
    /// The cumulative weight of the preceding mixture components. This component is chosen if a
    /// uniform random number lies between its `from` and the next component's.
    from: f64,
    shape: Shape,
}

/// The formula for a delay in ms, where `x` is the random number minus the `from` of the chosen
/// part.
#[derive(Clone, Debug)]
enum Shape {
    /// The formula a + b x, for fixed and uniform delays.
    Line(f64, f64),
    /// The formula a + b ln x, for exponential delays.
    Log(f64, f64),
    /// The formula e^(a + b ln x), for Pareto delays.
    Power(f64, f64),
    /// Measured delays and a scale factor, which turns the random number into an index into the
    /// delays.
    Sample(Rc<[u32]>, f64),
    /// A distribution that draws its own random numbers.
    Other(Delay),
}

impl Sampler {
    pub fn new(delay: &Delay, tables: &Rc<Tables>) -> Sampler {
        let mut parts = Vec::new();
        flatten(delay, 0.0, 1.0, &mut parts);
        Sampler { tables: tables.clone(), parts }
    }

    /// Draws one delay in ms, from 0 to [`MAX`]. Except for log-normal parts, it equals
    /// [`Delay::sample_ms`] for the same stream, apart from rounding. It always draws a random
    /// number, also for fixed delays.
    #[inline]
    pub fn sample_ms(&self, chance: &mut Stream) -> f64 {
        let u = chance.unit();
        let Some(mut part) = self.parts.first() else { return 0.0 };
        for other in self.parts.iter().skip(1) {
            if u >= other.from {
                part = other;
            }
        }
        let x = (u - part.from).max(f64::EPSILON / 8.0);
        let drawn = match &part.shape {
            Shape::Line(a, b) => a + b * x,
            Shape::Log(a, b) => a + b * self.tables.ln(x),
            // The exponent can be cut at 17, because e^17 ms is more than the longest delay.
            Shape::Power(a, b) => self.tables.exp((a + b * self.tables.ln(x)).clamp(-100.0, 17.0)),
            Shape::Sample(sorted, b) => {
                let place = ((b * x) as usize).min(sorted.len().saturating_sub(1));
                sorted.get(place).map_or(0.0, |delay| ms(Micros::from(*delay)))
            }
            Shape::Other(delay) => delay.sample_ms(chance),
        };
        drawn.clamp(0.0, ms(MAX))
    }
}

/// Appends the mixture components of `delay` to `parts`. Together they cover the random numbers
/// from `from` to `from + weight`.
fn flatten(delay: &Delay, from: f64, weight: f64, parts: &mut Vec<Part>) {
    let ln_weight = libm::log(weight);
    let shape = match delay {
        Delay::Fixed(delay) => Shape::Line(ms(*delay), 0.0),
        Delay::Uniform { from, to } => Shape::Line(ms(*from), (ms(*to) - ms(*from)) / weight),
        Delay::Exponential { mean } => Shape::Log(mean * ln_weight, -mean),
        Delay::Pareto { xm, alpha } => {
            Shape::Power(libm::log(*xm) + ln_weight / alpha, -1.0 / alpha)
        }
        Delay::LogNormal { .. } => Shape::Other(delay.clone()),
        Delay::Samples(sorted) => Shape::Sample(sorted.clone(), sorted.len() as f64 / weight),
        Delay::Mixture(of) => {
            let all = total(of);
            let mut from = from;
            for (share, part) in of.iter().filter(|part| part.0 > 0.0) {
                let width = weight * share / all;
                flatten(part, from, width, parts);
                from += width;
            }
            return;
        }
    };
    parts.push(Part { from, shape });
}

#[cfg(test)]
mod tests {
    use super::super::tests::all;
    use super::*;
    use crate::random::stream;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn as_exact_as_said(v in 1e-300..1e300f64, near in 0.0..3.0f64, e in -700.0..700.0f64) {
            let tables = Tables::new();
            for v in [v, near.max(1e-18), 1.0 - near * 1e-6] {
                prop_assert!((tables.ln(v) - libm::log(v)).abs() < 1e-11 + libm::log(v).abs() * 1e-15, "{}", v);
            }
            for e in [e, near, -near * 1e-9] {
                prop_assert!((tables.exp(e) / libm::exp(e) - 1.0).abs() < 1e-11, "{}", e);
            }
        }
    }

    #[test]
    fn every_step_of_the_tables() {
        let tables = Tables::new();
        for i in 0..100_000 {
            let v = 0.5 + f64::from(i) / 50_000.0;
            assert!((tables.ln(v) - libm::log(v)).abs() < 1e-11, "{v}");
            assert!((tables.exp(v) / libm::exp(v) - 1.0).abs() < 1e-11, "{v}");
        }
    }

    /// `Sampler` draws the same delays as `Delay::sample_ms`.
    #[test]
    fn draws_as_the_plain_way_does() {
        let tables = Tables::new();
        // Log-normal and fixed delays are left out, because `Sampler` and `Delay::sample_ms` need
        // different amounts of random numbers for them.
        let same = |delay: &Delay| {
            !matches!(delay, Delay::Fixed(_)) && !format!("{delay:?}").contains("LogNormal")
        };
        for delay in all().into_iter().filter(same) {
            let sampler = Sampler::new(&delay, &tables);
            let mut one = stream(4, "draws");
            let mut other = stream(4, "draws");
            for _ in 0..20_000 {
                let a = delay.sample_ms(&mut one);
                let b = sampler.sample_ms(&mut other);
                assert!((a - b).abs() <= 1e-9 * (1.0 + a), "{delay:?}: {a} {b}");
            }
        }
        for delay in all() {
            let sampler = Sampler::new(&delay, &tables);
            let mut chance = stream(4, "draws");
            let n = 100_000;
            let below = (0..n)
                .filter(|_| sampler.sample_ms(&mut chance) < delay.quantile(0.5) * 0.999_999)
                .count();
            assert!(below as f64 <= 0.51 * f64::from(n), "{delay:?}: {below}");
        }
    }

    #[test]
    fn nonsense_is_drawn_without_panic() {
        let tables = Tables::new();
        let mut chance = stream(1, "whole");
        for delay in [
            Delay::samples(&[]),
            Delay::Mixture(Rc::new([])),
            Delay::Mixture(Rc::new([(0.0, Delay::Fixed(1))])),
            Delay::Mixture(Rc::new([(f64::NAN, Delay::Exponential { mean: f64::NAN })])),
            Delay::Exponential { mean: -1.0 },
            Delay::Pareto { xm: f64::INFINITY, alpha: 0.0 },
            Delay::Pareto { xm: -1.0, alpha: -1.0 },
        ] {
            let sampler = Sampler::new(&delay, &tables);
            for _ in 0..100 {
                let drawn = sampler.sample_ms(&mut chance);
                assert!(drawn.is_nan() || (0.0..=ms(MAX)).contains(&drawn), "{delay:?}: {drawn}");
            }
        }
    }
}
