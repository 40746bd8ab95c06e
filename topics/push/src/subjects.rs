//! The things that the reader can follow, and the picture in words.

use crate::stage::Followable;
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
        self.stage.followables(self.now()).iter().map(|followable| followable.subject).collect()
    }

    fn name(&self, subject: Subject) -> Option<String> {
        followable(self, subject).map(|followable| followable.name)
    }

    fn state(&self, subject: Subject) -> Option<String> {
        followable(self, subject).map(|followable| followable.state)
    }

    fn describe(&self, at: Micros) -> String {
        let followables = self.stage.followables(world::moment(at));
        if followables.is_empty() {
            return "No tab is open.".into();
        }
        let sentences: Vec<String> = followables
            .iter()
            .map(|followable| format!("{}: {}.", followable.name, followable.state))
            .collect();
        sentences.join(" ")
    }
}

fn followable(world: &World, subject: Subject) -> Option<Followable> {
    world
        .stage
        .followables(world.now())
        .into_iter()
        .find(|followable| followable.subject == subject)
}
