//! Brokers that lose their disks, and with them their replicas of each partition. The controller
//! sees only a crash, and never compares the replicas' logs.

use super::{Cluster, ClusterMessage, Disk, report};
use crate::system::network::{Message, Network, News};
use crate::system::report::ClusterReport;
use crate::types::{BrokerId, PartitionId};
use std::rc::Rc;

impl Cluster {
    /// Erases a broker's replicas, and crashes the broker if it runs.
    pub(super) fn wipe_disk(&mut self, broker: BrokerId, net: &mut Network) {
        debug_assert!(self.broker(broker).disk != Disk::Lost, "a disk is lost once");
        self.broker_mut(broker).disk = Disk::Lost;
        for id in self.partition_ids() {
            let Some(replica) = self.partition(id).replica(broker) else { continue };
            let partition = self.partition_mut(id);
            let records = partition.stored_records(replica).into();
            report(net, ClusterReport::Erased { partition: id, replica, records });
            partition.followers[replica].divergent.clear();
            partition.ends[replica] = partition.base;
        }
        report(net, ClusterReport::DiskLost(broker));

        // Records that the broker has already sent to its followers still arrive. Only then is it
        // clear which records are lost.
        net.send(Message::Cluster(ClusterMessage::DropErased(broker)));
        if self.broker(broker).up {
            self.crash(broker, net);
        }
    }

    /// Starts a broker with an empty disk.
    pub(super) fn replace_disk(&mut self, broker: BrokerId, net: &mut Network) {
        debug_assert!(self.broker(broker).disk == Disk::Lost, "only a lost disk is replaced");
        self.broker_mut(broker).disk = Disk::Empty;
        for partition in &mut self.partitions {
            if let Some(replica) = partition.replica(broker) {
                Rc::make_mut(partition).followers[replica].fetch_offset = 0;
            }
        }
        report(net, ClusterReport::DiskReplaced(broker));
        self.start(broker, net);
    }

    /// Drops the records that no replica has any more, after `broker` has lost its disk.
    pub(super) fn drop_erased_records(&mut self, broker: BrokerId, net: &mut Network) {
        for id in self.partition_ids() {
            self.truncate_to_longest_replica(id, net);
        }
        report(net, ClusterReport::ErasedDropped(broker));
    }

    fn truncate_to_longest_replica(&mut self, id: PartitionId, net: &mut Network) {
        let partition = self.partition(id);
        let end = partition.ends.iter().copied().fold(partition.base, u64::max);
        let has_messages_under_way = |leader| net.now() < self.broker(leader).since + net.latency();
        if end == partition.end() || partition.leader.is_some_and(has_messages_under_way) {
            return;
        }

        let partition = self.partition_mut(id);
        let gone = partition.truncate(end).into();
        partition.high_watermark = partition.high_watermark.min(end);
        // Consumers drop what they have fetched in an earlier epoch.
        partition.leader_epoch += 1;
        net.deliver_now(Message::News(News::Truncated { partition: id, offset: end }));
        report(net, ClusterReport::LogReplaced { partition: id, gone, gained: Rc::default() });
    }
}
