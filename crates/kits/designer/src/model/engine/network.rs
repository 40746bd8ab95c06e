//! The network between regions: its round-trip times, and partitions that cut a region off.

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
    /// The round trip between two machines, or `None` if a partition separates them. It is 0 within
    /// a region, and for parts that are in no region.
    pub fn round_trip(&self, regions: (Option<Region>, Option<Region>)) -> Option<Micros> {
        let (Some(from), Some(to)) = regions else { return Some(0) };
        if from == to {
            return Some(0);
        }
        let is_cut = self.cut_off.contains(&from) || self.cut_off.contains(&to);
        if is_cut { None } else { Some(from.round_trip(to)) }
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
                Some(round_trip) => {
                    machine.round_trip = round_trip;
                    machine.parted_at = None;
                }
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
