//! The geometry of the cluster: where each node is drawn, and which route a message takes.
//!
//! The nodes go clockwise around an ellipse in the order of their ids, so that a range of ids is
//! one arc, and a partition one line. Positions are polar: a *turn* is an angle (1.0 is a full
//! circle, from the top), and a *depth* is a distance from the centre (1.0 is the outermost row of
//! nodes).

use crate::World;
use crate::member::MONITOR;
use crate::settings::Method;
use crate::trace::probes;
use cluster::NodeId;
use draw::motion::lerp;
use sketch::{Area, Curve, Em, Point, Sketch};
use std::f32::consts::{PI, TAU};

pub const MAX_IN_MESH: usize = 12;
/// A mesh of at most this size has so few links that it can be very flat.
pub const MAX_IN_SMALL_MESH: usize = 6;
const MAX_IN_CIRCLE: usize = 30;
/// The radius of the empty middle of a crowd, as a share of the whole radius.
const HOLE: f32 = 0.72;
/// Where the nodes of a probe are enlarged in the middle of a crowd, in shares of the hole's
/// radius.
const ORIGIN_PLACE: Point = Point::new(-0.72, 0.0);
const TARGET_PLACE: Point = Point::new(0.72, 0.0);
const HELPER_PLACES: [Point; 5] = [
    Point::new(0.0, 0.38),
    Point::new(0.0, -0.6),
    Point::new(0.0, 0.8),
    Point::new(-0.4, -0.66),
    Point::new(0.4, -0.66),
];
/// The room beside the discs, for their timers.
const TIMER_MARGIN: Em = Em(0.55);
/// The room above and below the discs, for their tags: a share of the height, up to a limit.
const TAG_MARGIN_SHARE: f32 = 0.06;
const TAG_MARGIN: Em = Em(1.7);
/// A narrower ring may be higher than wide, so that it fills its room.
const MIN_ROUND_WIDTH: Em = Em(18.0);
const MAX_DISC_RADIUS: Em = Em(2.9);
const MAX_CLOSE_UP_RADIUS: Em = Em(2.2);
const MAX_DOT_RADIUS: Em = Em(0.7);

/// How the nodes are drawn, which depends on their number.
#[derive(Clone, Copy, PartialEq)]
pub enum Formation {
    /// Discs with straight links between all of them.
    Mesh,
    /// Discs, whose messages bend through the middle.
    Circle,
    /// A band of dots. The nodes of a probe are enlarged in its middle.
    Crowd,
}

#[derive(Clone, Copy)]
pub struct Disc {
    pub centre: Point,
    pub radius: f32,
}

pub struct Ring {
    pub formation: Formation,
    pub area: Area,
    pub centre: Point,
    /// The ellipse on which the outermost nodes have their centres.
    orbit: Area,
    /// The radius of an ordinary node.
    pub radius: f32,
    /// The place of each node on the ring.
    pub homes: Vec<Point>,
    /// The central monitor, which is drawn in the middle.
    pub hub: Option<NodeId>,
    /// The nodes of a crowd that are enlarged in its middle.
    pub close_up: Vec<(NodeId, Point)>,
    /// The radius of the monitor and of enlarged nodes.
    large_radius: f32,
}

impl Formation {
    fn of(count: usize) -> Formation {
        if count <= MAX_IN_MESH {
            Formation::Mesh
        } else if count <= MAX_IN_CIRCLE {
            Formation::Circle
        } else {
            Formation::Crowd
        }
    }

    /// The ellipse around all nodes.
    fn outline(self, sketch: &Sketch, area: Area, count: usize) -> Area {
        let em = sketch.em;
        let room = match self {
            Formation::Crowd => area.inset(sketch.space.small),
            _ => area.padded(TIMER_MARGIN * em, (area.h * TAG_MARGIN_SHARE).min(TAG_MARGIN * em)),
        };
        let most_width_per_height = match self {
            Formation::Mesh if count <= MAX_IN_SMALL_MESH => 2.6,
            Formation::Mesh => 1.6,
            Formation::Circle | Formation::Crowd => 1.1,
        };
        let most_height_per_width =
            if self == Formation::Mesh || room.w < MIN_ROUND_WIDTH * em { 1.2 } else { 1.0 };
        let outline = room
            .narrowed_to(room.h * most_width_per_height)
            .flattened_to(room.w * most_height_per_width);
        outline.union(Area::of_disc(area.middle(), 1.0))
    }
}

