//! Sensitivity analysis for a tornado chart: which of the ranges moves a result the most.

use crate::sheet::Sheet;
use sim::order;

/// How much one range changes a line's result: the result at the low end and at the high end of
/// this range, while all other ranges are at their midpoints.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Swing {
    /// The index of the range in `Sheet::literals`.
    pub literal: usize,
    pub low: f64,
    pub high: f64,
}

/// The sensitivity analysis covers at most this many ranges, those with the greatest relative
/// width. Each range costs two evaluations of the result and its dependencies.
pub const MOST_RANGES: usize = 60;

/// The ranges that a line depends on, the most important first.
pub fn tornado(sheet: &Sheet, line: usize) -> Vec<Swing> {
    let dependencies = sheet.dependencies(line);
    let result_with = |moved: usize, share: f64| {
        sheet.value_with(&dependencies, &|id| {
            let (_, literal) = &sheet.literals[id];
            literal.at(if id == moved { share } else { 0.5 })
        })
    };

    let mut is_dependency = vec![false; sheet.lines.len()];
    for &dependency in &dependencies {
        is_dependency[dependency] = true;
    }
    let mut ranges = Vec::new();
    let mut relative_widths = Vec::new();
    for (id, (line, literal)) in sheet.literals.iter().enumerate() {
        if literal.is_range() && is_dependency.get(*line) == Some(&true) {
            ranges.push(id);
            relative_widths
                .push((literal.high - literal.low) / (literal.high.abs() + literal.low.abs()));
        }
    }

    let mut swings = Vec::new();
    for literal in largest_first(&ranges, &relative_widths).into_iter().take(MOST_RANGES) {
        let low = result_with(literal, 0.0);
        let high = result_with(literal, 1.0);
        if low.is_finite() && high.is_finite() && low != high {
            swings.push(Swing { literal, low, high });
        }
    }
    let sizes: Vec<f64> = swings.iter().map(|swing| (swing.high - swing.low).abs()).collect();
    largest_first(&swings, &sizes)
}

/// The items in descending order of their sizes.
fn largest_first<T: Copy>(items: &[T], sizes: &[f64]) -> Vec<T> {
    let sorted =
        order::sorted_by_key(items.iter().zip(sizes), |(_, size)| !order::sort_key(**size));
    sorted.into_iter().map(|(item, _)| *item).collect()
}
