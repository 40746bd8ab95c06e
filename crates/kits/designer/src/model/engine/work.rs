//! Decides when a machine starts and finishes the work of a call, including the waits for row locks
//! and for synchronous replicas.
//!
//! A full run simulates every request. In a sampled run, one request (a *sample*) stands for
//! `plan.scale` real ones, whose work may be charged to another machine than its own.

use super::calls::{Call, Request};
use super::machine::{Machine, SpeedChange};
use super::node::Node;
use super::plan::Plan;
use super::rows::{self, RowAccess, Rows};
use super::{Event, State};
use crate::model::choices::Guard;
use crate::model::design::Op;
use crate::model::report::Ending;
use crate::model::units::WHOLE;
use sim::Micros;
use std::collections::BTreeMap;

/// In a sampled run, each of this many most popular keys loads its own machine. A sample of another
/// key stands for many different keys, whose work is spread over all machines.
const POPULAR_KEYS: u32 = 64;

#[derive(Clone, Copy, Default, Hash)]
pub struct Work {
    pub start: Micros,
    pub end: Micros,
    /// The time on the network, which does not depend on the machine's speed.
    pub round_trip: Micros,
    /// The wait for synchronous replicas.
    pub replication: Micros,
    /// Whether another write was using its row.
    pub overlaps: bool,
    /// Whether it has been counted as load already, because it had to wait for a thread.
    pub is_counted: bool,
}

/// The result of queueing a call at a machine.
struct Admission {
    /// When its work starts and ends, or `None` if the queue is full.
    times: Option<(Micros, Micros)>,
    row_access: RowAccess,
    /// The machine whose load it adds to.
    charged: usize,
}

impl State {
    /// Puts a call into the queue of its machine, or refuses it.
    pub(super) fn begin_work(&mut self, plan: &Plan, id: u32) {
        match self.admit(plan, id) {
            Some(work) => self.schedule_work(id, work),
            None => self.refuse(plan, id, Ending::Full),
        }
    }

    pub(super) fn schedule_work(&mut self, id: u32, work: Work) {
        let call = &mut self.calls[id as usize];
        let end = work.end + work.replication + work.round_trip;
        call.work = work;
        self.tracing.work(call.span, work.start + work.round_trip, end);
        self.events.schedule(end, Event::Worked(id));
    }

    /// Moves the ends of all work on the machines whose speed has changed. The keys are a part and
    /// its machine.
    pub(super) fn reschedule_work(&mut self, changes: &BTreeMap<(usize, usize), SpeedChange>) {
        let mut moved = Vec::new();
        self.events.retain(|_, event| {
            let Event::Worked(id) = *event else { return true };
            let Call { part, machine, work, .. } = self.calls[id as usize];
            let Some(change) = changes.get(&(part, machine)) else { return true };
            moved.push((
                id,
                Work {
                    start: change.of_moment(work.start),
                    end: change.of_moment(work.end),
                    ..work
                },
            ));
            false
        });
        for (id, work) in moved {
            self.schedule_work(id, work);
        }
    }

    /// How often the clients of a request write its key in a second.
    fn writes_of_key(&self, plan: &Plan, request: &Request) -> f64 {
        let Some(clients) = plan.sender(request) else { return 0.0 };
        let [writes, load, hot] = [clients.writes, self.load, self.hot]
            .map(|millionths| millionths as f64 / WHOLE as f64);
        let chance = (1.0 - hot) * clients.popularity.chance(request.key)
            + if request.key == 0 { hot } else { 0.0 };
        clients.rate as f64 * writes * load * chance
    }

    /// Queues a call at its machine, and returns the times of its work. `None` if the queue is
    /// full.
    fn admit(&mut self, plan: &Plan, id: u32) -> Option<Work> {
        let Call { part, machine, request, work: planned, .. } = self.calls[id as usize];
        let work = plan.work(part, &request);
        let Admission { times, row_access, charged } = if plan.scale == 1 {
            self.admit_in_full_run(plan, id, work)
        } else {
            self.admit_sample(plan, id, work)
        };

        let node = &mut self.nodes[part];
        node.lock_wait = node.lock_wait.saturating_add(row_access.wait * plan.scale);
        if planned.is_counted {
            let charged = &mut node.machines[charged];
            charged.offered = charged.offered.saturating_sub(charged.slowed(work) * plan.scale);
        }

        let (start, end) = times?;
        let replication = match request.op {
            Op::Write => self.replicate(plan, part, machine, charged, work),
            Op::Read => 0,
        };
        Some(Work { start, end, replication, overlaps: row_access.overlaps, ..planned })
    }

