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
struct Trial {
    world: World,
    at: Micros,
    /// The partitions that had a reader at `CHANGE_TIME`.
    read: Vec<PartitionId>,
    /// The number of all partitions at that time.
    partitions_before: usize,
    /// The time at which the group settled; `None` while it is still changing.
    quiet_since: Option<Micros>,
}

/// Computes all runs, in small steps, so that the page stays responsive.
pub struct WhatIf {
    data: Data,
    seed: u64,
    pub plans: Vec<Plan>,
    /// A protocol's index and its simulation snapshot at `CHANGE_TIME`. Each case for that protocol
    /// starts from a clone.
    ready: Option<(usize, World)>,
    trial: Option<Trial>,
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
            trial: None,
            found: Vec::new(),
            victim: None,
        }
    }

    /// Resumes from results computed by a web worker.
    pub fn resume(&mut self, victim: Option<ConsumerId>, found: Vec<Option<Outcome>>) {
        self.victim = victim;
        self.found = found;
        self.trial = None;
    }

    /// The number of runs in all.
    pub fn runs(&self) -> usize {
        self.plans.len() * CASES.len()
    }

    pub fn progress(&self) -> f64 {
        self.found.len() as f64 / self.runs().max(1) as f64
    }

    /// `case` indexes `CASES`, and `plan` indexes `plans`.
    pub fn outcome(&self, case: usize, plan: usize) -> Option<&Outcome> {
        self.found.get(plan * CASES.len() + case)?.as_ref()
    }

    /// Computes a small slice of the current run. Returns `false` when all runs are done.
    pub fn step(&mut self) -> bool {
        let plan_index = self.found.len() / CASES.len();
        let case = CASES[self.found.len() % CASES.len()];
        let Some(plan) = self.plans.get(plan_index) else { return false };

        if let Some(mut trial) = self.trial.take() {
            trial.advance();
            if trial.is_over() {
                self.found.push(Some(trial.outcome()));
            } else {
                self.trial = Some(trial);
            }
            return self.found.len() < self.runs();
        }

        match &self.ready {
            Some((ready_plan, world)) if *ready_plan == plan_index => {
                self.trial = self.begin(world.clone(), case);
                if self.trial.is_none() {
                    self.found.push(None);
                }
            }
            _ => {
                let mut world = World::new(&plan.settings.for_single_run(), self.seed, &self.data);
                world.advance(CHANGE_TIME);
                self.ready = Some((plan_index, world));
            }
        }
        true
    }

    /// Makes a case happen in a world. `None` if it cannot be computed for this group.
    fn begin(&mut self, mut world: World, case: Case) -> Option<Trial> {
        let has_reader = |id: &PartitionId| {
            world.partition(*id).is_some_and(|partition| partition.holder().reader().is_some())
        };
        let read: Vec<PartitionId> =
            world.cluster().partitions_by_topic().filter(has_reader).collect();
        let partitions_before = world.cluster().partitions.len();

        let actions: Vec<Action> = match case {
            Case::Crash => {
                let victim = busiest_of_several(&world)?;
                self.victim.get_or_insert(victim);
                vec![Action::Crash(victim.number())]
            }
            Case::Join => vec![Action::Join],
            Case::Double => {
                let is_read = |topic: &&Topic| topic.partitions.iter().any(|id| read.contains(id));
                let grow = |topic: &Topic| {
                    Action::Grow(topic.name.to_string(), topic.partitions.len() as u32)
                };
                world.cluster().topics.iter().filter(is_read).map(grow).collect()
            }
            Case::Deploy if world.consumers().len() > MAX_DEPLOYED => return None,
            Case::Deploy => vec![Action::Deploy],
        };
        if actions.is_empty() || read.is_empty() {
            return None;
        }

        for action in actions {
            world.act(CHANGE_TIME, &action).ok()?;
        }
        Some(Trial { world, at: CHANGE_TIME, read, partitions_before, quiet_since: None })
    }
}

/// The first of the running consumers with the most partitions. `None` if fewer than two run,
/// because nobody could take over from it.
fn busiest_of_several(world: &World) -> Option<ConsumerId> {
    let running = || world.consumers().iter().filter(|consumer| consumer.is_running());
    if running().count() < 2 {
        return None;
    }
    let most = running().map(|consumer| consumer.claims.len()).max()?;
    Some(running().find(|consumer| consumer.claims.len() == most)?.id)
}

impl Trial {
    fn advance(&mut self) {
        self.at += STEP_TIME;
        self.world.advance(self.at);
        self.quiet_since = if self.is_quiet() { self.quiet_since.or(Some(self.at)) } else { None };
    }

    fn is_over(&self) -> bool {
        let has_settled = self.quiet_since.is_some_and(|since| self.at >= since + QUIET_TIME);
        has_settled || self.at >= CHANGE_TIME + MAX_RUN_TIME
    }

    /// The partitions that should have a reader after the change: those that had one before it, and
    /// new ones.
    fn partitions(&self) -> impl Iterator<Item = PartitionView<'_>> {
        let new = (self.partitions_before..self.world.cluster().partitions.len())
            .map(PartitionId::from_index);
        self.read.iter().copied().chain(new).filter_map(|partition| self.world.partition(partition))
    }

    fn is_quiet(&self) -> bool {
        !self.world.deploy.is_under_way()
            && !self.world.system.is_rebalancing()
            && self.partitions().all(|partition| partition.holder().reader().is_some())
    }

    fn outcome(&self) -> Outcome {
        let end = self.quiet_since.unwrap_or(self.at);
        let mut unread = 0;
        let mut longest = 0;
        for partition in self.partitions() {
            let pauses = partition.history.pauses(CHANGE_TIME, end);
            unread += pauses.total;
            longest = longest.max(pauses.longest);
        }

        let observer = &self.world.observer;
        let caused = observer.rebalances.iter().filter(|rebalance| rebalance.began >= CHANGE_TIME);
        Outcome {
            moved: caused.map(|rebalance| rebalance.moved).sum(),
            unread,
            longest,
            rebalances: observer.rebalances_since(CHANGE_TIME),
            took: self.quiet_since.map(|since| since - CHANGE_TIME),
        }
    }
}
