//! Hash functions, with the same results on every machine.
//!
//! FNV-1a and MurmurHash are written out here; CRC-32, xxHash64, SipHash and MD5 come from crates.
//! All arithmetic is on `u32`/`u64`: nothing depends on the width of `usize`.

use std::sync::LazyLock;

use crc::{CRC_32_ISO_HDLC, Crc};
use md5::{Digest, Md5};
use siphasher::sip::SipHasher24;

/// CRC-32 (IEEE 802.3, zlib; Go's `crc32.ChecksumIEEE`). Its table is computed at first use, so it
/// does not make the download larger.
static CRC32: LazyLock<Crc<u32>> = LazyLock::new(|| Crc::<u32>::new(&CRC_32_ISO_HDLC));

/// A choice of hash function for the placement methods that accept one: plain ring, mod N, jump and
/// Guava.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub enum HashFn {
    /// FNV-1a, 64-bit (Fowler, Noll, Vo). It mixes the last bytes poorly, so similar names get
    /// similar values.
    Fnv1a,
    /// CRC-32 (IEEE 802.3), a 32-bit checksum and groupcache's default hash.
    Crc32,
    /// MurmurHash3 x64 128 (Appleby 2011), seed 0, first 64 bits.
    Murmur3,
    /// xxHash64 (Collet), seed 0.
    XxHash64,
    /// SipHash-2-4 (Aumasson, Bernstein 2012), key 0, 0.
    SipHash,
    /// MD5 (RFC 1321), first 8 bytes of the digest, little-endian.
    Md5,
}

impl HashFn {
    /// All hash functions, in the order in which a menu shows them.
    pub const ALL: [HashFn; 6] = [
        HashFn::Fnv1a,
        HashFn::Crc32,
        HashFn::Murmur3,
        HashFn::XxHash64,
        HashFn::SipHash,
        HashFn::Md5,
    ];

    /// The function's usual name, as a menu shows it.
    pub fn name(self) -> &'static str {
        match self {
            HashFn::Fnv1a => "FNV-1a (64-bit)",
            HashFn::Crc32 => "CRC-32 (IEEE)",
            HashFn::Murmur3 => "MurmurHash3 x64 (first 64 bits)",
            HashFn::XxHash64 => "xxHash64",
            HashFn::SipHash => "SipHash-2-4",
            HashFn::Md5 => "MD5 (first 64 bits)",
        }
    }

    /// Width of the value in bits: 64, or 32 for CRC-32.
    pub fn bits(self) -> u32 {
        match self {
            HashFn::Crc32 => 32,
            _ => 64,
        }
    }

    /// The hash value, below 2^[`bits`](HashFn::bits).
    pub fn hash(self, bytes: &[u8]) -> u64 {
        match self {
            HashFn::Fnv1a => fnv1a(bytes),
            HashFn::Crc32 => u64::from(crc32(bytes)),
            HashFn::Murmur3 => murmur3_x64_128(bytes, 0).0,
            HashFn::XxHash64 => xxhash_rust::xxh64::xxh64(bytes, 0),
            HashFn::SipHash => siphash24(0, 0, bytes),
            HashFn::Md5 => {
                let [low, high, ..] = md5(bytes);
                u64::from(low) | (u64::from(high) << 32)
            }
        }
    }

    /// The hash value scaled to 64 bits: a 32-bit value is shifted to the upper half.
    pub fn position(self, bytes: &[u8]) -> u64 {
        self.hash(bytes) << self.shift()
    }

    /// By how many bits [`position`](HashFn::position) shifts a hash value up: 32 for a 32-bit
    /// hash, 0 for a 64-bit one.
    pub fn shift(self) -> u32 {
        64 - self.bits()
    }
}

fn fnv1a(bytes: &[u8]) -> u64 {
    fnv1a_from(0, bytes)
}

/// FNV-1a, with `offset` added to its offset basis.
pub(crate) fn fnv1a_from(offset: u64, bytes: &[u8]) -> u64 {
    const OFFSET_BASIS: u64 = 0xcbf2_9ce4_8422_2325;
    const PRIME: u64 = 0x0000_0100_0000_01b3;

    let mut hash = offset.wrapping_add(OFFSET_BASIS);
    for &byte in bytes {
        hash = (hash ^ u64::from(byte)).wrapping_mul(PRIME);
    }
    hash
}

/// CRC-32 (IEEE), as zlib and Go compute it.
pub fn crc32(bytes: &[u8]) -> u32 {
    CRC32.checksum(bytes)
}

