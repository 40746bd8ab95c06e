//! Tests the search for a run that chooses two values. It must find none with all rules of Paxos,
//! and one without any single rule. Its runs must be as short as those of a slower reference search
//! that takes none of its shortcuts.

use super::runs;
use paxos::model::search::{MAX_BALLOT, Step, shortest_conflict};
use paxos::model::{Ballot, Body, Config, Message, Phase, Rule, System};
use std::collections::BTreeSet;
use std::hash::{DefaultHasher, Hash, Hasher};

/// Each rule, and its spelling in links.
const RULES: [(Rule, &str); 6] = [
    (Rule::MajorityQuorums, "majority"),
    (Rule::KeepPromises, "promise"),
    (Rule::AdoptReportedValue, "adopt"),
    (Rule::PreferHighestBallot, "highest"),
    (Rule::VoteIsPromise, "raise"),
    (Rule::RetireAfterDiskLoss, "disk"),
];

fn config(acceptors: u8, proposers: u8, without: Option<Rule>) -> Config {
    Config { acceptors, proposers, is_log: false, without, is_flexible: false }
}

#[test]
fn with_all_rules_no_run_chooses_two_values() {
    for (acceptors, proposers) in [(3, 2), (3, 3), (4, 2), (4, 3), (5, 2), (5, 3)] {
        let result = shortest_conflict(config(acceptors, proposers, None));
        assert!(result.counterexample.is_none() && result.states > 100, "{result:?}");
        assert_eq!(result.states_by_depth.iter().sum::<u32>(), result.states);
    }
}

#[test]
fn flexible_quorums_are_safe_with_fewer_votes_than_a_majority() {
    for (acceptors, votes, promises) in [(3, 1, 3), (4, 2, 3), (5, 2, 4)] {
        let flexible = Config { is_flexible: true, ..config(acceptors, 3, None) };
        assert_eq!((flexible.vote_quorum(), flexible.promise_quorum()), (votes, promises));

        let result = shortest_conflict(flexible);
        assert!(result.counterexample.is_none() && result.states > 100, "{result:?}");
    }
}

#[test]
fn without_any_one_rule_the_replayed_counterexample_chooses_two_values() {
    for (rule, key) in RULES {
        for (acceptors, proposers) in [(3, 2), (3, 3), (4, 2), (5, 2), (5, 3)] {
            let link = format!(
                "paxos?without={key}&acceptors={acceptors}&proposers={proposers}&do=0:search"
            );
            // Two majorities of four share two acceptors, and only one of them can lose its vote.
            let is_safe =
                acceptors == 4 && matches!(rule, Rule::RetireAfterDiskLoss | Rule::VoteIsPromise);
            assert_eq!(runs::broken(&link).contains(&"one-value"), !is_safe, "{link}");
        }
    }
}

#[test]
fn the_shortcuts_hide_no_shorter_run() {
    for (rule, key) in testkit::tier::sample(RULES) {
        let config = config(3, 2, Some(rule));
        let run = shortest_conflict(config).counterexample.expect("a run");
        // In the reference search, the answer to each `Prepare` is a step of its own.
        let promises = run
            .iter()
            .filter(|step| matches!(step, Step::Exchange(request) if request.body == Body::Prepare))
            .count();

        let with_two_ballots = fewest_steps_without_shortcuts(config, 2);
        let needs_three_ballots = matches!(rule, Rule::PreferHighestBallot | Rule::VoteIsPromise);
        assert_eq!(with_two_ballots.is_none(), needs_three_ballots, "{key}");

        let fewest =
            with_two_ballots.or_else(|| fewest_steps_without_shortcuts(config, MAX_BALLOT));
        assert_eq!(fewest, Some(run.len() + promises), "{key}");
    }
    if testkit::tier::is_full() {
        assert_eq!(fewest_steps_without_shortcuts(config(3, 2, None), 2), None);
    }
}

/// The reference search: the fewest steps to two chosen values, if each request and each promise
/// arrives on its own, at any time.
fn fewest_steps_without_shortcuts(config: Config, max_ballot: Ballot) -> Option<usize> {
    let initial = State {
        system: System::new(config),
        in_flight: Vec::new(),
        can_lose_disk: !config.obeys(Rule::RetireAfterDiskLoss),
    };
    // Only hashes are kept, to save memory.
    let mut seen = BTreeSet::new();
    let mut frontier = vec![initial];
    let mut steps = 0;
    while !frontier.is_empty() {
        if frontier.iter().any(|state| state.system.conflict().is_some()) {
            return Some(steps);
        }
        let successors = frontier.iter().flat_map(|state| state.successors(max_ballot));
        frontier = successors.filter(|state| seen.insert(hash_of(state))).collect();
        steps += 1;
    }
    None
}

fn hash_of(state: &State) -> u64 {
    let mut hasher = DefaultHasher::new();
    state.hash(&mut hasher);
    hasher.finish()
}

/// A state of the reference search.
#[derive(Clone, Hash)]
struct State {
    system: System,
    in_flight: Vec<Message>,
    can_lose_disk: bool,
}

impl State {
    /// The states after one more step: a message arrives, a ballot begins, or a disk is lost.
    fn successors(&self, max_ballot: Ballot) -> Vec<State> {
        let config = self.system.config;
        let mut successors = Vec::new();
        for message in &self.in_flight {
            let mut next = self.clone();
            next.in_flight.retain(|other| other != message);
            next.in_flight.extend(next.system.deliver(message));
            successors.push(next);
        }
        for (id, proposer) in (0..).zip(&self.system.proposers) {
            if proposer.next_ballot(&config, id) <= max_ballot {
                let mut next = self.clone();
                next.in_flight.extend(next.system.begin_ballot(id));
                successors.push(next);
            }
        }
        if self.can_lose_disk {
            for acceptor in 0..config.acceptors {
                let mut next = self.clone();
                next.system.lose_disk(acceptor);
                next.can_lose_disk = false;
                successors.push(next);
            }
        }

        for next in &mut successors {
            next.normalise(max_ballot);
        }
        successors
    }

    /// Drops the messages that the search never delivers, and sorts what has no order of its own.
    fn normalise(&mut self, max_ballot: Ballot) {
        let is_in_phase_1 = |ballot| {
            let mut proposers = self.system.proposers.iter();
            proposers
                .any(|proposer| proposer.ballot == ballot && proposer.phase == Phase::Preparing)
        };
        self.in_flight.retain(|message| match message.body {
            // With three ballots, there are too many states unless these end with their phase.
            Body::Prepare | Body::Promise(_) => max_ballot < 3 || is_in_phase_1(message.ballot),
            Body::Accept(_) => true,
            Body::Accepted(_) | Body::Refused(_) => false,
        });
        self.in_flight.sort();
        self.system.tallies.sort();
    }
}
