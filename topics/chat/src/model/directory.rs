//! Which server holds the connections of a user. Every server computes it from the same hash ring.

use placement::{HashFn, Method, Placement, Server};

/// The points of a server on the ring of a channel's readers.
const POINTS_FOR_READERS: u32 = 200;

/// A ring with one point for each server, so that a picture can show all of it.
#[derive(Clone, Debug, Hash)]
pub struct Directory {
    /// The servers that are on the ring, in the order of their positions.
    pub points: Vec<ServerPoint>,
    pub users: Vec<UserPoint>,
}

#[derive(Clone, Debug, PartialEq, Hash)]
pub struct ServerPoint {
    pub position: u64,
    pub server: usize,
}

#[derive(Clone, Debug, PartialEq, Hash)]
pub struct UserPoint {
    pub position: u64,
    /// The next server clockwise. `None` if the ring is empty.
    pub server: Option<usize>,
}

/// Builds a ring with `vnodes` points for each member. Other servers get the weight 0, so that all
/// keep their indices.
fn ring(is_member: &[bool], vnodes: u32) -> Placement {
    let server = |(index, is_member): (usize, &bool)| Server {
        name: format!("host_{}", index + 1),
        weight: if *is_member { 100 } else { 0 },
        tokens: Vec::new(),
    };
    let servers: Vec<_> = is_member.iter().enumerate().map(server).collect();
    Placement::build(&Method::Ring { hash: HashFn::XxHash64, vnodes }, &servers)
}

impl Directory {
    /// `is_member` says for each server whether it is on the ring.
    pub fn new(is_member: &[bool], users: &[&str]) -> Directory {
        let ring = ring(is_member, 1);
        let place = |user: &&str| {
            let key = format!("member_{user}");
            UserPoint {
                position: ring.position(key.as_bytes()),
                server: ring.owner(key.as_bytes()).map(|server| server as usize),
            }
        };
        let points = ring
            .points()
            .iter()
            .map(|point| ServerPoint { position: point.position, server: point.server as usize })
            .collect();
        Directory { points, users: users.iter().map(place).collect() }
    }

    pub fn server_of(&self, user: usize) -> Option<usize> {
        self.users.get(user)?.server
    }
}

/// How many readers each server holds: its share of the ring, rounded so that the sum is right.
pub fn spread_readers(readers: u32, servers: usize) -> Vec<u32> {
    let shares = ring(&vec![true; servers], POINTS_FOR_READERS).shares(servers);

    // Rounding the running total, and not each share, keeps the errors from adding up.
    let mut counts = Vec::new();
    let mut share_so_far = 0.0;
    let mut placed = 0;
    for share in shares {
        share_so_far += share;
        let total = ((share_so_far * f64::from(readers) + 0.5) as u32).min(readers);
        counts.push(total - placed);
        placed = total;
    }
    counts
}
