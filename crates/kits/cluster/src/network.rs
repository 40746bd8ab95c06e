//! The simulated network: message delays, message loss, and a history of recent messages.

use crate::side::Side;
use crate::{CLIENTS, Label, NodeId, name};
use draw::motion::between;
use draw::scene::Subject;
use explainer::{Millis, Percent};
use sim::random::{Stream, stream};
use sim::{CowVec, MS, Micros, SECOND};

/// The network settings that `cluster::settings!` adds to every protocol's settings.
#[derive(Clone, Copy, Debug, Hash)]
pub struct NetworkSettings {
    pub mean_delay: Millis,
    pub delay_distribution: DelayDistribution,
    pub loss: Percent,
}

pub trait HasNetwork {
    fn network(&self) -> NetworkSettings;
}

explainer::choice! {
    /// How the delays of messages vary around their mean.
    pub enum DelayDistribution {
        Uniform = ("even", "Half to 1.5 times the average"),
        Constant = ("constant", "Always the average"),
        Exponential = ("exponential", "Exponential"),
        LongTail = ("tail", "Long tail: 1 in 20 is far slower"),
    }
}

/// Defines a protocol's settings struct from the given fields plus the network settings. `delay(…)`
/// sets the default message delay in ms.
#[macro_export]
macro_rules! settings {
    ($(#[$meta:meta])* $vis:vis struct $name:ident { $($own:tt)* } delay($delay:literal)) => {
        ::explainer::settings! {
            $(#[$meta])*
            $vis struct $name {
                $($own)*
                /// How long a message takes on average, in ms.
                #[setting("delay", "Message delay", ::explainer::Kind::log(1, 500))]
                mean_delay: ::explainer::Millis = $delay,
                /// How the delays of individual messages vary around the average delay.
                #[setting("spread", "Distribution of delays")]
                delay_distribution: $crate::DelayDistribution = $crate::DelayDistribution::Uniform,
                /// What percentage of the messages the network loses.
                #[setting("loss", "Message loss", ::explainer::Kind::linear(0, 90))]
                loss: ::explainer::Percent = 0,
            }
        }
        impl $crate::HasNetwork for $name {
            fn network(&self) -> $crate::NetworkSettings {
                $crate::NetworkSettings {
                    mean_delay: self.mean_delay,
                    delay_distribution: self.delay_distribution,
                    loss: self.loss,
                }
            }
        }
    };
}

/// The maximum message delay. It limits how many messages are in flight at once.
const MAX_DELAY: Micros = 2 * SECOND;
/// Messages are forgotten once they are older than `KEPT_FOR` and not among the latest `KEPT`.
const KEPT_FOR: Micros = 8 * SECOND;
const KEPT: usize = 2_048;

/// The metadata of a sent message, whether in flight, delivered or lost. It does not include the
/// payload.
#[derive(Clone, Copy, Debug, Hash)]
pub struct Flight {
    pub number: u32,
    pub from: NodeId,
    pub to: NodeId,
    pub sent: Micros,
    /// When the message arrives, or would have arrived if it had not been lost.
    pub arrives: Micros,
    pub lost: Option<Micros>,
    pub label: Label,
}

impl Flight {
    pub fn subject(&self) -> Subject {
        crate::SubjectKind::Message.subject(self.number)
    }

    /// When the message arrives or is lost.
    pub(crate) fn ends(&self) -> Micros {
        self.lost.unwrap_or(self.arrives)
    }

    /// Describes the message by its label, sender and receiver. `nodes` is the cluster size.
    pub fn name(&self, nodes: usize) -> String {
        format!(
            "{}, {} to {}",
            self.label.text(nodes),
            name(self.from, nodes),
            name(self.to, nodes)
        )
    }

    /// The fraction of its path that the message has travelled at time `at`, from 0 to 1.
    pub fn progress(&self, at: Micros) -> f32 {
        between(at.min(self.lost.unwrap_or(at)), self.sent, self.arrives)
    }
}

/// The faults on one node's network connection. `is_muted` affects only outgoing messages; the
/// other fields affect both directions.
#[derive(Clone, Copy, Debug, Hash)]
pub struct Connection {
    /// The multiplier for message delays.
    pub slow: u32,
    /// The maximum random delay added to each message.
    pub jitter_ms: u32,
    pub loss_percent: u32,
    pub is_muted: bool,
}

impl Connection {
    /// A connection without faults.
    pub const SOUND: Connection =
        Connection { slow: 1, jitter_ms: 0, loss_percent: 0, is_muted: false };
}

#[derive(Clone, Debug, Hash)]
pub struct Network {
    settings: NetworkSettings,
    /// One side of the current network partition, or `None` if there is no partition.
    pub side: Option<Side>,
    /// The directed links that drop every message, as `(sender, receiver)`.
    pub cut_links: Vec<(NodeId, NodeId)>,
    pub connections: Vec<Connection>,
    /// How many messages have been sent.
    pub sent: u32,
    /// The latest messages, in the order in which they were sent.
    flights: CowVec<Flight>,
    delay: Stream,
    loss: Stream,
}

impl Network {
    pub fn new(settings: NetworkSettings, seed: u64) -> Network {
        Network {
            settings,
            side: None,
            cut_links: Vec::new(),
            connections: Vec::new(),
            sent: 0,
            flights: CowVec::default(),
            delay: stream(seed, "delay"),
            loss: stream(seed, "loss"),
        }
    }

    /// Whether every node can reach every other.
    pub fn is_whole(&self) -> bool {
        self.side.is_none()
            && self.cut_links.is_empty()
            && self.connections.iter().all(|connection| !connection.is_muted)
    }

    pub fn connection(&self, id: NodeId) -> Connection {
        self.connections.get(usize::from(id)).copied().unwrap_or(Connection::SOUND)
    }

    /// Whether messages from `from` to `to` are blocked. In a partition, client 1 is on the first
    /// node's side and client 2 is on the last node's side.
    pub fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        let home = |id: NodeId| match CLIENTS.iter().position(|client| *client == id) {
            Some(0) => 0,
            Some(_) => self.connections.len() as NodeId - 1,
            None => id,
        };
        self.side.as_ref().is_some_and(|side| side.has(home(from)) != side.has(home(to)))
            || self.connection(from).is_muted
            || self.cut_links.contains(&(from, to))
    }

    /// Randomly samples a message's delay and whether it is lost.
    pub(super) fn send(
        &mut self,
        at: Micros,
        from: NodeId,
        to: NodeId,
        extra_delay: Micros,
        label: Label,
    ) -> Flight {
        let sender = self.connection(from);
        let receiver = self.connection(to);
        let usual = self.sample_delay();
        let jitter = match sender.jitter_ms.max(receiver.jitter_ms) {
            0 => 0,
            ms => Micros::from(self.delay.below(ms * MS as u32)),
        };
        let slowdown = Micros::from(sender.slow.max(receiver.slow));
        let took = (usual * slowdown + jitter + extra_delay).clamp(1, MAX_DELAY);

        let loss_percent =
            self.settings.loss.0.max(sender.loss_percent.max(receiver.loss_percent).into());
        // Always consumes a random number for loss, so that changing the loss rate does not change
        // the delays.
        let is_dropped = u64::from(self.loss.below(100)) < loss_percent;
        let lost = (is_dropped || self.is_cut(from, to)).then_some(at + took / 2);
        self.record(Flight { number: 0, from, to, sent: at, arrives: at + took, lost, label })
    }

    /// A random delay for a message between two nodes without faults.
    fn sample_delay(&mut self) -> Micros {
        let mean = self.settings.mean_delay.micros();
        match self.settings.delay_distribution {
            DelayDistribution::Uniform => mean / 2 + Micros::from(self.delay.below(mean as u32)),
            DelayDistribution::Constant => mean,
            DelayDistribution::Exponential => self.delay.exponential(mean),
            DelayDistribution::LongTail => {
                let is_slow = self.delay.below(20) == 0;
                if is_slow { mean / 2 + 10 * mean } else { mean / 2 }
            }
        }
    }

    /// Assigns the message a sequence number and stores it for drawing.
    pub(super) fn record(&mut self, flight: Flight) -> Flight {
        if self.flights.len() > KEPT {
            self.flights.drop_front_if(|old| old.sent + KEPT_FOR < flight.sent);
        }
        self.sent += 1;
        let flight = Flight { number: self.sent, ..flight };
        self.flights.push(flight);
        flight
    }

    fn index(&self, number: u32) -> Option<usize> {
        Some(number.checked_sub(self.flights.get(0)?.number)? as usize)
    }

    pub fn flight(&self, number: u32) -> Option<&Flight> {
        self.flights.get(self.index(number)?)
    }

    pub(super) fn lose(&mut self, number: u32, at: Micros) {
        if let Some(flight) = self.index(number).and_then(|index| self.flights.get_mut(index)) {
            flight.lost = Some(at);
        }
    }

    /// The messages that were in flight at or after `since`. Losses later than `at` are not marked
    /// yet.
    pub fn flights(&self, since: Micros, at: Micros) -> Vec<Flight> {
        let first = self.flights.partition_point(|flight| flight.sent + MAX_DELAY < since);
        let seen = self.flights.from(first).filter(|flight| flight.ends() >= since);
        seen.map(|flight| Flight { lost: flight.lost.filter(|lost| *lost <= at), ..*flight })
            .collect()
    }
}
