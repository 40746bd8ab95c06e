//! What a replica stores for a key: values and tombstones, ordered by a timestamp or by a dotted
//! version vector.
//!
//! A *tombstone* records a delete. A *dotted version vector* has two parts: a vector of the writes
//! that the writer had read, with one counter for each coordinating node, and a *dot* that names
//! the write itself. A write supersedes those that its writer knew of. Two writes that did not know
//! of each other are *concurrent*, and both are kept.

use super::version::{MAX_NODES, Relation, Stamp, Vector, Version};
use histories::session;

/// The name of one write: it is the `counter`-th write of its key that `node` has coordinated.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Dot {
    pub node: u8,
    pub counter: u32,
    /// The writer. A client knows its own earlier writes, even if it has not read them.
    pub client: u8,
}

/// A value or a tombstone, with its place in the order of writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Entry {
    /// Every write has a different value, and so has every delete.
    pub value: u32,
    /// If the entry has a dot, this is the vector of what its writer had read.
    pub stamp: Stamp,
    /// A dotted version vector keeps a write's own name apart from its past (Preguiça et al.,
    /// 2010). So two writes through one coordinator can be concurrent, which a plain vector with a
    /// counter for each coordinator cannot say.
    ///
    /// A counter in a vector includes all earlier writes through its node. A coordinator must
    /// therefore send each write together with all its earlier writes that nothing has replaced.
    pub dot: Option<Dot>,
    /// A tombstone says that the key was deleted. It replaces older entries as a value would.
    pub is_tombstone: bool,
}

impl Entry {
    /// How this entry relates to `other`.
    pub fn relation(&self, other: &Entry) -> Relation {
        // Of a delete and a write with the same timestamp, the delete wins, as in Cassandra.
        if self.has_timestamp_of(other) && self.is_tombstone != other.is_tombstone {
            return if self.is_tombstone { Relation::After } else { Relation::Before };
        }

        // Without dots, the stamps alone decide.
        if self.dot.is_none() || other.dot.is_none() {
            let version = |entry: &Entry| Version { value: entry.value, stamp: entry.stamp };
            return version(self).relation(&version(other));
        }

        if self == other {
            Relation::Equal
        } else if self.knows(other) {
            Relation::After
        } else if other.knows(self) {
            Relation::Before
        } else {
            Relation::Concurrent
        }
    }

    /// Whether this entry is equal to `other` or supersedes it.
    pub fn covers(&self, other: &Entry) -> bool {
        matches!(self.relation(other), Relation::Equal | Relation::After)
    }

    /// What the writer had read; empty without vector clocks.
    pub fn seen(&self) -> Vector {
        if let Stamp::Vector(seen) = self.stamp { seen } else { Vector::default() }
    }

    /// Whether a hash of the entries' contents would be the same. Tombstones have no value, so two
    /// with the same timestamp cannot be told apart.
    pub(crate) fn has_same_digest(&self, other: &Entry) -> bool {
        self == other || (self.is_tombstone && other.is_tombstone && self.has_timestamp_of(other))
    }

    fn has_timestamp_of(&self, other: &Entry) -> bool {
        matches!((self.stamp, other.stamp), (Stamp::Time(a), Stamp::Time(b)) if a == b)
    }

    /// Whether this entry's writer knew of the `other` write: it had read it, or had made it itself
    /// through the same node.
    fn knows(&self, other: &Entry) -> bool {
        let Some((own_dot, other_dot)) = self.dot.zip(other.dot) else { return false };
        let was_read = self.seen().get(other_dot.node) >= other_dot.counter;
        let is_own_earlier_write = own_dot.client == other_dot.client
            && own_dot.node == other_dot.node
            && other_dot.counter < own_dot.counter;
        if !was_read && !is_own_earlier_write {
            return false;
        }

        // A node that has lost its disk gives out a dot twice. Also comparing the vectors keeps the
        // order free of cycles.
        matches!(self.seen().relation(&other.seen()), Relation::Equal | Relation::After)
    }
}

impl session::Version for Entry {
    fn covers(&self, other: &Self) -> bool {
        Entry::covers(self, other)
    }
}

/// The vector of all writes that these entries are or include. A client that has read them sends it
/// with its next write.
pub fn context(entries: &[Entry]) -> Vector {
    let mut context = Vector::default();
    for entry in entries {
        context = context.join(&entry.seen());
        if let Some(dot) = entry.dot {
            context = context.join(&vector_of(dot));
        }
    }
    context
}

/// The vector that has only this dot's counter.
fn vector_of(dot: Dot) -> Vector {
    let mut counters = [0; MAX_NODES];
    if let Some(counter) = counters.get_mut(usize::from(dot.node)) {
        *counter = dot.counter;
    }
    counters.into()
}
