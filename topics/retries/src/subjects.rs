//! The names and states of the clients, the breaker, the services and the servers, for tooltips and
//! screen readers.

use crate::calls::BREAKER;
use crate::picture::{breaker, clients};
use crate::{Settings, World};
use draw::scene::{Subject, Token};
use explainer::Subjects;
use explainer::words::{count, number};
use flow::{Lane, Place, SubjectInfo};
use sim::{MS, Micros};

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
    let Lane { topic: calls, system } = world.first();
    let waiting = format!("{} waiting", number(clients::waiting(system)));
    let mut subjects = vec![SubjectInfo::new(Place::Clients, "Clients", &waiting)];
    if let Some(state) = calls.breaker.as_ref().map(|breaker| breaker.state(system.now / MS)) {
        let (word, hue) = breaker::describe(state);
        subjects.push(SubjectInfo { hue: Some(hue), ..SubjectInfo::new(BREAKER, "Breaker", word) });
    }
    for layer in 1..calls.settings.layers {
        let received = count(calls.counts.calls[layer - 1] as usize, "call");
        subjects.push(SubjectInfo::new(Place::Gate(layer), &format!("Service {layer}"), &received));
    }
    let servers = system.stations.iter().enumerate();
    subjects.extend(servers.map(|(index, station)| {
        SubjectInfo::station(system, index, &count(station.received, "call"))
    }));
    subjects
}
