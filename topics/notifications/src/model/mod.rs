//! The parts of a notification service that decide something. They read no clock: the caller passes
//! the time.

mod autoscaler;
mod cap;
mod provider;

pub use autoscaler::Autoscaler;
pub use cap::{Cap, Release};
pub use provider::{Admission, Channel, Pacer, Provider};

/// The limiters count in nanoseconds.
const NANOS_PER_MICRO: u64 = 1_000;
