//! Three shortcuts with which a consumer gets through millions of records in few steps. A small
//! run, where each entry of a log is one record, takes none of them.
//!
//! - Consecutive records of one entry are processed in one *step*, with one timer.
//! - If an entry has more records than `max.poll.records`, the polls that would take them one after
//!   another are *merged* into one. They would find nothing else to do, because they end before the
//!   next automatic commit. The newest entry of a log is *fresh*: its records would have arrived
//!   one by one, so it stands for polls of one record each.
//! - Fetches that would quickly follow each other are merged, too. The next fetch then waits for as
//!   long as they would have taken, so their size limits the consumer as it does in a small run.
//!
//! A fault must not meet a step, or it would hit thousands of records where it really hits one. So
//! before a fault, and when the group waits for a poll, `split_work` puts the consumer into the
//! state that it would have reached record by record.

use super::Consumer;
use super::commits::CommitCall;
use crate::settings::{Commit, Settings};
use crate::system::Context;
use crate::types::{FetchedRecord, PartitionId};
use sim::{MS, Micros};
use std::ops::Range;

/// The longest time for a step with several records. The picture and the samples of the lag see no
/// progress within a step.
const LONGEST_STEP: Micros = 500 * MS;

/// How many fetches of this many records one simulated fetch may stand for.
pub(super) fn most_merged_fetches(records: u64, cx: &Context) -> u64 {
    // Polls of small fetches are not full, so merging them would leave out waits for commits.
    let fills_a_poll = records >= cx.settings.max_poll_records as u64;
    if !cx.is_large_run || (cx.settings.commit_wait() > 0 && !fills_a_poll) {
        return 1;
    }
    let commit_waits = records * cx.settings.commit_wait() / cx.settings.max_poll_records as u64;
    let each = cx.net.round_trip() + records * cx.settings.processing_time + commit_waits;
    (LONGEST_STEP / each).max(1)
}

/// How long a consumer needs at least for `records` that come in this many `fetches` from one
/// broker, from the first response until it sends a further fetch.
///
/// It sends each fetch when a poll has taken the last records of the previous one. So only the work
/// on that last batch overlaps with the round trip.
pub(super) fn time_until_next_fetch(records: u64, fetches: u64, cx: &Context) -> Micros {
    let settings = cx.settings;
    let poll_size = settings.max_poll_records as u64;
    let per_fetch = records.div_ceil(fetches);
    let full_polls = (per_fetch - 1) / poll_size;
    let last_batch = per_fetch - full_polls * poll_size;

    let until_last_poll = full_polls * (settings.full_batch_time() + settings.commit_wait());
    let last_poll = last_batch * settings.processing_time + settings.commit_wait();
    fetches * until_last_poll + (fetches - 1) * last_poll.max(cx.net.round_trip())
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
        is_fresh: false,
    })
}

impl FetchedRecord {
    /// How many of these records one real poll would have returned.
    fn poll_size(&self, settings: &Settings) -> u32 {
        if self.is_fresh { 1 } else { settings.max_poll_records as u32 }
    }

    /// Whether these records stand for several rounds of the poll loop.
    pub(super) fn is_merged(&self, settings: &Settings) -> bool {
        self.count > self.poll_size(settings) && settings.processes_in_poll_loop()
    }

    /// How long merged polls wait for their commits. The commit after the last batch is simulated,
    /// and so is left out. Batches grow while commits hold a consumer up, so full ones are assumed.
    pub(super) fn merged_commit_waits(&self, settings: &Settings) -> Micros {
        if !self.is_merged(settings) {
            return 0;
        }
        let wait = settings.commit_wait();
        let all = wait * Micros::from(self.count) / settings.max_poll_records as Micros;
        if settings.commit.follows_batch() { all.saturating_sub(wait) } else { all }
    }
}

impl Consumer {
    /// The records that a poll takes from the start of `offsets`, if it stands for several polls.
    pub(super) fn merged_poll(
        &self,
        id: PartitionId,
        offsets: Range<u64>,
        cx: &Context,
    ) -> Option<FetchedRecord> {
        if !cx.is_large_run {
            return None;
        }
        let settings = cx.settings;
        let mut records = leading_records(id, offsets, cx)?;
        let newest = cx.cluster.partition(id).newest_readable();
        records.is_fresh = newest.is_some_and(|it| it.id == records.record && it.count > 1);

        let poll_size = records.poll_size(settings);
        let batch_time = settings.full_batch_time() + settings.commit_wait();
        let in_time =
            self.undisturbed_time(&records, cx) * settings.max_poll_records as u64 / batch_time;
        records.count = records.count.min(in_time.max(1) as u32);
        if records.is_fresh || records.count > poll_size { Some(records) } else { None }
    }

    /// For how long the polls of these records would find nothing else to do.
    fn undisturbed_time(&self, records: &FetchedRecord, cx: &Context) -> Micros {
        let settings = cx.settings;
        if self.may_be_slow(records, settings) || self.is_commit_blocked(settings) {
            return 0;
        }
        let commits_in_poll = settings.commit.has_timer() && settings.processes_in_poll_loop();
        if commits_in_poll && self.process.connected {
            return LONGEST_STEP.min(self.process.next_commit.saturating_sub(cx.now));
        }
        LONGEST_STEP
    }

    /// Whether the commit of the next batch would wait until a coordinator is found.
    fn is_commit_blocked(&self, settings: &Settings) -> bool {
        settings.commit_wait() > 0 && !self.process.connected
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
        let must_stop = self.process.closing || self.process.lost_membership;
        if must_stop || self.has_group_news() || self.is_commit_blocked(cx.settings) {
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

        let done_in_this_poll = done % step.poll_size(cx.settings);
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
        let (kept, later) = records.split_at(records.count.min(records.poll_size(settings)));
        if later.count > 0
            && let Some(claim) = self.claim_mut(later.partition)
        {
            claim.position = later.offset;
            self.process.fetcher.put_back(later.offsets());
        }
        kept
    }
}
