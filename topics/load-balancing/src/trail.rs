//! The recent past, as far as the picture needs it: the latest decisions, latencies and crashes.
//! Nothing here influences a run.

use crate::settings::Settings;
use flow::System;
use sim::{MS, Micros};
use std::collections::VecDeque;

pub const PICKS_KEPT: usize = 7;
const LATENCIES_KEPT: usize = 240;
/// Above this many requests a second, the eye cannot follow each decision, so only samples are
/// kept.
const FOLLOWABLE_RATE: u64 = 10;
const TIME_BETWEEN_SAMPLES: Micros = 400 * MS;
/// A queue counts as a jam if it is this much longer than the mean of the others.
const JAM: usize = 4;

/// Why a request went to its server.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum Reason {
    Policy,
    Cookie,
    Connection,
    Path,
}

#[derive(Clone, Hash)]
pub struct Decision {
    pub at: Micros,
    pub user: u16,
    pub server: usize,
    /// The server of the decision that this one replaces.
    pub server_before: usize,
    pub reason: Reason,
    /// The two servers that were drawn at random, if the policy draws two.
    pub pair: Option<(usize, usize)>,
    /// `Balancer::load` of each server, just before the decision.
    pub loads: Vec<u64>,
}

#[derive(Clone, Copy, Hash)]
pub struct LostSession {
    pub user: usize,
    pub from: usize,
    pub to: usize,
    /// Whether a restart or a crash erased it. Otherwise it still exists, on the wrong server.
    pub was_erased: bool,
}

#[derive(Clone, Default, Hash)]
pub struct Trail {
    /// The latest decision of each balancer.
    pub decisions: Vec<Option<Decision>>,
    time_between_decisions: Micros,
    /// The servers of the latest requests, the oldest first.
    pub picks: VecDeque<usize>,
    /// The latencies of the latest requests that succeeded.
    pub latencies: VecDeque<Micros>,
    pub lost_session: Option<LostSession>,
    pub balancer_crashes: Vec<Micros>,
    pub refused_by_balancer: usize,
    /// The server whose queue stands out.
    pub jam: Option<usize>,
}

impl Trail {
    pub fn new(settings: &Settings) -> Trail {
        let time_between_decisions =
            if settings.rate > FOLLOWABLE_RATE { TIME_BETWEEN_SAMPLES } else { 0 };
        Trail {
            decisions: vec![None; settings.balancers],
            time_between_decisions,
            ..Trail::default()
        }
    }

    /// Whether a new decision should replace the one that is shown.
    pub fn wants_decision(&self, balancer_id: usize, now: Micros) -> bool {
        self.decisions[balancer_id]
            .as_ref()
            .is_none_or(|before| now >= before.at + self.time_between_decisions)
    }

    pub fn add_pick(&mut self, server: usize) {
        if self.picks.len() == PICKS_KEPT {
            self.picks.pop_front();
        }
        self.picks.push_back(server);
    }

    pub fn add_latency(&mut self, latency: Micros) {
        if self.latencies.len() == LATENCIES_KEPT {
            self.latencies.pop_front();
        }
        self.latencies.push_back(latency);
    }

    /// Updates `jam`. It stays with a server until its jam is nearly gone or another is clearly
    /// longer, so that there is time to read a note about it.
    pub fn follow_jam(&mut self, system: &System) {
        let waiting = |server: usize| system.stations[server].queue.len();
        let servers = system.stations.len();
        let queued = system.queued();

        // How much longer a server's queue is than the mean of the others.
        let excess = |server| {
            waiting(server).saturating_sub((queued - waiting(server)) / (servers - 1).max(1))
        };

        self.jam = self.jam.filter(|server| excess(*server) >= JAM / 2);
        let to_beat = self.jam.map_or(JAM, |server| (excess(server) + 2).max(JAM));
        let longest = (0..servers).max_by_key(|server| waiting(*server));
        self.jam = longest.filter(|server| excess(*server) >= to_beat).or(self.jam);
    }
}
