//! The path of a request through a balancer: the choice of its server, its wait for one, and its
//! user's session.

use crate::model::haproxy::Placement;
use crate::policy::Family;
use crate::pool::{Pool, Process, User};
use crate::readouts::Invariant;
use crate::settings::Sessions;
use crate::trail::{Decision, LostSession, Reason};
use flow::{Health, Place, Request, System};
use sim::Micros;
use sim::random::Stream;

impl Pool {
    /// Handles a new request. Its path, an open connection or a sticky session may fix its server.
    /// Otherwise the policy chooses.
    pub fn route(&mut self, system: &mut System, request: Request) {
        let balancer_id = self.balancer_of(request.user.into());
        system.hop(request, Place::Clients, Place::Gate(balancer_id));
        let user = usize::from(request.user);
        if user >= self.users.len() {
            self.users.resize(user + 1, User::default());
        }

        let keeps_connections = self.settings.keeps_connections();
        let is_sticky = self.settings.sessions == Sessions::Sticky;
        let is_reachable = |process: &Process| self.can_reach(balancer_id, process);
        let User { connection, session, .. } = self.users[user];
        let connection = if keeps_connections { connection.filter(is_reachable) } else { None };
        let session = if is_sticky { session.filter(is_reachable) } else { None };
        let is_for_reports =
            self.routes_by_path() && request.work > 3 * self.settings.service_time.micros();

        let random_before = system.random.clone();
        let (placement, reason) = if is_for_reports {
            (Placement::Server(0), Reason::Path)
        } else if let Some(process) = connection {
            (Placement::Server(process.server), Reason::Connection)
        } else if let Some(process) = session {
            (Placement::Server(process.server), Reason::Cookie)
        } else {
            (
                self.balancers[balancer_id].place(request, system.now, &mut system.random),
                Reason::Policy,
            )
        };

        match placement {
            Placement::Server(server) if self.is_balancer_up(balancer_id, system.now) => {
                let has_drawn_two =
                    reason == Reason::Policy && self.settings.policy.family() == Family::TwoDice;
                self.record_decision(
                    system.now,
                    &request,
                    server,
                    reason,
                    has_drawn_two.then_some(random_before),
                );
                self.forward(system, request, server, connection.is_none());
            }
            Placement::Queued => {
                self.refuse_waiting(system, balancer_id);
                self.longest_queue =
                    self.longest_queue.max(self.balancers[balancer_id].queue.waiting());
            }
            _ => self.refuse(
                system,
                request,
                "The balancer is dead, or has no server left to choose.",
            ),
        }
    }

    fn refuse(&mut self, system: &mut System, request: Request, why: &str) {
        self.trail.refused_by_balancer += 1;
        system.violate(Invariant::Served, || why.into());
        system.refuse(request, Place::Gate(self.balancer_of(request.user.into())));
    }

    /// Refuses the requests that have waited too long in a balancer, or all of them if it is dead.
    pub fn refuse_waiting(&mut self, system: &mut System, balancer_id: usize) {
        let (patience, why) = if self.is_balancer_up(balancer_id, system.now) {
            (
                self.settings.queue_timeout.micros(),
                "A request has waited too long for a free server.",
            )
        } else {
            (0, "The balancer is dead.")
        };
        while let Some(request) = self.balancers[balancer_id]
            .queue
            .take_expired(|request| request.born + patience <= system.now)
        {
            self.refuse(system, request, why);
        }
    }

    /// Gives a server as many of the requests that wait in a balancer as it has room for.
    pub fn forward_waiting(&mut self, system: &mut System, balancer_id: usize, server: usize) {
        while let Some(request) = self.balancers[balancer_id].take_waiting(server) {
            self.record_decision(system.now, &request, server, Reason::Policy, None);
            let is_new_connection = true;
            self.forward(system, request, server, is_new_connection);
        }
    }

    /// Ends long waits, and lets servers that have returned or were added take waiting requests.
    pub fn process_balancer_queues(&mut self, system: &mut System) {
        for balancer_id in 0..self.balancers.len() {
            self.refuse_waiting(system, balancer_id);
            for server in 0..self.servers.len() {
                self.forward_waiting(system, balancer_id, server);
            }
        }
    }

    fn forward(
        &mut self,
        system: &mut System,
        mut request: Request,
        server: usize,
        is_new_connection: bool,
    ) {
        let balancer_id = self.balancer_of(request.user.into());
        if system.stations[server].health != Health::Down {
            self.connect(system, request.user.into(), server);
        }
        if self.settings.is_layer_4() && is_new_connection {
            request.work += self.settings.tls_handshake.micros();
        }
        if self.settings.report_interval.is_zero() {
            let balancer = &mut self.balancers[balancer_id];
            balancer.set_connections(server, balancer.known[server].connections + 1);
        }
        system.submit(request, Place::Gate(balancer_id), server);
        self.longest_queue = self.longest_queue.max(system.stations[server].queue.len());
    }

    /// Notes a decision for the picture. `dice` is the random stream as it was before two servers
    /// were drawn from it.
    fn record_decision(
        &mut self,
        now: Micros,
        request: &Request,
        server: usize,
        reason: Reason,
        dice: Option<Stream>,
    ) {
        let balancer_id = self.balancer_of(request.user.into());
        self.trail.add_pick(server);
        if !self.trail.wants_decision(balancer_id, now) {
            return;
        }
        let balancer = &self.balancers[balancer_id];
        let decision = Decision {
            at: now,
            user: request.user,
            server,
            server_before: self.trail.decisions[balancer_id]
                .as_ref()
                .map_or(server, |before| before.server),
            reason,
            pair: dice.and_then(|dice| balancer.pair_drawn_from(dice)).map(Into::into),
            loads: (0..self.servers.len()).map(|server| balancer.load(server)).collect(),
        };
        self.trail.decisions[balancer_id] = Some(decision);
    }

    /// Moves a user's connection to `server`. A local session on any other process is lost.
    fn connect(&mut self, system: &mut System, user: usize, server: usize) {
        let process = Process { server, boot: self.servers[server].boot };
        self.users[user].connection = Some(process);
        if !self.settings.has_local_sessions() {
            return;
        }
        let previous = self.users[user].session.replace(process);
        if let Some(previous) = previous.filter(|previous| *previous != process) {
            self.sessions_lost += 1;
            self.users[user].sessions_lost += 1;
            let was_erased = !self.is_running(&previous);
            self.trail.lost_session =
                Some(LostSession { user, from: previous.server, to: server, was_erased });
            system.violate(Invariant::Sessions, || {
                format!(
                    "User {} is sent to server {}, which lacks the session.",
                    user + 1,
                    Place::letter(server)
                )
            });
        }
    }
}
