//! The names and states of the users, balancers and servers, for tooltips and screen readers.

use crate::picture::{balancers, lane};
use crate::pool::Pool;
use explainer::settings::Choice;
use explainer::words::count;
use flow::{Place, SubjectInfo, Subjects, System};

impl Subjects for Pool {
    fn subjects(&self, system: &System) -> Vec<SubjectInfo> {
        let sent = count(system.stats.total.sent as usize, "request");
        let mut subjects = vec![SubjectInfo::new(Place::Clients, "Users", &format!("sent {sent}"))];
        for balancer_id in 0..self.balancers.len() {
            let layer = if self.settings.is_layer_4() { "layer 4" } else { "layer 7" };
            let state = if self.is_balancer_up(balancer_id, system.now) { layer } else { "down" };
            subjects.push(SubjectInfo::new(
                Place::Gate(balancer_id),
                &balancers::name(self, balancer_id),
                state,
            ));
        }
        for (server, station) in system.stations.iter().enumerate() {
            let received = format!("got {}", count(station.received, "request"));
            let state = lane::exclusion(self, server).map_or(received.as_str(), |(words, _)| words);
            subjects.push(SubjectInfo::station(system, server, state));
        }
        subjects
    }

    fn lane_name(&self) -> String {
        self.settings.policy.label().into()
    }
}
