//! One interface for all placement methods.
//!
//! Most methods place a key in two steps. A hash turns the key into a position from 0 to 2^64, and
//! the position leads to a *stop*: a point of a ring, an entry of a table, or a server in a list.
//! The server of that stop owns the key. Replicas and overflow go on to the next stops. Only
//! rendezvous hashing has no positions: it needs the key itself.

use super::cassandra::{cassandra_token, position_of, token_at};
use super::rendezvous::RendezvousHasher;
use super::ring::{self, Point, lower_bound};
use super::slots::{SLOTS, key_slot};
use super::{ketama, maglev};
use hashes::functions::{HashFn, crc32};
use hashes::jump::{guava, jump};
use std::rc::Rc;

/// The properties of a server that decide which keys it gets.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Server {
    /// The server's name, which is hashed for its points, scores or permutation.
    pub name: String,
    /// The server's weight in per cent: 100 is normal, and a server with 0 gets no keys. Weights
    /// other than 0 matter only to the plain ring, weighted ketama and weighted rendezvous.
    pub weight: u32,
    /// The tokens of a Cassandra node; other methods ignore them.
    pub tokens: Vec<i64>,
}

/// A way of placing keys on servers. Sizes are limited to [`MAX_POINTS`](super::MAX_POINTS) points
/// in all, and to [`MAX_TABLE`](super::MAX_TABLE) entries.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Method {
    /// The plain ring (Karger et al. 1997). Point j of a server is at the hash of `name#j`. A
    /// server has `vnodes` × weight % points, rounded, but at least one. If points collide, the
    /// earlier server owns the position.
    Ring {
        /// The function that hashes the points of the ring and the keys.
        hash: HashFn,
        /// The number of points on the ring for a server of normal weight.
        vnodes: u32,
    },
    /// libmemcached 1.1.4, `MEMCACHED_BEHAVIOR_KETAMA_WEIGHTED`: 160 points per server at equal
    /// weight, four per MD5 digest, in single-precision proportion to the weights. Server names are
    /// used as its `host:port` strings. If points collide, the earlier server owns the position.
    /// (libmemcached itself reads weight 0 as 1.)
    KetamaWeighted,
    /// libmemcached 1.1.4, `MEMCACHED_BEHAVIOR_KETAMA` with MD5: 100 points per server, one per
    /// digest; no weights.
    Ketama,
    /// golang/groupcache `consistenthash` (8c9f03a) with its default CRC-32. If points collide, the
    /// later server owns the position. No weights.
    Groupcache {
        /// Points per server; groupcache's HTTP pool uses 50.
        replicas: u32,
    },
    /// Apache Cassandra's Murmur3Partitioner with the tokens of the servers. Weights other than 0
    /// are ignored.
    Cassandra,
    /// Redis Cluster: a key belongs to a slot, and a table has the owner of each slot. Weights are
    /// ignored.
    RedisSlots {
        /// The server index of each of the 16,384 slots. A slot has no owner if its entry is
        /// missing, is `u16::MAX`, or is no index of a server.
        owner: Rc<Vec<u16>>,
    },
    /// The key's hash modulo the number of servers.
    ModN {
        /// The function that hashes the keys.
        hash: HashFn,
    },
    /// Jump consistent hash (Lamping and Veach 2014) of the key's hash. A 32-bit hash is used as it
    /// is, and not scaled to 64 bits.
    Jump {
        /// The function that hashes the keys.
        hash: HashFn,
    },
    /// Guava's `Hashing.consistentHash` of the key's hash. A 32-bit hash is used as it is, and not
    /// scaled to 64 bits.
    Guava {
        /// The function that hashes the keys.
        hash: HashFn,
    },
    /// Rendezvous hashing as in the Python package clandestined 1.1.0: MurmurHash3_x86_32 of
    /// `name-key`. A tie goes to the greater name, then to the earlier server.
    Rendezvous {
        /// MurmurHash3's seed.
        seed: u32,
    },
    /// Rendezvous with weights: the hash h of `name-key` gives a server the score −w / ln(h)
    /// (Schindelhauer and Schomaker 2005).
    WeightedRendezvous {
        /// MurmurHash3's seed.
        seed: u32,
    },
    /// dgryski/go-maglev (8961b9b). Its `Lookup` takes a `u64`: here that is the SipHash-2-4 of the
    /// key, with the SipHash key that go-maglev uses for names.
    MaglevSip {
        /// The number of entries in the lookup table; the caller must give a prime.
        size: u32,
    },
    /// kkdai/maglev (750c761): xxHash64, servers take turns in the order of their names.
    MaglevXx {
        /// The number of entries in the lookup table; the caller must give a prime.
        size: u32,
    },
}

