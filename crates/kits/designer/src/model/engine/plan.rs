//! What does not change during a run, worked out once from the design: the scale of sampling, the
//! limits that bound the run, and for each part its speeds and the steps that it takes.
//!
//! Shares and factors are in millionths (`WHOLE`). Arrays of two are indexed by `Op`: reads first,
//! then writes.

use super::calls::Request;
use super::records::Records;
use super::spread;
use crate::model::choices::{Calling, Content, OnWrite, Region, Spread};
use crate::model::design::{Design, Op, Part};
use crate::model::kinds::Kind;
use crate::model::options::Key;
use crate::model::topology::{self, Parts};
use crate::model::units::WHOLE;
use placement::Point;
use sim::zipf;
use sim::{Micros, SECOND};
use std::hash::{Hash, Hasher};
use traffic_control::retrying::backoff::Backoff;

/// How many requests, and how many calls between parts, are simulated in a second at most.
const MAX_REQUESTS: u64 = 3_000;
const MAX_CALLS: u64 = 15_000;
/// A longer run simulates fewer in each second.
const LONGEST_AT_FULL_RATE: Micros = 30 * SECOND;
/// How many records one part keeps at most, and all parts together.
const MAX_RECORDS: u32 = 100_000;
const MAX_RECORDS_IN_ALL: u32 = 300_000;
/// How many simulated messages all queues hold together, to bound the memory of a run.
const MAX_MESSAGES: usize = 100_000;

/// Longer than any run. The bound keeps sums of work within 64 bits.
const LONGEST_WORK: Micros = 200 * SECOND;

/// What a part does with a request after its own work. Each number is a wire.
pub enum Step {
    /// Passes it on over one of these.
    Forward(Vec<usize>),
    Call(usize),
    /// Calls all of these at once, and waits for all answers.
    Together(Vec<usize>),
    /// Reads from a look-aside cache, or updates it after a write. A hit ends the request, and a
    /// failure does not.
    Aside(usize),
}

pub struct PartPlan {
    pub kind: Kind,
    /// The steps of reads and of writes: once for all clients, or at the index of each if some have
    /// arrows of their own.
    pub routes: Vec<[Vec<Step>; 2]>,
    pub work: [Micros; 2],
    pub slots: u64,
    pub queue: u64,
    /// 0 means no timeout.
    pub timeout: Micros,
    pub retries: u8,
    pub backoff: Backoff,
    pub is_aside: bool,
    /// For each machine; 0: no limit.
    pub threads: u64,
    pub pool: u64,
    /// Megabits a second for each machine; 0: no limit.
    pub bandwidth: u64,
    /// For each machine that it may have.
    pub regions: Vec<Option<Region>>,
    /// The points of a cache's machines, if it has a ring.
    pub ring: Vec<Point>,
    /// For a queue, at the index of each clients: the databases and stores that their messages are
    /// written to.
    pub written_later: Vec<Parts>,
    pub clients: Option<Clients>,
}

pub struct Clients {
    pub rate: u64,
    pub writes: u64,
    pub distance: Micros,
    pub bytes: u64,
    /// In millionths.
    pub effort: u64,
    pub is_immutable: bool,
    /// For reads and for writes: whether the bytes are in an object store, so that other parts keep
    /// only their address.
    pub has_files: [bool; 2],
    pub popularity: zipf::WithTail,
}

pub struct Plan {
    pub design: Design,
    pub seed: u64,
    pub scale: u64,
    pub parts: Vec<PartPlan>,
    pub records: Records,
    pub keys: u32,
    pub cost_of_bytes: u64,
    pub max_records: u32,
    /// For each queue.
    pub max_messages: usize,
    /// Beyond this many simulated calls in a second, nothing is retried or delivered. This bounds
    /// the time of a run.
    pub max_calls: u64,
    /// Beyond this many unanswered simulated calls, further ones are refused. This bounds its
    /// memory.
    pub max_open_calls: u64,
}

/// All the rest follows from these.
impl Hash for Plan {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.design, self.seed, self.scale).hash(state);
    }
}

/// Whether a part of this kind stores data, so that reads of it can be stale.
pub fn has_versions(kind: Kind) -> bool {
    matches!(kind, Kind::Database | Kind::Store)
}

/// The calls a second that a design makes at most, without retries.
fn calls(design: &Design) -> u64 {
    let [reads, writes] = Op::BOTH.map(|op| topology::visits(design, op));
    let of_part = |(index, part): (usize, &Part)| {
        let share = part.get(Key::Writes);
        part.get(Key::Rate) * ((reads[index] - 1) * (WHOLE - share) + (writes[index] - 1) * share)
            / WHOLE
    };
    // A message that spawns `s` others makes 1 / (1 − s) in all.
    let spawn =
        design.parts.iter().map(|part| part.get(Key::Spawn)).fold(0, u64::max).min(WHOLE * 9 / 10);
    design.parts.iter().enumerate().map(of_part).sum::<u64>() * WHOLE / (WHOLE - spawn)
}

