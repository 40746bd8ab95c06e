//! Tests of writing records: which partition they go to, when they are acknowledged, and when they
//! are lost, duplicated or reordered.

use super::*;
use explainer::Percent;
use kafka::settings::OnFailure;
use kafka::system::producer::partition_of_key;

#[test]
fn keyed_records_go_to_the_partition_of_their_hash() {
    let mut world = world(3, |settings| {
        settings.partitions = 7;
        settings.keys = 40;
    });
    run_until(&mut world, 90 * SECOND);

    assert!(world.observer.stats.produced > 600);
    for partition in &world.cluster().partitions {
        for record in partition.log.iter() {
            assert_eq!(partition_of_key(record.key, 7), partition.tp.index);
        }
    }

    // The partitions that Kafka 4.3's partitioner chooses for "k1" … "k8" among six.
    let indices: Vec<u32> = (1..=8).map(|key| partition_of_key(key, 6)).collect();
    assert_eq!(indices, [5, 3, 4, 4, 0, 1, 4, 2]);
}

#[test]
fn unkeyed_records_go_to_one_partition_in_batches_of_16() {
    let mut world = world(3, |settings| {
        settings.partitions = 5;
        settings.keys = 0;
        settings.producers = 1;
    });
    run_until(&mut world, 90 * SECOND);

    let mut partition_of_record = vec![0; world.observer.fates.len()];
    for partition in &world.cluster().partitions {
        for record in partition.log.iter() {
            partition_of_record[record.id as usize] = partition.tp.index;
        }
    }
    for batch in partition_of_record.chunks(16) {
        assert!(batch.iter().all(|&index| index == batch[0]), "{batch:?}");
    }
    for index in 0..5 {
        assert!(partition_of_record.contains(&index), "partition {index} gets no batch");
    }
}

/// The time from producing the first record to its acknowledgement, with 20 ms of latency per
/// message.
fn time_to_first_ack(change: impl FnOnce(&mut Settings)) -> Micros {
    let mut world = world(1, |settings| {
        settings.rate = 1;
        change(settings);
    });
    while world.observer.fates.is_empty() {
        let next_event = world.system.net.queue.next_at().unwrap();
        run_until(&mut world, next_event);
    }

    let first_record = |world: &World| *world.observer.fates.get(0).unwrap();
    let made_at = first_record(&world).made;
    let mut now = made_at;
    while !first_record(&world).acked {
        now += MS;
        run_until(&mut world, now);
    }
    now - made_at
}

#[test]
fn an_acknowledgement_takes_longer_the_more_replicas_it_waits_for() {
    assert_eq!(time_to_first_ack(|settings| settings.acks = Acks::None), 0);
    assert_eq!(time_to_first_ack(|settings| settings.acks = Acks::Leader), 40 * MS);

    // With acks=all, an acknowledgement takes four messages: the record to the leader, the record
    // to the followers, their next fetch, and the acknowledgement.
    assert_eq!(time_to_first_ack(|_| {}), 80 * MS);
    assert_eq!(time_to_first_ack(|settings| settings.follower_delay = Millis(500)), 580 * MS);
    assert_eq!(time_to_first_ack(|settings| settings.replication_factor = 1), 40 * MS);
}

/// Runs with one busy producer, in each of which B1 has just crashed. The moment differs by a few
/// milliseconds, so that the crash meets records at each stage of their way.
fn runs_with_a_crash(change: impl Fn(&mut Settings)) -> impl Iterator<Item = World> {
    (0..25).map(move |step| {
        let mut world = world(7, |settings| {
            settings.rate = 100;
            settings.production_time = Seconds(30);
            settings.producers = 1;
            change(settings);
        });
        crash(&mut world, 8 * SECOND + step * 7 * MS, B1);
        world
    })
}

#[derive(Debug, Default, PartialEq)]
struct Damage {
    lost: u64,
    duplicated: u64,
}

/// The total over all `runs_with_a_crash`, in which the broker later restarts.
fn damage_of_crashes(change: impl Fn(&mut Settings)) -> Damage {
    let mut total = Damage::default();
    for mut world in runs_with_a_crash(change) {
        restart(&mut world, 25 * SECOND, B1);
        run_until(&mut world, 400 * SECOND);
        assert_consistent(&world);

        // The events mention any damage, and only real damage.
        let stats = &world.observer.stats;
        let mentions_loss = has_headline(&world, " lost") || has_headline(&world, " gone");
        assert_eq!(mentions_loss, stats.lost > 0);
        assert_eq!(has_headline(&world, "retries leave"), stats.copies > 0);

        total.lost += stats.lost;
        total.duplicated += stats.copies;
    }
    total
}

