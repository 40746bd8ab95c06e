//! The simulation behind the topic's six pictures. Only the one that is shown has any state. The
//! crawl advances tick by tick; the others are computed at once, and time only drives their
//! animation.

pub mod copies;
pub mod crawl;
pub mod revisits;
pub mod trials;
pub mod workers;

use crate::import::Pasted;
use crate::settings::{Action, Settings, Show};
use copies::Copies;
use crawl::Crawl;
use explainer::{Event, Simulation, Tone};
use revisits::Revisits;
use sim::{Micros, SECOND};
use trials::Trials;
use workers::Workers;

/// How long an action plays in a crawl that goes on.
pub const AFTER_ACTION: Micros = 8 * SECOND;

/// The state of the picture that is shown.
#[derive(Clone, Hash)]
pub enum Mechanism {
    Crawl(Box<Crawl>),
    Robots(Trials),
    Addresses(Trials),
    Copies(Copies),
    Revisits(Revisits),
    Workers(Workers),
}

impl Mechanism {
    pub fn new(settings: &Settings, seed: u64, pasted: &Pasted, at: Micros) -> Mechanism {
        match settings.show {
            Show::Web => Mechanism::Crawl(Box::new(Crawl::new(settings, at))),
            Show::Robots => Mechanism::Robots(Trials::new(settings, pasted)),
            Show::Addresses => Mechanism::Addresses(Trials::new(settings, pasted)),
            Show::Copies => Mechanism::Copies(Copies::new(settings, seed)),
            Show::Revisits => Mechanism::Revisits(Revisits::new(settings, seed)),
            Show::Workers => {
                Mechanism::Workers(Workers::new(settings.workers, settings.split, seed))
            }
        }
    }

    /// When the work that begins at a moment is done.
    fn end(&self, began: Micros) -> Micros {
        match self {
            Mechanism::Crawl(crawl) => crawl.end().max(began),
            Mechanism::Robots(trials) | Mechanism::Addresses(trials) => began + trials.duration(),
            Mechanism::Copies(_) | Mechanism::Workers(_) => began + 2 * SECOND,
            Mechanism::Revisits(_) => began + revisits::MONTH,
        }
    }
}

#[derive(Clone, Hash)]
pub struct World {
    pub settings: Settings,
    pub seed: u64,
    pub pasted: Pasted,
    pub mechanism: Mechanism,
    /// The moment of the latest action, and that at which its work is done.
    pub began: Micros,
    pub ends: Micros,
    pub is_done: bool,
    events: Vec<Event>,
}

impl Simulation for World {
    type Settings = Settings;
    type Action = Action;
    type Data = Pasted;

    fn new(settings: &Settings, seed: u64, pasted: &Pasted) -> World {
        let mechanism = Mechanism::new(settings, seed, pasted, 0);
        let settings = settings.clone();
        let pasted = pasted.clone();
        let mut world = World {
            settings,
            seed,
            pasted,
            mechanism,
            began: 0,
            ends: 0,
            is_done: false,
            events: Vec::new(),
        };
        world.begin(0, "The crawler starts".into());
        world
    }

    fn advance(&mut self, to: Micros) {
        while let Mechanism::Crawl(crawl) = &mut self.mechanism
            && crawl.next_tick() <= to.min(self.ends)
        {
            let at = crawl.next_tick();
            if let Some(head) = crawl.tick() {
                self.report(at, Tone::Minor, head.into());
            }
        }
        if !self.is_done && to >= self.ends {
            self.is_done = true;
            self.report(self.ends, Tone::Plain, "The run has ended".into());
        }
    }

    fn settled(&self) -> Micros {
        self.ends
    }

    fn played_until(&self) -> Option<Micros> {
        let follows_action = self.began > 0;
        if self.crawl().is_some() && follows_action {
            Some(self.ends.min(self.began + AFTER_ACTION))
        } else {
            None
        }
    }

    fn events(&self) -> &[Event] {
        &self.events
    }
}

impl World {
    /// Starts the work that follows an action or the start of the run, and logs it under `head`.
    pub fn begin(&mut self, at: Micros, head: String) {
        self.began = at;
        self.ends = self.mechanism.end(at);
        self.is_done = false;
        self.report(at, Tone::Plain, head);
        self.advance(at);
    }

    /// How much of the latest work is done, from 0 to 1.
    pub fn progress(&self, at: Micros) -> f32 {
        elapsed_share(at, self.began, self.ends - self.began)
    }

    pub fn crawl(&self) -> Option<&Crawl> {
        if let Mechanism::Crawl(crawl) = &self.mechanism { Some(crawl) } else { None }
    }

    fn report(&mut self, at: Micros, tone: Tone, head: String) {
        self.events.push(Event {
            at,
            head,
            text: crate::notes::summary(self),
            tone,
            subject: None,
        });
    }
}

/// How much of a span has passed, from 0 to 1.
pub fn elapsed_share(at: Micros, start: Micros, length: Micros) -> f32 {
    (at.saturating_sub(start) as f32 / length.max(1) as f32).min(1.0)
}
