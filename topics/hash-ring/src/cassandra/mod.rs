//! What Cassandra adds to a plain ring: racks, tokens that are chosen for even shares, and ranges
//! that are streamed.

pub mod allocator;
pub mod racks;
pub mod ranges;

use crate::model::cassandra_tokens_for;
use crate::points::is_placed_by_hand;
use crate::settings::{Allocation, KeyPlacement, Settings};
use crate::world::{Server, State, World};
use allocator::{Member, Newcomer, allocate};
use explainer::impossible;
use std::rc::Rc;

/// The most common replication factor, for which the stock cassandra.yaml allocates tokens.
pub const USUAL_REPLICAS: usize = 3;

#[derive(Clone, Copy, Debug, PartialEq, Hash)]
pub enum TokenOrigin {
    /// The tokens are the reader's own, or the server has none.
    Given,
    Random,
    Allocated,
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
    let mut members = Vec::new();
    if settings.allocation == Allocation::Allocated {
        let others =
            servers.iter().enumerate().filter(|(other, _)| *other != id).map(|(_, other)| other);
        let others = others.filter(|other| other.state == State::Up && !other.tokens.is_empty());
        members.extend(others.map(|other| Member { rack: other.rack, tokens: &other.tokens }));
    }
    let is_taken = |token: &i64| members.iter().any(|member| member.tokens.contains(token));
    let has_clash = || {
        server.returned && allocator::has_room(&members, 0) && server.tokens.iter().any(is_taken)
    };
    if !server.tokens.is_empty() && !has_clash() {
        return;
    }
    let random = cassandra_tokens_for(
        &server.name,
        (settings.vnodes * server.weight).div_ceil(100).max(1),
        seed,
    );
    let newcomer =
        Newcomer { rack: server.rack, token_count: random.len(), random_token: random[0] };
    let allocated = match settings.allocation {
        Allocation::Random => None,
        Allocation::Allocated => allocate(&members, &newcomer, settings.replication_factor),
    };
    servers[id].token_origin =
        if allocated.is_some() { TokenOrigin::Allocated } else { TokenOrigin::Random };
    servers[id].tokens = Rc::new(allocated.unwrap_or(random));
}

pub fn rack_name(rack: u16) -> String {
    format!("rack {}", u32::from(rack) + 1)
}

impl World {
    pub fn has_racks(&self) -> bool {
        self.setup.racks > 1
    }

    /// How Cassandra's nodes really got their tokens. That is not always what the setting asks for.
    pub fn tokens_text(&self) -> Option<&'static str> {
        if self.setup.settings.placement != KeyPlacement::Cassandra {
            return None;
        }
        let mut origins = Vec::new();
        for point in self.placement.points() {
            let server = self.servers.get(usize::from(self.id_of(point.server)))?;
            let origin = if is_placed_by_hand(point.position) {
                TokenOrigin::Given
            } else {
                server.token_origin
            };
            if !origins.contains(&origin) {
                origins.push(origin);
            }
        }
        let has = |origin: TokenOrigin| origins.contains(&origin);
        match (has(TokenOrigin::Random), has(TokenOrigin::Allocated), has(TokenOrigin::Given)) {
            (false, false, false) => None,
            (true, false, false) => Some("random tokens"),
            (true, ..) => Some("partly random tokens"),
            (false, _, true) => Some("your tokens"),
            (false, true, false) => Some("allocated tokens"),
        }
    }

    pub fn rack_of(&self, id: u16) -> u16 {
        self.servers.get(usize::from(id)).map_or(0, |server| server.rack)
    }

    /// The rack for a new server: the first of those with the fewest servers.
    pub(crate) fn emptiest_rack(&self) -> u16 {
        let size = |rack: &u16| self.up().filter(|(_, server)| server.rack == *rack).count();
        (0..self.setup.racks).min_by_key(size).unwrap_or(0)
    }

    /// Appends the placement's indices of up to `count` servers for a position, the owner first.
    pub fn replicas_at(&self, position: u64, count: usize, out: &mut Vec<u32>) {
        if !self.has_racks() {
            return self.placement.replicas_at(position, count, out);
        }
        self.racks.walk(self.placement.points(), position, count, |_, server, is_taken| {
            if is_taken {
                out.push(server);
            }
        });
    }

    /// The points from a position to its last replica, as (point, index of the server, gets a
    /// replica).
    pub fn walk(&self, position: u64) -> Vec<(u32, u32, bool)> {
        let count = self.setup.settings.replication_factor;
        if !self.has_racks() {
            return self.placement.walk(position, count);
        }
        let mut steps = Vec::new();
        self.racks.walk(self.placement.points(), position, count, |point, server, is_taken| {
            steps.push((point, server, is_taken));
        });
        steps
    }
}