#[test]
fn a_crash_loses_more_records_the_fewer_replicas_acknowledge_them() {
    let acks_0 = damage_of_crashes(|settings| settings.acks = Acks::None);
    let acks_1 = damage_of_crashes(|settings| settings.acks = Acks::Leader);
    let acks_all = damage_of_crashes(|_| {});
    assert_eq!(acks_all, Damage { lost: 0, duplicated: 0 });
    assert!(acks_0.lost > acks_1.lost && acks_1.lost > 0, "{acks_0:?} {acks_1:?}");

    let slow_followers = damage_of_crashes(|settings| {
        settings.acks = Acks::Leader;
        settings.follower_delay = Millis(500);
    });
    assert!(slow_followers.lost > 3 * acks_1.lost, "{slow_followers:?} {acks_1:?}");
}

#[test]
fn without_idempotence_a_crash_duplicates_records() {
    let damage = damage_of_crashes(|settings| settings.idempotent = false);
    assert_eq!(damage.lost, 0);
    assert!(damage.duplicated > 0);
}

#[test]
fn only_without_idempotence_can_a_crash_reorder_records() {
    let is_reordered = |mut world: World| {
        run_until(&mut world, 400 * SECOND);
        is_any_log_out_of_order(&world)
    };
    assert!(runs_with_a_crash(|settings| settings.idempotent = false).any(is_reordered));
    assert!(!runs_with_a_crash(|settings| settings.idempotent = true).any(is_reordered));
}

/// A run at 20 s that needs two replicas in sync, but has lost one of its two brokers.
fn below_min_isr(acks: Acks) -> World {
    let mut world = world(1, |settings| {
        settings.brokers = 2;
        settings.replication_factor = 2;
        settings.min_in_sync = 2;
        settings.acks = acks;
    });
    crash(&mut world, 10 * SECOND, B2);
    run_until(&mut world, 20 * SECOND);
    world
}

/// The number of records that consumers may read.
fn readable_records(world: &World) -> u64 {
    world.partitions().map(|partition| partition.high_watermark).sum()
}

#[test]
fn too_few_replicas_in_sync_stop_reads_and_with_acks_all_also_writes() {
    let mut acks_all = below_min_isr(Acks::All);
    let readable_before = readable_records(&acks_all);
    let acked_before = acks_all.observer.stats.acked;

    run_until(&mut acks_all, 50 * SECOND);
    assert_eq!(acks_all.observer.stats.acked, acked_before);
    assert_eq!(count_events_with(&acks_all, "NOT_ENOUGH_REPLICAS"), 2);
    assert_eq!(readable_records(&acks_all), readable_before);

    // Once the broker is back, the retries succeed.
    restart(&mut acks_all, 50 * SECOND, B2);
    run_until(&mut acks_all, 100 * SECOND);
    assert!(is_everything_acknowledged(&acks_all));
    assert_eq!(acks_all.observer.stats.copies, 0);
    assert!(acks_all.observer.stats.retries > 100);

    // With acks=1, a leader still takes records, but consumers may not read them yet (KIP-966).
    let mut acks_1 = below_min_isr(Acks::Leader);
    run_until(&mut acks_1, 50 * SECOND);
    assert_eq!(readable_records(&acks_1), readable_before);
    assert!(acks_1.observer.stats.acked > acked_before + 200);
}

#[test]
fn a_producer_gives_up_records_that_it_cannot_deliver_in_120_s() {
    let mut world = below_min_isr(Acks::All);
    run_until(&mut world, 200 * SECOND);
    assert!(is_every_record_settled(&world));
    assert!(has_headline(&world, "gives records up"));
}

