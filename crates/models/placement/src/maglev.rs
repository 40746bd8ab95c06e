//! Maglev hashing: a table that servers fill in turn, each by its own permutation of the entries.
//!
//! Eisenbud et al., "Maglev: A Fast and Reliable Software Network Load Balancer", NSDI 2016,
//! section 3.4. This file follows two open-source implementations. They differ in the hashes that
//! turn a name into a permutation and a key into an entry.

use hashes::functions::siphash24;

/// A table may have at most this many entries: the greatest prime below 2^22. The paper's largest
/// table has 655,373 entries.
pub const MAX_TABLE: u32 = 4_194_301;

/// Marks an entry that no server has taken yet.
const FREE: u32 = u32::MAX;

/// The first half of the key with which go-maglev computes SipHash. The second half is 0.
const GO_MAGLEV_KEY: u64 = 0xdead_beef_cafe_babe;

/// The hash by which the go-maglev placement finds a key's entry.
///
/// go-maglev's `Lookup` takes a `u64` that the caller has hashed. Here that is the SipHash-2-4 of
/// the key's bytes, with the SipHash key that go-maglev uses for names.
pub(super) fn sip_hash(bytes: &[u8]) -> u64 {
    siphash24(GO_MAGLEV_KEY, 0, bytes)
}

/// Limits a table size to [`MAX_TABLE`].
pub(super) fn table_size(size: u32) -> u32 {
    size.min(MAX_TABLE)
}

/// The start (offset) and the step (skip) of a server's permutation in a table of `size` entries,
/// as go-maglev computes them from the server's name (commit 8961b9b): the two halves of one
/// SipHash.
pub fn maglev_sip_permutation(name: &str, size: u32) -> (u32, u32) {
    let hash = sip_hash(name.as_bytes());
    permutation(hash >> 32, hash & 0xffff_ffff, size)
}

/// The start (offset) and the step (skip) of a server's permutation, as kkdai/maglev computes them
/// (commit 750c761): each is the xxHash64 of a salt byte and the server's name.
pub fn maglev_xx_permutation(name: &str, size: u32) -> (u32, u32) {
    let salted = |salt: u8| {
        let mut text = vec![salt];
        text.extend_from_slice(name.as_bytes());
        xxhash_rust::xxh64::xxh64(&text, 0)
    };
    permutation(salted(0xba), salted(0xbe), size)
}

/// Reduces two hashes to an offset in `0..size` and a skip in `1..size`.
fn permutation(offset_hash: u64, skip_hash: u64, size: u32) -> (u32, u32) {
    let size = u64::from(size).max(1);
    let offset = offset_hash % size;
    let skip = skip_hash % (size - 1).max(1) + 1;
    // Both are at most `size`, so they fit into `u32`.
    (offset as u32, skip as u32)
}

/// The lookup table: entry → index into `permutations`, which are pairs of offset and skip.
///
/// The servers take turns. Each one takes the next free entry of its permutation: offset, offset +
/// skip, offset + 2 skip and so on, modulo `size`. `size` should be a prime, so that every
/// permutation reaches every entry. If it is not, a server that finds no free entry takes the
/// lowest one. Empty without servers or entries; sizes are limited to [`MAX_TABLE`].
pub fn maglev_table(permutations: &[(u32, u32)], size: u32) -> Vec<u32> {
    let size = table_size(size);
    if permutations.is_empty() || size == 0 {
        return Vec::new();
    }
    let mut cursors: Vec<Cursor> = permutations
        .iter()
        .map(|&(offset, skip)| Cursor { next_entry: offset % size, skip: skip % size, tried: 0 })
        .collect();

    let mut table = vec![FREE; size as usize];
    let mut lowest_free = 0;
    let mut filled = 0;
    loop {
        for (server, cursor) in cursors.iter_mut().enumerate() {
            let entry = cursor.next_free_entry(&table).unwrap_or_else(|| {
                while table[lowest_free] != FREE {
                    lowest_free += 1;
                }
                lowest_free
            });
            table[entry] = server as u32;

            filled += 1;
            if filled == size {
                return table;
            }
        }
    }
}

/// How far a server has come in its permutation of the entries.
struct Cursor {
    next_entry: u32,
    skip: u32,
    /// How many entries the server has tried.
    tried: u32,
}

impl Cursor {
    /// Advances to the next free entry of the permutation. `None` if the permutation is used up.
    fn next_free_entry(&mut self, table: &[u32]) -> Option<usize> {
        let size = table.len() as u32;
        while self.tried < size {
            let entry = self.next_entry as usize;
            // A table has fewer than 2^22 entries, so this sum fits into `u32`.
            self.next_entry = (self.next_entry + self.skip) % size;
            self.tried += 1;
            if table[entry] == FREE {
                return Some(entry);
            }
        }
        None
    }
}

/// The least prime that is at least `n`; the greatest prime below 2^32 if there is none.
pub fn next_prime(n: u32) -> u32 {
    const GREATEST: u32 = 4_294_967_291;
    (n..=GREATEST).find(|&candidate| is_prime(candidate)).unwrap_or(GREATEST)
}

fn is_prime(n: u32) -> bool {
    n >= 2 && (2..=n.isqrt()).all(|divisor| !n.is_multiple_of(divisor))
}

/// The lowest hash position that maps to `entry`. The entries divide the range 0..2^64 equally.
pub(super) fn entry_position(entry: u64, size: u64) -> u64 {
    if size == 0 { 0 } else { (u128::from(entry) << 64).div_ceil(u128::from(size)) as u64 }
}

/// The table entry to which a position belongs: the inverse of [`entry_position`].
pub(super) fn entry_at(position: u64, size: u64) -> u64 {
    ((u128::from(position) * u128::from(size)) >> 64) as u64
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn next_prime_rounds_up_to_a_prime() {
        assert_eq!(
            [0, 2, 3, 4, 65_536, 65_537, 655_360].map(next_prime),
            [2, 2, 3, 5, 65_537, 65_537, 655_373]
        );
        assert_eq!(next_prime(MAX_TABLE), MAX_TABLE);
        assert_eq!(next_prime(u32::MAX), 4_294_967_291);
        assert_eq!(next_prime(4_294_967_291), 4_294_967_291);
    }

    #[test]
    fn entry_at_is_the_inverse_of_entry_position() {
        for size in [1, 2, 3, 7, 13, 251, 65_537, 655_373, u64::from(MAX_TABLE)] {
            let entries = [0, 1, size / 3, size / 2, size - 1];
            for entry in entries.into_iter().filter(|&entry| entry < size) {
                assert_eq!(entry_at(entry_position(entry, size), size), entry);
            }
            assert_eq!(entry_at(u64::MAX, size), size - 1);
        }
    }

    #[test]
    fn the_table_is_filled_even_if_its_size_is_not_a_prime() {
        for size in 0..40 {
            for servers in 0..6u32 {
                let permutations: Vec<_> =
                    (0..servers).map(|server| (server * 7, server * 2)).collect();
                let table = maglev_table(&permutations, size);
                assert_eq!(table.len(), if servers == 0 { 0 } else { size as usize });
                assert!(table.iter().all(|&server| server < servers));
            }
        }
        assert_eq!(maglev_sip_permutation("a", 0), (0, 1));
        assert_eq!(maglev_xx_permutation("a", 1), (0, 1));
    }
}
