//! The discrete-event simulation that sends requests through a design.
//!
//! Clients send *requests*. Each visit of a request to a machine is a *call* (`calls`): it queues
//! for a slot, is worked on (`work`), and then makes *attempts* to call the parts behind it
//! (`attempts`). [`Plan`] holds what is fixed during a run and [`State`] what changes; most modules
//! add methods to `State`.
//!
//! Up to a few thousand requests a second, every request is simulated: this is a *full* run. Above,
//! the run is *sampled*: one request stands for `scale` real ones. It brings the work of all of
//! them to a machine, and has the latency of one (`machine`).

mod attempts;
mod bottleneck;
mod calls;
mod clients;
mod copies;
mod data;
mod faults;
mod fills;
mod holding;
mod judging;
mod machine;
mod messages;
mod network;
mod node;
mod plan;
mod prediction;
mod records;
mod routing;
mod rows;
mod scaling;
mod spread;
mod tally;
mod tracing;
mod unstored;
mod work;

use super::choices::Breaking;
use super::design::{Design, Fault, Trouble, Wire};
use super::kinds::Kind;
use super::report::{Bottleneck, Figures, Health, KeyGroup, MachineState, Role, Second, Trace};
use super::topology;
use super::units::WHOLE;
use calls::Call;
use derive_where::derive_where;
use holding::{ResourcePool, ResourcePoolId};
use node::Node;
use plan::Plan;
use sim::random::{Stream, stream};
use sim::{CowVec, Micros, Queue, SECOND};
use std::collections::BTreeMap;
use std::rc::Rc;
use tally::Tally;
use tracing::Tracing;
use traffic_control::retrying::breaker::{Breaker, Config, Library, Trip};

/// What the engine leaves out, for About.
pub const SIMPLIFIED: &[&str] = &[
    "Requests arrive at random, and the times of work are exponentially distributed. The default \
     speeds are round numbers, not measurements of a product. The network within a region takes \
     no time and loses nothing.",
    "A service’s slot is busy only during its own work, and its thread until it answers. In \
     format 1, threads have no limit. A parallel call waits for all answers, even after a \
     failure. Each retry draws its time of work anew.",
    "Above 3,000 requests a second, or fewer if each makes many calls or a surge is planned, the \
     run is sampled: one simulated request stands for several, and its wait comes from queueing \
     theory and the work that has piled up. Rare events are then counted in multiples of the \
     scale, or missed.",
    "In ten designs of 20,000 to 100,000 requests a second, a sampled run is within 15% of a full \
     run’s median latency, 3 points of its hit ratio, 4 points of its errors, and a factor of 2 \
     of its stale reads and lost writes. Its p99 is within 10% while all machines have room, but \
     can be off by a factor of 2 or more near full load.",
    "Caches start warm, and with no stale copy. The machines of a cache share one eviction \
     policy. All clients ask for the same keys. Beyond 100,000 keys, neighbouring keys are \
     grouped, so an emptied cache refills too quickly.",
    "A database keeps no log for each machine: a replica is behind by a fixed lag plus its queue. \
     A failover loses the writes of that time, and the old primary returns as a replica. Later \
     reads do not miss lost writes. A synchronous write waits one lag for the running replicas, \
     and not at all if none runs. A restarted replica is up to date at once.",
    "A queue orders its messages as the classic queue of its explainer does. Its workers take one \
     message for each slot, and there are no dead letters. All queues together hold at most \
     100,000 simulated messages. A CDN is one cache with a time to live: it has neither the edges \
     nor the HTTP rules of its topic.",
    "A balancer skips a crashed machine at once. Other callers notice a crash after a second, \
     except that nobody notices a crashed machine of a service that has no balancer.",
    "A balancer does not notice that a region is cut off. Autoscaling never removes a machine. \
     The prices are round figures for machines, sent bytes and one month’s uploads.",
    "A request counts when it ends, so latencies near the length of the run come out too low. A \
     goal for latency also counts those that have waited for over a second and are still \
     unanswered.",
    "Retries stop for the rest of a second once they have made about eight times the usual calls.",
];

/// As in the explainer of retries: opossum, which opens for 3 s if more than half of the calls of
/// 10 s have failed.
const BREAKER: Config = Config {
    library: Library::Opossum,
    trip: Trip::Rate { percent: 50, volume: 10, buckets: 10, bucket_ms: 1_000 },
    open_ms: (3_000, 3_000),
    successes_to_close: 1,
};
const MAX_SCALE: u64 = 1_000_000;

