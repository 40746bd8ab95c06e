//! A gateway that moves routes from a monolith to services.

use super::log::Log;
use crate::model::routing::{Location, Modifier, route};
use crate::model::split::Split;
use crate::readouts::Invariant;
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

/// Where the gateway sends a request.
#[derive(Clone, Copy)]
pub enum Backend {
    Monolith,
    Service,
}

/// A number for each pair of a route and a backend.
pub fn lane(route: usize, backend: Backend) -> usize {
    match backend {
        Backend::Monolith => 2 * route,
        Backend::Service => 2 * route + 1,
    }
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

    pub fn total(&self, backend: Backend) -> usize {
        (0..ROUTES.len()).map(|route| self.counts[lane(route, backend)] as usize).sum()
    }

    pub fn tick(&mut self, now: Micros, settings: &Settings, log: &mut Log) {
        // A gateway that passes TLS through cannot read the path.
        let path = PATHS[log.requests.len() % PATHS.len()];
        let routed = if settings.tls == Tls::Pass { None } else { route(&self.locations, path) };
        let chosen = routed.map_or(REST, |(index, _)| index);

        let backend =
            if self.splits[chosen].next_is_new() { Backend::Service } else { Backend::Monolith };
        let lane = lane(chosen, backend);
        self.counts[lane] += 1;
        log.send(now, Some(lane));
        if settings.tls == Tls::End {
            log.violations.add_with(Invariant::Encrypted, now, || {
                "Behind the gateway, a request travels as plain text.".into()
            });
        }
    }
}
