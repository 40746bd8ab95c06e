//! A parsed `SELECT`, `UPDATE`, `INSERT` or `DELETE`. Columns are given by their index.

use super::{Datum, Expression, Operator, Schema};
use crate::model::{IfLocked, Mode};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Verb {
    Read,
    Lock(Mode, IfLocked),
    /// Each column with its new value.
    Update(Vec<(usize, Expression)>),
    /// Each row has all columns. NULL in a serial column asks for the next number.
    Insert(Vec<Vec<Expression>>),
    Delete,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Sort {
    pub column: usize,
    pub is_descending: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Query {
    pub verb: Verb,
    /// The list after `SELECT` or `RETURNING`. It is empty for `SELECT *`.
    pub output: Vec<Expression>,
    pub filter: Option<Expression>,
    /// Whether it asks for the rows in the rising order of the key.
    pub is_in_key_order: bool,
    /// Any other order that it asks for.
    pub order: Vec<Sort>,
    pub limit: Option<usize>,
}

impl Query {
    pub fn new(verb: Verb, filter: Option<Expression>) -> Query {
        Query {
            verb,
            output: Vec::new(),
            filter,
            is_in_key_order: false,
            order: Vec::new(),
            limit: None,
        }
    }

    pub fn writes(&self) -> bool {
        !matches!(self.verb, Verb::Read | Verb::Lock(..))
    }

    pub fn aggregates(&self) -> bool {
        self.output.iter().any(Expression::has_aggregate)
    }

    pub fn assignments(&self) -> &[(usize, Expression)] {
        if let Verb::Update(assignments) = &self.verb { assignments } else { &[] }
    }

    pub fn inserted(&self) -> &[Vec<Expression>] {
        if let Verb::Insert(rows) = &self.verb { rows } else { &[] }
    }

    pub fn assigns(&self, column: usize) -> bool {
        self.assignments().iter().any(|(assigned, _)| *assigned == column)
    }

    /// Whether its condition or its output names a column.
    pub fn mentions(&self, column: usize) -> bool {
        self.filter.iter().chain(&self.output).any(|part| part.uses(column))
    }

    /// The value of the key, if the condition asks for one row.
    pub fn wanted_key(&self, schema: &Schema) -> Option<&Expression> {
        wanted_key(self.filter.as_ref()?, schema)
    }

    /// The query with values in place of its variables. `None` if one has no value.
    pub fn filled(&self, known: &dyn Fn(&Expression) -> Option<Datum>) -> Option<Query> {
        let mut query = self.clone();
        let mut parts: Vec<_> = query.output.iter_mut().chain(&mut query.filter).collect();
        match &mut query.verb {
            Verb::Update(assignments) => {
                parts.extend(assignments.iter_mut().map(|(_, value)| value))
            }
            Verb::Insert(rows) => parts.extend(rows.iter_mut().flatten()),
            Verb::Read | Verb::Lock(..) | Verb::Delete => {}
        }
        for part in parts {
            *part = part.filled(known);
            if part.has_variable() {
                return None;
            }
        }
        Some(query)
    }
}

fn wanted_key<'a>(condition: &'a Expression, schema: &Schema) -> Option<&'a Expression> {
    let Expression::Apply(operator, operands) = condition else { return None };
    match (operator, &operands[..]) {
        (Operator::And, _) => operands.iter().find_map(|operand| wanted_key(operand, schema)),
        (Operator::Compare("=") | Operator::In, [key, value])
            if schema.is_key(key) && !value.has_column() =>
        {
            Some(value)
        }
        _ => None,
    }
}
