//! The findings about pasted ids. Each function in [`RULES`] looks for one thing, such as
//! duplicates, rounding, or a counter near its limit, and returns a finding if it applies.

use super::order::{is_version_1, order, sequential_guid_times};
use crate::model::Id;
use crate::pasted::Pasted;
use crate::settings::Settings;
use explainer::own_data::{Finding, Rank, Rule, Span};
use explainer::words::{count, number};

/// The pasted ids, with all that the rules need to know about them.
pub struct Ids {
    pub pasted: Pasted,
    /// Where each id is in the paste.
    pub cells: Vec<Span>,
    pub settings: Settings,
    /// Why some ids of the paste may not have been read. `None` if all were.
    pub gap: Option<String>,
    /// The label of another field that has times.
    pub time_field: Option<String>,
}

pub const RULES: &[Rule<Ids>] =
    &[rounded_ids, incomplete, jump, order, duplicates, version_1, times, epoch, counter];

/// Makes a finding of a caption. Its first sentence becomes the head, and the rest the reason.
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
        let is_whole_list = gap.is_none() && cells.len() > 1;
        return is_whole_list.then(|| Finding::note("The ids are all different."));
    };
    let id = pasted.ids[*first as usize];
    let cause = if pasted.signs_of_rounding().is_some() {
        "Rounding can make different ids equal."
    } else if Pasted::is_snowflake(id) {
        "Two generators may share a machine id, or a clock was set back."
    } else if matches!(id, Id::Number(_)) {
        "There may be two counters, or one that was reset."
    } else {
        "Chance hardly explains that. Likely causes are a reused id, a retry or a copied generator."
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

fn rounded_ids(ids: &Ids) -> Option<Finding> {
    Some(
        from_caption(Rank::Risk, ids.pasted.signs_of_rounding()?)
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

/// Reports the largest gap in an ascending counter that has steps of 1 elsewhere.
fn jump(Ids { pasted, cells, gap, .. }: &Ids) -> Option<Finding> {
    let numbers: Vec<_> = pasted.numbers().collect();
    let steps = numbers.windows(2).map(|pair| pair[1].abs_diff(pair[0]));
    let (at, step) = steps.clone().enumerate().max_by_key(|(_, step)| *step)?;
    let is_counter = pasted.has_no_snowflakes
        && numbers.len() == cells.len()
        && numbers.is_sorted()
        && steps.min() == Some(1);
    if !is_counter || gap.is_some() || step <= 1 {
        return None;
    }

    let from = number(numbers[at]);
    let to = number(numbers[at + 1]);
    let finding = Finding::note(format!("The counter jumps from {from} to {to}.")).because(
        "A gap need not mean deleted rows: a restart can lose reserved ids, and failed inserts \
         use ids up.",
    );
    Some(finding.on([cells[at], cells[at + 1]]))
}

fn version_1(Ids { pasted, .. }: &Ids) -> Option<Finding> {
    let reason =
        "It begins with the low bits of its time. UUIDv6 and UUIDv7 begin with the high ones.";
    let finding = Finding::note("As text, a UUIDv1 does not sort by time.").because(reason);
    (pasted.ids.len() > 1 && pasted.ids.iter().all(|id| is_version_1(*id))).then_some(finding)
}

fn times(Ids { pasted, settings, .. }: &Ids) -> Option<Finding> {
    // The bytes of SQL Server's ids are swapped, so the usual reading of their times is wrong.
    if sequential_guid_times(&pasted.ids).is_some() {
        return None;
    }
    let words = pasted.times(settings)?;
    Some(Finding::note(words + "."))
}

fn epoch(ids: &Ids) -> Option<Finding> {
    Some(from_caption(Rank::Note, ids.pasted.epoch(&ids.settings)?))
}

/// Says how much of a signed 32-bit integer a counter has used, and warns from three quarters on.
fn counter(Ids { pasted, cells, .. }: &Ids) -> Option<Finding> {
    const LIMIT: u128 = i32::MAX as u128;
    let words = pasted.counter()?;
    let (largest, at) = pasted.ids.iter().map(|id| id.bits()).zip(cells).max()?;
    let is_nearly_full = (LIMIT / 4 * 3..=LIMIT).contains(&largest);
    if !is_nearly_full {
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
