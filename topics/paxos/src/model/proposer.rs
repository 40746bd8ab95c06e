//! The proposer, which runs ballots and learns what they choose.

use super::{Ballot, Body, Config, Group, Message, Rule, SLOTS, Slots, Value, Vote, filled};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Phase {
    /// It has no ballot yet, or was refused.
    #[default]
    Idle,
    /// Phase 1: it collects promises.
    Preparing,
    /// Phase 2: it has a quorum of promises, and may propose.
    Leading,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Proposer {
    pub ballot: Ballot,
    pub phase: Phase,
    /// The highest ballot that a refusal has named.
    pub rival: Ballot,
    pub promises: Group,
    /// For each slot, the reported vote that counts.
    pub reports: Slots<Vote>,
    pub proposals: Slots<Value>,
    /// For each slot, the acceptors that have answered “accepted” in this ballot.
    pub confirmations: [Group; SLOTS],
    /// The values that it knows to be chosen.
    pub learned: Slots<Value>,
    /// Its own values. A command leaves this list when it is chosen.
    pub wishes: Vec<Value>,
}

impl Proposer {
    /// The lowest ballot of proposer `index` above all that it knows of.
    pub fn next_ballot(&self, config: &Config, index: u8) -> Ballot {
        let known = self.ballot.max(self.rival);
        (known.saturating_add(1)..Ballot::MAX)
            .find(|ballot| config.owner(*ballot) == index)
            .unwrap_or(Ballot::MAX)
    }

    pub fn begin(&mut self, ballot: Ballot) {
        let wishes = std::mem::take(&mut self.wishes);
        *self = Proposer {
            ballot,
            phase: Phase::Preparing,
            learned: self.learned,
            wishes,
            ..Proposer::default()
        };
    }

    /// Whether its ballot has not yet ended with everything chosen.
    pub fn has_work(&self, config: &Config) -> bool {
        let is_open = filled(&self.proposals).any(|(slot, _)| self.learned[slot].is_none());
        match config.is_log {
            true => is_open || self.phase == Phase::Preparing || !self.wishes.is_empty(),
            false => self.ballot > 0 && self.learned[0].is_none(),
        }
    }

    /// Takes an answer. Returns the request that then goes to all acceptors, if any.
    pub fn receive(&mut self, config: &Config, answer: &Message) -> Option<Body> {
        if answer.ballot != self.ballot {
            return None;
        }
        match &answer.body {
            Body::Promise(votes) if self.phase == Phase::Preparing => {
                self.promises.add(answer.acceptor);
                for (slot, vote) in filled(votes) {
                    if self.reports[slot].is_none_or(|known| {
                        vote.ballot > known.ballot && config.obeys(Rule::Highest)
                    }) {
                        self.reports[slot] = Some(vote);
                    }
                }
                if self.promises.size() >= config.promise_quorum() {
                    return self.lead(config);
                }
            }
            Body::Accepted(values) => {
                for (slot, value) in filled(values) {
                    self.confirmations[slot].add(answer.acceptor);
                    if self.confirmations[slot].size() >= config.quorum() {
                        self.learned[slot] = Some(value);
                        self.wishes.retain(|wish| !config.is_log || *wish != value);
                    }
                }
            }
            // A prepare that its own accept has overtaken is refused too, which is no reason to
            // give up.
            Body::Refused(promised) if *promised > self.ballot => {
                self.rival = self.rival.max(*promised);
                self.phase = Phase::Idle;
            }
            _ => {}
        }
        None
    }

    /// Proposes the reported values again, no-ops in the gaps between them, and then its own
    /// values.
    fn lead(&mut self, config: &Config) -> Option<Body> {
        self.phase = Phase::Leading;
        if config.obeys(Rule::Adopt) {
            let used = filled(&self.reports).last().map_or(0, |(slot, _)| slot + 1);
            for slot in 0..used {
                self.proposals[slot] =
                    Some(self.reports[slot].map_or(Value::NoOp, |vote| vote.value));
            }
        }
        self.place_wishes(config);
        self.proposals[0].map(|_| Body::Accept(self.proposals))
    }

    /// Puts the wishes that have no slot yet into free slots, and returns those slots. Only a
    /// leader may do this.
    pub fn place_wishes(&mut self, config: &Config) -> Slots<Value> {
        let slots = if config.is_log { SLOTS } else { 1 };
        let mut placed = Slots::default();
        for wish in self.wishes.iter().map(|wish| Some(*wish)) {
            let free = self.proposals[..slots].iter().position(Option::is_none);
            if let Some(slot) = free.filter(|_| !self.proposals.contains(&wish)) {
                self.proposals[slot] = wish;
                placed[slot] = wish;
            }
        }
        placed
    }
}
