//! Finds the beginning, the cause and the end of each rebalance, and measures its cost.

use super::history::Pauses;
use super::{Observation, Observer};
use crate::group::types::{Id, Request, Timer};
use crate::model::{assign, moves};
use crate::system::consumer::Consumer;
use crate::system::coordinator::{CoordinatorRequest, GroupState, GroupStatus};
use crate::system::report::GroupReport;
use crate::types::{ConsumerId, Holder, PartitionId};
use derive_where::derive_where;
use sim::Micros;
use std::rc::Rc;

/// A rebalance, from its cause until every member has applied its assignment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[derive_where(Hash)]
pub struct Rebalance {
    pub began: Micros,
    pub ended: Option<Micros>,
    /// When further rebalances began, before all members had finished this one. The other fields
    /// cover them all.
    pub follow_ups: Vec<Micros>,
    /// A human-readable cause, such as “C4 joins”.
    #[derive_where(skip)]
    pub cause: Rc<str>,
    /// The generation or group epoch before and after the rebalance.
    pub from: i32,
    pub to: i32,
    /// The number of partitions that the rebalance moved to a different consumer.
    pub moved: u32,
    /// The least number of partitions that have to move for a balanced assignment.
    pub least: u32,
    /// How long the rebalance left partitions without a consumer, in µs, summed over all
    /// partitions. `longest` is the longest pause of one partition.
    pub unread: Micros,
    pub longest: Micros,
    /// The number of partitions that had no reader for some time because of the rebalance.
    pub stopped: u32,
}

impl Rebalance {
    /// When it began, and when each rebalance began that followed it without a break.
    pub fn starts(&self) -> impl Iterator<Item = Micros> {
        std::iter::once(self.began).chain(self.follow_ups.iter().copied())
    }

    /// How many of these are over.
    pub fn finished(&self) -> u32 {
        self.follow_ups.len() as u32 + u32::from(self.ended.is_some())
    }
}

/// The group as it was when it was last stable.
#[derive(Clone, Debug)]
#[derive_where(Hash)]
pub(super) struct Baseline {
    pub since: Micros,
    /// The generation or group epoch.
    epoch: i32,
    /// By `PartitionId`.
    owners: Rc<Vec<Option<ConsumerId>>>,
    /// The total number of consumer exits. Only if it stays the same are the next rebalance's moves
    /// checked, since a new member's old partitions may go to anyone. `None` skips that check
    /// anyway.
    pub exits: Option<u64>,
    /// A digest of the assignor's last input.
    assignor_input: u64,
    /// The cause of the next rebalance.
    #[derive_where(skip)]
    pub cause: Option<Rc<str>>,
}

impl Default for Baseline {
    fn default() -> Baseline {
        Baseline {
            since: 0,
            epoch: 0,
            owners: Rc::default(),
            exits: Some(0),
            assignor_input: 0,
            cause: None,
        }
    }
}

impl Baseline {
    fn owner(&self, partition: PartitionId) -> Option<ConsumerId> {
        self.owners.get(partition.index()).copied().flatten()
    }
}

impl Observer {
    /// When the latest rebalance ended.
    pub fn quiet_since(&self) -> Micros {
        self.baseline.since
    }

    pub fn is_rebalancing(&self) -> bool {
        self.rebalances.last().is_some_and(|it| it.ended.is_none())
    }

    /// The number of rebalances that have begun since a moment, and are over.
    pub fn rebalances_since(&self, from: Micros) -> u32 {
        self.rebalances.iter().filter(|it| it.began >= from).map(Rebalance::finished).sum()
    }

    /// Takes the present owners as those that the next rebalance is compared with.
    pub fn remember_owners(&mut self) {
        self.baseline.owners =
            Rc::new(self.partitions.iter().map(|partition| partition.holder().owner()).collect());
    }

    fn open_rebalance(&mut self) -> Option<&mut Rebalance> {
        self.rebalances
            .get_mut(self.rebalances.len().checked_sub(1)?)
            .filter(|it| it.ended.is_none())
    }
}

