//! What the sizes of keys or partitions mean for a shuffle.
//!
//! Each rule looks at the totals of a pasted text, and may return one finding for the user. A key
//! is "hot" if it has so many records that the one reducer that gets them holds up the job.

use super::reading::{Total, Totals};
use super::{MOST_IN_RUN, NULL, hashed_form};
use crate::model::reducer_of;
use explainer::own_data::{Finding, Rank, Rule};
use explainer::words::{count, number, percent};

/// The default of `spark.sql.shuffle.partitions`.
const SPARK_REDUCERS: usize = 200;
/// Sizes are uneven if one is this many times another.
const SKEW: u64 = 2;

pub const OF_KEYS: &[Rule<Totals>] =
    &[hottest_key, many_nulls, unread_pairs, cut_off_keys, spark_partitions, sampled_run];
pub const OF_PARTITIONS: &[Rule<Totals>] = &[uneven_partitions];

/// Keys that often represent a missing value.
const PLACEHOLDERS: [&str; 6] = ["-1", "nan", "<na>", "n/a", "none", "unknown"];
const CHECK_NULLS: &str = "Empty keys count as NULL here; a count with `IS NULL` tells them \
                           apart. Real NULLs match nothing in an inner join on =, but an outer \
                           join or a grouping needs their rows.";

impl Totals {
    fn largest(&self) -> Option<(&String, &Total)> {
        self.by_key.iter().max_by_key(|(_, total)| total.records)
    }

    fn share(&self, total: &Total) -> String {
        let share = total.records as f64 / self.sum as f64;
        if (0.9995..1.0).contains(&share) { "over 99.9%".into() } else { percent(share) }
    }

    /// A key that is small beside one reducer's fair share does no harm, however it compares with
    /// the others.
    fn is_hot(&self, total: &Total) -> bool {
        let smaller =
            self.by_key.values().filter(|other| other.records * SKEW <= total.records).count();
        // At least a quarter of the other keys must be much smaller.
        let stands_out = smaller * 4 >= self.by_key.len() - 1;
        stands_out && total.records > 1 && total.records * SPARK_REDUCERS as u64 >= self.sum
    }

    /// The first key that the printing tool seems to have truncated.
    fn cut_off(&self) -> Option<&Total> {
        self.by_key
            .iter()
            .find(|(key, _)| key.ends_with("...") || key.ends_with('…'))
            .map(|(_, total)| total)
    }
}

fn hottest_key(totals: &Totals) -> Option<Finding> {
    let (key, total) = totals.largest()?;
    let name = link::shorten(key);
    let share = totals.share(total);
    let finding = if totals.is_hot(total) {
        Finding::risk(format!("“{name}” is a hot key, with {share} of what was read."))
            .lesson("batch/skew.1")
            .check(if key == NULL {
                CHECK_NULLS
            } else if PLACEHOLDERS.contains(&key.to_lowercase().as_str()) {
                "A few of its rows show whether it stands for a missing value, and whether the \
                 result needs them."
            } else {
                "`EXPLAIN` shows what the shuffle is for. A sum or count can be combined before \
                 it. An inner join can broadcast a table that fits in memory, or salt the key and \
                 repeat the other side for each salt."
            })
    } else if total.records == 1 && totals.sum > 1 {
        let finding = Finding::note("No key repeats in what was read, so skew cannot be judged.")
            .on([total.key_at]);
        return Some(
            finding.because("The sample may be too small, or the wrong field was read as the key."),
        );
    } else {
        Finding::note(format!("The largest key, “{name}”, has {share} of what was read."))
            .check("If these are only the top keys or a sample, compare them with the whole table.")
    };

    let reason = format!(
        "Unless it is combined or split, one reducer gets its {}, however many reducers there are.",
        count(total.records, "record")
    );
    let finding = finding.because(reason).on([total.key_at]).quoting(total.count_at);
    // An empty key without a count has no text to highlight, so point at the field instead.
    let is_invisible = total.key_at.from == total.key_at.to && total.count_at.line == 0;
    Some(if is_invisible { finding.on_field("key") } else { finding })
}