/// How a placement turns a key into a position, and the position into a stop: a point of a ring, an
/// entry of a table, or a server in a list.
#[derive(Clone, Debug)]
enum Lookup {
    Ring(HashFn),
    Ketama,
    Groupcache,
    Cassandra,
    Slots(Rc<Vec<u16>>),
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
    /// For ring-like methods: the points of the ring.
    points: Vec<Point>,
    /// For Maglev: the server of each table entry.
    table: Vec<u32>,
    /// The number of distinct servers in `points`, `table` or `list`.
    reachable: usize,
}

impl Placement {
    /// Builds the lookup structure for `method`. All server indices in the result refer to
    /// `servers`.
    pub fn build(method: &Method, servers: &[Server]) -> Placement {
        let with_weight: Vec<(u32, &Server)> =
            (0..).zip(servers).filter(|(_, server)| server.weight > 0).collect();
        let limit = ring::point_limit(with_weight.len());
        let everyone = || with_weight.iter().map(|&(index, _)| index).collect::<Vec<u32>>();
        let mut points = Vec::new();
        let mut list = Vec::new();
        let mut table = Vec::new();
        let lookup = match *method {
            Method::Ring { hash, vnodes } => {
                for &(index, server) in &with_weight {
                    let count = ring::point_count(vnodes, server.weight).min(limit);
                    ring::add_plain(&mut points, hash, &server.name, index, count);
                }
                Lookup::Ring(hash)
            }
            Method::KetamaWeighted => {
                let total = with_weight.iter().map(|(_, server)| u64::from(server.weight)).sum();
                for &(index, server) in &with_weight {
                    let count =
                        ketama::ketama_points(server.weight, total, with_weight.len() as u32);
                    ketama::add(&mut points, &server.name, index, count / 4, 4);
                }
                Lookup::Ketama
            }
            Method::Ketama => {
                for &(index, server) in &with_weight {
                    ketama::add(&mut points, &server.name, index, ketama::KETAMA_POINTS, 1);
                }
                Lookup::Ketama
            }
            Method::Groupcache { replicas } => {
                for &(index, server) in &with_weight {
                    ring::add_groupcache(
                        &mut points,
                        &server.name,
                        index,
                        u64::from(replicas).min(limit),
                    );
                }
                Lookup::Groupcache
            }
            Method::Cassandra => {
                for &(index, server) in &with_weight {
                    let tokens = server.tokens.iter().take(limit as usize);
                    points.extend(
                        tokens.map(|&token| Point { position: position_of(token), server: index }),
                    );
                }
                Lookup::Cassandra
            }
            Method::RedisSlots { ref owner } => {
                list = (0..servers.len() as u32).collect();
                Lookup::Slots(Rc::clone(owner))
            }
            Method::ModN { hash } => {
                list = everyone();
                Lookup::List(hash, Chooser::ModN)
            }
            Method::Jump { hash } => {
                list = everyone();
                Lookup::List(hash, Chooser::Jump)
            }
            Method::Guava { hash } => {
                list = everyone();
                Lookup::List(hash, Chooser::Guava)
            }
            Method::Rendezvous { seed } | Method::WeightedRendezvous { seed } => {
                let weighted = matches!(method, Method::WeightedRendezvous { .. });
                let entrants = with_weight
                    .iter()
                    .map(|&(index, server)| (index, server.name.clone(), server.weight));
                Lookup::Rendezvous(RendezvousHasher::new(seed, weighted, entrants))
            }
            Method::MaglevSip { size } => {
                table = fill(&with_weight, size, maglev::maglev_sip_permutation);
                Lookup::Maglev(maglev::sip)
            }
            Method::MaglevXx { size } => {
                // Insertion sort, because another instantiation of the standard sort would enlarge
                // the wasm binary.
                let mut by_name: Vec<(u32, &Server)> = Vec::with_capacity(with_weight.len());
                for &(index, server) in &with_weight {
                    let place = by_name.partition_point(|(_, other)| other.name <= server.name);
                    by_name.insert(place, (index, server));
                }
                table = fill(&by_name, size, maglev::maglev_xx_permutation);
                Lookup::Maglev(|key| xxhash_rust::xxh64::xxh64(key, 0))
            }
        };
        ring::sort(&mut points);
        if matches!(lookup, Lookup::Groupcache) {
            ring::last_wins(&mut points);
        }
        let mut placement =
            Placement { lookup, servers: servers.len() as u32, list, points, table, reachable: 0 };
        placement.reachable =
            placement.server_presence(placement.servers).iter().filter(|&&reached| reached).count();
        placement
    }

