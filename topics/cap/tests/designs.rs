//! What each design promises and costs.

use super::runs;
use DesignChoice::{Anywhere, Causal, Chain, Leader, Majority};
use cap::model::Operation;
use cap::settings::{Action, DesignChoice, Settings};
use cap::verdicts::{Guarantee, Invariant, is_broken, judge_within, verdict};
use cap::{World, readouts, replicas};
use explainer::{Actions, Readouts, SettingsSchema, Simulation};
use histories::order::Verdict;
use sim::random::stream;
use sim::{MS, Micros, SECOND};

/// Many overlapping requests on a network that loses, reorders and cuts, and then heals.
fn stormy_run(design_choice: DesignChoice, seed: u64) -> World {
    let settings = Settings { design_choice, mean_delay: explainer::Millis(40), ..Settings::new() };
    let mut world = World::build(&settings, seed);
    let mut random = stream(seed, "storm");
    for _ in 0..150 {
        let id = 1 + random.below(3);
        let key = ["x", "x", "y"][random.below(3) as usize].to_string();
        let action = match random.below(20) {
            0 => Action::Cut(id.to_string()),
            1 => Action::CutLink(id, id % 3 + 1),
            2..=4 => Action::Heal,
            5 => Action::Skew(id, random.below(500)),
            6 => Action::Lossy(id, random.below(30)),
            7..=11 => Action::Write(id, key),
            _ => Action::Read(id, key),
        };
        // A fault that is already there is refused.
        let _ = world.act(world.now, &action);
        world.advance(world.now + Micros::from(random.below(120)) * MS);
    }

    let _ = world.act(world.now, &Action::Heal);
    world.advance(world.now + 30 * SECOND);
    world
}

#[test]
fn each_design_keeps_what_it_promises_and_no_more() {
    // Each design comes with the place in `Guarantee::ALL` of the strongest guarantee that it
    // keeps.
    let claims = Guarantee::ALL.map(Guarantee::claim);
    for (design, strongest) in [(Leader, 0), (Majority, 0), (Chain, 0), (Causal, 2), (Anywhere, 3)]
    {
        let worlds: Vec<_> = (0..40).map(|seed| stormy_run(design, seed)).collect();
        for (place, guarantee) in Guarantee::ALL.into_iter().enumerate() {
            let always = worlds.iter().all(|world| verdict(world, guarantee) == Verdict::Holds);
            assert_eq!(always, place >= strongest, "{design:?}: {}", claims[place].key);
        }
        assert_eq!(
            worlds.iter().all(|world| world.violations.holds(Invariant::Available)),
            strongest > 0,
            "{design:?}"
        );
        assert!(worlds.iter().all(replicas::agree), "{design:?}");
    }
}

/// Each action is 200 ms after the one before it, in the design in which every replica answers
/// alone.
fn anywhere_run(actions: &[Action]) -> World {
    let mut world = World::build(&Settings { design_choice: Anywhere, ..Settings::new() }, 1);
    for action in actions {
        world.act(world.now, action).expect("an action");
        world.advance(world.now + 200 * MS);
    }
    world
}

#[test]
fn a_search_that_reaches_its_limit_leaves_the_guarantee_undecided() {
    let x = || "x".to_string();
    let mut world = anywhere_run(&[
        Action::Cut("3".into()),
        Action::Write(1, x()),
        Action::Read(3, x()),
        Action::Read(2, x()),
    ]);
    let is_listed = |world: &World| world.checks().iter().any(|check| check.key == "sequential");
    let read = world.record.calls[2];
    judge_within(&mut world, &read, 0, 0);
    assert!(is_broken(&world, Guarantee::Linearizable));
    assert_eq!(verdict(&world, Guarantee::Sequential), Verdict::Undecided);
    assert_eq!(verdict(&world, Guarantee::Causal), Verdict::Holds);
    assert!(!is_listed(&world));

    world.act(world.now, &Action::Read(2, x())).expect("a read");
    assert_eq!(verdict(&world, Guarantee::Sequential), Verdict::Holds);
    assert!(is_listed(&world));
}

#[test]
fn only_a_write_that_its_successor_did_not_know_counts_as_overwritten() {
    let write = |client| Action::Write(client, "x".into());
    assert!(anywhere_run(&[write(3), write(1)]).record.overwritten.is_empty());
    let mut world = anywhere_run(&[Action::Cut("3".into()), write(3), write(1), Action::Heal]);
    world.advance(world.now + SECOND);
    assert_eq!(world.record.overwritten, [0]);
}

#[test]
fn the_table_of_designs_says_what_a_request_really_takes() {
    let faults = [
        Action::Skew(1, 0),
        Action::Cut("1".into()),
        Action::CutLink(2, 3),
        Action::Crash(3),
        Action::Slow(2, 50),
    ];
    for (design_choice, fault) in [Leader, Majority, Chain, Anywhere]
        .iter()
        .flat_map(|design| faults.iter().map(|f| (*design, f)))
    {
        for (via, operation) in
            (0..3).flat_map(|via| [(via, Operation::Write(1)), (via, Operation::Read)])
        {
            let delay_distribution = cluster::DelayDistribution::Constant;
            let mut world =
                World::build(&Settings { design_choice, delay_distribution, ..Settings::new() }, 1);
            world.act(world.now, fault).expect("a fault");
            let foretold = readouts::cost(&world, world.settings.design(), via, operation);
            let request = if operation == Operation::Read { Action::Read } else { Action::Write };
            world.act(world.now, &request(u32::from(via) + 1, "x".into())).expect("a request");
            world.advance(SECOND);
            assert_eq!(
                world.record.calls[0].latency(),
                foretold,
                "{design_choice:?}, {fault:?}, {via}, {operation:?}"
            );
        }
    }
}

#[test]
fn latencies_are_sums_of_the_distances() {
    let latency = |design: &str, request: &str| {
        let distances = "west-east=20&east-europe=100&west-europe=110&spread=constant";
        runs::value_of(
            &format!("cap?design={design}&{distances}&do=0s:{request}&t=1s"),
            "last-latency",
        )
    };
    assert_eq!(latency("leader", "write(3,x)"), 110.0);
    assert_eq!(latency("majority", "write(1,x)"), 2.0 * 20.0);
    assert_eq!(latency("majority", "read(3,x)"), 100.0);
    assert_eq!(latency("chain", "write(1,x)"), (20.0 + 100.0 + 110.0) / 2.0);
    assert_eq!(latency("causal", "write(3,x)"), 0.0);
}

#[test]
fn every_design_meets_the_same_automatic_requests() {
    let requests = |design_choice| {
        let mut world =
            World::build(&Settings { design_choice, has_traffic: true, ..Settings::new() }, 7);
        world.advance(20 * SECOND);
        world.record.calls.iter().map(|call| (call.begun.at, call.request)).collect::<Vec<_>>()
    };
    assert_eq!(requests(Leader).len(), 90);
    for design in [Majority, Chain, Anywhere, Causal] {
        assert_eq!(requests(design), requests(Leader));
    }
}

#[test]
fn a_request_past_the_limit_is_refused() {
    let mut world = World::build(&Settings::new(), 1);
    let results: Vec<_> =
        (0..129).map(|_| world.act(world.now, &Action::Write(1, "x".into()))).collect();
    assert!(results[..128].iter().all(Result::is_ok));
    assert!(results[128].as_ref().is_err_and(|why| why.contains("at most 128")));
}
