//! The coordinator's timers. A `Timer` is a key, such as “the session of member A”, and has at most
//! one deadline: scheduling it again replaces the old one.

use super::types::Timer;
use derive_where::derive_where;
use sim::Micros;
use std::collections::BTreeMap;

#[derive(Clone, Debug, Default)]
#[derive_where(Hash)]
pub struct Timers {
    entries: BTreeMap<Timer, Entry>,
    /// Counts scheduled timers, so that timers with the same deadline fire in FIFO order.
    next_sequence: u64,
    /// The earliest deadline in `entries`. The simulation asks for it before every event, which is
    /// far more often than a timer changes.
    #[derive_where(skip)]
    earliest: Option<Micros>,
}

#[derive(Clone, Debug, Hash)]
struct Entry {
    at: Micros,
    sequence: u64,
    epoch: i32,
}

/// A timer whose deadline has come.
#[derive(Debug, PartialEq, Eq)]
pub struct Expired {
    pub at: Micros,
    pub timer: Timer,
    /// The epoch that was given to `schedule_in_epoch`, or else 0.
    pub epoch: i32,
}

impl Timers {
    pub fn schedule(&mut self, at: Micros, timer: Timer) {
        self.schedule_in_epoch(at, timer, 0);
    }

    /// Schedules a timer that is valid only while its member has this epoch. The caller checks that
    /// when the timer has expired.
    pub fn schedule_in_epoch(&mut self, at: Micros, timer: Timer, epoch: i32) {
        let sequence = self.next_sequence;
        self.next_sequence += 1;
        self.cancel(&timer);
        self.entries.insert(timer, Entry { at, sequence, epoch });
        self.earliest = Some(self.earliest.map_or(at, |earliest| earliest.min(at)));
    }

    pub fn cancel(&mut self, timer: &Timer) {
        let Some(removed) = self.entries.remove(timer) else { return };
        if self.earliest == Some(removed.at) {
            self.earliest = self.entries.values().map(|entry| entry.at).min();
        }
    }

    /// When the next timer is due.
    pub fn due(&self) -> Option<Micros> {
        self.earliest
    }

    /// Removes the next timer if it is due at `now`.
    pub fn pop(&mut self, now: Micros) -> Option<Expired> {
        let (timer, entry) =
            self.entries.iter().min_by_key(|(_, entry)| (entry.at, entry.sequence))?;
        if entry.at > now {
            return None;
        }
        let expired = Expired { at: entry.at, timer: timer.clone(), epoch: entry.epoch };
        self.cancel(&expired.timer);
        Some(expired)
    }

    /// Shifts all timers back by `by`, so that the clock can be reset to 0 after the group has
    /// formed.
    pub fn rebase(&mut self, by: Micros) {
        for entry in self.entries.values_mut() {
            entry.at = entry.at.saturating_sub(by);
        }
        self.earliest = self.earliest.map(|at| at.saturating_sub(by));
    }

    /// When the given timer is due; `None` if it is not scheduled.
    pub fn deadline(&self, timer: &Timer) -> Option<Micros> {
        self.entries.get(timer).map(|entry| entry.at)
    }
}
