//! The run of an incident's design, and what can be observed in it.

use crate::model;
use crate::settings::{Incident, Settings};
use designer::model::choices::Region;
use designer::model::{Key, MachineState, PartFigures, Role, Trace, Trouble};
use designer::workbench::{Action, Run};
use explainer::{Event, Simulation};
use sim::Micros;

#[derive(Clone, Hash)]
pub struct World {
    pub incident: Incident,
    pub run: Run,
}

impl Simulation for World {
    type Settings = Settings;
    type Action = Action;
    type Data = ();

    fn new(settings: &Settings, seed: u64, _data: &()) -> World {
        World { incident: settings.incident, run: Run::new(&model::design(settings), None, seed) }
    }

    fn advance(&mut self, to: Micros) {
        self.run.advance(to);
    }

    fn settled(&self) -> Micros {
        self.run.settled() + (self.end() - self.run.end())
    }

    fn events(&self) -> &[Event] {
        self.run.events()
    }

    fn played_until(&self) -> Option<Micros> {
        Some(self.end())
    }
}

/// The requests that have ended in one second.
#[derive(Clone, Copy)]
pub struct Outcome {
    pub answered: u64,
    pub failed: u64,
}

impl Outcome {
    pub fn failed_percent(self) -> Option<f64> {
        (self.answered + self.failed > 0)
            .then(|| 100.0 * self.failed as f64 / (self.answered + self.failed) as f64)
    }
}

pub struct TopUp {
    pub charges: usize,
    pub is_credited: bool,
}

impl TopUp {
    pub fn is_unpaid(&self) -> bool {
        self.is_credited && self.charges == 0
    }
}

pub struct Threads {
    pub used: u64,
    pub all: u64,
}

impl World {
    pub fn end(&self) -> Micros {
        let length = self.incident.script().length;
        self.run.end().max(length)
    }

    /// 0 if there is no such part.
    pub fn option(&self, name: &str, key: Key) -> u64 {
        let design = self.run.design();
        design.find(name).map_or(0, |part| design.parts[part].get(key))
    }

    pub fn machines(&self, name: &str) -> Vec<MachineState> {
        self.run
            .design()
            .find(name)
            .map(|part| self.run.engine().machines(part))
            .unwrap_or_default()
    }

    /// A part's figures of the last second.
    pub fn recent(&self, name: &str) -> Option<PartFigures> {
        self.run.engine().recent().parts.get(self.run.design().find(name)?).copied()
    }

    /// Each whole second so far, for the clients whose fate counts.
    pub fn outcomes(&self) -> Vec<Outcome> {
        let design = self.run.design();
        let Some(clients) = design.find(self.incident.script().clients) else { return Vec::new() };
        let seconds = self.run.engine().seconds().iter().map(|second| second.parts[clients]);
        seconds.map(|own| Outcome { answered: own.answered, failed: own.refused }).collect()
    }

    /// The top-ups that the engine has traced, the oldest first.
    pub fn top_ups(&self) -> Vec<TopUp> {
        let design = self.run.design();
        let Some((bank, balances)) = design.find("bank").zip(design.find("balances")) else {
            return Vec::new();
        };
        let done = |trace: &Trace, part| {
            trace.spans.iter().filter(|it| it.part == part && !it.ending.is_failure()).count()
        };
        let top_up =
            |trace| TopUp { charges: done(trace, bank), is_credited: done(trace, balances) > 0 };
        self.run.engine().traces().iter().map(top_up).collect()
    }

    pub fn threads(&self) -> Threads {
        let name = self.incident.script().focus;
        let all = self.option(name, Key::Threads);
        Threads { used: self.recent(name).map_or(0, |it| it.threads).min(all), all }
    }

    /// How long the part in focus needs for the requests in its queue, at its usual speed.
    pub fn wait(&self) -> Micros {
        let name = self.incident.script().focus;
        let machines = self.machines(name);
        let waiting: u64 = machines.iter().map(|it| it.waiting).sum();
        waiting * self.option(name, Key::Work)
            / (self.option(name, Key::Slots) * machines.len() as u64).max(1)
    }

    pub fn is_cut(&self) -> bool {
        let now = self.run.engine().now();
        let mut cuts =
            self.run.design().faults.iter().filter(|it| matches!(it.trouble, Trouble::Cut(_)));
        cuts.any(|cut| cut.at <= now && cut.lasts.is_none_or(|lasts| now < cut.at + lasts))
    }

    pub fn primary_region(&self) -> Region {
        match self.machines("database").first().map(|machine| machine.role) {
            Some(Role::Replica { .. }) => Region::West,
            _ => Region::East,
        }
    }
}
