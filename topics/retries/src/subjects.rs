//! The things that the reader can follow, and the picture in words.

use crate::calls::{BREAKER, Calls};
use crate::picture::{breaker, clients};
use explainer::words::{count, number};
use flow::{Place, SubjectInfo, Subjects, System};
use sim::MS;

impl Subjects for Calls {
    fn subjects(&self, system: &System) -> Vec<SubjectInfo> {
        let waiting = format!("{} waiting", number(clients::waiting(system)));
        let mut things = vec![SubjectInfo::new(Place::Clients, "Clients", &waiting)];
        if let Some(state) = self.breaker.as_ref().map(|breaker| breaker.state(system.now / MS)) {
            let (word, hue) = breaker::describe(state);
            things
                .push(SubjectInfo { hue: Some(hue), ..SubjectInfo::new(BREAKER, "Breaker", word) });
        }
        for layer in 1..self.settings.layers {
            let received = count(self.counts.calls[layer - 1] as usize, "call");
            things.push(SubjectInfo::new(
                Place::Gate(layer),
                &format!("Service {layer}"),
                &received,
            ));
        }
        let servers = system.stations.iter().enumerate();
        things.extend(servers.map(|(index, station)| {
            SubjectInfo::station(system, index, &count(station.received, "call"))
        }));
        things
    }

    fn lane_name(&self) -> String {
        self.settings.defences()
    }
}
