//! The results by which a whole run is judged.

use super::readout;
use crate::invariant::Invariant;
use crate::protocol::place_replicas;
use crate::settings::Settings;
use crate::types::{ClientId, NodeId, OpKind, members, set_of};
use crate::world::World;
use explainer::words::{number, percent_number};
use explainer::{Ranked, Readout};

/// Latencies count only successful requests, so failures come before them.
pub const RANKING: &[Ranked] = &[
    Ranked::lower_is_better("stale-total", "stale reads"),
    Ranked::lower_is_better("failed-total", "failed requests"),
    Ranked::lower_is_better("resurrected", "resurrected copies"),
    Ranked::higher_is_better("spare", "replicas to spare"),
    Ranked::lower_is_better("lost-total", "lost writes"),
    Ranked::lower_is_better("goes-back", "reads go back in time"),
    Ranked::lower_is_better("write-median", "median write"),
    Ranked::lower_is_better("read-median", "median read"),
    Ranked::neutral("replicas-up", "replicas up at the end"),
];

pub fn readouts(world: &World) -> [Readout; 10] {
    let stats = world.stats();
    let part_of = |key, part: u64, whole: u64| {
        Readout::word(
            key,
            Some((part as f64, format!("{} of {}", number(part), number(whole)))),
            "",
        )
    };
    let replicas = world.replicas(0);
    let spare = match spare_replicas(world, &[OpKind::Write, OpKind::Read]) {
        Some(spare) => (spare as f64, spare.to_string()),
        None => (-1.0, lack_of_quorum(world)),
    };
    let spare_for = |key, kind| {
        Readout::word(
            key,
            spare_replicas(world, &[kind]).map(|spare| (spare as f64, spare.to_string())),
            "",
        )
    };
    let goes_back = if world.watch().is_broken(Invariant::MonotonicReads) {
        (1.0, "yes".into())
    } else {
        (0.0, "no".into())
    };
    let keys_down = share_of_keys_without_quorum(world);
    let label = if keys_down > 0.0 {
        "of all keys, also those not in the picture, lack a write or read quorum"
    } else {
        ""
    };
    [
        part_of("stale-total", stats.stale, stats.reads),
        part_of("failed-total", stats.finished() - stats.succeeded(), stats.finished()),
        Readout::count("lost-total", world.watch().lost as usize, ""),
        Readout::count("hints-total", world.nodes.iter().map(|node| node.hints.len()).sum(), ""),
        Readout::word("goes-back", Some(goes_back), ""),
        Readout::word("spare", Some(spare), ""),
        spare_for("write-spare", OpKind::Write),
        spare_for("read-spare", OpKind::Read),
        readout("keys-down", Some(keys_down * 100.0), percent_number(keys_down), "%", label.into()),
        Readout::count("replicas-up", replicas.iter().filter(|it| world.is_up(**it)).count(), ""),
    ]
}

/// Names a client that lacks a quorum if another has both.
fn lack_of_quorum(world: &World) -> String {
    let has_both = |client: &ClientId| {
        [OpKind::Write, OpKind::Read].iter().all(|it| world.reaches_quorum(*client, *it, 0))
    };
    let (served, unserved): (Vec<_>, Vec<_>) =
        (0..world.clients.len() as ClientId).partition(has_both);
    match unserved.first() {
        Some(client) if !served.is_empty() => {
            format!("too few for {}", world.naming.client(*client))
        }
        _ => "too few".into(),
    }
}

/// How many more replicas of the first key can crash, whichever they are, while every client keeps
/// these quorums. `None` if a client lacks one already.
fn spare_replicas(world: &World, quorums: &[OpKind]) -> Option<usize> {
    let mut fewest_fatal = world.nodes.len();
    for client in 0..world.clients.len() as ClientId {
        let by = world.running_coordinator(client)?;
        let reached = world.quorum_pool(world.replicas(0)) & !world.unreachable_from(by);
        // Crashes do most harm if they hit one data centre first.
        for dc in 0..world.setup.settings.data_centres {
            let centre = world.nodes_of_dc(dc);
            let mut left = reached;
            for victim in members(reached & centre).chain(members(reached & !centre)) {
                if quorums.iter().all(|kind| world.lacking(*kind, 0, by, left) == 0) {
                    left &= !(1 << victim);
                }
            }
            fewest_fatal = fewest_fatal.min((reached & !left).count_ones() as usize);
        }
    }
    fewest_fatal.checked_sub(1)
}

/// The share of the ring's ranges, one for each node, for which no coordinator reaches both
/// quorums.
fn share_of_keys_without_quorum(world: &World) -> f64 {
    let settings = &world.setup.settings;
    let (ranges, _) = place_replicas(&Settings { keys: world.nodes.len(), ..settings.clone() });
    let can_serve = |by: NodeId, replicas: &[NodeId]| {
        let reached = world.count_per_dc(world.quorum_pool(replicas) & !world.unreachable_from(by));
        [world.setup.write_level, world.setup.read_level].into_iter().all(|level| {
            level.reachable(
                &reached,
                &settings.factors(level, world.count_per_dc(set_of(replicas))),
                world.dc(by),
            )
        })
    };
    let is_down = |replicas: &&Vec<NodeId>| {
        !(0..world.nodes.len() as NodeId).any(|by| can_serve(by, replicas))
    };
    ranges.iter().filter(is_down).count() as f64 / ranges.len() as f64
}