    /// If a request reads a row before it writes it: how the row is guarded, and for how long it is
    /// used.
    fn row_use(&self, plan: &Plan, part: usize, request: &Request) -> Option<(Guard, Micros)> {
        let data = self.nodes[part].data.as_ref()?;
        let reads_row = request.op == Op::Write && data.hold > 0 && !plan.is_immutable(request);
        reads_row.then_some((data.guard, data.hold))
    }

    fn admit_in_full_run(&mut self, plan: &Plan, id: u32, work: Micros) -> Admission {
        let Call { part, machine: index, request, .. } = self.calls[id as usize];
        let row = self.row_use(plan, part, &request);
        let machine = &mut self.nodes[part].machines[index];
        let row = row.map(|(guard, hold)| (guard, machine.slowed(hold)));
        machine.offered += row.map_or(0, |(_, hold)| hold);

        let mut row_access = RowAccess::default();
        let time_at_row = |rows: &mut Rows, start| {
            let Some((guard, hold)) = row else { return 0 };
            row_access = rows.enter(guard, request.key, start, hold);
            row_access.wait + hold
        };
        let times = machine.admit(self.now, work, &plan.parts[part], &mut self.random, time_at_row);
        Admission { times, row_access, charged: index }
    }

    fn admit_sample(&mut self, plan: &Plan, id: u32, work: Micros) -> Admission {
        let Call { part, machine, request, is_chosen_by_load, .. } = self.calls[id as usize];
        let part_plan = &plan.parts[part];
        let mut row_access = RowAccess::default();
        let mut time_at_row = 0;
        if let Some((guard, hold)) = self.row_use(plan, part, &request) {
            let rate = self.writes_of_key(plan, &request);
            row_access = rows::drawn(guard, rate, hold, part_plan.slots, &mut self.random);
            time_at_row = row_access.wait + hold;
        }

        // If the machine was chosen for its speed or its region, the real requests would go there
        // too.
        let node = &mut self.nodes[part];
        let is_deliberate =
            (is_chosen_by_load && node.has_slow_machine) || part_plan.spans_regions();
        let charged =
            if is_deliberate { machine } else { node.machine_to_charge(machine, &request) };

        let times = node.machines[machine].sample(self.now, work, part_plan, &mut self.random);
        node.machines[charged].charge(self.now, work + time_at_row, plan.scale, part_plan);
        Admission {
            times: times.map(|(start, end)| (start, end + time_at_row)),
            row_access,
            charged,
        }
    }

    /// Lets the replicas of the machine `charged` replay a write, which costs each half its work.
    /// Returns how long `primary` waits for synchronous replicas.
    fn replicate(
        &mut self,
        plan: &Plan,
        part: usize,
        primary: usize,
        charged: usize,
        work: Micros,
    ) -> Micros {
        let part_plan = &plan.parts[part];
        let node = &mut self.nodes[part];
        let Some(data) = &node.data else { return 0 };
        for replica in data.replicas_of(charged / data.copies) {
            let replica = &mut node.machines[replica];
            if !replica.is_running() || replica.parted_at.is_some() {
                continue;
            }
            if plan.scale > 1 {
                replica.charge(self.now, work / 2, plan.scale, part_plan);
            } else {
                replica.admit(self.now, work / 2, part_plan, &mut self.random, |_, _| 0);
            }
        }

        let awaited = data.awaited(primary, &node.machines);
        awaited
            .map(|replica| data.behind(self.now, replica, &node.machines[replica]))
            .max()
            .unwrap_or(0)
    }
}

impl Node {
    /// The machine that does the work of the requests that a sample stands for. Taking machines in
    /// turn keeps the chance of sampling out of their loads.
    fn machine_to_charge(&mut self, called: usize, request: &Request) -> usize {
        let op = request.op;
        let is_popular = request.key < POPULAR_KEYS;
        let Some(data) = &mut self.data else {
            let stays = is_popular && self.copies.is_some();
            return if stays {
                called
            } else {
                self.next_machine(op, Machine::is_running).unwrap_or(called)
            };
        };
        let machines = &self.machines;
        let turn = &mut self.machine_turns[op as usize];
        for _ in 0..data.shards.len() {
            let mut shard = called / data.copies;
            if !is_popular && !data.is_by_range {
                *turn = (*turn + 1) % data.shards.len() as u32;
                shard = *turn as usize;
            }
            let nth = data.next_turn(shard, op);
            let machine = data.machine(shard, op, nth, |machine| machines[machine].is_running());
            if machines[machine].is_running() {
                return machine;
            }
        }
        called
    }
}
