//! HyperLogLog (Flajolet, Fusy, Gandouet and Meunier 2007), with the estimator of Ertl (2017). With
//! a precision of 14, it has the registers and the counts of Redis.
//!
//! One hash in 2^r ends in r - 1 zeros and a one, which is called rank r. So a high rank suggests
//! many distinct items, and a repeated item changes nothing. The items are spread over many
//! registers, each of which keeps its highest rank, to average out luck.

use hashes::functions::murmur2_64a;
use std::f64::consts::LN_2;
use std::ops::RangeInclusive;

const REDIS_SEED: u64 = 0xadc8_3b19;
/// The standard error, times the root of the number of registers.
const ERROR_FACTOR: f64 = 1.04;

#[derive(Clone, PartialEq, Eq, Debug, Hash)]
pub struct HyperLogLog {
    precision: u32,
    registers: Vec<u8>,
}

/// An item's hash, and what its two parts say.
#[derive(Clone, Copy, Debug)]
pub struct Split {
    pub hash: u64,
    /// The lowest bits.
    pub register: u32,
    /// The position of the lowest 1 in the other bits, counted from 1.
    pub rank: u8,
}

impl HyperLogLog {
    pub const PRECISIONS: RangeInclusive<u32> = 4..=16;
    pub const REDIS_PRECISION: u32 = 14;

    /// An empty sketch with 2^`precision` registers.
    pub fn new(precision: u32) -> Self {
        let precision = precision.clamp(*Self::PRECISIONS.start(), *Self::PRECISIONS.end());
        HyperLogLog { precision, registers: vec![0; 1 << precision] }
    }

    /// The least precision whose standard error is at most `error`. It may be outside of
    /// `PRECISIONS`.
    pub fn precision_for(error: f64) -> u32 {
        libm::ceil(2.0 * libm::log(ERROR_FACTOR / error) / LN_2) as u32
    }

    pub fn precision(&self) -> u32 {
        self.precision
    }

    pub fn registers(&self) -> &[u8] {
        &self.registers
    }

    pub fn register(&self, index: u32) -> u8 {
        self.registers.get(index as usize).copied().unwrap_or(0)
    }

    pub fn standard_error(&self) -> f64 {
        ERROR_FACTOR / libm::sqrt(self.registers.len() as f64)
    }

    pub fn split(&self, item: &[u8]) -> Split {
        let hash = murmur2_64a(item, REDIS_SEED);
        let zeros = (hash >> self.precision).trailing_zeros().min(64 - self.precision);
        Split { hash, register: (hash % (1 << self.precision)) as u32, rank: zeros as u8 + 1 }
    }

    /// PFADD. Returns whether a register has changed.
    pub fn add(&mut self, item: &[u8]) -> bool {
        let Split { register, rank, .. } = self.split(item);
        match self.registers.get_mut(register as usize) {
            Some(highest) if *highest < rank => {
                *highest = rank;
                true
            }
            _ => false,
        }
    }

    /// How many registers hold each rank, from 0 to the highest possible one.
    pub fn histogram(&self) -> Vec<u32> {
        let highest_rank = 64 - self.precision + 1;
        let mut counts = vec![0; highest_rank as usize + 1];
        for rank in &self.registers {
            counts[usize::from(*rank)] += 1;
        }
        counts
    }

    /// PFCOUNT: the estimated number of distinct items.
    pub fn count(&self) -> u64 {
        let size = self.registers.len() as f64;
        let histogram = self.histogram();
        let [empty, between @ .., full] = &histogram[..] else { return 0 };

        // The sum of 2^-rank over all registers, with corrections for the full and the empty ones.
        let of_full = size * tau(1.0 - f64::from(*full) / size);
        let of_used =
            between.iter().rev().fold(of_full, |sum, count| (sum + f64::from(*count)) / 2.0);
        let sum = of_used + size * sigma(f64::from(*empty) / size);
        libm::round(0.5 / LN_2 * size * size / sum) as u64
    }

    /// PFMERGE: the higher of each pair of registers. `None` if the precisions differ.
    pub fn merged(&self, other: &Self) -> Option<Self> {
        let higher =
            self.registers.iter().zip(&other.registers).map(|(ours, theirs)| *ours.max(theirs));
        (self.precision == other.precision)
            .then(|| HyperLogLog { registers: higher.collect(), ..*self })
    }
}

/// Ertl's correction for the share of registers that are empty: x + Σ x^(2^k) · 2^(k-1).
fn sigma(share: f64) -> f64 {
    if share == 1.0 {
        return f64::INFINITY;
    }
    let mut sum = share;
    let mut power = share;
    let mut weight = 1.0;
    loop {
        power *= power;
        let next = sum + power * weight;
        if next == sum {
            return sum;
        }
        sum = next;
        weight *= 2.0;
    }
}

/// Ertl's correction for the share of registers that are not full: (1 - x - Σ (1 - x^(2^-k))² ·
/// 2^-k) / 3.
fn tau(share: f64) -> f64 {
    if share == 0.0 {
        return 0.0;
    }
    let mut sum = 1.0 - share;
    let mut root = share;
    let mut weight = 0.5;
    loop {
        root = libm::sqrt(root);
        let next = sum - (1.0 - root) * (1.0 - root) * weight;
        if next == sum {
            return sum / 3.0;
        }
        sum = next;
        weight /= 2.0;
    }
}
