//! What a lost disk costs, and what it does not.

use crate::picture::{open, world};
use explainer::Verdict;
use kafka::settings::Action::{Fail, Repair, Replace, Wipe};

#[test]
fn only_what_the_leader_acknowledged_alone_is_lost_with_its_disk() {
    // The followers fail, the leader goes on alone, and then it loses its disk.
    let actions = [(3.0, Fail(2)), (3.0, Fail(3)), (16.0, Wipe(1))];
    let run = |min_isr| world(&[("partitions", "1"), ("min-isr", min_isr)], &actions, 17.0);

    let alone = run("1");
    let stats = &alone.observer.stats;
    let on_follower = alone.cluster().partitions[0].ends[1];
    assert!(stats.lost > 0);
    assert_eq!(stats.lost, stats.acked - on_follower);

    assert_eq!(run("2").observer.stats.lost, 0);
}

#[test]
fn a_replaced_disk_is_filled_from_the_new_leaders() {
    let run = world(&[("span", "20")], &[(3.0, Wipe(1)), (4.0, Replace(1))], 40.0);
    assert_eq!(
        (run.observer.stats.lost, run.observer.stats.processed),
        (0, run.observer.stats.produced)
    );
    assert!(
        run.partitions()
            .all(|partition| partition.isr.len() == 3 && partition.ends == [partition.end(); 3])
    );
}

#[test]
fn a_dead_broker_that_is_elected_truncates_nothing() {
    let checks = open("partitions=1&span=20&do=3s:fail(1);4s:wipe(2)").all_checks();
    assert!(checks.iter().any(|check| check.key == "acked" && check.verdict == Verdict::Holds));
}

/// KIP-966 calls this the last replica standing.
#[test]
fn followers_delete_their_records_for_a_last_leader_that_comes_back_empty() {
    let actions = [
        (6.0, Fail(2)),
        (6.0, Fail(3)),
        (7.0, Wipe(1)),
        (20.0, Repair(2)),
        (20.0, Repair(3)),
        (22.0, Replace(1)),
    ];
    for min_isr in ["1", "2"] {
        let run =
            world(&[("partitions", "1"), ("span", "5"), ("min-isr", min_isr)], &actions, 30.0);
        assert_eq!(run.observer.stats.lost, run.observer.stats.produced);
        assert!(
            (0..3).all(|replica| run.cluster().partitions[0].stored_records(replica).is_empty())
        );
    }
}

#[test]
fn impossible_actions_name_the_disk() {
    for action in ["wipe(1)", "repair(1)", "replace(2)"] {
        assert!(
            open("do=1s:wipe(1)&t=2").act(action).is_err_and(|why| why.contains("lost its disk")),
            "{action}"
        );
    }
}
