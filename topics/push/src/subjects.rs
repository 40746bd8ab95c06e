//! The things that the reader can follow, and the picture in words.

use crate::stage::Thing;
use crate::world::{self, World};
use draw::scene::Subject;
use explainer::Subjects;
use sim::Micros;

explainer::subject_kinds! {
    pub enum SubjectKind {
        Lane = "lane",
        Tab = "tab",
        Server = "server",
    }
}

impl Subjects for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        self.stage.things(self.now()).iter().map(|thing| thing.subject).collect()
    }

    fn name(&self, subject: Subject) -> Option<String> {
        thing(self, subject).map(|thing| thing.name)
    }

    fn state(&self, subject: Subject) -> Option<String> {
        thing(self, subject).map(|thing| thing.state)
    }

    fn describe(&self, at: Micros) -> String {
        let things = self.stage.things(world::moment(at));
        if things.is_empty() {
            return "No tab is open.".into();
        }
        things
            .iter()
            .map(|thing| format!("{}: {}.", thing.name, thing.state))
            .collect::<Vec<_>>()
            .join(" ")
    }
}

fn thing(world: &World, subject: Subject) -> Option<Thing> {
    world.stage.things(world.now()).into_iter().find(|thing| thing.subject == subject)
}
