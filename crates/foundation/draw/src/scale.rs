//! The arithmetic of an axis, which all charts share: those of [`chart`](crate::chart), the slim
//! ones inside pictures, and the curves of questions. It does not use `plotters`, which a plain
//! figure must not download.

/// Lets a tick at the very end of an axis survive rounding errors.
const TOLERANCE: f64 = 1e-6;

/// Maps values to positions along an axis, linearly or logarithmically.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Scale {
    pub is_log: bool,
    pub min: f64,
    pub max: f64,
}

impl Scale {
    /// The scale from the lowest to the highest of the values that it can show, if there are any.
    pub fn spanning(values: &mut dyn Iterator<Item = f64>, is_log: bool) -> Option<Scale> {
        let mut shown = values.filter(|value| value.is_finite() && (!is_log || *value > 0.0));
        let first = shown.next()?;
        let point = |value| Scale { is_log, min: value, max: value };
        Some(shown.map(point).fold(point(first), Scale::joined))
    }

    /// A linear scale from 0 to a round whole number. `highest` reaches at least two thirds of it,
    /// unless it is below 2.
    pub fn from_zero_to_round(highest: f64) -> Scale {
        const FACTORS: [f64; 9] = [1.0, 1.5, 2.0, 2.5, 3.0, 4.0, 5.0, 6.0, 8.0];

        let up_to = |max| Scale { is_log: false, min: 0.0, max };
        let mut power_of_ten = 1.0;
        for _ in 0..16 {
            for factor in &FACTORS {
                let candidate: f64 = factor * power_of_ten;
                if candidate.fract() == 0.0 && candidate >= highest {
                    return up_to(candidate);
                }
            }
            power_of_ten *= 10.0;
        }
        up_to(highest)
    }

    /// This scale, widened to cover another.
    pub fn joined(self, other: Scale) -> Scale {
        Scale { min: self.min.min(other.min), max: self.max.max(other.max), ..self }
    }

    /// Whether a value lies between the ends, apart from rounding errors.
    pub fn contains(&self, value: f64) -> bool {
        value.is_finite() && (-TOLERANCE..=1.0 + TOLERANCE).contains(&self.share(value))
    }

    /// The position of a value on the axis: 0 at the lower end, 1 at the upper end. Values far
    /// outside of the axis are clamped, so that pixel counts cannot overflow.
    pub fn share(&self, value: f64) -> f64 {
        // Where values go that have no position, such as 0 on a logarithmic axis.
        const FAR_BELOW: f64 = -1e3;

        let share = if !self.is_log {
            (value - self.min) / (self.max - self.min)
        } else if value > 0.0 {
            libm::log(value / self.min) / libm::log(self.max / self.min)
        } else {
            FAR_BELOW
        };
        if share.is_nan() { FAR_BELOW } else { share.clamp(-1e4, 1e4) }
    }

    /// Like `share`, but a value outside of the axis is at the nearest end.
    pub fn clamped_share(&self, value: f64) -> f64 {
        self.share(value).clamp(0.0, 1.0)
    }

    /// About `wanted` round values between the ends: powers of ten on a logarithmic scale.
    pub fn ticks(&self, wanted: f32) -> Vec<f64> {
        if self.is_log {
            powers_of_ten(self.min, self.max, (wanted as i32).clamp(1, 8))
        } else {
            round_values(self.min, self.max, (wanted as usize).clamp(1, 6))
        }
    }
}

/// About `wanted` evenly spaced powers of ten from `min` to `max`.
fn powers_of_ten(min: f64, max: f64, wanted: i32) -> Vec<f64> {
    let first = (libm::log10(min) - TOLERANCE).ceil() as i32;
    let last = (libm::log10(max) + TOLERANCE).floor() as i32;
    let step = ((last - first) / wanted).max(1);
    (first..=last).step_by(step as usize).map(|power| libm::pow(10.0, f64::from(power))).collect()
}

/// About `wanted` round values from `min` to `max`.
fn round_values(min: f64, max: f64, wanted: usize) -> Vec<f64> {
    const MAX_VALUES: f64 = 50.0;

    // Round the step up to 1, 2, 2.5, 5 or 10 times a power of ten.
    let exact_step = (max - min) / wanted as f64;
    let power_of_ten = libm::pow(10.0, libm::log10(exact_step).floor());
    let round_steps = [1.0, 2.0, 2.5, 5.0, 10.0].map(|factor| factor * power_of_ten);
    let step = round_steps.into_iter().find(|step| *step >= exact_step * 0.999);
    let step = step.unwrap_or(power_of_ten * 10.0);

    let first_multiple = (min / step - TOLERANCE).ceil();
    let last_multiple = (max / step + TOLERANCE).floor();
    let count = (last_multiple - first_multiple + 1.0).clamp(0.0, MAX_VALUES) as usize;
    (0..count).map(|nth| (first_multiple + nth as f64) * step).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_scale_spans_the_values_that_it_can_show() {
        let values = [f64::NAN, 100.0, -3.0, f64::INFINITY, 1.0];
        let spanning = |is_log| Scale::spanning(&mut values.into_iter(), is_log).unwrap();
        assert_eq!(spanning(false), Scale { is_log: false, min: -3.0, max: 100.0 });
        assert_eq!(spanning(true).ticks(5.0), [1.0, 10.0, 100.0]);
        assert_eq!(Scale::spanning(&mut [0.0].into_iter(), true), None);
    }
}
