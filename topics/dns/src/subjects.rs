//! The things that the reader can follow, and the picture in words.

use crate::model::Entry;
use crate::picture;
use crate::words::{record_type, value, zone_name};
use crate::world::{Server, World};
use draw::scene::{Subject, Token};
use explainer::Subjects;
use sim::Micros;

impl Subjects for World {
    const KINDS: &'static [&'static str] = &["zone", "entry", "server"];

    fn followable(&self) -> Vec<Subject> {
        let entries = (0..self.resolver.cache.entries().len()).map(entry);
        let zone = zone(self, &self.authority.zone);
        [zone].into_iter().chain(Server::BOTH.map(server)).chain(entries).collect()
    }

    fn name(&self, subject: Subject) -> Option<String> {
        describe(self, subject).map(|(name, _)| name)
    }

    fn state(&self, subject: Subject) -> Option<String> {
        describe(self, subject).map(|(_, state)| state)
    }

    fn describe(&self, _at: Micros) -> String {
        let mut text =
            String::from("A client, its resolver’s cache, and the tree of name servers.");
        text.extend(
            self.followable().into_iter().filter_map(|it| Some(format!(" {}", self.about(it)?))),
        );
        text.extend(picture::census(self).into_iter().map(|group| format!(" {}.", group.long)));
        text.extend(self.events.last().map(|event| format!(" {}. {}", event.head, event.text)));
        text
    }

    fn ink(&self, subject: Subject) -> Option<Token> {
        Server::numbered(subject.id).filter(|_| subject.kind == "server").map(picture::colour)
    }
}

pub fn zone(world: &World, name: &str) -> Subject {
    let index =
        world.authority.zones.zones.iter().position(|zone| *zone.name == *name).unwrap_or(0);
    Subject { kind: "zone", id: index as u32 + 1 }
}

pub fn entry(index: usize) -> Subject {
    Subject { kind: "entry", id: index as u32 + 1 }
}

pub fn server(server: Server) -> Subject {
    Subject { kind: "server", id: server.number() }
}

pub fn entry_name(entry: &Entry) -> String {
    format!("Cached {} of {}", record_type(&entry.data), entry.name)
}

pub fn zone_title(zone: &str) -> String {
    format!("Name servers of {}", zone_name(zone))
}

pub fn server_name(server: Server) -> String {
    format!("Server {}", server.letter())
}

/// A thing's name and its state.
pub fn describe(world: &World, subject: Subject) -> Option<(String, String)> {
    let index = subject.id.checked_sub(1)? as usize;
    let state = |is_down: bool| if is_down { "down" } else { "running" }.to_string();
    match subject.kind {
        "zone" => world
            .authority
            .zones
            .zones
            .get(index)
            .map(|zone| (zone_title(&zone.name), state(zone.is_down))),
        "entry" => world
            .resolver
            .cache
            .entries()
            .get(index)
            .map(|it| (entry_name(it), value(&it.data).to_string())),
        "server" => Server::numbered(subject.id)
            .map(|it| (server_name(it), state(world.authority.host(it).is_down))),
        _ => None,
    }
}
