//! The coordinator's timers, one for each key: scheduling a key again replaces its timer.

use super::types::Timer;
use sim::Micros;
use std::collections::BTreeMap;

#[derive(Clone, Debug, Default, Hash)]
pub struct Timers {
    entries: BTreeMap<Timer, Entry>,
    /// Counts scheduled timers, so that timers with the same deadline fire in FIFO order.
    scheduled: u64,
}

#[derive(Clone, Debug, Hash)]
struct Entry {
    at: Micros,
    place: u64,
    /// The member's epoch when the timer was scheduled, for timers that are valid only in this
    /// epoch.
    epoch: i32,
}

impl Timers {
    pub fn schedule(&mut self, at: Micros, timer: Timer, epoch: i32) {
        let place = self.scheduled;
        self.scheduled += 1;
        self.entries.insert(timer, Entry { at, place, epoch });
    }

    pub fn cancel(&mut self, timer: &Timer) {
        self.entries.remove(timer);
    }

    /// When the next timer is due.
    pub fn due(&self) -> Option<Micros> {
        self.entries.values().map(|entry| entry.at).min()
    }

    /// Removes the next timer if it is due at `now`. Returns when it was due, its key, and its
    /// epoch.
    pub fn pop(&mut self, now: Micros) -> Option<(Micros, Timer, i32)> {
        let next = self.entries.iter().min_by_key(|(_, entry)| (entry.at, entry.place));
        let timer = next.filter(|(_, entry)| entry.at <= now)?.0.clone();
        let entry = self.entries.remove(&timer)?;
        Some((entry.at, timer, entry.epoch))
    }

    /// Shifts all timers back by `by`, so that the clock can be reset to 0 after the group has
    /// formed.
    pub fn rebase(&mut self, by: Micros) {
        self.entries.values_mut().for_each(|entry| entry.at = entry.at.saturating_sub(by));
    }

    /// When the given timer is due; `None`: it is not scheduled.
    pub fn at(&self, timer: &Timer) -> Option<Micros> {
        self.entries.get(timer).map(|entry| entry.at)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_scheduled_again_moves_and_loses_its_place() {
        let mut timers = Timers::default();
        let beat = |id: &str| Timer::Heartbeat(id.into());
        timers.schedule(5, beat("a"), 0);
        timers.schedule(5, beat("b"), 0);
        timers.schedule(3, Timer::Join, 0);
        timers.schedule(5, beat("a"), 7);
        assert_eq!((timers.due(), timers.at(&beat("a"))), (Some(3), Some(5)));
        timers.cancel(&Timer::Join);
        assert_eq!(timers.pop(4), None);
        assert_eq!(timers.pop(5), Some((5, beat("b"), 0)));
        assert_eq!(timers.pop(5), Some((5, beat("a"), 7)));
        assert_eq!((timers.pop(5), timers.due()), (None, None));
    }
}
