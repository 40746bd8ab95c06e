//! Draws millions of delays from the distributions of [`Delay`], about three times as fast as
//! [`Delay::sample_ms`] does.
//!
//! [`Tables`] replaces the logarithm and the exponential function of `libm`, and [`Sampler`]
//! computes in advance whatever does not depend on the random number.

use std::f64::consts::LN_2;
use std::rc::Rc;

use super::{Delay, MAX, sample_in_ms, to_ms, total_weight};
use crate::random::Stream;

/// A table is indexed by this many bits.
const TABLE_BITS: u32 = 8;
const TABLE_SIZE: usize = 1 << TABLE_BITS;

// An `f64` is (1 + fraction) × 2^exponent. It stores the fraction in its low bits, and above them
// the exponent plus a bias.
const FRACTION_BITS: u32 = 52;
const FRACTION_MASK: u64 = (1 << FRACTION_BITS) - 1;
const EXPONENT_BIAS: i32 = 1023;

/// Computes logarithms and powers of e with a table of 256 steps and a short polynomial. It uses
/// only sums and products, so the results are the same on every machine. `libm` fills the tables at
/// run time, which keeps the download small.
#[derive(Clone, Debug)]
pub struct Tables {
    /// The table for logarithms. The range from 1 to 2 is cut into 256 steps, and the table has the
    /// pair (1/m, ln m) for the middle m of each step.
    ln: [(f64, f64); TABLE_SIZE],
    /// The table for powers of e. It has 2^(i / 256) at the index i.
    exp: [f64; TABLE_SIZE],
}

impl Tables {
    pub fn new() -> Rc<Tables> {
        let mut tables = Tables { ln: [(0.0, 0.0); TABLE_SIZE], exp: [0.0; TABLE_SIZE] };
        for (step, (ln, exp)) in tables.ln.iter_mut().zip(&mut tables.exp).enumerate() {
            let middle = 1.0 + (step as f64 + 0.5) / TABLE_SIZE as f64;
            *ln = (1.0 / middle, libm::log(middle));
            *exp = libm::exp2(step as f64 / TABLE_SIZE as f64);
        }
        Rc::new(tables)
    }

    /// The natural logarithm of a normal positive number, with an error below 10⁻¹¹.
    #[inline]
    pub fn ln(&self, value: f64) -> f64 {
        // Split the value into mantissa × 2^exponent, with a mantissa from 1 to 2.
        let bits = value.to_bits();
        let exponent = (bits >> FRACTION_BITS) as i32 - EXPONENT_BIAS;
        let mantissa = f64::from_bits((bits & FRACTION_MASK) | 1f64.to_bits());

        // The top bits of the fraction select the step that the mantissa lies in.
        let step = (bits >> (FRACTION_BITS - TABLE_BITS)) as usize % TABLE_SIZE;
        let (inverse_of_middle, ln_of_middle) = self.ln[step];

        // The mantissa is middle × (1 + z), and ln(1 + z) comes from its Taylor series. Since z is
        // at most 1/512, the first term that is left out is below 4·10⁻¹².
        let z = mantissa * inverse_of_middle - 1.0;
        let series = z * (1.0 - z * (0.5 - z * (1.0 / 3.0)));
        f64::from(exponent) * LN_2 + (ln_of_middle + series)
    }

    /// e^`value`, for values from −700 to 700, with a relative error below 10⁻¹¹.
    #[inline]
    pub fn exp(&self, value: f64) -> f64 {
        // A float of this size has no bits for a fraction. Adding it rounds to a whole number,
        // which ends up in the low bits of the sum. That is faster than a call of `round`.
        const ROUNDER: f64 = 1.5 * (1u64 << FRACTION_BITS) as f64;

        // Split the value into whole steps of ln(2) / 256 and a small remainder r, so that the
        // result is 2^(steps / 256) × e^r.
        let sum = value * (TABLE_SIZE as f64 / LN_2) + ROUNDER;
        let steps = sum.to_bits() as i32;
        let r = value - (sum - ROUNDER) * (LN_2 / TABLE_SIZE as f64);

        // Whole doublings become the exponent of a float, the remaining steps are in the table, and
        // e^r comes from its Taylor series.
        let doublings = steps >> TABLE_BITS;
        let power_of_two = f64::from_bits(((doublings + EXPONENT_BIAS) as u64) << FRACTION_BITS);
        let series = 1.0 + r * (1.0 + r * (0.5 + r * (1.0 / 6.0)));
        power_of_two * self.exp[steps as usize % TABLE_SIZE] * series
    }
}

