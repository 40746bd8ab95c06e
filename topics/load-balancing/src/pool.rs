//! `Pool`, the state of one simulation: its balancers, servers and users. This file handles
//! responses, weights, added servers, balancer crashes and rolling deploys. `routing` sends the
//! requests, and `health` checks the servers.
//!
//! The crate `flow` owns the clock and the servers' queues, in `System`. It calls a server a
//! *station* and a balancer a *gate*.

use crate::fleet::{Fleet, MOST_TOTAL_WEIGHT, Role, ServerSpec};
use crate::policy::Balancer;
use crate::readouts::Invariant;
use crate::settings::{Action, Beside, HealthChecks, MOST_SERVERS, Settings};
use crate::trail::Trail;
use explainer::settings::Choice;
use explainer::{Import, Tone};

use explainer::words::count;
use flow::{Distribution, Health, Outcome, Place, Request, RequestKind, System, Topic};
use sim::{Micros, SECOND};

/// How many connections the database accepts.
pub const DATABASE_LIMIT: usize = 100;
/// How long the standby takes to replace a crashed balancer.
pub const TAKEOVER: Micros = 3 * SECOND;

flow::timers! {
    pub enum Timer {
        StandbyTakesOver,
    }
}

#[derive(Clone, Copy, Default, Hash)]
pub struct Server {
    pub spec: ServerSpec,
    /// Whether the active health check considers the server down.
    pub has_failed_probes: bool,
    /// If a probe is under way: whether the server has answered it successfully and in time.
    pub open_probe: Option<bool>,
    /// The number of consecutive probe results that disagree with `has_failed_probes`.
    pub contradictions: usize,
    /// When the server was added, restarted or changed health status, for slow start. Initial
    /// servers start with 0.
    pub since: Micros,
    /// The server's restart count. A restart invalidates its sessions and connections.
    pub boot: u32,
    /// How many deploys have restarted the server.
    pub deploys: u32,
    /// The results of the latest probes, the newest last.
    pub probes: [Option<bool>; 2],
    /// How many client requests it has failed or refused.
    pub errors: usize,
}

/// A server between two restarts.
#[derive(Clone, Copy, PartialEq, Hash)]
pub struct Process {
    pub server: usize,
    pub boot: u32,
}

/// The processes that hold a user's session and connection.
#[derive(Clone, Copy, Default, Hash)]
pub struct User {
    pub session: Option<Process>,
    pub connection: Option<Process>,
    pub sessions_lost: usize,
}

#[derive(Clone, Hash)]
pub struct Pool {
    pub settings: Settings,
    pub fleet: Fleet,
    /// The factor for all weights. With slow start it makes them large enough to rise in tenths.
    weight_scale: i64,
    pub balancers: Vec<Balancer>,
    pub servers: Vec<Server>,
    pub users: Vec<User>,
    /// The time at which the first balancer is available again after a crash.
    pub dead_until: Micros,
    /// Requests through the first balancer fail if their `attempt` is below this value: they were
    /// in flight when it crashed.
    cut_before: u32,
    /// The server that a rolling deploy is draining before its restart.
    pub draining: Option<usize>,
    pub sessions_lost: usize,
    pub longest_queue: usize,
    /// The fewest servers that were in rotation at any time.
    pub fewest_in_use: usize,
    pub trail: Trail,
}

impl Topic for Pool {
    type Settings = Settings;
    type Action = Action;
    type Setup = Fleet;
    type Timer = Timer;
    const IMPORTS: &'static [Import] = &[flow::TIMES, crate::import::CONFIGURATION];

    fn lanes(settings: &Settings) -> Vec<Settings> {
        let mut lanes = vec![settings.clone()];
        if let Some(policy) = settings.beside.policy() {
            lanes.push(Settings { policy, ..settings.clone() });
        }
        lanes
    }

    fn new(mut settings: Settings, fleet: &Fleet, system: &mut System) -> Pool {
        if !fleet.0.is_empty() {
            settings.servers = fleet.0.len();
        }
        let queues = match settings.beside {
            Beside::None => "Each server works through its own queue.",
            _ => "Both lanes get exactly the same requests.",
        };
        let sizes = match settings.distribution {
            Distribution::Constant => "All requests are the same size.",
            _ => "A larger request is more work.",
        };
        let balancers = match settings.balancers {
            1 => "A balancer spreads",
            many => &format!("{many} balancers spread"),
        };
        system.log_event(
            Tone::Plain,
            &format!("{balancers} requests over {}.", count(settings.servers, "server")),
            &format!("{queues} {sizes}"),
        );
        Pool::with_servers(settings, fleet.clone(), system)
    }

    fn arrive(&mut self, system: &mut System, request: Request) {
        self.route(system, request);
    }

