//! One job from its start to its end. All times count from its start.
//!
//! A `Run` is scheduled completely when it is made. Its methods then answer what was true at a time
//! `at`. A new fault makes a new `Run`, which is the same up to the moment of that fault.

mod attempt;
mod coordinator;
pub mod story;

use crate::model::{File, Plan, Record, Stage, Task, sum_by_key};
use crate::settings::{Job, Output, Settings};
pub use attempt::{Attempt, FETCH_TIME, PROCESS_TIME, Reason, SLOWDOWN, State};
use sim::Micros;
use std::cell::OnceCell;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// Worker D, which the setting `crash-at` crashes.
pub const DOOMED_WORKER: usize = 3;
/// The numbers of workers that `Run::timings` compares.
const COMPARED_SIZES: [usize; 9] = [1, 2, 4, 8, 16, 32, 64, 128, 256];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Harm {
    Slow,
    Crash,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Fault {
    pub at: Micros,
    pub worker: usize,
    pub harm: Harm,
}

/// How long the job takes with a number of workers.
pub struct Timing {
    pub workers: usize,
    pub total: Micros,
    /// The time if starting a task cost nothing.
    pub working: Micros,
}

pub struct Run {
    pub settings: Settings,
    pub seed: u64,
    pub file: Rc<File>,
    pub plan: Plan,
    /// In the order in which they were handed out.
    pub attempts: Vec<Attempt>,
    /// The faults that have an effect.
    pub faults: Vec<Fault>,
    pub end: Micros,
    timings: OnceCell<Vec<Timing>>,
}

/// The two workers whose disks store a split.
pub fn holders(split: usize, workers: usize) -> [usize; 2] {
    [split % workers, (split + 1) % workers]
}

fn last_end(attempts: &[Attempt]) -> Micros {
    attempts.iter().map(|attempt| attempt.end).max().unwrap_or(0)
}

impl Run {
    pub fn new(settings: &Settings, seed: u64, file: Rc<File>, faults: &[Fault]) -> Run {
        let settings = settings.effective();
        let plan = Plan::new(&file, settings.query());

        let mut all_faults = Vec::new();
        let crash_at = settings.crash_at.micros();
        if crash_at > 0 {
            all_faults.push(Fault { at: crash_at, worker: DOOMED_WORKER, harm: Harm::Crash });
        }
        all_faults.extend_from_slice(faults);

        let (attempts, faults) = coordinator::schedule(&plan, &settings, seed, &all_faults);
        Run {
            end: last_end(&attempts),
            settings,
            seed,
            file,
            plan,
            attempts,
            faults,
            timings: OnceCell::new(),
        }
    }

    /// The time of a plain program on one machine, which reads each record once and keeps the rest
    /// in memory.
    pub fn time_alone(&self) -> Micros {
        self.file.records.len() as u64 * PROCESS_TIME
    }

    /// The same job on clusters of several sizes, without crashes.
    pub fn timings(&self) -> &[Timing] {
        let timing = |workers| {
            let settings = Settings { workers, ..self.settings.clone() }.effective();
            let plan = Plan::new(&self.file, settings.query());
            let time = |settings: &Settings| {
                let (attempts, _) = coordinator::schedule(&plan, settings, self.seed, &[]);
                last_end(&attempts)
            };
            let total = time(&settings);
            Timing {
                workers,
                total,
                working: time(&Settings { launch: Default::default(), ..settings }).min(total),
            }
        };
        self.timings.get_or_init(|| {
            // The chosen size is always among them. It replaces the next larger one.
            let mut sizes = COMPARED_SIZES.to_vec();
            if let Err(place) = sizes.binary_search(&self.settings.workers) {
                sizes[place.min(COMPARED_SIZES.len() - 1)] = self.settings.workers;
            }
            sizes.into_iter().map(timing).collect()
        })
    }

    /// The attempts that have been handed out by `at`.
    pub fn begun(&self, at: Micros) -> &[Attempt] {
        &self.attempts[..self.attempts.partition_point(|attempt| attempt.assigned <= at)]
    }

    pub fn running_on(&self, worker: usize, at: Micros) -> Option<&Attempt> {
        self.begun(at).iter().find(|attempt| attempt.worker == worker && at < attempt.end)
    }

    /// The attempt that represents a task: the oldest that has not failed, or else the latest.
    pub fn leading(&self, task: Task, at: Micros) -> Option<&Attempt> {
        let all = || self.begun(at).iter().filter(|attempt| attempt.task == task);
        all().find(|attempt| !attempt.has_failed(at)).or_else(|| all().next_back())
    }

    pub fn crashes(&self, at: Micros) -> impl Iterator<Item = &Fault> {
        self.faults.iter().filter(move |fault| fault.harm == Harm::Crash && fault.at <= at)
    }

    pub fn is_down(&self, worker: usize, at: Micros) -> bool {
        self.crashes(at).any(|crash| crash.worker == worker)
    }

    pub fn count_attempts(&self, at: Micros, matches: &dyn Fn(&Attempt) -> bool) -> usize {
        self.begun(at).iter().filter(|attempt| matches(attempt)).count()
    }

    pub fn repeated(&self, stage: Stage, at: Micros) -> usize {
        self.count_attempts(at, &|attempt| {
            attempt.reason == Reason::Repeat && attempt.task.stage == stage
        })
    }

    /// How many records have been fetched by `at`.
    pub fn moved(&self, at: Micros) -> usize {
        self.attempts.iter().map(|attempt| attempt.fetched(at)).sum()
    }

    /// The records that an attempt has added to the job's result. With commits, they appear only
    /// when it succeeds. With direct output they appear at once, and stay even if it fails.
    fn published_by(&self, attempt: &Attempt, at: Micros) -> &[Record] {
        let is_direct = self.settings.output == Output::Direct || self.settings.job == Job::Alone;
        let publishes = attempt.task.stage == self.plan.writing_stage()
            && (is_direct || attempt.state(at) == State::Done);
        if !publishes {
            return &[];
        }
        self.plan.input(attempt.task).get(..attempt.processed(at)).unwrap_or_default()
    }

    /// The counts that all attempts at a task have published.
    pub fn results(&self, task: Task, at: Micros) -> Vec<Record> {
        let attempts = self.attempts.iter().filter(|attempt| attempt.task == task);
        let published: Vec<_> =
            attempts.flat_map(|attempt| self.published_by(attempt, at)).copied().collect();
        sum_by_key(&published)
    }

    /// How many of the file's records the results contain.
    pub fn counted(&self, at: Micros) -> usize {
        self.attempts
            .iter()
            .flat_map(|attempt| self.published_by(attempt, at))
            .map(|record| record.count)
            .sum()
    }
}

impl Hash for Run {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.settings.hash(state);
        for attempt in &self.attempts {
            (
                attempt.worker as u32,
                attempt.task.index as u32,
                attempt.start,
                attempt.end,
                attempt.outcome,
            )
                .hash(state);
        }
    }
}
