//! Tests of the linearizability checker: against brute force on small random histories, on
//! hand-made violations, and for its speed on large histories.

use super::*;
use crate::history::Before;
use crate::sample;
use proptest::prelude::*;

fn op(id: u32, client: u32, kind: Kind, invoked: u64, completed: Option<u64>) -> Op {
    let outcome = if completed.is_some() { Outcome::Ok } else { Outcome::Info };
    Op { id, client, key: 0, kind, invoked, completed, outcome }
}

fn of(ops: Vec<Op>) -> Rc<History> {
    Rc::new(History { ops, ..History::default() })
}

/// Whether these operations can be ordered if the register is empty at first. Tries every order,
/// with and without the operations that may not have happened.
pub fn brute(ops: &[Op]) -> bool {
    brute_from(ops, NIL)
}

/// Like [`brute`], with `start` as the register's initial value.
fn brute_from(ops: &[Op], start: u32) -> bool {
    /// `placed` has a bit for each operation that is in the order already.
    fn can_finish(ops: &[Op], placed: u32, state: u32) -> bool {
        let left = || (0..ops.len()).filter(|i| placed & (1 << i) == 0);
        if left().all(|i| ops[i].ends() == u64::MAX) {
            return true;
        }
        left().any(|i| {
            let may_be_next = left().all(|j| !ops[j].before(&ops[i]));
            let fits = ops[i].needs().is_none_or(|value| value == state);
            may_be_next
                && fits
                && can_finish(ops, placed | (1 << i), ops[i].gives().unwrap_or(state))
        })
    }
    let ops: Vec<Op> = ops.iter().copied().filter(counts).collect();
    can_finish(&ops, 0, start)
}

/// The history as known at time `at`. In-flight operations may still take effect, unless they are
/// known to fail.
fn until(ops: &[Op], at: u64) -> Vec<Op> {
    let cut = |op: &Op| match op.completed {
        Some(done) if done > at && op.outcome != Outcome::Fail => match op.kind {
            Kind::Read(_) => {
                Op { kind: Kind::Read(None), completed: None, outcome: Outcome::Info, ..*op }
            }
            _ => Op { completed: None, outcome: Outcome::Info, ..*op },
        },
        _ => *op,
    };
    ops.iter().filter(|op| op.invoked <= at).map(cut).collect()
}

prop_compose! {
    fn some_op()(
        kind in 0u8..7,
        a in 0u32..4,
        b in 0u32..4,
        invoked in 0u64..14,
        takes in 0u64..9,
        end in 0u8..12,
    ) -> Op {
        let kind = match kind {
            0..3 => Kind::Write(a.max(1)),
            3..6 => Kind::Read(Some(a)),
            _ => Kind::Cas(a, b),
        };
        let (completed, outcome) = match end {
            0 => (None, Outcome::Info),
            1 => (Some(invoked + takes), Outcome::Fail),
            // An operation can have a completion time and still have an unknown outcome.
            2 => (Some(invoked + takes), Outcome::Info),
            _ => (Some(invoked + takes), Outcome::Ok),
        };
        Op { id: 0, client: 0, key: 0, kind, invoked, completed, outcome }
    }
}

fn numbered(mut ops: Vec<Op>) -> Vec<Op> {
    for (i, op) in ops.iter_mut().enumerate() {
        op.id = i as u32;
        op.client = i as u32;
    }
    ops
}

