//! The buttons and text fields with which the reader acts on the simulation.
//!
//! A pair of opposite actions, such as crashing and restarting a server, shares one button, so the
//! buttons keep their positions. The last argument of a button is its keyboard shortcut.

use crate::settings::{Action, Settings, Show};
use crate::world::talk::{SERVERS, Talk};
use crate::world::{END, Stage, World, device_subject, server_subject};
use explainer::{ActionButton, Actions, TextAction};
use sim::Micros;

// The indices of the phones of users A and B, and of the server to which B first connects.
const PHONE_A: usize = 0;
const PHONE_B: usize = 1;
const SERVER_OF_B: usize = 1;

impl Actions for World {
    const TEXT_ACTIONS: &'static [TextAction] = &[
        TextAction {
            label: "Send as A",
            hint: "a message, such as Lunch?",
            act: "send",
            is_main: true,
        },
        TextAction {
            label: "Send as B",
            hint: "an answer, such as Yes!",
            act: "reply",
            is_main: false,
        },
    ];

    fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        match &mut self.stage {
            Stage::Talk(talk) => talk.act(at, action),
            Stage::Channel(channel) => channel.act(at, action),
            Stage::Presence(presence) => presence.act(at, action),
        }?;
        self.last_action = at;
        Ok(())
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        match &self.stage {
            Stage::Talk(talk) if talk.is_over() => Vec::new(),
            Stage::Talk(talk) => conversation_buttons(talk),
            Stage::Channel(_) => {
                vec![
                    ActionButton::new("Post a comment", Action::Post(1), 'p'),
                    ActionButton::new("Post 20 at once", Action::Post(20), 'b'),
                ]
            }
            Stage::Presence(presence) => {
                vec![
                    ActionButton::new("Make the signal flap", Action::Flap(4), 'f'),
                    signal_button("B", PHONE_B, presence.has_signal(), 'o'),
                ]
            }
        }
    }

    fn latest(settings: &Settings) -> Micros {
        if settings.show == Show::Talk { 10 * END } else { END }
    }
}

/// Actions count devices and servers from 1.
pub fn number_of(index: usize) -> u32 {
    index as u32 + 1
}

/// The button that takes a device offline, or brings it back.
fn signal_button(name: &str, device: usize, has_signal: bool, key: char) -> ActionButton<Action> {
    if has_signal {
        ActionButton::new(&format!("Take {name} offline"), Action::Offline(number_of(device)), key)
    } else {
        ActionButton::new(&format!("Bring {name} online"), Action::Online(number_of(device)), key)
    }
}

/// The button that crashes or restarts a server. The last running server has none.
fn server_button(talk: &Talk, server: usize, key: char) -> Option<ActionButton<Action>> {
    let number = number_of(server);
    if talk.servers[server].crashed.is_some() {
        Some(ActionButton::new(&format!("Restart server {number}"), Action::Restart(number), key))
    } else if talk.can_crash(server) {
        Some(ActionButton::new(&format!("Crash server {number}"), Action::Crash(number), key))
    } else {
        None
    }
}

fn write_button(talk: &Talk, device: usize, key: char) -> Option<ActionButton<Action>> {
    if talk.is_full() {
        return None;
    }
    let label = format!("{} writes", talk.clients[device].name);
    Some(ActionButton::new(&label, Action::Say(number_of(device)), key))
}

fn read_button(talk: &Talk, device: usize, key: char) -> Option<ActionButton<Action>> {
    let client = &talk.clients[device];
    if client.unread.is_empty() {
        return None;
    }
    let label = format!("{} reads", client.name);
    Some(ActionButton::new(&label, Action::Read(number_of(device)), key))
}

fn conversation_buttons(talk: &Talk) -> Vec<ActionButton<Action>> {
    let toggle_signal = |device: usize, key| {
        let client = &talk.clients[device];
        signal_button(client.name, device, client.has_signal, key)
    };

    let mut buttons = Vec::new();
    buttons.extend(write_button(talk, PHONE_A, 'a'));
    buttons.push(toggle_signal(PHONE_B, 'o'));
    buttons.extend(server_button(talk, SERVER_OF_B, 'c'));
    buttons.extend(write_button(talk, PHONE_B, 'b'));
    buttons.push(toggle_signal(PHONE_A, 'l'));
    buttons.extend(read_button(talk, PHONE_B, 'r'));

    // The remaining buttons are each attached to one device or server in the picture.
    for device in (0..talk.clients.len()).filter(|device| *device != PHONE_B) {
        let attach = |button: ActionButton<Action>| button.about(device_subject(device));
        if device != PHONE_A {
            buttons.extend(write_button(talk, device, 'w').map(attach));
            buttons.push(attach(toggle_signal(device, 'g')));
        }
        buttons.extend(read_button(talk, device, 'e').map(attach));
    }
    for server in (0..SERVERS).filter(|server| *server != SERVER_OF_B) {
        if let Some(button) = server_button(talk, server, 'x') {
            buttons.push(button.about(server_subject(server)));
        }
    }
    buttons
}