    fn served(
        &mut self,
        system: &mut System,
        server: usize,
        request: Request,
        mut outcome: Outcome,
    ) {
        let balancer_id = self.balancer_of(request.user.into());
        let took = system.now - request.born;
        let has_failed = outcome != Outcome::Good;

        // The answer to a health probe.
        if request.kind == RequestKind::Internal {
            if let Some(has_answered) = &mut self.servers[server].open_probe {
                *has_answered |= !has_failed && took < SECOND;
            }
            return;
        }

        let balancer = &mut self.balancers[balancer_id];
        let known = &mut balancer.known[server];
        known.response_time = (known.response_time * 3 + took) / 4;
        if has_failed {
            self.servers[server].errors += 1;
        } else {
            known.bytes += request.work;
        }
        if self.settings.report_interval.is_zero() {
            balancer.set_connections(server, balancer.known[server].connections - 1);
        }
        self.check_passively(system, balancer_id, server, outcome);

        let lost_its_balancer = balancer_id == 0 && request.attempt < self.cut_before;
        if lost_its_balancer {
            outcome = Outcome::Failed;
        } else if has_failed {
            system.violate(Invariant::Served, || {
                format!(
                    "A request fails at [server {}](server-{}).",
                    Place::letter(server),
                    server + 1
                )
            });
        }
        if outcome == Outcome::Good {
            self.trail.add_latency(took);
        }
        system.answer(request, outcome);
        self.forward_waiting(system, balancer_id, server);
    }

    fn timer(&mut self, system: &mut System, timer: Timer, _request: Request) {
        match timer {
            Timer::StandbyTakesOver => system.log_event(
                Tone::Plain,
                "The standby takes over the address.",
                "Users connect again, and need no new DNS entry.",
            ),
        }
    }

    fn tick(&mut self, system: &mut System) {
        self.trail.follow_jam(system);
        if system.is_whole_second() {
            self.each_second(system);
        }
        if self.waiting() > 0 {
            self.process_balancer_queues(system);
        }
    }

    fn level(&self, system: &System) -> (&'static str, f64) {
        ("waiting", (system.queued() + self.waiting()) as f64)
    }

    fn lane_name(&self) -> String {
        self.settings.policy.label().into()
    }
}

impl Pool {
    pub fn with_servers(settings: Settings, fleet: Fleet, system: &mut System) -> Pool {
        let count = settings.servers;
        let total_weight: u32 = (0..count).map(|server| fleet.spec(&settings, server).weight).sum();
        // Scale the lightest weight up to 10, as far as the limit on the total allows.
        let scale_for_tenths =
            10u32.div_ceil(fleet.lightest()).min(MOST_TOTAL_WEIGHT / total_weight).max(1);
        let mut pool = Pool {
            trail: Trail::new(&settings),
            weight_scale: if settings.slow_start.is_zero() { 1 } else { scale_for_tenths.into() },
            settings,
            fleet,
            balancers: Vec::new(),
            servers: Vec::new(),
            users: Vec::new(),
            dead_until: 0,
            cut_before: 0,
            draining: None,
            sessions_lost: 0,
            longest_queue: 0,
            fewest_in_use: count,
        };
        pool.add_servers(system, count);
        pool
    }

    pub fn weight_of(&self, server: usize) -> u32 {
        self.servers[server].spec.weight
    }

    pub fn is_weighted(&self) -> bool {
        self.servers.iter().any(|server| server.spec.weight > 1)
    }

    /// Why no further server can be added.
    pub fn growth_limit(&self) -> Option<String> {
        let total_weight = self.servers.iter().map(|server| server.spec.weight).sum::<u32>()
            + self.fleet.lightest();
        if self.servers.len() == MOST_SERVERS {
            return Some(format!("there can be at most {MOST_SERVERS} servers"));
        }
        (total_weight > MOST_TOTAL_WEIGHT)
            .then(|| format!("all weights together can be at most {MOST_TOTAL_WEIGHT}"))
    }

    /// How many requests wait in the balancers.
    pub fn waiting(&self) -> usize {
        self.balancers.iter().map(|balancer| balancer.queue.waiting()).sum()
    }

    /// Adds `count` servers and rebuilds the balancers, like a configuration reload. Per-server
    /// statistics are kept.
    pub fn add_servers(&mut self, system: &mut System, count: usize) {
        for server in self.servers.len()..self.servers.len() + count {
            let spec = self.fleet.spec(&self.settings, server);
            let slots = self.settings.slots * self.fleet.capacity(spec.weight);
            system.add_station(slots, self.settings.queue_limit);
            self.servers.push(Server { spec, since: system.now, ..Server::default() });
            let held_by_earlier_servers = server * self.settings.database_connections;
            if held_by_earlier_servers >= DATABASE_LIMIT {
                system.set_health(server, Health::Failing);
                system.log_server_event(
                    Tone::Bad,
                    server,
                    "gets no database connection",
                    "The other servers hold all of them.",
                );
            }
        }

        let specs: Vec<_> = self.servers.iter().map(|server| server.spec).collect();
        let mut reloaded =
            vec![Balancer::new(&self.settings, &specs, self.weight_scale); self.settings.balancers];
        for (old, new) in self.balancers.iter_mut().zip(&mut reloaded) {
            new.queue = std::mem::take(&mut old.queue);
            for (server, known) in old.known.iter().enumerate() {
                new.known[server] = *known;
                new.set_connections(server, known.connections);
            }
        }
        self.balancers = reloaded;
        self.update_weights(system.now);
    }

