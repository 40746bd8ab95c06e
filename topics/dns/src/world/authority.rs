//! The site's name servers, with their routing policy and their health checks of two web servers.

use crate::model::{Data, Name, Question, Record, Reply, Zones};
use crate::settings::{Routing, Settings};
use crate::site::{FIRST_ADDRESS, SECOND_ADDRESS, Site};
use sim::random::Stream;

/// A web server. With GeoDNS, A is in Europe and B in America.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Server {
    A,
    B,
}

impl Server {
    pub const BOTH: [Server; 2] = [Server::A, Server::B];

    pub fn numbered(number: u32) -> Option<Server> {
        Server::BOTH.into_iter().find(|server| server.number() == number)
    }

    pub fn number(self) -> u32 {
        self.pick(1, 2)
    }

    pub fn other(self) -> Server {
        self.pick(Server::B, Server::A)
    }

    pub fn letter(self) -> &'static str {
        self.pick("A", "B")
    }

    pub fn region(self) -> &'static str {
        self.pick("Europe", "America")
    }

    pub fn pick<T>(self, for_a: T, for_b: T) -> T {
        if self == Server::A { for_a } else { for_b }
    }
}

#[derive(Clone, Hash)]
pub struct Host {
    pub address: Name,
    pub is_down: bool,
    /// What the health checks have concluded.
    pub is_healthy: bool,
    /// How many checks in a row have contradicted that.
    pub streak: u32,
}

#[derive(Clone, Hash)]
pub struct Authority {
    pub zones: Zones,
    pub target: Name,
    /// The zone that holds `target`.
    pub zone: Name,
    routing: Routing,
    pub exists: bool,
    pub ttl: u32,
    /// The percentage of answers that name server B under weighted routing.
    pub weight: u32,
    /// The server that a record with one address names.
    pub primary: Server,
    a: Host,
    b: Host,
}

impl Authority {
    pub fn new(site: &Site, settings: &Settings) -> Authority {
        let mut zones = site.zones.clone();
        for zone in &mut zones.zones {
            zone.negative_ttl = settings.negative_ttl.0 as u32;
        }
        let host = |address: &str| Host {
            address: address.into(),
            is_down: false,
            is_healthy: true,
            streak: 0,
        };
        let zone =
            zones.path(&site.target).last().map(|zone| zone.name.clone()).unwrap_or_default();
        Authority {
            zone,
            zones,
            target: site.target.clone(),
            routing: settings.routing,
            exists: settings.exists,
            ttl: settings.ttl.0 as u32,
            weight: settings.weight.0 as u32,
            primary: Server::A,
            a: host(&site.address),
            b: host(if *site.address == *SECOND_ADDRESS { FIRST_ADDRESS } else { SECOND_ADDRESS }),
        }
    }

    pub fn host(&self, server: Server) -> &Host {
        server.pick(&self.a, &self.b)
    }

    pub fn host_mut(&mut self, server: Server) -> &mut Host {
        server.pick(&mut self.a, &mut self.b)
    }

    pub fn server_at(&self, address: &str) -> Option<Server> {
        Server::BOTH.into_iter().find(|server| *self.host(*server).address == *address)
    }

    pub fn is_down(&self) -> bool {
        self.zones.zones.iter().any(|zone| zone.is_down)
    }

    pub fn toggle_outage(&mut self) {
        for zone in self.zones.zones.iter_mut().filter(|zone| zone.name == self.zone) {
            zone.is_down = !zone.is_down;
        }
    }

    /// Checks a server once. Returns whether its status has changed.
    pub fn check_health(&mut self, server: Server, threshold: u32) -> bool {
        let host = self.host_mut(server);
        let has_passed = !host.is_down;
        host.streak = if has_passed != host.is_healthy { host.streak + 1 } else { 0 };
        let changes = host.streak >= threshold;
        if changes {
            host.is_healthy = !host.is_healthy;
            host.streak = 0;
        }
        changes
    }

    /// Whether any answer names this server now.
    pub fn hands_out(&self, server: Server) -> bool {
        let is_preferred = |server: Server| match self.routing {
            Routing::Simple | Routing::Failover => server == self.primary,
            Routing::Weighted if server == Server::A => self.weight != 100,
            Routing::Weighted => self.weight != 0,
            Routing::Geo => true,
        };
        let leads_here = |first: Server| is_preferred(first) && self.or_fallback(first) == server;
        self.exists && Server::BOTH.into_iter().any(leads_here)
    }

    /// The reply to a question that seems to come from the region of the server `nearest`.
    pub fn reply(&self, question: &Question, nearest: Server, chance: &mut Stream) -> Reply {
        let record = self.zones.reply(&question.zone, &question.name)?;
        // The zones do not hold the site's record. Where they miss it, the routing supplies it.
        let is_for_site = record.data == Data::Missing && record.name == self.target;
        if !is_for_site || !self.exists {
            return Some(record);
        }
        let preferred = match self.routing {
            Routing::Simple | Routing::Failover => self.primary,
            Routing::Weighted if chance.below(100) < self.weight => Server::B,
            Routing::Weighted => Server::A,
            Routing::Geo => nearest,
        };
        Some(Record {
            data: Data::Address(self.host(self.or_fallback(preferred)).address.clone()),
            ttl: self.ttl,
            ..record
        })
    }

    /// This server, or the other one if only that is healthy.
    /// If both servers are unhealthy, both count as healthy, as in Route 53.
    fn or_fallback(&self, server: Server) -> Server {
        if !self.host(server).is_healthy && self.host(server.other()).is_healthy {
            server.other()
        } else {
            server
        }
    }
}
