//! Replication: followers fetch records from leaders, and the high watermark rises.
//!
//! As in Kafka, a follower has one pending fetch at each leader, for all partitions of that leader.
//! The fetch waits while there are no new records. With its next fetch, the follower tells the
//! leader that it has stored the last answer.

use super::{Cluster, ClusterMessage, report};
use crate::system::network::{Message, Network, News};
use crate::system::producer::ProducerMessage;
use crate::system::report::ClusterReport;
use crate::types::{BrokerId, PartId, Record};
use explainer::impossible;
use sim::{Micros, SECOND};
use std::rc::Rc;

/// How many records of one partition a leader sends in one answer to a fetch, at most. Kafka's
/// limit is `replica.fetch.max.bytes`, 1 MiB, and a simulated record has 1 KiB.
const MAX_FETCH_RECORDS: u64 = 1_024;
/// `replica.lag.time.max.ms`: a follower that lags for longer is removed from the in-sync replicas
/// (ISR).
const MAX_FOLLOWER_LAG: Micros = 30 * SECOND;
/// Leaders look for such followers twice in that time.
const LAG_CHECK_INTERVAL: Micros = MAX_FOLLOWER_LAG / 2;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct LinkId {
    pub leader: BrokerId,
    pub follower: BrokerId,
}

/// The replication state between one follower and one leader.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Link {
    id: LinkId,
    /// Whether a fetch request or response is in flight. If `false`, the fetch is waiting at the
    /// leader for new records.
    busy: bool,
    /// The partitions whose new records the leader sends with its next answer.
    queued_parts: Vec<PartId>,
    answer: Vec<AnswerPart>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct AnswerPart {
    part: PartId,
    epoch: u32,
    /// The index of the follower's replica.
    replica: u8,
    /// The end offset of the follower's log once the fetched records have arrived.
    end: u64,
    /// Whether the answer brings the follower to the end of the leader's log.
    all: bool,
}

impl Cluster {
    fn link(&mut self, id: LinkId) -> &mut Link {
        let place = self.links.partition_point(|link| link.id < id);
        if self.links.get(place).is_none_or(|link| link.id != id) {
            self.links.insert(place, Link { id, ..Link::default() });
        }
        &mut self.links[place]
    }

    pub(super) fn append(&mut self, part: PartId, record: Record, net: &mut Network) {
        let Some(leader) = self.leader(part) else {
            return impossible!("only a leader accepts records");
        };
        let partition = self.partition_mut(part);
        let Some(own) = partition.replica(leader) else {
            return impossible!("a leader has a replica");
        };
        partition.log.push(Record { at: net.now(), ..record });
        partition.ends[own] = partition.end();
        let is_alone = partition.isr.len() == 1;
        self.wake_followers(part, leader, net);
        if is_alone {
            self.raise_high_watermark(part, net);
        }
    }

    /// Tells the followers of a partition that its leader has new records.
    fn wake_followers(&mut self, part: PartId, leader: BrokerId, net: &mut Network) {
        for replica in 0..self.partition(part).replicas.len() {
            let follower = self.partition(part).replicas[replica];
            if follower == leader
                || !self.serves(follower)
                || self.partition(part).followers[replica].is_queued
            {
                continue;
            }
            self.partition_mut(part).followers[replica].is_queued = true;
            let id = LinkId { leader, follower };
            let link = self.link(id);
            link.queued_parts.push(part);
            if !link.busy {
                link.busy = true;
                self.respond_soon(id, net);
            }
        }
    }

    /// The leader answers a follower's fetch at once, or after the delay in the setting `lag`.
    fn respond_soon(&mut self, id: LinkId, net: &mut Network) {
        match self.config.follower_delay {
            0 => self.respond(id, net),
            delay => net.schedule(net.now() + delay, Message::Cluster(ClusterMessage::Respond(id))),
        }
    }

    /// The leader answers a follower's fetch.
    pub(super) fn respond(&mut self, id: LinkId, net: &mut Network) {
        if !self.serves(id.leader) || !self.serves(id.follower) {
            return self.stop_link(id);
        }
        let mut answer = std::mem::take(&mut self.link(id).answer);
        answer.clear();
        self.drain_queued_parts(id, &mut answer);
        let link = self.link(id);
        link.busy = !answer.is_empty();
        link.answer = answer;
        if link.busy {
            net.send(Message::Cluster(ClusterMessage::Fetched(id)));
        }
    }

    /// Drops the pending fetch between a leader and a follower, because one of them is down.
    fn stop_link(&mut self, id: LinkId) {
        self.drain_queued_parts(id, &mut Vec::new());
        let link = self.link(id);
        link.busy = false;
        link.answer.clear();
    }

    /// Moves what the leader has for the follower into `answer`.
    fn drain_queued_parts(&mut self, id: LinkId, answer: &mut Vec<AnswerPart>) {
        let mut queued = std::mem::take(&mut self.link(id).queued_parts);
        for part in queued.drain(..) {
            let partition = self.partition_mut(part);
            // It may have another leader by now.
            if partition.leader != Some(id.leader) {
                continue;
            }
            let Some(replica) = partition.replica(id.follower) else {
                return impossible!("a follower has a replica");
            };
            partition.followers[replica].is_queued = false;
            let end =
                partition.end().min(partition.ends[replica].saturating_add(MAX_FETCH_RECORDS));
            let all = end == partition.end();
            answer.push(AnswerPart {
                part,
                epoch: partition.leader_epoch,
                replica: replica as u8,
                end,
                all,
            });
        }
        self.link(id).queued_parts = queued;
    }

