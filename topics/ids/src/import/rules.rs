//! What a list of ids shows.

use super::order::{is_version_1, order, sequential_guid_times};
use crate::model::Id;
use crate::pasted::Pasted;
use crate::settings::Settings;
use explainer::own_data::{Finding, Rank, Rule, Span};
use explainer::words::{count, number};

pub struct Ids {
    pub pasted: Pasted,
    /// Where each id stands.
    pub cells: Vec<Span>,
    pub settings: Settings,
    /// Why the ids that were read are not all.
    pub gap: Option<String>,
    pub time_field: Option<String>,
}

pub const RULES: &[Rule<Ids>] =
    &[rounded, incomplete, jump, order, duplicates, version_1, times, epoch, counter];

/// The first sentence of a caption becomes the head.
fn from_caption(rank: Rank, words: String) -> Finding {
    match words.split_once(": ").or(words.split_once(". ")) {
        Some((head, reason)) => {
            Finding::new(rank, format!("{head}.")).because(format!("{reason}."))
        }
        None => Finding::new(rank, words + "."),
    }
}

fn duplicates(Ids { pasted, cells, gap, .. }: &Ids) -> Option<Finding> {
    let Some(first) = pasted.duplicates.first() else {
        return (gap.is_none() && cells.len() > 1)
            .then(|| Finding::note("The ids are all different."));
    };
    let id = pasted.ids[*first as usize];
    let cause = match id {
        _ if pasted.damage().is_some() => "Rounding can make different ids equal.",
        _ if Pasted::is_snowflake(id) => {
            "Two generators may share a machine id, or a clock was set back."
        }
        Id::Number(_) => "There may be two counters, or one that was reset.",
        _ => {
            "Chance hardly explains that. Likely causes are a reused id, a retry or a copied \
             generator."
        }
    };

    let check = "The records with this id, at their source, show whether they differ or one is \
                 listed twice.";
    let head = format!(
        "You have {}: the id {} repeats.",
        count(pasted.duplicates.len(), "duplicate"),
        id.text()
    );
    let original = pasted.ids.iter().position(|other| other.bits() == id.bits());
    let places = original.into_iter().chain(pasted.duplicates.iter().map(|index| *index as usize));
    Some(
        Finding::fault(head)
            .because(cause)
            .check(check)
            .lesson("ids/collide.1")
            .on(places.map(|index| cells[index])),
    )
}

fn rounded(ids: &Ids) -> Option<Finding> {
    Some(
        from_caption(Rank::Risk, ids.pasted.damage()?)
            .remedy("Export long ids as text.")
            .on(ids.cells.clone()),
    )
}

fn incomplete(ids: &Ids) -> Option<Finding> {
    Some(Finding::note(format!(
        "{}, so the rest may hide duplicates or ids out of order.",
        ids.gap.as_ref()?
    )))
}

fn jump(Ids { pasted, cells, gap, .. }: &Ids) -> Option<Finding> {
    let numbers: Vec<_> = pasted.numbers().collect();
    let steps = numbers.windows(2).map(|pair| pair[1].abs_diff(pair[0]));
    let (at, step) = steps.clone().enumerate().max_by_key(|(_, step)| *step)?;
    let is_counter = pasted.is_counted
        && numbers.len() == cells.len()
        && numbers.is_sorted()
        && steps.min() == Some(1);
    (is_counter && gap.is_none() && step > 1).then(|| {
        Finding::note(format!(
            "The counter jumps from {} to {}.",
            number(numbers[at]),
            number(numbers[at + 1])
        ))
        .because(
            "A gap need not mean deleted rows: a restart can lose reserved ids, and failed \
             inserts use ids up.",
        )
        .on([cells[at], cells[at + 1]])
    })
}

fn version_1(Ids { pasted, .. }: &Ids) -> Option<Finding> {
    let reason =
        "It begins with the low bits of its time. UUIDv6 and UUIDv7 begin with the high ones.";
    let finding = Finding::note("As text, a UUIDv1 does not sort by time.").because(reason);
    (pasted.ids.len() > 1 && pasted.ids.iter().all(|id| is_version_1(*id))).then_some(finding)
}

fn times(Ids { pasted, settings, .. }: &Ids) -> Option<Finding> {
    let words = pasted.times(settings).filter(|_| sequential_guid_times(&pasted.ids).is_none())?;
    Some(Finding::note(words + "."))
}

fn epoch(ids: &Ids) -> Option<Finding> {
    Some(from_caption(Rank::Note, ids.pasted.epoch(&ids.settings)?))
}

fn counter(Ids { pasted, cells, .. }: &Ids) -> Option<Finding> {
    const LIMIT: u128 = i32::MAX as u128;
    let words = pasted.counter()?;
    let (largest, at) = pasted.ids.iter().map(|id| id.bits()).zip(cells).max()?;
    if !(LIMIT / 4 * 3..=LIMIT).contains(&largest) {
        return Some(from_caption(Rank::Note, words));
    }

    let head =
        format!("A signed 32-bit column has room for only {}.", count(LIMIT - largest, "more id"));
    let finding = Finding::risk(head)
        .because(words + ".")
        .check(
            "`\\d TABLE` in psql, or `SHOW CREATE TABLE` in MySQL, shows whether the column is an \
             INT. Its sequence and foreign keys can be, too.",
        )
        .decision(
            "Whether to move to BIGINT, with the sequence and the foreign keys.",
            "A plain ALTER rewrites the table, blocks writes (in PostgreSQL also reads), and \
             needs disk space for a copy. A new column that is filled in batches avoids the long \
             lock.",
            "https://www.postgresql.org/docs/current/sql-altertable.html#SQL-ALTERTABLE-NOTES",
        );
    Some(finding.on([*at]))
}
