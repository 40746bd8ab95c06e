//! Tests of the availability block diagram.

use capacity::picture::blocks::*;

#[test]
fn the_whole_is_down_under_any_outage_in_series_and_under_the_overlap_in_parallel() {
    let spans_in_thirds = |needed, downtime| {
        let parts = [0.5; 2].map(|down| Block { downtime: Some(down), ..Block::default() }).into();
        let bars = Block { needed, downtime: Some(downtime), parts, ..Block::default() }
            .downtime_bars(None);
        bars.iter()
            .map(|bar| [bar.span.start, bar.span.end].map(|share| (3.0 * share).round() as u8))
            .collect::<Vec<_>>()
    };
    assert_eq!(spans_in_thirds(None, 0.75), [[0, 2], [1, 3], [0, 3]]);
    assert_eq!(spans_in_thirds(Some(1), 0.25), [[0, 2], [1, 3], [1, 2]]);
}
