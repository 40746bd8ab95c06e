//! The rules that compare several runs of `kafka-consumer-groups.sh` in one paste: they tell a
//! stuck consumer from a slow one. Each function that returns a finding is a rule, and returns
//! `None` if it does not apply.

use super::advice::{BUSY_OR_WAITING, describe_topic, moving_offsets, second_run};
use super::{MARKER_LAG, NOTABLE_LAG, cells, named, topics, with_lag};
use crate::import::columns::Column::{self, Committed, End, Lag, Member, Owner, Topic};
use crate::import::facts::{Group, Partition, Rows, by_topic, lag};
use explainer::own_data::{Finding, Rank, Span};
use explainer::words::{count, number};

/// The rows of the same partitions in an earlier and in a later run. It is never empty.
pub struct Change<'a> {
    old: Rows<'a>,
    new: Rows<'a>,
}

impl<'a> Change<'a> {
    fn of(pairs: impl Iterator<Item = (&'a Partition, &'a Partition)>) -> Option<Change<'a>> {
        let (old, new): (Rows, Rows) = pairs.unzip();
        if old.is_empty() { None } else { Some(Change { old, new }) }
    }

    /// Where these columns are in the paste, in both runs.
    fn cells(&self, columns: &[Column]) -> Vec<Span> {
        let mut spans = cells(&self.old, columns);
        spans.extend(cells(&self.new, columns));
        spans
    }

    /// By how much an offset has grown, added up over all partitions.
    fn growth_of(&self, offset: fn(&Partition) -> Option<u64>) -> u64 {
        let pairs = self.old.iter().zip(&self.new);
        let growths = pairs.filter_map(|(old, new)| offset(new)?.checked_sub(offset(old)?));
        growths.fold(0, u64::saturating_add)
    }
}

/// A log only grows, so rows in which its end falls cannot be compared.
fn is_same_log(old: &Partition, new: &Partition) -> bool {
    !old.has_offsets || !new.has_offsets || new.end.is_none() || old.end <= new.end
}

/// The partitions whose last two rows match.
fn lately(group: &Group, matches: impl Fn(&Partition, &Partition) -> bool) -> Option<Change<'_>> {
    let last_two = group.history.values().filter_map(|rows| rows.last_chunk());
    let pairs = last_two.map(|[old, new]| (old, new));
    Change::of(pairs.filter(|(old, new)| is_same_log(old, new) && matches(old, new)))
}

/// The partitions of which any two successive rows match, each with the latest such pair.
fn ever(group: &Group, matches: impl Fn(&Partition, &Partition) -> bool) -> Option<Change<'_>> {
    let histories = group.history.values();
    let pairs =
        histories.filter_map(|rows| rows.windows(2).rfind(|pair| matches(&pair[0], &pair[1])));
    Change::of(pairs.map(|pair| (&pair[0], &pair[1])))
}

/// The partitions of those topics whose total lags in the first and in the last run match.
fn topics_where(group: &Group, matches: fn(u64, u64) -> bool) -> Option<Change<'_>> {
    let first_and_last = group.history.values().filter_map(|rows| match rows.as_slice() {
        [first, .., last] => Some((first, last)),
        _ => None,
    });
    let Change { old, new } = Change::of(first_and_last.filter(|(old, new)| {
        let are_lags_known = old.lag.is_some() && new.lag.is_some();
        are_lags_known && old.committed <= new.committed && is_same_log(old, new)
    }))?;

    let topics =
        by_topic(&old).zip(by_topic(&new)).filter(|(old, new)| matches(lag(old), lag(new)));
    Change::of(topics.flat_map(|(old, new)| old.iter().copied().zip(new.iter().copied())))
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
    changed.is_some_and(|change| lag(&group.rows()).saturating_sub(lag(&change.new)) < NOTABLE_LAG)
}

/// Explains by how much the lag has changed, and labels its totals in the paste.
fn with_trend(finding: Finding, change: &Change) -> Finding {
    let Change { old, new } = change;
    let before = lag(old);
    let now = lag(new);
    let has_grown = now > before;

    let verb = if has_grown { "grew" } else { "fell" };
    let mut finding =
        finding.because(format!("Its lag {verb} from {} to {}.", number(before), number(now)));
    if new.iter().all(|row| row.has_offsets) {
        let only = if has_grown { "only " } else { "" };
        let committed = match change.growth_of(|row| row.committed) {
            0 => "none".into(),
            records => format!("{only}{}", number(records)),
        };
        let written = count(change.growth_of(|row| row.end), "record");
        finding.reason +=
            &format!(" Between the runs, {written} came in, and the group committed {committed}.");
    }

    let last_lag_cell = |rows| cells(rows, &[Lag]).into_iter().max().unwrap_or_default();
    let direction = if has_grown { "up" } else { "down" };
    let difference = number(now.abs_diff(before));
    with_lag(with_lag(finding, old), new)
        .on(change.cells(&[Topic, Committed, End]))
        .label(last_lag_cell(old), format!("together {}", number(before)))
        .label(last_lag_cell(new), format!("together {}: {direction} by {difference}", number(now)))
}

