//! The reader's actions and their buttons.

use crate::World;
use crate::gateways::Gateways;
use crate::settings::{Action, Settings};
use explainer::{ActionButton, Actions, Tone};
use flow::{HasTraffic, System};
use sim::Micros;

/// The action of the first button, and of a user in the picture.
pub const SEND_BURST: Action = Action::Burst(15);

impl Actions<Settings> for World {
    fn act(&mut self, _at: Micros, action: &Action) -> Result<(), String> {
        self.apply(action, perform)
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let mut buttons = vec![
            ActionButton::new("Send a burst", SEND_BURST, 'b'),
            ActionButton::new("Send one", Action::Burst(1), 'r'),
            ActionButton::new("Wipe the counters", Action::Forget, 'f'),
        ];
        buttons.extend(self.first().system.fault_buttons(None));
        buttons
    }

    fn latest(settings: &Settings) -> Micros {
        settings.traffic().latest()
    }
}

fn perform(gateways: &mut Gateways, system: &mut System, action: &Action) -> Result<(), String> {
    if let Action::Burst(size) = *action {
        gateways.trail.mark_burst(size as usize);
    }
    if *action == Action::Forget {
        gateways.reset_counters(system);
        system.log_event(
            Tone::Warn,
            "The counters are lost.",
            "Every user starts again with the whole allowance.",
        );
    }
    Ok(())
}
