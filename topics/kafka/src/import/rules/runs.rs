//! What has changed between several runs of the tool.

use super::advice::{BUSY_OR_WAITING, describe_topic, moving_offsets, second_run};
use super::{MARKER_LAG, NOTABLE_LAG, cells, named, topics, with_lag};
use crate::import::columns::Column::{Committed, End, Lag, Member, Owner, Topic};
use crate::import::facts::{Group, Partition, Rows, by_topic, lag};
use explainer::own_data::{Finding, Rank};
use explainer::words::{count, number};

/// The same partitions in an earlier and in a later run.
type Change<'a> = (Rows<'a>, Rows<'a>);

fn collect<'a>(pairs: impl Iterator<Item = (&'a Partition, &'a Partition)>) -> Option<Change<'a>> {
    Some(pairs.unzip()).filter(|change: &Change| !change.0.is_empty())
}

/// A log only grows, so rows in which its end falls cannot be compared.
fn is_same_log(old: &Partition, new: &Partition) -> bool {
    !old.has_offsets || !new.has_offsets || new.end.is_none() || old.end <= new.end
}

/// Compares the last two runs.
fn lately(group: &Group, is: impl Fn(&Partition, &Partition) -> bool) -> Option<Change<'_>> {
    let pairs = group.history.values().filter_map(|rows| rows.last_chunk());
    collect(
        pairs
            .map(|[old, new]| (old, new))
            .filter(|(old, new)| is_same_log(old, new) && is(old, new)),
    )
}

/// Compares each run with the next.
fn ever(group: &Group, is: impl Fn(&Partition, &Partition) -> bool) -> Option<Change<'_>> {
    let pairs = group
        .history
        .values()
        .filter_map(|rows| rows.windows(2).rfind(|pair| is(&pair[0], &pair[1])));
    collect(pairs.map(|pair| (&pair[0], &pair[1])))
}

/// Compares each topic's lag in the first and the last run.
fn topics_where(group: &Group, is: fn(u64, u64) -> bool) -> Option<Change<'_>> {
    let pairs = group.history.values().filter_map(|rows| rows.first().zip(rows[1..].last()));
    let pairs =
        pairs.filter(|(old, new)| old.lag.and(new.lag).is_some() && old.committed <= new.committed);
    let (old, new) = collect(pairs.filter(|(old, new)| is_same_log(old, new)))?;
    let chosen = by_topic(&old).zip(by_topic(&new)).filter(|(old, new)| is(lag(old), lag(new)));
    collect(chosen.flat_map(|(old, new)| old.iter().copied().zip(new.iter().copied())))
}

fn grows(old: u64, new: u64) -> bool {
    new > old && new >= NOTABLE_LAG
}

fn shrinks(old: u64, new: u64) -> bool {
    new < old
}

/// Whether the topics whose lag grows or shrinks have nearly all of it.
pub fn shows_trend(group: &Group) -> bool {
    let changed = topics_where(group, |old, new| grows(old, new) || shrinks(old, new));
    changed.is_some_and(|(_, new)| lag(&group.rows()).saturating_sub(lag(&new)) < NOTABLE_LAG)
}

fn trend(finding: Finding, (old, new): &Change) -> Finding {
    let before = lag(old);
    let now = lag(new);
    let (verb, way, only) =
        if now > before { ("grew", "up", "only ") } else { ("fell", "down", "") };
    let moved = |offset: fn(&Partition) -> Option<u64>| {
        old.iter()
            .zip(new)
            .filter_map(|(old, new)| offset(new)?.checked_sub(offset(old)?))
            .fold(0, u64::saturating_add)
    };
    let mut finding =
        finding.because(format!("Its lag {verb} from {} to {}.", number(before), number(now)));
    if new.iter().all(|row| row.has_offsets) {
        let committed = match moved(|row| row.committed) {
            0 => "none".into(),
            some => format!("{only}{}", number(some)),
        };
        let written = count(moved(|row| row.end), "record");
        finding.reason +=
            &format!(" Between the runs, {written} came in, and the group committed {committed}.");
    }
    let lowest = |rows| cells(rows, &[Lag]).into_iter().max().unwrap_or_default();
    with_lag(with_lag(finding, old), new)
        .on([old, new].into_iter().flat_map(|rows| cells(rows, &[Topic, Committed, End])))
        .label(lowest(old), format!("together {}", number(before)))
        .label(
            lowest(new),
            format!("together {}: {way} by {}", number(now), number(now.abs_diff(before))),
        )
}

pub fn falls_behind(group: &Group) -> Option<Finding> {
    let change = topics_where(group, grows)?;
    let finding = Finding::fault(format!("The group is falling behind on {}.", topics(&change.1)));
    Some(trend(finding, &change).check(second_run(
        group,
        "A traffic spike passes; a lasting lag loses records once retention deletes them.",
    )))
}

