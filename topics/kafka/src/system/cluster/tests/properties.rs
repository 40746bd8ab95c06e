//! Properties of the cluster that hold with any settings and crashes.

use super::*;
use crate::world::World;
use explainer::Simulation;
use explainer::settings::Choice;
use proptest::prelude::*;
use sim::digest;

prop_compose! {
    fn settings()(acks in proptest::sample::select(Vec::from_iter(Acks::all())), min_in_sync in 1usize..4,
                  idempotent in any::<bool>(), unclean_election in any::<bool>(), lag in 0usize..3, net in 0usize..3,
                  replication_factor in 1usize..4, brokers in 1usize..5, detect in 0usize..3, keys in 0usize..2,
                  partitions in 1u32..7, producers in 1usize..3) -> Settings {
        Settings {
            acks, min_in_sync, idempotent, unclean_election, replication_factor, brokers, partitions, producers,
            follower_delay: Millis([0, 200, 2_000][lag]),
            network_latency: Millis([1, 20, 500][net]),
            broker_session_timeout: Seconds([1, 9, 60][detect]),
            keys: [0, 8][keys],
            consumers: 1,
            rate: 30,
            production_time: Seconds(60),
            ..Settings::new()
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(testkit::tier::count(160)))]

    /// Checks rules that hold for any sequence of crashes and restarts.
    #[test]
    fn what_always_holds(settings in settings(), seed in 0u64..1_000,
                         steps in proptest::collection::vec((0u64..12_000, 0u8..6), 0..14)) {
        let mut world = world(seed, |it| *it = settings.clone());
        let (mut at, mut highs) = (0, vec![0; world.cluster().partitions.len()]);
        for (gap, id) in steps {
            at += gap * MS;
            run(&mut world, at);
            assert_consistent(&world);
            let n = world.cluster().brokers.len() as BrokerId;
            match id {
                4 => world.act(at, &Action::Rate(10 + gap as u32 % 50)).unwrap(),
                5 => world.act(at, &Action::Grow("orders".into(), 1)).unwrap_or_default(),
                _ if id >= n => {}
                _ => {
                    let up = world.cluster().brokers[usize::from(id)].up;
                    if up { world.act(at, &Action::Fail(number(id))).unwrap() } else { world.act(at, &Action::Repair(number(id))).unwrap() }
                }
            }
            assert_consistent(&world);
            highs.resize(world.cluster().partitions.len(), 0);
            for (it, high) in world.partitions().zip(&mut highs) {
                prop_assert!(it.high_watermark >= *high || settings.unclean_election);
                *high = it.high_watermark;
            }
        }
        let ends = world.cluster_settled().max(at);
        run(&mut world, 600 * SECOND);
        assert_consistent(&world);
        prop_assert!(ends <= 300 * SECOND);
        // Every record has been acknowledged, or dropped by its producer.
        prop_assert!(world.system.producers.all.iter().all(|it| it.queues.is_empty() && it.next_retry.is_none()));
        prop_assert!(world.observer.fates.iter().all(|fate| fate.acked != fate.given_up), "neither told nor given up");
        if settings.acks == Acks::All && !settings.unclean_election {
            prop_assert_eq!(world.observer.stats.lost, 0);
        }
        if world.settings().is_idempotent() {
            prop_assert_eq!(world.observer.stats.copies, 0);
            prop_assert!(times_in_logs(&world).iter().all(|times| *times <= 1));
            prop_assert!(!disordered(&world));
        }
        prop_assert!(settings.acks == Acks::All || world.observer.stats.copies == 0);
        // All running brokers are in sync, and a partition has a leader if an in-sync replica is
        // left.
        for it in &world.cluster().partitions {
            let led = it.leader.is_some_and(|leader| world.cluster().serves(leader));
            for (id, end) in it.replicas.iter().zip(&it.ends) {
                prop_assert!(!led || !world.cluster().serves(*id) || (*end == it.end() && it.isr.contains(id)), "{:?}", it);
            }
            prop_assert!(!led || it.isr.len() < it.min_isr || it.high_watermark == it.end(), "{:?}", it);
        }
    }

    /// With one broker down at a time and min.insync.replicas=2, no record is lost, and no producer
    /// drops one.
    #[test]
    fn acks_all_loses_nothing(seed in 0u64..1_000, idempotent in any::<bool>(), lag in 0u64..1_500,
                              times in proptest::collection::vec((0u64..20_000, 0u8..3, 500u64..30_000), 1..5)) {
        let mut world = world(seed, |it| {
            it.min_in_sync = 2;
            it.idempotent = idempotent;
            it.follower_delay = Millis(lag);
            it.rate = 40;
        });
        let mut at = 0;
        for (gap, id, down) in times {
            at += gap * MS;
            run(&mut world, at);
            world.act(at, &Action::Fail(number(id))).unwrap();
            at += down * MS;
            run(&mut world, at);
            assert_consistent(&world);
            world.act(at, &Action::Repair(number(id))).unwrap();
            // Waits until the broker that has restarted is in sync again.
            at += 15 * SECOND;
        }
        run(&mut world, 600 * SECOND);
        assert_consistent(&world);
        prop_assert_eq!((world.observer.stats.lost, world.observer.stats.acked), (0, world.observer.stats.produced));
    }

    /// A run that is paused several times ends in the same state as one without pauses, with
    /// consumers or without.
    #[test]
    fn in_one_go_or_two(all in any::<bool>(), settings in settings(), seed in 0u64..1_000, id in 0u8..4,
                        stops in proptest::collection::vec(0u64..60_000, 0..6)) {
        let fails = 10 * SECOND;
        let mut ends = Vec::new();
        for stops in [Vec::new(), stops] {
            let mut world = match all {
                true => World::new(&settings, seed, &Data::default()),
                false => world(seed, |it| *it = settings.clone()),
            };
            let mut stops: Vec<Micros> = stops.into_iter().map(|at| at * MS).collect();
            stops.extend([fails, 60 * SECOND]);
            stops.sort_unstable();
            for at in stops {
                match all {
                    true => world.advance(at),
                    false => _ = run(&mut world, at),
                }
                if at == fails && world.cluster().brokers.get(usize::from(id)).is_some_and(|it| it.up) {
                    world.act(at, &Action::Fail(number(id))).unwrap();
                }
            }
            ends.push(digest(&world));
        }
        prop_assert_eq!(ends[0], ends[1]);
    }
}
