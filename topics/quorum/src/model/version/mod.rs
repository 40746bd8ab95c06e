//! Versions and their order: last-write-wins timestamps, Lamport clocks and vector clocks, and
//! which versions a replica keeps.
//!
//! A replica keeps every version that no other supersedes. Timestamps and Lamport clocks order all
//! versions, so only one is left. Vector clocks can say that two writes were concurrent, and both
//! then stay as *siblings*.

pub use histories::causality::{Lamport, MAX_NODES, Relation, Vector};
use histories::session;

/// A version's physical or logical timestamp, which orders it relative to other versions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Stamp {
    /// A last-write-wins timestamp in µs, from the coordinator's possibly skewed clock.
    Time(u64),
    Lamport(Lamport),
    Vector(Vector),
}

/// One version of one key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Version {
    /// The value that was written. Every write has a different one.
    pub value: u32,
    pub stamp: Stamp,
}

impl Version {
    /// How this version relates to `other`. If their time stamps are equal, the version with the
    /// larger value is the later one, as in Cassandra (`Cells.reconcile` compares bytes). Logical
    /// clocks are only equal if a node has lost its disk. Time stamps of different kinds are
    /// concurrent.
    pub fn relation(&self, other: &Version) -> Relation {
        let by_stamp = match (&self.stamp, &other.stamp) {
            (Stamp::Time(a), Stamp::Time(b)) => a.cmp(b).into(),
            (Stamp::Lamport(a), Stamp::Lamport(b)) => a.cmp(b).into(),
            (Stamp::Vector(a), Stamp::Vector(b)) => a.relation(b),
            _ => Relation::Concurrent,
        };
        if by_stamp == Relation::Equal { self.value.cmp(&other.value).into() } else { by_stamp }
    }

    /// Whether this version is equal to `other` or supersedes it.
    pub fn covers(&self, other: &Version) -> bool {
        matches!(self.relation(other), Relation::Equal | Relation::After)
    }
}

impl session::Version for Version {
    fn covers(&self, other: &Self) -> bool {
        Version::covers(self, other)
    }
}

/// Whether one of `versions` is equal to `version` or supersedes it.
pub fn covers<V: session::Version>(versions: &[V], version: &V) -> bool {
    versions.iter().any(|held| held.covers(version))
}

/// Adds a version to a list. The versions that it supersedes are removed, and concurrent ones stay
/// as siblings. If the list already covers the new version, nothing changes. Returns whether
/// anything changed. The list is kept sorted, so that equal sets are equal lists.
pub fn merge<V: session::Version + Ord>(versions: &mut Vec<V>, incoming: V) -> bool {
    if covers(versions, &incoming) {
        return false;
    }
    versions.retain(|held| !incoming.covers(held));
    let index = versions.partition_point(|held| *held < incoming);
    versions.insert(index, incoming);
    true
}

/// Merges several versions, one after the other. Returns whether anything changed.
pub fn merge_all<V: session::Version + Ord + Copy>(versions: &mut Vec<V>, incoming: &[V]) -> bool {
    let mut has_changed = false;
    for version in incoming {
        has_changed |= merge(versions, *version);
    }
    has_changed
}

/// Joins the vector clocks of some versions. A client that has read these versions sends the joined
/// clock with its next write.
pub fn context(versions: &[Version]) -> Vector {
    let mut context = Vector::default();
    for version in versions {
        if let Stamp::Vector(clock) = &version.stamp {
            context = context.join(clock);
        }
    }
    context
}
