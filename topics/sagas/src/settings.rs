//! The settings that the reader can change, and the actions that the reader can take.

use crate::model::event_log::Basis;
use crate::model::outbox::Publish;
use crate::model::saga::{Flaw, Lead, OnTimeout, Sequence};
use explainer::{Assignment, Kind, SettingRules};
use serde::{Deserialize, Serialize};

explainer::choice! {
    pub enum Pattern {
        Saga = ("saga", "Saga"),
        Outbox = ("outbox", "Dual write and outbox"),
        EventSourcing = ("events", "Event sourcing and CQRS"),
    }
}

explainer::settings! {
    pub struct Settings {
        /// Which mechanism runs.
        #[setting("pattern", "Pattern")]
        pattern: Pattern = Pattern::Saga,
        /// An orchestrator sends a command for each step. In a choreography, each service reacts to
        /// another's event.
        #[setting("lead", "Coordination")]
        lead: Lead = Lead::Orchestration,
        /// How the order service gets its events into the broker.
        #[setting("publish", "Publishing")]
        publish: Publish = Publish::Unsent,
        /// How many orders arrive by themselves.
        #[setting("orders", "Orders", Kind::linear(0, 8))]
        orders: u32 = 1,
        /// Shipping refuses a bad address, and payment refuses a bad card.
        #[setting("flaw", "The first order has")]
        flaw: Flaw = Flaw::None,
        /// Whether a service remembers the requests that it has handled, and does not repeat their
        /// effect.
        #[setting("keys", "Idempotency keys")]
        keys: bool = true,
        /// How many deposits and withdrawals arrive by themselves.
        #[setting("commands", "Commands", Kind::linear(0, 10))]
        commands: u32 = 5,
        /// How long the projector needs to apply one event to the read model. A command arrives
        /// every second.
        #[setting("apply", "Time to apply an event", Kind::linear(1, 4).with_unit("s"))]
        apply: u32 = 2,
        /// Whether a query waits until the read model has all events that were in the log when it
        /// was asked.
        #[setting("wait", "Queries wait for their version")]
        wait: bool = false,
        /// Where the command side gets the balance with which it accepts or rejects a withdrawal.
        #[setting("basis", "Withdrawals are checked against")]
        basis: Basis = Basis::Log,
        /// Whether the projector ignores withdrawals. A rebuild uses a corrected projector.
        #[setting("bug", "Projector with a bug")]
        bug: bool = false,
        /// The order of the saga's steps. Shipping cannot be undone.
        #[setting("steps", "Order of the steps")]
        sequence: Sequence = Sequence::ShipLast,
        /// How many items are in stock at the start. Each order needs one.
        #[setting("stock", "Items in stock", Kind::linear(0, 8))]
        stock: u32 = 4,
        /// What the orchestrator does when a command gets no response.
        #[setting("timeout", "After a timeout")]
        on_timeout: OnTimeout = OnTimeout::Retry,
        /// Whether the orchestrator writes each step to disk before it sends the command.
        #[setting("log", "Saga log on disk")]
        log: bool = true,
        /// Whether the transaction of the first order stays open while later orders commit.
        #[setting("slow", "The first order commits late")]
        slow: bool = false,
        /// Whether the event log refuses a withdrawal if it has grown since the balance was read.
        #[setting("expect", "Append with an expected version")]
        expects_version: bool = false,
        /// Whether a service refuses a command that arrives after its own compensation.
        #[setting("guard", "Refuse overtaken commands")]
        refuses_late: bool = false,
    }
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] = &[
        Setting::Wait,
        Setting::Basis,
        Setting::Bug,
        Setting::Sequence,
        Setting::Stock,
        Setting::OnTimeout,
        Setting::Log,
        Setting::Slow,
        Setting::ExpectsVersion,
        Setting::RefusesLate,
    ];

    fn versus() -> Vec<Assignment> {
        vec![
            Setting::Lead.to(Lead::Choreography),
            Setting::Publish.to(Publish::CommitFirst),
            Setting::Apply.to(1),
        ]
    }

    fn has_use_for(&self, name: &str) -> bool {
        name != "seed"
    }

    fn matters(&self, setting: Setting) -> bool {
        match setting {
            Setting::Lead | Setting::Flaw | Setting::Sequence | Setting::Stock => {
                self.pattern == Pattern::Saga
            }
            Setting::OnTimeout | Setting::Log | Setting::RefusesLate => {
                self.pattern == Pattern::Saga && self.lead == Lead::Orchestration
            }
            Setting::Publish | Setting::Slow => self.pattern == Pattern::Outbox,
            Setting::Orders | Setting::Keys => self.pattern != Pattern::EventSourcing,
            Setting::Commands
            | Setting::Apply
            | Setting::Wait
            | Setting::Basis
            | Setting::Bug
            | Setting::ExpectsVersion => self.pattern == Pattern::EventSourcing,
            _ => true,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    Order,
    BadAddress,
    BadCard,
    SlowOrder,
    /// Loses the oldest message that travels, or else the next one.
    Lose,
    Duplicate,
    /// Crashes the part with this name, such as `payment`.
    Crash(String),
    Deposit,
    Withdraw,
    Query,
    Rebuild,
    /// Two servers check a withdrawal each, before either appends.
    Race,
    /// Holds a message up for longer than the timeout.
    Delay,
}

impl explainer::LinkAction for Action {}
