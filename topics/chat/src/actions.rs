//! The reader's actions. Each button keeps its place, and one that would be undone turns into its
//! opposite.

use crate::settings::{Action, Settings, Show};
use crate::world::talk::{SERVERS, Talk};
use crate::world::{END, Stage, World, device_subject, server_subject};
use explainer::{ActionButton, Actions, TextAction};
use sim::Micros;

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
            Stage::Talk(talk) => of_talk(talk),
            Stage::Channel(_) => {
                vec![
                    ActionButton::new("Post a comment", Action::Post(1), 'p'),
                    ActionButton::new("Post 20 at once", Action::Post(20), 'b'),
                ]
            }
            Stage::Presence(presence) => {
                vec![
                    ActionButton::new("Make the signal flap", Action::Flap(4), 'f'),
                    signal("B", 1, presence.has_signal(), 'o'),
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

fn signal(name: &str, device: usize, has_signal: bool, key: char) -> ActionButton<Action> {
    if has_signal {
        ActionButton::new(&format!("Take {name} offline"), Action::Offline(number_of(device)), key)
    } else {
        ActionButton::new(&format!("Bring {name} online"), Action::Online(number_of(device)), key)
    }
}

fn power(talk: &Talk, server: usize, key: char) -> Option<ActionButton<Action>> {
    let number = number_of(server);
    match talk.servers[server].crashed {
        Some(_) => Some(ActionButton::new(
            &format!("Restart server {number}"),
            Action::Restart(number),
            key,
        )),
        None => talk.can_crash(server).then(|| {
            ActionButton::new(&format!("Crash server {number}"), Action::Crash(number), key)
        }),
    }
}

fn of_talk(talk: &Talk) -> Vec<ActionButton<Action>> {
    const B: usize = 1;
    let say = |device: usize, key| {
        let label = format!("{} writes", talk.clients[device].name);
        (!talk.is_full()).then(|| ActionButton::new(&label, Action::Say(number_of(device)), key))
    };
    let toggle = |device: usize, key| {
        Some(signal(talk.clients[device].name, device, talk.clients[device].has_signal, key))
    };
    let read = |device: usize, key| {
        let label = format!("{} reads", talk.clients[device].name);
        (!talk.clients[device].unread.is_empty())
            .then(|| ActionButton::new(&label, Action::Read(number_of(device)), key))
    };
    let mut offers = vec![
        say(0, 'a'),
        toggle(B, 'o'),
        power(talk, B, 'c'),
        say(B, 'b'),
        toggle(0, 'l'),
        read(B, 'r'),
    ];
    for device in (0..talk.clients.len()).filter(|device| *device != B) {
        let own = if device == 0 { [None, None] } else { [say(device, 'w'), toggle(device, 'g')] };
        let own = own.into_iter().chain([read(device, 'e')]);
        offers.extend(own.map(|offer| Some(offer?.about(device_subject(device)))));
    }

    let others = (0..SERVERS).filter(|server| *server != B);
    offers
        .extend(others.map(|server| Some(power(talk, server, 'x')?.about(server_subject(server)))));
    offers.into_iter().flatten().collect()
}
