//! The run of an incident's design, and what the readouts and pictures observe in it.
//!
//! `designer` does all the simulating. A *part* is a component of the design, such as
//! `"database"`, and is found by the name that `model` gives it.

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
        // A script can outlast the run of its design, which delays this moment by as much.
        let extra_time = self.end() - self.run.end();
        self.run.settled() + extra_time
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
    /// `None` if no request has ended.
    pub fn failed_percent(self) -> Option<f64> {
        let ended = self.answered + self.failed;
        if ended == 0 {
            return None;
        }
        Some(100.0 * self.failed as f64 / ended as f64)
    }
}

/// One of Twilio's top-ups, which should charge a card once and credit a balance.
pub struct TopUp {
    pub charges: usize,
    pub is_credited: bool,
}

impl TopUp {
    pub fn is_unpaid(&self) -> bool {
        self.is_credited && self.charges == 0
    }

    /// Whether the customer got no credit, or got it for free.
    pub fn has_gone_wrong(&self) -> bool {
        !self.is_credited || self.is_unpaid()
    }
}

/// The thread pool of a service.
pub struct Threads {
    pub used: u64,
    pub all: u64,
}

impl World {
    /// When playing stops. The reader's actions can put that after the script's end.
    pub fn end(&self) -> Micros {
        let length = self.incident.script().length;
        self.run.end().max(length)
    }

    /// The value of one of a part's options in the design, or 0 if there is no such part.
    pub fn option(&self, name: &str, key: Key) -> u64 {
        let design = self.run.design();
        design.find(name).map_or(0, |part| design.parts[part].get(key))
    }

    /// A part's machines. There are none if there is no such part.
    pub fn machines(&self, name: &str) -> Vec<MachineState> {
        let Some(part) = self.run.design().find(name) else { return Vec::new() };
        self.run.engine().machines(part)
    }

    /// A part's figures of the last second.
    pub fn recent(&self, name: &str) -> Option<PartFigures> {
        let part = self.run.design().find(name)?;
        self.run.engine().recent().parts.get(part).copied()
    }

    /// Each whole second so far, for the clients whose requests measure the outage.
    pub fn outcomes(&self) -> Vec<Outcome> {
        let design = self.run.design();
        let Some(clients) = design.find(self.incident.script().clients) else { return Vec::new() };
        let seconds = self.run.engine().seconds().iter().map(|second| second.parts[clients]);
        seconds
            .map(|figures| Outcome { answered: figures.answered, failed: figures.refused })
            .collect()
    }

    /// The top-ups that the engine has traced, the oldest first.
    pub fn top_ups(&self) -> Vec<TopUp> {
        let design = self.run.design();
        let Some((bank, balances)) = design.find("bank").zip(design.find("balances")) else {
            return Vec::new();
        };

        let successful_calls = |trace: &Trace, part| {
            trace.spans.iter().filter(|span| span.part == part && !span.ending.is_failure()).count()
        };
        let top_up = |trace| TopUp {
            charges: successful_calls(trace, bank),
            is_credited: successful_calls(trace, balances) > 0,
        };
        self.run.engine().traces().iter().map(top_up).collect()
    }

    /// The threads of the script's `focus`.
    pub fn threads(&self) -> Threads {
        let name = self.incident.script().focus;
        let all = self.option(name, Key::Threads);
        let used = self.recent(name).map_or(0, |figures| figures.threads);
        Threads { used: used.min(all), all }
    }

    /// How long the script's `focus` needs for the requests in its queue, at its usual speed.
    pub fn wait(&self) -> Micros {
        let name = self.incident.script().focus;
        let machines = self.machines(name);
        let waiting: u64 = machines.iter().map(|machine| machine.waiting).sum();
        let slots = self.option(name, Key::Slots) * machines.len() as u64;
        waiting * self.option(name, Key::Work) / slots.max(1)
    }

    /// Whether one of the design's faults partitions the network now.
    pub fn is_cut(&self) -> bool {
        let now = self.run.engine().now();
        let faults = &self.run.design().faults;
        let mut cuts = faults.iter().filter(|fault| matches!(fault.trouble, Trouble::Cut(_)));
        cuts.any(|cut| cut.at <= now && cut.lasts.is_none_or(|lasts| now < cut.at + lasts))
    }

    /// Where GitHub's primary is. The first machine is in the east, and starts as the primary.
    pub fn primary_region(&self) -> Region {
        match self.machines("database").first().map(|machine| machine.role) {
            Some(Role::Replica { .. }) => Region::West,
            _ => Region::East,
        }
    }
}
