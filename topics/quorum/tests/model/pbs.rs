//! Tests of probabilistically bounded staleness, against results computed by hand or by counting.
//! `n`, `r` and `w` are the number of replicas, the read quorum and the write quorum.

use quorum::model::pbs::*;
use sim::latency::Delay;
use sim::random::{self, Stream};

/// A write takes 10 ms and its acknowledgement 1 ms. A read takes 2 ms and its answer 3 ms.
fn fixed_delays() -> Legs {
    let fixed = |ms: u64| Delay::Fixed(ms * 1_000);
    Legs { w: fixed(10), a: fixed(1), r: fixed(2), s: fixed(3) }
}

#[track_caller]
fn assert_close(actual: f64, expected: f64) {
    assert!((actual / expected - 1.0).abs() < 1e-3, "{actual} {expected}");
}

#[test]
fn with_equal_fixed_delays_no_read_is_stale() {
    let mut trials = Trials::new(Config { n: 3, legs: fixed_delays(), far: 0.0 }, 100, 1);

    assert!(!trials.step(40));
    assert_eq!((trials.done(), trials.progress()), (40, 0.4));
    assert!(trials.step(1_000));

    assert_close(trials.write_latency(1, 0.5), 11.0);
    assert_close(trials.read_latency(3, 0.5), 5.0);
    // The write reaches all replicas at the same time, so each has it by the time it is
    // acknowledged.
    assert_eq!(trials.consistent(1, 1, 0.0), 1.0);
}

#[test]
fn with_distant_replicas_a_read_is_stale_until_the_write_arrives() {
    let mut trials = Trials::new(Config { n: 3, legs: fixed_delays(), far: 50.0 }, 30_000, 1);

    trials.step(30_000);

    // In a third of the trials, writer and reader share their local replica, so the read is fresh.
    // Otherwise the read must wait 47 ms: 60 (write arrives) − 11 (write acknowledged) − 2 (read
    // request's delay).
    assert!((trials.consistent(1, 1, 0.0) - 1.0 / 3.0).abs() < 0.01);
    assert!((trials.consistent(1, 1, 46.9) - 1.0 / 3.0).abs() < 0.01);
    assert_close(trials.visible_after(1, 1, 0.9), 47.0);

    // The second acknowledgement is from a distant replica, and the first answer from a local one.
    assert_close(trials.write_latency(2, 0.5), 111.0);
    assert_close(trials.read_latency(1, 0.99), 5.0);

    // R + W > N.
    assert_eq!(trials.consistent(2, 2, 0.0), 1.0);
    assert_eq!(trials.visible_after(3, 1, 0.999), 0.0);
}

/// The four delays of one replica in one trial, in ms.
struct Delays {
    write: f64,
    ack: f64,
    read: f64,
    answer: f64,
}

/// Draws one trial. Given the same random stream, these are the delays that the faster sampler in
/// `Trials` draws.
fn draw_trial(config: &Config, random: &mut Stream) -> Vec<Delays> {
    let n = u32::from(config.n);
    let writers_replica = random.below(n);
    let readers_replica = random.below(n);

    let mut replicas = Vec::new();
    for replica in 0..n {
        let from_writer = if replica == writers_replica { 0.0 } else { config.far };
        let from_reader = if replica == readers_replica { 0.0 } else { config.far };
        replicas.push(Delays {
            write: config.legs.w.sample_ms(random) + from_writer,
            ack: config.legs.a.sample_ms(random) + from_writer,
            read: config.legs.r.sample_ms(random) + from_reader,
            answer: config.legs.s.sample_ms(random) + from_reader,
        });
    }
    replicas
}

