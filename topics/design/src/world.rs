//! The run of the reader's design.

use crate::examples::shop;
use crate::import::{Data, Start};
use crate::model::Challenge;
use crate::settings::Settings;
use crate::workbench::Run;
use designer::workbench::Action;
use explainer::{Event, Simulation};
use sim::Micros;

#[derive(Clone, Hash)]
pub struct World {
    pub run: Run,
    /// The slug of the challenge that fixes load, faults and goals.
    challenge: Option<&'static str>,
    /// The setting “Load”, or 100 in a challenge, which fixes the load.
    pub load_percent: u32,
    pub is_edited: bool,
}

impl Simulation for World {
    type Settings = Settings;
    type Action = Action;
    type Data = Data;

    fn new(settings: &Settings, seed: u64, data: &Data) -> World {
        let challenge = data.challenge();
        let load_percent = if challenge.is_some() { 100 } else { settings.load };
        // The first edit makes the shop's text the reader's own, and its settings no longer apply.
        let has_no_design = matches!(data.start, Start::Usual) && !data.is_edited();
        let shop = if has_no_design { shop::text(settings) } else { None };
        let text = shop.as_deref().unwrap_or(data.text());
        World {
            run: Run::under_load(
                text,
                challenge.map(Challenge::brief).as_ref(),
                seed,
                load_percent,
            ),
            challenge: challenge.map(|challenge| challenge.slug),
            load_percent,
            is_edited: data.is_edited(),
        }
    }

    fn advance(&mut self, to: Micros) {
        self.run.advance(to);
    }

    fn settled(&self) -> Micros {
        self.run.settled()
    }

    fn events(&self) -> &[Event] {
        self.run.events()
    }

    fn played_until(&self) -> Option<Micros> {
        self.run.played_until()
    }
}

impl World {
    pub fn challenge(&self) -> Option<&'static Challenge> {
        Challenge::find(self.challenge?)
    }
}
