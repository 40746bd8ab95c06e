//! The user's actions and their buttons. An action changes which segments the network loses, and
//! plays the scene again from its start.

use crate::settings::{Action, Setting};
use crate::world::World;
use explainer::words::no_such;
use explainer::{ActionButton, Actions, Assignment};
use sim::Micros;

impl Actions for World {
    fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        let segments = self.transfer.segments.len();
        match *action {
            Action::Again => self.lost.clear(),
            Action::Lose(_) if segments == 0 => {
                return Err("this scene has no segments; choose the page or the call".into());
            }
            Action::Lose(number) if !(1..=segments as u32).contains(&number) => {
                return Err(no_such(self.settings.unit(), number, segments));
            }
            Action::Lose(number) if self.lost.contains(&number) => {
                self.lost.retain(|lost| *lost != number)
            }
            Action::Lose(number) => self.lost.push(number),
        }
        self.begin(at);
        Ok(())
    }

    fn replaces(_action: &Action, setting: Setting) -> bool {
        setting == Setting::Lose
    }

    fn present_values(&self) -> Vec<Assignment> {
        vec![Setting::Lose.to(self.lost.last().copied().unwrap_or(0))]
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let not_lost: Vec<_> = (1..=self.transfer.segments.len() as u32)
            .filter(|number| !self.lost.contains(number))
            .collect();
        let choices = [
            ("an early", not_lost.get(2), 'e'),
            ("a middle", not_lost.get(not_lost.len() / 2), 'm'),
            ("the last", not_lost.last(), 'z'),
        ];

        let mut buttons = Vec::new();
        for (which, number, key) in choices {
            if let Some(&number) = number {
                let label = format!("Lose {which} {}", self.settings.unit());
                buttons.push(ActionButton::new(&label, Action::Lose(number), key));
            }
        }

        let again = if self.settings.has_segments() { "Again, without loss" } else { "Send again" };
        buttons.push(ActionButton::new(again, Action::Again, 'a'));
        for segment in self.single_segments() {
            buttons.push(self.toggle_loss(segment.id).about(segment));
        }
        buttons
    }
}

impl World {
    /// The button that loses a segment, counted from 1, or stops losing it.
    pub fn toggle_loss(&self, number: u32) -> ActionButton<Action> {
        let verb = if self.lost.contains(&number) { "Do not lose" } else { "Lose" };
        let label = format!("{verb} {} {number}", self.settings.unit());
        ActionButton { label, act: Action::Lose(number), subject: None, key: None }
    }
}
