//! The things that the reader can follow, and the picture in words.

use crate::world::{Thing, World};
use draw::scene::Subject;
use explainer::Subjects;
use explainer::words::count;
use sim::Micros;

impl Subjects for World {
    const KINDS: &'static [&'static str] = &Thing::KINDS;

    fn followable(&self) -> Vec<Subject> {
        self.things().map(Thing::subject).collect()
    }

    fn name(&self, subject: Subject) -> Option<String> {
        self.thing(subject).map(Thing::name)
    }

    fn state(&self, subject: Subject) -> Option<String> {
        self.thing(subject).map(|thing| state(self, thing))
    }

    fn describe(&self, _at: Micros) -> String {
        let sentence = |thing: Thing| format!(" {} {}.", thing.name(), state(self, thing));
        let states: String = self.things().map(sentence).collect();
        format!(
            "Messages go from a queue through workers to a provider, and on to the phones.{states}"
        )
    }
}

pub fn state(world: &World, thing: Thing) -> String {
    match thing {
        Thing::Queue(channel) => {
            let lane = world.lane(channel);
            format!("holds {}", count(lane.messages_in(lane.waiting()) as usize, "message"))
        }
        Thing::Workers(channel) => {
            let lane = world.lane(channel);
            format!(
                "are {}, with {} under way",
                lane.workers,
                count(lane.calls.iter().flatten().count(), "call")
            )
        }
        Thing::Provider(channel) => {
            format!("has sent {}", count(world.lane(channel).tally.sent as usize, "message"))
        }
        Thing::Phone => format!("shows {}", count(world.shown(), "notification")),
    }
}
