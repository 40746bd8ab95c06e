//! Partition leader election and the resulting log truncation (KRaft with KIP-966, enabled since
//! Kafka 4.1).
//!
//! Two sets of replicas may lead without losing records below the *high watermark*, which is the
//! offset up to which consumers may read. The *in-sync replicas* (ISR) keep up with the leader. The
//! *eligible leader replicas* (ELR) have left the ISR, but the high watermark has not risen since.

use super::Partition;
use crate::types::{BrokerId, Record, record_count};
use explainer::impossible;

/// How a partition's log has changed by adopting the log of a new leader.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct LogChange {
    /// The records that the new leader lacks.
    pub gone: Vec<Record>,
    /// The records that the new leader has in their place.
    pub gained: Vec<Record>,
}

impl Partition {
    /// Adds a broker to the ISR when its replica has caught up.
    pub(super) fn join_isr(&mut self, broker: BrokerId) {
        self.isr.push(broker);
        self.leave_elr(broker);
        self.clear_elr_if_enough_in_sync();
    }

    /// Removes a broker from the ISR. If fewer than `min.insync.replicas` remain, the high
    /// watermark does not rise from then on, so the broker stays eligible to lead.
    pub(super) fn leave_isr(&mut self, broker: BrokerId) {
        if let Some(replica) = self.replica(broker)
            && let Some(follower) = self.followers.get_mut(replica)
        {
            follower.caught_up = false;
        }
        if !self.isr.contains(&broker) {
            return;
        }

        self.isr.retain(|&other| other != broker);
        if !self.elr.contains(&broker) {
            self.elr.push(broker);
        }
        if self.isr.is_empty() {
            self.last_leader = self.leader;
        }
        self.clear_elr_if_enough_in_sync();
    }

    pub(super) fn leave_elr(&mut self, broker: BrokerId) {
        self.elr.retain(|&other| other != broker);
    }

    /// With enough replicas in sync, the high watermark rises, and leaves all others behind.
    fn clear_elr_if_enough_in_sync(&mut self) {
        if !self.is_under_min_isr() {
            self.elr.clear();
            self.last_leader = None;
        }
    }

    /// Picks a live leader, in order of preference: an ISR member; an ELR member if the ISR is
    /// empty; the last leader if the ELR is empty too; any replica if elections may be unclean.
    pub(super) fn choose_leader(
        &self,
        is_alive: &dyn Fn(BrokerId) -> bool,
        allows_unclean: bool,
    ) -> Option<BrokerId> {
        let live_replicas = || self.replicas.iter().copied().filter(|&broker| is_alive(broker));

        let safe_choices = if self.isr.is_empty() { &self.elr } else { &self.isr };
        if let Some(leader) = live_replicas().find(|broker| safe_choices.contains(broker)) {
            return Some(leader);
        }
        if safe_choices.is_empty() && self.last_leader.is_some_and(is_alive) {
            return self.last_leader;
        }
        if allows_unclean { live_replicas().next() } else { None }
    }

    /// Records the controller's choice of a leader. This touches no log.
    pub(super) fn appoint(&mut self, leader: BrokerId) {
        if !self.isr.contains(&leader) {
            self.isr = vec![leader];
            if self.elr.contains(&leader) {
                self.leave_elr(leader);
            } else {
                // After an unclean election, no other replica is known to match the leader's log.
                self.elr.clear();
            }
            self.last_leader = None;
        }
        self.leader = Some(leader);
        self.leader_epoch += 1;
    }

    /// Makes `leader` the partition's leader and adopts its log.
    pub fn make_leader(&mut self, leader: BrokerId) -> LogChange {
        let Some(leader_replica) = self.replica(leader) else {
            impossible!("a leader has a replica");
            return LogChange::default();
        };
        self.appoint(leader);

        // The new leader shares the old log up to `shared_end`, and may have other records after
        // it.
        let shared_end = self.ends.get(leader_replica).copied().unwrap_or(self.base);
        let gone = self.truncate(shared_end);
        let gained = match self.followers.get_mut(leader_replica) {
            Some(follower) => std::mem::take(&mut follower.divergent),
            None => Vec::new(),
        };
        for record in &gained {
            self.push(*record);
        }
        let change = LogChange { gone, gained };

        let log_end = self.end();
        let replicas = self.followers.iter_mut().zip(&mut self.ends);
        for (replica, (follower, end)) in replicas.enumerate() {
            // The fetch state referred to the old leader.
            follower.fetch_offset = 0;
            follower.caught_up = false;
            follower.is_queued = false;

            if replica == leader_replica {
                *end = log_end;
            } else if *end >= shared_end {
                // After `shared_end`, the follower has records from the old leader, and then its
                // own. As far as these match the new leader's, they are in the new log.
                let from_old_leader = change.gone.iter().take_while(|record| record.offset < *end);
                let mut tail: Vec<Record> = from_old_leader.copied().collect();
                tail.append(&mut follower.divergent);
                let pairs = tail.iter().zip(&change.gained);
                let matching = pairs.take_while(|(own, leaders)| own == leaders).count();
                *end = shared_end + record_count(&tail[..matching]);
                follower.divergent = tail.split_off(matching);
            }
        }

        self.high_watermark = self.high_watermark.min(log_end);
        self.epoch_start = log_end;
        change
    }
}
