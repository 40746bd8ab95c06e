//! Predicts overloads that are too slight to show in a run of a few seconds. It follows each
//! client's rate through the design, and compares the work at each part with its capacity.
//!
//! It counts only the calls that are certain, so it stops at a cache's reads, at a choice between
//! targets, and at a wire on which calls fail.

use super::State;
use super::calls::Request;
use super::plan::{Plan, Step};
use crate::model::choices::ReadFrom;
use crate::model::design::Op;
use crate::model::kinds::Kind;
use crate::model::options::Key;
use crate::model::units::WHOLE;
use sim::{Micros, SECOND};

/// After a change, the arrows on which calls fail are known only after this long.
const TIME_TO_SETTLE: Micros = 3 * SECOND;
/// A load of exactly 100% can come out this much higher.
const ROUNDING: f64 = 1e-9;

fn fraction(millionths: u64) -> f64 {
    millionths as f64 / WHOLE as f64
}

/// The reads or the writes of one part of clients, as they arrive at a part.
#[derive(Clone, Copy)]
struct Traffic {
    request: Request,
    /// Requests a second.
    rate: f64,
    /// Whether they come from a queue, to which they return if they fail.
    is_queued: bool,
    /// The round trip from that queue to its workers.
    round_trip: Micros,
}

/// What a part gets in a second.
#[derive(Clone, Copy, Default)]
struct Demand {
    calls: f64,
    queued_calls: f64,
    /// The slots that reads and writes keep busy.
    slots: [f64; 2],
    /// The most connections that queued calls keep open to one target.
    connections: f64,
}

impl State {
    /// How many more calls a second the worst part gets than it can handle.
    pub(super) fn predicted_growth(&self, plan: &Plan) -> u64 {
        if !self.can_run || self.now < self.changed_at + TIME_TO_SETTLE {
            return 0;
        }
        let mut demands = vec![Demand::default(); plan.parts.len()];
        for (part, part_plan) in plan.parts.iter().enumerate() {
            let Some(clients) = &part_plan.clients else { continue };
            for (op, share) in [(Op::Read, WHOLE - clients.writes), (Op::Write, clients.writes)] {
                let request = Request { op, clients: part as u8, key: 0, record: 0, version: 0 };
                let rate = clients.rate as f64 * fraction(self.load) * fraction(share);
                self.add_demand(
                    plan,
                    part,
                    Traffic { request, rate, is_queued: false, round_trip: 0 },
                    &mut demands,
                );
            }
        }
        let excess = |(part, demand): (usize, &Demand)| {
            let load =
                self.predicted_load(plan, part, demand).filter(|load| *load > 1.0 + ROUNDING)?;
            Some(((demand.calls - demand.calls / load).round() as u64).max(1))
        };
        demands.iter().enumerate().filter_map(excess).max().unwrap_or(0)
    }

    /// Adds traffic to the demand on a part, and recursively on the parts that it is sure to reach.
    fn add_demand(&self, plan: &Plan, part: usize, mut traffic: Traffic, demands: &mut [Demand]) {
        let request = traffic.request;
        let node = &self.nodes[part];
        // A message that spawns `s` others leads to 1 / (1 − s) messages in all.
        let spawn = plan.design.parts[part].get(Key::Spawn);
        if spawn < WHOLE {
            traffic.rate /= fraction(WHOLE - spawn);
        }
        let time = match plan.parts[part].kind {
            Kind::Workers => traffic.round_trip + self.least_time_of_message(plan, part, &request),
            _ => plan.work(part, &request),
        };
        let demand = &mut demands[part];
        demand.calls += traffic.rate;
        demand.queued_calls += if traffic.is_queued { traffic.rate } else { 0.0 };
        demand.slots[request.op as usize] += traffic.rate * time as f64 / SECOND as f64;
        if request.op == Op::Read && node.copies.is_some() {
            return;
        }
        // From a queue to the workers that get all of its messages.
        for wire in
            node.lines.iter().filter(|line| line.wires.len() == 1).flat_map(|line| &line.wires)
        {
            let workers = plan.design.wires[*wire].to;
            let round_trip = self
                .network
                .round_trip((plan.parts[part].regions[0], plan.parts[workers].regions[0]))
                .unwrap_or(0);
            self.add_demand(
                plan,
                workers,
                Traffic { is_queued: true, round_trip, ..traffic },
                demands,
            );
        }
        for step in plan.steps(part, &request) {
            let wires = match step {
                Step::Aside(_) if request.op == Op::Write => continue,
                Step::Call(wire) => std::slice::from_ref(wire),
                Step::Together(wires) => wires,
                Step::Forward(wires) if wires.len() == 1 => wires,
                Step::Aside(_) | Step::Forward(_) => return,
            };
            for wire in wires {
                if !traffic.is_queued && self.has_failed_since_change(*wire) {
                    return;
                }
                let target = plan.design.wires[*wire].to;
                if traffic.is_queued {
                    let open =
                        traffic.rate * plan.least_time(target, &request) as f64 / SECOND as f64;
                    demands[part].connections = demands[part].connections.max(open);
                }
                self.add_demand(plan, target, traffic, demands);
            }
        }
    }

    /// The mean time for a message on the fastest machine of these workers. A slow machine slows
    /// only its own work, not its calls.
    fn least_time_of_message(&self, plan: &Plan, workers: usize, request: &Request) -> Micros {
        let work_time = plan.work(workers, request);
        let slowed =
            self.nodes[workers].machines.iter().map(|machine| machine.slowed(work_time)).min();
        plan.least_time(workers, request) - work_time + slowed.unwrap_or(work_time)
    }

    /// Whether calls on a wire have failed since the last fault began or ended. The first second
    /// does not count, because a crash fails the calls that are under way.
    fn has_failed_since_change(&self, wire: usize) -> bool {
        let mut seconds = self.tally.seconds.iter().skip((self.changed_at / SECOND) as usize + 1);
        seconds.any(|second| second.wires[wire].failed > 0 || second.wires[wire].is_breaker_open)
    }

    /// The demand as a multiple of the part's capacity. `None` if no machine of the part runs, or
    /// if autoscaling can still add one.
    fn predicted_load(&self, plan: &Plan, index: usize, demand: &Demand) -> Option<f64> {
        let part = &plan.design.parts[index];
        let node = &self.nodes[index];
        if node.running() == 0 || part.max_machines() > node.machines.len() as u64 {
            return None;
        }
        // In machines at their usual speed.
        let [reads, writes] = demand.slots.map(|slots| slots / plan.parts[index].slots as f64);
        let running = node.machines.iter().filter(|machine| machine.is_running());
        let capacity: f64 = running.map(|machine| 1.0 / fraction(machine.slowness)).sum();
        let mean_load = (reads + writes) / capacity;
        Some(match part.kind {
            Kind::Workers => match part.get(Key::Pool) {
                0 => writes / node.running() as f64,
                pool => writes.max(demand.connections / pool as f64) / node.running() as f64,
            },
            Kind::Limiter => mean_load.max(demand.queued_calls / part.get(Key::Limit) as f64),
            Kind::Database => {
                // Primaries take all writes, so they can be overloaded while replicas have room.
                let reads_of_primaries = match part.chosen() {
                    ReadFrom::Primary => reads,
                    ReadFrom::All if part.region_of(0) == part.region_of(1) => {
                        reads / (1 + part.get(Key::Replicas)) as f64
                    }
                    _ => 0.0,
                };
                mean_load.max((reads_of_primaries + writes) / part.get(Key::Shards) as f64)
            }
            _ => mean_load,
        })
    }
}
