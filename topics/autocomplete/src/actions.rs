//! The reader's actions and their buttons.

use crate::service::{self, Service, Stage};
use crate::settings::Action;
use explainer::{ActionButton, TextField};
use steps::{Actions, Story};

impl Actions for Service {
    fn perform(&mut self, action: &Action, story: &mut Story<Service>) -> Result<(), String> {
        match action {
            Action::Edit(field, position, deleted, inserted) => {
                self.edit(*field, *position as usize, *deleted as usize, inserted, story)
            }
            Action::Type(text) => self.start_typing(text, story),
            Action::Paste(text) => self.paste(text, story),
            Action::Days(days) => self.start_days(*days, story),
            Action::Replay => self.replay(story),
            Action::Slow => self.slow_down(story),
        }
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        const LETTERS: usize = 4;
        let trie = &self.trie;
        let best = trie.ranking().first().map_or("", |query| trie.text(*query));
        let example = if self.is_made_up { "cart" } else { best };
        let mut letters: Vec<_> = example.chars().take(LETTERS).collect();
        let typing = |letters: &[char]| Action::Type(letters.iter().collect::<String>());

        let mut buttons = vec![
            ActionButton::new("Type a query", typing(&letters), 't'),
            ActionButton::new("Empty the box", Action::Paste(String::new()), 'e'),
        ];
        match &self.stage {
            Stage::Trie => {
                if let [_, second, third, ..] = letters.as_mut_slice() {
                    std::mem::swap(second, third);
                }
                buttons.push(ActionButton::new("Type it with a typo", typing(&letters), 'y'));
            }
            Stage::Log(log) if log.days_left() > 0 => {
                buttons.push(ActionButton::new("Let a day pass", Action::Days(1), 'd'));
                buttons.push(ActionButton::new(
                    "Let a week pass",
                    Action::Days(log.days_left().min(7)),
                    'w',
                ));
            }
            Stage::Log(_) | Stage::Table => {}
            Stage::Shards(_) => {
                buttons.push(ActionButton::new("Replay all searches", Action::Replay, 'a'))
            }
            Stage::Network(_) => {
                buttons.push(ActionButton::new("Slow the next response", Action::Slow, 'w'))
            }
        }

        buttons
    }

    fn text_fields(&self) -> Vec<TextField> {
        let label = format!("Search (up to {} characters)", service::MAX_TEXT_LENGTH);
        vec![TextField { label, text: self.text.clone(), act: "edit", number: 1 }]
    }
}
