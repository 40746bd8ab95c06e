//! How records reach a consumer. As in Kafka's Java client, it has at most one fetch at each
//! broker, and keeps the responses in a buffer. `max.poll.records` limits only what a poll takes
//! from that buffer.

use super::{Claim, Consumer, Step};
use crate::settings::Settings;
use crate::system::Context;
use crate::system::cluster::Cluster;
use crate::system::report::ConsumerReport;
use crate::types::{BrokerId, FetchedRecord, PartId};
use explainer::impossible;
use sim::{MS, Micros};
use std::collections::VecDeque;
use std::ops::Range;

/// `max.partition.fetch.bytes` is 1 MiB, and a simulated record has 1 KiB.
const MAX_PARTITION_RECORDS: u64 = 1_024;
/// `fetch.max.wait.ms`: how long a broker holds a fetch for which it has no records.
const MAX_WAIT: Micros = 500 * MS;

/// The records of one partition in the response to a fetch.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct FetchedRange {
    broker: BrokerId,
    part: PartId,
    leader_epoch: u32,
    offsets: Range<u64>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Fetcher {
    /// The brokers to which a fetch, or from which its response, is on its way.
    in_flight: Vec<BrokerId>,
    /// The brokers that hold a fetch until they have a record.
    waiting: Vec<BrokerId>,
    buffer: VecDeque<FetchedRange>,
}

impl Fetcher {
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
}

impl Consumer {
    pub(super) fn send_fetches(&mut self, cx: &mut Context) {
        for broker in cx.cluster.broker_ids() {
            if self.process.fetcher.may_fetch_from(broker)
                && self.claims_at(broker, cx.cluster).next().is_some()
            {
                self.process.fetcher.in_flight.push(broker);
                self.report(ConsumerReport::Fetch(broker), cx);
                self.schedule(cx.now + cx.net.latency(), Step::FetchArrived(broker), cx);
            }
        }
    }

    fn claims_at<'a>(
        &'a self,
        broker: BrokerId,
        cluster: &'a Cluster,
    ) -> impl Iterator<Item = &'a Claim> {
        self.claims
            .iter()
            .filter(move |claim| claim.ready && cluster.leader(claim.part) == Some(broker))
    }

    /// KafkaJS has a fetcher for each broker, which sends heartbeats between its fetches. All wait
    /// for the handler, except that of a broker which leads none of the consumer's partitions.
    pub fn is_silent_at_work(&self, settings: &Settings, cluster: &Cluster) -> bool {
        let mut serving = cluster.broker_ids().filter(|broker| cluster.serves(*broker));
        settings.can_fall_silent_at_work()
            && serving.all(|broker| self.claims_at(broker, cluster).next().is_some())
    }

    /// The broker answers a fetch with the records that it has. If it has none, the fetch waits
    /// there.
    pub(super) fn answer_fetch(&mut self, broker: BrokerId, cx: &mut Context) {
        let mut ranges = Vec::new();
        for claim in self.claims_at(broker, cx.cluster) {
            let part = cx.cluster.partition(claim.part);
            let offsets = claim.position
                ..part.high_watermark.min(claim.position.saturating_add(MAX_PARTITION_RECORDS));
            if !offsets.is_empty() {
                ranges.push(FetchedRange {
                    broker,
                    part: claim.part,
                    leader_epoch: part.leader_epoch,
                    offsets,
                });
            }
        }
        let fetcher = &mut self.process.fetcher;
        fetcher.in_flight.retain(|it| *it != broker);
        if ranges.is_empty() {
            return fetcher.waiting.push(broker);
        }
        fetcher.in_flight.push(broker);
        let records = ranges.iter().map(|range| range.offsets.end - range.offsets.start).sum();
        self.report(ConsumerReport::Fetched { broker, records }, cx);
        self.schedule(cx.now + cx.net.latency(), Step::Fetched(broker, ranges.into()), cx);
    }

    pub(super) fn records_ready(&mut self, broker: BrokerId, cx: &mut Context) {
        if self.process.fetcher.may_fetch_from(broker) && self.hangs.is_none() {
            return self.poll_soon(cx);
        }
        if !self.process.fetcher.waiting.contains(&broker) {
            // A later fetch will find them.
            return;
        }
        // A consumer renews an expired fetch at once if it polls, so those fetches are not
        // simulated.
        let last_poll = match self.hangs {
            _ if self.is_poll_thread_busy(cx.settings) => self.process.batch_polled,
            Some((since, _)) => since,
            None => cx.now,
        };
        self.process.fetcher.waiting.retain(|it| *it != broker);
        if cx.now <= last_poll + cx.net.latency() + MAX_WAIT {
            self.answer_fetch(broker, cx);
        }
    }

    pub(super) fn fetched(&mut self, broker: BrokerId, ranges: &[FetchedRange], cx: &mut Context) {
        let fetcher = &mut self.process.fetcher;
        debug_assert!(fetcher.in_flight.contains(&broker), "a response belongs to a fetch");
        fetcher.in_flight.retain(|it| *it != broker);
        fetcher.buffer.extend(ranges.iter().cloned());
        self.poll_soon(cx);
    }

    /// Takes up to `max.poll.records` from the buffer, and moves the consumer's positions past
    /// them.
    pub(super) fn take_batch(&mut self, cx: &Context) -> Vec<FetchedRecord> {
        let most = cx.settings.max_poll_records;
        let mut batch = Vec::new();
        while batch.len() < most
            && let Some(range) = self.process.fetcher.buffer.pop_front()
        {
            let part = cx.cluster.partition(range.part);
            let Range { start, end } = range.offsets;
            let is_current = |it: &&mut Claim| {
                it.ready && it.position == start && part.leader_epoch == range.leader_epoch
            };
            // The partition's owner, position or leader may have changed since the fetch.
            let Some(claim) = self.claim_mut(range.part).filter(is_current) else { continue };
            let position = end.min(start.saturating_add((most - batch.len()) as u64));
            claim.position = position;
            if position < end {
                self.process
                    .fetcher
                    .buffer
                    .push_front(FetchedRange { offsets: position..end, ..range });
            }
            for offset in start..position {
                match part.record(offset) {
                    Some(it) => {
                        batch.push(FetchedRecord {
                            part: range.part,
                            offset,
                            record: it.id,
                            key: it.key,
                            poison: it.poison,
                        });
                    }
                    None => impossible!("a log is cut only in a new leader epoch"),
                }
            }
        }
        batch
    }

    /// Goes back if the consumer has read past `fork`, where the new leader's log diverges from the
    /// old one's (KIP-320).
    pub(super) fn rewind(&mut self, part: PartId, fork: u64, cx: &mut Context) {
        if let Some(claim) =
            self.claim_mut(part).filter(|claim| claim.ready && claim.position > fork)
        {
            claim.position = fork;
            claim.done = claim.done.min(fork);
            self.report(ConsumerReport::Rewound(part), cx);
        }
    }
}
