//! Brokers that crash and come back, and the controller that notices it and elects leaders.

use super::{Cluster, ClusterMessage, Disk, report};
use crate::system::coordinator::CoordinatorMessage;
use crate::system::network::{Message, Network, News};
use crate::system::producer::ProducerMessage;
use crate::system::report::ClusterReport;
use crate::types::{BrokerId, PartId};
use std::rc::Rc;

impl Cluster {
    pub(super) fn crash(&mut self, id: BrokerId, net: &mut Network) {
        let was_coordinator = self.coordinator == Some(id);
        let broker = self.broker_mut(id);
        debug_assert!(broker.up, "only a running broker crashes");
        let was_serving = broker.serving;
        broker.life += 1;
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
        net.schedule(
            net.now() + self.config.session_timeout,
            Message::Cluster(ClusterMessage::Fence(id)),
        );
        net.send(Message::Producers(ProducerMessage::CloseConnections(id)));
        self.schedule_check(net);
        net.tell(Message::News(News::BrokerDown { broker: id, was_coordinator }));
    }

    pub(super) fn start(&mut self, id: BrokerId, net: &mut Network) {
        let broker = self.broker_mut(id);
        debug_assert!(
            !broker.up && broker.disk != Disk::Lost,
            "only a stopped broker with a disk starts"
        );
        broker.up = true;
        report(net, ClusterReport::Started(id));
        // Otherwise, it has to wait until the dead process is fenced.
        if !broker.registered {
            self.schedule_registration(id, net);
        }
    }

    /// Registers a broker after two round trips: the registration and its first heartbeat.
    fn schedule_registration(&self, id: BrokerId, net: &mut Network) {
        let message = ClusterMessage::Register { broker: id, life: self.broker(id).life };
        net.schedule(net.now() + 4 * net.latency(), Message::Cluster(message));
    }

    /// The controller considers a broker dead.
    pub(super) fn fence(&mut self, id: BrokerId, net: &mut Network) {
        debug_assert!(!self.serves(id), "only a dead process is fenced");
        self.broker_mut(id).registered = false;
        for part in self.partition_ids() {
            net.tell(Message::Cluster(ClusterMessage::FenceReplica(part, id)));
        }
        Rc::make_mut(&mut self.offsets_partition).leave_isr(id);
        let coordinator = self.elect_coordinator();
        report(net, ClusterReport::Fenced { broker: id, coordinator });
        if coordinator.is_some() {
            net.tell(Message::Coordinator(CoordinatorMessage::TakeOver));
        }
        if self.broker(id).up {
            self.schedule_registration(id, net);
        }
    }

    pub(super) fn fence_replica(&mut self, part: PartId, broker: BrokerId, net: &mut Network) {
        let partition = self.partition(part);
        let was_in_sync = partition.isr.contains(&broker);
        let was_leader = partition.leader == Some(broker);
        let was_awaited = partition.follower(broker).is_some_and(|it| it.caught_up);
        if !was_in_sync && !was_leader && !was_awaited {
            return;
        }
        let partition = self.partition_mut(part);
        partition.leave_isr(broker);
        let drops_below_minimum = was_in_sync && partition.isr.len() + 1 == partition.min_isr;
        if was_leader {
            self.elect(part, net);
        } else {
            self.raise_high_watermark(part, net);
        }
        if drops_below_minimum && self.leader(part).is_some() {
            report(net, ClusterReport::BelowMinIsr(part));
        }
    }

    /// Registers a restarted broker. The crash may have lost records, so the broker is eligible to
    /// lead a partition only if it was that partition's last leader (KIP-966).
    pub(super) fn register(&mut self, id: BrokerId, life: u32, net: &mut Network) {
        let broker = self.broker_mut(id);
        if broker.life != life {
            return;
        }
        debug_assert!(broker.up && !broker.registered, "a process registers once");
        let was_empty = broker.disk == Disk::Empty;
        broker.registered = true;
        broker.serving = true;
        broker.since = net.now();
        broker.disk = Disk::InUse;
        for part in self.partition_ids().filter(|part| self.partition(*part).replicas.contains(&id))
        {
            net.tell(Message::Cluster(ClusterMessage::RegisterReplica(part, id)));
        }
        let offsets = Rc::make_mut(&mut self.offsets_partition);
        offsets.elr.retain(|it| *it != id);
        if offsets.leader.is_some() && offsets.replicas.contains(&id) && !offsets.isr.contains(&id)
        {
            offsets.join_isr(id);
        }
        let coordinator = self.elect_coordinator();
        report(net, ClusterReport::Registered { broker: id, was_empty, coordinator });
        if coordinator.is_some() {
            net.tell(Message::Coordinator(CoordinatorMessage::TakeOver));
        }
    }

    pub(super) fn register_replica(&mut self, part: PartId, broker: BrokerId, net: &mut Network) {
        self.partition_mut(part).elr.retain(|it| *it != broker);
        let partition = self.partition(part);
        if partition.leader.is_none() {
            return self.elect(part, net);
        }
        if self.leader(part).is_some() {
            report(
                net,
                ClusterReport::CutOff(
                    partition.follower(broker).map_or(0, |it| it.divergent.len()),
                ),
            );
        }
        self.restart_followers(part, net);
    }

    /// Gives the group's `__consumer_offsets` partition a leader if it needs one. Returns a new
    /// coordinator.
    fn elect_coordinator(&mut self) -> Option<BrokerId> {
        let offsets = &self.offsets_partition;
        if offsets.leader.is_none_or(|leader| !offsets.isr.contains(&leader)) {
            let chosen = offsets
                .choose_leader(&|id| self.broker(id).registered, self.config.unclean_election);
            let offsets = Rc::make_mut(&mut self.offsets_partition);
            match chosen {
                Some(leader) => offsets.appoint(leader),
                None => offsets.leader = None,
            }
        }
        if self.coordinator.is_some() {
            return None;
        }
        self.coordinator = self.offsets_partition.leader.filter(|leader| self.serves(*leader));
        self.coordinator
    }

    fn elect(&mut self, part: PartId, net: &mut Network) {
        let partition = self.partition(part);
        let chosen =
            partition.choose_leader(&|id| self.broker(id).registered, self.config.unclean_election);
        let Some(leader) = chosen else { return self.take_offline(part, net) };
        // Electing the last known leader is unclean, because its crash may have lost records.
        let is_clean = partition.isr.contains(&leader) || partition.elr.contains(&leader);
        report(net, ClusterReport::Elected { part, leader, is_clean });
        if self.broker(leader).disk != Disk::InUse {
            // The controller has not noticed this broker's crash yet, and will elect another before
            // anybody follows it.
            return self.partition_mut(part).appoint(leader);
        }
        let partition = self.partition_mut(part);
        let (gone, gained) = partition.make_leader(leader);
        if !gone.is_empty() {
            net.tell(Message::News(News::Truncated {
                part,
                fork: partition.end() - gained.len() as u64,
            }));
        }
        report(net, ClusterReport::LogReplaced { part, gone: gone.into(), gained: gained.into() });
        self.restart_followers(part, net);
        if self.serves(leader) {
            net.tell(Message::News(News::Readable(part)));
        }
    }

    fn take_offline(&mut self, part: PartId, net: &mut Network) {
        let partition = self.partition_mut(part);
        if partition.leader.take().is_some() {
            partition.leader_epoch += 1;
            report(net, ClusterReport::Offline(part));
        }
    }
}
