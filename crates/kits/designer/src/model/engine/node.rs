//! The changing state of one part during a run: its machines, what its kind keeps (cached copies,
//! data, messages), and counters for the current second.

use super::messages::MessageLine;

use super::calls::Caller;
use super::copies::Copies;
use super::data::Data;
use super::machine::Machine;
use super::plan::{Plan, has_versions};
use super::routing::Pool;
use crate::model::design::{Op, Part};
use crate::model::kinds::Kind;
use crate::model::options::Key;
use sim::Micros;
use std::collections::VecDeque;
use traffic_control::limiting::{Limiter, Rule};

const NANOS_IN_A_SECOND: u64 = 1_000_000_000;

#[derive(Clone, Default, Hash)]
pub struct Node {
    pub machines: Vec<Machine>,
    /// For reads and for writes: whose turn it is among the targets of each route, and among its
    /// own machines.
    pub target_turns: Vec<[u32; 2]>,
    pub machine_turns: [u32; 2],
    /// When its calls time out, in order.
    pub deadlines: VecDeque<(Micros, Caller)>,
    pub has_slow_machine: bool,
    /// The calls of this second that found their machine crashed.
    pub down: u64,
    /// The calls of this second that were here when a caller timed out.
    pub late: u64,
    pub copies: Option<Copies>,
    pub data: Option<Data>,
    /// For each route of a balancer.
    pub pools: Vec<[Pool; 2]>,
    pub limiter: Option<(Rule, Limiter)>,
    /// For a queue: one line of messages, or one for each subscriber.
    pub lines: Vec<MessageLine>,
    /// The machines that autoscaling has ordered, and that have not started yet.
    pub starting: u64,
    /// For how long writes have waited for row locks in this second.
    pub lock_wait: Micros,
    /// The writes of this second that failed a version check.
    pub conflicts: u64,
    /// The calls of this second that found no free connection.
    pub unconnected: u64,
    /// The calls of this second that could not reach it.
    pub unreached: u64,
    /// The target for which most of its threads wait, if none is free.
    pub held_by: Option<usize>,
    /// For workers: how many simulated messages they are busy with.
    pub busy: u64,
    /// For clients: when the next request is sent.
    pub next_nanos: u64,
    /// For clients and workers: how near their next write or new message is, in millionths.
    pub write_credit: u64,
}

impl Node {
    pub fn new(plan: &Plan, index: usize) -> Node {
        let part = &plan.design.parts[index];
        Node {
            machines: vec![Machine::new(); part.machines() as usize],
            copies: matches!(part.kind, Kind::Cache | Kind::Cdn).then(|| Copies::new(plan, index)),
            data: has_versions(part.kind).then(|| Data::new(plan, index)),
            target_turns: vec![[0; 2]; plan.parts[index].routes.len()],
            lines: MessageLine::all(&plan.design, index),
            limiter: (part.kind == Kind::Limiter)
                .then(|| (rule(part, plan.scale), Limiter::default())),
            ..Node::default()
        }
    }

    pub fn running(&self) -> u64 {
        self.machines.iter().filter(|machine| machine.is_running()).count() as u64
    }

    /// The next machine in turn that is usable.
    pub fn next_machine(&mut self, op: Op, is_usable: impl Fn(&Machine) -> bool) -> Option<usize> {
        let turn = &mut self.machine_turns[op as usize];
        let count = self.machines.len();
        let found = (1..=count)
            .map(|ahead| (*turn as usize + ahead) % count)
            .find(|machine| is_usable(&self.machines[*machine]))?;
        *turn = found as u32;
        Some(found)
    }
}

/// The limiter's rule for the simulated requests. The window is a second, stretched so that the
/// rate is exact.
fn rule(part: &Part, scale: u64) -> Rule {
    let real_limit = part.get(Key::Limit).max(1);
    let limit = real_limit.div_ceil(scale);
    Rule {
        algorithm: part.chosen(),
        limit,
        window: NANOS_IN_A_SECOND * limit * scale / real_limit,
        // A bucket for one sample would overflow between any two of them.
        burst: part.get(Key::Burst).div_ceil(scale).max(scale.min(3)),
        counts_refused: false,
    }
}
