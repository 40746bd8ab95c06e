//! Checks that are not broken, but whose outcome is still open.

use crate::observer::invariants::Invariant;
use crate::types::PartitionId;
use crate::world::World;
use explainer::words::count;

/// Why it is too early to say that an invariant holds. `None` if it is not too early.
pub fn reason(world: &World, check: Invariant) -> Option<String> {
    let cluster = world.cluster();
    match check {
        Invariant::Processed => why_records_are_pending(world),
        Invariant::Acked
            if cluster.partitions_by_topic().any(|id| cluster.leader(id).is_none()) =>
        {
            Some("A partition has no leader, and its next one may lack records.".into())
        }
        Invariant::Acked if world.may_miss_losses() => Some(
            "An entry stands for many records, so the few that a crash catches in transit may be \
             missed. Without acks=all, expect losses."
                .into(),
        ),
        Invariant::Order if world.settings().keys > 0 && world.are_new_partitions_unused() => Some(
            "Producers have not written to the new partitions, so no key has moved yet.".into(),
        ),
        Invariant::Recovers => {
            let is_read = |id: PartitionId| {
                cluster.leader(id).is_some()
                    && world
                        .partition(id)
                        .is_some_and(|partition| partition.holder().reader().is_some())
            };
            let unread = cluster.consumed_partitions().find(|id| !is_read(*id))?;
            Some(format!("Nobody reads {} at the moment.", world.naming().partition_name(unread)))
        }
        Invariant::LeastMoves if world.system.is_rebalancing() => {
            Some("A rebalance is under way.".into())
        }
        _ => None,
    }
}

fn why_records_are_pending(world: &World) -> Option<String> {
    let are_writes_refused =
        world.cluster().partitions_by_topic().any(|id| world.refuses_writes(id));
    if are_writes_refused && world.unacknowledged() > 0 {
        return Some(format!(
            "Writes are refused below min.insync.replicas: producers have no acknowledgement for \
             {}.",
            count(world.unacknowledged(), "record")
        ));
    }
    match world.unprocessed() {
        0 if world.producers_stopped().is_some() => None,
        0 => Some("More records will come.".into()),
        records => Some(format!("The group has yet to process {}.", count(records, "record"))),
    }
}

impl World {
    /// The number of records that still wait for their first processing, including a pasted
    /// backlog.
    pub fn unprocessed(&self) -> u64 {
        let backlog = |id: PartitionId| {
            self.partition(id)
                .map_or(0, |partition| partition.base.saturating_sub(self.read_head(id)))
        };
        let made_in_run = self.observer.unprocessed();
        self.cluster().consumed_partitions().map(backlog).fold(made_in_run, u64::saturating_add)
    }

    /// The number of records that producers still try to write.
    fn unacknowledged(&self) -> u64 {
        let pending = self.observer.fates.iter().filter(|status| !status.acked && !status.given_up);
        pending.map(|status| u64::from(status.count)).sum()
    }

    /// Whether partitions have been added during the run, and all of these are still empty.
    fn are_new_partitions_unused(&self) -> bool {
        let sources =
            self.partitions().filter(|partition| self.cluster().is_source(partition.partition));
        let added = sources
            .filter(|partition| partition.history.holds.get(0).is_some_and(|first| first.from > 0));
        added.map(|partition| partition.log.len()).max() == Some(0)
    }
}
