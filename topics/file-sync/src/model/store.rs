//! A store in which a chunk's name is the hash of its bytes.

use sha2::{Digest, Sha256};

/// The start of a SHA-256 hash.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ChunkHash(u64);

impl ChunkHash {
    pub fn of(bytes: &[u8]) -> ChunkHash {
        ChunkHash(
            Sha256::digest(bytes)
                .iter()
                .take(8)
                .fold(0, |hash, byte| (hash << 8) | u64::from(*byte)),
        )
    }

    /// The first three hexadecimal digits.
    pub fn short(self) -> String {
        format!("{:03x}", self.0 >> 52)
    }
}

#[derive(Clone, Debug, Default, Hash)]
pub struct Store {
    /// In the order of their arrival.
    pub chunks: Vec<(ChunkHash, &'static str)>,
}

impl Store {
    pub fn put(&mut self, chunk: &'static str) -> ChunkHash {
        let hash = ChunkHash::of(chunk.as_bytes());
        if !self.has(hash) {
            self.chunks.push((hash, chunk));
        }
        hash
    }

    pub fn position(&self, hash: ChunkHash) -> Option<usize> {
        self.chunks.iter().position(|(known, _)| *known == hash)
    }

    pub fn has(&self, hash: ChunkHash) -> bool {
        self.position(hash).is_some()
    }

    pub fn get(&self, hash: ChunkHash) -> Option<&'static str> {
        self.position(hash).map(|index| self.chunks[index].1)
    }
}
