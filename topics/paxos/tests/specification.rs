//! The model's acceptor and proposer against the state counts that are published for Lamport's
//! `Paxos.tla`, in the `manifest.json` files of github.com/tlaplus/Examples. There, a message that
//! was sent can arrive any number of times.

use super::runs;
use paxos::model::{Acceptor, Ballot, Body, Config, Message, Proposer, Value};
use std::collections::BTreeSet;

/// The specification sends a request to all acceptors at once. Here, it is addressed to the first.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct State {
    acceptors: Vec<Acceptor>,
    sent: BTreeSet<Message>,
}

struct Case {
    config: Config,
    values: u8,
    ballots: Ballot,
}

impl Case {
    fn successors(&self, state: &State) -> Vec<State> {
        let with = |message| {
            let mut next = state.clone();
            next.sent.insert(message);
            next
        };
        let mut found = Vec::new();
        for ballot in 1..=self.ballots {
            let requests = self.proposals(state, ballot).into_iter().chain([Body::Prepare]);
            found.extend(requests.map(|body| with(Message { ballot, acceptor: 0, body })));
        }
        for request in state.sent.iter().filter(|message| message.is_request()) {
            for (index, mut acceptor) in (0..).zip(state.acceptors.iter().copied()) {
                let body = acceptor.answer(&self.config, request.ballot, &request.body);
                if !matches!(body, Body::Refused(_)) {
                    let mut next = with(Message { ballot: request.ballot, acceptor: index, body });
                    next.acceptors[usize::from(index)] = acceptor;
                    found.push(next);
                }
            }
        }
        found
    }

    /// What a proposer with any wish sends after hearing from any subset of the acceptors.
    fn proposals(&self, state: &State, ballot: Ballot) -> Vec<Body> {
        let of_ballot = || state.sent.iter().filter(move |message| message.ballot == ballot);
        if of_ballot().any(|message| matches!(message.body, Body::Accept(_))) {
            return Vec::new();
        }
        let mut found = Vec::new();
        for wish in 0..self.values {
            for subset in 0..1u8 << self.config.acceptors {
                let mut proposer = Proposer {
                    wishes: vec![Value::Wish { proposer: wish, number: 0 }],
                    ..Proposer::default()
                };
                proposer.begin(ballot);
                let heard = of_ballot().filter(|it| {
                    matches!(it.body, Body::Promise(_)) && subset >> it.acceptor & 1 == 1
                });
                found.extend(heard.filter_map(|promise| proposer.receive(&self.config, promise)));
            }
        }
        found
    }

    /// The number of distinct states, and the depth of the search.
    fn explore(&self) -> (usize, usize) {
        let start = State {
            acceptors: vec![Acceptor::default(); self.config.acceptors.into()],
            sent: BTreeSet::new(),
        };
        let mut seen = BTreeSet::from([start.clone()]);
        let mut level = vec![start];
        let mut depth = 0;
        while !level.is_empty() {
            depth += 1;
            let next = level.iter().flat_map(|state| self.successors(state));
            level = next.filter(|state| seen.insert(state.clone())).collect();
        }
        (seen.len(), depth)
    }
}

#[test]
fn the_states_are_as_many_as_the_model_checker_tlc_counts() {
    // `Paxos/MCPaxos.cfg`, and `PaxosHowToWinATuringAward/MCPaxosTiny.cfg`.
    let published = [(1, 1, (25, 9)), (3, 2, (3_921, 17))];
    for (acceptors, values, counts) in published {
        let config =
            Config { acceptors, proposers: 2, is_log: false, without: None, is_flexible: false };
        assert_eq!(Case { config, values, ballots: 2 }.explore(), counts);
    }
    runs::agrees(
        "exhaustive searches: the published model checks of Lamport’s Paxos.tla, on the number of \
         states and the depth; they have two ballots, and one or three acceptors",
        published.len(),
    );
}
