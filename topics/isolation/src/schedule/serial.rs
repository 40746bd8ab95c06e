//! Looks for an order in which the committed transactions, one after the other, give the same
//! answers and rows.

use super::{Beat, Run};
use crate::model::Failure;
use crate::model::sql::{Record, Verb};

/// Runs a beat's statement on a table that nobody else uses. Returns whether the answer is the
/// same.
fn repeats(beat: &Beat, table: &mut Vec<Record>) -> bool {
    let (Some(plan), Some(_)) = (&beat.plan, beat.answer()) else { return true };
    if beat.failure().is_some_and(|failure| failure != Failure::DuplicateKey) {
        return true;
    }
    if let Verb::Insert(_) = plan.query.verb {
        let mut grown = table.clone();
        for row in plan.new_rows.iter().flatten() {
            let Err(place) = grown.binary_search_by_key(&row.0, |it| it.0) else {
                return beat.failure().is_some();
            };
            grown.insert(place, row.clone());
        }
        *table = grown;
        return beat.failure().is_none();
    }
    let found: Vec<_> = table.iter().filter(|(_, cells)| plan.matches(cells)).cloned().collect();
    let is_result = |rows: &[Record]| {
        plan.result(rows).iter().map(|it| &it.1).eq(beat.result.iter().map(|it| &it.1))
    };
    if beat.read().is_some() {
        return is_result(&found);
    }
    let mut written = Vec::new();
    for (id, cells) in &found {
        let Ok(new) = plan.applied(cells) else { return false };
        table.retain(|row| row.0 != *id);
        if let Some(new) = new {
            written.push((*id, new.clone()));
            table.insert(table.partition_point(|row| row.0 < *id), (*id, new));
        }
    }
    beat.matched() == Some(found.len() as u32)
        && (plan.query.output.is_empty() || is_result(&written))
}

impl Run {
    /// The committed transactions, in the order of their commits.
    pub fn committed(&self) -> Vec<u32> {
        let in_turn = |turn: u32| {
            (0..).zip(&self.transactions).filter(move |(_, it)| it.committed == Some(turn))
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
        let first_rows = (0..)
            .zip(&self.first.versions)
            .filter_map(|(number, it)| Some((it.id, self.cells(number)?.clone())));
        self.continued(&first_rows.into_iter().collect::<Vec<_>>(), transactions)
    }

    fn continued(&self, table: &[Record], left: &[u32]) -> Option<Vec<u32>> {
        if left.is_empty() {
            return self
                .beats
                .last()
                .is_none_or(|beat| beat.committed_rows == table)
                .then(Vec::new);
        }
        let session =
            |transaction: u32| self.transactions.get(transaction as usize).map(|it| it.session);
        left.iter().copied().find_map(|next| {
            let mut table = table.to_vec();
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
