//! One load balancer: it chooses the server for each request by its policy.
//!
//! The policies of nginx and HAProxy run in their models (`model::nginx`, `model::haproxy`).
//! `Balancer` passes the servers' weights and connection counts on to these, and implements the
//! remaining policies itself.

use crate::fleet::{Role, ServerSpec};
use crate::model::best_of;
use crate::model::haproxy::{self, Backend, Placement, Queue};
use crate::model::nginx::{self, Peer, Upstream};
use crate::settings::{Policy, Settings};
use flow::Request;
use sim::random::Stream;
use sim::{Micros, SECOND};

/// The algorithm that implements a `Policy`.
#[derive(Clone, Hash)]
enum Chooser {
    Nginx,
    Haproxy(Backend),
    LeastTime,
    LeastBandwidth,
    /// The least loaded of this many random servers.
    BestOf(usize),
}

/// A balancer's view of one server: its weight and observed load.
#[derive(Clone, Copy, Default, Hash)]
pub struct ServerStats {
    /// The server's effective weight; 0 takes it out of rotation.
    weight: i64,
    pub connections: i64,
    /// A moving average of the server's response time.
    pub response_time: Micros,
    /// A decaying sum of response sizes. A response's size is modelled as proportional to its
    /// processing time.
    pub bytes: u64,
}

#[derive(Clone, Hash)]
pub struct Balancer {
    chooser: Chooser,
    /// Whether a hash policy hashes the user's name instead of its address.
    hashes_users: bool,
    /// The nginx upstream model. It also tracks server failures for the policies that are not
    /// nginx's.
    pub upstream: Upstream,
    /// What this balancer knows about each server.
    pub known: Vec<ServerStats>,
    /// Only HAProxy lets requests wait for a free connection.
    pub queue: Queue<Request>,
}

impl Balancer {
    /// The weights of the servers are multiplied by `weight_scale`.
    pub fn new(settings: &Settings, specs: &[ServerSpec], weight_scale: i64) -> Balancer {
        let declared: Vec<_> = specs
            .iter()
            .map(|spec| haproxy::ServerConfig {
                weight: i64::from(spec.weight) * weight_scale,
                max_connections: spec.max_connections.into(),
                is_backup: spec.role == Role::Backup,
            })
            .collect();

        let chooser = match (settings.policy.haproxy_method(), settings.policy) {
            (Some(method), _) => {
                let backend = Backend::new(method, &declared);
                Chooser::Haproxy(if settings.uses_all_backups {
                    backend.with_all_backups()
                } else {
                    backend
                })
            }
            (None, Policy::LeastTime) => Chooser::LeastTime,
            (None, Policy::LeastBandwidth) => Chooser::LeastBandwidth,
            (None, Policy::Random) => Chooser::BestOf(1),
            (None, Policy::BestOfTwo) => Chooser::BestOf(2),
            (None, _) => Chooser::Nginx,
        };

        let method = match settings.policy {
            Policy::LeastConnections => nginx::Method::LeastConn,
            Policy::IpHash => nginx::Method::IpHash,
            Policy::UserHash => nginx::Method::Hash,
            Policy::ConsistentHash => nginx::Method::ConsistentHash,
            _ => nginx::Method::RoundRobin,
        };
        let peer = |(spec, declared): (&ServerSpec, &haproxy::ServerConfig)| {
            let mut peer = Peer::new(declared.weight);
            peer.is_backup = declared.is_backup;
            peer.max_conns = declared.max_connections;
            peer.max_fails = spec.max_fails.into();
            peer.fail_timeout = spec.fail_timeout_s.into();
            peer
        };
        let peers = specs.iter().zip(&declared).map(peer).collect();
        let upstream = Upstream::new(method, peers, &|server| format!("10.0.0.{}:80", server + 1));

        let hashes_users = matches!(settings.policy, Policy::UserHash | Policy::ConsistentHash)
            && !settings.is_layer_4();
        let known = vec![ServerStats::default(); specs.len()];
        Balancer { chooser, hashes_users, upstream, known, queue: Queue::default() }
    }

    pub fn set_connections(&mut self, server: usize, connections: i64) {
        self.known[server].connections = connections;
        self.upstream.peers[server].connections = connections;
        if let Chooser::Haproxy(backend) = &mut self.chooser {
            backend.set_connections(server, connections);
        }
    }

    pub fn set_weight(&mut self, server: usize, weight: i64, now: Micros) {
        let peer = &mut self.upstream.peers[server];
        peer.is_down = weight == 0;
        if weight > 0 {
            peer.set_weight(weight);
        }
        self.known[server].weight = if peer.is_suspended(now / SECOND) { 0 } else { weight };
        if let Chooser::Haproxy(backend) = &mut self.chooser {
            backend.set_weight(server, self.known[server].weight);
        }
    }

    /// Whether a server is in rotation. A backup is not while other servers can take the requests.
    pub fn uses(&self, server: usize) -> bool {
        if let Chooser::Haproxy(backend) = &self.chooser {
            return backend.is_in_use(server);
        }
        let peers = &self.upstream.peers;
        let can_serve = |other: usize| {
            !peers[other].is_backup && self.weight(other) > 0 && !peers[other].is_full()
        };
        let is_unneeded_backup = || peers[server].is_backup && (0..peers.len()).any(can_serve);
        self.weight(server) > 0 && !is_unneeded_backup()
    }

    pub fn weight(&self, server: usize) -> i64 {
        self.known[server].weight
    }

    /// The number by which the policy compares a server with the others, before it is divided by
    /// the weight.
    pub fn load(&self, server: usize) -> u64 {
        let known = &self.known[server];
        match self.chooser {
            Chooser::LeastTime => (known.connections as u64 + 1) * known.response_time.max(1),
            Chooser::LeastBandwidth => known.bytes,
            Chooser::Nginx | Chooser::Haproxy(_) | Chooser::BestOf(_) => known.connections as u64,
        }
    }

