//! The readouts about what the nodes store: copies of the newest write, resurrected values, lost
//! writes, compared hashes and pending hints. Each appears only once it has something to say.

use super::readout;
use crate::types::{KeyId, Node, Value};
use crate::world::World;
use explainer::{Readout, grouped};

/// The readouts about copies concern only `key`.
pub fn readouts(world: &World, key: KeyId) -> Vec<Readout> {
    let settings = &world.setup.settings;
    let checker = world.checker();
    let replicas = settings.replication_factor();
    let value = world.naming.value_noun();
    let mut readouts = Vec::new();

    let newest = checker.newest(key);
    if newest > 0 {
        let written = world.written_text(newest);
        let key_name = world.naming.the_key(key);
        let label =
            format!("of {replicas} replicas hold {written} for {key_name}, or a newer {value}");
        readouts.push(counter("copies", nodes_with_at_least(world, key, newest), &label));
    }
    if settings.deletes {
        let holders = world.replicas_with_resurrected_value(key).count_ones();
        let label =
            format!("of {replicas} replicas hold a deleted {value} whose tombstone is purged");
        readouts.push(counter("resurrected", holders.into(), &label));
    }

    if checker.lost > 0 {
        let label = "acknowledged writes that are stored nowhere any more";
        readouts.push(counter("lost", checker.lost, label));
    }
    if checker.dropped > 0 {
        let label = "acknowledged writes that a concurrent write has replaced";
        readouts.push(counter("dropped", checker.dropped, label));
    }

    if let Some(hashes) = world.stats().hashes {
        let label = "of 31 hashes were compared to find where two nodes differ";
        readouts.push(counter("hashes", hashes, label));
    }
    if settings.hinted_handoff || settings.sloppy_quorum {
        let hints = world.nodes.iter().map(|node| node.hints.len() as u64).sum();
        readouts.push(counter("hints", hints, "hints that their replica has not confirmed yet"));
    }
    readouts
}

/// Unlike `Readout::count`, this keeps the label in the plural after a count of 1.
fn counter(key: &'static str, count: u64, label: &str) -> Readout {
    readout(key, Some(count as f64), grouped(count as i64), label)
}

/// How many nodes have stored this write of a key, or a later one. Hints do not count.
fn nodes_with_at_least(world: &World, key: KeyId, value: Value) -> u64 {
    let has_it = |node: &&Node| {
        let stored = node.store.get(usize::from(key));
        stored.is_some_and(|versions| versions.iter().any(|version| version.value >= value))
    };
    world.nodes.iter().filter(has_it).count() as u64
}
