//! Five ways to replicate the two registers `x` and `y`, which show the CAP trade-off.
//!
//! A replica that is cut off cannot know of newer writes. It must either refuse to answer, or risk
//! a stale answer. The leader, majority and chain designs involve other replicas in each request,
//! and so stay linearizable but may not answer. The two multi-leader designs always answer, and
//! converge later. In every design, a register keeps the version with the highest `Stamp`. Unlike
//! in real systems, the leader and the chain never change, and there is no consensus for
//! conditional writes.
//!
//! The designs are state machines without time. A replica takes a
//! request or a message, and returns what it sends and answers.

mod replica;
mod trial;

pub use replica::Replica;
pub use trial::trial;

use sim::Micros;

pub type ReplicaId = u16;
pub const MOST_REPLICAS: usize = 3;
/// The replica that leads, or is the head of the chain.
pub const FIRST: ReplicaId = 0;
/// The value of a key before its first write.
pub const UNWRITTEN: u32 = 0;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Design {
    /// One replica answers everything, and copies writes to the others afterwards.
    Leader,
    /// Any replica answers after it has heard from a majority (Attiya, Bar-Noy and Dolev, with
    /// several writers).
    Majority,
    /// Writes pass through all replicas in order, and the last one answers everything (van Renesse
    /// and Schneider).
    Chain,
    /// Every replica answers alone, and the write with the latest timestamp wins.
    Anywhere,
    /// As `Anywhere`, but a replica holds a write back until it has applied all that the writer's
    /// replica had.
    Causal,
}

impl Design {
    pub fn answers_alone(self) -> bool {
        matches!(self, Design::Anywhere | Design::Causal)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Key {
    X,
    Y,
}

impl Key {
    pub const ALL: [Key; 2] = [Key::X, Key::Y];

    pub fn name(self) -> &'static str {
        match self {
            Key::X => "x",
            Key::Y => "y",
        }
    }
}

/// The place of a write in the order of all writes. The replica that gave it breaks ties.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Stamp {
    pub time: u64,
    pub origin: ReplicaId,
}

/// What a register holds. It begins with the value 0.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Version {
    pub value: u32,
    pub stamp: Stamp,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Operation {
    Write(u32),
    Read,
    /// A read that the asked replica answers from its own copy, whatever the design.
    LocalRead,
    /// A conditional write: it stores its value only if the key still has `UNWRITTEN`, and
    /// otherwise reads the key.
    Claim(u32),
    /// A read that a single leader's follower answers alone if its copy is at most this old.
    ReadWithin(Micros),
}

impl Operation {
    /// The value that the operation tries to store.
    pub fn value(self) -> Option<u32> {
        match self {
            Operation::Write(value) | Operation::Claim(value) => Some(value),
            Operation::Read | Operation::LocalRead | Operation::ReadWithin(_) => None,
        }
    }

    /// The value that the operation stores if it finds this version.
    pub fn value_over(self, found: Version) -> Option<u32> {
        let is_refused = self.is_claim() && found.value != UNWRITTEN;
        if is_refused { None } else { self.value() }
    }

    pub fn is_claim(self) -> bool {
        matches!(self, Operation::Claim(_))
    }

    /// Whether this answer to a claim names another client's value.
    pub fn is_refused_by(self, answer: Version) -> bool {
        matches!(self, Operation::Claim(value) if value != answer.value)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Request {
    pub id: u32,
    /// The replica that the client has asked, and that gives it the answer.
    pub via: ReplicaId,
    pub key: Key,
    pub operation: Operation,
}

/// A write on its way to the other replicas.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Update {
    pub request: Request,
    pub version: Version,
    /// For each replica, the time of its last write that must be applied before this one.
    pub after: [u64; MOST_REPLICAS],
}

impl Update {
    /// Whether this write is later than `other`, but was made at a replica that had not heard of
    /// it.
    pub fn overrules(&self, other: Version) -> bool {
        let known = self.after.get(usize::from(other.stamp.origin));
        self.version.stamp > other.stamp && known.is_some_and(|known| *known < other.stamp.time)
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// Hands a request to the replica that may answer it.
    Forward(Request),
    Answer(Request, Version),
    /// Asks which version of the request's key the receiver has.
    Query(Request),
    Has(Request, Version),
    Copy(Vec<Update>),
    /// Confirms the updates with these stamps.
    Got(Vec<Stamp>),
    /// Tells the tail of a chain that the head has refused a claim.
    Refuse(Request),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    Send(ReplicaId, Message),
    /// Tells the client which version it has read or written.
    Answer(Request, Version),
}
