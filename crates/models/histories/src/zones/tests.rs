//! Compares the online linearizability check with the search in `linear` and with brute force.

use super::*;
use crate::history::{History, Kind, NIL, Op, Outcome};
use crate::linear::tests::brute;
use crate::linear::{STEPS, Verdict, check};
use proptest::prelude::*;
use std::rc::Rc;

/// Runs the online check on a history in which all writes differ: write number n has the value n +
/// 1.
fn feed(ops: &[Op]) -> Watch {
    let mut events: Vec<(Micros, bool, &Op)> = Vec::new();
    for op in ops {
        events.push((op.invoked, false, op));
        if op.outcome == Outcome::Ok {
            events.push((op.ends(), true, op));
        }
    }
    events.sort_by_key(|(at, end, op)| (*at, *end, op.id));
    let mut watch = Watch::default();
    for (at, end, op) in events {
        match (op.kind, end) {
            (Kind::Write(_), false) => watch.begin(op.id, at),
            (Kind::Write(_), true) => watch.acknowledge(op.id, at),
            (Kind::Read(Some(value)), true) => {
                watch.read(op.id, op.invoked, value.checked_sub(1), at)
            }
            _ => {}
        }
    }
    watch
}

/// Generates a history of a correct register, then corrupts some reads at random. It has fewer than
/// `most` operations, and `wrong` per cent of its reads are corrupted.
fn some_ops(most: usize, wrong: u32) -> impl Strategy<Value = Vec<Op>> {
    // Whether it is a write, its start, the time before and after its effect, whether its answer is
    // lost (if 0), and a draw for its corruption.
    let one = (any::<bool>(), 0u64..40, 0u64..12, 0u64..12, 0u32..16, 0u32..100);
    proptest::collection::vec(one, 1..most).prop_map(move |mut given| {
        given.sort_by_key(|(_, invoked, ..)| *invoked);
        let mut ops: Vec<Op> = Vec::new();
        let mut effects: Vec<(u64, usize)> = Vec::new();
        for (i, (write, invoked, before, after, lost, _)) in given.iter().copied().enumerate() {
            let id = i as u32;
            let (completed, outcome) = match lost {
                0 => (None, Outcome::Info),
                _ => (Some(invoked + before + after), Outcome::Ok),
            };
            let kind = if write { Kind::Write(id + 1) } else { Kind::Read(None) };
            ops.push(Op { id, client: id, key: 0, kind, invoked, completed, outcome });
            effects.push((invoked + before, i));
        }
        effects.sort();
        let mut state = NIL;
        for (_, i) in effects {
            match ops[i].kind {
                Kind::Write(value) => state = value,
                _ => ops[i].kind = Kind::Read(Some(state)),
            }
        }
        let count = ops.len() as u32;
        for (op, (.., chance)) in ops.iter_mut().zip(&given) {
            if matches!(op.kind, Kind::Read(_)) && *chance < wrong {
                op.kind = Kind::Read(Some(chance * 7 % (count + 2)));
            }
        }
        ops
    })
}

/// Asserts that both checkers agree. Returns whether the history is linearizable.
fn agree(ops: &[Op]) -> Result<bool, TestCaseError> {
    // If a read returns a value that no operation wrote, both checks report that the value was
    // never written.
    let watch = feed(ops);
    let verdict = check(&Rc::new(History { ops: ops.to_vec(), ..History::default() }), STEPS);
    match (watch.clash(), &verdict) {
        (None, Verdict::Linearizable) => Ok(true),
        (Some(clash), Verdict::Broken(found)) => {
            prop_assert_eq!(clash.at, found.at, "{:?} {:?}", clash, found);
            for id in clash.ops() {
                prop_assert!(ops.iter().any(|op| op.id == id));
            }
            prop_assert!(proves(ops, clash), "{:?}", clash);
            let words = clash.words(&|op| format!("op {op}"), &|write| format!("v{write}"));
            let named = format!("op {}", clash.read);
            prop_assert!(words.starts_with(&named));
            Ok(false)
        }
        (clash, verdict) => Err(TestCaseError::fail(format!("{clash:?} but {verdict:?}"))),
    }
}

