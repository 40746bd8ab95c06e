//! Refuses the runs that Cassandra cannot reproduce. A setting is refused only if the run makes use
//! of it.

use super::level_name;
use crate::observer::KEPT_OPS;
use crate::settings::*;
use crate::types::*;
use crate::world::World;
use link::Link;

/// Each node is a JVM of about 600 MB.
const MOST_REAL_NODES: usize = 15;

/// The limits that are checked before the model runs.
pub fn check_size(settings: &Settings) -> Result<(), String> {
    if settings.node_count() > MOST_REAL_NODES {
        return Err(format!(
            "nodes: each node needs a JVM; write nodes={MOST_REAL_NODES} or fewer"
        ));
    }
    // The number of operations is random, and the model must still have all of them at the end.
    let most_ops = KEPT_OPS as u64 * 3 / 4;
    if settings.total_load() * settings.load_duration.0 > most_ops * 1_000 {
        return Err(format!(
            "load: at most {most_ops} random operations are compared; lower load or span"
        ));
    }
    Ok(())
}

pub fn check_run(world: &World, link: &Link) -> Result<(), String> {
    if world.ops.is_empty() {
        return Err("do: the run has no query; add one, as in do=0:write(1,x)".into());
    }
    let mut lines = Vec::new();
    let mut nearest = Link { lesson: None, ..link.clone() };
    for (_, key, value, why) in rules(world, link).into_iter().filter(|(applies, ..)| *applies) {
        lines.push(format!("{key}: {why}; write {key}={value}"));
        nearest.parts.retain(|(other, _)| other != key);
        nearest.parts.push((key.into(), value.into()));
    }
    if lines.is_empty() {
        return Ok(());
    }
    Err(format!("{}\nWith these changes, the link is {}", lines.join("\n"), link::write(&nearest)))
}

/// For each rule: whether the run breaks it, the setting, the value to write instead, and the
/// reason.
fn rules(world: &World, link: &Link) -> Vec<(bool, &'static str, &'static str, &'static str)> {
    let settings = &world.setup.settings;
    let ops = |kind| world.ops.iter().filter(move |op| op.kind == kind);
    let did = |action: &str| link.actions.iter().any(|(_, text)| text.starts_with(action));
    let lacks_level = |kind| ops(kind).any(|op| level_name(world, op).is_none());
    let reads_several = ops(OpKind::Read).any(|op| op.asked.count_ones() > 1);
    let has_late_write = world
        .ops
        .iter()
        .flat_map(|op| &op.messages)
        .any(|it| it.lost.is_none() && world.is_late_write(it));
    let needs_gossip =
        did("cut-link") && !settings.dead_after.is_zero() && !settings.has_named_level();
    let withholds_hints =
        settings.hinted_handoff && ops(OpKind::Write).any(|op| op.past_hint_window != 0);
    let same_level = match usize::from(settings.needs().1) {
        1 => "one",
        2 => "two",
        3 => "three",
        count if count == settings.replication_factor() => "all",
        _ => "quorum",
    };
    vec![
        (
            settings.conflict_resolution != ConflictResolution::LastWriteWins,
            "resolve",
            "lww",
            "Cassandra has no logical clocks",
        ),
        (world.has_stand_ins(), "sloppy", "off", "Cassandra has no sloppy quorums"),
        (
            !settings.anti_entropy_interval.is_zero(),
            "entropy",
            "0",
            "the recorder repairs only at sync and by schedule",
        ),
        (
            settings.delays == MessageDelays::Own,
            "delay",
            "plain",
            "the recorder does not read your own delays",
        ),
        (
            reads_several && settings.read_repair == ReadRepair::Background,
            "repair",
            "blocking",
            "Cassandra 5 has no background read repair",
        ),
        (
            reads_several && settings.replicas_asked == ReplicasAsked::All,
            "ask",
            "some",
            "Cassandra asks only the replicas that a read needs",
        ),
        (
            reads_several && !settings.digest_reads,
            "digest",
            "on",
            "Cassandra always uses digest reads",
        ),
        (
            lacks_level(OpKind::Write),
            "wl",
            "quorum",
            "Cassandra has no consistency level for this w",
        ),
        (
            lacks_level(OpKind::Read),
            "rl",
            "quorum",
            "Cassandra has no consistency level for this r",
        ),
        (
            has_late_write,
            "wl",
            same_level,
            "the model discards a late write only at Cassandra’s levels",
        ),
        (
            needs_gossip,
            "wl",
            same_level,
            "the model gossips around a cut link only at Cassandra’s levels",
        ),
        (
            withholds_hints && settings.dead_after.is_zero(),
            "suspect",
            "20000",
            "Cassandra’s hint window begins when a failure is detected",
        ),
    ]
}
