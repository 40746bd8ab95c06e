//! The settings that the reader can change, and the actions that the reader can take.

use crate::model::{Detection, Fanout, Order};
use explainer::{Assignment, Kind, Measure, Millis, Seconds, SettingRules};
use serde::{Deserialize, Serialize};

explainer::choice! {
    pub enum Show {
        Talk = ("talk", "A conversation"),
        Channel = ("channel", "A channel with many readers"),
        Presence = ("presence", "Presence: who is online"),
    }
}

explainer::choice! {
    pub enum Design {
        Log = ("log", "Store it, then pass it on"),
        Relay = ("relay", "Only pass it on"),
    }
}

explainer::choice! {
    pub enum Audience {
        All = ("all", "All friends"),
        Watchers = ("watchers", "Friends who have B on screen"),
    }
}

explainer::settings! {
    pub struct Settings {
        /// The part of the system that runs.
        #[setting("show", "Show")]
        show: Show = Show::Talk,
        /// What a server does with a message. A stored message can be fetched later.
        #[setting("design", "Servers, given a message")]
        design: Design = Design::Log,
        /// What decides the place of a message on a screen. By clock, a device also catches up from
        /// its largest id.
        #[setting("order", "Order of a message")]
        order: Order = Order::Number,
        /// Whether the sender gives each message an id, by which a retry is recognised.
        #[setting("ids", "Sender’s message ids")]
        has_ids: bool = true,
        /// The phones of A and B, then C’s phone, then B’s tablet.
        #[setting("devices", "Devices", Kind::linear(2, 4))]
        devices: usize = 3,
        /// How far the clock of server 2 is behind the others, in ms.
        #[setting("skew", "Server 2’s clock is behind by", Kind::linear(0, 5_000))]
        skew: Millis = 2_000,
        /// How a comment gets to the readers of the channel.
        #[setting("fanout", "Fan-out")]
        fanout: Fanout = Fanout::Log,
        /// How many readers of the channel are connected.
        #[setting("readers", "Readers", Kind::log(10, 1_000_000))]
        readers: u32 = 100_000,
        /// How many comments are posted in a second, beside yours.
        #[setting("rate", "Comments a second", Kind::linear(0, 20).measuring(Measure::PerSecond))]
        rate: u32 = 1,
        /// What makes the server tell friends that B is offline.
        #[setting("detect", "B counts as offline when")]
        detection: Detection = Detection::Heartbeat,
        /// The time between two heartbeats of B’s phone, in seconds.
        #[setting("beat", "Heartbeat interval", Kind::linear(1, 10))]
        beat: Seconds = 1,
        /// How long the server waits for the next heartbeat, in seconds.
        #[setting("timeout", "Heartbeat timeout", Kind::linear(1, 30))]
        timeout: Seconds = 3,
        /// Who gets an update when B’s status changes. One friend in twenty has B on screen.
        #[setting("tell", "Updates go to")]
        audience: Audience = Audience::All,
        /// How many friends of B are online.
        #[setting("friends", "Friends", Kind::log(20, 1_000))]
        friends: u32 = 200,
    }
}

impl Settings {
    pub fn has_log(&self) -> bool {
        self.design == Design::Log
    }

    /// Servers that only pass messages on give them no order.
    pub fn order_in_use(&self) -> Order {
        if self.has_log() { self.order } else { Order::Arrival }
    }
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] = &[Setting::Skew, Setting::Beat, Setting::Friends];

    fn versus() -> Vec<Assignment> {
        vec![
            Setting::Design.to(Design::Relay),
            Setting::Fanout.to(Fanout::Inbox),
            Setting::Detection.to(Detection::Connection),
        ]
    }

    fn matters(&self, setting: Setting) -> bool {
        match setting {
            Setting::Design | Setting::HasIds | Setting::Devices => self.show == Show::Talk,
            Setting::Order => self.show == Show::Talk && self.has_log(),
            Setting::Skew => self.show == Show::Talk && self.order_in_use() == Order::Clock,
            Setting::Fanout | Setting::Readers | Setting::Rate => self.show == Show::Channel,
            Setting::Detection | Setting::Audience | Setting::Friends => {
                self.show == Show::Presence
            }
            Setting::Beat | Setting::Timeout => {
                self.show == Show::Presence && self.detection == Detection::Heartbeat
            }
            _ => true,
        }
    }

    fn has_use_for(&self, name: &str) -> bool {
        match name {
            "seed" => self.show == Show::Presence,
            "send" | "reply" | "ring" => self.show == Show::Talk,
            "ids" => self.show == Show::Talk && self.has_ids,
            _ => true,
        }
    }

    fn caveats(&self) -> Vec<(Setting, String)> {
        let is_too_short =
            self.matters(Setting::Timeout) && self.timeout.micros() <= self.beat.micros();
        if !is_too_short {
            return Vec::new();
        }
        let warning =
            "The timeout ends before the next heartbeat comes. Make it longer than the interval.";
        vec![(Setting::Timeout, warning.into())]
    }
}

/// Devices are counted from 1: the phones of A, B and C, then B’s tablet. Servers are counted from
/// 1 too.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    /// A sends this text.
    Send(String),
    /// B sends this text.
    Reply(String),
    /// A device sends the next line of some small talk.
    Say(u32),
    /// The user of a device reads what it shows.
    Read(u32),
    /// A device loses its signal.
    Offline(u32),
    /// A device has a signal again.
    Online(u32),
    /// Crashes a server.
    Crash(u32),
    /// Starts a crashed server again.
    Restart(u32),
    /// Posts this many comments to the channel.
    Post(u32),
    /// B’s phone loses its signal this many times, each time briefly.
    Flap(u32),
}

impl explainer::LinkAction for Action {}