/// Reports NULL keys from 5% of the records on, unless `hottest_key` does so already.
fn many_nulls(totals: &Totals) -> Option<Finding> {
    let nulls = totals.by_key.get(NULL).filter(|nulls| nulls.records * 20 >= totals.sum)?;
    let (largest_key, _) = totals.largest()?;
    if largest_key == NULL && totals.is_hot(nulls) {
        return None;
    }
    let finding = Finding::note(format!("{} of the records have no key.", totals.share(nulls)));
    Some(finding.check(CHECK_NULLS).on([nulls.key_at, nulls.count_at]))
}

fn unread_pairs(totals: &Totals) -> Option<Finding> {
    let finding = Finding::note("A line does not end with a key and its count.");
    Some(finding.because("If it is cut off, the hottest key may be missing.").on([totals.unread?]))
}

fn cut_off_keys(totals: &Totals) -> Option<Finding> {
    let finding = Finding::risk("Some keys seem cut off.")
        .because("That can merge them, and changes their partitions.");
    Some(finding.remedy("Print them in full.").on([totals.cut_off()?.key_at]))
}

/// Gives figures only for keys whose hash in Spark is known.
fn spark_partitions(totals: &Totals) -> Option<Finding> {
    let is_number_or_date = |key: &str| {
        key.matches('.').count() <= 1
            && key.chars().all(|c| c.is_ascii_digit() || "+-.,: ".contains(c))
    };
    if totals.by_key.keys().all(|key| is_number_or_date(hashed_form(key))) {
        let reason =
            "Spark hashes numbers and dates differently, so other keys may share a reducer there.";
        return Some(Finding::limit("The run hashes these keys as text.").because(reason));
    }

    if totals.cut_off().is_some() {
        return None;
    }

    let mut loads = [0; SPARK_REDUCERS];
    for (key, total) in &totals.by_key {
        loads[reducer_of(hashed_form(key), SPARK_REDUCERS)] += total.records;
    }
    let used = loads.iter().filter(|load| **load > 0).count();
    let head = format!("These keys would fill {used} of Spark SQL’s {SPARK_REDUCERS} partitions.");
    let reason = format!(
        "With the keys as strings, the largest gets {}.",
        count(loads.into_iter().max()?, "record")
    );
    Some(Finding::note(head).because(reason))
}

fn sampled_run(totals: &Totals) -> Option<Finding> {
    if totals.sum <= MOST_IN_RUN as u64 {
        return None;
    }
    Some(Finding::limit(format!(
        "The run plays {MOST_IN_RUN} records in about the same proportions."
    )))
}

fn uneven_partitions(totals: &Totals) -> Option<Finding> {
    let (_, largest) = totals.largest()?;
    let smallest = totals.by_key.values().min_by_key(|total| total.records)?;
    let (least, rest) = match totals.empty_rows {
        0 => (smallest.records, format!("the smallest has {}", number(smallest.records))),
        empty => (0, format!("{} got nothing", count(empty, "partition"))),
    };
    let (rank, head) = if totals.by_key.len() == 1 {
        (Rank::Risk, "One partition has everything.")
    } else if largest.records >= least * SKEW {
        (Rank::Risk, "The partitions are uneven, and the job waits for the largest.")
    } else {
        (Rank::Note, "None of these partitions is twice as large as another.")
    };

    let reason = format!(
        "The largest has {}, or {} of all, and {rest}.",
        number(largest.records),
        totals.share(largest)
    );
    let check = "To look for a hot key or too few keys, count the rows by the key of your join, \
                 and paste that.";
    let finding = Finding::new(rank, head).because(reason).check(check);
    Some(finding.quoting(largest.count_at).on([largest.key_at, smallest.count_at]))
}
