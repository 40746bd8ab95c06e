//! An experiment that plays for five seconds, and again after each action.

use crate::experiment::Experiment;
use crate::import::Data;
use crate::settings::{Action, Settings, Show};
use explainer::{Event, Simulation, Tone};
use sim::{Micros, SECOND};
use std::hash::{Hash, Hasher};
use std::rc::Rc;

const PLAY_TIME: Micros = 5 * SECOND;

#[derive(Clone)]
pub struct World {
    pub settings: Settings,
    pub seed: u64,
    pub restart_seconds: Vec<u32>,
    pub experiment: Rc<Experiment>,
    pub is_done: bool,
    ends: Micros,
    events: Vec<Event>,
}

/// The experiment follows from the other fields, and its result is in the events.
impl Hash for World {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.settings, self.seed, &self.restart_seconds, self.is_done, self.ends, &self.events)
            .hash(state);
    }
}

impl Simulation for World {
    type Settings = Settings;
    type Action = Action;
    type Data = Data;

    fn new(settings: &Settings, seed: u64, data: &Data) -> World {
        let experiment = match &data.0 {
            Some(histogram) if settings.show == Show::Buckets => {
                Experiment::Pasted(histogram.clone())
            }
            // `begin` replaces this placeholder.
            _ => Experiment::Labels,
        };
        let mut world = World {
            settings: settings.clone(),
            seed,
            restart_seconds: Vec::new(),
            experiment: Rc::new(experiment),
            is_done: false,
            ends: 0,
            events: Vec::new(),
        };
        world.begin(0, "Measuring begins");
        world
    }

    fn advance(&mut self, to: Micros) {
        if !self.is_done && to >= self.ends {
            self.is_done = true;
            self.report(self.ends, "The result");
        }
    }

    fn settled(&self) -> Micros {
        self.ends
    }

    fn events(&self) -> &[Event] {
        &self.events
    }
}

impl World {
    pub fn begin(&mut self, at: Micros, head: &str) {
        if !matches!(*self.experiment, Experiment::Pasted(_)) {
            self.experiment =
                Rc::new(Experiment::run(&self.settings, self.seed, &self.restart_seconds));
        }
        self.is_done = false;
        self.ends = at + PLAY_TIME;
        self.report(at, head);
    }

    /// From 0 to 1.
    pub fn progress(&self, at: Micros) -> f32 {
        (1.0 - self.ends.saturating_sub(at) as f32 / PLAY_TIME as f32).max(0.0)
    }

    fn report(&mut self, at: Micros, head: &str) {
        self.events.push(Event {
            at,
            head: head.into(),
            text: self.summary(),
            tone: Tone::Plain,
            subject: None,
        });
    }
}
