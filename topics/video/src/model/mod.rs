//! How a video keeps playing while the bandwidth changes.
//!
//! An upload is encoded at several bitrates (`transcoding`), which form a ladder, and cut into
//! short segments. The player loads segments ahead into a buffer, and chooses a rung of the ladder
//! for each: by the speed of its past downloads (`by_throughput`), or by how full the buffer is
//! (`by_buffer`). The buffer buys the time to step down. `bill` prices keeping videos in a CDN.
//!
//! Unlike real segments, all segments of one rung have the same size, and a download has no round
//! trip. The times of transcoding and all prices are assumptions. No model has a clock.

pub mod bill;
pub mod by_buffer;
pub mod by_throughput;
pub mod transcoding;

/// The bitrates of the built-in qualities, in bits a second. Every ladder rises, and a rung is an
/// index into it.
pub const LADDER: [u32; 4] = [750_000, 1_500_000, 3_000_000, 6_000_000];