/// Replays the operations on a register in `order`. Returns whether every operation observes its
/// expected value and real-time order is respected.
fn is_valid_order(ops: &[Op], order: &[u32], start: u32) -> bool {
    let mut state = start;
    let by_id = |id: &u32| ops.iter().find(|op| op.id == *id).copied();
    let done: Vec<Op> = order.iter().filter_map(by_id).collect();
    let in_time =
        done.iter().enumerate().all(|(i, op)| done[i..].iter().all(|later| !later.before(op)));
    let fits = done.iter().all(|op| {
        let fits = op.needs().is_none_or(|value| value == state);
        state = op.gives().unwrap_or(state);
        fits
    });
    in_time && fits && done.len() == order.len()
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(6_000))]

    #[test]
    fn agrees_with_brute_force(ops in proptest::collection::vec(some_op(), 0..8)) {
        let ops = numbered(ops);
        let verdict = check(&of(ops.clone()), STEPS);
        prop_assert_eq!(verdict == Verdict::Linearizable, brute(&ops), "{:?}", verdict);
        if let Verdict::Broken(found) = verdict {
            // The violation must be reported for the first moment at which it can be known.
            prop_assert!(!brute(&until(&ops, found.at)));
            prop_assert!(found.at == 0 || brute(&until(&ops, found.at - 1)));
            prop_assert!(is_valid_order(&ops, &found.order, NIL));
            let earlier = ops
                .iter()
                .filter(|op| op.outcome == Outcome::Ok && op.ends() < found.at && counts(op));
            for op in earlier {
                prop_assert!(found.order.contains(&op.id));
            }
            prop_assert!(!found.order.contains(&found.stuck));
            prop_assert!(!found.words.is_empty());
        }
    }

    /// If the initial value is unknown, the checker accepts any value that makes the history
    /// linearizable.
    #[test]
    fn tries_every_initial_value(
        ops in proptest::collection::vec(some_op(), 0..8),
        midway in any::<bool>(),
    ) {
        let ops = numbered(ops);
        let before = if midway { Before::Midway } else { Before::Unknown };
        let history = Rc::new(History { ops: ops.clone(), before, ..History::default() });
        // 9 represents all values that no operation reads or writes.
        let fits = |ops: &[Op]| [0, 1, 2, 3, 9].into_iter().any(|start| brute_from(ops, start));
        match check(&history, STEPS) {
            Verdict::Linearizable => prop_assert!(brute(&ops)),
            Verdict::If(held) => {
                prop_assert!(!brute(&ops) && held.len() == 1);
                prop_assert!(brute_from(&ops, held[0].1));
            }
            Verdict::Broken(Violation { unless: Some(value), .. }) => {
                prop_assert!(!midway && !brute(&ops) && brute_from(&ops, value));
                let mut failed = ops.iter().filter(|op| op.outcome == Outcome::Fail);
                prop_assert!(failed.any(|op| op.kind == Kind::Write(value)));
            }
            Verdict::Broken(found) => {
                prop_assert!(!fits(&ops));
                prop_assert!(!fits(&until(&ops, found.at)));
                prop_assert!(found.at == 0 || fits(&until(&ops, found.at - 1)));
                let mut starts = [0, 1, 2, 3, 9].into_iter();
                prop_assert!(starts.any(|start| is_valid_order(&ops, &found.order, start)));
                prop_assert!(!found.order.contains(&found.stuck) && !found.words.is_empty());
            }
            Verdict::Undecided(_) => prop_assert!(false, "so few are always decided"),
        }
    }
}

#[test]
fn reads_during_a_write_must_not_go_back() {
    let first = op(0, 0, Kind::Write(4), 0, Some(2));
    let slow = op(1, 0, Kind::Write(5), 3, Some(20));
    let new = op(2, 1, Kind::Read(Some(5)), 6, Some(9));
    // A read that is concurrent with a write may return the old or the new value.
    let old = op(3, 2, Kind::Read(Some(4)), 8, Some(15));
    assert_eq!(check(&of(vec![first, slow, new, old]), STEPS), Verdict::Linearizable);
    // If one read follows another, the second must not find the older value.
    let late = Op { invoked: 11, ..old };
    let Verdict::Broken(found) = check(&of(vec![first, slow, new, late]), STEPS) else {
        panic!("it is broken")
    };
    assert_eq!((found.stuck, found.at, found.against), (3, 15, vec![0, 2]));
    assert_eq!(
        found.words,
        "read → 4 (operation 3, client 2) found the old value 4, set by write = 4 (operation 0, \
         client 0), although read → 5 (operation 2, client 1) had already found 5."
    );
    assert_eq!(found.could, [5]);
}

#[test]
fn a_stale_read_names_the_last_write_of_its_value() {
    let words = |value: u32| {
        let kinds = [Kind::Write(4), Kind::Write(4), Kind::Write(5), Kind::Read(Some(value))];
        let ops = (0..)
            .zip(kinds)
            .map(|(id, kind)| op(id, id, kind, 2 * u64::from(id), Some(2 * u64::from(id) + 1)));
        let Verdict::Broken(found) = check(&of(ops.collect()), STEPS) else {
            panic!("it is broken")
        };
        found.words
    };
    assert!(
        words(4).contains("the old value 4, last set by write = 4 (operation 1, client 1)"),
        "{}",
        words(4)
    );
    assert!(words(NIL).contains("found the old value nil, although"), "{}", words(NIL));
}

