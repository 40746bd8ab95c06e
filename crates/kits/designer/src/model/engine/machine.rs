//! One machine: a number of slots that work on requests, and a first-in, first-out queue.
//!
//! There are two models of that queue. A full run simulates every request, and knows when each slot
//! becomes free ([`Machine::admit`]). In a sampled run, one request (a *sample*) stands for many:
//! [`Machine::charge`] adds their work like a fluid, and [`Machine::sample`] draws the sample's
//! wait from queueing theory.

use super::plan::PartPlan;
use super::rows::Rows;
use crate::model::units::WHOLE;
use sim::random::Stream;
use sim::{MS, Micros, SECOND};
use std::collections::VecDeque;

/// How long callers keep trying a machine that has crashed.
const TIME_TO_NOTICE: Micros = SECOND;
/// In a sampled run, the work of a few samples comes together by chance. That much is not counted
/// as a queue.
const CHANCE_SAMPLES: u64 = 6;
/// The bound on the work of one sample, which keeps sums within 64 bits.
const MAX_WORK: Micros = 1 << 48;
/// The formula for waits holds only below full load. Above, the work that piles up decides.
const MAX_STEADY_LOAD: f64 = 0.98;

#[derive(Clone, Default, Hash)]
pub struct Machine {
    pub crashed_at: Option<Micros>,
    /// How often it has crashed.
    pub life: u32,
    /// By what factor work takes longer than usual, in millionths.
    pub slowness: u64,
    /// The simulated calls that it has not answered yet.
    pub open: u32,
    /// The work that has arrived in this second.
    pub offered: Micros,
    /// In the last second, in millionths.
    pub load: u64,
    /// For a replica: the network round trip to its primary.
    pub round_trip: Micros,
    /// For a replica: since when a network partition has separated it from its primary.
    pub parted_at: Option<Micros>,
    pub rows: Rows,
    line: Line,
    flow: Flow,
}

/// A machine's speed changes, so that all its work from now on ends sooner or later.
#[derive(Clone, Copy)]
pub struct SpeedChange {
    now: Micros,
    old_slowness: u64,
    new_slowness: u64,
}

impl SpeedChange {
    fn of_length(self, length: u64) -> u64 {
        (u128::from(length) * u128::from(self.new_slowness) / u128::from(self.old_slowness)) as u64
    }

    /// When something that was due at `at` happens after the change.
    pub fn of_moment(self, at: Micros) -> Micros {
        at.min(self.now) + self.of_length(at.saturating_sub(self.now))
    }
}

/// The queue of a full run.
#[derive(Clone, Default, Hash)]
struct Line {
    /// When each busy slot becomes free, in order.
    ends: VecDeque<Micros>,
    /// When each waiting request will start, in order.
    starts: VecDeque<Micros>,
}

/// The queue of a sampled run: work flows in, and drains at the speed of all slots together.
#[derive(Clone, Default, Hash)]
struct Flow {
    drained_at: Micros,
    /// The time that the machine needs for the requests of one sample, at its usual speed.
    sample_time: Micros,
    /// The recent load, in millionths.
    load: u64,
    last_arrival: Micros,
    /// The queue counts as full until then.
    full_until: Micros,
    /// How many of the next samples must be refused, because work has found the queue full.
    owed_refusals: u64,
}

impl Machine {
    pub fn new() -> Machine {
        Machine { slowness: WHOLE, ..Machine::default() }
    }

    pub fn is_running(&self) -> bool {
        self.crashed_at.is_none()
    }

    /// Whether callers still believe that it runs.
    pub fn seems_running(&self, now: Micros) -> bool {
        self.crashed_at.is_none_or(|at| now < at + TIME_TO_NOTICE)
    }

    pub fn crash(&mut self, now: Micros) {
        *self = Machine {
            crashed_at: Some(now),
            life: self.life + 1,
            open: self.open,
            ..Machine::new()
        };
    }

    /// Changes its speed, also for the work that has begun or waits.
    pub fn set_slowness(&mut self, now: Micros, slowness: u64) -> SpeedChange {
        let change = SpeedChange { now, old_slowness: self.slowness, new_slowness: slowness };
        let Machine { line, flow, rows, .. } = self;
        let moments = line.ends.iter_mut().chain(&mut line.starts).chain(rows.0.values_mut());
        for at in moments.chain([&mut flow.drained_at, &mut flow.full_until]) {
            *at = change.of_moment(*at);
        }
        flow.load = change.of_length(flow.load);
        self.slowness = slowness;
        change
    }

    /// How long work of this usual length takes at the present speed.
    pub fn slowed(&self, time: Micros) -> Micros {
        time / WHOLE * self.slowness + time % WHOLE * self.slowness / WHOLE
    }

