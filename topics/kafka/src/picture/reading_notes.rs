//! The note (the sentence under the picture) when nothing special is going on. It explains how to
//! read the layers that are switched on, or else how the consumers are getting on.

use super::notes::{About, BACKLOG, Note, note, overload_text};
use super::{Extra, Picture};
use crate::types::PartitionId;
use explainer::words::{count, number};

/// The key that the note on keys uses as its example.
const FIRST_KEY: u32 = 1;

impl Picture<'_> {
    pub(super) fn note_on_reading(&self) -> Option<Note> {
        let settings = self.world.settings();
        if self.shows(Extra::Brokers) {
            let detail = "A crown marks it, and a tick a replica in sync.";
            return note("Every partition has a leader.", detail, None);
        }

        if self.shows(Extra::Keys)
            && let Some(record) = self.record_with_first_key()
        {
            let id = self.first_topic_partition_of(FIRST_KEY)?;
            let head = format!("Each new {record} goes to {}.", self.partition_label(id));
            return note(&head, "", Some(About::Waiting(id)));
        }

        if let Some((id, partition)) = self.rows.first() {
            let committed = partition.done_to();
            if self.shows(Extra::CloseUp) && self.is_one_log() {
                let head = format!("Offset {committed} is committed.");
                return note(&head, "A new consumer would begin here.", Some(About::Bookmark));
            }
            if self.shows(Extra::Numbers) {
                let head = format!("The top log’s committed offset is {committed}.");
                let name = self.partition_label(*id);
                return note(&head, &format!("A new consumer of {name} would begin there."), None);
            }
        }

        if settings.keys == 0 && self.shows(Extra::WholeLogs) {
            note("Each batch goes to any partition.", "", None)
        } else if settings.topics > 1 || self.shows(Extra::ShareNote) {
            self.note_on_busiest_consumer()
        } else {
            self.note_on_pace()
        }
    }

    /// What the picture calls a record with the first key.
    fn record_with_first_key(&self) -> Option<&'static str> {
        let world = self.world;
        if world.naming().is_plain() && world.settings().keys > 0 && !world.setup.is_pasted {
            Some("record with key k1")
        } else {
            world.naming().product_of(FIRST_KEY).map(|product| product.name())
        }
    }

    /// The note on the first of the consumers that have the most partitions.
    fn note_on_busiest_consumer(&self) -> Option<Note> {
        let world = self.world;
        let busiest = world.consumers().iter().rev().max_by_key(|who| who.claims.len())?;
        let is_uneven = world.shares().iter().any(|share| share + 1 < busiest.claims.len());
        let detail = if world.consumers().len() == 1 {
            "That is all of them."
        } else if is_uneven && world.favours_first_consumers() && !world.setup.is_pasted {
            "Range assigns each topic separately."
        } else {
            "Nobody has more."
        };

        let share = count(busiest.claims.len(), "partition");
        let head = format!("{} reads {share}.", self.consumer_name(busiest.id));
        note(&head, detail, Some(About::Consumer(busiest.id)))
    }

    /// Says whether the consumers keep up, judging by the partition where most records wait.
    fn note_on_pace(&self) -> Option<Note> {
        let world = self.world;
        let id = world.cluster().consumed_partitions().max_by_key(|id| world.waiting_in(*id))?;
        let reader = self.consumer_name(world.partition(id)?.holder().reader()?);
        if world.waiting_in(id) >= BACKLOG {
            return self.note_on_backlog(id, &reader);
        }

        let keyless = self.keyless().len();
        if keyless > 0 {
            let head = format!("No key goes to {} of the partitions.", number(keyless));
            let detail = format!("The records have only {}.", count(world.settings().keys, "key"));
            note(&head, &detail, None)
        } else if self.rows.len() == 1 {
            let detail = format!("{reader} reads from left to right.");
            note("New records go to the end.", &detail, Some(About::EndOfLog))
        } else {
            let detail = "Each reads at its own pace.";
            note("Every partition has one consumer.", detail, Some(About::ReadHead))
        }
    }

    fn note_on_backlog(&self, id: PartitionId, reader: &str) -> Option<Note> {
        let head = format!("{reader} is behind.");
        if let Some(overload) = self.world.overload()
            && overload.round_trip.is_some()
        {
            return Some(Note::plain(overload_text(&head, overload)));
        }
        let log = if self.rows.len() == 1 { "the log".into() } else { self.partition_label(id) };
        let records = count(self.world.waiting_in(id), "record");
        note(&head, &format!("{records} wait in {log}."), Some(About::Waiting(id)))
    }
}