/// A [`Delay`] prepared for fast sampling, with nested mixtures flattened into one list of
/// components.
#[derive(Clone, Debug)]
pub struct Sampler {
    tables: Rc<Tables>,
    components: Vec<Component>,
}

#[derive(Clone, Debug)]
struct Component {
    /// The sum of the weights of the preceding components. This component is chosen if a uniform
    /// random number lies between its `start` and the next component's.
    start: f64,
    formula: Formula,
}

/// How a component turns `x` into a delay in ms. `x` is the random number minus the component's
/// `start`, so it is uniform between 0 and the component's weight.
#[derive(Clone, Debug)]
enum Formula {
    /// offset + slope · x, for fixed and uniform delays.
    Linear { offset: f64, slope: f64 },
    /// offset + slope · ln x, for exponential delays.
    Logarithmic { offset: f64, slope: f64 },
    /// e^(offset + slope · ln x), for Pareto delays.
    Power { offset: f64, slope: f64 },
    /// The measured delay at the index scale · x.
    Lookup { sorted: Rc<[u32]>, scale: f64 },
    /// A distribution that ignores `x` and draws its own random numbers.
    Other(Delay),
}

impl Sampler {
    pub fn new(delay: &Delay, tables: &Rc<Tables>) -> Sampler {
        let mut components = Vec::new();
        flatten(delay, 0.0, 1.0, &mut components);
        Sampler { tables: tables.clone(), components }
    }

    /// Draws one delay in ms, from 0 to [`MAX`]. Except for log-normal components, it equals
    /// [`Delay::sample_ms`] for the same stream, apart from rounding. It always draws a random
    /// number, also for fixed delays.
    #[inline]
    pub fn sample_ms(&self, stream: &mut Stream) -> f64 {
        let uniform = stream.unit();
        let Some(mut chosen) = self.components.first() else { return 0.0 };
        for component in self.components.iter().skip(1) {
            if uniform >= component.start {
                chosen = component;
            }
        }

        // `x` must be above 0, so that its logarithm is finite.
        let x = (uniform - chosen.start).max(f64::EPSILON / 8.0);
        let delay = match &chosen.formula {
            Formula::Linear { offset, slope } => offset + slope * x,
            Formula::Logarithmic { offset, slope } => offset + slope * self.tables.ln(x),
            Formula::Power { offset, slope } => {
                let exponent = offset + slope * self.tables.ln(x);
                // The exponent can be cut at 17, because e^17 ms is more than the longest delay.
                self.tables.exp(exponent.clamp(-100.0, 17.0))
            }
            Formula::Lookup { sorted, scale } => {
                let index = ((scale * x) as usize).min(sorted.len().saturating_sub(1));
                sorted.get(index).copied().map_or(0.0, sample_in_ms)
            }
            Formula::Other(delay) => delay.sample_ms(stream),
        };
        delay.clamp(0.0, to_ms(MAX))
    }
}