/// The radius of a disc in a mesh: all discs together take a share of the ring, and few discs leave
/// room for links.
fn radius_in_mesh(mean_radius: f32, least_radius: f32, count: usize) -> f32 {
    let side_by_side = (1.55 * mean_radius).min(1.9 * least_radius) / count as f32;
    side_by_side.min(0.19 * mean_radius).min(0.28 * least_radius)
}

impl Ring {
    pub fn new(sketch: &Sketch, world: &World, area: Area) -> Ring {
        /// A node's radius, as a share of the distance to its neighbour.
        const DISC_OF_SPACING: f32 = 0.4;
        const DOT_OF_SPACING: f32 = 0.36;
        /// The radius of a node in the middle, as a share of the ring's.
        const CLOSE_UP_OF_RING: f32 = 0.135;
        const HUB_OF_RING: f32 = 0.21;
        let em = sketch.em;
        let count = world.count();
        let formation = Formation::of(count);
        let is_crowd = formation == Formation::Crowd;
        let outline = formation.outline(sketch, area, count);
        let mean_radius = (outline.w + outline.h) / 4.0;
        let least_radius = outline.shorter_side() / 2.0;
        // The dots of a crowd share the band between the outline and the hole.
        let band_area = PI * (1.0 - HOLE * HOLE) * outline.w * outline.h / 4.0;
        let dot_spacing = (band_area / count as f32).sqrt();
        let radius = match formation {
            Formation::Mesh => {
                radius_in_mesh(mean_radius, least_radius, count).min(MAX_DISC_RADIUS * em)
            }
            Formation::Circle => {
                mean_radius * DISC_OF_SPACING * TAU / (count as f32 + DISC_OF_SPACING * TAU + 1.0)
            }
            Formation::Crowd => (dot_spacing * DOT_OF_SPACING).min(MAX_DOT_RADIUS * em),
        };
        let large_radius = match formation {
            Formation::Crowd => (least_radius * CLOSE_UP_OF_RING).min(MAX_CLOSE_UP_RADIUS * em),
            _ => radius.max(least_radius * HUB_OF_RING),
        };

        let mut ring = Ring {
            formation,
            area,
            centre: area.middle(),
            orbit: outline.inset(radius),
            radius,
            homes: vec![area.middle(); count],
            hub: (world.settings.method == Method::Monitor).then_some(MONITOR),
            close_up: Vec::new(),
            large_radius,
        };

        let rows = if is_crowd {
            ((mean_radius * (1.0 - HOLE) / dot_spacing).round() as usize).max(1)
        } else {
            1
        };
        for id in ring.first_id_on_ring()..count {
            let depth = lerp(1.0, HOLE, (id % rows) as f32 / rows as f32);
            ring.homes[id] = ring.point(ring.turn(id as f32), depth);
        }
        if is_crowd && let Some(trail) = probes::shown(world) {
            let ends = [(trail.probe.origin, ORIGIN_PLACE), (trail.probe.target, TARGET_PLACE)];
            let places = ends.into_iter().chain(trail.helpers().zip(HELPER_PLACES));
            ring.close_up = places.map(|(id, unit)| (id, ring.stretched(unit, HOLE))).collect();
        }
        ring
    }

    /// The monitor has id 0, and is in the middle instead of on the ring.
    fn first_id_on_ring(&self) -> usize {
        if self.hub.is_some() { 1 } else { 0 }
    }

    /// Moves a point of the unit circle onto the ring, at a share of its radius.
    fn stretched(&self, unit: Point, depth: f32) -> Point {
        self.orbit.scaled(depth / 2.0).point(0.5 + unit.x, 0.5 + unit.y)
    }

