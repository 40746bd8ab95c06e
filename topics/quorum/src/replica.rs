//! Replicas: what they store and serve, the hints they keep for each other, and anti-entropy
//! between them.

use crate::model::merkle::{self, Merkle};
use crate::model::version;
use crate::protocol::{Due, HINT_INTERVAL, Protocol};
use crate::types::*;
use explainer::impossible;
use sim::{Micros, digest};
use std::rc::Rc;

/// The depth of the Merkle trees. They have 16 leaves, one for each key.
const DEPTH: u8 = 4;

impl Protocol {
    /// The versions that a node returns for a read: its stored versions, plus any hints it accepted
    /// in a sloppy quorum.
    pub(super) fn readable_versions(&self, node: NodeId, key: KeyId) -> Versions {
        let Some(node) = self.node(node) else { return Rc::default() };
        let mut held = node.store.get(usize::from(key)).cloned().unwrap_or_default();
        for hint in node.hints.iter().filter(|hint| hint.key == key && hint.stand_in) {
            version::merge_all(Rc::make_mut(&mut held), &hint.versions);
        }
        held
    }

    /// Merges versions into a node's store. Returns whether the store changed.
    pub(super) fn merge_into_store(
        &mut self,
        at: Micros,
        node: NodeId,
        key: KeyId,
        versions: &Versions,
    ) -> bool {
        let held = self
            .nodes
            .get_mut(usize::from(node))
            .and_then(|node| node.store.get_mut(usize::from(key)));
        let Some(held) = held else {
            impossible!("each node has a place for each key");
            return false;
        };
        if versions.iter().all(|version| version::covers(held, version)) {
            return false;
        }
        if held.is_empty() {
            *held = versions.clone();
        } else {
            version::merge_all(Rc::make_mut(held), versions);
        }
        self.watch_stored(at, key);
        self.watch_resurrection(at, key);
        true
    }

    /// A node receives a write or a repair, stores it and acknowledges.
    pub(super) fn receive_write(
        &mut self,
        at: Micros,
        id: OpId,
        message: &Message,
        from: NodeId,
        to: NodeId,
    ) {
        match message.kind {
            MessageKind::HintedWrite(owner) => {
                self.keep_hint(at, to, owner, message.key, &message.versions, true)
            }
            _ => {
                self.merge_into_store(at, to, message.key, &message.versions);
            }
        }
        let back = if message.kind == MessageKind::Repair {
            MessageKind::RepairAck
        } else {
            MessageKind::Ack
        };
        self.send(at, id, back, (Place::Node(to), Place::Node(from)), Rc::default());
    }

    /// A node receives a read and answers it.
    pub(super) fn answer_read(
        &mut self,
        at: Micros,
        id: OpId,
        request: &Message,
        from: NodeId,
        to: NodeId,
    ) {
        let Some(key) = self.live_op(id).map(|op| op.key) else { return };
        let held = self.readable_versions(to, key);
        let kind = if request.kind == MessageKind::DigestRead {
            MessageKind::Digest
        } else {
            MessageKind::Response
        };
        self.send(at, id, kind, (Place::Node(to), Place::Node(from)), held);
        if let Some(response) = self.live_op_mut(id).and_then(|op| op.messages.last_mut()) {
            response.is_reread = request.is_reread;
        }
    }

