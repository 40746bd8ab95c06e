//! Tests of the study that draws miss ratio curves.

use cache::model::curves::LINES;
use cache::model::{Key, Policy};
use cache::readouts::miss_ratios::*;
use draw::chart::{self, Chart, Plot};
use explainer::Study;

#[test]
fn a_study_continues_with_the_results_of_a_worker() {
    // Any irregular trace will do. Its keys do not start at 0.
    let requests: Vec<Key> = (0..30_000u32).map(|i| 7 + i * i % 97 % (1 + i % 31)).collect();
    let study_of = |requests: &[Key]| MissRatioStudy::new(requests, Policy::Lru, 8, 1);
    let mut worker = study_of(&requests);
    let mut page = study_of(&requests);
    assert_eq!(worker.key(), page.key());
    assert_ne!(worker.key(), study_of(&requests[1..]).key());

    for _ in 0..40 {
        assert!(worker.step());
        page.resume(&worker.found());
        assert_eq!(page.chart(), worker.chart());
    }
    assert!(!chart::describe(&page.chart()).is_empty());

    // Resuming from a worker's partial results must give the same final curves.
    while page.step() {}
    while worker.step() {}
    assert_eq!(page.found(), worker.found());
    assert_eq!(worker.progress(), 1.0);
    assert_eq!(page.progress(), 1.0);

    let chart = worker.chart();
    let Plot::Curves { curves, .. } = &chart.plot else { panic!("the plot has no curves") };
    assert_eq!(curves.len(), LINES);
    for width in [300.0, 360.0, 815.0] {
        assert_fits(&chart, width);
    }
}

/// Checks that nothing sticks out of the drawn chart by more than a few pixels.
fn assert_fits(chart: &Chart, width: f32) {
    let scene = chart::draw(chart, width, chart::height(chart), None);
    for shape in scene.shapes() {
        let (left, top, right, bottom) = shape.bounds();
        assert!(left >= -6.0 && right <= width + 6.0, "{width}: {shape:?}");
        assert!(top >= -1.0 && bottom <= scene.height + 2.0, "{width}: {shape:?}");
    }
}

#[test]
fn a_study_without_requests_has_no_curves() {
    let mut study = MissRatioStudy::new(&[], Policy::Sieve, 8, 1);
    assert!(!study.step());
    assert!(chart::describe(&study.chart()).contains("nothing"));
    chart::draw(&study.chart(), 400.0, 300.0, None);
}
