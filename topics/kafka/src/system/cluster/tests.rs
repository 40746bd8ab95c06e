mod properties;

use super::*;
use crate::import::{Data, Described};
use crate::model::Tp;
use crate::observer::records::RecordStatus;
use crate::settings::{Acks, Action, OnFailure, Settings};
use crate::system::consumer::ConsumerMessage;
use crate::system::producer::partition_of_key;
use crate::types::RecordId;
use crate::world::World;
use explainer::{Actions, Millis, Percent, Seconds, SettingsSchema, Simulation};
use sim::SECOND;

/// A simulated world in which no consumer runs.
fn world(seed: u64, change: impl FnOnce(&mut Settings)) -> World {
    let mut settings = Settings { consumers: 1, ..Settings::new() };
    change(&mut settings);
    world_of(&settings, seed, &Data::default())
}

fn world_of(settings: &Settings, seed: u64, data: &Data) -> World {
    let mut world = World::new(settings, seed, data);
    world.tell(Message::Consumer(0, ConsumerMessage::Crash));
    world
        .system
        .net
        .queue
        .retain(|_, message| matches!(message, Message::Cluster(_) | Message::Producers(_)));
    world
}

/// Runs the simulation until `to` and returns the number of events processed.
fn run(world: &mut World, to: Micros) -> u32 {
    let mut events = 0;
    while let Some(next) = world.system.net.queue.next_at().filter(|next| *next <= to) {
        events += world.system.net.queue.iter().take_while(|(at, _)| *at == next).count() as u32;
        world.advance(next);
    }
    world.advance(to);
    events
}

/// A broker's number in actions.
fn number(id: BrokerId) -> u32 {
    u32::from(id) + 1
}

/// Plays `steps` of (time in ms, broker): each crashes a running broker or restarts a crashed one.
/// Then runs until 400 s.
fn play(world: &mut World, steps: &[(u64, BrokerId)]) {
    for (at, id) in steps {
        run(world, at * MS);
        let up = world.cluster().brokers[usize::from(*id)].up;
        if up {
            world.act(at * MS, &Action::Fail(number(*id))).unwrap()
        } else {
            world.act(at * MS, &Action::Repair(number(*id))).unwrap()
        }
    }
    run(world, 400 * SECOND);
}

fn count_events_with(world: &World, words: &str) -> usize {
    world
        .observer
        .events
        .iter()
        .filter(|event| event.head.contains(words) || event.text.contains(words))
        .count()
}

fn has_headline(world: &World, words: &str) -> bool {
    world.observer.events.iter().any(|event| event.head.contains(words))
}

/// Counts how often each record appears in the logs of the source topics.
fn times_in_logs(world: &World) -> Vec<u32> {
    let mut times = vec![0; world.observer.fates.len()];
    let source =
        |it: &&Rc<Partition>| world.cluster().topics[usize::from(it.tp.topic)].role == Role::Source;
    for record in world.cluster().partitions.iter().filter(source).flat_map(|it| it.log.iter()) {
        times[record.id as usize] += 1;
    }
    times
}

/// Asserts the cluster's invariants, for example that every leader is in its ISR.
fn assert_consistent(world: &World) {
    for it in &world.cluster().partitions {
        let known = |ids: &[BrokerId]| ids.iter().all(|id| it.replicas.contains(id));
        assert!(known(&it.isr) && known(&it.elr), "{it:?}");
        assert!(it.isr.iter().all(|id| !it.elr.contains(id)), "{:?} {:?}", it.isr, it.elr);
        assert_eq!(it.isr.is_empty(), it.leader.is_none());
        assert!(it.leader.is_none_or(|leader| it.isr.contains(&leader)));
        assert!(it.high_watermark <= it.end());
        for ((id, end), follower) in it.replicas.iter().zip(&it.ends).zip(&it.followers) {
            assert!(
                *end <= it.end() && (Some(*id) == it.leader || follower.fetch_offset <= *end),
                "{it:?}"
            );
            assert!(
                !it.isr.contains(id) || it.high_watermark <= *end,
                "{:?} {:?} {}",
                it.isr,
                it.ends,
                it.high_watermark
            );
            assert!(it.leader != Some(*id) || *end == it.end());
            let follows = world.cluster().serves(*id)
                && it.leader.is_some_and(|leader| world.cluster().serves(leader));
            assert!(!follows || follower.divergent.is_empty());
        }
    }
    let count = |what: fn(&RecordStatus) -> bool| {
        world.observer.fates.iter().filter(|fate| what(fate)).count() as u64
    };
    assert_eq!(world.observer.stats.lost, count(|fate| fate.lost));
    assert_eq!(world.observer.stats.acked, count(|fate| fate.acked));
    assert_eq!(world.observer.stats.produced, world.observer.fates.len() as u64);
    for (id, (fate, times)) in world.observer.fates.iter().zip(times_in_logs(world)).enumerate() {
        assert!(times == 0 || !fate.lost, "record {id} is called lost and lies there");
        assert!(
            times > 0 || fate.lost || !fate.acked || world.settings().acks == Acks::None,
            "{id}: {fate:?}"
        );
    }
}

