//! How records reach a consumer. As in Kafka's Java client, it has at most one fetch at each
//! broker, and keeps the responses in a buffer. `max.poll.records` limits only what a poll takes
//! from that buffer.
//!
//! A *claim* is a partition that the consumer considers its own. Its *position* is the offset of
//! the next record that a poll will return.

use super::large_runs::{leading_records, most_merged_fetches, time_until_next_fetch};
use super::{Claim, Consumer, Step};
use crate::settings::Settings;
use crate::system::Context;
use crate::system::cluster::Cluster;
use crate::system::report::ConsumerReport;
use crate::types::{BrokerId, FetchedRecord, PartitionId, Start};
use sim::{MS, Micros};
use std::collections::VecDeque;
use std::ops::Range;

/// `fetch.max.wait.ms`: how long a broker holds a fetch for which it has no records.
const MAX_WAIT: Micros = 500 * MS;

/// The records of one partition in the response to a fetch.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct FetchedRange {
    broker: BrokerId,
    partition: PartitionId,
    leader_epoch: u32,
    offsets: Range<u64>,
}

/// What a consumer's last fetch at one broker means for its next one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct NextFetch {
    /// The first partition for which the last response had no room. It is served first.
    first_partition: PartitionId,
    /// In a large run, the fetch leaves no earlier than this. See `time_until_next_fetch`.
    not_before: Micros,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Fetcher {
    /// Indexed by `BrokerId`.
    next: Vec<NextFetch>,
    /// The brokers to which a fetch, or from which its response, is on its way.
    in_flight: Vec<BrokerId>,
    /// The brokers that hold a fetch until they have a record.
    waiting: Vec<BrokerId>,
    buffer: VecDeque<FetchedRange>,
    /// The range from which merged polls have last taken their records.
    merged_from: Option<FetchedRange>,
}

impl Fetcher {
    fn next_at(&mut self, broker: BrokerId) -> &mut NextFetch {
        if self.next.len() <= broker.index() {
            self.next.resize(broker.index() + 1, NextFetch::default());
        }
        &mut self.next[broker.index()]
    }

    fn may_fetch_from(&self, broker: BrokerId) -> bool {
        !self.in_flight.contains(&broker)
            && !self.waiting.contains(&broker)
            && self.buffer.iter().all(|range| range.broker != broker)
    }

    pub fn has_records(&self) -> bool {
        !self.buffer.is_empty()
    }

    /// Lets the next poll fetch anew, because the consumer has other partitions or positions.
    pub fn cancel_waiting(&mut self) {
        self.waiting.clear();
    }

    /// Returns records to the buffer that merged polls have taken too early.
    pub fn put_back(&mut self, offsets: Range<u64>) {
        if let Some(range) = self.merged_from.take() {
            self.buffer.push_front(FetchedRange { offsets, ..range });
        }
    }
}

impl Consumer {
    /// Fetches from each broker that leads one of the consumer's partitions, unless an earlier
    /// fetch is still unanswered or unread.
    pub(super) fn send_fetches(&mut self, cx: &mut Context) {
        for broker in cx.cluster.broker_ids() {
            if self.process.fetcher.may_fetch_from(broker)
                && self.claims_at(broker, cx.cluster).next().is_some()
            {
                self.process.fetcher.in_flight.push(broker);
                self.report(ConsumerReport::Fetch(broker), cx);
                let leaves = self.process.fetcher.next_at(broker).not_before.max(cx.now);
                self.schedule(leaves + cx.net.latency(), Step::FetchArrived(broker), cx);
            }
        }
    }

