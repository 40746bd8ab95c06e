//! Counts what happens in a run, second by second, and turns the counts into the figures that are
//! reported.
//!
//! Each simulated request counts as `plan.scale` real ones. Loads are in millionths of the capacity
//! (`WHOLE` is 100%).

use super::State;
use super::bottleneck::{Finding, find};
use super::calls::{Call, Request};
use super::plan::Plan;
use crate::model::design::{Design, Op};
use crate::model::kinds::Kind;
use crate::model::options::Key;
use crate::model::report::{Ending, Figures, Second, share};
use crate::model::units::WHOLE;
use sim::{CowVec, MS, Micros, SECOND, histogram};
use std::collections::BTreeMap;
use traffic_control::retrying::breaker;

/// A load is reported as at most this many times what a machine can do.
const MAX_LOAD: u64 = 10_000;

fn with_latencies(figures: Figures, latencies: &histogram::Counts) -> Figures {
    let [p50, p95, p99] = [50, 95, 99].map(|percent| latencies.percentile(percent).unwrap_or(0));
    Figures { mean: latencies.mean().unwrap_or(0), p50, p95, p99, ..figures }
}

#[derive(Clone, Default, Hash)]
pub struct Tally {
    /// The counts of the second that is running.
    pub second: Second,
    pub simulated_calls: u64,
    pub seconds: CowVec<Second>,
    pub last_finding: Option<Finding>,
    pub worst_finding: Option<Finding>,
    /// The counts of all whole seconds.
    earlier: Figures,
    latencies: histogram::Counts,
    all_latencies: histogram::Counts,
    /// What each of the clients has seen in the whole run.
    of_clients: BTreeMap<usize, (Figures, histogram::Counts)>,
}

fn empty_second(design: &Design) -> Second {
    Second {
        figures: Figures::default(),
        parts: vec![Default::default(); design.parts.len()],
        wires: vec![Default::default(); design.wires.len()],
    }
}

/// Combines each count of `a` with the same count of `b`. Latencies and other figures are taken
/// from `b`.
fn combined(a: &Figures, b: &Figures, combine: &dyn Fn(u64, u64) -> u64) -> Figures {
    Figures {
        reads: combine(a.reads, b.reads),
        writes: combine(a.writes, b.writes),
        errors: combine(a.errors, b.errors),
        limited: combine(a.limited, b.limited),
        stale: combine(a.stale, b.stale),
        lost: combine(a.lost, b.lost),
        duplicates: combine(a.duplicates, b.duplicates),
        clashes: combine(a.clashes, b.clashes),
        ..*b
    }
}

impl Tally {
    pub fn new(design: &Design) -> Tally {
        Tally { second: empty_second(design), ..Tally::default() }
    }

    pub fn count_call(&mut self, plan: &Plan, wire: usize, request: &Request) {
        let part = plan.design.wires[wire].to;
        let op = request.op;
        let scale = plan.scale;
        let bytes = &mut self.second.parts[part].bytes;
        *bytes = bytes.saturating_add(scale * plan.bytes(part, request));
        let wire = &mut self.second.wires[wire];
        match op {
            Op::Read => wire.reads += scale,
            Op::Write => wire.writes += scale,
        }
        self.second.parts[part].calls += scale;
        self.simulated_calls += 1;
    }

    pub fn count_answer(&mut self, plan: &Plan, call: &Call, ending: Ending, latency: Micros) {
        let (of_clients, latencies_of_clients) = self.of_clients.entry(call.part).or_default();
        let count_if = |holds: bool| if holds { plan.scale } else { 0 };
        for figures in [of_clients, &mut self.second.figures] {
            if ending.is_failure() {
                figures.errors += plan.scale;
                figures.limited += count_if(ending == Ending::Limited);
            } else if call.request.op == Op::Read {
                figures.reads += plan.scale;
                figures.stale += count_if(call.answer.is_stale);
            } else {
                figures.writes += plan.scale;
            }
        }
        self.second.parts[call.part].refused += count_if(ending.is_failure());
        if !ending.is_failure() {
            self.second.parts[call.part].answered += plan.scale;
            for latencies in [latencies_of_clients, &mut self.latencies, &mut self.all_latencies] {
                latencies.add(latency);
            }
        }
    }

    /// These figures with the latencies of the whole run, and some more.
    pub fn with_more_latencies(
        &self,
        figures: Figures,
        more: impl Iterator<Item = Micros>,
    ) -> Figures {
        let mut latencies = self.all_latencies.clone();
        more.for_each(|latency| latencies.add(latency));
        with_latencies(figures, &latencies)
    }

    pub fn totals_of(&self, clients: usize) -> Figures {
        self.of_clients
            .get(&clients)
            .map(|(figures, latencies)| with_latencies(*figures, latencies))
            .unwrap_or_default()
    }
}

