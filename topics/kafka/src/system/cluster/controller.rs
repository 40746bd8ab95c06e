//! Brokers that crash and come back, and the *controller*, which notices that and elects leaders.
//!
//! The controller learns of a crash only when the broker's session times out. It then *fences* the
//! broker: it takes it out of each partition's in-sync replicas (ISR), and replaces it as a leader.
//! A restarted broker has to *register* before it serves again.

use super::election::LogChange;
use super::{Cluster, ClusterMessage, Disk, report};
use crate::system::coordinator::CoordinatorMessage;
use crate::system::network::{Message, Network, News};
use crate::system::producer::ProducerMessage;
use crate::system::report::ClusterReport;
use crate::types::{BrokerId, PartitionId, record_count};
use std::rc::Rc;

impl Cluster {
    pub(super) fn crash(&mut self, id: BrokerId, net: &mut Network) {
        let was_coordinator = self.coordinator == Some(id);
        let broker = self.broker_mut(id);
        debug_assert!(broker.up, "only a running broker crashes");
        let was_serving = broker.serving;
        broker.incarnation += 1;
        broker.up = false;
        broker.serving = false;
        report(net, ClusterReport::Crashed { broker: id, was_serving, was_coordinator });
        if !was_serving {
            // Nobody has heard of this process yet.
            return;
        }

        broker.since = net.now();
        if was_coordinator {
            self.coordinator = None;
        }

        // Clients notice the closed connections long before the controller misses the heartbeats.
        let session_end = net.now() + self.config.session_timeout;
        net.schedule(session_end, Message::Cluster(ClusterMessage::Fence(id)));
        net.send(Message::Producers(ProducerMessage::CloseConnections(id)));
        self.schedule_check(net);
        net.deliver_now(Message::News(News::BrokerDown { broker: id, was_coordinator }));
    }

    pub(super) fn start(&mut self, id: BrokerId, net: &mut Network) {
        let broker = self.broker_mut(id);
        debug_assert!(
            !broker.up && broker.disk != Disk::Lost,
            "only a stopped broker with a disk starts"
        );
        broker.up = true;
        report(net, ClusterReport::Started(id));

        // While the dead process is still registered, the new one has to wait until that is fenced.
        if !broker.registered {
            self.schedule_registration(id, net);
        }
    }

    /// Registers a broker after two round trips: the registration and its first heartbeat.
    fn schedule_registration(&self, id: BrokerId, net: &mut Network) {
        let incarnation = self.broker(id).incarnation;
        let message = ClusterMessage::Register { broker: id, incarnation };
        net.schedule(net.now() + 2 * net.round_trip(), Message::Cluster(message));
    }

    /// The controller considers a broker dead.
    pub(super) fn fence(&mut self, id: BrokerId, net: &mut Network) {
        debug_assert!(!self.serves(id), "only a dead process is fenced");
        self.broker_mut(id).registered = false;
        for partition in self.partition_ids() {
            net.deliver_now(Message::Cluster(ClusterMessage::FenceReplica(partition, id)));
        }

        Rc::make_mut(&mut self.offsets_partition).leave_isr(id);
        let coordinator = self.elect_coordinator();
        report(net, ClusterReport::Fenced { broker: id, coordinator });
        if coordinator.is_some() {
            net.deliver_now(Message::Coordinator(CoordinatorMessage::TakeOver));
        }

        let has_restarted = self.broker(id).up;
        if has_restarted {
            self.schedule_registration(id, net);
        }
    }

    /// Takes a dead broker out of one partition, which may need a new leader then.
    pub(super) fn fence_replica(&mut self, id: PartitionId, broker: BrokerId, net: &mut Network) {
        let partition = self.partition(id);
        let was_in_sync = partition.isr.contains(&broker);
        let was_leader = partition.leader == Some(broker);
        let was_awaited = partition.follower(broker).is_some_and(|follower| follower.caught_up);
        if !was_in_sync && !was_leader && !was_awaited {
            return;
        }

        let partition = self.partition_mut(id);
        partition.leave_isr(broker);
        let drops_below_minimum = was_in_sync && partition.is_one_short_of_min_isr();
        if was_leader {
            self.elect_leader(id, net);
        } else {
            self.raise_high_watermark(id, net);
        }
        if drops_below_minimum && self.leader(id).is_some() {
            report(net, ClusterReport::BelowMinIsr(id));
        }
    }

