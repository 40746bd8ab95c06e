//! Who in fact reads each partition, and which consumer has each member id. No single machine of
//! Kafka knows that. The simulation needs it to wake a partition's consumer, in place of simulating
//! every fetch that finds nothing.

use super::consumer::Consumer;
use super::coordinator::Group;
use super::network::{Message, Network, News};
use super::report::Report;
use crate::group::types::Id;
use crate::types::{ConsumerId, Holder, PartId};
use sim::cow_vec::CowVec;
use std::collections::BTreeMap;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum OwnersMessage {
    /// A request of this consumer has reached the coordinator.
    Identify(ConsumerId),
    Change(ConsumerId, Change, Vec<PartId>),
    /// The coordinator has accepted this consumer's heartbeat.
    Confirmed(ConsumerId),
    /// The coordinator has removed these members.
    Evicted(Rc<[Id]>),
}

/// What a consumer does with partitions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Change {
    Begins,
    /// It stops reading, but the group still counts on it.
    FallsSilent,
    Resumes,
    Revokes,
    /// It drops them, whether it was reading or silent.
    Drops,
}

#[derive(Clone, Debug, Default, Hash)]
pub struct Owners {
    /// By `PartId`.
    holders: CowVec<Holder>,
    /// Member ids, each with the consumer that has or had it.
    pub members: Rc<BTreeMap<Id, ConsumerId>>,
}

impl Owners {
    pub fn holder(&self, part: PartId) -> Holder {
        self.holders.get(usize::from(part)).copied().unwrap_or_default()
    }

    /// The consumer that has or had a member id.
    pub fn consumer_of(&self, member: &str) -> Option<ConsumerId> {
        self.members.get(member).copied()
    }

    pub fn is_still_member(&self, consumer: &Consumer, group: &Group) -> bool {
        let is_known =
            consumer.member.as_ref().is_some_and(|member| self.members.contains_key(member));
        is_known && group.has_member(&|member| self.consumer_of(member) == Some(consumer.id))
    }

    pub(super) fn set(&mut self, part: PartId, holder: Holder, net: &mut Network) {
        if self.holder(part) != holder {
            *self.holders.entry(usize::from(part)) = holder;
            net.report(Report::NewHolder(part, holder));
        }
    }

    pub(super) fn handle(
        &mut self,
        message: OwnersMessage,
        all: &[Rc<Consumer>],
        group: &Group,
        net: &mut Network,
    ) {
        let consumer = |who: ConsumerId| &*all[usize::from(who)];
        match message {
            OwnersMessage::Identify(who) => {
                if let Some(member) =
                    consumer(who).member.as_ref().filter(|it| !self.members.contains_key(*it))
                {
                    Rc::make_mut(&mut self.members).insert(member.clone(), who);
                }
            }
            OwnersMessage::Change(who, change, parts) => {
                for part in parts {
                    let holder = self.holder_after(change, part, consumer(who), group);
                    self.set(part, holder, net);
                }
            }
            OwnersMessage::Confirmed(who) => self.restore(consumer(who), net),
            OwnersMessage::Evicted(members) => {
                for member in members.iter() {
                    // A member id that has never been used in a request belongs to no consumer.
                    if let Some(who) = self.consumer_of(member) {
                        self.evict(consumer(who), &members, net);
                    }
                }
            }
        }
    }

    fn holder_after(
        &self,
        change: Change,
        part: PartId,
        consumer: &Consumer,
        group: &Group,
    ) -> Holder {
        let holder = self.holder(part);
        let reads = Holder::Reads(consumer.id);
        let silent = Holder::Silent(consumer.id);
        match change {
            // A member that was removed while it hung does not displace the partition's new owner.
            Change::Begins
                if holder.reader().is_none() || self.is_still_member(consumer, group) =>
            {
                reads
            }
            Change::FallsSilent if holder == reads => silent,
            Change::Resumes if holder == silent => reads,
            Change::Revokes if holder == reads => Holder::Nobody,
            Change::Drops if holder == reads || holder == silent => Holder::Nobody,
            _ => holder,
        }
    }

    /// A new coordinator restores the last finished generation, and with it a member that the old
    /// one had removed.
    fn restore(&mut self, consumer: &Consumer, net: &mut Network) {
        for claim in &consumer.claims {
            if claim.ready && self.holder(claim.part) == Holder::Nobody {
                self.set(claim.part, Holder::Reads(consumer.id), net);
                net.tell(Message::News(News::Readable(claim.part)));
            }
        }
    }

    fn evict(&mut self, consumer: &Consumer, removed: &[Id], net: &mut Network) {
        // A consumer that has restarted reads on under its new member id.
        let is_out = consumer.member.as_ref().is_some_and(|member| removed.contains(member));
        for part in 0..self.holders.len() as PartId {
            let holder = self.holder(part);
            if holder == Holder::Silent(consumer.id)
                || (is_out && holder == Holder::Reads(consumer.id))
            {
                self.set(part, Holder::Nobody, net);
            }
        }
    }
}
