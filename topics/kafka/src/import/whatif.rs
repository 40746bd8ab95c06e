//! The runs that answer “what if” for the user's group: a consumer crashes, one joins, every topic
//! gets twice the partitions, or all consumers restart one by one. Each case runs with the group's
//! protocol and with others.

use super::described::Data;
use crate::World;
use crate::queries::PartitionView;
use crate::settings::{Action, AssignorChoice, InitialGroup, Settings};
use crate::types::*;
use explainer::{Actions, Seconds, Simulation};
use sim::{MS, Micros, SECOND};

/// The time at which each “what if” event, such as a crash, is injected. All consumers are reading
/// by then.
const CHANGE_TIME: Micros = 5 * SECOND;
/// A run is over when no partition has changed hands for this long.
const QUIET_TIME: Micros = 10 * SECOND;
/// The longest simulated time of a run.
const MAX_RUN_TIME: Micros = 3_600 * SECOND;
/// The maximum number of consumers for simulating a rolling deploy. Larger groups take too long,
/// because each restart affects every consumer.
pub const MAX_DEPLOYED: usize = 120;
/// The simulated time per step. After each step, the run checks whether the group has settled.
const STEP_TIME: Micros = 100 * MS;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Case {
    Crash,
    Join,
    Double,
    Deploy,
}

pub const CASES: [Case; 4] = [Case::Crash, Case::Join, Case::Double, Case::Deploy];

/// A rebalance protocol under which the “what if” cases are simulated.
#[derive(Clone, Debug)]
pub struct Plan {
    pub name: &'static str,
    /// The protocol's short name, for column headings.
    pub short: &'static str,
    settings: Settings,
}

/// The result of one run, which is one “what if” case with one protocol.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Outcome {
    /// The total number of partition reassignments in the run.
    pub moved: u32,
    /// How long partitions had no reader in the run: `unread` is the sum over all partitions,
    /// `longest` the longest pause of one partition.
    pub unread: Micros,
    pub longest: Micros,
    pub rebalances: u32,
    /// The time that the group took to settle; `None` if it had not settled within `MAX_RUN_TIME`.
    pub took: Option<Micros>,
}

/// A “what if” simulation in progress.
struct Busy {
    world: World,
    at: Micros,
    /// The partitions that had a reader at `CHANGE_TIME`. `before` is the total partition count at
    /// that time.
    read: Vec<PartitionId>,
    before: usize,
    /// The time at which the group settled; `None` while it is still changing.
    quiet: Option<Micros>,
}

pub struct WhatIf {
    data: Data,
    seed: u64,
    pub plans: Vec<Plan>,
    /// A protocol's index and its simulation snapshot at `CHANGE_TIME`. Each case for that protocol
    /// starts from a clone.
    ready: Option<(usize, World)>,
    busy: Option<Busy>,
    /// The results of the runs that are complete, by protocol and then by case. `None`: the case
    /// cannot be computed.
    pub found: Vec<Option<Outcome>>,
    /// The consumer to kill in the crash scenario.
    pub victim: Option<ConsumerId>,
}

fn name(assignor: AssignorChoice) -> &'static str {
    match assignor {
        AssignorChoice::Range => "range",
        AssignorChoice::RoundRobin => "round robin",
        AssignorChoice::Sticky => "sticky",
        AssignorChoice::CooperativeSticky => "cooperative-sticky",
        AssignorChoice::Uniform => "KIP-848, uniform",
        AssignorChoice::ServerRange => "KIP-848, range",
    }
}

impl WhatIf {
    pub fn new(settings: &Settings, seed: u64, data: &Data) -> WhatIf {
        let mut plans: Vec<Plan> = Vec::new();
        // The protocols are the group's own assignor, cooperative-sticky, and KIP-848.
        for assignor in
            [settings.assignor, AssignorChoice::CooperativeSticky, AssignorChoice::Uniform]
        {
            // Start with a stable group, and keep the producers running for all of `MAX_RUN_TIME`.
            let settings = Settings {
                assignor,
                production_time: Seconds(MAX_RUN_TIME / SECOND),
                initial_group: InitialGroup::Running,
                ..settings.clone()
            };
            if plans.iter().all(|plan| plan.settings.assignor != assignor) {
                let short = if settings.uses_kip_848() { "KIP-848" } else { "cooperative" };
                plans.push(Plan { name: name(assignor), short, settings });
            }
        }
        WhatIf {
            data: data.clone(),
            seed,
            plans,
            ready: None,
            busy: None,
            found: Vec::new(),
            victim: None,
        }
    }

    /// Resumes from results computed by a web worker.
    pub fn resume(&mut self, victim: Option<ConsumerId>, found: Vec<Option<Outcome>>) {
        self.victim = victim;
        self.found = found;
        self.busy = None;
    }

    pub fn runs(&self) -> usize {
        self.plans.len() * CASES.len()
    }

