//! Notes on what a run has come to, so that its last frame still shows the consequence of a setting
//! or an action.

use super::notes::{Note, note_text};
use super::{Extra, Picture};
use crate::wording::length;
use explainer::words::{count, duration, number};

impl Picture<'_> {
    /// Batches outlast `max.poll.interval.ms`, or would have if the backlog had gone on growing.
    pub(super) fn on_slow_batches(&self) -> Option<Note> {
        let world = self.world;
        let settings = world.settings();
        let head = match world.observer.poll_timeouts {
            _ if !settings.is_full_batch_too_slow() => return None,
            0 if world.producers_stopped().and(world.overload()).is_none() => return None,
            0 => "A backlog will cause poll timeouts.".into(),
            timeouts => format!("Slow batches: {}.", count(timeouts, "poll timeout")),
        };
        let batch = duration(settings.full_batch_time());
        let limit = duration(settings.max_poll_interval.micros());
        let long = format!("A full batch takes {batch}; max.poll.interval.ms allows {limit}.");
        Some(Note::plain(
            note_text(&head, &long)
                .or(&format!("A full batch takes {batch}; the limit is {limit}.")),
        ))
    }

    pub(super) fn on_poll_timeouts(&self) -> Option<Note> {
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
    pub(super) fn on_outcome(&self) -> Option<Note> {
        let world = self.world;
        if world.producers_stopped().is_none() && self.at < world.system.producers.until {
            return None;
        }
        let longest = world.pauses(0, self.at).longest;
        let head = if world.observer.stats.lost > 0 {
            format!("The brokers have lost {}.", count(world.observer.stats.lost, "record"))
        } else if longest > 0 && !self.shows(Extra::Keys) {
            let peak = world.observer.stats.lag.iter().map(|(_, lag)| *lag).max()?;
            format!("Longest pause {}, peak lag {}.", length(longest), number(peak))
        } else {
            return None;
        };
        Some(self.with_costs(&head))
    }

    fn with_costs(&self, head: &str) -> Note {
        let rebalances = count(self.world.observer.rebalances_since(0), "rebalance");
        let repeats = count(self.world.observer.stats.again, "record");
        Note::plain(note_text(head, &format!("{rebalances}, {repeats} processed twice.")))
    }
}
