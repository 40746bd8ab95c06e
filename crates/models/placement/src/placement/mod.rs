//! One interface for all placement methods.
//!
//! Most methods place a key in two steps. A hash turns the key into a position from 0 to 2^64, and
//! the position leads to a *stop*: a point of a ring, an entry of a table, or a server in a list.
//! The server of that stop owns the key. Replicas and overflow go on to the next stops. Only
//! rendezvous hashing has no positions: it needs the key itself.

mod build;
mod cost;

use crate::cassandra::{cassandra_token, position_of, token_at};
use crate::rendezvous::{Ranker, RendezvousHasher};
use crate::ring::{self, NO_OWNER, Point, Ring, lower_bound};
use crate::server_set::ServerSet;
use crate::slots::{SLOTS, UNCOVERED, key_slot};
use crate::{ketama, maglev};
use hashes::functions::{HashFn, crc32};
use hashes::jump::{guava, jump};
use std::rc::Rc;

/// A Redis slot has 14 bits, and is the upper bits of a 64-bit position.
const SLOT_SHIFT: u32 = 64 - 14;
/// The number of positions, 2^64.
const RING_LENGTH: f64 = 18_446_744_073_709_551_616.0;

/// How a placement turns a key into a position, and the position into a stop: a point of a ring, an
/// entry of a table, or a server in a list.
#[derive(Clone, Debug)]
enum Lookup {
    Ring(HashFn),
    Ketama,
    Groupcache,
    Cassandra,
    /// Redis Cluster, with the server of each slot.
    Slots(Rc<Vec<u16>>),
    /// Maglev, with the function that hashes keys.
    Maglev(fn(&[u8]) -> u64),
    List(HashFn, Chooser),
    Rendezvous(RendezvousHasher),
}

/// How a hash chooses a server from a list.
#[derive(Clone, Copy, Debug)]
enum Chooser {
    ModN,
    Jump,
    Guava,
}

/// A placement method, prepared for a list of servers.
#[derive(Clone, Debug)]
pub struct Placement {
    lookup: Lookup,
    /// The number of servers that the placement was built from.
    servers: u32,
    /// For methods that pick from a server list, such as mod N and jump: the indices of the
    /// eligible servers.
    list: Vec<u32>,
    /// Empty for methods without a ring.
    ring: Ring,
    /// For Maglev: the server of each table entry.
    table: Vec<u32>,
    /// The number of distinct servers in `table` or `list`.
    reachable: usize,
}

impl Placement {
    /// Moves a server's `nth` point, counted from position 0, if it has one. The point stays there
    /// as long as [`rebuild`](Placement::rebuild) keeps the server's points.
    pub fn move_point(&mut self, server: u32, nth: usize, position: u64) {
        self.ring.move_point(server, nth, position);
    }

    /// The position of the key from 0 to 2^64, for any width of the method's own values. 32-bit
    /// hashes are shifted to the upper half, Cassandra's tokens have their sign bit flipped, and
    /// Redis slots are the upper 14 bits. Each entry of a Maglev table has an equal part of the
    /// range. For a list and for rendezvous it is the hash of the key.
    pub fn position(&self, key: &[u8]) -> u64 {
        match &self.lookup {
            Lookup::Ring(hash) => Ring::position(key, *hash),
            Lookup::List(hash, _) => hash.position(key),
            Lookup::Ketama => u64::from(ketama::key_hash(key)) << 32,
            Lookup::Groupcache => u64::from(crc32(key)) << 32,
            Lookup::Cassandra => position_of(cassandra_token(key)),
            Lookup::Slots(_) => u64::from(key_slot(key)) << SLOT_SHIFT,
            Lookup::Maglev(hash) => {
                maglev::entry_position(self.maglev_entry(*hash, key), self.table.len() as u64)
            }
            Lookup::Rendezvous(hasher) => u64::from(hasher.key_hash(key)) << 32,
        }
    }

    /// The memory used by the ring, table or list, in bytes.
    pub fn bytes(&self) -> usize {
        let entries = self.table.len() + self.list.len();
        size_of_val(self.points()) + size_of::<u32>() * entries
    }

    /// Formats the key's hash as the modelled system would: `0x2f61a90c`,
    /// `token -6017608668500074083`, `slot 11058`, `entry 137 of 251`.
    pub fn format_key_hash(&self, key: &[u8]) -> String {
        let position = self.position(key);
        match &self.lookup {
            Lookup::Ring(hash) | Lookup::List(hash, _) if hash.bits() == 64 => {
                format!("{position:#018x}")
            }
            Lookup::Ring(_)
            | Lookup::List(..)
            | Lookup::Ketama
            | Lookup::Groupcache
            | Lookup::Rendezvous(_) => {
                format!("{:#010x}", position >> 32)
            }
            Lookup::Cassandra => format!("token {}", token_at(position)),
            Lookup::Slots(_) => format!("slot {}", position >> SLOT_SHIFT),
            Lookup::Maglev(hash) => {
                format!("entry {} of {}", self.maglev_entry(*hash, key), self.table.len())
            }
        }
    }