/// Whether any log holds a producer's records out of order.
fn disordered(world: &World) -> bool {
    let by = |id: RecordId| world.observer.fates.get(id as usize).unwrap().producer;
    world.partitions().any(|it| {
        let mut latest = [0; 8];
        it.log.iter().any(|record| {
            let last = std::mem::replace(&mut latest[usize::from(by(record.id))], record.id);
            record.id < last
        })
    })
}

#[test]
fn keyed_records_go_where_their_hash_says() {
    let mut world = world(3, |it| {
        it.partitions = 7;
        it.keys = 40;
    });
    run(&mut world, 90 * SECOND);
    assert!(world.observer.stats.produced > 600);
    for it in &world.cluster().partitions {
        assert!(it.log.iter().all(|record| partition_of_key(record.key, 7) == it.tp.index));
    }
    // The partitions that Kafka 4.3's partitioner chooses for "k1" … "k8" among six.
    let places: Vec<u32> = (1..=8).map(|key| partition_of_key(key, 6)).collect();
    assert_eq!(places, [5, 3, 4, 4, 0, 1, 4, 2]);
}

#[test]
fn unkeyed_records_stick_to_a_partition() {
    let mut world = world(3, |it| {
        it.partitions = 5;
        it.keys = 0;
        it.producers = 1;
    });
    run(&mut world, 90 * SECOND);
    let mut place = vec![0; world.observer.fates.len()];
    for it in &world.cluster().partitions {
        it.log.iter().for_each(|record| place[record.id as usize] = it.tp.index);
    }
    assert!(place.chunks(16).all(|run| run.iter().all(|it| *it == run[0])));
    let first: Vec<u32> = place.chunks(16).map(|run| run[0]).collect();
    assert!((0..5).all(|it| first.contains(&it)), "{first:?}");
}

/// The time from producing the first record to its acknowledgement, with 20 ms of latency per
/// message.
fn time_to_first_ack(change: impl FnOnce(&mut Settings)) -> Micros {
    let mut world = world(1, |it| {
        it.rate = 1;
        change(it);
    });
    while world.observer.fates.is_empty() {
        let next = world.system.net.queue.next_at().unwrap();
        run(&mut world, next);
    }
    let made = world.observer.fates.get(0).unwrap().made;
    let mut now = made;
    while !world.observer.fates.get(0).unwrap().acked {
        now += MS;
        run(&mut world, now);
    }
    now - made
}

#[test]
fn acknowledgements_take_their_ways() {
    assert_eq!(time_to_first_ack(|it| it.acks = Acks::None), 0);
    assert_eq!(time_to_first_ack(|it| it.acks = Acks::Leader), 40 * MS);
    // With acks=all, an acknowledgement takes four messages: the record to the leader, the record
    // to the followers, their next fetch, and the acknowledgement.
    assert_eq!(time_to_first_ack(|_| {}), 80 * MS);
    assert_eq!(time_to_first_ack(|it| it.follower_delay = Millis(500)), 580 * MS);
    assert_eq!(time_to_first_ack(|it| it.replication_factor = 1), 40 * MS);
}

