//! Captions for what goes wrong with records: consumers repeat them, skip them or fail to process
//! them, and producers have to retry them or give them up.

use crate::observer::Observation;
use crate::subjects;
use crate::system::consumer::{Claim, MAX_ATTEMPTS};
use crate::types::{ConsumerId, FetchedRecord, PartitionId, ProducerId, Start};
use explainer::words::count;
use explainer::{Percent, Tone};

/// With a larger share of records that cannot be processed, their failures get no events.
const MAX_REPORTED_POISON_SHARE: Percent = Percent(10);

impl Observation<'_> {
    pub(in crate::observer) fn caption_repeat(
        &mut self,
        who: ConsumerId,
        first: FetchedRecord,
        why: &str,
    ) {
        let text = format!(
            "It begins at offset {} of {}: {why}.",
            first.offset,
            self.naming().partition_name(first.partition)
        );
        let head = format!("C{} processes records again", who.number());
        self.add_event(head, text, Tone::Warn, Some(subjects::partition(first.partition)));
    }

    /// Reports that `who` begins behind `records` unprocessed records, from the offset `first` on.
    pub(in crate::observer) fn caption_skipped(
        &mut self,
        who: ConsumerId,
        claim: &Claim,
        first: u64,
        records: u64,
    ) {
        let partition = claim.partition;
        let why = if claim.start == Start::Reset {
            "The group has no committed offset there, auto.offset.reset is latest"
        } else {
            "They were committed before they were processed"
        };
        let text = format!(
            "They are in {}, from offset {first} on. {why}, and C{} begins after them.",
            self.naming().partition_name(partition),
            who.number()
        );
        self.add_event(
            format!("{} will never be processed", count(records, "record")),
            text,
            Tone::Bad,
            Some(subjects::partition(partition)),
        );
    }

    /// Reports that a consumer is stuck at a record that fails every time.
    pub(in crate::observer) fn caption_blocked(&mut self, who: ConsumerId, record: FetchedRecord) {
        let text = format!(
            "It tries this record again every second, and processes no other record of {} or of \
             its other partitions.",
            self.naming().partition_name(record.partition)
        );
        let head = format!(
            "C{} cannot process offset {} of {}",
            who.number(),
            record.offset,
            self.naming().partition_name(record.partition)
        );
        self.add_event(head, text, Tone::Bad, Some(subjects::partition(record.partition)));
    }

    /// Reports that a record has failed for the `failed`th time, and goes `to` a partition of the
    /// retry or dead-letter topic. Without one, it is skipped.
    pub(in crate::observer) fn caption_failed(
        &mut self,
        who: ConsumerId,
        record: FetchedRecord,
        failed: u8,
        to: Option<PartitionId>,
    ) {
        let are_failures_common = self.system.settings.poison_share > MAX_REPORTED_POISON_SHARE;
        if !self.is_group_small() || are_failures_common {
            return;
        }
        let number = who.number();
        let text = match to {
            Some(to) if failed < MAX_ATTEMPTS => {
                format!(
                    "The record goes to {} to be tried again, and C{number} goes on with the next \
                     one.",
                    self.naming().partition_name(to)
                )
            }
            Some(to) => {
                format!(
                    "The record has failed {failed} times. It goes to {}, where a person has to \
                     look at it.",
                    self.naming().partition_name(to)
                )
            }
            None => format!("C{number} skips this record, and goes on with the next one."),
        };
        let head = format!(
            "C{number} cannot process offset {} of {}",
            record.offset,
            self.naming().partition_name(record.partition)
        );
        self.add_event(head, text, Tone::Warn, Some(subjects::partition(record.partition)));
    }

    /// Reports that a partition has too few in-sync replicas.
    pub(in crate::observer) fn caption_too_few_in_sync(
        &mut self,
        id: ProducerId,
        partition: PartitionId,
    ) {
        let state = self.system.cluster.partition(partition);
        let text = format!(
            "{} has {} in sync, and min.insync.replicas is {}: NOT_ENOUGH_REPLICAS. The producer \
             tries again for 120 s.",
            self.naming().partition_name(partition),
            count(state.isr.len(), "replica"),
            state.min_isr,
        );
        self.add_event(
            format!("P{}’s records are refused", id.number()),
            text,
            Tone::Warn,
            Some(subjects::partition(partition)),
        );
    }

    /// Reports that a producer resent records that were already in the log. The leader has appended
    /// `copies` of them again, and has `recognised` the others as duplicates.
    pub(in crate::observer) fn caption_retried(
        &mut self,
        id: ProducerId,
        partition: PartitionId,
        copies: u64,
        recognised: u64,
    ) {
        let name = self.naming().partition_name(partition);
        let number = id.number();
        let subject = Some(subjects::partition(partition));

        if copies == 0 {
            let text = format!(
                "{} had reached {name}, and only the answer was lost. The leader recognises a \
                 retry by its sequence number.",
                count(recognised, "record")
            );
            self.add_event(
                format!("P{number}’s retries are recognised"),
                text,
                Tone::Plain,
                subject,
            );
        } else {
            let duplicates =
                if copies == 1 { "a duplicate".into() } else { count(copies, "duplicate") };
            let text = format!(
                "The records had reached {name}, and only the answer was lost. The leader appends \
                 them again."
            );
            self.add_event(
                format!("P{number}’s retries leave {duplicates}"),
                text,
                Tone::Bad,
                subject,
            );
        }
    }

    pub(in crate::observer) fn caption_given_up(&mut self, id: ProducerId, partition: PartitionId) {
        let text = format!(
            "A record for {} was not acknowledged within 120 s (delivery.timeout), so the \
             producer drops it with a TimeoutException.",
            self.naming().partition_name(partition)
        );
        self.add_event(
            format!("P{} gives records up", id.number()),
            text,
            Tone::Bad,
            Some(subjects::producer(id)),
        );
    }
}