/// Checks one by one whether the claims of a counterexample are true.
fn proves(ops: &[Op], clash: &LinearizabilityViolation) -> bool {
    let op = |id: u32| ops.iter().find(|op| op.id == id).copied();
    let value = |id: u32| op(id).and_then(|op| op.gives().or(op.needs()));
    let Some(read) = op(clash.read) else { return false };
    let got = clash.value.map_or(NIL, |write| write + 1);
    let Some(proof) = &clash.proof else {
        return !ops.iter().any(|op| op.kind == Kind::Write(got) && op.invoked <= clash.at);
    };
    let (Some(after), Some(before)) = (op(proof.after), op(proof.before)) else { return false };
    let other = Some(proof.other + 1);
    let follows = proof.old.map_or(got == NIL, |old| {
        value(old) == Some(got) && op(old).is_some_and(|old| old.before(&after))
    });
    read.needs() == Some(got)
        && value(after.id) == other
        && value(before.id) == other
        && before.before(&read)
        && follows
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(4_000))]

    #[test]
    fn agrees_with_the_search_and_brute_force(ops in some_ops(8, 40)) {
        prop_assert_eq!(agree(&ops)?, brute(&ops));
    }

    #[test]
    fn agrees_with_the_search_on_larger_histories(ops in some_ops(40, 3)) {
        agree(&ops)?;
    }

    #[test]
    fn a_correct_register_has_no_violation(ops in some_ops(60, 0)) {
        let watch = feed(&ops);
        prop_assert_eq!(watch.clash(), None);
    }
}

#[test]
fn both_answers_come_up() {
    // The random histories must include both verdicts.
    use proptest::strategy::ValueTree;
    let mut runner = proptest::test_runner::TestRunner::deterministic();
    let mut good = 0;
    for _ in 0..400 {
        let ops = some_ops(40, 3).new_tree(&mut runner).expect("a tree").current();
        good += u32::from(agree(&ops).expect("they agree"));
    }
    assert!((40..360).contains(&good), "{good}");
}

#[test]
fn a_stale_read_in_words() {
    let op = |id: u32| format!("operation {id}");
    let value = |write: u32| format!("v{write}");
    let mut watch = Watch::default();
    watch.begin(1, 0);
    watch.acknowledge(1, 10);
    watch.begin(2, 20);
    let early = watch.clone();
    watch.acknowledge(2, 30);
    watch.read(3, 40, Some(1), 50);
    let clash = watch.clash().expect("a clash").clone();
    assert_eq!((clash.at, clash.ops()), (50, vec![1, 2, 3]));
    assert_eq!(
        clash.words(&op, &value),
        "operation 3 returned v1, although operation 2 was acknowledged before it began, and v2 \
         was written after v1 was acknowledged."
    );
    // The check reports only the first violation, so a later one does not replace it.
    watch.read(4, 60, None, 70);
    assert_eq!(watch.clash(), Some(&clash));
    // During a write, reads may return the old or the new value, but not the old one after the new
    // one.
    let mut watch = early;
    watch.read(3, 21, Some(1), 25);
    watch.read(4, 22, Some(2), 26);
    assert_eq!(watch.clash(), None);
    watch.read(5, 27, Some(1), 28);
    let clash = watch.clash().expect("a clash");
    assert_eq!(
        clash.words(&op, &value),
        "operation 5 returned v1, although operation 4 had returned v2 before it began; and v1 is \
         older than v2: operation 4 began when operation 1 was over."
    );
    let mut watch = Watch::default();
    watch.read(1, 0, Some(7), 1);
    let words = watch.clash().expect("a clash").words(&op, &value);
    assert_eq!(words, "operation 1 returned v7, which nobody had begun to write.");
    let mut watch = Watch::default();
    watch.begin(1, 0);
    watch.acknowledge(1, 1);
    watch.read(2, 2, None, 3);
    let words = watch.clash().expect("a clash").words(&op, &value);
    assert_eq!(
        words,
        "operation 2 returned nothing, although operation 1 was acknowledged before it began."
    );
}
