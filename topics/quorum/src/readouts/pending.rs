//! Why a check that has not failed has not passed either: what could still break it, or that it has
//! had nothing to judge yet.

use crate::invariant::Invariant;
use crate::model::entry::Entry;
use crate::model::version;
use crate::protocol::Due;
use crate::types::{KeyId, OpKind};
use crate::world::World;

/// `None` if the check has passed.
pub fn reason(world: &World, check: Invariant) -> Option<String> {
    match check {
        Invariant::Durable => world.keys().find_map(|key| stranded_write(world, key)),
        Invariant::StaysDeleted => world.keys().find_map(|key| missed_delete(world, key)),
        Invariant::RepairInTime => None,
        // All other checks judge reads.
        _ => awaited_reads(world).map(String::from),
    }
}

fn awaited_reads(world: &World) -> Option<&'static str> {
    if world.stats().ok_reads == 0 {
        Some("No read has succeeded yet.")
    } else if world.queue.iter().any(|(_, due)| matches!(due, Due::RandomOperation(_))) {
        Some("The random load is still running.")
    } else if world.ops.iter().any(|op| op.kind == OpKind::Read && op.completed.is_none()) {
        Some("A read is under way.")
    } else {
        None
    }
}

/// An acknowledged write that survives only if a crashed node returns with its disk.
fn stranded_write(world: &World, key: KeyId) -> Option<String> {
    let is_stranded = |write: &&Entry| {
        let is_deleted = version::covers(world.checker().purged(key), *write);
        let running = world.nodes.iter().filter(|node| node.up);
        let mut available = running.flat_map(|node| node.versions_on_disk(key));
        !is_deleted && !available.any(|stored| stored.covers(write))
    };
    let stranded = *world.checker().newest_acked(key).iter().find(is_stranded)?;

    let value = world.written_text(stranded.value);
    let key_name = world.naming.the_key(key);
    Some(format!("Only nodes that are down have {value} for {key_name}."))
}

/// An acknowledged delete that has not reached every replica.
fn missed_delete(world: &World, key: KeyId) -> Option<String> {
    let acked = world.checker().newest_acked(key);
    let tombstones: Vec<_> = acked.iter().copied().filter(|entry| entry.is_tombstone).collect();
    let missed_by = world.replicas_that_missed_delete(key, &tombstones);
    if missed_by == 0 {
        return None;
    }

    let value = world.naming.value_noun();
    let key_name = world.naming.the_key(key);
    let replicas = world.naming.nodes(missed_by);
    Some(format!("The deleted {value} of {key_name} is still on {replicas}."))
}
