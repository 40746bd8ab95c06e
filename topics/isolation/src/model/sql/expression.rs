//! SQL expressions and their evaluation on a row. Logic is three-valued: an `Option<bool>` is
//! `None` where SQL says NULL, or unknown.

use super::datum::{Datum, ONE};
use std::cmp::Ordering;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Expression {
    Constant(Datum),
    Column(usize),
    Variable(Variable),
    Apply(Operator, Vec<Expression>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Operator {
    Or,
    And,
    Not,
    /// One of `=`, `<>`, `<`, `<=`, `>` and `>=`.
    Compare(&'static str),
    Is,
    In,
    Between,
    Add,
    Subtract,
    Multiply,
    Remainder,
    Coalesce,
    /// A condition, the value if it holds, and the value otherwise.
    Case,
    Aggregate(Aggregate),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Aggregate {
    Count,
    CountDistinct,
    Sum,
    Average,
    Min,
    Max,
}

/// What an application remembers of its session's answers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Variable {
    /// The value in the first row of the last `SELECT`.
    Seen,
    /// The id of that row.
    Id,
    /// How many rows the last `SELECT` has returned.
    Count,
    /// The sum of their values.
    Sum,
    /// How many rows the last write has matched.
    Changed,
}

impl Variable {
    pub const ALL: [Variable; 5] =
        [Variable::Seen, Variable::Id, Variable::Count, Variable::Sum, Variable::Changed];

    pub fn word(self) -> &'static str {
        match self {
            Variable::Seen => ":seen",
            Variable::Id => ":id",
            Variable::Count => ":count",
            Variable::Sum => ":sum",
            Variable::Changed => ":changed",
        }
    }
}

impl Expression {
    pub const NULL: Expression = Expression::Constant(Datum::Null);

    pub fn value(&self, row: &[Datum]) -> Datum {
        match self {
            Expression::Constant(datum) => datum.clone(),
            Expression::Column(column) => row.get(*column).cloned().unwrap_or(Datum::Null),
            Expression::Variable(_) => Datum::Null,
            Expression::Apply(operator, operands) => {
                let values: Vec<_> = operands.iter().map(|operand| operand.value(row)).collect();
                operator.apply(&values).unwrap_or(Datum::Null)
            }
        }
    }

    pub fn holds(&self, row: &[Datum]) -> bool {
        self.value(row).truth() == Some(true)
    }

    pub fn constant(&self) -> Option<&Datum> {
        if let Expression::Constant(datum) = self { Some(datum) } else { None }
    }

    /// Whether the expression or any of its subexpressions passes the test.
    pub fn contains(&self, test: &dyn Fn(&Expression) -> bool) -> bool {
        if test(self) {
            return true;
        }
        let Expression::Apply(_, operands) = self else { return false };
        operands.iter().any(|operand| operand.contains(test))
    }

    pub fn uses(&self, column: usize) -> bool {
        self.contains(&|part| *part == Expression::Column(column))
    }

    pub fn has_column(&self) -> bool {
        self.contains(&|part| matches!(part, Expression::Column(_)))
    }

    pub fn has_variable(&self) -> bool {
        self.contains(&|part| matches!(part, Expression::Variable(_)))
    }

    pub fn has_aggregate(&self) -> bool {
        self.contains(&|part| matches!(part, Expression::Apply(Operator::Aggregate(_), _)))
    }

    /// Substitutes the subexpressions for which `known` has a value, and folds constants.
    pub fn filled(&self, known: &dyn Fn(&Expression) -> Option<Datum>) -> Expression {
        match (known(self), self) {
            (Some(datum), _) => Expression::Constant(datum),
            (None, Expression::Apply(operator, operands)) => {
                let operands: Vec<_> =
                    operands.iter().map(|operand| operand.filled(known)).collect();
                let are_constant = operands.iter().all(|operand| operand.constant().is_some());
                let whole = Expression::Apply(*operator, operands);
                if are_constant && !whole.has_aggregate() {
                    Expression::Constant(whole.value(&[]))
                } else {
                    whole
                }
            }
            (None, _) => self.clone(),
        }
    }

    /// Computes the aggregates in it over these rows.
    pub fn aggregated(&self, rows: &[&[Datum]]) -> Expression {
        self.filled(&|part| {
            let Expression::Apply(Operator::Aggregate(aggregate), operands) = part else {
                return None;
            };
            let value_in = |row: &&[Datum]| match operands.first() {
                Some(operand) => operand.value(row),
                // `count(*)` has no operand, and counts every row.
                None => Datum::from(1),
            };
            let values: Vec<_> =
                rows.iter().map(value_in).filter(|value| *value != Datum::Null).collect();
            Some(aggregate.of(&values).unwrap_or(Datum::Null))
        })
    }
}

impl Aggregate {
    pub fn of(self, values: &[Datum]) -> Option<Datum> {
        let sum = values.iter().filter_map(Datum::millionths).reduce(i128::saturating_add);
        let order = |left: &&Datum, right: &&Datum| left.compare(right).unwrap_or(Ordering::Equal);
        let distinct =
            values.iter().enumerate().filter(|(nth, value)| !values[..*nth].contains(value));
        match self {
            Aggregate::Count => Some((values.len() as i32).into()),
            Aggregate::CountDistinct => Some((distinct.count() as i32).into()),
            Aggregate::Sum => sum.map(Datum::Number),
            Aggregate::Average => sum.map(|sum| Datum::Number(sum / values.len() as i128)),
            Aggregate::Min => values.iter().min_by(order).cloned(),
            Aggregate::Max => values.iter().max_by(order).cloned(),
        }
    }
}

/// Evaluates a comparison. A sign lists the orders for which it holds: `<=` holds for `<` and `=`,
/// and `<>` for `<` and `>`.
fn compares(left: &Datum, sign: &str, right: &Datum) -> Option<bool> {
    let symbol = match left.compare(right)? {
        Ordering::Less => '<',
        Ordering::Equal => '=',
        Ordering::Greater => '>',
    };
    Some(sign.contains(symbol))
}

/// OR is decided by one operand that is true, and AND by one that is false.
fn decided_by(deciding: bool, truths: &[Option<bool>]) -> Option<Datum> {
    if truths.contains(&Some(deciding)) {
        Some(Datum::Boolean(deciding))
    } else if truths.contains(&None) {
        None
    } else {
        Some(Datum::Boolean(!deciding))
    }
}

impl Operator {
    pub fn of(self, left: Expression, right: Expression) -> Expression {
        Expression::Apply(self, vec![left, right])
    }

    /// `None` is NULL.
    fn apply(self, values: &[Datum]) -> Option<Datum> {
        match (self, values) {
            (Operator::Or, [left, right]) => decided_by(true, &[left.truth(), right.truth()]),
            (Operator::And, [left, right]) => decided_by(false, &[left.truth(), right.truth()]),
            (Operator::Not, [only]) => Some(Datum::Boolean(!only.truth()?)),
            (Operator::Compare(sign), [left, right]) => {
                compares(left, sign, right).map(Datum::Boolean)
            }
            (Operator::Is, [left, Datum::Null]) => Some(Datum::Boolean(*left == Datum::Null)),
            (Operator::Is, [left, right]) => Some(Datum::Boolean(left.truth() == right.truth())),
            (Operator::In, [left, list @ ..]) => {
                let equalities: Vec<_> =
                    list.iter().map(|item| compares(left, "=", item)).collect();
                decided_by(true, &equalities)
            }
            (Operator::Between, [value, from, to]) => {
                decided_by(false, &[compares(value, ">=", from), compares(value, "<=", to)])
            }
            (Operator::Coalesce, _) => values.iter().find(|value| **value != Datum::Null).cloned(),
            (Operator::Case, [test, then, otherwise]) => {
                Some(if test.truth() == Some(true) { then } else { otherwise }.clone())
            }
            (_, [left, right]) => {
                self.calculate(left.millionths()?, right.millionths()?).map(Datum::Number)
            }
            _ => None,
        }
    }

    /// Arithmetic in millionths. Saturating is safe, because such a result fits into no column.
    fn calculate(self, left: i128, right: i128) -> Option<i128> {
        match self {
            Operator::Add => Some(left.saturating_add(right)),
            Operator::Subtract => Some(left.saturating_sub(right)),
            Operator::Multiply => Some(left.saturating_mul(right) / ONE),
            Operator::Remainder => left.checked_rem(right),
            _ => None,
        }
    }
}
