//! What the reader can set and do.

use crate::model::{Correction, Ms, Rules, Scheme, WallClock};
use explainer::{Assignment, Kind, Millis, Percent, SettingRules};
use serde::{Deserialize, Serialize};

pub const MAX_CLOCK_ERROR: i64 = 40;

explainer::choice! {
    pub enum Example {
        Three = ("three", "Three machines"),
        Reply = ("reply", "A request and its reply"),
        Overwrite = ("overwrite", "One write after another"),
        Conflict = ("conflict", "Two concurrent writes"),
        Chat = ("chat", "An answer overtakes its question"),
        Call = ("call", "A write after a phone call"),
        Ntp = ("ntp", "Asking a time server"),
        Stopwatch = ("stopwatch", "Measuring a duration"),
        Random = ("random", "Random events"),
        Empty = ("empty", "Empty: draw your own"),
        Read = ("read", "A read after a write"),
    }
}

explainer::choice! {
    pub enum Stamps {
        Wall = ("wall", "Wall clock"),
        Lamport = ("lamport", "Lamport clock"),
        Vector = ("vector", "Vector clock"),
        Hybrid = ("hybrid", "Hybrid logical clock"),
        CommitWait = ("commit-wait", "Commit wait (Spanner)"),
    }
}

explainer::choice! {
    pub enum Delivery {
        Arrival = ("arrival", "On arrival"),
        Causal = ("causal", "In causal order"),
    }
}

explainer::choice! {
    pub enum Adjustment {
        Step = ("step", "Step: the clock jumps"),
        Slew = ("slew", "Slew: the clock changes its speed"),
    }
}

explainer::settings! {
    pub struct Settings {
        /// The clock that stamps events, and decides which of two writes wins. The events stay the
        /// same.
        #[setting("stamps", "Timestamps")]
        stamps: Stamps = Stamps::Wall,
        /// The events and messages with which the diagram begins.
        #[setting("example", "Diagram")]
        example: Example = Example::Three,
        /// How many machines a random or an empty diagram has.
        #[setting("machines", "Machines", Kind::linear(2, 4))]
        machines: usize = 3,
        /// At the start, A's wall clock is this far ahead and B's this far behind, in ms. C's is
        /// right, and D's is half as far ahead as A's.
        #[setting("skew", "Clock error", Kind::linear(0, MAX_CLOCK_ERROR))]
        skew: Millis = 15,
        /// A's wall clock runs this much too fast, and B's this much too slow. Real clocks drift by
        /// parts per million, which would not show in 100 ms.
        #[setting("drift", "Clock drift", Kind::linear(0, 30))]
        drift: Percent = 0,
        /// The largest error that commit wait believes any clock to have, in ms. Spanner calls it
        /// ε.
        #[setting("uncertainty", "Clock uncertainty", Kind::linear(0, MAX_CLOCK_ERROR))]
        uncertainty: Millis = 15,
        /// Whether a machine holds a message back until it has delivered all messages that happened
        /// before it.
        #[setting("delivery", "Message delivery")]
        delivery: Delivery = Delivery::Arrival,
        /// How a machine corrects its clock after an NTP exchange. Slewing changes its speed by a
        /// twelfth.
        #[setting("correction", "NTP correction")]
        correction: Adjustment = Adjustment::Step,
    }
}

impl Settings {
    pub fn scheme(&self) -> Scheme {
        match self.stamps {
            Stamps::Wall => Scheme::Wall,
            Stamps::Lamport => Scheme::Lamport,
            Stamps::Vector => Scheme::Vector,
            Stamps::Hybrid => Scheme::Hybrid,
            Stamps::CommitWait => Scheme::CommitWait,
        }
    }

    pub fn rules(&self) -> Rules {
        let skew = self.skew.0 as Ms;
        let drift_ppm = self.drift.0 as i64 * 10_000;
        // The errors of the machines A to D, in halves of the settings.
        Rules {
            scheme: self.scheme(),
            clocks: [2, -2, 0, 1]
                .map(|halves| WallClock::new(skew * halves / 2, drift_ppm * halves / 2))
                .into(),
            correction: if self.correction == Adjustment::Step {
                Correction::Step
            } else {
                Correction::Slew
            },
            uncertainty: self.uncertainty.0 as Ms,
            delivers_causally: self.delivery == Delivery::Causal,
        }
    }
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] = &[Setting::Drift, Setting::Correction];

    fn versus() -> Vec<Assignment> {
        vec![Setting::Stamps.to(Stamps::Vector)]
    }

    fn matters(&self, setting: Setting) -> bool {
        match setting {
            Setting::Machines => matches!(self.example, Example::Random | Example::Empty),
            Setting::Skew | Setting::Drift | Setting::Correction => {
                self.scheme().reads_wall_clock()
            }
            Setting::Uncertainty => self.stamps == Stamps::CommitWait,
            _ => true,
        }
    }

    fn has_use_for(&self, name: &str) -> bool {
        match name {
            "seed" => self.example == Example::Random,
            "sorted" => self.scheme().sorts_events(),
            "errors" => self.scheme().reads_wall_clock(),
            _ => true,
        }
    }
}

/// Machines are counted from 1, and times are true times in the diagram, in ms. Events are numbered
/// in the order in which they were added.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    /// Adds an event: machine, time.
    Event(u32, u32),
    /// Adds a write to `x`: machine, time.
    Write(u32, u32),
    /// Sends a message from an event: event, receiving machine, time of arrival.
    Send(u32, u32, u32),
    /// Adds an event that sends a message: machine, time, receiving machine, time of arrival.
    Message(u32, u32, u32, u32),
    /// Moves an event along its line: event, time.
    Move(u32, u32),
    /// Removes an event, and the messages that it sends.
    Remove(u32),
    /// Sets a wall clock back: machine, time, by how many ms.
    Back(u32, u32, u32),
    /// Sets a wall clock forward: machine, time, by how many ms.
    Forward(u32, u32, u32),
    /// Adds an NTP exchange: machine, and the times at which it asks, the request arrives, and the
    /// reply arrives.
    Ntp(u32, u32, u32, u32),
    /// Plays the diagram again from its left edge, with all edits.
    Replay,
}

impl explainer::LinkAction for Action {}
