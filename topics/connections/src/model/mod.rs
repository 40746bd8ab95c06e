//! How a connection delivers data completely, in order and privately, over a network that loses
//! packets and can be overheard.
//!
//! - The [`sender`] keeps at most a window of segments in flight. Acks grow the window, a loss
//!   shrinks it, and what is lost is sent again.
//! - The [`receiver`] delivers a segment only after all earlier ones of its stream. That is why one
//!   loss stalls all files over TCP, but only one file over QUIC.
//! - [`tls`] seals a message with the [`cipher`], so that an attacker without the key can neither
//!   read it nor change it unnoticed.
//!
//! The sender is Reno without pacing, also for QUIC. Every segment is full and is acknowledged at
//! once, only data is lost, and a certificate is simply trusted or not. Data is counted in whole
//! segments, from 0. The caller keeps the time.

pub mod cipher;
pub mod receiver;
pub mod sender;
pub mod tls;

/// The data in a packet of 1,500 bytes, after the headers of IPv4 and of TCP with timestamps.
pub const SEGMENT_BYTES: u32 = 1_448;
pub const PACKET_BITS: u64 = 1_500 * 8;
