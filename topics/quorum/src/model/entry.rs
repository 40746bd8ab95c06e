//! What a replica stores for a key: values and tombstones, ordered by a timestamp or by a dotted
//! version vector.

use super::version::{MAX_NODES, Relation, Stamp, Vector, Version};
use histories::session;

/// The name of one write: its coordinator, and how many writes of the key that node had coordinated
/// with this one.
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
    /// A counter in a vector stands for all earlier writes through its node. A coordinator must
    /// therefore send each write together with those of its earlier writes that nothing has
    /// replaced.
    pub dot: Option<Dot>,
    /// A tombstone says that the key was deleted. It replaces older entries as a value would.
    pub is_tombstone: bool,
}

impl Entry {
    /// How this entry relates to `other`.
    pub fn relation(&self, other: &Entry) -> Relation {
        // Of a delete and a write with the same timestamp, the delete wins, as in Cassandra.
        if self.has_timestamp_of(other) && self.is_tombstone != other.is_tombstone {
            return self.is_tombstone.cmp(&other.is_tombstone).into();
        }
        if self.dot.is_none() || other.dot.is_none() {
            let version = |entry: &Entry| Version { value: entry.value, stamp: entry.stamp };
            return version(self).relation(&version(other));
        }
        match () {
            () if self == other => Relation::Equal,
            () if self.knows(other) => Relation::After,
            () if other.knows(self) => Relation::Before,
            () => Relation::Concurrent,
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

    /// Whether the entries have the same digest. Tombstones have no value that could tell them
    /// apart.
    pub(crate) fn looks_like(&self, other: &Entry) -> bool {
        self == other || (self.is_tombstone && other.is_tombstone && self.has_timestamp_of(other))
    }

    fn has_timestamp_of(&self, other: &Entry) -> bool {
        matches!((self.stamp, other.stamp), (Stamp::Time(own), Stamp::Time(time)) if own == time)
    }

    fn knows(&self, other: &Entry) -> bool {
        let Some((own, dot)) = self.dot.zip(other.dot) else { return false };
        let was_read = self.seen().get(dot.node) >= dot.counter;
        let is_own_earlier_write =
            (own.client, own.node) == (dot.client, dot.node) && dot.counter < own.counter;
        // A node that has lost its disk gives out a dot twice. Comparing the vectors keeps the
        // order free of cycles.
        (was_read || is_own_earlier_write)
            && matches!(self.seen().relation(&other.seen()), Relation::Equal | Relation::After)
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
    entries.iter().fold(Vector::default(), |context, entry| {
        let mut own = [0; MAX_NODES];
        if let Some(dot) = entry.dot
            && let Some(counter) = own.get_mut(usize::from(dot.node))
        {
            *counter = dot.counter;
        }
        context.join(&entry.seen()).join(&own.into())
    })
}
