//! Many keys, as dots: in a *belt* inside the ring, each at the angle of its position, or without a
//! ring in a pile beside each server's row.
//!
//! Dots at rest are part of the cached backdrop. Those of a handover are drawn for each frame. A
//! key's *rank* is its index in the order of the positions.

use super::Picture;
use super::appearance::pale;
use super::handover::{HALFWAY, first_transfer_of};
use super::layout::ServerForm;
use super::piles::Fate;
use super::ring::Ring;
use crate::handover::Transfer;
use crate::subjects;
use draw::motion::{lerp, quad};
use draw::scene::{Ink, Picks, Token};
use sketch::sizes::THIN;
use sketch::{Path, Point, Sketch, Style, Swarm};
use std::f32::consts::PI;

/// With more keys, a ring shows a sample, and other pictures paint pixels.
const MOST_DOTS: usize = 3_000;
const SMALLEST_SAMPLE: usize = 300;
/// The room that a dot needs on a ring, in square pixels.
const DOT_ROOM: f32 = 16.0;
// Between which shares of the ring's radius the dots lie.
pub const BELT_INSIDE: f32 = 0.63;
const BELT_OUTSIDE: f32 = 0.87;
/// How much larger a dot on the ring is if the latest change moved its key.
const MOVED_SCALE: f32 = 1.25;

/// A number from 0 to 1 that looks random, and is far from the numbers for neighbouring indices:
/// the fractional part of `index` times the golden ratio.
pub fn scattered(index: u32) -> f32 {
    index.wrapping_mul(0x9e37_79b9) as f32 / u32::MAX as f32
}

fn belt_area(ring: &Ring) -> f32 {
    PI * ring.radius * ring.radius * (BELT_OUTSIDE * BELT_OUTSIDE - BELT_INSIDE * BELT_INSIDE)
}

/// A key or replica where it is after the latest change.
struct Dot {
    rank: u32,
    at: Point,
    /// The server whose colour it has.
    server: u16,
    fate: Fate,
}

