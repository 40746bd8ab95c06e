//! Applies faults to a run: machines crash, slow down and restart, regions are cut off, the load
//! changes, and replicas replace lost primaries.
//!
//! Faults can overlap, so whenever one begins or ends, the state is derived again from all active
//! ones.

use super::machine::SpeedChange;
use super::plan::Plan;
use super::spread;
use super::{Event, State};
use crate::model::choices::{Durable, Promote};
use crate::model::design::{Fault, Trouble};
use crate::model::options::Key;
use crate::model::units::{Unit, WHOLE};
use std::collections::BTreeMap;

impl State {
    pub(super) fn add_fault(&mut self, fault: Fault) -> u32 {
        self.faults.push(fault);
        self.faults.len() as u32 - 1
    }

    pub(super) fn begin_fault(&mut self, plan: &Plan, id: u32) {
        let Fault { trouble, lasts, .. } = self.faults[id as usize].clone();
        self.log.push((self.now, format!("Now {}.", trouble.describe())));
        if let Trouble::Empty(target) = &trouble {
            for part in plan.design.targets(target) {
                self.empty(plan, part, target.machine);
            }
            return;
        }
        if let Some(lasts) = lasts {
            self.events.schedule(self.now + lasts, Event::FaultEnds(id));
        }
        self.active_faults.push(id);
        self.apply_faults(plan);
    }

    pub(super) fn end_fault(&mut self, plan: &Plan, id: u32) {
        let trouble = &self.faults[id as usize].trouble;
        let sentence = match trouble.target() {
            Some(target) => format!("Now {}.", Trouble::Restart(target.clone()).describe()),
            None if matches!(trouble, Trouble::Cut(_)) => {
                "The regions reach each other again.".into()
            }
            None if matches!(trouble, Trouble::Hot(_)) => "The hot key cools down.".into(),
            None => "The change of load ends.".into(),
        };
        self.log.push((self.now, sentence));
        self.active_faults.retain(|active| *active != id);
        self.apply_faults(plan);
    }

    /// Brings everything into the state that the active faults demand. A later fault overrides an
    /// earlier one.
    pub(super) fn apply_faults(&mut self, plan: &Plan) {
        let active: Vec<Trouble> =
            self.active_faults.iter().map(|id| self.faults[*id as usize].trouble.clone()).collect();
        self.changed_at = self.now;
        self.apply_global_faults(plan, &active);

        let mut speed_changes = BTreeMap::new();
        for part in 0..self.nodes.len() {
            for line in &mut self.nodes[part].lines {
                line.arrivals = 0;
                line.demand = 0;
            }
            for machine in 0..self.nodes[part].machines.len() {
                if let Some(change) = self.apply_machine_faults(plan, &active, part, machine) {
                    speed_changes.insert((part, machine), change);
                }
            }
            self.link_replicas(plan, part);
            let node = &mut self.nodes[part];
            node.has_slow_machine = node.machines.iter().any(|machine| machine.slowness > WHOLE);
        }

        // Balancers learn at once which machines run.
        for part in 0..self.nodes.len() {
            let mut pools = std::mem::take(&mut self.nodes[part].pools);
            pools.iter_mut().flatten().for_each(|pool| pool.find_running(&self.nodes));
            self.nodes[part].pools = pools;
        }
        self.reschedule_work(&speed_changes);
        self.deliver(plan, |_, _| true);
    }

    /// Applies the faults that name no part: the hot key, the load and network partitions.
    fn apply_global_faults(&mut self, plan: &Plan, active: &[Trouble]) {
        let mut hot = 0;
        let mut load = WHOLE;
        self.network.cut_off.clear();
        for trouble in active {
            match trouble {
                Trouble::Hot(share) => hot = *share,
                Trouble::Load(factor) => load = *factor,
                Trouble::Cut(region) => self.network.cut_off.push(*region),
                _ => {}
            }
        }
        self.hot = hot;
        if load != self.load {
            self.load = load;
            self.restart_clients(plan);
        }
    }

    /// Crashes, restarts or slows one machine. Returns the change of its speed, if there is one.
    fn apply_machine_faults(
        &mut self,
        plan: &Plan,
        active: &[Trouble],
        part: usize,
        machine: usize,
    ) -> Option<SpeedChange> {
        let hits_machine = |trouble: &&Trouble| {
            trouble.target().is_some_and(|target| plan.design.hits(target, part, machine))
        };
        let mut should_run = true;
        let mut slowness = WHOLE;
        for trouble in active.iter().filter(hits_machine) {
            match trouble {
                Trouble::Crash(_) => should_run = false,
                Trouble::Slow(_, factor) => slowness = *factor,
                // A restart undoes the earlier faults.
                _ => {
                    should_run = true;
                    slowness = WHOLE;
                }
            }
        }

        let is_running = self.nodes[part].machines[machine].is_running();
        if !should_run {
            return if is_running { self.crash(plan, part, machine) } else { None };
        }
        if !is_running {
            self.restart(plan, part, machine);
        }
        let machine = &mut self.nodes[part].machines[machine];
        (machine.slowness != slowness).then(|| machine.set_slowness(self.now, slowness))
    }

