//! Pools of threads and connections, which a call holds while it waits for other parts. This is how
//! one slow dependency can block a whole service.
//!
//! In a full run, each machine has its own pools. A sampled run has too few calls for that, so
//! there the machines of a part share theirs.

use super::calls::{Call, Caller};
use super::plan::Plan;
use super::{Event, State};
use crate::model::choices::PoolFull;
use crate::model::report::Ending;
use std::collections::VecDeque;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Resource {
    Threads,
    Connections { wire: u16 },
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ResourcePoolId {
    part: u8,
    resource: Resource,
    /// The machine and its number of crashes, so that a restarted machine has a fresh pool.
    owner: (u16, u32),
}

/// The threads of a machine, or its connections to one target.
#[derive(Clone, Default, Hash)]
pub struct ResourcePool {
    taken: u64,
    /// What happens when one becomes free, in the order of arrival.
    waiting: VecDeque<Event>,
}

impl State {
    /// Tries to take a thread or a connection for the call `id`, of which each machine has `limit`.
    /// Returns the pool, and whether one was free.
    fn take(
        &mut self,
        plan: &Plan,
        id: u32,
        resource: Resource,
        limit: u64,
    ) -> (ResourcePoolId, bool) {
        let Call { part, machine, life, .. } = self.calls[id as usize];
        let owner = if plan.scale == 1 { (machine as u16, life) } else { (0, 0) };
        let id = ResourcePoolId { part: part as u8, resource, owner };
        let limit = self.in_calls(plan, part, limit);
        let stock = self.stocks.entry(id).or_default();
        let is_free = stock.taken < limit;
        if is_free {
            stock.taken += 1;
        }
        (id, is_free)
    }

    /// Converts a limit for one machine into the size of a pool, in simulated calls.
    fn in_calls(&self, plan: &Plan, part: usize, for_a_machine: u64) -> u64 {
        if plan.scale == 1 {
            for_a_machine
        } else {
            (for_a_machine * self.nodes[part].running().max(1)).div_ceil(plan.scale)
        }
    }

    /// Returns a thread or a connection to its pool, or hands it to the next call that waits.
    pub(super) fn give_back(&mut self, id: Option<ResourcePoolId>) {
        let Some(stock) = id.and_then(|id| self.stocks.get_mut(&id)) else { return };
        match stock.waiting.pop_front() {
            Some(event) => self.events.schedule(self.now, event),
            None => stock.taken -= 1,
        }
    }

    /// A call has arrived at its machine. It gets a thread, waits for one, or is refused.
    pub(super) fn ask_for_thread(&mut self, plan: &Plan, id: u32) {
        let Call { part, machine, request, span, .. } = self.calls[id as usize];
        let part_plan = &plan.parts[part];
        if part_plan.threads == 0 {
            return self.begin_work(plan, id);
        }
        let (stock, is_free) = self.take(plan, id, Resource::Threads, part_plan.threads);
        if is_free {
            return self.get_thread(plan, id, stock);
        }
        // The work counts as load now, although it has to wait.
        let machine = &mut self.nodes[part].machines[machine];
        machine.offered =
            machine.offered.saturating_add(machine.slowed(plan.work(part, &request)) * plan.scale);
        self.calls[id as usize].work.is_counted = true;
        self.tracing.wait(span);

        let queue_limit = self.in_calls(plan, part, part_plan.queue);
        let waiting = &mut self.stocks.entry(stock).or_default().waiting;
        if (waiting.len() as u64) < queue_limit {
            waiting.push_back(Event::ThreadFree(id, stock));
        } else {
            self.refuse(plan, id, Ending::Full);
        }
    }

    pub(super) fn get_thread(&mut self, plan: &Plan, id: u32, stock: ResourcePoolId) {
        self.calls[id as usize].thread = Some(stock);
        if self.has_crashed(id) {
            self.end(plan, id, Ending::Down)
        } else {
            self.begin_work(plan, id)
        }
    }

    /// An attempt is about to leave its machine. It gets a connection, waits for one, or fails.
    pub(super) fn ask_for_connection(&mut self, plan: &Plan, caller: Caller) {
        let Call { part, attempt, .. } = self.calls[caller.call as usize];
        let pool = plan.parts[part].pool;
        if pool == 0 {
            return self.dispatch(plan, caller);
        }
        let (stock, is_free) = self.take(
            plan,
            caller.call,
            Resource::Connections { wire: attempt.to.wire as u16 },
            pool,
        );
        if is_free {
            return self.get_connection(plan, caller, stock);
        }
        match plan.design.parts[part].chosen() {
            PoolFull::Wait => {
                self.tracing.wait(attempt.span);
                self.stocks
                    .entry(stock)
                    .or_default()
                    .waiting
                    .push_back(Event::ConnectionFree(caller, stock));
            }
            PoolFull::Fail => {
                self.nodes[part].unconnected += plan.scale;
                self.fail(plan, caller, Ending::PoolFull);
            }
        }
    }

    pub(super) fn get_connection(&mut self, plan: &Plan, caller: Caller, stock: ResourcePoolId) {
        if !self.is_waiting(caller) {
            return self.give_back(Some(stock));
        }
        self.calls[caller.call as usize].attempt.connection = Some(stock);
        self.dispatch(plan, caller);
    }

    /// How many threads of a part are in use, and how many requests wait for one.
    pub(super) fn threads(&self, plan: &Plan, part: usize) -> (u64, u64) {
        let mut in_use = 0;
        let mut waiting = 0;
        for (id, stock) in &self.stocks {
            if usize::from(id.part) == part && id.resource == Resource::Threads {
                in_use += stock.taken * plan.scale;
                waiting += stock.waiting.len() as u64 * plan.scale;
            }
        }
        (in_use, waiting)
    }

    /// The target for which more than half of a part's busy threads wait, if over 90% are busy.
    pub(super) fn holder_of_threads(&self, plan: &Plan, part: usize) -> Option<usize> {
        let (taken, _) = self.threads(plan, part);
        if taken * 10 <= plan.parts[part].threads * self.nodes[part].running() * 9 {
            return None;
        }
        let mut waiting = vec![0; self.nodes.len()];
        for call in self.calls.iter().filter(|call| call.part == part && call.attempt.is_pending())
        {
            waiting[call.attempt.to.part] += plan.scale;
        }
        (0..waiting.len())
            .max_by_key(|target| waiting[*target])
            .filter(|target| 2 * waiting[*target] > taken)
    }
}
