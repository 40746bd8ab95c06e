//! The settings and actions.

use crate::model::{Doubt, Point, Setup, Variant};
use cluster::NodeId;
use explainer::settings::{Choice, Value};
use explainer::{Assignment, Kind, Measure, Millis, SettingRules};

cluster::settings! {
    pub struct Settings {
        /// How the databases agree on the outcome of a transaction.
        #[setting("protocol", "Protocol")]
        variant: Variant = Variant::TwoPhase,
        /// Which node crashes in the first transaction, and at which point of the protocol.
        #[setting("crash", "First crash")]
        crash: Point = Point::Never,
        /// What a participant does if it has voted yes and hears no outcome within the timeout.
        #[setting("doubt", "A participant in doubt")]
        doubt: Doubt = Doubt::AskCoordinator,
        /// How many coordinators may fail. Paxos commit needs 2f + 1 of them.
        #[setting("f", "Tolerated failures (f)", Kind::linear(0, 2))]
        tolerated: u32 = 1,
        /// How many databases the transaction changes.
        #[setting("databases", "Participants", Kind::linear(2, 4))]
        participants: u32 = 3,
        /// Whether the last participant cannot commit, as when the change violates a constraint.
        #[setting("refuse", "The last participant refuses")]
        last_refuses: bool = false,
        /// How long a node waits for a message, in ms. In Percolator, it is also how long a lock
        /// lives.
        #[setting("timeout", "Timeout", Kind::log(100, 2_000))]
        timeout: Millis = 300,
        /// How long a forced log write takes, in ms.
        #[setting("disk", "Forced log write", Kind::log(1, 100))]
        disk: Millis = 20,
        /// How many other transactions ask for each row in a second.
        #[setting("rate", "Other transactions a second", Kind::linear(10, 100).measuring(Measure::PerSecond))]
        rate: u32 = 25,
    }
    delay(40)
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] = &[
        Setting::Timeout,
        Setting::Disk,
        Setting::Rate,
        Setting::MeanDelay,
        Setting::DelayDistribution,
        Setting::Loss,
    ];

    fn versus() -> Vec<Assignment> {
        vec![Setting::Variant.to(Variant::Paxos)]
    }

    fn matters(&self, setting: Setting) -> bool {
        match setting {
            Setting::Doubt => self.variant == Variant::TwoPhase,
            Setting::Tolerated => self.variant == Variant::Paxos,
            _ => true,
        }
    }

    fn caveats(&self) -> Vec<(Setting, String)> {
        if self.crash.is_in(self.variant) {
            return Vec::new();
        }
        vec![(Setting::Crash, "This protocol has no such point, so nothing crashes.".into())]
    }
}

impl Settings {
    pub fn setup(&self) -> Setup {
        let participants = self.participants as NodeId;
        Setup {
            variant: self.variant,
            participants,
            tolerated: if self.variant == Variant::Paxos { self.tolerated as NodeId } else { 0 },
            doubt: self.doubt,
            refuser: self.last_refuses.then_some(participants),
        }
    }

    /// The crash points of the protocol in their order, each with its word in links and its label.
    pub fn points(&self) -> impl Iterator<Item = (Point, &'static str, &'static str)> {
        let all = (0..)
            .zip(Point::OPTIONS)
            .map(|(index, (word, label))| (Point::from_integer(index), *word, *label));
        all.filter(|(point, ..)| point.is_in(self.variant))
    }
}

cluster::actions! {
    pub enum Action {
        /// Runs the transaction again on fresh nodes, with a crash at the given point:
        /// `again(decided)`, `again(none)`.
        Again(String),
        /// An operator commits the prepared transaction on the given node, as with
        /// `COMMIT PREPARED`.
        CommitPrepared(u32),
        /// An operator aborts the prepared transaction on the given node, as with
        /// `ROLLBACK PREPARED`.
        RollbackPrepared(u32),
    }
}
