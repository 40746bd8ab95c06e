//! The mechanisms in simulated time. A run has one of them, which takes a step with each tick.

pub mod bulkhead;
pub mod discovery;
pub mod gateway;
pub mod locations;
pub mod log;
pub mod pages;
pub mod race;
pub mod release;
pub mod shop;

use crate::import::Pasted;
use crate::settings::{Action, Settings, Show};
use explainer::{Event, Simulation, Tone};
use log::Log;
use sim::{MS, Micros, SECOND};

/// The time between two requests.
pub const TICK: Micros = 100 * MS;
/// How long traffic goes on after the last action.
const AFTERMATH: Micros = 30 * SECOND;

#[derive(Clone, Hash)]
pub enum Mechanism {
    Shop(shop::Shop),
    Race(race::Race),
    Pages(pages::Pages),
    Gateway(gateway::Gateway),
    Discovery(discovery::Discovery),
    Release(release::Release),
    Bulkhead(bulkhead::Bulkhead),
    Locations(locations::Locations),
}

#[derive(Clone, Hash)]
pub struct World {
    pub settings: Settings,
    pub mechanism: Mechanism,
    pub log: Log,
    pub last_tick: Micros,
    pub last_action: Micros,
}

/// No action is taken after this moment.
pub const LATEST: Micros = 600 * SECOND;

impl Simulation for World {
    type Settings = Settings;
    type Action = Action;
    type Data = Pasted;

    fn new(settings: &Settings, seed: u64, data: &Pasted) -> World {
        let mechanism = match settings.show {
            Show::Shop => Mechanism::Shop(shop::Shop::default()),
            Show::Calls => Mechanism::Race(race::Race::of_calls(settings)),
            Show::Join => Mechanism::Race(race::Race::of_joins(settings)),
            Show::Pages => Mechanism::Pages(pages::Pages::new(seed)),
            Show::Gateway => Mechanism::Gateway(gateway::Gateway::new(settings)),
            Show::Discovery => Mechanism::Discovery(discovery::Discovery::new(settings)),
            Show::Release => Mechanism::Release(release::Release::new(settings)),
            Show::Bulkhead => Mechanism::Bulkhead(bulkhead::Bulkhead::default()),
            Show::Locations => Mechanism::Locations(locations::Locations::new(data)),
        };
        let mut log = Log::default();
        log.report(0, Tone::Plain, "The shop is open", "Users begin to send requests.");
        World { settings: settings.clone(), mechanism, log, last_tick: 0, last_action: 0 }
    }

    fn advance(&mut self, to: Micros) {
        while self.last_tick + TICK <= to.min(LATEST + AFTERMATH) {
            self.last_tick += TICK;
            let now = self.last_tick;
            let settings = &self.settings;
            let log = &mut self.log;
            match &mut self.mechanism {
                Mechanism::Shop(shop) => shop.tick(now, settings, log),
                Mechanism::Race(race) => race.tick(now, log),
                Mechanism::Pages(pages) => pages.tick(now, settings, log),
                Mechanism::Gateway(gateway) => gateway.tick(now, settings, log),
                Mechanism::Discovery(discovery) => discovery.tick(now, settings, log),
                Mechanism::Release(release) => release.tick(now, settings, log),
                Mechanism::Bulkhead(bulkhead) => bulkhead.tick(now, settings, log),
                Mechanism::Locations(_) => {}
            }
        }
    }

    fn settled(&self) -> Micros {
        match self.mechanism {
            Mechanism::Race(_) => race::PLAYED_IN,
            Mechanism::Pages(_) => pages::PLAYED_IN,
            Mechanism::Locations(_) => self.last_action + SECOND,
            _ => self.last_action + AFTERMATH,
        }
    }

    fn played_until(&self) -> Option<Micros> {
        let seconds = match self.mechanism {
            Mechanism::Shop(_) | Mechanism::Bulkhead(_) => 5,
            Mechanism::Discovery(_) => 8,
            Mechanism::Release(_) => 20,
            _ => return None,
        };
        Some(self.last_action + seconds * SECOND)
    }

    fn events(&self) -> &[Event] {
        &self.log.events
    }
}