/// The definition: a read that begins `t` ms after the W-th acknowledgement is consistent if the
/// write has reached one of the first R replicas to answer before the read does.
fn is_consistent(replicas: &[Delays], r: u8, w: u8, t: f64) -> bool {
    let mut ack_times: Vec<f64> = replicas.iter().map(|delays| delays.write + delays.ack).collect();
    ack_times.sort_by(f64::total_cmp);
    let read_begins = ack_times[usize::from(w) - 1] + t;

    let mut by_answer: Vec<&Delays> = replicas.iter().collect();
    by_answer.sort_by(|a, b| (a.read + a.answer).total_cmp(&(b.read + b.answer)));
    by_answer[..usize::from(r)].iter().any(|delays| read_begins + delays.read >= delays.write)
}

#[test]
fn the_share_of_consistent_reads_agrees_with_a_direct_count() {
    const TRIALS: u32 = 2_000;
    const SEED: u64 = 5;
    let config = Fitted::Wan.config(4);
    let mut trials = Trials::new(config.clone(), TRIALS, SEED);
    trials.step(TRIALS);
    let mut random = random::stream(SEED, "pbs");
    let drawn: Vec<_> = (0..TRIALS).map(|_| draw_trial(&config, &mut random)).collect();

    for r in 1..=config.n {
        for w in 1..=config.n {
            for t in [0.0, 1.0, 8.0, 40.0, 76.0, 120.0] {
                let consistent = drawn.iter().filter(|trial| is_consistent(trial, r, w, t)).count();
                let expected = consistent as f64 / f64::from(TRIALS);
                let found = trials.consistent(r, w, t);

                // Results may differ by the width of a histogram's bin. At t = 0 they must be
                // equal, because values up to 0 have a bin of their own.
                let slack = if t == 0.0 { 1e-9 } else { 0.003 };
                assert!((found - expected).abs() <= slack, "R={r} W={w} t={t}: {found} {expected}");
            }
        }
    }
}

#[test]
fn results_do_not_depend_on_the_size_of_the_steps() {
    let results = |trials_per_step| {
        let mut trials = Trials::new(Fitted::Ymmr.config(5), 3_000, 9);
        while !trials.step(trials_per_step) {}
        [
            trials.visible_after(2, 1, 0.99),
            trials.read_latency(2, 0.5),
            trials.write_latency(5, 0.999),
        ]
    };
    assert_eq!(results(3_000), results(7));
}

#[test]
fn sizes_out_of_range_give_harmless_results() {
    for n in [0, 1, 2, 10, 200] {
        let mut trials = Trials::new(Fitted::LnkdSsd.config(n), 10, 1);
        assert_eq!(trials.read_latency(1, 0.5), 0.0, "before the first trial");
        assert!(trials.step(u32::MAX));

        for (r, w) in [(0, 0), (0, 1), (1, 0), (1, 1), (11, 1), (255, 255), (5, 5)] {
            assert!((0.0..=1.0).contains(&trials.consistent(r, w, 1.0)));
            assert!(trials.visible_after(r, w, 0.999) >= 0.0);
            assert!(trials.read_latency(r, 0.999) >= 0.0);
            assert!(trials.write_latency(w, 0.999) >= 0.0);
        }
    }
}

#[test]
fn zero_trials_are_done_at_once() {
    assert!(Trials::new(Fitted::Wan.config(3), 0, 1).step(1));
}

#[test]
fn the_chance_to_miss_a_write_agrees_with_counting_all_read_quorums() {
    for n in 1..=7u32 {
        for w in 1..=n {
            for r in 1..=n {
                // A set of replicas is a bit mask. The write went to the first W.
                let write_quorum = (1 << w) - 1;
                let read_quorums = || (0u32..1 << n).filter(|set| set.count_ones() == r);
                let disjoint = read_quorums().filter(|set| set & write_quorum == 0).count();

                let expected = disjoint as f64 / read_quorums().count() as f64;
                assert!((missed(n, r, w) - expected).abs() < 1e-12, "{n} {r} {w}");
            }
        }
    }
}

#[test]
fn with_two_writes_per_read_going_back_means_missing_three_versions() {
    assert!((not_monotonic(3, 1, 1, 2.0, 1.0) - stale(3, 1, 1, 3)).abs() < 1e-15);
}
