//! The indexes against a plain scan, and the curves and the ray against their definitions.

use proximity::model::{Circle, Cover, Grid, Index, Method, Position, zone};
use proximity::terrain;
use sim::random::stream;

pub const METHODS: [Method; 7] = [
    Method::Scan,
    Method::Latitude,
    Method::Grid,
    Method::Geohash,
    Method::Hilbert,
    Method::Quadtree,
    Method::RTree,
];

#[test]
fn every_index_finds_what_a_scan_finds_also_at_the_poles_and_the_date_line() {
    let mut found_in_all = 0;
    for seed in 0..300 {
        let mut random = stream(seed, "places");
        let latitude =
            [90.0, -90.0, 0.0, 89.99, 180.0 * random.unit() - 90.0][random.below(5) as usize];
        let centre = Position::from_degrees(
            latitude,
            [180.0, 0.0, 360.0 * random.unit() - 180.0][seed as usize % 3],
        );
        let reach = libm::pow(10.0, 1.0 + 6.3 * random.unit());
        let mut near = || {
            let at = centre.walked(reach * random.unit(), random.unit());
            Position { y: at.y.clamp(0, proximity::model::earth::WORLD - 1), ..at }
        };
        let places: Vec<_> = (0..1 + seed % 90).map(|_| near()).collect();
        let circle = Circle { centre: near(), metres: (reach / 2.0) as u32 };
        let scanned: Vec<_> =
            (0..places.len() as u32).filter(|id| circle.contains(places[*id as usize])).collect();
        for method in METHODS {
            let index =
                Index::new(method, Grid::around(&places).finer(seed as u32 % 2), &places, 4);
            assert!(
                index.places.iter().all(|place| index.grid.area.contains(*place)),
                "seed {seed}"
            );
            let mut found = index.matches(&index.reads(circle, Cover::Circle), circle);
            found.sort();
            assert_eq!(found, scanned, "{method:?} with seed {seed}");
        }
        found_in_all += scanned.len();
    }
    assert!(found_in_all > 1_000);
}

#[test]
fn the_town_is_the_cell_that_the_lessons_name() {
    let grid = terrain::grid();
    assert_eq!(grid.cell(grid.area.at(0.312, 0.625)).geohash().as_deref(), Some("w21z74d"));
}

#[test]
fn a_map_across_the_date_line_stays_small() {
    let places = [Position::from_degrees(-16.8, 179.99), Position::from_degrees(-16.8, -179.99)];
    assert!(Grid::around(&places).height_metres() < 3_000.0);
}

#[test]
fn the_hilbert_curve_always_steps_next_door() {
    let cells = Index::new(Method::Hilbert, terrain::grid().finer(2), &[], 4).nodes;
    let steps: Vec<_> = cells.windows(2).filter(|pair| pair[0].key + 1 == pair[1].key).collect();
    assert!(steps.len() >= cells.len() - 2);
    for pair in steps {
        let from = pair[0].area;
        let to = pair[1].area;
        let across = (from.west - to.west).abs() / (from.east - from.west);
        assert_eq!(across + (from.south - to.south).abs() / (from.north - from.south), 1);
    }
}

#[test]
fn a_ray_through_corners_still_tells_inside_from_outside() {
    let diamond = [(0, -5), (5, 0), (0, 5), (-5, 0)];
    for (x, y) in (-7..=7i64)
        .flat_map(|x| (-7..=7i64).map(move |y| (x, y)))
        .filter(|(x, y)| x.abs() + y.abs() != 5)
    {
        assert_eq!(
            zone::crossings(&diamond, (x, y)).len() % 2 == 1,
            x.abs() + y.abs() < 5,
            "{x}, {y}"
        );
    }
}
