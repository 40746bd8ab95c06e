//! Which cache holds a key: one shard of the shared cache, or the local cache of each client.

use crate::protocol::Protocol;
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
        self.setup.homes.get(key as usize).map_or(0..0, |home| *home..home + 1)
    }

    /// The node that a client asks for a key; `None` without a cache.
    pub fn cache_of(&self, client: ClientId, key: KeyId) -> Option<NodeId> {
        if self.settings().is_local() { Some(client) } else { self.holders(key).next() }
    }

    pub fn cache_for(&self, request: &Request) -> Option<NodeId> {
        self.cache_of(request.client, request.key)
    }

    /// The node that stores a key. Among local caches, it is the one with the oldest copy.
    pub fn home(&self, key: KeyId) -> Option<NodeId> {
        self.holders(key)
            .min_by_key(|id| self.entry_in(*id, key).map_or(Version::MAX, |entry| entry.version))
    }

    /// The key's entry in its [home](Protocol::home).
    pub fn entry(&self, key: KeyId) -> Option<&Entry> {
        self.entry_in(self.home(key)?, key)
    }

    pub fn entry_in(&self, id: NodeId, key: KeyId) -> Option<&Entry> {
        self.node(id)?.entry(key)
    }

    /// Sends a delete to each cache that may have a written key. `from` is the change log's
    /// database, or a writer who broadcasts. A writer that has already dealt with its own cache
    /// skips that.
    pub(super) fn invalidate_copies(&mut self, at: Micros, from: Place, key: KeyId) {
        let skips_own = self.settings().write != WriteStrategy::Around;
        for id in self.holders(key).filter(|id| !skips_own || from != Place::Client(*id)) {
            if !self.loses_delete(at, key, None) {
                self.send(
                    at,
                    Protocol::message_of(MessageKind::Invalidate, from, Place::Node(id), key),
                );
            }
        }
    }
}
