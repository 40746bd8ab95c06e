//! Assigns the keys to servers by the current placement, and computes each server's load.
//!
//! Each key gets one request per second, which its owner answers. A hot key gets more. With bounded
//! loads, the requests that an owner has no room for *spill* to the next servers clockwise.
//!
//! A key's *id* is its index in `Setup::keys`, and its *rank* is its index in the order of the
//! positions on the ring.

use crate::cassandra::racks::Racks;
use crate::model::{Bounded, Ranker, bounded};
use crate::servers::NO_SERVER;
use crate::settings::KeyPlacement;
use crate::world::World;
use explainer::impossible;
use std::rc::Rc;

/// The largest share of all requests that a hot key can get, in per cent.
pub const MAX_HOT_PERCENT: u32 = 90;

/// A key that gets more requests than the others.
#[derive(Clone, Copy, Hash)]
pub struct HotKey {
    pub id: u32,
    /// Its share of all requests.
    pub percent: u32,
}

/// With bounded loads: requests for a key that go to another server, because its owner is full.
#[derive(Clone, Copy, Hash)]
pub struct Spill {
    pub rank: u32,
    /// The id of the server that takes the requests.
    pub to: u16,
    /// Per second.
    pub requests: u64,
}

impl World {
    /// Computes the owner and the holders of each key, and the load of each server. `old_live` are
    /// the servers for which this was last done.
    pub(super) fn assign_keys(&mut self, old_live: &[u16]) {
        self.racks = Rc::new(Racks::new(self.up().map(|(_, server)| server.rack).collect()));

        let copies = self.replication_factor();
        let bounded = self.place_with_bounded_loads();
        if let Some(ranker) = self.placement.ranker() {
            self.holders = Rc::new(self.rank_holders(ranker, old_live));
            self.owners = match copies {
                1 => self.holders.clone(),
                _ => Rc::new(self.holders.iter().step_by(copies).copied().collect()),
            };
        } else {
            self.owners = Rc::new(self.find_owners(bounded.as_ref()));
            self.holders = match copies {
                1 => self.owners.clone(),
                _ => Rc::new(self.find_holders()),
            };
        }
        self.count_keys_per_server();

        self.spills = Rc::default();
        self.load_bound = None;
        match &bounded {
            Some(bounded) => self.use_bounded_loads(bounded),
            None => self.add_hot_key_load(),
        }
    }

    /// Whether bounded loads would give a key another owner under the present requests.
    pub(super) fn load_bound_moves_keys(&self) -> bool {
        let bounded = self.place_with_bounded_loads();
        bounded.is_some_and(|bounded| self.find_owners(Some(&bounded)) != *self.owners)
    }

    /// `None` unless the run has bounded loads. Keys are placed in the order of their ids.
    fn place_with_bounded_loads(&self) -> Option<Bounded> {
        let setup = &self.setup;
        if setup.settings.placement != KeyPlacement::Bounded {
            return None;
        }

        let positions: Vec<u64> =
            setup.ranks.iter().map(|rank| setup.positions[*rank as usize]).collect();
        let mut requests = vec![1; setup.keys.len()];
        if let Some(hot_key) = self.hot_key
            && let Some(hot_requests) = requests.get_mut(hot_key.id as usize)
        {
            *hot_requests += self.extra_requests(hot_key);
        }

        let bound_percent = setup.settings.load_bound.0 as u32;
        Some(bounded(&self.placement, &positions, &requests, self.live.len() as u32, bound_percent))
    }

    /// The new value of `holders` under rendezvous hashing. Only a key that lacks a holder needs
    /// the scores of all servers. Any other can move only to a server that has joined.
    fn rank_holders(&self, mut ranker: Ranker, old_live: &[u16]) -> Vec<u16> {
        let mut index_by_id = vec![None; self.servers.len()];
        let mut newcomers = Vec::new();
        for (index, id) in (0..).zip(self.live.iter()) {
            index_by_id[usize::from(*id)] = Some(index);
            if old_live.binary_search(id).is_err() {
                newcomers.push(index);
            }
        }

        let copies = self.replication_factor();
        let mut all_holders = self.holders.to_vec();
        all_holders.resize(self.setup.keys.len() * copies, NO_SERVER);
        let mut remaining = Vec::new();
        let mut best = Vec::new();
        for (holders, key_id) in all_holders.chunks_mut(copies).zip(&self.setup.key_ids) {
            remaining.clear();
            for id in holders.iter() {
                if let Some(&Some(index)) = index_by_id.get(usize::from(*id)) {
                    remaining.push(index);
                }
            }

            let key = self.setup.keys.get(*key_id);
            best.clear();
            if remaining.len() == copies {
                ranker.best_after_join(key, &remaining, &newcomers, &mut best);
            } else {
                ranker.best(key, copies, &mut best);
            }
            for (nth, holder) in holders.iter_mut().enumerate() {
                *holder = best.get(nth).map_or(NO_SERVER, |index| self.id_of(*index));
            }
        }
        all_holders
    }

