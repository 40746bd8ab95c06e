//! The algorithms: two rules that choose a quality, the jobs of transcoding, and the bill. None has
//! a clock.

pub mod bill;
pub mod by_buffer;
pub mod by_throughput;
pub mod transcoding;

/// The bitrates of the built-in qualities, in bits a second. Every ladder rises, and a rung is an
/// index into it.
pub const LADDER: [u32; 4] = [750_000, 1_500_000, 3_000_000, 6_000_000];
