//! The map of North America and Europe, and where the replicas A to C and their links lie on it.

use crate::World;

use cluster::NodeId;
use sketch::sizes::{LINE_HEIGHT, PILL_HEIGHT};
use sketch::{Area, Curve, Em, Point, Sketch};

/// The edges of the map, in degrees east and north.
const WEST: f32 = -140.0;
const EAST: f32 = 32.0;
const SOUTH: f32 = 22.0;
const NORTH: f32 = 68.0;

/// A replica's height, as a share of the map's height.
const REPLICA_OF_HEIGHT: f32 = 0.52;
const MIN_REPLICA_HEIGHT: Em = Em(2.9);
const HEADROOM_SHARE: f32 = 0.7;
const MIN_REPLICA_WIDTH: Em = Em(3.6);

pub struct Map {
    pub area: Area,
    pub replicas: Vec<Area>,
    /// Whether A has left its city, and stands between B and C.
    pub has_moved: bool,
    /// The room that a message needs above the highest link.
    headroom: f32,
}

/// America is drawn wider than the ocean, so that messages have room on all links. What lies beyond
/// the map is at its edge.
fn project(earth: Area, east: f32, north: f32) -> Point {
    const AMERICAS_EAST: f32 = -70.0;
    const AMERICAS_SHARE: f32 = 0.51;
    let across = if east < AMERICAS_EAST {
        AMERICAS_SHARE * (east - WEST) / (AMERICAS_EAST - WEST)
    } else {
        1.0 - (1.0 - AMERICAS_SHARE) * (EAST - east) / (EAST - AMERICAS_EAST)
    };
    Area::from(earth.point(across, (NORTH - north) / (NORTH - SOUTH))).moved_into(earth).middle()
}

impl Map {
    pub const MIN_HEIGHT: Em = Em(6.2);

    pub fn new(world: &World, area: Area, sketch: &Sketch) -> Map {
        // The replicas' centres and their greatest width, as shares of the map's width.
        let (places, widest): (&[f32], f32) =
            if world.count() > 2 { (&[0.135, 0.5, 0.865], 0.17) } else { (&[0.16, 0.84], 0.25) };
        let height = (REPLICA_OF_HEIGHT * area.h)
            .min(1.25 * widest * area.w)
            .max(MIN_REPLICA_HEIGHT * sketch.em);
        let width = height.min(widest * area.w).max(MIN_REPLICA_WIDTH * sketch.em);
        let above_edge = LINE_HEIGHT * sketch.em + sketch.space.medium + height / 2.0;
        let replicas = places
            .iter()
            .map(|x| Area::around(area.point(*x, 1.0).up(above_edge), width, height))
            .collect();
        Map { area, replicas, has_moved: false, headroom: PILL_HEIGHT * sketch.em * HEADROOM_SHARE }
    }

    /// Puts A next to C, if it is C's nearest partner.
    pub fn order_by_distance(&mut self, world: &World) {
        let is_nearest = world.settings.west_europe.micros() < world.settings.east_europe.micros();
        if let [a, b, _] = &mut self.replicas[..]
            && is_nearest
            && world.network.is_whole()
        {
            std::mem::swap(a, b);
            self.has_moved = true;
        }
    }

    pub fn draw(&self, sketch: &mut Sketch) {
        // Without San Francisco, the map is stretched so that New York lies under the first place.
        let earth = if self.has_moved {
            Area { x: self.area.x - 0.8 * self.area.w, w: 1.9 * self.area.w, ..self.area }
        } else {
            self.area
        };
        sketch.map(self.area, |east, north| {
            Area::from(project(earth, east, north)).moved_into(self.area).middle()
        });
    }

    pub fn replica(&self, id: NodeId) -> Area {
        self.replicas.get(usize::from(id)).copied().unwrap_or_default()
    }

    /// The way of a message. Between the outer two of three regions, it passes north of the middle
    /// one.
    pub fn link(&self, from: NodeId, to: NodeId) -> Curve {
        let start = self.replica(from);
        let end = self.replica(to);
        let (west, east) = if start.x < end.x { (start, end) } else { (end, start) };
        let curve = if self.replicas.iter().any(|other| west.x < other.x && other.x < east.x) {
            let from = west.point(0.95, 0.08);
            let to = east.point(0.05, 0.08);
            Curve {
                from,
                control: from.along(to, 0.5).up(2.0 * (from.y - self.area.y - self.headroom)),
                to,
            }
        } else {
            let control = west.right_middle().along(east.left_middle(), 0.5);
            Curve { from: west.right_middle(), control, to: east.left_middle() }
        };
        if start.x < end.x { curve } else { curve.reversed() }
    }

    /// The upright line between a replica and the next one to the east.
    pub fn border(&self, west: NodeId) -> Area {
        let x = self.link(west, west + 1).at(0.5).x;
        Area::between(Point::new(x, self.area.y), Point::new(x, self.area.bottom()))
    }
}
