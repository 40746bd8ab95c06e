//! Positions, distances and circles on a sphere.

use libm::{asin, atan2, cos, sin, sqrt};
use std::f64::consts::{FRAC_PI_2, PI, TAU};

/// The bits of each coordinate. Both together make a geohash of 12 characters.
pub const BITS: u32 = 30;
/// The units around the equator, and also those from pole to pole.
pub const WORLD: i64 = 1 << BITS;
/// The radius of the sphere that Redis uses, in metres.
pub const EARTH_RADIUS: f64 = 6_372_797.560_856;

/// Units east of the date line and north of the South Pole. On a map across the date line, `x` goes
/// on past `WORLD`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Position {
    pub x: i64,
    pub y: i64,
}

impl Position {
    pub fn from_degrees(latitude: f64, longitude: f64) -> Position {
        let units = |share: f64| ((share * WORLD as f64) as i64).clamp(0, WORLD - 1);
        Position { x: units((longitude + 180.0) / 360.0), y: units((latitude + 90.0) / 180.0) }
    }

    /// In radians.
    pub fn latitude(self) -> f64 {
        self.y as f64 / WORLD as f64 * PI - FRAC_PI_2
    }

    /// The distance along the surface, by the haversine formula.
    pub fn metres_to(self, other: Position) -> f64 {
        let north = sin((other.latitude() - self.latitude()) / 2.0);
        let east = sin((other.x - self.x) as f64 / WORLD as f64 * PI);
        let haversine = north * north + cos(self.latitude()) * cos(other.latitude()) * east * east;
        2.0 * EARTH_RADIUS * asin(sqrt(haversine.clamp(0.0, 1.0)))
    }

    /// The end of a straight walk. `heading` is in turns, clockwise from north.
    pub fn walked(self, metres: f64, heading: f64) -> Position {
        let angle = metres / EARTH_RADIUS;
        let heading = heading * TAU;
        let from = self.latitude();
        let to =
            asin((sin(from) * cos(angle) + cos(from) * sin(angle) * cos(heading)).clamp(-1.0, 1.0));
        let east = atan2(sin(heading) * sin(angle) * cos(from), cos(angle) - sin(from) * sin(to));
        Position {
            x: self.x + (east / TAU * WORLD as f64) as i64,
            y: ((to / PI + 0.5) * WORLD as f64) as i64,
        }
    }
}

/// A box of longitudes and latitudes. Its east and north edges lie outside it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Rect {
    pub west: i64,
    pub south: i64,
    pub east: i64,
    pub north: i64,
}

impl Rect {
    /// The smallest box around the positions.
    pub fn around(positions: impl Iterator<Item = Position>) -> Rect {
        let boxes = positions.map(|Position { x, y }| Rect {
            west: x,
            south: y,
            east: x + 1,
            north: y + 1,
        });
        let joined = boxes.reduce(|all, one| Rect {
            west: all.west.min(one.west),
            south: all.south.min(one.south),
            east: all.east.max(one.east),
            north: all.north.max(one.north),
        });
        joined.unwrap_or_default()
    }

    pub fn contains(self, Position { x, y }: Position) -> bool {
        (self.west..self.east).contains(&x) && (self.south..self.north).contains(&y)
    }

    /// Whether the boxes share a position, on either side of the date line.
    pub fn overlaps(self, other: Rect) -> bool {
        let overlaps_shifted =
            |shift: i64| self.west + shift < other.east && other.west < self.east + shift;
        self.south < other.north
            && other.south < self.north
            && (-2..=2).any(|turns| overlaps_shifted(turns * WORLD))
    }

    /// The position at these shares of the width and the height, from the south-west corner.
    pub fn at(self, east: f64, north: f64) -> Position {
        let part = |from: i64, to: i64, share: f64| from + ((to - from) as f64 * share) as i64;
        self.nearest_to(Position {
            x: part(self.west, self.east, east),
            y: part(self.south, self.north, north),
        })
    }

    /// The inverse of `at`.
    pub fn shares(self, Position { x, y }: Position) -> (f64, f64) {
        let share = |from: i64, to: i64, at: i64| (at - from) as f64 / (to - from).max(1) as f64;
        (share(self.west, self.east, x), share(self.south, self.north, y))
    }

    pub fn nearest_to(self, Position { x, y }: Position) -> Position {
        Position {
            x: x.min(self.east - 1).max(self.west),
            y: y.min(self.north - 1).max(self.south),
        }
    }

    pub fn middle(self) -> Position {
        self.at(0.5, 0.5)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Circle {
    pub centre: Position,
    pub metres: u32,
}

impl Circle {
    pub fn contains(self, position: Position) -> bool {
        self.centre.metres_to(position) <= f64::from(self.metres)
    }

    /// The box around the circle. A circle around a pole has all longitudes.
    pub fn bounds(self) -> Rect {
        let angle = f64::from(self.metres) / EARTH_RADIUS;
        let latitude = self.centre.latitude();
        let has_pole = latitude.abs() + angle >= FRAC_PI_2;
        let east = if has_pole { PI } else { asin((sin(angle) / cos(latitude)).min(1.0)) };
        // Two more units make up for rounding.
        let across = (east / TAU * WORLD as f64) as i64 + 2;
        let up = (angle / PI * WORLD as f64) as i64 + 2;
        let Position { x, y } = self.centre;
        Rect { west: x - across, south: y - up, east: x + across, north: y + up }
    }
}
