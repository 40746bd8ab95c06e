//! The application's work on each record, and what it does with one that fails.

use super::commits::CommitCall;
use super::{Consumer, Step};
use crate::settings::{Commit, OnFailure};
use crate::system::Context;
use crate::system::cluster::{Cluster, ClusterMessage};
use crate::system::network::Message;
use crate::system::report::{ConsumerReport, Outcome, Report};
use crate::types::{FetchedRecord, PartId, Record, Role};
use explainer::impossible;
use sim::{MS, Micros, SECOND};

/// The delay before a consumer retries a record that it failed to process.
const RETRY_INTERVAL: Micros = SECOND;
/// The number of attempts before a record goes to the dead-letter topic.
pub const MAX_ATTEMPTS: u8 = 3;

/// A fetched record, with what its log says about it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Work {
    pub job: FetchedRecord,
    /// When it was appended; `None` if the log no longer has it.
    pub appended: Option<Micros>,
    /// How often processing it has failed before.
    pub failed: u8,
}

impl Work {
    fn of(job: FetchedRecord, cluster: &Cluster) -> Work {
        let stored =
            cluster.partition(job.part).record(job.offset).filter(|record| record.id == job.record);
        Work { job, appended: stored.map(|it| it.at), failed: stored.map_or(0, |it| it.failed) }
    }
}

impl Consumer {
    /// Begins to process the next fetched record, if there is one. Then polls as soon as the
    /// polling thread is free.
    pub(super) fn process_next(&mut self, cx: &mut Context) {
        let is_inline = cx.settings.processes_in_poll_loop();
        let must_wait = self.process.leaving
            || (is_inline && (self.process.revoking || self.process.awaits_commit));
        if self.busy.is_none() && !must_wait {
            if let Some(job) = self.unprocessed.front().copied() {
                self.begin_record(job, cx);
            } else if is_inline
                && cx.settings.commit.follows_batch()
                && self.process.uncommitted > 0
            {
                self.commit(CommitCall::Sync, cx);
            }
        }
        self.poll_soon(cx);
    }

    fn begin_record(&mut self, job: FetchedRecord, cx: &mut Context) {
        const CHANCE_BITS: u32 = 20;
        let mean = cx.settings.processing_time.micros();
        let width = mean * cx.settings.processing_spread.0 / 100;
        let chance = u64::from(cx.random.processing.below(1 << CHANCE_BITS));
        let extra_time = std::mem::take(&mut self.process.extra_time);
        let mut takes = mean - width + ((2 * width * chance) >> CHANCE_BITS) + extra_time;
        if Work::of(job, cx.cluster).failed > 0 {
            takes = takes.max(MS);
        }
        if extra_time > 0 {
            cx.net.report(Report::AwaitedTimer(cx.now + takes));
        }
        self.schedule_poll_check(cx);
        self.work(cx.now, cx.now + takes, cx);
    }

    fn work(&mut self, from: Micros, until: Micros, cx: &mut Context) {
        self.busy = Some((from, until));
        self.process.work_no += 1;
        self.schedule(until, Step::RecordDone(self.process.work_no), cx);
    }

    pub(super) fn slow_down(&mut self, more: Micros, cx: &mut Context) {
        match self.busy {
            Some((from, until)) => {
                cx.net.report(Report::AwaitedTimer(until + more));
                self.work(from, until + more, cx);
            }
            None => self.process.extra_time += more,
        }
    }

    pub(super) fn finish_record(&mut self, no: u32, cx: &mut Context) {
        if let Some(slow) = self.slow_record().filter(|it| it.until <= cx.now) {
            self.report(ConsumerReport::SlowRecordDone(slow), cx);
        }
        if no != self.process.work_no {
            // The record has been slowed down, and has a later timer.
            return;
        }
        let Some(job) = self.unprocessed.front().copied().filter(|_| self.busy.is_some()) else {
            return impossible!("a busy consumer has a record in hand");
        };
        if cx.settings.modern() && self.unprocessed.len() == 1 {
            self.check_poll_interval(cx);
        }
        let work = Work::of(job, cx.cluster);
        if job.poison && cx.settings.on_failure == OnFailure::Block {
            // The consumer tries the same record again, and the records behind it wait.
            self.report(ConsumerReport::Attempted(work, Outcome::Blocked), cx);
            return self.work(cx.now, cx.now + RETRY_INTERVAL, cx);
        }
        self.busy = None;
        self.unprocessed.pop_front();
        self.process.uncommitted += 1;
        if let Some(claim) = self.claim_mut(job.part).filter(|_| work.appended.is_some()) {
            claim.done = claim.done.max(job.offset + 1);
        }
        let outcome = if job.poison {
            Outcome::Failed(forward_failed(work, cx))
        } else if cx.settings.commit == Commit::Transaction {
            self.add_to_transaction(work, cx.now);
            Outcome::Uncommitted
        } else {
            Outcome::Processed
        };
        self.report(ConsumerReport::Attempted(work, outcome), cx);
        self.commit_from_worker(cx);
        self.process_next(cx);
    }

    /// Drops fetched records of partitions that the consumer no longer owns, except the one in
    /// hand.
    pub(super) fn drop_unclaimed_records(&mut self) {
        let mut unprocessed = std::mem::take(&mut self.unprocessed);
        let mut is_in_hand = self.busy.is_some();
        unprocessed.retain(|job| std::mem::take(&mut is_in_hand) || self.claim(job.part).is_some());
        self.unprocessed = unprocessed;
    }
}

/// Sends a failed record to the retry or dead-letter topic, if there is one, and returns its
/// partition there.
fn forward_failed(work: Work, cx: &mut Context) -> Option<PartId> {
    if cx.settings.on_failure != OnFailure::RetryTopic {
        return None;
    }
    let failed = work.failed.saturating_add(1);
    let role = if failed < MAX_ATTEMPTS { Role::Retry } else { Role::DeadLetter };
    // A pasted group has no such topics.
    let parts = &cx.cluster.topics.iter().find(|topic| topic.role == role)?.parts;
    let to =
        *parts.get(cx.cluster.partition(work.job.part).tp.index as usize % parts.len().max(1))?;
    let record =
        Record { id: work.job.record, key: work.job.key, poison: true, at: cx.now, failed };
    cx.net.send(Message::Cluster(ClusterMessage::Forward(to, record)));
    Some(to)
}
