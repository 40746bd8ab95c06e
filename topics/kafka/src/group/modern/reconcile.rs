//! Reconciles a member with its target assignment: first revokes partitions, then assigns the ones
//! that other members have released.

use super::{Member, Modern};
use crate::group::types::*;
use crate::model::Tp;
use sim::Micros;
use std::rc::Rc;

/// Partitions with the epochs at which they were assigned.
type Held = Vec<(Tp, i32)>;

fn held(parts: &[Tp], epochs: &[i32]) -> Held {
    parts.iter().copied().zip(epochs.iter().copied()).collect()
}

fn contains(parts: &[Tp], tp: Tp) -> bool {
    parts.binary_search(&tp).is_ok()
}

/// Whether `owned`, from a member's heartbeat, contains none of `parts`. Returns `false` if the
/// heartbeat omits the list.
fn gave_up(owned: Option<&[Tp]>, mut parts: impl Iterator<Item = Tp>) -> bool {
    owned.is_some_and(|owned| parts.all(|tp| !contains(owned, tp)))
}

impl Member {
    fn set_partitions(&mut self, assigned: &[(Tp, i32)], pending: &[(Tp, i32)]) {
        if !self.assigned.iter().copied().eq(assigned.iter().map(|part| part.0)) {
            self.assigned = assigned.iter().map(|part| part.0).collect();
        }
        self.assigned_epochs = assigned.iter().map(|part| part.1).collect();
        self.pending = pending.iter().map(|part| part.0).collect();
        self.pending_epochs = pending.iter().map(|part| part.1).collect();
    }

    fn set_epoch(&mut self, epoch: i32) {
        self.previous_epoch = self.epoch;
        self.epoch = epoch;
    }
}

impl Modern {
    /// Brings a member one step closer to its target assignment. `changed`: the member's current
    /// heartbeat has changed its subscription. `owned`: the partitions that the member reports,
    /// sorted.
    pub(super) fn reconcile(
        &mut self,
        now: Micros,
        member: &mut Member,
        changed: bool,
        owned: Option<&[Tp]>,
    ) {
        if !changed && member.reconciled_to(self.assignment_epoch) {
            return;
        }
        let before = member.clone();
        match member.state {
            MemberState::Stable if member.epoch == self.assignment_epoch => {
                self.unsubscribe(member, owned)
            }
            MemberState::UnrevokedPartitions if !gave_up(owned, member.pending.iter().copied()) => {
                if changed {
                    self.unsubscribe(member, owned);
                }
            }
            _ => self.advance(member, owned),
        }
        if *member != before {
            let timer = Timer::Rebalance(member.id.clone());
            if member.state == MemberState::UnrevokedPartitions {
                self.timers.schedule(now + member.rebalance_timeout, timer, member.epoch);
            } else {
                self.timers.cancel(&timer);
            }
        }
    }

    fn subscribes(&self, member: &Member, topic: TopicId) -> bool {
        let exists = self.topics.get(usize::from(topic)).is_some_and(|topic| topic.partitions > 0);
        exists && member.subscribed.binary_search(&topic).is_ok()
    }

    /// Revokes partitions of topics to which the member no longer subscribes, without waiting for a
    /// new target assignment.
    fn unsubscribe(&self, member: &mut Member, owned: Option<&[Tp]>) {
        let stays = |part: &(Tp, i32)| self.subscribes(member, part.0.topic);
        let (keeps, goes): (Held, Held) =
            held(&member.assigned, &member.assigned_epochs).into_iter().partition(stays);
        // Return early if there is nothing to revoke, unless the member has neither subscriptions
        // nor pending revocations.
        if goes.is_empty() && !(member.subscribed.is_empty() && member.pending.is_empty()) {
            return;
        }
        let before = held(&member.pending, &member.pending_epochs);
        let mut pending = before.clone();
        pending.extend(goes);
        pending.sort_unstable();
        member.set_epoch(member.epoch);
        if gave_up(owned, pending.iter().map(|part| part.0)) || pending.is_empty() {
            member.set_partitions(&keeps, &before);
        } else {
            member.state = MemberState::UnrevokedPartitions;
            member.set_partitions(&keeps, &pending);
        }
    }

    fn advance(&self, member: &mut Member, owned: Option<&[Tp]>) {
        let target: Vec<Tp> =
            member.target.iter().copied().filter(|tp| self.subscribes(member, tp.topic)).collect();
        let stays = |part: &(Tp, i32)| contains(&target, part.0);
        let (mut keeps, goes): (Held, Held) =
            held(&member.assigned, &member.assigned_epochs).into_iter().partition(stays);
        if !goes.is_empty() && !gave_up(owned, goes.iter().map(|part| part.0)) {
            member.state = MemberState::UnrevokedPartitions;
            member.set_epoch(member.epoch);
            return member.set_partitions(&keeps, &goes);
        }
        let wanted: Vec<Tp> =
            target.into_iter().filter(|tp| !contains(&member.assigned, *tp)).collect();
        let taken = if wanted.is_empty() { Vec::new() } else { self.taken(&member.id) };
        let free: Vec<Tp> = wanted.iter().copied().filter(|tp| !contains(&taken, *tp)).collect();
        let unreleased = free.len() < wanted.len();
        keeps.extend(free.into_iter().map(|tp| (tp, self.assignment_epoch)));
        keeps.sort_unstable();
        member.state =
            if unreleased { MemberState::UnreleasedPartitions } else { MemberState::Stable };
        member.set_epoch(self.assignment_epoch);
        member.set_partitions(&keeps, &[]);
    }

    /// The partitions that other members have or still have to give up, sorted.
    fn taken(&self, id: &Id) -> Vec<Tp> {
        let others = self.members.iter().filter(|other| other.id != *id);
        let parts = others.flat_map(|other| other.assigned.iter().chain(other.pending.iter()));
        let mut taken: Vec<Tp> = parts.copied().collect();
        taken.sort_unstable();
        taken
    }

    /// The group's subscribed topics with their partition counts, as if `member` replaced the
    /// member at index `place`.
    pub(super) fn metadata_with(
        &self,
        member: Option<&Member>,
        place: Option<usize>,
    ) -> Rc<[(TopicId, u32)]> {
        let others = self
            .members
            .iter()
            .enumerate()
            .filter(|(at, _)| Some(*at) != place)
            .map(|(_, other)| &**other);
        let mut subscribed = vec![false; self.topics.len()];
        for topic in others.chain(member).flat_map(|member| member.subscribed.iter()) {
            if let Some(known) = subscribed.get_mut(usize::from(*topic)) {
                *known = true;
            }
        }
        let topics = (0..).zip(self.topics.iter()).zip(subscribed);
        let exist = topics.filter(|((_, topic), subscribed)| *subscribed && topic.partitions > 0);
        exist.map(|((id, topic), _)| (id, topic.partitions)).collect()
    }
}
