//! The model against geohash libraries and Redis.

use super::model::METHODS;
use super::runs;
use proximity::model::earth::WORLD;
use proximity::model::{Cell, Circle, Cover, Grid, Index, Position};
use testkit::{Json, Value};

/// Redis moves a place to the middle of its cell of 52 bits, which is less than this far away.
const ROUNDING_METRES: f64 = 0.4;

fn position(pair: &Value) -> Position {
    Position::from_degrees(pair.f64(0), pair.f64(1))
}

#[test]
fn geohashes_their_areas_and_their_neighbours_are_those_of_the_libraries() {
    let cases = runs::vectors("geohash");
    for case in &cases {
        let at = Position::from_degrees(case.f64("lat"), case.f64("lon"));
        let cell = Cell::of(at, 5 * case.u32("precision"));
        assert_eq!(cell.geohash().as_deref(), case["geohash"].as_str(), "{case}");
        let area = cell.area();
        let degrees = |twice: i64, whole: f64| (twice as f64 / 2.0 / WORLD as f64 - 0.5) * whole;
        assert!(
            (degrees(area.south + area.north, 180.0) - case["decode"].f64(0)).abs() < 1e-9,
            "{case}"
        );
        assert!(
            (degrees(area.west + area.east, 360.0) - case["decode"].f64(1)).abs() < 1e-9,
            "{case}"
        );
        if let Some(expected) = case["neighbors"].as_array() {
            let mut names: Vec<_> = cell.neighbours().filter_map(Cell::geohash).collect();
            names.sort();
            assert_eq!(names, *expected, "{case}");
        }
    }

    runs::agrees(
        "positions: pygeohash 3.5 and python-geohash 0.9, on the geohash, the middle of its cell \
         and, where recorded, its neighbours",
        cases.len(),
    );
}

#[test]
fn every_index_finds_what_was_recorded_from_geosearch() {
    let mut searches = 0;
    for case in runs::vectors("redis") {
        let places: Vec<_> = case.list("places").iter().map(position).collect();
        let indexes =
            METHODS.map(|method| Index::new(method, Grid::around(&places).finer(1), &places, 4));
        for query in case.list("queries") {
            let circle =
                Circle { centre: position(&query["at"]), metres: query.f64("radius") as u32 };
            for index in &indexes {
                let found = index.matches(&index.reads(circle, Cover::Circle), circle);
                for (id, place) in (0..).zip(&places) {
                    let metres = circle.centre.metres_to(*place);
                    let recorded = query.list("found").iter().find(|pair| pair[0] == id);
                    let is_on_edge = (metres - f64::from(circle.metres)).abs() < ROUNDING_METRES;
                    assert!(
                        is_on_edge || found.contains(&id) == recorded.is_some(),
                        "place {id} of {query}"
                    );
                    assert!(
                        recorded.is_none_or(|pair| (pair.f64(1) - metres).abs() < ROUNDING_METRES)
                    );
                }
            }
            searches += 1;
        }
    }

    runs::agrees(
        "searches: GEOSEARCH of Redis 7, on the places that each index finds, and their distances \
         to within 0.4 m; places that close to the circle’s edge may differ, and reads are not \
         compared",
        searches,
    );
}