    /// The angle of a node, or of the gap between two. The first is on the left, and the ring is
    /// symmetrical.
    pub fn turn(&self, id: f32) -> f32 {
        const LEFT: f32 = 0.75;
        let skipped = self.first_id_on_ring();
        let places = self.homes.len() - skipped;
        let offset = if places.is_multiple_of(2) { 0.5 } else { 0.25 };
        LEFT + (id - skipped as f32 + offset) / places as f32
    }

    /// The point at an angle, and at a share of the ring's radius.
    pub fn point(&self, turn: f32, depth: f32) -> Point {
        self.stretched(Point::default().on_circle(1.0, turn), depth)
    }

    /// The inverse of `point`.
    pub fn turn_and_depth(&self, point: Point) -> (f32, f32) {
        let share = |offset: f32, diameter: f32| 2.0 * offset / diameter.max(1.0);
        let unit = Point::new(
            share(point.x - self.centre.x, self.orbit.w),
            share(point.y - self.centre.y, self.orbit.h),
        );
        (Point::default().turn_to(unit), Point::default().distance_to(unit))
    }

    /// The depth of the outer edge of the nodes.
    pub fn outer_depth(&self) -> f32 {
        1.0 + 2.0 * self.radius / self.orbit.w.max(self.orbit.h).max(1.0)
    }

    /// A node at its place on the ring.
    pub fn home(&self, id: NodeId) -> Disc {
        let radius = if self.hub == Some(id) { self.large_radius } else { self.radius };
        Disc { centre: self.homes.get(usize::from(id)).copied().unwrap_or(self.centre), radius }
    }

    /// A node where it is drawn largest.
    pub fn disc(&self, id: NodeId) -> Disc {
        let enlarged = self.close_up.iter().find(|(known, _)| *known == id);
        enlarged.map_or(self.home(id), |(_, centre)| Disc {
            centre: *centre,
            radius: self.large_radius,
        })
    }

    /// Whether a node is large enough for a name and a timer.
    pub fn is_large(&self, id: NodeId) -> bool {
        self.formation != Formation::Crowd || self.disc(id).radius > self.radius
    }

    /// The route of a message between two nodes on the ring. It keeps to the right, so that a reply
    /// does not cover its request.
    pub fn route(&self, from: NodeId, to: NodeId) -> Curve {
        /// How far a route is drawn towards the middle.
        const BEND: f32 = 0.62;
        let is_straight = self.formation == Formation::Mesh || self.hub.is_some();
        self.route_between(self.home(from), self.home(to), if is_straight { 0.0 } else { BEND })
    }

    /// The route between two nodes of a probe, which may be enlarged in the middle.
    pub fn probe_route(&self, from: NodeId, to: NodeId) -> Curve {
        if self.close_up.is_empty() {
            self.route(from, to)
        } else {
            self.route_between(self.disc(from), self.disc(to), 0.0)
        }
    }

    fn route_between(&self, a: Disc, b: Disc, bend: f32) -> Curve {
        /// A route keeps this share of a radius to the right, up to a limit.
        const ASIDE: f32 = 0.16;
        const MAX_ASIDE_PX: f32 = 5.0;
        /// It begins and ends this many radii from the centres, outside the timers.
        const CLEARANCE: f32 = 1.22;

        // Shift the whole route sideways, at a right angle to the line from `a` to `b`.
        let aside = (a.radius.min(b.radius) * ASIDE).min(MAX_ASIDE_PX)
            / a.centre.distance_to(b.centre).max(1.0);
        let shifted = |at: Point| {
            at.moved((a.centre.y - b.centre.y) * aside, (b.centre.x - a.centre.x) * aside)
        };

        let bent = a.centre.along(b.centre, 0.5).along(self.centre, bend);
        let end_at = |disc: Disc| {
            let clearance = (disc.radius * CLEARANCE).min(disc.centre.distance_to(bent));
            disc.centre.towards(bent, clearance)
        };
        let from = end_at(a);
        let to = end_at(b);
        let control = if bend > 0.0 { bent } else { from.along(to, 0.5) };
        Curve { from: shifted(from), control: shifted(control), to: shifted(to) }
    }
}
