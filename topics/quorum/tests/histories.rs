//! Checks verdicts on linearizability, for histories in Jepsen's formats. Every verdict is known by
//! construction: the histories in `tests/fixtures/` are made for these tests and begin with the
//! reason, and `generated_log` makes the others.

use super::generated_log::{self, OPERATIONS};
use histories::jepsen::read;
use histories::linear::{STEPS, Verdict, Violation, check};
use std::rc::Rc;

/// Returns the number of operations in a history, and the verdict.
fn judge(text: &str) -> (usize, Verdict) {
    let found = read(text);
    assert_eq!((found.bad, found.more), (Vec::new(), 0));
    (found.history.ops.len(), check(&Rc::new(found.history), STEPS))
}

/// The violation in a history that must not be linearizable. Its `stuck` is the operation that fits
/// into no order, and `against` are those that contradict it.
fn broken(text: &str) -> Violation {
    match judge(text).1 {
        Verdict::Broken(found) => found,
        other => panic!("{other:?}"),
    }
}

const SEEDS: std::ops::Range<u64> = 0..40;

#[test]
fn logs_of_a_correct_register_are_linearizable() {
    assert_eq!(judge(include_str!("fixtures/timeouts.log")), (8, Verdict::Linearizable));
    let logs: Vec<String> = SEEDS.map(generated_log::linearizable).collect();
    for log in &logs {
        assert_eq!(judge(log), (OPERATIONS as usize, Verdict::Linearizable), "{log}");
    }
    for event in [":ok\t:cas", ":fail\t:cas", ":info\t:cas", ":info\t:write", ":ok\t:read\tnil"] {
        assert!(logs.iter().any(|log| log.contains(event)), "no history has {event}");
    }
}

#[test]
fn a_stale_read_is_found_in_a_long_log() {
    for seed in SEEDS {
        let stale = generated_log::with_stale_read(seed);
        let found = broken(&stale.log);
        assert_eq!(found.stuck, stale.read, "seed {seed}: {}", found.words);
        assert!(found.against.contains(&stale.write), "seed {seed}: {}", found.words);
    }
    assert_eq!(
        broken(&generated_log::with_stale_read(1).log).words,
        "read → 8 (operation 47, client 1000) found the old value 8, set by write = 8 (operation \
         45, client 1000), although write = 9 (operation 46, client 1000) had already replaced it."
    );
}

#[test]
fn verdicts_on_histories_in_edn() {
    assert_eq!(judge(include_str!("fixtures/crash_and_cas.edn")), (7, Verdict::Linearizable));
    let found = broken(include_str!("fixtures/value_never_written.edn"));
    assert_eq!(
        found.words,
        "read → 99 (operation 3, client 2) found 99, but nothing ever set it to 99, and write = \
         50 (operation 0, client 1) had already replaced what was there at first."
    );
    let found = broken(include_str!("fixtures/failed_write_is_read.edn"));
    // This history does not say which value the register held at first. If it held 12, the read of
    // 12 would be correct. But that is unlikely, because the only write of 12 has failed.
    assert_eq!((found.stuck, found.at, found.unless.is_some()), (2, 4, true));
    let found = broken(include_str!("fixtures/two_stale_reads.edn"));
    // Two reads in this history are impossible. The message names the read that ended first.
    assert_eq!(found.words.split(" found").next(), Some("read → 5 (operation 5, client 14)"));
}
