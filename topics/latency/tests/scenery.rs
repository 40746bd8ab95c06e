//! Tests of the routes on the world map.

use latency::picture::scenery::*;
use sketch::{Area, Point};

#[test]
fn a_trip_over_the_pacific_goes_by_the_edges_of_the_map() {
    let map = Area::between(Point::new(0.0, 0.0), Point::new(360.0, 140.0));
    let ends = |x: f32| {
        let paths = paths_on_map(map, Point::new(50.0, 70.0), Point::new(x, 70.0), 0.0);
        paths.iter().map(|path| path.point_at(1.0).x.round()).collect::<Vec<_>>()
    };
    assert_eq!(ends(180.0), [180.0, 50.0]);
    assert_eq!(ends(320.0), [0.0, 320.0, 360.0, 50.0]);
}