    /// Keeps a hint: a write for a replica that cannot be reached. There is one hint for each
    /// replica and key, and newer versions are added to it.
    pub(super) fn keep_hint(
        &mut self,
        at: Micros,
        holder: NodeId,
        owner: NodeId,
        key: KeyId,
        versions: &Versions,
        stand_in: bool,
    ) {
        self.observer.count_hint();
        let Some(node) = self.node_mut(holder) else { return };
        match node.hints.iter_mut().find(|hint| hint.owner == owner && hint.key == key) {
            Some(hint) => {
                if version::merge_all(Rc::make_mut(&mut hint.versions), versions) {
                    hint.sent = None;
                }
                hint.stand_in |= stand_in;
            }
            None => {
                let hint = Hint {
                    owner,
                    key,
                    versions: versions.clone(),
                    since: at,
                    sent: None,
                    stand_in,
                };
                node.hints.push(hint);
                self.log_hint(at, holder, owner, key, stand_in);
            }
        }
        if let Some(node) = self.node_mut(holder).filter(|node| !node.replaying) {
            node.replaying = true;
            self.queue.schedule(at + HINT_INTERVAL, Due::Replay(holder));
        }
        self.watch_stored(at, key);
    }

    /// Whether a node could deliver at least one of its hints now.
    pub(super) fn can_replay(&self, holder: NodeId) -> bool {
        self.node(holder)
            .is_some_and(|node| node.hints.iter().any(|hint| self.reaches(holder, hint.owner)))
    }

    /// Delivers a node's hints to the replicas that it considers alive. This happens regularly, and
    /// at once (`now`) when the node hears from a replica again.
    pub(super) fn replay(&mut self, at: Micros, holder: NodeId, now: bool) {
        let patience = self.timeout().max(HINT_INTERVAL);
        let Some(node) = self.node_mut(holder) else { return };
        if !now {
            node.replaying = false;
        }
        if node.up {
            let dead = node.dead;
            let ready = |hint: &&mut Hint| {
                !has(dead, hint.owner) && hint.sent.is_none_or(|sent| sent + patience <= at)
            };
            let mut due = Vec::new();
            for hint in node.hints.iter_mut().filter(ready) {
                hint.sent = Some(at);
                due.push((hint.owner, hint.key, hint.versions.clone()));
            }
            for (owner, key, versions) in due {
                self.send_in_background(
                    at,
                    MessageKind::Replay,
                    (holder, owner),
                    key,
                    versions,
                    Rc::new([]),
                );
            }
        }
        if let Some(node) = self.node_mut(holder)
            && !node.hints.is_empty()
            && !node.replaying
        {
            node.replaying = true;
            self.queue.schedule(at + HINT_INTERVAL, Due::Replay(holder));
        }
    }

    pub(super) fn handle_background(&mut self, at: Micros, message: &Message, leaves: &Rc<[u64]>) {
        let (Place::Node(from), Place::Node(to)) = (message.from, message.to) else {
            return impossible!("clients get no hints and no trees");
        };
        match message.kind {
            MessageKind::Replay => {
                let fresh = self.merge_into_store(at, to, message.key, &message.versions);
                self.log_replay(at, from, to, message.key, fresh);
                let versions = message.versions.clone();
                self.send_in_background(
                    at,
                    MessageKind::ReplayAck,
                    (to, from),
                    message.key,
                    versions,
                    Rc::new([]),
                );
            }
            MessageKind::ReplayAck => {
                self.observer.count_replay();
                if let Some(node) = self.node_mut(to) {
                    // If newer versions were added to a hint after it was sent, the hint is kept
                    // and sent again.
                    let same = |hint: &Hint| hint.owner == from && hint.key == message.key;
                    node.hints.retain(|hint| !same(hint) || hint.versions != message.versions);
                }
                self.watch_stored(at, message.key);
            }
            MessageKind::Merkle => self.compare_trees(at, from, to, leaves),
            MessageKind::Stream => {
                self.merge_into_store(at, to, message.key, &message.versions);
                self.observer.count_streamed(message.versions.len());
                let mine = self.stored_versions(to, message.key);
                // A non-empty `leaves` means that the sender wants a reply. Send the merged
                // versions back if they differ from the sender's.
                if mine != message.versions && !leaves.is_empty() {
                    self.send_in_background(
                        at,
                        MessageKind::Stream,
                        (to, from),
                        message.key,
                        mine,
                        Rc::new([]),
                    );
                }
            }
            _ => impossible!("every other message belongs to an operation"),
        }
    }

