//! The network between regions.

use super::plan::Plan;
use super::{Event, State};
use crate::model::choices::Region;
use crate::model::options::Key;
use sim::Micros;

#[derive(Clone, Default, Hash)]
pub struct Network {
    pub cut_off: Vec<Region>,
}

impl Network {
    /// `None` if the two cannot reach each other.
    pub fn round_trip(&self, regions: (Option<Region>, Option<Region>)) -> Option<Micros> {
        match regions {
            (Some(one), Some(other)) if one != other => (!self.cut_off.contains(&one)
                && !self.cut_off.contains(&other))
            .then(|| one.round_trip(other)),
            _ => Some(0),
        }
    }
}

impl State {
    /// Tells each replica of a database how far its primary is, after a change of the network or of
    /// a primary.
    pub(super) fn link_replicas(&mut self, plan: &Plan, part: usize) {
        let node = &mut self.nodes[part];
        let regions = &plan.parts[part].regions;
        let Some(data) = &node.data else { return };
        for (index, machine) in node.machines.iter_mut().enumerate() {
            let primary = data.shards[index / data.copies].primary;
            match self.network.round_trip((regions[primary], regions[index])) {
                Some(way) => (machine.way, machine.parted_at) = (way, None),
                None if machine.parted_at.is_some() => {}
                None => {
                    machine.parted_at = Some(self.now);
                    let at = self.now + plan.design.parts[part].get(Key::Failover);
                    self.events.schedule(
                        at,
                        Event::Failover { part: part as u8, primary: primary as u16 },
                    );
                }
            }
        }
    }
}
