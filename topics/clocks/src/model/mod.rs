//! Physical and logical clocks, and the space-time diagram that they stamp.
//!
//! Machines cannot order their events by wall clocks, because no two clocks agree. Logical clocks
//! need no agreement: each message carries its sender's timestamp, and the receiver moves its own
//! clock past it. So a cause always has a lower timestamp than its effect. Vector clocks also give
//! the converse, and so detect concurrent writes. Commit wait keeps wall clocks, and waits until
//! their uncertainty has passed.
//!
//! Unlike real systems, clocks tick in whole milliseconds, NTP is a single exchange with a perfect
//! server, and no message is lost.
//!
//! A [`Plan`] says what happens on which machine, and when. [`Run::of`] carries it out under some
//! [`Rules`], and gives each event its wall-clock, Lamport, vector and hybrid timestamp.

mod delivery;
mod execution;
mod findings;
mod hybrid;
mod logical;
mod ntp;
mod plan;
mod run;
mod wall;

pub use delivery::{CausalOrder, Header};
pub(crate) use execution::Execution;
pub use findings::{Inversion, Overtaking};
pub use histories::causality::{Lamport, Relation, Vector};
pub use hybrid::{Hybrid, HybridError};
pub(crate) use logical::vector_text;
pub use ntp::Sample;
pub use plan::{GAP, Id, Kind, LATEST, Lane, Mark, Plan, SERVER_TIME};
pub use run::{Discard, Event, Exchange, Jump, Replica, Rules, Run, Scheme};
pub use wall::{Correction, WallClock};

/// A moment or a duration in milliseconds. A clock that is behind shows a negative time at first.
pub type Ms = i64;
/// A machine, counted from 0.
pub type Machine = u8;

pub const MAX_MACHINES: usize = 4;

pub fn machine_name(machine: Machine) -> &'static str {
    ["A", "B", "C", "D"].get(usize::from(machine)).unwrap_or(&"?")
}
