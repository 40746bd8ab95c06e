//! Gives new rows their serial numbers and their ids.

use crate::model::sql::{Datum, Expression, Record, Schema};
use crate::model::{Failure, Id};

/// The counters of a table. As in the real products, a rollback does not reset them.
#[derive(Clone, Copy, Debug, Default, Hash)]
pub struct Numbering {
    /// The last number that was handed out.
    pub serial: i32,
    /// The highest number that a row was given by its statement. MariaDB counts on from there,
    /// PostgreSQL does not.
    highest_given: i32,
    /// The last id in a table without a key.
    row: Id,
}

impl Numbering {
    /// Builds a new row from an insert's values. With `skips_given`, as in MariaDB, a generated
    /// serial number is higher than every number that a statement has given explicitly.
    pub fn record(
        &mut self,
        schema: &Schema,
        values: &[Expression],
        skips_given: bool,
    ) -> Result<Record, Failure> {
        let mut row: Vec<_> = values.iter().map(|value| value.value(&[])).collect();
        match schema.serial.and_then(|serial| row.get_mut(serial)) {
            Some(cell @ Datum::Null) => {
                let last =
                    if skips_given { self.serial.max(self.highest_given) } else { self.serial };
                self.serial = last.checked_add(1).ok_or(Failure::OutOfRange)?;
                *cell = self.serial.into();
            }
            Some(given) => self.highest_given = self.highest_given.max(given.int().unwrap_or(0)),
            None => {}
        }
        let cells = schema.stored(&row)?;
        self.row += 1;
        let id = schema.key.map_or(Some(self.row), |key| schema.id(cells.get(key)?));
        Ok((id.ok_or(Failure::OutOfRange)?, cells))
    }
}
