//! Partition leader election and the resulting log truncation (KRaft with KIP-966, enabled since
//! Kafka 4.1).

use super::Partition;
use crate::types::{BrokerId, Record};
use explainer::impossible;

impl Partition {
    /// Adds a broker to the ISR when its replica has caught up.
    pub(super) fn join_isr(&mut self, broker: BrokerId) {
        self.isr.push(broker);
        self.elr.retain(|it| *it != broker);
        self.update_elr();
    }

    /// Removes a broker from the ISR. If fewer than `min.insync.replicas` remain, the high
    /// watermark does not rise from then on, so the broker stays eligible to lead.
    pub(super) fn leave_isr(&mut self, broker: BrokerId) {
        if let Some(known) = self.replica(broker).and_then(|place| self.followers.get_mut(place)) {
            known.caught_up = false;
        }
        if !self.isr.contains(&broker) {
            return;
        }
        let before = std::mem::take(&mut self.isr);
        self.isr = before.iter().copied().filter(|it| *it != broker).collect();
        let more = before.into_iter().filter(|it| !self.isr.contains(it) && !self.elr.contains(it));
        let more: Vec<BrokerId> = more.collect();
        self.elr.extend(more);
        if self.isr.is_empty() {
            self.last_leader = self.leader;
        }
        self.update_elr();
    }

    fn update_elr(&mut self) {
        if !self.is_under_min_isr() {
            self.elr.clear();
            self.last_leader = None;
        }
    }

    /// Picks a live leader, in order of preference: an ISR member; an eligible leader replica (ELR)
    /// if the ISR is empty; the last leader if the ELR is empty too; any replica if `unclean`.
    pub(super) fn choose_leader(
        &self,
        alive: &dyn Fn(BrokerId) -> bool,
        unclean: bool,
    ) -> Option<BrokerId> {
        let first = |may: &dyn Fn(BrokerId) -> bool| {
            self.replicas.iter().copied().find(|it| may(*it) && alive(*it))
        };
        let none = self.isr.is_empty();
        let last = self.last_leader.filter(|it| none && self.elr.is_empty() && alive(*it));
        first(&|it| self.isr.contains(&it) || (none && self.elr.contains(&it)))
            .or(last)
            .or_else(|| first(&|_| unclean))
    }

    /// Removes the records from the offset `end` on, and returns them.
    pub(super) fn truncate(&mut self, end: u64) -> Vec<Record> {
        let kept = end.saturating_sub(self.base) as usize;
        let gone = self.log.from(kept).copied().collect();
        self.log.truncate(kept);
        gone
    }

    /// The controller's part of an election, which touches no log.
    pub(super) fn appoint(&mut self, leader: BrokerId) {
        if !self.isr.contains(&leader) {
            let eligible = self.elr.contains(&leader);
            self.isr = vec![leader];
            self.elr.retain(|it| eligible && *it != leader);
            self.last_leader = None;
        }
        self.leader = Some(leader);
        self.leader_epoch += 1;
    }

    /// Makes `leader` the partition's leader and adopts its log. Returns the records (lost, gained)
    /// as a result.
    pub(super) fn make_leader(&mut self, leader: BrokerId) -> (Vec<Record>, Vec<Record>) {
        let Some(me) = self.replica(leader) else {
            impossible!("a leader has a replica");
            return Default::default();
        };
        self.appoint(leader);
        let cut = self.ends.get(me).copied().unwrap_or(self.base);
        let gone = self.truncate(cut);
        let own = self
            .followers
            .get_mut(me)
            .map(|it| std::mem::take(&mut it.divergent))
            .unwrap_or_default();
        for (place, (follower, end)) in self.followers.iter_mut().zip(&mut self.ends).enumerate() {
            // Reset the follower's fetch state, which referred to the old leader.
            follower.fetch_offset = 0;
            follower.caught_up = false;
            follower.is_queued = false;
            if place == me || *end < cut {
                continue;
            }
            // Lists the follower's records from the offset `cut` on: first those that it has from
            // the old leader, then those that only the follower has.
            let mut has: Vec<Record> = gone.iter().copied().take((*end - cut) as usize).collect();
            has.append(&mut follower.divergent);
            let common = has.iter().zip(&own).take_while(|(a, b)| a == b).count();
            *end = cut + common as u64;
            follower.divergent = has.split_off(common);
        }
        for record in &own {
            self.log.push(*record);
        }
        let end = self.end();
        if let Some(own_end) = self.ends.get_mut(me) {
            *own_end = end;
        }
        self.high_watermark = self.high_watermark.min(end);
        self.epoch_start = end;
        (gone, own)
    }
}
