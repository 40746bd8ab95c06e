//! Tests of the load curve of a day.

use capacity::picture::day::*;

#[test]
fn the_drawn_day_has_the_average_and_the_peak_of_the_sheet() {
    for factor in [1.0, 1.3, 2.0, 5.0, 20.0] {
        let loads = loads(factor.into());
        assert!(
            (loads.iter().sum::<f32>() / SAMPLES as f32 * factor - 1.0).abs() < 0.01,
            "{factor}"
        );
        assert_eq!(loads.iter().copied().fold(0.0, f32::max), 1.0);
    }
}
