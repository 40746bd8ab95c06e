//! The checks and the numbers beside the picture, and a study of how random choices even out load.

use crate::World;
use crate::fleet::Role;
use crate::model::best_of;
use crate::pool::{DATABASE_LIMIT, Pool};
use crate::settings::{Policy, Settings};
use draw::chart::{Axis, Chart, Series};
use draw::scene::Token;
use explainer::sweep::Sweep;
use explainer::{Check, Ranked, Readout, Readouts, Run, Studies, Study};
use flow::{HasTraffic, Lane, Station, System, queueing_theory};
use sim::digest;
use sim::random::stream;

explainer::checks! {
    pub enum Invariant {
        Served = ("served", "Every request is served", "A request was not served"),
        Sessions = ("sessions", "No user loses a session", "A user lost a session"),
    }
}

impl Readouts<Settings> for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::lower_is_better("p99", "final p99 latency"),
        Ranked::lower_is_better("mean", "final mean latency"),
        Ranked::lower_is_better("errors", "final error rate"),
        Ranked::lower_is_better("longest", "peak queue length"),
        Ranked::lower_is_better("sessions-lost", "lost sessions"),
        Ranked::neutral("busy", "utilisation"),
        Ranked::neutral("servers", "servers"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        let Lane { topic: pool, system } = self.first();
        let settings = &pool.settings;
        // A readout without a label is not shown, but lessons can quote it.
        let sessions_label = if settings.has_local_sessions() { "sessions were lost" } else { "" };
        let database_label = if settings.database_connections > 0 {
            &format!("database connections are wanted, of {DATABASE_LIMIT}")
        } else {
            ""
        };
        let has_limits = pool.servers.iter().any(|server| server.spec.max_connections > 0);
        let may_wait = has_limits && settings.policy.haproxy_method().is_some();
        let mut readouts = vec![
            Readout::count("longest", pool.longest_queue, "requests were in the longest queue"),
            Readout::count("sessions-lost", pool.sessions_lost, sessions_label),
            Readout::count(
                "pools",
                pool.servers.len() * settings.database_connections,
                database_label,
            ),
            Readout::count(
                "newest",
                system.stations.last().map_or(0, |station| station.received),
                "",
            ),
            Readout::count("servers", pool.servers.len(), ""),
            Readout::count("fewest", pool.fewest_in_use, ""),
            Readout::count(
                "in-balancer",
                pool.waiting(),
                if may_wait { "requests wait in the balancer" } else { "" },
            ),
        ];
        readouts.extend(theory(pool, system));
        self.with_common_readouts(readouts)
    }

    fn checks(&self) -> Vec<Check> {
        self.first().system.violations.checks(Invariant::CLAIMS)
    }

    fn charts(&self) -> Vec<Chart> {
        self.common_charts()
    }
}

/// The charts that need many runs.
pub struct Sweeps;

impl Studies<World> for Sweeps {
    fn studies(&self, _run: &Run<World>) -> Vec<Box<dyn Study>> {
        vec![random_choices_study()]
    }
}

/// The mean latency by queueing theory. Random choice splits the traffic into independent queues.
/// Other policies are compared with the ideal of one shared queue.
fn theory(pool: &Pool, system: &System) -> Option<Readout> {
    let settings = &pool.settings;
    if pool.servers.iter().any(|server| server.spec.role != Role::Ordinary) {
        None
    } else if settings.policy == Policy::Random && !pool.is_weighted() {
        let label = "is the mean latency by theory, in a long run without faults";
        queueing_theory(settings.traffic(), 1.0 / pool.servers.len() as f64, settings.slots, label)
    } else {
        let slots = system.stations.iter().map(Station::slots).sum();
        queueing_theory(
            settings.traffic(),
            1.0,
            slots,
            "would be the mean latency with one shared queue, by theory",
        )
    }
}

/// Measures the load of the fullest server if each request goes to the best of one, two or three
/// random servers.
pub fn random_choices_study() -> Box<dyn Study> {
    let series = ["one", "two", "three"]
        .iter()
        .zip(Token::HUES)
        .map(|(name, ink)| Series::measured(name, ink, Vec::new()));
    let x = Axis { log: true, min: 3.0, ..Axis::from_zero("servers") };
    let note = "by the number of random choices, at ten requests per server";
    let chart = Chart::lines(
        "choices",
        "Requests on the fullest server",
        note,
        x,
        Axis::from_zero(""),
        series.collect(),
    );
    let trial =
        |line: usize, servers: f64, seed| highest_load(line + 1, servers as usize, seed) as f64;
    Sweep::boxed(digest("choices"), chart, &[3.0, 10.0, 100.0, 1_000.0], 20, Box::new(trial))
}

fn highest_load(choices: usize, servers: usize, seed: u64) -> u64 {
    loads_after_random_choices(choices, servers, seed).into_iter().max().unwrap_or(0)
}

/// The loads after ten requests for each server, each of which went to the best of `choices` random
/// servers.
pub fn loads_after_random_choices(choices: usize, servers: usize, seed: u64) -> Vec<u64> {
    let mut loads = vec![0; servers];
    let mut random = stream(seed, "choices");
    for _ in 0..10 * servers {
        if let Some(chosen) = best_of(choices, servers, &mut random, |server| loads[server]) {
            loads[chosen] += 1;
        }
    }
    loads
}
