//! The acceptor of Paxos. It promises in phase 1 and votes in phase 2, and never acts on its own.

use super::{Ballot, Body, Config, Rule, Slots, Value, Vote, filled};

/// All of this state is on the acceptor's disk before it answers, so it survives a crash.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Acceptor {
    /// The highest ballot that it has promised (`maxBal` in Lamport's `Paxos.tla`).
    pub promised: Ballot,
    /// Its latest vote in each slot (`maxVBal` and `maxVal`).
    pub votes: Slots<Vote>,
}

impl Acceptor {
    /// Passes a request to its handler, and returns the answer.
    pub fn answer(&mut self, config: &Config, ballot: Ballot, request: &Body) -> Body {
        match request {
            Body::Prepare => self.on_prepare(ballot),
            Body::Accept(values) => self.on_accept(config, ballot, values),
            Body::Promise(_) | Body::Accepted(_) | Body::Refused(_) => {
                debug_assert!(false, "an acceptor gets only requests");
                Body::Refused(self.promised)
            }
        }
    }

    /// Phase 1b: promises a ballot that is higher than all it has promised, and reports its votes.
    pub fn on_prepare(&mut self, ballot: Ballot) -> Body {
        if ballot <= self.promised {
            return Body::Refused(self.promised);
        }
        self.promised = ballot;
        Body::Promise(self.votes)
    }

    /// Phase 2b: votes for the values, unless it has promised a higher ballot.
    pub fn on_accept(&mut self, config: &Config, ballot: Ballot, values: &Slots<Value>) -> Body {
        if ballot < self.promised && config.obeys(Rule::KeepPromises) {
            return Body::Refused(self.promised);
        }

        // The acceptor may have missed this ballot's `Prepare`. If it did not promise now, a late
        // `Accept` of a lower ballot could replace this vote.
        if config.obeys(Rule::VoteIsPromise) {
            self.promised = self.promised.max(ballot);
        }

        for (slot, value) in filled(values) {
            self.votes[slot] = Some(Vote { ballot, value });
        }
        Body::Accepted(*values)
    }
}