#[test]
fn added_partitions_move_keys_once_producers_have_refreshed_their_metadata() {
    let mut world = world(1, |settings| {
        settings.metadata_max_age = Seconds(5);
        settings.keys = 20;
        settings.partitions = 4;
    });
    let old_home = |key| partition_of_key(key, 4);
    let new_home = |key| partition_of_key(key, 7);

    world.act(21 * SECOND, &Action::Grow("orders".into(), 3)).unwrap();
    let moved = (1..=20).filter(|&key| old_home(key) != new_home(key)).count();
    assert_eq!(count_events_with(&world, &format!("Then {moved} of 20 keys")), 1);

    run_until(&mut world, 22 * SECOND);
    assert!(world.cluster().partitions[4..].iter().all(|added| added.log.is_empty()));
    run_until(&mut world, 90 * SECOND);
    for added in &world.cluster().partitions[4..] {
        assert_eq!(added.isr.len(), 3);
        assert_eq!(added.end(), added.high_watermark);
    }

    // From 21 s to 26 s, it depends on the producer whether it knows the new partitions.
    for partition in &world.cluster().partitions {
        for record in partition.log.iter() {
            let made_at = status_of(&world, record).made;
            if made_at < 21 * SECOND {
                assert_eq!(partition.tp.index, old_home(record.key), "{record:?}");
            } else if made_at >= 26 * SECOND {
                assert_eq!(partition.tp.index, new_home(record.key), "{record:?}");
            }
        }
    }

    // No partitions, too many, and an unknown topic are refused.
    for (topic, more) in [("orders", 0), ("orders", 5_000), ("none", 1)] {
        assert!(world.act(90 * SECOND, &Action::Grow(topic.into(), more)).is_err());
    }
}

#[test]
fn actions_change_the_rate_and_the_share_of_the_hot_key() {
    let mut world = world(1, |settings| settings.partitions = 3);
    world.act(0, &Action::Hot(60)).unwrap();

    // 30 s at 12 records a second, and then 30 s at 1,200.
    run_until(&mut world, 30 * SECOND);
    let at_low_rate = world.observer.stats.produced;
    world.act(30 * SECOND, &Action::Rate(1_200)).unwrap();
    run_until(&mut world, 100 * SECOND);
    let produced = world.observer.stats.produced;
    let at_high_rate = produced - at_low_rate;
    assert!(at_low_rate.abs_diff(360) < 70, "{at_low_rate}");
    assert!((34_000..=40_000).contains(&at_high_rate), "{at_high_rate}");

    let hot_records = world.observer.fates.iter().filter(|status| status.key == 1).count() as u64;
    let hot_percent = hot_records * 100 / produced;
    assert!((58..=62).contains(&hot_percent), "{hot_percent}");

    assert!(world.act(world.now, &Action::Rate(2_000_001)).is_err());
    assert!(world.act(world.now, &Action::Hot(101)).is_err());
}

#[test]
fn a_record_for_the_retry_topic_waits_until_its_partition_has_a_leader() {
    let mut world = world(1, |settings| {
        settings.poison_share = Percent(10);
        settings.on_failure = OnFailure::RetryTopic;
    });
    // The topics are the source, the retry topic and the dead letters.
    assert_eq!(world.cluster().partition_counts(), [6, 6, 1]);
    let id = world.cluster().topics[1].partitions[0];
    let leader = world.cluster().leader(id).unwrap();

    crash(&mut world, 5 * SECOND, leader);
    let record = Record { id: 0, key: 1, poison: true, failed: 1, ..Record::BEFORE_THE_RUN };
    world.system.net.send(Message::Cluster(ClusterMessage::Forward(id, record)));

    let election = 14 * SECOND;
    run_until(&mut world, election - 1);
    assert_eq!(world.cluster().partition(id).end(), 0);

    run_until(&mut world, election + SECOND);
    assert_eq!(world.cluster().partition(id).end(), 1);
    assert_eq!(world.cluster().readable(id), Some(1));
    let appended = world.cluster().partition(id).record(0).unwrap();
    assert_eq!(appended.failed, 1);
    assert!(appended.at >= election);
}

/// Acknowledgements and fetches are batched, which keeps the simulation of a high load fast.
#[test]
fn forty_thousand_records_need_only_a_few_events_each() {
    let events_with = |change: fn(&mut Settings)| {
        let mut world = world(1, |settings| {
            settings.rate = 5_000;
            settings.production_time = Seconds(8);
            settings.partitions = 500;
            change(settings);
        });
        let events = run_until(&mut world, 200 * SECOND);
        assert!(world.observer.stats.produced > 39_000);
        assert!(is_everything_acknowledged(&world));
        events
    };
    let one_slow_partition = |settings: &mut Settings| {
        settings.partitions = 1;
        settings.follower_delay = Millis(2_000);
    };
    assert!(events_with(|_| {}) < 160_000);
    assert!(events_with(|settings| settings.acks = Acks::Leader) < 160_000);
    assert!(events_with(one_slow_partition) < 90_000);
    assert!(events_with(|settings| settings.network_latency = Millis(1)) < 250_000);
}
