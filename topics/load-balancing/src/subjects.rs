//! The names and states of the users, balancers and servers, for tooltips and screen readers.

use crate::picture::{balancers, lane};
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
    let Lane { topic: pool, system } = world.first();
    let sent = count(system.stats.total.sent as usize, "request");
    let mut subjects = vec![SubjectInfo::new(Place::Clients, "Users", &format!("sent {sent}"))];
    for balancer_id in 0..pool.balancers.len() {
        let layer = if pool.settings.is_layer_4() { "layer 4" } else { "layer 7" };
        let state = if pool.is_balancer_up(balancer_id, system.now) { layer } else { "down" };
        subjects.push(SubjectInfo::new(
            Place::Gate(balancer_id),
            &balancers::name(pool, balancer_id),
            state,
        ));
    }
    for (server, station) in system.stations.iter().enumerate() {
        let received = format!("got {}", count(station.received, "request"));
        let state = lane::exclusion(pool, server).map_or(received.as_str(), |(words, _)| words);
        subjects.push(SubjectInfo::station(system, server, state));
    }
    subjects
}
