//! Parquet's encodings of the values within a page. Where the format leaves a choice, this makes
//! the one that Arrow’s C++ writer makes.

use crate::model::table::{Cell, Kind, NULL_RANK, flip_if_negative};
use crate::model::varint;

/// Codes are packed in eights, and fewer equal ones than that are no run.
const PACK: usize = 8;
const MOST_PACKS: usize = 63;
const MINIBLOCKS: usize = 4;

pub fn plain(cell: &Cell, kind: Kind, out: &mut Vec<u8>) {
    match cell {
        Cell::Null => {}
        Cell::Number(days) if kind == Kind::Date => {
            out.extend_from_slice(&(*days as i32).to_le_bytes())
        }
        Cell::Number(key) if kind == Kind::Double => {
            out.extend_from_slice(&flip_if_negative(*key).to_le_bytes())
        }
        Cell::Number(number) => out.extend_from_slice(&number.to_le_bytes()),
        Cell::Text(text) => {
            out.extend_from_slice(&(text.len() as u32).to_le_bytes());
            out.extend_from_slice(text.as_bytes());
        }
    }
}

/// Writes numbers of `width` bits each, and zeros up to `slots` numbers. `slots` is a multiple of
/// eight.
fn pack(numbers: &[u64], slots: usize, width: u32, out: &mut Vec<u8>) {
    let end = out.len() + slots * width as usize / 8;
    let mut held = 0u128;
    let mut bits = 0;
    for number in numbers {
        held |= u128::from(*number) << bits;
        bits += width;
        while bits >= 8 {
            out.push(held as u8);
            held >>= 8;
            bits -= 8;
        }
    }
    out.push(held as u8);
    out.resize(end, 0);
}

/// `RLE_DICTIONARY`.
pub fn codes(codes: &[u64], width: u32) -> Vec<u8> {
    [vec![width as u8], runs_and_packs(codes, width)].concat()
}

/// Definition levels: a bit for each row, which says whether it has a value.
pub fn levels(ranks: &[u32]) -> Vec<u8> {
    runs_and_packs(&ranks.iter().map(|rank| u64::from(*rank != NULL_RANK)).collect::<Vec<_>>(), 1)
}

/// The hybrid of run-length encoding and bit packing. Each stretch begins with a header whose
/// lowest bit is 0 for a run of equal codes, and 1 for packs of eight codes. The other bits are its
/// length.
fn runs_and_packs(mut rest: &[u64], width: u32) -> Vec<u8> {
    let run_length = |codes: &[u64]| codes.iter().take_while(|code| **code == codes[0]).count();
    let mut out = Vec::new();
    while let Some(first) = rest.first() {
        let mut taken = run_length(rest);
        if taken >= PACK || taken == rest.len() {
            out.extend(varint::unsigned((taken as u64) << 1));
            out.extend_from_slice(&first.to_le_bytes()[..width.div_ceil(8) as usize]);
        } else {
            let packs = rest
                .chunks(PACK)
                .take(MOST_PACKS)
                .take_while(|eight| run_length(eight) < PACK)
                .count();
            taken = rest.len().min(packs * PACK);
            out.push(((packs as u8) << 1) | 1);
            pack(&rest[..taken], packs * PACK, width, &mut out);
        }
        rest = &rest[taken..];
    }
    out
}

/// `DELTA_BINARY_PACKED`: the first number, then for each block its least difference and by how
/// much each exceeds it.
pub fn deltas(numbers: &[i64], kind: Kind) -> Vec<u8> {
    let per_miniblock = if kind == Kind::Date { 32 } else { 64 };
    let header = [per_miniblock * MINIBLOCKS, MINIBLOCKS, numbers.len()];
    let mut out = header.map(|field| varint::unsigned(field as u64)).concat();
    out.extend(varint::zigzag(numbers.first().copied().unwrap_or(0)));
    let deltas: Vec<_> = numbers.windows(2).map(|pair| pair[1].wrapping_sub(pair[0])).collect();
    for block in deltas.chunks(per_miniblock * MINIBLOCKS) {
        let least = block.iter().copied().min().unwrap_or(0);
        let excess: Vec<_> = block.iter().map(|delta| delta.wrapping_sub(least) as u64).collect();
        out.extend(varint::zigzag(least));
        let widths_at = out.len();
        out.extend([0; MINIBLOCKS]);
        for (index, miniblock) in excess.chunks(per_miniblock).enumerate() {
            let width = varint::bit_width(miniblock.iter().copied().max().unwrap_or(0));
            out[widths_at + index] = width as u8;
            pack(miniblock, per_miniblock, width, &mut out);
        }
    }
    out
}