impl Observation<'_> {
    pub(super) fn on_group(&mut self, report: GroupReport) {
        match report {
            GroupReport::Handled { who, request, before } => {
                if let Some(does) = self.as_cause(who, &request, before) {
                    self.set_cause(format!("C{} {does}", who.number()));
                }
                self.on_group_change(before);
            }
            GroupReport::TimerFired { timer, removed, before } => {
                self.on_evictions(&timer, &removed);
                self.on_group_change(before);
            }
            GroupReport::TopicsChanged { before } => {
                self.set_cause("Topics have changed".into());
                self.on_group_change(before);
            }
            GroupReport::CommitWentBack { who, partition, from, to } => {
                self.watch_commit(who, partition, from, to)
            }
            GroupReport::Progress => self.update_rebalance(),
        }
    }

    /// What a consumer does with a request, if that can cause a rebalance.
    fn as_cause(
        &self,
        who: ConsumerId,
        request: &CoordinatorRequest,
        before: GroupStatus,
    ) -> Option<&'static str> {
        let member_ids = || self.system.owners.members.values().filter(|it| **it == who).count();
        let CoordinatorRequest::Group(request) = request else { return None };
        Some(match request {
            Request::JoinGroup(it)
                if it.member.is_empty() && (it.instance.is_none() || member_ids() == 0) =>
            {
                "joins"
            }
            Request::JoinGroup(it) if it.member.is_empty() => "comes back",
            Request::JoinGroup(_) if before.state.is_settled() => {
                // A new member sends JoinGroup twice: the first request only obtains a member id.
                if member_ids() > 1 || self.system.consumer(who)?.epoch > 0 {
                    "joins again"
                } else {
                    "joins"
                }
            }
            Request::ConsumerGroupHeartbeat(it) if it.epoch == 0 => "joins",
            Request::ConsumerGroupHeartbeat(it) if it.epoch == -1 => "leaves",
            Request::ConsumerGroupHeartbeat(it) if it.subscribed.is_some() => {
                "changes its subscription"
            }
            Request::LeaveGroup(_) => "leaves",
            _ => return None,
        })
    }

    /// In a classic group, the first change is the cause. With KIP-848 each change has its own
    /// epoch, and the latest change is the cause.
    pub(super) fn set_cause(&mut self, why: String) {
        if self.seen.baseline.cause.is_none() || self.system.settings.uses_kip_848() {
            self.seen.baseline.cause = Some(why.into());
        }
    }

    fn on_evictions(&mut self, timer: &Timer, removed: &[Id]) {
        let gone: Vec<_> =
            removed.iter().filter_map(|member| self.system.owners.consumer_of(member)).collect();
        self.seen.stats.evictions += gone.len() as u32;
        for who in &gone {
            self.set_cause(format!("C{} has been silent for too long", who.number()));
        }
        self.caption_removed(&gone, timer);
    }

    fn on_group_change(&mut self, before: GroupStatus) {
        let now = self.system.coordinator.group.status();
        if now.epoch != before.epoch {
            self.on_new_epoch(before.epoch);
        }
        let begins_round =
            (before.state, now.state) == (GroupState::Stable, GroupState::PreparingRebalance);
        if begins_round && !self.system.is_second_round() {
            self.count_follow_up();
        }
        if now != before {
            self.caption_state(before, now);
        }
    }

    fn on_new_epoch(&mut self, former: i32) {
        let is_modern = self.system.settings.uses_kip_848();
        let input = self.assignor_input();
        if former != self.seen.baseline.epoch && input != self.seen.baseline.assignor_input {
            // The least number of moves applies only to a single assignment.
            self.seen.baseline.exits = None;
            if is_modern {
                self.count_follow_up();
            }
        }
        self.seen.baseline.assignor_input = input;
        if is_modern && self.seen.baseline.cause.is_none() {
            // Nothing else raises the epoch without a cause.
            self.set_cause("Topics have changed".into());
        }
    }

    /// A digest of the members, their subscriptions, the partitions that they know, and the topics.
    fn assignor_input(&self) -> u64 {
        let view = self.system.group_view();
        let members = view.members.iter().filter_map(|member| self.system.consumer(member.who?));
        let members: Vec<_> =
            members.map(|it| (it.id, &it.topics, &it.process.known_partitions)).collect();
        sim::digest(&(members, self.system.cluster.partition_counts()))
    }

    /// Counts another rebalance, if the group has changed before all members had finished the last
    /// one.
    fn count_follow_up(&mut self) {
        if let Some(open) = self.seen.open_rebalance() {
            open.follow_ups.push(self.at);
        }
    }

    fn update_rebalance(&mut self) {
        let status = self.system.coordinator.group.status();
        let is_open = self.seen.is_rebalancing();
        // A returning static member gets its partitions back without a new generation, which is no
        // rebalance.
        let has_changed = status.epoch != self.seen.baseline.epoch || !status.state.is_settled();
        if !is_open && !has_changed {
            self.seen.baseline.cause = None;
        } else if !self.system.is_rebalancing() {
            self.finish_rebalance(status);
        } else if !is_open {
            let baseline = &self.seen.baseline;
            self.seen.rebalances.push(Rebalance {
                began: self.at,
                cause: baseline.cause.clone().unwrap_or_else(|| "a member joins again".into()),
                from: baseline.epoch,
                to: status.epoch,
                ..Rebalance::default()
            });
        }
    }

    fn finish_rebalance(&mut self, status: GroupStatus) {
        let mut cost = self.cost();
        // In a group without members, no partition can move.
        let (least, certainty) = if status.state == GroupState::Empty {
            (0, moves::Certainty::Balanced)
        } else {
            self.least_moves()
        };
        cost.least = least;
        self.seen.baseline.cause = None;
        self.seen.baseline.epoch = status.epoch;
        self.seen.baseline.since = self.at;
        self.seen.remember_owners();

        // If the last member has simply left, there was no rebalance.
        let Some(open) = self.seen.open_rebalance() else { return };
        let moved = cost.moved;
        if status.epoch == open.from && moved == 0 {
            // Only a static member has returned.
            return self.seen.rebalances.truncate(self.seen.rebalances.len() - 1);
        }
        let Rebalance { began, follow_ups, cause, from, .. } = std::mem::take(open);
        *open = Rebalance {
            began,
            ended: Some(self.at),
            follow_ups,
            cause,
            from,
            to: status.epoch,
            ..cost
        };

        let exits = Some(self.system.consumers.iter().map(|it| u64::from(it.incarnation)).sum());
        if self.seen.baseline.exits == exits && certainty == moves::Certainty::Balanced {
            self.watch_moves(moved, least);
        }
        // A dead member that still holds partitions will not remember them when it restarts.
        let has_forgotten = |who| self.system.consumer(who).is_none_or(|it| it.claims.is_empty());
        let mut holders = self.seen.partitions.iter().map(|partition| partition.holder());
        let is_any_forgotten =
            holders.any(|holder| matches!(holder, Holder::Silent(who) if has_forgotten(who)));
        self.seen.baseline.exits = if is_any_forgotten { None } else { exits };
        self.caption_rebalanced();
    }

    /// The moves and pauses since the group was last stable.
    fn cost(&self) -> Rebalance {
        let cluster = &self.system.cluster;
        let mut cost = Rebalance::default();
        for (id, history) in PartitionId::all(self.seen.partitions.len()).zip(&self.seen.partitions)
        {
            let mut pauses = Pauses::default();
            if cluster.is_read(cluster.partition(id)) {
                pauses = history.pauses(self.seen.baseline.since, self.at);
            }
            cost.unread += pauses.total;
            // A partition that nobody had read before is new, so it does not count as moved or
            // stopped.
            if let Some(former) = self.seen.baseline.owner(id) {
                cost.moved +=
                    u32::from(history.holder().owner().is_some_and(|owner| owner != former));
                cost.longest = cost.longest.max(pauses.longest);
                cost.stopped += u32::from(pauses.total > 0);
            }
        }
        cost
    }

    /// The minimum number of partitions that had to be reassigned, given the previous owners and
    /// the current members.
    fn least_moves(&self) -> (u32, moves::Certainty) {
        let cluster = &self.system.cluster;
        let baseline = &self.seen.baseline;
        let mut topics = cluster.topics_to_assign();
        for (topic, known) in topics.iter_mut().zip(cluster.topics.iter()) {
            // A partition without an owner before and after the rebalance is new, and the group
            // does not know it yet.
            let is_known = |id: &PartitionId| {
                baseline.owner(*id).or(self.system.owners.holder(*id).owner()).is_some()
            };
            topic.partitions =
                known.partitions.iter().rposition(is_known).map_or(0, |last| last as u32 + 1);
        }
        let view = self.system.group_view();
        let is_member = |who: ConsumerId| view.members.iter().any(|member| member.who == Some(who));
        let as_member = |consumer: &Rc<Consumer>| {
            let owned =
                cluster.partition_ids().filter(|id| baseline.owner(*id) == Some(consumer.id));
            assign::Member {
                id: consumer.id.index().to_string(),
                instance: None,
                topics: consumer.topics.clone(),
                owned: owned.map(|id| cluster.partition(id).tp).collect(),
                generation: -1,
            }
        };
        let members: Vec<_> =
            self.system.consumers.iter().filter(|it| is_member(it.id)).map(as_member).collect();
        let freed = baseline.owners.iter().flatten().filter(|who| !is_member(**who)).count();
        let (least, certainty) = moves::min_partition_moves(&topics, &members);
        (least + freed as u32, certainty)
    }
}
