//! Questions about several parts at once, for those who watch the system from outside.

use super::System;
use super::consumer::{Consumer, ConsumerMessage, Step};
use super::coordinator::{Group, GroupState};
use super::network::Message;
use crate::group::types::{ClassicView, ModernView};
use crate::types::{ConsumerId, PartId, Phase};
use sim::Micros;

/// The group as its coordinator sees it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupView {
    pub state: GroupState,
    /// The group's generation, or its epoch with KIP-848.
    pub epoch: i32,
    /// KIP-848: the epoch of the target assignment.
    pub target_epoch: Option<i32>,
    pub members: Vec<MemberView>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MemberView {
    /// The consumer to which the member id belongs or belonged.
    pub who: Option<ConsumerId>,
    /// Whether the member's process has died, and the consumer's new process cannot take its place.
    pub is_replaced: bool,
    pub epoch: i32,
    pub session_ends: Option<Micros>,
}

impl System {
    pub fn group_view(&self) -> GroupView {
        let status = self.coordinator.group.status();
        let target_epoch = match &self.coordinator.group {
            Group::Classic(_) => None,
            Group::Modern(group) => Some(group.assignment_epoch()),
        };
        let members = match &self.coordinator.group {
            Group::Classic(group) => group
                .members()
                .map(|it: ClassicView| MemberView {
                    who: self.owners.consumer_of(it.member),
                    is_replaced: self
                        .successor_of(it.member)
                        .is_some_and(|new| new.instance.is_none()),
                    epoch: status.epoch,
                    session_ends: it.session_ends,
                })
                .collect::<Vec<_>>(),
            Group::Modern(group) => {
                group
                    .members()
                    .map(|it: ModernView| MemberView {
                        who: self.owners.consumer_of(it.member),
                        // A static member that has closed has a negative epoch, and frees its
                        // place.
                        is_replaced: it.epoch >= 0 && self.successor_of(it.member).is_some(),
                        epoch: it.epoch,
                        session_ends: it.session_ends,
                    })
                    .collect::<Vec<_>>()
            }
        };
        GroupView { state: status.state, epoch: status.epoch, target_epoch, members }
    }

    fn consumer_of_member(&self, member: &str) -> Option<&Consumer> {
        self.consumer(self.owners.consumer_of(member)?)
    }

    /// The consumer that had a member id before it restarted.
    fn successor_of(&self, member: &str) -> Option<&Consumer> {
        self.consumer_of_member(member)
            .filter(|it| it.life > 0 && it.member.as_deref() != Some(member))
    }

    /// Whether the group has a member whose id no running consumer uses.
    pub fn has_absent_member(&self) -> bool {
        self.coordinator.group.has_member(&|member| {
            let consumer = self.consumer_of_member(member);
            consumer.is_none_or(|it| {
                !it.up() || it.topics.is_empty() || it.member.as_deref() != Some(member)
            })
        })
    }

    /// Whether a rebalance is under way.
    pub fn in_progress(&self) -> bool {
        !self.coordinator.group.status().state.is_settled()
            || self.consumers.iter().any(|it| it.is_rebalancing())
            || self.awaits_assignment()
    }

    /// KIP-848: whether a member has not applied its current assignment yet.
    fn awaits_assignment(&self) -> bool {
        let Group::Modern(group) = &self.coordinator.group else { return false };
        group.assigned_counts().any(|(member, assigned)| {
            let is_alive = |it: &&Consumer| {
                it.up() && it.hangs.is_none() && it.member.as_ref() == Some(member)
            };
            self.consumer_of_member(member)
                .filter(is_alive)
                .is_some_and(|it| it.claims.len() != assigned)
        })
    }

    /// Whether a round of joining begins because cooperative members have given up partitions, and
    /// join again.
    pub fn is_second_round(&self) -> bool {
        self.settings.cooperative()
            && self.consumers.iter().any(|it| it.phase == Phase::Joining && it.epoch > 0)
    }

    /// When a consumer's process will start, if that is scheduled.
    pub fn start_time(&self, who: ConsumerId) -> Option<Micros> {
        let present_life = self.consumer(who).filter(|it| !it.up())?.life;
        self.net.queue.iter().find_map(|(at, message)| match message {
            Message::Consumer(to, ConsumerMessage::Step { life, step: Step::Start })
                if *to == who && *life == present_life =>
            {
                Some(at)
            }
            _ => None,
        })
    }

    /// The number of a partition's records that the group has not committed.
    pub fn lag_of(&self, part: PartId) -> u64 {
        self.coordinator.offsets.of(part).lag(self.cluster.partition(part))
    }

    /// The same for all partitions that the group reads.
    pub fn lag(&self) -> u64 {
        self.cluster.read_rows().map(|part| self.lag_of(part)).fold(0, u64::saturating_add)
    }
}
