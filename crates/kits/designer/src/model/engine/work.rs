//! When a machine does the work of a call.

use super::calls::{Call, Request};
use super::machine::{Machine, SpeedChange};
use super::node::Node;
use super::plan::Plan;
use super::rows::{self, Meeting, Rows};
use super::{Event, State};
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
    /// The times on the network and for replicas, which do not depend on the machine's speed.
    pub way: Micros,
    pub replication: Micros,
    /// Whether another write was using its row.
    pub overlaps: bool,
    /// Whether it has been counted as load already, because it had to wait for a thread.
    pub is_counted: bool,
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
        let end = work.end + work.replication + work.way;
        call.work = work;
        self.tracing.work(call.span, work.start + work.way, end);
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
        let [writes, load, hot] =
            [clients.writes, self.load, self.hot].map(|it| it as f64 / WHOLE as f64);
        let chance = (1.0 - hot) * clients.popularity.chance(request.key)
            + if request.key == 0 { hot } else { 0.0 };
        clients.rate as f64 * writes * load * chance
    }

    /// `None` if the queue is full.
    fn admit(&mut self, plan: &Plan, id: u32) -> Option<Work> {
        let Call { part, machine, request, work: planned, is_chosen_by_load, .. } =
            self.calls[id as usize];
        let own = &plan.parts[part];
        let now = self.now;
        let work = plan.work(part, &request);
        let reads_row = request.op == Op::Write && !plan.is_immutable(&request);
        let row = self.nodes[part]
            .data
            .as_ref()
            .filter(|it| reads_row && it.hold > 0)
            .map(|it| (it.guard, it.hold));
        let mut loaded = machine;
        let mut meeting = Meeting::default();
        let times = if plan.scale == 1 {
            let machine = &mut self.nodes[part].machines[machine];
            let row = row.map(|(guard, hold)| (guard, machine.slowed(hold)));
            machine.offered += row.map_or(0, |(_, hold)| hold);
            machine.admit(now, work, own, &mut self.random, |rows: &mut Rows, start| {
                let Some((guard, hold)) = row else { return 0 };
                meeting = rows.enter(guard, request.key, start, hold);
                meeting.wait + hold
            })
        } else {
            let at_row = row.map_or(0, |(guard, hold)| {
                meeting = rows::drawn(
                    guard,
                    self.writes_of_key(plan, &request),
                    hold,
                    own.slots,
                    &mut self.random,
                );
                meeting.wait + hold
            });
            let node = &mut self.nodes[part];
            if !((is_chosen_by_load && node.has_slow_machine) || own.spans_regions()) {
                loaded = node.machine_to_charge(machine, &request);
            }
            let times = node.machines[machine].sample(now, work, own, &mut self.random);
            node.machines[loaded].charge(now, work + at_row, plan.scale, own);
            times.map(|(start, end)| (start, end + at_row))
        };
        let node = &mut self.nodes[part];
        node.lock_wait = node.lock_wait.saturating_add(meeting.wait * plan.scale);
        if planned.is_counted {
            let loaded = &mut node.machines[loaded];
            loaded.offered = loaded.offered.saturating_sub(loaded.slowed(work) * plan.scale);
        }
        let (start, end) = times?;
        let mut replication = 0;
        if let Some(data) = node.data.as_ref().filter(|_| request.op == Op::Write) {
            for replica in data.replicas_of(loaded / data.copies) {
                match &mut node.machines[replica] {
                    replica if !replica.is_running() || replica.parted_at.is_some() => {}
                    replica if plan.scale > 1 => replica.charge(now, work / 2, plan.scale, own),
                    replica => _ = replica.admit(now, work / 2, own, &mut self.random, |_, _| 0),
                }
            }
            let awaited = data.awaited(machine, &node.machines);
            replication = awaited
                .map(|replica| data.behind(now, replica, &node.machines[replica]))
                .max()
                .unwrap_or(0);
        }
        Some(Work { start, end, replication, overlaps: meeting.overlaps, ..planned })
    }
}

impl Node {
    /// The machine that does the work of the requests that a sample stands for. Taking machines in
    /// turn keeps the chance of sampling out of their loads.
    fn machine_to_charge(&mut self, own: usize, request: &Request) -> usize {
        let op = request.op;
        let is_popular = request.key < POPULAR_KEYS;
        let Some(data) = &mut self.data else {
            let stays = is_popular && self.copies.is_some();
            return if stays {
                own
            } else {
                self.next_machine(op, Machine::is_running).unwrap_or(own)
            };
        };
        let machines = &self.machines;
        let turn = &mut self.machine_turns[op as usize];
        for _ in 0..data.shards.len() {
            let mut shard = own / data.copies;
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
        own
    }
}