    /// The claims that are ready to be read, and whose partitions this broker leads.
    fn claims_at<'a>(
        &'a self,
        broker: BrokerId,
        cluster: &'a Cluster,
    ) -> impl Iterator<Item = &'a Claim> {
        self.claims
            .iter()
            .filter(move |claim| claim.ready && cluster.leader(claim.partition) == Some(broker))
    }

    /// Whether the consumer sends no heartbeats while it processes a record.
    ///
    /// KafkaJS has a fetcher for each broker, which sends heartbeats between its fetches. All wait
    /// for the handler, except the fetcher for a broker which leads none of the consumer's
    /// partitions.
    pub fn is_silent_at_work(&self, settings: &Settings, cluster: &Cluster) -> bool {
        let mut serving = cluster.broker_ids().filter(|broker| cluster.serves(*broker));
        settings.can_fall_silent_at_work()
            && serving.all(|broker| self.claims_at(broker, cluster).next().is_some())
    }

    /// The broker answers a fetch with the records that it has. If it has none, the fetch waits
    /// there.
    pub(super) fn answer_fetch(&mut self, broker: BrokerId, cx: &mut Context) {
        let ranges = self.fill_response(broker, cx);
        let fetcher = &mut self.process.fetcher;
        fetcher.in_flight.retain(|&other| other != broker);
        if ranges.is_empty() {
            return fetcher.waiting.push(broker);
        }
        fetcher.in_flight.push(broker);
        let records = ranges.iter().map(|range| range.offsets.end - range.offsets.start).sum();
        self.report(ConsumerReport::Fetched { broker, records }, cx);
        self.schedule(cx.now + cx.net.latency(), Step::Fetched(broker, ranges.into()), cx);
    }

    /// The records that fit into the response to a fetch, within `max.partition.fetch.bytes` and
    /// `fetch.max.bytes`.
    fn fill_response(&mut self, broker: BrokerId, cx: &Context) -> Vec<FetchedRange> {
        let settings = cx.settings;
        let partition_limit = settings.records_in(settings.partition_fetch_bytes);
        let total_limit = settings.records_in(settings.fetch_bytes);
        let most_fetches = most_merged_fetches(partition_limit.min(total_limit), cx);

        let mut next = *self.process.fetcher.next_at(broker);
        let first = next.first_partition;
        let from_first =
            self.claims_at(broker, cx.cluster).filter(|claim| claim.partition >= first);
        let others = self.claims_at(broker, cx.cluster).filter(|claim| claim.partition < first);

        let mut ranges = Vec::new();
        let mut total = 0;
        let mut fetches = 1;
        for claim in from_first.chain(others) {
            let room = most_fetches * total_limit - total;
            if room == 0 {
                next.first_partition = claim.partition;
                break;
            }
            let partition = cx.cluster.partition(claim.partition);
            let readable = partition.high_watermark.saturating_sub(claim.position);
            let records = readable.min(most_fetches * partition_limit).min(room);
            if records > 0 {
                total += records;
                fetches = fetches.max(records.div_ceil(partition_limit));
                ranges.push(FetchedRange {
                    broker,
                    partition: claim.partition,
                    leader_epoch: partition.leader_epoch,
                    offsets: claim.position..claim.position + records,
                });
            }
        }

        if cx.is_large_run && total > 0 {
            let fetches = fetches.max(total.div_ceil(total_limit));
            next.not_before = cx.now + cx.net.latency() + time_until_next_fetch(total, fetches, cx);
        }
        *self.process.fetcher.next_at(broker) = next;
        ranges
    }

    /// A broker has new records for one of the consumer's partitions.
    pub(super) fn records_ready(&mut self, broker: BrokerId, cx: &mut Context) {
        if self.process.fetcher.may_fetch_from(broker) && self.hangs.is_none() {
            return self.poll_soon(cx);
        }
        if !self.process.fetcher.waiting.contains(&broker) {
            // A later fetch will find them.
            return;
        }

        // A consumer renews an expired fetch at once if it polls, so those fetches are not
        // simulated. The fetch has really expired only if the consumer has not polled for long.
        self.process.fetcher.waiting.retain(|&other| other != broker);
        let last_poll = if self.is_poll_thread_busy(cx.settings) {
            self.process.batch_polled
        } else if let Some((hang_began, _)) = self.hangs {
            hang_began
        } else {
            cx.now
        };
        let fetch_expires = last_poll + cx.net.latency() + MAX_WAIT;
        if cx.now <= fetch_expires {
            self.answer_fetch(broker, cx);
        }
    }

    /// The response to a fetch reaches the consumer.
    pub(super) fn fetched(&mut self, broker: BrokerId, ranges: &[FetchedRange], cx: &mut Context) {
        let fetcher = &mut self.process.fetcher;
        debug_assert!(fetcher.in_flight.contains(&broker), "a response belongs to a fetch");
        fetcher.in_flight.retain(|&other| other != broker);
        fetcher.buffer.extend(ranges.iter().cloned());
        self.poll_soon(cx);
    }

    /// Takes up to `max.poll.records` from the buffer, and moves the consumer's positions past
    /// them.
    pub(super) fn take_batch(&mut self, cx: &Context) -> Vec<FetchedRecord> {
        let mut room = cx.settings.max_poll_records as u64;
        let mut batch = Vec::new();
        while room > 0
            && let Some(range) = self.process.fetcher.buffer.pop_front()
        {
            let Range { start, end } = range.offsets;
            if !self.is_next_to_read(&range, cx.cluster) {
                self.process.fetcher.next_at(range.broker).not_before = 0;
                continue;
            }
            let mut taken_end = start;
            if batch.is_empty()
                && let Some(merged) = self.merged_poll(range.partition, start..end, cx)
            {
                self.process.fetcher.merged_from = Some(range.clone());
                taken_end = merged.offsets().end;
                batch.push(merged);
                room = 0;
            }

            let limit = end.min(taken_end.saturating_add(room));
            room -= limit - taken_end;
            while let Some(fetched) = leading_records(range.partition, taken_end..limit, cx) {
                taken_end = fetched.offsets().end;
                batch.push(fetched);
            }
            debug_assert_eq!(taken_end, limit, "a log is cut only in a new leader epoch");
            if let Some(claim) = self.claim_mut(range.partition) {
                claim.position = taken_end;
            }

            // What does not fit into the batch goes back into the buffer.
            if taken_end < end {
                let rest = FetchedRange { offsets: taken_end..end, ..range };
                self.process.fetcher.buffer.push_front(rest);
            }
        }
        batch
    }

    /// The partition's owner, position or leader may have changed since the fetch.
    fn is_next_to_read(&self, range: &FetchedRange, cluster: &Cluster) -> bool {
        let Some(claim) = self.claim(range.partition) else { return false };
        let has_same_leader = cluster.partition(range.partition).leader_epoch == range.leader_epoch;
        claim.ready && claim.position == range.offsets.start && has_same_leader
    }

    /// Goes back if the consumer has read past `offset`, where the new leader's log diverges from
    /// the old one's (KIP-320).
    pub(super) fn rewind(&mut self, partition: PartitionId, offset: u64, cx: &mut Context) {
        self.split_work(cx);
        if let Some(claim) = self.claim_mut(partition)
            && claim.ready
            && claim.position > offset
        {
            claim.position = offset;
            claim.start = Start::Truncated;
            claim.done = claim.done.min(offset);
            self.report(ConsumerReport::Rewound(partition), cx);
        }
    }
}
