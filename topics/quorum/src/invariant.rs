//! The consistency guarantees that a run is checked for. Each has its key in links, what is true
//! while it holds, and what has happened if it fails. `observer::checker` does the checking.

use histories::session::Guarantee;

explainer::checks! {
    pub enum Invariant {
        Overlap = (
            "overlap",
            "Every read is answered by a replica that acknowledged the newest write",
            "A read heard from no replica that acknowledged the newest write",
        ),
        Durable = ("durable", "No acknowledged write is lost", "An acknowledged write was lost"),
        ReadYourWrites = (
            "read-your-writes",
            "A client sees its own writes, or later ones (read your writes)",
            "A client missed its own write, which breaks “read your writes”",
        ),
        MonotonicReads = (
            "monotonic-reads",
            "A client never sees a version with an older timestamp than before (monotonic reads)",
            "A client saw an older version than before, which breaks “monotonic reads”",
        ),
        ConsistentPrefix = (
            "consistent-prefix",
            "A client that sees a write also sees what was acknowledged before it (consistent \
             prefix)",
            "A client saw a write but missed an earlier one, which breaks “consistent prefix”",
        ),
        BoundedStaleness = (
            "bounded-staleness",
            "A read sees writes acknowledged longer ago than the staleness bound, or later ones",
            "A read missed a write that was older than the staleness bound",
        ),
        Strong = (
            "strong",
            "A read sees all writes acknowledged before it, or later ones (strong consistency)",
            "A read missed an acknowledged write, which breaks strong consistency",
        ),
        Linearizable = (
            "linearizable",
            "Each key behaves as if there were a single copy of it (linearizable)",
            "A key did not behave like a single copy: it is not linearizable",
        ),
        StaysDeleted = (
            "stays-deleted",
            "A deleted value does not return once its tombstone is purged",
            "A deleted value returned after its tombstone was purged",
        ),
        RepairInTime = (
            "repair-in-time",
            "After each delete, a repair is scheduled before its tombstone is purged",
            "No repair is scheduled before a tombstone is purged",
        ),
    }
}

impl Invariant {
    /// Whether the check applies only to runs with the setting `deletes`.
    pub fn needs_deletes(self) -> bool {
        matches!(self, Invariant::StaysDeleted | Invariant::RepairInTime)
    }
}

impl From<Guarantee> for Invariant {
    fn from(guarantee: Guarantee) -> Invariant {
        match guarantee {
            Guarantee::ReadYourWrites => Invariant::ReadYourWrites,
            Guarantee::MonotonicReads => Invariant::MonotonicReads,
            Guarantee::ConsistentPrefix => Invariant::ConsistentPrefix,
            Guarantee::BoundedStaleness => Invariant::BoundedStaleness,
            Guarantee::Strong => Invariant::Strong,
        }
    }
}