    /// Crashes a machine. Its work fails at once, or by some designs' rules when it would
    /// have ended at the usual speed. The returned change of speed moves the work to that moment.
    fn crash(&mut self, plan: &Plan, part: usize, machine: usize) -> Option<SpeedChange> {
        let crashing = &mut self.nodes[part].machines[machine];
        let slowness = if plan.design.rules.crash_fails_work_at_once { 0 } else { WHOLE };
        let change =
            (crashing.slowness != slowness).then(|| crashing.set_slowness(self.now, slowness));
        crashing.crash(self.now);
        self.empty(plan, part, Some(machine));
        let node = &mut self.nodes[part];
        if node.running() == 0 && plan.design.parts[part].chosen::<Durable>() == Durable::Off {
            let dropped = node.lines.iter().map(|line| line.messages.ready.len()).max();
            self.tally.second.figures.lost += dropped.unwrap_or(0) as u64 * plan.scale;
            for message in node.lines.iter_mut().flat_map(|line| line.messages.ready.drain(..)) {
                self.unstored.remove(message.id);
            }
        }
        if let Some(data) =
            node.data.as_mut().filter(|data| data.shards[machine / data.copies].primary == machine)
        {
            data.lose_primary(self.now, machine / data.copies, plan.scale, &node.machines);
            self.plan_failover(plan, part, machine);
        }
        change
    }

    fn restart(&mut self, plan: &Plan, part: usize, machine: usize) {
        self.nodes[part].machines[machine].crashed_at = None;
        if !plan.parts[part].ring.is_empty() {
            self.empty(plan, part, Some(machine));
        }
        if let Some(data) = &self.nodes[part].data {
            self.plan_failover(plan, part, data.shards[machine / data.copies].primary);
        }
    }

    fn plan_failover(&mut self, plan: &Plan, part: usize, primary: usize) {
        let at = self.now + plan.design.parts[part].get(Key::Failover);
        if !self.nodes[part].machines[primary].is_running() {
            self.events.schedule(at, Event::Failover { part: part as u8, primary: primary as u16 });
        }
    }

    /// Promotes the best replica of a shard, if `primary` is still its primary and still lost.
    pub(super) fn fail_over(&mut self, plan: &Plan, part: usize, primary: usize) {
        let node = &mut self.nodes[part];
        let database = &plan.design.parts[part];
        let Some(data) = &mut node.data else { return };
        let shard = primary / data.copies;
        let Some(successor) = data.successor(self.now, shard, &node.machines) else { return };
        let region = plan.parts[part].regions[primary];
        let new_region = plan.parts[part].regions[successor];

        // In a partition, a replica takes over only if its own region is not the one that is cut
        // off.
        let is_cut_off = new_region.is_some_and(|region| self.network.cut_off.contains(&region));
        let parted_at = if is_cut_off { None } else { node.machines[successor].parted_at };
        let lost_at = node.machines[primary].crashed_at.or(parted_at);
        let is_due = lost_at.is_some_and(|at| at + database.get(Key::Failover) <= self.now);
        let is_allowed = region == new_region || database.chosen::<Promote>() == Promote::Anywhere;
        if !is_due || !is_allowed || data.shards[shard].primary != primary {
            return;
        }
        if node.machines[primary].is_running() {
            data.lose_primary(self.now, shard, plan.scale, &node.machines);
        }
        data.shards[shard].primary = successor;
        let lost = data.shards[shard].at_risk;
        self.tally.second.figures.lost += lost;
        let sentence =
            format!("Machine {} of {} takes over as primary.", successor + 1, database.name);
        let loss = if lost > 0 {
            format!(" Writes that it never got: {}.", Unit::Count.show(lost))
        } else {
            String::new()
        };
        self.log.push((self.now, sentence + &loss));
        self.link_replicas(plan, part);
    }

    /// Makes a cache, or one of its machines, forget its keys.
    fn empty(&mut self, plan: &Plan, part: usize, machine: Option<usize>) {
        let node = &mut self.nodes[part];
        let Some(copies) = &mut node.copies else { return };
        let is_up = |other: usize| Some(other) == machine || node.machines[other].is_running();
        let is_held = |record: &u32| {
            machine
                .is_none_or(|machine| spread::holder(&plan.parts[part], *record, is_up) == machine)
        };
        for record in (0..plan.records.count).filter(is_held) {
            copies.forget(plan, record);
        }
    }
}