#[test]
fn a_leader_dies_and_another_leads() {
    let mut world = world(1, |_| {});
    run(&mut world, 10 * SECOND);
    let coordinator = world.cluster().coordinator.unwrap();
    let led: Vec<PartId> =
        (0..6).filter(|part| world.cluster().leader(*part) == Some(coordinator)).collect();
    world.act(10 * SECOND, &Action::Fail(number(coordinator))).unwrap();
    assert!(
        world.cluster().coordinator.is_none()
            && led.len() == 2
            && led.iter().all(|part| world.cluster().readable(*part).is_none())
    );
    assert!(world.act(10 * SECOND, &Action::Fail(number(coordinator))).is_err());
    run(&mut world, 19 * SECOND - 1);
    assert!(led.iter().all(|part| world.cluster().leader(*part).is_none()));
    run(&mut world, 19 * SECOND);
    for part in led {
        let it = world.part(part).unwrap();
        assert_eq!((it.leader, it.leader_epoch), (Some(it.replicas[1]), 1));
        assert!(!it.isr.contains(&coordinator));
    }
    assert!(world.cluster().coordinator.is_some_and(|it| it != coordinator));
    world.act(30 * SECOND, &Action::Repair(number(coordinator))).unwrap();
    run(&mut world, 32 * SECOND);
    assert!(world.partitions().all(|it| it.isr.len() == 3));
    assert_eq!(
        (count_events_with(&world, "in sync again"), count_events_with(&world, "is back")),
        (1, 1)
    );
    run(&mut world, 100 * SECOND);
    assert_eq!(world.observer.stats.acked, world.observer.stats.produced);
}

/// If a broker restarts before its session has ended, it is registered only when the session ends.
#[test]
fn too_soon_is_too_late() {
    let mut world = world(1, |_| {});
    run(&mut world, 10 * SECOND);
    world.act(10 * SECOND, &Action::Fail(1)).unwrap();
    world.act(11 * SECOND, &Action::Repair(1)).unwrap();
    run(&mut world, 19 * SECOND - 1);
    assert!(
        world.cluster().readable(0).is_none()
            && world.cluster().brokers[0].registered
            && !world.cluster().brokers[0].serving
    );
    run(&mut world, 21 * SECOND);
    assert!(world.cluster().brokers[0].serving && world.part(0).unwrap().leader == Some(1));
}

/// The numbers of lost records and of duplicates, over many runs with crashes at different moments.
fn lost_and_duplicated(change: impl Fn(&mut Settings)) -> (u64, u64) {
    let mut lost = 0;
    let mut copies = 0;
    for i in 0..25 {
        let mut world = world(7, |it| {
            it.rate = 100;
            it.production_time = Seconds(30);
            it.producers = 1;
            change(it);
        });
        play(&mut world, &[(8_000 + i * 7, 0), (25_000, 0)]);
        assert_consistent(&world);
        lost += world.observer.stats.lost;
        copies += world.observer.stats.copies;
        assert_eq!(
            has_headline(&world, " lost") || has_headline(&world, " gone"),
            world.observer.stats.lost > 0
        );
        assert_eq!(has_headline(&world, "retries leave"), world.observer.stats.copies > 0);
    }
    (lost, copies)
}

#[test]
fn the_fewer_acknowledge_the_more_is_lost() {
    let none = lost_and_duplicated(|it| it.acks = Acks::None);
    let one = lost_and_duplicated(|it| it.acks = Acks::Leader);
    assert_eq!(lost_and_duplicated(|_| {}), (0, 0));
    assert!(none.0 > one.0 && one.0 > 0, "{none:?} {one:?}");
    let lagging = lost_and_duplicated(|it| {
        it.acks = Acks::Leader;
        it.follower_delay = Millis(500);
    });
    assert!(lagging.0 > 3 * one.0, "{lagging:?} {one:?}");
    let (lost, copies) = lost_and_duplicated(|it| it.idempotent = false);
    assert!(lost == 0 && copies > 0);
}

#[test]
fn without_idempotence_order_breaks() {
    let broken = |idempotent| {
        (0..25).any(|i| {
            let mut world = world(7, |it| {
                it.rate = 100;
                it.production_time = Seconds(30);
                it.producers = 1;
                it.idempotent = idempotent;
            });
            play(&mut world, &[(8_000 + i * 7, 0)]);
            disordered(&world)
        })
    };
    assert!(broken(false) && !broken(true));
}