#[derive(Clone, Copy, Hash)]
enum Event {
    /// The clients with this part index send their next request.
    Request(u32),
    /// This call has crossed the network.
    Arrives(u32),
    /// This call gets the thread that it has waited for.
    ThreadFree(u32, ResourcePoolId),
    /// This attempt gets the connection that it has waited for.
    ConnectionFree(calls::Caller, ResourcePoolId),
    /// A machine has finished its own work on this call.
    Worked(u32),
    /// The backoff of this call is over.
    Retry(u32),
    /// The next of `State::fills` is due.
    Fill,
    /// The oldest attempt of this part may have timed out.
    Deadline(u32),
    /// A slot of the workers with this part index can take the next message.
    WorkerSlotFree(u32),
    /// The number is an index into `State::faults`.
    FaultBegins(u32),
    FaultEnds(u32),
    Failover {
        part: u8,
        primary: u16,
    },
    MachinesStart {
        part: u8,
        count: u16,
    },
    SecondEnds,
}

#[derive(Clone)]
#[derive_where(Hash)]
struct State {
    now: Micros,
    events: Queue<Event>,
    fills: Queue<fills::Fill>,
    nodes: Vec<Node>,
    /// For each wire.
    breakers: Vec<Option<Breaker>>,
    /// For each wire, a bit for each write that has been carried out at its end.
    written: Vec<Vec<u64>>,
    unstored: unstored::UnstoredWrites,
    /// The pools of threads and connections.
    stocks: BTreeMap<ResourcePoolId, ResourcePool>,
    network: network::Network,
    /// When a fault last began or ended, or machines started.
    changed_at: Micros,
    /// An arena of calls. A call's id is its index, and `free_calls` lists the ids that can be
    /// reused.
    calls: Vec<Call>,
    free_calls: Vec<u32>,
    /// The number of the latest attempt.
    attempts: u32,
    /// The version of the latest write.
    versions: u32,
    faults: Vec<Fault>,
    active_faults: Vec<u32>,
    /// The share of requests that ask for the hot key, in millionths.
    hot: u64,
    /// The factor by which a fault multiplies the clients' rates, in millionths.
    load: u64,
    /// Clients have their own generator, so that all designs get the same requests.
    arrivals: Stream,
    random: Stream,
    tally: Tally,
    tracing: Tracing,
    #[derive_where(skip)]
    log: Vec<(Micros, String)>,
    can_run: bool,
}

#[derive(Clone, Hash)]
pub struct Engine {
    plan: Rc<Plan>,
    /// Clones share it until one of them advances.
    state: Rc<State>,
}

impl Engine {
    /// A run with warm caches and the design's faults ahead. A design that cannot run sends no
    /// requests.
    pub fn new(design: &Design, seed: u64) -> Engine {
        Engine::with_scale(design, seed, plan::usual_scale(design))
    }

    /// A run in which each simulated request stands for `scale` real ones. At 1, it is a full run.
    pub fn with_scale(design: &Design, seed: u64, scale: u64) -> Engine {
        let plan = Plan::new(design, seed, scale.clamp(1, MAX_SCALE));
        let breaker = |wire: &Wire| {
            (design.parts[wire.from].chosen::<Breaking>() == Breaking::On)
                .then(|| Breaker::new(BREAKER))
        };
        let mut state = State {
            now: 0,
            events: Queue::default(),
            fills: Queue::default(),
            nodes: (0..design.parts.len()).map(|part| Node::new(&plan, part)).collect(),
            breakers: design.wires.iter().map(breaker).collect(),
            written: vec![Vec::new(); design.wires.len()],
            unstored: Default::default(),
            stocks: BTreeMap::new(),
            network: Default::default(),
            changed_at: 0,
            calls: Vec::new(),
            free_calls: Vec::new(),
            attempts: 0,
            versions: 0,
            faults: Vec::new(),
            active_faults: Vec::new(),
            hot: 0,
            load: WHOLE,
            arrivals: stream(seed, "arrivals"),
            random: stream(seed, "work"),
            tally: Tally::new(design),
            tracing: Tracing::default(),
            log: Vec::new(),
            can_run: !topology::problems(design).iter().any(|problem| problem.stops),
        };
        state.build_pools(&plan);
        for part in 0..design.parts.len() {
            state.link_replicas(&plan, part);
        }
        state.events.schedule(SECOND, Event::SecondEnds);
        for fault in &design.faults {
            let id = state.add_fault(fault.clone());
            state.events.schedule(fault.at, Event::FaultBegins(id));
        }
        state.restart_clients(&plan);
        Engine { plan: Rc::new(plan), state: Rc::new(state) }
    }

    pub fn design(&self) -> &Design {
        &self.plan.design
    }

    pub fn now(&self) -> Micros {
        self.state.now
    }

    /// How many real requests each simulated one stands for.
    pub fn scale(&self) -> u64 {
        self.plan.scale
    }

