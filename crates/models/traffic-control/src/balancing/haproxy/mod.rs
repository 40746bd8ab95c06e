//! Models server selection in an HAProxy 2.6 backend.
//!
//! Each `Method` is one value of HAProxy's `balance` directive. The integer arithmetic and the
//! tie-breaking follow HAProxy's, so that the servers are chosen in exactly the same order. Backup
//! servers are used only while all others are out of rotation.

mod queue;
mod round_robin;

pub use queue::{Placement, Queue};
use round_robin::{Round, Turn};
use sim::order;
use sim::random::Stream;
use std::rc::Rc;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Method {
    RoundRobin,
    StaticRr,
    LeastConn,
    First,
    /// `balance source` with `hash-type map-based`. The flag enables the `avalanche` hash modifier.
    Source(bool),
    ConsistentSource,
    /// Draws this many servers at random and picks the least loaded.
    Random(u8),
}

#[derive(Clone, Debug, Default, Hash)]
struct Server {
    /// The configured weight times 16, or 0 if the server is out of rotation.
    weight: i64,
    connections: i64,
    max_connections: i64,
    is_backup: bool,
    /// A sequence number assigned when the server was last requeued. The lower number wins a tie.
    entered: u64,
    turn: Turn,
}

/// A `server` line of the HAProxy configuration. A `max_connections` of 0 means no limit.
#[derive(Clone, Copy, Debug)]
pub struct ServerConfig {
    pub weight: i64,
    pub max_connections: i64,
    pub is_backup: bool,
}

#[derive(Clone, Debug, Hash)]
pub struct Backend {
    method: Method,
    servers: Vec<Server>,
    uses_all_backups: bool,
    /// Whether all ordinary servers are out of rotation, so that the backups get the requests.
    is_on_backups: bool,
    /// The latest `Server::entered`.
    entries: u64,
    /// The round-robin rounds of the ordinary servers and of the backups.
    rounds: [Round; 2],
    /// Where `StaticRr` goes on in `table`.
    next_in_table: u32,
    /// The greatest common divisor of the configured weights, times 16 like `Server::weight`.
    divisor: i64,
    /// The hash ring as (hash, server index). For `StaticRr` and `Source`, a fixed server sequence
    /// with all hashes 0.
    table: Rc<Vec<(u64, u32)>>,
}

/// Bob Jenkins' integer hash, times a large prime.
fn avalanche(mut a: u32) -> u32 {
    a = a.wrapping_add(0x7ed5_5d16).wrapping_add(a << 12);
    a = a ^ 0xc761_c23c ^ (a >> 19);
    a = a.wrapping_add(0x1656_67b1).wrapping_add(a << 5);
    a = a.wrapping_add(0xd3a2_646c) ^ (a << 9);
    a = a.wrapping_add(0xfd70_46c5).wrapping_add(a << 3);
    (a ^ 0xb55a_4f09 ^ (a >> 16)).wrapping_mul(3_221_225_473)
}

impl Server {
    /// The key of `leastconn`: the connections per weight that one more request would make. Idle
    /// servers are all equal, whatever their weights.
    fn load(&self) -> i64 {
        let in_use = self.connections.min(1);
        in_use * (self.connections + 1) * 4096 / self.weight.max(1)
    }

    fn has_room(&self) -> bool {
        self.max_connections == 0 || self.connections < self.max_connections
    }
}

impl Backend {
    /// A backend that uses only its first usable backup while no other server is usable.
    pub fn new(method: Method, declared: &[ServerConfig]) -> Backend {
        let server = |&ServerConfig { weight, max_connections, is_backup }: &ServerConfig| Server {
            weight: 16 * weight,
            is_backup,
            max_connections,
            ..Server::default()
        };
        let divides_all =
            |divisor: &i64| declared.iter().all(|server| server.weight % divisor == 0);
        let divisor = 16 * (1..=256).rfind(divides_all).unwrap_or(1);
        let mut backend = Backend {
            method,
            servers: declared.iter().map(server).collect(),
            uses_all_backups: false,
            is_on_backups: false,
            entries: 0,
            rounds: Default::default(),
            next_in_table: 0,
            divisor,
            table: Rc::default(),
        };
        backend.rounds = [false, true].map(|is_backup| Round::new(backend.total(is_backup)));
        backend.rebuild();
        backend
    }

