//! The steps kit: animates operations on a data structure step by step. A `Structure` performs a
//! whole operation and records in a `Story` what it visited, compared, moved and wrote. The kit
//! plays these steps back, and passes the drawing code a `Moment` between two states.
//!
//! So the algorithm is ordinary code that runs to its end, and need not be a state machine that can
//! pause. The price is one clone of the structure for each step. An operation works on a clone too,
//! so one that is refused changes nothing. Operations never overlap: a new one skips the rest of
//! the animation before it.

mod glide;
mod moment;
mod story;
mod structure;
#[cfg(test)]
mod tests;
mod world;

pub use glide::{Glide, Gliding, Layout};
pub use moment::{Cost, Moment};
pub use story::{STEP, Step, Story, Touch};
pub use structure::Structure;
pub use world::World;