#[test]
fn a_value_that_was_never_written_or_written_later_is_a_violation() {
    let nowhere =
        vec![op(0, 0, Kind::Write(1), 0, Some(1)), op(1, 1, Kind::Read(Some(7)), 2, Some(3))];
    let Verdict::Broken(found) = check(&of(nowhere), STEPS) else { panic!("it is broken") };
    assert!(found.words.contains("nothing ever set it to 7"), "{}", found.words);
    let future =
        vec![op(0, 0, Kind::Read(Some(7)), 0, Some(1)), op(1, 1, Kind::Write(7), 2, Some(3))];
    let Verdict::Broken(found) = check(&of(future), STEPS) else { panic!("it is broken") };
    assert_eq!((found.stuck, found.at, found.against.as_slice()), (0, 1, [1].as_slice()));
    assert!(found.words.contains("came only later"), "{}", found.words);
}

#[test]
fn a_write_with_an_unknown_outcome_may_take_effect_late() {
    // A write that timed out may take effect much later, but only once.
    let mut ops = vec![
        op(0, 0, Kind::Write(1), 0, None),
        op(1, 1, Kind::Write(2), 5, Some(6)),
        op(2, 1, Kind::Read(Some(2)), 7, Some(8)),
        op(3, 1, Kind::Read(Some(1)), 9, Some(10)),
    ];
    assert_eq!(check(&of(ops.clone()), STEPS), Verdict::Linearizable);
    ops.push(op(4, 1, Kind::Read(Some(2)), 11, Some(12)));
    let Verdict::Broken(found) = check(&of(ops), STEPS) else { panic!("it is broken") };
    assert_eq!((found.stuck, found.order), (4, vec![1, 2, 0, 3]));
}

#[test]
fn each_key_is_a_register_of_its_own() {
    let mut ops = vec![
        op(0, 0, Kind::Write(1), 0, Some(1)),
        op(1, 0, Kind::Read(Some(NIL)), 2, Some(3)),
        op(2, 0, Kind::Read(Some(9)), 8, Some(9)),
    ];
    ops[1].key = 1;
    let Verdict::Broken(found) = check(&of(ops.clone()), STEPS) else { panic!("it is broken") };
    assert_eq!((found.stuck, found.key), (2, 0));

    // If two keys have violations, the earlier violation is reported.
    ops[1].kind = Kind::Read(Some(5));
    let Verdict::Broken(found) = check(&of(ops), STEPS) else { panic!("it is broken") };
    assert_eq!((found.stuck, found.key), (1, 1));
}

#[test]
fn a_thousand_operations_of_ten_clients() {
    for seed in 0..20 {
        for (values, lost) in [(1_000, 0), (5, 0), (1_000, 20), (5, 20)] {
            let good = Rc::new(sample::good(seed, 10, 1_000, values, lost));
            assert_eq!(
                check(&good, STEPS),
                Verdict::Linearizable,
                "seed {seed}, {values} values, {lost} lost"
            );
            let Some(bad) = sample::broken(&good) else { panic!("it can be broken") };
            let lost_update = check(&Rc::new(sample::lost_update(&good)), STEPS);
            assert!(
                matches!(&lost_update, Verdict::Broken(found) if found.against.len() == 2),
                "{lost_update:?}"
            );
            // Skips `sample::flicker` when there are few distinct values and some unknown outcomes:
            // there may be too many orders to try.
            if values == 1_000 || lost == 0 {
                let flicker = check(&Rc::new(sample::flicker(&good)), STEPS);
                assert!(
                    matches!(&flicker, Verdict::Broken(found) if found.stuck == 1_004),
                    "{flicker:?}"
                );
            }
            assert!(
                matches!(check(&Rc::new(bad), STEPS), Verdict::Broken(_)),
                "seed {seed}, {values} values, {lost} lost"
            );
        }
    }
}

#[test]
fn checking_in_steps_gives_the_same_verdict_and_respects_the_limit() {
    let good = Rc::new(sample::good(3, 10, 1_000, 5, 20));
    for history in [good.clone(), Rc::new(sample::broken(&good).unwrap_or_default())] {
        let mut checker = Checker::new(history.clone(), STEPS);
        let mut slices = 0;
        let mut before = 0.0;
        while checker.step(50) {
            assert_eq!(checker.verdict(), None);
            assert!((0.0..=1.0).contains(&checker.progress()));
            before = checker.progress();
            slices += 1;
        }
        assert!(slices > 10 && before > 0.0);
        assert_eq!(checker.verdict(), Some(check(&history, STEPS)));
        assert_eq!(checker.progress(), 1.0);
    }
    assert!(matches!(check(&good, 100), Verdict::Undecided(steps) if (100..200).contains(&steps)));
    assert_eq!(check(&Rc::default(), STEPS), Verdict::Linearizable);
}

