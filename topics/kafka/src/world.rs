//! One run: the system, its observer, and the operator's deploy.

use crate::deploy::Deploy;
use crate::import::Data;
use crate::measured::ScriptId;
use crate::observer::history::{OwnershipEntry, PartitionHistory};
use crate::observer::records::RecordStatus;
use crate::observer::{Observation, Observer};
use crate::settings::{Action, InitialGroup, Settings};
use crate::system::System;
use crate::system::cluster::Partition;
use crate::system::network::{Alarm, Message};
use crate::system::report::Report;
use crate::types::{ConsumerId, Record};
use explainer::{Event, Names, Simulation};
use sim::{MS, Micros, SECOND};
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// The time between two samples of the lag.
const LAG_INTERVAL: Micros = 500 * MS;
/// The longest time that a group gets to become stable before the run begins.
const MAX_WARM_UP: Micros = 120 * SECOND;
const WARM_UP_STEP: Micros = 100 * MS;

/// What never changes during a run, besides the settings.
pub struct Setup {
    pub seed: u64,
    /// Whether the group is one that the reader has pasted.
    pub is_pasted: bool,
    /// Short names for its members.
    pub pasted_names: Vec<String>,
    pub names: Names,
}

#[derive(Clone)]
pub struct World {
    pub setup: Rc<Setup>,
    pub system: System,
    pub observer: Observer,
    pub rollout: Deploy,
    /// The same run under other protocols or with other ways to deploy, if they are shown side by
    /// side.
    pub rivals: Vec<World>,
    /// The time up to which the simulation has run.
    pub now: Micros,
    pub(super) script: ScriptId,
}

impl Hash for World {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.system, &self.observer, &self.rollout).hash(state);
        self.rivals.iter().for_each(|rival| rival.hash(state));
    }
}

impl Simulation for World {
    type Settings = Settings;
    type Action = Action;
    type Data = Data;

    fn new(settings: &Settings, seed: u64, data: &Data) -> World {
        World::named(settings, seed, data, &Names::default())
    }

    fn named(settings: &Settings, seed: u64, data: &Data, names: &Names) -> World {
        let pasted = data.group.as_deref();
        let pasted_names = pasted.map(|group| group.names()).unwrap_or_default();
        let mut world = World {
            setup: Rc::new(Setup {
                seed,
                is_pasted: pasted.is_some(),
                pasted_names,
                names: names.clone(),
            }),
            system: System::new(Rc::new(settings.clone()), seed, pasted),
            observer: Observer::default(),
            rollout: Deploy::default(),
            rivals: Vec::new(),
            now: 0,
            script: ScriptId::new(settings, seed),
        };
        world.observe().add_partitions();
        world.observe().add_clients();
        if settings.initial_group == InitialGroup::Running {
            world.warm_up(data);
        }
        world.system.start_traffic();
        world.finish_effects();
        world.set_alarm(LAG_INTERVAL, Alarm::SampleLag);
        world.observe().caption_opening();
        world.rivals = world.new_rivals(data);
        world
    }

    fn advance(&mut self, to: Micros) {
        while let Some(report) = self.system.run_until(to) {
            match report {
                Report::Alarm(Alarm::SampleLag) => self.sample_lag(),
                Report::Alarm(Alarm::ContinueDeploy) => self.continue_deploy(),
                report => self.observe().record(report),
            }
        }
        self.now = to;
        self.rivals.iter_mut().for_each(|rival| rival.advance(to));
    }

    /// The current estimate of when all activity in the run will have finished.
    fn settled(&self) -> Micros {
        let own =
            self.settled_without_sampling(self.system.net.queue.next_at().unwrap_or(self.now));
        let all = self.rivals.iter().map(World::settled).fold(own, Micros::max);
        if self.awaits_compared_deploy() { all.max(self.now + SECOND) } else { all }
    }

    #[expect(
        clippy::misnamed_getters,
        reason = "readers get the events with names, not those with ids"
    )]
    fn events(&self) -> &[Event] {
        &self.observer.captions
    }

    /// Checkpoints share the old records. If those counted for each of them, a long run would keep
    /// few, and seek slowly.
    fn bytes(&self, earlier: &World) -> usize {
        /// The most entries at the end of a log or an ownership history that an append copies.
        const COPIED_RECORDS: usize = 128;
        let System { producers, consumers, net, coordinator, second_group, .. } = &self.system;
        let Observer { messages, invariants, events, .. } = &self.observer;
        let mut bytes = sim::estimated_bytes(&(
            producers,
            consumers,
            net,
            coordinator,
            second_group,
            messages,
            invariants,
            events,
        ));
        for (id, part) in (0..).zip(self.partitions()) {
            let old = earlier.part(id);
            let added = part.log.len().saturating_sub(old.map_or(0, |old| old.log.len()));
            let copied = if added == 0 { 0 } else { part.log.len().min(COPIED_RECORDS) };
            bytes += size_of::<Partition>() + size_of::<PartitionHistory>();
            bytes += (added + copied) * size_of::<Record>() + added * size_of::<RecordStatus>();
            if old.is_none_or(|old| old.history.holds.len() != part.history.holds.len()) {
                bytes += part.history.holds.len().min(COPIED_RECORDS) * size_of::<OwnershipEntry>();
            }
        }
        self.rivals
            .iter()
            .zip(&earlier.rivals)
            .fold(bytes, |sum, (rival, old)| sum + rival.bytes(old))
    }
}

impl World {
    pub(super) fn observe(&mut self) -> Observation<'_> {
        self.observer.of(&self.system, &self.setup)
    }

    /// Delivers a message from outside, such as a fault, with its immediate effects.
    pub(super) fn tell(&mut self, message: Message) {
        self.system.net.tell(message);
        self.finish_effects();
    }

    fn finish_effects(&mut self) {
        while let Some(report) = self.system.finish_effects() {
            self.observe().record(report);
        }
    }

    pub(super) fn set_alarm(&mut self, at: Micros, alarm: Alarm) {
        self.system.net.schedule(at, Message::Alarm(alarm));
    }

    /// Adds a consumer, and starts it.
    pub(super) fn add_consumer(&mut self, topics: Vec<u16>) -> ConsumerId {
        let who = self.system.add_consumer(topics, self.setup.is_pasted);
        self.observe().add_clients();
        self.system.start_consumer(self.system.net.now(), who);
        who
    }

    /// Lets the group become stable before the run begins.
    fn warm_up(&mut self, data: &Data) {
        while self.now < MAX_WARM_UP && (self.now < SECOND || self.system.in_progress()) {
            self.advance(self.now + WARM_UP_STEP);
        }
        self.now = 0;
        self.system.restart_clock();
        self.observer.restart_clock();
        if let Some(group) = &data.group {
            self.system.load_pasted_offsets(group);
            if !self.system.in_progress() {
                self.system.adopt_pasted_assignment(group);
                self.finish_effects();
                self.observer.remember_owners();
            }
        }
    }

    fn sample_lag(&mut self) {
        let at = self.system.net.now();
        let is_deploying = self.rollout.is_under_way();
        self.observe().sample_lag(is_deploying);
        if at < self.settled_without_sampling(at) {
            self.set_alarm(at + LAG_INTERVAL, Alarm::SampleLag);
        }
    }
}