    pub fn crash_balancer(&mut self, system: &mut System) {
        self.cut_before = system.stats.total.sent;
        self.trail.balancer_crashes.push(system.now);
        system.log_event(
            Tone::Bad,
            "The balancer crashes.",
            "No request reaches the servers through it.",
        );
        if self.settings.has_standby {
            self.dead_until = system.now + TAKEOVER;
            system.set_timer(TAKEOVER, Timer::StandbyTakesOver, Request::default());
        } else {
            self.dead_until = Micros::MAX;
        }
        self.refuse_waiting(system, 0);
    }

    /// Whether the first server is reserved for the heavy requests to /reports.
    pub fn routes_by_path(&self) -> bool {
        self.settings.route_by_path && !self.settings.is_layer_4() && self.servers.len() > 1
    }

    /// A server's weight at `now`, which rises to its full weight during slow start.
    fn ramped_weight(&self, server: usize, now: Micros) -> i64 {
        let full = i64::from(self.weight_of(server)) * self.weight_scale;
        let since = self.servers[server].since;
        let ramp = self.settings.slow_start.micros();
        let age = now - since;
        if since > 0 && age < ramp { (full * age as i64 / ramp as i64).max(1) } else { full }
    }

    /// Tells the balancers each server's current weight, which is 0 if it is out of rotation.
    pub fn update_weights(&mut self, now: Micros) {
        let failed = self.servers.iter().filter(|server| server.has_failed_probes).count();

        // Failing open ignores the probes if more than half of the servers fail them.
        let trusts_probes = self.settings.health_checks != HealthChecks::FailOpen
            || 2 * failed <= self.servers.len();
        for (index, server) in self.servers.iter().enumerate() {
            let is_out =
                (server.has_failed_probes && trusts_probes) || self.draining == Some(index);
            let is_reserved = index == 0 && self.routes_by_path();
            let weight = if is_out || is_reserved || server.spec.role == Role::Disabled {
                0
            } else {
                self.ramped_weight(index, now)
            };
            for balancer in &mut self.balancers {
                balancer.set_weight(index, weight, now);
            }
        }

        let in_use =
            (0..self.servers.len()).filter(|server| self.balancers[0].uses(*server)).count();
        self.fewest_in_use = self.fewest_in_use.min(in_use);
    }

    /// The balancer that a user's requests go through.
    pub fn balancer_of(&self, user: usize) -> usize {
        user % self.balancers.len()
    }

    pub fn is_balancer_up(&self, balancer_id: usize, now: Micros) -> bool {
        balancer_id > 0 || now >= self.dead_until
    }

    /// Whether a process still has its memory: its server has not crashed or restarted since.
    pub fn is_running(&self, process: &Process) -> bool {
        self.servers[process.server].boot == process.boot
    }

    /// Whether the balancer `balancer_id` can still send requests to `process`.
    pub fn can_reach(&self, balancer_id: usize, process: &Process) -> bool {
        self.is_running(process) && self.balancers[balancer_id].uses(process.server)
    }

    /// Ages the balancers' measurements, and does the load reports, probes and deploy step that are
    /// due.
    pub fn each_second(&mut self, system: &mut System) {
        let interval = self.settings.report_interval;
        let is_report_due = !interval.is_zero() && system.now.is_multiple_of(interval.micros());
        for server in 0..self.servers.len() {
            for balancer in &mut self.balancers {
                // Old measurements fade, so that a server that was slow once is tried again.
                let known = &mut balancer.known[server];
                known.bytes /= 2;
                known.response_time = known.response_time * 7 / 8;
                if is_report_due {
                    balancer.set_connections(server, system.stations[server].load() as i64);
                }
            }
            if self.is_probed(server) {
                self.probe(system, server);
            }
        }
        self.continue_deploy(system);
        self.update_weights(system.now);
    }

    /// Restarts the draining server once it has no requests left, and begins to drain the next.
    fn continue_deploy(&mut self, system: &mut System) {
        let Some(server) = self.draining else { return };
        if self.balancers[0].uses(server) || system.stations[server].load() > 0 {
            return;
        }

        self.servers[server].boot += 1;
        self.servers[server].deploys += 1;
        self.servers[server].since = system.now;
        let (does, text) = if system.stations[server].health == Health::Up {
            ("restarts with the new version", "What it kept in its memory is gone.")
        } else {
            ("gets the new version", "That does not repair it.")
        };
        system.log_server_event(Tone::Plain, server, does, text);

        let next = server + 1;
        self.draining = (next < self.servers.len()).then_some(next);
    }
}
