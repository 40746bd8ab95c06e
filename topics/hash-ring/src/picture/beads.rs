//! A few keys, each with its shape: on the ring, and in flight from one server to another.

use super::handover::{transfer_of, transfers};
use super::ring::{Ring, clockwise};
use super::{Picture, pale};
use crate::subjects;
use crate::world::{Cause, NONE, Transfer};
use draw::motion::{ease, lerp};
use draw::scene::{Ink, Token};
use sketch::sizes::{MEDIUM, THIN};
use sketch::{Area, Path, Point, Sketch, Style, faded};

/// The size of a key's shape, as a multiple of the radius of its disc.
const SHAPE_IN_DISC: f32 = 1.25;
/// Keys that fly between the same servers take this many ways side by side.
const LANES: usize = 2;
/// The share of its way in which a key grows out of one rack, and in which it shrinks into the
/// other.
const DOORWAY: f32 = 0.2;

/// The way from one post to another, along the inside of the ring.
#[derive(Clone, Copy, PartialEq)]
pub struct Flight {
    from: f32,
    to: f32,
}

impl Flight {
    /// The point after a share of the way. A higher `lane`, up to 1, swings further inwards.
    pub fn at(self, ring: &Ring, lane: f32, share: f32) -> Point {
        let swing = 4.0 * share * (1.0 - share) * lerp(0.06, 0.2, lane) * ring.radius;
        // Inner lanes begin and end further apart, so that they lie around the outer ones.
        let margin = ring.turns(lerp(0.4, -0.2, lane) * ring.rack).copysign(self.to - self.from);
        let turn = lerp(self.from + margin, self.to - margin, lerp(share, ease(share), lane / 2.0));
        ring.at(turn, lerp(0.75, 0.9, lane) * ring.rack + swing)
    }

    fn path(self, ring: &Ring, lane: f32, from: f32, to: f32) -> Path {
        const PIECES: u8 = 16;
        Path::through(
            (0..=PIECES)
                .map(|it| self.at(ring, lane, lerp(from, to, f32::from(it) / f32::from(PIECES)))),
        )
    }
}

impl Picture<'_> {
    /// The product that a key names, or the sign of a key.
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

    /// A key that stands out.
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

    pub(super) fn key_thing(&self, sketch: &mut Sketch, at: Point, radius: f32, rank: u32) {
        let id = self.key_id(rank);
        sketch.hit_area(
            Area::of_disc(at, 0.8 * radius),
            subjects::key(id),
            &self.world.key_name(id),
        );
    }

    pub(super) fn position_of(&self, rank: u32) -> u64 {
        self.world.setup.position.get(rank as usize).copied().unwrap_or(0)
    }

    /// The owner of a key. During a drag, it is the server that would get it.
    pub(super) fn owner_of(&self, ring: &Ring, rank: u32) -> u16 {
        match self.stage.held {
            Some(_) => ring
                .posts_from(self.position_of(rank))
                .find(|post| !post.is_gone)
                .map_or(NONE, |post| post.id),
            None => self.world.owner.get(rank as usize).copied().unwrap_or(NONE),
        }
    }

    pub(super) fn flight(&self, ring: &Ring, transfer: &Transfer) -> Option<Flight> {
        let post =
            |id: u16| ring.posts_from(self.position_of(transfer.rank)).find(|post| post.id == id);
        let from = match self.change().map(|change| change.cause) {
            // A point that gives keys away by moving now stands before them.
            Some(Cause::Move(id)) if id == transfer.from => {
                ring.posts_from(self.position_of(transfer.rank))
                    .filter(|post| post.id == id)
                    .last()?
                    .turn
            }
            _ => post(transfer.from)?.turn,
        };
        let way = clockwise(from, post(transfer.to)?.turn);
        Some(Flight { from, to: from + if way > 0.5 { way - 1.0 } else { way } })
    }

    pub(super) fn draw_beads(&self, sketch: &mut Sketch, ring: &Ring) {
        for (rank, turn) in (0..).zip(&ring.beads) {
            let at = ring.at(*turn, 0.0);
            let colour = self.key_hue(self.owner_of(ring, rank));
            let is_lost = self.world.lost.binary_search(&rank).is_ok();
            let ink = match transfer_of(self.world, rank) {
                _ if is_lost => pale(Token::Soft),
                Some((nth, transfer)) if self.progress(nth) < 1.0 => pale(self.hue(transfer.from)),
                _ => colour.into(),
            };
            self.key_thing(sketch, at, ring.bead, rank);
            sketch.circle(
                at,
                ring.bead - THIN / 2.0,
                Style::filled(Token::Card).outlined(faded(colour), THIN),
            );
            self.draw_shape(sketch, at, SHAPE_IN_DISC * ring.bead, self.key_bytes(rank), ink);
            if is_lost {
                sketch.cross(at, ring.bead / 2.0);
            }
        }
        if !ring.beads.is_empty() && self.change().is_some() {
            self.draw_flights(sketch, ring);
        }
    }

    /// When all keys have landed, one arrow stays for each way that they took.
    fn draw_flights(&self, sketch: &mut Sketch, ring: &Ring) {
        let mut flying = Vec::new();
        let mut last = None;
        for (nth, transfer) in transfers(self.world).iter().enumerate() {
            let Some(flight) = self.flight(ring, transfer) else { continue };
            let way = self.progress(nth);
            let colour = self.hue(transfer.from);
            let lane = (nth % LANES) as f32 / (LANES - 1) as f32;
            if way < 1.0 {
                sketch.path(&flight.path(ring, lane, 0.0, way), Style::line(pale(colour), MEDIUM));
                sketch.arrow_along(
                    &flight.path(ring, lane, way, 1.0),
                    Style::line(colour, THIN).dashed(),
                );
                let rack = ring.at(if way < 0.5 { flight.from } else { flight.to }, 0.0);
                let outside = (way.min(1.0 - way) / DOORWAY).min(1.0);
                let radius = lerp(0.5, 1.0, outside) * ring.bead;
                flying.push((
                    rack.along(flight.at(ring, lane, way), outside),
                    radius,
                    transfer.rank,
                    colour,
                ));
            } else if last.replace(flight) != Some(flight) {
                sketch.arrow_along(&flight.path(ring, 0.0, 0.0, 1.0), Style::line(colour, MEDIUM));
            }
        }
        for (at, radius, rank, colour) in flying {
            sketch.circle(at, radius + THIN, Style::filled(Token::Card));
            self.draw_disc(sketch, at, radius, self.key_bytes(rank), colour);
        }
    }
}
