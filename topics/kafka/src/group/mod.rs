//! The group coordinator, the part of a broker that manages groups: the classic protocol and the
//! consumer group protocol (KIP-848). It is a state machine without a clock: requests and times go
//! in, answers and timers come out.

pub mod classic;
mod ids;
pub mod modern;
mod timers;
pub mod types;

pub use classic::Classic;
pub use modern::Modern;
pub use types::*;
