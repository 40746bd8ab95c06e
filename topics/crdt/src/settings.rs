//! What the reader can set and do.

use crate::model::counter::CounterRule;
use crate::model::register::RegisterRule;
use crate::model::set::SetRule;
use explainer::{Assignment, Kind, Millis, Seconds, SettingRules};
use serde::{Deserialize, Serialize};

explainer::choice! {
    pub enum DataType {
        Text = ("text", "Text"),
        Counter = ("counter", "Counter"),
        Register = ("register", "Register"),
        Set = ("set", "Set"),
    }
}

explainer::choice! {
    pub enum TextRule {
        Sequence = ("crdt", "Sequence CRDT, as in Yjs"),
        Server = ("ot", "Transformation (OT), with a server"),
        Peers = ("peers", "Wrong: OT without a server"),
        Plain = ("plain", "Wrong: positions as they were sent"),
    }
}

explainer::choice! {
    pub enum StartText {
        TheCat = ("the-cat", "the cat"),
        Cat = ("cat", "cat"),
        Typo = ("teh", "teh"),
        Empty = ("empty", "No text"),
    }
}

impl StartText {
    pub fn text(self) -> &'static str {
        match self {
            StartText::TheCat => "the cat",
            StartText::Cat => "cat",
            StartText::Typo => "teh",
            StartText::Empty => "",
        }
    }
}

explainer::settings! {
    pub struct Settings {
        /// What the replicas hold.
        #[setting("type", "Data type")]
        data_type: DataType = DataType::Text,
        /// How a replica takes in the edits of the others. A CRDT names characters by id; OT shifts
        /// positions.
        #[setting("text", "Texts merge by")]
        text: TextRule = TextRule::Sequence,
        /// A G-counter has an entry for each replica's increments. A PN-counter has another for its
        /// decrements.
        #[setting("counter", "Counters merge by")]
        counter: CounterRule = CounterRule::Pn,
        /// Which of two writes a replica keeps.
        #[setting("register", "Registers merge by")]
        register: RegisterRule = RegisterRule::Lww,
        /// What happens when one replica adds an item and another removes it.
        #[setting("set", "Sets merge by")]
        set: SetRule = SetRule::ObservedRemove,
        /// How many replicas accept edits.
        #[setting("replicas", "Replicas", Kind::linear(2, 3))]
        replicas: u32 = 3,
        /// How long a message takes from one replica to another, in ms.
        #[setting("delay", "Message delay", Kind::linear(100, 10_000))]
        delay: Millis = 2_000,
        /// How many random edits the replicas make together in the first minute.
        #[setting("edits", "Random edits", Kind::linear(0, 120))]
        edits: u32 = 0,
        /// The text that all replicas have at the start.
        #[setting("start", "Text at the start")]
        start: StartText = StartText::TheCat,
        /// The value that all replicas have at the start.
        #[setting("stock", "Count at the start", Kind::linear(0, 100))]
        stock: u32 = 0,
        /// How far B’s clock is behind the others, in seconds.
        #[setting("skew", "B’s clock is behind by", Kind::linear(0, 30))]
        skew: Seconds = 0,
    }
}

impl Settings {
    pub fn has_server(&self) -> bool {
        self.data_type == DataType::Text && self.text == TextRule::Server
    }

    pub fn has_tombstones(&self) -> bool {
        match self.data_type {
            DataType::Text => self.text == TextRule::Sequence,
            DataType::Set => self.set != SetRule::Union,
            DataType::Counter | DataType::Register => false,
        }
    }

    pub fn has_clocks(&self) -> bool {
        self.data_type == DataType::Register && self.register == RegisterRule::Lww
    }
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] =
        &[Setting::Replicas, Setting::Delay, Setting::Start, Setting::Stock, Setting::Skew];

    fn versus() -> Vec<Assignment> {
        vec![
            Setting::Text.to(TextRule::Server),
            Setting::Counter.to(CounterRule::Max),
            Setting::Register.to(RegisterRule::Multi),
            Setting::Set.to(SetRule::Union),
        ]
    }

    fn matters(&self, setting: Setting) -> bool {
        match setting {
            Setting::Text | Setting::Start => self.data_type == DataType::Text,
            Setting::Counter | Setting::Stock => self.data_type == DataType::Counter,
            Setting::Register => self.data_type == DataType::Register,
            Setting::Set => self.data_type == DataType::Set,
            Setting::Skew => self.has_clocks(),
            _ => true,
        }
    }

    fn has_use_for(&self, name: &str) -> bool {
        match name {
            "seed" => self.edits > 0,
            "growth" => self.has_tombstones(),
            "write-a" | "write-b" => self.data_type == DataType::Register,
            "put-a" | "remove-b" => self.data_type == DataType::Set,
            "orders" => self.data_type != DataType::Text,
            _ => true,
        }
    }
}

/// The first value of each action is a replica, unless its name has one: 1 is A.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    /// At a position of the text, counted from 0, deletes this many characters and inserts these.
    Edit(u32, u32, u32, String),
    Add(u32, u32),
    Subtract(u32, u32),
    /// Overwrites the register.
    Write(u32, String),
    /// Adds an item to the set.
    Put(u32, String),
    Remove(u32, String),
    /// Writes on A what the reader has typed.
    WriteA(String),
    WriteB(String),
    PutA(String),
    RemoveB(String),
    Offline(u32),
    Online(u32),
    /// Sends the replica's latest messages again.
    Repeat(u32),
    /// Sets the delay of later messages from one replica to another, or to the server, in ms. The
    /// server is 4.
    Delay(u32, u32, u32),
    /// Drops the replica's tombstones.
    Forget(u32),
}

impl explainer::LinkAction for Action {}