#[test]
fn too_few_in_sync_take_nothing() {
    let few = |acks| {
        let mut world = world(1, |it| {
            it.brokers = 2;
            it.replication_factor = 2;
            it.min_in_sync = 2;
            it.acks = acks;
        });
        run(&mut world, 10 * SECOND);
        world.act(10 * SECOND, &Action::Fail(2)).unwrap();
        run(&mut world, 20 * SECOND);
        world
    };
    let mut all = few(Acks::All);
    let high: u64 = all.partitions().map(|it| it.high_watermark).sum();
    let acked = all.observer.stats.acked;
    run(&mut all, 50 * SECOND);
    assert_eq!(
        (all.observer.stats.acked, count_events_with(&all, "NOT_ENOUGH_REPLICAS")),
        (acked, 2)
    );
    assert_eq!(all.partitions().map(|it| it.high_watermark).sum::<u64>(), high);
    all.act(50 * SECOND, &Action::Repair(2)).unwrap();
    run(&mut all, 100 * SECOND);
    assert_eq!(
        (all.observer.stats.acked, all.observer.stats.copies),
        (all.observer.stats.produced, 0)
    );
    assert!(all.observer.stats.retries > 100);
    // If fewer than `min.insync.replicas` brokers are in sync, a leader still takes records with
    // acks=1, but consumers may not read them yet (KIP-966).
    let mut one = few(Acks::Leader);
    run(&mut one, 50 * SECOND);
    assert_eq!(one.partitions().map(|it| it.high_watermark).sum::<u64>(), high);
    assert!(one.observer.stats.acked > acked + 200);
    // The producer drops its undelivered records after 120 s.
    let mut never = few(Acks::All);
    run(&mut never, 200 * SECOND);
    assert!(
        never.observer.fates.iter().all(|fate| fate.acked != fate.given_up)
            && has_headline(&never, "gives records up")
    );
}

/// A world with two replicas: one crashes, the other one leads alone and crashes, and the first one
/// comes back.
fn out_of_sync(unclean: bool) -> World {
    let mut world = world(5, |it| {
        it.brokers = 2;
        it.replication_factor = 2;
        it.unclean_election = unclean;
        it.partitions = 1;
        it.rate = 10;
        it.production_time = Seconds(60);
    });
    for (at, id) in [(10, 1), (30, 0), (45, 1)] {
        run(&mut world, at * SECOND);
        if id == 1 && at == 45 {
            world.act(at * SECOND, &Action::Repair(number(id)))
        } else {
            world.act(at * SECOND, &Action::Fail(number(id)))
        }
        .unwrap();
    }
    run(&mut world, 55 * SECOND);
    assert_consistent(&world);
    world
}

#[test]
fn who_is_not_in_sync_does_not_lead() {
    let mut clean = out_of_sync(false);
    assert_eq!((clean.part(0).unwrap().leader, clean.observer.stats.lost), (None, 0));
    assert_eq!(
        (count_events_with(&clean, "Offline, since"), count_events_with(&clean, "Still offline")),
        (1, 1)
    );
    clean.act(55 * SECOND, &Action::Repair(1)).unwrap();
    run(&mut clean, 200 * SECOND);
    assert_eq!(
        (clean.part(0).unwrap().leader, clean.observer.stats.lost, clean.observer.stats.acked),
        (Some(0), 0, clean.observer.stats.produced)
    );

    let mut unclean = out_of_sync(true);
    assert_eq!(unclean.part(0).unwrap().leader, Some(1));
    assert!(unclean.observer.stats.lost > 100 && count_events_with(&unclean, "unclean") > 0);
    let lost = unclean.observer.stats.lost;
    let mut back = unclean.clone();
    unclean.act(55 * SECOND, &Action::Repair(1)).unwrap();
    run(&mut unclean, 200 * SECOND);
    assert_eq!((unclean.observer.stats.lost, count_events_with(&unclean, "It cuts")), (lost, 1));
    assert_consistent(&unclean);
    // If the last leader is the first to come back, it leads again with all its records.
    let own = back.part(0).unwrap().end() - back.part(0).unwrap().epoch_start;
    back.act(55 * SECOND, &Action::Fail(2)).unwrap();
    run(&mut back, 70 * SECOND);
    back.act(70 * SECOND, &Action::Repair(1)).unwrap();
    run(&mut back, 200 * SECOND);
    assert_consistent(&back);
    assert!(
        own > 0 && back.observer.stats.lost <= own && count_events_with(&back, "come back") == 1,
        "{own} {}",
        back.observer.stats.lost
    );
}