    /// Registers a restarted broker. The crash may have lost records, so the broker is eligible to
    /// lead a partition only if it was that partition's last leader (KIP-966).
    pub(super) fn register(&mut self, id: BrokerId, incarnation: u32, net: &mut Network) {
        let broker = self.broker_mut(id);
        let has_crashed_again = broker.incarnation != incarnation;
        if has_crashed_again {
            return;
        }
        debug_assert!(broker.up && !broker.registered, "a process registers once");
        let was_empty = broker.disk == Disk::Empty;
        broker.registered = true;
        broker.serving = true;
        broker.since = net.now();
        broker.disk = Disk::InUse;

        for partition in self.partition_ids() {
            if self.partition(partition).replicas.contains(&id) {
                net.deliver_now(Message::Cluster(ClusterMessage::RegisterReplica(partition, id)));
            }
        }

        // The log of `__consumer_offsets` is not simulated, so a replica catches up at once.
        let offsets = Rc::make_mut(&mut self.offsets_partition);
        offsets.leave_elr(id);
        let can_follow = offsets.leader.is_some() && offsets.replicas.contains(&id);
        if can_follow && !offsets.isr.contains(&id) {
            offsets.join_isr(id);
        }
        let coordinator = self.elect_coordinator();
        report(net, ClusterReport::Registered { broker: id, was_empty, coordinator });
        if coordinator.is_some() {
            net.deliver_now(Message::Coordinator(CoordinatorMessage::TakeOver));
        }
    }

    /// Lets a restarted broker follow one partition's leader, or perhaps lead if there is none.
    pub(super) fn register_replica(
        &mut self,
        id: PartitionId,
        broker: BrokerId,
        net: &mut Network,
    ) {
        self.partition_mut(id).leave_elr(broker);
        let partition = self.partition(id);
        if partition.leader.is_none() {
            return self.elect_leader(id, net);
        }
        if self.leader(id).is_some() {
            let divergent =
                partition.follower(broker).map_or(0, |follower| record_count(&follower.divergent));
            report(net, ClusterReport::CutOff(divergent));
        }
        self.restart_followers(id, net);
    }

    /// Gives the group's `__consumer_offsets` partition a leader if it needs one. That broker is
    /// the group's coordinator. Returns it if the group had none.
    fn elect_coordinator(&mut self) -> Option<BrokerId> {
        let offsets = &self.offsets_partition;
        let needs_leader = offsets.leader.is_none_or(|leader| !offsets.isr.contains(&leader));
        if needs_leader {
            let is_alive = |broker| self.broker(broker).registered;
            let chosen = offsets.choose_leader(&is_alive, self.config.unclean_election);
            let offsets = Rc::make_mut(&mut self.offsets_partition);
            match chosen {
                Some(leader) => offsets.appoint(leader),
                None => offsets.leader = None,
            }
        }

        if self.coordinator.is_some() {
            return None;
        }
        self.coordinator = self.offsets_partition.leader.filter(|&leader| self.serves(leader));
        self.coordinator
    }

    fn elect_leader(&mut self, id: PartitionId, net: &mut Network) {
        let partition = self.partition(id);
        let is_alive = |broker| self.broker(broker).registered;
        let Some(leader) = partition.choose_leader(&is_alive, self.config.unclean_election) else {
            return self.take_offline(id, net);
        };
        // Electing the last known leader is unclean, because its crash may have lost records.
        let is_clean = partition.isr.contains(&leader) || partition.elr.contains(&leader);
        report(net, ClusterReport::Elected { partition: id, leader, is_clean });
        if self.broker(leader).disk != Disk::InUse {
            // The controller has not noticed this broker's crash yet, and will elect another before
            // anybody follows it.
            return self.partition_mut(id).appoint(leader);
        }

        // The new leader's log becomes the partition's log.
        let partition = self.partition_mut(id);
        let LogChange { gone, gained } = partition.make_leader(leader);
        if !gone.is_empty() {
            let offset = partition.end() - record_count(&gained);
            net.deliver_now(Message::News(News::Truncated { partition: id, offset }));
        }
        let replaced =
            ClusterReport::LogReplaced { partition: id, gone: gone.into(), gained: gained.into() };
        report(net, replaced);

        self.restart_followers(id, net);
        if self.serves(leader) {
            net.deliver_now(Message::News(News::Readable(id)));
        }
    }

    fn take_offline(&mut self, id: PartitionId, net: &mut Network) {
        let partition = self.partition_mut(id);
        if partition.leader.take().is_some() {
            partition.leader_epoch += 1;
            report(net, ClusterReport::Offline(id));
        }
    }
}
