//! What a replica does: it stores versions of its keys, acknowledges writes and answers reads.
//!
//! A replica that has missed a write can catch up through background messages, which belong to no
//! operation: see `hints` and `anti_entropy`.

mod anti_entropy;
mod hints;

pub use hints::HolderRole;

use crate::model::version;
use crate::protocol::Protocol;
use crate::types::*;
use explainer::impossible;
use sim::Micros;
use std::rc::Rc;

impl Protocol {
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
        let Some(stored) = self.stored_versions_mut(node, key) else {
            impossible!("each node has a place for each key");
            return false;
        };
        if incoming.iter().all(|version| version::covers(stored, version)) {
            return false;
        }

        if stored.is_empty() {
            *stored = incoming.clone();
        } else {
            version::merge_all(Rc::make_mut(stored), incoming);
        }
        self.check_durability(at, key);
        self.check_resurrection(at, key);
        true
    }

    /// A node receives a write or a repair, stores it and acknowledges.
    pub(crate) fn receive_write(
        &mut self,
        at: Micros,
        id: OpId,
        write: &Message,
        coordinator: NodeId,
        node: NodeId,
    ) {
        if let MessageKind::HintedWrite(owner) = write.kind {
            self.keep_hint(at, node, owner, write.key, &write.versions, HolderRole::StandIn);
        } else {
            self.merge_into_store(at, node, write.key, &write.versions);
        }

        let is_repair = write.kind == MessageKind::Repair;
        let ack = if is_repair { MessageKind::RepairAck } else { MessageKind::Ack };
        self.send_between_nodes(at, id, ack, (node, coordinator), Rc::default());
    }

    /// A node receives a read and answers it.
    pub(crate) fn answer_read(
        &mut self,
        at: Micros,
        id: OpId,
        request: &Message,
        coordinator: NodeId,
        node: NodeId,
    ) {
        let versions = self.readable_versions(node, request.key);
        let wants_digest = request.kind == MessageKind::DigestRead;
        let kind = if wants_digest { MessageKind::Digest } else { MessageKind::Response };
        self.send_between_nodes(at, id, kind, (node, coordinator), versions);

        // The response belongs to the same round as its request, even if the coordinator has begun
        // a second round meanwhile.
        if let Some(response) = self.live_op_mut(id).and_then(|op| op.messages.last_mut()) {
            response.is_reread = request.is_reread;
        }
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