/// SipHash-2-4 with the key `k0`, `k1` over the bytes alone (no length prefix, no terminator).
pub fn siphash24(k0: u64, k1: u64, bytes: &[u8]) -> u64 {
    SipHasher24::new_with_keys(k0, k1).hash(bytes)
}

/// An MD5 digest as its four little-endian 32-bit words.
pub fn md5(bytes: &[u8]) -> [u32; 4] {
    let digest = u128::from_le_bytes(Md5::digest(bytes).into());
    [0, 32, 64, 96].map(|shift| (digest >> shift) as u32)
}

/// Reads up to four bytes as a little-endian number.
pub(crate) fn read_u32(bytes: &[u8]) -> u32 {
    bytes.iter().rev().fold(0, |word, &byte| (word << 8) | u32::from(byte))
}

/// Reads up to eight bytes as a little-endian number.
fn read_u64(bytes: &[u8]) -> u64 {
    bytes.iter().rev().fold(0, |word, &byte| (word << 8) | u64::from(byte))
}

/// Reads up to eight bytes as Cassandra's Java code does: each byte is sign-extended to 64 bits
/// before it is shifted into place and XORed in.
fn read_u64_from_signed_bytes(bytes: &[u8]) -> u64 {
    let mut word = 0;
    for (&byte, shift) in bytes.iter().zip((0..64).step_by(8)) {
        let extended = i64::from(byte as i8) as u64;
        word ^= extended << shift;
    }
    word
}

/// MurmurHash64A (Appleby 2008), the hash of Redis's HyperLogLog.
pub fn murmur2_64a(bytes: &[u8], seed: u64) -> u64 {
    const M: u64 = 0xc6a4_a793_5bd1_e995;
    let xor_shift = |word: u64| word ^ (word >> 47);

    let mut hash = seed ^ (bytes.len() as u64).wrapping_mul(M);
    let (blocks, tail) = bytes.as_chunks::<8>();
    for &block in blocks {
        let mixed = xor_shift(u64::from_le_bytes(block).wrapping_mul(M)).wrapping_mul(M);
        hash = (hash ^ mixed).wrapping_mul(M);
    }
    if !tail.is_empty() {
        hash = (hash ^ read_u64(tail)).wrapping_mul(M);
    }

    xor_shift(xor_shift(hash).wrapping_mul(M))
}

/// MurmurHash3_x86_32 (Appleby 2011), as the Python packages mmh3 (with `signed=False`) and
/// clandestined compute it.
pub fn murmur3_x86_32(bytes: &[u8], seed: u32) -> u32 {
    fn mix(word: u32) -> u32 {
        word.wrapping_mul(0xcc9e_2d51).rotate_left(15).wrapping_mul(0x1b87_3593)
    }

    let mut hash = seed;
    let (blocks, tail) = bytes.as_chunks::<4>();
    for &block in blocks {
        hash ^= mix(u32::from_le_bytes(block));
        hash = hash.rotate_left(13).wrapping_mul(5).wrapping_add(0xe654_6b64);
    }
    hash ^= mix(read_u32(tail));

    // The reference implementation takes the length as a 32-bit int. The cast to `u32` wraps in the
    // same way.
    hash ^= bytes.len() as u32;

    // The final mix, `fmix32` in the reference implementation.
    hash = (hash ^ (hash >> 16)).wrapping_mul(0x85eb_ca6b);
    hash = (hash ^ (hash >> 13)).wrapping_mul(0xc2b2_ae35);
    hash ^ (hash >> 16)
}

/// MurmurHash3_x64_128 (Appleby 2011), as its first and second half. Both halves start from `seed`
/// (in the reference implementation, it has 32 bits).
pub fn murmur3_x64_128(bytes: &[u8], seed: u64) -> (u64, u64) {
    let (low, high) = split_tail(bytes);
    murmur3_x64_128_with_tail(bytes, seed, read_u64(low), read_u64(high))
}

/// Cassandra's variant of [`murmur3_x64_128`]: its Java code reads the last, incomplete block from
/// signed bytes (Cassandra `MurmurHash.hash3_x64_128`, CASSANDRA-2975).
pub fn murmur3_x64_128_cassandra(bytes: &[u8]) -> (u64, u64) {
    let (low, high) = split_tail(bytes);
    let tail_low = read_u64_from_signed_bytes(low);
    let tail_high = read_u64_from_signed_bytes(high);
    murmur3_x64_128_with_tail(bytes, 0, tail_low, tail_high)
}

