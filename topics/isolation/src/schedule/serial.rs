//! Tests a run for serializability: searches, by backtracking, for an order in which the committed
//! transactions, run one after the other, give the same answers and the same final rows.
//!
//! A *beat* is one statement of the run with its answer. Transactions are given by their index.

use super::{Beat, Run};
use crate::model::Failure;
use crate::model::sql::{Record, Verb};

/// Runs a beat's statement on a table that nobody else uses. Returns whether the answer equals the
/// beat's answer.
fn repeats(beat: &Beat, table: &mut Vec<Record>) -> bool {
    let (Some(plan), Some(_)) = (&beat.plan, beat.answer()) else { return true };

    // Other failures come from concurrency or bad values, and have changed nothing.
    if beat.failure().is_some_and(|failure| failure != Failure::DuplicateKey) {
        return true;
    }

    if let Verb::Insert(_) = plan.query.verb {
        let mut grown = table.clone();
        for row in plan.new_rows.iter().flatten() {
            let (new_id, _) = row;
            let Err(place) = grown.binary_search_by_key(new_id, |(id, _)| *id) else {
                // The key is taken, so the insert must have failed in the run too.
                return beat.failure().is_some();
            };
            grown.insert(place, row.clone());
        }
        *table = grown;
        return beat.failure().is_none();
    }

    // Any other statement works on the rows that match.
    let found: Vec<_> = table.iter().filter(|(_, cells)| plan.matches(cells)).cloned().collect();
    let is_result = |rows: &[Record]| {
        let recorded = beat.result.iter().map(|(_, cells)| cells);
        plan.result(rows).iter().map(|(_, cells)| cells).eq(recorded)
    };
    if beat.read().is_some() {
        return is_result(&found);
    }

    // It is an update or a delete.
    let mut written = Vec::new();
    for (id, cells) in &found {
        let Ok(new) = plan.row_after(cells) else { return false };
        table.retain(|(other, _)| other != id);
        if let Some(new) = new {
            written.push((*id, new.clone()));
            table.insert(table.partition_point(|(other, _)| other < id), (*id, new));
        }
    }
    beat.matched() == Some(found.len() as u32)
        && (plan.query.output.is_empty() || is_result(&written))
}

impl Run {
    /// The committed transactions, in the order of their commits.
    pub fn committed(&self) -> Vec<u32> {
        let in_turn = |turn: u32| {
            (0..)
                .zip(&self.transactions)
                .filter(move |(_, transaction)| transaction.committed == Some(turn))
        };
        (0..self.beats.len() as u32).flat_map(in_turn).map(|(index, _)| index).collect()
    }

    pub fn beats_of(&self, transaction: u32) -> impl Iterator<Item = &Beat> {
        self.beats.iter().filter(move |beat| beat.transaction == Some(transaction))
    }

    /// A serial order with the same outcome. Each session's transactions keep their order.
    pub fn serial_order(&self) -> Option<Vec<u32>> {
        self.order_of(&self.committed())
    }

    pub(super) fn order_of(&self, transactions: &[u32]) -> Option<Vec<u32>> {
        let first_rows: Vec<Record> = (0..)
            .zip(&self.first.versions)
            .filter_map(|(number, version)| Some((version.id, self.cells(number)?.clone())))
            .collect();
        self.continued(&first_rows, transactions)
    }

    /// An order of the transactions `left` that leads from `table` to the run's outcome.
    fn continued(&self, table: &[Record], left: &[u32]) -> Option<Vec<u32>> {
        if left.is_empty() {
            let has_same_rows = self.beats.last().is_none_or(|beat| beat.committed_rows == table);
            return has_same_rows.then(Vec::new);
        }

        let session = |transaction: u32| {
            self.transactions.get(transaction as usize).map(|transaction| transaction.session)
        };
        left.iter().copied().find_map(|next| {
            let mut table = table.to_vec();

            // Only the earliest remaining transaction of a session can come next.
            let is_next =
                left.iter().all(|other| *other >= next || session(*other) != session(next));
            if !is_next || !self.beats_of(next).all(|beat| repeats(beat, &mut table)) {
                return None;
            }
            let rest: Vec<_> = left.iter().copied().filter(|other| *other != next).collect();
            Some([vec![next], self.continued(&table, &rest)?].concat())
        })
    }
}
