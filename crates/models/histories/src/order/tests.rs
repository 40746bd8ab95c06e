//! Compares both checkers with their definitions, by trying every order of small histories.

use super::*;
use crate::linear;
use sim::random::{Stream, stream};
use std::rc::Rc;

const LIMIT: usize = 10_000;

/// A history without overlaps, from (client, key, kind).
fn history(steps: &[(u32, u32, Kind)]) -> History {
    let op = |(id, &(client, key, kind)): (u32, _)| {
        let invoked = 2 * u64::from(id);
        Op { id, client, key, kind, invoked, completed: Some(invoked + 1), outcome: Outcome::Ok }
    };
    History { ops: (0..).zip(steps).map(op).collect(), ..History::default() }
}

fn random_history(random: &mut Stream) -> History {
    let clients = 2 + random.below(2);
    let mut written = [0; 2];
    let mut steps = Vec::new();
    for _ in 0..4 + random.below(4) {
        let key = random.below(2);
        let last = &mut written[key as usize];
        let kind = if random.below(2) == 0 {
            *last += 1;
            Kind::Write(*last)
        } else {
            let may_come_later = u32::from(random.below(8) == 0);
            Kind::Read(Some(random.below(*last + 1 + may_come_later)))
        };
        steps.push((random.below(clients), key, kind));
    }
    let mut history = history(&steps);
    for op in history.ops.iter_mut().filter(|op| op.gives().is_some()) {
        if random.below(8) == 0 {
            op.outcome = Outcome::Info;
        }
    }
    history
}

fn is_earlier_of_client(first: &Op, second: &Op) -> bool {
    first.client == second.client && first.id < second.id && first.outcome == Outcome::Ok
}

/// Whether some order keeps each client's order, and has each read return the last write that it
/// `sees`.
fn has_order(order: &mut Vec<Op>, rest: &[Op], must_precede: Relation, sees: Relation) -> bool {
    rest.is_empty()
        || rest.iter().any(|next| {
            let seen = order
                .iter()
                .rev()
                .filter(|op| op.key == next.key && sees(op, next))
                .find_map(Op::gives);
            let is_wrong = next.needs().is_some_and(|value| value != seen.unwrap_or(NIL));
            if is_wrong || rest.iter().any(|other| must_precede(other, next)) {
                return false;
            }
            order.push(*next);
            let rest: Vec<_> = rest.iter().copied().filter(|op| op != next).collect();
            let is_found = has_order(order, &rest, must_precede, sees);
            order.pop();
            is_found
        })
}

type Relation<'a> = &'a dyn Fn(&Op, &Op) -> bool;

fn is_causal_by_definition(ops: &[Op]) -> bool {
    let is_read_by =
        |a: &Op, b: &Op| a.key == b.key && a.gives().is_some() && a.gives() == b.needs();
    let row =
        |a| ops.iter().map(|b| is_earlier_of_client(a, b) || is_read_by(a, b)).collect::<Vec<_>>();
    let mut causes: Vec<_> = ops.iter().map(row).collect();
    // The transitive closure, by Warshall's algorithm.
    for via in 0..ops.len() {
        for (a, b) in (0..ops.len()).flat_map(|a| (0..ops.len()).map(move |b| (a, b))) {
            causes[a][b] |= causes[a][via] && causes[via][b];
        }
    }
    let is_cause = |a: &Op, b: &Op| causes[a.id as usize][b.id as usize];
    has_order(&mut Vec::new(), ops, &is_cause, &is_cause)
}

#[test]
fn both_checkers_agree_with_brute_force_and_the_guarantees_are_nested() {
    let verdict = |holds| if holds { Verdict::Holds } else { Verdict::Broken };
    let mut random = stream(1, "histories");
    let mut by_guarantees_kept = [0; 4];
    for _ in 0..20_000 {
        let history = Rc::new(random_history(&mut random));
        let is_sequential =
            has_order(&mut Vec::new(), &history.ops, &is_earlier_of_client, &|_, _| true);
        let is_causal = is_causal_by_definition(&history.ops);
        assert_eq!(sequential(&history, LIMIT), verdict(is_sequential), "{:?}", history.ops);
        assert_eq!(causal(&history), verdict(is_causal), "{:?}", history.ops);
        let is_linearizable =
            linear::check(&history, linear::STEPS) == linear::Verdict::Linearizable;
        assert!(!is_linearizable || is_sequential, "{:?}", history.ops);
        assert!(!is_sequential || is_causal, "{:?}", history.ops);
        let kept = [is_causal, is_sequential, is_linearizable].into_iter().filter(|holds| *holds);
        by_guarantees_kept[kept.count()] += 1;
    }
    assert!(by_guarantees_kept.iter().all(|count| *count >= 20), "{by_guarantees_kept:?}");
}

#[test]
fn a_history_of_another_kind_is_undecided() {
    let writes =
        |count| history(&(1..=count).map(|value| (0, 0, Kind::Write(value))).collect::<Vec<_>>());
    let repeated = history(&[(0, 0, Kind::Write(1)), (1, 0, Kind::Write(1))]);
    let excerpt = History { before: Before::Midway, ..writes(1) };
    for history in [writes(129), repeated, excerpt, history(&[(0, 0, Kind::Cas(0, 1))])] {
        assert_eq!(
            (causal(&history), sequential(&history, LIMIT)),
            (Verdict::Undecided, Verdict::Undecided)
        );
    }
    assert_eq!(
        (causal(&writes(128)), sequential(&writes(128), LIMIT)),
        (Verdict::Holds, Verdict::Holds)
    );
    assert_eq!(
        sequential(&history(&[(0, 0, Kind::Write(1)), (1, 0, Kind::Read(Some(1)))]), 0),
        Verdict::Undecided
    );
}
