//! How the producers of a large run make their records: in batches, each of which becomes one entry
//! of a log. That limits the work of a run, whatever its rate.
//!
//! A batch stands for the records of many random moments and keys, whose luck has evened out. So
//! batches are not random: they come at regular intervals, and each partition gets its share of
//! them at nearly regular intervals, too. Random batches would make queues that the records do not.

use super::{HOT_KEY, NO_KEY, ProducerMessage, Producers, random_partition};
use crate::system::Context;
use crate::system::network::Message;
use crate::types::{KeyId, PartitionId, ProducerId, Record, RecordId};
use explainer::{Percent, impossible};
use sim::{Micros, SECOND};
use std::rc::Rc;

/// Up to this rate, the first records of a run are made one by one. Released links rely on both
/// numbers.
const HIGHEST_SINGLE_RATE: u32 = 5_000;
const SINGLE_RECORDS: RecordId = 40_000;

/// How many batches a second each partition should get.
const BATCHES_PER_PARTITION: u64 = 2;
/// The limits for all partitions together, in batches a second.
const FEWEST_BATCHES: u64 = 100;
const MOST_BATCHES: u64 = 1_000;
/// The limit for a whole run, which decides its time and memory.
const MOST_ENTRIES_IN_RUN: u64 = 120_000;
/// Those entries are enough for this much traffic. With more, they would be too large.
const LONGEST_TRAFFIC: Micros = 3_600 * SECOND;

/// 2³² divided by the golden ratio. Of all steps around a circle, this one spreads its points most
/// evenly.
const GOLDEN_STEP: u32 = 0x9E37_79B9;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Batches {
    /// How many entries the whole run may have.
    pub most_entries: u64,
    /// The records in a batch at the present rate; `None` while records are made one by one.
    size: Option<u32>,
    /// The largest `size` so far.
    pub largest_size: Option<u32>,
    /// The records that were due by this time are made.
    made_until: Micros,
    /// How many batches there have been.
    count: u32,
    /// The last batch's place on a circle, on which each topic and key has an arc.
    place: u32,
    /// All keys but the hot one, by their partitions, so that each partition has one unbroken arc.
    keys: Rc<[KeyId]>,
}

impl Batches {
    pub(super) fn new() -> Batches {
        Batches { most_entries: MOST_ENTRIES_IN_RUN, ..Batches::default() }
    }

    pub(super) fn sort_keys(&mut self, cx: &Context) {
        let Some((_, topic)) = cx.cluster.source_topics().next() else { return };
        if self.size.is_none() {
            return;
        }
        let mut by_partition = vec![Vec::new(); topic.partitions.len()];
        for key in HOT_KEY + 1..=cx.settings.keys {
            let index = cx.settings.partition_for(key, topic.partitions.len() as u32);
            by_partition[index as usize].push(key);
        }
        self.keys = by_partition.concat().into();
    }
}

/// How many batches a second a run would need to be accurate.
fn wanted_batches(cx: &Context) -> u64 {
    let mut used_partitions = cx.cluster.source_partition_count() as u64;
    if cx.settings.keys > 0 {
        let topics = cx.cluster.source_topics().count() as u64;
        used_partitions = used_partitions.min(topics * u64::from(cx.settings.keys));
    }
    (BATCHES_PER_PARTITION * used_partitions).clamp(FEWEST_BATCHES, MOST_BATCHES)
}

impl Producers {
    fn entries_left(&self) -> u64 {
        self.batches.most_entries.saturating_sub(self.next_record.into())
    }

    /// For how much longer the producers can go on.
    pub(super) fn longest_affordable_time(&self) -> Micros {
        LONGEST_TRAFFIC * self.entries_left() / self.batches.most_entries
    }

    /// How many batches a second the rest of the run can afford.
    fn affordable_batches(&self, cx: &Context) -> u32 {
        let entries_per_batch = if cx.settings.poison_share > Percent(0) { 2 } else { 1 };
        let time_left = self.until.saturating_sub(cx.now).max(1);
        let affordable = self.entries_left() * SECOND / time_left / entries_per_batch;
        affordable.min(wanted_batches(cx)).max(1) as u32
    }

    /// The number of records in an entry at the present rate.
    fn entry_size(&self, cx: &Context) -> u32 {
        let is_small_so_far = self.rate <= HIGHEST_SINGLE_RATE && self.next_record < SINGLE_RECORDS;
        let needed =
            if is_small_so_far { 1 } else { self.rate.div_ceil(self.affordable_batches(cx)) };
        needed.max(cx.settings.least_entry_size)
    }

