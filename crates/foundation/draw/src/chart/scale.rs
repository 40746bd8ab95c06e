//! Maps the values of a chart to positions along one axis, linearly or logarithmically.
//!
//! It replaces the axes of `plotters`, which panic or loop on empty and infinite ranges, and whose
//! logarithms differ between native code and WebAssembly.

use plotters::coord::ranged1d::{KeyPointHint, NoDefaultFormatting, Ranged, ValueFormatter};

use super::Axis;
use sim::order;

/// An axis that is valid for any data: its ends are finite, and `min` is less than `max`.
#[derive(Clone, Debug)]
pub struct Scale {
    pub label: String,
    pub log: bool,
    pub min: f64,
    pub max: f64,
    /// The marked values, in ascending order, with their labels.
    pub ticks: Vec<(f64, String)>,
}

/// The ends of an axis are clamped to this limit, so that their difference stays finite.
const MAX_MAGNITUDE: f64 = 1e100;

impl Scale {
    /// Creates a scale with the bounds of `axis`. An unset bound defaults to the minimum or maximum
    /// of `data`.
    pub fn new(axis: &Axis, data: &mut dyn Iterator<Item = f64>) -> Scale {
        let default_range = if axis.log { (1.0, 10.0) } else { (0.0, 1.0) };
        let (lowest, highest) = range_of(data, axis.log).unwrap_or(default_range);
        let choose_end = |requested: f64, from_data: f64| {
            let end = if requested.is_finite() { requested } else { from_data };
            end.clamp(-MAX_MAGNITUDE, MAX_MAGNITUDE)
        };
        let mut min = choose_end(axis.min, lowest);
        let mut max = choose_end(axis.max, highest);
        if max < min {
            std::mem::swap(&mut min, &mut max);
        }

        // An axis that does not reach clearly above 0 cannot be logarithmic.
        let log = axis.log && max > 1e-90;
        let (min, max) = if log { valid_log_range(min, max) } else { valid_linear_range(min, max) };

        let mut scale = Scale { label: axis.label.clone(), log, min, max, ticks: Vec::new() };
        for (value, label) in
            order::sorted_by_key(&axis.ticks, |(value, _)| order::sort_key(*value))
        {
            if scale.contains(*value) {
                scale.ticks.push((*value, label.clone()));
            }
        }
        scale
    }

    /// A scale for an axis whose bounds are both set.
    pub fn without_data(axis: &Axis) -> Scale {
        Scale::new(axis, &mut std::iter::empty())
    }

    /// Whether a value lies between the ends, apart from rounding errors.
    pub fn contains(&self, value: f64) -> bool {
        value.is_finite() && (-1e-6..=1.0 + 1e-6).contains(&self.share(value))
    }

    /// The position of a value on the axis: 0 at the lower end, 1 at the upper end. Values far
    /// outside of the axis are clamped, so that pixel counts cannot overflow.
    pub fn share(&self, value: f64) -> f64 {
        // Where values go that have no position, such as 0 on a logarithmic axis.
        const FAR_BELOW: f64 = -1e3;

        let share = if !self.log {
            (value - self.min) / (self.max - self.min)
        } else if value > 0.0 {
            libm::log(value / self.min) / libm::log(self.max / self.min)
        } else {
            FAR_BELOW
        };
        if share.is_nan() { FAR_BELOW } else { share.clamp(-1e4, 1e4) }
    }
}

/// The lowest and the highest of the values that an axis can show.
fn range_of(data: &mut dyn Iterator<Item = f64>, is_log: bool) -> Option<(f64, f64)> {
    let mut range = None;
    for value in data {
        if value.is_finite() && (!is_log || value > 0.0) {
            let (lowest, highest) = range.unwrap_or((value, value));
            range = Some((lowest.min(value), highest.max(value)));
        }
    }
    range
}

/// Makes the lower end positive, and widens a range that is nearly empty.
fn valid_log_range(min: f64, max: f64) -> (f64, f64) {
    let min = if min > 1e-100 { min } else { max / 1000.0 };
    let is_nearly_empty = max / min < 1.000_001;
    if is_nearly_empty { (min / 2.0, max * 2.0) } else { (min, max) }
}

/// Widens a range that is nearly empty.
fn valid_linear_range(min: f64, max: f64) -> (f64, f64) {
    let is_nearly_empty = max - min <= max.abs().max(min.abs()) * 1e-9;
    if !is_nearly_empty {
        return (min, max);
    }
    let margin = (max.abs() * 0.5).max(0.5);
    (min - margin, max + margin)
}

impl Ranged for Scale {
    type FormatOption = NoDefaultFormatting;
    type ValueType = f64;

    fn map(&self, value: &f64, (start, end): (i32, i32)) -> i32 {
        let length = f64::from(end) - f64::from(start);
        (f64::from(start) + self.share(*value) * length).round() as i32
    }

    fn key_points<Hint: KeyPointHint>(&self, hint: Hint) -> Vec<f64> {
        // Only values with a label get a grid line, so there are no light lines between them.
        if hint.weight().allow_light_points() {
            return Vec::new();
        }
        self.ticks.iter().map(|(value, _)| *value).collect()
    }

    fn range(&self) -> std::ops::Range<f64> {
        self.min..self.max
    }
}

impl ValueFormatter<f64> for Scale {
    fn format_ext(&self, value: &f64) -> String {
        match self.ticks.iter().find(|(tick, _)| tick == value) {
            Some((_, label)) => label.clone(),
            None => String::new(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// An axis with one valid tick and one invalid one.
    fn axis(log: bool, min: f64, max: f64) -> Axis {
        let ticks = vec![(1.0, "1".into()), (f64::NAN, "?".into())];
        Axis { label: String::new(), log, min, max, ticks }
    }

    const EXTREME_VALUES: [f64; 9] =
        [f64::NAN, f64::INFINITY, f64::NEG_INFINITY, 0.0, -1.0, 1.0, 1e300, -1e300, 1e-300];

    fn assert_is_valid(scale: &Scale) {
        assert!(scale.max > scale.min, "{scale:?}");
        assert!(scale.share(scale.min).abs() < 1e-9, "{scale:?}");
        assert!((scale.share(scale.max) - 1.0).abs() < 1e-9, "{scale:?}");
        for value in EXTREME_VALUES {
            let share = scale.share(value);
            assert!(share.is_finite() && share.abs() <= 1e4, "{scale:?} {value}");
        }
    }

    #[test]
    fn any_bounds_give_a_valid_scale() {
        for log in [false, true] {
            for min in EXTREME_VALUES {
                for max in EXTREME_VALUES {
                    let scale = Scale::new(&axis(log, min, max), &mut EXTREME_VALUES.into_iter());
                    assert_is_valid(&scale);
                }
            }
        }
    }

    #[test]
    fn decades_are_equally_far_apart() {
        let scale = Scale::without_data(&axis(true, 1.0, 1000.0));
        assert!((scale.share(10.0) - 1.0 / 3.0).abs() < 1e-12);
        assert!((scale.share(100.0) - 2.0 / 3.0).abs() < 1e-12);
        assert_eq!(scale.ticks.len(), 1, "the invalid tick is dropped");
    }
}