#[test]
fn a_register_need_not_begin_empty() {
    let history =
        |before, ops: &[Op]| Rc::new(History { ops: ops.to_vec(), before, ..History::default() });
    // The first read finds 4, but a client writes 4 only later. So the register must have held 4 at
    // first.
    let mut ops = vec![
        op(0, 6, Kind::Read(Some(4)), 0, Some(1)),
        op(1, 3, Kind::Write(5), 2, Some(3)),
        op(2, 3, Kind::Write(4), 4, Some(5)),
    ];
    assert_eq!(check(&history(Before::Unknown, &ops), STEPS), Verdict::If(vec![(0, 4)]));
    assert!(matches!(check(&history(Before::Empty, &ops), STEPS), Verdict::Broken(_)));
    // Another read finds 7, which nothing has written. The register cannot have held both 4 and 7
    // at first.
    ops.insert(1, op(3, 6, Kind::Read(Some(7)), 1, Some(2)));
    let Verdict::Broken(found) = check(&history(Before::Midway, &ops), STEPS) else {
        panic!("it is broken")
    };
    assert_eq!((found.stuck, found.unless), (3, None));
    // A read finds 3, and the only write of 3 has failed. So it is more likely that the read is
    // wrong than that the register held 3 at first.
    let failed = Op { outcome: Outcome::Fail, ..op(1, 1, Kind::Write(3), 0, Some(2)) };
    let ops = [op(0, 0, Kind::Read(Some(3)), 0, Some(3)), failed];
    let Verdict::Broken(found) = check(&history(Before::Unknown, &ops), STEPS) else {
        panic!("it is broken")
    };
    assert_eq!((found.stuck, found.unless), (0, Some(3)));
    assert!(
        found.words.ends_with("But write = 3 (operation 1, client 1) failed."),
        "{}",
        found.words
    );
    assert_eq!(check(&history(Before::Midway, &ops), STEPS), Verdict::If(vec![(0, 3)]));
}

/// Timestamps in whole seconds make all operations within a second concurrent. The check must still
/// take a linear number of steps.
#[test]
fn many_concurrent_operations_take_a_linear_number_of_steps() {
    let n = 100_000u32;
    for (values, seconds) in [(n, 1), (5, 1), (n, 10), (5, 10)] {
        let one = |i: u32| {
            let kind = if i.is_multiple_of(2) {
                Kind::Write(1 + i % values)
            } else {
                Kind::Read(Some(1 + (i - 1) % values))
            };
            let at = u64::from(i / (n / seconds));
            op(i, i, kind, at, Some(at + 1))
        };
        for before in [Before::Empty, Before::Unknown] {
            let mut ops: Vec<Op> = (0..n).map(one).collect();
            // If `wrong`, the history also has a read of a value that nothing has written.
            for wrong in [false, true] {
                if wrong {
                    ops.push(op(n, n, Kind::Read(Some(n + 7)), 30, Some(31)));
                }
                let history = Rc::new(History { ops: ops.clone(), before, ..History::default() });
                let mut checker = Checker::new(history, STEPS);
                while checker.step(4_000) {}
                assert_eq!(
                    matches!(checker.verdict(), Some(Verdict::Broken(_))),
                    wrong,
                    "{values} {seconds}"
                );
                assert!(checker.steps() < 40 * u64::from(n), "{} steps", checker.steps());
            }
        }
    }
}

#[test]
fn large_histories_are_decided_within_the_limit() {
    // 20,000 writes whose outcome is unknown, and a client that reads their values, one by one.
    let mut ops: Vec<Op> =
        (0..20_000).map(|i| op(i, i, Kind::Write(1 + i % 5_000), u64::from(i), None)).collect();
    ops.extend((0..300u32).map(|i| {
        let at = 30_000 + 10 * u64::from(i);
        op(20_000 + i, 0, Kind::Read(Some(1 + i * 7 % 5_000)), at, Some(at + 5))
    }));
    assert_eq!(check(&of(ops), STEPS), Verdict::Linearizable);
    // 200,000 sequential operations: first all on one key, then each on its own key.
    for keys in [1, 200_000] {
        let one = |i: u32| {
            let kind = if i.is_multiple_of(2) || keys > 1 {
                Kind::Write(i + 1)
            } else {
                Kind::Read(Some(i))
            };
            Op { key: i % keys, ..op(i, 0, kind, u64::from(i) * 2, Some(u64::from(i) * 2 + 1)) }
        };
        assert_eq!(check(&of((0..200_000).map(one).collect()), STEPS), Verdict::Linearizable);
    }
}
