//! Many keys, as dots: inside the ring, or in a bar beside each server.

use super::handover::{HALFWAY, transfer_of, transfers};
use super::piles::Fate;
use super::ring::Ring;
use super::stage::Servers;
use super::{Picture, pale};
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
/// Between which shares of the ring's radius the dots lie.
pub const BELT_INSIDE: f32 = 0.63;
const BELT_OUTSIDE: f32 = 0.87;
/// How much larger a dot on the ring is if the latest change moved its key.
const MOVED_SCALE: f32 = 1.25;

/// Numbers from 0 to 1 of which neighbours are far apart: multiples of the golden ratio.
pub fn scattered(index: u32) -> f32 {
    index.wrapping_mul(0x9e37_79b9) as f32 / u32::MAX as f32
}

fn belt_area(ring: &Ring) -> f32 {
    PI * ring.radius * ring.radius * (BELT_OUTSIDE * BELT_OUTSIDE - BELT_INSIDE * BELT_INSIDE)
}

impl Picture<'_> {
    /// One key in so many is drawn.
    pub(super) fn sample_step(&self) -> u32 {
        let Some(ring) = &self.stage.ring else { return 1 };
        let most = ((belt_area(ring) / DOT_ROOM) as usize).clamp(SMALLEST_SAMPLE, MOST_DOTS);
        self.world.setup.keys.len().div_ceil(most).max(1) as u32
    }

    /// The radius of a key, in any form of the picture.
    pub(super) fn key_radius(&self) -> f32 {
        let drawn = self.world.setup.keys.len() as f32 / self.sample_step() as f32;
        match (&self.stage.ring, &self.stage.piles, &self.stage.stacks) {
            (Some(ring), ..) if ring.beads.is_empty() => {
                (0.28 * (belt_area(ring) / drawn).sqrt()).clamp(1.4, 6.0)
            }
            (Some(ring), ..) => ring.bead,
            (_, Some(piles), _) => 0.38 * piles.pitch,
            (.., Some(stacks)) => 0.45 * stacks.piles.pitch,
            _ => 2.0,
        }
    }

    /// Where a key is at rest, in any form of the picture.
    pub(super) fn key_spot(&self, rank: u32) -> Option<Point> {
        match (&self.stage.ring, &self.stage.piles, &self.stage.stacks) {
            (Some(ring), ..) => Some(self.spot_on(ring, rank)),
            (_, Some(piles), _) => piles.spot_of(rank),
            (.., Some(stacks)) => stacks.piles.spot_of(rank),
            _ => self.world.owner.get(rank as usize).map(|id| self.stage.seat(*id).middle()),
        }
    }

    fn spot_on(&self, ring: &Ring, rank: u32) -> Point {
        if let Some(turn) = ring.beads.get(rank as usize) {
            return ring.at(*turn, 0.0);
        }
        let share = lerp(BELT_INSIDE, BELT_OUTSIDE, scattered(rank / self.sample_step()));
        ring.centre.on_circle(share * ring.radius, ring.turn_of(self.position_of(rank)))
    }

    fn paints_pixels(&self) -> bool {
        self.stage.ring.is_none() && self.world.setup.keys.len() > MOST_DOTS
    }

    fn swarm(&self) -> Swarm {
        if self.paints_pixels() {
            Swarm::of_pixels((2.2 * self.key_radius()).clamp(1.0, 3.0))
        } else {
            Swarm::default()
        }
    }

    /// The keys that stand out are those of the server that the reader or the step points at, or
    /// else those that have moved. Lost keys and a hot key go before these.
    fn dot_ink(&self, id: u16, has_moved: bool) -> Ink {
        let is_strong = match self.view.lit() {
            _ if self.stage.held.is_some() => true,
            Some(subject) => subject == crate::subjects::server(id),
            None if self.fullest.is_some() => self.fullest == Some(id),
            None if self.change().is_none() => self.world.lookup.is_none(),
            None if !self.world.lost.is_empty() || self.world.hot.is_some() => false,
            None => has_moved || transfers(self.world).is_empty(),
        };
        if is_strong && !self.hides_owners() { self.hue(id).into() } else { pale(self.key_hue(id)) }
    }

    /// The keys that are not on their way. A lost key is a cross.
    pub(super) fn resting_dots(&self, sketch: &mut Sketch, picks: &mut Picks) -> Swarm {
        let mut swarm = self.swarm();
        let mut crosses = Path::default();
        let radius = self.key_radius();
        let moved_radius = if self.stage.ring.is_some() && self.change().is_some() {
            MOVED_SCALE * radius
        } else {
            radius
        };
        let mut add = |rank: u32, at: Point, id: u16, fate: Fate| {
            picks.at.push((at.x, at.y, self.key_id(rank)));
            match fate {
                Fate::Lost if self.paints_pixels() => swarm.add(at, radius, Token::Red.into()),
                Fate::Lost => {
                    crosses = std::mem::take(&mut crosses).with_cross(at, radius.max(THIN))
                }
                Fate::Stays => swarm.add(at, radius, self.dot_ink(id, false)),
                Fate::Moves | Fate::Copied if self.is_busy() => {}
                Fate::Moves | Fate::Copied => swarm.add(at, moved_radius, self.dot_ink(id, true)),
            }
        };
        if let Some(piles) = &self.stage.piles {
            for replica in &piles.replicas {
                // A pile says whose a key is, so its colour can say where it came from.
                let id = if self.view.lit().is_some() { replica.to } else { replica.from };
                add(replica.rank, replica.end, id, replica.fate);
            }
        } else if let Some(ring) = self.stage.ring.as_ref().filter(|ring| ring.beads.is_empty()) {
            for rank in (0..self.world.owner.len() as u32).step_by(self.sample_step() as usize) {
                // A key that has moved has the colour of the server that got it, which may not be
                // its owner.
                let (fate, id) = match transfer_of(self.world, rank) {
                    Some((_, transfer)) if self.change().is_some() && self.view.lit().is_none() => {
                        (Fate::Moves, transfer.to)
                    }
                    Some(_) => (Fate::Moves, self.owner_of(ring, rank)),
                    None if self.world.lost.binary_search(&rank).is_ok() => {
                        (Fate::Lost, self.owner_of(ring, rank))
                    }
                    None => (Fate::Stays, self.owner_of(ring, rank)),
                };
                add(rank, self.spot_on(ring, rank), id, fate);
            }
        }
        sketch.path(&crosses, Style::line(Token::Red, THIN));
        swarm
    }

    /// The keys of a handover. Outside piles, each takes the colour of its new server halfway.
    pub(super) fn moving_dots(&self, sketch: &Sketch) -> Swarm {
        let mut swarm = self.swarm();
        let radius = self.key_radius();
        let step = self.sample_step();
        let has_beads = self.stage.ring.as_ref().is_some_and(|ring| !ring.beads.is_empty());
        if !self.is_busy() || has_beads || self.stage.stacks.is_some() {
            return swarm;
        }
        let hues: Vec<_> = (0..self.world.servers.len() as u16).map(|id| self.hue(id)).collect();
        let door = |id: u16| match self.stage.servers {
            Servers::Rows if self.world.has_racks() => {
                self.stage.side.in_row(self.stage.seat(id)).left_middle()
            }
            Servers::Bars => self.stage.seat(id).left_middle(),
            Servers::Rows => self.stage.seat(id).left_middle().right(self.view.text),
            _ => self.stage.seat(id).middle(),
        };
        let mut piled = self
            .stage
            .piles
            .iter()
            .flat_map(|piles| &piles.replicas)
            .filter(|replica| replica.travels());
        for (nth, transfer) in
            transfers(self.world).iter().enumerate().filter(|(_, it)| it.rank.is_multiple_of(step))
        {
            let way = self.progress(nth);
            let id = if way < HALFWAY || self.stage.piles.is_some() {
                transfer.from
            } else {
                transfer.to
            };
            let ink = hues.get(usize::from(id)).copied().unwrap_or(Token::Red).into();
            let is_flying = 0.0 < way && way < 1.0;
            if let Some(replica) = piled.next() {
                swarm.add(replica.start.along(replica.end, way), radius, ink);
            } else if let Some(ring) = &self.stage.ring {
                let spot = self.spot_on(ring, transfer.rank);
                swarm.add(spot, MOVED_SCALE * radius, ink);
                if is_flying {
                    let at = match self.flight(ring, transfer) {
                        Some(flight) => flight.at(ring, scattered(nth as u32), way),
                        None if self.stage.side.is_empty() => spot,
                        None => quad(
                            door(transfer.from).into(),
                            spot.into(),
                            door(transfer.to).into(),
                            way,
                        )
                        .into(),
                    };
                    let at = sketch.disc_inside(at, MOVED_SCALE * radius);
                    if !self.stage.has_words_near(at, MOVED_SCALE * radius) {
                        swarm.add(at, MOVED_SCALE * radius, ink);
                    }
                }
            } else if is_flying {
                swarm.add(door(transfer.from).along(door(transfer.to), way), radius, ink);
            }
        }
        swarm
    }
}
