//! The reader's actions and their buttons.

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
        let spared: Vec<_> = (1..=self.transfer.segments.len() as u32)
            .filter(|it| !self.lost.contains(it))
            .collect();
        let choices = [
            ("an early", spared.get(2), 'e'),
            ("a middle", spared.get(spared.len() / 2), 'm'),
            ("the last", spared.last(), 'z'),
        ];
        let lose = |(which, number, key): (&str, Option<&u32>, char)| {
            Some(ActionButton::new(
                &format!("Lose {which} {}", self.settings.unit()),
                Action::Lose(*number?),
                key,
            ))
        };

        let again = if self.settings.has_segments() { "Again, without loss" } else { "Send again" };
        let each =
            self.single_segments().map(|subject| self.toggle_loss(subject.id).about(subject));
        choices
            .into_iter()
            .filter_map(lose)
            .chain([ActionButton::new(again, Action::Again, 'a')])
            .chain(each)
            .collect()
    }
}

impl World {
    pub fn toggle_loss(&self, number: u32) -> ActionButton<Action> {
        let verb = if self.lost.contains(&number) { "Do not lose" } else { "Lose" };
        let label = format!("{verb} {} {number}", self.settings.unit());
        ActionButton { label, act: Action::Lose(number), subject: None, key: None }
    }
}
