//! Paxos, for one value or for a log of slots. It knows no clock and no picture.

mod acceptor;
pub mod plain;
mod proposer;
pub mod search;
mod system;

pub use acceptor::Acceptor;
pub use proposer::{Phase, Proposer};
pub use system::{Poll, System};

/// The length of the log. Paxos for one value uses only the first slot.
pub const SLOTS: usize = 8;

/// Ballots are counted from 1, and the proposers own them in turn. 0 stands for no ballot.
pub type Ballot = u16;
/// Something for each slot.
pub type Slots<T> = [Option<T>; SLOTS];

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Value {
    /// Fills a gap in the log.
    NoOp,
    /// What a proposer wants. A log's commands are counted from 1; a single value has the number 0.
    Wish { proposer: u8, number: u8 },
}

/// A value that an acceptor has accepted, and in which ballot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Vote {
    pub ballot: Ballot,
    pub value: Value,
}

/// A set of acceptors, by their indexes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Group(u8);

impl Group {
    pub fn add(&mut self, acceptor: u8) {
        self.0 |= 1 << acceptor;
    }

    pub fn has(self, acceptor: u8) -> bool {
        self.0 >> acceptor & 1 == 1
    }

    pub fn size(self) -> usize {
        self.0.count_ones() as usize
    }

    pub fn members(self) -> impl Iterator<Item = u8> {
        (0..8).filter(move |acceptor| self.has(*acceptor))
    }
}

/// The rules that can be switched off. Each is needed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Rule {
    /// A quorum is more than half of the acceptors. Without it, one acceptor fewer is enough.
    Majority,
    /// An acceptor accepts nothing below the ballot that it has promised.
    Promise,
    /// A proposer takes over a value that the promises report.
    Adopt,
    /// Of several reported values, that of the highest ballot counts. Without it, the first one
    /// does.
    Highest,
    /// Accepting a ballot is also a promise to it.
    Raise,
    /// An acceptor that has lost its disk never answers again.
    Disk,
}

#[derive(Clone, Copy, Debug, Hash)]
pub struct Config {
    /// At most 8.
    pub acceptors: u8,
    pub proposers: u8,
    /// Multi-Paxos: a ballot covers all slots.
    pub is_log: bool,
    pub without: Option<Rule>,
    /// Flexible Paxos: a value needs one vote fewer than a majority, and a ballot enough promises
    /// to make up for that.
    pub is_flexible: bool,
}

impl Config {
    pub fn obeys(&self, rule: Rule) -> bool {
        self.without != Some(rule)
    }

    /// How many votes choose a value.
    pub fn quorum(&self) -> usize {
        usize::from(self.acceptors / 2)
            + usize::from(self.obeys(Rule::Majority) && !self.is_flexible)
    }

    /// How many promises let a proposer ask for votes.
    pub fn promise_quorum(&self) -> usize {
        if self.is_flexible {
            usize::from(self.acceptors) + 1 - self.quorum()
        } else {
            self.quorum()
        }
    }

    pub fn owner(&self, ballot: Ballot) -> u8 {
        (ballot.saturating_sub(1) % Ballot::from(self.proposers.max(1))) as u8
    }

    fn to_all(self, ballot: Ballot, body: Body) -> Vec<Message> {
        (0..self.acceptors).map(|acceptor| Message { ballot, acceptor, body }).collect()
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Body {
    Prepare,
    /// Reports the acceptor's latest vote in each slot.
    Promise(Slots<Vote>),
    Accept(Slots<Value>),
    Accepted(Slots<Value>),
    /// Names the ballot that the acceptor has promised.
    Refused(Ballot),
}

/// A message between the owner of a ballot and an acceptor.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Message {
    pub ballot: Ballot,
    pub acceptor: u8,
    pub body: Body,
}

impl Message {
    /// Whether it goes to the acceptor.
    pub fn is_request(&self) -> bool {
        matches!(self.body, Body::Prepare | Body::Accept(_))
    }
}

/// The slots that have something, with their indexes.
pub fn filled<T: Copy>(slots: &Slots<T>) -> impl Iterator<Item = (usize, T)> {
    slots.iter().enumerate().filter_map(|(slot, content)| Some((slot, (*content)?)))
}
