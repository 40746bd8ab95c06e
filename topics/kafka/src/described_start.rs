//! Starts a run from a consumer group that the user pasted, using its assignment and committed offsets instead of the
//! assignor's result.

use crate::coordination::Group;
use crate::group::types::{Id, Partitions};
use crate::import::{Described, GroupState};
use crate::model::Tp;
use crate::types::*;
use crate::world::{MAX_CONSUMERS, World};
use sim::cow_vec::CowVec;
use std::rc::Rc;

impl World {
    /// Adds the consumers of a pasted group. Returns `false` if its members are unknown.
    pub(super) fn add_described_consumers(&mut self, group: &Described) -> bool {
        for (member, short_name) in group.members.iter().zip(group.names()).take(MAX_CONSUMERS) {
            let name = if member.client.is_empty() { &member.id } else { &member.client };
            let instance = member.instance.as_deref().map(Id::from);
            // A member without known subscriptions subscribes to all topics.
            let all = || (0..self.topics.len() as u16).collect();
            let topics = if member.topics.is_empty() { all() } else { member.topics.clone() };
            let who = self.add_consumer(Some(Id::from(name.as_str())), instance, topics);
            self.consumer_mut(who).into_iter().for_each(|it| it.short_name = short_name.as_str().into());
        }
        !group.members.is_empty() || group.state == Some(GroupState::Empty)
    }

    /// Applies the pasted partition owners and committed offsets once the group has formed. Partitions with no pasted
    /// owner keep the assignor's choice.
    pub(super) fn apply_description(&mut self, group: &Described) {
        let described: Vec<_> = group.topics.iter().flat_map(|topic| &topic.partitions).collect();
        for (part, from_paste) in self.partitions.iter_mut().zip(&described) {
            let part = Rc::make_mut(part);
            // A committed offset beyond the end is out of range: reading begins at the earliest record.
            part.committed = from_paste.committed.filter(|at| *at <= part.base);
        }
        if self.in_progress() {
            return;
        }
        let mut lists: Vec<Vec<PartId>> = vec![Vec::new(); self.consumers.len()];
        for id in 0..self.partitions.len() as PartId {
            let Some(part) = self.part(id) else { continue };
            let topic = part.tp.topic;
            let described_owner = described.get(usize::from(id)).and_then(|part| part.owner);
            let fits = |it: &&Rc<Consumer>| it.phase == Phase::Steady && it.topics.contains(&topic);
            let owner = described_owner.and_then(|owner| self.consumers.get(owner)).filter(fits).map(|it| it.id);
            let owner = owner.or(match part.holder() {
                Holder::Reads(who) => Some(who),
                _ => None,
            });
            let holder = owner.map_or(Holder::Nobody, Holder::Reads);
            let epoch = owner.and_then(|who| self.consumer(who)).map_or(0, |it| it.epoch);
            if let Some(list) = owner.and_then(|who| lists.get_mut(usize::from(who))) {
                list.push(id);
            }
            if let Some(part) = self.part_mut(id) {
                part.holds = CowVec::default();
                part.holds.push(OwnershipEntry { from: 0, holder, epoch });
            }
        }
        let mut given: Vec<(Id, Partitions)> = Vec::new();
        for (who, list) in (0..).zip(&lists) {
            let start = |id: &PartId| self.part(*id).map_or(0, |part| part.committed.unwrap_or(part.base));
            let claim = |id: &PartId| {
                let start = start(id);
                Claim { part: *id, position: start, done: start, paused: false, ready: true }
            };
            let claims: Vec<Claim> = list.iter().map(claim).collect();
            let mut tps: Vec<Tp> = list.iter().filter_map(|id| self.part(*id)).map(|part| part.tp).collect();
            tps.sort_unstable();
            let tps: Partitions = tps.into();
            let Some(consumer) = self.consumer_mut(who).filter(|it| it.phase == Phase::Steady) else { continue };
            consumer.claims = claims;
            consumer.inner.last_assignment = Some((consumer.epoch, tps.clone()));
            consumer.inner.fetcher.cancel_waiting();
            if let Some(member) = &consumer.member {
                given.push((member.clone(), tps));
            }
            self.poll_soon(0, who);
        }
        match &mut self.group {
            Group::Classic(group) => group.set_assignments(&given),
            Group::Modern(group) => group.set_assignments(&given),
        }
        let reads = |part: &Rc<Partition>| match part.holder() {
            Holder::Reads(who) => Some(who),
            _ => None,
        };
        self.readers = Rc::new(self.partitions.iter().map(reads).collect());
    }
}
