//! Raft: servers that agree on one log of entries, although some of them crash (Ongaro and
//! Ousterhout, “In Search of an Understandable Consensus Algorithm”, 2014). Servers read no clock:
//! the caller triggers their timeouts.

mod election;
mod members;
mod reads;
mod replication;

pub use reads::{PendingRead, ReadRule};

/// Servers are numbered from 1. 0 stands for no server.
pub type ServerId = u8;
/// A set of servers as a bit mask: bit i stands for server i.
pub type Servers = u16;

pub fn has(set: Servers, server: ServerId) -> bool {
    set >> server & 1 == 1
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Role {
    Follower,
    /// A server that asks the others whether it could win, before it starts an election (pre-vote).
    PreCandidate,
    Candidate,
    Leader,
}

/// A log entry: a command, and the term in which a leader appended it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    pub term: u32,
    pub command: Command,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Command {
    /// A no-op, such as the entry that a new leader appends at the start of its term.
    Empty,
    Value(u32),
    /// From this entry on, the cluster consists of these servers.
    Members(Servers),
    /// A client queues for a lock. Its request is valid until its session ends.
    Lock(usize),
    EndSession(usize),
}

impl Entry {
    pub fn value(&self) -> Option<u32> {
        if let Command::Value(value) = self.command { Some(value) } else { None }
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Options {
    /// A server asks whether it could win before it raises its term (Ongaro’s thesis, 9.6).
    pub pre_vote: bool,
    /// A leader that reaches no majority steps down, and a server that has heard from a leader
    /// within the last election timeout ignores candidates.
    pub check_quorum: bool,
    /// Lets a leader commit entries of earlier terms by counting replicas. Raft forbids this,
    /// because committed entries could be lost.
    pub counts_old_terms: bool,
    /// The number of committed entries between snapshots. 0 disables snapshots.
    pub snapshot_every: u32,
}

/// The (term, index) of a log's last entry. The log with the greater tuple is more up to date.
pub type LastLogPosition = (u32, u32);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// A candidate asks for a vote, or for a pre-vote if `pre` is set. `handed_over` marks a
    /// leadership transfer, which voters handle even while they have a live leader.
    RequestVote { term: u32, last: LastLogPosition, pre: bool, handed_over: bool },
    /// The reply to `RequestVote`. `has_newer_log` is set if the voter refuses and its log is more
    /// up to date than the candidate's.
    Vote { term: u32, granted: bool, pre: bool, has_newer_log: bool },
    /// Raft's AppendEntries; a heartbeat if `entries` is empty. `previous` identifies the preceding
    /// entry, and `commit` is the leader's commit index. The reply echoes `round`.
    Append { term: u32, previous: LastLogPosition, entries: Vec<Entry>, commit: u32, round: u64 },
    /// The reply to `Append` or `Snapshot`. If accepted, `matched` is the follower's match index;
    /// otherwise it hints where the leader should retry. `stored` is the number of entries in the
    /// request.
    Appended { term: u32, accepted: bool, matched: u32, stored: u32, round: u64 },
    /// Raft's InstallSnapshot, sent when the leader has compacted entries that a follower lacks.
    /// The snapshot is modelled as the list of applied entries.
    Snapshot { term: u32, applied: Vec<Entry>, round: u64 },
    /// The leader asks a server to start an election at once.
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
}

/// Messages that a server sends, each with its receiver.
pub type Outbox = Vec<(ServerId, Message)>;

/// What a leader knows of another server's log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Progress {
    /// The index of the next entry to send.
    pub next: u32,
    /// Raft's `matchIndex`: how many of the follower's entries are known to match the leader's log.
    pub matched: u32,
    /// The latest heartbeat round that the follower has acknowledged. Used to confirm leadership
    /// for reads.
    pub round: u64,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Server {
    pub id: ServerId,
    /// The servers with which the cluster began.
    pub founders: Servers,
    pub options: Options,
    /// The current term. Like `vote` and `log`, it is persisted before the server replies, and
    /// survives a crash.
    pub term: u32,
    pub vote: ServerId,
    pub log: Vec<Entry>,
    /// How many entries at the start of `log` are only in the snapshot. They are never sent as
    /// entries.
    pub compacted: u32,
    pub role: Role,
    pub leader: ServerId,
    /// How many entries of the log are known to be committed.
    pub commit: u32,
    /// Whether this candidate started its election because the leader had asked it to.
    pub is_successor: bool,
    /// Whether this leader has started a leadership transfer, which ends its read lease.
    pub is_handing_over: bool,
    /// The servers that voted for this candidate.
    pub votes: Servers,
    /// The servers that refused to vote for this candidate.
    pub refusals: Servers,
    /// For a leader: each server's replication progress, indexed by server id.
    pub progress: Vec<Progress>,
    /// For a leader: the servers that have answered since it last checked for a majority.
    pub active: Servers,
    /// Whether the server has heard from its leader within the last election timeout.
    pub heard: bool,
    /// Whether a read lease granted before this server restarted may still be valid. If so, the
    /// server ignores candidates for one election timeout.
    pub may_have_promised: bool,
    /// For a leader: the client reads that are waiting for an answer.
    pub reads: Vec<PendingRead>,
    /// For a leader: the number of the latest heartbeat round, which confirms its leadership for
    /// reads.
    pub round: u64,
}

impl Server {
    pub fn new(id: ServerId, founders: Servers, options: Options) -> Server {
        Server {
            id,
            founders,
            options,
            term: 0,
            vote: 0,
            log: Vec::new(),
            compacted: 0,
            role: Role::Follower,
            leader: 0,
            commit: 0,
            is_successor: false,
            is_handing_over: false,
            votes: 0,
            refusals: 0,
            progress: Vec::new(),
            active: 0,
            heard: false,
            may_have_promised: false,
            reads: Vec::new(),
            round: 0,
        }
    }

    /// The server after a crash: only what is on its disk is left.
    pub fn restarted(&self) -> Server {
        let new = Server::new(self.id, self.founders, self.options);
        let compacted = self.compacted;
        Server {
            term: self.term,
            vote: self.vote,
            log: self.log.clone(),
            compacted,
            commit: compacted,
            ..new
        }
    }

    /// The cluster's members except this server, in order of id.
    pub fn others(&self) -> impl Iterator<Item = ServerId> + use<> {
        let members = self.members();
        let id = self.id;
        (1..Servers::BITS as ServerId).filter(move |other| *other != id && has(members, *other))
    }

    /// How many servers are a majority.
    pub fn majority(&self) -> u32 {
        self.members().count_ones() / 2 + 1
    }

    /// Whether these servers include a majority of the members.
    pub fn is_majority(&self, servers: Servers) -> bool {
        (servers & self.members()).count_ones() >= self.majority()
    }

    /// The last entry of the log.
    pub fn last(&self) -> LastLogPosition {
        let index = self.log.len() as u32;
        (self.term_at(index), index)
    }

    /// The term of the entry at the 1-based `index`, or 0 if there is no such entry.
    pub fn term_at(&self, index: u32) -> u32 {
        index
            .checked_sub(1)
            .and_then(|place| self.log.get(place as usize))
            .map_or(0, |entry| entry.term)
    }

    /// Whether the server ignores candidates, because it knows a leader that is alive.
    pub fn has_lease(&self) -> bool {
        let knows_live_leader = self.role == Role::Leader || (self.leader != 0 && self.heard);
        (self.options.check_quorum && knows_live_leader) || self.may_have_promised
    }

    pub fn receive(&mut self, from: ServerId, message: Message, out: &mut Outbox) {
        let term = message.term();
        if term > self.term {
            let asks = matches!(message, Message::RequestVote { handed_over: false, .. });
            if asks && self.has_lease() {
                return;
            }
            // Pre-vote requests and granted pre-votes carry a future term, which the receiver must
            // not adopt.
            let ahead = match message {
                Message::RequestVote { pre, .. } => pre,
                Message::Vote { pre, granted, .. } => pre && granted,
                _ => false,
            };
            if !ahead {
                self.follow(term, 0);
            }
        }
        match message {
            Message::RequestVote { last, pre, .. } => {
                self.answer_candidate(from, term, last, pre, out)
            }
            Message::Vote { granted, pre, .. } => self.count_vote(from, term, granted, pre, out),
            Message::Append { previous, entries, commit, round, .. } => {
                let (accepted, matched) = self.append(from, term, previous, &entries, commit);
                let stored = entries.len() as u32;
                out.push((
                    from,
                    Message::Appended { term: self.term, accepted, matched, stored, round },
                ));
            }
            Message::Snapshot { applied, round, .. } => {
                let stored = applied.len() as u32;
                let (accepted, matched) = self.append(from, term, (0, 0), &applied, stored);
                self.compacted = self.compacted.max(matched);
                out.push((
                    from,
                    Message::Appended { term: self.term, accepted, matched, stored, round },
                ));
            }
            Message::Appended { accepted, matched, round, .. } => {
                self.note_round(from, term, round);
                self.note_progress(from, term, accepted, matched, out);
            }
            Message::TakeOver { .. } if term == self.term && self.role != Role::Leader => {
                self.campaign(true, out)
            }
            Message::TakeOver { .. } => {}
        }
    }

    /// Becomes a follower of `leader`, and clears the vote if `term` is new.
    fn follow(&mut self, term: u32, leader: ServerId) {
        if term > self.term {
            self.term = term;
            self.vote = 0;
        }
        self.role = Role::Follower;
        self.leader = leader;
        self.votes = 0;
        self.refusals = 0;
        self.active = 0;
        self.progress = Vec::new();
        self.reads = Vec::new();
        self.heard = leader != 0;
        self.is_handing_over = false;
    }
}
