//! Replication: followers fetch records from leaders, and the high watermark rises.
//!
//! The *high watermark* is the offset up to which all *in-sync replicas* (ISR) have a partition's
//! records. Consumers may read only up to there.
//!
//! As in Kafka, a follower has one pending fetch at each leader, for all partitions of that leader.
//! Such a pair of brokers is a *link*, and it goes round in a cycle:
//!
//! 1. The fetch waits at the leader until there are new records (`wake_followers`).
//! 2. The leader sends them (`respond`), and the follower stores them (`follower_received`).
//! 3. The next fetch tells the leader how far the follower has come (`follower_fetched_again`).

use super::{Cluster, ClusterMessage, Config, report};
use crate::system::network::{Message, Network, News};
use crate::system::producer::ProducerMessage;
use crate::system::report::ClusterReport;
use crate::types::{BrokerId, PartitionId, Record};
use explainer::impossible;
use sim::{Micros, SECOND};
use std::rc::Rc;

/// `replica.lag.time.max.ms`: a follower that lags for longer is removed from the ISR.
const MAX_FOLLOWER_LAG: Micros = 30 * SECOND;
/// Leaders look for such followers twice in that time.
const LAG_CHECK_INTERVAL: Micros = MAX_FOLLOWER_LAG / 2;
/// The time between two calls of `Cluster::check`.
const CHECK_INTERVAL: Micros = SECOND;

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
    is_busy: bool,
    /// The partitions whose new records the leader sends with its next response.
    queued_partitions: Vec<PartitionId>,
    /// The leader's latest response.
    response: Vec<PartitionResponse>,
}

/// What the response to a fetch says about one partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct PartitionResponse {
    partition: PartitionId,
    leader_epoch: u32,
    /// The index of the follower's replica.
    replica: u8,
    /// The end offset of the follower's log once the fetched records have arrived.
    end: u64,
    /// Whether the response brings the follower to the end of the leader's log.
    reaches_log_end: bool,
}

impl Cluster {
    /// The position of a link in `links`, which is valid until another link is created. A link is
    /// created when it is first needed.
    fn link_index(&mut self, id: LinkId) -> usize {
        let index = self.links.partition_point(|link| link.id < id);
        if self.links.get(index).is_none_or(|link| link.id != id) {
            self.links.insert(index, Link { id, ..Link::default() });
        }
        index
    }

    fn link(&mut self, id: LinkId) -> &mut Link {
        let index = self.link_index(id);
        &mut self.links[index]
    }

    /// Appends a record to the log of a partition's leader.
    pub(super) fn append(&mut self, id: PartitionId, record: Record, net: &mut Network) {
        let Some(leader) = self.leader(id) else {
            return impossible!("only a leader accepts records");
        };
        let partition = self.partition_mut(id);
        let Some(leader_replica) = partition.replica(leader) else {
            return impossible!("a leader has a replica");
        };
        partition.push(Record { at: net.now(), ..record });
        partition.ends[leader_replica] = partition.end();

        let is_only_leader_in_sync = partition.isr.len() == 1;
        self.wake_followers(id, leader, net);
        if is_only_leader_in_sync {
            self.raise_high_watermark(id, net);
        }
    }

