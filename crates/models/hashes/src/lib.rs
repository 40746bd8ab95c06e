//! Hash functions, jump hashing and the Bloom filter, with the results of the systems that use
//! them.

pub mod bloom;
pub mod functions;
mod hmac;
pub mod jump;
pub mod partition;

pub use functions::{HashFn, crc32, murmur3_x64_128, murmur3_x86_32};
pub use hmac::hmac_sha256;
pub use jump::{guava, guava_path, jump, jump_path};
