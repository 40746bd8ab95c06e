//! Works out the ranges of ids in which a `WHERE` condition can hold, so that a scan of the primary
//! key's index can skip the rest.

use super::{Expression, Operator, Schema};
use crate::model::Id;

/// A range of ids, stored as inclusive *positions*. An id's position is twice its value, so the odd
/// positions lie between ids and can express an open end: `id > 5` starts at 11.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Range {
    first: i64,
    last: i64,
}

fn position(id: Id) -> i64 {
    2 * i64::from(id)
}

impl Range {
    pub const ALL: Range = Range { first: 2 * Id::MIN as i64 - 1, last: 2 * Id::MAX as i64 + 1 };

    pub fn is_point(self) -> bool {
        self.first == self.last && self.first % 2 == 0
    }

    pub fn starts_at(self, id: Id) -> bool {
        self.first == position(id)
    }

    pub fn starts_after(self, id: Id) -> bool {
        self.first > position(id)
    }

    pub fn ends_before(self, id: Id) -> bool {
        self.last < position(id)
    }

    pub fn contains(self, id: Id) -> bool {
        !self.starts_after(id) && !self.ends_before(id)
    }
}

fn intersection(left: &[Range], right: &[Range]) -> Vec<Range> {
    let common = |one: &Range, other: &Range| Range {
        first: one.first.max(other.first),
        last: one.last.min(other.last),
    };
    let all = left.iter().flat_map(|one| right.iter().map(move |other| common(one, other)));
    all.filter(|range| range.first <= range.last).collect()
}

fn complement(ranges: &[Range]) -> Vec<Range> {
    let mut rest = vec![Range::ALL];
    for range in ranges {
        let below = Range { last: range.first - 1, ..Range::ALL };
        let above = Range { first: range.last + 1, ..Range::ALL };
        rest = intersection(&rest, &[below, above]);
    }
    rest
}

/// Merges overlapping ranges, and sorts them.
fn union(ranges: &[Range]) -> Vec<Range> {
    complement(&complement(ranges))
}

/// The ranges in order. `None` if the index does not help, as with `<>` and `NOT`.
pub fn ranges(condition: &Expression, schema: &Schema) -> Option<Vec<Range>> {
    let Expression::Apply(operator, operands) = condition else {
        let never_holds = condition.constant()?.truth() != Some(true);
        return if never_holds { Some(Vec::new()) } else { None };
    };
    let of = |part| ranges(part, schema);
    match (operator, &operands[..]) {
        (Operator::And, _) => {
            operands.iter().filter_map(of).reduce(|left, right| intersection(&left, &right))
        }
        (Operator::Or, [left, right]) => Some(union(&[of(left)?, of(right)?].concat())),
        (_, [key, values @ ..]) if schema.is_key(key) => {
            let positions = values.iter().map(|value| schema.id(value.constant()?).map(position));
            let positions: Vec<i64> = positions.collect::<Option<_>>()?;
            let points: Vec<_> =
                positions.iter().map(|at| Range { first: *at, last: *at }).collect();
            let range = match (operator, &positions[..]) {
                (Operator::In | Operator::Compare("="), _) => return Some(union(&points)),
                (Operator::Between, &[first, last]) => Range { first, last },
                (Operator::Compare("<"), &[at]) => Range { last: at - 1, ..Range::ALL },
                (Operator::Compare("<="), &[last]) => Range { last, ..Range::ALL },
                (Operator::Compare(">"), &[at]) => Range { first: at + 1, ..Range::ALL },
                (Operator::Compare(">="), &[first]) => Range { first, ..Range::ALL },
                _ => return None,
            };

            // This drops a range that is empty, such as `BETWEEN 5 AND 3`.
            Some(intersection(&[range], &[Range::ALL]))
        }
        _ => None,
    }
}
