//! The names and states of the producer, the queues and the consumers, for tooltips and screen
//! readers.

use crate::broker::{Broker, DEAD_LETTERS};
use crate::picture::pipe;
use explainer::settings::Choice;
use explainer::words::count;
use flow::{Place, SubjectInfo, Subjects, System};

impl Subjects for Broker {
    const NOUNS: (&'static str, &'static str) = ("Consumer", "message");

    fn subjects(&self, system: &System) -> Vec<SubjectInfo> {
        let sent = count(system.stats.total.sent as usize, "message") + " sent";
        let mut subjects = vec![SubjectInfo::new(Place::Clients, "Producer", &sent)];
        for index in 0..self.queues.len() {
            subjects.push(SubjectInfo::new(
                Place::Gate(index),
                &pipe::name(self, index),
                &pipe::state(self, index, true),
            ));
        }
        if self.settings.has_dead_letter_queue() {
            subjects.push(SubjectInfo::new(
                DEAD_LETTERS,
                "Dead letters",
                &count(self.dead_letters(), "message"),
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

    fn lane_name(&self) -> String {
        self.settings.broker.label().into()
    }
}