    pub(super) fn has_outgrown_single_records(&self, cx: &Context) -> bool {
        self.next_record >= SINGLE_RECORDS && self.entry_size(cx) > 1
    }

    /// Adapts the size of further batches to the time that is left, if there are batches.
    pub(super) fn resize_batches(&mut self, cx: &Context) {
        if self.batches.size.is_some() {
            self.batches.size = Some(self.entry_size(cx));
            self.batches.largest_size = self.batches.largest_size.max(self.batches.size);
        }
    }

    /// Makes the records in batches from now on, if the run is large. Returns whether it is.
    pub(super) fn begin_batches(&mut self, cx: &mut Context) -> bool {
        let size = self.entry_size(cx);
        if size == 1 || self.rate == 0 || cx.now >= self.until {
            self.batches.size = None;
            return false;
        }
        self.batches.size = Some(size);
        self.batches.largest_size = self.batches.largest_size.max(Some(size));
        self.batches.made_until = cx.now;
        self.batches.place = cx.random.keys.next_u32();
        self.batches.sort_keys(cx);
        self.schedule_batch(cx);
        true
    }

    pub(super) fn schedule_batch(&self, cx: &mut Context) {
        if let Some(size) = self.batches.size
            && cx.now < self.until
        {
            let interval = Micros::from(size) * SECOND / Micros::from(self.rate);
            let next = self.until.min(cx.now + interval.max(1));
            cx.net.schedule(next, Message::Producers(ProducerMessage::MakeBatch));
        }
    }

    /// Makes the records that have become due since the last batch. The poison ones among them get
    /// an entry of their own.
    pub(super) fn make_batch(&mut self, cx: &mut Context) {
        if self.batches.size.is_none() {
            return;
        }
        let until = cx.now.min(self.until);
        let from = std::mem::replace(&mut self.batches.made_until, until);
        // As differences of totals, the counts lose nothing to rounding.
        let due_by = |at: Micros| u64::from(self.rate) * at / SECOND;
        let Percent(poison_share) = cx.settings.poison_share;
        let all = due_by(until) - due_by(from);
        let poisoned = due_by(until) * poison_share / 100 - due_by(from) * poison_share / 100;

        self.batches.count += 1;
        let id = ProducerId::from_index(self.batches.count as usize % self.all.len());
        let Some((partition, key)) = self.next_destination(id, cx) else {
            return impossible!("there is a partition to write to");
        };
        for (poison, count) in [(true, poisoned as u32), (false, (all - poisoned) as u32)] {
            if count > 0 {
                let record = Record { count, key, poison, ..Record::BEFORE_THE_RUN };
                self.send_new(id, partition, record, cx);
            }
        }
    }

    /// The partition and the key of a producer's next batch.
    fn next_destination(
        &mut self,
        id: ProducerId,
        cx: &mut Context,
    ) -> Option<(PartitionId, KeyId)> {
        self.batches.place = self.batches.place.wrapping_add(GOLDEN_STEP);
        let on_circle = f64::from(self.batches.place) / (1u64 << u32::BITS) as f64;
        let in_topics = on_circle * cx.cluster.source_topics().count() as f64;
        let (topic, _) = cx.cluster.source_topics().nth(in_topics as usize)?;
        let in_topic = in_topics - libm::floor(in_topics);

        if cx.settings.keys > 0 {
            let key = self.key_at(in_topic);
            return Some((self.producer(id).choose_partition(topic, key, cx)?, key));
        }
        let partitions = self.producer(id).known_partitions(topic, cx.cluster)?;
        let mut partition = *partitions.get((in_topic * partitions.len() as f64) as usize)?;
        if cx.cluster.partition(partition).leader.is_none() {
            partition = random_partition(partitions, cx)?;
        }
        Some((partition, NO_KEY))
    }

    /// The key at a place from 0 to 1. The hot key comes first, and the others share the rest.
    fn key_at(&self, place: f64) -> KeyId {
        let others = &self.batches.keys;
        let hot_share = match self.hot_key_percent {
            0 => 1.0 / (others.len() + 1) as f64,
            percent => f64::from(percent) / 100.0,
        };
        if place < hot_share {
            return HOT_KEY;
        }
        let among_others = (place - hot_share) / (1.0 - hot_share);
        others.get((among_others * others.len() as f64) as usize).copied().unwrap_or(HOT_KEY)
    }
}
