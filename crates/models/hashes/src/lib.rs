//! Hash functions, and small algorithms that need nothing but a hash function.
//!
//! A simulation can only tell where a real system stores a key if it hashes the key exactly as that
//! system does. So this crate follows its sources bit for bit, including their quirks: the signed
//! bytes in Cassandra's MurmurHash3, for example, and the integer overflow in Guava's jump hash.
//!
//! - [`functions`]: FNV-1a, CRC-32, MurmurHash, xxHash64, SipHash and MD5.
//! - [`jump`](mod@jump): jump consistent hash, which maps a key to a bucket without a table.
//! - [`bloom`]: the Bloom filter.
//! - [`partition`]: PostgreSQL's hash partitioning.
//! - [`hmac_sha256`]: message authentication with a shared secret.
//!
//! Every result depends only on the arguments: not on the machine's byte order, on the width of
//! `usize`, or on a random seed of the process.

pub mod bloom;
pub mod functions;
mod hmac;
pub mod jump;
pub mod partition;

pub use functions::{HashFn, crc32, murmur3_x64_128, murmur3_x86_32};
pub use hmac::hmac_sha256;
pub use jump::{guava, guava_path, jump, jump_path};
