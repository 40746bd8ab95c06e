//! Which cache holds a key: one shard of the shared cache, or the local cache of each client. A
//! local cache is a node with the same id as its client.

use super::Protocol;
use crate::settings::WriteStrategy;
use crate::types::*;
use sim::Micros;
use std::ops::Range;

impl Protocol {
    /// The nodes that may have a copy of a key.
    pub fn holders(&self, key: KeyId) -> Range<NodeId> {
        if self.settings().is_local() || self.nodes.is_empty() {
            return 0..self.nodes.len() as NodeId;
        }
        match self.setup.shard_by_key.get(key as usize) {
            Some(&shard) => shard..shard + 1,
            None => 0..0,
        }
    }

    /// The node that a client asks for a key; `None` without a cache.
    pub fn cache_of(&self, client: ClientId, key: KeyId) -> Option<NodeId> {
        if self.settings().is_local() { Some(client) } else { self.holders(key).next() }
    }

    /// The node that a request asks; `None` without a cache.
    pub fn cache_for(&self, request: &Request) -> Option<NodeId> {
        self.cache_of(request.client, request.key)
    }

    /// The one node that represents a key: its shard, or the local cache with the oldest copy.
    pub fn home(&self, key: KeyId) -> Option<NodeId> {
        let version_in = |id| self.entry_in(id, key).map_or(Version::MAX, |entry| entry.version);
        self.holders(key).min_by_key(|id| version_in(*id))
    }

    /// The key's entry in its [home](Protocol::home).
    pub fn entry(&self, key: KeyId) -> Option<&Entry> {
        self.entry_in(self.home(key)?, key)
    }

    pub fn entry_in(&self, id: NodeId, key: KeyId) -> Option<&Entry> {
        self.node(id)?.entry(key)
    }

    /// Sends a delete to each cache that may have a written key. `from` is the database, for its
    /// change log, or a client that broadcasts its write.
    pub(super) fn invalidate_copies(&mut self, at: Micros, from: Place, key: KeyId) {
        // Under every strategy but write-around, a writer has already dealt with its own cache.
        let skips_writer = self.settings().write != WriteStrategy::Around;
        for id in self.holders(key) {
            if skips_writer && from == Place::Client(id) {
                continue;
            }
            if !self.loses_delete(at, key, None) {
                self.send(at, Message::new(MessageKind::Invalidate, from, Place::Node(id), key));
            }
        }
    }
}
