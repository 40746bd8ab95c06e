//! What each protocol costs, and what it promises at every crash point.

use super::runs;
use explainer::{Actions, SettingsSchema, Simulation};
use sim::random::stream;
use sim::{MS, Micros, SECOND};
use two_phase_commit::model::{Outcome, Point, State, Variant};
use two_phase_commit::settings::{Action, Settings};
use two_phase_commit::{World, record};

const SAFE: [Variant; 3] = [Variant::TwoPhase, Variant::Paxos, Variant::Percolator];

fn value_of(query: &str, key: &str) -> f64 {
    runs::value_of(&format!("two-phase-commit?spread=constant&{query}&t=1s"), key)
}

fn restart_all(world: &mut World) {
    for number in 1..=world.count() as u32 {
        _ = world.act(world.now, &Action::Restart(number));
    }
}

fn is_settled(world: &World) -> bool {
    world.violations.holds(record::Invariant::Atomic)
        && record::participants_that(world, State::is_in_doubt).is_empty()
}

#[test]
fn costs_follow_the_formulas() {
    // With n participants, and f coordinators that may fail: [messages, forced log writes].
    for n in 2..=4 {
        let costs = |protocol: &str| {
            ["messages", "forced"]
                .map(|key| value_of(&format!("databases={n}&{protocol}"), key) as u32)
        };
        assert_eq!(costs("protocol=2pc"), [4 * n, 2 * n + 1]);
        assert_eq!(costs("protocol=3pc"), [6 * n, 3 * n + 2]);
        assert_eq!(costs("protocol=percolator"), [4 * n, 2 * n]);
        for f in 0..=2 {
            assert_eq!(
                costs(&format!("protocol=paxos&f={f}")),
                [4 * n + 2 * f * (n + 1), 2 * n + 2 * f + 1]
            );
        }
    }
    assert_eq!(value_of("protocol=paxos&f=0", "took"), value_of("protocol=2pc", "took"));
}

#[test]
fn every_crash_point_crashes_a_node_and_only_two_phase_commit_blocks() {
    for variant in [Variant::TwoPhase, Variant::ThreePhase, Variant::Paxos, Variant::Percolator] {
        let settings = Settings { variant, ..Settings::new() };
        for ((crash, ..), seed) in
            settings.points().skip(1).flat_map(|point| (0..10).map(move |seed| (point, seed)))
        {
            let mut world = World::build(&Settings { crash, ..settings.clone() }, seed);
            world.advance(3 * SECOND);
            let place = format!("{variant:?} {crash:?} {seed}");
            assert_eq!(
                world.count() - world.running().count(),
                if crash == Point::Together { 2 } else { 1 },
                "{place}"
            );
            let blocks =
                variant == Variant::TwoPhase && (Point::AskedOne..Point::Told).contains(&crash);
            assert_eq!(!record::blocked_participants(&world).is_empty(), blocks, "{place}");
            assert_eq!(world.violations.holds(record::Invariant::Unblocked), !blocks, "{place}");
            restart_all(&mut world);
            world.advance(6 * SECOND);
            assert!(is_settled(&world), "{place}");
        }
    }
}

#[test]
fn random_faults_never_split_the_outcome_and_a_repair_ends_all_doubt() {
    let mut commits = 0;
    for seed in 0..3_000 {
        let mut random = stream(seed, "faults");
        let settings = Settings {
            variant: SAFE[seed as usize % 3],
            tolerated: random.below(3),
            ..Settings::new()
        };
        let mut world = World::build(&settings, seed);
        for _ in 0..12 {
            world.advance(world.now + Micros::from(random.below(150)) * MS);
            let node = 1 + random.below(world.count() as u32);
            let faults = [
                Action::Crash(node),
                Action::Restart(node),
                Action::Cut(node.to_string()),
                Action::Heal,
                Action::Pause(node, 400),
            ];
            _ = world.act(world.now, &faults[random.below(5) as usize]);
        }

        _ = world.act(world.now, &Action::Heal);
        restart_all(&mut world);
        world.advance(world.now + 10 * SECOND);
        assert!(is_settled(&world), "seed {seed}");
        commits += usize::from(!record::ended_with(&world, Outcome::Commit).is_empty());
    }
    assert!((300..2_700).contains(&commits), "{commits}");
}

#[test]
fn running_again_starts_afresh() {
    let query = "crash=together&do=500ms:again(none)";
    assert_eq!(
        ["committed", "messages", "took"].map(|key| value_of(query, key)),
        [3.0, 12.0, 180.0]
    );
}
