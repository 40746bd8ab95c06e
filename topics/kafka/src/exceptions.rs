//! The exceptions that Kafka's Java client throws to the application.

use crate::settings::Commit;
use crate::subjects::consumer;
use crate::types::ConsumerId;
use crate::world::World;
use explainer::Tone;
use sim::Micros;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Exception {
    CommitFailed,
    RebalanceInProgress,
    InvalidProducerEpoch,
    FencedInstanceId,
    UnreleasedInstanceId,
}

impl Exception {
    pub fn name(self) -> &'static str {
        match self {
            Exception::CommitFailed => "CommitFailedException",
            Exception::RebalanceInProgress => "RebalanceInProgressException",
            Exception::InvalidProducerEpoch => "InvalidProducerEpochException",
            Exception::FencedInstanceId => "FencedInstanceIdException",
            Exception::UnreleasedInstanceId => "UnreleasedInstanceIdException",
        }
    }
}

impl World {
    /// Commits that fail in a row for one reason share an event.
    pub(super) fn throw_from_commit(&mut self, at: Micros, who: ConsumerId, exception: Exception) {
        self.throw(exception);
        if self.consumer_mut(who).and_then(|it| it.inner.last_exception.replace(exception)) == Some(exception) {
            return;
        }
        let cause = match exception {
            Exception::RebalanceInProgress => "It cannot commit until it has joined again.",
            Exception::InvalidProducerEpoch => "Its transaction has outlasted transaction.timeout.ms.",
            _ => "Its membership is out of date, so it cannot commit.",
        };
        let effect = match self.settings().commit {
            Commit::BeforeBatch if self.processes_in_poll_loop() => "It leaves the batch unprocessed for now.",
            Commit::Transaction => "The batch’s results are aborted, so the work must be done again.",
            _ => "The batch stays uncommitted, and may be processed again.",
        };
        let head = format!("C{}: {}", who + 1, exception.name());
        self.push_event(at, head, format!("{cause} {effect}"), Tone::Warn, Some(consumer(who)));
    }

    pub(super) fn throw(&mut self, exception: Exception) {
        if !self.exceptions.contains(&exception) {
            self.exceptions.push(exception);
        }
    }
}
