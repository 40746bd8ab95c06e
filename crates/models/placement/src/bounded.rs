//! Consistent hashing with bounded loads.
//!
//! Mirrokni, Thorup and Zadimoghaddam 2016 (arXiv:1608.01350): no server takes more than c times
//! the average load. Load that does not fit goes on clockwise to the next server with room.
//! HAProxy's `hash-balance-factor` and Vimeo apply this to requests, and so does the code here: a
//! key's load is its number of requests, and several servers may share the requests for a busy key.

use super::placement::Placement;

/// The result of a placement with bounded loads. Loads are in the unit of the keys' weights, such
/// as requests.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bounded {
    /// For each key, the first server that took a part of the key's load; `u32::MAX` if no server
    /// did.
    pub owner: Vec<u32>,
    /// The load of each server.
    pub load: Vec<u64>,
    /// The limit for the load of a server: ceil(c × total / n), where n counts the servers that can
    /// get keys.
    pub bound: u64,
    /// Load that overflowed from a key's `owner` to a later server on the ring, as (key, server,
    /// load).
    pub spilled: Vec<(u32, u32, u64)>,
}

/// Places keys in the given order, each at the first server with room, starting at the position of
/// the key.
///
/// `weights` are the keys' loads; missing ones are 1. `servers` is the number of servers of the
/// placement, and `percent` is c in per cent: 125 is 1.25, and values below 100 are read as 100. If
/// only a part of a key fits, the rest goes on to the next server with room, so no server exceeds
/// the bound. A key with load 0 goes to the first server with room, or to its owner if there is
/// none. Rendezvous hashing has no positions, so nothing is placed.
pub fn bounded(
    placement: &Placement,
    positions: &[u64],
    weights: &[u64],
    servers: u32,
    percent: u32,
) -> Bounded {
    let load_of = |key: usize| weights.get(key).copied().unwrap_or(1);
    let total: u128 = (0..positions.len()).map(|key| u128::from(load_of(key))).sum();
    let reached = placement.server_presence(servers);
    let n = reached.iter().filter(|&&reached| reached).count() as u128;
    // Fewer than 2^32 keys with 64-bit loads have a total below 2^96, so its product with the
    // percentage fits into `u128`.
    let bound = if n == 0 { 0 } else { (total * u128::from(percent.max(100))).div_ceil(100 * n) };
    let bound = u64::try_from(bound).unwrap_or(u64::MAX);

    let mut circle = FreeServerFinder::new(placement, &reached);
    let mut result = Bounded {
        owner: Vec::with_capacity(positions.len()),
        load: vec![0; servers as usize],
        bound,
        spilled: Vec::new(),
    };
    if bound == 0 {
        circle.with_room = 0;
    }
    for (key, &position) in positions.iter().enumerate() {
        let mut left = load_of(key);
        let mut owner = None;
        let mut stop = placement.start(position);
        while let Some(from) = stop
            && (left > 0 || owner.is_none())
        {
            let Some(next) = circle.next_with_room(from) else {
                if left == 0 {
                    owner = owner.or(Some(placement.server_of(from)));
                }
                break;
            };
            stop = Some(next);
            let server = placement.server_of(next);
            let load = &mut result.load[server as usize];
            let takes = left.min(bound - *load);
            *load += takes;
            left -= takes;
            if *load == bound {
                circle.close(server);
            }
            if owner.is_none() {
                owner = Some(server);
            } else {
                result.spilled.push((key as u32, server, takes));
            }
        }
        result.owner.push(owner.unwrap_or(u32::MAX));
    }
    result
}

/// The stops of a placement (points of a ring or entries of a table) as a union-find structure that
/// skips full servers. Skipping many full servers takes hardly longer than skipping one.
struct FreeServerFinder {
    /// The union-find parent of each stop (ring point or table entry): itself if its server has
    /// room, otherwise a later stop.
    onward: Vec<u32>,
    /// The indexes of all ring points or table entries, grouped by server. Server `i`'s group
    /// starts at `begin[i]`.
    stops: Vec<u32>,
    begin: Vec<usize>,
    with_room: usize,
}

impl FreeServerFinder {
    fn new(placement: &Placement, reached: &[bool]) -> FreeServerFinder {
        let count = placement.stop_count();
        let mut begin = vec![0; reached.len() + 1];
        let mut onward: Vec<u32> = (0..count as u32).collect();
        for (stop, onward) in onward.iter_mut().enumerate() {
            match begin.get_mut(placement.server_of(stop) as usize + 1) {
                Some(size) => *size += 1,
                // Skip the ring points or table entries of servers beyond the requested count,
                // which take no keys.
                None => *onward = ((stop + 1) % count) as u32,
            }
        }
        for server in 1..begin.len() {
            begin[server] += begin[server - 1];
        }
        let mut next = begin.clone();
        let mut stops = vec![0; begin.last().copied().unwrap_or(0)];
        for stop in 0..count {
            let server = placement.server_of(stop) as usize;
            if server < reached.len() {
                stops[next[server]] = stop as u32;
                next[server] += 1;
            }
        }
        FreeServerFinder {
            onward,
            stops,
            begin,
            with_room: reached.iter().filter(|&&reached| reached).count(),
        }
    }

    /// The first ring point or table entry at or after `stop` whose server has room.
    fn next_with_room(&mut self, stop: usize) -> Option<usize> {
        if self.with_room == 0 {
            return None;
        }
        let mut at = stop;
        while self.onward[at] as usize != at {
            let skip = self.onward[self.onward[at] as usize];
            self.onward[at] = skip;
            at = skip as usize;
        }
        Some(at)
    }

    /// Marks a server as full, so that `next_with_room` skips it.
    fn close(&mut self, server: u32) {
        let count = self.onward.len();
        for &stop in &self.stops[self.begin[server as usize]..self.begin[server as usize + 1]] {
            self.onward[stop as usize] = ((stop as usize + 1) % count) as u32;
        }
        self.with_room -= 1;
    }
}
