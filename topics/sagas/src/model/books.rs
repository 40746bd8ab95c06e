//! The services of a saga, and the books in which each keeps its local transactions.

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
    pub fn answers_undo(self) -> bool {
        matches!(self, Outcome::Undone | Outcome::Irreversible)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Repeat {
    First,
    /// The key was known, so the line changes nothing.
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
    /// The charges, reservations or parcels that stand.
    pub fn total(&self) -> i32 {
        self.lines.iter().map(Line::change).sum()
    }

    pub fn total_of(&self, order: u32) -> i32 {
        self.lines.iter().filter(|line| line.order == order).map(Line::change).sum()
    }

    /// Commits a request. With idempotency keys, a repeated request gets its first outcome, even if
    /// that was a refusal.
    pub(super) fn commit(&mut self, order: u32, outcome: Outcome, rules: Rules) -> Line {
        let earlier = || self.lines.iter().filter(|line| line.order == order);
        let is_empty = outcome.answers_undo() && !earlier().any(|line| line.change() > 0);
        let is_overtaken =
            !outcome.answers_undo() && earlier().any(|line| line.repeat == Repeat::Empty);
        let is_same = |line: &&Line| {
            line.order == order && line.outcome.answers_undo() == outcome.answers_undo()
        };
        let line = Line { order, outcome, repeat: Repeat::First };
        let line = match self.lines.iter().find(is_same) {
            Some(first) if rules.has_keys => Line { repeat: Repeat::Recognised, ..*first },
            _ if is_empty => Line { order, outcome: Outcome::Undone, repeat: Repeat::Empty },
            _ if is_overtaken && rules.refuses_late => {
                Line { order, outcome: Outcome::Refused, repeat: Repeat::Overtaken }
            }
            Some(first) if first.change() != 0 && line.change() != 0 => {
                Line { repeat: Repeat::Twice, ..line }
            }
            _ => line,
        };
        self.lines.push(line);
        line
    }

    /// An order that was refused while another held a reservation that it gave back later, and that
    /// other order.
    pub(super) fn needless_refusal(&self) -> Option<(u32, u32)> {
        self.lines.iter().enumerate().find_map(|(index, refusal)| {
            let (before, after) = self.lines.split_at(index);
            let was_held =
                |order: u32| before.iter().any(|line| line.order == order && line.change() > 0);
            let is_refusal = refusal.outcome == Outcome::Refused && refusal.repeat == Repeat::First;
            let release = after
                .iter()
                .find(|line| is_refusal && line.change() < 0 && was_held(line.order))?;
            Some((refusal.order, release.order))
        })
    }
}
