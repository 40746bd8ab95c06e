//! One axis of a chart, as `plotters` draws it: a scale with its title and its ticks.
//!
//! It replaces the axes of `plotters`, which panic or loop on empty and infinite ranges, and whose
//! logarithms differ between native code and WebAssembly.

use plotters::coord::ranged1d::{KeyPointHint, NoDefaultFormatting, Ranged, ValueFormatter};

use super::Axis;
use crate::scale::Scale;
use sim::order;

/// An axis that is valid for any data: its ends are finite, and `min` is less than `max`.
#[derive(Clone, Debug)]
pub struct LabelledScale {
    pub label: String,
    pub scale: Scale,
    /// The marked values, in ascending order, with their labels.
    pub ticks: Vec<(f64, String)>,
}

/// The ends of an axis are clamped to this limit, so that their difference stays finite.
const MAX_MAGNITUDE: f64 = 1e100;

impl LabelledScale {
    /// Creates a scale with the bounds of `axis`. An unset bound defaults to the minimum or maximum
    /// of `data`.
    pub fn new(axis: &Axis, data: &mut dyn Iterator<Item = f64>) -> LabelledScale {
        let default_range = if axis.log { (1.0, 10.0) } else { (0.0, 1.0) };
        let (lowest, highest) =
            Scale::spanning(data, axis.log).map_or(default_range, |scale| (scale.min, scale.max));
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
        let is_log = axis.log && max > 1e-90;
        let (min, max) =
            if is_log { valid_log_range(min, max) } else { valid_linear_range(min, max) };
        let scale = Scale { is_log, min, max };

        let shown = axis.ticks.iter().filter(|(value, _)| scale.contains(*value)).cloned();
        let ticks = order::sorted_by_key(shown, |(value, _)| order::sort_key(*value));
        LabelledScale { label: axis.label.clone(), scale, ticks }
    }

    /// A scale for an axis whose bounds are both set.
    pub fn without_data(axis: &Axis) -> LabelledScale {
        LabelledScale::new(axis, &mut std::iter::empty())
    }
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

impl Ranged for LabelledScale {
    type FormatOption = NoDefaultFormatting;
    type ValueType = f64;

    fn map(&self, value: &f64, (start, end): (i32, i32)) -> i32 {
        let length = f64::from(end) - f64::from(start);
        (f64::from(start) + self.scale.share(*value) * length).round() as i32
    }

    fn key_points<Hint: KeyPointHint>(&self, hint: Hint) -> Vec<f64> {
        // Only values with a label get a grid line, so there are no light lines between them.
        if hint.weight().allow_light_points() {
            return Vec::new();
        }
        self.ticks.iter().map(|(value, _)| *value).collect()
    }

    fn range(&self) -> std::ops::Range<f64> {
        self.scale.min..self.scale.max
    }
}

impl ValueFormatter<f64> for LabelledScale {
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
                    let labelled =
                        LabelledScale::new(&axis(log, min, max), &mut EXTREME_VALUES.into_iter());
                    assert_is_valid(&labelled.scale);
                }
            }
        }
    }

    #[test]
    fn decades_are_equally_far_apart() {
        let LabelledScale { scale, ticks, .. } =
            LabelledScale::without_data(&axis(true, 1.0, 1000.0));
        assert!((scale.share(10.0) - 1.0 / 3.0).abs() < 1e-12);
        assert!((scale.share(100.0) - 2.0 / 3.0).abs() < 1e-12);
        assert_eq!(ticks.len(), 1, "the invalid tick is dropped");
    }
}
