//! What follows from a change of the cluster: new owners, keys to hand over, and keys that are
//! lost.

use crate::cassandra::ranges::Start;
use crate::start::placement_method;
use crate::world::{Cause, Change, Edit, HANDOVER_TIME, NONE, Pending, State, Transfer, World};
use sim::{Micros, order};
use std::rc::Rc;

impl World {
    /// Subtracts lost keys from each server's key count: a lost key still has an owner, but no
    /// stored value.
    fn uncount_lost_keys(&mut self) {
        let copies = self.setup.settings.replication_factor;
        for rank in self.lost.iter().map(|rank| *rank as usize) {
            // With too few servers, an owner or a holder is `NONE`.
            let owner = self.owner.get(rank).copied().unwrap_or(NONE);
            if let Some(server) = self.servers.get_mut(usize::from(owner)) {
                server.keys = server.keys.saturating_sub(1);
            }
            for id in self.holders.get(rank * copies..(rank + 1) * copies).unwrap_or_default() {
                if let Some(server) = self.servers.get_mut(usize::from(*id)) {
                    server.held = server.held.saturating_sub(1);
                }
            }
        }
    }

    /// Applies a change to the servers, weights, slots or hot key: reassigns all keys, plans
    /// transfers, finds lost keys, updates the checks and logs an event.
    pub(super) fn apply_change(&mut self, at: Micros, cause: Cause, edit: Option<Edit>) {
        self.remember_former_points();
        self.balance_before = self.balance(World::stored);
        let interrupted = self.change_under_way(at).map_or(0, |it| it.changes_in_handover);
        let owner = self.owner.clone();
        let holders = self.holders.clone();
        let before = self.live.len() as u32;
        let old_weights = self.live_weight();
        if cause != Cause::HotKey {
            self.rebuild_placement(cause, edit);
        }
        // Update `confirmed_holders` only if the previous handover has finished. Until then, the
        // new holders may not have the data.
        if interrupted == 0 {
            self.confirmed_holders = holders.clone();
        }
        self.queue.retain(|_, due| !matches!(due, Pending::HandoverEnds));
        self.assign_keys();
        let start = match interrupted {
            0 => Start::Settled,
            _ if cause.is_crash() => Start::Interrupted,
            _ => Start::Queued,
        };
        self.ranges = self.ranges.as_ref().and_then(|ranges| ranges.next(self, start)).map(Rc::new);
        let mut change = Change {
            at,
            cause,
            moved: self.count_moved(&holders),
            moved_by_mod_n: self.count_moved_by_mod_n(before),
            servers_before: before,
            servers_after: self.live.len() as u32,
            ideal_ppm: self.ideal_share_ppm(cause, old_weights),
            changes_in_handover: interrupted + 1,
            transfers: Rc::default(),
            only_relieved_rack: None,
            lost_keys: 0,
        };
        self.begin_handover(&mut change);
        self.bump_revision(&(at, cause));
        self.change = Some(change);
        self.narrate(at, cause, &holders);
        self.update_checks(at, Some((cause, &owner)));
        self.schedule_overload_failures(at);
    }

    /// The latest change, until its handover ends.
    pub(super) fn change_under_way(&self, at: Micros) -> Option<&Change> {
        if at < self.busy_until { self.change.as_ref() } else { None }
    }

    fn rebuild_placement(&mut self, cause: Cause, edit: Option<Edit>) {
        if let Some(Edit::Slots(slots)) = &edit {
            let last = slots.iter().zip(self.last_masters.iter());
            self.last_masters =
                Rc::new(last.map(|(now, last)| if *now == NONE { *last } else { *now }).collect());
            self.slots = Rc::new(slots.clone());
        }
        let live = Rc::new(self.up().map(|(id, _)| id).collect());
        let old = std::mem::replace(&mut self.live, live);
        let (method, servers) =
            placement_method(&self.setup.settings, &self.servers, &self.live, &self.slots);
        let changed = match cause {
            Cause::Weight(id) => id,
            _ => NONE,
        };
        let kept_index = |id: &u16| {
            if *id == changed {
                return None;
            }
            self.live.binary_search(id).ok().map(|i| i as u32)
        };
        let kept: Vec<Option<u32>> = old.iter().map(kept_index).collect();
        let mut placement = self.placement.rebuild(&method, &servers, &kept);
        if let (Some(Edit::Point { nth, position }), Some(server)) =
            (edit, kept_index(&cause.server()))
        {
            placement.move_point(server, nth, position);
            self.bump_revision(&position);
        }
        self.placement = Rc::new(placement);
    }

    /// Plans the transfers, notes them and the lost keys in `change`, and schedules the end of the
    /// handover.
    fn begin_handover(&mut self, change: &mut Change) {
        let at = change.at;
        let cause = change.cause;
        let (transfers, gone) = self.plan_transfers();
        change.lost_keys = gone.len() as u32;
        self.record_lost_keys(gone);
        if cause.is_crash() {
            self.forget_crashed_holders();
        }
        self.uncount_lost_keys();
        if matches!(cause, Cause::Join(_)) && self.has_racks() {
            change.only_relieved_rack = self.only_relieved_rack(&transfers);
        }
        let streams = self.ranges.as_ref().is_some_and(|ranges| ranges.streamed_bytes() > 0);
        self.is_handing_over = streams || !transfers.is_empty() || change.lost_keys > 0;
        let over = if self.is_handing_over { at + HANDOVER_TIME } else { at };
        change.transfers = Rc::new(transfers);
        self.busy_until = over;
        if over > at {
            self.queue.schedule(over, Pending::HandoverEnds);
        } else {
            // If there is nothing to hand over, a server that leaves is gone at once.
            self.remove_leavers();
        }
    }

