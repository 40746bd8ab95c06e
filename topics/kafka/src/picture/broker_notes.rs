//! The notes (the sentence under the picture) on brokers that fail: what the cluster waits for, and
//! what the failure has cost. Each method returns `None` if its note does not apply, and
//! `note_priority.rs` chooses among them.

use super::notes::{About, Note, note, note_text};
use super::{Extra, Picture};
use explainer::words::count;

const WRITES_REFUSED: &str = "Writes with acks=all are refused.";

impl Picture<'_> {
    /// The note after the user has crashed or repaired a broker, which `verb` describes.
    pub(super) fn note_on_broker_action(&self, number: u32, verb: &str) -> Option<Note> {
        let lost = self.world.observer.stats.lost;
        let detail = if lost > 0 {
            format!("Lost so far: {}.", count(lost, "record"))
        } else if self.rows.iter().any(|(id, _)| self.world.refuses_writes(*id)) {
            WRITES_REFUSED.into()
        } else {
            self.controller_wait().unwrap_or_default()
        };
        note(&format!("Broker B{number} {verb}."), &detail, None)
    }

    /// Says how long the controller will still consider a crashed broker alive, if there is one.
    fn controller_wait(&self) -> Option<String> {
        let brokers = self.world.cluster().brokers.iter();
        let unnoticed = brokers.filter(|broker| broker.registered && !broker.serving);
        let last_crash = unnoticed.map(|broker| broker.since).max()?;
        let noticed_at = last_crash + self.world.settings().broker_session_timeout.micros();
        Some(format!("Kafka notices the crash in {} s.", self.seconds_until(noticed_at)))
    }

    /// The note on the worst present trouble with brokers.
    pub(super) fn note_on_brokers(&self) -> Option<Note> {
        let world = self.world;
        let wait = self.controller_wait();

        let mut leaderless =
            self.rows.iter().filter(|(id, _)| world.cluster().leader(*id).is_none());
        if let Some((id, _)) = leaderless.next() {
            let head = match 1 + leaderless.count() {
                1 => format!("No leader serves {}.", self.partition_label(*id)),
                offline => format!("No leader serves {offline} of these partitions."),
            };
            let detail = wait.as_deref().unwrap_or("Nobody can write there, or read.");
            return note(&head, detail, Some(About::Waiting(*id)));
        }

        if let Some((_, partition)) = self.rows.iter().find(|(id, _)| world.refuses_writes(*id)) {
            let short = format!(
                "{} in sync; min.insync.replicas is {}.",
                partition.isr.len(),
                world.settings().min_in_sync
            );
            let long = format!("NOT_ENOUGH_REPLICAS: {short}");
            return Some(Note::plain(note_text(WRITES_REFUSED, &long).or(&short)));
        }

        if self.rows.iter().any(|(_, partition)| partition.is_under_min_isr()) {
            return note("Too few replicas are in sync.", "Consumers get no new records.", None);
        }
        note("A broker has crashed.", &wait?, None)
    }

    /// The note on records that failures have lost or duplicated.
    pub(super) fn note_on_damage(&self) -> Option<Note> {
        let stats = &self.world.observer.stats;
        if stats.lost > 0 {
            let head = format!("The brokers have lost {}.", count(stats.lost, "record"));
            note(&head, "The producers do not know.", None)
        } else if stats.copies > 0 && self.shows(Extra::Brokers) {
            note(&format!("Retries have left {}.", count(stats.copies, "duplicate")), "", None)
        } else {
            None
        }
    }
}
