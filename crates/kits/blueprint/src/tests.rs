//! Tests of a design's stored estimate, and of the automatic layout on random graphs.

use crate::layout::{Extent, Layout};
use crate::*;
use sim::random::stream;
use sketch::Area;

const SHEET: &str = "# A remark\n\
                     created = 100 M links/day\n\
                     writes = created in links/s\n\
                     stored = created × 1 year × 100 B/link in TB\n";

fn estimate_of(sheet: &'static str) -> Estimate {
    let heap = Heap { line: "stored", words: "", icon: icons::page, each: (1e12, "") };
    Estimate { sheet, results: "", heaps: [heap; 2], rule: "" }
}

#[test]
fn results_are_computed_and_read_back() {
    let results = estimate_of(SHEET).compute().unwrap();
    let estimate = Estimate { results: results.leak(), ..estimate_of(SHEET) };
    assert_eq!(
        estimate.result("stored").map(|(value, _)| value.round()),
        Some(100e6 * 365.0 * 100.0)
    );
    assert!((estimate.result("writes").unwrap().0 - 100e6 / 86_400.0).abs() < 1e-6);
    assert_eq!(estimate.result("missing"), None);
    assert_eq!(link::parse(&estimate.link()).0.parts[1].1, SHEET.trim_end());
}

#[test]
fn a_mistake_in_a_sheet_names_its_line() {
    let why = estimate_of("a = 1 GB + 2 s").compute().unwrap_err();
    assert!(why.starts_with("a = 1 GB + 2 s: "), "{why}");
}

#[test]
fn parts_stay_inside_and_apart_and_no_wire_runs_through_one() {
    let mut random = stream(1, "maps");
    for _ in 0..300 {
        let count = 2 + random.below(20);
        let mut part = || random.below(count) as usize;
        let wires: Vec<_> =
            (0..count + 3).map(|_| (part(), part())).filter(|(from, to)| from != to).collect();
        let area = Area { x: 0.0, y: 0.0, w: 300.0 + random.below(600) as f32, h: 400.0 };
        let Layout { places, routes, .. } =
            Layout::of(count as usize, &wires, area, Extent { w: 140.0, h: 98.0 });
        for (index, place) in places.iter().enumerate() {
            assert!(
                place.x >= -0.1
                    && place.y >= -0.1
                    && place.right() <= area.w + 0.1
                    && place.bottom() <= area.h + 0.1
            );
            assert!(places[..index].iter().all(|other| !other.overlaps(*place)), "{wires:?}");
            let points = routes
                .iter()
                .flat_map(|route| (1..20).map(|step| route.point_at(step as f32 / 20.0)));
            assert!(points.into_iter().all(|at| !place.inset(1.0).contains(at)), "{wires:?}");
        }
    }
}
