//! The rules that judge a pasted group, and the helpers that they share.
//!
//! A rule returns a `Finding` if it applies: a headline with a rank (fault, risk or note), a
//! reason, and the cells of the paste that it is `on`. `offsets` and `members` judge the latest run
//! of the tool, `runs` compares several runs, and `brokers` judges replicas.

mod advice;
pub mod brokers;
mod members;
mod offsets;
mod runs;

use super::columns::Column;
use super::facts::{Group, Partition, by_topic};
use explainer::own_data::{Finding, Rule, Span};
use explainer::words::{count, listed};
use link::shorten;

pub const RULES: &[Rule<Group>] = &[
    members::shared_ids,
    runs::other_log,
    members::is_rebalancing,
    offsets::beyond_the_end,
    offsets::before_the_start,
    runs::reads_without_joining,
    members::has_none,
    members::partitions_without_reader,
    runs::stuck,
    runs::falls_behind,
    runs::went_back,
    offsets::uncommitted,
    offsets::uneven_lag,
    offsets::unknown_end,
    offsets::lag_in_missing_rows,
    runs::catches_up,
    offsets::transaction_markers,
    offsets::is_behind,
    runs::readers_changed,
    members::idle,
    members::whole_topics,
    members::uneven_load,
    offsets::uneven_writes,
    members::room_for_more,
    offsets::no_lag,
    runs::nothing_stuck,
    members::without_offsets,
];

/// A smaller lag is usual between two commits.
const NOTABLE_LAG: u64 = 100;
const LARGE_LAG: u64 = 1_000;
/// The lag that the markers of transactions can leave in a partition which has been read to its
/// end.
const MARKER_LAG: u64 = 2;
const MAX_NAMED: usize = 4;

/// Where these columns of these rows are in the paste.
fn cells(rows: &[&Partition], columns: &[Column]) -> Vec<Span> {
    rows.iter().flat_map(|row| columns.iter().map(|column| row.at(*column))).collect()
}

/// Points a finding at the lags of these rows, whose sum it states. If the paste has no such cells,
/// it points at the partitions.
fn with_lag(finding: Finding, rows: &[&Partition]) -> Finding {
    let lags: Vec<_> =
        rows.iter().filter(|row| row.lag.is_some()).map(|row| row.at(Column::Lag)).collect();
    let lacks_cells = lags.is_empty() || lags.contains(&Span::default());
    if lacks_cells {
        return finding.on(cells(rows, &[Column::Partition]));
    }
    finding.summing(lags)
}

/// The names of the rows' topics, or their number if the names are too long.
pub fn topics(rows: &[&Partition]) -> String {
    let names: Vec<_> =
        by_topic(rows).map(|rows| format!("“{}”", shorten(&rows[0].topic))).collect();
    if names.len() > 1 && names.concat().len() > 50 {
        count(names.len(), "topic")
    } else {
        listed(&names)
    }
}

/// “partitions 2 and 3 of “orders””, or “12 partitions of 5 topics”.
fn named(rows: &[&Partition]) -> String {
    if rows.len() > MAX_NAMED || by_topic(rows).count() > 1 {
        return format!("{} of {}", count(rows.len(), "partition"), topics(rows));
    }
    let numbers: Vec<_> = rows.iter().map(|row| row.number.to_string()).collect();
    format!(
        "partition{} {} of {}",
        if rows.len() == 1 { "" } else { "s" },
        listed(&numbers),
        topics(rows)
    )
}

/// A group without members, all of whose topics a live group reads.
pub fn left_over(group: &Group, all: &[Group]) -> Option<Finding> {
    let _is_empty = members::has_none(group)?;
    let rows = group.rows_where(|row| row.lag > Some(0))?;
    let reads_all = |other: &&Group| {
        let has_topic = |topic: &String| other.now.partitions.contains_key(&(topic.clone(), 0));
        !other.now.members.is_empty() && by_topic(&rows).all(|rows| has_topic(&rows[0].topic))
    };
    let live = shorten(&all.iter().find(reads_all)?.name);

    let finding =
        Finding::note(format!("It may be left over, because “{live}” reads the same topics."));
    let reason = "If both are one application, a consumer that starts with the old group.id \
                  processes its whole lag again.";
    Some(finding.because(reason).on(cells(&rows, &[Column::Lag])))
}
