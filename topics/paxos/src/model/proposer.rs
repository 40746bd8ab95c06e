//! The proposer of Paxos. It collects promises in phase 1, asks for votes in phase 2, and learns
//! from the answers which values are chosen.

use super::{
    AcceptorId, AcceptorSet, Ballot, Body, Config, Message, NO_BALLOT, ProposerId, Rule, SLOTS,
    Slots, Value, Vote, filled,
};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Phase {
    /// It has no ballot yet, or has given its ballot up.
    #[default]
    Idle,
    /// Phase 1: it collects promises.
    Preparing,
    /// Phase 2: it has a quorum of promises, and may propose.
    Leading,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Proposer {
    /// Its latest ballot. All fields up to `confirmations` describe this ballot.
    pub ballot: Ballot,
    pub phase: Phase,
    /// The highest ballot that a refusal has named, or `NO_BALLOT`.
    pub preempted_by: Ballot,
    /// The acceptors whose promises it has counted.
    pub promises: AcceptorSet,
    /// For each slot, the highest-numbered vote that these promises have reported.
    pub reported_votes: Slots<Vote>,
    /// The values for which it has asked for votes.
    pub proposals: Slots<Value>,
    /// For each slot, the acceptors that have answered `Accepted`.
    pub confirmations: [AcceptorSet; SLOTS],
    /// The values that it knows to be chosen.
    pub learned: Slots<Value>,
    /// The values that it wants to get chosen. A log's command leaves this list when it is chosen.
    pub inputs: Vec<Value>,
}

impl Proposer {
    /// The lowest ballot that belongs to this proposer and is above all that it knows of.
    pub fn next_ballot(&self, config: &Config, own_id: ProposerId) -> Ballot {
        let highest_known = self.ballot.max(self.preempted_by);
        let mut higher_ballots = highest_known.saturating_add(1)..Ballot::MAX;
        higher_ballots.find(|ballot| config.owner(*ballot) == own_id).unwrap_or(Ballot::MAX)
    }

    /// Phase 1a: forgets the previous ballot and begins a new one. The caller sends `Prepare`.
    pub fn begin_ballot(&mut self, ballot: Ballot) {
        *self = Proposer {
            ballot,
            phase: Phase::Preparing,
            learned: self.learned,
            inputs: std::mem::take(&mut self.inputs),
            ..Proposer::default()
        };
    }

    /// Whether it has begun something that it does not yet know to be chosen.
    pub fn has_work(&self, config: &Config) -> bool {
        if !config.is_log {
            return self.ballot != NO_BALLOT && self.learned[0].is_none();
        }
        let has_open_proposal =
            filled(&self.proposals).any(|(slot, _)| self.learned[slot].is_none());
        has_open_proposal || self.phase == Phase::Preparing || !self.inputs.is_empty()
    }

    /// Passes an acceptor's answer to its handler, unless it belongs to an earlier ballot. Returns
    /// the request that then goes to all acceptors, if any.
    pub fn receive(&mut self, config: &Config, answer: &Message) -> Option<Body> {
        if answer.ballot != self.ballot {
            return None;
        }
        match &answer.body {
            Body::Promise(votes) => return self.on_promise(config, answer.acceptor, votes),
            Body::Accepted(values) => self.on_accepted(config, answer.acceptor, values),
            Body::Refused(promised) => self.on_refused(*promised),
            Body::Prepare | Body::Accept(_) => debug_assert!(false, "a proposer gets only answers"),
        }
        None
    }

    /// Counts a promise. Returns the `Accept` of phase 2a if this promise completes a quorum.
    pub fn on_promise(
        &mut self,
        config: &Config,
        from: AcceptorId,
        votes: &Slots<Vote>,
    ) -> Option<Body> {
        if self.phase != Phase::Preparing {
            return None;
        }

        self.promises.insert(from);
        for (slot, vote) in filled(votes) {
            let is_best_report = match self.reported_votes[slot] {
                None => true,
                Some(best) => vote.ballot > best.ballot && config.obeys(Rule::PreferHighestBallot),
            };
            if is_best_report {
                self.reported_votes[slot] = Some(vote);
            }
        }

        if self.promises.len() < config.promise_quorum() {
            return None;
        }
        self.begin_phase_2(config)
    }

    /// Counts an acceptor's votes, and learns each value that now has a quorum.
    pub fn on_accepted(&mut self, config: &Config, from: AcceptorId, values: &Slots<Value>) {
        for (slot, value) in filled(values) {
            self.confirmations[slot].insert(from);
            if self.confirmations[slot].len() >= config.vote_quorum() {
                self.learned[slot] = Some(value);
                if config.is_log {
                    self.inputs.retain(|input| *input != value);
                }
            }
        }
    }

    /// Gives the ballot up if the acceptor has promised a higher one.
    ///
    /// A refusal can also name this very ballot, if the `Accept` has overtaken the `Prepare`. That
    /// is no reason to give up.
    pub fn on_refused(&mut self, promised: Ballot) {
        if promised > self.ballot {
            self.preempted_by = self.preempted_by.max(promised);
            self.phase = Phase::Idle;
        }
    }

    /// Phase 2a: proposes the reported values, and its own inputs in the slots that remain.
    /// Returns `None` if there is nothing to propose.
    fn begin_phase_2(&mut self, config: &Config) -> Option<Body> {
        self.phase = Phase::Leading;
        if config.obeys(Rule::AdoptReportedValue) {
            self.adopt_reported_values();
        }
        self.assign_slots_to_inputs(config);

        // The proposals have no gaps, so there are none if slot 0 is empty.
        if self.proposals[0].is_some() { Some(Body::Accept(self.proposals)) } else { None }
    }

    /// Proposes each reported value again, because it may be chosen already. A gap between them
    /// gets a no-op, so that the commands behind it can be applied.
    fn adopt_reported_values(&mut self) {
        let Some((last_reported, _)) = filled(&self.reported_votes).last() else { return };
        for slot in 0..=last_reported {
            let value = self.reported_votes[slot].map_or(Value::NoOp, |vote| vote.value);
            self.proposals[slot] = Some(value);
        }
    }

    /// Puts the inputs that have no slot yet into free slots, and returns these new proposals.
    /// Only a proposer in phase 2 may do this.
    pub fn assign_slots_to_inputs(&mut self, config: &Config) -> Slots<Value> {
        let slot_count = if config.is_log { SLOTS } else { 1 };
        let mut new_proposals = Slots::default();
        for &input in &self.inputs {
            let free_slot = self.proposals[..slot_count].iter().position(Option::is_none);
            if let Some(slot) = free_slot
                && !self.proposals.contains(&Some(input))
            {
                self.proposals[slot] = Some(input);
                new_proposals[slot] = Some(input);
            }
        }
        new_proposals
    }
}
