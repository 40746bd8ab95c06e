//! A query without variables, with all that a server needs to run it.

use super::ranges::ranges;
use super::{
    Cells, Datum, Expression, Operator, Query, Range, Record, Schema, Sort, Verb, record_of,
};
use crate::model::{Failure, Id, Rows, Statement};
use std::cmp::Ordering;
use std::sync::Arc;

#[derive(Clone, Debug, Hash)]
pub struct Plan {
    pub schema: Arc<Schema>,
    pub query: Query,
    /// The rows of an insert.
    pub new_rows: Vec<Result<Record, Failure>>,
    /// In MariaDB, an assignment sees those before it, and NULL is sorted first.
    pub is_for_mariadb: bool,
}

impl Plan {
    /// The plan on the default table. `None` if the statement is about no rows.
    pub fn of(statement: Statement) -> Option<Arc<Plan>> {
        const KEY: Expression = Expression::Column(0);
        const VALUE: Expression = Expression::Column(1);
        let constant = |number: i32| Expression::Constant(number.into());
        let equals = |column, number| Operator::Compare("=").of(column, constant(number));
        let mut new_rows = Vec::new();
        let (verb, rows) = match statement {
            Statement::Read(rows) => (Verb::Read, rows),
            Statement::Lock(rows, mode, if_locked) => (Verb::Lock(mode, if_locked), rows),
            Statement::Set(rows, value) => (Verb::Update(vec![(1, constant(value))]), rows),
            Statement::Add(rows, more) => {
                (Verb::Update(vec![(1, Operator::Add.of(VALUE, constant(more)))]), rows)
            }
            Statement::Delete(rows) => (Verb::Delete, rows),
            Statement::Insert(id, value) => {
                new_rows.push(Ok(record_of(&(id, value))));
                (Verb::Insert(vec![vec![constant(id), constant(value)]]), Rows::Id(id))
            }
            Statement::Begin(_) | Statement::Commit | Statement::Rollback | Statement::Timeout => {
                return None;
            }
        };
        let filter = match rows {
            Rows::Id(id) => Some(equals(KEY, id)),
            Rows::IdAndValue(id, value) => {
                Some(Operator::And.of(equals(KEY, id), equals(VALUE, value)))
            }
            Rows::Between(from, to) => {
                Some(Expression::Apply(Operator::Between, vec![KEY, constant(from), constant(to)]))
            }
            Rows::ValueAtLeast(least) => Some(Operator::Compare(">=").of(VALUE, constant(least))),
            Rows::First => None,
        };
        let query = Query { limit: (rows == Rows::First).then_some(1), ..Query::new(verb, filter) };
        Some(Arc::new(Plan { schema: Arc::default(), query, new_rows, is_for_mariadb: false }))
    }

    pub fn matches(&self, row: &[Datum]) -> bool {
        self.query.filter.as_ref().is_none_or(|filter| filter.holds(row))
    }

    /// `None` if the whole table has to be read.
    pub fn ranges(&self) -> Option<Vec<Range>> {
        ranges(self.query.filter.as_ref()?, &self.schema)
    }

    pub fn wanted_id(&self) -> Option<Id> {
        self.schema.id(self.query.wanted_key(&self.schema)?.constant()?)
    }

    pub fn new_ids(&self) -> impl Iterator<Item = Id> {
        self.new_rows.iter().flatten().map(|(id, _)| *id)
    }

    /// Whether a row's id allows that the statement is about it.
    pub fn may_touch(&self, id: Id) -> bool {
        match self.query.verb {
            Verb::Insert(_) => self.new_ids().any(|new| new == id),
            _ => self.ranges().is_none_or(|ranges| ranges.iter().any(|it| it.contains(id))),
        }
    }

    /// The scan ends when it has found this many rows.
    pub fn most_rows(&self) -> usize {
        let sorts_afterwards = self.query.verb == Verb::Read && !self.query.order.is_empty();
        self.query
            .limit
            .filter(|_| !sorts_afterwards && !self.query.aggregates())
            .unwrap_or(usize::MAX)
    }

    /// A matching row after the statement. `None` if it is deleted.
    pub fn applied(&self, old: &Cells) -> Result<Option<Cells>, Failure> {
        if self.query.verb == Verb::Delete {
            return Ok(None);
        }
        let mut new = old.to_vec();
        for (column, value) in self.query.assignments() {
            let value = value.value(if self.is_for_mariadb { &new } else { old });
            if let Some(cell) = new.get_mut(*column) {
                *cell = self.schema.kind(*column).stored(&value).ok_or(Failure::OutOfRange)?;
            }
        }
        self.schema.stored(&new).map(Some)
    }

    /// The lines that a `SELECT` returns for the rows that it has found, each with its row. A total
    /// has the id 0.
    pub fn result(&self, found: &[Record]) -> Vec<Record> {
        let output = &self.query.output;
        if self.query.aggregates() {
            let rows: Vec<_> = found.iter().map(|(_, cells)| &**cells).collect();
            return vec![(0, output.iter().map(|it| it.aggregated(&rows).value(&[])).collect())];
        }
        let mut sorted: Vec<Record> = Vec::new();
        for row in found {
            sorted.insert(
                sorted.partition_point(|other| self.order(other, row).is_le()),
                row.clone(),
            );
        }
        sorted.truncate(self.query.limit.unwrap_or(usize::MAX));
        for (_, cells) in sorted.iter_mut().filter(|_| !output.is_empty()) {
            *cells = output.iter().map(|it| it.value(cells)).collect();
        }
        sorted
    }

    /// The order of the result. Rows that are equal in it come in the order of the key.
    pub fn order(&self, left: &Record, right: &Record) -> Ordering {
        let is_late = |datum: &Datum| (*datum == Datum::Null) != self.is_for_mariadb;
        let by = |sort: &Sort| {
            let left = left.1.get(sort.column)?;
            let right = right.1.get(sort.column)?;
            let order = left.compare(right).unwrap_or(is_late(left).cmp(&is_late(right)));
            Some(if sort.is_descending { order.reverse() } else { order })
        };
        self.query
            .order
            .iter()
            .filter_map(by)
            .find(|order| order.is_ne())
            .unwrap_or(left.0.cmp(&right.0))
    }
}
