//! Properties of the cluster that hold with any settings and crashes.

use super::*;
use explainer::settings::Choice;
use proptest::collection::vec;
use proptest::prelude::*;
use sim::digest;

prop_compose! {
    /// Small clusters, each with a short, a usual or a long value for each of its delays.
    fn any_settings()(
        acks in proptest::sample::select(Acks::all().collect::<Vec<_>>()),
        min_in_sync in 1usize..4,
        idempotent in any::<bool>(),
        unclean_election in any::<bool>(),
        follower_delay_choice in 0usize..3,
        latency_choice in 0usize..3,
        replication_factor in 1usize..4,
        brokers in 1usize..5,
        session_choice in 0usize..3,
        keys_choice in 0usize..2,
        partitions in 1u32..7,
        producers in 1usize..3,
    ) -> Settings {
        Settings {
            acks,
            min_in_sync,
            idempotent,
            unclean_election,
            replication_factor,
            brokers,
            partitions,
            producers,
            follower_delay: Millis([0, 200, 2_000][follower_delay_choice]),
            network_latency: Millis([1, 20, 500][latency_choice]),
            broker_session_timeout: Seconds([1, 9, 60][session_choice]),
            keys: [0, 8][keys_choice],
            consumers: 1,
            rate: 30,
            production_time: Seconds(60),
            ..Settings::new()
        }
    }
}

/// Takes one of six random steps. A `choice` of 0 to 3 crashes or restarts that broker, if it
/// exists. 4 changes the rate to one that depends on `entropy`, and 5 adds a partition.
fn take_step(world: &mut World, at: Micros, choice: u8, entropy: u64) {
    match choice {
        4 => world.act(at, &Action::Rate(10 + entropy as u32 % 50)).unwrap(),
        // This is refused while all brokers are down.
        5 => world.act(at, &Action::Grow("orders".into(), 1)).unwrap_or_default(),
        index => match world.cluster().brokers.get(usize::from(index)) {
            Some(broker) if broker.up => crash(world, at, BrokerId(index)),
            Some(_) => restart(world, at, BrokerId(index)),
            None => {}
        },
    }
}

/// Asserts what the settings promise about the records of a finished run.
fn assert_delivery_guarantees(world: &World) {
    for producer in &world.system.producers.all {
        assert!(producer.queues.is_empty() && producer.next_retry.is_none());
    }
    assert!(is_every_record_settled(world));

    let settings = world.settings();
    let stats = &world.observer.stats;
    if settings.acks == Acks::All && !settings.unclean_election {
        assert_eq!(stats.lost, 0);
    }
    if settings.is_idempotent() {
        assert_eq!(stats.copies, 0);
        assert!(times_in_logs(world).iter().all(|&times| times <= 1));
        assert!(!is_any_log_out_of_order(world));
    }
    if settings.acks != Acks::All {
        assert_eq!(stats.copies, 0);
    }
}

/// Asserts that the running followers of each live leader have all its records, and that consumers
/// may read these if enough replicas are in sync.
fn assert_replication_has_caught_up(cluster: &Cluster) {
    for (id, partition) in cluster.partitions_with_ids() {
        if cluster.leader(id).is_none() {
            continue;
        }
        for (&broker, &end) in partition.replicas.iter().zip(&partition.ends) {
            if cluster.serves(broker) {
                assert!(end == partition.end() && partition.isr.contains(&broker), "{partition:?}");
            }
        }
        if !partition.is_under_min_isr() {
            assert_eq!(partition.high_watermark, partition.end(), "{partition:?}");
        }
    }
}

/// The digest of a run after 60 s, in which a broker crashes at 10 s if it exists. The simulation
/// is interrupted at each of the given times.
fn digest_with_stops(mut world: World, broker: BrokerId, stops_ms: &[u64]) -> u64 {
    let crash_time = 10 * SECOND;
    let mut stops: Vec<Micros> = stops_ms.iter().map(|at| at * MS).collect();
    stops.extend([crash_time, 60 * SECOND]);
    stops.sort_unstable();

    let has_consumers = world.consumers().iter().any(|consumer| consumer.is_running());
    for at in stops {
        if has_consumers {
            world.advance(at);
        } else {
            run_until(&mut world, at);
        }
        let is_up = world.cluster().brokers.get(broker.index()).is_some_and(|broker| broker.up);
        if at == crash_time && is_up {
            crash(&mut world, at, broker);
        }
    }
    digest(&world)
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(testkit::tier::count(160)))]

    /// Each step has the milliseconds since the previous one, and a choice for `take_step`.
    #[test]
    fn any_sequence_of_crashes_and_restarts_keeps_the_invariants(
        settings in any_settings(),
        seed in 0u64..1_000,
        steps in vec((0u64..12_000, 0u8..6), 0..14),
    ) {
        let mut world = world_without_consumers(&settings, seed, &Data::default());
        let mut at = 0;
        let mut high_watermarks = Vec::new();
        for (gap, choice) in steps {
            at += gap * MS;
            run_until(&mut world, at);
            assert_consistent(&world);
            take_step(&mut world, at, choice, gap);
            assert_consistent(&world);

            // Only an unclean election lowers a high watermark.
            high_watermarks.resize(world.cluster().partitions.len(), 0);
            for (partition, previous) in world.partitions().zip(&mut high_watermarks) {
                prop_assert!(partition.high_watermark >= *previous || settings.unclean_election);
                *previous = partition.high_watermark;
            }
        }
        prop_assert!(world.cluster_settled().max(at) <= 300 * SECOND);

        run_until(&mut world, 600 * SECOND);
        assert_consistent(&world);
        assert_delivery_guarantees(&world);
        assert_replication_has_caught_up(world.cluster());
    }

    /// One broker is down at a time, and min.insync.replicas is 2. Each outage has the milliseconds
    /// before it, its broker, and the milliseconds that it lasts.
    #[test]
    fn acks_all_loses_nothing(
        seed in 0u64..1_000,
        idempotent in any::<bool>(),
        follower_delay in 0u64..1_500,
        outages in vec((0u64..20_000, 0u8..3, 500u64..30_000), 1..5),
    ) {
        let mut world = world(seed, |settings| {
            settings.min_in_sync = 2;
            settings.idempotent = idempotent;
            settings.follower_delay = Millis(follower_delay);
            settings.rate = 40;
        });
        let mut at = 0;
        for (gap, broker, downtime) in outages {
            at += gap * MS;
            crash(&mut world, at, BrokerId(broker));
            at += downtime * MS;
            run_until(&mut world, at);
            assert_consistent(&world);
            restart(&mut world, at, BrokerId(broker));
            // Waits until the broker that has restarted is in sync again.
            at += 15 * SECOND;
        }

        run_until(&mut world, 600 * SECOND);
        assert_consistent(&world);
        prop_assert_eq!(world.observer.stats.lost, 0);
        prop_assert!(is_everything_acknowledged(&world));
    }

    #[test]
    fn pausing_the_simulation_does_not_change_its_outcome(
        has_consumers in any::<bool>(),
        settings in any_settings(),
        seed in 0u64..1_000,
        broker in 0u8..4,
        stops_ms in vec(0u64..60_000, 0..6),
    ) {
        let world = if has_consumers {
            World::new(&settings, seed, &Data::default())
        } else {
            world_without_consumers(&settings, seed, &Data::default())
        };
        let in_one_go = digest_with_stops(world.clone(), BrokerId(broker), &[]);
        prop_assert_eq!(in_one_go, digest_with_stops(world, BrokerId(broker), &stops_ms));
    }
}
