//! The messages between clients and nodes. A client talks to one node, its *coordinator*, which in
//! turn talks to the *replicas*: the nodes that store the key.

use super::{ClientId, KeyId, NodeId, OpId, Versions};
use sim::Micros;

/// The sender or the receiver of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Endpoint {
    Client(ClientId),
    Node(NodeId),
}

impl Endpoint {
    pub fn as_node(self) -> Option<NodeId> {
        match self {
            Endpoint::Node(node) => Some(node),
            Endpoint::Client(_) => None,
        }
    }
}

/// The letters W, A, R and S name the four distributions of delays in `model::pbs::Legs`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum MessageKind {
    /// A client sends its request to a coordinator. This takes 1 ms.
    Request,
    /// The coordinator answers its client. This takes 1 ms.
    Answer,
    /// The host of a crashed node refuses a client's connection.
    Refused,
    /// W (write): the coordinator sends a version to a replica.
    Write,
    /// A write sent to a stand-in, which replaces a dead replica in a sloppy quorum. Holds the id
    /// of that replica.
    HintedWrite(NodeId),
    /// A (acknowledgement): the replica has stored the write on its disk.
    Ack,
    /// R (read): the coordinator asks a replica for the full versions of a key.
    Read,
    /// R (read): the coordinator asks a replica only for a digest (a hash) of its versions.
    DigestRead,
    /// S (response): the replica returns its versions.
    Response,
    /// S (response): the replica returns a digest of its versions.
    Digest,
    /// Read repair: a replica that was stale gets the newest versions.
    Repair,
    RepairAck,
    /// A node delivers a hint to the replica that missed the write.
    Replay,
    ReplayAck,
    /// Anti-entropy: a node sends its Merkle tree, or a part of it.
    Merkle,
    /// Anti-entropy: a node sends its versions of a key that differs between two nodes.
    Stream,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Message {
    /// The operation that the message belongs to; `None` for hints and anti-entropy.
    pub op: Option<OpId>,
    pub kind: MessageKind,
    pub from: Endpoint,
    pub to: Endpoint,
    pub sent: Micros,
    /// When the message arrives, or would have arrived if it had not been lost.
    pub arrives: Micros,
    /// When the message was lost, if it was. Until then, it is animated like any other message.
    pub lost: Option<Micros>,
    pub key: KeyId,
    /// The versions that the message carries, or whose digest it carries. Empty for requests to
    /// read and for acknowledgements.
    pub versions: Versions,
    /// The assumed size of the message, with its header.
    pub bytes: u32,
    /// The sender's Lamport clock.
    pub clock: u32,
    /// Whether the message belongs to a read's second round, which follows a digest mismatch.
    pub is_reread: bool,
}

impl Message {
    /// When the message arrives or is lost.
    pub fn ends_at(&self) -> Micros {
        self.lost.unwrap_or(self.arrives)
    }

    pub fn is_in_flight(&self, at: Micros) -> bool {
        self.sent <= at && at < self.ends_at()
    }

    pub fn is_lost(&self, at: Micros) -> bool {
        self.lost.is_some_and(|lost| lost <= at)
    }

    /// Whether a replica sends the message back to the node that has asked it.
    pub fn is_reply(&self) -> bool {
        use MessageKind::*;
        matches!(self.kind, Ack | Response | Digest | RepairAck | ReplayAck)
    }

    pub fn is_write(&self) -> bool {
        matches!(self.kind, MessageKind::Write | MessageKind::HintedWrite(_))
    }

    /// Whether the receiver stores the message's versions.
    pub fn is_for_disk(&self) -> bool {
        use MessageKind::*;
        matches!(self.kind, Write | HintedWrite(_) | Repair | Replay | Stream)
    }

    /// The sender and the receiver; `None` for a message to or from a client.
    pub fn nodes(&self) -> Option<(NodeId, NodeId)> {
        self.from.as_node().zip(self.to.as_node())
    }

    /// The node that is asked or answers; `None` for a message to or from a client.
    pub fn replica(&self) -> Option<NodeId> {
        let (from, to) = self.nodes()?;
        Some(if self.is_reply() { from } else { to })
    }
}
