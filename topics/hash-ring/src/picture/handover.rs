//! The animation of a handover: how far each key has come, and what each server has at this moment.
//! The world itself has only the result of the latest change.

use super::Picture;
use crate::cassandra::ranges::{Ranges, Volume};
use crate::handover::Transfer;
use crate::world::World;
use draw::motion::{between, ease};
use sim::{MS, Micros};
use sketch::sizes::THIN;
use sketch::{Path, Point, Sketch, Style};

/// How much wider an arrow is if it carries the whole handover.
const WIDEST_ARROW_PX: f32 = 4.0;
/// From this progress on, a flying key counts for its receiver instead of its sender, so that the
/// counts always add up.
pub const HALFWAY: f32 = 0.5;
/// The most time between the departures of two keys. Few keys leave in quick succession and fly for
/// longer, so that they are seen together.
const LONGEST_WAIT: Micros = 90 * MS;

/// The first transfer of the key with this rank, with its index among all transfers.
pub fn first_transfer_of(world: &World, rank: u32) -> Option<(usize, &Transfer)> {
    let transfers = world.transfers();
    let index = transfers.partition_point(|transfer| transfer.rank < rank);
    let transfer = transfers.get(index)?;
    (transfer.rank == rank).then_some((index, transfer))
}

/// How far the `nth` of `count` keys has come, from 0 to 1. They leave one after the other.
pub fn transfer_progress(world: &World, at: Micros, nth: usize, count: usize) -> f32 {
    let Some(change) = world.change_under_way(at) else { return 1.0 };
    let handover_time = world.handover_ends_at - change.at;
    let departure_period = (handover_time / 2).min(LONGEST_WAIT * count as u64);
    let flight_time = handover_time - departure_period;
    let departure = change.at + nth as u64 * departure_period / count.max(1) as u64;
    ease(between(at, departure, departure + flight_time))
}

/// What one server gets and gives in a handover, in keys, replicas or bytes. `unsent` and `sent`
/// count only what the server will no longer store.
#[derive(Clone, Copy, Default)]
pub struct Exchange {
    pub awaited: u64,
    pub arrived: u64,
    pub unsent: u64,
    pub sent: u64,
}

/// The `Exchange` of each server at one moment.
pub struct Tally {
    by_server: Vec<Exchange>,
}

impl Tally {
    pub fn new(world: &World, at: Micros) -> Tally {
        let mut tally = Tally { by_server: vec![Exchange::default(); world.servers.len()] };
        match &world.ranges {
            Some(ranges) => tally.count_bytes(world, ranges, at),
            None => tally.count_transfers(world, at),
        }
        tally
    }

    /// Bytes arrive at a steady rate.
    fn count_bytes(&mut self, world: &World, ranges: &Ranges, at: Micros) {
        let under_way = world.change_under_way(at);
        let progress = match under_way {
            Some(change) => f64::from(between(at, change.at, world.handover_ends_at)),
            None => 1.0,
        };
        for (id, exchange) in (0..).zip(&mut self.by_server) {
            let Volume { received, given_up, .. } = ranges.volume_of(id);
            let arrived = (received as f64 * progress) as u64;
            // A sender owns its ranges until the streams are complete.
            let sent = if under_way.is_some() { 0 } else { given_up };
            *exchange =
                Exchange { awaited: received - arrived, arrived, unsent: given_up - sent, sent };
        }
    }

    fn count_transfers(&mut self, world: &World, at: Micros) {
        let transfers = world.transfers();
        for (nth, transfer) in transfers.iter().enumerate() {
            let is_past_halfway = transfer_progress(world, at, nth, transfers.len()) >= HALFWAY;
            if let Some(receiver) = self.by_server.get_mut(usize::from(transfer.to)) {
                if is_past_halfway {
                    receiver.arrived += 1;
                } else {
                    receiver.awaited += 1;
                }
            }
            if world.relieves_sender(transfer)
                && let Some(sender) = self.by_server.get_mut(usize::from(transfer.from))
            {
                if is_past_halfway {
                    sender.sent += 1;
                } else {
                    sender.unsent += 1;
                }
            }
        }
    }

    pub fn of(&self, id: u16) -> Exchange {
        self.by_server.get(usize::from(id)).copied().unwrap_or_default()
    }

    /// What a server has at this moment. `World::stored` is what it will have after the handover.
    pub fn held_by(&self, world: &World, id: u16) -> u64 {
        let exchange = self.of(id);
        (world.stored(id) + exchange.unsent).saturating_sub(exchange.awaited)
    }

    pub fn total_arrived(&self) -> u64 {
        self.by_server.iter().map(|exchange| exchange.arrived).sum()
    }
}

impl Picture<'_> {
    /// An arrow from each sender's row to each of its receivers', as wide as its share of the
    /// handover.
    pub(super) fn draw_handover_arrows(&self, sketch: &mut Sketch) {
        if self.layout.arrows.is_empty() {
            return;
        }
        let transfers = self.world.transfers();
        for &from in &self.layout.shown_servers {
            for &to in &self.layout.shown_servers {
                let is_on_route = |transfer: &&Transfer| transfer.from == from && transfer.to == to;
                let keys = transfers.iter().filter(is_on_route).count();
                if keys > 0 {
                    let path = self.arrow_path(sketch, from, to);
                    let width = THIN + WIDEST_ARROW_PX * keys as f32 / transfers.len() as f32;
                    sketch.arrow_along(&path, Style::line(self.colour(from), width));
                }
            }
        }
    }

    /// The path leaves one row to the left, runs up or down, and enters the other row. Longer
    /// arrows lie around shorter ones: they reach further left, and meet a row further from their
    /// other end.
    fn arrow_path(&self, sketch: &Sketch, from: u16, to: u16) -> Path {
        let rows = self.world.servers.len() as f32;
        let end_at = |id: u16, other_end: u16| {
            let distance = (f32::from(id) - f32::from(other_end)) / rows;
            let share_of_height = 0.5 + 0.8 * distance - 0.35 * distance.signum();
            self.layout.server_area(id).point(0.0, share_of_height).left(sketch.space.small)
        };
        let tail = end_at(from, to);
        let tip = end_at(to, from);

        let room = self.layout.arrows;
        let x = room.right() - room.w * (1.0 + f32::from(from.abs_diff(to))) / rows;
        Path::rounded(
            &[tail, Point::new(x, tail.y), Point::new(x, tip.y), tip],
            sketch.space.medium,
        )
    }

    /// How far the `nth` transfer of the latest change has come, from 0 to 1.
    pub(super) fn progress(&self, nth: usize) -> f32 {
        transfer_progress(self.world, self.at, nth, self.world.transfers().len())
    }

    /// How much a server has at this moment, in keys, replicas or bytes.
    pub(super) fn held_by(&self, id: u16) -> u64 {
        self.tally.held_by(self.world, id)
    }

    /// How much the fullest server has at this moment. 0 if none is up.
    pub(super) fn most_held(&self) -> u64 {
        self.world.up().map(|(id, _)| self.held_by(id)).max().unwrap_or(0)
    }
}
