//! The scheduler against theory, and under faults.

use super::runs;
use batch::model::{File, Stage};
use batch::run::{Fault, Harm, Run, State};
use batch::settings::{Job, Settings};
use explainer::{Millis, Percent, SettingsSchema};
use sim::SECOND;
use sim::random::stream;
use std::rc::Rc;

fn run(settings: &Settings, seed: u64, faults: &[Fault]) -> Run {
    let file = File::of_orders(
        settings.records,
        settings.keys,
        settings.hot.0 as usize,
        &mut stream(seed, "file"),
    );
    Run::new(settings, seed, Rc::new(file), faults)
}

#[test]
fn times_follow_theory() {
    let mut jobs = 0;
    for workers in 1..=30 {
        // Equal tasks of 6 s each, which the coordinator starts a quarter of a second apart.
        let equal = Settings {
            workers,
            job: Job::Convert,
            records: 6 * workers,
            launch: Millis(250),
            ..Settings::new()
        };
        assert_eq!(run(&equal, 0, &[]).end, 6 * SECOND + workers as u64 * SECOND / 4);
        jobs += 1;

        // Unequal tasks: the reduce stage must stay within Graham's bounds for greedy scheduling.
        for reducers in [1, 7, 40] {
            let run = run(
                &Settings { workers, reducers, records: 300, keys: 90, ..Settings::new() },
                0,
                &[],
            );
            let reducing = run.end - 300u64.div_ceil(workers as u64) * SECOND;
            // A reducer needs 0.5 s to fetch a record, and 1 s to process it.
            let time_for = |records: u64| records * 3 * SECOND / 2;
            let all = time_for(300);
            let longest = time_for(run.plan.largest_partition() as u64);
            let workers = workers as u64;
            let lower_bound = longest.max(all / workers);
            let upper_bound = (all - longest) / workers + longest;
            assert!((lower_bound..=upper_bound).contains(&reducing));
            jobs += 1;
        }
    }

    runs::agrees(
        "job times: serial plus parallel time for equal tasks, and Graham’s bounds for unequal \
         ones (theory)",
        jobs,
    );
}

#[test]
fn a_job_is_slow_if_any_task_is() {
    let settings = Settings {
        workers: 20,
        records: 20,
        job: Job::Convert,
        stragglers: Percent(5),
        ..Settings::new()
    };
    let slow = (0..1_000).filter(|seed| run(&settings, *seed, &[]).end > SECOND).count();
    // 1 − 0.95²⁰ is 64.2%, and three standard deviations are 4.5%.
    assert!((597..=687).contains(&slow), "{slow}");
}

#[test]
fn faults_change_neither_the_result_nor_the_past() {
    for seed in 0..2_000 {
        let mut random = stream(seed, "faults");
        let mut below = |n| random.below(n) as usize;
        let settings = Settings {
            workers: 2 + below(5),
            splits: below(9),
            reducers: below(9),
            salts: 1 + below(3),
            backups: below(2) == 0,
            locality: below(2) == 0,
            hot: Percent(below(90) as u64),
            launch: Millis(500 * below(2) as u64),
            job: [Job::Count, Job::Join, Job::Broadcast][below(3)],
            ..Settings::new()
        };

        let mut faults = [Harm::Slow, Harm::Crash, Harm::Slow, Harm::Crash].map(|harm| Fault {
            at: below(60) as u64 * SECOND,
            worker: below(5),
            harm,
        });
        faults.sort_by_key(|fault| fault.at);
        let before = run(&settings, seed, &faults[..3]);
        let after = run(&settings, seed, &faults);

        // The result is complete.
        assert_eq!(after.counted(after.end), settings.records, "seed {seed}");
        let merged = after.count_attempts(after.end, &|attempt| {
            attempt.task.stage == Stage::Merge && attempt.outcome == State::Done
        });
        assert_eq!(merged, after.plan.merges.len(), "seed {seed}");

        // Up to the last fault, the run is the same as without it.
        let at = faults[3].at;
        for (one, other) in before.begun(at).iter().zip(&after.attempts) {
            assert_eq!(
                (one.task, one.worker, one.work_done(at)),
                (other.task, other.worker, other.work_done(at))
            );
        }

        // No attempt outlives its worker.
        assert!(after.attempts.iter().all(|attempt| {
            after
                .crashes(attempt.end)
                .all(|crash| crash.worker != attempt.worker || crash.at == attempt.end)
        }));
    }
}

#[test]
fn lost_map_output_is_made_again_only_if_it_is_needed() {
    assert_eq!(runs::value_of("batch?hot=75&crash-at=25&t=200", "repeated"), 1.0);
    assert_eq!(runs::value_of("batch?hot=75&crash-at=35&t=200", "repeated"), 0.0);
}

#[test]
fn a_backup_counts_twice_without_a_commit() {
    assert!(runs::broken("batch?hot=75&backups=on&output=direct&t=200").contains(&"exact"));
}
