//! The geometry of the ring: where its servers and keys are drawn.
//!
//! A *position* is a hash, from 0 to 2^64. An *angle* is in turns, from 0 to 1, clockwise from the
//! top. On a ring with few points, each point is a *marker* with a server's icon, and with few
//! keys, each key is a disc. These are pushed apart so that they do not overlap, so their angles
//! may differ a little from their positions.

use super::gestures::DraggedServer;
use super::layout::{FEW_KEYS, MOST_STACKS};
use crate::points::position_at;
use crate::world::World;
use sim::order;
use sketch::sizes::LINE_HEIGHT;
use sketch::{Area, Em, Point, Size, Sketch};
use std::f32::consts::TAU;

/// The room for a name left and right of the ring.
const NAME_WIDTH: Em = Em(4.4);
/// The ring shrinks for custom names up to this width. Longer ones are shortened.
const MAX_CUSTOM_NAME_WIDTH: Em = Em(6.0);
// The side of an icon and the radius of a key's disc, as shares of the ring's radius, unless the
// ring is crowded.
const ICON_SHARE: f32 = 0.19;
const DISC_SHARE: f32 = 0.068;
/// On a ring with a smaller radius, discs take more of it, so that their products can be told
/// apart.
const SMALL_RADIUS_PX: f32 = 140.0;
/// With many keys, the lengths of the arcs matter, so icons are smaller and push each other less.
const SCALE_AMONG_DOTS: f32 = 0.75;
/// How much of the ring an icon takes, as a multiple of its side: on a slope, its corners count.
const ICON_SPAN: f32 = 1.3;
/// Icons and discs shrink until they cover at most this share of the ring.
const MOST_COVERED: f32 = 0.92;

/// A server's icon at one of its points.
#[derive(Clone, Copy)]
pub struct Marker {
    pub server: u16,
    pub position: u64,
    /// Where it is drawn: at its position, unless it has to make room.
    pub angle: f32,
    /// The server is down or has just left, and owns nothing.
    pub is_gone: bool,
}

/// Lengths are in pixels.
#[derive(Default)]
pub struct Ring {
    pub room: Area,
    pub centre: Point,
    /// To the middle of the line.
    pub radius: f32,
    /// The width of the ring's line.
    pub thickness: f32,
    pub icon_size: f32,
    pub disc_radius: f32,
    /// In clockwise order. A ring with many points has none.
    pub markers: Vec<Marker>,
    /// The angle of each key's disc, by the key's rank. With many keys it is empty, and they are
    /// dots inside the ring.
    pub disc_angles: Vec<f32>,
    /// Whether the markers have their names beside them, and not only their initials.
    pub has_names: bool,
    /// The icon of a spare server in the corner, which the reader can drag onto the ring.
    pub spare: Option<Area>,
}

/// The true angle of a position.
pub fn exact_angle(position: u64) -> f32 {
    (position as f64 / u64::MAX as f64) as f32
}

/// How far it is from one angle to another, clockwise.
pub fn clockwise(from: f32, to: f32) -> f32 {
    to - from - (to - from).floor()
}

impl Ring {
    pub fn new(sketch: &Sketch, world: &World, room: Area, has_spare: bool) -> Ring {
        let mut ring = Ring { room, centre: room.middle(), ..Ring::default() };
        let has_markers = world.has_few_points();

        let mut inside_labels = room;
        if has_markers {
            ring.add_markers(world);
            let is_roomy = sketch.size != Size::Phone || room.w >= sketch.stage().w;
            ring.has_names = is_roomy && world.setup.initial_servers <= MOST_STACKS;
            let line = LINE_HEIGHT * sketch.em;
            let label_width = if ring.has_names { name_width(sketch, world) } else { line };
            inside_labels = room.padded(label_width, line);
        }

        // Half an icon sticks out on each side.
        ring.radius = (inside_labels.shorter_side() / (2.0 + ICON_SHARE)).max(1.0);
        ring.thickness = ring.radius * if has_markers { 0.058 } else { 0.085 };
        if has_spare && has_markers {
            let side = ICON_SHARE * ring.radius;
            ring.spare = Some(room.inset(sketch.space.small).top_part(side).left_part(side));
        }
        ring.arrange(world);
        ring
    }

    fn add_markers(&mut self, world: &World) {
        for point in world.placement.points() {
            let server = world.id_of(point.server);
            self.insert(Marker { server, position: point.position, angle: 0.0, is_gone: false });
        }
        for &(server, position) in &world.former_points {
            self.insert(Marker { server, position, angle: 0.0, is_gone: true });
        }
    }

    /// Inserts a marker in clockwise order. It gets its angle from `arrange`.
    fn insert(&mut self, new: Marker) {
        let is_before =
            |marker: &Marker| (marker.position, marker.server) < (new.position, new.server);
        self.markers.insert(self.markers.partition_point(is_before), new);
    }

    /// Makes the ring what it will be if the reader lets go now.
    pub fn preview_drop(&mut self, world: &World, dragged: DraggedServer) {
        let server = dragged.id;
        match dragged.degrees {
            // Off the ring, the server leaves with all its points.
            None => self.markers.retain(|marker| marker.server != server),
            Some(degrees) => {
                let is_dragged = |marker: &Marker| {
                    marker.server == server && Some(marker.position) == dragged.origin
                };
                self.markers.retain(|marker| !is_dragged(marker));
                let position = position_at(degrees);
                self.insert(Marker { server, position, angle: 0.0, is_gone: false });
            }
        }
        self.arrange(world);
    }

