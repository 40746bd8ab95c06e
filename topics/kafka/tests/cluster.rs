//! Helpers for the tests of brokers and producers, which run without consumers.

mod elections;
mod producing;
mod properties;

use explainer::{Actions, Millis, Seconds, SettingsSchema, Simulation};
use kafka::observer::records::RecordStatus;
use kafka::settings::{Acks, Action, Settings};
use kafka::system::cluster::*;
use kafka::system::consumer::ConsumerMessage;
use kafka::system::network::Message;
use kafka::{BrokerId, ConsumerId, Data, PartitionId, Record, World};
use sim::{MS, Micros, SECOND};
use std::rc::Rc;

const B1: BrokerId = BrokerId(0);
const B2: BrokerId = BrokerId(1);
const B3: BrokerId = BrokerId(2);

/// A run without consumers, with changes to the default settings: three brokers, six partitions
/// with three replicas each, acks=all, and a controller that notices a crash after 9 s.
fn world(seed: u64, change: impl FnOnce(&mut Settings)) -> World {
    let mut settings = Settings { consumers: 1, ..Settings::new() };
    change(&mut settings);
    world_without_consumers(&settings, seed, &Data::default())
}

/// Crashes the only consumer, and drops all messages except those for brokers and producers.
fn world_without_consumers(settings: &Settings, seed: u64, data: &Data) -> World {
    let mut world = World::new(settings, seed, data);
    world.inject(Message::Consumer(ConsumerId(0), ConsumerMessage::Crash));
    let queue = &mut world.system.net.queue;
    queue.retain(|_, message| matches!(message, Message::Cluster(_) | Message::Producers(_)));
    world
}

/// Runs the simulation until `to` and returns the number of events processed.
fn run_until(world: &mut World, to: Micros) -> u32 {
    let mut events = 0;
    while let Some(next) = world.system.net.queue.next_at().filter(|&next| next <= to) {
        events += world.system.net.queue.iter().take_while(|(at, _)| *at == next).count() as u32;
        world.advance(next);
    }
    world.advance(to);
    events
}

fn crash(world: &mut World, at: Micros, broker: BrokerId) {
    world.act(at, &Action::Fail(broker.number())).unwrap();
}

fn restart(world: &mut World, at: Micros, broker: BrokerId) {
    world.act(at, &Action::Repair(broker.number())).unwrap();
}

fn first_partition(world: &World) -> &Partition {
    world.cluster().partition(PartitionId(0))
}

fn count_events_with(world: &World, text: &str) -> usize {
    let events = world.observer.events.iter();
    events.filter(|event| event.head.contains(text) || event.text.contains(text)).count()
}

fn has_headline(world: &World, text: &str) -> bool {
    world.observer.events.iter().any(|event| event.head.contains(text))
}

/// What the observer knows about a record.
fn status_of(world: &World, record: &Record) -> RecordStatus {
    *world.observer.fates.get(record.id as usize).unwrap()
}

fn is_everything_acknowledged(world: &World) -> bool {
    world.observer.stats.acked == world.observer.stats.produced
}

/// Whether each record was either acknowledged or given up by its producer, but not both.
fn is_every_record_settled(world: &World) -> bool {
    world.observer.fates.iter().all(|status| status.acked != status.given_up)
}

/// Counts how often each record appears in the logs of the topics that producers write to.
fn times_in_logs(world: &World) -> Vec<u32> {
    let cluster = world.cluster();
    let mut times = vec![0; world.observer.fates.len()];
    for partition in cluster.partitions.iter().filter(|partition| cluster.is_source(partition)) {
        for record in partition.log.iter() {
            times[record.id as usize] += 1;
        }
    }
    times
}

/// Whether any log holds a producer's records in another order than they were made in.
fn is_any_log_out_of_order(world: &World) -> bool {
    for partition in &world.cluster().partitions {
        let mut latest_by_producer = vec![0; world.settings().producers];
        for record in partition.log.iter() {
            let latest = &mut latest_by_producer[status_of(world, record).producer.index()];
            if record.id < *latest {
                return true;
            }
            *latest = record.id;
        }
    }
    false
}

/// Asserts the invariants of the partitions, and that the observer's counts agree with the logs.
fn assert_consistent(world: &World) {
    for partition in &world.cluster().partitions {
        assert_leadership_is_consistent(partition);
        assert_replicas_are_consistent(partition, world.cluster());
    }

    let stats = &world.observer.stats;
    let statuses = || world.observer.fates.iter();
    assert_eq!(stats.lost, statuses().filter(|status| status.lost).count() as u64);
    assert_eq!(stats.acked, statuses().filter(|status| status.acked).count() as u64);
    assert_eq!(stats.produced, world.observer.fates.len() as u64);

    for (id, (status, times)) in statuses().zip(times_in_logs(world)).enumerate() {
        if times > 0 {
            assert!(!status.lost, "record {id} is called lost, but is in a log");
        } else if status.acked && world.settings().acks != Acks::None {
            assert!(status.lost, "record {id} is in no log, but is not called lost: {status:?}");
        }
    }
}

/// The in-sync replicas (ISR) and the eligible leader replicas (ELR) are disjoint sets of replicas.
/// The leader is in the ISR, which is empty without one.
fn assert_leadership_is_consistent(partition: &Partition) {
    let Partition { replicas, isr, elr, leader, .. } = partition;
    assert!(isr.iter().chain(elr).all(|broker| replicas.contains(broker)), "{partition:?}");
    assert!(isr.iter().all(|broker| !elr.contains(broker)), "{isr:?} {elr:?}");
    assert_eq!(isr.is_empty(), leader.is_none());
    assert!(leader.is_none_or(|leader| isr.contains(&leader)));
}

fn assert_replicas_are_consistent(partition: &Partition, cluster: &Cluster) {
    assert!(partition.high_watermark <= partition.end());
    let has_live_leader = partition.leader.is_some_and(|leader| cluster.serves(leader));
    for (replica, &broker) in partition.replicas.iter().enumerate() {
        let end = partition.ends[replica];
        let follower = &partition.followers[replica];

        if partition.leader == Some(broker) {
            assert_eq!(end, partition.end());
        } else {
            assert!(follower.fetch_offset <= end && end <= partition.end(), "{partition:?}");
        }
        if partition.isr.contains(&broker) {
            assert!(partition.high_watermark <= end, "{partition:?}");
        }
        if has_live_leader && cluster.serves(broker) {
            assert!(follower.divergent.is_empty());
        }
    }
}
