//! Collects what a broker's failure or return does to single partitions, and sums it up.

use super::invariants::LossCause;
use super::{Observation, entry};
use crate::system::cluster::Partition;
use crate::system::report::ClusterReport;
use crate::types::{BrokerId, PartitionId};
use explainer::Tone;
use std::rc::Rc;

/// What has happened since the last summary.
#[derive(Clone, Default)]
pub(super) struct Outage {
    /// For each partition that got a new leader: the leader, and whether the election was clean.
    pub led: Vec<(PartitionId, BrokerId, bool)>,
    pub offline: Vec<PartitionId>,
    pub below_min_isr: Vec<PartitionId>,
    /// The number of acknowledged records that were lost, by partition.
    pub lost: Vec<(PartitionId, u64)>,
    /// The number of records that were counted as lost but have reappeared in a log.
    pub records_back: u64,
    /// The number of records that a returning broker has cut off.
    pub cut_off: usize,
    /// Partitions whose consumers had read past the end of the new leader's log.
    pub rewound: Vec<PartitionId>,
}

impl Outage {
    fn election_cause(&self) -> LossCause {
        let has_lost =
            |partition: PartitionId| self.lost.iter().any(|(lossy, _)| *lossy == partition);
        if self.led.iter().any(|(partition, _, is_clean)| !is_clean && has_lost(*partition)) {
            LossCause::UncleanElection
        } else {
            LossCause::NotReplicated
        }
    }
}

impl Observation<'_> {
    pub(super) fn on_cluster(&mut self, report: ClusterReport) {
        match report {
            ClusterReport::Crashed { broker, was_serving, was_coordinator } => {
                self.seen.returning.retain(|it| *it != broker);
                if was_serving {
                    self.lose_messages_to(broker);
                    self.caption_failed_broker(broker, was_coordinator);
                } else {
                    self.caption_broker(
                        broker,
                        "fails again",
                        "It was starting, and had not come back yet.",
                        Tone::Bad,
                    );
                }
            }
            ClusterReport::Started(broker) => self.caption_broker_start(broker),
            ClusterReport::DiskLost(broker) => {
                let text = "Its replicas are gone, and it cannot run until it gets a new disk.";
                self.caption_broker(broker, "loses its disk", text, Tone::Bad);
            }
            ClusterReport::DiskReplaced(broker) => {
                for (id, partition) in self.system.cluster.partitions_with_ids() {
                    if let Some(replica) = partition.replica(broker) {
                        *entry(&mut self.partition(id).erased, replica) = Rc::default();
                    }
                }
            }
            ClusterReport::Erased { partition, replica, records } => {
                *entry(&mut self.partition(partition).erased, replica) = records
            }
            ClusterReport::Elected { partition, leader, is_clean } => {
                self.seen.outage.led.push((partition, leader, is_clean))
            }
            ClusterReport::Offline(partition) => self.seen.outage.offline.push(partition),
            ClusterReport::LogReplaced { partition, gone, gained } => {
                if !gone.is_empty() {
                    self.recheck_from(
                        partition,
                        self.system.cluster.partition(partition).end() - gained.len() as u64,
                    );
                }
                self.count_lost(partition, &gone, &gained);
            }
            ClusterReport::CutOff(records) => self.seen.outage.cut_off += records,
            ClusterReport::BelowMinIsr(partition) => self.seen.outage.below_min_isr.push(partition),
            ClusterReport::JoinedIsr(broker) => {
                if self.seen.returning.contains(&broker)
                    && self.partitions_behind(broker).next().is_none()
                {
                    self.seen.returning.retain(|it| *it != broker);
                    self.caption_in_sync(broker);
                }
            }
            ClusterReport::PartitionsAdded => self.add_partitions(),
            ClusterReport::Fenced { broker, coordinator } => self.on_fenced(broker, coordinator),
            ClusterReport::Registered { broker, was_empty, coordinator } => {
                self.on_registered(broker, was_empty, coordinator)
            }
            ClusterReport::FollowerChecked => {
                let outage = std::mem::take(&mut self.seen.outage);
                self.caption_held_up(&outage.below_min_isr);
            }
            ClusterReport::ErasedDropped(broker) => {
                let outage = std::mem::take(&mut self.seen.outage);
                self.on_losses(&outage, LossCause::LostDisk(broker));
            }
        }
    }

    fn on_fenced(&mut self, broker: BrokerId, coordinator: Option<BrokerId>) {
        let outage = std::mem::take(&mut self.seen.outage);
        self.track_leaderless_time();
        self.caption_fenced_broker(broker, &outage, coordinator);
        self.caption_held_up(&outage.below_min_isr);
        self.on_losses(&outage, outage.election_cause());
        self.caption_rewound(&outage.rewound);
    }

    fn on_registered(&mut self, broker: BrokerId, was_empty: bool, coordinator: Option<BrokerId>) {
        let outage = std::mem::take(&mut self.seen.outage);
        self.track_leaderless_time();
        if self.partitions_behind(broker).next().is_some() {
            self.seen.returning.push(broker);
        }
        self.caption_registered_broker(broker, &outage, coordinator);
        let leads_empty = was_empty && outage.led.iter().any(|(_, leader, _)| *leader == broker);
        self.on_losses(
            &outage,
            if leads_empty { LossCause::EmptyLeader(broker) } else { outage.election_cause() },
        );
        self.caption_rewound(&outage.rewound);
    }

    fn on_losses(&mut self, outage: &Outage, cause: LossCause) {
        let partitions: Vec<_> = outage.lost.iter().map(|(partition, _)| *partition).collect();
        let lost = outage.lost.iter().map(|(_, records)| records).sum();
        if let Some(first) = partitions.first() {
            self.watch_lost(&partitions, lost, cause);
            self.caption_lost_records(*first, &partitions, lost, cause);
        }
    }

    /// The online partitions whose replica on a broker is out of sync.
    pub(super) fn partitions_behind(&self, id: BrokerId) -> impl Iterator<Item = &Rc<Partition>> {
        let cluster = &self.system.cluster;
        cluster.partitions.iter().filter(move |it| {
            it.replicas.contains(&id)
                && !it.isr.contains(&id)
                && it.leader.is_some_and(|leader| cluster.serves(leader))
        })
    }

    /// Records the periods in which partitions have no leader that answers.
    pub(super) fn track_leaderless_time(&mut self) {
        for (id, history) in
            PartitionId::all(self.seen.partitions.len()).zip(&mut self.seen.partitions)
        {
            if history.is_leaderless() != self.system.cluster.leader(id).is_none() {
                Rc::make_mut(history).toggle_leaderless(self.at);
            }
        }
    }
}
