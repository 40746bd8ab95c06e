//! Billing, a second consumer group. It reads the same logs as the first, with committed offsets of
//! its own. It has one consumer, which never fails, so it needs no rebalance protocol.

use super::Context;
use super::cluster::Cluster;
use super::network::{Message, Network};
use super::report::Report;
use crate::types::PartId;
use sim::{MS, Micros, SECOND};

const POLL_INTERVAL: Micros = 250 * MS;
/// Billing reads this many times as fast as the producers write, so that it catches up.
const SPEED: u64 = 3;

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
    /// Each poll begins at another partition, so that none starves.
    polls: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Bookmark {
    pub part: PartId,
    /// The offset at which the group began, by `auto.offset.reset`.
    pub began: u64,
    pub committed: u64,
}

/// What has become of the records in the second group's partitions.
#[derive(Clone, Copy, Debug, Default)]
pub struct Progress {
    pub skipped: u64,
    pub read: u64,
    pub lag: u64,
}

impl SecondGroup {
    pub fn bookmark(&self, part: PartId) -> Option<&Bookmark> {
        self.bookmarks.get(self.bookmarks.binary_search_by_key(&part, |it| it.part).ok()?)
    }

    /// `None` until the group has started.
    pub fn progress(&self, cluster: &Cluster) -> Option<Progress> {
        let mut all = Progress::default();
        for bookmark in &self.bookmarks {
            let part = cluster.partition(bookmark.part);
            all.skipped += bookmark.began.saturating_sub(part.base);
            all.read += bookmark.committed - bookmark.began;
            all.lag += part.high_watermark.saturating_sub(bookmark.committed);
        }
        if self.bookmarks.is_empty() { None } else { Some(all) }
    }

    /// Schedules the group's start, or from then on its next metadata refresh, at which it finds
    /// new partitions.
    pub(super) fn schedule_assignment(cx: &mut Context) {
        if let Some(start) = cx.settings.second_group_start() {
            let age = cx.settings.metadata_max_age.micros();
            let next = start + cx.now.saturating_sub(start).div_ceil(age) * age;
            cx.net.schedule(next, Message::SecondGroup(SecondGroupMessage::Assign));
        }
    }

    /// `rate` is the producers' present one.
    pub(super) fn handle(&mut self, message: SecondGroupMessage, rate: u32, cx: &mut Context) {
        match message {
            SecondGroupMessage::Assign => self.assign(cx),
            SecondGroupMessage::Poll => self.poll(rate, cx),
        }
    }

    /// Lets the consumer poll soon, because there may be records for it.
    pub(super) fn wake(&mut self, net: &mut Network) {
        if !self.bookmarks.is_empty() && !self.is_poll_scheduled {
            self.is_poll_scheduled = true;
            net.schedule(net.now() + POLL_INTERVAL, Message::SecondGroup(SecondGroupMessage::Poll));
        }
    }

    /// Goes back to the offset at which a new leader's log differs from the old one's (KIP-320).
    pub(super) fn rewind(&mut self, part: PartId, fork: u64) {
        for bookmark in self.bookmarks.iter_mut().filter(|it| it.part == part) {
            bookmark.began = bookmark.began.min(fork);
            bookmark.committed = bookmark.committed.min(fork);
        }
    }

    fn assign(&mut self, cx: &mut Context) {
        let mut added = Vec::new();
        for (id, part) in (0..).zip(&cx.cluster.partitions) {
            if cx.cluster.is_source(part) && self.bookmark(id).is_none() {
                let began = part.reset_offset(cx.settings.second_reset);
                self.bookmarks.push(Bookmark { part: id, began, committed: began });
                added.push(id);
            }
        }
        if !added.is_empty() {
            cx.net.report(Report::SecondGroupBegan(added));
            self.wake(cx.net);
        }
    }

    fn poll(&mut self, rate: u32, cx: &mut Context) {
        let rate = u64::from(cx.settings.rate.max(rate));
        let first = self.polls as usize % self.bookmarks.len().max(1);
        let (before, from_first) = self.bookmarks.split_at_mut(first);
        let mut room = (SPEED * rate * POLL_INTERVAL).div_ceil(SECOND);
        for bookmark in from_first.iter_mut().chain(before) {
            let waiting =
                cx.cluster.readable(bookmark.part).unwrap_or(0).saturating_sub(bookmark.committed);
            let taken = waiting.min(room);
            bookmark.committed += taken;
            room -= taken;
        }
        self.is_poll_scheduled = false;
        self.polls += 1;
        if room == 0 {
            self.wake(cx.net);
        }
    }
}