    /// The server that owns the key, if there is one.
    pub fn owner(&self, key: &[u8]) -> Option<u32> {
        match &self.lookup {
            Lookup::Rendezvous(hasher) => {
                let mut best = Vec::new();
                hasher.ranker().best(key, 1, &mut best);
                best.pop()
            }
            _ => self.owner_at(self.position(key)),
        }
    }

    /// The owner of all keys at this position. `None` if they have no owner, and always for
    /// rendezvous, which needs the key itself.
    pub fn owner_at(&self, position: u64) -> Option<u32> {
        // Only rings have points.
        let points = self.points();
        if points.is_empty() {
            self.stop_at(position).map(|stop| self.server_of(stop))
        } else {
            self.ring.successor(position).map(|index| points[index].server)
        }
    }

    /// Whether a lookup needs the key itself rather than its hash position. True only for
    /// rendezvous hashing.
    pub fn needs_key(&self) -> bool {
        matches!(self.lookup, Lookup::Rendezvous(_))
    }

    /// For rendezvous hashing: a faster way to the [`replicas`](Placement::replicas) of many keys.
    pub fn ranker(&self) -> Option<Ranker<'_>> {
        match &self.lookup {
            Lookup::Rendezvous(hasher) => Some(hasher.ranker()),
            _ => None,
        }
    }

    /// Appends the owner of each position to `out`, or `u32::MAX` where there is none. For
    /// ascending positions, a ring is walked only once.
    pub fn owners_of_sorted(&self, positions: &[u64], out: &mut Vec<u32>) {
        out.reserve(positions.len());
        if self.is_ring() {
            ring::sweep(self.points(), positions, out);
        } else {
            let owners =
                positions.iter().map(|&position| self.owner_at(position).unwrap_or(NO_OWNER));
            out.extend(owners);
        }
    }

    /// Appends up to `n` distinct servers for the key, the owner first, fewer only if the method
    /// reaches fewer.
    ///
    /// Rings and Maglev take the servers of the next stops, each server once. Rendezvous takes the
    /// next-highest scores. Mod N, jump and Guava do not define replicas, so they are on the next
    /// servers of the list. For Redis, the replicas of a master are assumed to run on the next
    /// servers of the list; a slot without a master has none.
    pub fn replicas(&self, key: &[u8], n: usize, out: &mut Vec<u32>) {
        match &self.lookup {
            Lookup::Rendezvous(hasher) => hasher.ranker().best(key, n, out),
            _ => self.replicas_at(self.position(key), n, out),
        }
    }

    /// Like [`replicas`](Placement::replicas), from the key's position. Appends nothing for
    /// rendezvous.
    pub fn replicas_at(&self, position: u64, n: usize, out: &mut Vec<u32>) {
        if self.is_ring() {
            self.ring.replicas(position, n, out);
        } else {
            self.next_in_table_or_list(position, n, out);
        }
    }

    /// The points of a ring in order of position. Methods without a ring have none.
    pub fn points(&self) -> &[Point] {
        self.ring.points()
    }

    /// Traces the binary search of [`owner_at`](Placement::owner_at): the index of each ring point
    /// compared, followed by the index found. Empty if there is no ring.
    pub fn search(&self, position: u64) -> Vec<u32> {
        let mut indices = Vec::new();
        if self.points().is_empty() {
            return indices;
        }

        let found = lower_bound(self.points(), position, |index| indices.push(index as u32));
        // Past the last point, the ring wraps around to the first.
        let found = if found == self.points().len() { 0 } else { found as u32 };
        if indices.last() != Some(&found) {
            indices.push(found);
        }
        indices
    }

    /// The walk clockwise from the owner's point until `n` distinct servers are taken, at most once
    /// around the ring. Each entry is (point index, server, taken), where `taken` is `false` if the
    /// server was taken before. Empty without points.
    pub fn walk(&self, position: u64, n: usize) -> Vec<(u32, u32, bool)> {
        let mut steps = Vec::new();
        let Some(mut index) = self.ring.successor(position) else { return steps };
        let mut replicas = Vec::new();
        self.ring.replicas(position, n, &mut replicas);

        // Each replica is taken at its server's first point after the previous replica.
        let points = self.points();
        let mut taken = 0;
        while let Some(&next_replica) = replicas.get(taken) {
            let server = points[index].server;
            let is_taken = server == next_replica;
            steps.push((index as u32, server, is_taken));
            if is_taken {
                taken += 1;
            }
            index = (index + 1) % points.len();
        }
        steps
    }

    /// Maglev's lookup table, which has the server of each entry. `None` for other methods.
    pub fn table(&self) -> Option<&[u32]> {
        match self.lookup {
            Lookup::Maglev(_) => Some(&self.table),
            _ => None,
        }
    }

    /// The share of all possible keys (0 to 1) that each of the first `servers` servers owns. It is
    /// exact for rings, slots and Maglev, and the expected share for the other methods. The sum is
    /// 1 if every key has an owner.
    pub fn shares(&self, servers: usize) -> Vec<f64> {
        match &self.lookup {
            Lookup::Rendezvous(hasher) => hasher.shares(servers),
            Lookup::Maglev(_) => {
                entry_shares(&mut self.table.iter().copied(), self.table.len(), servers)
            }
            Lookup::List(..) => {
                entry_shares(&mut self.list.iter().copied(), self.list.len(), servers)
            }
            Lookup::Slots(slot_owners) => {
                let mut owners = slot_owners
                    .iter()
                    .take(SLOTS as usize)
                    .map(|&owner| u32::from(owner))
                    .filter(|&owner| owner < self.servers);
                entry_shares(&mut owners, SLOTS as usize, servers)
            }
            Lookup::Ring(_) | Lookup::Ketama | Lookup::Groupcache | Lookup::Cassandra => {
                let lengths = ring::arc_lengths(self.points(), servers);
                lengths.into_iter().map(|length| length as f64 / RING_LENGTH).collect()
            }
        }
    }

    fn is_ring(&self) -> bool {
        matches!(
            self.lookup,
            Lookup::Ring(_) | Lookup::Ketama | Lookup::Groupcache | Lookup::Cassandra
        )
    }

    /// The key's entry in Maglev's table; 0 if the table is empty.
    fn maglev_entry(&self, hash: fn(&[u8]) -> u64, key: &[u8]) -> u64 {
        hash(key).checked_rem(self.table.len() as u64).unwrap_or(0)
    }

    /// The number of stops: points of a ring, entries of a table, or servers in a list.
    pub(crate) fn stop_count(&self) -> usize {
        match self.lookup {
            Lookup::Maglev(_) => self.table.len(),
            Lookup::List(..) | Lookup::Slots(_) => self.list.len(),
            _ => self.points().len(),
        }
    }

    /// The server at index `stop` of the ring, table or list. `stop` must be below
    /// [`stop_count`](Placement::stop_count).
    pub(crate) fn server_of(&self, stop: usize) -> u32 {
        match self.lookup {
            Lookup::Maglev(_) => self.table[stop],
            Lookup::List(..) | Lookup::Slots(_) => self.list[stop],
            _ => self.points()[stop].server,
        }
    }

    /// The index of the ring point, table entry or list entry that owns `position`.
    pub(crate) fn stop_at(&self, position: u64) -> Option<usize> {
        let stops = self.stop_count();
        if stops == 0 {
            return None;
        }
        match &self.lookup {
            Lookup::Rendezvous(_) => None,
            Lookup::Maglev(_) => Some(maglev::entry_at(position, stops as u64) as usize),
            Lookup::Slots(slot_owners) => {
                // The list has all servers, so a server's index is also its stop.
                let server = *slot_owners.get((position >> SLOT_SHIFT) as usize)?;
                let has_owner = server != UNCOVERED && u32::from(server) < self.servers;
                has_owner.then_some(usize::from(server))
            }
            Lookup::List(hash, chooser) => {
                // These methods take the hash in its own width, not scaled to 64 bits.
                let key_hash = position >> hash.shift();
                let count = stops as u32;
                Some(match chooser {
                    Chooser::ModN => (key_hash % u64::from(count)) as usize,
                    Chooser::Jump => jump(key_hash, count) as usize,
                    Chooser::Guava => guava(key_hash, count) as usize,
                })
            }
            Lookup::Ring(_) | Lookup::Ketama | Lookup::Groupcache | Lookup::Cassandra => {
                self.ring.successor(position)
            }
        }
    }

    /// For each server in `0..servers`, whether it appears in the ring, table or list.
    pub(crate) fn server_presence(&self, servers: u32) -> Vec<bool> {
        let mut presence = vec![false; servers as usize];
        for stop in 0..self.stop_count() {
            if let Some(is_present) = presence.get_mut(self.server_of(stop) as usize) {
                *is_present = true;
            }
        }
        presence
    }

    /// Walks the table or list from `position`, and appends the first `n` distinct servers.
    fn next_in_table_or_list(&self, position: u64, n: usize, out: &mut Vec<u32>) {
        let Some(mut stop) = self.stop_at(position) else { return };
        let wanted = n.min(self.reachable);
        let mut chosen = ServerSet::default();

        while chosen.len() < wanted {
            let server = self.server_of(stop);
            if chosen.insert(server) {
                out.push(server);
            }

            stop += 1;
            if stop == self.stop_count() {
                stop = 0;
            }
        }
    }
}

/// The share of a table with `entries` entries that each of the first `servers` servers has.
/// `owners` are the servers of the entries.
fn entry_shares(owners: &mut dyn Iterator<Item = u32>, entries: usize, servers: usize) -> Vec<f64> {
    let mut counts = vec![0u32; servers];
    for owner in owners {
        if let Some(count) = counts.get_mut(owner as usize) {
            *count += 1;
        }
    }
    counts.into_iter().map(|count| f64::from(count) / entries.max(1) as f64).collect()
}
