//! Fits a mixture of a Pareto and an exponential distribution to measured delays. Bailis et al.
//! (PVLDB 5(8), 2012) publish production latencies in this form.
//!
//! Expectation maximisation (EM, Dempster et al. 1977) finds the weight, `alpha` and the
//! exponential mean, but not `xm`, the delay at which the Pareto component begins. So [`fit`]
//! searches for `xm` among the quantiles of the measured delays, and runs EM for each candidate.

use std::rc::Rc;

use super::fast::Tables;
use super::{Delay, MAX, sample_in_ms, to_ms};
use crate::quantile::rank;

/// The fitted mixture and its error.
#[derive(Clone, Debug, PartialEq)]
pub struct Fit {
    /// The weight of the Pareto component, 0 to 1. The exponential component has the weight
    /// `1 - weight`.
    pub weight: f64,
    /// The smallest delay of the Pareto component, in ms.
    pub xm: f64,
    /// The shape of the Pareto component. The smaller it is, the heavier is the tail.
    pub alpha: f64,
    /// The mean of the exponential component, 1/λ, in ms.
    pub mean: f64,
    /// The normalised root mean square error (N-RMSE) over the percentiles 1 to 99 and 99.9, as a
    /// fraction of their measured range. Bailis et al. use only published percentiles for their
    /// N-RMSE.
    pub n_rmse: f64,
}

impl Fit {
    pub fn delay(&self) -> Delay {
        Delay::pareto_and_exponential(self.weight, self.xm, self.alpha, 1.0 / self.mean)
    }
}

const MIN_MEASUREMENTS: usize = 10;

/// EM works on this many evenly spaced quantiles, so that its time does not depend on the number of
/// measurements.
const POINTS: usize = 400;
const EM_ROUNDS: u32 = 40;

/// A delay of 0 has no logarithm. Half a microsecond replaces it, because delays are measured in
/// whole microseconds.
const MIN_DELAY_MS: f64 = 5e-4;

/// Initial values for one run of EM.
struct Start {
    pareto_weight: f64,
    /// The quantile of the measured delays that becomes the exponential component's mean.
    mean_quantile: f64,
}

/// EM finds only a local optimum, so it starts with the exponential component in the far tail, in
/// the near tail, and in the body of the distribution.
const STARTS: [Start; 3] = [
    Start { pareto_weight: 0.9, mean_quantile: 0.99 },
    Start { pareto_weight: 0.5, mean_quantile: 0.9 },
    Start { pareto_weight: 0.5, mean_quantile: 0.3 },
];

/// Fits a mixture to delays in µs, given in ascending order. `None` for fewer than ten delays, or
/// if all are the same.
///
/// The result is the mixture whose percentiles have the best ratios to the measured ones. N-RMSE is
/// no good measure for this choice, because it depends on the tail alone. The search takes about a
/// tenth of a second in a browser, for any number of delays.
pub fn fit(sorted: &[u32]) -> Option<Fit> {
    const COARSE_CANDIDATES: u32 = 17;
    const COARSE_STEP: f64 = 0.05;
    const REFINEMENTS: u32 = 5;

    let shortest = quantile_ms(sorted, 0.0)?;
    let longest = quantile_ms(sorted, 1.0)?;
    if sorted.len() < MIN_MEASUREMENTS || longest <= shortest {
        return None;
    }
    let measured = Measured::new(sorted);

    // Try the quantiles 0, 0.05, …, 0.8 as `xm`.
    let mut best = Best { fit: None, xm_quantile: 0.0, ratio_error: f64::INFINITY };
    for candidate in 0..COARSE_CANDIDATES {
        best.try_xm(f64::from(candidate) * COARSE_STEP, &measured)?;
    }

    // Then look on both sides of the best quantile, in ever smaller steps.
    let mut step = COARSE_STEP;
    for _ in 0..REFINEMENTS {
        step /= 2.0;
        let centre = best.xm_quantile;
        for xm_quantile in [centre - step, centre + step] {
            best.try_xm(xm_quantile.max(0.0), &measured)?;
        }
    }
    best.fit
}

/// The `p` quantile (0 to 1) of sorted delays in µs, converted to ms. `None` without delays.
fn quantile_ms(sorted: &[u32], p: f64) -> Option<f64> {
    let index = rank(sorted.len(), p)?;
    sorted.get(index).copied().map(sample_in_ms)
}

/// The measured delays, prepared for the fit.
struct Measured<'a> {
    /// All delays in µs, in ascending order.
    sorted: &'a [u32],
    /// [`POINTS`] quantiles, each as (delay in ms, its logarithm).
    points: Vec<(f64, f64)>,
    /// The percentiles 1 to 99 and 99.9, each as (probability from 0 to 1, delay in ms).
    percentiles: Vec<(f64, f64)>,
    tables: Rc<Tables>,
}

