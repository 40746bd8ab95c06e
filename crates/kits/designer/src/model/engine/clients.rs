//! Clients send requests, and count the answers.

use super::calls::{Call, Origin, Request};
use super::plan::Plan;
use super::{Event, State};
use crate::model::design::Op;
use crate::model::report::Ending;
use crate::model::sense::members;
use crate::model::units::WHOLE;

/// A sampled run draws its keys from this many equally likely ranges in turn, so that each gets its
/// share. The stride has no divisor in common with their number.
const RANGES: u32 = 31;
const STRIDE: u32 = 12;

impl State {
    /// Starts the requests of all clients anew, at the present load.
    pub(super) fn restart_clients(&mut self, plan: &Plan) {
        self.events.retain(|_, event| !matches!(event, Event::Request(_)));
        for part in 0..self.nodes.len() {
            self.nodes[part].next_nanos = self.now * 1_000;
            let gaps = if plan.scale == 1 {
                -libm::log(self.arrivals.unit())
            } else {
                self.arrivals.unit()
            };
            self.schedule_request(plan, part, gaps);
        }
    }

    /// `gaps` is the time until the request, as a multiple of the mean time between two.
    fn schedule_request(&mut self, plan: &Plan, part: usize, gaps: f64) {
        let Some(clients) =
            plan.parts[part].clients.as_ref().filter(|_| self.can_run && self.load > 0)
        else {
            return;
        };
        let mean_nanos = 1e9 * (plan.scale * WHOLE) as f64 / (clients.rate * self.load) as f64;
        let next = &mut self.nodes[part].next_nanos;
        *next = next.saturating_add((gaps * mean_nanos) as u64);
        self.events.schedule(*next / 1_000, Event::Request(part as u32));
    }

    /// A full run sends at random times. A sampled one spaces its samples and its writes evenly, as
    /// each is an average.
    pub(super) fn send_request(&mut self, plan: &Plan, part: usize) {
        let Some(clients) = &plan.parts[part].clients else { return };
        let node = &mut self.nodes[part];
        let is_sampled = plan.scale > 1;
        let earlier =
            if is_sampled { node.write_credit } else { self.arrivals.below(WHOLE as u32).into() };
        let op = if earlier + clients.writes >= WHOLE { Op::Write } else { Op::Read };
        node.write_credit = (earlier + clients.writes) % WHOLE;
        let mut quantile = self.arrivals.unit();
        if is_sampled {
            let range = &mut node.machine_turns[op as usize];
            *range = (*range + STRIDE) % RANGES;
            quantile = (f64::from(*range) + quantile) / f64::from(RANGES);
        }
        let hot = self.hot as f64 / WHOLE as f64;
        let key = match op {
            // Something new is written, which may belong anywhere.
            Op::Write if clients.is_immutable => {
                (quantile * f64::from(clients.popularity.keys() - 1)) as u32
            }
            _ if quantile <= hot => 0,
            _ => clients.popularity.key((quantile - hot) / (1.0 - hot)),
        };
        self.versions += u32::from(op == Op::Write);
        let request = Request {
            op,
            clients: part as u8,
            key,
            record: plan.records.of(key),
            version: self.versions,
        };
        let mut call = Call::new(Origin::Client, request, part, self.now);
        call.distance = clients.distance;
        call.span = self.tracing.follow(&request, part, self.now);
        self.tally.second.parts[part].calls += plan.scale;
        let gaps = if is_sampled { 1.0 } else { -libm::log(self.arrivals.unit()) };
        self.schedule_request(plan, part, gaps);
        let id = self.open(call);
        self.proceed(plan, id);
    }

    pub(super) fn answer_client(&mut self, plan: &Plan, call: &Call, ending: Ending) {
        self.tally.count_answer(plan, call, ending, self.now - call.began);
        if call.request.op == Op::Write && !ending.is_failure() && !plan.is_immutable(&call.request)
        {
            for part in members(call.answer.written) {
                if let Some(data) = &mut self.nodes[part].data {
                    data.promise(&call.request);
                }
            }
        }
    }
}
