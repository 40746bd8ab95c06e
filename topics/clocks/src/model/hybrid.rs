//! The hybrid logical clock (Kulkarni, Demirbas and others, “Logical Physical Clocks”, 2014).

use super::Ms;

/// The highest wall-clock time that a machine has heard of, and a counter for the events that share
/// this time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Hybrid {
    pub time: Ms,
    pub counter: u16,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HybridError {
    /// The timestamp would be more than `Hybrid::MAX_LEAD` ahead of the wall clock.
    TooFarAhead,
    CounterOverflow,
}

impl Hybrid {
    /// The clock before the first event.
    pub const START: Hybrid = Hybrid { time: Ms::MIN, counter: 0 };
    /// Five minutes, as in `@actual-app/crdt`.
    pub const MAX_LEAD: Ms = 300_000;

    /// The timestamp of the next event, at which the wall clock shows `wall` and perhaps a message
    /// is received.
    pub fn next(self, wall: Ms, received: Option<Hybrid>) -> Result<Hybrid, HybridError> {
        let highest = received.map_or(self, |received| received.max(self));
        if wall > highest.time {
            return Ok(Hybrid { time: wall, counter: 0 });
        }
        if highest.time.saturating_sub(wall) > Hybrid::MAX_LEAD {
            return Err(HybridError::TooFarAhead);
        }
        let counter = highest.counter.checked_add(1).ok_or(HybridError::CounterOverflow)?;
        Ok(Hybrid { counter, ..highest })
    }
}
