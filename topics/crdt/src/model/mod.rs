//! Replicated data types: every replica accepts edits without asking the others, and replicas that
//! have received the same edits must still end up equal.
//!
//! A conflict-free replicated data type (CRDT) achieves this with a merge whose result depends
//! neither on the order of messages nor on their repetition:
//!
//! - [`counter`], [`register`] and [`set`] send and merge their whole state. Each also has rules
//!   that are wrong on purpose, to show what breaks.
//! - [`sequence`] is a text that gives each character a permanent id, and sends single edits.
//!
//! [`ot`] (operational transformation) is the alternative for text: edits name positions, which
//! the receiver adjusts.
//!
//! Unlike real systems, these types send no deltas of their state, store each character by itself,
//! and keep a tombstone (a marker) for whatever was deleted. The caller delivers the messages.

pub mod counter;
pub mod ot;
pub mod register;
pub mod sequence;
pub mod set;

/// The replicas A, B and C.
pub const MOST_REPLICAS: usize = 3;

/// Who has made a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Author {
    A,
    B,
    C,
    /// The server of operational transformation. It is also the author of the text that all
    /// replicas start with.
    Server,
}

impl Author {
    pub const REPLICAS: [Author; MOST_REPLICAS] = [Author::A, Author::B, Author::C];
    pub const ALL: [Author; MOST_REPLICAS + 1] = [Author::A, Author::B, Author::C, Author::Server];

    pub fn index(self) -> usize {
        self as usize
    }
}

/// The name of a change, which is the same on all replicas. Each author numbers its changes from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Id {
    pub author: Author,
    pub number: u32,
}

/// A version vector: how many changes of each author have been seen.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Seen([u32; MOST_REPLICAS + 1]);

impl Seen {
    pub fn of(&self, author: Author) -> u32 {
        self.0[author.index()]
    }

    pub fn has(&self, id: Id) -> bool {
        id.number <= self.of(id.author)
    }

    /// Whether every change that `other` has seen has been seen here too.
    pub fn includes(&self, other: &Seen) -> bool {
        self.0.iter().zip(other.0).all(|(own, other)| *own >= other)
    }

    /// Counts the author's next change, and returns its id.
    pub fn count_next(&mut self, author: Author) -> Id {
        self.0[author.index()] += 1;
        Id { author, number: self.of(author) }
    }

    pub fn merge(&mut self, other: &Seen) {
        for (own, other) in self.0.iter_mut().zip(other.0) {
            *own = other.max(*own);
        }
    }
}
