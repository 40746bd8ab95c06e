//! Names and descriptions of the objects in the picture, for tooltips, the event log and screen
//! readers.

use crate::world::{Component, World};
use draw::scene::Subject;
use explainer::Subjects;
use explainer::words::count;
use sim::Micros;

explainer::subject_kinds! {
    pub enum SubjectKind {
        Queue = "queue",
        Workers = "workers",
        Provider = "provider",
        Phone = "phone",
    }
}

impl Subjects for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        self.components().map(Component::subject).collect()
    }

    fn name(&self, subject: Subject) -> Option<String> {
        self.component(subject).map(Component::name)
    }

    fn state(&self, subject: Subject) -> Option<String> {
        self.component(subject).map(|component| state(self, component))
    }

    fn describe(&self, _at: Micros) -> String {
        let sentence =
            |component: Component| format!(" {} {}.", component.name(), state(self, component));
        let states: String = self.components().map(sentence).collect();
        format!(
            "Messages go from a queue through workers to a provider, and on to the phones.{states}"
        )
    }
}

/// The rest of a sentence that begins with the component's name, such as "holds 3 messages".
pub fn state(world: &World, component: Component) -> String {
    match component {
        Component::Queue(channel) => {
            let lane = world.lane(channel);
            format!("holds {}", count(lane.messages_in(lane.waiting()) as usize, "message"))
        }
        Component::Workers(channel) => {
            let lane = world.lane(channel);
            let calls = count(lane.calls.iter().flatten().count(), "call");
            format!("are {}, with {calls} under way", lane.workers)
        }
        Component::Provider(channel) => {
            format!("has sent {}", count(world.lane(channel).tally.sent as usize, "message"))
        }
        Component::Phone => format!("shows {}", count(world.shown_notifications(), "notification")),
    }
}
