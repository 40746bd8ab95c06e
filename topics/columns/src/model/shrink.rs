//! Three encodings of a column in their simplest form, whose bytes can be counted by hand.

use super::layout::bytes_of;
use super::table::Column;
use super::varint;
use std::ops::Range;

#[derive(Clone, Hash)]
pub enum Shrunk {
    /// The ranks of the values in the order of their first use, and for each row its place in that
    /// list.
    Dictionary { entries: Vec<u32>, codes: Vec<u32> },
    /// The stretches of rows with equal values.
    Runs(Vec<Range<usize>>),
    /// The difference of each later row from the one before.
    Deltas(Vec<i64>),
    /// The encoding does not apply to this column.
    Unchanged,
}

/// How many bits a code needs in a dictionary of this size.
pub fn code_bits(entries: usize) -> u32 {
    varint::bit_width(entries.saturating_sub(1) as u64).max(1)
}

pub fn plain_bytes(column: &Column) -> u64 {
    column.ranks.iter().map(|rank| bytes_of(column.value(*rank))).sum()
}

impl Shrunk {
    pub fn dictionary(column: &Column) -> Shrunk {
        let mut entries = Vec::new();
        let mut codes = Vec::new();
        for rank in &column.ranks {
            let code = entries.iter().position(|known| known == rank).unwrap_or(entries.len());
            if code == entries.len() {
                entries.push(*rank);
            }
            codes.push(code as u32);
        }
        Shrunk::Dictionary { entries, codes }
    }

    pub fn runs(column: &Column) -> Shrunk {
        let mut end = 0;
        let rows = |run: &[u32]| {
            end += run.len();
            end - run.len()..end
        };
        Shrunk::Runs(column.ranks.chunk_by(u32::eq).map(rows).collect())
    }

    pub fn deltas(column: &Column) -> Shrunk {
        let delta =
            |row| Some(column.cell(row).number()?.wrapping_sub(column.cell(row - 1).number()?));
        (1..column.ranks.len())
            .map(delta)
            .collect::<Option<_>>()
            .map_or(Shrunk::Unchanged, Shrunk::Deltas)
    }

    /// The bytes of the values that are still stored in full.
    pub fn value_bytes(&self, column: &Column) -> u64 {
        match self {
            Shrunk::Dictionary { entries, .. } => {
                entries.iter().map(|rank| bytes_of(column.value(*rank))).sum()
            }
            Shrunk::Runs(runs) => runs.iter().map(|run| bytes_of(column.cell(run.start))).sum(),
            Shrunk::Deltas(_) => bytes_of(column.cell(0)),
            Shrunk::Unchanged => plain_bytes(column),
        }
    }

    /// The bytes of the codes, counts or differences.
    pub fn extra_bytes(&self) -> u64 {
        let bytes = match self {
            Shrunk::Dictionary { entries, codes } => {
                (codes.len() * code_bits(entries.len()) as usize).div_ceil(8)
            }
            Shrunk::Runs(runs) => {
                runs.iter().map(|run| varint::unsigned(run.len() as u64).len()).sum()
            }
            Shrunk::Deltas(deltas) => deltas.iter().map(|delta| varint::zigzag(*delta).len()).sum(),
            Shrunk::Unchanged => 0,
        };
        bytes as u64
    }

    pub fn bytes(&self, column: &Column) -> u64 {
        self.value_bytes(column) + self.extra_bytes()
    }
}
