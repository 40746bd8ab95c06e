//! A lock as a key on one server, or on a majority of several (Redlock).
//!
//! A client sets the key to its own name if the key does not exist. The key expires after a lease,
//! so that a dead client cannot block the other one for ever. A client does not notice that, and
//! so both can come to work at once.

use super::protocol::{OK, Reply};
use super::server::{DEFAULT_MOST_PACKED, Server};
use super::value::Value;

pub const CLIENTS: [&str; 2] = ["A", "B"];
pub const LEASE_MS: i64 = 10_000;
pub const KEY: &[u8] = b"lock";

#[derive(Clone, Hash)]
pub struct Lock {
    pub servers: Vec<Server>,
    /// Which clients have taken the lock, and not released it.
    pub is_working: [bool; 2],
}

pub fn command(client: usize) -> String {
    format!("SET lock {} NX EX {}", CLIENTS[client], LEASE_MS / 1_000)
}

/// The client whose name this server stores under the lock's key.
pub fn owner(server: &Server) -> Option<usize> {
    let Value::Text { bytes, .. } = server.peek(KEY)? else { return None };
    CLIENTS.iter().position(|name| name.as_bytes() == bytes)
}

impl Lock {
    pub fn new(servers: usize) -> Lock {
        Lock { servers: vec![Server::new(DEFAULT_MOST_PACKED, 0); servers], is_working: [false; 2] }
    }

    pub fn majority(&self) -> usize {
        self.servers.len() / 2 + 1
    }

    pub fn holders(&self) -> usize {
        self.is_working.iter().filter(|is_working| **is_working).count()
    }

    /// Returns which servers have agreed. A client without a majority takes its keys back.
    pub fn acquire(&mut self, client: usize) -> Vec<bool> {
        let votes: Vec<_> =
            self.servers.iter_mut().map(|server| server.run(&command(client)) == Ok(OK)).collect();
        self.is_working[client] = true;
        if votes.iter().filter(|agreed| **agreed).count() < self.majority() {
            let checks_owner = true;
            self.release(client, checks_owner);
        }
        votes
    }

    /// Returns how many keys of the other client were deleted.
    pub fn release(&mut self, client: usize, checks_owner: bool) -> usize {
        self.is_working[client] = false;
        let mut foreign = 0;
        for server in &mut self.servers {
            let is_own = owner(server) == Some(client);
            if checks_owner && !is_own {
                continue;
            }
            let was_deleted = server.run("DEL lock") == Ok(Reply::Integer(1));
            if was_deleted && !is_own {
                foreign += 1;
            }
        }
        foreign
    }
}
