//! Tests of crashing brokers, and of the leader elections that follow.
//!
//! The ISR is a partition's set of in-sync replicas. The ELR has its eligible leader replicas:
//! those that have left the ISR, but still have all records that consumers may read. The first
//! partition has its replicas on B1, B2 and B3, and B1 leads it.

use super::*;
use kafka::RecordId;
use kafka::import::{Described, DescribedPartition, DescribedTopic};
use kafka::model::Tp;
use kafka::system::cluster::election::LogChange;

#[test]
fn the_controller_replaces_a_crashed_leader_when_its_session_ends() {
    let mut world = world(1, |_| {});
    run_until(&mut world, 10 * SECOND);
    let victim = world.cluster().coordinator.unwrap();
    let is_led_by_victim = |&id: &PartitionId| world.cluster().leader(id) == Some(victim);
    let led: Vec<PartitionId> = world.cluster().partition_ids().filter(is_led_by_victim).collect();
    assert_eq!(led.len(), 2);

    // For 9 s after the crash, nobody takes over.
    crash(&mut world, 10 * SECOND, victim);
    assert_eq!(world.cluster().coordinator, None);
    assert!(led.iter().all(|&id| world.cluster().readable(id).is_none()));
    assert!(world.act(10 * SECOND, &Action::Fail(victim.number())).is_err());
    run_until(&mut world, 19 * SECOND - 1);
    assert!(led.iter().all(|&id| world.cluster().leader(id).is_none()));

    // Then the next replica leads.
    run_until(&mut world, 19 * SECOND);
    for id in led {
        let partition = world.cluster().partition(id);
        assert_eq!(partition.leader, Some(partition.replicas[1]));
        assert_eq!(partition.leader_epoch, 1);
        assert!(!partition.isr.contains(&victim));
    }
    assert!(world.cluster().coordinator.is_some_and(|coordinator| coordinator != victim));

    // After its restart, the broker catches up.
    restart(&mut world, 30 * SECOND, victim);
    run_until(&mut world, 32 * SECOND);
    assert!(world.partitions().all(|partition| partition.isr.len() == 3));
    assert_eq!(count_events_with(&world, "in sync again"), 1);
    assert_eq!(count_events_with(&world, "is back"), 1);
    run_until(&mut world, 100 * SECOND);
    assert!(is_everything_acknowledged(&world));
}

#[test]
fn a_restarted_broker_serves_only_after_its_old_session_has_ended() {
    let mut world = world(1, |_| {});
    crash(&mut world, 10 * SECOND, B1);
    restart(&mut world, 11 * SECOND, B1);

    run_until(&mut world, 19 * SECOND - 1);
    assert_eq!(world.cluster().readable(PartitionId(0)), None);
    assert!(world.cluster().broker(B1).registered);
    assert!(!world.cluster().broker(B1).serving);

    run_until(&mut world, 21 * SECOND);
    assert!(world.cluster().broker(B1).serving);
    assert_eq!(first_partition(&world).leader, Some(B2));
}

/// A run at 55 s with one partition on two brokers. B2 has crashed, B1 has led alone and crashed
/// too, and B2 is back without the records from that time.
fn only_an_outdated_replica_runs(change: impl FnOnce(&mut Settings)) -> World {
    let mut world = world(5, |settings| {
        settings.brokers = 2;
        settings.replication_factor = 2;
        settings.partitions = 1;
        settings.rate = 10;
        settings.production_time = Seconds(60);
        change(settings);
    });
    crash(&mut world, 10 * SECOND, B2);
    crash(&mut world, 30 * SECOND, B1);
    restart(&mut world, 45 * SECOND, B2);
    run_until(&mut world, 55 * SECOND);
    assert_consistent(&world);
    world
}

#[test]
fn a_partition_stays_offline_until_its_last_leader_is_back() {
    let mut world = only_an_outdated_replica_runs(|settings| settings.unclean_election = false);
    assert_eq!(first_partition(&world).leader, None);
    assert_eq!(world.observer.stats.lost, 0);
    assert_eq!(count_events_with(&world, "Offline, since"), 1);
    assert_eq!(count_events_with(&world, "Still offline"), 1);

    restart(&mut world, 55 * SECOND, B1);
    run_until(&mut world, 200 * SECOND);
    assert_eq!(first_partition(&world).leader, Some(B1));
    assert_eq!(world.observer.stats.lost, 0);
    assert!(is_everything_acknowledged(&world));
}