/// With two of three brokers down, the high watermark cannot advance, so a replica that leaves the
/// ISR stays eligible to lead (KIP-966). It takes priority over the last leader, even if the last
/// leader restarts first.
#[test]
fn eligible_replicas_come_first() {
    let mut world = world(5, |it| {
        it.partitions = 1;
        it.min_in_sync = 2;
    });
    for (at, id) in [(10, 2), (25, 1), (40, 0)] {
        run(&mut world, at * SECOND);
        if id == 0 {
            let it = world.part(0).unwrap();
            assert_eq!((&it.isr[..], &it.elr[..]), (&[0][..], &[1][..]));
        }
        world.act(at * SECOND, &Action::Fail(number(id))).unwrap();
    }
    run(&mut world, 55 * SECOND);
    let it = world.part(0).unwrap();
    assert_eq!((&it.elr[..], it.last_leader), (&[1, 0][..], Some(0)));
    world.act(55 * SECOND, &Action::Repair(1)).unwrap();
    run(&mut world, 60 * SECOND);
    assert_eq!(
        (world.part(0).unwrap().leader, count_events_with(&world, "eligible to lead")),
        (None, 1)
    );
    world.act(60 * SECOND, &Action::Repair(2)).unwrap();
    run(&mut world, 200 * SECOND);
    assert_consistent(&world);
    assert_eq!((world.part(0).unwrap().leader, world.observer.stats.lost), (Some(0), 0));
    assert!(world.observer.fates.iter().all(|fate| fate.acked != fate.given_up));
}

/// The controller notices a crash only after a minute. But leaders themselves remove a follower
/// from the ISR if it has not fetched for 30 s. Until then, requests time out.
#[test]
fn leaders_drop_followers_themselves() {
    let mut world = world(2, |it| {
        it.broker_session_timeout = Seconds(60);
        it.idempotent = false;
        it.producers = 1;
    });
    run(&mut world, 10 * SECOND);
    world.act(10 * SECOND, &Action::Fail(3)).unwrap();
    run(&mut world, 44 * SECOND);
    assert_eq!(world.part(0).unwrap().isr, [0, 1, 2]);
    let waiting = world.part(0).unwrap().high_watermark;
    run(&mut world, 46 * SECOND);
    assert!(
        world.part(0).unwrap().isr == [0, 1] && world.part(0).unwrap().high_watermark > waiting
    );
    assert!(world.cluster().brokers[2].registered);
    run(&mut world, 200 * SECOND);
    assert!(
        world.observer.stats.copies > 0
            && world.observer.stats.acked == world.observer.stats.produced
    );
    assert_consistent(&world);
}

#[test]
fn more_partitions_move_keys() {
    let mut world = world(1, |it| {
        it.metadata_max_age = Seconds(5);
        it.keys = 20;
        it.partitions = 4;
    });
    run(&mut world, 21 * SECOND);
    world.act(21 * SECOND, &Action::Grow("orders".into(), 3)).unwrap();
    let moved =
        (1..=20).filter(|key| partition_of_key(*key, 4) != partition_of_key(*key, 7)).count();
    assert_eq!(count_events_with(&world, &format!("Then {moved} of 20 keys")), 1);
    run(&mut world, 22 * SECOND);
    assert!(world.cluster().partitions[4..].iter().all(|it| it.log.is_empty()));
    run(&mut world, 90 * SECOND);
    assert!(
        world.cluster().partitions[4..]
            .iter()
            .all(|it| it.isr.len() == 3 && it.end() == it.high_watermark)
    );
    let early = world
        .cluster()
        .partitions
        .iter()
        .flat_map(|it| it.log.iter().map(|record| (record, it.tp.index)));
    for (record, index) in early {
        let made = world.observer.fates.get(record.id as usize).unwrap().made;
        let before = partition_of_key(record.key, 4);
        let after = partition_of_key(record.key, 7);
        let right =
            if made < 21 * SECOND { index == before } else { made < 26 * SECOND || index == after };
        assert!(right, "{record:?} in {index}");
    }
    assert!(
        world.act(90 * SECOND, &Action::Grow("orders".into(), 0)).is_err()
            && world.act(90 * SECOND, &Action::Grow("orders".into(), 5_000)).is_err()
    );
    assert!(world.act(90 * SECOND, &Action::Grow("none".into(), 1)).is_err());
}

