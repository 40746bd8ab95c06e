//! The transitions that make a commit atomic. The protocols take them when messages arrive or
//! timers fire, and `search` takes them in every possible order.

use super::{Entry, insert};
use cluster::{NodeId, NodeSet};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Outcome {
    Commit,
    Abort,
}

impl Outcome {
    pub fn word(self) -> &'static str {
        match self {
            Outcome::Commit => "commit",
            Outcome::Abort => "abort",
        }
    }
}

/// The state of the transaction in one database. A transition returns `None` if it is not allowed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum State {
    Working,
    Prepared,
    Precommitted,
    Ended(Outcome),
}

impl State {
    pub fn of(log: &[Entry]) -> State {
        log.iter().fold(State::Working, |state, entry| match entry {
            Entry::Prepared => State::Prepared,
            Entry::Precommit => State::Precommitted,
            Entry::Decided(outcome) => State::Ended(*outcome),
            _ => state,
        })
    }

    pub fn is_in_doubt(self) -> bool {
        matches!(self, State::Prepared | State::Precommitted)
    }

    pub fn outcome(self) -> Option<Outcome> {
        if let State::Ended(outcome) = self { Some(outcome) } else { None }
    }

    pub fn prepare(self) -> Option<State> {
        (self == State::Working).then_some(State::Prepared)
    }

    /// A database may abort on its own only until it has prepared.
    pub fn give_up(self) -> Option<State> {
        (self == State::Working).then_some(State::Ended(Outcome::Abort))
    }

    /// Applies an outcome. A database that has not prepared can only abort.
    pub fn obey(self, outcome: Outcome) -> Option<State> {
        if self.is_in_doubt() {
            Some(State::Ended(outcome))
        } else if outcome == Outcome::Abort {
            self.give_up()
        } else {
            None
        }
    }
}

/// A coordinator's count of the votes, and its decision.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Votes {
    pub yes: NodeSet,
    pub decision: Option<Outcome>,
}

impl Votes {
    /// Records a yes. Returns whether this vote was the last one missing.
    pub fn count_yes(&mut self, from: NodeId, all: NodeSet) -> bool {
        let was_complete = self.yes == all;
        if self.decision.is_none() {
            insert(&mut self.yes, from);
        }
        !was_complete && self.yes == all
    }

    /// Returns whether the decision was allowed: there is only one, and a commit needs a yes from
    /// `all`.
    pub fn decide(&mut self, outcome: Outcome, all: NodeSet) -> bool {
        let is_allowed = self.decision.is_none() && (outcome == Outcome::Abort || self.yes == all);
        if is_allowed {
            self.decision = Some(outcome);
        }
        is_allowed
    }
}
