//! Describes the whole picture in sentences, for screen readers: the group and its consumers, the
//! *lag* (records that are not committed yet), and the *pauses* (times in which a partition had no
//! reader).

use super::states::{consumer_state, epoch_noun};
use crate::names::SECOND_GROUP;
use crate::wording::{length, partition_seconds, secs};
use crate::world::World;
use explainer::words::{count, number};
use sim::Micros;

const MAX_DESCRIBED_CONSUMERS: usize = 12;
/// With more partitions than this, only the total lag is given.
const MAX_DESCRIBED_LAGS: usize = 12;

pub(super) fn describe(world: &World, at: Micros) -> String {
    let mut sentences = vec![describe_group(world)];
    for consumer in world.consumers().iter().take(MAX_DESCRIBED_CONSUMERS) {
        sentences.push(format!(
            "C{} is {}.",
            consumer.id.number(),
            consumer_state(world, consumer)
        ));
    }
    sentences.extend(describe_unread(world));

    let lag = count(world.system.lag() as usize, "record");
    sentences.push(format!("{lag} of lag at {}.", secs(at)));
    sentences.extend(describe_partition_lags(world));
    if let Some(end) = world.producers_stopped() {
        sentences.push(format!("The producers stopped at {}.", secs(end)));
    }

    if world.compared_runs.is_empty() && world.pauses(0, at).total > 0 {
        sentences.push(format!("So far: {}", describe_costs(world, at)));
    }
    for (variant, run) in world.side_by_side() {
        let unfinished = match run.deploy.progress() {
            Some(progress) => format!(", unfinished ({progress} replaced)"),
            None => String::new(),
        };
        sentences.push(format!("{}{unfinished}: {}", variant.name, describe_costs(run, at)));
    }
    sentences.extend(describe_second_group(world));
    sentences.join(" ")
}

fn describe_group(world: &World) -> String {
    let partitions = count(world.cluster().source_partition_count(), "partition");
    let running = world.consumers().iter().filter(|consumer| consumer.is_running());
    let consumers = count(running.count(), "running consumer");

    let group = world.system.group_view();
    let state = group.state.name();
    let epoch_noun = epoch_noun(world);
    let epoch = group.epoch;
    let members = count(group.members.len(), "member");
    format!(
        "{partitions} and {consumers}. The group is {state}, {epoch_noun} {epoch}, with {members}."
    )
}

/// `None` if each of the group's partitions has a reader.
fn describe_unread(world: &World) -> Option<String> {
    let consumed = world.partitions().filter(|view| world.cluster().is_read(view.partition));
    match consumed.filter(|view| view.holder().reader().is_none()).count() {
        0 => None,
        unread => Some(format!("Nobody reads {}.", count(unread, "partition"))),
    }
}

/// `None` without lag, with a single partition, or with too many to list.
fn describe_partition_lags(world: &World) -> Option<String> {
    let partition_count = world.cluster().consumed_partitions().count();
    if world.system.lag() == 0 || !(2..=MAX_DESCRIBED_LAGS).contains(&partition_count) {
        return None;
    }
    let partitions = world.cluster().consumed_partitions().filter_map(|id| world.partition(id));
    let lags: Vec<String> = partitions.map(|partition| number(partition.lag())).collect();
    Some(format!("The lag of each partition in turn: {}.", lags.join(", ")))
}

/// The rebalances and pauses of a run so far, with what the longest pause has waited for.
fn describe_costs(run: &World, at: Micros) -> String {
    let rebalances = count(run.observer.rebalances_since(0), "rebalance");
    let pauses = run.pauses(0, at);
    let longest = length(pauses.longest);
    let total = partition_seconds(pauses.total);
    let causes = match run.longest_pause_waits(0, at) {
        Some(waits) => format!(" ({})", waits.listed()),
        None => String::new(),
    };
    format!(
        "{rebalances}; the longest pause is {longest}{causes}, and all pauses add up to {total}."
    )
}

/// `None` until a second group has started.
fn describe_second_group(world: &World) -> Option<String> {
    let progress = world.second_progress()?;
    let name = world.naming().group_title(SECOND_GROUP);
    let read = count(progress.read, "record");
    let skipped = number(progress.skipped);
    Some(format!("{name}, a second group, has read {read} and skipped {skipped}."))
}