    /// Takes a request of a full run. Returns when its work starts and ends, or `None` if the queue
    /// is full. `at_row` gets the start time, and returns how much longer the slot is taken because
    /// the request uses a database row.
    pub fn admit(
        &mut self,
        now: Micros,
        work: Micros,
        plan: &PartPlan,
        random: &mut Stream,
        at_row: impl FnOnce(&mut Rows, Micros) -> Micros,
    ) -> Option<(Micros, Micros)> {
        let work = self.slowed(work);
        self.offered += work;
        let Line { ends, starts } = &mut self.line;
        while ends.pop_front_if(|end| *end <= now).is_some() {}
        while starts.pop_front_if(|start| *start <= now).is_some() {}
        let mut start = now;
        if ends.len() as u64 >= plan.slots {
            if starts.len() as u64 >= plan.queue {
                return None;
            }
            start = ends.pop_front()?;
            starts.push_back(start);
        }
        let end = start + at_row(&mut self.rows, start) + random.exponential(work);
        ends.insert(ends.partition_point(|other| *other <= end), end);
        Some((start, end))
    }

    /// Takes the work of all the requests that one sample stands for, unless the queue is full.
    pub fn charge(&mut self, now: Micros, work: Micros, scale: u64, plan: &PartPlan) {
        let is_full = self.pile(now) > self.longest_wait(work, plan);
        let all_work = (self.slowed(work) * scale).min(MAX_WORK);
        self.offered = self.offered.saturating_add(all_work);
        let time = all_work.div_ceil(plan.slots);
        let flow = &mut self.flow;
        flow.sample_time = (work * scale / plan.slots).max(flow.sample_time * 15 / 16);
        // A moving average of the load, over about 20 samples or 200 ms.
        let window = (20 * time).max(200 * MS) as f64;
        let load = (flow.load as f64 * window + time as f64 * WHOLE as f64)
            / (window + (now - flow.last_arrival) as f64);
        flow.load = load as u64;
        flow.last_arrival = now;
        if is_full {
            flow.full_until = now + CHANCE_SAMPLES * time;
            flow.owed_refusals = (flow.owed_refusals + 1).min(2 * CHANCE_SAMPLES);
        } else {
            flow.drained_at = flow.drained_at.max(now) + time;
        }
    }

    /// How long the work that has piled up in a sampled run will take.
    fn pile(&self, now: Micros) -> Micros {
        let pile = self.flow.drained_at.saturating_sub(now);
        let by_chance =
            (CHANCE_SAMPLES * self.flow.sample_time).max(2 * self.slowed(self.flow.sample_time));
        // Ignore a pile that chance explains, and count it in full from twice that size.
        pile.min(2 * pile.saturating_sub(by_chance))
    }

    fn longest_wait(&self, work: Micros, plan: &PartPlan) -> Micros {
        plan.queue * self.slowed(work) / plan.slots
    }

    /// When the work of a sample starts and ends, or `None` if the queue is full. Besides any pile,
    /// it waits as in an M/M/c queue under the recent load, with Sakasegawa's approximation of the
    /// chance to wait.
    pub fn sample(
        &mut self,
        now: Micros,
        work: Micros,
        plan: &PartPlan,
        random: &mut Stream,
    ) -> Option<(Micros, Micros)> {
        if self.flow.owed_refusals > 0 {
            self.flow.owed_refusals -= 1;
            return None;
        }
        let slots = plan.slots as f64;
        let longest = self.longest_wait(work, plan);
        let load = (self.flow.load as f64 / WHOLE as f64).min(MAX_STEADY_LOAD);
        let work = self.slowed(work);
        let mut wait = if now < self.flow.full_until { longest } else { self.pile(now) };
        // The first comparison follows from the second, and mostly saves computing the power.
        let chance = random.unit();
        if chance < load && chance < libm::pow(load, libm::sqrt(2.0 * (slots + 1.0)) - 1.0) {
            wait += random.exponential((work as f64 / (slots * (1.0 - load))) as Micros);
        }
        let start = now + wait.min(longest);
        Some((start, start + random.exponential(work)))
    }

    /// How long a request that arrives now waits behind others.
    pub fn delay(&self, now: Micros) -> Micros {
        self.line.starts.back().map_or(0, |start| start.saturating_sub(now)) + self.pile(now)
    }

    /// The number of requests in the queue.
    pub fn waiting(&self, now: Micros, plan: &PartPlan) -> u64 {
        let in_line =
            self.line.starts.len() - self.line.starts.partition_point(|start| *start <= now);
        let in_pile = self.pile(now).saturating_mul(plan.slots) / self.slowed(plan.work[0]).max(1);
        if now < self.flow.full_until {
            plan.queue
        } else {
            in_line as u64 + in_pile.min(plan.queue)
        }
    }
}