impl State {
    /// Adds the figures that describe the present state: backlog, machines and cost.
    fn with_state(&self, plan: &Plan, figures: Figures) -> Figures {
        let backlog = (0..self.nodes.len()).map(|part| self.backlog(plan, part)).sum();
        let mut machines = plan.design.machines();
        let mut cost = plan.cost_of_bytes;
        for (part, node) in plan.design.parts.iter().zip(&self.nodes) {
            machines += node.machines.len() as u64 - part.machines();
            cost += node.machines.len() as u64 * part.get(Key::Price);
        }
        Figures { backlog, machines, cost, ..figures }
    }

    pub(super) fn totals(&self, plan: &Plan) -> Figures {
        let counts = combined(&self.tally.earlier, &self.tally.second.figures, &|a, b| a + b);
        Figures {
            growth: self.growth(plan),
            ..self.with_state(plan, with_latencies(counts, &self.tally.all_latencies))
        }
    }

    /// The running second, of which `elapsed` has passed, with its counts as rates a second.
    pub(super) fn running_second(&self, plan: &Plan, elapsed: Micros) -> Second {
        let as_rate = |count: u64| {
            (u128::from(count) * u128::from(SECOND) / u128::from(elapsed.max(1))) as u64
        };
        let mut second = self.tally.second.clone();
        let rates = combined(&second.figures, &second.figures, &|count, _| as_rate(count));
        second.figures = self.with_state(plan, with_latencies(rates, &self.tally.latencies));
        for (index, part) in second.parts.iter_mut().enumerate() {
            let part_plan = &plan.parts[index];
            let node = &self.nodes[index];
            for count in [
                &mut part.calls,
                &mut part.refused,
                &mut part.answered,
                &mut part.retries,
                &mut part.hits,
                &mut part.misses,
                &mut part.bytes,
            ] {
                *count = as_rate(*count);
            }
            let loads = (0..node.machines.len())
                .map(|machine| self.running_load(plan, index, machine, elapsed));
            part.load = loads.clone().sum::<u64>() / node.running().max(1);
            part.busiest = loads.max().unwrap_or(0);
            let in_machines: u64 =
                node.machines.iter().map(|machine| machine.waiting(self.now, part_plan)).sum();
            let (threads, for_threads) = self.threads(plan, index);
            part.threads = threads;
            part.waiting = in_machines + for_threads + self.backlog(plan, index);
        }
        for (wire, breaker) in second.wires.iter_mut().zip(&self.breakers) {
            wire.reads = as_rate(wire.reads);
            wire.writes = as_rate(wire.writes);
            wire.failed = as_rate(wire.failed);
            wire.is_breaker_open = breaker
                .as_ref()
                .is_some_and(|breaker| breaker.state(self.now / MS) != breaker::State::Closed);
        }
        second
    }

    /// The load of a machine in the current second, of which `elapsed` has passed.
    pub(super) fn running_load(
        &self,
        plan: &Plan,
        part: usize,
        machine: usize,
        elapsed: Micros,
    ) -> u64 {
        let part_plan = &plan.parts[part];
        let machine = &self.nodes[part].machines[machine];
        let capacity = part_plan.slots * elapsed;
        let load = if machine.is_running() {
            share(machine.offered.min(MAX_LOAD * capacity), capacity)
        } else {
            0
        };
        // Workers take no more than they can do, though a message counts in the second in which it
        // ends.
        match part_plan.kind {
            Kind::Workers if machine.is_running() && self.is_swamped(plan, part) => WHOLE,
            Kind::Workers => load.min(WHOLE),
            _ => load,
        }
    }

    /// Stores the figures and the bottleneck of the second that has ended, and resets the counters.
    pub(super) fn close_second(&mut self, plan: &Plan) {
        let second = self.running_second(plan, SECOND);
        for part in 0..self.nodes.len() {
            for machine in 0..self.nodes[part].machines.len() {
                self.nodes[part].machines[machine].load =
                    self.running_load(plan, part, machine, SECOND);
                self.nodes[part].machines[machine].offered = 0;
                self.nodes[part].machines[machine].rows.0.retain(|_, free_at| *free_at > self.now);
            }
            self.nodes[part].held_by = self.holder_of_threads(plan, part);
        }
        let finding = find(plan, &self.nodes, &second, self.tally.seconds.last());
        for node in &mut self.nodes {
            node.down = 0;
            node.late = 0;
            node.lock_wait = 0;
            node.conflicts = 0;
            node.unconnected = 0;
            node.unreached = 0;
        }
        let tally = &mut self.tally;
        let severity_of =
            |finding: &Option<Finding>| finding.as_ref().map(|finding| finding.severity);
        if severity_of(&finding) > severity_of(&tally.worst_finding) {
            tally.worst_finding = finding.clone();
        }
        tally.last_finding = finding;
        tally.earlier = combined(&tally.earlier, &second.figures, &|a, b| a + b);
        tally.seconds.push(second);
        tally.second = empty_second(&plan.design);
        tally.latencies = histogram::Counts::default();
        tally.simulated_calls = 0;
    }
}