    /// Queues a partition's new records for each of its followers, and answers the fetches that are
    /// waiting.
    fn wake_followers(&mut self, id: PartitionId, leader: BrokerId, net: &mut Network) {
        for replica in 0..self.partition(id).replicas.len() {
            let follower = self.partition(id).replicas[replica];
            let is_queued = self.partition(id).followers[replica].is_queued;
            if follower == leader || !self.serves(follower) || is_queued {
                continue;
            }

            self.partition_mut(id).followers[replica].is_queued = true;
            let link_id = LinkId { leader, follower };
            let link = self.link(link_id);
            link.queued_partitions.push(id);
            if !link.is_busy {
                link.is_busy = true;
                self.respond_soon(link_id, net);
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
            return self.stop_link(id, net);
        }

        let due = self.response_due(id);
        if due > net.now() {
            return net.schedule(due, Message::Cluster(ClusterMessage::Respond(id)));
        }

        let link = self.fill_response(id, net);
        link.is_busy = !link.response.is_empty();
        if link.is_busy {
            net.send(Message::Cluster(ClusterMessage::Fetched(id)));
        }
    }

    /// The earliest time at which a leader may send all of a link's queued partitions.
    fn response_due(&mut self, id: LinkId) -> Micros {
        let index = self.link_index(id);
        let queued = self.links[index].queued_partitions.iter();
        let followers = queued.filter_map(|queued| self.partition(*queued).follower(id.follower));
        followers.map(|follower| follower.busy_until).fold(0, Micros::max)
    }

    /// Drops the pending fetch between a leader and a follower, because one of them is down.
    fn stop_link(&mut self, id: LinkId, net: &Network) {
        let link = self.fill_response(id, net);
        link.is_busy = false;
        link.response.clear();
    }

    /// Replaces a link's response by one about its queued partitions, and returns the link.
    fn fill_response(&mut self, link_id: LinkId, net: &Network) -> &mut Link {
        let Config { fetch_limit, follower_delay, .. } = self.config;
        let index = self.link_index(link_id);
        let link = &mut self.links[index];
        link.response.clear();
        for id in link.queued_partitions.drain(..) {
            let partition = Rc::make_mut(&mut self.partitions[id.index()]);
            // It may have another leader by now.
            if partition.leader != Some(link_id.leader) {
                continue;
            }
            let Some(replica) = partition.replica(link_id.follower) else {
                impossible!("a follower has a replica");
                continue;
            };
            partition.followers[replica].is_queued = false;

            // An entry is never divided. What a response has too much is taken from the next ones.
            let room = fetch_limit - partition.followers[replica].excess;
            let limit = partition.ends[replica] + room;
            let end = partition.end_of_entries(limit);
            let excess = end.saturating_sub(limit);
            let follower = &mut partition.followers[replica];
            follower.excess = excess % fetch_limit;
            if excess >= fetch_limit {
                let fetches = 1 + excess / fetch_limit;
                follower.busy_until = net.now() + fetches * (net.round_trip() + follower_delay);
            }
            link.response.push(PartitionResponse {
                partition: id,
                leader_epoch: partition.leader_epoch,
                replica: replica as u8,
                end,
                reaches_log_end: end == partition.end(),
            });
        }
        link
    }

    /// The leader's records have reached the follower, which fetches again.
    pub(super) fn follower_received(&mut self, id: LinkId, net: &mut Network) {
        if !self.serves(id.follower) {
            return self.stop_link(id, net);
        }

        let index = self.link_index(id);
        for fetched in &self.links[index].response {
            let partition = Rc::make_mut(&mut self.partitions[fetched.partition.index()]);
            // Records from a former leader are refused.
            if partition.leader_epoch == fetched.leader_epoch {
                let end = &mut partition.ends[usize::from(fetched.replica)];
                *end = fetched.end.max(*end);
            }
        }

        if self.serves(id.leader) {
            net.send(Message::Cluster(ClusterMessage::FetchedAgain(id, 0)));
        } else {
            self.stop_link(id, net);
        }
    }

    /// The follower's next fetch confirms the leader's last response. This handles the partition at
    /// `position` in that response, and leaves the next one to another message.
    pub(super) fn follower_fetched_again(&mut self, id: LinkId, position: u16, net: &mut Network) {
        if !self.serves(id.leader) {
            return self.stop_link(id, net);
        }
        let index = self.link_index(id);
        // A link that was stopped meanwhile has no response.
        if let Some(&stored) = self.links[index].response.get(usize::from(position)) {
            self.record_follower_progress(id, stored, net);
        }

        let link = &mut self.links[index];
        if usize::from(position) + 1 < link.response.len() {
            let next_partition = ClusterMessage::FetchedAgain(id, position + 1);
            return net.deliver_now(Message::Cluster(next_partition));
        }
        link.is_busy = !link.queued_partitions.is_empty();
        if link.is_busy {
            self.respond_soon(id, net);
        }
    }

    /// The leader learns that the follower has stored the records of one partition.
    fn record_follower_progress(
        &mut self,
        id: LinkId,
        stored: PartitionResponse,
        net: &mut Network,
    ) {
        let is_registered = self.broker(id.follower).registered;
        let partition = self.partition_mut(stored.partition);
        if partition.leader_epoch != stored.leader_epoch {
            return;
        }

        let is_behind = stored.end < partition.end();
        let follower = &mut partition.followers[usize::from(stored.replica)];
        follower.fetch_offset = stored.end.max(follower.fetch_offset);
        follower.caught_up = stored.reaches_log_end && is_registered;
        let must_be_queued = is_behind && !follower.is_queued;
        follower.is_queued |= must_be_queued;

        let is_in_sync =
            stored.end >= partition.high_watermark && stored.end >= partition.epoch_start;
        if is_in_sync && is_registered && !partition.isr.contains(&id.follower) {
            partition.join_isr(id.follower);
            report(net, ClusterReport::JoinedIsr(id.follower));
        }

        if must_be_queued {
            self.link(id).queued_partitions.push(stored.partition);
        }
        self.raise_high_watermark(stored.partition, net);
    }

    /// Advances the high watermark to the offset that all in-sync replicas have reached. Since
    /// KIP-966, it does not advance while fewer than `min.insync.replicas` are in sync.
    pub(super) fn raise_high_watermark(&mut self, id: PartitionId, net: &mut Network) {
        let partition = self.partition(id);
        if self.leader(id).is_none() || partition.is_under_min_isr() {
            return;
        }
        let follower_ends = partition.awaited_followers().map(|follower| follower.fetch_offset);
        let replicated = follower_ends.fold(partition.end(), u64::min);
        if replicated > partition.high_watermark {
            self.partition_mut(id).high_watermark = replicated;
            net.deliver_now(Message::News(News::Replicated(id)));
        }
    }

    /// After an election, or when a follower is back: followers truncate their logs to match the
    /// leader's log, and fetch again.
    pub(super) fn restart_followers(&mut self, id: PartitionId, net: &mut Network) {
        // Without a leader, there is nobody to follow.
        let Some(leader) = self.leader(id) else { return };

        let partition = Rc::make_mut(&mut self.partitions[id.index()]);
        let end = partition.end();
        let mut is_any_behind = false;
        for (broker, follower) in partition.replicas.iter().zip(&mut partition.followers) {
            if self.brokers[broker.index()].serving && *broker != leader {
                follower.divergent = Vec::new();
                is_any_behind |= !partition.isr.contains(broker) || follower.fetch_offset < end;
            }
        }

        if is_any_behind {
            self.wake_followers(id, leader, net);
        }
        self.raise_high_watermark(id, net);
    }

    /// Looks for lagging followers and overdue produce requests. It runs once per second while a
    /// broker is down or a request waits.
    pub(super) fn check(&mut self, net: &mut Network) {
        self.is_check_scheduled = false;

        let lag_period = |time: Micros| time / LAG_CHECK_INTERVAL;
        let previous_check = net.now().saturating_sub(CHECK_INTERVAL);
        if lag_period(net.now()) != lag_period(previous_check) {
            self.check_silent_brokers(net);
        }
        net.deliver_now(Message::Producers(ProducerMessage::ExpireRequests));

        if self.brokers.iter().any(|broker| !broker.serving) {
            self.schedule_check(net);
        }
    }

    /// Lets the leaders check followers that crashed long ago, but that the controller still
    /// considers alive.
    fn check_silent_brokers(&self, net: &mut Network) {
        for id in self.broker_ids() {
            let broker = self.broker(id);
            let is_unnoticed_crash = broker.registered && !broker.serving;
            if is_unnoticed_crash && net.now() >= broker.since + MAX_FOLLOWER_LAG {
                for partition in self.partition_ids() {
                    net.deliver_now(Message::Cluster(ClusterMessage::CheckFollower(partition, id)));
                }
                report(net, ClusterReport::FollowerChecked);
            }
        }
    }

    /// A partition's leader removes a silent follower from the ISR if it lacks records.
    pub(super) fn check_follower(&mut self, id: PartitionId, broker: BrokerId, net: &mut Network) {
        let partition = self.partition(id);
        let follower = partition.follower(broker);
        let lags = follower.is_some_and(|follower| follower.fetch_offset < partition.end());
        if !lags || !partition.isr.contains(&broker) || self.leader(id).is_none() {
            return;
        }

        let partition = self.partition_mut(id);
        partition.leave_isr(broker);
        if partition.is_one_short_of_min_isr() {
            report(net, ClusterReport::BelowMinIsr(id));
        }
        self.raise_high_watermark(id, net);
    }

    pub(super) fn schedule_check(&mut self, net: &mut Network) {
        if !self.is_check_scheduled {
            self.is_check_scheduled = true;
            net.schedule(net.now() + CHECK_INTERVAL, Message::Cluster(ClusterMessage::Check));
        }
    }
}
