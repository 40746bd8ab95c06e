//! One try of one worker at one task, and what its work costs.

use crate::model::Task;
use sim::{Micros, SECOND};

/// The time to process one record.
pub const PROCESS_TIME: Micros = SECOND;
/// The time to fetch one record.
pub const FETCH_TIME: Micros = SECOND / 2;
/// How many times longer a slow attempt takes.
pub const SLOWDOWN: u64 = 5;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reason {
    First,
    Backup,
    Repeat,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum State {
    Running,
    Done,
    /// Another attempt at its task has ended first.
    Overtaken,
    /// A crash has destroyed map output that it still had to fetch.
    FetchFailed,
    /// Its worker has crashed, while it ran or while it kept its map output.
    Lost,
}

#[derive(Clone, Copy, Debug)]
pub struct Attempt {
    pub task: Task,
    pub worker: usize,
    pub reason: Reason,
    /// From here until `start`, the worker waits for the coordinator.
    pub assigned: Micros,
    pub start: Micros,
    pub end: Micros,
    /// How many records it fetches before it processes any.
    pub fetches: usize,
    pub records: usize,
    /// Whether it reads a split from another worker's disk.
    pub is_remote: bool,
    pub slow_from: Option<Micros>,
    /// How it ends. Jobs are scheduled in advance, so use `state` for a given moment.
    pub outcome: State,
    /// When a crash destroys the map output that it has made.
    pub output_lost: Option<Micros>,
}

impl Attempt {
    pub fn state(&self, at: Micros) -> State {
        if at < self.end {
            State::Running
        } else if self.output_lost.is_some_and(|lost| lost <= at) {
            State::Lost
        } else {
            self.outcome
        }
    }

    pub fn has_failed(&self, at: Micros) -> bool {
        !matches!(self.state(at), State::Running | State::Done)
    }

    pub fn is_slow(&self, at: Micros) -> bool {
        self.slow_from.is_some_and(|from| from <= at)
    }

    fn fetch_work(&self) -> Micros {
        self.fetches as u64 * FETCH_TIME
    }

    /// The moment at which it has done what takes `work` at full speed.
    fn moment_after(&self, work: Micros) -> Micros {
        let unhindered = self.start + work;
        let slowed_work = self.slow_from.map_or(0, |from| unhindered.saturating_sub(from));
        unhindered + slowed_work * (SLOWDOWN - 1)
    }

    pub fn fetch_end(&self) -> Micros {
        self.moment_after(self.fetch_work())
    }

    pub fn planned_end(&self) -> Micros {
        self.moment_after(self.fetch_work() + self.records as u64 * PROCESS_TIME)
    }

    /// How long its work so far would have taken at full speed.
    pub fn work_done(&self, at: Micros) -> Micros {
        let until = at.min(self.end);
        let slow = self.slow_from.map_or(0, |from| until.saturating_sub(from));
        until.saturating_sub(self.start) - slow + slow / SLOWDOWN
    }

    pub fn fetched(&self, at: Micros) -> usize {
        self.fetches.min((self.work_done(at) / FETCH_TIME) as usize)
    }

    pub fn processed(&self, at: Micros) -> usize {
        (self.work_done(at).saturating_sub(self.fetch_work()) / PROCESS_TIME) as usize
    }

    /// The share of its records that it has processed, from 0 to 1.
    pub fn progress(&self, at: Micros) -> f32 {
        match self.records as u64 * PROCESS_TIME {
            0 => 1.0,
            all => self.work_done(at).saturating_sub(self.fetch_work()) as f32 / all as f32,
        }
    }
}
