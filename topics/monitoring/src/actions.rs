//! The reader’s actions and their buttons.

use crate::experiment::Experiment;
use crate::model::requests::MOST_SLOW;
use crate::settings::{Action, COUNTER_SECONDS, Setting};
use crate::world::World;
use explainer::words::within;
use explainer::{ActionButton, Actions, Assignment};
use sim::Micros;

const BUTTON_RESTART: u32 = 80;

impl Actions for World {
    fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        let head = match *action {
            Action::Restart(second) if self.restart_seconds.contains(&second) => {
                self.restart_seconds.retain(|other| *other != second);
                "The host keeps running"
            }
            Action::Restart(second) => {
                self.restart_seconds.push(within(
                    second,
                    1..=COUNTER_SECONDS,
                    "the second of a restart",
                )?);
                "The host will restart"
            }
            Action::Slow if self.settings.slow >= MOST_SLOW => {
                return Err(format!(
                    "at most {MOST_SLOW} requests can be slow; lower the setting first"
                ));
            }
            Action::Slow => {
                self.settings.slow += 1;
                "One more request is slow"
            }
            Action::Again => {
                self.seed = self.seed.wrapping_add(1);
                "Measuring begins again"
            }
        };
        self.begin(at, head);
        Ok(())
    }

    fn present_values(&self) -> Vec<Assignment> {
        vec![Setting::Slow.to(self.settings.slow)]
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let again = |label| ActionButton::new(label, Action::Again, 'a');
        match *self.experiment {
            Experiment::Counter(..) => {
                let is_planned = self.restart_seconds.contains(&BUTTON_RESTART);
                let label = if is_planned { "Take the restart back" } else { "Restart the host" };
                vec![
                    ActionButton::new(label, Action::Restart(BUTTON_RESTART), 'x'),
                    again("Measure again"),
                ]
            }
            Experiment::Requests(_) if self.settings.slow < MOST_SLOW => {
                vec![
                    ActionButton::new("Slow down one more", Action::Slow, 'w'),
                    again("Send other requests"),
                ]
            }
            _ => vec![again("Measure again")],
        }
    }
}
