//! Reports turns and variables for the lesson “The algorithm”, in the picture's names.
//!
//! Every participant reports the variables of both the cache and the database, because a strategy
//! is about how the two differ.

use super::{Due, Protocol};
use crate::model::Cache;
use crate::picture::GLIDE;
use crate::subjects;
use crate::types::*;
use crate::wording::run_time;
use sim::{Micros, trace, trace_state};

/// A variable lists at most this many keys.
const MAX_LISTED: usize = 4;

/// Joins the first few items with commas.
fn listed(items: &mut dyn Iterator<Item = String>) -> String {
    let mut first: Vec<String> = items.take(MAX_LISTED).collect();
    if items.next().is_some() {
        first.push("…".into());
    }
    if first.is_empty() { "empty".into() } else { first.join(", ") }
}

impl Protocol {
    /// Runs the handler of one event as a turn of `actor`.
    pub(super) fn take_turn(
        &mut self,
        at: Micros,
        actor: Place,
        handler: impl FnOnce(&mut Protocol),
    ) {
        let subject = match actor {
            Place::Client(id) => subjects::client(id),
            Place::Node(id) => subjects::node(id),
            Place::Db => subjects::DB,
        };
        let _turn = trace::turn(at, subject.kind, subject.id);
        handler(self);
        if trace::is_on() {
            self.trace_variables(actor);
        }
    }

    /// Calls a node's eviction policy about a key. That is a turn of its own, because the picture
    /// shows the new order only once the entries have glided to their places.
    pub(super) fn with_policy<T>(
        &mut self,
        at: Micros,
        id: NodeId,
        key: KeyId,
        call: impl FnOnce(&mut Cache) -> T,
    ) -> Option<T> {
        let subject = subjects::node(id);
        let _turn = trace::turn(at + GLIDE, subject.kind, subject.id);
        let result = call(&mut self.node_mut(id)?.cache);
        if trace::is_on() {
            trace_state!("key", "{}", self.key_label(key));
            self.trace_policy(id);
        }
        Some(result)
    }

    /// Gives the variables their values before the first event.
    pub(crate) fn trace_start(&mut self) {
        let clients = (0..self.clients.len() as ClientId).map(Place::Client);
        let nodes = (0..self.nodes.len() as NodeId).map(Place::Node);
        for actor in clients.chain(nodes).chain([Place::Db]) {
            self.take_turn(0, actor, |protocol| {
                if trace::is_on()
                    && let Place::Node(id) = actor
                {
                    protocol.trace_policy(id);
                }
            });
        }
    }

    #[cold]
    fn trace_policy(&self, id: NodeId) {
        let Some(node) = self.node(id) else { return };
        let entries = node.cache.lists().into_iter().flat_map(|list| list.entries);
        let mut keys = entries.map(|entry| self.key_label(entry.key));
        trace_state!("list", "{}", listed(&mut keys));
        trace_state!("capacity", "{}", node.cache.capacity());
    }

    #[cold]
    fn trace_variables(&self, actor: Place) {
        let mut rows = (0..self.setup.keys).map(|key| self.value_label(key, self.row(key).version));
        trace_state!("rows", "{}", listed(&mut rows));

        // With several cache nodes, the clients and the database report the first.
        self.trace_node(if let Place::Node(id) = actor { id } else { 0 });
    }

    fn trace_node(&self, id: NodeId) {
        let Some(node) = self.node(id) else { return };
        let mut entries = (0..self.all_keys())
            .filter_map(|key| Some(self.value_label(key, node.entry(key)?.version)));
        trace_state!("entries", "{}", listed(&mut entries));

        let writes = node.pending_writes.iter().flat_map(|writes| &writes.waiting);
        trace_state!("pending", "{}", listed(&mut writes.map(|write| self.client_label(*write))));

        let mut dirty = node.dirty.iter().map(|dirty| self.value_label(dirty.key, dirty.version));
        trace_state!("dirty", "{}", listed(&mut dirty));
        let mut in_flight = node
            .dirty
            .iter()
            .filter_map(|dirty| Some(self.value_label(dirty.key, dirty.in_flight?.version)));
        trace_state!("in-flight", "{}", listed(&mut in_flight));

        let fires_at = self.flush_time(id, node.crashes);
        trace_state!("timer", "{}", fires_at.map_or("off".into(), run_time));
    }

    /// When a node's flush timer fires. Timers from before its latest crash do not count.
    fn flush_time(&self, id: NodeId, crash_count: u32) -> Option<Micros> {
        self.queue.iter().find_map(|(at, due)| match *due {
            Due::Flush { node, crashes } if node == id && crashes == crash_count => Some(at),
            _ => None,
        })
    }

    /// “mug”.
    pub(super) fn key_label(&self, key: KeyId) -> String {
        self.naming.brief_key(key).trim_start_matches("the ").into()
    }

    /// “mug $9”.
    fn value_label(&self, key: KeyId, version: Version) -> String {
        format!("{} {}", self.key_label(key), self.version_name(key, version))
    }

    pub(super) fn values_label(&self, values: &[(KeyId, Version)]) -> String {
        listed(&mut values.iter().map(|&(key, version)| self.value_label(key, version)))
    }

    /// The name of the client that has made a request.
    pub(super) fn client_label(&self, request: RequestId) -> String {
        self.request(request).map_or(String::new(), |request| self.naming.client(request.client))
    }
}
