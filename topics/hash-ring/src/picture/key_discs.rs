//! A few keys, each as a disc with its product's shape: on the ring, and during a handover in
//! flight from one server's icon to another.
//!
//! A key's *rank* is its index in clockwise order. Angles are in turns, and *progress* is from 0 to
//! 1.

use super::Picture;
use super::appearance::pale;
use super::handover::first_transfer_of;
use super::ring::{Ring, clockwise};
use crate::change::Cause;
use crate::handover::Transfer;
use crate::servers::NO_SERVER;
use crate::subjects;
use draw::motion::{ease, lerp};
use draw::scene::{Ink, Token};
use sketch::sizes::{MEDIUM, THIN};
use sketch::{Area, Path, Point, Sketch, Style, faded};

/// The size of a key's shape, as a multiple of the radius of its disc.
const SHAPE_IN_DISC: f32 = 1.25;
/// Keys that fly between the same servers use this many lanes side by side.
const LANES: usize = 2;
/// The share of its flight in which a key grows out of one icon, and in which it shrinks into the
/// other.
const TAKE_OFF_SHARE: f32 = 0.2;

/// The route from one server's icon to another, along the inside of the ring.
#[derive(Clone, Copy, PartialEq)]
pub struct Route {
    from_angle: f32,
    to_angle: f32,
}

impl Route {
    /// A point on the route. `lane` is from 0 to 1, and a higher lane swings further inwards.
    pub fn at(self, ring: &Ring, lane: f32, progress: f32) -> Point {
        // Inner lanes begin and end further apart, so that they lie around the outer ones.
        let inset = ring.angle_of_pixels(lerp(0.4, -0.2, lane) * ring.icon_size);
        let inset = inset.copysign(self.to_angle - self.from_angle);
        let eased = lerp(progress, ease(progress), lane / 2.0);
        let angle = lerp(self.from_angle + inset, self.to_angle - inset, eased);

        // The parabola is 0 at both ends, and 1 in the middle.
        let parabola = 4.0 * progress * (1.0 - progress);
        let swing = parabola * lerp(0.06, 0.2, lane) * ring.radius;
        ring.at(angle, lerp(0.75, 0.9, lane) * ring.icon_size + swing)
    }

    /// The part of the route between two values of progress.
    fn path(self, ring: &Ring, lane: f32, from: f32, to: f32) -> Path {
        const PIECES: u8 = 16;
        let progress_at = |piece: u8| lerp(from, to, f32::from(piece) / f32::from(PIECES));
        Path::through((0..=PIECES).map(|piece| self.at(ring, lane, progress_at(piece))))
    }
}

struct FlyingKey {
    rank: u32,
    at: Point,
    radius: f32,
    colour: Token,
}

