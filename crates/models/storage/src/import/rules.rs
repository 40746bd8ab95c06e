//! The findings that are shown for pasted operations: mainly, whether the keys ascend, descend or
//! are scattered, and what that means for a tree. Each rule returns at most one finding.

use super::collect::Keys;
use crate::workload::Operation;
use explainer::own_data::{Finding, Rule};
use explainer::words::count;

/// A new key is near the end of the index if at most this share of the keys before it is larger.
const NEAR_THE_END: f64 = 0.05;
/// With fewer distinct keys than this, nothing is said about their order.
const FEWEST_FOR_ORDER: usize = 5;
/// Keys count as ordered if this share of the new ones land near the same end of the index.
const ORDERED_SHARE: f64 = 0.8;

/// What the rules know about the pasted operations.
pub struct Workload {
    pub writes: Writes,
    pub keys: Keys,
    /// The first word that was left out from among numbers, and how many were.
    pub dropped: Option<(String, usize)>,
    /// The first line, if it was read as a header.
    pub header: Option<String>,
    /// Whether operations beyond the limit were left unread.
    pub has_more: bool,
}

/// Where the writes land in a sorted index.
#[derive(Default)]
pub struct Writes {
    total: usize,
    /// The writes of a key that was not written before.
    new: usize,
    /// The new keys that were near the largest key so far.
    at_the_end: usize,
    /// The new keys that were near the smallest key so far.
    at_the_start: usize,
}

impl Writes {
    /// The keys of `ranked` are ranks, from 1 to `distinct`.
    pub fn of(ranked: &[Operation], distinct: usize) -> Writes {
        let mut writes = Writes::default();
        let mut is_written = vec![false; distinct + 1];
        let mut smallest = u64::MAX;
        let mut largest = 0;
        for operation in ranked {
            let Operation::Put(key) = *operation else { continue };
            writes.total += 1;
            if is_written[key as usize] {
                continue;
            }
            is_written[key as usize] = true;

            smallest = smallest.min(key);
            largest = largest.max(key);
            let near = (NEAR_THE_END * writes.new as f64) as u64;
            if largest - key <= near {
                writes.at_the_end += 1;
            }
            if key - smallest <= near {
                writes.at_the_start += 1;
            }
            writes.new += 1;
        }
        writes
    }
}

pub const RULES: &[Rule<Workload>] =
    &[past_limit, overwrites, order, dropped_words, header, renumbered_keys];

/// A percentage, rounded to the nearest whole number.
fn share(part: usize, whole: usize) -> String {
    format!("{}%", (100 * part + whole / 2) / whole.max(1))
}

fn past_limit(workload: &Workload) -> Option<Finding> {
    let headline = "The limit is 1,000,000 operations, so the rest was not read.";
    workload.has_more.then(|| Finding::risk(headline).on_field("key"))
}

fn overwrites(workload: &Workload) -> Option<Finding> {
    let Writes { total, new, .. } = workload.writes;
    let finding =
        Finding::note(format!("{} of your writes overwrite a key.", share(total - new, total)))
            .because(
                "A B-tree changes it in place, and an LSM tree keeps each old value until a \
                 compaction.",
            );
    let half_are_overwrites = total > 0 && total >= 2 * new;
    half_are_overwrites.then(|| finding.on_field("key"))
}

fn order(workload: &Workload) -> Option<Finding> {
    let Writes { new, at_the_end, at_the_start, .. } = workload.writes;
    let are_most = |part: usize| part as f64 >= ORDERED_SHARE * new as f64;
    let where_they_land =
        |part, place| format!("{} of the new ones land {place}.", share(part, new));
    let finding = if new == 0 {
        Finding::note("Nothing is written, so every read finds an empty tree.")
    } else if new < FEWEST_FOR_ORDER {
        Finding::note("There are too few keys to tell how they are ordered.")
    } else if are_most(at_the_end) {
        Finding::note("Your keys ascend.").because(where_they_land(
            at_the_end,
            "at the end of the index, so inserts keep to a few pages",
        ))
    } else if are_most(at_the_start) {
        Finding::note("Your keys descend.").because(where_they_land(
            at_the_start,
            "at the start of the index, which leaves a B-tree’s pages half empty",
        ))
    } else {
        Finding::note("Your keys are scattered.")
            .because(where_they_land(
                new - at_the_end,
                "in the middle of the index, so inserts touch pages all over a B-tree",
            ))
            .check(
                "Compare the index’s size with the memory. Ascending keys, such as UUIDv7, mostly \
                 help once it no longer fits.",
            )
    };
    Some(finding.on_field("key"))
}

fn dropped_words(workload: &Workload) -> Option<Finding> {
    let (word, lines) = workload.dropped.as_ref()?;
    Some(Finding::note(format!(
        "The keys are numbers, so “{word}” is left out ({} in all).",
        count(*lines, "line")
    )))
}

fn header(workload: &Workload) -> Option<Finding> {
    Some(Finding::note(format!("“{}” was read as a header.", workload.header.as_ref()?)))
}

fn renumbered_keys(workload: &Workload) -> Option<Finding> {
    let order = match workload.keys {
        Keys::Small => return None,
        Keys::Numbers => "as numbers",
        Keys::Text => "as text, byte by byte",
    };
    Some(Finding::limit(format!(
        "The keys are sorted {order}, and the picture numbers them from 1 in that order."
    )))
}