#[test]
fn an_unclean_election_loses_the_records_that_the_new_leader_lacks() {
    let mut world = only_an_outdated_replica_runs(|settings| settings.unclean_election = true);
    let lost = world.observer.stats.lost;
    assert_eq!(first_partition(&world).leader, Some(B2));
    assert!(lost > 100);
    assert!(count_events_with(&world, "unclean") > 0);

    // The old leader comes back as a follower, and cuts these records off.
    restart(&mut world, 55 * SECOND, B1);
    run_until(&mut world, 200 * SECOND);
    assert_eq!(world.observer.stats.lost, lost);
    assert_eq!(count_events_with(&world, "It cuts"), 1);
    assert_consistent(&world);
}

#[test]
fn lost_records_come_back_if_the_old_leader_is_elected_again() {
    let mut world = only_an_outdated_replica_runs(|settings| settings.unclean_election = true);
    let partition = first_partition(&world);
    let appended_by_b2 = partition.end() - partition.epoch_start;
    assert!(appended_by_b2 > 0);

    crash(&mut world, 55 * SECOND, B2);
    restart(&mut world, 70 * SECOND, B1);
    run_until(&mut world, 200 * SECOND);

    // Now it is only the records from B2's time as the leader that are lost.
    assert_consistent(&world);
    let lost = world.observer.stats.lost;
    assert!(lost <= appended_by_b2, "{lost} of {appended_by_b2}");
    assert_eq!(count_events_with(&world, "come back"), 1);
}

/// With two of three brokers down, the high watermark cannot advance, so a replica that leaves the
/// ISR stays eligible to lead (KIP-966).
#[test]
fn an_eligible_replica_is_awaited_even_if_the_last_leader_restarts_first() {
    let mut world = world(5, |settings| {
        settings.partitions = 1;
        settings.min_in_sync = 2;
    });
    crash(&mut world, 10 * SECOND, B3);
    crash(&mut world, 25 * SECOND, B2);
    run_until(&mut world, 40 * SECOND);
    assert_eq!(first_partition(&world).isr, [B1]);
    assert_eq!(first_partition(&world).elr, [B2]);

    crash(&mut world, 40 * SECOND, B1);
    run_until(&mut world, 55 * SECOND);
    assert_eq!(first_partition(&world).elr, [B2, B1]);
    assert_eq!(first_partition(&world).last_leader, Some(B1));

    // A broker that restarts after a crash is no longer eligible, so the partition waits for B2.
    restart(&mut world, 55 * SECOND, B1);
    run_until(&mut world, 60 * SECOND);
    assert_eq!(first_partition(&world).leader, None);
    assert_eq!(count_events_with(&world, "eligible to lead"), 1);

    // When B2 has restarted too, nobody is eligible, and the last leader is elected.
    restart(&mut world, 60 * SECOND, B2);
    run_until(&mut world, 200 * SECOND);
    assert_consistent(&world);
    assert_eq!(first_partition(&world).leader, Some(B1));
    assert_eq!(world.observer.stats.lost, 0);
    assert!(is_every_record_settled(&world));
}

#[test]
fn a_leader_removes_a_silent_follower_from_the_isr_before_the_controller_does() {
    // The controller notices a crash only after a minute.
    let mut world = world(2, |settings| {
        settings.broker_session_timeout = Seconds(60);
        settings.idempotent = false;
        settings.producers = 1;
    });
    crash(&mut world, 10 * SECOND, B3);
    run_until(&mut world, 44 * SECOND);
    assert_eq!(first_partition(&world).isr, [B1, B2, B3]);
    let stalled_at = first_partition(&world).high_watermark;

    // Every 15 s, leaders look for followers that have not fetched for 30 s.
    run_until(&mut world, 46 * SECOND);
    assert_eq!(first_partition(&world).isr, [B1, B2]);
    assert!(first_partition(&world).high_watermark > stalled_at);
    assert!(world.cluster().broker(B3).registered);

    // Until then, requests have timed out, and their retries have left duplicates.
    run_until(&mut world, 200 * SECOND);
    assert!(world.observer.stats.copies > 0);
    assert!(is_everything_acknowledged(&world));
    assert_consistent(&world);
}

#[test]
fn followers_follow_the_next_leader_if_the_first_dies_before_answering_them() {
    let mut world = world(3, |settings| {
        settings.broker_session_timeout = Seconds(1);
        settings.follower_delay = Millis(2_000);
        settings.rate = 30;
    });
    crash(&mut world, 74 * MS, B1);
    run_until(&mut world, 400 * SECOND);

    assert_consistent(&world);
    for partition in world.partitions() {
        assert_eq!(partition.isr.len(), 2);
        assert_eq!(partition.high_watermark, partition.end());
    }
    assert!(is_everything_acknowledged(&world));
}