pub fn catches_up(group: &Group) -> Option<Finding> {
    let change = topics_where(group, shrinks)?;
    let finding = Finding::note(format!("The group has gained ground on {}.", topics(&change.1)));
    (lag(&change.0) >= NOTABLE_LAG || topics_where(group, grows).is_none())
        .then(|| trend(finding, &change))
}

pub fn standstill(group: &Group) -> Option<Change<'_>> {
    lately(group, |old, new| {
        let is_read = new.reader.is_some() || !new.has_reader_column;
        is_read && new.has_offsets && old.committed == new.committed && new.lag > Some(MARKER_LAG)
    })
}

pub fn stuck(group: &Group) -> Option<Finding> {
    let (old, new) = standstill(group)?;
    let rank = if lag(&old) > 0 { Rank::Fault } else { Rank::Risk };
    let finding =
        Finding::new(rank, format!("The committed offset stands still in {}.", named(&new)))
            .because(format!(
                "It is the same in two runs, with a lag of {}. Unless both fell between two \
                 commits, the consumer hangs, keeps failing on a record, waits for an open \
                 transaction, or does not commit.",
                number(lag(&new))
            ))
            .lesson("kafka/poison.6")
            .check(BUSY_OR_WAITING);
    Some(with_lag(moving_offsets(finding), &new).on(cells(&[old, new].concat(), &[Committed])))
}

pub fn other_log(group: &Group) -> Option<Finding> {
    let (old, new) = ever(group, |old, new| !is_same_log(old, new))?;
    let finding = Finding::risk(format!("The end of the log went back in {}.", named(&new)))
        .because(
            "The rows are out of order, or of different topics or clusters, or the log was \
             truncated or created anew. Only the last is judged.",
        )
        .check(format!(
            "From Kafka 2.8, {} shows a TopicId, which differs between topics of the same name.",
            describe_topic(&new[0].topic)
        ));
    Some(finding.on(cells(&[old, new].concat(), &[End])))
}

pub fn went_back(group: &Group) -> Option<Finding> {
    let (old, new) = ever(group, |old, new| {
        is_same_log(old, new) && new.committed.is_some() && new.committed < old.committed
    })?;
    let finding = Finding::risk(format!("The committed offset went back in {}.", named(&new)))
        .because(format!(
            "It fell from {} to {}, so records may be read again.",
            number(old[0].committed?),
            number(new[0].committed?)
        ))
        .check(second_run(
            group,
            "A reset moves it back once. If it keeps jumping, another client commits for this \
             group.",
        ));
    Some(
        finding.quoting(old[0].at(Committed)).quoting(new[0].at(Committed)).on(cells(&new, &[Lag])),
    )
}

pub fn commits_without_reader(group: &Group) -> Option<Change<'_>> {
    lately(group, |old, new| old.reader.is_none() && new.committed > old.committed)
        .filter(|_| group.now.has_no_members())
}

pub fn reads_without_joining(group: &Group) -> Option<Finding> {
    let (old, new) = commits_without_reader(group)?;
    let finding =
        Finding::risk("The group has no members, but its offsets moved.").because(format!(
            "Its lag is now {}. That is normal for a client that uses assign(), as Flink does. \
             Otherwise a consumer came and left, or the offsets were reset.",
            number(lag(&group.rows()))
        ));
    Some(finding.on(cells(&[old, new].concat(), &[Committed, Lag])))
}

pub fn readers_changed(group: &Group) -> Option<Finding> {
    let (old, new) =
        ever(group, |old, new| is_same_log(old, new) && old.has_other_reader_than(new))?;
    let finding = Finding::note(format!("The consumer of {} has changed.", named(&new)))
        .because("So the group has rebalanced between the runs.")
        .check(
            "If nobody started or stopped a consumer, look for crashes and timeouts in their logs.",
        );
    Some(finding.on(cells(&[old, new].concat(), &[Member, Owner])))
}

pub fn nothing_stuck(group: &Group) -> Option<Finding> {
    let (_, moved) =
        lately(group, |old, new| new.reader.is_some() && new.committed > old.committed)?;
    let is_sure =
        moved.len() == group.history.len() && !group.is_doubtful && group.now.rebalance().is_none();
    let reason = match topics_where(group, |old, new| new <= old && new < NOTABLE_LAG) {
        Some((_, rows)) => {
            format!("Every offset moved, and the group keeps up with {}.", topics(&rows))
        }
        None => "Every offset moved.".into(),
    };
    is_sure.then(|| Finding::note("Nothing is stuck.").because(reason).on_field("CURRENT-OFFSET"))
}
