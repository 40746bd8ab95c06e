//! Autoscaling, by the rule of Kubernetes' horizontal autoscaler. A run is too short for machines
//! to be removed.

use super::machine::Machine;
use super::plan::Plan;
use super::{Event, State};
use crate::model::options::Key;
use crate::model::units::WHOLE;

const TARGET_LOAD: u64 = WHOLE * 7 / 10;
const TOLERATED_LOAD: u64 = TARGET_LOAD * 11 / 10;

impl State {
    /// Orders enough machines to bring each part's load down to the target. A machine cannot look
    /// more than fully busy, so a large overload takes several rounds.
    pub(super) fn order_machines(&mut self, plan: &Plan) {
        let Some(second) = self.tally.seconds.last() else { return };
        for (index, part) in plan.design.parts.iter().enumerate() {
            let node = &mut self.nodes[index];
            let load = second.parts[index].load.min(WHOLE);
            let lacking = (node.running() * load)
                .div_ceil(TARGET_LOAD)
                .saturating_sub(node.running() + node.starting);
            let ordered =
                lacking.min(part.max_machines() - node.machines.len() as u64 - node.starting);
            if load > TOLERATED_LOAD && ordered > 0 {
                node.starting += ordered;
                let event = Event::MachinesStart { part: index as u8, count: ordered as u16 };
                // Just after a second has ended, so that they do not count as idle in it.
                self.events.schedule(self.now + part.get(Key::Startup) + 1, event);
            }
        }
    }

    pub(super) fn start_machines(&mut self, plan: &Plan, part: usize, count: u64) {
        let node = &mut self.nodes[part];
        node.starting -= count;
        node.machines.extend((0..count).map(|_| Machine::new()));
        self.log.push((
            self.now,
            format!("Now {} has {} machines.", plan.design.parts[part].name, node.machines.len()),
        ));
        self.build_pools(plan);
        self.apply_faults(plan);
    }
}
