//! The messages that Raft servers send each other: the paper's remote procedure calls, and their
//! replies. Each carries a term, from which its receiver learns whether either side is out of date.

use super::{Entry, LastLogPosition, ServerId};

/// Messages that a server sends, each with its receiver.
pub type Outbox = Vec<(ServerId, Message)>;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// The paper's RequestVote: a candidate asks for a vote.
    RequestVote {
        term: u32,
        /// The end of the candidate's log (`lastLogTerm` and `lastLogIndex`).
        last: LastLogPosition,
        /// Whether this is a pre-vote. `term` is then the term that the candidate would start.
        pre: bool,
        /// Whether the leader has asked for this election. Voters then answer even while they have
        /// a live leader.
        handed_over: bool,
    },
    /// The reply to `RequestVote`.
    Vote {
        term: u32,
        granted: bool,
        /// Whether it answers a pre-vote.
        pre: bool,
        /// Whether the voter's log is more up to date than the candidate's. This only explains a
        /// refusal, and the candidate ignores it.
        has_newer_log: bool,
    },
    /// The paper's AppendEntries. Without entries, it is a heartbeat.
    Append {
        term: u32,
        /// The entry before the new ones (`prevLogTerm` and `prevLogIndex`).
        previous: LastLogPosition,
        entries: Vec<Entry>,
        /// The leader's commit index (`leaderCommit`).
        commit: u32,
        /// The leader's heartbeat round, which the reply repeats. Reads need it.
        round: u64,
    },
    /// The reply to `Append` or `Snapshot`.
    Appended {
        term: u32,
        /// The paper's `success`.
        accepted: bool,
        /// If accepted, the index up to which the follower's log now matches the leader's.
        /// Otherwise a hint: the leader should retry with the entries after this index.
        matched: u32,
        /// The number of entries in the request.
        stored: u32,
        round: u64,
    },
    /// The paper's InstallSnapshot, sent when the leader has compacted entries that a follower
    /// lacks. The snapshot is modelled as the list of applied entries.
    Snapshot { term: u32, applied: Vec<Entry>, round: u64 },
    /// TimeoutNow in Ongaro's thesis: the leader asks a server to start an election at once.
    TakeOver { term: u32 },
}

impl Message {
    pub fn term(&self) -> u32 {
        match self {
            Message::RequestVote { term, .. }
            | Message::Vote { term, .. }
            | Message::Append { term, .. }
            | Message::Appended { term, .. }
            | Message::Snapshot { term, .. }
            | Message::TakeOver { term } => *term,
        }
    }

    /// Whether `term` is one that a pre-candidate would like to start, and that nobody is in yet.
    pub(super) fn has_hypothetical_term(&self) -> bool {
        matches!(
            self,
            Message::RequestVote { pre: true, .. } | Message::Vote { pre: true, granted: true, .. }
        )
    }
}
