//! Simulation: virtual time, ordered events, named random streams, history. Independent of
//! rendering.

pub mod cow_vec;
pub mod decimal;
pub mod digest;
pub mod histogram;
pub mod history;
pub mod latency;
pub mod network;
pub mod order;
pub mod quantile;
pub mod queue;
pub mod random;
pub mod spelling;
pub mod time;
pub mod zipf;

pub use cow_vec::CowVec;
pub use digest::{digest, estimated_bytes};
pub use latency::Delay;
pub use queue::Queue;
pub use time::{MS, Micros, SECOND};