    pub fn progress(&self) -> f64 {
        self.found.len() as f64 / self.runs().max(1) as f64
    }

    pub fn outcome(&self, case: usize, plan: usize) -> Option<&Outcome> {
        self.found.get(plan * CASES.len() + case)?.as_ref()
    }

    /// Computes a small slice of the current run. Returns `false` when all runs are done.
    pub fn step(&mut self) -> bool {
        let done = self.found.len();
        let plan = done / CASES.len();
        let case = done % CASES.len();
        let (Some(plan_of), Some(case)) = (self.plans.get(plan), CASES.get(case)) else {
            return false;
        };
        let Some(mut busy) = self.busy.take() else {
            match &self.ready {
                Some((ready, world)) if *ready == plan => {
                    let world = world.clone();
                    match self.begin(world, *case) {
                        Some(busy) => self.busy = Some(busy),
                        None => self.found.push(None),
                    }
                }
                _ => {
                    let settings = plan_of.settings.for_single_run();
                    let mut world = World::new(&settings, self.seed, &self.data);
                    world.advance(CHANGE_TIME);
                    self.ready = Some((plan, world));
                }
            }
            return true;
        };
        busy.at += STEP_TIME;
        busy.world.advance(busy.at);
        let quiet = busy.is_quiet();
        busy.quiet = if quiet { busy.quiet.or(Some(busy.at)) } else { None };
        let over = busy.quiet.is_some_and(|since| busy.at >= since + QUIET_TIME);
        if over || busy.at >= CHANGE_TIME + MAX_RUN_TIME {
            self.found.push(Some(busy.outcome()));
        } else {
            self.busy = Some(busy);
        }
        self.found.len() < self.runs()
    }

    fn begin(&mut self, mut world: World, case: Case) -> Option<Busy> {
        let reads = |partition: &PartitionId| {
            world
                .partition(*partition)
                .is_some_and(|partition| matches!(partition.holder(), Holder::Reads(_)))
        };
        let read: Vec<PartitionId> = world.cluster().partitions_by_topic().filter(reads).collect();
        let before = world.cluster().partitions.len();
        let acts: Vec<Action> = match case {
            Case::Crash => {
                // If the only consumer crashes, nobody takes over.
                world.consumers().iter().filter(|it| it.is_running()).nth(1)?;
                let most = world
                    .consumers()
                    .iter()
                    .filter(|it| it.is_running())
                    .map(|it| it.claims.len())
                    .max()?;
                let victim = world
                    .consumers()
                    .iter()
                    .find(|it| it.is_running() && it.claims.len() == most)?
                    .id;
                self.victim = self.victim.or(Some(victim));
                vec![Action::Crash(victim.number())]
            }
            Case::Join => vec![Action::Join],
            Case::Double => {
                let read_of = |topic: &&Topic| {
                    topic.partitions.iter().any(|partition| read.contains(partition))
                };
                let grow = |topic: &Topic| {
                    Action::Grow(topic.name.to_string(), topic.partitions.len() as u32)
                };
                world.cluster().topics.iter().filter(read_of).map(grow).collect()
            }
            Case::Deploy if world.consumers().len() > MAX_DEPLOYED => return None,
            Case::Deploy => vec![Action::Deploy],
        };
        if acts.is_empty() || read.is_empty() {
            return None;
        }
        for act in acts {
            world.act(CHANGE_TIME, &act).ok()?;
        }
        Some(Busy { world, at: CHANGE_TIME, read, before, quiet: None })
    }
}

impl Busy {
    /// The partitions that should have a reader after the change: those that had one before it, and
    /// new ones.
    fn partitions(&self) -> impl Iterator<Item = PartitionView<'_>> {
        let new = (self.before..self.world.cluster().partitions.len()).map(PartitionId::from_index);
        self.read.iter().copied().chain(new).filter_map(|partition| self.world.partition(partition))
    }

    fn is_quiet(&self) -> bool {
        let rolling = self.world.deploy.is_under_way();
        !rolling
            && !self.world.system.is_rebalancing()
            && self.partitions().all(|partition| matches!(partition.holder(), Holder::Reads(_)))
    }

    fn outcome(&self) -> Outcome {
        let end = self.quiet.unwrap_or(self.at);
        let mut unread = 0;
        let mut longest = 0;
        for partition in self.partitions() {
            let pauses = partition.history.pauses(CHANGE_TIME, end);
            unread += pauses.total;
            longest = longest.max(pauses.longest);
        }
        let moved = self
            .world
            .observer
            .rebalances
            .iter()
            .filter(|it| it.began >= CHANGE_TIME)
            .map(|it| it.moved)
            .sum();
        let rebalances = self.world.observer.rebalances_since(CHANGE_TIME);
        Outcome {
            moved,
            unread,
            longest,
            rebalances,
            took: self.quiet.map(|quiet| quiet - CHANGE_TIME),
        }
    }
}