#[test]
fn rates_and_hot_keys() {
    let mut world = world(1, |it| it.partitions = 3);
    world.act(0, &Action::Hot(60)).unwrap();
    run(&mut world, 30 * SECOND);
    let before = world.observer.stats.produced;
    world.act(30 * SECOND, &Action::Rate(1_200)).unwrap();
    run(&mut world, 100 * SECOND);
    let after = world.observer.stats.produced - before;
    assert!(before.abs_diff(360) < 70 && (34_000..=40_000).contains(&after), "{before} {after}");
    let hot = world.observer.fates.iter().filter(|fate| fate.key == 1).count() as u64 * 100
        / world.observer.stats.produced;
    assert!((58..=62).contains(&hot), "{hot}");
    assert!(
        world.act(world.now, &Action::Rate(5_001)).is_err()
            && world.act(world.now, &Action::Hot(101)).is_err()
    );
}

/// A consumer's record for a retry or dead-letter topic waits until the topic's partition has a
/// leader.
#[test]
fn a_retry_topic_waits_for_its_leader() {
    let mut world = world(1, |it| {
        it.poison_share = Percent(10);
        it.on_failure = OnFailure::RetryTopic;
    });
    assert_eq!(
        world.cluster().topics.iter().map(|it| it.parts.len()).collect::<Vec<_>>(),
        [6, 6, 1]
    );
    let part = world.cluster().topics[1].parts[0];
    let leader = world.cluster().leader(part).unwrap();
    run(&mut world, 5 * SECOND);
    world.act(5 * SECOND, &Action::Fail(number(leader))).unwrap();
    let record = Record { id: 0, key: 1, poison: true, at: 0, failed: 1 };
    world.system.net.send(Message::Cluster(ClusterMessage::Forward(part, record)));
    run(&mut world, 14 * SECOND - 1);
    assert_eq!(world.part(part).unwrap().end(), 0);
    run(&mut world, 15 * SECOND);
    assert_eq!((world.part(part).unwrap().end(), world.cluster().readable(part)), (1, Some(1)));
    assert!(
        world
            .cluster()
            .partition(part)
            .record(0)
            .is_some_and(|it| it.failed == 1 && it.at > 14 * SECOND - 1)
    );
}

/// Acknowledgements and fetches are batched, so a high load needs few events.
#[test]
fn forty_thousand_records() {
    let few = |change: fn(&mut Settings)| {
        let mut world = world(1, |it| {
            it.rate = 5_000;
            it.partitions = 500;
            change(it);
        });
        let events = run(&mut world, 200 * SECOND);
        assert!(
            world.observer.stats.produced > 39_000
                && world.observer.stats.acked == world.observer.stats.produced
        );
        events / 1_000
    };
    assert!(few(|_| {}) < 160 && few(|it| it.acks = Acks::Leader) < 160);
    assert!(
        few(|it| {
            it.partitions = 1;
            it.follower_delay = Millis(2_000);
        }) < 90
    );
    assert!(few(|it| it.network_latency = Millis(1)) < 250);
}

