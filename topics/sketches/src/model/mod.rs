//! Sketches: summaries of a stream that answer one question in little memory, with a known error.
//!
//! An exact answer needs every distinct item. A sketch forgets the items, and keeps only cells that
//! many items share. Sharing causes the error, so more cells make it smaller.
//!
//! | sketch | question | invariant |
//! | --- | --- | --- |
//! | [`Bloom`], [`CountingBloom`] | Has this item come? | "No" is right, unless items are removed |
//! | [`CountMin`] | How often? | never too low |
//! | [`Lossy`] | How often? | never too high, and low by at most one for each window |
//! | [`HyperLogLog`] | How many distinct items? | a repeated item changes nothing |
//! | [`DdSketch`] | Which percentile? | within a fixed share of the true value |
//! | [`Frugal`] | Which percentile? | none |
//!
//! Unlike in Redis, a Bloom filter never grows, and HyperLogLog has no packed form for few items.
//! DDSketch keeps all its buckets. The sketches know no clock, no picture, and no true answer.

mod count_min;
mod counting;
mod ddsketch;
mod frugal;
mod hyperloglog;
mod lossy;

pub use count_min::{CountMin, TopList, Update};
pub use counting::CountingBloom;
pub use ddsketch::DdSketch;
pub use frugal::{Frugal, Stride};
pub use hashes::bloom::{Bloom, Family, Shape};
pub use hyperloglog::{HyperLogLog, Split};
pub use lossy::{Entry, Lossy};

/// Any one of the sketches.
#[derive(Clone, Hash)]
pub enum Summary {
    Bloom(Bloom),
    Counting(CountingBloom),
    CountMin(CountMin, TopList),
    HyperLogLog(HyperLogLog),
    Lossy(Lossy),
    Frugal(Frugal),
    DdSketch(DdSketch),
    /// No sketch: the caller keeps the items themselves.
    List,
}

impl Summary {
    /// Takes the next item of a stream. Only sketches for percentiles look at its value.
    pub fn add(&mut self, item: &str, value: u16) {
        match self {
            Summary::Bloom(filter) => filter.insert(item.as_bytes()),
            Summary::Counting(filter) => filter.insert(item.as_bytes()),
            Summary::CountMin(table, top) => top.offer(item, table.add(item.as_bytes())),
            Summary::HyperLogLog(registers) => _ = registers.add(item.as_bytes()),
            Summary::Lossy(table) => table.add(item),
            Summary::Frugal(frugal) => frugal.add(i64::from(value)),
            Summary::DdSketch(buckets) => buckets.add(value),
            Summary::List => {}
        }
    }

    /// The sketch of both streams. `None` if the two differ in kind or size, or are of a kind that
    /// is not merged.
    pub fn merged(&self, other: &Summary) -> Option<Summary> {
        match (self, other) {
            (Summary::Bloom(ours), Summary::Bloom(theirs)) => {
                ours.union(theirs).map(Summary::Bloom)
            }
            (Summary::Counting(ours), Summary::Counting(theirs)) => {
                ours.merged(theirs).map(Summary::Counting)
            }
            (Summary::CountMin(ours, our_top), Summary::CountMin(theirs, their_top)) => {
                let table = ours.merged(theirs)?;
                let top = our_top.merged(their_top, &table);
                Some(Summary::CountMin(table, top))
            }
            (Summary::HyperLogLog(ours), Summary::HyperLogLog(theirs)) => {
                ours.merged(theirs).map(Summary::HyperLogLog)
            }
            _ => None,
        }
    }

    /// The bits of a Bloom filter of either kind.
    pub fn filter(&self) -> Option<&Bloom> {
        match self {
            Summary::Bloom(filter) => Some(filter),
            Summary::Counting(counting) => Some(counting.filter()),
            _ => None,
        }
    }

    /// How many bits, counters or registers the sketch has. The rows of count-min follow each
    /// other.
    pub fn cell_count(&self) -> u32 {
        match self {
            Summary::CountMin(table, _) => table.width() * table.depth(),
            Summary::HyperLogLog(registers) => registers.registers().len() as u32,
            _ => self.filter().map_or(0, |filter| filter.shape().bits()),
        }
    }

    /// The value of a bit, counter or register.
    pub fn cell(&self, place: u32) -> u32 {
        match self {
            Summary::Bloom(filter) => u32::from(filter.is_set(place)),
            Summary::Counting(filter) => u32::from(filter.counter(place)),
            Summary::CountMin(table, _) => table.counter(place),
            Summary::HyperLogLog(registers) => u32::from(registers.register(place)),
            Summary::Lossy(_) | Summary::Frugal(_) | Summary::DdSketch(_) | Summary::List => 0,
        }
    }

    /// The cells that an item is hashed to.
    pub fn places(&self, item: &str) -> Vec<u32> {
        let item = item.as_bytes();
        match self {
            Summary::CountMin(table, _) => table.places(item).collect(),
            Summary::HyperLogLog(registers) => vec![registers.split(item).register],
            _ => self
                .filter()
                .map(|filter| filter.shape().positions(item).collect())
                .unwrap_or_default(),
        }
    }

    /// The size of the sketch when it is packed, with four bytes for a count or a bucket's number.
    pub fn bytes(&self) -> u64 {
        let packed =
            |bits_per_cell: u64| (u64::from(self.cell_count()) * bits_per_cell).div_ceil(8);
        match self {
            Summary::Bloom(_) => packed(1),
            Summary::Counting(_) => packed(4),
            Summary::CountMin(_, top) => packed(32) + top.bytes(),
            Summary::HyperLogLog(_) => packed(6),
            Summary::Lossy(table) => table.entries().map(|(item, _)| item.len() as u64 + 8).sum(),
            Summary::Frugal(frugal) => 4 * frugal.numbers_kept(),
            Summary::DdSketch(sketch) => 8 * sketch.buckets().count() as u64,
            Summary::List => 0,
        }
    }
}
