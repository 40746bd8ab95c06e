//! The reader's actions and their buttons. All of them come from `designer`, which runs the design.

use crate::settings::Settings;
use crate::world::World;
use designer::workbench::{self, Action};
use explainer::{ActionButton, Actions};
use sim::Micros;

impl Actions for World {
    fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        self.run.act(at, action)
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        self.run.action_buttons()
    }

    fn latest(_settings: &Settings) -> Micros {
        workbench::LATEST
    }
}
