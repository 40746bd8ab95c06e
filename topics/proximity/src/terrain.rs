//! The invented town: its coast, its places and a delivery zone.

use crate::model::zone::Corner;
use crate::model::{Cell, Grid, Position};
use crate::settings::Terrain;

/// The zone's outline, in thousandths of the map.
pub const ZONE: &[Corner] = &[
    (90, 330),
    (150, 800),
    (330, 900),
    (400, 480),
    (520, 450),
    (570, 860),
    (800, 800),
    (740, 420),
    (600, 150),
    (260, 110),
];
/// The sea is a quarter of an ellipse in the south-east corner, with these shares of the map as its
/// radii.
pub const SEA: (f64, f64) = (0.33, 0.58);
const CITY_CENTRE: (f64, f64) = (0.26, 0.73);
const CITY_SHARE: f64 = 0.8;

/// The geohash cell `w21z74`, divided into its 32 children. It lies near the equator, where those
/// are square.
pub fn grid() -> Grid {
    Grid { area: Cell::of(Position::from_degrees(1.2881, 103.8483), 30).area(), bits: 35 }
}

pub fn is_land((east, north): (f64, f64)) -> bool {
    let across = (1.0 - east) / SEA.0;
    let up = north / SEA.1;
    (0.01..0.99).contains(&east)
        && (0.02..0.98).contains(&north)
        && across * across + up * up > 1.08
}

pub fn places(terrain: Terrain, count: u32, seed: u64) -> Vec<Position> {
    let mut random = sim::random::stream(seed, "places");
    let area = grid().area;
    let candidate = || {
        if terrain == Terrain::Town || random.unit() > CITY_SHARE {
            return (random.unit(), random.unit());
        }
        let (east, north) = random.normal_pair(libm::log);
        (CITY_CENTRE.0 + 0.065 * east, CITY_CENTRE.1 + 0.13 * north)
    };
    let on_land = std::iter::repeat_with(candidate).filter(|shares| is_land(*shares));
    on_land.take(count as usize).map(|(east, north)| area.at(east, north)).collect()
}
