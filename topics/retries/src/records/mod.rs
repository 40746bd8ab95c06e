//! What the picture needs to know about the recent past. Nothing here changes a run, and every list
//! has a limit.

mod clients;
mod followed;

pub use clients::{Attempt, Client, Clients, MOST_CLIENTS, NAMES, RequestHistory};
pub use followed::{Followed, ItemResult, Pass};

use crate::model::breaker::State;
use flow::{Health, Request, System};
use sim::{Micros, SECOND};
use std::collections::VecDeque;

/// How many seconds of load are kept.
pub const SECONDS_KEPT: u64 = 30;
/// How many of the latest outcomes, charges and discarded attempts are kept.
pub const LATEST_KEPT: usize = 10;
const BREAKER_STATES_KEPT: usize = 24;

/// Adds an entry to a list, and drops the oldest if the list would have more than `most`.
fn keep<T>(list: &mut VecDeque<T>, entry: T, most: usize) {
    if list.len() >= most {
        list.pop_front();
    }
    list.push_back(entry);
}

/// The load in one whole second.
#[derive(Clone, Copy, Hash)]
pub struct Second {
    pub began: Micros,
    /// The attempts that reached a server.
    pub attempts: u32,
    pub good: u32,
    /// The servers that were not down at its end.
    pub running: u32,
}

/// Attempts that were discarded for one reason.
#[derive(Clone, Default, Hash)]
pub struct Discarded {
    pub count: usize,
    pub last_at: Micros,
    pub latest: VecDeque<Request>,
}

impl Discarded {
    pub fn add(&mut self, now: Micros, request: Request) {
        self.count += 1;
        self.last_at = now;
        keep(&mut self.latest, request, LATEST_KEPT);
    }

    pub fn is_recent(&self, now: Micros) -> bool {
        self.count > 0 && now < self.last_at + SECOND
    }
}

/// An item that has taken effect. The picture shows it as a payment.
#[derive(Clone, Copy, Hash)]
pub struct Charge {
    pub request: Request,
    pub item: usize,
    pub is_duplicate: bool,
}

#[derive(Clone, Default, Hash)]
pub struct Records {
    pub clients: Clients,
    pub followed: Option<Followed>,
    pub seconds: VecDeque<Second>,
    /// Attempts that were served when nobody waited for them.
    pub wasted: Discarded,
    /// Attempts that a server skipped because of their deadline.
    pub skipped: Discarded,
    /// Attempts that found a queue at its limit.
    pub shed: Discarded,
    /// Attempts that the breaker refused.
    pub blocked: Discarded,
    /// Retries that the budget did not allow.
    pub denied: usize,
    /// Whether each of the latest attempts that the breaker let through has failed.
    pub breaker_failures: VecDeque<bool>,
    /// The breaker's latest changes of state.
    pub breaker_states: VecDeque<(Micros, State)>,
    pub charges: VecDeque<Charge>,
    /// For each server, when it ran out of memory, until it is restarted.
    pub out_of_memory: Vec<Option<Micros>>,
    /// The most attempts that have waited for one server.
    pub longest_queue: usize,
    /// The totals of `Second::attempts` and `Second::good` at the end of the latest second.
    totals: (u32, u32),
}

impl Records {
    pub fn new(servers: usize) -> Records {
        Records { out_of_memory: vec![None; servers], ..Records::default() }
    }

    /// Called whenever an attempt reaches or leaves a server.
    pub fn watch_servers(&mut self, system: &System) {
        self.longest_queue = system
            .stations
            .iter()
            .map(|station| station.queue.len())
            .fold(self.longest_queue, usize::max);
    }

    pub fn tick(&mut self, system: &System) {
        if !system.is_whole_second() {
            return;
        }
        let attempts: u32 = system.stations.iter().map(|station| station.received as u32).sum();
        let good = system.stats.total.good;
        let (attempts_before, good_before) = self.totals;
        let second = Second {
            began: system.now.saturating_sub(SECOND),
            attempts: attempts - attempts_before,
            good: good - good_before,
            running: system.stations.iter().filter(|station| station.health != Health::Down).count()
                as u32,
        };
        keep(&mut self.seconds, second, SECONDS_KEPT as usize);
        self.totals = (attempts, good);
    }

    pub fn breaker_saw(&mut self, has_failed: bool) {
        keep(&mut self.breaker_failures, has_failed, LATEST_KEPT);
    }

    pub fn breaker_became(&mut self, now: Micros, state: State) {
        keep(&mut self.breaker_states, (now, state), BREAKER_STATES_KEPT);
    }

    /// The times in which the breaker was not closed, as (from, until, state).
    pub fn breaker_spans(&self, now: Micros) -> impl Iterator<Item = (Micros, Micros, State)> {
        let ends = self.breaker_states.iter().skip(1).map(|(at, _)| *at).chain([now]);
        let spans = self
            .breaker_states
            .iter()
            .zip(ends)
            .map(|(&(from, state), until)| (from, until, state));
        spans.filter(|(_, _, state)| *state != State::Closed)
    }

    pub fn charge(&mut self, charge: Charge) {
        keep(&mut self.charges, charge, LATEST_KEPT);
    }

    /// The followed request, if this is an attempt of it.
    pub fn followed_mut(&mut self, request: &Request) -> Option<&mut Followed> {
        self.followed.as_mut().filter(|followed| followed.request.id == request.id)
    }
}
