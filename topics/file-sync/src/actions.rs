//! The reader's actions and their buttons.

use crate::World;
use crate::model::service::CHUNKS;
use crate::run::accounts::Accounts;
use crate::run::devices::{Devices, LAPTOP, NAMES, PHONE, index_of};
use crate::run::text::{Editor, MOST_BYTES};
use crate::run::{Recorder, Run, State};
use crate::settings::{Action, Settings};
use crate::subjects::{SERVER, device};
use draw::scene::Subject;
use explainer::{ActionButton, Actions, TextField};
use sim::{MS, Micros};
use std::ops::Range;
use steps::Story;

const KEYSTROKE: Micros = 100 * MS;

impl Actions<Settings> for World {
    fn act(&mut self, _at: Micros, action: &Action) -> Result<(), String> {
        self.apply(action, Run::perform)
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let run = self.latest();
        let mut buttons = match &run.state {
            State::Text(_) => vec![
                ActionButton::new("Insert a byte in front", Action::Insert("X".into(), 0), 'a'),
                ActionButton::new("Replace a byte", Action::Replace("9".into(), 28), 'c'),
                ActionButton::new("Compare slowly", Action::Sync, 'w'),
                ActionButton::new("Back to the old text", Action::Reset, 'n'),
            ],
            State::Devices(devices) => vec![
                ActionButton::new("Edit on the laptop", Action::Change(1, 1), 'a'),
                ActionButton::new("Edit on the phone", Action::Change(2, 4), 'e'),
                switch(devices, PHONE),
                switch(devices, LAPTOP),
                ActionButton::new("Break an upload", Action::Interrupt(3), 'c'),
                ActionButton::new("Restore version 1", Action::Restore(1), 'v'),
            ],
            State::Large(_) => {
                vec![ActionButton::new("Run the methods in turn", Action::Sync, 'w')]
            }
            State::Accounts(_) => {
                vec![
                    ActionButton::new("Save the same file", Action::Duplicate, 'd'),
                    ActionButton::new("Guess the code", Action::Guess, 'g'),
                ]
            }
        };
        match &run.state {
            State::Text(editor) => {
                buttons.extend(insertions(editor).into_iter().map(|(_, button)| button))
            }
            State::Devices(devices) => {
                buttons.extend(
                    [LAPTOP, PHONE]
                        .into_iter()
                        .flat_map(|index| (0..CHUNKS).map(move |slot| change(index, slot))),
                );
                // While an upload that will break is playing, the laptop is still shown as online.
                buttons.push(about(device(LAPTOP), "Disconnect the laptop", Action::Offline(1)));
                buttons.extend(
                    devices.latest_rows().iter().filter_map(|row| row.version).map(restore),
                );
            }
            State::Large(_) | State::Accounts(_) => {}
        }
        buttons
    }

    fn text_fields(&self) -> Vec<TextField> {
        let State::Text(editor) = &self.latest().state else { return Vec::new() };
        vec![TextField {
            label: "Edit the new version".into(),
            text: editor.new.to_string(),
            act: "edit",
            number: 1,
        }]
    }
}

impl Run {
    fn perform(&mut self, action: &Action, story: &mut Story<Self>) -> Result<(), String> {
        let state = self.state.clone();
        let settings = &self.settings.clone();
        let recorder = &mut Recorder { run: self, story };
        match (state, action) {
            (State::Text(editor), Action::Edit(1, position, deleted, text)) => {
                editor.edited(settings, *position, *deleted, text)?.conclude(recorder, KEYSTROKE);
            }
            (State::Text(_), Action::Edit(..)) => {
                return Err("there is only one text; write 1 as its number".into());
            }
            (State::Text(_), Action::Insert(text, position)) => {
                Editor::new(settings).edited(settings, *position, 0, text)?.play(recorder);
            }
            (State::Text(_), Action::Replace(text, position)) => {
                Editor::new(settings)
                    .edited(settings, *position, text.chars().count() as u32, text)?
                    .play(recorder);
            }
            (State::Text(_), Action::Reset) => Editor::new(settings).conclude(recorder, KEYSTROKE),
            (State::Text(editor), Action::Sync) => editor.play(recorder),
            (State::Large(large), Action::Sync) => large.play(recorder),
            (State::Devices(mut devices), Action::Change(device, word)) => {
                devices.change(index_of(*device)?, *word, recorder)?
            }
            (State::Devices(mut devices), Action::Interrupt(chunks)) => {
                devices.interrupt(*chunks, recorder)?
            }
            (State::Devices(mut devices), Action::Restore(version)) => {
                devices.restore(*version, recorder)?
            }
            (State::Devices(mut devices), Action::Offline(device)) => {
                devices.disconnect(index_of(*device)?, recorder)
            }
            (State::Devices(mut devices), Action::Online(device)) => {
                devices.connect(index_of(*device)?, recorder)
            }
            (State::Accounts(_), Action::Duplicate) => {
                Accounts::new(settings.scope).duplicate(recorder)
            }
            (State::Accounts(_), Action::Guess) => Accounts::new(settings.scope).guess(recorder),
            _ => {
                return Err("this action belongs to another picture; change the setting “Show” \
                            first"
                    .into());
            }
        }
        Ok(())
    }
}

/// The button that takes a device offline, or brings it back.
pub fn switch(devices: &Devices, index: usize) -> ActionButton<Action> {
    let name = NAMES[index];
    let number = index as u32 + 1;
    let key = ['n', 'o'][index];
    if devices.service.devices[index].is_online {
        ActionButton::new(&format!("Take the {name} offline"), Action::Offline(number), key)
    } else {
        ActionButton::new(&format!("Bring the {name} online"), Action::Online(number), key)
    }
}

pub fn change(index: usize, slot: usize) -> ActionButton<Action> {
    let label = format!("Change word {} on the {}", slot + 1, NAMES[index]);
    about(device(index), &label, Action::Change(index as u32 + 1, slot as u32 + 1))
}

pub fn restore(version: u32) -> ActionButton<Action> {
    about(SERVER, &format!("Go back to version {version}"), Action::Restore(version))
}

/// The bytes of each word of the new version, with the button that inserts an X before it.
pub fn insertions(editor: &Editor) -> Vec<(Range<usize>, ActionButton<Action>)> {
    if editor.new.len() >= MOST_BYTES {
        return Vec::new();
    }
    let mut insertions = Vec::new();
    let mut start = 0;
    for (number, word) in (1..).zip(editor.new.split_inclusive(' ')) {
        let position = editor.new[..start].chars().count() as u32;
        let button = about(
            device(LAPTOP),
            &format!("X before word {number}"),
            Action::Edit(1, position, 0, "X".into()),
        );
        insertions.push((start..start + word.len(), button));
        start += word.len();
    }
    insertions
}

/// A button without a key, which is shown while the reader follows its subject.
fn about(subject: Subject, label: &str, act: Action) -> ActionButton<Action> {
    ActionButton { label: label.into(), act, subject: Some(subject), key: None }
}
