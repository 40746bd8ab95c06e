//! Brokers that lose their disks. The controller sees only a crash, and never compares the
//! replicas' logs.

use super::{Cluster, ClusterMessage, Disk, report};
use crate::system::network::{Message, Network, News};
use crate::system::report::ClusterReport;
use crate::types::BrokerId;
use std::rc::Rc;

impl Cluster {
    pub(super) fn wipe_disk(&mut self, id: BrokerId, net: &mut Network) {
        debug_assert!(self.broker(id).disk != Disk::Lost, "a disk is lost once");
        self.broker_mut(id).disk = Disk::Lost;
        for (part, partition) in (0..).zip(&mut self.partitions) {
            if let Some(replica) = partition.replica(id) {
                let partition = Rc::make_mut(partition);
                report(
                    net,
                    ClusterReport::Erased {
                        part,
                        replica,
                        records: partition.stored_records(replica).into(),
                    },
                );
                partition.followers[replica].divergent.clear();
                partition.ends[replica] = partition.base;
            }
        }
        report(net, ClusterReport::DiskLost(id));
        net.send(Message::Cluster(ClusterMessage::DropErased(id)));
        if self.broker(id).up {
            self.crash(id, net);
        }
    }

    pub(super) fn replace_disk(&mut self, id: BrokerId, net: &mut Network) {
        debug_assert!(self.broker(id).disk == Disk::Lost, "only a lost disk is replaced");
        self.broker_mut(id).disk = Disk::Empty;
        for partition in &mut self.partitions {
            if let Some(replica) = partition.replica(id) {
                Rc::make_mut(partition).followers[replica].fetch_offset = 0;
            }
        }
        report(net, ClusterReport::DiskReplaced(id));
        self.start(id, net);
    }

    /// Cuts each log down to its longest replica.
    pub(super) fn drop_erased_records(&mut self, id: BrokerId, net: &mut Network) {
        for part in self.partition_ids() {
            let partition = self.partition(part);
            let end = partition.ends.iter().copied().fold(partition.base, u64::max);
            let has_messages_under_way =
                |leader| net.now() < self.broker(leader).since + net.latency();
            if end == partition.end() || partition.leader.is_some_and(has_messages_under_way) {
                continue;
            }
            let partition = self.partition_mut(part);
            let gone = partition.truncate(end);
            partition.high_watermark = partition.high_watermark.min(end);
            // Consumers drop what they have fetched in an earlier epoch.
            partition.leader_epoch += 1;
            net.tell(Message::News(News::Truncated { part, fork: end }));
            report(
                net,
                ClusterReport::LogReplaced { part, gone: gone.into(), gained: Rc::default() },
            );
        }
        report(net, ClusterReport::ErasedDropped(id));
    }
}
