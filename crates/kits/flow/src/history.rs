//! Time series of a simulated system's past, for charts: rates, levels and periods with faults.

use crate::stats::{Counts, TICKS_PER_SECOND};
use crate::{System, TICK};
use sim::Micros;
use sketch::Band;
use std::ops::Range;

/// A time in which at least one server had a fault.
#[derive(Clone, Copy, Hash)]
pub(crate) struct Trouble {
    from: Micros,
    /// `None` while it lasts.
    until: Option<Micros>,
}

impl System {
    /// Begins or ends a time of trouble. Called after each action and at each tick.
    pub(crate) fn note_trouble(&mut self) {
        let has_fault = (0..self.stations.len()).any(|index| self.fault(index).is_some());
        match self.troubles.last_mut().filter(|trouble| trouble.until.is_none()) {
            Some(lasting) if !has_fault => lasting.until = Some(self.now),
            None if has_fault => self.troubles.push(Trouble { from: self.now, until: None }),
            _ => {}
        }
    }

    /// The times in which a server was down, failing, slow or stalled.
    pub fn fault_bands<'a>(&self, label: &'a str) -> Vec<Band<'a>> {
        let band = |trouble: &Trouble| Band {
            from: trouble.from,
            until: trouble.until.unwrap_or(self.now),
            label,
        };
        self.troubles.iter().map(band).collect()
    }

    fn ticks_since(&self, since: Micros) -> Range<usize> {
        (since / TICK) as usize..self.stats.ticks.len()
    }

    /// How much a count grew in each whole second since a moment, for a `sketch::Series`.
    pub fn per_second(&self, since: Micros, count: fn(&Counts) -> u32) -> Vec<(Micros, f64)> {
        let ticks = self.ticks_since(since);
        let mut values = Vec::new();
        for second in ticks.start / TICKS_PER_SECOND..ticks.end / TICKS_PER_SECOND {
            let first = second * TICKS_PER_SECOND;
            let grown = self.stats.between(first, first + TICKS_PER_SECOND, count);
            values.push((first as Micros * TICK, f64::from(grown)));
        }
        // Extend the last value to the end of its second.
        if let Some(&(at, value)) = values.last() {
            values.push((at + sim::SECOND, value));
        }
        values
    }

    /// `Topic::level` at each tick since a moment, for a `sketch::Series`.
    pub fn levels(&self, since: Micros) -> Vec<(Micros, f64)> {
        let ticks = self.ticks_since(since);
        let levels = self
            .stats
            .ticks
            .from(ticks.start.min(ticks.end))
            .map(|tick| f64::from(tick.level) / 100.0);
        ticks.map(|index| (index as Micros + 1) * TICK).zip(levels).collect()
    }
}
