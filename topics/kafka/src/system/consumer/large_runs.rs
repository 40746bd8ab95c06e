//! Two shortcuts with which a consumer gets through millions of records in few steps. Neither
//! changes anything in a small run, where each entry of a log is one record.
//!
//! - Consecutive records of one entry are processed in one *step*, with one timer.
//! - If an entry has more records than `max.poll.records`, the polls that would take them one after
//!   another are *merged* into one. They would find nothing else to do, because they end before the
//!   next automatic commit.
//!
//! A fault must not meet a step, or it would hit thousands of records where it really hits one. So
//! before a fault, and when the group waits for a poll, `split_work` puts the consumer into the
//! state that it would have reached record by record.

use super::Consumer;
use super::commits::CommitCall;
use super::fetching::MAX_PARTITION_RECORDS;
use crate::settings::{Commit, Settings};
use crate::system::Context;
use crate::types::{FetchedRecord, PartitionId};
use sim::{MS, Micros};
use std::ops::Range;

/// The longest time for a step with several records. The picture and the samples of the lag see no
/// progress within a step.
const LONGEST_STEP: Micros = 500 * MS;

/// The most records of one partition in the response to a fetch. One simulated fetch of a large run
/// stands for many, so it must not hold the consumer up.
pub(super) fn fetch_limit(cx: &Context) -> u64 {
    if !cx.is_large_run {
        return MAX_PARTITION_RECORDS;
    }
    let busy_time = 2 * LONGEST_STEP + cx.net.round_trip();
    MAX_PARTITION_RECORDS.max(busy_time / cx.settings.processing_time)
}

/// The records at the start of `offsets` that belong to one entry; `None` if `offsets` is empty.
pub(super) fn leading_records(
    id: PartitionId,
    offsets: Range<u64>,
    cx: &Context,
) -> Option<FetchedRecord> {
    if offsets.is_empty() {
        return None;
    }
    let partition = cx.cluster.partition(id);
    let entry = partition.record(offsets.start)?;
    // In a large run, a pasted backlog is one entry.
    let is_backlog = cx.is_large_run && offsets.start < partition.base;
    let entry_end = if is_backlog { partition.base } else { entry.end() };
    Some(FetchedRecord {
        partition: id,
        offset: offsets.start,
        record: entry.id,
        index: (offsets.start - entry.offset) as u32,
        count: (offsets.end.min(entry_end) - offsets.start) as u32,
        key: entry.key,
        poison: entry.poison,
    })
}

impl FetchedRecord {
    /// Whether these records stand for several rounds of the poll loop.
    pub(super) fn is_merged(&self, settings: &Settings) -> bool {
        self.count as usize > settings.max_poll_records && settings.processes_in_poll_loop()
    }

    /// How long merged polls wait for their commits. The commit after the last batch is simulated,
    /// and so is left out.
    pub(super) fn merged_commit_waits(&self, settings: &Settings) -> Micros {
        if !self.is_merged(settings) {
            return 0;
        }
        let wait = settings.commit_wait();
        let all = wait * Micros::from(self.count) / settings.max_poll_records as Micros;
        if settings.commit.follows_batch() { all - wait } else { all }
    }
}

impl Consumer {
    /// How many records a poll takes from the start of `offsets`, if it stands for several polls.
    pub(super) fn merged_poll_size(
        &self,
        id: PartitionId,
        offsets: Range<u64>,
        cx: &Context,
    ) -> Option<u64> {
        if !cx.is_large_run {
            return None;
        }
        let settings = cx.settings;
        let records = leading_records(id, offsets, cx)?;
        if self.may_be_slow(&records, settings) {
            return None;
        }

        let mut time = LONGEST_STEP;
        if settings.commit.has_timer()
            && settings.processes_in_poll_loop()
            && self.process.connected
        {
            time = time.min(self.process.next_commit.saturating_sub(cx.now));
        }
        let poll_size = settings.max_poll_records as u64;
        let in_time = time * poll_size / (settings.full_batch_time() + settings.commit_wait());
        let size = in_time.min(records.count.into());
        if size > poll_size { Some(size) } else { None }
    }

