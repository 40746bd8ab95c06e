//! The poll loop of a consumer: polling, processing and closing.

use crate::commits::CommitCall;
use crate::consumer::ConsumerStep;
use crate::journal::Attempt;
use crate::member::CoordinatorRequest;
use crate::settings::{Commit, MAX_RECORDS, OnFailure, Processing};
use crate::types::*;
use crate::waits::LatePoll;
use crate::world::World;
use sim::{MS, Micros, SECOND};
use std::rc::Rc;

/// The delay before a consumer retries a record that it failed to process.
const RETRY_INTERVAL: Micros = SECOND;
/// The number of attempts before a record goes to the dead-letter topic.
const MAX_ATTEMPTS: u8 = 3;

impl World {
    /// Whether the consumer's polling thread is busy with something other than polling.
    pub(super) fn is_poll_thread_busy(&self, consumer: &Consumer) -> bool {
        let inline = self.settings().processing == Processing::Inline;
        consumer.inner.revoking || consumer.inner.awaits_commit || (inline && consumer.busy.is_some())
    }

    /// Lets a consumer poll now. If its polling thread is busy, the consumer polls as soon as the thread is free.
    pub(super) fn poll_soon(&mut self, at: Micros, who: ConsumerId) {
        let Some(consumer) = self.consumer(who).filter(|consumer| consumer.up()) else { return };
        let has_news = consumer.inner.must_join
            || consumer.inner.new_assignment.is_some()
            || consumer.inner.unread_join.is_some()
            || consumer.inner.must_confirm;
        if !self.is_poll_thread_busy(consumer) {
            self.schedule_step(at, who, ConsumerStep::Poll);
        } else if has_news && let Some(consumer) = self.consumer_mut(who) {
            consumer.inner.late_since.get_or_insert(at);
        }
    }

    pub(super) fn poll(&mut self, at: Micros, who: ConsumerId) {
        let Some(consumer) = self.consumer(who) else { return };
        if self.is_poll_thread_busy(consumer) {
            return;
        }
        let (closing, lost_membership) = (consumer.inner.closing, consumer.inner.lost_membership);
        let Some(consumer) = self.consumer_mut(who) else { return };
        let may_bypass = std::mem::take(&mut consumer.inner.may_bypass_thread);
        let bypasses_thread = may_bypass && consumer.inner.fetcher.has_records() && !closing && !lost_membership;
        if !bypasses_thread {
            consumer.last_poll = at;
        }
        let must_confirm = std::mem::take(&mut consumer.inner.must_confirm);
        if let Some(from) = consumer.inner.late_since.take() {
            self.late_polls.push(LatePoll { who, from, until: at });
        }
        if must_confirm && !lost_membership {
            self.confirm_assignment(at, who);
        }
        // In Kafka 4.3, every second poll of a backlog only empties the buffer. It restarts no timer, and starts neither
        // an automatic commit nor a reconciliation.
        if bypasses_thread {
            self.poll_records(at, who);
            return self.poll_soon(at, who);
        }
        if lost_membership {
            self.lose_all_partitions(at, who);
        }
        if closing {
            return self.begin_closing(at, who);
        }
        // Assignments, revocations and joining come before fetching.
        if self.update_membership(at, who) {
            return;
        }
        self.commit_if_due(at, who);
        self.retry_transaction(at, who);
        self.poll_records(at, who);
        if self.settings().modern()
            && self.processes_in_poll_loop()
            && let Some(consumer) = self.consumer_mut(who)
        {
            consumer.inner.may_bypass_thread = !consumer.unprocessed.is_empty();
        }
    }

    /// Begins to close a consumer: the last commit, then `onPartitionsRevoked`, then it leaves the group.
    fn begin_closing(&mut self, at: Micros, who: ConsumerId) {
        if self.commits_automatically() || self.settings().commits_in_callback() {
            self.commit(at, who, CommitCall::Async);
        }
        let takes = self.settings().revoke_time.micros();
        let modern = self.settings().modern();
        let Some(consumer) = self.consumer_mut(who) else { return };
        let parts: Vec<PartId> = consumer.claims.iter().map(|claim| claim.part).collect();
        if takes == 0 || parts.is_empty() {
            return self.finish_leaving(at, who);
        }
        (consumer.inner.leaving, consumer.inner.revoking) = (true, true);
        if !modern {
            // A closing consumer stops sending heartbeats here under the classic protocol, but not under KIP-848.
            consumer.inner.heartbeat_no += 1;
        }
        let epoch = consumer.epoch;
        for part in &parts {
            if self.part(*part).map(Partition::holder) == Some(Holder::Reads(who)) {
                self.set_holder(at, *part, Holder::Silent(who), epoch);
            }
        }
        self.report_closing(at, who, &parts);
        self.set_phase(at, who, Phase::Revoking);
        self.schedule_step(at + takes, who, ConsumerStep::RevocationDone);
    }

