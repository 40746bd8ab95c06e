//! Consistent hashing with bounded loads.
//!
//! Mirrokni, Thorup and Zadimoghaddam 2016 (arXiv:1608.01350): no server takes more than c times
//! the average load. Load that does not fit goes on clockwise to the next server with room.
//! HAProxy's `hash-balance-factor` and Vimeo apply this to requests, and so does the code here: a
//! key's load is its number of requests, and several servers may share the requests for a busy key.
//!
//! A *stop* is a point of the placement's ring, an entry of its table, or a server in its list.

use super::placement::Placement;
use super::ring::NO_OWNER;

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
    let total_load: u128 = (0..positions.len()).map(|key| u128::from(load_of(key))).sum();

    let mut finder = FreeServerFinder::new(placement, servers);
    let bound = load_bound(total_load, finder.servers_with_room, percent);
    if bound == 0 {
        finder.servers_with_room = 0;
    }

    let mut result = Bounded {
        owner: Vec::with_capacity(positions.len()),
        load: vec![0; servers as usize],
        bound,
        spilled: Vec::new(),
    };
    for (key, &position) in positions.iter().enumerate() {
        let owner = match placement.stop_at(position) {
            Some(stop) => result.place_key(key as u32, load_of(key), stop, &mut finder),
            None => None,
        };
        result.owner.push(owner.unwrap_or(NO_OWNER));
    }
    result
}

/// `percent` per cent of the average load, rounded up.
fn load_bound(total_load: u128, servers: usize, percent: u32) -> u64 {
    if servers == 0 {
        return 0;
    }
    // Fewer than 2^32 keys with 64-bit loads have a total below 2^96, so its product with the
    // percentage fits into `u128`.
    let bound = (total_load * u128::from(percent.max(100))).div_ceil(100 * servers as u128);
    u64::try_from(bound).unwrap_or(u64::MAX)
}

impl Bounded {
    /// Puts a key's load on the servers with room, from `stop` on. Returns the first of them, which
    /// is the key's owner.
    fn place_key(
        &mut self,
        key: u32,
        key_load: u64,
        mut stop: usize,
        finder: &mut FreeServerFinder,
    ) -> Option<u32> {
        let mut unplaced = key_load;
        let mut owner = None;
        while let Some(free_stop) = finder.next_with_room(stop) {
            stop = free_stop;
            let server = finder.placement.server_of(stop);

            let server_load = &mut self.load[server as usize];
            let taken = unplaced.min(self.bound - *server_load);
            *server_load += taken;
            unplaced -= taken;
            if *server_load == self.bound {
                finder.mark_full(server);
            }

            if owner.is_none() {
                owner = Some(server);
            } else {
                self.spilled.push((key, server, taken));
            }
            if unplaced == 0 {
                return owner;
            }
        }

        // All servers are full. A key without load needs no room, so it stays where it hashes to.
        if key_load == 0 { Some(finder.placement.server_of(stop)) } else { owner }
    }
}

/// Finds the next stop whose server has room. It is a union-find structure, so skipping many full
/// servers takes hardly longer than skipping one.
struct FreeServerFinder<'a> {
    placement: &'a Placement,
    /// The union-find parent of each stop: itself if its server has room, otherwise a later stop.
    parent: Vec<u32>,
    /// All stops, grouped by server.
    stops_by_server: Vec<u32>,
    /// The group of server `i` is `stops_by_server[group_start[i]..group_start[i + 1]]`.
    group_start: Vec<usize>,
    servers_with_room: usize,
}

impl<'a> FreeServerFinder<'a> {
    /// At first, all of the first `servers` servers have room. Any others take no keys.
    fn new(placement: &'a Placement, servers: u32) -> Self {
        let presence = placement.server_presence(servers);
        let servers_with_room = presence.iter().filter(|&&is_present| is_present).count();
        let servers = servers as usize;
        let stop_count = placement.stop_count();

        // The stops are grouped by a counting sort. First count the stops of each server.
        let mut parent: Vec<u32> = (0..stop_count as u32).collect();
        let mut group_start = vec![0; servers + 1];
        for (stop, parent) in parent.iter_mut().enumerate() {
            let server = placement.server_of(stop) as usize;
            if server < servers {
                group_start[server + 1] += 1;
            } else {
                *parent = ((stop + 1) % stop_count) as u32;
            }
        }

        // Then turn the counts into the starts of the groups.
        for server in 0..servers {
            group_start[server + 1] += group_start[server];
        }

        // Then put each stop into the next free place of its server's group.
        let mut next_place = group_start.clone();
        let mut stops_by_server = vec![0; group_start[servers]];
        for stop in 0..stop_count {
            let server = placement.server_of(stop) as usize;
            if server < servers {
                stops_by_server[next_place[server]] = stop as u32;
                next_place[server] += 1;
            }
        }

        FreeServerFinder { placement, parent, stops_by_server, group_start, servers_with_room }
    }

    /// The first stop at or after `stop` whose server has room.
    fn next_with_room(&mut self, mut stop: usize) -> Option<usize> {
        if self.servers_with_room == 0 {
            return None;
        }
        while self.parent[stop] as usize != stop {
            // Path halving: the next search takes half as many steps.
            let grandparent = self.parent[self.parent[stop] as usize];
            self.parent[stop] = grandparent;
            stop = grandparent as usize;
        }
        Some(stop)
    }

    /// Marks a server as full, so that `next_with_room` skips it.
    fn mark_full(&mut self, server: u32) {
        let stop_count = self.parent.len();
        let group = self.group_start[server as usize]..self.group_start[server as usize + 1];
        for &stop in &self.stops_by_server[group] {
            self.parent[stop as usize] = ((stop as usize + 1) % stop_count) as u32;
        }
        self.servers_with_room -= 1;
    }
}
