//! The reader's actions and their buttons.

use crate::World;
use crate::service::{self, Service, Stage};
use crate::settings::{Action, Settings};
use explainer::{ActionButton, Actions, TextField};
use sim::Micros;
use steps::Story;

impl Actions<Settings> for World {
    fn act(&mut self, _at: Micros, action: &Action) -> Result<(), String> {
        self.apply(action, perform)
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let service = self.latest();
        const LETTERS: usize = 4;
        let trie = &service.trie;
        let best = trie.ranking().first().map_or("", |query| trie.text(*query));
        let example = if service.is_made_up { "cart" } else { best };
        let mut letters: Vec<_> = example.chars().take(LETTERS).collect();
        let typing = |letters: &[char]| Action::Type(letters.iter().collect::<String>());

        let mut buttons = vec![
            ActionButton::new("Type a query", typing(&letters), 't'),
            ActionButton::new("Empty the box", Action::Paste(String::new()), 'e'),
        ];
        match &service.stage {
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
        vec![TextField { label, text: self.latest().text.clone(), act: "edit", number: 1 }]
    }
}

fn perform(
    service: &mut Service,
    action: &Action,
    story: &mut Story<Service>,
) -> Result<(), String> {
    match action {
        Action::Edit(field, position, deleted, inserted) => {
            service.edit(*field, *position as usize, *deleted as usize, inserted, story)
        }
        Action::Type(text) => service.start_typing(text, story),
        Action::Paste(text) => service.paste(text, story),
        Action::Days(days) => service.start_days(*days, story),
        Action::Replay => service.replay(story),
        Action::Slow => service.slow_down(story),
    }
}