    pub(super) fn stored_versions(&self, node: NodeId, key: KeyId) -> Versions {
        self.node(node)
            .and_then(|node| node.store.get(usize::from(key)))
            .cloned()
            .unwrap_or_default()
    }

    pub(super) fn shared_keys(&self, a: NodeId, b: NodeId) -> Vec<KeyId> {
        self.keys()
            .filter(|key| self.replicas(*key).contains(&a) && self.replicas(*key).contains(&b))
            .collect()
    }

    /// Starts anti-entropy between two nodes: `a` sends the hashes of the keys that both store.
    pub(super) fn sync(&mut self, at: Micros, a: NodeId, b: NodeId) {
        let shared = self.shared_keys(a, b);
        let leaf = |key: KeyId| {
            if shared.contains(&key) { hash_of(key, &self.stored_versions(a, key)) } else { 0 }
        };
        let leaves: Rc<[u64]> = self.keys().map(leaf).collect();
        self.send_in_background(at, MessageKind::Merkle, (a, b), 0, Rc::default(), leaves);
    }

    /// A node that receives a Merkle tree compares it with its own tree, and sends back its
    /// versions of the keys that differ.
    fn compare_trees(&mut self, at: Micros, from: NodeId, to: NodeId, leaves: &Rc<[u64]>) {
        let shared = self.shared_keys(from, to);
        let mut theirs = Merkle::new(DEPTH);
        let mut mine = Merkle::new(DEPTH);
        for key in &shared {
            theirs.update(position(*key), 0, leaves.get(usize::from(*key)).copied().unwrap_or(0));
            mine.update(position(*key), 0, hash_of(*key, &self.stored_versions(to, *key)));
        }
        let Some(found) = merkle::diff(&theirs, &mine) else {
            return impossible!("both trees have the same depth");
        };
        let differ: Vec<KeyId> = shared
            .into_iter()
            .filter(|key| found.leaves.contains(&theirs.leaf(position(*key))))
            .collect();
        self.log_compared(at, from, to, &differ, &found);
        for key in differ {
            // The dummy hash `[0]` is a flag that asks the receiver to reply with its own versions
            // of the key.
            let versions = self.stored_versions(to, key);
            self.send_in_background(
                at,
                MessageKind::Stream,
                (to, from),
                key,
                versions,
                Rc::new([0]),
            );
        }
    }

    /// One automatic round of anti-entropy, between two random nodes that share a key.
    pub(super) fn anti_entropy_round(&mut self, at: Micros) {
        let every = self.setup.settings.anti_entropy_interval.micros();
        self.queue.schedule(at + every, Due::AntiEntropy);
        let n = self.nodes.len() as u32;
        let a = self.random.pairs.below(n);
        let step = 1 + self.random.pairs.below(n.saturating_sub(1));
        let (a, b) = (a as NodeId, ((a + step) % n.max(1)) as NodeId);
        if self.is_up(a) && !self.shared_keys(a, b).is_empty() {
            self.sync(at, a, b);
        }
    }

    /// Whether two replicas that can reach each other hold different versions of a key.
    pub fn replicas_differ(&self) -> bool {
        self.keys().any(|key| {
            let replicas = self.replicas(key);
            replicas.iter().enumerate().any(|(i, a)| {
                let others = replicas.get(i + 1..).unwrap_or_default().iter();
                others.into_iter().any(|b| {
                    self.reaches(*a, *b)
                        && self.stored_versions(*a, key) != self.stored_versions(*b, key)
                })
            })
        })
    }
}

/// The position of a key in the Merkle tree, where each key has a leaf of its own.
fn position(key: KeyId) -> u64 {
    u64::from(key & 15) << 60
}

fn hash_of(key: KeyId, versions: &Versions) -> u64 {
    if versions.is_empty() { 0 } else { merkle::entry(&[key], digest(&**versions)) }
}
