//! Tables with any columns, and the statements that read and write them.
//!
//! The simple `Row`, an id and one value, is the special case of two `int` columns. The functions
//! at the end convert between it and the general `Record`.

mod datum;
mod expression;
mod plan;
mod query;
mod ranges;
mod schema;

pub use datum::{DECIMALS, Datum};
pub use expression::{Aggregate, Expression, Operator, Variable};
pub use plan::Plan;
pub use query::{Query, Sort, Verb};
pub use ranges::Range;
pub use schema::{Column, Kind, Schema};

use super::{Answer, Engine, Id, Level, Row, Session, Value};
use std::sync::Arc;

/// The values of a row, in the order of the columns.
pub type Cells = Arc<[Datum]>;
/// A row with its place in the order of the keys.
pub type Record = (Id, Cells);

/// A server whose table may have any columns.
pub trait SqlEngine: Engine {
    /// Like `Engine::execute`. `level` is the session's own, for a statement outside a transaction.
    fn submit(
        &mut self,
        session: Session,
        plan: Arc<Plan>,
        level: Option<Level>,
    ) -> Vec<(Session, Answer)>;
    /// The cells of each version, by its number. `None` if it deletes the row.
    fn contents(&self) -> Vec<Option<Cells>>;
    fn committed_records(&self) -> Vec<Record>;
}

pub fn record_of(&(id, value): &Row) -> Record {
    (id, [id.into(), value.into()].into())
}

/// The `Value` of a row: its second column, or 0 if that column is not an `int`.
pub fn value_of(cells: &[Datum]) -> Value {
    cells.get(1).and_then(Datum::int).unwrap_or(0)
}

pub fn row_of((id, cells): &Record) -> Row {
    (*id, value_of(cells))
}
