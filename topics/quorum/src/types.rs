//! The data of the simulated key–value store. The picture depends only on this data and on the
//! time.

use crate::model::entry::Entry;
use crate::observer::{Freshness, Sealed};
use sim::Micros;
use std::rc::Rc;

pub use cluster::{NodeId, letter};

/// Each node needs a letter.
pub const MOST_NODES: usize = 24;
/// A bit for each node. The cluster kit's sets end at 16 nodes.
pub type NodeSet = u32;

pub fn has(set: NodeSet, node: NodeId) -> bool {
    set.checked_shr(node.into()).is_some_and(|rest| rest & 1 == 1)
}

/// The nodes in a set, the lowest number first.
pub fn members(set: NodeSet) -> impl Iterator<Item = NodeId> {
    (0..(NodeSet::BITS - set.leading_zeros()) as NodeId).filter(move |node| has(set, *node))
}

/// A client's 0-based index. URLs number clients, keys and nodes from 1.
pub type ClientId = u8;
pub type KeyId = u8;
/// Operations are counted from 0 in the order they were invoked.
pub type OpId = u32;
/// A value, identified by the sequence number of its write (1 for v1, and so on). 0 is the initial
/// state.
pub type Value = u32;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum OpKind {
    Read,
    Write,
}

/// The versions stored under a key: none before the first write, and several (siblings) only with
/// vector clocks.
pub type Versions = Rc<Vec<Entry>>;

pub const MOST_DATA_CENTRES: usize = 3;
/// A count of replicas or answers for each data centre.
pub type PerDataCentre = [u8; MOST_DATA_CENTRES];