/// The smallest scale at which a run is quick. A surge may take twice the usual time.
pub fn usual_scale(design: &Design) -> u64 {
    let surges = design.surges().map(|factor| factor / 2);
    let peak = surges.fold(WHOLE, u64::max) * design.length().max(LONGEST_AT_FULL_RATE)
        / LONGEST_AT_FULL_RATE;
    let by_requests = (design.rate() * peak).div_ceil(MAX_REQUESTS * WHOLE);
    by_requests.max((calls(design) * peak).div_ceil(MAX_CALLS * WHOLE)).max(1)
}

impl Plan {
    pub fn new(design: &Design, seed: u64, scale: u64) -> Plan {
        let keys = design.parts.iter().map(|part| part.get(Key::Keys) as u32).fold(1, u32::max);
        let keeps_records =
            |part: &&Part| has_versions(part.kind) || matches!(part.kind, Kind::Cache | Kind::Cdn);
        let keepers = design.parts.iter().filter(keeps_records).count().max(1);
        let max_records = MAX_RECORDS.min(MAX_RECORDS_IN_ALL / keepers as u32);
        Plan {
            design: design.clone(),
            seed,
            scale,
            parts: (0..design.parts.len()).map(|part| PartPlan::new(design, part)).collect(),
            records: Records::new(keys, keys.div_ceil(max_records).max(scale as u32)),
            keys,
            max_records,
            cost_of_bytes: design.cost_of_bytes(),
            max_messages: MAX_MESSAGES
                / design.parts.iter().filter(|part| part.kind == Kind::Queue).count().max(1),
            max_calls: 20_000 + 8 * calls(design) / scale,
            max_open_calls: 40_000.max(3 * calls(design) / scale),
        }
    }

    pub fn steps(&self, part: usize, request: &Request) -> &[Step] {
        &self.parts[part].routes[self.parts[part].route(request)][request.op as usize]
    }

    pub fn sender(&self, request: &Request) -> Option<&Clients> {
        self.parts[usize::from(request.clients)].clients.as_ref()
    }

    pub fn is_immutable(&self, request: &Request) -> bool {
        self.sender(request).is_some_and(|clients| clients.is_immutable)
    }

    /// The bytes that a request brings through a part.
    pub fn bytes(&self, part: usize, request: &Request) -> u64 {
        let keeps_address = matches!(self.parts[part].kind, Kind::Database | Kind::Queue);
        self.sender(request)
            .filter(|clients| !(keeps_address && clients.has_files[request.op as usize]))
            .map_or(0, |clients| clients.bytes)
    }

    /// How long a request keeps a slot busy on average: for its work or for its bytes, whichever
    /// takes longer.
    pub fn work(&self, part: usize, request: &Request) -> Micros {
        let part_plan = &self.parts[part];
        let feels_effort = matches!(part_plan.kind, Kind::Service | Kind::Workers | Kind::Database);
        let effort = match self.sender(request) {
            Some(clients) if feels_effort => clients.effort,
            _ => WHOLE,
        };
        // Bits divided by megabits a second are microseconds. Each slot has an equal share of the
        // link.
        let bits = 8 * self.bytes(part, request);
        let sending = (bits * part_plan.slots).checked_div(part_plan.bandwidth).unwrap_or(0);
        (part_plan.work[request.op as usize] * effort / WHOLE).max(sending).min(LONGEST_WORK)
    }

    /// The time that a request needs at a part and behind it, on average, if nothing has to wait.
    pub fn least_time(&self, part: usize, request: &Request) -> Micros {
        let behind = |wire: &usize| self.least_time(self.design.wires[*wire].to, request);
        let of_step = |step: &Step| match step {
            Step::Call(wire) | Step::Aside(wire) => Some(behind(wire)),
            Step::Forward(wires) => {
                wires.iter().map(|wire| self.work(self.design.wires[*wire].to, request)).min()
            }
            Step::Together(wires) => wires.iter().map(behind).max(),
        };
        self.work(part, request)
            + self.steps(part, request).iter().filter_map(of_step).sum::<Micros>()
    }

    /// Converts a time such as a TTL for use with a record. A record sees its keys' requests `size
    /// / scale` times as often as one key really does, so the time is scaled by the inverse.
    pub fn stretched(&self, time: Micros, record: u32) -> Micros {
        time.saturating_mul(self.scale).min(Micros::MAX / 2) / u64::from(self.records.size(record))
    }
}

