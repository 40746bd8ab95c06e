//! The speed and the goal of playback, and which texts are due after a frame.

use super::hurry::Hurry;
use super::{Changed, Changes};
use sim::Micros;

/// Speeds to choose from, in per cent.
pub const SPEEDS: [u64; 6] = [25, 50, 100, 200, 400, 800];
const DEFAULT_SPEED: usize = 2;
/// Milliseconds between two updates of the play bar. Each update makes the browser lay out the
/// page.
const TIME_MS: f64 = 100.0;
/// Milliseconds between updates of readouts and captions, long enough to read them.
const RESULTS_MS: f64 = 500.0;

/// What a frame has done to the runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tick {
    /// The picture is the same as before.
    Still,
    Moved,
    /// Playback has reached its goal.
    Stopped,
    /// Playback has reached its goal, and the figure plays in a loop.
    Looping,
}

/// The fields that end with `_ms` and are no durations are times of `Environment::now_ms`.
#[derive(Default)]
pub struct Playback {
    pub(super) is_playing: bool,
    /// An index into `SPEEDS`; `None` until the user chooses.
    chosen_speed: Option<usize>,
    /// The speed in per cent of a step that plays faster than the user has chosen.
    pub(super) step_speed: Option<u64>,
    /// For how long a step waits so that its text can be read.
    pub(super) wait_ms: Option<u32>,
    /// Where playback stops, if it has another goal than the end of the run.
    pub(super) stop_at: Option<Micros>,
    /// The moment of the user's action, while playback follows it.
    pub(super) acted_at: Option<Micros>,
    pub hurry: Option<Hurry>,
    pub last_frame_ms: f64,
    /// The number of events at the last frame, to notice new ones.
    pub(super) known_events: usize,
    time_shown_ms: f64,
    events_shown_ms: f64,
    results_shown_ms: f64,
    has_unshown_events: bool,
    has_unshown_motion: bool,
}

impl Playback {
    pub fn is_playing(&self) -> bool {
        self.is_playing
    }

    pub fn wait_ms(&self) -> Option<u32> {
        self.wait_ms
    }

    /// The index of the chosen speed in `SPEEDS`.
    pub fn speed(&self) -> usize {
        self.chosen_speed.unwrap_or(DEFAULT_SPEED)
    }

    pub fn set_speed(&mut self, speed: usize) {
        self.chosen_speed = Some(speed.min(SPEEDS.len() - 1));
        self.step_speed = None;
    }

    pub fn reset_speed(&mut self) {
        self.set_speed(DEFAULT_SPEED);
    }

    /// The speed that applies now.
    pub fn percent(&self) -> u64 {
        self.step_speed.unwrap_or(SPEEDS[self.speed()])
    }

    /// Where playback stops in a run that ends at `end`.
    pub fn stop(&self, end: Micros) -> Micros {
        self.stop_at.unwrap_or(end).min(end)
    }

    /// Counts a frame after which the run has this many events, and adds the texts that are due to
    /// `changes`.
    pub(super) fn count_frame(
        &mut self,
        now_ms: f64,
        has_moved: bool,
        events: usize,
        changes: &mut Changes,
    ) -> Tick {
        let has_new_events = std::mem::replace(&mut self.known_events, events) != events;
        self.last_frame_ms = now_ms;
        self.has_unshown_events |= has_new_events;
        self.has_unshown_motion |= has_moved;
        if now_ms - self.time_shown_ms >= TIME_MS {
            self.time_shown_ms = now_ms;
            changes.add(&[Changed::Time]);
        }
        let are_events_due = self.has_unshown_events && now_ms - self.events_shown_ms >= RESULTS_MS;
        if are_events_due {
            self.events_shown_ms = now_ms;
            self.has_unshown_events = false;
            // In a calculator, an event also changes the text or the results beside it.
            changes.add(&[Changed::Text]);
        }
        let is_motion_due = self.has_unshown_motion && now_ms - self.results_shown_ms >= RESULTS_MS;
        if are_events_due || is_motion_due {
            self.results_shown_ms = now_ms;
            self.has_unshown_motion = false;
            changes.add(&[Changed::Results]);
        }
        if has_moved || has_new_events { Tick::Moved } else { Tick::Still }
    }
}
