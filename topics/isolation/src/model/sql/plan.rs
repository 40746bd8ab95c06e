//! A plan: a query whose variables have been replaced by values, together with the table's schema.
//! Both engines ask it which rows match, what they become, and how the result is ordered.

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

    /// The ranges of ids in which rows can match. `None` if the whole table has to be read.
    pub fn ranges(&self) -> Option<Vec<Range>> {
        ranges(self.query.filter.as_ref()?, &self.schema)
    }

    /// The id, if the condition asks for one row by its key.
    pub fn wanted_id(&self) -> Option<Id> {
        self.schema.id(self.query.wanted_key(&self.schema)?.constant()?)
    }

    pub fn new_ids(&self) -> impl Iterator<Item = Id> {
        self.new_rows.iter().flatten().map(|(id, _)| *id)
    }

    /// Whether the statement may read or write the row, as far as its id tells.
    pub fn may_touch(&self, id: Id) -> bool {
        match self.query.verb {
            Verb::Insert(_) => self.new_ids().any(|new| new == id),
            _ => self.ranges().is_none_or(|ranges| ranges.iter().any(|range| range.contains(id))),
        }
    }

    /// The scan ends when it has found this many rows.
    pub fn most_rows(&self) -> usize {
        let sorts_afterwards = self.query.verb == Verb::Read && !self.query.order.is_empty();
        match self.query.limit {
            Some(limit) if !sorts_afterwards && !self.query.aggregates() => limit,
            _ => usize::MAX,
        }
    }

    /// A matching row after the statement. `None` if it is deleted.
    pub fn row_after(&self, old: &Cells) -> Result<Option<Cells>, Failure> {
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
            let totals = output.iter().map(|item| item.aggregated(&rows).value(&[]));
            return vec![(0, totals.collect())];
        }

        let mut sorted: Vec<Record> = Vec::new();
        for row in found {
            let position = sorted.partition_point(|other| self.order(other, row).is_le());
            sorted.insert(position, row.clone());
        }
        sorted.truncate(self.query.limit.unwrap_or(usize::MAX));

        // An empty list is `SELECT *`, which keeps all cells.
        if !output.is_empty() {
            for (_, cells) in &mut sorted {
                *cells = output.iter().map(|item| item.value(cells)).collect();
            }
        }
        sorted
    }

    /// The order of the result. Rows that are equal in it come in the order of the key.
    pub fn order(&self, (left_id, left): &Record, (right_id, right): &Record) -> Ordering {
        // PostgreSQL sorts NULL after the other values, and MariaDB before them.
        let sorts_last = |datum: &Datum| (*datum == Datum::Null) != self.is_for_mariadb;
        let compare_by = |sort: &Sort| {
            let left = left.get(sort.column)?;
            let right = right.get(sort.column)?;
            let order = left.compare(right).unwrap_or(sorts_last(left).cmp(&sorts_last(right)));
            Some(if sort.is_descending { order.reverse() } else { order })
        };
        let mut orders = self.query.order.iter().filter_map(compare_by);
        orders.find(|order| order.is_ne()).unwrap_or(left_id.cmp(right_id))
    }
}
