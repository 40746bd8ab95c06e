//! Transactions: the result of a record counts only when the coordinator accepts the commit of its
//! offset.

use super::commits::CommitCall;
use super::{Consumer, Work};
use crate::system::Context;
use crate::system::report::ConsumerReport;
use crate::types::{ConsumerId, PartId};
use sim::{Micros, SECOND};
use std::ops::Range;

/// `transaction.timeout.ms`, which counts from a transaction's first result.
const TIMEOUT: Micros = 60 * SECOND;

/// A result that a consumer has written in a transaction which is not committed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct OpenResult {
    work: Work,
    written: Micros,
}

impl Consumer {
    pub(in crate::system) fn has_open_results(&self) -> bool {
        !self.open_results.is_empty()
    }

    pub(super) fn add_to_transaction(&mut self, work: Work, now: Micros) {
        // A consumer that reads an offset again has aborted the transaction in which it read that
        // offset before.
        self.open_results
            .retain(|it| it.work.job.part != work.job.part || it.work.job.offset < work.job.offset);
        self.open_results.push(OpenResult { work, written: now });
    }

    pub(super) fn has_transaction_expired(&self, now: Micros) -> bool {
        self.open_results
            .iter()
            .any(|it| it.written > self.process.batch_polled && it.written + TIMEOUT < now)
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

    /// The results of the consumer `by` for these offsets count now. Any other results up to their
    /// end are aborted.
    pub(super) fn settle_results(
        &mut self,
        by: ConsumerId,
        part: PartId,
        offsets: Range<u64>,
        cx: &mut Context,
    ) {
        for result in std::mem::take(&mut self.open_results) {
            let job = result.work.job;
            if job.part != part || job.offset >= offsets.end {
                self.open_results.push(result);
            } else if by == self.id && offsets.contains(&job.offset) {
                self.report(ConsumerReport::ResultCommitted(result.work), cx);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::picture::tests::world;
    use crate::settings::Action;

    #[test]
    fn each_result_counts_once_where_plain_commits_repeat_some() {
        for assignor in ["range", "cooperative-sticky", "uniform"] {
            for work in ["inline", "worker"] {
                let stats = |commit| {
                    let load = [("rate", "30"), ("span", "8"), ("session", "6")];
                    let chosen = [("commit", commit), ("assignor", assignor), ("work", work)];
                    let faults = [
                        (4.3, Action::Crash(1)),
                        (5.1, Action::Hang(2, 12)),
                        (14.0, Action::Start(1)),
                    ];
                    world(&[load, chosen].concat(), &faults, 70.0).observer.stats
                };
                assert!(stats("after").again > 0, "{assignor}, {work}");
                let stats = stats("transaction");
                assert_eq!(
                    (stats.processed, stats.again, stats.skipped),
                    (stats.produced, 0, 0),
                    "{assignor}, {work}"
                );
            }
        }
    }
}