    /// Builds the same placement as `build(method, servers)`, but faster, from an older placement
    /// by the same method. `kept[i]` is the new index, in `servers`, of the server that had the
    /// index i in the older placement. It is `None` if that server has left, or changed its weight,
    /// name or tokens. The new indices must be in ascending order. If the method allows it, only
    /// new points are hashed.
    pub fn rebuild(&self, method: &Method, servers: &[Server], kept: &[Option<u32>]) -> Placement {
        let limit = ring::point_limit(servers.len().max(kept.len()));
        let keeps_points = match *method {
            Method::Ring { vnodes, .. } => {
                servers.iter().all(|s| ring::point_count(vnodes, s.weight) <= limit)
            }
            Method::Ketama => true,
            Method::Cassandra => servers.iter().all(|s| s.tokens.len() as u64 <= limit),
            _ => false,
        };
        if !keeps_points {
            return Placement::build(method, servers);
        }
        let mut stayed = vec![false; servers.len()];
        for index in kept.iter().flatten() {
            if let Some(stayed) = stayed.get_mut(*index as usize) {
                *stayed = true;
            }
        }
        // In this list, servers that stayed have weight 0, so that points are made only for new and
        // changed servers.
        let fresh: Vec<Server> = servers
            .iter()
            .zip(&stayed)
            .map(|(server, stayed)| match stayed {
                true => Server { name: String::new(), weight: 0, tokens: Vec::new() },
                false => server.clone(),
            })
            .collect();
        let mut placement = Placement::build(method, &fresh);
        let old = self.points.iter().filter_map(|point| {
            let server = kept.get(point.server as usize).copied().flatten()?;
            Some(Point { position: point.position, server })
        });
        placement.points = ring::merge(old, &placement.points, self.points.len());
        placement.reachable =
            placement.server_presence(placement.servers).iter().filter(|&&reached| reached).count();
        placement
    }

    /// Moves a server's `nth` point, counted from position 0, if it has one. The point stays there
    /// as long as [`rebuild`](Placement::rebuild) keeps the server's points.
    pub fn move_point(&mut self, server: u32, nth: usize, position: u64) {
        let mut own = self.points.iter().enumerate().filter(|(_, point)| point.server == server);
        let Some((index, _)) = own.nth(nth) else { return };
        self.points.remove(index);
        let moved = Point { position, server };
        self.points.insert(self.points.partition_point(|point| *point < moved), moved);
    }

    /// The position of the key from 0 to 2^64, for any width of the method's own values. 32-bit
    /// hashes are shifted to the upper half, Cassandra's tokens have their sign bit flipped, and
    /// Redis slots are the upper 14 bits. Each entry of a Maglev table has an equal part of the
    /// range. For a list and for rendezvous it is the hash of the key.
    pub fn position(&self, key: &[u8]) -> u64 {
        match &self.lookup {
            Lookup::Ring(hash) | Lookup::List(hash, _) => hash.position(key),
            Lookup::Ketama => u64::from(ketama::key_value(key)) << 32,
            Lookup::Groupcache => u64::from(crc32(key)) << 32,
            Lookup::Cassandra => position_of(cassandra_token(key)),
            Lookup::Slots(_) => u64::from(key_slot(key)) << 50,
            Lookup::Maglev(hash) => {
                maglev::entry_position(self.entry(*hash, key), self.table.len() as u64)
            }
            Lookup::Rendezvous(contest) => u64::from(contest.key_hash(key)) << 32,
        }
    }

