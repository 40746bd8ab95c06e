//! Judges how well each column of a pasted table would serve as a shard key, and words the
//! findings.

use super::column::{Column, label};
use crate::model::Scheme;
use explainer::own_data::{Finding, Rank, Rule};
use explainer::words::{count, whole_percent};
use std::collections::BTreeMap;

/// The first candidate is the key that the run uses.
pub const RULES: &[Rule<[Candidate]>] = &[chosen_key, other_columns, hashing];

/// Columns are judged for this many shards.
const SHARDS: u32 = 4;
/// Rows are spread unevenly if the fullest shard has more than this share.
const UNEVEN_SHARE: f64 = 1.5 / SHARDS as f64;

/// From the best to the worst.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Verdict {
    /// Many values, each with a few rows.
    Grouping,
    /// No two rows have the same value.
    Unique,
    /// The values rise or fall with time.
    Ordered,
    /// One value has more rows than a shard's fair share.
    HotValue,
    FewValues,
}

/// A column, judged as a shard key.
pub struct Candidate {
    pub verdict: Verdict,
    sentence: String,
    /// The share of the rows on the fullest shard.
    fullest: f64,
}

impl Candidate {
    pub fn of(column: &Column) -> Candidate {
        let mut counts = BTreeMap::new();
        for value in &column.values {
            *counts.entry(value.clone()).or_default() += 1;
        }
        Candidate::counted(&column.name, &counts, column.is_ordered())
    }

    /// Judges a column by the number of rows that each of its values has.
    pub fn counted(
        name: &str,
        rows_by_value: &BTreeMap<String, u64>,
        is_ordered: bool,
    ) -> Candidate {
        let keys =
            Column { values: rows_by_value.keys().cloned().collect(), ..Column::default() }.keys();
        let mut sizes = [0; SHARDS as usize];
        for (key, rows) in keys.iter().zip(rows_by_value.values()) {
            let shard = Scheme::Hash { modulus: SHARDS }.route(key).unwrap_or(0);
            sizes[shard as usize] += rows;
        }
        let total = sizes.iter().sum::<u64>().max(1);
        let fullest = sizes.into_iter().max().unwrap_or(0) as f64 / total as f64;

        let hot = rows_by_value
            .iter()
            .max_by_key(|(_, rows)| **rows)
            .filter(|(_, rows)| **rows > total / u64::from(SHARDS));
        let hot = hot.map(|(value, rows)| {
            format!(
                ": {} of the rows have “{}”",
                whole_percent(*rows as f64 / total as f64),
                label(value)
            )
        });

        let values = count(keys.len(), "value");
        let (verdict, words) = if keys.len() < 2 * SHARDS as usize {
            (
                Verdict::FewValues,
                format!("is a poor key, with only {values}{}", hot.unwrap_or_default()),
            )
        } else if let Some(hot) = hot {
            (Verdict::HotValue, format!("is a poor key{hot}"))
        } else if is_ordered {
            (Verdict::Ordered, "needs a hash, because its values come in order".into())
        } else if rows_by_value.values().all(|rows| *rows == 1) {
            (Verdict::Unique, "is unique, so it spreads rows but keeps no two together".into())
        } else if fullest > UNEVEN_SHARE {
            (Verdict::Grouping, format!("has {values}, which fall unevenly"))
        } else {
            (Verdict::Grouping, format!("spreads these rows well, with {values}"))
        };
        Candidate { verdict, sentence: format!("“{name}” {words}"), fullest }
    }
}

fn chosen_key(candidates: &[Candidate]) -> Option<Finding> {
    let key = candidates.first()?;
    let (rank, effect) = match key.verdict {
        Verdict::FewValues | Verdict::HotValue => (
            Rank::Risk,
            "No hash can split one value. A key of two columns can, but queries by the first \
             alone then ask every shard.",
        ),
        Verdict::Ordered => (Rank::Risk, "With ranges, all new rows would go to one shard."),
        Verdict::Grouping | Verdict::Unique => {
            (Rank::Note, "A good key is also one that most of your queries name.")
        }
    };
    let reason = format!(
        "The fullest of {SHARDS} hashed shards gets {}. {effect}",
        whole_percent(key.fullest)
    );
    Some(Finding::new(rank, format!("{}.", key.sentence)).because(reason).on_field("shard key"))
}

fn other_columns(candidates: &[Candidate]) -> Option<Finding> {
    let others: Vec<_> = candidates
        .iter()
        .skip(1)
        .map(|candidate| format!("{} ({}).", candidate.sentence, whole_percent(candidate.fullest)))
        .collect();
    if others.is_empty() {
        return None;
    }
    let finding =
        Finding::note("Here is each other column as a key, with its fullest shard in brackets.");
    Some(finding.because(others.join(" ")).on_field("column"))
}

fn hashing(_: &[Candidate]) -> Option<Finding> {
    Some(Finding::limit(
        "Whole numbers are hashed as PostgreSQL’s bigint, and all other values as text.",
    ))
}