    /// Whether the first of these records will take longer than the others.
    fn may_be_slow(&self, records: &FetchedRecord, settings: &Settings) -> bool {
        self.process.extra_time > 0 || records.blocks(settings)
    }

    /// Leaves only as many of the next records together as one step can take, and returns them.
    pub(super) fn limit_to_one_step(
        &mut self,
        next: FetchedRecord,
        settings: &Settings,
    ) -> FetchedRecord {
        if next.count == 1 {
            return next;
        }
        let is_slow = self.may_be_slow(&next, settings);
        let most = if is_slow { 1 } else { (LONGEST_STEP / settings.processing_time).max(1) };
        self.unprocessed.pop_front();
        self.put_in_front(next, most as u32)
    }

    /// Makes `records` the next to be processed, with at most `count` of them in the first step.
    /// Returns that step.
    fn put_in_front(&mut self, records: FetchedRecord, count: u32) -> FetchedRecord {
        let (step, rest) = records.split_at(count.min(records.count));
        if rest.count > 0 {
            self.unprocessed.push_front(rest);
        }
        self.unprocessed.push_front(step);
        step
    }

    /// Merged polls that commit before each batch do so all at once, when they are over.
    pub(super) fn commit_after_merged_polls(&mut self, done: FetchedRecord, cx: &mut Context) {
        if cx.settings.commit == Commit::BeforeBatch && done.is_merged(cx.settings) {
            self.commit(CommitCall::Async, cx);
        }
    }

    pub(super) fn split_work_if_poll_is_awaited(&mut self, cx: &mut Context) {
        if self.has_group_news() || self.process.closing || self.process.lost_membership {
            self.split_work(cx);
        }
    }

    /// Ends a step with several records early. Those whose time has passed are processed, and the
    /// consumer goes on with the one in hand, and then with the rest of its poll.
    pub(super) fn split_work(&mut self, cx: &mut Context) {
        let (Some((began, ends)), Some(&step)) = (self.busy, self.unprocessed.front()) else {
            return;
        };
        if step.count == 1 {
            return;
        }
        self.unprocessed.pop_front();
        let count = u64::from(step.count);
        let start_of = |record: u32| began + (ends - began) * u64::from(record) / count;
        let done = ((cx.now - began) * count / (ends - began)).min(count - 1) as u32;

        let done_in_this_poll = done % cx.settings.max_poll_records as u32;
        let (earlier_polls, mut rest) = step.split_at(done - done_in_this_poll);
        if earlier_polls.count > 0 {
            self.apply_result(earlier_polls, cx);
            self.commit_earlier_polls(rest, cx);
        }
        if step.is_merged(cx.settings) {
            rest = self.give_back_later_polls(rest, cx.settings);
            self.last_poll = start_of(earlier_polls.count);
            self.process.batch_polled = self.last_poll;
            self.commit_after_merged_polls(step, cx);
        }

        let (finished, rest) = rest.split_at(done_in_this_poll);
        if finished.count > 0 {
            self.apply_result(finished, cx);
        }
        self.put_in_front(rest, 1);
        self.set_record_timer(start_of(done), start_of(done + 1).max(cx.now), cx);
    }

    /// Makes up for the commits that have followed the batches before `next`. A member that is
    /// joining would be refused, so it leaves them to the commit of its present batch.
    fn commit_earlier_polls(&mut self, next: FetchedRecord, cx: &mut Context) {
        let can_commit = self.process.connected && !self.process.awaits_join;
        if cx.settings.commit.follows_batch() && can_commit {
            self.commit(CommitCall::Async, cx);
            self.process.batch_starts = vec![(next.partition, next.offset)];
        }
    }

    /// Keeps the records of one poll, and returns them. The others go back into the buffer.
    fn give_back_later_polls(
        &mut self,
        records: FetchedRecord,
        settings: &Settings,
    ) -> FetchedRecord {
        let (kept, later) = records.split_at(records.count.min(settings.max_poll_records as u32));
        if later.count > 0
            && let Some(claim) = self.claim_mut(later.partition)
        {
            claim.position = later.offset;
            self.process.fetcher.put_back(later.offsets());
        }
        kept
    }
}