#[test]
fn a_follower_keeps_the_records_that_it_shares_with_an_unclean_leader() {
    // B2 and B3 both have a record that the leader B1 lacks, and B3 has one more.
    let record = |id| Record { id, ..Record::BEFORE_THE_RUN };
    let tp = Tp { topic: 0, index: 0 };
    let mut partition = Partition::empty(tp, vec![B1, B2, B3], vec![B1], 1, 100);
    partition.followers[B2.index()].divergent = vec![record(1)];
    partition.followers[B3.index()].divergent = vec![record(1), record(2)];

    let change = partition.make_leader(B2);

    assert_eq!(change, LogChange { gone: vec![], gained: vec![record(1)] });
    assert_eq!(partition.ends, [100, 101, 101]);
    assert_eq!(partition.followers[B3.index()].divergent, [record(2)]);
}

/// A real group as a user might paste it. Its cluster has brokers 101, 102 and 103, and 103 is
/// down.
fn pasted_group() -> Described {
    let healthy = DescribedPartition {
        number: 0,
        leader: Some(102),
        replicas: vec![101, 102, 103],
        isr: vec![102, 101],
        end: Some(9_000_000),
        committed: Some(8_999_000),
        owner: None,
    };
    // With KIP-966, the ISR of an offline partition is empty.
    let offline = DescribedPartition {
        number: 1,
        replicas: vec![103],
        end: Some(70),
        ..DescribedPartition::default()
    };
    let lacks_a_follower = DescribedPartition {
        number: 2,
        leader: Some(101),
        replicas: vec![101, 102],
        isr: vec![101],
        committed: Some(12),
        ..DescribedPartition::default()
    };
    let without_brokers = |number| DescribedPartition {
        number,
        end: Some(5),
        committed: Some(5),
        ..DescribedPartition::default()
    };

    let topics = vec![
        DescribedTopic {
            name: "mine".into(),
            partitions: vec![healthy, offline, lacks_a_follower],
        },
        DescribedTopic { name: "bare".into(), partitions: (0..2).map(without_brokers).collect() },
    ];
    Described { group: "mine".into(), topics, coordinator: Some(102), ..Described::default() }
}

fn world_of_pasted_group() -> World {
    let data = Data { group: Some(Rc::new(pasted_group())) };
    world_without_consumers(&Settings { consumers: 1, ..Settings::new() }, 1, &data)
}

#[test]
fn a_pasted_group_determines_the_brokers_leaders_and_offsets() {
    let world = world_of_pasted_group();
    let are_up: Vec<bool> = world.cluster().brokers.iter().map(|broker| broker.up).collect();
    assert_eq!(are_up, [true, true, false]);
    assert_eq!(world.cluster().coordinator, Some(B2));

    let partition = |index| world.partition(PartitionId(index)).unwrap();
    let healthy = partition(0);
    assert_eq!(healthy.leader, Some(B2));
    assert_eq!(healthy.isr, [B2, B1]);
    assert_eq!([healthy.base, healthy.end(), healthy.high_watermark], [9_000_000; 3]);
    assert_eq!(healthy.offset.committed, Some(8_999_000));
    assert_eq!(healthy.lag(), 1_000);

    // The records before the pasted end are placeholders.
    let old_record = healthy.record(8_999_500).unwrap();
    assert_eq!((old_record.id, old_record.key), (RecordId::MAX, 0));
    assert_eq!(healthy.record(9_000_000), None);

    let offline = partition(1);
    assert_eq!((offline.leader, offline.last_leader), (None, Some(B3)));
    assert_eq!(world.cluster().readable(PartitionId(1)), None);

    // Without an end offset, the log begins at the committed one.
    assert_eq!(partition(2).base, 12);

    let without_brokers = partition(3);
    assert!(without_brokers.leader.is_some());
    assert_eq!(without_brokers.replicas.len(), 3);
}

#[test]
fn a_pasted_cluster_heals_when_its_broker_is_back() {
    let mut world = world_of_pasted_group();

    // The follower that the pasted ISR lacks fetches again, and is soon in sync.
    run_until(&mut world, 20 * SECOND);
    assert_consistent(&world);
    assert_eq!(world.cluster().partitions[2].isr, [B1, B2]);

    restart(&mut world, 20 * SECOND, B3);
    run_until(&mut world, 200 * SECOND);
    assert_consistent(&world);
    assert_eq!(world.cluster().partitions[1].leader, Some(B3));
    assert!(is_everything_acknowledged(&world));
    assert!(world.partitions().all(|partition| partition.isr.len() == partition.replicas.len()));
}