impl PartPlan {
    /// An index into `routes`.
    pub fn route(&self, request: &Request) -> usize {
        usize::from(request.clients) % self.routes.len()
    }

    pub fn spans_regions(&self) -> bool {
        matches!(self.regions[..], [first, second, ..] if first != second)
    }

    fn new(design: &Design, index: usize) -> PartPlan {
        let part = &design.parts[index];
        let get_or = |key: Key, otherwise: u64| {
            if part.kind.spec(key).is_some() { part.get(key) } else { otherwise }
        };
        let written_later = if part.kind == Kind::Queue {
            (0..design.parts.len()).map(|clients| written_behind(design, index, clients)).collect()
        } else {
            Vec::new()
        };
        PartPlan {
            kind: part.kind,
            routes: routes(design, index),
            work: [part.get(Key::Work), get_or(Key::WriteWork, part.get(Key::Work))],
            slots: part.get(Key::Slots).max(1),
            queue: get_or(Key::Queue, 10_000),
            timeout: part.get(Key::Timeout),
            retries: part.get(Key::Retries) as u8,
            backoff: part.chosen(),
            threads: part.get(Key::Threads),
            pool: part.get(Key::Pool),
            bandwidth: part.get(Key::Bandwidth),
            regions: (0..part.max_machines().max(1) as usize)
                .map(|machine| part.region_of(machine))
                .collect(),
            ring: if part.chosen::<Spread>() == Spread::Ring {
                spread::ring(part)
            } else {
                Vec::new()
            },
            is_aside: topology::is_aside(design, index),
            written_later,
            clients: (part.kind == Kind::Clients).then(|| Clients {
                rate: part.get(Key::Rate),
                writes: part.get(Key::Writes),
                distance: part.get(Key::Distance),
                bytes: part.get(Key::Bytes),
                effort: part.get(Key::Effort),
                is_immutable: part.chosen::<Content>() == Content::Immutable,
                has_files: Op::BOTH.map(|op| design.leads_to(index, op, Kind::Store)),
                popularity: zipf::WithTail::new(
                    part.get(Key::Keys) as u32,
                    part.get(Key::Skew) as f64 / WHOLE as f64,
                ),
            }),
        }
    }
}

/// The databases and stores that the writes of these clients reach from a part.
fn written_behind(design: &Design, part: usize, clients: usize) -> Parts {
    let reached = topology::reach(design, part, &|wire| wire.is_taken_by(clients, Op::Write));
    topology::set_of(
        topology::members(reached).filter(|other| has_versions(design.parts[*other].kind)),
    )
}

/// See `PartPlan::routes`.
fn routes(design: &Design, part: usize) -> Vec<[Vec<Step>; 2]> {
    let is_same_for_all = |op| {
        design.wires_from(part).all(|wire| {
            design.clients().all(|clients| wire.is_taken_by(clients, op) == wire.carries(op))
        })
    };
    let route = |clients| Op::BOTH.map(|op| steps(design, part, clients, op));
    if Op::BOTH.into_iter().all(is_same_for_all) {
        vec![route(design.clients().next().unwrap_or(0))]
    } else {
        (0..design.parts.len()).map(route).collect()
    }
}

/// What a part does with the reads or the writes of these clients. A read asks the look-aside
/// caches first. A write updates them last, unless they keep their old copies.
fn steps(design: &Design, part: usize, clients: usize, op: Op) -> Vec<Step> {
    let kind = design.parts[part].kind;
    let wires = || {
        (0..design.wires.len()).filter(|wire| {
            design.wires[*wire].from == part && design.wires[*wire].is_taken_by(clients, op)
        })
    };
    if kind == Kind::Queue || wires().next().is_none() {
        return Vec::new();
    }
    if !topology::calls_all(&design.parts[part]) {
        return vec![Step::Forward(wires().collect())];
    }
    let is_aside = |wire: &usize| topology::is_aside(design, design.wires[*wire].to);
    let is_involved = |wire: &usize| {
        op == Op::Read || design.parts[design.wires[*wire].to].chosen::<OnWrite>() != OnWrite::Keep
    };
    let caches = wires().filter(is_aside).filter(is_involved).map(Step::Aside);
    let others: Vec<_> = wires().filter(|wire| !is_aside(wire)).collect();
    let others = match design.parts[part].chosen() {
        Calling::InParallel if others.len() > 1 => vec![Step::Together(others)],
        _ => others.into_iter().map(Step::Call).collect(),
    };
    if op == Op::Read {
        caches.chain(others).collect()
    } else {
        others.into_iter().chain(caches).collect()
    }
}
