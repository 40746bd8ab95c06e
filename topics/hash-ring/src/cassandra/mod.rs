//! What Cassandra adds to a plain ring: racks, tokens that are chosen for even shares, and ranges
//! that are streamed. A *token* is Cassandra's word for a server's point on the ring.

pub mod allocator;
pub mod racks;
pub mod ranges;

use crate::limits::MOST_ALLOCATED_TOKENS;
use crate::model::cassandra_tokens_for;
use crate::points::is_placed_by_hand;
use crate::servers::{NORMAL_WEIGHT, Server, State};
use crate::settings::{Allocation, KeyPlacement, Settings};
use crate::world::World;
use allocator::{Member, Newcomer, allocate};
use explainer::impossible;
use std::rc::Rc;

/// The most common replication factor, for which the stock cassandra.yaml allocates tokens.
pub const USUAL_REPLICAS: usize = 3;

/// How a server got its tokens.
#[derive(Clone, Copy, Debug, PartialEq, Hash)]
pub enum TokenOrigin {
    /// The tokens are the reader's own, or the server has none.
    Given,
    Random,
    /// Chosen for even shares, by the `allocator`.
    Allocated,
    /// Random, because the ring had more tokens than the simulator allocates.
    BeyondLimit,
    /// Random, because Cassandra's allocator refuses a cluster with these racks.
    Refused,
}

impl TokenOrigin {
    pub fn is_random(self) -> bool {
        !matches!(self, TokenOrigin::Given | TokenOrigin::Allocated)
    }
}

/// Gives a server that joins its tokens. It keeps those that it has, unless another server has
/// taken one of them.
pub fn choose_tokens(servers: &mut [Server], id: usize, settings: &Settings, seed: u64) {
    if settings.placement != KeyPlacement::Cassandra {
        return;
    }
    let Some(server) = servers.get(id) else {
        return impossible!("a server is listed before it gets tokens");
    };
    if !server.tokens.is_empty() && !has_lost_a_token(servers, id) {
        return;
    }

    let token_count = (settings.vnodes * server.weight).div_ceil(NORMAL_WEIGHT).max(1);
    let random_tokens = cassandra_tokens_for(&server.name, token_count, seed);
    let (tokens, origin) = match settings.allocation {
        Allocation::Random => (random_tokens, TokenOrigin::Random),
        Allocation::Allocated => {
            let members = other_members(servers, id);
            allocated_or_random(&members, server.rack, random_tokens, settings.replication_factor)
        }
    };
    servers[id].tokens = Rc::new(tokens);
    servers[id].token_origin = origin;
}

/// The tokens of a server that asks the allocator, with the reason if it gets the random ones.
fn allocated_or_random(
    members: &[Member],
    rack: u16,
    random_tokens: Vec<i64>,
    replicas: usize,
) -> (Vec<i64>, TokenOrigin) {
    let token_count = random_tokens.len();
    let tokens_on_ring: usize = members.iter().map(|member| member.tokens.len()).sum();
    if tokens_on_ring + token_count > MOST_ALLOCATED_TOKENS {
        return (random_tokens, TokenOrigin::BeyondLimit);
    }
    let newcomer = Newcomer { rack, token_count, random_token: random_tokens[0] };
    match allocate(members, &newcomer, replicas) {
        Some(tokens) => (tokens, TokenOrigin::Allocated),
        None => (random_tokens, TokenOrigin::Refused),
    }
}

/// The servers that are on the ring already, without the one with this id.
fn other_members(servers: &[Server], id: usize) -> Vec<Member<'_>> {
    let mut members = Vec::new();
    for (other_id, server) in servers.iter().enumerate() {
        if other_id != id && server.state == State::Up && !server.tokens.is_empty() {
            members.push(Member { rack: server.rack, tokens: &server.tokens });
        }
    }
    members
}

/// Whether the allocator gave one of a server's tokens to another while the server was away.
fn has_lost_a_token(servers: &[Server], id: usize) -> bool {
    let tokens = &servers[id].tokens;
    let has_taken_one = |(other_id, other): (usize, &Server)| {
        let may_have = other.state == State::Up && other.token_origin == TokenOrigin::Allocated;
        other_id != id && may_have && other.tokens.iter().any(|token| tokens.contains(token))
    };
    servers[id].has_restarted && servers.iter().enumerate().any(has_taken_one)
}

pub fn rack_name(rack: u16) -> String {
    format!("rack {}", u32::from(rack) + 1)
}

impl World {
    pub fn has_racks(&self) -> bool {
        self.setup.rack_count > 1
    }

    /// How Cassandra's nodes really got their tokens. That is not always what the setting asks for.
    pub fn tokens_text(&self) -> Option<&'static str> {
        if self.settings().placement != KeyPlacement::Cassandra {
            return None;
        }
        let mut has_given = false;
        let mut has_random = false;
        let mut has_allocated = false;
        for point in self.placement.points() {
            let server = self.server(self.id_of(point.server))?;
            let origin = if is_placed_by_hand(point.position) {
                TokenOrigin::Given
            } else {
                server.token_origin
            };
            match origin {
                TokenOrigin::Given => has_given = true,
                TokenOrigin::Random | TokenOrigin::BeyondLimit | TokenOrigin::Refused => {
                    has_random = true;
                }
                TokenOrigin::Allocated => has_allocated = true,
            }
        }

        if has_random && (has_given || has_allocated) {
            Some("partly random tokens")
        } else if has_random {
            Some("random tokens")
        } else if has_given {
            Some("your tokens")
        } else if has_allocated {
            Some("allocated tokens")
        } else {
            None
        }
    }

    pub fn rack_of(&self, id: u16) -> u16 {
        self.server(id).map_or(0, |server| server.rack)
    }

    /// The rack for a new server: the first of those with the fewest servers.
    pub(crate) fn emptiest_rack(&self) -> u16 {
        let size = |rack: &u16| self.up().filter(|(_, server)| server.rack == *rack).count();
        (0..self.setup.rack_count).min_by_key(size).unwrap_or(0)
    }

    /// Appends the placement's indices of up to `count` servers for a position, the owner first.
    pub fn replicas_at(&self, position: u64, count: usize, out: &mut Vec<u32>) {
        if !self.has_racks() {
            return self.placement.replicas_at(position, count, out);
        }
        self.racks.walk(self.placement.points(), position, count, |_, server, gets_replica| {
            if gets_replica {
                out.push(server);
            }
        });
    }

    /// The points from a position to its last replica, as (point, index of the server, gets a
    /// replica).
    pub fn walk(&self, position: u64) -> Vec<(u32, u32, bool)> {
        let count = self.replication_factor();
        if !self.has_racks() {
            return self.placement.walk(position, count);
        }
        let mut steps = Vec::new();
        self.racks.walk(self.placement.points(), position, count, |point, server, gets_replica| {
            steps.push((point, server, gets_replica));
        });
        steps
    }
}
