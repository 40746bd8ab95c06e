//! What goes wrong with records, at producers and at consumers.

use crate::observer::Observation;
use crate::subjects::{partition, producer};
use crate::system::consumer::MAX_ATTEMPTS;
use crate::types::{ConsumerId, FetchedRecord, PartId, ProducerId};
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
            self.naming().part_name(first.part)
        );
        let head = format!("C{} processes records again", who + 1);
        self.add_event(head, text, Tone::Warn, Some(partition(first.part)));
    }

    pub(in crate::observer) fn caption_skipped(
        &mut self,
        who: ConsumerId,
        part: PartId,
        first: u64,
        n: usize,
    ) {
        let why = match self.has_no_commit(part) {
            true => "The group has no committed offset there, auto.offset.reset is latest",
            false => "They were committed before they were processed",
        };
        let text = format!(
            "They are in {}, from offset {first} on. {why}, and C{} begins after them.",
            self.naming().part_name(part),
            who + 1
        );
        self.add_event(
            format!("{} will never be processed", count(n, "record")),
            text,
            Tone::Bad,
            Some(partition(part)),
        );
    }

    pub(in crate::observer) fn caption_blocked(&mut self, who: ConsumerId, next: FetchedRecord) {
        let text = format!(
            "It tries this record again every second, and processes no other record of {} or of \
             its other partitions.",
            self.naming().part_name(next.part)
        );
        let head = format!(
            "C{} cannot process offset {} of {}",
            who + 1,
            next.offset,
            self.naming().part_name(next.part)
        );
        self.add_event(head, text, Tone::Bad, Some(partition(next.part)));
    }

    pub(in crate::observer) fn caption_failed(
        &mut self,
        who: ConsumerId,
        next: FetchedRecord,
        failed: u8,
        to: Option<PartId>,
    ) {
        if !self.is_group_small() || self.system.settings.poison_share > Percent(10) {
            return;
        }
        let number = who + 1;
        let text = match to {
            Some(to) if failed < MAX_ATTEMPTS => {
                format!(
                    "The record goes to {} to be tried again, and C{number} goes on with the next \
                     one.",
                    self.naming().part_name(to)
                )
            }
            Some(to) => {
                format!(
                    "The record has failed {failed} times. It goes to {}, where a person has to \
                     look at it.",
                    self.naming().part_name(to)
                )
            }
            None => format!("C{number} skips this record, and goes on with the next one."),
        };
        let head = format!(
            "C{number} cannot process offset {} of {}",
            next.offset,
            self.naming().part_name(next.part)
        );
        self.add_event(head, text, Tone::Warn, Some(partition(next.part)));
    }

    /// Reports that a partition has too few in-sync replicas.
    pub(in crate::observer) fn caption_too_few_in_sync(&mut self, id: ProducerId, part: PartId) {
        let it = self.system.cluster.partition(part);
        let text = format!(
            "{} has {} in sync, and min.insync.replicas is {}: NOT_ENOUGH_REPLICAS. The producer \
             tries again for 120 s.",
            self.naming().part_name(part),
            count(it.isr.len(), "replica"),
            it.min_isr,
        );
        self.add_event(
            format!("P{}’s records are refused", u32::from(id) + 1),
            text,
            Tone::Warn,
            Some(partition(part)),
        );
    }

    /// Reports that a producer resent records that were already in the log.
    pub(in crate::observer) fn caption_retried(
        &mut self,
        id: ProducerId,
        part: PartId,
        copies: u64,
        known: usize,
    ) {
        let name = self.naming().part_name(part);
        let number = u32::from(id) + 1;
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
        self.add_event(head, text, tone, Some(partition(part)));
    }

    pub(in crate::observer) fn caption_given_up(&mut self, id: ProducerId, part: PartId) {
        let text = format!(
            "A record for {} was not acknowledged within 120 s (delivery.timeout), so the \
             producer drops it with a TimeoutException.",
            self.naming().part_name(part)
        );
        self.add_event(
            format!("P{} gives records up", u32::from(id) + 1),
            text,
            Tone::Bad,
            Some(producer(id)),
        );
    }
}
