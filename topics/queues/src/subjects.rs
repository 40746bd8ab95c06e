//! The names and states of the producer, the queues and the consumers, for tooltips and screen
//! readers.

use crate::broker::DEAD_LETTERS;
use crate::picture::pipe;
use crate::{Settings, World};
use draw::scene::{Subject, Token};
use explainer::Subjects;
use explainer::words::count;
use flow::{Lane, Place, SubjectInfo};
use sim::Micros;

impl Subjects<Settings> for World {
    const KINDS: &'static [&'static str] = flow::SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        flow::followable(subjects(self))
    }

    fn subject_info(&self, subject: Subject) -> Option<explainer::SubjectInfo> {
        flow::find(subjects(self), subject).map(Into::into)
    }

    fn describe(&self, _at: Micros) -> String {
        self.description()
    }

    fn ink(&self, subject: Subject) -> Option<Token> {
        flow::find(subjects(self), subject)?.hue
    }
}

fn subjects(world: &World) -> Vec<SubjectInfo> {
    let Lane { topic: broker, system } = world.first();
    let sent = count(system.stats.total.sent as usize, "message") + " sent";
    let mut subjects = vec![SubjectInfo::new(Place::Clients, "Producer", &sent)];
    for index in 0..broker.queues.len() {
        subjects.push(SubjectInfo::new(
            Place::Gate(index),
            &pipe::name(broker, index),
            &pipe::state(broker, index, true),
        ));
    }
    if broker.settings.has_dead_letter_queue() {
        subjects.push(SubjectInfo::new(
            DEAD_LETTERS,
            "Dead letters",
            &count(broker.dead_letters(), "message"),
        ));
    }
    for (index, station) in system.stations.iter().enumerate() {
        subjects.push(SubjectInfo::station(
            system,
            index,
            &format!("got {}", count(station.received, "message")),
        ));
    }
    subjects
}