    /// The id of each key's owner, by rank.
    fn find_owners(&self, bounded: Option<&Bounded>) -> Vec<u16> {
        let setup = &self.setup;
        let id_or_none = |index: Option<u32>| index.map_or(NO_SERVER, |index| self.id_of(index));

        if let Some(bounded) = bounded {
            let owner = |key_id: &u32| id_or_none(bounded.owner.get(*key_id as usize).copied());
            return setup.key_ids.iter().map(owner).collect();
        }

        let mut indices = Vec::with_capacity(setup.positions.len());
        self.placement.owners_of_sorted(&setup.positions, &mut indices);
        indices.iter().map(|index| self.id_of(*index)).collect()
    }

    /// The new value of `holders`, for the current `owners`.
    fn find_holders(&self) -> Vec<u16> {
        let setup = &self.setup;
        let copies = self.replication_factor();
        let mut all_holders = vec![NO_SERVER; self.owners.len() * copies];

        let mut indices = Vec::new();
        for (rank, holders) in all_holders.chunks_mut(copies).enumerate() {
            indices.clear();
            self.replicas_at(setup.positions[rank], copies, &mut indices);

            // With bounded loads, the owner need not be the first server that the placement names.
            let owner = self.owners[rank];
            let others = indices.iter().map(|index| self.id_of(*index)).filter(|id| *id != owner);
            for (holder, id) in holders.iter_mut().zip(std::iter::once(owner).chain(others)) {
                *holder = id;
            }
        }
        all_holders
    }

    /// Counts each server's keys and replicas, and gives it one request per second for each key
    /// that it owns. Entries that are `NO_SERVER` count nowhere.
    fn count_keys_per_server(&mut self) {
        for server in &mut self.servers {
            server.owned_keys = 0;
            server.load = 0;
            server.held_replicas = 0;
        }
        for id in self.owners.iter() {
            if let Some(server) = self.servers.get_mut(usize::from(*id)) {
                server.owned_keys += 1;
                server.load += 1;
            }
        }
        for id in self.holders.iter() {
            if let Some(server) = self.servers.get_mut(usize::from(*id)) {
                server.held_replicas += 1;
            }
        }
    }

    /// Replaces the servers' loads with those under the bound.
    fn use_bounded_loads(&mut self, bounded: &Bounded) {
        for server in &mut self.servers {
            server.load = 0;
        }
        for (index, load) in (0..).zip(&bounded.load) {
            match self.server_mut(self.id_of(index)) {
                Some(server) => server.load = *load,
                None => impossible!("only running servers have a load"),
            }
        }

        let spills = bounded.spilled.iter().map(|&(key_id, index, requests)| {
            let rank = self.rank_of(key_id);
            debug_assert!(rank.is_some(), "only stored keys have requests");
            Spill { rank: rank.unwrap_or(0) as u32, to: self.id_of(index), requests }
        });
        self.spills = Rc::new(spills.collect());
        self.load_bound = Some(bounded.bound);
    }

    fn add_hot_key_load(&mut self) {
        let Some(hot_key) = self.hot_key else { return };
        let extra = self.extra_requests(hot_key);
        if let Some(owner) = self.server_mut(self.owner_of_key(hot_key.id)) {
            owner.load += extra;
        }
    }

    /// The rank of the key with this id; `None` if there is no such key.
    pub fn rank_of(&self, key_id: u32) -> Option<usize> {
        self.setup.ranks.get(key_id as usize).map(|rank| *rank as usize)
    }

    /// The owner of the key with this rank, or `NO_SERVER`.
    pub fn owner_by_rank(&self, rank: usize) -> u16 {
        self.owners.get(rank).copied().unwrap_or(NO_SERVER)
    }

    /// The owner of the key with this id, or `NO_SERVER`.
    pub fn owner_of_key(&self, key_id: u32) -> u16 {
        self.rank_of(key_id).map_or(NO_SERVER, |rank| self.owner_by_rank(rank))
    }

    /// The servers of the key with this rank, the owner first.
    pub fn holders_of(&self, rank: u32) -> &[u16] {
        self.holders.chunks(self.replication_factor()).nth(rank as usize).unwrap_or_default()
    }

    pub fn is_lost(&self, rank: u32) -> bool {
        self.lost.binary_search(&rank).is_ok()
    }

    pub fn keys_without_owner(&self) -> usize {
        self.owners.iter().filter(|owner| **owner == NO_SERVER).count()
    }

    /// A server's limit in requests per second: its capacity if set, otherwise the load bound.
    pub fn load_limit(&self) -> Option<u64> {
        self.setup.capacity.or(self.load_bound)
    }

    /// Whether the run is about requests per second, and not about stored keys.
    pub fn counts_requests(&self) -> bool {
        self.load_limit().is_some() || self.hot_key.is_some()
    }

    /// The requests per second for all keys together.
    pub fn total_requests(&self) -> u64 {
        let extra = self.hot_key.map_or(0, |hot_key| self.extra_requests(hot_key));
        self.setup.keys.len() as u64 + extra
    }

    /// The requests per second for the hot key.
    pub fn hot_requests(&self, hot_key: HotKey) -> u64 {
        1 + self.extra_requests(hot_key)
    }

    /// The requests per second that the hot key needs, beyond the one that each key gets, to reach
    /// its share of all requests.
    fn extra_requests(&self, hot_key: HotKey) -> u64 {
        let other_requests = (self.setup.keys.len() as u64).saturating_sub(1);
        let percent = u64::from(hot_key.percent.min(MAX_HOT_PERCENT));
        (other_requests * percent / (100 - percent)).saturating_sub(1)
    }
}