    /// Completes a consumer's shutdown: it leaves the group, and its process exits.
    pub(super) fn finish_leaving(&mut self, at: Micros, who: ConsumerId) {
        self.report_closed(at, who);
        self.announce_leaving(at, who);
        self.finish_close(at, who);
    }

    /// Hands the application its next batch. The next fetch is sent before the work begins.
    fn poll_records(&mut self, at: Micros, who: ConsumerId) {
        let is_inline = self.processes_in_poll_loop();
        let pause_limit = self.settings().pause_limit;
        let commits_first = self.settings().commit == Commit::BeforeBatch;
        let obstacle = if commits_first { self.commit_obstacle(who) } else { None };
        let Some(consumer) = self.consumer_mut(who) else { return };
        let is_paused = !is_inline && consumer.unprocessed.len() >= pause_limit;
        consumer.claims.iter_mut().for_each(|claim| claim.paused = is_paused);
        if is_paused {
            return;
        }
        if let Some(exception) = obstacle.filter(|_| consumer.inner.fetcher.has_records()) {
            // The application would seek back after each poll, until its commit succeeds.
            return self.throw_from_commit(at, who, exception);
        }
        let batch = self.take_batch(who);
        self.send_fetches(at, who);
        let Some(consumer) = self.consumer_mut(who).filter(|_| !batch.is_empty()) else { return };
        consumer.unprocessed.extend(&batch);
        consumer.inner.batch_polled = at;
        let partitions = batch.chunk_by(|one, next| one.part == next.part);
        consumer.inner.batch_starts = partitions.filter_map(<[_]>::first).map(|it| (it.part, it.offset)).collect();
        self.journal.add_batch(at, who, &batch);
        if commits_first {
            self.commit(at, who, CommitCall::Sync);
        }
        self.process_next(at, who);
    }

    /// Begins to process the consumer's next fetched record, if there is one. Then lets the consumer poll as soon as
    /// its polling thread is free.
    pub(super) fn process_next(&mut self, at: Micros, who: ConsumerId) {
        let inline = self.settings().processing == Processing::Inline;
        let Some(consumer) = self.consumer(who) else { return };
        let waits = consumer.inner.leaving || (inline && (consumer.inner.revoking || consumer.inner.awaits_commit));
        if consumer.busy.is_none() && !waits {
            if let Some(next) = consumer.unprocessed.front().copied() {
                self.begin_processing(at, who, next);
            } else if inline && self.settings().commit.follows_batch() && consumer.inner.uncommitted > 0 {
                self.commit(at, who, CommitCall::Sync);
            }
        }
        self.poll_soon(at, who);
    }

    fn begin_processing(&mut self, at: Micros, who: ConsumerId, next: FetchedRecord) {
        let (mean, spread) = (self.settings().processing_time.micros(), self.settings().processing_spread.0);
        let width = mean * spread / 100;
        let chance = self.random.processing.below(1 << 20);
        let mut takes = mean - width + ((2 * width * u64::from(chance)) >> 20);
        let retried = self.fetched_record(next).is_some_and(|record| record.failed > 0);
        let Some(consumer) = self.consumer_mut(who) else { return };
        let extra_time = std::mem::take(&mut consumer.inner.extra_time);
        takes += extra_time;
        if retried {
            takes = takes.max(MS);
        }
        consumer.busy = Some((at, at + takes));
        consumer.inner.work_no += 1;
        let no = consumer.inner.work_no;
        if extra_time > 0 {
            self.await_timer(at + takes);
        }
        self.schedule_poll_check(at, who);
        self.schedule_step(at + takes, who, ConsumerStep::RecordDone(no));
    }

