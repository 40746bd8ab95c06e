//! The notes (the sentences under the picture) that sum up a run, so that its last frame still
//! shows the consequence of a setting or an action. Each is `None` if it does not apply.

use super::notes::{Note, note_text};
use super::{Extra, Picture};
use crate::wording::length;
use explainer::words::{count, duration, number};

impl Picture<'_> {
    /// Batches outlast `max.poll.interval.ms`, or would have if the backlog had gone on growing.
    pub(super) fn note_on_slow_batches(&self) -> Option<Note> {
        let world = self.world;
        let settings = world.settings();
        if !settings.is_full_batch_too_slow() {
            return None;
        }
        let timeouts = world.observer.poll_timeouts;
        let head = if timeouts > 0 {
            format!("Slow batches: {}.", count(timeouts, "poll timeout"))
        } else if world.producers_stopped().is_some() && world.overload().is_some() {
            "A backlog will cause poll timeouts.".into()
        } else {
            return None;
        };

        let batch = duration(settings.full_batch_time());
        let limit = duration(settings.max_poll_interval.micros());
        let long = format!("A full batch takes {batch}, but must take less than {limit}.");
        let short = format!("A batch of {batch} is not under {limit}.");
        Some(Note::plain(note_text(&head, &long).or(&short)))
    }

    /// Counts the poll timeouts, once the producers have stopped.
    pub(super) fn note_on_poll_timeouts(&self) -> Option<Note> {
        self.world.producers_stopped()?;
        match self.world.observer.poll_timeouts {
            0 => None,
            1 => Some(self.with_costs("A consumer missed its poll deadline.")),
            timeouts => Some(
                self.with_costs(&format!("Consumers missed {} poll deadlines.", number(timeouts))),
            ),
        }
    }

    /// Sums up a run in which something has stopped a partition.
    pub(super) fn note_on_outcome(&self) -> Option<Note> {
        let world = self.world;
        if world.producers_stopped().is_none() && self.at < world.system.producers.until {
            return None;
        }
        let longest = world.pauses(0, self.at).longest;
        let head = if world.observer.stats.lost > 0 {
            format!("The brokers have lost {}.", count(world.observer.stats.lost, "record"))
        } else if longest > 0 && !self.shows(Extra::Keys) {
            let peak = world.observer.lag.peak.lag;
            format!("Longest pause {}, peak lag {}.", length(longest), number(peak))
        } else {
            return None;
        };
        Some(self.with_costs(&head))
    }

    /// A note whose detail counts the rebalances and the repeated records.
    fn with_costs(&self, head: &str) -> Note {
        let rebalances = count(self.world.observer.rebalances_since(0), "rebalance");
        let repeats = count(self.world.observer.stats.again, "record");
        Note::plain(note_text(head, &format!("{rebalances}, {repeats} processed twice.")))
    }
}
