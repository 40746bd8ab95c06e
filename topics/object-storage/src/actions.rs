//! The reader's actions and their buttons.

use crate::settings::{Action, Settings, Stage};
use crate::store::{NUMBERS, SignedLink, Store};
use crate::{World, subjects};
use explainer::{ActionButton, Actions};
use sim::Micros;
use steps::Story;

const REQUESTS_BEFORE_CRASH: u32 = 2;

impl Actions<Settings> for World {
    fn act(&mut self, _at: Micros, action: &Action) -> Result<(), String> {
        self.apply(action, Store::perform)
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let store = self.latest();
        match store.settings.stage {
            Stage::Racks => store.rack_buttons(),
            Stage::Sum => {
                let lose = |(rack, key)| {
                    ActionButton::new(&format!("Destroy rack {rack}"), Action::Lose(rack), key)
                };
                (1..=NUMBERS.len() as u32).zip(['a', 'c', 'd', 'e']).map(lose).collect()
            }
            Stage::Race => vec![ActionButton::new("Play three bad days", Action::Race, 'a')],
            Stage::Nines => {
                vec![ActionButton::new(
                    if store.counts_fire { "Ignore fires" } else { "Count fires" },
                    Action::Fire,
                    'a',
                )]
            }
            Stage::Upload => vec![
                ActionButton::new("Begin an upload", Action::Upload, 'n'),
                ActionButton::new("Send the rest", Action::Resume, 'c'),
                ActionButton::new("Abort the upload", Action::Abort, 'a'),
            ],
            Stage::Link => vec![
                ActionButton::new("Open a new URL", Action::Sign, 'n'),
                ActionButton::new("Change the key", Action::Tamper, 'c'),
                ActionButton::new("Open it 10 minutes later", Action::Wait, 'w'),
            ],
            Stage::Folder => {
                vec![
                    ActionButton::new("Rename the folder", Action::Rename, 'n'),
                    ActionButton::new("Rename, and crash", Action::Interrupt, 'c'),
                ]
            }
            Stage::Prices => vec![ActionButton::new("Read for a month", Action::Bill, 'm')],
        }
    }
}

impl Store {
    fn perform(&mut self, action: &Action, story: &mut Story<Self>) -> Result<(), String> {
        if action.stage() != self.settings.stage {
            return Err(
                "this action belongs to another picture; change the setting “Show” first".into()
            );
        }

        match *action {
            Action::Put => self.put(story),
            Action::Get => self.get(story),
            Action::Locate => self.locate(story),
            Action::Crash(rack) => self.crash(rack, story)?,
            Action::Flood(zone) => self.flood(zone, story)?,
            Action::Rot(rack) => self.rot(rack, story)?,
            Action::Rebuild => self.rebuild(story),
            Action::Scrub => self.scrub(story),
            Action::Delete => self.delete(story),
            Action::Restore => self.restore(story),
            Action::Lose(rack) => self.lose(rack, story)?,
            Action::Race => self.race(story),
            Action::Fire => self.toggle_fire(story),
            Action::Upload => self.begin_upload(story),
            Action::Resume => self.resume(story),
            Action::Abort => self.abort(story),
            Action::Sign => self.open(SignedLink::new(self.settings.valid_minutes), story),
            Action::Tamper => self.open(self.link.tampered(), story),
            Action::Wait => self.open(self.link.ten_minutes_later(), story),
            Action::Rename => self.rename(u32::MAX, story),
            Action::Interrupt => self.rename(REQUESTS_BEFORE_CRASH, story),
            Action::Bill => self.bill(story),
        }
        Ok(())
    }

    fn rack_buttons(&self) -> Vec<ActionButton<Action>> {
        let on_rack = |label, action: fn(u32) -> Action, rack: u32, key| {
            ActionButton::new(label, action(rack + 1), key)
        };
        // The general buttons harm the first rack with an intact shard.
        let victim =
            self.object.shards.iter().find(|shard| shard.is_intact()).map(|shard| shard.rack);
        let (result, _) = subjects::main_subject(Stage::Racks);

        let mut buttons = Vec::new();
        if let Some(rack) = victim {
            buttons.push(on_rack("Destroy a rack", Action::Crash, rack, 'c'));
        }
        buttons.push(ActionButton::new("Rebuild", Action::Rebuild, 'e'));
        buttons.push(ActionButton::new("Store the photo anew", Action::Put, 'n'));
        if let Some(rack) = victim {
            buttons.push(on_rack("Damage some bytes", Action::Rot, rack, 'a'));
        }
        buttons.extend([
            ActionButton::new("Download", Action::Get, 'g'),
            ActionButton::new("Look up the racks", Action::Locate, 'm').about(result),
            ActionButton::new("Scrub", Action::Scrub, 'v'),
            ActionButton::new(
                if self.settings.zones == 1 { "Flood all racks" } else { "Flood zone 1" },
                Action::Flood(1),
                'w',
            ),
            if self.is_deleted {
                ActionButton::new("Restore", Action::Restore, 'd')
            } else {
                ActionButton::new("Delete", Action::Delete, 'd')
            },
        ]);

        let running =
            (0..self.object.racks()).filter(|rack| !self.object.is_rack_dead[*rack as usize]);
        buttons.extend(running.map(|rack| {
            on_rack("Destroy this rack", Action::Crash, rack, 'o').about(subjects::rack(rack))
        }));
        buttons
    }
}
