//! A second consumer group, which the picture calls “billing”. It shows that groups are
//! independent: it reads the same logs as the first group, with committed offsets of its own.
//!
//! It has one consumer, which never fails, so it needs no rebalance protocol.

use super::Context;
use super::cluster::Cluster;
use super::network::{Message, Network};
use super::report::Report;
use crate::types::PartitionId;
use sim::{MS, Micros, SECOND};

const POLL_INTERVAL: Micros = 250 * MS;
/// The group reads this many times as fast as the producers write, so that it catches up.
const RELATIVE_SPEED: u64 = 3;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum SecondGroupMessage {
    /// The consumer takes the partitions that it does not have yet.
    Assign,
    /// It processes a batch, and commits.
    Poll,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct SecondGroup {
    /// One for each partition that the group reads, sorted by partition. Empty until the group
    /// starts.
    pub bookmarks: Vec<Bookmark>,
    is_poll_scheduled: bool,
    poll_count: u32,
}

/// How far the group has read one partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Bookmark {
    pub partition: PartitionId,
    /// The offset at which the group began, by `auto.offset.reset`.
    pub began: u64,
    pub committed: u64,
}

/// The numbers of records in all of the second group's partitions.
#[derive(Clone, Copy, Debug, Default)]
pub struct Progress {
    /// Those before the offsets at which the group began.
    pub skipped: u64,
    pub read: u64,
    /// Those that it has still to read.
    pub lag: u64,
}

impl SecondGroup {
    pub fn bookmark(&self, partition: PartitionId) -> Option<&Bookmark> {
        let found = self.bookmarks.binary_search_by_key(&partition, |bookmark| bookmark.partition);
        self.bookmarks.get(found.ok()?)
    }

    fn has_started(&self) -> bool {
        !self.bookmarks.is_empty()
    }

    /// `None` until the group has started.
    pub fn progress(&self, cluster: &Cluster) -> Option<Progress> {
        if !self.has_started() {
            return None;
        }
        let mut total = Progress::default();
        for bookmark in &self.bookmarks {
            let partition = cluster.partition(bookmark.partition);
            total.skipped += bookmark.began.saturating_sub(partition.base);
            total.read += bookmark.committed - bookmark.began;
            total.lag += partition.high_watermark.saturating_sub(bookmark.committed);
        }
        Some(total)
    }

    /// Schedules the group's start, or from then on its next metadata refresh, at which it finds
    /// new partitions.
    pub(super) fn schedule_assignment(cx: &mut Context) {
        let Some(start) = cx.settings.second_group_start() else { return };
        let interval = cx.settings.metadata_max_age.micros();
        let intervals_begun = cx.now.saturating_sub(start).div_ceil(interval);
        let next = start + intervals_begun * interval;
        cx.net.schedule(next, Message::SecondGroup(SecondGroupMessage::Assign));
    }

    /// `producer_rate` is the number of records that the producers currently make in a second.
    pub(super) fn handle(
        &mut self,
        message: SecondGroupMessage,
        producer_rate: u32,
        cx: &mut Context,
    ) {
        match message {
            SecondGroupMessage::Assign => self.assign(cx),
            SecondGroupMessage::Poll => self.poll(producer_rate, cx),
        }
    }

    /// Lets the consumer poll soon, because there may be records for it.
    pub(super) fn wake(&mut self, net: &mut Network) {
        if self.has_started() && !self.is_poll_scheduled {
            self.is_poll_scheduled = true;
            net.schedule(net.now() + POLL_INTERVAL, Message::SecondGroup(SecondGroupMessage::Poll));
        }
    }

    /// Goes back to the offset at which a new leader's log differs from the old one's (KIP-320).
    pub(super) fn rewind(&mut self, partition: PartitionId, offset: u64) {
        for bookmark in &mut self.bookmarks {
            if bookmark.partition == partition {
                bookmark.began = bookmark.began.min(offset);
                bookmark.committed = bookmark.committed.min(offset);
            }
        }
    }

    fn assign(&mut self, cx: &mut Context) {
        let mut added = Vec::new();
        for (id, partition) in cx.cluster.partitions_with_ids() {
            if cx.cluster.is_source(partition) && self.bookmark(id).is_none() {
                let began = partition.reset_offset(cx.settings.second_reset);
                self.bookmarks.push(Bookmark { partition: id, began, committed: began });
                added.push(id);
            }
        }
        if !added.is_empty() {
            cx.net.report(Report::SecondGroupBegan(added));
            self.wake(cx.net);
        }
    }

    fn poll(&mut self, producer_rate: u32, cx: &mut Context) {
        // The group does not slow down when the producers do.
        let records_per_second = RELATIVE_SPEED * u64::from(cx.settings.rate.max(producer_rate));
        let mut room_in_batch = (records_per_second * POLL_INTERVAL).div_ceil(SECOND);

        // Each poll begins at another partition, so that none starves.
        let first = self.poll_count as usize % self.bookmarks.len().max(1);
        let (before_first, from_first) = self.bookmarks.split_at_mut(first);
        for bookmark in from_first.iter_mut().chain(before_first) {
            let Some(end) = cx.cluster.readable(bookmark.partition) else { continue };
            let taken = end.saturating_sub(bookmark.committed).min(room_in_batch);
            bookmark.committed += taken;
            room_in_batch -= taken;
        }

        self.is_poll_scheduled = false;
        self.poll_count += 1;
        if room_in_batch == 0 {
            // After a full batch, more records may be waiting.
            self.wake(cx.net);
        }
    }
}
