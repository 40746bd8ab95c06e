//! A small set of acceptors, such as those that have promised or voted in a ballot.

use super::AcceptorId;

/// One bit for each acceptor, because the search copies these sets for every state that it visits.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct AcceptorSet(u8);

impl AcceptorSet {
    /// The ids in a set are below this number.
    pub const CAPACITY: u8 = 8;

    pub fn insert(&mut self, acceptor: AcceptorId) {
        self.0 |= 1 << acceptor;
    }

    pub fn contains(self, acceptor: AcceptorId) -> bool {
        self.0 & (1 << acceptor) != 0
    }

    pub fn len(self) -> usize {
        self.0.count_ones() as usize
    }

    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    pub fn intersection(self, other: AcceptorSet) -> AcceptorSet {
        AcceptorSet(self.0 & other.0)
    }

    /// The members, in ascending order.
    pub fn iter(self) -> impl Iterator<Item = AcceptorId> {
        let mut remaining = self;
        std::iter::from_fn(move || {
            let lowest = remaining.first()?;
            remaining.0 &= !(1 << lowest);
            Some(lowest)
        })
    }

    /// The member with the lowest id.
    pub fn first(self) -> Option<AcceptorId> {
        if self.is_empty() { None } else { Some(self.0.trailing_zeros() as AcceptorId) }
    }
}
