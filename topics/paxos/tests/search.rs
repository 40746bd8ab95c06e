//! The search: safe with all rules, unsafe without each, and as short as a search that treats each
//! acceptor and each promise on its own.

use super::runs;
use paxos::model::search::{BALLOTS, Step, shortest_conflict};
use paxos::model::{Body, Config, Message, Phase, Rule, System};
use std::collections::BTreeSet;
use std::hash::{DefaultHasher, Hash, Hasher};

const RULES: [(Rule, &str); 6] = [
    (Rule::Majority, "majority"),
    (Rule::Promise, "promise"),
    (Rule::Adopt, "adopt"),
    (Rule::Highest, "highest"),
    (Rule::Raise, "raise"),
    (Rule::Disk, "disk"),
];

fn config(acceptors: u8, proposers: u8, without: Option<Rule>) -> Config {
    Config { acceptors, proposers, is_log: false, without, is_flexible: false }
}

#[test]
fn with_all_rules_no_run_chooses_two_values() {
    for (acceptors, proposers) in [(3, 2), (3, 3), (4, 2), (4, 3), (5, 2), (5, 3)] {
        let finding = shortest_conflict(config(acceptors, proposers, None));
        assert!(finding.run.is_none() && finding.states > 100, "{finding:?}");
        assert_eq!(finding.levels.iter().sum::<u32>(), finding.states);
    }
}

#[test]
fn flexible_quorums_are_safe_with_fewer_votes_than_a_majority() {
    for (acceptors, votes, promises) in [(3, 1, 3), (4, 2, 3), (5, 2, 4)] {
        let flexible = Config { is_flexible: true, ..config(acceptors, 3, None) };
        assert_eq!((flexible.quorum(), flexible.promise_quorum()), (votes, promises));
        let finding = shortest_conflict(flexible);
        assert!(finding.run.is_none() && finding.states > 100, "{finding:?}");
    }
}

#[test]
fn without_any_rule_the_found_run_plays_and_chooses_two_values() {
    for (rule, word) in RULES {
        for (acceptors, proposers) in [(3, 2), (3, 3), (4, 2), (5, 2), (5, 3)] {
            let link = format!(
                "paxos?without={word}&acceptors={acceptors}&proposers={proposers}&do=0:search"
            );
            // Two majorities of four share two acceptors, and only one of them can lose its vote.
            let is_safe = acceptors == 4 && matches!(rule, Rule::Disk | Rule::Raise);
            assert_eq!(runs::broken(&link).contains(&"one-value"), !is_safe, "{link}");
        }
    }
}

/// The fewest steps to two chosen values, if each request and each promise arrives on its own, at
/// any time.
fn fewest_steps_without_shortcuts(config: Config, ballots: u16) -> Option<usize> {
    let mut seen = BTreeSet::new();
    let mut level = vec![(System::new(config), Vec::<Message>::new(), config.obeys(Rule::Disk))];
    let mut steps = 0;
    while !level.is_empty() {
        if level.iter().any(|(system, ..)| system.conflict().is_some()) {
            return Some(steps);
        }
        let mut next = Vec::new();
        for (system, flying, keeps_disks) in &level {
            let mut try_step =
                |gone: Option<&Message>,
                 keeps_disks: bool,
                 step: &dyn Fn(&mut System) -> Vec<Message>| {
                    let mut system = system.clone();
                    let sent = step(&mut system)
                        .into_iter()
                        .filter(|it| it.is_request() || matches!(it.body, Body::Promise(_)));
                    let mut flying: Vec<_> =
                        flying.iter().filter(|it| Some(*it) != gone).copied().chain(sent).collect();
                    // With three ballots, the states are too many unless the first phase's messages
                    // end with that phase.
                    let is_preparing = |ballot| {
                        system
                            .proposers
                            .iter()
                            .any(|it| (it.ballot, it.phase) == (ballot, Phase::Preparing))
                    };
                    flying.retain(|it| {
                        ballots < 3 || matches!(it.body, Body::Accept(_)) || is_preparing(it.ballot)
                    });
                    flying.sort();
                    system.polls.sort();
                    let state = (system, flying, keeps_disks);
                    let mut hasher = DefaultHasher::new();
                    state.hash(&mut hasher);
                    next.extend(seen.insert(hasher.finish()).then_some(state));
                };
            for message in flying {
                try_step(Some(message), *keeps_disks, &|system| system.deliver(message));
            }
            for (index, proposer) in (0..).zip(&system.proposers) {
                if proposer.next_ballot(&config, index) <= ballots {
                    try_step(None, *keeps_disks, &|system| system.begin(index));
                }
            }
            for acceptor in (0..config.acceptors).filter(|_| !keeps_disks) {
                try_step(None, true, &|system| {
                    system.lose_disk(acceptor);
                    Vec::new()
                });
            }
        }
        (level, steps) = (next, steps + 1);
    }
    None
}

#[test]
fn the_shortcuts_hide_no_shorter_run() {
    for (rule, word) in testkit::tier::sample(RULES) {
        let config = config(3, 2, Some(rule));
        let run = shortest_conflict(config).run.expect("a run");
        let promises = run
            .iter()
            .filter(|step| matches!(step, Step::Exchange(it) if it.body == Body::Prepare))
            .count();
        let with_two_ballots = fewest_steps_without_shortcuts(config, 2);
        assert_eq!(
            with_two_ballots.is_none(),
            matches!(rule, Rule::Highest | Rule::Raise),
            "{word}"
        );
        let fewest = with_two_ballots.or_else(|| fewest_steps_without_shortcuts(config, BALLOTS));
        assert_eq!(fewest, Some(run.len() + promises), "{word}");
    }
    if testkit::tier::is_full() {
        assert_eq!(fewest_steps_without_shortcuts(config(3, 2, None), 2), None);
    }
}
