//! Three availability zones, to which brokers and consumers belong in turn: B1 and C1 are in zone
//! 1, B2 and C2 in zone 2, and B4 and C4 in zone 1 again.
//!
//! A partition's replicas are on consecutive brokers. If the number of brokers is a multiple of
//! three, they are thus in different zones, as with Kafka's `broker.rack`.

use crate::system::cluster::{ClusterMessage, Disk};
use crate::system::consumer::ConsumerMessage;
use crate::system::network::Message;
use crate::types::{BrokerId, ConsumerId};
use crate::world::World;
use explainer::Tone;
use explainer::words::{count, no_such};

const ZONES: usize = 3;

/// The number, from 1, of the zone of the broker or consumer with this index.
pub fn zone_of(index: usize) -> u32 {
    (index % ZONES) as u32 + 1
}

/// Some of the brokers and consumers of one zone.
struct Machines {
    brokers: Vec<BrokerId>,
    consumers: Vec<ConsumerId>,
}

impl Machines {
    fn is_empty(&self) -> bool {
        self.brokers.is_empty() && self.consumers.is_empty()
    }

    fn listed(&self) -> String {
        let brokers = count(self.brokers.len(), "broker");
        format!("{brokers} and {}", count(self.consumers.len(), "consumer"))
    }
}

fn check_zone(zone: u32) -> Result<(), String> {
    if (1..=ZONES as u32).contains(&zone) { Ok(()) } else { Err(no_such("zone", zone, ZONES)) }
}

impl World {
    fn running_in(&self, zone: u32) -> Machines {
        let cluster = self.cluster();
        let brokers = cluster.broker_ids().filter(|id| cluster.broker(*id).up);
        let consumers = self.consumers().iter().filter(|who| who.is_running()).map(|who| who.id);
        Machines {
            brokers: brokers.filter(|id| zone_of(id.index()) == zone).collect(),
            consumers: consumers.filter(|id| zone_of(id.index()) == zone).collect(),
        }
    }

    /// Those that are down and can start: no broker without a disk, and no consumer that has left.
    fn crashed_in(&self, zone: u32) -> Machines {
        let cluster = self.cluster();
        let can_start = |id: &BrokerId| {
            let broker = cluster.broker(*id);
            !broker.up && broker.disk != Disk::Lost
        };
        let down = self.consumers().iter().filter(|who| !who.is_running()).map(|who| who.id);
        Machines {
            brokers: cluster
                .broker_ids()
                .filter(|id| zone_of(id.index()) == zone && can_start(id))
                .collect(),
            consumers: down
                .filter(|id| zone_of(id.index()) == zone && !self.has_closed(*id))
                .collect(),
        }
    }

    pub(super) fn fail_zone(&mut self, zone: u32) -> Result<(), String> {
        check_zone(zone)?;
        let running = self.running_in(zone);
        if running.is_empty() {
            return Err(format!("zone {zone} is down already"));
        }

        for &id in &running.consumers {
            self.inject(Message::Consumer(id, ConsumerMessage::Crash));
        }
        for &id in &running.brokers {
            self.inject(Message::Cluster(ClusterMessage::Crash(id)));
        }
        let text = format!(
            "{} crash at once. A broker’s session lasts {} s, and a consumer’s {} s.",
            running.listed(),
            self.settings().broker_session_timeout.0,
            self.settings().session_timeout.0
        );
        self.observe().add_event(format!("Zone {zone} fails"), text, Tone::Bad, None);
        Ok(())
    }

    pub(super) fn repair_zone(&mut self, zone: u32) -> Result<(), String> {
        check_zone(zone)?;
        let crashed = self.crashed_in(zone);
        if crashed.is_empty() {
            return Err(format!("nothing in zone {zone} has crashed"));
        }

        for &id in &crashed.brokers {
            self.inject(Message::Cluster(ClusterMessage::Start(id)));
        }
        for &id in &crashed.consumers {
            self.system.start_consumer(self.now, id);
        }
        let text = format!("{} start again.", crashed.listed());
        self.observe().add_event(format!("Zone {zone} comes back"), text, Tone::Plain, None);
        Ok(())
    }
}
