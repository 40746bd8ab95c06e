//! Generators of unique ids, and parsers that show what an id contains.
//!
//! Many machines must hand out ids that never repeat, preferably without asking each other. There
//! are three approaches:
//!
//! - Count. [`AutoIncrement`] and [`TicketServer`] give each server a separate series of numbers.
//! - Combine the time, a machine number and a sequence number, as [`Snowflake`] does. These ids are
//!   unique as long as no two machines share a number, and no machine uses the same sequence number
//!   twice for one millisecond.
//! - Draw so many random bits that a repeat is unlikely ([`uuid`], [`ulid`]). [`birthday`] computes
//!   how unlikely.
//!
//! Unlike real generators, these read no clock, draw no random numbers and never sleep. The caller
//! passes in the time and the random bits, and gets a [`Refusal`] where a real one would wait or
//! fail.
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

/// A UUIDv7 or a ULID with only its time field set, which is the top 48 bits.
fn time_prefix(unix_ms: u64) -> Result<u128, Refusal> {
    const TIME_BITS: u32 = 48;
    if unix_ms >> TIME_BITS != 0 {
        return Err(Refusal::TimeOutOfRange);
    }
    Ok(u128::from(unix_ms) << (u128::BITS - TIME_BITS))
}
