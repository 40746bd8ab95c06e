//! One attempt to call another part: it is sent, and is answered, fails or times out. A failed one
//! may be repeated.

use super::calls::{Answer, Call, Caller, Origin};
use super::holding::StockId;
use super::plan::{Plan, Step};
use super::routing::Member;
use super::tracing::SpanId;
use super::{Event, State};
use crate::model::kinds::Kind;
use crate::model::report::Ending;
use sim::{MS, Micros, SECOND};
use traffic_control::retrying::breaker::Admission;

/// The first and the longest wait before a retry.
const BACKOFF: (Micros, Micros) = (100 * MS, 10 * SECOND);

#[derive(Clone, Copy, Default, Hash)]
pub struct Attempt {
    /// 0 once its call has stopped waiting for it.
    pub number: u32,
    pub to: Member,
    pub span: Option<SpanId>,
    pub connection: Option<StockId>,
    /// The call that it has opened.
    called: Option<u32>,
    is_chosen_by_load: bool,
    /// Whether a circuit breaker has let it pass to test the target.
    is_trial: bool,
}

impl Attempt {
    /// Whether it waits without having reached a machine: for a connection, or in a network that is
    /// cut.
    pub fn is_stalled(&self) -> bool {
        self.number != 0 && self.called.is_none()
    }
}

impl State {
    pub(super) fn is_waiting(&self, caller: Caller) -> bool {
        self.calls[caller.call as usize].attempt.number == caller.attempt
    }

    pub(super) fn send(&mut self, plan: &Plan, id: u32, to: Member, is_chosen_by_load: bool) {
        let now = self.now;
        self.attempts = self.attempts.checked_add(1).unwrap_or(1);
        let caller = Caller { call: id, attempt: self.attempts };
        let call = &mut self.calls[id as usize];
        let span = self.tracing.begin(call.span, to.part, to.machine, now);
        call.attempt =
            Attempt { number: caller.attempt, to, span, is_chosen_by_load, ..Attempt::default() };
        call.sent = now;
        let from = call.part;
        let timeout = plan.parts[call.part].timeout;
        if let Some(breaker) = &mut self.breakers[to.wire] {
            let Admission::Runs { is_trial } = breaker.call(now / MS) else {
                return self.fail(plan, caller, Ending::BreakerOpen);
            };
            call.attempt.is_trial = is_trial;
        }
        self.ask_for_connection(plan, caller);
        if timeout > 0 && self.is_waiting(caller) {
            if self.nodes[from].deadlines.is_empty() {
                self.events.schedule(now + timeout, Event::Deadline(from as u32));
            }
            self.nodes[from].deadlines.push_back((now + timeout, caller));
        }
    }

    /// An attempt goes over the network.
    pub(super) fn dispatch(&mut self, plan: &Plan, caller: Caller) {
        let Call { part, machine, request, distance, attempt, .. } =
            self.calls[caller.call as usize];
        let to = attempt.to;
        self.tally.count_call(plan, to.wire, &request);
        let regions = (plan.parts[part].regions[machine], plan.parts[to.part].regions[to.machine]);
        let Some(between_regions) = self.network.round_trip(regions) else {
            self.nodes[to.part].unreached += plan.scale;
            // Nothing answers, so a caller with a timeout waits until that is over.
            if plan.parts[part].timeout == 0 {
                self.fail(plan, caller, Ending::Unreachable);
            }
            return;
        };
        let is_down = !self.nodes[to.part].machines[to.machine].is_running();
        if is_down || self.open_calls() >= plan.most_open_calls {
            self.nodes[to.part].down += plan.scale * u64::from(is_down);
            self.tally.second.parts[to.part].refused += plan.scale;
            return self.fail(plan, caller, if is_down { Ending::Down } else { Ending::Full });
        }
        let way = if plan.parts[to.part].kind == Kind::Cdn { 0 } else { distance };
        let mut call =
            Call::new(Origin::Caller { caller, wire: to.wire }, request, to.part, self.now);
        call.machine = to.machine;
        call.span = attempt.span;
        call.is_chosen_by_load = attempt.is_chosen_by_load;
        call.distance = distance - way;
        // The time on the network must not keep a thread busy.
        let is_delayed = plan.parts[to.part].threads > 0 && way + between_regions > 0;
        call.work.way = if is_delayed { 0 } else { way + between_regions };
        let called = self.open(call);
        self.calls[caller.call as usize].attempt.called = Some(called);
        match is_delayed {
            true => self.events.schedule(self.now + way + between_regions, Event::Arrives(called)),
            false => self.ask_for_thread(plan, called),
        }
    }

    pub(super) fn fail(&mut self, plan: &Plan, caller: Caller, ending: Ending) {
        self.hear(plan, caller, ending, Answer::default());
    }

    /// A caller learns how its attempt has ended, unless it has stopped waiting.
    pub(super) fn hear(&mut self, plan: &Plan, caller: Caller, ending: Ending, answer: Answer) {
        if !self.is_waiting(caller) {
            return;
        }
        let id = caller.call;
        self.calls[id as usize].attempt.number = 0;
        let attempt = self.calls[id as usize].attempt;
        self.give_back(attempt.connection);
        self.tracing.end(attempt.span, self.now, ending);
        if ending != Ending::BreakerOpen {
            self.tally.second.wires[attempt.to.wire].failed +=
                plan.scale * u64::from(ending.is_failure());
            if let Some(breaker) = &mut self.breakers[attempt.to.wire] {
                breaker.end(self.now / MS, attempt.is_trial, ending.is_failure());
            }
        }
        if self.has_crashed(id) {
            return self.end(plan, id, Ending::Down);
        }
        let call = &mut self.calls[id as usize];
        let own = &plan.parts[call.part];
        let is_aside =
            matches!(plan.steps(call.part, &call.request).get(call.step), Some(Step::Aside(_)));
        if is_aside && matches!(ending, Ending::Hit | Ending::Stale) {
            call.answer = answer;
            return self.succeed(plan, id);
        }
        if ending.is_failure() && !is_aside {
            if call.retries >= own.retries || self.tally.simulated_calls > plan.most_calls {
                return self.end(plan, id, ending);
            }
            let wait = own.backoff.wait(BACKOFF, call.retries, 0, &mut self.random);
            call.retries += 1;
            self.tally.second.parts[call.part].retries += plan.scale;
            return self.events.schedule(self.now + wait.max(MS), Event::Retry(id));
        }
        call.answer.include(answer);
        self.finish_step(plan, id);
    }

    pub(super) fn retry(&mut self, plan: &Plan, id: u32) {
        if self.has_crashed(id) { self.end(plan, id, Ending::Down) } else { self.proceed(plan, id) }
    }

    /// Gives up the calls of a part whose time is over.
    pub(super) fn time_out(&mut self, plan: &Plan, part: usize) {
        while let Some(&(deadline, caller)) = self.nodes[part].deadlines.front() {
            if self.is_waiting(caller) {
                if deadline > self.now {
                    return self.events.schedule(deadline, Event::Deadline(part as u32));
                }
                let mut last = &self.calls[caller.call as usize];
                while let Some(called) = last.attempt.called.filter(|_| last.attempt.number != 0) {
                    last = &self.calls[called as usize];
                }
                let node = &mut self.nodes[last.part];
                let lacks_connection = last.attempt.number != 0
                    && last.attempt.connection.is_none()
                    && plan.parts[last.part].pool > 0;
                *(if lacks_connection { &mut node.unconnected } else { &mut node.late }) +=
                    plan.scale;
                self.fail(plan, caller, Ending::TimedOut);
            }
            self.nodes[part].deadlines.pop_front();
        }
    }
}
