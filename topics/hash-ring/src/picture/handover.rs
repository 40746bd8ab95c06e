//! How far the keys of the latest change have come.

use super::Picture;
use crate::cassandra::ranges::Volume;
use crate::world::{HANDOVER_TIME, TRANSFER_TIME, Transfer, World};
use draw::motion::{between, ease};
use sim::Micros;
use sketch::sizes::THIN;
use sketch::{Path, Point, Sketch, Style};

/// How much wider an arrow is if it carries the whole handover.
const WIDEST_ARROW_PX: f32 = 4.0;
/// From here on, a flying key counts for its receiver instead of its sender, so that the counts
/// always add up.
pub const HALFWAY: f32 = 0.5;

/// The replicas that the latest change copies, in the order of their keys' ranks.
pub fn transfers(world: &World) -> &[Transfer] {
    world.change.as_ref().map_or(&[], |change| &change.transfers)
}

/// The first transfer of a key, with its index.
pub fn transfer_of(world: &World, rank: u32) -> Option<(usize, &Transfer)> {
    let index = transfers(world).partition_point(|transfer| transfer.rank < rank);
    transfers(world)
        .get(index)
        .filter(|transfer| transfer.rank == rank)
        .map(|transfer| (index, transfer))
}

/// How far the `nth` of `count` keys has come, from 0 to 1. They leave one after the other.
pub fn progress(world: &World, at: Micros, nth: usize, count: usize) -> f32 {
    let Some(change) = world.change_under_way(at) else { return 1.0 };
    /// Few keys leave in quick succession and fly for longer, so that they are seen together.
    const LONGEST_WAIT: Micros = 90_000;
    let spread = (HANDOVER_TIME - TRANSFER_TIME).min(LONGEST_WAIT * count as u64);
    let start = change.at + nth as u64 * spread / count.max(1) as u64;
    ease(between(at, start, start + HANDOVER_TIME - spread))
}

/// What one server gets and gives, in the run's unit.
#[derive(Clone, Copy, Default)]
pub struct Traffic {
    pub awaited: u64,
    pub arrived: u64,
    pub unsent: u64,
    pub sent: u64,
}

pub struct Tally {
    by_server: Vec<Traffic>,
}

impl Tally {
    pub fn new(world: &World, at: Micros) -> Tally {
        let mut by_server = vec![Traffic::default(); world.servers.len()];
        if let Some(ranges) = &world.ranges {
            let begun = world.change_under_way(at).map(|change| change.at);
            let way = begun.map_or(1.0, |begun| f64::from(between(at, begun, world.busy_until)));
            for (id, traffic) in (0..).zip(&mut by_server) {
                let Volume { received, given_up, .. } = ranges.of(id);
                let arrived = (received as f64 * way) as u64;
                // A sender owns its ranges until the streams are complete.
                let sent = if begun.is_some() { 0 } else { given_up };
                *traffic =
                    Traffic { awaited: received - arrived, arrived, unsent: given_up - sent, sent };
            }
            return Tally { by_server };
        }
        let all = transfers(world);
        for (nth, transfer) in all.iter().enumerate() {
            let has_changed_hands = progress(world, at, nth, all.len()) >= HALFWAY;
            if let Some(to) = by_server.get_mut(usize::from(transfer.to)) {
                if has_changed_hands {
                    to.arrived += 1;
                } else {
                    to.awaited += 1;
                }
            }
            if world.relieves_sender(transfer)
                && let Some(from) = by_server.get_mut(usize::from(transfer.from))
            {
                if has_changed_hands {
                    from.sent += 1;
                } else {
                    from.unsent += 1;
                }
            }
        }
        Tally { by_server }
    }

    pub fn of(&self, id: u16) -> Traffic {
        self.by_server.get(usize::from(id)).copied().unwrap_or_default()
    }

    pub fn held_by(&self, world: &World, id: u16) -> u64 {
        let traffic = self.of(id);
        (world.stored(id) + traffic.unsent).saturating_sub(traffic.awaited)
    }

    pub fn arrived(&self) -> u64 {
        self.by_server.iter().map(|traffic| traffic.arrived).sum()
    }
}

impl Picture<'_> {
    /// An arrow from each sender's row to each of its receivers', as wide as its share of the
    /// handover.
    pub(super) fn draw_handover_arrows(&self, sketch: &mut Sketch) {
        let room = self.stage.arrows;
        if room.is_empty() {
            return;
        }
        let all = transfers(self.world);
        let rows = self.world.servers.len() as f32;
        // Longer arrows lie around shorter ones, so they meet a row further from their other end.
        let end = |id: u16, other: u16| {
            let distance = (f32::from(id) - f32::from(other)) / rows;
            self.stage.seat(id).point(0.0, 0.5 + 0.8 * distance - 0.35 * distance.signum())
        };
        for (from, to) in
            self.stage.shown.iter().flat_map(|from| self.stage.shown.iter().map(|to| (*from, *to)))
        {
            let keys = all.iter().filter(|it| it.from == from && it.to == to).count();
            if keys == 0 {
                continue;
            }
            let [tail, tip] = [end(from, to), end(to, from)].map(|at| at.left(sketch.space.small));
            let x = room.right() - room.w * (1.0 + f32::from(from.abs_diff(to))) / rows;
            let route = Path::rounded(
                &[tail, Point::new(x, tail.y), Point::new(x, tip.y), tip],
                sketch.space.medium,
            );
            let width = THIN + WIDEST_ARROW_PX * keys as f32 / all.len() as f32;
            sketch.arrow_along(&route, Style::line(self.hue(from), width));
        }
    }

    pub(super) fn progress(&self, transfer: usize) -> f32 {
        progress(self.world, self.at, transfer, transfers(self.world).len())
    }

    /// How much lies on a server at this moment, in the run's unit.
    pub(super) fn held_by(&self, id: u16) -> u64 {
        self.tally.held_by(self.world, id)
    }
}
