//! The servers of a run.
//!
//! A server has two numbers. Its *id* (a `u16`) is its index in `World::servers`, and never
//! changes. Its *placement index* (a `u32`) is its index among the servers that are up, which are
//! the only ones that the placement knows. Links and labels show the id plus 1.

use crate::cassandra::TokenOrigin;
use crate::naming::Alias;
use crate::world::World;
use sim::Micros;
use std::rc::Rc;

/// Means “no server” in lists of server ids. These lists have an entry for each of up to a million
/// keys, and an `Option` would double their size.
pub const NO_SERVER: u16 = u16::MAX;
/// Weights are in per cent.
pub const NORMAL_WEIGHT: u32 = 100;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum State {
    Up,
    /// The server is handing over its keys, and will then be gone.
    Leaving,
    /// The server has crashed, and lost its data.
    Down,
    Left,
}

#[derive(Clone, Debug, Hash)]
pub struct Server {
    /// The name that placements hash.
    pub name: Rc<str>,
    pub(super) alias: Alias,
    /// The server's weight in per cent.
    pub weight: u32,
    /// For Cassandra: the server's tokens.
    pub tokens: Rc<Vec<i64>>,
    pub token_origin: TokenOrigin,
    /// For Cassandra: the server's rack, counted from 0.
    pub rack: u16,
    pub state: State,
    /// How many keys have their first replica on this server.
    pub owned_keys: u32,
    /// The server's load in requests per second.
    pub load: u64,
    /// How many replicas the server holds, including the replicas of the keys that it owns.
    pub held_replicas: u32,
    /// When the server will fail if it stays overloaded. `None`: it is not overloaded.
    pub fails_at: Option<Micros>,
    /// Whether the server has restarted after crashing or leaving.
    pub has_restarted: bool,
}

impl Server {
    pub(super) fn new(name: Rc<str>, weight: u32, tokens: Vec<i64>, rack: u16) -> Server {
        Server {
            name,
            alias: Alias::default(),
            weight,
            tokens: Rc::new(tokens),
            token_origin: TokenOrigin::Given,
            rack,
            state: State::Up,
            owned_keys: 0,
            load: 0,
            held_replicas: 0,
            fails_at: None,
            has_restarted: false,
        }
    }

    pub fn shown_name(&self) -> &str {
        self.alias.0.as_ref().unwrap_or(&self.name)
    }

    pub fn is_overloaded(&self) -> bool {
        self.fails_at.is_some()
    }
}

impl World {
    /// The server with this id. `None` for `NO_SERVER`.
    pub fn server(&self, id: u16) -> Option<&Server> {
        self.servers.get(usize::from(id))
    }

    pub(super) fn server_mut(&mut self, id: u16) -> Option<&mut Server> {
        self.servers.get_mut(usize::from(id))
    }

    /// The id of the server with this placement index, or `NO_SERVER`.
    pub fn id_of(&self, index: u32) -> u16 {
        self.live.get(index as usize).copied().unwrap_or(NO_SERVER)
    }

    /// The placement index of a server. `None` if it is not up.
    pub fn index_of(&self, id: u16) -> Option<usize> {
        self.live.binary_search(&id).ok()
    }

    /// The servers that are up, with their ids.
    pub fn up(&self) -> impl Iterator<Item = (u16, &Server)> {
        (0..).zip(&self.servers).filter(|(_, server)| server.state == State::Up)
    }

    pub fn state_of(&self, id: u16) -> Option<State> {
        self.server(id).map(|server| server.state)
    }

    pub fn is_up(&self, id: u16) -> bool {
        self.state_of(id) == Some(State::Up)
    }

    /// Whether a server has crashed, and has not restarted.
    pub fn is_down(&self, id: u16) -> bool {
        self.state_of(id) == Some(State::Down)
    }

    /// Whether a server can send the data that it has.
    pub fn has_data(&self, id: u16) -> bool {
        matches!(self.state_of(id), Some(State::Up | State::Leaving))
    }

    /// A server's requests per second. 0 for `NO_SERVER`.
    pub fn load_of(&self, id: u16) -> u64 {
        self.server(id).map_or(0, |server| server.load)
    }

    pub fn weight_of(&self, id: u16) -> u32 {
        self.server(id).map_or(NORMAL_WEIGHT, |server| server.weight)
    }

    /// Whether a server that is up has another weight than the normal one.
    pub fn has_weights(&self) -> bool {
        self.up().any(|(_, server)| server.weight != NORMAL_WEIGHT)
    }
}
