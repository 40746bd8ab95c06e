//! The checks: what must hold after each change.

use crate::world::{Cause, NONE, State, World, plural};
use explainer::{Check, grouped};
use sim::Micros;
use std::rc::Rc;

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
        Bounded = ("bounded", "No server is above the bound on load", "A server was above the bound on load"),
        Capacity = ("capacity", "No server is above its capacity", "A server was above its capacity"),
    }
}

impl World {
    fn key_at(&self, rank: usize) -> String {
        self.key_name(self.setup.order.get(rank).copied().unwrap_or(0))
    }

    pub(super) fn verdicts(&self) -> Vec<Check> {
        let settings = &self.setup.settings;
        let shown = |check: &&Invariant| match check {
            Invariant::Distinct => settings.replication_factor > 1,
            Invariant::Bounded => self.bound.is_some(),
            Invariant::Capacity => self.setup.capacity.is_some(),
            _ => true,
        };
        Invariant::ALL.iter().filter(shown).map(|check| self.broken.check(*check)).collect()
    }

    /// Records that a check has failed. Only the first failure's time and reason are kept.
    fn break_check(&mut self, check: Invariant, at: Micros, why: String) {
        self.broken.add_with(check, at, || why);
    }

    /// Re-evaluates all invariant checks. `by` holds the cause of the cluster change and each key's
    /// previous owner.
    pub(crate) fn update_checks(&mut self, at: Micros, by: Option<(Cause, &Rc<Vec<u16>>)>) {
        let setup = self.setup.clone();
        let orphans = self.owner.iter().filter(|owner| **owner == NONE).count();
        if let Some(rank) = self.owner.iter().position(|owner| *owner == NONE) {
            self.break_check(
                Invariant::OneOwner,
                at,
                match orphans {
                    1 => format!("{} has no owner", self.key_at(rank)),
                    _ => format!(
                        "{} keys have no owner, among them {}",
                        grouped(orphans as i64),
                        self.key_at(rank)
                    ),
                },
            );
        }
        if let Some((cause, before)) = by {
            // Describes the keys whose move `fits` rejects: how many there are, and one example.
            let stray = |id: u16, did: &str, whose: &str, fits: &dyn Fn(u16, u16) -> bool| {
                let moved = before.iter().zip(self.owner.iter()).enumerate();
                let mut all = moved.filter(|(_, (old, new))| old != new && !fits(**old, **new));
                let (rank, (old, new)) = all.next()?;
                let count = 1 + all.count() as i64;
                let name = self.server_name(id);
                let from = self.server_name(*old);
                let to = self.server_name(*new);
                let keys = format!("{} key{}", grouped(count), plural(count));
                Some(format!(
                    "when {name} {did}, {keys} {whose}, such as {} from {from} to {to}",
                    self.key_at(rank)
                ))
            };
            let down = |id: u16| {
                self.servers.get(usize::from(id)).is_some_and(|server| server.state == State::Down)
            };
            let found = match cause {
                Cause::Join(id) => {
                    let goes_to_newcomer =
                        |_, new| self.change.as_ref().is_some_and(|change| change.is_about(new));
                    stray(id, "joined", "moved between other servers", &goes_to_newcomer)
                        .map(|why| (Invariant::JoinOnly, why))
                }
                Cause::Leave(id) | Cause::Crash(id) | Cause::Overload(id) => {
                    let did = if matches!(cause, Cause::Leave(_)) { "left" } else { "failed" };
                    // Keys may also move off other servers that failed at the same time without
                    // violating `LeaveOnly`.
                    stray(id, did, "of other servers moved", &|old, _| old == id || down(old))
                        .map(|why| (Invariant::LeaveOnly, why))
                }
                Cause::Weight(_) | Cause::Move(_) | Cause::HotKey => None,
            };
            if let Some((check, why)) = found {
                self.break_check(check, at, why);
            }
        }
        let copies = setup.settings.replication_factor;
        if copies > 1 {
            let doubled = self.holders.chunks(copies).position(|holders| {
                holders.iter().enumerate().any(|(i, id)| *id != NONE && holders[..i].contains(id))
            });
            if let Some(rank) = doubled {
                self.break_check(
                    Invariant::Distinct,
                    at,
                    format!("one server has two replicas of {}", self.key_at(rank)),
                );
            }
        }
        if !self.lost.is_empty() {
            let lost = grouped(self.lost.len() as i64);
            let why = match self.change.as_ref().map(|change| change.cause) {
                Some(Cause::Crash(id) | Cause::Overload(id)) if copies == 1 => {
                    format!("{} had the only replica of {lost} keys", self.server_name(id))
                }
                _ => format!("every replica of {lost} keys is gone"),
            };
            self.break_check(Invariant::Kept, at, why);
        }
        let above = |limit: u64| {
            let mut over = self.up().filter(|(_, server)| server.load > limit);
            over.next().map(|(id, server)| {
                (
                    self.server_name(id).to_string(),
                    grouped(server.load as i64),
                    grouped(limit as i64),
                )
            })
        };
        let unbound = self.bound.and_then(above);
        let full = setup.capacity.and_then(above);
        if let Some((name, load, bound)) = unbound {
            self.break_check(
                Invariant::Bounded,
                at,
                format!("{name} gets {load} requests/s, but the bound is {bound}"),
            );
        }
        if let Some((name, load, capacity)) = full {
            self.break_check(
                Invariant::Capacity,
                at,
                format!("{name} gets {load} requests/s but can take only {capacity}"),
            );
        }
    }
}
