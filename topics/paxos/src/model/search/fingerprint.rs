//! Reduces a state of the search to one number, which holds all that decides which values can still
//! be chosen. States with the same fingerprint are searched only once.
//!
//! A fingerprint is a row of two-bit digits. That is enough for a ballot from 0 to `MAX_BALLOT`,
//! and for one of three proposers or none. It is packed by hand because the page waits while the
//! search stores and compares a fingerprint for every state.

use super::{MAX_BALLOT, State};
use crate::model::{AcceptorId, Ballot, Body, MAX_ACCEPTORS, NO_BALLOT, Phase, Value, Vote};

const DIGIT_BITS: u16 = 2;
/// An acceptor has a digit for its promise, one for its vote, and one for each ballot.
const ACCEPTOR_BITS: u16 = (2 + MAX_BALLOT) * DIGIT_BITS;

/// The digit for an acceptor's part in one ballot. It is 0 if none of these applies.
enum Participation {
    PreparePending = 1,
    AcceptPending = 2,
    Voted = 3,
}

impl State {
    pub(super) fn fingerprint(&self) -> u128 {
        let mut fingerprint = u128::from(self.has_lost_disk);
        let mut append = |value: u16, bits: u16| {
            fingerprint = (fingerprint << bits) | u128::from(value);
        };

        for proposer in &self.system.proposers {
            // A report matters only until the proposer has picked its value.
            let is_preparing = proposer.phase == Phase::Preparing;
            let report = if is_preparing { proposer.reported_votes[0] } else { None };
            append(proposer.ballot, DIGIT_BITS);
            append(ballot_of(report), DIGIT_BITS);
        }

        for ballot in 1..=MAX_BALLOT {
            let digit = match self.value_proposed_in(ballot) {
                Some(Value::Input { proposer, .. }) => u16::from(proposer) + 1,
                Some(Value::NoOp) | None => 0,
            };
            append(digit, DIGIT_BITS);
        }

        // Sorting makes the result independent of the acceptors' names.
        let mut acceptors = self.acceptor_fingerprints();
        acceptors.sort_unstable();
        for acceptor in acceptors {
            append(acceptor, ACCEPTOR_BITS);
        }
        fingerprint
    }

    /// For each acceptor: its promise, the ballot of its vote, and its `Participation` in each
    /// ballot, with ballot 1 in the lowest digit.
    pub(super) fn acceptor_fingerprints(&self) -> [u16; MAX_ACCEPTORS] {
        let mut fingerprints = [0; MAX_ACCEPTORS];
        for (fingerprint, acceptor) in fingerprints.iter_mut().zip(&self.system.acceptors) {
            let on_disk = (acceptor.promised << DIGIT_BITS) | ballot_of(acceptor.votes[0]);
            *fingerprint = on_disk << (MAX_BALLOT * DIGIT_BITS);
        }

        let mut set_digit = |acceptor: AcceptorId, ballot: Ballot, digit: Participation| {
            fingerprints[usize::from(acceptor)] |= (digit as u16) << ((ballot - 1) * DIGIT_BITS);
        };
        for request in &self.requests {
            let digit = match request.body {
                Body::Prepare => Participation::PreparePending,
                _ => Participation::AcceptPending,
            };
            set_digit(request.acceptor, request.ballot, digit);
        }
        for tally in &self.system.tallies {
            for voter in tally.voters.iter() {
                set_digit(voter, tally.vote.ballot, Participation::Voted);
            }
        }
        fingerprints
    }

    /// The value of a ballot, according to its votes or to an `Accept` that is under way.
    fn value_proposed_in(&self, ballot: Ballot) -> Option<Value> {
        if let Some(tally) = self.system.tally(0, ballot) {
            return Some(tally.vote.value);
        }
        self.requests.iter().find_map(|request| match request.body {
            Body::Accept(values) if request.ballot == ballot => values[0],
            _ => None,
        })
    }
}

/// A ballot has only one value, so its number is enough to identify a vote.
fn ballot_of(vote: Option<Vote>) -> Ballot {
    vote.map_or(NO_BALLOT, |vote| vote.ballot)
}