    pub(super) fn finish_processing(&mut self, at: Micros, who: ConsumerId, no: u32) {
        let slow = self.consumer(who).and_then(Consumer::slow_record).filter(|it| it.until <= at);
        self.last_slow_record = slow.or(self.last_slow_record);
        let fails = self.settings().on_failure;
        let Some(consumer) = self.consumer(who).filter(|it| it.inner.work_no == no && it.busy.is_some()) else {
            return;
        };
        let Some(next) = consumer.unprocessed.front().copied() else { return };
        if self.settings().modern() && consumer.unprocessed.len() == 1 {
            self.check_poll_interval(at, who);
        }
        let (record, there) = (self.fetched_record(next), self.is_still_in_log(next));
        let poison = record.is_some_and(|it| self.fates.get(it.id as usize).is_some_and(|fate| fate.poison));
        self.journal.add_attempt(Attempt { who, job: next, at });
        if poison && fails == OnFailure::Block {
            // The consumer tries the same record again, and the records behind it wait.
            let Some(consumer) = self.consumer_mut(who) else { return };
            consumer.inner.work_no += 1;
            consumer.busy = Some((at, at + RETRY_INTERVAL));
            let no = consumer.inner.work_no;
            self.report_blocked(at, who, next);
            return self.schedule_step(at + RETRY_INTERVAL, who, ConsumerStep::RecordDone(no));
        }
        if let Some(consumer) = self.consumer_mut(who) {
            consumer.busy = None;
            consumer.unprocessed.pop_front();
            consumer.inner.uncommitted += 1;
            if let Some(claim) = consumer.claim_mut(next.part).filter(|_| there) {
                claim.done = claim.done.max(next.offset + 1);
            }
        }
        match record {
            Some(record) if poison => self.handle_failure(at, who, next, record, fails == OnFailure::RetryTopic),
            Some(record) if self.settings().commit == Commit::Transaction => {
                self.add_to_transaction(at, who, next, record)
            }
            Some(record) => self.count_processed(at, who, next, record),
            None => {}
        }
        self.commit_from_worker(at, who);
        self.process_next(at, who);
    }

    /// Handles a record that cannot be processed: it is skipped, or goes to a retry or dead-letter topic.
    fn handle_failure(&mut self, at: Micros, who: ConsumerId, next: FetchedRecord, record: Record, on: bool) {
        if record.failed > 0 {
            self.watch_order(at, who, next, record);
        }
        let failed = record.failed.saturating_add(1);
        let role = if failed < MAX_ATTEMPTS { Role::Retry } else { Role::DeadLetter };
        let topic = self.topics.iter().find(|topic| topic.role == role).filter(|_| on);
        let to = topic.and_then(|topic| {
            let n = topic.parts.len().max(1);
            let tp = self.part(next.part)?.tp;
            topic.parts.get(tp.index as usize % n).copied()
        });
        let last = to.is_none() || role == Role::DeadLetter;
        if last && let Some(fate) = self.fates.get_mut(record.id as usize) {
            fate.set_aside = true;
        }
        if last {
            self.stats.set_aside += 1;
        }
        self.report_failed(at, who, next, failed, to);
        if let Some(to) = to {
            let latency = self.settings().latency();
            self.append_later(at + latency, to, Record { id: record.id, key: record.key, at: at + latency, failed });
        }
    }

    pub(super) fn count_processed(&mut self, at: Micros, who: ConsumerId, next: FetchedRecord, record: Record) {
        self.stats.processed += 1;
        let mut again = false;
        if let Some(fate) = self.fates.get_mut(record.id as usize) {
            again = fate.processed > 0;
            fate.processed = fate.processed.saturating_add(1);
        }
        // A pasted backlog can have millions of records, whose delays would fill the memory.
        let has_room = record.id != RecordId::MAX || self.stats.delays.len() < MAX_RECORDS;
        if !again && has_room {
            self.stats.delays.push((at.saturating_sub(record.at) / MS).min(u64::from(u32::MAX)) as u32);
        }
        self.stats.again += u64::from(again);
        if let Some(consumer) = self.consumer_mut(who) {
            consumer.processed += 1;
            consumer.again += u32::from(again);
        }
        if again {
            self.report_repeated_records(at, who, next);
        } else {
            self.watch_order(at, who, next, record);
        }
    }

