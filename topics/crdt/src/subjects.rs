//! The sites that the reader can select and follow, and the picture's text for screen readers.

use crate::model::Author;
use crate::picture;
use crate::words::{name, reading};
use crate::world::{self, World};
use draw::scene::{Subject, Token};
use explainer::Subjects;
use explainer::words::count;
use sim::Micros;

explainer::subject_kinds! {
    pub enum SubjectKind {
        Replica = "replica",
        Server = "server",
    }
}

impl Subjects for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        self.sites().into_iter().map(world::subject).collect()
    }

    fn name(&self, subject: Subject) -> Option<String> {
        site(self, subject).map(|site| name(site).into())
    }

    fn state(&self, subject: Subject) -> Option<String> {
        site(self, subject).map(|site| state(self, site))
    }

    fn describe(&self, _at: Micros) -> String {
        let rows =
            self.sites().into_iter().map(|site| format!("{} {}. ", name(site), state(self, site)));
        let messages = count(self.network.travelling.len(), "message");
        format!(
            "Each replica is a phone, over the result of its merge. {}On the way: {messages}.",
            rows.into_iter().collect::<String>()
        )
    }

    fn ink(&self, subject: Subject) -> Option<Token> {
        site(self, subject).map(picture::colour)
    }
}

fn state(world: &World, site: Author) -> String {
    let offline = if world.network.is_offline(site) { "is offline and " } else { "" };
    format!("{offline}reads {}", reading(world.replica(site)))
}

fn site(world: &World, subject: Subject) -> Option<Author> {
    world.sites().into_iter().find(|site| world::subject(*site) == subject)
}
