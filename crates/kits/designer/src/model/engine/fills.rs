//! Puts the value that a read has found into the caches that it has missed.
//!
//! Until it is there, other reads of the key miss too, which can overload the shard of a popular
//! key. A sampled run sees each key less often, so it delays the fill (`Plan::stretched`) to get
//! the same share of misses.

use super::calls::{Request, Value};
use super::node::Node;
use super::plan::Plan;
use super::spread;
use super::{Event, State};
use sim::{MS, Micros};

/// Once many fills of a key are under way, a longer delay adds no misses.
const LONGEST_DELAY: Micros = 500 * MS;

#[derive(Clone, Copy, Hash)]
pub struct Fill {
    cache: usize,
    request: Request,
    value: Value,
    /// For a delayed fill: how far behind the machine is from which it reads the value again.
    behind: Option<Micros>,
}

impl State {
    /// Fills a cache with the answer of a call, at once or after a delay.
    pub(super) fn fill(&mut self, plan: &Plan, cache: usize, call: u32) {
        let call = &self.calls[call as usize];
        let record = call.request.record;
        let taken = self.now - call.sent;
        let delay = plan.stretched(taken, record).min(LONGEST_DELAY).saturating_sub(taken);
        let is_emptied =
            self.nodes[cache].copies.as_ref().is_some_and(|copies| copies.is_emptied(record));
        let behind = if delay > 0 && !is_emptied { call.answer.behind } else { None };
        let fill = Fill { cache, request: call.request, value: call.answer.value, behind };
        if behind.is_none() {
            return self.finish_fill(plan, fill);
        }
        self.fills.schedule(self.now + delay, fill);
        self.events.schedule(self.now + delay, Event::Fill);
    }

    pub(super) fn finish_fill(
        &mut self,
        plan: &Plan,
        Fill { cache, request, mut value, behind }: Fill,
    ) {
        let source = value.source.and_then(|part| self.nodes[usize::from(part)].data.as_ref());
        if let Some((data, behind)) = source.zip(behind) {
            value.version = data.read(plan, self.now, request.record, behind);
        }
        let Node { machines, copies, .. } = &mut self.nodes[cache];
        let is_running = |machine: usize| machines[machine].is_running();
        let holder = spread::holder(&plan.parts[cache], request.record, is_running);
        if is_running(holder)
            && let Some(copies) = copies
        {
            copies.fill(plan, self.now, &request, value);
        }
    }
}