/// The bytes after the last whole 16-byte block: up to eight, and the rest.
fn split_tail(bytes: &[u8]) -> (&[u8], &[u8]) {
    let (_blocks, tail) = bytes.as_chunks::<16>();
    tail.split_at(tail.len().min(8))
}

/// Hashes all whole 16-byte blocks, and then the last, incomplete block, which the caller has read
/// as two words. The constants and the state are named as in the reference implementation.
fn murmur3_x64_128_with_tail(bytes: &[u8], seed: u64, tail_low: u64, tail_high: u64) -> (u64, u64) {
    const C1: u64 = 0x87c3_7b91_1142_53d5;
    const C2: u64 = 0x4cf5_ad43_2745_937f;
    let mix_low = |word: u64| word.wrapping_mul(C1).rotate_left(31).wrapping_mul(C2);
    let mix_high = |word: u64| word.wrapping_mul(C2).rotate_left(33).wrapping_mul(C1);

    let mut h1 = seed;
    let mut h2 = seed;
    let (blocks, _tail) = bytes.as_chunks::<16>();
    for &block in blocks {
        let block = u128::from_le_bytes(block);
        h1 ^= mix_low(block as u64);
        h1 = h1.rotate_left(27).wrapping_add(h2).wrapping_mul(5).wrapping_add(0x52dc_e729);
        h2 ^= mix_high((block >> 64) as u64);
        h2 = h2.rotate_left(31).wrapping_add(h1).wrapping_mul(5).wrapping_add(0x3849_5ab5);
    }

    let length = bytes.len() as u64;
    h1 ^= mix_low(tail_low) ^ length;
    h2 ^= mix_high(tail_high) ^ length;

    h1 = h1.wrapping_add(h2);
    h2 = h2.wrapping_add(h1);
    h1 = final_mix(h1);
    h2 = final_mix(h2);
    h1 = h1.wrapping_add(h2);
    h2 = h2.wrapping_add(h1);
    (h1, h2)
}

/// MurmurHash3's `fmix64`, which makes every bit of the result depend on every bit of `word`.
fn final_mix(mut word: u64) -> u64 {
    word = (word ^ (word >> 33)).wrapping_mul(0xff51_afd7_ed55_8ccd);
    word = (word ^ (word >> 33)).wrapping_mul(0xc4ce_b9fe_1a85_ec53);
    word ^ (word >> 33)
}

/// Appends a number in decimal to `buffer`. This is done for every point of a hash ring, where
/// `format!` would be too slow.
pub fn push_decimal(buffer: &mut Vec<u8>, number: u32) {
    let start = buffer.len();
    let mut rest = number;
    loop {
        buffer.push(b'0' + (rest % 10) as u8);
        rest /= 10;
        if rest == 0 {
            break;
        }
    }
    // The digits were pushed lowest first.
    buffer[start..].reverse();
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Compares the hash functions with published test values: from the FNV page, the CRC
    /// catalogue, the SipHash paper, RFC 1321 and xxHash's specification.
    #[test]
    fn hashes_match_the_published_test_values() {
        assert_eq!(HashFn::Fnv1a.hash(b""), 0xcbf2_9ce4_8422_2325);
        assert_eq!(HashFn::Fnv1a.hash(b"foobar"), 0x8594_4171_f739_67e8);
        assert_eq!(HashFn::Crc32.hash(b"123456789"), 0xcbf4_3926);
        assert_eq!(HashFn::Crc32.position(b"123456789"), 0xcbf4_3926_0000_0000);
        assert_eq!(HashFn::XxHash64.hash(b""), 0xef46_db37_51d8_e999);
        assert_eq!(HashFn::Md5.hash(b""), 0x04b2_008f_d98c_1dd4);
        let message: Vec<u8> = (0..15).collect();
        assert_eq!(
            siphash24(0x0706_0504_0302_0100, 0x0f0e_0d0c_0b0a_0908, &message),
            0xa129_ca61_49be_45e5
        );
        assert_eq!(murmur3_x86_32(b"", 1), 0x514e_28b7);
        assert_eq!(murmur3_x86_32(b"Hello, world!", 0x9747_b28c), 0x2488_4cba);
        assert_eq!(murmur3_x64_128(b"", 0), (0, 0));
        assert_eq!(murmur3_x64_128(b"hello", 0), (0xcbd8_a7b3_41bd_9b02, 0x5b1e_906a_48ae_1d19));
    }

    #[test]
    fn push_decimal_appends_the_digits() {
        let mut buffer = b"n#".to_vec();
        push_decimal(&mut buffer, 0);
        push_decimal(&mut buffer, u32::MAX);
        assert_eq!(buffer, b"n#04294967295");
    }
}