/// The user's cluster has brokers 101, 102 and 103, and 103 is down.
#[test]
fn described_by_the_reader() {
    use crate::import::{DescribedPartition, DescribedTopic};
    let part =
        |leader: Option<i32>, replicas: &[i32], isr: &[i32], end, committed| DescribedPartition {
            committed,
            end,
            leader,
            replicas: replicas.to_vec(),
            isr: isr.to_vec(),
            ..DescribedPartition::default()
        };
    let partitions = vec![
        part(Some(102), &[101, 102, 103], &[102, 101], Some(9_000_000), Some(8_999_000)),
        part(None, &[103], &[103], Some(70), None),
        part(Some(101), &[101, 102], &[101], None, Some(12)),
    ];
    let bare = DescribedTopic {
        name: "bare".into(),
        partitions: vec![part(None, &[], &[], Some(5), Some(5)); 2],
    };
    let mut topics = vec![DescribedTopic { name: "mine".into(), partitions }, bare];
    for topic in &mut topics {
        (0..).zip(&mut topic.partitions).for_each(|(number, partition)| partition.number = number);
    }
    let mut group =
        Described { group: "mine".into(), topics, coordinator: Some(102), ..Described::default() };
    // With KIP-966, the ISR of an offline partition is empty.
    group.topics[0].partitions[1].isr.clear();
    let data = Data { group: Some(Rc::new(group)) };
    let mut world = world_of(&Settings { consumers: 1, ..Settings::new() }, 1, &data);
    assert_eq!(
        world.cluster().brokers.iter().map(|it| it.up).collect::<Vec<_>>(),
        [true, true, false]
    );
    assert_eq!(world.cluster().coordinator, Some(1));
    let at = |id| world.part(id).unwrap();
    assert_eq!(
        (at(0).leader, &at(0).isr[..], at(0).base, at(0).end()),
        (Some(1), &[1, 0][..], 9_000_000, 9_000_000)
    );
    assert_eq!(
        (at(0).high_watermark, at(0).offset.committed, at(0).lag()),
        (9_000_000, Some(8_999_000), 1_000)
    );
    assert_eq!(
        (at(1).leader, at(1).last_leader, world.cluster().readable(1)),
        (None, Some(2), None)
    );
    assert_eq!(
        world.cluster().partition(0).record(8_999_500).map(|it| (it.id, it.key)),
        Some((RecordId::MAX, 0))
    );
    assert_eq!((world.cluster().partition(0).record(9_000_000), at(2).base), (None, 12));
    assert!(at(3).leader.is_some() && at(3).replicas.len() == 3);
    run(&mut world, 20 * SECOND);
    assert_consistent(&world);
    // The pasted ISR lacks a follower. In the run, this follower fetches again and is soon in sync.
    assert_eq!(world.cluster().partitions[2].isr, [0, 1]);
    world.act(20 * SECOND, &Action::Repair(3)).unwrap();
    run(&mut world, 200 * SECOND);
    assert_consistent(&world);
    assert_eq!(
        (world.cluster().partitions[1].leader, world.observer.stats.acked),
        (Some(2), world.observer.stats.produced)
    );
    assert!(world.partitions().all(|it| it.isr.len() == it.replicas.len()));
}

/// If a leader dies before its followers have fetched from it, they follow the next leader.
#[test]
fn a_fetch_that_comes_after_the_election() {
    let mut world = world(3, |it| {
        it.broker_session_timeout = Seconds(1);
        it.follower_delay = Millis(2_000);
        it.rate = 30;
    });
    play(&mut world, &[(74, 0)]);
    assert_consistent(&world);
    assert!(world.partitions().all(|it| it.isr.len() == 2 && it.high_watermark == it.end()));
    assert_eq!(world.observer.stats.acked, world.observer.stats.produced);
}

/// Brokers 1 and 2 both have a record that the present leader lacks, and broker 2 has one more.
#[test]
fn a_follower_keeps_the_records_that_it_shares_with_an_unclean_leader() {
    let record = |id| Record { id, ..Record::BEFORE_THE_RUN };
    let mut partition = Partition::empty(Tp { topic: 0, index: 0 }, vec![0, 1, 2], vec![0], 1, 100);
    partition.followers[1].divergent = vec![record(1)];
    partition.followers[2].divergent = vec![record(1), record(2)];
    assert_eq!(partition.make_leader(1), (vec![], vec![record(1)]));
    assert_eq!(partition.ends, [100, 101, 101]);
    assert_eq!(partition.followers[2].divergent, [record(2)]);
}
