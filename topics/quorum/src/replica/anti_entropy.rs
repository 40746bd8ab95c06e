//! Anti-entropy: two nodes find the keys in which they differ, and exchange their versions of them.
//!
//! 1. Node A sends a `Merkle` message, with a hash of each key that both nodes store.
//! 2. Node B compares Merkle trees, and sends a `Stream` message for each key that differs.
//! 3. A merges these versions. If it then has more than B sent, it streams its versions back.

use crate::model::merkle::{self, Merkle};
use crate::protocol::{Due, Protocol};
use crate::types::*;
use explainer::impossible;
use sim::{Micros, digest};
use std::rc::Rc;

/// The depth of the Merkle trees. They have 16 leaves, one for each key.
const DEPTH: u8 = 4;
/// The hash of a key that a node does not store.
const NO_ENTRY: u64 = 0;
/// A `Stream` message has no hashes of its own. This dummy asks its receiver to reply.
const REPLY_WANTED: [u64; 1] = [0];

impl Protocol {
    /// One automatic round of anti-entropy, between two random nodes if they share a key.
    pub(crate) fn anti_entropy_round(&mut self, at: Micros) {
        let interval = self.setup.settings.anti_entropy_interval.micros();
        self.queue.schedule(at + interval, Due::AntiEntropy);

        // The second node is 1 to n − 1 steps further on the ring, so it is never the first.
        let node_count = self.nodes.len() as u32;
        let first = self.random.pairs.below(node_count);
        let steps = 1 + self.random.pairs.below(node_count.saturating_sub(1));
        let from = first as NodeId;
        let to = ((first + steps) % node_count.max(1)) as NodeId;

        if self.is_up(from) && !self.shared_keys(from, to).is_empty() {
            self.send_merkle_tree(at, from, to);
        }
    }

    /// The keys of which both nodes are replicas.
    pub(crate) fn shared_keys(&self, a: NodeId, b: NodeId) -> Vec<KeyId> {
        self.keys()
            .filter(|key| self.replicas(*key).contains(&a) && self.replicas(*key).contains(&b))
            .collect()
    }

    /// Starts anti-entropy between two nodes. The tree is sent as its leaves, indexed by key.
    pub(crate) fn send_merkle_tree(&mut self, at: Micros, from: NodeId, to: NodeId) {
        let shared = self.shared_keys(from, to);
        let leaf = |key| if shared.contains(&key) { self.hash_of_key(from, key) } else { NO_ENTRY };
        let leaves: Rc<[u64]> = self.keys().map(leaf).collect();

        // A tree is about all keys, so the message's own key and versions are unused.
        self.send_with_hashes(at, MessageKind::Merkle, (from, to), 0, Rc::default(), leaves);
    }

    fn hash_of_key(&self, node: NodeId, key: KeyId) -> u64 {
        let versions = self.stored_versions(node, key);
        if versions.is_empty() { NO_ENTRY } else { merkle::entry(&[key], digest(&*versions)) }
    }

    /// A node that receives a Merkle tree compares it with its own tree, and sends back its
    /// versions of the keys that differ.
    pub(super) fn compare_trees(&mut self, at: Micros, from: NodeId, to: NodeId, leaves: &[u64]) {
        let shared = self.shared_keys(from, to);
        let mut senders_tree = Merkle::new(DEPTH);
        let mut receivers_tree = Merkle::new(DEPTH);
        for &key in &shared {
            let senders_hash = leaves.get(usize::from(key)).copied().unwrap_or(NO_ENTRY);
            senders_tree.update(position(key), NO_ENTRY, senders_hash);
            receivers_tree.update(position(key), NO_ENTRY, self.hash_of_key(to, key));
        }

        let Some(diff) = merkle::diff(&senders_tree, &receivers_tree) else {
            return impossible!("both trees have the same depth");
        };
        let differs = |key: &KeyId| diff.leaves.contains(&senders_tree.leaf(position(*key)));
        let differing: Vec<KeyId> = shared.into_iter().filter(differs).collect();
        self.observer.note_comparison(at, &diff);
        self.log_compared(at, from, to, &differing, &diff);

        for key in differing {
            let versions = self.stored_versions(to, key);
            let flag = Rc::new(REPLY_WANTED);
            self.send_with_hashes(at, MessageKind::Stream, (to, from), key, versions, flag);
        }
    }

    /// A node merges streamed versions. If the sender wants a reply and lacks something, the node
    /// streams the merged versions back.
    pub(super) fn receive_stream(
        &mut self,
        at: Micros,
        from: NodeId,
        to: NodeId,
        stream: &Message,
        hashes: &[u64],
    ) {
        self.merge_into_store(at, to, stream.key, &stream.versions);
        self.observer.count_streamed(stream.versions.len());

        let merged = self.stored_versions(to, stream.key);
        if hashes == REPLY_WANTED && merged != stream.versions {
            self.send_in_background(at, MessageKind::Stream, (to, from), stream.key, merged);
        }
    }

    /// Whether two replicas that can reach each other hold different versions of some key.
    pub fn replicas_differ(&self) -> bool {
        self.keys().any(|key| self.replicas_differ_in(key))
    }

    fn replicas_differ_in(&self, key: KeyId) -> bool {
        let replicas = self.replicas(key);
        let differ = |a: NodeId, b: NodeId| {
            self.reaches(a, b) && self.stored_versions(a, key) != self.stored_versions(b, key)
        };
        replicas.iter().enumerate().any(|(index, a)| {
            let mut later_replicas = replicas.iter().skip(index + 1);
            later_replicas.any(|b| differ(*a, *b))
        })
    }
}

/// The position of a key in the Merkle tree. The top `DEPTH` bits choose the leaf, so each key has
/// a leaf of its own.
fn position(key: KeyId) -> u64 {
    u64::from(key) << (64 - DEPTH)
}
