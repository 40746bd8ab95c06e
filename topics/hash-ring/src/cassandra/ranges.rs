//! The data in bytes. It lies evenly around the ring, so a range has as much of it as it is long.

use crate::change::sources;
use crate::world::{NONE, State, World};

/// A ring with more ranges is too slow to measure after each change. The run then counts its keys.
pub const MOST_RANGES: usize = 100_000;
const MOST_REPLICAS: usize = 5;
const MIB: f64 = 1_048_576.0;

/// Server ids, padded with `NONE`.
type Holders = [u16; MOST_REPLICAS];

/// The positions after the end of the previous range, up to and including `end`.
#[derive(Clone, Copy)]
struct Range {
    end: u64,
    holders: Holders,
    /// The holders after the last completed handover: only they are known to have the data.
    confirmed: Holders,
    is_lost: bool,
}

/// One server's bytes: what it stores after the latest change, and what that change makes it send
/// and receive.
#[derive(Clone, Copy, Default)]
pub struct Volume {
    pub stored: u64,
    pub received: u64,
    pub sent: u64,
    /// The part of `sent` that the server no longer has to store.
    pub given_up: u64,
}

pub struct Ranges {
    /// The ring, cut at each token that it has ever had.
    ranges: Vec<Range>,
    /// By server id.
    volumes: Vec<Volume>,
    /// The data of which no replica is left, counted once.
    pub lost_bytes: u64,
}

/// What a change starts from.
#[derive(Clone, Copy, PartialEq)]
pub enum Start {
    /// No handover is under way.
    Settled,
    /// Cassandra adds or removes one node at a time, so the change streams only its own part, after
    /// the previous one.
    Queued,
    /// A crash has interrupted a handover.
    Interrupted,
}

impl Ranges {
    /// The ranges at the start of a run, if it counts bytes.
    pub fn first(world: &World) -> Option<Ranges> {
        let nobody = [NONE; MOST_REPLICAS];
        let whole = Range { end: u64::MAX, holders: nobody, confirmed: nobody, is_lost: false };
        Ranges { ranges: vec![whole], volumes: Vec::new(), lost_bytes: 0 }
            .next(world, Start::Settled)
    }

    /// The ranges under the world's new placement.
    pub fn next(&self, world: &World, start: Start) -> Option<Ranges> {
        let data_bytes = world.setup.settings.data_bytes()?;
        let mut ranges = self.cut_at_tokens(world)?;
        let mut volumes = vec![Volume::default(); world.servers.len()];
        let mut lost_bytes = 0;
        let mut bytes_before = 0;
        for range in &mut ranges {
            let bytes_to_end =
                (((u128::from(range.end) + 1) * u128::from(data_bytes)) >> 64) as u64;
            let bytes = bytes_to_end - std::mem::replace(&mut bytes_before, bytes_to_end);
            let previous = std::mem::replace(&mut range.holders, holders_at(world, range.end));
            if start == Start::Settled {
                range.confirmed = previous;
            }
            let old = if start == Start::Interrupted { range.confirmed } else { previous };
            for id in
                range.confirmed.iter_mut().filter(|id| world.state_of(**id) == Some(State::Down))
            {
                *id = NONE;
            }
            let copies = sources(&old, &range.holders, |id| world.has_data(id));
            range.is_lost |= copies.is_none() && old.iter().any(|id| *id != NONE);
            if range.is_lost {
                lost_bytes += bytes;
                continue;
            }
            for id in range.holders.iter().filter(|id| **id != NONE) {
                volumes[usize::from(*id)].stored += bytes;
            }
            for (from, to) in copies.into_iter().flatten() {
                volumes[usize::from(to)].received += bytes;
                volumes[usize::from(from)].sent += bytes;
                if !range.holders.contains(&from) {
                    volumes[usize::from(from)].given_up += bytes;
                }
            }
        }
        Some(Ranges { ranges, volumes, lost_bytes })
    }

    fn cut_at_tokens(&self, world: &World) -> Option<Vec<Range>> {
        let mut tokens = world.placement.points().iter().map(|point| point.position).peekable();
        let mut ranges = Vec::new();
        for range in &self.ranges {
            while let Some(end) = tokens.next_if(|token| *token <= range.end) {
                if ranges.len() >= MOST_RANGES {
                    return None;
                }
                if end < range.end {
                    ranges.push(Range { end, ..*range });
                }
            }
            ranges.push(*range);
        }
        Some(ranges)
    }

    pub fn of(&self, id: u16) -> Volume {
        self.volumes.get(usize::from(id)).copied().unwrap_or_default()
    }

    pub fn streamed_bytes(&self) -> u64 {
        self.volumes.iter().map(|volume| volume.sent).sum()
    }

    pub fn senders(&self) -> usize {
        self.volumes.iter().filter(|volume| volume.sent > 0).count()
    }

    /// All senders stream at once, each at its own limit, so the one with the most to send decides.
    pub fn streaming_seconds(&self, mib_per_second: u32) -> f64 {
        let most = self.volumes.iter().map(|volume| volume.sent).max().unwrap_or(0);
        most as f64 / (f64::from(mib_per_second) * MIB)
    }

    /// The server that receives the most, and the mean rate in bit/s that it has to take for
    /// `streaming_seconds` to hold.
    pub fn inbound(&self, mib_per_second: u32) -> Option<(u16, f64)> {
        let (id, volume) = (0..).zip(&self.volumes).max_by_key(|(_, volume)| volume.received)?;
        (volume.received > 0)
            .then(|| (id, 8.0 * volume.received as f64 / self.streaming_seconds(mib_per_second)))
    }

    pub fn memory_bytes(&self) -> usize {
        size_of_val(&self.ranges[..]) + size_of_val(&self.volumes[..])
    }
}

fn holders_at(world: &World, position: u64) -> Holders {
    let mut found = Vec::new();
    world.replicas_at(position, world.setup.settings.replication_factor, &mut found);
    let mut holders = [NONE; MOST_REPLICAS];
    for (holder, index) in holders.iter_mut().zip(found) {
        *holder = world.id_of(index);
    }
    holders
}