impl Measured<'_> {
    fn new(sorted: &[u32]) -> Measured<'_> {
        let points = (0..POINTS).filter_map(|index| {
            let p = (index as f64 + 0.5) / POINTS as f64;
            let delay = quantile_ms(sorted, p)?.max(MIN_DELAY_MS);
            Some((delay, libm::log(delay)))
        });
        let probabilities = (1..=99).map(|percent| f64::from(percent) / 100.0).chain([0.999]);
        let percentiles = probabilities.filter_map(|p| Some((p, quantile_ms(sorted, p)?)));
        Measured {
            sorted,
            points: points.collect(),
            percentiles: percentiles.collect(),
            tables: Tables::new(),
        }
    }
}

/// The best fit that the search has found so far.
struct Best {
    fit: Option<Fit>,
    /// The quantile of the measured delays that is the fit's `xm`.
    xm_quantile: f64,
    /// See [`Errors::ratio_error`].
    ratio_error: f64,
}

impl Best {
    /// Runs EM from each start, with this quantile as `xm`, and keeps a result that is better.
    /// Returns `None` if there are no measurements.
    fn try_xm(&mut self, xm_quantile: f64, measured: &Measured) -> Option<()> {
        let xm = quantile_ms(measured.sorted, xm_quantile)?.max(MIN_DELAY_MS);
        for start in &STARTS {
            let mean = quantile_ms(measured.sorted, start.mean_quantile)?.max(1e-3);
            let initial = Fit { weight: start.pareto_weight, xm, alpha: 3.0, mean, n_rmse: 0.0 };
            let fit = maximise_likelihood(initial, measured);
            let Errors { n_rmse, ratio_error } = errors(&fit.delay(), &measured.percentiles);

            // If the error is NaN, this comparison is false, so such a fit is never chosen.
            if ratio_error < self.ratio_error {
                *self = Best { fit: Some(Fit { n_rmse, ..fit }), xm_quantile, ratio_error };
            }
        }
        Some(())
    }
}

/// Improves the weight, `alpha` and the mean of `fit` by EM. `xm` stays as it is.
fn maximise_likelihood(mut fit: Fit, measured: &Measured) -> Fit {
    const NEARLY_ZERO: f64 = 1e-9;

    let ln_xm = libm::log(fit.xm);
    let exp = |exponent: f64| measured.tables.exp(exponent.clamp(-700.0, 0.0));
    for _ in 0..EM_ROUNDS {
        // The expectation step divides each point between the two components, in proportion to
        // their weighted densities at that point.
        let mut pareto_points = 0.0;
        let mut pareto_log_sum = 0.0;
        let mut exponential_points = 0.0;
        let mut exponential_delay_sum = 0.0;
        for &(delay, ln_delay) in &measured.points {
            let mut pareto_share = 0.0;
            if delay >= fit.xm {
                let exponential = (1.0 - fit.weight) / fit.mean * exp(-delay / fit.mean);
                let pareto = fit.weight * fit.alpha / delay * exp(fit.alpha * (ln_xm - ln_delay));
                if pareto > 0.0 {
                    pareto_share = pareto / (pareto + exponential);
                }
            }
            pareto_points += pareto_share;
            pareto_log_sum += pareto_share * (ln_delay - ln_xm);
            exponential_points += 1.0 - pareto_share;
            exponential_delay_sum += (1.0 - pareto_share) * delay;
        }

        // The maximisation step estimates each component from its share of the points. To avoid
        // dividing by zero, a component with no weight keeps its parameters, as does a Pareto
        // component whose delays all equal `xm`.
        fit.weight = pareto_points / measured.points.len() as f64;
        if pareto_log_sum > NEARLY_ZERO {
            fit.alpha = (pareto_points / pareto_log_sum).clamp(0.05, 1e4);
        }
        if exponential_points > NEARLY_ZERO {
            fit.mean = (exponential_delay_sum / exponential_points).clamp(1e-4, to_ms(MAX));
        }
    }
    fit
}

/// Two measures of how far the percentiles of a fit are from the measured ones.
struct Errors {
    /// See [`Fit::n_rmse`].
    n_rmse: f64,
    /// The sum of the squared logarithms of (fitted percentile / measured percentile).
    ratio_error: f64,
}

