//! The things that the reader can follow, and the picture in words.

use crate::model::Status;
use crate::settings::Show;
use crate::world::talk::{Client, Talk};
use crate::world::{Stage, World, device_subject, presence, server_name, server_subject};
use draw::scene::Subject;
use explainer::Subjects;
use explainer::words::count;
use sim::Micros;

explainer::subject_kinds! {
    pub enum SubjectKind {
        Device = "device",
        Server = "server",
    }
}

impl Subjects for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        things(self).into_iter().map(|thing| thing.0).collect()
    }

    fn name(&self, subject: Subject) -> Option<String> {
        things(self).into_iter().find(|thing| thing.0 == subject).map(|thing| thing.1)
    }

    fn state(&self, subject: Subject) -> Option<String> {
        things(self).into_iter().find(|thing| thing.0 == subject).map(|thing| thing.2)
    }

    fn describe(&self, _at: Micros) -> String {
        let picture = match self.settings.show {
            Show::Talk => {
                "Phones with their conversation stand above the servers that hold their \
                 connections."
            }
            Show::Channel => "Comments go from a store through four servers to crowds of readers.",
            Show::Presence => {
                "B’s phone is connected to a server, which tells B’s friends whether B is online."
            }
        };
        things(self)
            .iter()
            .fold(picture.into(), |text, (_, name, state)| format!("{text} {name} {state}."))
    }
}

/// Everything that the reader can follow, with its name and its state.
pub fn things(world: &World) -> Vec<(Subject, String, String)> {
    let server = |index: usize, state: String| (server_subject(index), server_name(index), state);
    match &world.stage {
        Stage::Talk(talk) => {
            let devices = talk.clients.iter().enumerate();
            let devices = devices.map(|(index, client)| {
                (device_subject(index), client.name.into(), state(talk, client))
            });
            let servers = talk.servers.iter().enumerate().map(|(index, it)| {
                let held = talk
                    .clients
                    .iter()
                    .filter(|client| client.is_attached && client.server == index)
                    .count();
                server(
                    index,
                    if it.crashed.is_some() {
                        "has crashed".into()
                    } else {
                        format!("holds {}", count(held, "connection"))
                    },
                )
            });
            devices.chain(servers).collect()
        }
        Stage::Channel(channel) => channel
            .servers
            .iter()
            .enumerate()
            .map(|(index, it)| {
                let comments = it.backlog.delivered() as usize;
                let readers = it.readers as usize;
                server(
                    index,
                    format!(
                        "has pushed {} to its {}",
                        count(comments, "comment"),
                        count(readers, "reader")
                    ),
                )
            })
            .collect::<Vec<_>>(),
        Stage::Presence(presence) => {
            let signal = if presence.has_signal() { "has a signal" } else { "has no signal" };
            let status =
                if presence.tracker.status() == Status::Online { "online" } else { "offline" };
            vec![
                (device_subject(presence::PHONE), "B".into(), signal.into()),
                server(presence::SERVER, format!("counts B as {status}")),
            ]
        }
    }
}

fn state(talk: &Talk, client: &Client) -> String {
    let link = match (client.has_signal, client.is_attached) {
        (false, _) => "is offline".into(),
        (true, false) => "is not connected".into(),
        (true, true) => format!("is connected to server {}", client.server + 1),
    };
    let screen = client.device.screen();
    let last = screen
        .last()
        .map(|bubble| format!(", ending with {}", talk.quoted(bubble.message)))
        .unwrap_or_default();
    format!("{link}, and shows {}{last}", count(screen.len(), "message"))
}
