//! What a read has found goes into the caches that it has missed.
//!
//! Until it is there, other reads of the key miss too, which can overload the shard of a popular
//! key. A sampled run sees that key less often, so it stretches this time as it does the others in
//! a key's life.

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
    pub(super) fn fill(&mut self, plan: &Plan, cache: usize, call: u32) {
        let call = &self.calls[call as usize];
        let record = call.request.record;
        let taken = self.now - call.sent;
        let delay = plan.stretched(taken, record).min(LONGEST_DELAY).saturating_sub(taken);
        let is_emptied =
            self.nodes[cache].copies.as_ref().is_some_and(|copies| copies.is_emptied(record));
        let behind = call.answer.behind.filter(|_| delay > 0 && !is_emptied);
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
        let is_running = machines
            [spread::holder(&plan.parts[cache], request.record, |it| machines[it].is_running())]
        .is_running();
        if let Some(copies) = copies.as_mut().filter(|_| is_running) {
            copies.fill(plan, self.now, &request, value);
        }
    }
}
