//! The invariants that are checked after each change of the cluster. Only the first violation of
//! each is kept, with its time and a reason.
//!
//! Lists of keys are indexed by *rank*: the order of the keys' positions on the ring.

use crate::change::Cause;
use crate::servers::{NO_SERVER, Server};
use crate::world::World;
use explainer::Check;
use explainer::words::{count, number};
use sim::Micros;

explainer::checks! {
    pub enum Invariant {
        OneOwner = ("one-owner", "Every key has an owner", "A key had no owner"),
        JoinOnly = (
            "join-only",
            "When a server joins, keys move only to this server",
            "A server joined, and keys moved between the others",
        ),
        LeaveOnly = (
            "leave-only",
            "When a server leaves, only its own keys move",
            "A server left, and other servers’ keys moved",
        ),
        Distinct = (
            "distinct",
            "Replicas of a key are on different servers",
            "Two replicas of a key were on one server",
        ),
        Kept = ("kept", "No key is lost", "A key was lost"),
        Bounded = (
            "bounded",
            "No server is above the bound on load",
            "A server was above the bound on load",
        ),
        Capacity = (
            "capacity",
            "No server is above its capacity",
            "A server was above its capacity",
        ),
    }
}

impl World {
    /// The results of the checks that apply to this run.
    pub(super) fn verdicts(&self) -> Vec<Check> {
        let applies = |invariant: &Invariant| match invariant {
            Invariant::Distinct => self.replication_factor() > 1,
            Invariant::Bounded => self.load_bound.is_some(),
            Invariant::Capacity => self.setup.capacity.is_some(),
            _ => true,
        };
        let invariants = Invariant::ALL.iter().copied().filter(applies);
        invariants.map(|invariant| self.violations.check(invariant)).collect()
    }

    /// Checks all invariants. `change` has the cause of the change and each key's previous owner.
    /// It is `None` at the start of the run.
    pub(crate) fn update_checks(&mut self, at: Micros, change: Option<(Cause, &[u16])>) {
        self.record(Invariant::OneOwner, at, self.find_keys_without_owner());
        if let Some((cause, old_owners)) = change {
            self.check_moves(at, cause, old_owners);
        }
        self.record(Invariant::Distinct, at, self.find_replicas_on_one_server());
        self.record(Invariant::Kept, at, self.find_lost_keys());
        self.record(Invariant::Bounded, at, self.find_server_above_bound());
        self.record(Invariant::Capacity, at, self.find_server_above_capacity());
    }

    /// Records a violation if there is a reason. The `find_*` functions return such a reason.
    fn record(&mut self, invariant: Invariant, at: Micros, reason: Option<String>) {
        if let Some(reason) = reason {
            self.violations.add_with(invariant, at, || reason);
        }
    }

    fn check_moves(&mut self, at: Micros, cause: Cause, old_owners: &[u16]) {
        match cause {
            Cause::Join(id) => {
                self.record(Invariant::JoinOnly, at, self.find_moves_not_to(id, old_owners));
            }
            Cause::Leave(_) | Cause::Crash(_) | Cause::Overload(_) => {
                self.record(Invariant::LeaveOnly, at, self.find_moves_not_from(cause, old_owners));
            }
            Cause::Weight(_) | Cause::Move(_) | Cause::HotKey => {}
        }
    }

    fn find_keys_without_owner(&self) -> Option<String> {
        let first_rank = self.owners.iter().position(|owner| *owner == NO_SERVER)?;
        let example = self.key_name_by_rank(first_rank);
        Some(match self.keys_without_owner() {
            1 => format!("{example} has no owner"),
            keys => format!("{} keys have no owner, among them {example}", number(keys)),
        })
    }

    /// Finds keys that did not move to `newcomer`, nor to a server that has joined with it.
    fn find_moves_not_to(&self, newcomer: u16, old_owners: &[u16]) -> Option<String> {
        let goes_to_newcomer =
            |_from, to| self.change.as_ref().is_some_and(|change| change.is_about(to));
        let (keys, example) = self.needless_moves(old_owners, &goes_to_newcomer)?;
        let name = self.server_name(newcomer);
        Some(format!("when {name} joined, {keys} moved between other servers, such as {example}"))
    }

    /// Finds keys that did not move off the server of `cause`, nor off another failed server.
    fn find_moves_not_from(&self, cause: Cause, old_owners: &[u16]) -> Option<String> {
        let has_lost_owner = |from, _to| from == cause.server() || self.is_down(from);
        let (keys, example) = self.needless_moves(old_owners, &has_lost_owner)?;
        let name = self.server_name(cause.server());
        let verb = if cause.is_crash() { "failed" } else { "left" };
        Some(format!("when {name} {verb}, {keys} of other servers moved, such as {example}"))
    }

    /// Describes the keys that have changed their owner although `is_needed(from, to)` is false:
    /// their number (“12 keys”), and an example (“mug:17 from Cedar to Oak”).
    fn needless_moves(
        &self,
        old_owners: &[u16],
        is_needed: &dyn Fn(u16, u16) -> bool,
    ) -> Option<(String, String)> {
        let moves = old_owners.iter().zip(self.owners.iter()).enumerate();
        let mut needless = moves.filter(|&(_, (&from, &to))| from != to && !is_needed(from, to));
        let (rank, (&from, &to)) = needless.next()?;

        let key = self.key_name_by_rank(rank);
        let example = format!("{key} from {} to {}", self.server_name(from), self.server_name(to));
        Some((count(1 + needless.count(), "key"), example))
    }

    fn find_replicas_on_one_server(&self) -> Option<String> {
        if self.replication_factor() == 1 {
            return None;
        }
        let rank = self.holders.chunks(self.replication_factor()).position(has_repeated_server)?;
        Some(format!("one server has two replicas of {}", self.key_name_by_rank(rank)))
    }

    fn find_lost_keys(&self) -> Option<String> {
        if self.lost.is_empty() {
            return None;
        }
        let lost = number(self.lost.len());
        Some(match &self.change {
            Some(change) if change.cause.is_crash() && self.replication_factor() == 1 => {
                let name = self.server_name(change.cause.server());
                format!("{name} had the only replica of {lost} keys")
            }
            _ => format!("every replica of {lost} keys is gone"),
        })
    }

    fn find_server_above_bound(&self) -> Option<String> {
        let bound = self.load_bound?;
        let server = self.first_server_above(bound)?;
        let name = server.shown_name();
        let load = number(server.load);
        Some(format!("{name} gets {load} requests/s, but the bound is {}", number(bound)))
    }

    fn find_server_above_capacity(&self) -> Option<String> {
        let capacity = self.setup.capacity?;
        let server = self.first_server_above(capacity)?;
        let name = server.shown_name();
        let load = number(server.load);
        Some(format!("{name} gets {load} requests/s but can take only {}", number(capacity)))
    }

    fn first_server_above(&self, limit: u64) -> Option<&Server> {
        self.up().map(|(_, server)| server).find(|server| server.load > limit)
    }

    fn key_name_by_rank(&self, rank: usize) -> String {
        self.key_name(self.setup.key_id(rank))
    }
}

fn has_repeated_server(holders: &[u16]) -> bool {
    holders.iter().enumerate().any(|(nth, id)| *id != NO_SERVER && holders[..nth].contains(id))
}