/// Appends the components of `delay` to `components`. Together they cover the random numbers from
/// `start` to `start + weight`.
fn flatten(delay: &Delay, start: f64, weight: f64, components: &mut Vec<Component>) {
    // Each formula is the same as in `Delay::delay_for`, with x / weight as its uniform random
    // number.
    let ln_weight = libm::log(weight);
    let formula = match delay {
        Delay::Fixed(delay) => Formula::Linear { offset: to_ms(*delay), slope: 0.0 },
        Delay::Uniform { from, to } => {
            let range = to_ms(*to) - to_ms(*from);
            Formula::Linear { offset: to_ms(*from), slope: range / weight }
        }
        Delay::Exponential { mean } => {
            Formula::Logarithmic { offset: mean * ln_weight, slope: -mean }
        }
        Delay::Pareto { xm, alpha } => {
            Formula::Power { offset: libm::log(*xm) + ln_weight / alpha, slope: -1.0 / alpha }
        }
        Delay::LogNormal { .. } => Formula::Other(delay.clone()),
        Delay::Samples(sorted) => {
            Formula::Lookup { sorted: sorted.clone(), scale: sorted.len() as f64 / weight }
        }
        Delay::Mixture(parts) => {
            let total = total_weight(parts);
            let mut part_start = start;
            for (share, part) in parts.iter().filter(|(share, _)| *share > 0.0) {
                let part_weight = weight * share / total;
                flatten(part, part_start, part_weight, components);
                part_start += part_weight;
            }
            return;
        }
    };
    components.push(Component { start, formula });
}

#[cfg(test)]
mod tests {
    use super::super::tests::delays_of_every_kind;
    use super::*;
    use crate::random;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn ln_and_exp_have_the_documented_precision(
            any_value in 1e-300..1e300f64,
            small in 0.0..3.0f64,
            any_exponent in -700.0..700.0f64,
        ) {
            let tables = Tables::new();
            for value in [any_value, small.max(1e-18), 1.0 - small * 1e-6] {
                let exact = libm::log(value);
                let error = (tables.ln(value) - exact).abs();
                prop_assert!(error < 1e-11 + exact.abs() * 1e-15, "{}", value);
            }
            for exponent in [any_exponent, small, -small * 1e-9] {
                let relative_error = (tables.exp(exponent) / libm::exp(exponent) - 1.0).abs();
                prop_assert!(relative_error < 1e-11, "{}", exponent);
            }
        }
    }

    #[test]
    fn every_step_of_the_tables_is_precise() {
        let tables = Tables::new();
        for step in 0..100_000 {
            let value = 0.5 + f64::from(step) / 50_000.0;
            assert!((tables.ln(value) - libm::log(value)).abs() < 1e-11, "{value}");
            assert!((tables.exp(value) / libm::exp(value) - 1.0).abs() < 1e-11, "{value}");
        }
    }

    #[test]
    fn a_sampler_draws_the_same_delays_as_its_distribution() {
        let tables = Tables::new();
        for delay in delays_of_every_kind() {
            // For these, the two methods consume different amounts of random numbers.
            if matches!(delay, Delay::Fixed(_)) || format!("{delay:?}").contains("LogNormal") {
                continue;
            }
            let sampler = Sampler::new(&delay, &tables);
            let mut plain_stream = random::stream(4, "draws");
            let mut fast_stream = random::stream(4, "draws");
            for _ in 0..20_000 {
                let plain = delay.sample_ms(&mut plain_stream);
                let fast = sampler.sample_ms(&mut fast_stream);
                assert!((plain - fast).abs() <= 1e-9 * (1.0 + plain), "{delay:?}: {plain} {fast}");
            }
        }
    }

    #[test]
    fn at_most_half_of_the_draws_are_below_the_median() {
        const DRAWS: u32 = 100_000;
        let tables = Tables::new();
        for delay in delays_of_every_kind() {
            let sampler = Sampler::new(&delay, &tables);
            let mut stream = random::stream(4, "draws");
            let just_below_median = delay.quantile(0.5) * 0.999_999;

            let draws = (0..DRAWS).map(|_| sampler.sample_ms(&mut stream));
            let below = draws.filter(|draw| *draw < just_below_median).count();

            assert!(below as f64 <= 0.51 * f64::from(DRAWS), "{delay:?}: {below}");
        }
    }

    #[test]
    fn invalid_parameters_cause_no_panic() {
        let tables = Tables::new();
        let mut stream = random::stream(1, "whole");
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
                let draw = sampler.sample_ms(&mut stream);
                assert!(draw.is_nan() || (0.0..=to_ms(MAX)).contains(&draw), "{delay:?}: {draw}");
            }
        }
    }
}