    /// `option allbackups`: the backups share the requests, by the same method as the other
    /// servers.
    pub fn with_all_backups(mut self) -> Backend {
        self.uses_all_backups = true;
        self.rebuild();
        self
    }

    /// The weight of all backups, or of all other servers.
    fn total(&self, is_backup: bool) -> i64 {
        self.servers
            .iter()
            .filter(|server| server.is_backup == is_backup)
            .map(|server| server.weight)
            .sum()
    }

    /// The servers that the method chooses from, with their indices.
    fn candidates(&self) -> impl Iterator<Item = (usize, &Server)> {
        self.servers
            .iter()
            .enumerate()
            .filter(|(_, server)| server.weight > 0 && server.is_backup == self.is_on_backups)
    }

    /// The backup that gets all requests, if there is one.
    fn lone_backup(&self) -> Option<usize> {
        if !self.is_on_backups || self.uses_all_backups {
            return None;
        }
        self.candidates().next().map(|(index, _)| index)
    }

    /// Whether new requests may go to a server once it has room for them.
    pub fn is_in_use(&self, index: usize) -> bool {
        let server = &self.servers[index];
        server.weight > 0
            && server.is_backup == self.is_on_backups
            && self.lone_backup().is_none_or(|backup| backup == index)
    }

    /// Updates what depends on the servers' weights.
    fn rebuild(&mut self) {
        self.is_on_backups = self.total(false) == 0;
        self.table = Rc::new(match self.method {
            Method::StaticRr | Method::Source(_) => self.server_sequence(),
            Method::ConsistentSource | Method::Random(_) => self.ring(),
            Method::RoundRobin | Method::LeastConn | Method::First => Vec::new(),
        });
    }

    /// A sequence in which each server occurs in proportion to its weight. In each step, every
    /// server's score grows by its weight, and the best one is chosen and pays the total weight.
    fn server_sequence(&self) -> Vec<(u64, u32)> {
        // For a lone backup the table has the length of its weight, but HAProxy fills it from all
        // backups.
        let total = match self.lone_backup() {
            Some(backup) => self.servers[backup].weight,
            None => self.total(self.is_on_backups),
        };
        let length = (total + self.divisor - 1) / self.divisor;

        let mut scores = vec![0; self.servers.len()];
        let mut table = Vec::new();
        for _ in 0..length {
            for (index, server) in self.candidates() {
                scores[index] += server.weight;
            }
            // Scores are compared only in whole multiples of the total.
            let rank = |index: usize| {
                if total == self.divisor { 0 } else { (scores[index] + total) / total }
            };
            let Some(best) = self.least(|index, _| Some((-rank(index), 0))) else { break };
            scores[best] -= total;
            table.push((0, best as u32));
        }
        table
    }

    /// The hash ring, with one point for each unit of `Server::weight`.
    fn ring(&self) -> Vec<(u64, u32)> {
        let mut ring = Vec::new();
        for (index, server) in self.candidates() {
            let point = |nth| (avalanche(4096 * (index as u32 + 1) + nth).into(), index as u32);
            ring.extend((0..server.weight as u32).map(point));
        }
        order::sort(&mut ring);
        ring
    }

    fn server_at(&self, place: usize) -> usize {
        let (_, server) = self.table[place];
        server as usize
    }

    /// The index of the candidate with the lowest `key`. Servers for which `key` returns `None` are
    /// skipped.
    fn least(&self, key: impl Fn(usize, &Server) -> Option<(i64, u64)>) -> Option<usize> {
        self.candidates()
            .filter_map(|(index, server)| Some((key(index, server)?, index)))
            .min()
            .map(|(_, index)| index)
    }