    fn record_lost_keys(&mut self, gone: Vec<u32>) {
        if !gone.is_empty() {
            let lost = Rc::make_mut(&mut self.lost);
            lost.extend(gone);
            // A key is lost only once, so the list of lost keys has no duplicates.
            let ranks: Vec<u64> = lost.iter().map(|rank| u64::from(*rank)).collect();
            *lost = order::sorted_indices(&ranks)
                .into_iter()
                .filter_map(|i| lost.get(i as usize).copied())
                .collect();
        }
    }

    fn forget_crashed_holders(&mut self) {
        // A crash deletes the server's data. So the server cannot be a source of replicas, even if
        // it restarts during the handover.
        let down =
            |id: &u16| self.servers.get(usize::from(*id)).is_some_and(|it| it.state == State::Down);
        Rc::make_mut(&mut self.confirmed_holders)
            .iter_mut()
            .filter(|id| down(id))
            .for_each(|id| *id = NONE);
    }

    fn live_weight(&self) -> u64 {
        self.live.iter().map(|id| u64::from(self.servers[usize::from(*id)].weight)).sum()
    }

    fn ideal_share_ppm(&self, cause: Cause, old_weights: u64) -> u32 {
        match cause {
            Cause::Join(id) => share_ppm(self.servers[usize::from(id)].weight, self.live_weight()),
            Cause::Leave(id) | Cause::Crash(id) | Cause::Overload(id) => {
                share_ppm(self.servers[usize::from(id)].weight, old_weights)
            }
            Cause::Weight(_) | Cause::Move(_) | Cause::HotKey => 0,
        }
    }

    fn count_moved_by_mod_n(&self, servers_before: u32) -> u32 {
        let servers_after = self.live.len() as u32;
        if servers_before == servers_after {
            return 0;
        }
        let copies = self.setup.settings.replication_factor;
        let moved = |hash: &u64| {
            let is_new =
                |place: &u64| !mod_n_places(*hash, servers_before, copies).any(|old| old == *place);
            mod_n_places(*hash, servers_after, copies).filter(is_new).count() as u32
        };
        self.setup.mod_n_hashes.iter().map(moved).sum()
    }

    /// The replicas that are on another server than in `before`. Without replication, a key counts
    /// when it loses its owner, too.
    fn count_moved(&self, before: &[u16]) -> u32 {
        let copies = self.setup.settings.replication_factor;
        let moved = |(new, old): (&[u16], &[u16])| {
            new.iter().filter(|id| !old.contains(id) && (**id != NONE || copies == 1)).count()
                as u32
        };
        self.holders.chunks(copies).zip(before.chunks(copies)).map(moved).sum()
    }

    fn only_relieved_rack(&self, transfers: &[Transfer]) -> Option<u16> {
        let givers = match &self.ranges {
            Some(ranges) => self
                .live
                .iter()
                .copied()
                .filter(|id| ranges.of(*id).given_up > 0)
                .collect::<Vec<_>>(),
            None => {
                transfers.iter().filter(|it| self.relieves_sender(it)).map(|it| it.from).collect()
            }
        };
        let rack = self.rack_of(*givers.first()?);
        givers.iter().all(|id| self.rack_of(*id) == rack).then_some(rack)
    }

    /// Returns the replicas that have to be copied, and the ranks of the keys that no server holds
    /// any more.
    fn plan_transfers(&self) -> (Vec<Transfer>, Vec<u32>) {
        let copies = self.setup.settings.replication_factor;
        let mut transfers = Vec::new();
        let mut gone = Vec::new();
        for (rank, (new, old)) in
            self.holders.chunks(copies).zip(self.confirmed_holders.chunks(copies)).enumerate()
        {
            if new == old {
                continue;
            }
            let rank = rank as u32;
            let Some(copies) = sources(old, new, |id| self.has_data(id)) else {
                if !old.iter().all(|id| *id == NONE) && self.lost.binary_search(&rank).is_err() {
                    gone.push(rank);
                }
                continue;
            };
            if self.lost.binary_search(&rank).is_ok() {
                continue;
            }
            transfers.extend(copies.map(|(from, to)| Transfer { rank, from, to }));
        }
        (transfers, gone)
    }
}

/// For each server in `new` that is not in `old`: (the server that sends it the data, the server
/// itself). The sender is the server whose place it takes, or else the first old one. `None` if no
/// old server has the data.
pub fn sources(
    old: &[u16],
    new: &[u16],
    has_data: impl Fn(u16) -> bool,
) -> Option<impl Iterator<Item = (u16, u16)>> {
    let first = old.iter().copied().find(|id| has_data(*id))?;
    let mut displaced = old.iter().copied().filter(move |id| has_data(*id) && !new.contains(id));
    let newcomers = new.iter().copied().filter(|id| *id != NONE && !old.contains(id));
    Some(newcomers.map(move |to| (displaced.next().unwrap_or(first), to)))
}

/// The places in a list of servers at which hash mod N has the replicas of a key.
pub fn mod_n_places(hash: u64, servers: u32, copies: usize) -> impl Iterator<Item = u64> {
    let servers = u64::from(servers.max(1));
    (0..servers.min(copies as u64)).map(move |nth| (hash % servers + nth) % servers)
}

/// The share of one server's weight in the sum of all weights, in parts per million.
fn share_ppm(weight: u32, of: u64) -> u32 {
    (u64::from(weight) * 1_000_000 / of.max(1)) as u32
}