    pub fn advance(&mut self, to: Micros) {
        if to < self.now() {
            return;
        }
        let plan = &*self.plan;
        let state = Rc::make_mut(&mut self.state);
        while let Some((at, event)) = state.events.pop(to) {
            state.now = at;
            match event {
                Event::Request(part) => state.send_request(plan, part as usize),
                Event::Arrives(call) => state.ask_for_thread(plan, call),
                Event::ThreadFree(call, stock) => state.get_thread(plan, call, stock),
                Event::ConnectionFree(caller, stock) => state.get_connection(plan, caller, stock),
                Event::MachinesStart { part, count } => {
                    state.start_machines(plan, part.into(), count.into())
                }
                Event::Worked(call) => state.worked(plan, call),
                Event::Retry(call) => state.retry(plan, call),
                Event::Fill => {
                    if let Some((_, fill)) = state.fills.pop(at) {
                        state.finish_fill(plan, fill);
                    }
                }
                Event::Deadline(part) => state.time_out(plan, part as usize),
                Event::WorkerSlotFree(part) => state.free_worker_slot(plan, part as usize),
                Event::FaultBegins(fault) => state.begin_fault(plan, fault),
                Event::FaultEnds(fault) => state.end_fault(plan, fault),
                Event::Failover { part, primary } => {
                    state.fail_over(plan, part.into(), primary.into())
                }
                Event::SecondEnds => {
                    state.close_second(plan);
                    state.order_machines(plan);
                    state.deliver(plan, |_, _| true);
                    state.events.schedule(at + SECOND, Event::SecondEnds);
                }
            }
        }
        state.now = to;
    }

    /// Starts a fault now, on top of the design's faults. The scale stays, so a higher load takes
    /// longer to compute.
    pub fn inject(&mut self, trouble: &Trouble, lasts: Option<Micros>) -> Result<(), String> {
        let fault = Fault { at: 0, trouble: trouble.clone(), lasts };
        topology::check_trouble(self.design(), trouble)?;
        super::text::check_ranges(&fault)?;
        let state = Rc::make_mut(&mut self.state);
        let id = state.add_fault(fault);
        state.begin_fault(&self.plan, id);
        Ok(())
    }

    /// The figures of the run so far.
    pub fn totals(&self) -> Figures {
        self.state.totals(&self.plan)
    }

    /// The answers and latencies of one kind of request so far.
    pub fn totals_of(&self, clients: usize) -> Figures {
        self.state.tally.totals_of(clients)
    }

    /// The whole seconds so far.
    pub fn seconds(&self) -> &CowVec<Second> {
        &self.state.tally.seconds
    }

    /// The last whole second. In the first second: what has happened so far, as rates a second.
    pub fn recent(&self) -> Second {
        self.seconds()
            .last()
            .cloned()
            .unwrap_or_else(|| self.state.running_second(&self.plan, self.now()))
    }

    /// The machines of a part, now.
    pub fn machines(&self, part: usize) -> Vec<MachineState> {
        let Some(node) = self.state.nodes.get(part) else { return Vec::new() };
        let is_database = self.plan.parts[part].kind == Kind::Database;
        let database = if is_database { node.data.as_ref() } else { None };
        let state = |(index, machine): (usize, &machine::Machine)| MachineState {
            health: match machine.crashed_at {
                Some(_) => Health::Crashed,
                None if machine.slowness > WHOLE => Health::Slow,
                None => Health::Running,
            },
            role: database.map_or(Role::Plain, |data| {
                let shard = index / data.copies;
                if data.shards[shard].primary == index {
                    Role::Primary { shard }
                } else {
                    Role::Replica { shard }
                }
            }),
            load: if self.now() < SECOND {
                self.state.running_load(&self.plan, part, index, self.now())
            } else {
                machine.load
            },
            waiting: machine.waiting(self.now(), &self.plan.parts[part]),
        };
        node.machines.iter().enumerate().map(state).collect()
    }

    /// What a cache or a CDN holds now: its keys in at most `count` groups of equal size, the most
    /// popular first.
    pub fn key_groups(&self, part: usize, count: u32) -> Vec<KeyGroup> {
        let copies = self.state.nodes.get(part).and_then(|node| node.copies.as_ref());
        copies.map_or(Vec::new(), |copies| copies.key_groups(&self.plan, count))
    }

    /// The bottleneck of the last whole second.
    pub fn bottleneck(&self) -> Option<Bottleneck> {
        self.state.tally.last_finding.as_ref().map(|finding| finding.bottleneck.clone())
    }

    /// The bottleneck of the worst second so far.
    pub fn worst_bottleneck(&self) -> Option<Bottleneck> {
        self.state.tally.worst_finding.as_ref().map(|finding| finding.bottleneck.clone())
    }

    /// About five reads and five writes of each second, in the order in which they ended.
    pub fn traces(&self) -> &CowVec<Trace> {
        &self.state.tracing.finished
    }

    /// Faults, their ends and failovers so far, each as a sentence.
    pub fn log(&self) -> &[(Micros, String)] {
        &self.state.log
    }
}
