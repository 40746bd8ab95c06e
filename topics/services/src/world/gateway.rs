//! A gateway that moves routes from a monolith to services.

use super::log::Log;
use crate::model::routing::{Location, Modifier, route};
use crate::model::split::Split;
use crate::readouts::ENCRYPTED;
use crate::settings::{Settings, Tls};
use sim::Micros;

pub const ROUTES: [&str; 3] = ["/orders", "/search", "/"];
/// The route for all that has no route of its own.
pub const REST: usize = 2;
/// Users ask for these in turn.
const PATHS: [&str; 3] = ["/orders/7", "/search?q=tea", "/photos/3"];

#[derive(Clone, Hash)]
pub struct Gateway {
    locations: [Location; 3],
    splits: [Split; 3],
    /// The requests of each `lane`.
    pub counts: [u32; 6],
}

pub fn lane(route: usize, is_new: bool) -> usize {
    2 * route + usize::from(is_new)
}

/// The percentage of each route that goes to its service.
pub fn shares(settings: &Settings) -> [u64; 3] {
    [settings.orders.0, settings.search.0, 0]
}

impl Gateway {
    pub fn new(settings: &Settings) -> Gateway {
        let locations = ROUTES.map(|prefix| Location::new(Modifier::Prefix, prefix, None));
        Gateway { locations, splits: shares(settings).map(Split::new), counts: [0; 6] }
    }

    pub fn total(&self, is_new: bool) -> usize {
        (0..ROUTES.len()).map(|route| self.counts[lane(route, is_new)] as usize).sum()
    }

    pub fn tick(&mut self, now: Micros, settings: &Settings, log: &mut Log) {
        let readable_path =
            (settings.tls != Tls::Pass).then_some(PATHS[log.requests.len() % PATHS.len()]);
        let chosen = readable_path
            .and_then(|path| route(&self.locations, path))
            .map_or(REST, |(index, _)| index);
        let lane = lane(chosen, self.splits[chosen].next_is_new());
        self.counts[lane] += 1;
        log.send(now, Some(lane));
        if settings.tls == Tls::End {
            log.violations.add(
                ENCRYPTED,
                now,
                "Behind the gateway, a request travels as plain text.".into(),
            );
        }
    }
}