impl Picture<'_> {
    /// One key in so many is drawn.
    pub(super) fn sample_step(&self) -> u32 {
        let Some(ring) = &self.layout.ring else { return 1 };
        let room_for = ((belt_area(ring) / DOT_ROOM) as usize).clamp(SMALLEST_SAMPLE, MOST_DOTS);
        self.world.setup.keys.len().div_ceil(room_for).max(1) as u32
    }

    /// The radius of a key, in any form of the picture.
    pub(super) fn key_radius(&self) -> f32 {
        if let Some(ring) = &self.layout.ring {
            if ring.has_discs() {
                return ring.disc_radius;
            }
            let dots = self.world.setup.keys.len() as f32 / self.sample_step() as f32;
            let spacing = (belt_area(ring) / dots).sqrt();
            (0.28 * spacing).clamp(1.4, 6.0)
        } else if let Some(piles) = &self.layout.piles {
            0.38 * piles.cell_size
        } else if let Some(stacks) = &self.layout.stacks {
            0.45 * stacks.piles.cell_size
        } else {
            2.0
        }
    }

    /// Where a key is at rest, in any form of the picture.
    pub(super) fn key_centre(&self, rank: u32) -> Option<Point> {
        if let Some(ring) = &self.layout.ring {
            Some(self.key_centre_on(ring, rank))
        } else if let Some(piles) = &self.layout.piles {
            piles.end_of(rank)
        } else if let Some(stacks) = &self.layout.stacks {
            stacks.piles.end_of(rank)
        } else {
            let owner = self.world.owners.get(rank as usize)?;
            Some(self.layout.server_area(*owner).middle())
        }
    }

    fn key_centre_on(&self, ring: &Ring, rank: u32) -> Point {
        if let Some(angle) = ring.disc_angles.get(rank as usize) {
            return ring.at(*angle, 0.0);
        }
        let share_of_radius = lerp(BELT_INSIDE, BELT_OUTSIDE, scattered(rank / self.sample_step()));
        ring.centre
            .on_circle(share_of_radius * ring.radius, ring.drawn_angle(self.key_position(rank)))
    }

    fn paints_pixels(&self) -> bool {
        self.layout.ring.is_none() && self.world.setup.keys.len() > MOST_DOTS
    }

    /// A `Swarm` is a batch of dots.
    fn empty_swarm(&self) -> Swarm {
        if self.paints_pixels() {
            Swarm::of_pixels((2.2 * self.key_radius()).clamp(1.0, 3.0))
        } else {
            Swarm::default()
        }
    }

    fn dot_ink(&self, dot: &Dot) -> Ink {
        if self.stands_out(dot) && !self.hides_owners() {
            self.colour(dot.server).into()
        } else {
            pale(self.key_colour(dot.server))
        }
    }

    /// Whether a dot has its full colour.
    fn stands_out(&self, dot: &Dot) -> bool {
        let world = self.world;
        if self.layout.dragged.is_some() {
            return true;
        }
        if let Some(selected) = self.view.lit() {
            return selected == subjects::server(dot.server);
        }
        if let Some(fullest) = self.fullest {
            return fullest == dot.server;
        }
        if !self.is_about_action() {
            return world.lookup.is_none();
        }

        // After a change, the keys that moved stand out, unless lost keys or a hot key matter more.
        if !world.lost.is_empty() || world.hot_key.is_some() {
            return false;
        }
        dot.fate != Fate::Stays || world.transfers().is_empty()
    }

    /// The keys that are not on their way. A lost key is a cross. `picks` gets the places at which
    /// the reader can point at keys.
    pub(super) fn resting_dots(&self, sketch: &mut Sketch, picks: &mut Picks) -> Swarm {
        let radius = self.key_radius();
        let enlarges_moved = self.layout.ring.is_some() && self.shown_change().is_some();
        let moved_radius = if enlarges_moved { MOVED_SCALE * radius } else { radius };

        let mut swarm = self.empty_swarm();
        let mut crosses = Path::default();
        self.for_each_dot(&mut |dot| {
            picks.at.push((dot.at.x, dot.at.y, self.key_id(dot.rank)));
            match dot.fate {
                Fate::Lost if self.paints_pixels() => swarm.add(dot.at, radius, Token::Red.into()),
                Fate::Lost => {
                    crosses = std::mem::take(&mut crosses).with_cross(dot.at, radius.max(THIN));
                }
                Fate::Stays => swarm.add(dot.at, radius, self.dot_ink(&dot)),
                // `moving_dots` draws these until the handover ends.
                Fate::Moves | Fate::Copied if self.is_handing_over() => {}
                Fate::Moves | Fate::Copied => swarm.add(dot.at, moved_radius, self.dot_ink(&dot)),
            }
        });
        sketch.path(&crosses, Style::line(Token::Red, THIN));
        swarm
    }

    fn for_each_dot(&self, visit: &mut impl FnMut(Dot)) {
        let has_selection = self.view.lit().is_some();
        if let Some(piles) = &self.layout.piles {
            for replica in &piles.replicas {
                // A pile already shows who has a key, so its colour can show where it came from.
                let server = if has_selection { replica.to } else { replica.from };
                visit(Dot { rank: replica.rank, at: replica.end, server, fate: replica.fate });
            }
        } else if let Some(ring) = &self.layout.ring
            && !ring.has_discs()
        {
            for rank in (0..self.world.owners.len() as u32).step_by(self.sample_step() as usize) {
                visit(self.dot_in_belt(ring, rank));
            }
        }
    }

    fn dot_in_belt(&self, ring: &Ring, rank: u32) -> Dot {
        let at = self.key_centre_on(ring, rank);
        let owner = self.shown_owner(ring, rank);
        let Some((_, transfer)) = first_transfer_of(self.world, rank) else {
            let fate = if self.world.is_lost(rank) { Fate::Lost } else { Fate::Stays };
            return Dot { rank, at, server: owner, fate };
        };

        // A key that has moved has the colour of the server that got it. With replicas, that may
        // not be its owner.
        let shows_receiver = self.shown_change().is_some() && self.view.lit().is_none();
        let server = if shows_receiver { transfer.to } else { owner };
        Dot { rank, at, server, fate: Fate::Moves }
    }

    /// The keys of a handover. Outside piles, each takes the colour of its new server halfway.
    pub(super) fn moving_dots(&self, sketch: &Sketch) -> Swarm {
        let layout = self.layout;
        let mut swarm = self.empty_swarm();
        let keys_have_shapes =
            layout.stacks.is_some() || layout.ring.as_ref().is_some_and(Ring::has_discs);
        if !self.is_handing_over() || keys_have_shapes {
            return swarm;
        }

        let radius = self.key_radius();
        let step = self.sample_step();
        let colours: Vec<Token> =
            (0..self.world.servers.len() as u16).map(|id| self.colour(id)).collect();
        // The travelling replicas of piles are in the order of the transfers.
        let piled_replicas = layout.piles.iter().flat_map(|piles| &piles.replicas);
        let mut travelling_in_piles = piled_replicas.filter(|replica| replica.travels());

        for (nth, transfer) in self.world.transfers().iter().enumerate() {
            if !transfer.rank.is_multiple_of(step) {
                continue;
            }
            let progress = self.progress(nth);
            let is_flying = 0.0 < progress && progress < 1.0;
            let has_senders_colour = progress < HALFWAY || layout.piles.is_some();
            let server = if has_senders_colour { transfer.from } else { transfer.to };
            let ink = colours.get(usize::from(server)).copied().unwrap_or(Token::Red).into();

            if let Some(replica) = travelling_in_piles.next() {
                swarm.add(replica.start.along(replica.end, progress), radius, ink);
            } else if let Some(ring) = &layout.ring {
                // The key's dot stays in the belt, and a second one flies.
                let radius = MOVED_SCALE * radius;
                swarm.add(self.key_centre_on(ring, transfer.rank), radius, ink);
                if is_flying {
                    let at = self.flying_dot(ring, nth, transfer, progress);
                    let at = sketch.disc_inside(at, radius);
                    if !layout.has_text_near(at, radius) {
                        swarm.add(at, radius, ink);
                    }
                }
            } else if is_flying {
                let at =
                    self.flight_end(transfer.from).along(self.flight_end(transfer.to), progress);
                swarm.add(at, radius, ink);
            }
        }
        swarm
    }

    /// Where the `nth` transfer is. It flies between the servers' icons on the ring if they have
    /// any, and otherwise between their rows, in a curve that bends towards the key's dot.
    fn flying_dot(&self, ring: &Ring, nth: usize, transfer: &Transfer, progress: f32) -> Point {
        if let Some(route) = self.route(ring, transfer) {
            return route.at(ring, scattered(nth as u32), progress);
        }
        let in_belt = self.key_centre_on(ring, transfer.rank);
        if self.layout.server_list.is_empty() {
            return in_belt;
        }
        let from = self.flight_end(transfer.from);
        let to = self.flight_end(transfer.to);
        quad(from.into(), in_belt.into(), to.into(), progress).into()
    }

    /// Where dots leave and enter a server's row or cell.
    fn flight_end(&self, id: u16) -> Point {
        let area = self.layout.server_area(id);
        match self.layout.form {
            ServerForm::Rows if self.world.has_racks() => {
                self.layout.server_list.in_row(area).left_middle()
            }
            ServerForm::Rows => area.left_middle().right(self.view.text),
            ServerForm::Bars => area.left_middle(),
            _ => area.middle(),
        }
    }
}
