//! Writes that read a row and change it a while later, and what happens when two of them overlap.

use crate::model::choices::Guard;
use sim::random::Stream;
use sim::{Micros, SECOND};
use std::collections::BTreeMap;

/// What a write finds at its row: how long it waits for the lock, or whether it overlaps another
/// write.
#[derive(Clone, Copy, Default)]
pub struct RowAccess {
    /// For the lock.
    pub wait: Micros,
    pub overlaps: bool,
}

/// Until when each row of a machine is in use.
#[derive(Clone, Default, Hash)]
pub struct Rows(pub BTreeMap<u32, Micros>);

impl Rows {
    /// Lets a write use a row for the time `hold`. Writes must enter in the order of their starts.
    pub fn enter(&mut self, guard: Guard, key: u32, start: Micros, hold: Micros) -> RowAccess {
        let free_at = self.0.entry(key).or_default();
        let wait = if guard == Guard::Lock { free_at.saturating_sub(start) } else { 0 };
        let overlaps = start + wait < *free_at;
        let is_rejected = overlaps && guard == Guard::Version;
        if !is_rejected {
            *free_at = start + wait + hold;
        }
        RowAccess { wait, overlaps }
    }
}

/// For a sampled run, which sees too few writes of a row: what theory says of a row with `rate`
/// writes a second.
pub fn drawn(guard: Guard, rate: f64, hold: Micros, slots: u64, random: &mut Stream) -> RowAccess {
    let load = rate * hold as f64 / SECOND as f64;
    match guard {
        Guard::None => RowAccess { wait: 0, overlaps: random.unit() > libm::exp(-load) },
        // Erlang's loss formula for one server.
        Guard::Version => RowAccess { wait: 0, overlaps: random.unit() < load / (1.0 + load) },
        // An M/D/1 queue, which cannot be longer than the number of other slots.
        Guard::Lock => {
            let ahead = (load / (2.0 * (1.0 - load).max(0.0))).min((slots - 1) as f64);
            RowAccess { wait: (ahead * hold as f64) as Micros, overlaps: false }
        }
    }
}
