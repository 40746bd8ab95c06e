//! Redis Cluster's slots when servers join, leave or fail.
//!
//! Other placements follow from the list of servers alone. Redis Cluster has a table with the
//! *master* (the owning server) of each of its 16,384 slots, so each change has to edit that table.
//! The `slots_after_*` functions return this edit, or `None` if the run has another placement.

use crate::change::Edit;
use crate::model::{slots_failover, slots_join_at, slots_leave};
use crate::servers::NO_SERVER;
use crate::settings::KeyPlacement;
use crate::world::World;
use std::rc::Rc;

impl World {
    fn has_slots(&self) -> bool {
        self.settings().placement == KeyPlacement::Redis
    }

    /// Replaces the table. A slot that now has no master keeps its entry in `last_masters`.
    pub(super) fn set_slots(&mut self, slots: &[u16]) {
        let last_masters = slots
            .iter()
            .zip(self.last_masters.iter())
            .map(|(&master, &last_master)| if master == NO_SERVER { last_master } else { master });
        self.last_masters = Rc::new(last_masters.collect());
        self.slots = Rc::new(slots.to_vec());
    }

    /// The `count` servers from `first_id` on have joined, but are not yet in `live`.
    pub(super) fn slots_after_join(&self, first_id: u16, count: u16) -> Option<Edit> {
        if !self.has_slots() {
            return None;
        }

        // A restarted server gets back its former slots, unless a replica has taken them over.
        let mut slots = self.slots.to_vec();
        let mut has_former_slots = false;
        for (master, &last_master) in slots.iter_mut().zip(self.last_masters.iter()) {
            if *master == NO_SERVER && last_master == first_id {
                *master = first_id;
                has_former_slots = true;
            }
        }
        if has_former_slots {
            return Some(Edit::Slots(slots));
        }

        for nth in 0..count {
            // A joining server takes slots only from live servers, so servers that are down are not
            // counted.
            let masters = self.live.len() as u32 + u32::from(nth) + 1;
            slots = slots_join_at(&slots, first_id + nth, masters);
        }
        Some(Edit::Slots(slots))
    }

    pub(super) fn slots_after_leave(&self, id: u16) -> Option<Edit> {
        if !self.has_slots() {
            return None;
        }
        let remaining: Vec<u16> = self.up().map(|(id, _)| id).collect();
        Some(Edit::Slots(slots_leave(&self.slots, id, &remaining)))
    }

    /// A replica takes over the slots of its failed master. In this model, the replicas of a master
    /// run on the next servers of the list, skipping servers that were down already.
    pub(super) fn slots_after_failover(&self, failed: &[u16]) -> Option<Edit> {
        if !self.has_slots() {
            return None;
        }
        let servers = self.servers.len() as u16;
        let was_up = |id: &u16| self.is_up(*id) || failed.contains(id);

        let mut slots = self.slots.to_vec();
        for &master in failed {
            let next_servers = (1..servers).map(|step| (master + step) % servers);
            let mut replicas = next_servers.filter(was_up).take(self.replication_factor() - 1);
            let promoted = replicas.find(|id| self.is_up(*id));
            slots = slots_failover(&slots, master, promoted);
        }
        Some(Edit::Slots(slots))
    }
}
