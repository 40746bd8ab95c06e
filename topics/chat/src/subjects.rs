//! Names and descriptions of the devices and servers, for tooltips and screen readers.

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
        descriptions(self).into_iter().map(|entry| entry.subject).collect()
    }

    fn name(&self, subject: Subject) -> Option<String> {
        Some(description_of(self, subject)?.name)
    }

    fn state(&self, subject: Subject) -> Option<String> {
        Some(description_of(self, subject)?.state)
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
        let mut text = String::from(picture);
        for Description { name, state, .. } in descriptions(self) {
            text += &format!(" {name} {state}.");
        }
        text
    }
}

/// A device or a server in words.
struct Description {
    subject: Subject,
    name: String,
    /// What follows the name in a sentence, such as "is offline".
    state: String,
}

impl Description {
    fn of_device(index: usize, name: &str, state: String) -> Description {
        Description { subject: device_subject(index), name: name.into(), state }
    }

    fn of_server(index: usize, state: String) -> Description {
        Description { subject: server_subject(index), name: server_name(index), state }
    }
}

fn description_of(world: &World, subject: Subject) -> Option<Description> {
    descriptions(world).into_iter().find(|entry| entry.subject == subject)
}

/// Describes every device and server in the picture.
fn descriptions(world: &World) -> Vec<Description> {
    let mut list = Vec::new();
    match &world.stage {
        Stage::Talk(talk) => {
            for (index, client) in talk.clients.iter().enumerate() {
                list.push(Description::of_device(index, client.name, device_state(talk, client)));
            }
            for index in 0..talk.servers.len() {
                list.push(Description::of_server(index, server_state(talk, index)));
            }
        }
        Stage::Channel(channel) => {
            for (index, server) in channel.servers.iter().enumerate() {
                let comments = count(server.backlog.delivered() as usize, "comment");
                let readers = count(server.readers as usize, "reader");
                let state = format!("has pushed {comments} to its {readers}");
                list.push(Description::of_server(index, state));
            }
        }
        Stage::Presence(presence) => {
            let signal = if presence.has_signal() { "has a signal" } else { "has no signal" };
            let status =
                if presence.tracker.status() == Status::Online { "online" } else { "offline" };
            list.push(Description::of_device(presence::PHONE, "B", signal.into()));
            list.push(Description::of_server(presence::SERVER, format!("counts B as {status}")));
        }
    }
    list
}

fn server_state(talk: &Talk, server: usize) -> String {
    if talk.servers[server].crashed.is_some() {
        return "has crashed".into();
    }
    let is_attached_here = |client: &&Client| client.is_attached && client.server == server;
    let connections = talk.clients.iter().filter(is_attached_here).count();
    format!("holds {}", count(connections, "connection"))
}

fn device_state(talk: &Talk, client: &Client) -> String {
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
