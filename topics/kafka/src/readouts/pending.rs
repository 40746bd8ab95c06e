//! Checks that are not broken, but whose outcome is still open.

use crate::types::{PartId, RecordStatus};
use crate::world::World;
use explainer::words::count;

pub fn reason(world: &World, check: &str) -> Option<String> {
    match check {
        "processed" if world.rows().any(|id| world.refuses_writes(id)) && world.unacknowledged() > 0 => Some(format!(
            "Writes are refused below min.insync.replicas: producers have no acknowledgement for {}.",
            count(world.unacknowledged(), "record")
        )),
        "processed" => match world.unprocessed() {
            0 if world.producers_stopped().is_some() => None,
            0 => Some("More records will come.".into()),
            records => Some(format!("The group has yet to process {}.", count(records, "record"))),
        },
        "acked" if world.rows().any(|id| world.leader(id).is_none()) => {
            Some("A partition has no leader, and its next one may lack records.".into())
        }
        "order" if world.settings().keys > 0 && world.are_new_partitions_unused() => {
            Some("Producers have not written to the new partitions, so no key has moved yet.".into())
        }
        crate::recovery::CHECK => {
            let is_read =
                |id: PartId| world.leader(id).and(world.part(id)).is_some_and(|it| it.holder().reader().is_some());
            let unread = world.read_rows().find(|id| !is_read(*id))?;
            Some(format!("Nobody reads {} at the moment.", world.part_name(unread)))
        }
        "least-moves" if world.in_progress() => Some("A rebalance is under way.".into()),
        _ => None,
    }
}

impl World {
    /// The number of records that still wait for their first processing, including a pasted backlog.
    pub fn unprocessed(&self) -> u64 {
        let waits = |fate: &&RecordStatus| fate.processed == 0 && !fate.set_aside && !fate.lost && !fate.given_up;
        let backlog = |id: PartId| self.part(id).map_or(0, |part| part.base.saturating_sub(self.read_head(id)));
        self.read_rows().map(backlog).fold(self.fates.iter().filter(waits).count() as u64, u64::saturating_add)
    }

    /// The number of records that producers still try to write.
    fn unacknowledged(&self) -> usize {
        self.fates.iter().filter(|fate| !fate.acked && !fate.given_up).count()
    }

    fn are_new_partitions_unused(&self) -> bool {
        let sources = self.partitions.iter().filter(|part| self.is_source(part));
        let added = sources.filter(|part| part.holds.get(0).is_some_and(|first| first.from > 0));
        added.map(|part| part.log.len()).max() == Some(0)
    }
}
