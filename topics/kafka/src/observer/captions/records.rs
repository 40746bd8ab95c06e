//! What goes wrong with records, at producers and at consumers.

use crate::observer::Observation;
use crate::subjects;
use crate::system::consumer::MAX_ATTEMPTS;
use crate::types::{ConsumerId, FetchedRecord, PartitionId, ProducerId};
use explainer::words::count;
use explainer::{Percent, Tone};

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

    pub(in crate::observer) fn caption_skipped(
        &mut self,
        who: ConsumerId,
        partition: PartitionId,
        first: u64,
        n: usize,
    ) {
        let why = match self.has_no_commit(partition) {
            true => "The group has no committed offset there, auto.offset.reset is latest",
            false => "They were committed before they were processed",
        };
        let text = format!(
            "They are in {}, from offset {first} on. {why}, and C{} begins after them.",
            self.naming().partition_name(partition),
            who.number()
        );
        self.add_event(
            format!("{} will never be processed", count(n, "record")),
            text,
            Tone::Bad,
            Some(subjects::partition(partition)),
        );
    }

    pub(in crate::observer) fn caption_blocked(&mut self, who: ConsumerId, next: FetchedRecord) {
        let text = format!(
            "It tries this record again every second, and processes no other record of {} or of \
             its other partitions.",
            self.naming().partition_name(next.partition)
        );
        let head = format!(
            "C{} cannot process offset {} of {}",
            who.number(),
            next.offset,
            self.naming().partition_name(next.partition)
        );
        self.add_event(head, text, Tone::Bad, Some(subjects::partition(next.partition)));
    }

    pub(in crate::observer) fn caption_failed(
        &mut self,
        who: ConsumerId,
        next: FetchedRecord,
        failed: u8,
        to: Option<PartitionId>,
    ) {
        if !self.is_group_small() || self.system.settings.poison_share > Percent(10) {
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
            next.offset,
            self.naming().partition_name(next.partition)
        );
        self.add_event(head, text, Tone::Warn, Some(subjects::partition(next.partition)));
    }

    /// Reports that a partition has too few in-sync replicas.
    pub(in crate::observer) fn caption_too_few_in_sync(
        &mut self,
        id: ProducerId,
        partition: PartitionId,
    ) {
        let it = self.system.cluster.partition(partition);
        let text = format!(
            "{} has {} in sync, and min.insync.replicas is {}: NOT_ENOUGH_REPLICAS. The producer \
             tries again for 120 s.",
            self.naming().partition_name(partition),
            count(it.isr.len(), "replica"),
            it.min_isr,
        );
        self.add_event(
            format!("P{}’s records are refused", id.number()),
            text,
            Tone::Warn,
            Some(subjects::partition(partition)),
        );
    }

    /// Reports that a producer resent records that were already in the log.
    pub(in crate::observer) fn caption_retried(
        &mut self,
        id: ProducerId,
        partition: PartitionId,
        copies: u64,
        known: usize,
    ) {
        let name = self.naming().partition_name(partition);
        let number = id.number();
        let (head, text, tone) = match copies {
            0 => (
                format!("P{number}’s retries are recognised"),
                format!(
                    "{} had reached {name}, and only the answer was lost. The leader recognises a \
                     retry by its sequence number.",
                    count(known, "record")
                ),
                Tone::Plain,
            ),
            n => (
                format!(
                    "P{number}’s retries leave {}",
                    if n == 1 { "a duplicate".into() } else { format!("{n} duplicates") }
                ),
                format!(
                    "The records had reached {name}, and only the answer was lost. The leader \
                     appends them again."
                ),
                Tone::Bad,
            ),
        };
        self.add_event(head, text, tone, Some(subjects::partition(partition)));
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