    /// The key that a hash policy reads from a user's request, as it is shown, and its hash.
    pub fn key_and_hash(&self, user: u16) -> (String, u32) {
        let address = address_of(user);
        let name = name_of(user);
        let key = if self.hashes_users {
            format!("user {}", u32::from(user) + 1)
        } else {
            address.map(|byte| byte.to_string()).join(".")
        };
        let hash = match &self.chooser {
            Chooser::Haproxy(backend) => Some(backend.hash_of(&address)),
            _ => self
                .upstream
                .hashes(if self.hashes_users { name.as_bytes() } else { &address })
                .next(),
        };
        (key, hash.unwrap_or(0))
    }

    /// The server that owns a place on the ring of a consistent hash.
    pub fn ring_owner(&self, hash: u32) -> Option<usize> {
        match &self.chooser {
            Chooser::Haproxy(backend) => backend.nearest(hash),
            _ => self.upstream.on_ring(hash, 0),
        }
    }

    /// Repeats the two random draws of a decision, for the picture. `random` is a copy of the
    /// stream from before that decision.
    pub fn pair_drawn_from(&self, mut random: Stream) -> Option<[usize; 2]> {
        let mut draw = || match &self.chooser {
            Chooser::Haproxy(backend) => backend.nearest(random.next_u32()),
            _ => self.owner_of_ticket(random.below(self.tickets() as u32) as usize),
        };
        Some([draw()?, draw()?])
    }

    fn usable(&self) -> impl Iterator<Item = usize> {
        (0..self.known.len())
            .filter(|server| self.uses(*server) && !self.upstream.peers[*server].is_full())
    }

    /// A server has as many tickets in a random draw as its weight.
    fn tickets(&self) -> usize {
        self.usable().map(|server| self.weight(server) as usize).sum()
    }

    fn owner_of_ticket(&self, ticket: usize) -> Option<usize> {
        let mut left = ticket as i64;
        self.usable().find(|server| {
            left -= self.weight(*server);
            left < 0
        })
    }

    fn load_per_weight(&self, server: usize) -> u64 {
        self.load(server) * 100 / self.weight(server) as u64
    }

    /// Chooses a server for a request, or lets it wait in the balancer, or refuses it.
    pub fn place(&mut self, request: Request, now: Micros, random: &mut Stream) -> Placement {
        let user = request.user;
        let address = address_of(request.user);
        let chosen = match &mut self.chooser {
            Chooser::Nginx if self.hashes_users => {
                self.upstream.choose(name_of(user).as_bytes(), 0, now / SECOND)
            }
            Chooser::Nginx => self.upstream.choose(&address, 0, now / SECOND),
            Chooser::Haproxy(backend) => {
                return self.queue.place(backend, request, &address, random);
            }
            Chooser::LeastTime => self.usable().min_by_key(|&server| self.load_per_weight(server)),
            Chooser::LeastBandwidth => self.usable().min_by_key(|&server| {
                (self.load_per_weight(server), self.known[server].connections as u64)
            }),
            &mut Chooser::BestOf(draws) => {
                let load = |ticket| {
                    self.owner_of_ticket(ticket).map_or(0, |server| self.load_per_weight(server))
                };
                best_of(draws, self.tickets(), random, load)
                    .and_then(|ticket| self.owner_of_ticket(ticket))
            }
        };
        chosen.map_or(Placement::Refused, Placement::Server)
    }

    /// The waiting request that a server may take now.
    pub fn take_waiting(&mut self, server: usize) -> Option<Request> {
        let Chooser::Haproxy(backend) = &self.chooser else { return None };
        self.queue.take_for(backend, server)
    }
}

/// A user's IP address, with four users per /24 subnet.
fn address_of(user: u16) -> [u8; 4] {
    [10, (user >> 10) as u8, (user >> 2) as u8, (user as u8).wrapping_mul(37)]
}

fn name_of(user: u16) -> String {
    format!("user:{user}")
}

/// The kinds of policy, each of which has its own picture.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Family {
    Turns,
    FewestOpen,
    FirstFree,
    Fastest,
    FewestBytes,
    OneDie,
    TwoDice,
    HashTable,
    HashRing,
}

impl Policy {
    pub fn haproxy_method(self) -> Option<haproxy::Method> {
        Some(match self {
            Policy::HaproxyRoundRobin => haproxy::Method::RoundRobin,
            Policy::HaproxyStaticRr => haproxy::Method::StaticRr,
            Policy::HaproxyLeastConn => haproxy::Method::LeastConn,
            Policy::HaproxyFirst => haproxy::Method::First,
            Policy::HaproxySource => haproxy::Method::Source(false),
            Policy::HaproxyConsistent => haproxy::Method::ConsistentSource,
            Policy::HaproxyRandom => haproxy::Method::Random(2),
            _ => return None,
        })
    }

    pub fn family(self) -> Family {
        match self {
            Policy::RoundRobin | Policy::HaproxyRoundRobin | Policy::HaproxyStaticRr => {
                Family::Turns
            }
            Policy::LeastConnections | Policy::HaproxyLeastConn => Family::FewestOpen,
            Policy::HaproxyFirst => Family::FirstFree,
            Policy::LeastTime => Family::Fastest,
            Policy::LeastBandwidth => Family::FewestBytes,
            Policy::Random => Family::OneDie,
            Policy::BestOfTwo | Policy::HaproxyRandom => Family::TwoDice,
            Policy::IpHash | Policy::UserHash | Policy::HaproxySource => Family::HashTable,
            Policy::ConsistentHash | Policy::HaproxyConsistent => Family::HashRing,
        }
    }
}
