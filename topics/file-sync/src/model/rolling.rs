//! The rsync algorithm: it looks for the old version's fixed chunks at every position of the new
//! one.

use super::cuts::Cutter;
use super::delta::{Delta, HASH_BYTES, Piece, Source};
use std::collections::BTreeMap;

const CHECKSUM_BYTES: usize = 4;
/// The size of a table that rules most windows out, before the signature is searched.
const SLOTS: u32 = 1 << 18;

/// A checksum of a window, which can be moved without reading the window again.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Checksum {
    pub sum: u32,
    /// Each byte times its distance from the window's end, so that the order of the bytes matters.
    weighted: u32,
    length: u32,
}

impl Checksum {
    pub fn of(window: &[u8]) -> Checksum {
        let mut checksum = Checksum::default();
        window.iter().for_each(|byte| checksum.enter(*byte));
        checksum
    }

    fn slot(self) -> usize {
        (self.weighted % SLOTS) as usize
    }

    fn enter(&mut self, byte: u8) {
        self.sum = self.sum.wrapping_add(byte.into());
        self.weighted = self.weighted.wrapping_add(self.sum);
        self.length += 1;
    }

    fn leave(&mut self, byte: u8) {
        self.sum = self.sum.wrapping_sub(byte.into());
        self.weighted = self.weighted.wrapping_sub(self.length.wrapping_mul(byte.into()));
        self.length -= 1;
    }
}

/// `size` is the size of a chunk. The window shrinks at the end of the file, so only there can it
/// match a short last chunk.
pub fn delta(size: usize, old: &[u8], new: &[u8]) -> Delta {
    let old_chunks = Cutter::Fixed(size).chunks(old);
    // The bytes stand for the strong hash, which is looked at only where the checksum matches.
    let mut signature = BTreeMap::new();
    for (index, chunk) in old_chunks.iter().enumerate() {
        let bytes = &old[chunk.clone()];
        signature.entry((Checksum::of(bytes), bytes)).or_insert(index);
    }

    let mut is_used = vec![false; SLOTS as usize];
    for (checksum, _) in signature.keys() {
        is_used[checksum.slot()] = true;
    }
    let window = |start: usize| &new[start..new.len().min(start + size)];
    let mut pieces = Vec::new();
    let mut at = 0;
    let mut checksum = Checksum::of(window(0));
    while at < new.len() {
        if is_used[checksum.slot()]
            && let Some(index) = signature.get(&(checksum, window(at)))
        {
            let end = at + window(at).len();
            pieces.push(Piece { bytes: at..end, source: Source::Old(*index) });
            at = end;
            checksum = Checksum::of(window(end));
            continue;
        }

        match pieces.last_mut() {
            Some(Piece { bytes, source: Source::Upload }) => bytes.end += 1,
            _ => pieces.push(Piece { bytes: at..at + 1, source: Source::Upload }),
        }
        checksum.leave(new[at]);
        if let Some(byte) = new.get(at + size) {
            checksum.enter(*byte);
        }
        at += 1;
    }
    Delta { hash_bytes: old_chunks.len() * (CHECKSUM_BYTES + HASH_BYTES), old_chunks, pieces }
}
