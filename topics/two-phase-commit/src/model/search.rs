//! Visits every state that two-phase commit can reach by the transitions in `rules`. As in Gray and
//! Lamport's specification TwoPhase, a message that was sent may arrive at any later time, often or
//! never.

use super::{Outcome, State, Votes, insert};
use cluster::{NodeId, NodeSet, has};
use std::collections::BTreeSet;

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Situation {
    pub participants: Vec<State>,
    /// The coordinator's decision is also the message that announces it.
    pub coordinator: Votes,
    pub sent_yes: NodeSet,
}

impl Situation {
    fn successors(&self) -> Vec<Situation> {
        // Here the participants are numbered from 0, so their set is the lowest bits.
        let all = (1 << self.participants.len()) - 1;
        let mut successors = Vec::new();
        let mut add = |change: &dyn Fn(&mut Situation)| {
            let mut next = self.clone();
            change(&mut next);
            successors.push(next);
        };
        for outcome in [Outcome::Commit, Outcome::Abort] {
            add(&|next| _ = next.coordinator.decide(outcome, all));
        }

        for (id, state) in (0..).zip(&self.participants) {
            if has(self.sent_yes, id) {
                add(&|next| _ = next.coordinator.count_yes(id, all));
            }
            let obeyed = self.coordinator.decision.and_then(|outcome| state.obey(outcome));
            for changed in [state.prepare(), state.give_up(), obeyed].into_iter().flatten() {
                add(&|next| {
                    next.participants[usize::from(id)] = changed;
                    if changed == State::Prepared {
                        insert(&mut next.sent_yes, id);
                    }
                });
            }
        }
        successors
    }
}

/// Each further participant makes about six times as many states.
pub fn reachable(participants: NodeId) -> BTreeSet<Situation> {
    let participants = vec![State::Working; participants.into()];
    let mut open = vec![Situation { participants, coordinator: Votes::default(), sent_yes: 0 }];
    let mut seen: BTreeSet<_> = open.clone().into_iter().collect();
    while let Some(situation) = open.pop() {
        open.extend(situation.successors().into_iter().filter(|next| seen.insert(next.clone())));
    }
    seen
}