impl Picture<'_> {
    /// The product that a key names, or else the symbol of a key.
    pub(super) fn draw_shape(
        &self,
        sketch: &mut Sketch,
        at: Point,
        size: f32,
        key: &[u8],
        ink: Ink,
    ) {
        match self.world.product(key) {
            Some(product) => sketch.product(at, size, product, ink),
            None => sketch.key(at, size, ink.token),
        }
    }

    /// A key's shape on a solid disc, so that it stands out.
    pub(super) fn draw_disc(
        &self,
        sketch: &mut Sketch,
        at: Point,
        radius: f32,
        key: &[u8],
        colour: Token,
    ) {
        sketch.circle(at, radius, Style::filled(colour));
        self.draw_shape(sketch, at, SHAPE_IN_DISC * radius, key, Token::Card.into());
    }

    /// Lets the reader point at a key, and select it.
    pub(super) fn add_key_hit_area(&self, sketch: &mut Sketch, at: Point, radius: f32, rank: u32) {
        let id = self.key_id(rank);
        let area = Area::of_disc(at, 0.8 * radius);
        sketch.hit_area(area, subjects::key(id), &self.world.key_name(id));
    }

    /// The owner of a key. During a drag, it is the server that would get it.
    pub(super) fn shown_owner(&self, ring: &Ring, rank: u32) -> u16 {
        if self.layout.dragged.is_none() {
            return self.world.owner_by_rank(rank as usize);
        }
        let next_marker = ring.markers_from(self.key_position(rank)).find(|marker| !marker.is_gone);
        next_marker.map_or(NO_SERVER, |marker| marker.server)
    }

    /// `None` unless both servers of the transfer have icons on the ring.
    pub(super) fn route(&self, ring: &Ring, transfer: &Transfer) -> Option<Route> {
        let markers_of = |server: u16| {
            let from_key = ring.markers_from(self.key_position(transfer.rank));
            from_key.filter(move |marker| marker.server == server)
        };
        // A point that gives keys away by moving is now just before them, and not after them.
        let has_sender_moved =
            self.shown_change().is_some_and(|change| change.cause == Cause::Move(transfer.from));
        let mut senders = markers_of(transfer.from);
        let sender = if has_sender_moved { senders.last()? } else { senders.next()? };
        let receiver = markers_of(transfer.to).next()?;

        // Keys take the shorter way around.
        let distance = clockwise(sender.angle, receiver.angle);
        let signed_distance = if distance > 0.5 { distance - 1.0 } else { distance };
        Some(Route { from_angle: sender.angle, to_angle: sender.angle + signed_distance })
    }

    pub(super) fn draw_key_discs(&self, sketch: &mut Sketch, ring: &Ring) {
        for (rank, angle) in (0..).zip(&ring.disc_angles) {
            self.draw_key_on_ring(sketch, ring, rank, ring.at(*angle, 0.0));
        }
        if ring.has_discs() && self.shown_change().is_some() {
            self.draw_flights(sketch, ring);
        }
    }

    fn draw_key_on_ring(&self, sketch: &mut Sketch, ring: &Ring, rank: u32, at: Point) {
        let radius = ring.disc_radius;
        let colour = self.key_colour(self.shown_owner(ring, rank));
        let is_lost = self.world.is_lost(rank);
        let shape_ink = if is_lost {
            pale(Token::Soft)
        } else if let Some((nth, transfer)) = first_transfer_of(self.world, rank)
            && self.progress(nth) < 1.0
        {
            pale(self.colour(transfer.from))
        } else {
            colour.into()
        };

        self.add_key_hit_area(sketch, at, radius, rank);
        let disc_style = Style::filled(Token::Card).outlined(faded(colour), THIN);
        sketch.circle(at, radius - THIN / 2.0, disc_style);
        self.draw_shape(sketch, at, SHAPE_IN_DISC * radius, self.key_bytes(rank), shape_ink);
        if is_lost {
            sketch.cross(at, radius / 2.0);
        }
    }

    /// Each flying key has a trail behind it and a dashed arrow ahead. When the keys have landed,
    /// one arrow stays for each route that they took.
    fn draw_flights(&self, sketch: &mut Sketch, ring: &Ring) {
        let mut flying_keys = Vec::new();
        let mut last_finished_route = None;
        for (nth, transfer) in self.world.transfers().iter().enumerate() {
            let Some(route) = self.route(ring, transfer) else { continue };
            let progress = self.progress(nth);
            let colour = self.colour(transfer.from);

            if progress < 1.0 {
                let lane = (nth % LANES) as f32 / (LANES - 1) as f32;
                let behind = route.path(ring, lane, 0.0, progress);
                let ahead = route.path(ring, lane, progress, 1.0);
                sketch.path(&behind, Style::line(pale(colour), MEDIUM));
                sketch.arrow_along(&ahead, Style::line(colour, THIN).dashed());

                let (at, radius) = flying_disc(ring, route, lane, progress);
                flying_keys.push(FlyingKey { rank: transfer.rank, at, radius, colour });
            } else if last_finished_route != Some(route) {
                last_finished_route = Some(route);
                sketch.arrow_along(&route.path(ring, 0.0, 0.0, 1.0), Style::line(colour, MEDIUM));
            }
        }

        // The discs come last, so that they lie above all arrows.
        for FlyingKey { rank, at, radius, colour } in flying_keys {
            sketch.circle(at, radius + THIN, Style::filled(Token::Card));
            self.draw_disc(sketch, at, radius, self.key_bytes(rank), colour);
        }
    }
}

/// The centre and radius of a flying key. Near both ends, it is smaller and closer to the icon.
fn flying_disc(ring: &Ring, route: Route, lane: f32, progress: f32) -> (Point, f32) {
    let nearer_end = if progress < 0.5 { route.from_angle } else { route.to_angle };
    let icon = ring.at(nearer_end, 0.0);
    // 0 inside the icon, and 1 in full flight.
    let emerged = (progress.min(1.0 - progress) / TAKE_OFF_SHARE).min(1.0);

    let centre = icon.along(route.at(ring, lane, progress), emerged);
    (centre, lerp(0.5, 1.0, emerged) * ring.disc_radius)
}