    /// The leader's records have reached the follower, which fetches again.
    pub(super) fn follower_received(&mut self, id: LinkId, net: &mut Network) {
        if !self.serves(id.follower) {
            return self.stop_link(id);
        }
        let answer = std::mem::take(&mut self.link(id).answer);
        for carried in &answer {
            let partition = self.partition_mut(carried.part);
            // Records from a former leader are refused.
            if partition.leader_epoch == carried.epoch {
                let end = &mut partition.ends[usize::from(carried.replica)];
                *end = carried.end.max(*end);
            }
        }
        self.link(id).answer = answer;
        if self.serves(id.leader) {
            net.send(Message::Cluster(ClusterMessage::FetchedAgain(id, 0)));
        } else {
            self.stop_link(id);
        }
    }

    /// The follower's next fetch tells the leader how far it has stored the partition at place
    /// `next` of the answer.
    pub(super) fn follower_fetched_again(&mut self, id: LinkId, next: u16, net: &mut Network) {
        if !self.serves(id.leader) {
            return self.stop_link(id);
        }
        // A link that was stopped meanwhile has no answer.
        if let Some(carried) = self.link(id).answer.get(usize::from(next)).copied() {
            self.follower_has(id, carried, net);
        }
        let link = self.link(id);
        if usize::from(next) + 1 < link.answer.len() {
            return net.tell(Message::Cluster(ClusterMessage::FetchedAgain(id, next + 1)));
        }
        link.busy = !link.queued_parts.is_empty();
        if link.busy {
            self.respond_soon(id, net);
        }
    }

    fn follower_has(&mut self, id: LinkId, carried: AnswerPart, net: &mut Network) {
        let is_registered = self.broker(id.follower).registered;
        let partition = self.partition_mut(carried.part);
        if partition.leader_epoch != carried.epoch {
            return;
        }
        let is_behind = carried.end < partition.end();
        let follower = &mut partition.followers[usize::from(carried.replica)];
        follower.fetch_offset = carried.end.max(follower.fetch_offset);
        follower.caught_up = carried.all && is_registered;
        let needs_more = is_behind && !follower.is_queued;
        follower.is_queued |= needs_more;

        let is_in_sync =
            carried.end >= partition.high_watermark && carried.end >= partition.epoch_start;
        if is_in_sync && is_registered && !partition.isr.contains(&id.follower) {
            partition.join_isr(id.follower);
            report(net, ClusterReport::JoinedIsr(id.follower));
        }
        if needs_more {
            self.link(id).queued_parts.push(carried.part);
        }
        self.raise_high_watermark(carried.part, net);
    }

    /// Advances the high watermark (the limit for consumer reads) to the offset that all in-sync
    /// replicas have reached. Since KIP-966, it does not advance while fewer than
    /// `min.insync.replicas` are in sync.
    pub(super) fn raise_high_watermark(&mut self, part: PartId, net: &mut Network) {
        let partition = self.partition(part);
        if self.leader(part).is_none() || partition.is_under_min_isr() {
            return;
        }
        let replicated =
            partition.awaited_followers().map(|it| it.fetch_offset).fold(partition.end(), u64::min);
        if replicated > partition.high_watermark {
            self.partition_mut(part).high_watermark = replicated;
            net.tell(Message::News(News::Replicated(part)));
        }
    }

    /// After an election, or when a follower is back: followers truncate their logs to match the
    /// leader's log, and fetch again.
    pub(super) fn restart_followers(&mut self, part: PartId, net: &mut Network) {
        // Without a leader, there is nobody to follow.
        let Some(leader) = self.leader(part) else { return };
        let partition = Rc::make_mut(&mut self.partitions[usize::from(part)]);
        let end = partition.end();
        let mut is_any_behind = false;
        for (broker, follower) in partition.replicas.iter().zip(&mut partition.followers) {
            if self.brokers[usize::from(*broker)].serving && *broker != leader {
                follower.divergent = Vec::new();
                is_any_behind |= !partition.isr.contains(broker) || follower.fetch_offset < end;
            }
        }
        if is_any_behind {
            self.wake_followers(part, leader, net);
        }
        self.raise_high_watermark(part, net);
    }

    /// Checks the cluster once per second while a broker is down or a request waits.
    pub(super) fn check(&mut self, net: &mut Network) {
        self.is_check_scheduled = false;
        let now = net.now();
        let is_lag_check_due =
            now / LAG_CHECK_INTERVAL != now.saturating_sub(SECOND) / LAG_CHECK_INTERVAL;
        for (id, broker) in (0..).zip(&self.brokers) {
            if is_lag_check_due
                && broker.registered
                && !broker.serving
                && now >= broker.since + MAX_FOLLOWER_LAG
            {
                for part in self.partition_ids() {
                    net.tell(Message::Cluster(ClusterMessage::CheckFollower(part, id)));
                }
                report(net, ClusterReport::FollowerChecked);
            }
        }
        net.tell(Message::Producers(ProducerMessage::ExpireRequests));
        if self.brokers.iter().any(|broker| !broker.serving) {
            self.schedule_check(net);
        }
    }

    pub(super) fn check_follower(&mut self, part: PartId, broker: BrokerId, net: &mut Network) {
        let partition = self.partition(part);
        let lags = partition.follower(broker).is_some_and(|it| it.fetch_offset < partition.end());
        if lags && partition.isr.contains(&broker) && self.leader(part).is_some() {
            let partition = self.partition_mut(part);
            partition.leave_isr(broker);
            if partition.isr.len() + 1 == partition.min_isr {
                report(net, ClusterReport::BelowMinIsr(part));
            }
            self.raise_high_watermark(part, net);
        }
    }

    pub(super) fn schedule_check(&mut self, net: &mut Network) {
        if !self.is_check_scheduled {
            self.is_check_scheduled = true;
            net.schedule(net.now() + SECOND, Message::Cluster(ClusterMessage::Check));
        }
    }
}
