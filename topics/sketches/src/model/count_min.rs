//! The count-min sketch (Cormode and Muthukrishnan 2005), and the list of the most frequent items
//! beside it.
//!
//! It is a table of counters with one hash function for each row. An item raises one counter in
//! each row. Other items can only add to those, so the smallest is the best estimate of its count,
//! and is never too low.

use hashes::bloom::Family;
use std::f64::consts::E;
use std::rc::Rc;

#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub enum Update {
    /// An item raises its counter in each row.
    All,
    /// An item raises only the smallest of its counters.
    Conservative,
}

#[derive(Clone, PartialEq, Eq, Debug, Hash)]
pub struct CountMin {
    width: u32,
    depth: u32,
    family: Family,
    update: Update,
    /// Row after row.
    counters: Vec<u32>,
    total: u64,
}

impl CountMin {
    pub fn new(width: u32, depth: u32, family: Family, update: Update) -> Self {
        let width = width.clamp(1, 1 << 20);
        let depth = depth.clamp(1, 64);
        CountMin {
            width,
            depth,
            family,
            update,
            counters: vec![0; (width * depth) as usize],
            total: 0,
        }
    }

    /// The width and depth with which an estimate is too high by at most `error` times the stream's
    /// length, with this probability.
    pub fn size_for(error: f64, confidence: f64) -> (u32, u32) {
        (libm::ceil(E / error) as u32, libm::ceil(libm::log(1.0 / (1.0 - confidence))) as u32)
    }

    pub fn width(&self) -> u32 {
        self.width
    }

    pub fn depth(&self) -> u32 {
        self.depth
    }

    pub fn counter(&self, place: u32) -> u32 {
        self.counters.get(place as usize).copied().unwrap_or(0)
    }

    /// The item's counter in each row, as row × width + column.
    pub fn places<'a>(&self, item: &'a [u8]) -> impl Iterator<Item = u32> + use<'a> {
        let width = self.width;
        let family = self.family;
        (0..self.depth).map(move |row| row * width + family.place(item, row, width))
    }

    /// Counts an item, and returns its new estimate.
    pub fn add(&mut self, item: &[u8]) -> u32 {
        let ceiling = match self.update {
            Update::All => u32::MAX,
            Update::Conservative => self.estimate(item).saturating_add(1),
        };
        let mut estimate = u32::MAX;
        for place in self.places(item) {
            if let Some(counter) = self.counters.get_mut(place as usize) {
                if *counter < ceiling {
                    *counter += 1;
                }
                estimate = estimate.min(*counter);
            }
        }
        self.total += 1;
        estimate
    }

    pub fn estimate(&self, item: &[u8]) -> u32 {
        self.places(item).map(|place| self.counter(place)).min().unwrap_or(0)
    }

    /// By how much an estimate is too high at most, with the probability `confidence`.
    pub fn error_bound(&self) -> f64 {
        E / f64::from(self.width) * self.total as f64
    }

    pub fn confidence(&self) -> f64 {
        1.0 - libm::exp(-f64::from(self.depth))
    }

    /// The sums of the counters, or `None` if the sizes or the hash functions differ.
    pub fn merged(&self, other: &Self) -> Option<Self> {
        let is_alike =
            (self.width, self.depth, self.family) == (other.width, other.depth, other.family);
        if !is_alike {
            return None;
        }
        let sums = self
            .counters
            .iter()
            .zip(&other.counters)
            .map(|(ours, theirs)| ours.saturating_add(*theirs));
        Some(CountMin { counters: sums.collect(), total: self.total + other.total, ..*self })
    }
}

/// The items with the highest estimates. A count-min sketch holds no items, so they are noted as
/// they pass.
#[derive(Clone, Debug, Hash)]
pub struct TopList {
    room: u32,
    /// Each item with the estimate that it had when it last passed.
    items: Vec<(Rc<str>, u32)>,
}

impl TopList {
    pub fn new(room: u32) -> Self {
        TopList { room, items: Vec::new() }
    }

    /// Notes an item if there is room, or if its estimate beats the lowest one.
    pub fn offer(&mut self, item: &str, estimate: u32) {
        if let Some((_, noted)) = self.items.iter_mut().find(|(name, _)| **name == *item) {
            *noted = estimate;
        } else if self.items.len() < self.room as usize {
            self.items.push((item.into(), estimate));
        } else if let Some(lowest) = self
            .items
            .iter_mut()
            .min_by_key(|(_, noted)| *noted)
            .filter(|(_, noted)| *noted < estimate)
        {
            *lowest = (item.into(), estimate);
        }
    }

    /// The items with their estimates as they are now, the highest first.
    pub fn ranked(&self, table: &CountMin) -> Vec<(&str, u32)> {
        let mut ranked: Vec<(&str, u32)> = Vec::new();
        for (item, _) in &self.items {
            let estimate = table.estimate(item.as_bytes());
            ranked.insert(
                ranked.partition_point(|(_, higher)| *higher >= estimate),
                (item, estimate),
            );
        }
        ranked
    }

    /// The best of both lists, by the merged table.
    pub fn merged(&self, other: &TopList, table: &CountMin) -> TopList {
        let mut merged = TopList::new(self.room);
        for (item, _) in self.items.iter().chain(&other.items) {
            merged.offer(item, table.estimate(item.as_bytes()));
        }
        merged
    }

    pub fn bytes(&self) -> u64 {
        self.items.iter().map(|(item, _)| item.len() as u64 + 4).sum()
    }
}
