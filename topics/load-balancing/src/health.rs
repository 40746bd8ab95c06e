//! Health checks, by which a balancer finds out that a server has failed. *Active* checks send
//! probes at an interval. The *passive* check watches how ordinary requests end.

use crate::fleet::Role;
use crate::pool::Pool;
use crate::settings::HealthChecks;
use explainer::Tone;
use explainer::words::count;
use flow::{Health, Outcome, Place, Request, RequestKind, System};
use sim::{MS, SECOND};

/// “two probes in a row”, or “a probe”.
pub fn probes_in_a_row(probes: usize) -> String {
    match probes {
        1 => "a probe".into(),
        2 => "two probes in a row".into(),
        _ => format!("{} in a row", count(probes, "probe")),
    }
}

impl Pool {
    /// Tells the passive check how a request has ended.
    pub fn check_passively(
        &mut self,
        system: &mut System,
        balancer_id: usize,
        server: usize,
        outcome: Outcome,
    ) {
        let counts_responses = match self.settings.health_checks {
            HealthChecks::Passive => false,
            // A layer 4 balancer can detect a broken connection, but not an error response.
            HealthChecks::PassiveErrors => !self.settings.is_layer_4(),
            _ => return,
        };
        let has_failed = outcome != Outcome::Good
            && (counts_responses || system.stations[server].health == Health::Down);

        let balancer = &mut self.balancers[balancer_id];
        let second = system.now / SECOND;
        balancer.upstream.report(server, has_failed, second);
        if balancer.weight(server) > 0 && balancer.upstream.peers[server].is_suspended(second) {
            let does = format!("is taken out for {} s", self.servers[server].spec.fail_timeout_s);
            system.log_server_event(Tone::Warn, server, &does, "A request to it has failed.");
            self.update_weights(system.now);
        }
    }

    pub fn is_probed(&self, server: usize) -> bool {
        let spec = self.servers[server].spec;
        self.settings.sends_probes() && spec.is_checked && spec.role != Role::Disabled
    }

    /// Runs once a second for each server: judges the probe of a second ago, and sends the next one
    /// if it is due.
    pub fn probe(&mut self, system: &mut System, index: usize) {
        if let Some(has_answered) = self.servers[index].open_probe.take() {
            self.judge_probe(system, index, has_answered);
        }
        if !system.now.is_multiple_of(self.settings.probe_interval.micros()) {
            return;
        }
        if self.settings.health_checks == HealthChecks::Connect {
            return self.judge_probe(system, index, system.stations[index].health != Health::Down);
        }

        self.servers[index].open_probe = Some(false);
        let probe = Request {
            kind: RequestKind::Internal,
            born: system.now,
            work: MS,
            ..Request::default()
        };
        system.submit(probe, Place::Gate(0), index);
    }

    /// Counts a probe's result. `fall` failures in a row take the server out, and `rise` successes
    /// in a row bring it back.
    fn judge_probe(&mut self, system: &mut System, index: usize, has_answered: bool) {
        let server = &mut self.servers[index];
        server.probes = [server.probes[1], Some(has_answered)];
        let contradicts_status = has_answered == server.has_failed_probes;
        server.contradictions = if contradicts_status { server.contradictions + 1 } else { 0 };
        let needed = if server.has_failed_probes { self.settings.rise } else { self.settings.fall };
        if server.contradictions < needed {
            return;
        }

        server.has_failed_probes = !server.has_failed_probes;
        server.contradictions = 0;
        server.since = system.now;
        let probes = probes_in_a_row(needed);
        if server.has_failed_probes {
            let text = format!("It gave an error, or no response in time, to {probes}.");
            system.log_server_event(Tone::Warn, index, "fails its health check", &text);
        } else {
            system.log_server_event(
                Tone::Plain,
                index,
                "passes its health check",
                &format!("It has answered {probes}."),
            );
        }
    }
}
