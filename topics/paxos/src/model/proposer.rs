//! The proposer of Paxos. It collects promises in phase 1, asks for votes in phase 2, and learns
//! from the answers which values are chosen.

use super::{
    AcceptorId, AcceptorSet, Ballot, Body, Config, Message, NO_BALLOT, ProposerId, Rule, SLOTS,
    Slots, Value, Vote, filled,
};
use sim::trace;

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
// ANCHOR: proposer
pub struct Proposer {
    /// Its latest ballot. It survives a crash, so none is used twice.
    pub ballot: Ballot,
    pub phase: Phase,
    /// The highest ballot that a refusal has named, or `NO_BALLOT`.
    pub preempted_by: Ballot,
    /// The acceptors that have promised this ballot.
    pub promises: AcceptorSet,
    /// The highest-numbered vote that their promises have reported.
    pub reported_votes: Slots<Vote>,
    /// The value for which it has asked for votes in this ballot.
    pub proposals: Slots<Value>,
    /// The acceptors that have answered `Accepted` in this ballot.
    pub confirmations: [AcceptorSet; SLOTS],
    /// The value that it knows to be chosen.
    pub learned: Slots<Value>,
    /// What it wants to get chosen: one value, or a log's open commands.
    pub inputs: Vec<Value>,
}

impl Proposer {
    /// Phase 1a. Returns the request that goes to all acceptors.
    pub fn start(&mut self, config: &Config, own_id: ProposerId) -> Body {
        let ballot = self.next_ballot(config, own_id);
        trace!("next-ballot", "{ballot}");
        self.begin_ballot(ballot);
        trace!("prepare");
        Body::Prepare
    }

    /// The lowest of its own ballots above all that it knows of.
    pub fn next_ballot(&self, config: &Config, own_id: ProposerId) -> Ballot {
        let highest_known = self.ballot.max(self.preempted_by);
        let mut higher = highest_known.saturating_add(1)..Ballot::MAX;
        let is_own = |ballot: &Ballot| config.owner(*ballot) == own_id;
        higher.find(is_own).unwrap_or(Ballot::MAX)
    }

    /// Forgets all that belongs to the previous ballot.
    pub fn begin_ballot(&mut self, ballot: Ballot) {
        *self = Proposer {
            ballot,
            phase: Phase::Preparing,
            learned: self.learned,
            inputs: std::mem::take(&mut self.inputs),
            ..Proposer::default()
        };
    }

    /// Handles an answer. Returns a request for all acceptors, if any.
    pub fn receive(&mut self, config: &Config, answer: &Message) -> Option<Body> {
        let is_stale = answer.ballot != self.ballot;
        trace!("is-stale", is_stale);
        if is_stale {
            return None;
        }
        let from = answer.acceptor;
        match &answer.body {
            Body::Promise(votes) => return self.on_promise(config, from, votes),
            Body::Accepted(values) => self.on_accepted(config, from, values),
            Body::Refused(promised) => self.on_refused(*promised),
            Body::Prepare | Body::Accept(_) => debug_assert!(false, "not an answer"),
        }
        None
    }

    /// Counts a promise, and begins phase 2 if it completes a quorum.
    pub fn on_promise(
        &mut self,
        config: &Config,
        from: AcceptorId,
        votes: &Slots<Vote>,
    ) -> Option<Body> {
        let is_late = self.phase != Phase::Preparing;
        trace!("is-late", is_late);
        if is_late {
            return None;
        }

        self.promises.insert(from);
        trace!("count-promise", "{} of {}", self.promises.len(), config.acceptors);
        for (slot, vote) in filled(votes) {
            let is_highest = self.reported_votes[slot].is_none_or(|reported| {
                vote.ballot > reported.ballot && config.obeys(Rule::PreferHighestBallot)
            });
            if is_highest {
                self.reported_votes[slot] = Some(vote);
                trace!("report", "{vote}");
            }
        }

        let has_quorum = self.promises.len() >= config.promise_quorum();
        trace!("has-promises", has_quorum);
        if has_quorum { self.begin_phase_2(config) } else { None }
    }

    /// Phase 2a: picks the value, and asks for votes.
    fn begin_phase_2(&mut self, config: &Config) -> Option<Body> {
        self.phase = Phase::Leading;
        if config.is_log {
            return self.propose_log(config);
        }

        if let Some(reported) = self.reported_votes[0]
            && config.obeys(Rule::AdoptReportedValue)
        {
            // This value may be chosen already.
            self.proposals[0] = Some(reported.value);
            trace!("adopt", "{}", reported.value);
        } else {
            let input = *self.inputs.first()?;
            self.proposals[0] = Some(input);
            trace!("own-input", "{input}");
        }
        let accept = Body::Accept(self.proposals);
        trace!("send-accept");
        Some(accept)
    }

    /// Counts a vote, and learns the value if a quorum has voted for it.
    pub fn on_accepted(&mut self, config: &Config, from: AcceptorId, values: &Slots<Value>) {
        for (slot, value) in filled(values) {
            let confirmations = &mut self.confirmations[slot];
            confirmations.insert(from);
            let has_quorum = confirmations.len() >= config.vote_quorum();
            trace!("has-votes", has_quorum);
            if has_quorum {
                self.learned[slot] = Some(value);
                trace!("learn", "{value}");
                self.finish_log_command(config, value);
            }
        }
    }

    /// Gives the ballot up. But a refusal can also name this very ballot, if the `Accept` has
    /// overtaken the `Prepare`.
    pub fn on_refused(&mut self, promised: Ballot) {
        let is_preempted = promised > self.ballot;
        trace!("is-preempted", is_preempted);
        if is_preempted {
            self.preempted_by = self.preempted_by.max(promised);
            self.phase = Phase::Idle;
            trace!("give-up");
        }
    }
}
// ANCHOR_END: proposer

impl Proposer {
    /// Whether it has begun something that it does not yet know to be chosen.
    pub fn has_work(&self, config: &Config) -> bool {
        if !config.is_log {
            return self.ballot != NO_BALLOT && self.learned[0].is_none();
        }
        let has_open_proposal =
            filled(&self.proposals).any(|(slot, _)| self.learned[slot].is_none());
        has_open_proposal || self.phase == Phase::Preparing || !self.inputs.is_empty()
    }

    /// Phase 2a of Multi-Paxos: proposes the reported values, and its own inputs in the slots that
    /// remain. Returns `None` if there is nothing to propose.
    fn propose_log(&mut self, config: &Config) -> Option<Body> {
        if config.obeys(Rule::AdoptReportedValue) {
            self.adopt_reported_values();
        }
        self.assign_slots_to_inputs(config);

        // The proposals have no gaps, so there are none if slot 0 is empty.
        if self.proposals[0].is_some() { Some(Body::Accept(self.proposals)) } else { None }
    }

    /// In Multi-Paxos, a chosen command needs no further slot.
    fn finish_log_command(&mut self, config: &Config, chosen: Value) {
        if config.is_log {
            self.inputs.retain(|input| *input != chosen);
        }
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
