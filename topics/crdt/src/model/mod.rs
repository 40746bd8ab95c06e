//! The replicated data types. They know no clock, no network and no picture.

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

    pub fn includes(&self, other: &Seen) -> bool {
        self.0.iter().zip(other.0).all(|(own, other)| *own >= other)
    }

    /// Counts the author's next change, and returns its id.
    pub fn count_next(&mut self, author: Author) -> Id {
        self.0[author.index()] += 1;
        Id { author, number: self.of(author) }
    }

    pub fn merge(&mut self, other: &Seen) {
        self.0.iter_mut().zip(other.0).for_each(|(own, other)| *own = other.max(*own));
    }
}
