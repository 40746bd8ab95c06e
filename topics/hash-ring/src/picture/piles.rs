//! Where each replica lies in the pile of its server, before and after the latest change.

use super::handover::transfers;
use crate::world::{NONE, World};
use sketch::{Area, Point};

#[derive(Clone, Copy, PartialEq)]
pub enum Fate {
    Stays,
    Moves,
    /// It is new, and its source keeps the key.
    Copied,
    Lost,
}

#[derive(Clone, Copy)]
pub struct Replica {
    pub rank: u32,
    pub fate: Fate,
    pub from: u16,
    pub to: u16,
    pub start: Point,
    pub end: Point,
}

impl Replica {
    pub fn new(rank: u32, fate: Fate, from: u16, to: u16) -> Replica {
        Replica { rank, fate, from, to, start: Point::default(), end: Point::default() }
    }

    pub fn travels(&self) -> bool {
        matches!(self.fate, Fate::Moves | Fate::Copied)
    }
}

/// All replicas, by rank. Those that travel are in the order of their transfers.
pub fn replicas(world: &World) -> Vec<Replica> {
    let copies = world.setup.settings.replication_factor;
    let mut transfers = transfers(world).iter().peekable();
    let mut all = Vec::with_capacity(world.holders.len());
    for (rank, holders) in (0..).zip(world.holders.chunks(copies)) {
        let (fate, count) = if world.lost.binary_search(&rank).is_ok() {
            (Fate::Lost, 1)
        } else {
            (Fate::Stays, copies)
        };
        for id in holders.iter().copied().take(count).filter(|id| *id != NONE) {
            all.push(
                match transfers.next_if(|transfer| transfer.rank == rank && transfer.to == id) {
                    Some(transfer) if world.relieves_sender(transfer) => {
                        Replica::new(rank, Fate::Moves, transfer.from, id)
                    }
                    Some(transfer) => Replica::new(rank, Fate::Copied, transfer.from, id),
                    None => Replica::new(rank, fate, id, id),
                },
            );
        }
    }
    all
}

#[derive(Clone, Copy, PartialEq)]
pub enum Growth {
    /// A stack of products. Each can be told apart, so it leaves from where it lay, and those above
    /// it sink.
    Up,
    /// A bar of dots, which leave from its end.
    Right,
}

pub struct Piles {
    pub replicas: Vec<Replica>,
    pub travelling: usize,
    /// The side of the square that each replica gets.
    pub pitch: f32,
    /// How many replicas lie side by side, across the direction of growth.
    pub abreast: u32,
}

impl Piles {
    /// `trays` has the room for each server's pile, by its id. All that are used have the same
    /// size, and take at least `room_for` replicas.
    pub fn new(
        mut replicas: Vec<Replica>,
        trays: &[Area],
        growth: Growth,
        room_for: u32,
        largest: f32,
    ) -> Piles {
        let take = |heights: &mut [u32], id: u16| {
            heights
                .get_mut(usize::from(id))
                .map_or(0, |height| std::mem::replace(height, *height + 1))
        };
        let mut settled = vec![0; trays.len()];
        let mut after = settled.clone();
        for replica in replicas.iter().filter(|replica| replica.fate == Fate::Stays) {
            take(&mut after, replica.to);
        }
        let mut before = if growth == Growth::Up { settled.clone() } else { after.clone() };
        let places: Vec<_> = replicas
            .iter()
            .map(|replica| {
                let end = take(
                    if replica.fate == Fate::Stays { &mut settled } else { &mut after },
                    replica.to,
                );
                match (replica.fate, growth) {
                    (Fate::Moves, _) | (Fate::Stays, Growth::Up) => {
                        (take(&mut before, replica.from), end)
                    }
                    (Fate::Copied, _) => (
                        settled.get(usize::from(replica.from)).map_or(0, |it| it.saturating_sub(1)),
                        end,
                    ),
                    _ => (end, end),
                }
            })
            .collect();

        let tray_of = |id: u16| trays.get(usize::from(id)).copied().unwrap_or_default();
        let tray = tray_of(replicas.first().map_or(0, |replica| replica.to));
        let (length, breadth) =
            if growth == Growth::Up { (tray.h, tray.w) } else { (tray.w, tray.h) };
        let most =
            before.iter().chain(&after).fold(room_for.max(1), |most, height| most.max(*height));
        let pitch_with = |abreast: u32| {
            (length / most.div_ceil(abreast) as f32).min(breadth / abreast as f32).min(largest)
        };
        let better =
            |best: u32, next: u32| if pitch_with(next) > pitch_with(best) { next } else { best };
        let abreast = (2..=most.isqrt() * 2).fold(1, better);
        let pitch = pitch_with(abreast);
        let spot = |id: u16, place: u32| {
            let along = ((place / abreast) as f32 + 0.5) * pitch;
            let across = ((place % abreast) as f32 - (abreast - 1) as f32 / 2.0) * pitch;
            match growth {
                Growth::Up => tray_of(id).bottom_middle().moved(across, -along),
                Growth::Right => tray_of(id).left_middle().moved(along, across),
            }
        };
        for (replica, (start, end)) in replicas.iter_mut().zip(places) {
            (replica.start, replica.end) = (spot(replica.from, start), spot(replica.to, end));
        }
        Piles {
            travelling: replicas.iter().filter(|replica| replica.travels()).count(),
            replicas,
            pitch,
            abreast,
        }
    }

    /// Where the first replica of a key comes to lie.
    pub fn spot_of(&self, rank: u32) -> Option<Point> {
        let first =
            self.replicas.get(self.replicas.partition_point(|replica| replica.rank < rank))?;
        (first.rank == rank).then_some(first.end)
    }
}
