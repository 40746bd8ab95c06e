//! Handles the reports of the brokers and the controller.
//!
//! When a broker fails or returns, the cluster sends a report for each affected partition, and then
//! a closing report such as `Fenced`. The single reports are collected in an `Outage`, and the
//! closing one sums them up in a few events.

use super::invariants::LossCause;
use super::{Observation, entry};
use crate::system::cluster::Partition;
use crate::system::report::ClusterReport;
use crate::types::{BrokerId, PartitionId, record_count};
use explainer::Tone;
use std::rc::Rc;

/// A partition has got a new leader.
#[derive(Clone, Copy)]
pub(super) struct Election {
    pub partition: PartitionId,
    pub leader: BrokerId,
    /// Whether the new leader was in sync, or eligible.
    pub is_clean: bool,
}

/// What has happened to partitions since the last closing report.
#[derive(Clone, Default)]
pub(super) struct Outage {
    pub elections: Vec<Election>,
    pub offline: Vec<PartitionId>,
    /// Partitions that now have fewer replicas in sync than `min.insync.replicas`.
    pub below_min_isr: Vec<PartitionId>,
    /// The number of acknowledged records that were lost, by partition.
    pub lost: Vec<(PartitionId, u64)>,
    /// The number of records that were counted as lost but have reappeared in a log.
    pub records_back: u64,
    /// The number of records that a returning broker has cut off.
    pub cut_off: u64,
    /// Partitions whose consumers had read past the end of the new leader's log.
    pub rewound: Vec<PartitionId>,
}

impl Outage {
    /// Why the elections have lost records.
    fn election_cause(&self) -> LossCause {
        let has_lost = |id: PartitionId| self.lost.iter().any(|(partition, _)| *partition == id);
        let mut unclean = self.elections.iter().filter(|election| !election.is_clean);
        if unclean.any(|election| has_lost(election.partition)) {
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
                self.observer.returning.retain(|id| *id != broker);
                if was_serving {
                    self.lose_messages_to(broker);
                    self.caption_failed_broker(broker, was_coordinator);
                } else {
                    let text = "It was starting, and had not come back yet.";
                    self.caption_broker(broker, "fails again", text, Tone::Bad);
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
                self.observer.outage.elections.push(Election { partition, leader, is_clean })
            }
            ClusterReport::Offline(partition) => self.observer.outage.offline.push(partition),
            ClusterReport::LogReplaced { partition, gone, gained } => {
                if !gone.is_empty() {
                    let log_end = self.system.cluster.partition(partition).end();
                    let fork = log_end - record_count(gained.iter());
                    self.recheck_from(partition, fork);
                }
                self.count_lost(partition, &gone, &gained);
            }
            ClusterReport::CutOff(records) => self.observer.outage.cut_off += records,
            ClusterReport::BelowMinIsr(partition) => {
                self.observer.outage.below_min_isr.push(partition)
            }
            ClusterReport::JoinedIsr(broker) => {
                let has_caught_up = self.observer.returning.contains(&broker)
                    && self.partitions_behind(broker).next().is_none();
                if has_caught_up {
                    self.observer.returning.retain(|id| *id != broker);
                    self.caption_in_sync(broker);
                }
            }
            ClusterReport::PartitionsAdded => self.add_partitions(),
            ClusterReport::Fenced { broker, coordinator } => self.on_fenced(broker, coordinator),
            ClusterReport::Registered { broker, was_empty, coordinator } => {
                self.on_registered(broker, was_empty, coordinator)
            }
            ClusterReport::FollowerChecked => {
                let outage = std::mem::take(&mut self.observer.outage);
                self.caption_held_up(&outage.below_min_isr);
            }
            ClusterReport::ErasedDropped(broker) => {
                let outage = std::mem::take(&mut self.observer.outage);
                self.on_losses(&outage, LossCause::LostDisk(broker));
            }
        }
    }

    fn on_fenced(&mut self, broker: BrokerId, coordinator: Option<BrokerId>) {
        let outage = std::mem::take(&mut self.observer.outage);
        self.track_leaderless_time();
        self.caption_fenced_broker(broker, &outage, coordinator);
        self.caption_held_up(&outage.below_min_isr);
        self.on_losses(&outage, outage.election_cause());
        self.caption_rewound(&outage.rewound);
    }

    fn on_registered(&mut self, broker: BrokerId, was_empty: bool, coordinator: Option<BrokerId>) {
        let outage = std::mem::take(&mut self.observer.outage);
        self.track_leaderless_time();
        if self.partitions_behind(broker).next().is_some() {
            self.observer.returning.push(broker);
        }
        self.caption_registered_broker(broker, &outage, coordinator);

        let is_elected = outage.elections.iter().any(|election| election.leader == broker);
        let cause = if was_empty && is_elected {
            LossCause::EmptyLeader(broker)
        } else {
            outage.election_cause()
        };
        self.on_losses(&outage, cause);
        self.caption_rewound(&outage.rewound);
    }

    fn on_losses(&mut self, outage: &Outage, cause: LossCause) {
        let partitions: Vec<_> = outage.lost.iter().map(|(partition, _)| *partition).collect();
        let lost = outage.lost.iter().map(|(_, records)| records).sum();
        if let Some(first) = partitions.first() {
            self.flag_lost(&partitions, lost, cause);
            self.caption_lost_records(*first, &partitions, lost, cause);
        }
    }

    /// The online partitions whose replica on a broker is out of sync.
    pub(super) fn partitions_behind(&self, id: BrokerId) -> impl Iterator<Item = &Rc<Partition>> {
        let cluster = &self.system.cluster;
        cluster.partitions.iter().filter(move |partition| {
            partition.replicas.contains(&id)
                && !partition.isr.contains(&id)
                && partition.leader.is_some_and(|leader| cluster.serves(leader))
        })
    }

    /// Records the periods in which partitions have no leader that answers.
    pub(super) fn track_leaderless_time(&mut self) {
        let ids = PartitionId::all(self.observer.partitions.len());
        for (id, history) in ids.zip(&mut self.observer.partitions) {
            let is_leaderless = self.system.cluster.leader(id).is_none();
            if history.is_leaderless() != is_leaderless {
                Rc::make_mut(history).toggle_leaderless(self.at);
            }
        }
    }
}