    fn go_to_the_back(&mut self, index: usize) {
        self.entries += 1;
        self.servers[index].entered = self.entries;
    }

    pub fn set_connections(&mut self, index: usize, connections: i64) {
        let before = self.servers[index].load();
        self.servers[index].connections = connections;
        if self.method == Method::LeastConn && self.servers[index].load() != before {
            self.go_to_the_back(index);
        }
    }

    /// Changes a server's weight. Weight 0 takes the server out of rotation, like maintenance mode.
    pub fn set_weight(&mut self, index: usize, weight: i64) {
        let before = std::mem::replace(&mut self.servers[index].weight, 16 * weight);
        if before != 16 * weight {
            self.rebuild();
            self.go_to_the_back(index);
            self.reschedule(index, before);
        }
    }

    /// The server whose point on the hash ring is closest to `hash`, in either direction.
    pub fn nearest(&self, hash: u32) -> Option<usize> {
        let len = self.table.len();
        let next = self.table.partition_point(|(point, _)| *point < hash.into());
        let (hash_above, server_above) = self.table[next.checked_rem(len)?];
        let (hash_below, server_below) = self.table[(next + len - 1) % len];
        let is_below_nearer =
            hash.wrapping_sub(hash_below as u32) <= (hash_above as u32).wrapping_sub(hash);
        let server = if is_below_nearer { server_below } else { server_above };
        Some(server as usize)
    }

    /// The hash by which the `source` methods look a client's address up.
    pub fn hash_of(&self, address: &[u8]) -> u32 {
        let (words, _) = address.as_chunks();
        let hash = words.iter().fold(0, |hash, word| hash ^ u32::from_be_bytes(*word));
        if matches!(self.method, Method::Source(true) | Method::ConsistentSource) {
            avalanche(hash)
        } else {
            hash
        }
    }

    /// The server for a request, or `None` if no server is usable or the method finds none with
    /// room. The `source` methods and a lone backup take no notice of `max_connections`: a request
    /// has to wait for that very server.
    pub fn choose(&mut self, address: &[u8], random: &mut Stream) -> Option<usize> {
        match (self.method, self.lone_backup()) {
            (Method::StaticRr, _) => self.next_of_table(),
            (Method::Source(_), lone_backup) => {
                let hash = if lone_backup.is_some() { 0 } else { self.hash_of(address) };
                let place = (hash as usize).checked_rem(self.table.len())?;
                Some(self.server_at(place))
            }
            (Method::Random(_), Some(backup)) => self.servers[backup].has_room().then_some(backup),
            (_, Some(backup)) => Some(backup),
            (Method::RoundRobin, None) => self.round_robin(),
            (Method::LeastConn, None) => {
                self.least(|_, server| server.has_room().then(|| (server.load(), server.entered)))
            }
            (Method::First, None) => self.least(|_, server| server.has_room().then_some((0, 0))),
            (Method::ConsistentSource, None) => self.nearest(self.hash_of(address)),
            (Method::Random(draws), None) => {
                // Compares connections per weight by cross-multiplying.
                let load =
                    |a: usize, per: usize| self.servers[a].connections * self.servers[per].weight;
                let drawn = (0..draws).filter_map(|_| self.nearest(random.next_u32()));
                let better = |first, second| {
                    if load(second, first) > load(first, second) { first } else { second }
                };
                drawn.reduce(better).filter(|index| self.servers[*index].has_room())
            }
        }
    }

    /// Walks round the table to the next server that has room.
    fn next_of_table(&mut self) -> Option<usize> {
        let length = self.table.len() as u32;
        if length > 0 && self.next_in_table >= length {
            self.next_in_table = 0;
        }
        let server_at = |place: u32| self.server_at(place as usize);
        let mut places = (0..length).map(|step| (self.next_in_table + step) % length);
        let place = places.find(|place| self.servers[server_at(*place)].has_room())?;
        let chosen = server_at(place);
        self.next_in_table = place + 1;
        Some(chosen)
    }
}
