//! The published guarantees, on random diagrams. “Happened before” is found here by following lines
//! and arrows.

use clocks::model::{Correction, Event, Kind, Ms, Plan, Relation, Rules, Run, Scheme, WallClock};
use sim::random::stream;

const LARGEST_ERROR: Ms = 20;

fn random_run(seed: u64, scheme: Scheme, delivers_causally: bool) -> (Plan, Run) {
    let mut random = stream(seed, "theory");
    let mut plan = Plan::new(4);
    for _ in 0..120 {
        let cause = 1 + random.below(plan.marks().len() as u32 + 1);
        let kind = match random.below(10) {
            0 => Kind::Local,
            1 => Kind::Write,
            2 => Kind::WriteAfterCall(cause),
            _ => Kind::Receive(cause),
        };
        let _ = plan.add(random.below(4) as u8, random.below(100).into(), kind);
    }

    let mut error = || Ms::from(random.below(2 * LARGEST_ERROR as u32 + 1)) - LARGEST_ERROR;
    let clocks = (0..4).map(|_| WallClock::new(error(), 0)).collect();
    let rules =
        Rules { scheme, uncertainty: LARGEST_ERROR, delivers_causally, ..super::rules(clocks) };
    let run = Run::of(&plan, rules);
    (plan, run)
}

/// `reachable(run)[later][earlier]` says whether lines and arrows lead from one event to the other.
fn reachable(run: &Run) -> Vec<Vec<bool>> {
    let mut rows: Vec<Vec<bool>> = Vec::new();
    for event in &run.events {
        let mut row = vec![false; run.events.len()];
        for (index, earlier) in run.events[..rows.len()].iter().enumerate() {
            if earlier.machine == event.machine || event.kind == Kind::Receive(earlier.id) {
                row.iter_mut().zip(&rows[index]).for_each(|(known, inherited)| *known |= inherited);
                row[index] = true;
            }
        }
        rows.push(row);
    }
    rows
}

#[test]
fn logical_clocks_agree_with_happened_before() {
    for seed in 0..200 {
        let (_, run) = random_run(seed, Scheme::Vector, seed % 2 == 0);
        for (later, row) in run.events.iter().zip(reachable(&run)) {
            assert!(
                (0..=2 * LARGEST_ERROR).contains(&(later.hybrid.time - later.wall)),
                "seed {seed}"
            );
            for (earlier, is_before) in run.events.iter().zip(row) {
                assert_eq!(
                    run.compare(earlier, later) == Relation::Before,
                    is_before,
                    "seed {seed}"
                );
                let both_rise = earlier.lamport.counter < later.lamport.counter
                    && earlier.hybrid < later.hybrid;
                assert!(both_rise || !is_before, "seed {seed}");
            }
        }
    }
}

#[test]
fn causal_delivery_delivers_every_message_and_none_too_early() {
    let mut overtaken_without_it = 0;
    for seed in 0..300 {
        for scheme in [Scheme::Vector, Scheme::CommitWait] {
            let (plan, run) = random_run(seed, scheme, true);
            assert_eq!(run.events.len(), plan.marks().len(), "seed {seed}");
            assert!(run.overtakings(Ms::MAX).is_empty(), "seed {seed}, {scheme:?}");
        }
        overtaken_without_it +=
            random_run(seed, Scheme::Vector, false).1.overtakings(Ms::MAX).len();
    }
    assert!(overtaken_without_it > 100);
}

#[test]
fn with_commit_wait_a_timestamp_lies_between_the_begin_and_the_end_of_its_write() {
    let mut lost_without_it = 0;
    for seed in 0..300 {
        let (_, run) = random_run(seed, Scheme::CommitWait, false);
        for write in run.events.iter().filter(|event: &&Event| event.value.is_some()) {
            assert!((write.at..write.done).contains(&run.commit_timestamp(write)), "seed {seed}");
            assert_eq!(write.done - write.at, 2 * LARGEST_ERROR + 1);
        }
        assert!(run.lost_writes(Ms::MAX).is_empty(), "seed {seed}");
        lost_without_it += random_run(seed, Scheme::Hybrid, false).1.lost_writes(Ms::MAX).len();
    }
    assert!(lost_without_it > 30);
}

#[test]
fn after_ntp_the_error_is_half_the_difference_between_request_and_reply_delay() {
    for (there, back) in (2..40).flat_map(|there| (2..40).map(move |back| (there, back))) {
        let mut plan = Plan::new(1);
        plan.add_exchange(0, 5, 5 + there, 9 + there + back).unwrap();
        let run = Run::of(&plan, super::rules(vec![WallClock::new(15, 0)]));
        let error = run.clock_error_micros(0, 100_000);
        assert_eq!(error, (there - back) * 500);
        assert!(error.abs() <= run.exchanges[0].sample.error_bound_micros());
    }
}

#[test]
fn a_slewing_clock_never_goes_back_and_ends_right() {
    let mut clock = WallClock::new(30, 0);
    clock.correct(10, -30_000, Correction::Slew);
    assert!((0..500).all(|at| clock.read(at) <= clock.read(at + 1)));
    assert_eq!([clock.read(190), clock.read(370), clock.read(500)], [205, 370, 500]);
}