pub fn falls_behind(group: &Group) -> Option<Finding> {
    let change = topics_where(group, grows)?;
    let finding =
        Finding::fault(format!("The group is falling behind on {}.", topics(&change.new)));
    Some(with_trend(finding, &change).check(second_run(
        group,
        "A traffic spike passes; a lasting lag loses records once retention deletes them.",
    )))
}

pub fn catches_up(group: &Group) -> Option<Finding> {
    let change = topics_where(group, shrinks)?;
    // A small gain is not worth a note while another topic falls behind.
    if lag(&change.old) < NOTABLE_LAG && topics_where(group, grows).is_some() {
        return None;
    }
    let finding = Finding::note(format!("The group has gained ground on {}.", topics(&change.new)));
    Some(with_trend(finding, &change))
}

/// The partitions with a lag whose committed offset is the same in the last two runs.
pub fn standstill(group: &Group) -> Option<Change<'_>> {
    lately(group, |old, new| {
        new.may_be_read()
            && new.has_offsets
            && old.committed == new.committed
            && new.lag > Some(MARKER_LAG)
    })
}

pub fn stuck(group: &Group) -> Option<Finding> {
    let change = standstill(group)?;
    let Change { old, new } = &change;
    let rank = if lag(old) > 0 { Rank::Fault } else { Rank::Risk };
    let finding =
        Finding::new(rank, format!("The committed offset stands still in {}.", named(new)))
            .because(format!(
                "It is the same in two runs, with a lag of {}. Unless both fell between two \
                 commits, the consumer hangs, keeps failing on a record, waits for an open \
                 transaction, or does not commit.",
                number(lag(new))
            ))
            .lesson("kafka/poison.6")
            .check(BUSY_OR_WAITING);
    Some(with_lag(moving_offsets(finding), new).on(change.cells(&[Committed])))
}

pub fn other_log(group: &Group) -> Option<Finding> {
    let change = ever(group, |old, new| !is_same_log(old, new))?;
    let finding = Finding::risk(format!("The end of the log went back in {}.", named(&change.new)))
        .because(
            "The rows are out of order, or of different topics or clusters, or the log was \
             truncated or created anew. Only the last is judged.",
        )
        .check(format!(
            "From Kafka 2.8, {} shows a TopicId, which differs between topics of the same name.",
            describe_topic(&change.new[0].topic)
        ));
    Some(finding.on(change.cells(&[End])))
}

pub fn went_back(group: &Group) -> Option<Finding> {
    let Change { old, new } = ever(group, |old, new| {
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

/// The partitions whose committed offset has moved, although the group has no members.
pub fn commits_without_reader(group: &Group) -> Option<Change<'_>> {
    if !group.now.has_no_members() {
        return None;
    }
    lately(group, |old, new| old.reader.is_none() && new.committed > old.committed)
}

pub fn reads_without_joining(group: &Group) -> Option<Finding> {
    let change = commits_without_reader(group)?;
    let finding =
        Finding::risk("The group has no members, but its offsets moved.").because(format!(
            "Its lag is now {}. That is normal for a client that uses assign(), as Flink does. \
             Otherwise a consumer came and left, or the offsets were reset.",
            number(lag(&group.rows()))
        ));
    Some(finding.on(change.cells(&[Committed, Lag])))
}

pub fn readers_changed(group: &Group) -> Option<Finding> {
    let change = ever(group, |old, new| is_same_log(old, new) && old.has_other_reader_than(new))?;
    let finding = Finding::note(format!("The consumer of {} has changed.", named(&change.new)))
        .because("So the group has rebalanced between the runs.")
        .check(
            "If nobody started or stopped a consumer, look for crashes and timeouts in their logs.",
        );
    Some(finding.on(change.cells(&[Member, Owner])))
}

pub fn nothing_stuck(group: &Group) -> Option<Finding> {
    let moved = lately(group, |old, new| new.reader.is_some() && new.committed > old.committed)?;
    let have_all_moved = moved.new.len() == group.history.len();
    if !have_all_moved || group.is_doubtful || group.now.rebalance().is_some() {
        return None;
    }
    let reason = match topics_where(group, |old, new| new <= old && new < NOTABLE_LAG) {
        Some(change) => {
            format!("Every offset moved, and the group keeps up with {}.", topics(&change.new))
        }
        None => "Every offset moved.".into(),
    };
    Some(Finding::note("Nothing is stuck.").because(reason).on_field("CURRENT-OFFSET"))
}
