//! Builds a [`Placement`]: the ring, table or list in which a method looks up keys.

use super::{Chooser, Lookup, Placement};
use crate::cassandra::position_of;
use crate::method::{Eligible, Method, Server};
use crate::rendezvous::RendezvousHasher;
use crate::ring::{self, Point, Ring};
use crate::{ketama, maglev};
use std::rc::Rc;

impl Placement {
    /// Builds the lookup structure for `method`. All server indices in the result refer to
    /// `servers`.
    pub fn build(method: &Method, servers: &[Server]) -> Placement {
        let eligible: Vec<Eligible> =
            (0..).zip(servers).filter(|(_, server)| server.weight > 0).collect();
        let lookup = lookup_for(method, &eligible);

        let list = match lookup {
            Lookup::Slots(_) => (0..servers.len() as u32).collect(),
            Lookup::List(..) => eligible.iter().map(|&(index, _)| index).collect(),
            _ => Vec::new(),
        };
        let table = match *method {
            Method::MaglevSip { size } => {
                maglev_table(&eligible, size, maglev::maglev_sip_permutation)
            }
            Method::MaglevXx { size } => {
                maglev_table(&sorted_by_name(&eligible), size, maglev::maglev_xx_permutation)
            }
            _ => Vec::new(),
        };
        let ring = Ring::of_sorted(ring_points(method, &eligible));

        let mut placement =
            Placement { lookup, servers: servers.len() as u32, list, ring, table, reachable: 0 };
        if !placement.is_ring() {
            placement.count_reachable();
        }
        placement
    }

    /// Builds the same placement as `build(method, servers)`, but faster, from an older placement
    /// by the same method. `kept[i]` is the new index, in `servers`, of the server that had the
    /// index i in the older placement. It is `None` if that server has left, or changed its weight,
    /// name or tokens. The new indices must be in ascending order. If the method allows it, only
    /// new points are hashed.
    pub fn rebuild(&self, method: &Method, servers: &[Server], kept: &[Option<u32>]) -> Placement {
        let limit = ring::point_limit(servers.len().max(kept.len()));
        if !can_reuse_points(method, servers, limit) {
            return Placement::build(method, servers);
        }

        let mut placement = Placement::build(method, &without_kept_servers(servers, kept));
        placement.ring = self.ring.updated(placement.ring.points(), kept);
        placement
    }

    fn count_reachable(&mut self) {
        let presence = self.server_presence(self.servers);
        self.reachable = presence.iter().filter(|&&is_present| is_present).count();
    }
}

fn lookup_for(method: &Method, eligible: &[Eligible]) -> Lookup {
    match *method {
        Method::Ring { hash, .. } => Lookup::Ring(hash),
        Method::KetamaWeighted | Method::Ketama => Lookup::Ketama,
        Method::Groupcache { .. } => Lookup::Groupcache,
        Method::Cassandra => Lookup::Cassandra,
        Method::RedisSlots { ref owner } => Lookup::Slots(Rc::clone(owner)),
        Method::ModN { hash } => Lookup::List(hash, Chooser::ModN),
        Method::Jump { hash } => Lookup::List(hash, Chooser::Jump),
        Method::Guava { hash } => Lookup::List(hash, Chooser::Guava),
        Method::Rendezvous { seed } | Method::WeightedRendezvous { seed } => {
            let is_weighted = matches!(method, Method::WeightedRendezvous { .. });
            Lookup::Rendezvous(RendezvousHasher::new(seed, is_weighted, eligible))
        }
        Method::MaglevSip { .. } => Lookup::Maglev(maglev::sip_hash),
        Method::MaglevXx { .. } => Lookup::Maglev(|key| xxhash_rust::xxh64::xxh64(key, 0)),
    }
}

/// The points of the method's ring, in order of position. Empty for a method without a ring.
fn ring_points(method: &Method, eligible: &[Eligible]) -> Vec<Point> {
    if let Method::Ring { hash, vnodes } = *method {
        return Ring::hash_points(eligible, vnodes, hash);
    }

    let limit = ring::point_limit(eligible.len());
    let total_weight = eligible.iter().map(|(_, server)| u64::from(server.weight)).sum();

    let mut points = Vec::new();
    for &(index, server) in eligible {
        let name = &server.name;
        match *method {
            Method::KetamaWeighted => {
                let count =
                    ketama::ketama_points(server.weight, total_weight, eligible.len() as u32);
                ketama::add_weighted(&mut points, name, index, count);
            }
            Method::Ketama => ketama::add_unweighted(&mut points, name, index),
            Method::Groupcache { replicas } => {
                ring::add_groupcache(&mut points, name, index, u64::from(replicas).min(limit));
            }
            Method::Cassandra => {
                let tokens = server.tokens.iter().take(limit as usize);
                points.extend(
                    tokens.map(|&token| Point { position: position_of(token), server: index }),
                );
            }
            _ => {}
        }
    }

    ring::sort(&mut points);
    if matches!(method, Method::Groupcache { .. }) {
        ring::give_collisions_to_last_server(&mut points);
    }
    points
}

/// Maglev's lookup table for servers that take turns in the given order. Its entries are server
/// indices. `permutation` gives a server's offset and skip from its name and the table's size.
fn maglev_table(
    turns: &[Eligible],
    size: u32,
    permutation: fn(&str, u32) -> (u32, u32),
) -> Vec<u32> {
    let size = maglev::table_size(size);
    let permutations: Vec<(u32, u32)> =
        turns.iter().map(|(_, server)| permutation(&server.name, size)).collect();

    // The entries are indices into `turns` at first.
    let mut table = maglev::maglev_table(&permutations, size);
    for entry in &mut table {
        let (server_index, _) = turns[*entry as usize];
        *entry = server_index;
    }
    table
}

/// This is an insertion sort, because another instantiation of the standard sort would enlarge the
/// wasm binary.
fn sorted_by_name<'a>(servers: &[Eligible<'a>]) -> Vec<Eligible<'a>> {
    let mut sorted: Vec<Eligible> = Vec::with_capacity(servers.len());
    for &(index, server) in servers {
        let place = sorted.partition_point(|(_, earlier)| earlier.name <= server.name);
        sorted.insert(place, (index, server));
    }
    sorted
}

/// Whether each server's points are independent of the other servers. They are not if a server
/// wants more than `limit` points, because that limit depends on the number of servers.
fn can_reuse_points(method: &Method, servers: &[Server], limit: u64) -> bool {
    match *method {
        Method::Ring { vnodes, .. } => {
            servers.iter().all(|server| ring::point_count(vnodes, server.weight) <= limit)
        }
        Method::Ketama => true,
        Method::Cassandra => servers.iter().all(|server| server.tokens.len() as u64 <= limit),
        _ => false,
    }
}

/// A copy of `servers` in which the kept ones have the weight 0. A placement that is built from it
/// has points only for new and changed servers, under their right indices.
fn without_kept_servers(servers: &[Server], kept: &[Option<u32>]) -> Vec<Server> {
    let mut is_kept = vec![false; servers.len()];
    for &index in kept.iter().flatten() {
        if let Some(is_kept) = is_kept.get_mut(index as usize) {
            *is_kept = true;
        }
    }

    let placeholder = Server { name: String::new(), weight: 0, tokens: Vec::new() };
    servers
        .iter()
        .zip(is_kept)
        .map(|(server, is_kept)| if is_kept { placeholder.clone() } else { server.clone() })
        .collect()
}
