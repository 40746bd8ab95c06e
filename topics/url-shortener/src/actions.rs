//! The reader's actions and their buttons.

use crate::model::{State, read_address};
use crate::settings::{Action, DAY, Settings};
use crate::site::{self, Site};
use crate::{World, subjects};
use explainer::{ActionButton, Actions, TextAction};
use sim::{Micros, SECOND};
use steps::Story;

impl Actions<Settings> for World {
    const TEXT_ACTIONS: &'static [TextAction] = &[
        TextAction {
            label: "Shorten",
            hint: "any URL; it is never opened",
            act: "shorten",
            is_main: true,
        },
        TextAction {
            label: "Choose an alias",
            hint: "such as my-page",
            act: "name",
            is_main: false,
        },
        TextAction { label: "Open a key", hint: "such as my-page", act: "open", is_main: false },
    ];

    fn act(&mut self, _at: Micros, action: &Action) -> Result<(), String> {
        self.apply(action, Site::perform)
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let site = self.latest();
        let mut buttons = vec![
            ActionButton::new("Follow the link", Action::Click(2), 'c'),
            ActionButton::new("Go viral", Action::Viral, 'v'),
            ActionButton::new("Guess keys", Action::Guess, 'g'),
            ActionButton::new("Shorten an example", Action::Another, 'a'),
            ActionButton::new("Race for an alias", Action::Race("sale".into()), 'n'),
            ActionButton::new("Add 200 links", Action::Fill(200), 'm'),
            ActionButton::new("Wait 30 days", Action::Wait(30), 'w'),
        ];
        if site.settings.lifetime > 0 {
            buttons.push(ActionButton::new("Clean up expired links", Action::Sweep, 'e'));
        }

        if site.stored_link().state == State::Stored {
            buttons.push(ActionButton::new("Delete the link", Action::Delete, 'd'));
        }
        let again = Action::Shorten(site.link.address.to_string());
        buttons.push(
            ActionButton::new("Shorten the same URL again", again, 'h').about(subjects::LINK),
        );
        buttons.push(
            ActionButton::new("Follow the link as A", Action::Click(1), 'o')
                .about(subjects::user(0)),
        );
        buttons
    }
}

impl Site {
    fn perform(&mut self, action: &Action, story: &mut Story<Self>) -> Result<(), String> {
        // The model's clock counts seconds, and starts one link lifetime before day 0.
        self.now = (u64::from(self.settings.lifetime) + self.day) * DAY + story.now() / SECOND;
        match action {
            Action::Shorten(typed) => self.shorten(&read_address(typed)?, story),
            Action::Another => {
                let address = self.example_address();
                self.shorten(&address, story)
            }
            // The ranges say who asks for the alias: user 0 is A, and user 1 is B.
            Action::Name(name) => self.claim(name, 0..1, story),
            Action::Rival(name) => self.claim(name, 1..2, story),
            Action::Race(name) => self.claim(name, 0..2, story),
            Action::Click(browser) => self.click(*browser, self.link.key, story),
            Action::Open(typed) => self.click(2, site::read_key(typed)?, story),
            Action::Fill(links) => self.fill(*links, story),
            Action::Guess => self.guess(story),
            Action::Viral => self.go_viral(story),
            Action::Delete => self.delete(story),
            Action::Wait(days) => self.wait(*days, story),
            Action::Sweep => self.sweep(story),
        }
    }
}