    /// Gives icons and discs their sizes and angles. They keep their order, so each key stays on
    /// its owner's arc.
    fn arrange(&mut self, world: &World) {
        let all_keys = world.setup.positions.as_slice();
        let keys = if all_keys.len() <= FEW_KEYS { all_keys } else { &[] };
        self.choose_sizes(keys.len());

        // Keys and markers are numbered together, the keys first.
        let marker_positions = self.markers.iter().map(|marker| marker.position);
        let mut sorted: Vec<(u64, u32)> =
            keys.iter().copied().chain(marker_positions).zip(0..).collect();
        order::sort(&mut sorted);

        let extent = |&(position, number): &(u64, u32)| {
            let is_key = (number as usize) < keys.len();
            let pixels = if is_key { self.disc_radius } else { ICON_SPAN * self.icon_size / 2.0 };
            Extent { angle: exact_angle(position), half_width: self.angle_of_pixels(pixels) }
        };
        let mut extents: Vec<Extent> = sorted.iter().map(extent).collect();
        // Without markers, the arcs are at their true angles, and so the keys must be.
        if self.has_markers() {
            push_apart(&mut extents);
        }

        self.disc_angles.clear();
        for ((_, number), extent) in sorted.into_iter().zip(extents) {
            match (number as usize).checked_sub(keys.len()) {
                Some(marker) => self.markers[marker].angle = extent.angle,
                None => self.disc_angles.push(extent.angle),
            }
        }
    }

    fn choose_sizes(&mut self, discs: usize) {
        let has_large_discs = discs <= FEW_KEYS / 3 || self.radius < SMALL_RADIUS_PX;
        let disc_share = if has_large_discs { DISC_SHARE * 1.3 } else { DISC_SHARE };

        // The length of the ring that all need at their full size, in radii.
        let for_icons = ICON_SPAN * ICON_SHARE * self.markers.len() as f32;
        let for_discs = 2.0 * disc_share * discs as f32;
        let largest_scale = if discs == 0 { SCALE_AMONG_DOTS } else { 1.0 };
        let scale = (MOST_COVERED * TAU / (for_icons + for_discs)).min(largest_scale);

        let scaled_radius = self.radius * scale;
        self.icon_size = ICON_SHARE * scaled_radius;
        self.disc_radius = disc_share * scaled_radius;
    }

    pub fn has_markers(&self) -> bool {
        !self.markers.is_empty()
    }

    /// Whether the keys are discs on the ring, and not dots inside it.
    pub fn has_discs(&self) -> bool {
        !self.disc_angles.is_empty()
    }

    /// The angle at which a position is drawn. It is interpolated between the markers before and
    /// after the position, which may have been pushed aside.
    pub fn drawn_angle(&self, position: u64) -> f32 {
        let next = self.markers_from(position).next();
        let previous = self.markers_from(position).last();
        let Some((next, previous)) = next.zip(previous) else { return exact_angle(position) };

        let arc_length = next.position.wrapping_sub(previous.position);
        if arc_length == 0 {
            return exact_angle(position);
        }
        let drawn_arc = clockwise(previous.angle, next.angle);
        let into_arc = exact_angle(position.wrapping_sub(previous.position));
        previous.angle + drawn_arc * into_arc / exact_angle(arc_length)
    }

    /// All markers, clockwise from a position.
    pub fn markers_from(&self, position: u64) -> impl Iterator<Item = &Marker> {
        let first = self.markers.partition_point(|marker| marker.position < position);
        let (before, after) = self.markers.split_at(first);
        after.iter().chain(before)
    }

    /// The angle that so many pixels of the ring take.
    pub fn angle_of_pixels(&self, pixels: f32) -> f32 {
        pixels / (TAU * self.radius)
    }

    /// The point at an angle, `depth` pixels inside the ring.
    pub fn at(&self, angle: f32, depth: f32) -> Point {
        self.centre.on_circle(self.radius - depth, angle)
    }

    pub fn icon_of(&self, marker: &Marker) -> Area {
        Area::around(self.at(marker.angle, 0.0), self.icon_size, self.icon_size)
    }
}

/// The part of the ring that an icon or a disc covers, in turns.
struct Extent {
    angle: f32,
    half_width: f32,
}

/// Moves neighbours on a circle apart until none overlap. They must be in clockwise order.
fn push_apart(extents: &mut [Extent]) {
    const ROUNDS: usize = 200;
    for _ in 0..ROUNDS {
        for index in 0..extents.len() {
            // The first one follows the last, one turn later.
            let (next, lap) = if index + 1 == extents.len() { (0, 1.0) } else { (index + 1, 0.0) };
            let end = extents[index].angle + extents[index].half_width;
            let next_start = extents[next].angle + lap - extents[next].half_width;

            let overlap = (end - next_start).max(0.0);
            extents[index].angle -= overlap / 2.0;
            extents[next].angle += overlap / 2.0;
        }
    }
}

/// The room for the servers' names on each side of the ring.
fn name_width(sketch: &Sketch, world: &World) -> f32 {
    let mut width = NAME_WIDTH * sketch.em;
    if let Some(names) = world.short_names() {
        for index in 0..world.setup.initial_servers {
            let name = sketch.name_within(&names, index, MAX_CUSTOM_NAME_WIDTH * sketch.em);
            width = width.max(sketch.width_of(&name) + sketch.space.small);
        }
    }
    width
}
