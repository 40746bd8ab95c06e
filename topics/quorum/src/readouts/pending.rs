//! Why a check that has not failed has not passed either.

use crate::invariant::Invariant;
use crate::model::entry::Entry;
use crate::model::version;
use crate::protocol::Due;
use crate::types::{KeyId, Node, OpKind};
use crate::world::World;

pub fn reason(world: &World, check: Invariant) -> Option<String> {
    match check {
        Invariant::Durable => world.keys().find_map(|key| stranded_write(world, key)),
        Invariant::StaysDeleted => world.keys().find_map(|key| missed_delete(world, key)),
        Invariant::RepairInTime => None,
        _ => awaited_reads(world).map(String::from),
    }
}

fn awaited_reads(world: &World) -> Option<&'static str> {
    if world.stats().ok_reads == 0 {
        Some("No read has succeeded yet.")
    } else if world.queue.iter().any(|(_, due)| matches!(due, Due::Invoke(_))) {
        Some("The random load is still running.")
    } else if world.ops.iter().any(|op| op.kind == OpKind::Read && op.completed.is_none()) {
        Some("A read is under way.")
    } else {
        None
    }
}

/// An acknowledged write that survives only if a crashed node returns with its disk.
fn stranded_write(world: &World, key: KeyId) -> Option<String> {
    let holds = |node: &Node, entry: &Entry| {
        let hinted = node.hints.iter().filter(|hint| hint.key == key).map(|hint| &hint.versions);
        hinted.chain(node.store.get(usize::from(key))).any(|held| version::covers(held, entry))
    };
    let is_stranded = |entry: &&Entry| {
        !version::covers(world.watch().purged(key), *entry)
            && !world.nodes.iter().any(|it| it.up && holds(it, entry))
    };
    let value = world.watch().newest_acked(key).iter().find(is_stranded)?.value;
    Some(format!(
        "Only nodes that are down have {} for {}.",
        world.written_text(value),
        world.naming.the_key(key)
    ))
}

fn missed_delete(world: &World, key: KeyId) -> Option<String> {
    let tombstones: Vec<_> =
        world.watch().newest_acked(key).iter().copied().filter(|it| it.is_tombstone).collect();
    match world.replicas_behind(key, &tombstones) {
        0 => None,
        behind => Some(format!(
            "The deleted {} of {} is still on {}.",
            world.naming.value_noun(),
            world.naming.the_key(key),
            world.naming.nodes(behind)
        )),
    }
}
