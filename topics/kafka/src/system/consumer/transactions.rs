//! Transactions: the result of a record counts only when the coordinator accepts the commit of its
//! offset. Until then the result is *open*. If the consumer crashes and another one processes the
//! record again, only one of the two results ever counts.

use super::commits::CommitCall;
use super::{Consumer, Work};
use crate::system::Context;
use crate::system::report::ConsumerReport;
use crate::types::{ConsumerId, PartitionId};
use sim::{Micros, SECOND};
use std::ops::Range;

/// `transaction.timeout.ms`, which counts from a transaction's first result.
const TIMEOUT: Micros = 60 * SECOND;

/// A result that a consumer has written in a transaction which is not committed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct OpenResult {
    work: Work,
    written_at: Micros,
}

impl Consumer {
    pub(in crate::system) fn has_open_results(&self) -> bool {
        !self.open_results.is_empty()
    }

    pub(super) fn add_to_transaction(&mut self, work: Work, now: Micros) {
        // A consumer that reads an offset again has aborted the transaction in which it read that
        // offset before.
        self.open_results.retain(|result| {
            let earlier = result.work.fetched;
            earlier.partition != work.fetched.partition || earlier.offset < work.fetched.offset
        });
        self.open_results.push(OpenResult { work, written_at: now });
    }

    /// Whether the transaction of the latest batch has been open for too long.
    pub(super) fn has_transaction_expired(&self, now: Micros) -> bool {
        self.open_results.iter().any(|result| {
            let is_of_latest_batch = result.written_at > self.process.batch_polled;
            is_of_latest_batch && result.written_at + TIMEOUT < now
        })
    }

    /// Commits a worker thread's finished batch again, because a rebalance may have made its commit
    /// fail.
    pub(super) fn retry_transaction(&mut self, cx: &mut Context) {
        if self.unprocessed.is_empty()
            && !cx.settings.processes_in_poll_loop()
            && self.has_open_results()
        {
            self.commit(CommitCall::Async, cx);
        }
    }

    /// The consumer `by` has committed these offsets, so its results for them count now. All other
    /// open results up to the end of `offsets` are aborted.
    pub(super) fn settle_results(
        &mut self,
        by: ConsumerId,
        partition: PartitionId,
        offsets: Range<u64>,
        cx: &mut Context,
    ) {
        for result in std::mem::take(&mut self.open_results) {
            let fetched = result.work.fetched;
            if fetched.partition != partition || fetched.offset >= offsets.end {
                self.open_results.push(result);
            } else if by == self.id && offsets.contains(&fetched.offset) {
                self.report(ConsumerReport::ResultCommitted(result.work), cx);
            }
        }
    }
}
