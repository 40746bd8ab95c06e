//! Ids that come from a counter: each database's own `AUTO_INCREMENT` column, or a ticket server
//! that hands out blocks of ids.

use std::ops::Range;

/// The ids `offset + n × step`.
#[derive(Clone, Copy, Debug, Hash)]
struct Series {
    step: u64,
    offset: u64,
}

impl Series {
    /// 1, 2, 3, …
    const ALL: Series = Series { step: 1, offset: 1 };

    /// The smallest id of the series that is at least `floor`. `None` if it would not be below
    /// `u64::MAX`.
    fn least_from(self, floor: u64) -> Option<u64> {
        let steps = floor.saturating_sub(self.offset).div_ceil(self.step);
        steps.checked_mul(self.step)?.checked_add(self.offset).filter(|id| *id < u64::MAX)
    }
}

/// An `AUTO_INCREMENT` column in InnoDB.
#[derive(Clone, Debug, Hash)]
pub struct AutoIncrement {
    series: Series,
    /// The series of the last generated id. After each row, InnoDB stores the next id of this one.
    /// So after a change of the settings, it may skip an id that MySQL's manual would give.
    last_series: Series,
    /// The least id that may come next.
    floor: u64,
}

impl AutoIncrement {
    /// `step` and `offset` are MySQL's `auto_increment_increment` and `auto_increment_offset`. An
    /// offset above the step is reduced by whole steps, which MySQL does not promise.
    pub fn new(step: u16, offset: u16) -> AutoIncrement {
        AutoIncrement { series: Series::ALL, last_series: Series::ALL, floor: 1 }
            .with_series(step, offset)
    }

    /// The same table with other settings.
    pub fn with_series(&self, step: u16, offset: u16) -> AutoIncrement {
        let step = u64::from(step.max(1));
        // Brings the offset into `1..=step`.
        let offset = (u64::from(offset) + step - 1) % step + 1;
        AutoIncrement { series: Series { step, offset }, ..*self }
    }

    pub fn offset(&self) -> u64 {
        self.series.offset
    }

    pub fn is_in_series(&self, id: u64) -> bool {
        self.series.least_from(id) == Some(id)
    }

    /// The id that `generate` will return. `None` if the ids are used up.
    pub fn upcoming(&self) -> Option<u64> {
        self.series.least_from(self.floor)
    }

    pub fn generate(&mut self) -> Option<u64> {
        let id = self.upcoming()?;
        self.last_series = self.series;
        self.insert(id);
        Some(id)
    }

    /// Stores a row that already has an id.
    pub fn insert(&mut self, id: u64) {
        // A floor of `u64::MAX` means that the ids are used up.
        let next = self.last_series.least_from(id.saturating_add(1)).unwrap_or(u64::MAX);
        self.floor = self.floor.max(next);
    }
}

/// A database that only counts. Each number that it counts is a ticket for a block of ids: ticket 1
/// is for the ids from 1 to `block_size`, and so on.
#[derive(Clone, Debug, Hash)]
pub struct TicketServer {
    tickets: AutoIncrement,
    block_size: u64,
}

impl TicketServer {
    /// Server `number`, counted from 1, of several that share the tickets. Of two, the first has
    /// the odd ones.
    pub fn new(number: u16, servers: u16, block_size: u32) -> TicketServer {
        TicketServer {
            tickets: AutoIncrement::new(servers, number),
            block_size: block_size.max(1).into(),
        }
    }

    /// The block that `take` will return.
    pub fn upcoming(&self) -> Option<Range<u64>> {
        let end = self.tickets.upcoming()?.checked_mul(self.block_size)?.checked_add(1)?;
        Some(end - self.block_size..end)
    }

    /// Hands out the next block. `None` if the ids are used up.
    pub fn take(&mut self) -> Option<Range<u64>> {
        let block = self.upcoming()?;
        self.tickets.generate()?;
        Some(block)
    }
}
