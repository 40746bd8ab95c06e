//! Tests of whole runs, each given as the query of a link: settings, actions (`do=`) and the time
//! to stop at (`t=`). In `own-ops=1.2.d1.g2`, a number puts a key, `d` deletes it and `g` gets it.

use super::runs;

fn value_of(query: &str, key: &str) -> f64 {
    runs::value_of(&format!("lsm-tree?{query}"), key)
}

fn broken(query: &str) -> Vec<&'static str> {
    runs::broken(&format!("lsm-tree?{query}"))
}

#[test]
fn each_strategy_has_its_own_cost_on_the_same_writes() {
    let cost = |strategy: &str, key| {
        value_of(&format!("keys=5000&ops=25000&speed=30&strategy={strategy}&t=25"), key)
    };
    assert!(cost("leveled", "write-amp") > 1.5 * cost("size-tiered", "write-amp"));
    assert!(cost("leveled", "read-amp") < cost("size-tiered", "read-amp"));
    assert!(cost("leveled", "space-amp") < cost("size-tiered", "space-amp"));
    for strategy in ["leveled", "size-tiered", "time-window"] {
        assert_eq!(
            (cost(strategy, "live"), cost(strategy, "wrong")),
            (cost("leveled", "live"), 0.0)
        );
    }
}

#[test]
fn a_workload_costs_the_same_animated_singly_and_in_a_batch() {
    for key in ["stored", "rewritten", "read-amp", "tables"] {
        assert_eq!(
            value_of("ops=200&speed=50&t=900", key),
            value_of("ops=200&speed=50&preload=200&t=900", key),
            "{key}"
        );
    }
}

#[test]
fn a_crash_loses_what_the_log_has_not_synced() {
    let run =
        |log: &str| format!("own-ops=1.2.3.4.5.6.7&preload=7&log={log}&do=1s:crash;6s:get(7)&t=12");
    for (log, lost) in [("synced", 0.0), ("periodic", 3.0), ("off", 7.0)] {
        assert_eq!(
            (value_of(&run(log), "lost"), value_of(&run(log), "in-memtable")),
            (lost, 7.0 - lost)
        );
        assert_eq!(broken(&run(log)).contains(&"latest"), lost > 0.0);
    }
}

#[test]
fn a_repair_brings_a_value_back_only_after_the_grace_period() {
    let run = |days: u32| {
        let actions = format!(
            "1s:miss-delete(2);2s:flush;3s:wait({days});4s:compact-all;5s:repair;6s:scan(2)"
        );
        broken(&format!("own-ops=1.2.3&preload=3&days=0&do={actions}&t=12"))
    };
    assert_eq!((run(9), run(10)), (vec![], vec!["latest"]));
}

#[test]
fn a_full_disk_refuses_writes_and_is_never_overfilled() {
    let run = "keys=1000&ops=5000&disk=120&strategy=size-tiered&t=30";
    assert!(value_of(run, "refused") > 0.0 && value_of(run, "peak") <= 1.2);
    assert!(broken(run).contains(&"room"));
}

#[test]
fn own_operations_are_performed_in_their_order() {
    let run = "own-ops=31.5.900000.d31.g5.g31&t=20";
    assert_eq!(
        (value_of(run, "live"), value_of(run, "stored"), value_of(run, "values")),
        (2.0, 3.0, 0.0)
    );
}

#[test]
fn the_filters_answer_as_the_lesson_on_reads_says() {
    let blocks = |step: usize| {
        let step = teaching::lesson::archive::step_named(&lsm_tree::ENTRY, "read", step).unwrap();
        let readouts = teaching::handout::run(&lsm_tree::ENTRY, step).readouts();
        readouts.iter().find(|readout| readout.key == "blocks").unwrap().value.unwrap()
    };
    assert_eq!((blocks(1), blocks(2)), (3.0, 1.0));
    assert!(blocks(4) > 1.0);
}

#[test]
fn a_resent_old_entry_blocks_the_deletion_of_its_window_and_later_ones() {
    let tables_after_resending = |key: u32| {
        let series =
            "order=sequence&keys=24&ops=16&preload=16&days=10&reads=0&deletes=0&overwrites=0";
        let today: String = (16..=20).map(|key| format!("0s:put({key});")).collect();
        let actions = format!("0s:wait(6);{today}2s:resend({key});4s:flush;6s:wait(15)");
        value_of(
            &format!("strategy=time-window&{series}&ttl=20&grace=0&do={actions}&t=12"),
            "tables",
        )
    };
    assert_eq!([3, 12, 16].map(tables_after_resending), [3.0, 2.0, 1.0]);
}
