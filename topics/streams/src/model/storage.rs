//! A view counter that keeps raw events, counts, or both. A step takes in the views of one second.
//!
//! A stream job counts the views of each window of ten seconds, and a web page shows their sum. If
//! a bug spoils the counts, they can be recounted as long as the log still has the raw events: by a
//! periodic batch job (the Lambda architecture), or by a new stream job that replays the log
//! (Kappa).

use std::ops::Range;

pub const WINDOWS: usize = 4;
pub const WINDOW_STEPS: u32 = 10;
pub const STEPS: u32 = WINDOWS as u32 * WINDOW_STEPS;
const BATCH_EVERY: u32 = 2 * WINDOW_STEPS;
const BATCH_TAKES: u32 = 5;
/// How many seconds of the log a replay reads in one step.
const REPLAY_SPEED: u32 = 4;

explainer::choice! {
    pub enum Keep {
        Raw = ("raw", "Raw events"),
        Counts = ("counts", "Counts"),
        Lambda = ("lambda", "Both, with a batch job (Lambda)"),
        Kappa = ("kappa", "Both, with replay (Kappa)"),
    }
}

/// A count for each window that a job has reached.
pub type Table = [Option<u32>; WINDOWS];

/// From where the page takes the views of a window.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Origin {
    Log,
    Stream,
    Recount,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum Replay {
    NotStarted,
    /// The new job has read the log up to this step.
    At(u32),
    CaughtUp,
}

#[derive(Clone, Hash)]
pub struct Storage {
    pub keep: Keep,
    /// For how many steps after its end the log keeps a window's events.
    retention: u32,
    /// The number of views in each step.
    pub views: Vec<u32>,
    pub step: u32,
    /// Whether the stream job's code counts every view twice.
    pub has_bug: bool,
    pub stream: Table,
    /// The table of the batch job, or of the replay.
    pub recount: Table,
    pub replay: Replay,
}

/// The steps that belong to a window.
pub fn steps_of(window: usize) -> Range<u32> {
    window as u32 * WINDOW_STEPS..(window as u32 + 1) * WINDOW_STEPS
}

impl Storage {
    pub fn new(keep: Keep, retention: u32, views: Vec<u32>) -> Storage {
        Storage {
            keep,
            retention,
            views,
            step: 0,
            has_bug: false,
            stream: Table::default(),
            recount: Table::default(),
            replay: Replay::NotStarted,
        }
    }

    /// Returns whether a recount has ended.
    pub fn take_step(&mut self) -> bool {
        if self.keep != Keep::Raw {
            // Once a replay has caught up, its job takes over the new views.
            let table =
                if self.replay == Replay::CaughtUp { Origin::Recount } else { Origin::Stream };
            self.count(self.step, table);
        }

        self.step += 1;
        if let Replay::At(from) = self.replay {
            let to = (from + REPLAY_SPEED).min(self.head());
            for step in from..to {
                self.replay_step(step);
            }
            self.replay = if to == self.head() { Replay::CaughtUp } else { Replay::At(to) };
            return self.replay == Replay::CaughtUp;
        }

        let ends_batch = self.keep == Keep::Lambda
            && self.step > BATCH_EVERY
            && self.step % BATCH_EVERY == BATCH_TAKES;
        for window in 0..WINDOWS {
            if ends_batch && steps_of(window).end <= self.step && self.is_in_log(window) {
                self.recount[window] = Some(self.true_count(window));
            }
        }
        ends_batch
    }

    /// A window that is deleted before the replay has read all of it keeps its old count.
    fn replay_step(&mut self, step: u32) {
        let window = (step / WINDOW_STEPS) as usize;
        if self.is_in_log(window) {
            self.count(step, Origin::Recount);
        } else {
            self.recount[window] = None;
        }
    }

    /// Adds the views of one step to their window's count, in the table `into`.
    fn count(&mut self, step: u32, into: Origin) {
        let table = if into == Origin::Recount { &mut self.recount } else { &mut self.stream };
        if let Some(views) = self.views.get(step as usize) {
            let window = (step / WINDOW_STEPS) as usize;
            let counted = if self.has_bug { 2 * views } else { *views };
            *table[window].get_or_insert(0) += counted;
        }
    }

    /// Starts a new job at the oldest event of the log. The table that the page reads now becomes
    /// the old one.
    pub fn start_replay(&mut self) {
        self.stream = std::array::from_fn(|window| self.served(window).map(|(_, count)| count));
        self.recount = Table::default();
        let oldest = (0..WINDOWS).find(|window| self.is_in_log(*window)).unwrap_or(WINDOWS);
        self.replay = Replay::At(steps_of(oldest).start);
    }

    pub fn is_done(&self) -> bool {
        self.step >= STEPS + BATCH_TAKES && !matches!(self.replay, Replay::At(_))
    }

    /// How many steps of views have come in.
    pub fn head(&self) -> u32 {
        self.step.min(STEPS)
    }

    pub fn is_in_log(&self, window: usize) -> bool {
        self.keep != Keep::Counts && self.step < steps_of(window).end + self.retention
    }

    pub fn true_count(&self, window: usize) -> u32 {
        steps_of(window)
            .filter(|step| *step < self.step)
            .map(|step| self.views[step as usize])
            .sum()
    }

    /// The count that the page shows for a window, and where it comes from.
    pub fn served(&self, window: usize) -> Option<(Origin, u32)> {
        if self.keep == Keep::Raw {
            let has_rows = self.is_in_log(window) && steps_of(window).start < self.step;
            return has_rows.then(|| (Origin::Log, self.true_count(window)));
        }

        // The page switches to the counts of a replay only when it has caught up.
        let is_replaying = matches!(self.replay, Replay::At(_));
        if !is_replaying && let Some(count) = self.recount[window] {
            return Some((Origin::Recount, count));
        }
        self.stream[window].map(|count| (Origin::Stream, count))
    }

    pub fn all_served(&self) -> impl Iterator<Item = (Origin, u32)> {
        (0..WINDOWS).filter_map(|window| self.served(window))
    }

    pub fn shown_total(&self) -> u32 {
        self.all_served().map(|(_, count)| count).sum()
    }

    pub fn true_total(&self) -> u32 {
        (0..WINDOWS).map(|window| self.true_count(window)).sum()
    }

    /// The rows that the page reads for one visitor: one for each raw event or stored count.
    pub fn rows_read(&self) -> u32 {
        self.all_served().map(|(origin, count)| if origin == Origin::Log { count } else { 1 }).sum()
    }
}
