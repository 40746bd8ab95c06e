//! What a replica does: it stores versions of its keys, acknowledges writes and answers reads.
//!
//! A replica that has missed a write can catch up through background messages, which belong to no
//! operation: see `hints` and `anti_entropy`.

mod anti_entropy;
mod hints;

pub use hints::HintCause;

use crate::model::version;
use crate::protocol::Protocol;
use crate::tracing;
use crate::types::*;
use explainer::impossible;
use sim::{Micros, trace};
use std::rc::Rc;

/// A replica while it handles one message from a coordinator.
pub(crate) struct Replica<'a> {
    cluster: &'a mut Protocol,
    now: Micros,
    node: NodeId,
    coordinator: NodeId,
    op: OpId,
    key: KeyId,
}

impl Replica<'_> {
    // ANCHOR: on-write
    /// A replica acknowledges an old version, too, because it has something at least as new.
    pub(crate) fn on_write(&mut self, write: &Message) {
        self.store_if_newer(&write.versions);
        self.reply(MessageKind::Ack, Versions::default());
        trace!("send-ack");
    }

    // ANCHOR: store
    fn store_if_newer(&mut self, version: &Versions) {
        let is_newer = self.is_newer_than_stored(version);
        trace!("is-newer", is_newer);
        if is_newer {
            self.store(version);
            trace!("store", "{}", self.cluster.version_text(version));
        }
    }
    // ANCHOR_END: store
    // ANCHOR_END: on-write

    // ANCHOR: on-repair
    /// A replica receives a Repair.
    pub(crate) fn on_repair(&mut self, repair: &Message) {
        self.store_if_newer(&repair.versions);
        trace!("store-repair", "{}", self.cluster.version_text(&self.stored()));
        self.reply(MessageKind::RepairAck, Versions::default());
        trace!("send-repair-ack");
    }
    // ANCHOR_END: on-repair

    // ANCHOR: on-read
    /// A replica receives a Read.
    pub(crate) fn on_read(&mut self, read: &Message) {
        self.respond(read, self.stored());
        trace!("respond", "{}", self.cluster.version_text(&self.stored()));
    }
    // ANCHOR_END: on-read

    fn stored(&self) -> Versions {
        self.cluster.readable_versions(self.node, self.key)
    }

    fn is_newer_than_stored(&self, versions: &Versions) -> bool {
        self.cluster.lacks_any_of(self.node, self.key, versions)
    }

    fn store(&mut self, versions: &Versions) {
        self.cluster.store(self.now, self.node, self.key, versions);
    }

    /// In a sloppy quorum, a node accepts a write in place of a dead replica.
    pub(crate) fn stand_in_for(&mut self, owner: NodeId, write: &Message) {
        let cause = HintCause::StandIn;
        self.cluster.keep_hint(self.now, self.node, owner, self.key, &write.versions, cause);
        self.reply(MessageKind::Ack, Versions::default());
    }

    fn reply(&mut self, kind: MessageKind, versions: Versions) {
        let route = (self.node, self.coordinator);
        self.cluster.send_between_nodes(self.now, self.op, kind, route, versions);
    }

    /// Answers a read with these versions, or with their digest.
    fn respond(&mut self, read: &Message, versions: Versions) {
        let wants_digest = read.kind == MessageKind::DigestRead;
        let kind = if wants_digest { MessageKind::Digest } else { MessageKind::Response };
        self.reply(kind, versions);

        // The response belongs to the same round as its request, even if the coordinator has begun
        // a second round meanwhile.
        let op = self.cluster.live_op_mut(self.op);
        if let Some(response) = op.and_then(|op| op.messages.last_mut()) {
            response.is_reread = read.is_reread;
        }
    }
}

impl Protocol {
    /// Lets a replica handle a message of an operation.
    pub(crate) fn as_replica(
        &mut self,
        now: Micros,
        op: OpId,
        message: &Message,
        (coordinator, node): (NodeId, NodeId),
        handle: impl FnOnce(&mut Replica),
    ) {
        let key = message.key;
        let _turn = tracing::turn(now, node);
        handle(&mut Replica { cluster: self, now, node, coordinator, op, key });
        self.report_variables(op);
    }

    pub(crate) fn stored_versions(&self, node: NodeId, key: KeyId) -> Versions {
        let stored = self.node(node).and_then(|node| node.store.get(usize::from(key)));
        stored.cloned().unwrap_or_default()
    }

    pub(crate) fn stored_versions_mut(
        &mut self,
        node: NodeId,
        key: KeyId,
    ) -> Option<&mut Versions> {
        self.node_mut(node)?.store.get_mut(usize::from(key))
    }

    /// The versions that a node returns for a read: its stored versions, plus any hints it accepted
    /// in a sloppy quorum.
    pub(crate) fn readable_versions(&self, id: NodeId, key: KeyId) -> Versions {
        let Some(node) = self.node(id) else { return Rc::default() };
        let mut versions = self.stored_versions(id, key);
        for hint in node.hints.iter().filter(|hint| hint.key == key && hint.is_stand_in) {
            version::merge_all(Rc::make_mut(&mut versions), &hint.versions);
        }
        versions
    }

    /// Merges versions into a node's store. Returns whether the store changed.
    fn merge_into_store(
        &mut self,
        at: Micros,
        node: NodeId,
        key: KeyId,
        incoming: &Versions,
    ) -> bool {
        let is_news = self.lacks_any_of(node, key, incoming);
        if is_news {
            self.store(at, node, key, incoming);
        }
        is_news
    }

    /// Whether one of these versions is newer than what a node stores, or concurrent with it.
    pub(crate) fn lacks_any_of(&self, node: NodeId, key: KeyId, versions: &Versions) -> bool {
        let stored = self.node(node).and_then(|node| node.store.get(usize::from(key)));
        let Some(stored) = stored else {
            impossible!("each node has a place for each key");
            return false;
        };
        versions.iter().any(|version| !version::covers(stored, version))
    }

    /// Stores versions that a node lacks, in place of those that they supersede.
    fn store(&mut self, at: Micros, node: NodeId, key: KeyId, incoming: &Versions) {
        let Some(stored) = self.stored_versions_mut(node, key) else {
            return impossible!("each node has a place for each key");
        };
        if stored.is_empty() {
            *stored = incoming.clone();
        } else {
            version::merge_all(Rc::make_mut(stored), incoming);
        }
        self.check_durability(at, key);
        self.check_resurrection(at, key);
    }

    /// `hashes` comes with the messages of anti-entropy, and is empty for hints.
    pub(crate) fn handle_background_message(
        &mut self,
        at: Micros,
        message: &Message,
        hashes: &[u64],
    ) {
        let Some((from, to)) = message.nodes() else {
            return impossible!("clients get no hints and no trees");
        };
        match message.kind {
            MessageKind::Replay => self.receive_hint(at, from, to, message),
            MessageKind::ReplayAck => self.receive_hint_ack(at, from, to, message),
            MessageKind::Merkle => self.compare_trees(at, from, to, hashes),
            MessageKind::Stream => self.receive_stream(at, from, to, message, hashes),
            _ => impossible!("every other message belongs to an operation"),
        }
    }
}