    /// The memory used by `points`, `table` and `list`, in bytes.
    pub fn bytes(&self) -> usize {
        let points = self.points.len();
        let entries = self.table.len() + self.list.len();
        std::mem::size_of::<Point>() * points + std::mem::size_of::<u32>() * entries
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
            Lookup::Slots(_) => format!("slot {}", position >> 50),
            Lookup::Maglev(hash) => {
                format!("entry {} of {}", self.entry(*hash, key), self.table.len())
            }
        }
    }

    /// The server that owns the key, if there is one.
    pub fn owner(&self, key: &[u8]) -> Option<u32> {
        match &self.lookup {
            Lookup::Rendezvous(contest) => contest.winner(key),
            _ => self.owner_at(self.position(key)),
        }
    }

    /// The owner of all keys at this position. `None` if they have no owner, and always for
    /// rendezvous, which needs the key itself.
    pub fn owner_at(&self, position: u64) -> Option<u32> {
        self.start(position).map(|stop| self.server_of(stop))
    }

    /// Whether a lookup needs the key itself rather than its hash position. True only for
    /// rendezvous hashing.
    pub fn needs_key(&self) -> bool {
        matches!(self.lookup, Lookup::Rendezvous(_))
    }

    /// Appends the owner of each position to `out`, or `u32::MAX` where there is none. For
    /// ascending positions, a ring is walked only once.
    pub fn owners_of_sorted(&self, positions: &[u64], out: &mut Vec<u32>) {
        out.reserve(positions.len());
        if self.is_ring() {
            ring::sweep(&self.points, positions, out);
        } else {
            out.extend(
                positions.iter().map(|&position| self.owner_at(position).unwrap_or(u32::MAX)),
            );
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
            Lookup::Rendezvous(contest) => contest.best(key, n, out),
            _ => self.replicas_at(self.position(key), n, out),
        }
    }

    /// Like [`replicas`](Placement::replicas), from the key's position. Appends nothing for
    /// rendezvous.
    pub fn replicas_at(&self, position: u64, n: usize, out: &mut Vec<u32>) {
        self.distinct_from(position, n, |_, server, taken| {
            if taken {
                out.push(server);
            }
        });
    }

    /// The points of a ring in order of position. Methods without a ring have none.
    pub fn points(&self) -> &[Point] {
        &self.points
    }

    /// Traces the binary search of [`owner_at`](Placement::owner_at): the index of each ring point
    /// compared, followed by the index found. Empty if there is no ring.
    pub fn search(&self, position: u64) -> Vec<u32> {
        let mut looked = Vec::new();
        if !self.points.is_empty() {
            let found = lower_bound(&self.points, position, |index| looked.push(index as u32));
            let answer = if found == self.points.len() { 0 } else { found as u32 };
            if looked.last() != Some(&answer) {
                looked.push(answer);
            }
        }
        looked
    }

    /// The walk clockwise from the owner's point until `n` distinct servers are taken, at most once
    /// around the ring. Each entry is (point index, server, taken), where `taken` is `false` if the
    /// server was taken before. Empty without points.
    pub fn walk(&self, position: u64, n: usize) -> Vec<(u32, u32, bool)> {
        let mut steps = Vec::new();
        if self.is_ring() {
            self.distinct_from(position, n, |point, server, taken| {
                steps.push((point, server, taken))
            });
        }
        steps
    }

    /// Maglev's lookup table, which has the server of each entry. `None` for other methods.
    pub fn table(&self) -> Option<&[u32]> {
        matches!(self.lookup, Lookup::Maglev(_)).then_some(&self.table[..])
    }

    /// The share of all possible keys (0 to 1) that each of the first `servers` servers owns. It is
    /// exact for rings, slots and Maglev, and the expected share for the other methods. The sum is
    /// 1 if every key has an owner.
    pub fn shares(&self, servers: usize) -> Vec<f64> {
        const TURN: f64 = 18_446_744_073_709_551_616.0;
        let counted = |owners: &mut dyn Iterator<Item = u32>, of: usize| {
            let mut counts = vec![0u32; servers];
            for owner in owners {
                if let Some(count) = counts.get_mut(owner as usize) {
                    *count += 1;
                }
            }
            counts.into_iter().map(|count| f64::from(count) / of.max(1) as f64).collect()
        };
        match &self.lookup {
            Lookup::Rendezvous(contest) => contest.shares(servers),
            Lookup::Maglev(_) => counted(&mut self.table.iter().copied(), self.table.len()),
            Lookup::List(..) => counted(&mut self.list.iter().copied(), self.list.len()),
            Lookup::Slots(owner) => {
                let owners = owner.iter().take(SLOTS as usize).map(|&owner| u32::from(owner));
                counted(&mut owners.filter(|&owner| owner < self.servers), SLOTS as usize)
            }
            Lookup::Ring(_) | Lookup::Ketama | Lookup::Groupcache | Lookup::Cassandra => {
                ring::arcs(&self.points, servers).into_iter().map(|arc| arc as f64 / TURN).collect()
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
    fn entry(&self, hash: fn(&[u8]) -> u64, key: &[u8]) -> u64 {
        hash(key).checked_rem(self.table.len() as u64).unwrap_or(0)
    }

    /// The number of stops: points of a ring, entries of a table, or servers in a list.
    pub(super) fn stop_count(&self) -> usize {
        match self.lookup {
            Lookup::Maglev(_) => self.table.len(),
            Lookup::List(..) | Lookup::Slots(_) => self.list.len(),
            _ => self.points.len(),
        }
    }

    /// The server at index `stop` of the ring, table or list. `stop` must be below
    /// [`stop_count`](Placement::stop_count).
    pub(super) fn server_of(&self, stop: usize) -> u32 {
        match self.lookup {
            Lookup::Maglev(_) => self.table[stop],
            Lookup::List(..) | Lookup::Slots(_) => self.list[stop],
            _ => self.points[stop].server,
        }
    }

    /// The index of the ring point, table entry or list entry that owns `position`.
    pub(super) fn start(&self, position: u64) -> Option<usize> {
        let stops = self.stop_count();
        if stops == 0 {
            return None;
        }
        match &self.lookup {
            Lookup::Rendezvous(_) => None,
            Lookup::Maglev(_) => Some(maglev::entry_at(position, stops as u64) as usize),
            Lookup::Slots(owner) => {
                let server = *owner.get((position >> 50) as usize)?;
                (u32::from(server) < self.servers && server != u16::MAX)
                    .then_some(usize::from(server))
            }
            Lookup::List(hash, chooser) => {
                let native = position >> hash.shift();
                let count = stops as u32;
                Some(match chooser {
                    Chooser::ModN => (native % u64::from(count)) as usize,
                    Chooser::Jump => jump(native, count) as usize,
                    Chooser::Guava => guava(native, count) as usize,
                })
            }
            Lookup::Ring(_) | Lookup::Ketama | Lookup::Groupcache | Lookup::Cassandra => {
                let found = lower_bound(&self.points, position, |_| ());
                Some(if found == stops { 0 } else { found })
            }
        }
    }

    /// For each server in `0..servers`, whether it appears in the ring, table or list.
    pub(super) fn server_presence(&self, servers: u32) -> Vec<bool> {
        let mut reached = vec![false; servers as usize];
        for stop in 0..self.stop_count() {
            if let Some(reached) = reached.get_mut(self.server_of(stop) as usize) {
                *reached = true;
            }
        }
        reached
    }

    /// Walks the ring, table or list from `position` until it has seen `n` distinct servers. Calls
    /// `visit` with each index, its server, and whether that server is new.
    fn distinct_from(&self, position: u64, n: usize, mut visit: impl FnMut(u32, u32, bool)) {
        let Some(mut stop) = self.start(position) else { return };
        let mut left = n.min(self.reachable);
        // To find out whether a server has been met before, searching a short list is faster than
        // clearing a table of all servers.
        let mut few = Vec::new();
        let mut many = if left > 32 { vec![false; self.servers as usize] } else { Vec::new() };
        while left > 0 {
            let server = self.server_of(stop);
            let fresh = match many.get_mut(server as usize) {
                Some(seen) => !std::mem::replace(seen, true),
                None => {
                    let fresh = !few.contains(&server);
                    if fresh {
                        few.push(server);
                    }
                    fresh
                }
            };
            visit(stop as u32, server, fresh);
            left -= usize::from(fresh);
            stop += 1;
            if stop == self.stop_count() {
                stop = 0;
            }
        }
    }
}

/// Maglev's lookup table for servers that take turns in the given order. Its entries are server
/// indices.
fn fill(turns: &[(u32, &Server)], size: u32, permutation: fn(&str, u32) -> (u32, u32)) -> Vec<u32> {
    let size = maglev::table_size(size);
    let permutations: Vec<(u32, u32)> =
        turns.iter().map(|(_, server)| permutation(&server.name, size)).collect();
    let mut table = maglev::maglev_table(&permutations, size);
    table.iter_mut().for_each(|turn| *turn = turns[*turn as usize].0);
    table
}
