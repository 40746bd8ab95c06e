//! Notes on brokers that fail: what the cluster waits for, and what the failure has cost.

use super::notes::{About, Note, note, note_text};
use super::{Extra, Picture};
use explainer::words::count;

const WRITES_REFUSED: &str = "Writes with acks=all are refused.";

impl Picture<'_> {
    pub(super) fn on_broker_action(&self, number: u32, does: &str) -> Option<Note> {
        let detail = match self.world.observer.stats.lost {
            0 if self.rows.iter().any(|(id, _)| self.world.refuses_writes(*id)) => {
                WRITES_REFUSED.into()
            }
            0 => self.controller_wait().unwrap_or_default(),
            lost => format!("Lost so far: {}.", count(lost, "record")),
        };
        note(&format!("Broker B{number} {does}."), &detail, None)
    }

    /// How long the controller still takes a crashed broker for alive.
    fn controller_wait(&self) -> Option<String> {
        let unnoticed =
            self.world.cluster().brokers.iter().filter(|it| it.registered && !it.serving);
        let noticed_at = unnoticed.map(|it| it.since).max()?
            + self.world.settings().broker_session_timeout.micros();
        Some(format!("Kafka notices the crash in {} s.", self.seconds_until(noticed_at)))
    }

    pub(super) fn on_brokers(&self) -> Option<Note> {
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

    pub(super) fn on_damage(&self) -> Option<Note> {
        match (self.world.observer.stats.lost, self.world.observer.stats.copies) {
            (lost @ 1.., _) => note(
                &format!("The brokers have lost {}.", count(lost, "record")),
                "The producers do not know.",
                None,
            ),
            (_, copies @ 1..) if self.shows(Extra::Brokers) => {
                note(&format!("Retries have left {}.", count(copies, "duplicate")), "", None)
            }
            _ => None,
        }
    }
}
