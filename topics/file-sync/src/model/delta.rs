//! Which parts of a new version must be uploaded, if the server has the old one.

use super::cuts::Cutter;
use std::collections::BTreeMap;
use std::ops::Range;

/// The size of a SHA-256 hash.
pub const HASH_BYTES: usize = 32;

/// Where the server gets a piece of the new version from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Source {
    Upload,
    /// The old chunk with this index.
    Old(usize),
    /// The equal piece with this index, which was uploaded before.
    Earlier(usize),
}

#[derive(Clone, Debug, Hash)]
pub struct Piece {
    pub bytes: Range<usize>,
    pub source: Source,
}

#[derive(Clone, Debug, Default, Hash)]
pub struct Delta {
    pub old_chunks: Vec<Range<usize>>,
    /// The new version, from its start to its end.
    pub pieces: Vec<Piece>,
    /// The size of the hashes that cross the network to find the equal parts.
    pub hash_bytes: usize,
}

impl Delta {
    /// Cuts both versions in the same way. Equal bytes stand for equal hashes.
    pub fn by_chunks(cutter: Cutter, old: &[u8], new: &[u8]) -> Delta {
        let old_chunks = cutter.chunks(old);
        let mut known = BTreeMap::new();
        for (index, chunk) in old_chunks.iter().enumerate() {
            known.entry(&old[chunk.clone()]).or_insert(Source::Old(index));
        }
        let mut pieces = Vec::new();
        for (index, bytes) in cutter.chunks(new).into_iter().enumerate() {
            let found = *known.entry(&new[bytes.clone()]).or_insert(Source::Earlier(index));
            let is_new = found == Source::Earlier(index);
            pieces.push(Piece { bytes, source: if is_new { Source::Upload } else { found } });
        }
        Delta { old_chunks, hash_bytes: pieces.len() * HASH_BYTES, pieces }
    }

    pub fn uploads(&self) -> impl Iterator<Item = &Piece> {
        self.pieces.iter().filter(|piece| piece.source == Source::Upload)
    }

    pub fn uploaded_bytes(&self) -> usize {
        self.uploads().map(|piece| piece.bytes.len()).sum()
    }

    pub fn total_bytes(&self) -> usize {
        self.uploaded_bytes() + self.hash_bytes
    }
}
