//! A small model checker: a breadth-first search for the shortest run of Paxos that chooses two
//! different values.
//!
//! Three shortcuts keep the number of states small without hiding such a run:
//!
//! - An answer arrives right after its request, because a late answer would say the same.
//! - A request that would be refused, or a `Prepare` that is no longer needed, counts as lost.
//! - States that differ only in the names of the acceptors are one state (see `fingerprint`).

mod fingerprint;

use super::{AcceptorId, Ballot, Body, Config, Message, Phase, ProposerId, Rule, System};
use std::collections::{BTreeSet, VecDeque};

/// The highest ballot that is tried.
pub const MAX_BALLOT: Ballot = 3;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Step {
    BeginBallot(ProposerId),
    /// This request arrives, and then its answer.
    Exchange(Message),
    /// A run has at most one such step.
    LoseDisk(AcceptorId),
}

#[derive(Clone, Debug, Hash)]
pub struct SearchResult {
    /// The shortest run that chooses two values, if there is one.
    pub counterexample: Option<Vec<Step>>,
    /// The number of distinct states that were reached.
    pub states: u32,
    /// How many of them were first reached after 0, 1, 2, … steps.
    pub states_by_depth: Vec<u32>,
}

#[derive(Clone)]
struct State {
    system: System,
    /// The requests that are sent but not yet delivered.
    requests: Vec<Message>,
    has_lost_disk: bool,
}

/// How the search first reached a state. All edges are kept in one list, and refer to each other by
/// their indexes in it.
struct Edge {
    /// The edge that leads to the state before `step`, or `None` if that is the initial state.
    previous: Option<usize>,
    step: Step,
}

/// A state whose successors are still to be explored.
struct Unexplored {
    state: State,
    /// The edge that leads to it, or `None` for the initial state.
    edge: Option<usize>,
    depth: usize,
}

/// Searches the runs of Paxos for one value, with up to five acceptors and three proposers.
pub fn shortest_conflict(config: Config) -> SearchResult {
    let initial = State { system: System::new(config), requests: Vec::new(), has_lost_disk: false };
    let mut seen = BTreeSet::new();
    seen.insert(initial.fingerprint());
    let mut edges = Vec::new();
    let mut states_by_depth = vec![1];
    let mut queue = VecDeque::from([Unexplored { state: initial, edge: None, depth: 0 }]);

    while let Some(current) = queue.pop_front() {
        for step in current.state.possible_steps() {
            let state = current.state.after(step);
            let is_new = seen.insert(state.fingerprint());
            if !is_new {
                continue;
            }

            let depth = current.depth + 1;
            states_by_depth.resize(depth + 1, 0);
            states_by_depth[depth] += 1;
            let edge = edges.len();
            edges.push(Edge { previous: current.edge, step });

            if state.system.conflict().is_some() {
                let counterexample = Some(steps_up_to(edge, &edges));
                return SearchResult { counterexample, states: seen.len() as u32, states_by_depth };
            }
            queue.push_back(Unexplored { state, edge: Some(edge), depth });
        }
    }
    SearchResult { counterexample: None, states: seen.len() as u32, states_by_depth }
}

/// The run from the initial state that ends with this edge.
fn steps_up_to(last_edge: usize, edges: &[Edge]) -> Vec<Step> {
    let mut steps = Vec::new();
    let mut edge = Some(last_edge);
    while let Some(index) = edge {
        steps.push(edges[index].step);
        edge = edges[index].previous;
    }
    steps.reverse();
    steps
}

impl State {
    fn possible_steps(&self) -> Vec<Step> {
        let config = &self.system.config;
        let mut steps = Vec::with_capacity(self.requests.len() + self.system.proposers.len());

        // Among acceptors in the same situation, it is enough to try the first.
        let fingerprints = self.acceptor_fingerprints();
        for request in &self.requests {
            let acceptor = usize::from(request.acceptor);
            let repeats_earlier_acceptor =
                fingerprints[..acceptor].contains(&fingerprints[acceptor]);
            if !repeats_earlier_acceptor && !self.would_be_refused(request) {
                steps.push(Step::Exchange(*request));
            }
        }

        for (id, proposer) in (0..).zip(&self.system.proposers) {
            if proposer.next_ballot(config, id) <= MAX_BALLOT {
                steps.push(Step::BeginBallot(id));
            }
        }

        // An acceptor that retires is no different from one whose messages are lost, so a lost
        // disk matters only without that rule.
        if !config.obeys(Rule::RetireAfterDiskLoss) && !self.has_lost_disk {
            steps.extend((0..config.acceptors).map(Step::LoseDisk));
        }
        steps
    }

    fn would_be_refused(&self, request: &Message) -> bool {
        let mut acceptor_copy = self.system.acceptors[usize::from(request.acceptor)];
        let answer = acceptor_copy.answer(&self.system.config, request.ballot, &request.body);
        matches!(answer, Body::Refused(_))
    }

    fn after(&self, step: Step) -> State {
        let mut next = self.clone();
        match step {
            Step::BeginBallot(proposer) => next.requests.extend(next.system.begin_ballot(proposer)),
            Step::Exchange(request) => {
                next.requests.retain(|pending| *pending != request);
                for answer in next.system.deliver(&request) {
                    next.requests.extend(next.system.deliver(&answer));
                }
            }
            Step::LoseDisk(acceptor) => {
                next.system.lose_disk(acceptor);
                next.has_lost_disk = true;
            }
        }
        next.drop_needless_prepares();
        next
    }

    /// Drops each `Prepare` whose proposer no longer collects promises for its ballot.
    fn drop_needless_prepares(&mut self) {
        let is_in_phase_1 = |ballot| {
            let mut proposers = self.system.proposers.iter();
            proposers
                .any(|proposer| proposer.ballot == ballot && proposer.phase == Phase::Preparing)
        };
        self.requests
            .retain(|request| request.body != Body::Prepare || is_in_phase_1(request.ballot));
    }
}
