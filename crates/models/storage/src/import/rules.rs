//! What the order of some keys means for a tree.

use super::collect::Keys;
use crate::workload::Operation;
use explainer::own_data::{Finding, Rule};
use explainer::words::count;

/// A new key is near the end of the index if at most this share of the keys before it is larger.
const NEAR_THE_END: f64 = 0.05;
const FEWEST_FOR_ORDER: usize = 5;
const ORDERED_SHARE: f64 = 0.8;

pub struct Workload {
    pub writes: Writes,
    pub keys: Keys,
    /// One of the words that stood among numbers, and their count.
    pub dropped: Option<(String, usize)>,
    pub header: Option<String>,
    pub has_more: bool,
}

/// Where the writes land in a sorted index.
#[derive(Default)]
pub struct Writes {
    all: usize,
    new: usize,
    at_the_end: usize,
    at_the_start: usize,
}

impl Writes {
    pub fn of(ranked: &[Operation], distinct: usize) -> Writes {
        let mut writes = Writes::default();
        let mut is_written = vec![false; distinct + 1];
        let mut smallest = u64::MAX;
        let mut largest = 0;
        for key in ranked.iter().filter(|it| matches!(it, Operation::Put(_))).map(|it| it.key()) {
            writes.all += 1;
            if std::mem::replace(&mut is_written[key as usize], true) {
                continue;
            }
            (smallest, largest) = (smallest.min(key), largest.max(key));
            let near = (NEAR_THE_END * writes.new as f64) as u64;
            writes.at_the_end += usize::from(largest - key <= near);
            writes.at_the_start += usize::from(key - smallest <= near);
            writes.new += 1;
        }
        writes
    }
}

pub const RULES: &[Rule<Workload>] =
    &[past_limit, overwrites, order, dropped_words, header, renumbered];

fn share(part: usize, whole: usize) -> String {
    format!("{}%", (100 * part + whole / 2) / whole.max(1))
}

fn past_limit(workload: &Workload) -> Option<Finding> {
    let head = "The limit is 1,000,000 operations, so the rest was not read.";
    workload.has_more.then(|| Finding::risk(head).on_field("key"))
}

fn overwrites(workload: &Workload) -> Option<Finding> {
    let Writes { all, new, .. } = workload.writes;
    let finding =
        Finding::note(format!("{} of your writes overwrite a key.", share(all - new, all)))
            .because(
                "A B-tree changes it in place, and an LSM tree keeps each old value until a \
                 compaction.",
            );
    (all > 0 && all >= 2 * new).then(|| finding.on_field("key"))
}

fn order(workload: &Workload) -> Option<Finding> {
    let Writes { new, at_the_end, at_the_start, .. } = workload.writes;
    let are_most = |part: usize| part as f64 >= ORDERED_SHARE * new as f64;
    let land = |part, place| format!("{} of the new ones land {place}.", share(part, new));
    let finding = if new == 0 {
        Finding::note("Nothing is written, so every read finds an empty tree.")
    } else if new < FEWEST_FOR_ORDER {
        Finding::note("There are too few keys to tell how they are ordered.")
    } else if are_most(at_the_end) {
        Finding::note("Your keys ascend.")
            .because(land(at_the_end, "at the end of the index, so inserts keep to a few pages"))
    } else if are_most(at_the_start) {
        Finding::note("Your keys descend.").because(land(
            at_the_start,
            "at the start of the index, which leaves a B-tree’s pages half empty",
        ))
    } else {
        Finding::note("Your keys are scattered.")
            .because(land(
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

fn renumbered(workload: &Workload) -> Option<Finding> {
    let order = match workload.keys {
        Keys::Small => return None,
        Keys::Numbers => "as numbers",
        Keys::Text => "as text, byte by byte",
    };
    Some(Finding::limit(format!(
        "The keys are sorted {order}, and the picture numbers them from 1 in that order."
    )))
}
