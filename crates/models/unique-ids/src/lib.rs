//! Generators of unique ids, and what their ids contain. They read no clock and draw no random
//! numbers: the caller passes both in.
//!
//! ```text
//! let mut generator = Snowflake::new(Layout::TWITTER, 378);
//! let id = generator.generate(1_656_432_460_105)?;    // 1541815603606036480
//! let parts = Layout::TWITTER.split(id);              // the time, the machine and the sequence
//! ```

pub mod birthday;
mod counter;
mod id;
pub mod javascript;
pub mod object_id;
mod snowflake;
pub mod ulid;
pub mod uuid;

pub use counter::{AutoIncrement, TicketServer};
pub use id::{Field, Id, Role};
pub use snowflake::{Layout, Overflow, Parts, Rollback, Snowflake};
pub use ulid::Ulid;
pub use uuid::UuidV7;

/// Why a generator makes no id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Refusal {
    /// The clock shows an earlier time than the last id has.
    ClockBehind { by_ms: u64 },
    /// The ids of this millisecond are used up. A later millisecond has new ones.
    UsedUp,
    /// The time is before the epoch, or too late for the time field.
    TimeOutOfRange,
    /// The machine's number is too large for the machine field.
    MachineOutOfRange,
}

/// How the UUIDs or ULIDs of one generator sort within a millisecond.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Order {
    /// Each id has new random bits, and the time of the clock.
    Random,
    /// Each id is larger than the last, even if the clock goes back.
    Monotonic,
}

/// The lowest `bits` bits of a value.
pub fn low_bits(value: u128, bits: u32) -> u128 {
    value & !u128::MAX.unbounded_shl(bits)
}

/// The time field of a UUIDv7 or a ULID, in its place.
fn time_prefix(unix_ms: u64) -> Result<u128, Refusal> {
    if unix_ms >> 48 == 0 { Ok(u128::from(unix_ms) << 80) } else { Err(Refusal::TimeOutOfRange) }
}