pub fn set_of(nodes: &[NodeId]) -> NodeSet {
    nodes.iter().fold(0, |set, node| set | 1 << node)
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Place {
    Client(ClientId),
    Node(NodeId),
}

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
    /// A write sent to a fallback node in a sloppy quorum. Holds the id of the replica that the
    /// node replaces.
    HintedWrite(NodeId),
    /// A (acknowledgement): the replica has stored the write on its disk.
    Ack,
    /// R (read): the coordinator asks a replica for the full versions of a key.
    Read,
    /// R (read): the coordinator asks a replica only for a digest of its versions.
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
    pub from: Place,
    pub to: Place,
    pub sent: Micros,
    /// When the message arrives, or would have arrived if it had not been lost.
    pub arrives: Micros,
    /// When the message was lost, if it was. Until then, it is animated like any other message.
    pub lost: Option<Micros>,
    pub key: KeyId,
    /// The versions that the message carries, or whose digest it carries. Empty for requests to
    /// read and for acknowledgements.
    pub versions: Versions,
    /// The size of the message in bytes, computed from `HEADER`, `VALUE` and `DIGEST`.
    pub bytes: u32,
    /// The sender's Lamport clock.
    pub clock: u32,
    /// Whether the message belongs to a read's second round, which follows a digest mismatch.
    pub is_reread: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Outcome {
    Ok,
    /// Too few replicas answered in time. A write may still take effect.
    Timeout,
    /// The operation was refused at once, because too few replicas are considered alive. Nothing
    /// was read or written.
    Unavailable,
    /// The client could not reach any coordinator. Nothing was read or written.
    Failed,
}

/// A replica's answer, as the coordinator received it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Reply {
    pub from: NodeId,
    pub at: Micros,
    /// For a read, the versions that the replica returned.
    pub versions: Versions,
    pub digest: bool,
    /// Whether the answer counted towards the number that the consistency level needs.
    pub counted: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    /// The request is on its way to a coordinator.
    Asking,
    /// The coordinator waits for answers from replicas.
    Gathering,
    /// The digests that the replicas returned differ, so the coordinator waits for the full
    /// versions.
    Comparing,
    /// Blocking read repair: the coordinator waits until enough replicas hold what the read will
    /// return.
    Repairing,
    /// The coordinator's answer is on its way to the client.
    Answering,
    /// The coordinator crashed and has forgotten the operation, but the client still waits.
    Orphaned,
    /// The client knows the result. Messages to and from replicas may still be under way.
    Done,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Op {
    pub id: OpId,
    pub client: ClientId,
    pub kind: OpKind,
    pub key: KeyId,
    /// Whether the reader started the operation. Such operations are described in detail, and kept
    /// until the end of the run.
    pub own: bool,
    /// The current coordinator of the operation, and the nodes that were tried before and refused.
    pub coordinator: NodeId,
    pub tried: Vec<NodeId>,
    pub phase: Phase,
    pub invoked: Micros,
    /// When the coordinator received the request, and when it decided on the result.
    pub received: Option<Micros>,
    pub decided: Option<Micros>,
    /// When the client received its answer or gave up.
    pub completed: Option<Micros>,
    /// The outcome reported to the client; `None` until the coordinator has decided.
    pub outcome: Option<Outcome>,
    /// For a write, the version that it writes. For a read, the versions that it returned; empty
    /// until the coordinator has decided on them.
    pub versions: Versions,
    /// The number of the value that a write stores; 0 for a read.
    pub value: Value,
    /// How many answers the coordinator waits for: the R or W of the consistency level. For
    /// EACH_QUORUM, this is the sum over all data centres.
    pub needed: u8,
    /// The replicas that the coordinator has sent a request to.
    pub asked: NodeSet,
    pub waiting: NodeSet,
    /// The replicas whose answers counted towards R or W.
    pub counted: NodeSet,
    pub replies: Vec<Reply>,
    /// The replicas that have not confirmed a blocking read repair, while the read waits for it.
    pub repairing: NodeSet,
    /// How many of those must still confirm: all, unless a speculative retry has sent more repairs.
    pub repairs_needed: u8,
    /// Whether a digest mismatch has made the read ask again. The first round's answers then no
    /// longer count.
    pub is_rereading: bool,
    /// Whether the coordinator has crashed since it received the request. It then writes no hints
    /// at the timeout.
    pub is_forgotten: bool,
    /// The operation's messages, in the order in which they were sent.
    pub messages: Vec<Message>,
    /// How many messages and timers of the operation are still scheduled.
    pub pending: u16,
    /// The replicas that were asked only for a digest of their versions.
    pub digests: NodeSet,
    /// The replicas that were considered dead when the operation began. Hints are kept for them.
    pub missing: NodeSet,
    /// The replicas that get no hint, because they had been out of reach for too long when the
    /// operation began.
    pub past_hint_window: NodeSet,
    /// Whether background read repair has ended, or was not needed.
    pub background_repair_done: bool,
    pub freshness: Sealed<Freshness>,
}

/// A write that a node keeps for a replica that could not be reached.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Hint {
    pub owner: NodeId,
    pub key: KeyId,
    pub versions: Versions,
    pub since: Micros,
    /// When the hint was last sent to its replica, if no answer has come since.
    pub sent: Option<Micros>,
    /// Whether the hint was accepted as part of a sloppy quorum. Such a hint counts towards W and
    /// is visible to reads.
    pub stand_in: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Node {
    pub up: bool,
    /// The factor by which the node's message delays are multiplied; 1 is normal.
    pub slow: u32,
    /// How far the node's clock is ahead, in µs.
    pub skew: Micros,
    /// The node's data centre, counted from 0.
    pub dc: u8,
    /// For each key, the versions that the node stores.
    pub store: Vec<Versions>,
    pub hints: Vec<Hint>,
    /// The other nodes that this node considers dead.
    pub dead: NodeSet,
    /// The node's Lamport clock.
    pub lamport: u32,
    /// When the node last restarted with an empty disk.
    pub wiped: Option<Micros>,
    /// For each peer, the time at which this node lost contact with it. Used by the failure
    /// detector.
    pub silent: Vec<Option<Micros>>,
    /// The peers that have been out of reach since before today. That is longer than Cassandra's
    /// three hours of hints.
    pub past_hint_window: NodeSet,
    /// With vector clocks, the writes of each key that the node has coordinated. They are stored on
    /// its disk.
    pub issued: Vec<Issued>,
    /// Whether the node's next delivery of hints is scheduled.
    pub replaying: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Issued {
    /// The counter of the latest dot.
    pub counter: u32,
    /// The writes that no later write through this node has replaced.
    pub siblings: Versions,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Client {
    /// The client's home node, beside which the client is drawn. A partition never separates the
    /// two.
    pub home: NodeId,
    /// The node that the client sends its requests to: its home node, or another one if the home
    /// node did not answer.
    pub coordinator: NodeId,
    /// The id of the first operation, by any client, after this client last connected to another
    /// home node.
    pub first_op_since_move: Option<OpId>,
    /// The client's operations that have not ended yet.
    pub busy: Vec<OpId>,
    /// For each key, the versions that the client read last. With vector clocks, they are the
    /// context of its next write.
    pub context: Vec<Versions>,
    pub lamport: u32,
}

/// The current partition of the network: two separate sides, single cut links, or both.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Partition {
    /// The nodes on one side of the partition; `None` if the network is not cut into two sides.
    pub side: Option<NodeSet>,
    /// When the network was last cut or healed.
    pub since: Micros,
    /// The single links that are cut, each with the lower node number first.
    pub links: Vec<(NodeId, NodeId)>,
}

impl Partition {
    pub fn parts(&self, a: NodeId, b: NodeId) -> bool {
        let side = |node: NodeId| self.side.is_some_and(|side| side >> node & 1 == 1);
        side(a) != side(b) || self.links.contains(&(a.min(b), a.max(b)))
    }
    pub fn is_fully_connected(&self) -> bool {
        self.side.is_none() && self.links.is_empty()
    }
}

impl Message {
    /// Whether the message is in flight at time `at`.
    pub fn flying(&self, at: Micros) -> bool {
        self.sent <= at && at < self.lost.unwrap_or(self.arrives)
    }
    /// Whether a replica sends the message back to the node that has asked it.
    pub fn is_reply(&self) -> bool {
        use MessageKind::*;
        matches!(self.kind, Ack | Response | Digest | RepairAck | ReplayAck)
    }
    /// The node that is asked or answers; `None` for a message to or from a client.
    pub fn replica(&self) -> Option<NodeId> {
        let (Place::Node(from), Place::Node(to)) = (self.from, self.to) else { return None };
        Some(if self.is_reply() { from } else { to })
    }
    pub fn is_write(&self) -> bool {
        matches!(self.kind, MessageKind::Write | MessageKind::HintedWrite(_))
    }
    pub fn is_lost(&self, at: Micros) -> bool {
        self.lost.is_some_and(|lost| lost <= at)
    }
}

impl Op {
    /// How many answers have counted towards R or W so far.
    pub fn counted_replies(&self) -> u32 {
        self.replies.iter().filter(|reply| reply.counted).count() as u32
    }
    /// The time from the client's request to its answer, in µs.
    pub fn latency(&self) -> Option<Micros> {
        Some(self.completed?.saturating_sub(self.invoked))
    }
}
