//! The reader's actions and their buttons.

use crate::gateways::Gateways;
use crate::settings::Action;
use explainer::{ActionButton, Tone};
use flow::{Actions, System};

/// The action of the first button, and of a user in the picture.
pub const SEND_BURST: Action = Action::Burst(15);

impl Actions for Gateways {
    fn act(&mut self, system: &mut System, action: &Action) -> Result<(), String> {
        if let Action::Burst(size) = *action {
            self.trail.mark_burst(size as usize);
        }
        if *action == Action::Forget {
            self.reset_counters(system);
            system.log_event(
                Tone::Warn,
                "The counters are lost.",
                "Every user starts again with the whole allowance.",
            );
        }
        Ok(())
    }

    fn action_buttons(&self, _system: &System) -> Vec<ActionButton<Action>> {
        vec![
            ActionButton::new("Send a burst", SEND_BURST, 'b'),
            ActionButton::new("Send one", Action::Burst(1), 'r'),
            ActionButton::new("Wipe the counters", Action::Forget, 'f'),
        ]
    }
}
