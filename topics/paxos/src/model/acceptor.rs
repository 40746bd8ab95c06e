//! The acceptor of Paxos. It promises in phase 1 and votes in phase 2, and never acts on its own.

use super::{Ballot, Body, Config, Rule, Slots, Value, Vote, filled};
use sim::trace;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
// ANCHOR: acceptor
/// All of this is on disk before the acceptor answers, so it survives a crash.
pub struct Acceptor {
    /// The highest ballot that it has promised (`maxBal` in Lamport's `Paxos.tla`).
    pub promised: Ballot,
    /// Its latest vote in each slot of a log. One decree uses only slot 0.
    pub votes: Slots<Vote>,
}

impl Acceptor {
    /// Phase 1b: promises to refuse lower ballots, and reports its vote.
    pub fn on_prepare(&mut self, ballot: Ballot) -> Body {
        let is_too_low = ballot <= self.promised;
        trace!("prepare-too-low", is_too_low);
        if is_too_low {
            trace!("refuse-prepare");
            return Body::Refused(self.promised);
        }
        self.promised = ballot;
        trace!("promise", "{ballot}");
        Body::Promise(self.votes)
    }

    /// Phase 2b: votes, unless it has promised a higher ballot. `config.obeys` is always true,
    /// except in the lessons that switch a rule off.
    pub fn on_accept(&mut self, config: &Config, ballot: Ballot, values: &Slots<Value>) -> Body {
        let is_too_low = ballot < self.promised;
        trace!("accept-too-low", is_too_low);
        if is_too_low && config.obeys(Rule::KeepPromises) {
            trace!("refuse-accept");
            return Body::Refused(self.promised);
        }

        // It may have missed this ballot's `Prepare`. If it did not promise now, a late `Accept` of
        // a lower ballot could replace this vote.
        if config.obeys(Rule::VoteIsPromise) {
            self.promised = self.promised.max(ballot);
        }
        for (slot, value) in filled(values) {
            self.votes[slot] = Some(Vote { ballot, value });
            trace!("cast-vote", "{}", Vote { ballot, value });
        }
        Body::Accepted(*values)
    }
}
// ANCHOR_END: acceptor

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
}
