//! The services of a saga, and the ledger ([`Book`]) in which each records its local transactions.
//!
//! A request is either a command, such as charging a card, or its compensation, such as a refund.
//! Each request adds one line, even if it has no effect.

use super::saga::Rules;

/// The price of every order, in dollars.
pub const PRICE: i32 = 20;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Service {
    Payment,
    Stock,
    Shipping,
}

/// What a service did with a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Outcome {
    Done,
    Refused,
    Undone,
    /// The step has no compensation.
    Irreversible,
}

impl Outcome {
    /// Whether this is the outcome of a compensation, and not of a command.
    pub fn answers_undo(self) -> bool {
        matches!(self, Outcome::Undone | Outcome::Irreversible)
    }
}

/// How a request relates to the earlier requests for its order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Repeat {
    /// The ordinary case.
    First,
    /// The idempotency key was known, so the line changes nothing.
    Recognised,
    /// The same request took effect again.
    Twice,
    /// A compensation found nothing to undo.
    Empty,
    /// A command was refused, because its compensation had come first.
    Overtaken,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Line {
    pub order: u32,
    pub outcome: Outcome,
    pub repeat: Repeat,
}

impl Line {
    /// The effect on the number of charges, reservations or parcels: 1, 0 or -1.
    pub fn change(&self) -> i32 {
        match (self.outcome, self.repeat) {
            (_, Repeat::Recognised | Repeat::Empty)
            | (Outcome::Refused | Outcome::Irreversible, _) => 0,
            (Outcome::Done, _) => 1,
            (Outcome::Undone, _) => -1,
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Book {
    pub lines: Vec<Line>,
}

impl Book {
    /// The charges, reservations or parcels that have not been undone.
    pub fn total(&self) -> i32 {
        self.lines.iter().map(Line::change).sum()
    }

    pub fn total_of(&self, order: u32) -> i32 {
        self.lines.iter().filter(|line| line.order == order).map(Line::change).sum()
    }

    /// Commits a request. With idempotency keys, a repeated request gets its first outcome, even if
    /// that outcome was a refusal.
    pub(super) fn commit(&mut self, order: u32, outcome: Outcome, rules: Rules) -> Line {
        let line = self.line_for(order, outcome, rules);
        self.lines.push(line);
        line
    }

    /// The line for a request that would have this `outcome` if the order had no earlier lines.
    fn line_for(&self, order: u32, outcome: Outcome, rules: Rules) -> Line {
        let earlier = || self.lines.iter().filter(|line| line.order == order);
        let is_compensation = outcome.answers_undo();
        let first_try = earlier().find(|line| line.outcome.answers_undo() == is_compensation);
        if rules.has_keys
            && let Some(first_try) = first_try
        {
            return Line { repeat: Repeat::Recognised, ..*first_try };
        }

        let command_took_effect = earlier().any(|line| line.change() > 0);
        if is_compensation && !command_took_effect {
            return Line { order, outcome: Outcome::Undone, repeat: Repeat::Empty };
        }

        let compensation_came_first = earlier().any(|line| line.repeat == Repeat::Empty);
        if !is_compensation && compensation_came_first && rules.refuses_late {
            return Line { order, outcome: Outcome::Refused, repeat: Repeat::Overtaken };
        }

        let line = Line { order, outcome, repeat: Repeat::First };
        let took_effect_before = first_try.is_some_and(|first| first.change() != 0);
        if took_effect_before && line.change() != 0 {
            return Line { repeat: Repeat::Twice, ..line };
        }
        line
    }

    /// An order that was refused while another held a reservation that it gave back later, and that
    /// other order.
    pub(super) fn needless_refusal(&self) -> Option<(u32, u32)> {
        for (index, refusal) in self.lines.iter().enumerate() {
            if refusal.outcome != Outcome::Refused || refusal.repeat != Repeat::First {
                continue;
            }
            let (before, after) = self.lines.split_at(index);
            let was_held =
                |order: u32| before.iter().any(|line| line.order == order && line.change() > 0);
            let release = after.iter().find(|line| line.change() < 0 && was_held(line.order));
            if let Some(release) = release {
                return Some((refusal.order, release.order));
            }
        }
        None
    }
}
