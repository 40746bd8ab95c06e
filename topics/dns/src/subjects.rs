//! Names and descriptions of the objects in the picture, for tooltips and screen readers.

use crate::model::Entry;
use crate::picture;
use crate::words::{record_type, value, zone_name};
use crate::world::{Server, World};
use draw::scene::{Subject, Token};
use explainer::Subjects;
use sim::Micros;

explainer::subject_kinds! {
    pub enum SubjectKind {
        Zone = "zone",
        Entry = "entry",
        Server = "server",
    }
}

impl Subjects for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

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
        for about in self.followable().into_iter().filter_map(|subject| self.about(subject)) {
            text += &format!(" {about}");
        }
        for group in picture::groups_by_answer(self) {
            text += &format!(" {}.", group.long);
        }
        if let Some(event) = self.events.last() {
            text += &format!(" {}. {}", event.head, event.text);
        }
        text
    }

    fn ink(&self, subject: Subject) -> Option<Token> {
        if !SubjectKind::Server.includes(subject) {
            return None;
        }
        Server::numbered(subject.id).map(picture::colour)
    }
}

pub fn zone(world: &World, name: &str) -> Subject {
    let index =
        world.authority.zones.zones.iter().position(|zone| *zone.name == *name).unwrap_or(0);
    SubjectKind::Zone.subject(index as u32 + 1)
}

pub fn entry(index: usize) -> Subject {
    SubjectKind::Entry.subject(index as u32 + 1)
}

pub fn server(server: Server) -> Subject {
    SubjectKind::Server.subject(server.number())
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

/// An object's name and its state.
pub fn describe(world: &World, subject: Subject) -> Option<(String, String)> {
    let index = subject.id.checked_sub(1)? as usize;
    let state = |is_down: bool| if is_down { "down" } else { "running" }.to_string();
    Some(match SubjectKind::of(subject)? {
        SubjectKind::Zone => {
            let zone = world.authority.zones.zones.get(index)?;
            (zone_title(&zone.name), state(zone.is_down))
        }
        SubjectKind::Entry => {
            let entry = world.resolver.cache.entries().get(index)?;
            (entry_name(entry), value(&entry.data).to_string())
        }
        SubjectKind::Server => {
            let server = Server::numbered(subject.id)?;
            (server_name(server), state(world.authority.host(server).is_down))
        }
    })
}
