//! Servers that fail: because the reader crashes them, or because they have been above their
//! capacity for too long. The keys of a failed server go to the others, which may overload them in
//! turn.

use crate::change::Cause;
use crate::picture::FEW_KEYS;
use crate::servers::{Server, State};
use crate::subjects;
use crate::world::{Pending, World};
use explainer::words::number;
use explainer::{Tone, impossible};
use sim::{Micros, SECOND};

/// How long a server can be above its capacity before it fails.
pub const OVERLOAD_GRACE: Micros = 3 * SECOND;
/// More overloads at the same moment are logged as one event, so that the log stays short.
const MOST_LOGGED_SEPARATELY: usize = 3;

/// A server that has failed.
#[derive(Clone)]
pub struct Failure {
    pub id: u16,
    pub at: Micros,
    /// The ranks of the keys that the server had, if the run has few enough to draw each.
    pub ranks: Vec<u32>,
}

impl World {
    /// Takes these servers down, in one change.
    pub(super) fn fail_servers(&mut self, at: Micros, ids: &[u16], cause: Cause) {
        for &id in ids {
            self.record_failure(at, id);
            match self.server_mut(id) {
                Some(server) => {
                    server.state = State::Down;
                    server.fails_at = None;
                }
                None => impossible!("a server that fails exists"),
            }
        }
        self.cancel_scheduled_failures(ids);
        self.apply_change(at, cause, self.slots_after_failover(ids));
    }

    /// Fails this server and all others that are due at the same time, so that the keys are
    /// reassigned only once.
    pub(super) fn fail_from_overload(&mut self, at: Micros, id: u16) {
        let mut failing = vec![id];
        self.queue.retain(|due_at, pending| match pending {
            Pending::ServerFails(other_id) if due_at == at => {
                failing.push(*other_id);
                false
            }
            _ => true,
        });
        self.fail_servers(at, &failing, Cause::Overload(id));
    }

    pub(super) fn cancel_scheduled_failures(&mut self, ids: &[u16]) {
        self.queue
            .retain(|_, pending| !matches!(pending, Pending::ServerFails(id) if ids.contains(id)));
    }

    fn record_failure(&mut self, at: Micros, id: u16) {
        let mut ranks = Vec::new();
        if self.setup.keys.len() <= FEW_KEYS {
            let holders_by_rank = self.confirmed_holders.chunks(self.replication_factor());
            for (rank, holders) in (0..).zip(holders_by_rank) {
                if holders.contains(&id) && !self.is_lost(rank) {
                    ranks.push(rank);
                }
            }
        }
        self.failures.push(Failure { id, at, ranks });
    }

    /// Schedules the failure of servers that are now above their capacity, and cancels it for those
    /// that no longer are.
    pub(super) fn schedule_overload_failures(&mut self, at: Micros) {
        // Without a capacity, no server is overloaded.
        let Some(capacity) = self.setup.capacity else { return };

        let mut newly_overloaded = Vec::new();
        let mut has_any_recovered = false;
        for (id, server) in (0..).zip(&mut self.servers) {
            let is_above_capacity = server.state == State::Up && server.load > capacity;
            if is_above_capacity && !server.is_overloaded() {
                server.fails_at = Some(at + OVERLOAD_GRACE);
                newly_overloaded.push(id);
            } else if !is_above_capacity && server.is_overloaded() {
                server.fails_at = None;
                has_any_recovered = true;
            }
        }

        if has_any_recovered {
            self.queue.retain(|_, pending| match pending {
                Pending::ServerFails(id) => {
                    self.servers.get(usize::from(*id)).is_some_and(Server::is_overloaded)
                }
                _ => true,
            });
        }
        for &id in &newly_overloaded {
            self.queue.schedule(at + OVERLOAD_GRACE, Pending::ServerFails(id));
        }
        self.announce_overloads(at, &newly_overloaded, capacity);
    }

    fn announce_overloads(&mut self, at: Micros, ids: &[u16], capacity: u64) {
        let grace = OVERLOAD_GRACE / SECOND;
        let capacity = number(capacity);

        if ids.len() > MOST_LOGGED_SEPARATELY {
            let head = format!("{} servers are overloaded.", number(ids.len()));
            let text = format!(
                "Each of them gets more than {capacity} requests/s, its capacity. A server fails \
                 after {grace} s of overload."
            );
            self.log_event(at, head, text, Tone::Warn, None);
            return;
        }

        for &id in ids {
            let head = format!("{} is overloaded.", self.server_name(id));
            let load = number(self.load_of(id));
            let text = format!(
                "It gets {load} requests/s but can take only {capacity}. A server fails after \
                 {grace} s of overload."
            );
            self.log_event(at, head, text, Tone::Warn, Some(subjects::server(id)));
        }
    }
}
