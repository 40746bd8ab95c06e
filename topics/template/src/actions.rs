//! The user's actions and their buttons.

use crate::readouts::Invariant;
use crate::settings::Action;
use crate::subjects::{name, subject};
use crate::world::{Repair, World};
use explainer::words::no_such;
use explainer::{ActionButton, Actions, Tone};
use sim::Micros;

impl Actions for World {
    fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        match *action {
            Action::Crash(server) => self.crash(at, server),
        }
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let Some(server) = (0..self.group.size()).find(|server| self.group.is_running(*server))
        else {
            return Vec::new();
        };
        vec![ActionButton::new("Crash a server", Action::Crash(server as u32 + 1), 'c')]
    }
}

impl World {
    fn crash(&mut self, at: Micros, number: u32) -> Result<(), String> {
        let server =
            self.server(number).ok_or_else(|| no_such("server", number, self.group.size()))?;
        if !self.group.is_running(server) {
            return Err(format!("server {number} has already crashed; choose one that is running"));
        }
        self.group.set_running(server, false);
        self.fewest_running = self.fewest_running.min(self.group.running());
        self.repairs.push_back(Repair { server, ends: at + self.settings.repair.micros() });
        self.report(at, Tone::Bad, format!("{} crashes", name(server)), Some(subject(server)));
        if self.group.running() == 0 {
            self.violations.add_with(Invariant::Available, at, || {
                "All servers are down at the same time.".into()
            });
        }
        Ok(())
    }
}
