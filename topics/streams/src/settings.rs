//! What the reader can set and do.

use crate::model::dataflow::{Saves, Sink};
use crate::model::storage::Keep;
use crate::model::windows::Assigner;
use crate::model::{Ms, SECOND_MS};
use explainer::{Assignment, Kind, Percent, Seconds, SettingRules};
use serde::{Deserialize, Serialize};

pub const MAX_LAG_SECONDS: i64 = 20;

explainer::choice! {
    pub enum Show {
        Windows = ("windows", "Windows and the watermark"),
        Storage = ("storage", "Raw events and counts"),
        Workers = ("workers", "Workers and checkpoints"),
    }
}

explainer::choice! {
    pub enum Shape {
        Tumbling = ("tumbling", "Tumbling"),
        Sliding = ("sliding", "Sliding"),
        Session = ("session", "Session"),
    }
}

explainer::choice! {
    pub enum Clock {
        Event = ("event", "Event time"),
        Arrival = ("arrival", "Processing time"),
    }
}

explainer::choice! {
    pub enum Workload {
        Example = ("example", "A few, one of them very late"),
        Prompt = ("prompt", "A few, none very late"),
        Visits = ("visits", "One person’s visits"),
        Random = ("random", "Many, at random"),
    }
}

explainer::settings! {
    pub struct Settings {
        /// Which side of the view counter is simulated.
        #[setting("show", "Picture")]
        show: Show = Show::Windows,
        /// How far the watermark stays behind the newest event time, in seconds.
        #[setting("lag", "Watermark lag", Kind::linear(0, MAX_LAG_SECONDS))]
        lag: Seconds = 4,
        /// How far the watermark may pass a window's end before the job forgets the window, in
        /// seconds.
        #[setting("lateness", "Allowed lateness", Kind::linear(0, 20))]
        lateness: Seconds = 0,
        /// Whether a view is counted by when it happened, or by when it arrived.
        #[setting("clock", "Count by")]
        clock: Clock = Clock::Event,
        /// Tumbling windows follow each other, sliding windows overlap, and a session ends after a
        /// pause.
        #[setting("window", "Kind of window")]
        shape: Shape = Shape::Tumbling,
        /// How long a window is, in seconds.
        #[setting("size", "Window size", Kind::linear(5, 20))]
        size: Seconds = 10,
        /// The time from the start of one sliding window to the next, in seconds. At most the
        /// window size is used.
        #[setting("slide", "A new window every", Kind::linear(2, 20))]
        slide: Seconds = 5,
        /// A pause of more than this many seconds ends a session.
        #[setting("gap", "Session gap", Kind::linear(1, 12))]
        gap: Seconds = 4,
        /// Which views the job gets.
        #[setting("views", "Views")]
        workload: Workload = Workload::Example,
        /// How long a random view is on its way on average, in seconds.
        #[setting("delay", "Mean delay", Kind::linear(0, 8))]
        delay: Seconds = 3,
        /// How many partitions bring the views. Each has its own watermark.
        #[setting("partitions", "Partitions", Kind::linear(1, 2))]
        partitions: usize = 1,
        /// After this many seconds without a view, a partition no longer holds the watermark back.
        /// 0 is never.
        #[setting("idle", "Idle timeout", Kind::linear(0, 20))]
        idle: Seconds = 0,
        /// Whether the counter stores every view, a count for each window, or both.
        #[setting("keep", "What is stored")]
        keep: Keep = Keep::Kappa,
        /// How long the log keeps the views of a window after its end, in seconds.
        #[setting("retention", "Log retention", Kind::linear(5, 60))]
        retention: Seconds = 60,
        /// How many workers share the videos. Each needs 1.5 s for a view, and a view comes every
        /// second.
        #[setting("workers", "Workers", Kind::linear(1, 4))]
        workers: usize = 2,
        /// How a worker tells the database about a view.
        #[setting("sink", "Database write")]
        sink: Sink = Sink::Overwrite,
        /// What the job can go back to after a crash. Counts are saved together with the offsets.
        #[setting("saves", "A checkpoint saves")]
        saves: Saves = Saves::Aligned,
        /// The least time from the start of one checkpoint to the next, in seconds.
        #[setting("interval", "Checkpoint interval", Kind::linear(5, 30))]
        interval: Seconds = 12,
        /// The share of all views that go to the video about cats, in per cent.
        #[setting("hot", "Views of cats", Kind::linear(25, 100))]
        hot: Percent = 25,
    }
}

pub fn ms(length: Seconds) -> Ms {
    length.0 as Ms * SECOND_MS
}

impl Settings {
    /// Windows of arrival time always tumble.
    pub fn window_shape(&self) -> Shape {
        if self.clock == Clock::Event { self.shape } else { Shape::Tumbling }
    }

    pub fn assigner(&self) -> Assigner {
        match self.window_shape() {
            Shape::Tumbling => Assigner::tumbling(ms(self.size)),
            Shape::Sliding => {
                Assigner::Sliding { size: ms(self.size), slide: ms(self.slide.min(self.size)) }
            }
            Shape::Session => Assigner::Sessions { gap: ms(self.gap) },
        }
    }

    pub fn has_watermark(&self) -> bool {
        self.show == Show::Windows && self.clock == Clock::Event
    }
}

impl SettingRules for Settings {
    fn versus() -> Vec<Assignment> {
        vec![Setting::Lag.to(12)]
    }

    fn matters(&self, setting: Setting) -> bool {
        let has_windows = self.show == Show::Windows;
        match setting {
            Setting::Clock | Setting::Workload => has_windows,
            Setting::Lag | Setting::Lateness | Setting::Shape | Setting::Partitions => {
                self.has_watermark()
            }
            Setting::Size => has_windows && self.window_shape() != Shape::Session,
            Setting::Slide => has_windows && self.window_shape() == Shape::Sliding,
            Setting::Gap => has_windows && self.window_shape() == Shape::Session,
            Setting::Delay => has_windows && self.workload == Workload::Random,
            Setting::Idle => self.has_watermark() && self.partitions > 1,
            Setting::Keep => self.show == Show::Storage,
            Setting::Retention => self.show == Show::Storage && self.keep != Keep::Counts,
            Setting::Workers | Setting::Sink | Setting::Saves | Setting::Hot => {
                self.show == Show::Workers
            }
            Setting::Interval => self.show == Show::Workers && self.saves != Saves::Nothing,
            _ => true,
        }
    }

    fn has_use_for(&self, name: &str) -> bool {
        match name {
            "seed" => self.show != Show::Windows || self.workload == Workload::Random,
            "batch" => self.show != Show::Storage,
            _ => true,
        }
    }
}

/// Views and workers are counted from 1.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    /// Sets for how many seconds a view is on its way. The run so far is counted anew.
    Delay(u32, u32),
    /// A view arrives from a phone whose clock is ahead.
    WrongClock,
    /// Partition 2 gets no more views.
    Silence,
    /// Partition 2 gets views again.
    Resume,
    /// Deploys code that counts every view twice.
    Bug,
    Fix,
    Replay,
    Crash(u32),
}

impl explainer::LinkAction for Action {}