    /// Drops fetched records of partitions that the consumer no longer owns.
    pub(super) fn drop_lost_records(&mut self, who: ConsumerId) {
        let Some(consumer) = self.consumer_mut(who) else { return };
        let claims = std::mem::take(&mut consumer.claims);
        let mine = |part: PartId| claims.binary_search_by_key(&part, |claim| claim.part).is_ok();
        // The consumer finishes the record that it is processing.
        let busy = consumer.busy.is_some();
        let mut i = 0;
        consumer.unprocessed.retain(|record| {
            i += 1;
            (busy && i == 1) || mine(record.part)
        });
        consumer.claims = claims;
    }

    /// Whether the log still has a fetched record at the same offset.
    fn is_still_in_log(&self, hand: FetchedRecord) -> bool {
        self.record(hand.part, hand.offset).is_some_and(|record| record.id == hand.record)
    }

    /// Finds a record that a consumer has fetched, even if no log has it any more.
    fn fetched_record(&self, hand: FetchedRecord) -> Option<Record> {
        self.record(hand.part, hand.offset).filter(|record| record.id == hand.record).or_else(|| {
            let fate = self.fates.get(hand.record as usize)?;
            Some(Record { id: hand.record, key: fate.key, at: fate.made, failed: 0 })
        })
    }

    /// Rewinds consumers that have read past `fork`, the offset where the new leader's log diverges from the old
    /// leader's (KIP-320). Returns whether any consumer was rewound.
    pub(super) fn rewind(&mut self, part: PartId, fork: u64) -> bool {
        if let Some(it) = self.part_mut(part)
            && it.committed.is_some_and(|committed| committed > fork)
        {
            it.truncated_at = Some(it.truncated_at.map_or(fork, |cut| cut.min(fork)));
        }
        self.watch.recheck_from(part, fork);
        self.second_group.rewind(part, fork);
        let mut any = false;
        for consumer in &mut self.consumers {
            if consumer.claim(part).is_none_or(|claim| !claim.ready || claim.position <= fork) {
                continue;
            }
            let consumer = Rc::make_mut(consumer);
            for claim in consumer.claims.iter_mut().filter(|claim| claim.part == part) {
                (claim.position, claim.done) = (fork, claim.done.min(fork));
                any = true;
            }
        }
        any
    }

    /// Handles the coordinator's response with the committed offsets, which become the consumer's start positions.
    pub(super) fn start_at_offsets(&mut self, at: Micros, who: ConsumerId, offsets: &[(PartId, Option<u64>)]) {
        let mut begun: Vec<(PartId, u64)> = Vec::new();
        let starts: Vec<(PartId, u64)> = offsets
            .iter()
            .map(|(part, offset)| {
                let reset = self.settings().reset;
                let (fallback, cut) =
                    self.part(*part).map_or((0, None), |it| (it.reset_offset(reset), it.truncated_at));
                (*part, offset.map_or(fallback, |offset| offset.min(cut.unwrap_or(offset))))
            })
            .collect();
        let Some(consumer) = self.consumer_mut(who) else { return };
        let epoch = consumer.epoch;
        consumer.inner.fetcher.cancel_waiting();
        for (part, start) in starts {
            if let Some(claim) = consumer.claim_mut(part).filter(|it| !it.ready) {
                *claim = Claim { part, position: start, done: start, paused: false, ready: true };
                begun.push((part, start));
            }
        }
        for (part, start) in &begun {
            // A member that was removed while it hung does not displace the partition's new owner.
            if self.part(*part).is_some_and(|it| it.holder().reader().is_none()) || self.is_still_member(who) {
                self.set_holder(at, *part, Holder::Reads(who), epoch);
            }
            self.watch_start(at, who, *part, *start);
        }
        self.report_reading(at, who, &begun);
        self.update_rebalance(at);
        self.poll_soon(at, who);
    }

    pub(super) fn fetch_offsets(&mut self, at: Micros, who: ConsumerId) {
        let Some(consumer) = self.consumer(who) else { return };
        let parts: Vec<PartId> = consumer.claims.iter().filter(|claim| !claim.ready).map(|claim| claim.part).collect();
        if !parts.is_empty() && consumer.inner.connected {
            self.send_request(at, who, Rc::new(CoordinatorRequest::Offsets(parts)));
        }
    }
}
