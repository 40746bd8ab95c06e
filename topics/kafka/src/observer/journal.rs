//! What consumers did with each record, for the pictures that follow single records. Only short
//! runs are covered.

use crate::types::{ConsumerId, FetchedRecord, RecordId};
use sim::Micros;
use std::rc::Rc;

const MAX_ATTEMPTS: usize = 128;
const MAX_BATCHES: usize = 256;

/// A finished attempt to process a record.
#[derive(Clone, Copy)]
pub struct Attempt {
    pub who: ConsumerId,
    pub fetched: FetchedRecord,
    pub at: Micros,
}

/// The records that one poll has returned.
#[derive(Clone, Copy)]
pub struct Batch {
    pub who: ConsumerId,
    /// The offset of the first record.
    pub start: u64,
    /// The offset after the last record.
    pub end: u64,
    pub records: u64,
    first_record: RecordId,
    /// Whether an earlier batch began with the same record, and was as long.
    pub is_repeat: bool,
    pub polled: Micros,
    /// When the consumer last finished a record, before its next batch.
    pub last_attempt: Micros,
}

#[derive(Clone, Default)]
pub struct Journal {
    pub attempts: Rc<Vec<Attempt>>,
    pub batches: Rc<Vec<Batch>>,
    /// When the producers last went on after a pause, or 0.
    pub producers_resumed: Micros,
}

impl Journal {
    /// Whether `attempts` has every attempt of the run.
    pub fn is_complete(&self) -> bool {
        self.attempts.len() < MAX_ATTEMPTS
    }

    pub fn has_all_batches(&self) -> bool {
        self.batches.len() < MAX_BATCHES
    }

    pub(super) fn add_attempt(&mut self, who: ConsumerId, fetched: FetchedRecord, at: Micros) {
        if self.has_all_batches()
            && let Some(batch) =
                Rc::make_mut(&mut self.batches).iter_mut().rfind(|batch| batch.who == who)
        {
            batch.last_attempt = at;
        }
        if self.is_complete() {
            Rc::make_mut(&mut self.attempts).push(Attempt { who, fetched, at });
        }
    }

    pub(super) fn add_batch(
        &mut self,
        at: Micros,
        who: ConsumerId,
        first: FetchedRecord,
        end: u64,
        records: u64,
    ) {
        if self.has_all_batches() {
            let is_repeat = self
                .batches
                .iter()
                .any(|earlier| earlier.first_record == first.record && earlier.records == records);
            Rc::make_mut(&mut self.batches).push(Batch {
                who,
                start: first.offset,
                end,
                records,
                first_record: first.record,
                is_repeat,
                polled: at,
                last_attempt: at,
            });
        }
    }
}
