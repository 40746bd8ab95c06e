//! A breadth-first search for the shortest run that chooses two values.
//!
//! Three things keep it small without hiding such a run. An answer arrives right after its request,
//! because a late answer says the same. A request that is refused, or a prepare that is no longer
//! needed, counts as lost. And states that differ only in the names of the acceptors are one state.

use super::{Ballot, Body, Config, Message, Phase, Rule, System, Value};
use std::collections::{BTreeSet, VecDeque};

/// The highest ballot that is tried.
pub const BALLOTS: Ballot = 3;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Step {
    /// This proposer begins a ballot.
    Begin(u8),
    /// A request arrives, and then its answer.
    Exchange(Message),
    /// This acceptor loses its disk. A run has at most one such step.
    LoseDisk(u8),
}

#[derive(Clone, Debug, Hash)]
pub struct Finding {
    /// `None` if no run chooses two values.
    pub run: Option<Vec<Step>>,
    pub states: u32,
    /// How many of them are first reached after 0, 1, 2 and more steps.
    pub levels: Vec<u32>,
}

#[derive(Clone)]
struct State {
    system: System,
    requests: Vec<Message>,
    has_lost_disk: bool,
}

/// Searches the runs of Paxos for one value, with up to five acceptors and three proposers.
pub fn shortest_conflict(config: Config) -> Finding {
    let start = State { system: System::new(config), requests: Vec::new(), has_lost_disk: false };
    let mut seen: BTreeSet<_> = Some(start.key()).into_iter().collect();
    // For each state but the first: its predecessor's place in this list, and the step from there.
    let mut trail: Vec<(Option<usize>, Step)> = Vec::new();
    let mut levels = vec![1];
    let mut queue = VecDeque::from([(start, None, 0)]);
    while let Some((state, place, level)) = queue.pop_front() {
        for step in state.steps() {
            let next = state.after(step);
            if !seen.insert(next.key()) {
                continue;
            }
            levels.resize(level + 2, 0);
            levels[level + 1] += 1;
            trail.push((place, step));
            let place = Some(trail.len() - 1);
            if next.system.conflict().is_some() {
                let mut run: Vec<_> =
                    std::iter::successors(place, |at| trail[*at].0).map(|at| trail[at].1).collect();
                run.reverse();
                return Finding { run: Some(run), states: seen.len() as u32, levels };
            }
            queue.push_back((next, place, level + 1));
        }
    }
    Finding { run: None, states: seen.len() as u32, levels }
}

impl State {
    fn steps(&self) -> Vec<Step> {
        let System { config, acceptors, proposers, .. } = &self.system;
        let keys = self.acceptor_keys();
        let has_no_twin =
            |acceptor: u8| !keys[..acceptor.into()].contains(&keys[usize::from(acceptor)]);
        let is_granted = |request: &Message| {
            let mut acceptor = acceptors[usize::from(request.acceptor)];
            !matches!(acceptor.answer(config, request.ballot, &request.body), Body::Refused(_))
        };
        let useful = self
            .requests
            .iter()
            .filter(|request| has_no_twin(request.acceptor) && is_granted(request));
        let mut steps: Vec<_> = useful.map(|request| Step::Exchange(*request)).collect();
        let able = (0..)
            .zip(proposers)
            .filter(|(index, proposer)| proposer.next_ballot(config, *index) <= BALLOTS);
        steps.extend(able.map(|(index, _)| Step::Begin(index)));
        // An acceptor that retires is no different from one whose messages are lost.
        if !config.obeys(Rule::Disk) && !self.has_lost_disk {
            steps.extend((0..config.acceptors).map(Step::LoseDisk));
        }
        steps
    }

    fn after(&self, step: Step) -> State {
        let mut next = self.clone();
        match step {
            Step::Begin(proposer) => next.requests.extend(next.system.begin(proposer)),
            Step::Exchange(request) => {
                next.requests.retain(|other| *other != request);
                for answer in next.system.deliver(&request) {
                    next.requests.extend(next.system.deliver(&answer));
                }
            }
            Step::LoseDisk(acceptor) => {
                next.system.lose_disk(acceptor);
                next.has_lost_disk = true;
            }
        }
        let is_preparing = |ballot| {
            next.system
                .proposers
                .iter()
                .any(|it| (it.ballot, it.phase) == (ballot, Phase::Preparing))
        };
        next.requests
            .retain(|request| request.body != Body::Prepare || is_preparing(request.ballot));
        next
    }

    /// For each acceptor, as digits of two bits: its promise, the ballot of its vote, and its part
    /// in each ballot.
    fn acceptor_keys(&self) -> [u16; 5] {
        let mut keys = [0; 5];
        for (key, acceptor) in keys.iter_mut().zip(&self.system.acceptors) {
            *key = (acceptor.promised << 2 | acceptor.votes[0].map_or(0, |vote| vote.ballot))
                << (2 * BALLOTS);
        }
        let mut mark = |acceptor: u8, ballot: Ballot, digit: u16| {
            keys[usize::from(acceptor)] |= digit << (2 * (ballot - 1))
        };
        for request in &self.requests {
            mark(
                request.acceptor,
                request.ballot,
                if request.body == Body::Prepare { 1 } else { 2 },
            );
        }
        for poll in &self.system.polls {
            poll.voters.members().for_each(|voter| mark(voter, poll.vote.ballot, 3));
        }
        keys
    }

    /// All that decides which values can still be chosen. A ballot has only one value, so a vote is
    /// known by its ballot.
    fn key(&self) -> u128 {
        let mut key = u128::from(self.has_lost_disk);
        for proposer in &self.system.proposers {
            let report = proposer.reports[0].filter(|_| proposer.phase == Phase::Preparing);
            key =
                key << 4 | u128::from(proposer.ballot << 2 | report.map_or(0, |vote| vote.ballot));
        }
        for ballot in 1..=BALLOTS {
            let value = self.system.poll(0, ballot).map(|poll| poll.vote.value).or_else(|| {
                self.requests.iter().find_map(|request| match request.body {
                    Body::Accept(values) if request.ballot == ballot => values[0],
                    _ => None,
                })
            });
            key = key << 2
                | if let Some(Value::Wish { proposer, .. }) = value {
                    u128::from(proposer) + 1
                } else {
                    0
                };
        }
        let mut acceptors = self.acceptor_keys();
        acceptors.sort_unstable();
        acceptors.iter().fold(key, |key, acceptor| key << 10 | u128::from(*acceptor))
    }
}
