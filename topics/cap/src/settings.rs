//! The settings and actions, and the regions that they describe.

use crate::model::{Design, Operation};
use cluster::NodeId;
use explainer::{Assignment, Kind, Millis, SettingRules};
use sim::Micros;

explainer::choice! {
    /// The choices for the model's `Design`.
    pub enum DesignChoice {
        Leader = ("leader", "Single leader"),
        Majority = ("majority", "Majority"),
        Chain = ("chain", "Chain replication"),
        Anywhere = ("anywhere", "Multi-leader"),
        Causal = ("causal", "Multi-leader, causal"),
    }
}

explainer::choice! {
    pub enum Reads {
        Strong = ("strong", "The leader, a majority or the tail"),
        Local = ("local", "The client’s replica alone"),
    }
}

cluster::settings! {
    pub struct Settings {
        /// Which replicas must take part in a request: the leader, a majority, the whole chain, or
        /// only the one that the client has asked. In the causal design, a replica shows no write
        /// before the writes that led to it.
        #[setting("design", "Design")]
        design_choice: DesignChoice = DesignChoice::Majority,
        /// A local read needs no other region, but may be stale. In etcd, it is called a
        /// serializable read.
        #[setting("reads", "Reads are answered by")]
        reads: Reads = Reads::Strong,
        /// Each region has one replica and one client. With two regions, New York is left out.
        #[setting("regions", "Regions", Kind::linear(2, 3))]
        regions: u64 = 3,
        /// Whether the clients send random reads and writes by themselves, for the first 12
        /// seconds.
        #[setting("traffic", "Automatic requests")]
        has_traffic: bool = false,
        /// How long a client waits for an answer, in ms.
        #[setting("timeout", "Client timeout", Kind::log(20, 2_000))]
        timeout: Millis = 300,
        /// Whether a replica sends a write again until the other replica acknowledges it.
        #[setting("resend", "Resend lost writes")]
        resends: bool = true,
        /// The round trip between San Francisco and New York, in ms.
        #[setting("west-east", "Round trip, San Francisco to New York", Kind::log(2, 400))]
        west_east: Millis = 60,
        /// The round trip between New York and Frankfurt, in ms.
        #[setting("east-europe", "Round trip, New York to Frankfurt", Kind::log(2, 400))]
        east_europe: Millis = 80,
        /// The round trip between San Francisco and Frankfurt, in ms.
        #[setting("west-europe", "Round trip, San Francisco to Frankfurt", Kind::log(2, 400))]
        west_europe: Millis = 140,
    }
    delay(1)
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] = &[
        Setting::Resends,
        Setting::WestEast,
        Setting::EastEurope,
        Setting::WestEurope,
        Setting::MeanDelay,
        Setting::DelayDistribution,
        Setting::Loss,
    ];

    fn versus() -> Vec<Assignment> {
        vec![Setting::DesignChoice.to(DesignChoice::Anywhere)]
    }

    fn matters(&self, setting: Setting) -> bool {
        match setting {
            Setting::Reads => !self.design().answers_alone(),
            Setting::WestEast | Setting::EastEurope => self.regions == 3,
            _ => true,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum City {
    SanFrancisco,
    NewYork,
    Frankfurt,
}

impl City {
    pub fn name(self) -> &'static str {
        match self {
            City::SanFrancisco => "San Francisco",
            City::NewYork => "New York",
            City::Frankfurt => "Frankfurt",
        }
    }
}

/// The least value of the network's own delay. The round trips between regions include it.
const LEAST_DELAY: Micros = sim::MS;

impl Settings {
    pub fn design(&self) -> Design {
        match self.design_choice {
            DesignChoice::Leader => Design::Leader,
            DesignChoice::Majority => Design::Majority,
            DesignChoice::Chain => Design::Chain,
            DesignChoice::Anywhere => Design::Anywhere,
            DesignChoice::Causal => Design::Causal,
        }
    }

    pub fn read(&self) -> Operation {
        if self.reads == Reads::Local { Operation::LocalRead } else { Operation::Read }
    }

    pub fn replicas(&self) -> NodeId {
        self.regions as NodeId
    }

    pub fn city(&self, replica: NodeId) -> City {
        match replica {
            0 => City::SanFrancisco,
            _ if replica + 1 < self.replicas() => City::NewYork,
            _ => City::Frankfurt,
        }
    }

    /// What the distance between two replicas adds to the network's own delay.
    pub fn distance(&self, from: NodeId, to: NodeId) -> Micros {
        let round_trip = match (self.city(from.min(to)), self.city(from.max(to))) {
            (City::SanFrancisco, City::NewYork) => self.west_east,
            (City::NewYork, _) => self.east_europe,
            _ => self.west_europe,
        };
        (round_trip.micros() / 2).saturating_sub(LEAST_DELAY)
    }
}

cluster::actions! {
    pub enum Action {
        /// `Write(client, key)` writes the next number to x or y.
        Write(u32, String),
        Read(u32, String),
        /// A read that the client's replica answers alone, whatever the settings say.
        ReadLocal(u32, String),
        /// `Move(client, replica)`: from now on, the client's requests go to this replica.
        Move(u32, u32),
        /// `Claim(client, key)` writes the next number, but only if the key is still 0.
        Claim(u32, String),
        /// `ReadWithin(client, key, ms)`: a read that accepts a copy which is at most this far
        /// behind the leader.
        ReadWithin(u32, String, u32),
    }
}
