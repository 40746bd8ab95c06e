//! Faults begin and end, and replicas replace crashed primaries.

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
            return plan
                .design
                .targets(target)
                .into_iter()
                .for_each(|part| self.empty(plan, part, target.machine));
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
        let mut hot = 0;
        let mut load = WHOLE;
        self.network.cut_off.clear();
        self.changed_at = self.now;
        let mut changes = BTreeMap::new();
        for trouble in &active {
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
        for part in 0..self.nodes.len() {
            self.nodes[part]
                .lines
                .iter_mut()
                .for_each(|line| (line.arrivals, line.demand) = (0, 0));
            for machine in 0..self.nodes[part].machines.len() {
                let mut is_running = true;
                let mut slowness = WHOLE;
                for trouble in active
                    .iter()
                    .filter(|it| it.target().is_some_and(|it| plan.design.hits(it, part, machine)))
                {
                    match trouble {
                        Trouble::Crash(_) => is_running = false,
                        Trouble::Slow(_, factor) => slowness = *factor,
                        _ => (is_running, slowness) = (true, WHOLE),
                    }
                }
                match (self.nodes[part].machines[machine].is_running(), is_running) {
                    (true, false) => changes
                        .extend(self.crash(plan, part, machine).map(|it| ((part, machine), it))),
                    (false, true) => self.restart(plan, part, machine),
                    _ => {}
                }
                let changed = &mut self.nodes[part].machines[machine];
                if is_running && changed.slowness != slowness {
                    changes.insert((part, machine), changed.set_slowness(self.now, slowness));
                }
            }
            self.link_replicas(plan, part);
            self.nodes[part].has_slow_machine =
                self.nodes[part].machines.iter().any(|it| it.slowness > WHOLE);
        }
        for part in 0..self.nodes.len() {
            let mut pools = std::mem::take(&mut self.nodes[part].pools);
            pools.iter_mut().flatten().for_each(|pool| pool.find_running(&self.nodes));
            self.nodes[part].pools = pools;
        }
        self.reschedule_work(&changes);
        self.deliver(plan, |_, _| true);
    }

    /// The work on the machine fails at once, or in format 1 when it would have ended at the usual
    /// speed.
    fn crash(&mut self, plan: &Plan, part: usize, machine: usize) -> Option<SpeedChange> {
        let crashing = &mut self.nodes[part].machines[machine];
        let slowness = if plan.design.format() > 1 { 0 } else { WHOLE };
        let change =
            (crashing.slowness != slowness).then(|| crashing.set_slowness(self.now, slowness));
        crashing.crash(self.now);
        self.empty(plan, part, Some(machine));
        let node = &mut self.nodes[part];
        if node.running() == 0 && plan.design.parts[part].chosen::<Durable>() == Durable::Off {
            let dropped =
                node.lines.iter_mut().map(|line| line.messages.ready.drain(..).count()).max();
            self.tally.second.figures.lost += dropped.unwrap_or(0) as u64 * plan.scale;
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

    pub(super) fn fail_over(&mut self, plan: &Plan, part: usize, primary: usize) {
        let node = &mut self.nodes[part];
        let own = &plan.design.parts[part];
        let Some(data) = &mut node.data else { return };
        let shard = primary / data.copies;
        let Some(successor) = data.successor(self.now, shard, &node.machines) else { return };
        let [region, new_region] =
            [primary, successor].map(|machine| plan.parts[part].regions[machine]);
        // The side that can still reach the third region decides.
        let is_cut_off =
            |region: Option<_>| region.is_some_and(|region| self.network.cut_off.contains(&region));
        let parted_at = node.machines[successor].parted_at.filter(|_| !is_cut_off(new_region));
        let is_due = node.machines[primary]
            .crashed_at
            .or(parted_at)
            .is_some_and(|at| at + own.get(Key::Failover) <= self.now);
        let is_allowed = region == new_region || own.chosen::<Promote>() == Promote::Anywhere;
        if !is_due || !is_allowed || data.shards[shard].primary != primary {
            return;
        }
        if node.machines[primary].is_running() {
            data.lose_primary(self.now, shard, plan.scale, &node.machines);
        }
        data.shards[shard].primary = successor;
        let lost = data.shards[shard].at_risk;
        self.tally.second.figures.lost += lost;
        let sentence = format!("Machine {} of {} takes over as primary.", successor + 1, own.name);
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