fn errors(delay: &Delay, percentiles: &[(f64, f64)]) -> Errors {
    let mut squared_error = 0.0;
    let mut ratio_error = 0.0;
    for &(p, measured) in percentiles {
        let fitted = delay.quantile(p);
        squared_error += (fitted - measured) * (fitted - measured);

        // p99.9 counts tenfold, because it alone represents the tail above p99.
        let weight = if p > 0.99 { 10.0 } else { 1.0 };
        let log_ratio = libm::log(fitted.max(MIN_DELAY_MS) / measured.max(MIN_DELAY_MS));
        ratio_error += log_ratio * log_ratio * weight;
    }

    let lowest = percentiles.first().map_or(0.0, |(_, delay)| *delay);
    let highest = percentiles.last().map_or(0.0, |(_, delay)| *delay);
    let rmse = libm::sqrt(squared_error / percentiles.len().max(1) as f64);
    Errors { n_rmse: rmse / (highest - lowest), ratio_error }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::random;

    fn sorted_samples(delay: &Delay, count: usize) -> Vec<u32> {
        let mut stream = random::stream(1, "measured");
        let mut samples: Vec<u32> = (0..count).map(|_| delay.sample(&mut stream) as u32).collect();
        samples.sort_unstable();
        samples
    }

    /// Computes the N-RMSE independently of the code under test.
    fn n_rmse_by_definition(fitted: &Delay, measured: &[u32]) -> f64 {
        let measured_ms = |p: f64| f64::from(measured[rank(measured.len(), p).unwrap()]) / 1e3;
        let probabilities = (1..=99).map(|percent| f64::from(percent) / 100.0).chain([0.999]);
        let errors = probabilities.map(|p| fitted.quantile(p) - measured_ms(p));
        let squared_error: f64 = errors.map(|error| error * error).sum();
        (squared_error / 100.0).sqrt() / (measured_ms(0.999) - measured_ms(0.01))
    }

    fn is_within_a_tenth(found: f64, expected: f64) -> bool {
        (found / expected - 1.0).abs() < 0.1
    }

    /// The four distributions are those of Bailis et al.
    #[test]
    fn recovers_the_distribution_that_the_samples_came_from() {
        for (weight, xm, alpha, lambda) in [
            (0.9122, 0.235, 10.0, 1.66),
            (0.38, 1.05, 1.51, 0.183),
            (0.939, 3.0, 3.35, 0.0028),
            (0.982, 1.5, 3.8, 0.0217),
        ] {
            let delay = Delay::pareto_and_exponential(weight, xm, alpha, lambda);
            let measured = sorted_samples(&delay, 20_000);

            let fit = fit(&measured).expect("a fit");

            assert!(fit.n_rmse < 0.01, "{fit:?}");
            assert!((fit.n_rmse - n_rmse_by_definition(&fit.delay(), &measured)).abs() < 1e-9);
            assert!(is_within_a_tenth(fit.weight, weight), "{fit:?}");
            assert!(is_within_a_tenth(fit.xm, xm), "{fit:?}");
            assert!(is_within_a_tenth(fit.alpha, alpha), "{fit:?}");
            assert!(is_within_a_tenth(fit.mean, 1.0 / lambda), "{fit:?}");
            for p in [0.1, 0.5, 0.9, 0.99] {
                let found = fit.delay().quantile(p);
                let expected = delay.quantile(p);
                assert!(is_within_a_tenth(found, expected), "{p}: {found} {expected} {fit:?}");
            }
        }
    }

    #[test]
    fn fits_a_pure_exponential_distribution() {
        let measured = sorted_samples(&Delay::Exponential { mean: 5.0 }, 5_000);
        let fit = fit(&measured).expect("a fit");
        assert!(fit.n_rmse < 0.03, "{fit:?}");
    }

    #[test]
    fn fits_a_pure_pareto_distribution() {
        let measured = sorted_samples(&Delay::Pareto { xm: 2.0, alpha: 3.0 }, 5_000);
        let fit = fit(&measured).expect("a fit");
        assert!(fit.weight > 0.95, "{fit:?}");
        assert!((fit.alpha - 3.0).abs() < 0.2, "{fit:?}");
        assert!((fit.xm - 2.0).abs() < 0.1, "{fit:?}");
        // The measured 99.9th percentile depends on only five values, so it is not exact.
        assert!(fit.n_rmse < 0.05, "{fit:?}");
    }

    #[test]
    fn too_few_or_equal_delays_have_no_fit() {
        assert_eq!(fit(&[]), None);
        assert_eq!(fit(&[5; 100]), None);
        assert_eq!(fit(&[1, 2, 3]), None);
    }

    #[test]
    fn delays_of_zero_leave_the_error_finite() {
        let zeros_and_hours: Vec<u32> = (0..20).map(|index| index / 10 * 3_600_000_000).collect();
        assert!(fit(&zeros_and_hours).is_none_or(|fit| fit.n_rmse.is_finite()));

        let zero_to_nine: Vec<u32> = (0..10).collect();
        assert!(fit(&zero_to_nine).expect("a fit").n_rmse.is_finite());
    }
}
