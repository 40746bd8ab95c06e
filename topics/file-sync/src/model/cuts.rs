//! Ways to cut a file into chunks. Cuts at fixed positions all move when a byte is inserted. Cuts
//! that depend on a hash of the nearby bytes move with the content, so the other chunks stay equal.

use super::gear::roll;
use std::ops::Range;

/// How many bytes `window_hash` is given.
pub const WINDOW: usize = 4;
/// `window_hash` is below this.
pub const HASH_VALUES: u32 = 100;

#[derive(Clone, Copy, Debug)]
pub enum Cutter {
    Whole,
    /// Chunks of this many bytes.
    Fixed(usize),
    /// Cuts after each window whose hash is below this line.
    Below(u32),
    /// Cuts where the Gear hash is a multiple of this average size, however small or large the
    /// chunk becomes.
    Unlimited(u32),
    Fast(FastCdc),
}

impl Cutter {
    pub fn chunks(self, file: &[u8]) -> Vec<Range<usize>> {
        let mut chunks = Vec::new();
        let mut start = 0;
        while start < file.len() {
            let end = self.next_cut(file, start).unwrap_or(file.len()).clamp(start + 1, file.len());
            chunks.push(start..end);
            start = end;
        }
        chunks
    }

    fn next_cut(self, file: &[u8], start: usize) -> Option<usize> {
        match self {
            Cutter::Whole => None,
            Cutter::Fixed(size) => Some(start + size),
            Cutter::Below(line) => (WINDOW.max(start + 1)..file.len())
                .find(|end| window_hash(&file[end - WINDOW..*end]) < line),
            Cutter::Unlimited(average) => first_multiple(file, start..file.len(), |_| average),
            Cutter::Fast(sizes) => Some(start + sizes.first_length(&file[start..])),
        }
    }
}

pub fn window_hash(window: &[u8]) -> u32 {
    window.iter().copied().fold(0, roll) % HASH_VALUES
}

/// The position after the first byte at which the hash is a multiple of that byte's divisor.
fn first_multiple(
    file: &[u8],
    mut searched: Range<usize>,
    divisor: impl Fn(usize) -> u32,
) -> Option<usize> {
    let mut hash = 0;
    searched.find_map(|at| {
        hash = roll(hash, file[at]);
        hash.is_multiple_of(divisor(at)).then_some(at + 1)
    })
}

/// The chunk sizes of FastCDC, in bytes. This is the variant of the Python package `fastcdc`.
#[derive(Clone, Copy, Debug)]
pub struct FastCdc {
    pub least: usize,
    pub average: usize,
    pub most: usize,
}

impl FastCdc {
    /// The package's default limits.
    pub fn around(average: usize) -> FastCdc {
        FastCdc { least: average / 4, average, most: average * 8 }
    }

    /// A cut is rare early in a chunk, and four times as likely later. That keeps the sizes near
    /// the average.
    fn first_length(self, rest: &[u8]) -> usize {
        // The power of two nearest to the average. Halving the logarithm of the square rounds it.
        let nearest_power = 1u32 << (self.average.max(2) as u64).pow(2).ilog2().div_ceil(2);
        let strict_until = self.average.saturating_sub(self.least + self.least.div_ceil(2));
        let divisor = |at| if at < strict_until { nearest_power * 2 } else { nearest_power / 2 };
        let end = self.most.max(self.least).min(rest.len());
        first_multiple(rest, self.least..end, divisor).unwrap_or(end)
    }
}
