//! Which consumer in fact reads each partition, and which consumer has each member id.
//!
//! No single machine of Kafka knows that: the coordinator may count on a consumer that has crashed,
//! and a consumer may read on after the group has removed it. The simulation needs it to wake a
//! partition's consumer, in place of simulating every fetch that finds nothing.

use super::consumer::Consumer;
use super::coordinator::Group;
use super::network::{Message, Network, News};
use super::report::Report;
use crate::group::types::Id;
use crate::types::{ConsumerId, Holder, PartitionId};
use sim::cow_vec::CowVec;
use std::collections::BTreeMap;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum OwnersMessage {
    /// A request of this consumer has reached the coordinator, so its member id is in use.
    RegisterMemberId(ConsumerId),
    /// A consumer starts or stops reading these partitions.
    Change(ConsumerId, Change, Vec<PartitionId>),
    /// The coordinator has accepted this consumer's heartbeat.
    Confirmed(ConsumerId),
    /// The coordinator has removed the members with these ids.
    Evicted(Rc<[Id]>),
}

/// What a consumer does with partitions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Change {
    /// It begins to read them.
    Begins,
    /// It stops reading, but the group still counts on it.
    FallsSilent,
    /// It reads again, after it has been silent.
    Resumes,
    /// It gives up those that it is reading.
    Revokes,
    /// It drops them, whether it was reading or silent.
    Drops,
}

#[derive(Clone, Debug, Default, Hash)]
pub struct Owners {
    /// Indexed by `PartitionId`.
    holders: CowVec<Holder>,
    /// Member ids, each with the consumer that has or had it.
    pub members: Rc<BTreeMap<Id, ConsumerId>>,
}

impl Owners {
    pub fn holder(&self, partition: PartitionId) -> Holder {
        self.holders.get(partition.index()).copied().unwrap_or(Holder::Nobody)
    }

    /// The consumer that has or had a member id.
    pub fn consumer_of(&self, member: &str) -> Option<ConsumerId> {
        self.members.get(member).copied()
    }

    /// Whether the consumer has used its current member id, and the group has any of its ids.
    pub fn is_still_member(&self, consumer: &Consumer, group: &Group) -> bool {
        let has_used_id =
            consumer.member.as_ref().is_some_and(|member| self.members.contains_key(member));
        has_used_id && group.has_member(&|member| self.consumer_of(member) == Some(consumer.id))
    }

    pub(super) fn set(&mut self, partition: PartitionId, holder: Holder, net: &mut Network) {
        if self.holder(partition) != holder {
            *self.holders.entry(partition.index()) = holder;
            net.report(Report::NewHolder(partition, holder));
        }
    }

    pub(super) fn handle(
        &mut self,
        message: OwnersMessage,
        consumers: &[Rc<Consumer>],
        group: &Group,
        net: &mut Network,
    ) {
        let consumer = |id: ConsumerId| &*consumers[id.index()];
        match message {
            OwnersMessage::RegisterMemberId(id) => {
                if let Some(member) = &consumer(id).member
                    && !self.members.contains_key(member)
                {
                    Rc::make_mut(&mut self.members).insert(member.clone(), id);
                }
            }
            OwnersMessage::Change(id, change, partitions) => {
                for partition in partitions {
                    let holder = self.holder_after(change, partition, consumer(id), group);
                    self.set(partition, holder, net);
                }
            }
            OwnersMessage::Confirmed(id) => self.restore(consumer(id), net),
            OwnersMessage::Evicted(members) => {
                for member in members.iter() {
                    // A member id that has never been used in a request belongs to no consumer.
                    if let Some(id) = self.consumer_of(member) {
                        self.evict(consumer(id), &members, net);
                    }
                }
            }
        }
    }

    /// Except when it begins to read, a consumer affects only partitions that it holds.
    fn holder_after(
        &self,
        change: Change,
        partition: PartitionId,
        consumer: &Consumer,
        group: &Group,
    ) -> Holder {
        let current = self.holder(partition);
        let reading = Holder::Reads(consumer.id);
        let silent = Holder::Silent(consumer.id);
        match change {
            Change::Begins => {
                // A member that was removed while it hung does not displace the new owner.
                let is_free = current.reader().is_none();
                if is_free || self.is_still_member(consumer, group) { reading } else { current }
            }
            Change::FallsSilent if current == reading => silent,
            Change::Resumes if current == silent => reading,
            Change::Revokes if current == reading => Holder::Nobody,
            Change::Drops if current == reading || current == silent => Holder::Nobody,
            _ => current,
        }
    }

    /// Gives a confirmed member back the partitions that nobody holds. A new coordinator restores
    /// the last finished generation, and with it a member that the old one had removed.
    fn restore(&mut self, consumer: &Consumer, net: &mut Network) {
        for claim in &consumer.claims {
            if claim.ready && self.holder(claim.partition) == Holder::Nobody {
                self.set(claim.partition, Holder::Reads(consumer.id), net);
                net.deliver_now(Message::News(News::Readable(claim.partition)));
            }
        }
    }

    /// Frees the partitions of a consumer, one of whose member ids is among the `removed`.
    fn evict(&mut self, consumer: &Consumer, removed: &[Id], net: &mut Network) {
        // A consumer that has restarted reads on under its new member id.
        let has_lost_current_id = consumer.member.as_ref().is_some_and(|id| removed.contains(id));
        for partition in PartitionId::all(self.holders.len()) {
            let holder = self.holder(partition);
            let is_silent = holder == Holder::Silent(consumer.id);
            let is_reading = holder == Holder::Reads(consumer.id);
            if is_silent || (is_reading && has_lost_current_id) {
                self.set(partition, Holder::Nobody, net);
            }
        }
    }
}
