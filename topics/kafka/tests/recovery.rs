//! Whatever has failed, and whenever: once everything runs again, the group reads every partition
//! to its end.

use crate::picture::world;
use explainer::{Actions, LinkAction, Simulation, Verdict};
use kafka::observer::invariants::Invariant;
use kafka::settings::Action;
use sim::random::{Stream, stream};
use sim::{MS, Micros, SECOND};

/// A random fault, or the repair of one.
fn fault(random: &mut Stream) -> Action {
    let number = 1 + random.below(3);
    let seconds = 1 + random.below(15);
    let faults = [
        Action::Join,
        Action::Leave(number),
        Action::Crash(number),
        Action::Start(number),
        Action::Restart(number),
        Action::Hang(number, seconds),
        Action::Slow(number, seconds),
        Action::Unsubscribe(number, "orders".into()),
        Action::Subscribe(number, "orders".into()),
        Action::Fail(number),
        // Broker 2 is the group's coordinator.
        Action::Fail(2),
        Action::Repair(number),
    ];
    faults[random.below(faults.len() as u32) as usize].clone()
}

#[test]
fn every_partition_is_read_to_its_end_after_random_faults() {
    let mut stuck = Vec::new();
    for seed in testkit::tier::sample(0..1_000) {
        let mut random = stream(seed, "faults");
        let mut pick = |values: &[&'static str]| values[random.below(values.len() as u32) as usize];
        let settings = [
            ("assignor", pick(&["range", "cooperative-sticky", "uniform"])),
            ("commit", pick(&["auto", "after", "before", "transaction"])),
            ("static", pick(&["off", "on"])),
            ("work", pick(&["inline", "worker"])),
            ("net", pick(&["1", "250"])),
            ("revoke", pick(&["0", "1500"])),
            ("poll", pick(&["8", "300"])),
            ("session", "10"),
            ("rate", "3"),
            ("span", "30"),
        ];
        let mut run = world(&settings, &[], 0.0);

        // The query of a link that reproduces the run.
        let mut link: String =
            settings.iter().map(|(key, value)| format!("{key}={value}&")).collect();
        link += "do=";
        let faults: Vec<_> = (0..6).map(|_| fault(&mut random)).collect();
        for action in faults.into_iter().chain((1..=3).map(Action::Repair)) {
            let at = run.now + Micros::from(random.below(4_000)) * MS;
            if run.act(at, &action).is_ok() {
                link += &format!("{}ms:{};", at / MS, action.to_link());
            }
        }
        run.advance(150 * SECOND);

        let has_subscriber = run
            .consumers()
            .iter()
            .any(|consumer| consumer.is_running() && !consumer.topics.is_empty());
        let is_read =
            |id| run.partition(id).unwrap().holder().reader().is_some() && run.waiting_in(id) == 0;
        let is_stuck = has_subscriber && !run.cluster().partitions_by_topic().all(is_read);
        let verdict = run.observer.invariants.broken.verdict(Invariant::Recovers);
        if is_stuck || verdict != Verdict::Holds {
            stuck.push(link);
        }
    }
    stuck.sort_by_key(String::len);
    assert!(stuck.is_empty(), "{}", stuck.join("\n"));
}

#[test]
fn the_check_finds_a_consumer_that_waits_for_ever() {
    let mut run = world(&[("consumers", "1")], &[(1.0, Action::Restart(1))], 5.0);
    while !run.consumers()[0].is_running() {
        run.advance(run.now + MS);
    }

    // Plant a bug: the consumer waits for an answer to a request that it has never sent.
    std::rc::Rc::make_mut(&mut run.system.consumers[0]).process.awaits_join = true;
    run.advance(60 * SECOND);
    assert!(matches!(
        run.observer.invariants.broken.verdict(Invariant::Recovers),
        Verdict::Broken(..)
    ));
}
