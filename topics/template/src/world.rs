//! Runs the model in simulated time, and logs its events.

use crate::model::Group;
use crate::readouts::Invariant;
use crate::settings::{Action, Settings};
use crate::subjects::{name, subject};
use draw::scene::Subject;
use explainer::report::Violations;
use explainer::words::count;
use explainer::{Event, Simulation, Tone};
use sim::Micros;
use std::collections::VecDeque;

/// The whole state of the simulation at one point in time.
#[derive(Clone, Hash)]
pub struct World {
    pub settings: Settings,
    pub group: Group,
    /// The number of running servers at the worst moment so far.
    pub fewest_running: usize,
    /// The crashed servers, in the order in which their repairs end.
    pub repairs: VecDeque<Repair>,
    pub events: Vec<Event>,
    pub violations: Violations<Invariant>,
}

#[derive(Clone, Copy, Hash)]
pub struct Repair {
    pub server: usize,
    pub ends: Micros,
}

impl Simulation for World {
    type Settings = Settings;
    type Action = Action;
    type Data = ();

    fn new(settings: &Settings, _seed: u64, _data: &()) -> World {
        let mut world = World {
            settings: settings.clone(),
            group: Group::new(settings.servers),
            fewest_running: settings.servers,
            repairs: VecDeque::new(),
            events: Vec::new(),
            violations: Violations::default(),
        };
        world.report(0, Tone::Plain, "The service has started".into(), None);
        world
    }

    fn advance(&mut self, to: Micros) {
        while let Some(Repair { server, ends }) =
            self.repairs.pop_front_if(|repair| repair.ends <= to)
        {
            self.group.set_running(server, true);
            self.report(
                ends,
                Tone::Plain,
                format!("{} runs again", name(server)),
                Some(subject(server)),
            );
        }
    }

    fn settled(&self) -> Micros {
        let last_event = self.events.last().map_or(0, |event| event.at);
        self.repairs.back().map_or(last_event, |repair| repair.ends)
    }

    fn events(&self) -> &[Event] {
        &self.events
    }
}

impl World {
    /// The index of the server with this number, which is counted from 1.
    pub fn server(&self, number: u32) -> Option<usize> {
        (number as usize).checked_sub(1).filter(|server| *server < self.group.size())
    }

    pub fn summary(&self) -> String {
        format!(
            "{} of {} can answer requests.",
            self.group.running(),
            count(self.group.size(), "server")
        )
    }

    pub fn report(&mut self, at: Micros, tone: Tone, head: String, subject: Option<Subject>) {
        self.events.push(Event { at, head, text: self.summary(), tone, subject });
    }
}
