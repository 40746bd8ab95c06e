//! The names and states of the clients, the breaker, the services and the servers, for tooltips and
//! screen readers.

use crate::calls::{BREAKER, Calls};
use crate::picture::{breaker, clients};
use explainer::words::{count, number};
use flow::{Place, SubjectInfo, Subjects, System};
use sim::MS;

impl Subjects for Calls {
    fn subjects(&self, system: &System) -> Vec<SubjectInfo> {
        let waiting = format!("{} waiting", number(clients::waiting(system)));
        let mut subjects = vec![SubjectInfo::new(Place::Clients, "Clients", &waiting)];
        if let Some(state) = self.breaker.as_ref().map(|breaker| breaker.state(system.now / MS)) {
            let (word, hue) = breaker::describe(state);
            subjects
                .push(SubjectInfo { hue: Some(hue), ..SubjectInfo::new(BREAKER, "Breaker", word) });
        }
        for layer in 1..self.settings.layers {
            let received = count(self.counts.calls[layer - 1] as usize, "call");
            subjects.push(SubjectInfo::new(
                Place::Gate(layer),
                &format!("Service {layer}"),
                &received,
            ));
        }
        let servers = system.stations.iter().enumerate();
        subjects.extend(servers.map(|(index, station)| {
            SubjectInfo::station(system, index, &count(station.received, "call"))
        }));
        subjects
    }

    fn lane_name(&self) -> String {
        self.settings.defences()
    }
}
