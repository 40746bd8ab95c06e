//! Transactions: the result of a record counts only when the coordinator accepts the commit of its offset.

use crate::commits::CommitCall;
use crate::types::{ConsumerId, FetchedRecord, PartId, Record};
use crate::world::World;
use sim::{Micros, SECOND};

/// `transaction.timeout.ms`, which counts from a transaction's first result.
const TIMEOUT: Micros = 60 * SECOND;

/// A result that a consumer has written in a transaction which is not committed.
#[derive(Clone, Copy, Hash)]
pub struct OpenResult {
    who: ConsumerId,
    job: FetchedRecord,
    record: Record,
    written: Micros,
}

impl World {
    pub(super) fn add_to_transaction(&mut self, at: Micros, who: ConsumerId, job: FetchedRecord, record: Record) {
        // A consumer that reads an offset again has aborted the transaction in which it read that offset before.
        self.open_results.retain(|it| (it.who, it.job.part) != (who, job.part) || it.job.offset < job.offset);
        self.open_results.push(OpenResult { who, job, record, written: at });
    }

    pub(super) fn has_transaction_expired(&self, at: Micros, who: ConsumerId) -> bool {
        let polled = self.consumer(who).map_or(0, |it| it.inner.batch_polled);
        self.open_results.iter().any(|it| it.who == who && it.written > polled && it.written + TIMEOUT < at)
    }

    pub(super) fn abort_transaction(&mut self, who: ConsumerId) {
        self.open_results.retain(|it| it.who != who);
    }

    /// Commits a worker thread's finished batch again, because a rebalance may have made its commit fail.
    pub(super) fn retry_transaction(&mut self, at: Micros, who: ConsumerId) {
        let is_finished = self.consumer(who).is_some_and(|it| it.unprocessed.is_empty());
        if is_finished && !self.processes_in_poll_loop() && self.open_results.iter().any(|it| it.who == who) {
            self.commit(at, who, CommitCall::Async);
        }
    }

    /// Commits a consumer's results for these offsets. Any other results up to their end are aborted.
    pub(super) fn commit_results(&mut self, at: Micros, who: ConsumerId, part: PartId, offsets: std::ops::Range<u64>) {
        for result in std::mem::take(&mut self.open_results) {
            if result.job.part != part || result.job.offset >= offsets.end {
                self.open_results.push(result);
            } else if result.who == who && offsets.contains(&result.job.offset) {
                self.count_processed(at, who, result.job, result.record);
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
                    let faults = [(4.3, Action::Crash(1)), (5.1, Action::Hang(2, 12)), (14.0, Action::Start(1))];
                    world(&[load, chosen].concat(), &faults, 70.0).stats
                };
                assert!(stats("after").again > 0, "{assignor}, {work}");
                let stats = stats("transaction");
                assert_eq!((stats.processed, stats.again, stats.skipped), (stats.produced, 0, 0), "{assignor}, {work}");
            }
        }
    }
}
