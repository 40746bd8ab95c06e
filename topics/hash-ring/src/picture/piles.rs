//! Where each replica lies in the pile of its server, before and after the latest change. A pile is
//! a stack of products above a server's icon, or a bar of dots beside its row. This file only
//! computes positions, which `stacks` and `dots` draw.

use crate::servers::NO_SERVER;
use crate::world::World;
use sketch::{Area, Point};

/// What the latest change does to a replica.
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
    /// The index of its key, in the order of the keys' positions.
    pub rank: u32,
    pub fate: Fate,
    /// Its server before and after the change. They are equal unless it travels.
    pub from: u16,
    pub to: u16,
    /// Where it is drawn before and after the change. `Piles::new` sets these.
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
pub fn all_replicas(world: &World) -> Vec<Replica> {
    let copies = world.replication_factor();
    let mut transfers = world.transfers().iter().peekable();
    let mut replicas = Vec::with_capacity(world.holders.len());

    for (rank, holders) in (0..).zip(world.holders.chunks(copies)) {
        // A lost key is shown once, at its owner.
        let (resting_fate, shown_copies) =
            if world.is_lost(rank) { (Fate::Lost, 1) } else { (Fate::Stays, copies) };

        for id in holders.iter().copied().take(shown_copies).filter(|id| *id != NO_SERVER) {
            let incoming = transfers.next_if(|transfer| transfer.rank == rank && transfer.to == id);
            let (fate, from) = match incoming {
                Some(transfer) if world.relieves_sender(transfer) => (Fate::Moves, transfer.from),
                Some(transfer) => (Fate::Copied, transfer.from),
                None => (resting_fate, id),
            };
            replicas.push(Replica::new(rank, fate, from, id));
        }
    }
    replicas
}

/// The direction in which a pile grows.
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
    /// How many of the replicas travel.
    pub travelling: usize,
    /// The side of the square that each replica gets.
    pub cell_size: f32,
    /// How many replicas lie side by side, across the direction of growth.
    pub abreast: u32,
}

impl Piles {
    /// `areas` has the room for each server's pile, by its id. All that are used have the same
    /// size, and take at least `capacity` replicas.
    pub fn new(
        mut replicas: Vec<Replica>,
        areas: &[Area],
        growth: Growth,
        capacity: u32,
        largest_cell: f32,
    ) -> Piles {
        let (places, tallest) = assign_places(&replicas, areas.len(), growth);

        let area_of = |id: u16| areas.get(usize::from(id)).copied().unwrap_or_default();
        let any_area = area_of(replicas.first().map_or(0, |replica| replica.to));
        let capacity = capacity.max(tallest).max(1);
        let (abreast, cell_size) = best_packing(any_area, growth, capacity, largest_cell);

        let centre_of = |id: u16, place: u32| {
            let along = ((place / abreast) as f32 + 0.5) * cell_size;
            let across = ((place % abreast) as f32 - (abreast - 1) as f32 / 2.0) * cell_size;
            match growth {
                Growth::Up => area_of(id).bottom_middle().moved(across, -along),
                Growth::Right => area_of(id).left_middle().moved(along, across),
            }
        };
        for (replica, places) in replicas.iter_mut().zip(places) {
            replica.start = centre_of(replica.from, places.before);
            replica.end = centre_of(replica.to, places.after);
        }

        let travelling = replicas.iter().filter(|replica| replica.travels()).count();
        Piles { replicas, travelling, cell_size, abreast }
    }

    /// Where the first replica of a key comes to lie.
    pub fn end_of(&self, rank: u32) -> Option<Point> {
        let index = self.replicas.partition_point(|replica| replica.rank < rank);
        let first = self.replicas.get(index)?;
        (first.rank == rank).then_some(first.end)
    }
}

/// A replica's index in its pile, counted from the pile's base, before and after the change.
struct Places {
    before: u32,
    after: u32,
}

/// The height of each server's pile while the piles are built, by server id.
#[derive(Clone)]
struct Heights(Vec<u32>);

impl Heights {
    /// Puts a replica on a server's pile, and returns its index there.
    fn push(&mut self, id: u16) -> u32 {
        let Some(height) = self.0.get_mut(usize::from(id)) else { return 0 };
        *height += 1;
        *height - 1
    }

    /// The index of the replica on top of a server's pile. 0 for an empty pile.
    fn top(&self, id: u16) -> u32 {
        self.0.get(usize::from(id)).map_or(0, |height| height.saturating_sub(1))
    }

    fn tallest(&self) -> u32 {
        self.0.iter().copied().max().unwrap_or(0)
    }
}

/// The places of each replica, and the height of the tallest pile before or after the change.
/// Afterwards, the replicas that stay are at the base, and all others are on top of them.
fn assign_places(replicas: &[Replica], servers: usize, growth: Growth) -> (Vec<Places>, u32) {
    let empty = Heights(vec![0; servers]);
    let mut all_staying = empty.clone();
    for replica in replicas.iter().filter(|replica| replica.fate == Fate::Stays) {
        all_staying.push(replica.to);
    }

    let mut before = match growth {
        Growth::Up => empty.clone(),
        Growth::Right => all_staying.clone(),
    };
    let mut staying_so_far = empty;
    let mut after = all_staying;

    let mut places = Vec::with_capacity(replicas.len());
    for replica in replicas {
        let end = match replica.fate {
            Fate::Stays => staying_so_far.push(replica.to),
            _ => after.push(replica.to),
        };
        let start = match (replica.fate, growth) {
            (Fate::Moves, _) | (Fate::Stays, Growth::Up) => before.push(replica.from),
            // A copy starts at its source, which is usually the last replica that was placed there.
            (Fate::Copied, _) => staying_so_far.top(replica.from),
            (Fate::Stays, Growth::Right) | (Fate::Lost, _) => end,
        };
        places.push(Places { before: start, after: end });
    }
    (places, before.tallest().max(after.tallest()))
}

/// How many replicas have to lie side by side so that `count` of them are largest in an area, and
/// the size of their cells then.
fn best_packing(area: Area, growth: Growth, count: u32, largest_cell: f32) -> (u32, f32) {
    let (length, breadth) = match growth {
        Growth::Up => (area.h, area.w),
        Growth::Right => (area.w, area.h),
    };
    let cell_size = |abreast: u32| {
        let layers = count.div_ceil(abreast);
        (length / layers as f32).min(breadth / abreast as f32).min(largest_cell)
    };

    let mut best = 1;
    for abreast in 2..=count.isqrt() * 2 {
        if cell_size(abreast) > cell_size(best) {
            best = abreast;
        }
    }
    (best, cell_size(best))
}
