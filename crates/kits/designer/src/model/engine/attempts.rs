//! One attempt of a call to reach another part: it gets a connection, crosses the network, and is
//! answered, fails or times out. A failed attempt may be retried.
//!
//! All counts grow by `plan.scale`, the number of real requests that a simulated one stands for.

use super::calls::{Answer, Call, Caller, Origin};
use super::holding::ResourcePoolId;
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
    /// Identifies the attempt, so that a late answer to an earlier one is ignored. It is 0 once the
    /// caller has stopped waiting.
    pub number: u32,
    pub to: Member,
    pub span: Option<SpanId>,
    pub connection: Option<ResourcePoolId>,
    /// The call that it has opened at the target.
    called: Option<u32>,
    is_chosen_by_load: bool,
    /// Whether a circuit breaker has let it pass to test the target.
    is_trial: bool,
}

impl Attempt {
    /// Whether its caller still waits for an answer.
    pub fn is_pending(&self) -> bool {
        self.number != 0
    }
    /// Whether it waits without having reached a machine: for a connection, or in a network that is
    /// cut.
    pub fn is_stalled(&self) -> bool {
        self.is_pending() && self.called.is_none()
    }
}

impl State {
    /// Whether the caller still waits for this attempt.
    pub(super) fn is_waiting(&self, caller: Caller) -> bool {
        self.calls[caller.call as usize].attempt.number == caller.attempt
    }

    /// Starts an attempt of the call `id`, and its timeout.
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
        // All attempts of a part have the same timeout, so one event for the oldest is enough.
        if timeout > 0 && self.is_waiting(caller) {
            if self.nodes[from].deadlines.is_empty() {
                self.events.schedule(now + timeout, Event::Deadline(from as u32));
            }
            self.nodes[from].deadlines.push_back((now + timeout, caller));
        }
    }

    /// Sends an attempt over the network, and opens a call at the target machine.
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
        if !self.nodes[to.part].machines[to.machine].is_running() {
            self.nodes[to.part].down += plan.scale;
            self.tally.second.parts[to.part].refused += plan.scale;
            return self.fail(plan, caller, Ending::Down);
        }
        if self.open_calls() >= plan.max_open_calls {
            self.tally.second.parts[to.part].refused += plan.scale;
            return self.fail(plan, caller, Ending::Full);
        }

        // A CDN is near the client, so the client's distance counts only behind it.
        let from_client = if plan.parts[to.part].kind == Kind::Cdn { 0 } else { distance };
        let network_time = from_client + between_regions;
        let mut call =
            Call::new(Origin::Caller { caller, wire: to.wire }, request, to.part, self.now);
        call.machine = to.machine;
        call.span = attempt.span;
        call.is_chosen_by_load = attempt.is_chosen_by_load;
        call.distance = distance - from_client;

        // The network time is simply added to the work, unless that would keep a thread busy.
        let is_delayed = plan.parts[to.part].threads > 0 && network_time > 0;
        call.work.round_trip = if is_delayed { 0 } else { network_time };
        let called = self.open(call);
        self.calls[caller.call as usize].attempt.called = Some(called);
        if is_delayed {
            self.events.schedule(self.now + network_time, Event::Arrives(called));
        } else {
            self.ask_for_thread(plan, called);
        }
    }

    pub(super) fn fail(&mut self, plan: &Plan, caller: Caller, ending: Ending) {
        self.receive_answer(plan, caller, ending, Answer::default());
    }

    /// Hands the result of an attempt to its caller, which then retries, fails or goes on. It does
    /// nothing if the caller has stopped waiting.
    pub(super) fn receive_answer(
        &mut self,
        plan: &Plan,
        caller: Caller,
        ending: Ending,
        answer: Answer,
    ) {
        if !self.is_waiting(caller) {
            return;
        }
        let id = caller.call;
        self.calls[id as usize].attempt.number = 0;
        let attempt = self.calls[id as usize].attempt;
        self.give_back(attempt.connection);
        self.tracing.end(attempt.span, self.now, ending);
        if ending != Ending::BreakerOpen {
            if ending.is_failure() {
                self.tally.second.wires[attempt.to.wire].failed += plan.scale;
            }
            if let Some(breaker) = &mut self.breakers[attempt.to.wire] {
                breaker.end(self.now / MS, attempt.is_trial, ending.is_failure());
            }
        }
        if self.has_crashed(id) {
            return self.end(plan, id, Ending::Down);
        }
        // A hit in a look-aside cache answers the request, and a failure there is only a miss.
        let call = &mut self.calls[id as usize];
        let part_plan = &plan.parts[call.part];
        let is_aside =
            matches!(plan.steps(call.part, &call.request).get(call.step), Some(Step::Aside(_)));
        if is_aside && matches!(ending, Ending::Hit | Ending::Stale) {
            call.answer = answer;
            return self.succeed(plan, id);
        }
        if ending.is_failure() && !is_aside {
            if call.retries >= part_plan.retries || self.tally.simulated_calls > plan.max_calls {
                return self.end(plan, id, ending);
            }
            let wait = part_plan.backoff.wait(BACKOFF, call.retries, 0, &mut self.random);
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

    /// Fails the attempts of a part whose deadline has come, and schedules the next deadline.
    pub(super) fn time_out(&mut self, plan: &Plan, part: usize) {
        while let Some(&(deadline, caller)) = self.nodes[part].deadlines.front() {
            if self.is_waiting(caller) {
                if deadline > self.now {
                    return self.events.schedule(deadline, Event::Deadline(part as u32));
                }
                self.blame_timeout(plan, caller);
                self.fail(plan, caller, Ending::TimedOut);
            }
            self.nodes[part].deadlines.pop_front();
        }
    }

    /// Counts a timeout against the part that holds the request: the last in its chain of calls.
    fn blame_timeout(&mut self, plan: &Plan, caller: Caller) {
        let mut last = &self.calls[caller.call as usize];
        while last.attempt.is_pending()
            && let Some(called) = last.attempt.called
        {
            last = &self.calls[called as usize];
        }

        let lacks_connection = last.attempt.is_pending()
            && last.attempt.connection.is_none()
            && plan.parts[last.part].pool > 0;
        let node = &mut self.nodes[last.part];
        if lacks_connection {
            node.unconnected += plan.scale;
        } else {
            node.late += plan.scale;
        }
    }
}
